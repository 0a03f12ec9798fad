import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { readPassword } from '#cli/passwords.js';
import { failed, OK } from '#core/operations/step-result.js';
import { runOperatorCommand } from '#engine/commands/maintenance/restart-operator-command.js';
import { until } from '../../../helpers/command.js';
import { findProcess } from '../../../helpers/processes.js';
import { RecordingLogger } from '../../../helpers/recording-logger.js';

function run(command: string, request = {}, env = {}, vaultPasswordFile?: string) {
  const logger = new RecordingLogger();
  const host = { name: 'a $(b)', nodeName: 'node', role: 'agent' };
  const whole = {
    host,
    version: 'v1.34.3+k3s1',
    timeoutSeconds: 600,
    signal: new AbortController().signal,
    ...request,
  };
  const result = runOperatorCommand(command, import.meta.dirname, whole, {
    env: { PATH: process.env.PATH, ...env },
    logger,
    vaultPasswordFile,
  });
  return { result, lines: () => logger.lines.map((line) => line.replace(/^info: +\| /, '')) };
}

test("gets its host as text, and the step's environment without fleet-role's secrets", async () => {
  const secrets = { INPUT_TOKEN: 'secret', FLEET_ROLE_VAULT_PASSWORD: 'secret', ACTIONS_RUNTIME_TOKEN: 'secret' };
  const { result, lines } = run('env', {}, { ...secrets, OWN: 'kept' });
  expect(await result).toEqual(OK);
  expect(lines()).toEqual(
    expect.arrayContaining(['FLEET_ROLE_HOST=a $(b)', 'FLEET_ROLE_VERSION=v1.34.3+k3s1', 'OWN=kept']),
  );
  expect(lines().filter((line) => line.split('=')[0] in secrets)).toEqual([]);
});

test('reports the exit status, logs errors and never waits for input', async () => {
  const { result, lines } = run('cat; printf broken >&2; exit 3');
  expect(await result).toEqual(failed(expect.stringMatching(/status 3.*clean checkout/)));
  expect(lines()).toEqual(['broken']);
});

test('is stopped at its time limit', async () => {
  expect(await run('sleep 600', { timeoutSeconds: 0.05 }).result).toEqual({
    ...failed(expect.stringContaining('step-timeout')),
    hasTimedOut: true,
  });
});

test('is stopped with its children by a cancellation, even if they ignore SIGTERM', { timeout: 60_000 }, async () => {
  const cancel = new AbortController();
  const { result, lines } = run(`trap '' TERM; sleep 600 & echo $!; wait`, { signal: cancel.signal });
  await until('the child runs', async () => lines().length > 0);
  const isRunning = () => findProcess(lines()[0]) !== undefined;
  expect(isRunning()).toBe(true);
  cancel.abort();
  expect(await result).toEqual(failed(expect.stringContaining('cancelled')));
  await until('the child has ended', async () => !isRunning());
});

test('gets the Vault password file that the CLI resolved, by its absolute path', async () => {
  const { file } = await readPassword(
    'vault',
    { 'vault-password-file': 'LICENSE' },
    () => '',
    () => null,
    null,
  );
  const { result, lines } = run(
    'echo "$ANSIBLE_VAULT_PASSWORD_FILE"',
    {},
    { ANSIBLE_VAULT_PASSWORD_FILE: 'LICENSE' },
    file,
  );
  await result;
  expect(lines()).toEqual([resolve('LICENSE')]);
});
