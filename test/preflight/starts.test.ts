import { expect, test } from 'vitest';
import { digestOfToken } from '../../src/hosts/token-digest.js';
import { checkTokens } from '../../src/preflight/starts.js';
import { known } from '../../src/state/observation.js';

const [OLD_CA, NEW_CA] = ['K10aa::server:new', 'K10bb::server:new'];

test.each([
  ['restart-service', 'server', ['new'], ['new'], 'pass'],
  ['restart-service', 'server', ['old'], ['new'], 'failure'],
  ['run-command', 'server', ['old'], ['new'], 'warning'],
  ['restart-service', 'server', ['new'], [], 'warning'],
  ['restart-service', 'server', ['new', 'new'], ['new', 'old'], 'warning'],
  ['restart-service', 'server', ['old', 'new'], ['old', 'new'], 'failure'],
  ['restart-service', 'server', [NEW_CA], [OLD_CA], 'warning'],
  ['restart-service', 'agent', [OLD_CA], [NEW_CA], 'failure'],
  ['restart-service', 'agent', ['old'], ['new'], 'warning'],
])('%s of a systemd %s with %j, where the servers have %j: %s', (action, role, configured, stored, status) => {
  const scope = { servers: stored.map((name) => ({ name })), has: (_, wanted) => wanted === action };
  const probes = new Map(
    stored.map((each) => [each, known({ tokens: { server: digestOfToken(each), agent: digestOfToken(each) } })]),
  );
  const host = { name: 'n1', service: () => ({ guarded: true }) };
  const starts = configured.map((each) => ({
    host,
    role,
    isBinary: true,
    evidence: known({ token: digestOfToken(each) }),
  }));
  expect(checkTokens(scope, starts, probes)[0].status).toBe(status);
});
