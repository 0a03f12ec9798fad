import { expect, test } from 'vitest';
import { relevantLines } from '../../../src/hosts/probes/logs.js';
import { redactSecrets } from '../../../src/hosts/remote/redact-secrets.js';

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
