import { describe, expect, test } from 'vitest';
import { findLikeliestLine, relevantLines } from '#adapters/hosts/probes/logs.js';
import { redactSecrets } from '#adapters/hosts/remote/redact-secrets.js';

test.each([
  'joining with K10abc::server:hidden',
  'k3s server --token hidden --debug',
  'k3s server --agent-token=hidden',
  'K3S_TOKEN="two hidden words"',
  'vpn-auth name=tailscale,joinKey=hidden',
  'tailscale up tskey-auth-hidden',
  'Get https://node:hidden@192.0.2.1:6443',
  '{"password":"hidden"}',
  'msg="config {\\"token\\":\\"hidden\\"}"',
  'Authorization: Bearer hidden',
  'failed to parse token: hidden',
  'failed to parse token: hidden-1 is invalid',
  'failed to join with token=hidden and others',
])('masks the secret in %s', (line) => {
  expect(redactSecrets(line)).not.toContain('hidden');
});

test('a crash loop is reported once, without the routine lines', () => {
  const start = (second) => `level=info msg="Starting"\ntime="${second}" level=fatal msg="bad token=hidden given"\n`;
  expect(relevantLines(start(1) + start(2))).toEqual(['level=fatal msg="bad token=*** given"']);
  expect(relevantLines('waiting for the mesh\n')).toEqual(['waiting for the mesh']);
});

test("a log line that resembles an error of Compose's is kept", () => {
  const lines = ['level=error msg="invalid template"', 'level=fatal msg="no space left"'];
  expect(relevantLines(lines.join('\n'), { isK3sLog: true })).toEqual(lines);
});

describe('among routine errors', () => {
  const logged = (level: string, text: string) => `time="2026-03-01T12:00:00Z" level=${level} msg="${text}"`;
  const routine = (second: number) => [
    logged('info', 'Waiting for API server to become available'),
    logged('info', 'Running kubelet --fail-swap-on=false'),
    logged('error', `Sending HTTP/1.1 503 response to 127.0.0.1:4${second}: runtime core not ready`),
    `E0301 12:00:${second}.248667    1102 server.go:666] "Failed to retrieve node info" err="apiserver not ready"`,
    ...['Node', 'Service', 'CSIDriver', 'RuntimeClass', 'Lease'].map(
      (kind) => `E0301 12:00:${second}.3 1102 reflector.go:200] "Failed to watch" type="*v1.${kind}"`,
    ),
  ];

  test.each([
    ['info', 'Failed to test etcd connection: this server is not a member of the etcd cluster'],
    ['info', 'Polling for API server readiness: GET /readyz failed: unknown'],
    ['info', 'Retrying etcd cluster join: etcdserver: unhealthy cluster'],
    ['info', 'Waiting to retrieve agent configuration; server is not ready: Node password rejected'],
    ['warning', 'critical configuration mismatched: cluster-cidr'],
    ['error', 'Shutdown request received: failed to validate token: CA cert validation failed'],
    ['fatal', 'etcd cluster join failed: duplicate node name found'],
  ])('the cause is quoted at the level %s: %s', (level, cause) => {
    const lines = relevantLines([logged(level, cause), ...[10, 15, 20].flatMap(routine)].join('\n'));
    expect(lines).toContain(`level=${level} msg="${cause}"`);
    expect(lines).toHaveLength(5);
    expect(lines.filter((line) => line.includes('503'))).toEqual([]);
  });

  test.each([
    ['error', 'Shutdown request received: etcd cluster join failed: duplicate node name found'],
    // Later releases put the cause in quotes.
    ['error', 'Shutdown request received: \\"containerd exited: exit status 1\\"'],
  ])('the cause of an exit outranks the errors of the next start: %s %s', (level, cause) => {
    const log = [logged(level, cause), logged('error', 'Failed to connect to proxy'), ...routine(10)].join('\n');
    const line = `level=${level} msg="${cause}"`;
    expect(relevantLines(log, { isK3sLog: true, maxLines: 1 })).toEqual([line]);
    expect(findLikeliestLine(relevantLines(log, { isK3sLog: true }))).toBe(line);
  });

  // The second wording is that of k3s v1.30.3, and its typing error lasted until v1.35.3.
  test.each([
    'Failed to test etcd connection: this server is not a member of the etcd cluster',
    'Failed to test data store connection: this server is a not a member of the etcd cluster',
  ])('a lost membership outranks other errors and an ordinary stop: %s', (text) => {
    const stops = [logged('debug', 'Signal received: terminated'), logged('info', 'Shutdown request received')];
    const log = [logged('info', text), logged('error', 'Failed to connect to proxy'), ...stops, ...routine(10)].join(
      '\n',
    );
    expect(findLikeliestLine(relevantLines(log, { isK3sLog: true }))).toContain('not a member');
  });

  test("a single line is the guard's or the fatal one", () => {
    const guard = 'fleet-role: the role file says agent; not started';
    expect(relevantLines([guard, ...routine(10)].join('\n'), { maxLines: 1 })).toEqual([guard]);
  });
});

test('a long line keeps its end, where k3s puts the cause', () => {
  const [line] = relevantLines(`level=fatal msg="${'failed to start: '.repeat(50)}address in use"`);
  expect(line).toMatch(/^level=fatal .*….*address in use"$/);
  expect(line.length).toBeLessThan(410);
});

test.each([
  "node-entrypoint: the role file contains 'agent', not server; idle until this is resolved",
  'github-runner-node: this server has a tombstone',
  'K3S_VPN_AUTH_JOIN_KEY must be set in .env',
])("an entrypoint's refusal is quoted beside an older error: %s", (refusal) => {
  const error = 'level=error msg="the lease was lost"';
  const log = [error, 'node-entrypoint: k3s exited with status 1', refusal, '2026/03/01 12:00:00 wgengine: started'];
  expect(relevantLines(log.join('\n'), { isK3sLog: true })).toEqual([error, refusal]);
});

test('the likeliest line is chosen by its kind, or else is the last', () => {
  const fatal = 'level=fatal msg="no space left on device"';
  expect(findLikeliestLine(['level=error msg="earlier"', fatal, 'level=warning msg="later"'])).toBe(fatal);
  expect(findLikeliestLine(['one', 'two'])).toBe('two');
});
