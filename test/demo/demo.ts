// npm run demo: runs the real CLI in a temporary git repository, against the model's hosts.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { styleText } from 'node:util';
import { runCli } from '../../src/cli/main.js';
import { useClients } from './simulated-clients.js';
import { SimulatedFleet } from './simulated-fleet.js';

// The CLI loads its commands on first use, which is after this hook has been registered.
registerHooks({
  resolve(specifier, context, next) {
    const isClient =
      context.parentURL?.endsWith('/shared/clients.ts') && /\/(?:hosts|cluster|wait)\.js$/.test(specifier);
    return next(isClient ? new URL('simulated-clients.ts', import.meta.url).href : specifier, context);
  },
});

const directory = mkdtempSync(join(tmpdir(), 'fleet-role-demo-'));
process.on('exit', () => rmSync(directory, { recursive: true, force: true }));
process.chdir(directory);
writeFileSync('ansible.cfg', '');
// The user's settings for git, SSH and Ansible must not apply to the example.
const { PATH, TERM, NO_COLOR } = process.env;
process.env = {
  PATH,
  TERM,
  NO_COLOR,
  HOME: directory,
  'INPUT_SSH-CONFIG': 'none',
  GIT_CONFIG_GLOBAL: devNull,
  GIT_CONFIG_NOSYSTEM: '1',
};

function git(...args: string[]): string {
  const identity = ['-c', 'user.name=demo', '-c', 'user.email=demo@example.org'];
  return execFileSync('git', [...identity, ...args], { env: process.env, encoding: 'utf8' }).trimEnd();
}

/** Commits an inventory, whose groups are given as names with spaces between them. */
function commit(servers: string, agents: string): string {
  const groups = `[server] ${servers} [agent] ${agents}`;
  const variables = '[all:vars] fleet_role_enabled=true api_endpoint=n1';
  writeFileSync('hosts.ini', `${groups} ${variables} `.replaceAll(' ', '\n'));
  git('add', '.');
  git('commit', '--quiet', '--message', 'Edit the inventory');
  return groups;
}

async function apply(expectedExitCode: number): Promise<void> {
  console.log('$ fleet-role apply --yes');
  useClients(fleet.clients({ commit: git('rev-parse', 'HEAD'), repository: '' }));
  const exitCode = await runCli(['apply', '--yes']);
  if (exitCode !== expectedExitCode) throw new Error(`The apply ended with the exit code ${exitCode}.`);
  console.log(`== On the hosts: ${fleet.describe()}`);
}

function scene(title: string, servers: string, agents: string): void {
  console.log(`\n${styleText('bold', `== ${title}`)}\n== hosts.ini: ${commit(servers, agents)}`);
}

git('init', '--quiet', '--initial-branch=main');
commit('n1 n2 n3', 'n4 n5');
const fleet = new SimulatedFleet({ commit: git('rev-parse', 'HEAD'), repository: '' });
console.log('== This is the real CLI on five simulated hosts. No machine is contacted.');
console.log(`== On the hosts: ${fleet.describe()}`);

scene('1. A move: n4 replaces the server n3.', 'n1 n2 n4', 'n3 n5');
await apply(0);

scene('2. An unsafe edit: n2 is demoted without a replacement.', 'n1 n4', 'n2 n3 n5');
await apply(1);

scene('3. A failed promotion: n5 is to replace n4, but its k3s server crashes.', 'n1 n2 n5', 'n3 n4');
fleet.breakServer('n5');
await apply(1);
console.log('== The rollback has made n5 an agent again, and n4 never left etcd.');
