import { execFileSync } from 'node:child_process';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { compose } from '#adapters/hosts/compose/runtime.js';
import { buildObservation } from '#adapters/hosts/systemd/observation.js';
import { machineOf } from '../../adapters/hosts/systemd/machine.js';
import { sketchFleet } from '../../helpers/inventory.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { ROLE_DIRECTORY, SQLITE_SERVER } from './releases.js';

describe.each([true, false])('with the file `sqlite` of 14314c3: %s', (wasOnSqlite) => {
  const entries = Object.entries(SQLITE_SERVER).filter(([name]) => wasOnSqlite || name !== 'sqlite');
  const expected = { clusterId: '5c0ffee0', wasOnSqlite };

  test('a systemd host shows whether it was on SQLite', async () => {
    const files = Object.fromEntries(entries.map(([name, text]) => [`${ROLE_DIRECTORY}/${name}`, text]));
    expect(buildObservation(await machineOf(1, 'server', { files }))).toMatchObject(expected);
  });

  test('a Compose host shows whether it was on SQLite', async () => {
    const dir = await temporaryFolder('upgrade');
    onTestFinished(() => rmSync(dir, { recursive: true }));
    mkdirSync(join(dir, 'fleet-role.d'));
    for (const [name, text] of entries) writeFileSync(join(dir, 'fleet-role.d', name), text);
    const [host] = sketchFleet('commit', { hosts: { n1: { dir } } }).clusters[0].hosts;
    const run = async (script: string) => ({
      kind: 'done',
      stdout: execFileSync('sh', ['-c', `docker() { exit 9; }\n${script}`], { encoding: 'utf8' }),
    });
    expect(await compose.observe({ connection: { run }, host })).toMatchObject(expected);
  });
});
