import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Logger } from '../log.js';
import { removeDirectory } from '../remove-directory.js';
import type { Options } from './arguments.js';

const VERSIONS = [
  { sign: '-', servers: ['node1', 'node2', 'node3'], agents: ['node4', 'node5'] },
  { sign: '+', servers: ['node1', 'node3', 'node4'], agents: ['node2', 'node5'] },
];

function inventory(servers: readonly string[], agents: readonly string[]): string {
  return [
    '[server]',
    ...servers,
    '[agent]',
    ...agents,
    '[all:vars]',
    'fleet_role_enabled=true',
    'api_endpoint=node1',
    '',
  ].join('\n');
}

/** Edits an example inventory in a temporary repository, and calls `plan` with the inputs that plan the edit. */
export async function runDemo(plan: (inputs: Options) => Promise<number>, logger: Logger): Promise<number> {
  const directory = mkdtempSync(join(tmpdir(), 'fleet-role-demo-'));
  // The user's hooks, signing key and GIT_DIR must not apply to the example repository.
  const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  const identity = ['-c', 'user.name=demo', '-c', 'user.email=demo@example.org'];
  const git = (...args: string[]): string =>
    execFileSync('git', [...identity, ...args], { cwd: directory, env, encoding: 'utf8' });
  const commit = (text: string): void => {
    writeFileSync(join(directory, 'hosts.ini'), text);
    git('add', 'hosts.ini');
    git('commit', '--quiet', '--message', 'Edit the inventory');
  };
  try {
    git('init', '--quiet');
    logger.info('This demo plans an edit of an example inventory. No host is contacted.');
    for (const { sign, servers, agents } of VERSIONS) {
      commit(inventory(servers, agents));
      logger.info(`${sign} [server] ${servers.join(' ')}   [agent] ${agents.join(' ')}`);
    }
    const groups = { 'server-groups': 'server', 'agent-groups': 'agent' };
    return await plan({ mode: 'plan', repository: directory, ref: 'HEAD', 'base-ref': 'HEAD~1', ...groups });
  } finally {
    await removeDirectory(directory);
  }
}
