import { existsSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { blocks, read } from '../markdown.js';
import { expectSamples, INVENTORY, omit, unadopted } from './samples.js';

/** Stands in for Multipass. The home directory is the session's own. */
const MULTIPASS = `multipass() {
  case "$*" in
    launch*) cat > ~/cloud-init.yml ;;
    *'hostname -I') echo "192.0.2.\${2#node} 2001:db8::1 " ;;
    *ssh_host_ed25519_key.pub) cat ~/fleet-test/key.pub ;;
    delete*) ;;
    *) return 1 ;;
  esac
}
`;

const PAGE = 'docs/reference/test-cluster.md';

test(`${PAGE} works as written`, { timeout: 180_000 }, async () => {
  const page = read(PAGE);
  const [inventory = ''] = blocks('yaml', page);
  const [createRepository, createMachines, commit, _installK3s, deleteCluster] = blocks('sh', page);
  expect(parse(inventory).k3s_cluster.children).toEqual(parse(INVENTORY).k3s_cluster.children);
  const session = await unadopted({ inventory });
  const readInHome = (path: string): string => readFileSync(session.pathOf(`../${path}`), 'utf8');

  session.shell(`${MULTIPASS}${createRepository}${createMachines}cp ~/fleet/inventory.yml .\n${commit}`);
  expect(parse(readInHome('cloud-init.yml')).ssh_authorized_keys).toEqual([readInHome('fleet-test/key.pub').trim()]);
  expect(readInHome('.ssh/known_hosts').match(/^192\.0\.2\.\d ssh-ed25519 /gm)).toHaveLength(5);

  // The session has a repository of its own, which gets what the page has committed.
  session.shell('git -C ~/fleet-test/fleet archive HEAD | tar -xf -');
  session.commit();
  const init = await session.run('init --no-workflow');
  session.commit();
  await session.run('apply');
  await session.run('move node3 node4');
  session.commit();
  await session.run('apply');
  expect(session.state.machines).toMatchObject({ node3: { agent: 'runs' }, node4: { server: 'runs' } });

  session.shell(`${MULTIPASS}${deleteCluster}`);
  expect(readInHome('.ssh/known_hosts')).toBe('');
  expect(existsSync(session.pathOf('../fleet-test'))).toBe(false);
  await expectSamples(PAGE, { init: omit(init, 'Datastore') });
});
