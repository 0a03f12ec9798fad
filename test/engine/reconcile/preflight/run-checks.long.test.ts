import { describe, expect, test } from 'vitest';
import type { ProbeRequest } from '#adapters/hosts/probes/preflight.js';
import type { Host } from '#core/fleet/fleet.js';
import { makePlan } from '#core/plan/make-plan.js';
import { IGNORABLE_CHECKS } from '#core/preflight/check.js';
import { checkDiskSpace } from '#core/preflight/hosts.js';
import { Scope } from '#core/preflight/scope.js';
import { describePurpose } from '#core/report/summary/purpose.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import {
  type ClusterEvidence,
  formatEndpoint,
  type HostEvidence,
  type PortState,
} from '#core/state/observed/preflight-evidence.js';
import { NO_WORKLOADS, type Workloads } from '#core/state/pods/workloads.js';
import type { ConfigProblem } from '#core/state/role-change/config-problem.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { runPreflight } from '#engine/reconcile/preflight/run-checks.js';
import { applyToModel } from '../../../model/apply.js';
import { onSqlite } from '../../../model/events.js';
import { type State, withMachine } from '../../../model/fleet.js';
import { INTENT } from '../../../model/requests.js';
import { clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';

const MOVE = ['SS', 'SA', 'SS', 'AS'];
const free = (mebibytes: number) => ({ disk: known({ path: '/data', freeBytes: mebibytes * 2 ** 20 }) });
const ahead = (min: number, max: number) => ({ clockOffset: known({ min: min * 1000, max: max * 1000 }) });
const upgrading = (...applying: string[]) => ({ upgrades: known([{ name: 'system/k3s', applying }]) });
const digest = (password: string, authority = null, isBootstrap = false) => known({ password, authority, isBootstrap });
const image = (version: string, more = {}) => ({
  image: { state: 'ready', error: null, version: known(version), ...more },
});

interface Faults {
  /** By host name, or `all`. */
  readonly hosts?: Readonly<Record<string, Partial<HostEvidence>>>;
  /** By `FROM TO:PORT`. */
  readonly ports?: Readonly<Record<string, PortState>>;
  readonly cluster?: Partial<ClusterEvidence>;
  readonly starts?: Readonly<Record<string, object>>;
  readonly certificate?: Known<boolean>;
  readonly config?: readonly ConfigProblem[];
  readonly workloads?: Partial<Workloads>;
}

function clientsWith(faults: Faults, { facts }: Scope): Clients {
  const probe = async ({ name }: Host, { endpoints, skipsVersion }: ProbeRequest) => {
    const ports = endpoints.map((endpoint) => {
      const key = formatEndpoint(endpoint);
      const listens = facts.hosts.some((host) => host.name === endpoint.host && host.isUp('server'));
      return [key, known(faults.ports?.[`${name} ${key}`] ?? (listens ? 'open' : 'refused'))] as const;
    });
    const healthy = { datastoreBytes: 100 * 2 ** 20, version: known('v1.33.6+k3s1'), etcd: known('healthy') };
    const own = { ...faults.hosts?.all, ...faults.hosts?.[name] };
    return known({
      ports: new Map(ports),
      tokens: { server: digest('S', 'ca'), agent: digest('A', 'ca') },
      ...healthy,
      ...free(9000),
      ...ahead(0, 1),
      ...own,
      ...(skipsVersion && { version: unknown('it was not requested') }),
    });
  };
  const addresses = known(new Map(facts.hosts.map(({ name }) => [name, name])));
  return {
    hosts: {
      probe,
      inspectStart: async ({ name }: Host) => known({ image: null, token: null, ...faults.starts?.[name] }),
      checkConfig: async () => known(faults.config ?? []),
    },
    cluster: {
      probe: async () => ({ addresses, apiPort: known(6443), ...upgrading(), ...faults.cluster }),
      verifyCertificateName: async () => faults.certificate ?? known(true),
      observeWorkloads: async () => ({ ...NO_WORKLOADS, ...faults.workloads }),
    },
    clock: Date.now,
  } as unknown as Clients;
}

async function apply(faults: Faults, scenario: Parameters<typeof applyToModel>[1] = {}, change = MOVE) {
  let runs = 0;
  const preflight = (scope: Scope) => {
    runs++;
    return runPreflight(scope, clientsWith(faults, scope));
  };
  const run = await applyToModel(change, { ...scenario, options: { preflight } });
  const findings = run.plan.preflight.results.filter(({ status }) => status !== 'pass');
  return { ...run, runs, findings: [...new Set(findings.map(({ code, status }) => `${code} ${status}`))] };
}

test.each([
  { steps: [{ action: 'restart-service', backsUp: true }], needed: 316, otherwise: 'pass' },
  {
    steps: [
      { action: 'stop-service', backsUp: true },
      { action: 'prepare-service', toEtcd: true },
    ],
    needed: 812,
    otherwise: 'warning',
  },
])('a backup of 100 MiB of SQLite in $steps.0.action needs $needed MiB', ({ steps, needed, otherwise }) => {
  const state = clusterStateOf(onSqlite(fleetOf(['SS']), 'n1'), desiredOf(['SS']), INTENT, []);
  const scope = new Scope(state, { steps: steps.map((step) => ({ ...step, host: 'n1' })), refusals: [] });
  const check = (mebibytes: number) =>
    checkDiskSpace(scope, new Map([['n1', known({ ...free(mebibytes), datastoreBytes: 100 * 2 ** 20 })]]));
  expect([needed - 1, needed].flatMap(check)).toMatchObject([{ status: 'failure' }, { status: otherwise }]);
});

const MISSING_FILE = { reason: 'missing-file', severity: 'failure', evidence: 'No file.', fix: 'Add it.' } as const;

test.each<[string, Faults]>([
  ['ports failure', { ports: { 'n4 n1:2380': 'refused' } }],
  ['ports failure', { ports: { 'n4 n2:2379': 'filtered' } }],
  ['ports failure', { ports: { 'n3 n4:2380': 'rejected' } }],
  ['ports failure', { ports: { 'n3 n4:6443': 'filtered' } }],
  ['ports failure', { ports: { 'n1 n4:2379': 'open' } }],
  ['ports failure', { ports: { 'n4 n1:6443': 'refused' } }],
  ['ports failure', { ports: { 'n2 n1:6443': 'unresolved' } }],
  ['ports unknown', { hosts: { n3: { ports: new Map() } } }],
  ['ports unknown', { cluster: { addresses: unknown('timeout') } }],
  ['tls-san failure', { certificate: known(false) }],
  ['tls-san unknown', { certificate: unknown('timeout') }],
  ['disk-space failure', { hosts: { n4: free(700) } }],
  ['disk-space failure', { hosts: { n1: free(100) } }],
  ['disk-space failure', { hosts: { n2: free(1) } }],
  ['disk-space unknown', { hosts: { n4: { disk: unknown('no df') } } }],
  ['version-skew failure', { hosts: { n4: { version: known('v1.32.9+k3s1') } } }],
  ['version-skew failure', { hosts: { n4: { version: known('v1.34.1+k3s1') } } }],
  ['version-skew failure', { starts: { n4: image('v1.32.9+k3s1') } }],
  ['version-skew failure', { starts: { n2: image('v1.34.1+k3s1') } }],
  ['token failure', { starts: { n4: { token: digest('A') } } }],
  ['token failure', { starts: { n2: { token: digest('S', 'another ca') } } }],
  ['token unknown', { starts: { n4: { token: digest('S') } }, hosts: { all: { tokens: { server: unknown('') } } } }],
  ['clock-skew failure', { hosts: { n4: ahead(-63, -62) } }],
  ['clock-skew unknown', { hosts: { n3: { clockOffset: unknown('no date') } } }],
  ['etcd-alarms failure', { hosts: { all: { etcd: known('NOSPACE') } } }],
  ['etcd-alarms unknown', { hosts: { all: { etcd: unknown('refused') } } }],
  ['upgrade-running failure', { cluster: upgrading('n3') }],
  ['configuration failure', { config: [MISSING_FILE] }],
  ['runner-selector failure', { workloads: { runners: { kind: 'invalid', why: 'bad syntax' } } }],
])('%s changes nothing (%#)', async (finding, faults) => {
  const blocked = await apply(faults);
  expect(blocked).toMatchObject({ findings: [finding], log: ['lock'], failures: [] });
  expect(blocked.plan.refusals[0]?.code).toBe('preflight');
});

test('ignore-preflight overrides only the checks that it names', async () => {
  const [hosts, intent] = [{ n4: free(8) }, { ignorePreflight: ['disk-space'] }];
  const ignored = await apply({ hosts }, { intent });
  expect(ignored).toMatchObject({ findings: ['disk-space failure'], plan: { refusals: [] } });
  expect(ignored.log).toContain('uncordon n2');
  expect((await apply({ hosts, cluster: upgrading('n1') }, { intent })).log).toEqual(['lock']);
});

test.each<[string, Faults, string[]]>([
  ['a healthy fleet', {}, []],
  ['little space', { hosts: { n4: free(720) } }, ['disk-space warning']],
  ['another patch version', { hosts: { n4: { version: known('v1.33.8+k3s1') } } }, ['version-skew warning']],
  ['an older agent image', { starts: { n2: image('v1.32.9+k3s1') } }, ['version-skew warning']],
  ["each role's token", { starts: { n2: { token: digest('A') }, n4: { token: digest('S', 'ca') } } }, []],
  ['the server token on an agent', { starts: { n2: { token: digest('S') } } }, ['token warning']],
  [
    'one token for both roles',
    { starts: { n2: { token: digest('S') } }, hosts: { all: { tokens: { server: digest('S'), agent: digest('S') } } } },
    [],
  ],
  ["an agent's bootstrap token", { starts: { n2: { token: digest('B', null, true) } } }, ['token warning']],
  ['slight clock skew', { hosts: { n4: ahead(5, 6) } }, ['clock-skew warning']],
  ['a slow connection', { hosts: { n4: ahead(-80, 80) } }, []],
  ['faults of the leaving server', { hosts: { n2: { ...ahead(99, 100), ...free(50), etcd: unknown('') } } }, []],
])('the move completes after one round of checks with %s', async (_, faults, findings) => {
  const run = await apply(faults);
  expect(run).toMatchObject({ findings, runs: 1 });
  expect(run.log).toContain('uncordon n2');
});

test('two new servers must reach each other', async () => {
  const run = await apply({ ports: { 'n3 n2:2380': 'filtered' } }, {}, ['SS', 'AS', 'AS']);
  expect(run).toMatchObject({ findings: ['ports failure'], log: ['lock'] });
});

test('a rule that would refuse a later step blocks the first, and cannot be ignored', async () => {
  const change = ['SS', 'AS', 'AS'];
  const start = withMachine(fleetOf(change), 'n3', { token: false });
  const run = await apply({}, { start, intent: { ignorePreflight: [...IGNORABLE_CHECKS, 'membership'] } }, change);
  expect(run).toMatchObject({
    findings: ['membership failure'],
    log: ['lock'],
    plan: { refusals: [{ code: 'no-token' }] },
  });
});

test('a change that had to wait for a server is checked when it becomes possible', async () => {
  const start = withMachine(fleetOf(MOVE), 'n3', { at: 'cut' });
  const onWait = (state: State): State => withMachine(state, 'n3', { at: 'up' });
  const run = await apply({ hosts: { n4: free(8) } }, { start, onWait });
  expect(run).toMatchObject({ findings: ['disk-space failure'], log: ['lock'] });
  expect((await apply({}, { start, onWait })).log).toContain('uncordon n2');
});

describe('repairs', { timeout: 60_000 }, () => {
  const BROKEN: Faults = { hosts: { all: { ...free(0), etcd: known('CORRUPT') } }, cluster: upgrading('n1') };

  test.each([
    ['finishing', MOVE],
    ['reverting', ['SS', 'SS', 'SS', 'AA']],
  ])('%s works after every step, and failing checks leave no node out of service', async (_, change) => {
    for (const { step, after: start } of (await apply({})).trace) {
      const when = `after ${step.action} ${step.host}`;
      expect((await apply({}, { start }, change)).plan.refusals, when).toEqual([]);
      const { state } = await apply(BROKEN, { start }, change);
      const down = Object.values(state.machines).filter(
        (machine) => machine.roleFile === 'nobody' || machine[machine.roleFile ?? 'server'] !== 'runs',
      );
      expect(down, when).toEqual([]);
    }
  });

  test('a half-done promotion does not exempt the demotion that follows it', async () => {
    const start = withMachine(fleetOf(MOVE), 'n4', { roleFile: 'nobody', agent: 'off' });
    const { log } = await apply(BROKEN, { start });
    expect(log).toContain('await-voter n4');
    expect(log).not.toContain('drain n2');
  });

  test('a dead server is replaced despite its stuck upgrade and unknown volumes', async () => {
    const change = ['SS', 'S-', 'SS', 'AS'];
    const start = withMachine(fleetOf(change), 'n2', { at: 'dead' });
    const faults = { cluster: upgrading('n2'), workloads: { volumes: unknown('timeout') } };
    const { log, plan } = await apply(faults, { start, intent: { forceUnreachable: true } }, change);
    expect(plan.refusals).toEqual([]);
    expect(log).toEqual(expect.arrayContaining(['delete-node n2', 'await-voter n4']));
  });

  test('only a fault of its own host blocks a rejoin', async () => {
    const change = ['SS', 'SS', 'SS'];
    const start = withMachine(fleetOf(change), 'n2', { data: null, server: 'held' });
    const rejoin = (faults: Faults) => apply(faults, { start, intent: { mode: 'rejoin', host: 'n2' } }, change);
    const damaged = { all: { etcd: known('CORRUPT' as const), disk: unknown('no df') } };
    expect((await rejoin({ hosts: damaged, cluster: upgrading('n2') })).log).toContain('await-voter n2');
    expect((await rejoin({ hosts: { n2: free(8) } })).log).toEqual(['lock']);
  });
});

describe('headlines', () => {
  const HEADLINE = 'Promote n4 to server and demote n2 to agent.';

  test('a finished apply describes the change that it observed at its start', async () => {
    expect(describePurpose((await apply({})).plan)).toBe(HEADLINE);
  });

  test('a declared change that has already happened is left out', () => {
    const desired = desiredOf(['AS', 'SA', 'SS', 'SS']);
    const { observed } = clusterStateOf(fleetOf(MOVE), desired, INTENT, []);
    const stale = {
      host: 'n1',
      kind: 'promotion',
      cause: { commit: 'head', file: null, line: null, reason: '' },
      role: { from: 'agent', to: 'server' },
      joinUrl: { from: null, to: null },
    } as const;
    const input = { desired, preview: false, baseCommit: 'base', changes: [stale], notes: [] };
    expect(describePurpose(makePlan(input, INTENT, observed))).toBe(HEADLINE);
  });
});

test('an offline plan warns about the backends of a shared endpoint', () => {
  const direct = desiredOf(MOVE);
  const joinUrl = 'https://api.example.net:6443';
  const hosts = direct.hosts.map((entry) => ({ ...entry, before: entry.before && { ...entry.before, joinUrl } }));
  const input = { desired: { ...direct, hosts }, preview: false, baseCommit: 'base', changes: [], notes: [] };
  expect(makePlan(input, INTENT, null).preflight).toMatchObject({
    ran: false,
    results: [{ status: 'warning', hosts: ['n2'], evidence: expect.stringContaining('api.example.net') }],
  });
});
