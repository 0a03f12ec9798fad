import { expect, test, vi } from 'vitest';
import { hostKeyFailure, loginFailure } from '#adapters/hosts/ssh/failures.js';
import type { Unreachable } from '#core/state/observed/host.js';
import type { Observation } from '#core/state/observed/observation.js';
import { OnGitHub } from '../../docs/on-github.js';
import { adopted, MACS, unadopted } from '../../docs/samples/samples.js';
import { markdownOf } from '../../helpers/check-text.js';
import { powerOff } from '../../model/events.js';
import type { State } from '../../model/fleet.js';

vi.setConfig({ testTimeout: 120_000 });

const SILENT = loginFailure('ssh: connect to host mini port 22: Connection timed out');
const UNRESOLVED = loginFailure('ssh: Could not resolve hostname mini: Name or service not known');
const REJECTED = loginFailure('ci@mini: Permission denied (publickey).');
const KEY = '-----BEGIN OPENSSH PRIVATE KEY-----\nAAAA\n-----END OPENSSH PRIVATE KEY-----';

const allOff = (state: State): State => Object.keys(state.machines).reduce(powerOff, state);
const flat = (text: string): string => text.replaceAll('`', '').replace(/\s+/g, ' ');

function failing(failureOf: (name: string) => Unreachable): { distort(observed: Observation): Observation } {
  return {
    distort: (observed) => ({ ...observed, hosts: new Map([...observed.hosts.keys()].map((n) => [n, failureOf(n)])) }),
  };
}

test('a missing route is one problem, which reads the same in every kind of run', async () => {
  const on = await OnGitHub.of(await adopted(MACS));
  on.session.state = allOff(on.session.state);
  for (const mode of ['status', 'dry-run', 'apply', 'drift', 'restart']) {
    const { check } = await on.manual({ mode });
    expect(check.conclusion, mode).toBe('failure');
    expect(flat(markdownOf(check)), mode).toMatch(
      /The runner cannot reach any host, .* is unknown\. .* runner's route/,
    );
    expect(check.summary.match(/\*\*unreachable\*\*/g), mode).toHaveLength(1);
    expect(check.title + check.summary, mode).not.toMatch(/unhealthy|Wake or reconnect|Server fitness/);
  }

  const screen = await on.session.run('status --json', { exitCode: 1 });
  const status = JSON.parse(screen.slice(screen.indexOf('\n{\n')));
  const hosts = ['mini1', 'mini2', 'mini3', 'mini4', 'mini5'];
  expect(status).toMatchObject({ healthy: false, clusters: [{ problems: [{ code: 'unreachable', hosts }] }] });
  expect(status.clusters[0].problems[0].message).toMatch(
    /^fleet-role cannot reach(?!.*\brunner).*this machine's route/,
  );
  expect(await on.session.run('recover mini1 --abandon', { exitCode: 1 })).toContain('cannot reach any host');
});

test('the problem names the secret or the variable that is at fault', async () => {
  const on = await OnGitHub.of(await unadopted(MACS));
  await on.session.run('init --yes --no-workflow');
  on.session.commit();
  on.session.state = allOff(on.session.state);
  const status = async (failureOf: (name: string) => Unreachable, options = {}): Promise<string> =>
    flat(markdownOf((await on.manual({ mode: 'status' }, { ...failing(failureOf), ...options })).check));
  const noKey = { inputs: { 'ssh-private-key': '' } };

  expect(await status(() => REJECTED, noKey)).toMatch(
    /ssh-private-key is empty.* secret FLEET_SSH_KEY,.*ignores the environment/,
  );
  const second = { ...noKey, env: { GITHUB_WORKFLOW: 'fleet-role-prod-hosts' } };
  expect(await status(() => REJECTED, second)).toContain('FLEET_SSH_KEY_PROD_HOSTS');

  const mixed = await status((name) => (name < 'mini4' ? REJECTED : SILENT), { inputs: { 'ssh-private-key': KEY } });
  expect(mixed).toMatch(/\(1 error\).* mini3 rejected the key.*FLEET_SSH_KEY.* mini4 and mini5 do not answer/);
  expect(mixed).not.toMatch(/route|empty/);

  // Tailscale SSH needs no key, so an empty input is not the fault.
  const denied = await status(() => loginFailure('ci@mini: Permission denied (tailscale).'), noKey);
  expect(denied).toMatch(/\(1 error\).*The tailnet policy denies SSH access/);
  expect(denied).not.toContain('FLEET_SSH_KEY');
  // A session would replace a failure without `answersSsh` by its own timeout.
  expect(await status(() => ({ ...UNRESOLVED, answersSsh: true }))).toMatch(/cannot be resolved.* the runner's DNS/);

  const untrusted = await status((name) => hostKeyFailure('', `${name} ssh-ed25519 AAAA`, false));
  expect(untrusted).toMatch(/\(1 error\).*FLEET_KNOWN_HOSTS.*mini1 ssh-ed25519 AAAA.*mini5 ssh-ed25519 AAAA/);
  expect(await status(() => SILENT, { inputs: { 'ssh-known-hosts': '' } })).toContain('variable FLEET_KNOWN_HOSTS');
});

test('the only host of a cluster may also be off', async () => {
  const inventory = 'k3s_cluster:\n  children:\n    server:\n      hosts: { node1: }\n';
  const session = await unadopted({ inventory, servers: 1, agents: 0 });
  session.state = allOff(session.state);
  expect(flat(await session.run('status', { exitCode: 1 }))).toMatch(
    /could not be checked \(1 error\).* cannot reach node1, .* If the host is off, wake it\./,
  );
});
