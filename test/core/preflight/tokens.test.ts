import { expect, onTestFinished, test, vi } from 'vitest';
import { digestOfToken } from '#adapters/hosts/probes/token-digest.js';
import { newRoleToken } from '#adapters/hosts/systemd/start-token.js';
import { checkTokens } from '#core/preflight/tokens.js';
import { known, unknown } from '#core/state/observed/known.js';
import { CONFIG, machineOf, stepTo } from '../../adapters/hosts/systemd/machine.js';
import { adopted, flat } from '../../engine/commands/five-hosts.js';
import { Simulation, VERSION } from '../../model/clients.js';
import { MaintainedFleet, OLD, withVersions } from '../../model/maintenance.js';

const [OLD_CA, NEW_CA] = ['K10aa::server:new', 'K10bb::server:new'];

test.each([
  ['restart-service', 'server', ['new'], ['new'], 'pass'],
  ['restart-service', 'server', ['old'], ['new'], 'failure'],
  ['run-command', 'server', ['old'], ['new'], 'warning'],
  ['restart-service', 'server', ['new'], [], 'warning'],
  ['restart-service', 'server', ['new', 'new'], ['new', 'old'], 'warning'],
  ['restart-service', 'server', ['old', 'new'], ['old', 'new'], 'failure'],
  ['restart-service', 'server', [NEW_CA], [OLD_CA], 'failure'],
  ['restart-service', 'agent', [OLD_CA], [NEW_CA], 'failure'],
  ['restart-service', 'agent', ['old'], ['new'], 'warning'],
])('%s of a systemd %s with %j, where the servers have %j: %s', (action, role, configured, stored, status) => {
  const scope = {
    restartedServers: [],
    servers: stored.map((name) => ({ name })),
    has: (_, wanted) => wanted === action,
  };
  const probes = new Map(
    stored.map((each) => [each, known({ tokens: { server: digestOfToken(each), agent: digestOfToken(each) } })]),
  );
  const host = { name: 'n1', service: () => ({ guarded: true }) };
  const starts = configured.map((each) => ({
    host,
    role,
    restartsUnit: true,
    evidence: known({ token: digestOfToken(each) }),
  }));
  expect(checkTokens(scope, starts, probes)[0].status).toBe(status);
});

/** A server's token files pin the old CA until it restarts, and then the datastore's. */
function useTokens(
  configured: Record<string, string>,
  inDatastore: string,
  becomesUnreadable = (_host: string) => false,
) {
  const { clients } = Simulation.prototype;
  const spy = vi.spyOn(Simulation.prototype, 'clients').mockImplementation(function (...args) {
    const real = clients.apply(this, args);
    const inspectStart = async (host, request, template) =>
      becomesUnreadable(host.name) && this.state.machines.n2.k3s.starts > 0
        ? unknown('no answer')
        : known({
            ...(await real.hosts.inspectStart(host, request, template)).value,
            token: digestOfToken(configured[host.name] ?? inDatastore),
            tokenSource: { host: host.name, path: CONFIG },
          });
    const probe = async (host, request) => {
      const token = digestOfToken(this.state.machines[host.name].k3s.starts > 0 ? inDatastore : OLD_CA);
      return known({ ...(await real.hosts.probe(host, request)).value, tokens: { server: token, agent: token } });
    };
    return { ...real, hosts: { ...real.hosts, inspectStart, probe } };
  });
  onTestFinished(() => spy.mockRestore());
}

function fleetWith(...args: Parameters<typeof useTokens>) {
  useTokens(...args);
  return Object.assign(new MaintainedFleet(), { declared: OLD });
}

test.each(['n1', 'n3'])('nothing restarts while the token of %s pins a foreign CA', async (host) => {
  const fleet = fleetWith({ [host]: NEW_CA }, OLD_CA);
  expect((await fleet.run('restart')).refusals[0]?.message).toContain(`into ${CONFIG} on ${host}`);
  expect(fleet.summary.restarted).toEqual([]);
});

test.each(['n1', 'n3'])('after rotate-ca, %s does not restart with the old token', async (host) => {
  const configured = { [host]: OLD_CA };
  const fleet = fleetWith(configured, NEW_CA);
  await fleet.run('restart', { host: 'n2', intent: { ignorePreflight: ['token'] } });
  for (const _attempt of [1, 2]) {
    const { refusals } = await fleet.run('restart');
    expect(refusals).toMatchObject([{ hosts: [host], message: expect.stringContaining('directory of n2') }]);
    expect(fleet.summary).toMatchObject({ restarted: ['n2', 'n2'], cordoned: [] });
  }
  configured[host] = NEW_CA;
  expect((await fleet.run('restart')).result).toBe('applied');
  expect(fleet.summary.restarted).toEqual(['n1', 'n2', 'n2', 'n3', 'n4']);
});

test('a token that cannot be read again after the first server stops the restart', async () => {
  let isBroken = true;
  const fleet = fleetWith({}, OLD_CA, (host) => isBroken && host === 'n3');
  const { refusals } = await fleet.run('restart');
  expect(refusals).toMatchObject([{ hosts: ['n3'], message: expect.stringContaining('could not be inspected') }]);
  expect(fleet.summary).toMatchObject({ restarted: ['n2'], cordoned: [] });
  isBroken = false;
  expect((await fleet.run('restart')).result).toBe('applied');
  expect(fleet.summary.restarted).toEqual(['n1', 'n2', 'n3', 'n4']);
});

test('a restart that a token stops under Compose gives the fix, and then the way to continue', async () => {
  const session = await adopted(false);
  session.state = withVersions(session.state, VERSION);
  useTokens({ n1: 'new', n2: 'new', n3: 'new', n4: OLD_CA, n5: 'new' }, NEW_CA);
  expect(flat(await session.run('restart', { exitCode: 1 }))).toMatch(
    /stopped after .* In .env on n4, .* only the password .* Next .* continue with/,
  );
});

test('a wrong token that a new role would copy is to be corrected on the peer', async () => {
  const peer = await machineOf(2, 'agent', { files: { [CONFIG]: 'token: old\n' } });
  const evidence = known(await newRoleToken(await machineOf(4, 'server', {}), stepTo('agent'), peer));
  const scope = { restartedServers: [], servers: [{ name: 'n1' }], has: () => true };
  const probes = new Map([['n1', known({ tokens: { server: digestOfToken('new'), agent: digestOfToken('new') } })]]);
  const [found] = checkTokens(
    scope,
    [{ host: { name: 'n4', runsUnderSystemd: true }, role: 'agent', evidence }],
    probes,
  );
  expect(found.evidence).toContain(`n4 would copy from ${peer.host.name}`);
  expect(found.fix).toContain(`into ${CONFIG} on ${peer.host.name}`);
});
