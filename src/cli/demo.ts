// `fleet-role demo` plans a server move in a temporary repository, for a user who has no inventory or cluster yet.

import { execFileSync } from 'node:child_process';
import { mkdtempSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import { removeDirectory } from '#adapters/os/remove-directory.js';
import type { Logger } from '#core/messages/logger.js';
import { type FrontEnd, invoke } from '#engine/commands/invocation/invoke.js';
import type { Options } from '#workstation/environment/options.js';

interface Roles {
  readonly servers: readonly string[];
  readonly agents: readonly string[];
}

const BEFORE: Roles = { servers: ['node1', 'node2', 'node3'], agents: ['node4', 'node5'] };
const AFTER: Roles = { servers: ['node1', 'node2', 'node4'], agents: ['node3', 'node5'] };

/** Returns the exit code. */
export async function runDemo(
  { terminal, ...output }: Pick<FrontEnd, 'finish' | 'terminal'>,
  logger: Logger,
): Promise<number> {
  const repository = mkdtempSync(join(tmpdir(), 'fleet-role-demo-'));
  try {
    git(repository, 'init', '--quiet');
    logger.info('This demo plans an edit of an example inventory. No host is contacted.');

    commitInventory(repository, BEFORE);
    logger.info(`- ${describeRoles(BEFORE)}`);

    commitInventory(repository, AFTER);
    logger.info(`+ ${describeRoles(AFTER)}`);

    const groups = { 'server-groups': 'server', 'agent-groups': 'agent' };
    const inputs: Options = { mode: 'plan', repository, ref: 'HEAD', 'base-ref': 'HEAD~1', ...groups };
    const exitCode = await invoke({
      ...output,
      readInput: (name) => inputs[name] ?? '',
      // There is nothing to merge, and the report of a draft does not advise that.
      terminal: terminal && { ...terminal, blocksOf: (report) => terminal.blocksOf({ ...report, isDraft: true }) },
    });
    logger.info("In your inventory's repository, try: fleet-role move SERVER AGENT --dry-run");
    return exitCode;
  } finally {
    await removeDirectory(repository);
  }
}

function commitInventory(repository: string, { servers, agents }: Roles): void {
  const groups = ['[server]', ...servers, '[agent]', ...agents];
  const variables = ['[all:vars]', 'fleet_role_enabled=true', 'api_endpoint=node1'];
  writeFileSync(join(repository, 'hosts.ini'), `${[...groups, ...variables].join('\n')}\n`);
  git(repository, 'add', 'hosts.ini');
  git(repository, 'commit', '--quiet', '--message', 'Edit the inventory');
}

function describeRoles({ servers, agents }: Roles): string {
  return `[server] ${servers.join(' ')}   [agent] ${agents.join(' ')}`;
}

function git(repository: string, ...args: readonly string[]): void {
  // The user's hooks, signing key and GIT_DIR must not apply to the example repository.
  const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: devNull, GIT_CONFIG_NOSYSTEM: '1' };
  const identity = ['-c', 'user.name=demo', '-c', 'user.email=demo@example.org'];
  execFileSync('git', [...identity, ...args], { cwd: repository, env, encoding: 'utf8' });
}
