import { runInNewContext } from 'node:vm';
import { describe, expect, test, vi } from 'vitest';
import { parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { findLikeliestLine, readLog, relevantLines } from '#adapters/hosts/probes/logs.js';
import { datastoreResult } from '#adapters/hosts/recovery/datastore.js';
import { describeFailure, run } from '#adapters/hosts/remote/command.js';
import { maskTrailingText, redactSecrets, rememberPassword } from '#adapters/hosts/remote/redact-secrets.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { loginFailure } from '#adapters/hosts/ssh/failures.js';
import { buildObservation } from '#adapters/hosts/systemd/observation.js';
import { kubectlOn } from '#adapters/kubernetes/kubectl/kubectl.js';
import type { Host } from '#core/fleet/fleet.js';
import { messageOf } from '#core/messages/errors.js';
import { isCredentialName } from '#core/text/secret-names.js';
import { CONFIG, machineOf } from '../systemd/machine.js';

/** Every way in which a host's error text becomes a message. */
async function messagesFor(stderr: string): Promise<Readonly<Record<string, unknown>>> {
  const result = { kind: 'exited', code: 1, stdout: '', stderr } as const;
  const connection = { run: async () => result };
  return {
    step: describeFailure(result),
    systemd: await run(connection, '').catch(messageOf),
    compose: parseProject({ kind: 'done', stdout: `config\n\nproject ${stderr}` }).composeError,
    kubectl: await kubectlOn('n1', connection, { kubectl: [], k3s: [], dataDir: '' }).run([{ args: [] }]),
    recovery: datastoreResult(result),
    login: loginFailure(stderr),
  };
}

// The errors of Compose 2.26. The token "zebra" matches no pattern, and is too short to be remembered.
test.each([
  [
    'failed to read /srv/.env: line 3: unterminated quoted value "zebra',
    '/srv/.env has a syntax error at or before line 3',
  ],
  ['failed to read /srv/.env: line 3: unexpected character "/" in variable name "a/zebra"', 'line 3'],
  ['failed to read /srv/.env: Invalid template: "a${zebra"', '/srv/.env'],
  ['failed to read /srv/.env: required variable zebra is missing a value: zebra', '/srv/.env'],
  [
    'invalid interpolation format for services.k3s.environment.T.\nYou may need to escape any $ with another $.\na${zebra',
    'services.k3s.environment.T',
  ],
  ['time="1" level=warning msg="The \\"zebra\\" variable is not set."\nno such image', 'no such image'],
  ['stat /srv/docker-compose.ymlK3S_TOKEN=zebra: no such file or directory', 'no such file'],
  ["yaml: unknown anchor 'zebra' referenced", 'unknown anchor'],
  ['yaml: cannot decode !!str `zebra` as a !!int', 'cannot decode'],
  ['validating /srv/docker-compose.yml: services.k3s Additional property zebra is not allowed', 'services.k3s'],
])('no message quotes the token in %j', async (stderr, place) => {
  for (const [name, message] of Object.entries(await messagesFor(stderr))) {
    expect(JSON.stringify(message), name).not.toContain('zebra');
    expect(JSON.stringify(message), name).toContain(place);
  }
});

describe('on a systemd host', () => {
  test.each([
    'token: "zebra',
    'token: *zebra',
    'token: |zebra',
    'token: !a!zebra',
    'token: {{zebra}}',
    'server: https://n1:6443\n  zebra',
    'server: "https://n1:6443\n  token: zebra"',
    'node-name: n4\n  zebra',
    'data-dir: /srv/k3stoken=zebra',
    'data-dir: "/srv/k3s\n  token: zebra"',
  ])('the configuration %j does not publish the token', async (text) => {
    using warn = vi.spyOn(process, 'emitWarning');
    const outcome = await machineOf(4, 'agent', { files: { [CONFIG]: text } }).then(buildObservation, messageOf);
    expect(JSON.stringify([outcome, warn.mock.calls])).not.toContain('zebra');
  });

  test.each(['K3S_DATA_DIR=/srv/k3sK3S_TOKEN=zebra', 'K3S_TOKEN=x'])(
    'a path of a server with %j does not publish the token',
    async (env) => {
      const files = { [CONFIG]: 'etcd-snapshot-dir: "/srv/snapshots\n  token: zebra"' };
      const outcome = await machineOf(1, 'server', { env, files }).then(buildObservation, messageOf);
      expect(outcome).toMatch(/runs on into the next setting/);
      expect(outcome).not.toContain('zebra');
    },
  );

  test('a configured token is masked wherever it appears', async () => {
    expect(redactSecrets('rejected giraffe')).toBe('rejected giraffe');
    await machineOf(4, 'agent', { env: 'K3S_TOKEN=K10abc::server:giraffe\n' });
    expect(JSON.stringify(await messagesFor('rejected giraffe'))).not.toContain('giraffe');
  });
});

test("a container's token is masked in its log", async () => {
  const connection: Connection = {
    run: async (script) => ({
      kind: 'done',
      stdout: script.includes('inspect') ? 'K3S_TOKEN=antelope\nK3S_NODE_NAME=node-4\n' : 'node-4 sent antelope\n',
    }),
  };
  expect(await readLog(connection, { runtime: 'compose' } as Host, 'k3s')).toEqual(['node-4 sent ***']);
});

test.each([
  'cat: /srv/token: No such file or directory',
  'write /srv/node/password: no space left on device',
  'sudo: a password is required',
  'assertion failed: key == other',
  'failed to validate token: CA cert validation failed',
  'unable to load the private key: x509: malformed certificate',
  'Unable to authenticate the request: invalid bearer token',
  'pull registry:5000/image@sha256:0a1b',
  'pull https://registry:5000/team/image:v1@sha256:0a1b',
  'GET https://[fd00::1]:6443/users/a@b',
  '{"url":"https://n1:2379/health","caller":"v3@v3.5.1/retry.go"}',
])('%j is kept', (text) => {
  expect(redactSecrets(text)).toBe(text);
});

test.each([
  ['-', ''],
  ['--key', ''],
  ['key   ', ''],
  ['K10', ''],
  ['://a:', ''],
  ['://a:1/@sha256:', ''],
  ['invalid port ', ''],
  ['read load ', ''],
  ['unexpected character ', ''],
  ['level=warning msg="The ', ''],
  ['failed to read ', '\ninvalid template'],
])('a line that repeats %j for megabytes does not hang', (start, end) => {
  const text = ''.padEnd(2 ** 22, start) + end;
  // Vitest's own timeout cannot interrupt a regular expression.
  const redacted = runInNewContext('redactSecrets(text)', { redactSecrets, text }, { timeout: 20_000 });
  expect(end === '' ? redacted === text : redacted.startsWith('.env has a syntax error')).toBe(true);
});

test('a colour code that never ends does not hang', () => {
  const text = '\x1b'.padEnd(2 ** 20, ';#');
  expect(runInNewContext('redactSecrets(text)', { redactSecrets, text }, { timeout: 20_000 })).toMatch(/;$/);
});

test('the fatal line of a coloured log is chosen, without its colours or its token', () => {
  const log = '\x1b[31mFATA\x1b[0m[0001] no join \x1b[31mtoken\x1b[0m=zebra\r\n\x1b[36mINFO\x1b[0m[0001] Stopping';
  expect(findLikeliestLine(relevantLines(log, { isK3sLog: true }))).toBe('FATA[0001] no join token=***');
});

test.each(['Ab3/x9+Lm', '123/x9', '/x9', 'a/b@c/d', 'a"b/c', 'a/b'.repeat(99)])(
  'a URL loses the password %j',
  (password) => {
    const url = `https://robot:${password}@registry:5000/image@sha256:0a`;
    for (const mask of [redactSecrets, maskTrailingText])
      expect(mask(url)).toBe('https://***@registry:5000/image@sha256:0a');
  },
);

test('Go does not give away the start of a password that it takes for a port', () => {
  const error = 'parse "https://robot:Ab3/x9@n1": invalid port ":Ab3" after host';
  expect(redactSecrets(error)).toBe('parse "https://***@n1": invalid port ":***" after host');
});

test.each(['https://robot:zebra/1==@n1', 'https://robot:zebra 1@n1', 'https://n1:6443 token: a@zebra'])(
  'the setting %j does not publish its secret',
  (setting) => expect(maskTrailingText(setting)).toBe('https://***'),
);

test('kubectl keeps the cause at the end of a long error, and the advice after a long SSH banner', async () => {
  const long = `${'banner '.repeat(200)}Permission denied (publickey).`;
  expect(JSON.stringify((await messagesFor(long)).kubectl)).toContain('Permission denied');
  const failure = loginFailure(long);
  const kubectl = kubectlOn('n1', { run: async () => failure }, { kubectl: [], k3s: [], dataDir: '' });
  expect(await kubectl.run([{ args: [] }])).toEqual([{ kind: 'unreachable', why: failure.message }]);
});

test('a known password is masked in the form that it has in a URL', () => {
  rememberPassword('qu@rtz/7:fig');
  expect(redactSecrets('GET /login/qu%40rtz%2F7%3Afig failed')).toBe('GET /login/*** failed');
});

test.each([
  ['vault_db_pw', true],
  ['MYSQL_PWD', true],
  ['PWD', false],
])('the name %s is that of a credential: %s', (name, expected) => {
  expect(isCredentialName(name)).toBe(expected);
});
