import { spawn } from 'node:child_process';
import { addAbortListener, once } from 'node:events';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { redactSecrets } from '#adapters/hosts/remote/redact-secrets.js';
import { runningTimeout } from '#adapters/os/running-time.js';
import { asset } from '#assets.js';
import { messageOf } from '#core/messages/errors.js';
import { bareOption } from '#core/messages/option-names.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { CommandRequest } from '#engine/reconcile/clients.js';
import type { Io } from '../invocation/io.js';

/**
 * The environment variables that the command does not get: fleet-role's secrets, the files and state of its own
 * workflow step, and those that would point git at another repository.
 */
const WITHHELD =
  /^(?:INPUT_.*|STATE_.*|FLEET_ROLE_(?:TOKEN|\w+_PASSWORD)|ACTIONS_RUNTIME_TOKEN|GITHUB_(?:OUTPUT|STATE)|GIT_(?:DIR|WORK_TREE|INDEX_FILE))$/;
/** How long the last output is awaited. A daemon that the command has started, such as ssh's, can keep it open. */
const OUTPUT_MILLISECONDS = 1000;

const CHECKOUT = 'It ran in a clean checkout of the commit, which lacks the files that git ignores.';

/** Runs the `command` input for one host, on this machine. Its output goes to the log, and never into a report. */
export async function runOperatorCommand(
  command: string,
  directory: string,
  request: CommandRequest,
  io: Pick<Io, 'env' | 'logger' | 'vaultPasswordFile'>,
): Promise<StepResult> {
  const { timeoutSeconds, signal } = request;
  const interrupted = failed('The command was stopped, because the run was cancelled or lost the cluster lock.');
  if (signal.aborted) return interrupted;
  // The script runs the command in a process group of its own, and ends that group when descriptor 3 is closed.
  const script = asset('engine/commands/maintenance/restart-operator-command.sh');
  const child = spawn('/bin/sh', ['-c', script, 'sh', command], {
    cwd: directory,
    detached: true,
    stdio: ['ignore', 'pipe', 'ignore', 'pipe'],
    env: buildEnvironment(request, io),
  });
  const output = child.stdout as Readable;
  const lines = createInterface({ input: output });
  lines.on('line', (line) => io.logger.info(`      | ${redactSecrets(line)}`));
  const logged = new Promise((resolve) => lines.on('close', resolve));
  const endProcessGroup = (): void => void child.stdio[3]?.destroy();
  const { signal: timeout, cancel } = runningTimeout(timeoutSeconds);
  using _listener = addAbortListener(AbortSignal.any([signal, timeout]), endProcessGroup);
  try {
    const [code, killedBy] = await once(child, 'exit');
    if (signal.aborted) return interrupted;
    if (timeout.aborted) {
      const reason = `The command was stopped after ${timeoutSeconds} seconds (${bareOption('step-timeout')}).`;
      return { ok: false, reason, hasTimedOut: true };
    }
    if (code === 0) return OK;
    const ending = code === null ? `was killed by ${killedBy}` : `exited with status ${code}`;
    return failed(`The command ${ending}. Its output is in the log. ${CHECKOUT}`);
  } catch (error) {
    return failed(`The command could not be started: ${messageOf(error)}.`);
  } finally {
    cancel();
    endProcessGroup();
    await Promise.race([logged, setTimeout(OUTPUT_MILLISECONDS)]);
    output.destroy();
  }
}

function buildEnvironment(
  { host, version }: CommandRequest,
  { env, vaultPasswordFile }: Pick<Io, 'env' | 'vaultPasswordFile'>,
): NodeJS.ProcessEnv {
  const inherited = Object.fromEntries(Object.entries(env).filter(([name]) => !WITHHELD.test(name)));
  // The path in ansible.cfg is usually relative and ignored by git, so it leads nowhere in the checkout.
  if (vaultPasswordFile !== undefined) inherited.ANSIBLE_VAULT_PASSWORD_FILE = vaultPasswordFile;
  return {
    ...inherited,
    FLEET_ROLE_HOST: host.name,
    FLEET_ROLE_NODE: host.nodeName ?? host.name,
    FLEET_ROLE_ROLE: host.role,
    FLEET_ROLE_VERSION: version ?? '',
  };
}
