import { expect, test } from 'vitest';
import { withVersions } from '../../model/maintenance.js';
import { adopted, flat } from './five-hosts.js';

const variables = (version: string | null) =>
  `  vars: { fleet_role_enabled: true${version === null ? '' : `, k3s_version: ${version}`} }\n`;

test('an observed plan compares the declared version with the running one, whatever was applied last', async () => {
  const session = await adopted();
  session.state = withVersions(session.state, 'v1.34.1+k3s1');
  for (const [from, to] of [
    [null, 'v1.34.9+k3s1'],
    ['v1.34.9+k3s1', 'v1.34.7+k3s1'],
  ]) {
    session.edit(`-${variables(from)}+${variables(to)}`);
    session.commit();
    for (const command of ['apply', 'plan --observe'])
      expect(flat(await session.run(command))).toContain(`(v1.34.1+k3s1 → ${to} on 5 hosts)`);
  }
  session.state = withVersions(session.state, 'v1.34.7+k3s1');
  expect(await session.run('plan --observe')).toContain('every host matches the inventory');
});
