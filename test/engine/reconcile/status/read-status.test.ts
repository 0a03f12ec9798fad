import { describe, expect, test } from 'vitest';
import type { ProbeRequest } from '#adapters/hosts/probes/preflight.js';
import type { Host } from '#core/fleet/fleet.js';
import { statusBlocks } from '#core/report/commands/status.js';
import { toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { PLAIN_NODE, type ServerObservation } from '#core/state/observed/cluster.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { known, unknown, valueOr } from '#core/state/observed/known.js';
import { formatEndpoint, type HostEvidence } from '#core/state/observed/preflight-evidence.js';
import type { DatastoreEvidence, StatusEvidence } from '#core/state/observed/status-evidence.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { NO_LEFTOVER_KEYS } from '#core/state/purge-keys.js';
import type { ClusterStatus } from '#core/status/status-json.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { observe } from '#engine/reconcile/observe/observe-cluster.js';
import { commandsIn, hiddenIn } from '../../../core/report/hostile.js';
import { command } from '../../../helpers/command.js';
import { readStatus } from '../../../helpers/read-status.js';
import { validStatus } from '../../../helpers/status-schema.js';
import { type Machine, machineOf, type State, servedBy, start, withMachine, withNode } from '../../../model/fleet.js';
import { killedAt, outage, recoverModel, revive, THREE } from '../../../model/recover.js';
import { INTENT } from '../../../model/requests.js';
import { type Change, clusterStateOf, desiredOf, fleetOf } from '../../../model/run.js';

const FIVE = ['SS', 'SS', 'SS', 'AA', 'AA'];
const VERSION = 'v1.33.6+k3s1';
const HOUR = 3_600_000;
const SAVED = 1_800_000_000_000;
const NOW = SAVED + 3 * HOUR;
const DEAD = { at: 'dead' } as const;
const OFF = { server: 'off' } as const;
const WIPED = { server: 'off', data: null } as const;
const FAILED = unknown('timed out');
const START = 'systemctl start --no-block k3s.service';
const LOG = 'journalctl --lines=50 --unit=k3s.service';

/** By host name, or `all`. */
type Patches<T> = Readonly<Record<string, Partial<T>>>;

interface Scenario {
  readonly change?: Change;
  readonly machines?: Patches<Machine>;
  readonly edit?: (state: State) => State;
  readonly hosts?: Patches<ReachedHost>;
  readonly servers?: Patches<ServerObservation>;
  readonly datastores?: Patches<DatastoreEvidence>;
  readonly probes?: Patches<HostEvidence>;
  readonly declared?: Partial<Host>;
  readonly filtered?: string;
  readonly lock?: StatusEvidence['lock'];
  readonly isDisabled?: boolean;
}

const patch = <T>(patches: Patches<T> | undefined, name: string) => ({ ...patches?.all, ...patches?.[name] });
const service = (state) => ({ state, name: 'k3s', guarded: false, restarts: 0, instance: '1' });
const snapshot = (path: string, createdAt = NOW) => ({ snapshots: known([{ path, createdAt }]) });
const leaderless = (commitIndex: number) => ({
  metrics: known({ hasLeader: false, isLeader: false, commitIndex, quotaBytes: null }),
});
const wrapped = (...clusters: ClusterStatus[]) =>
  validStatus(JSON.stringify({ version: 1, healthy: false, observedAt: '', inventory: null, head: '', clusters }));
const render = (...clusters: ClusterStatus[]) =>
  toTerminal(statusBlocks(wrapped(...clusters)), { columns: 120, colours: false });

/** Reads the status of a model fleet through clients that have no method that writes. */
async function statusOf(scenario: Scenario = {}) {
  const { change = FIVE, machines = {}, edit = (same) => same } = scenario;
  const state = edit(Object.entries(machines).reduce((all, each) => withMachine(all, ...each), fleetOf(change)));
  const plain = desiredOf(change.map((move) => move.slice(1).repeat(2)));
  const desired = {
    ...plain,
    hosts: plain.hosts.map((each) => ({ ...each, host: { ...each.host, ...scenario.declared } })),
  };
  const intent = { ...INTENT, mode: 'status', relation: 'same' } as const;
  const { observed } = clusterStateOf(state, desired, intent, []);
  const calls: string[] = [];
  const hosts = {
    async observe({ name }: Host) {
      const host = observed.hosts.get(name);
      if (host?.kind !== 'reached') return host;
      const units = Object.entries(valueOr(host.services, {})).map(([role, service]) => [
        role,
        { ...service, name: 'k3s.service', program: 'k3s' },
      ]);
      return { ...host, services: known(Object.fromEntries(units)), ...patch(scenario.hosts, name) };
    },
    listLeftoverVolumes: async () => known([]),
    listKeys: async () => known(NO_LEFTOVER_KEYS),
    inspectDatastore: async () => unknown('it is not simulated'),
    async probeDatastore({ name }: Host) {
      const [runs, hasLeader] = [machineOf(state, name).server === 'runs', servedBy(state, name) !== null];
      const metrics = { hasLeader, isLeader: hasLeader && name === 'n1', commitIndex: 1, quotaBytes: 2 ** 31 };
      return {
        metrics: runs ? known(metrics) : FAILED,
        health: runs ? known(hasLeader ? 'healthy' : 'unhealthy') : FAILED,
        bytes: 48 * 2 ** 20,
        ...snapshot(`/var/lib/rancher/k3s/server/db/snapshots/etcd-snapshot-${name}-${SAVED / 1000}`, SAVED),
        ...patch(scenario.datastores, name),
      };
    },
    async probe({ name }: Host, { endpoints }: ProbeRequest) {
      calls.push(`probe ${name}`);
      const ports = endpoints.map((endpoint) => {
        const key = formatEndpoint(endpoint);
        const listens =
          machineOf(state, endpoint.host).server === 'runs' && (endpoint.port === 6443 || scenario !== SQLITE);
        return [key, known(key === scenario.filtered ? 'filtered' : listens ? 'open' : 'refused')] as const;
      });
      return known({
        ports: new Map(ports),
        disk: known({ path: '/data', freeBytes: 2 ** 34 }),
        datastoreBytes: 0,
        version: known(VERSION),
        clockOffset: known({ min: 0, max: 1 }),
        etcd: known('healthy'),
        ...patch(scenario.probes, name),
      });
    },
    inspectStart: async () => known({ image: null, token: null }),
    checkConfig: async () => known([]),
    reachesApi: async () => known(false),
  };
  const cluster = {
    async observe({ name }: Host) {
      calls.push(`api ${name}`);
      const server = observed.servers.get(name) as ServerObservation;
      const nodes = [...valueOr(server.nodes, [])].map(([key, node]) => [key, { ...node, version: VERSION }] as const);
      return { ...server, nodes: known(new Map(nodes)), ...patch(scenario.servers, name) };
    },
    lockState: async (through: readonly Host[]) =>
      through.length === 0 ? FAILED : (scenario.lock ?? known({ holder: null, expiresAt: 0 })),
    probe: async () => ({
      addresses: known(new Map(Object.keys(state.nodes).map((name) => [name, name]))),
      apiPort: known(6443),
      upgrades: known([]),
    }),
    async verifyCertificateName(_, name) {
      calls.push(`certificate ${name}`);
      return known(true);
    },
    async observeWorkloads() {
      calls.push('workloads');
      return NO_WORKLOADS;
    },
  };
  const input = { desired, preview: scenario.isDisabled === true, baseCommit: null, changes: [], notes: [] };
  const clients = { hosts, cluster, clock: () => NOW, sleep: async () => {} } as unknown as Clients;
  const status = await readStatus(async (each) => ({ input, intent, observed: await observe(desired, each) }), clients);
  const fixes = status.problems.flatMap(({ commands }) =>
    commands.map((each) => `${each.host ?? '.'}: ${each.command}`),
  );
  return { status, calls, fixes, codes: status.problems.map(({ code }) => code), text: render(status) };
}

const unadopted = (state: State): State => ({ ...state, record: false });
const SQLITE: Scenario = {
  change: ['SS', 'AA'],
  hosts: { n1: { datastore: known('sqlite') } },
  servers: { n1: { members: FAILED } },
  datastores: { n1: { metrics: FAILED, health: FAILED, snapshots: known([]) } },
};

describe('health', () => {
  test.each<[string, Scenario, number]>([
    ['three servers', {}, 1],
    ['five servers', { change: [...FIVE, 'SS', 'SS'] }, 2],
    ['a disabled cluster that was never adopted', { isDisabled: true, edit: unadopted }, 1],
    ['SQLite', SQLITE, 0],
    ['an expired lock', { lock: known({ holder: 'run 7', expiresAt: NOW - 1 }) }, 1],
  ])('%s: healthy, and the agents pass preflight', async (_, scenario, faultTolerance) => {
    const { status } = await statusOf(scenario);
    expect(status).toMatchObject({ healthy: true, faultTolerance, problems: [] });
    expect(status.candidates[0]).toMatchObject({ verdict: 'pass', findings: [] });
  });

  test.each<[string, Scenario]>([
    ['not-adopted', { edit: unadopted }],
    ['locked', { lock: known({ holder: 'run 7', expiresAt: NOW + 1 }) }],
    ['locked', { lock: known({ holder: 'the role controller', isSwap: true, expiresAt: NOW + 1 }) }],
    ['guards-not-in-force', { machines: { n2: { guarded: false } } }],
    ['guards-not-in-force', { edit: (state) => ({ ...state, record: false }), machines: { n2: { guarded: false } } }],
    [
      'guards-not-in-force',
      { hosts: { n4: { services: known({ server: service('absent'), agent: service('running') }) } } },
    ],
    ['no-recent-snapshot', { datastores: { all: snapshot('/old', NOW - 26 * HOUR) } }],
    ['database-size', { datastores: { n2: { bytes: 1800 * 2 ** 20 } } }],
    ['left-cordoned', { edit: (state) => withNode(state, 'n4', { cordoned: true }) }],
    ['snapshot-directory', { datastores: { n2: { missingSnapshotDir: '/backup' } } }],
    [
      'version-differs',
      { declared: { k3sVersion: { text: 'v1.34.1+k3s1', variable: 'k3s_version', file: null, line: null } } },
    ],
    ['unlisted-node', { change: [...FIVE, 'A-'] }],
  ])('%s is a warning', async (code, scenario) => {
    expect((await statusOf(scenario)).status).toMatchObject({ healthy: true, problems: [{ code }] });
  });

  test.each<[string, Scenario, string, string[]]>([
    [
      'an agent that is up but cannot be read',
      { hosts: { n4: { kind: 'unreachable', answersSsh: true, message: 'sudo failed' } } },
      'unreachable',
      [],
    ],
    ['a stopped agent', { machines: { n4: { agent: 'off' } } }, 'not-running', ['.: fleet-role apply']],
    ['a stopped SQLite server', { ...SQLITE, machines: { n1: OFF } }, 'not-running', [`n1: ${START}`]],
    ['a lost datastore', { machines: { n2: WIPED } }, 'needs-rejoin', ['.: fleet-role rejoin n2']],
    [
      'a stopped server of another cluster',
      { machines: { n2: { ...OFF, written: 1 } } },
      'two-identities',
      ['.: fleet-role rejoin n2'],
    ],
    [
      'a Node that is not Ready',
      { change: ['SS'], servers: { n1: { nodes: known(new Map([['n1', { ...PLAIN_NODE, ready: false }]])) } } },
      'not-ready',
      [`n1: ${LOG}`],
    ],
    ['a fenced server', { machines: { n2: { roleFile: 'nobody' } } }, 'pending-change', ['.: fleet-role apply']],
    ['another role', { change: [...FIVE, 'AS'] }, 'role-differs', ['.: fleet-role apply']],
    [
      'a sixth voter before adoption',
      { change: [...FIVE, 'SA'], edit: unadopted, isDisabled: true },
      'role-differs',
      ['n6: systemctl stop k3s.service', '.: fleet-role apply'],
    ],
    [
      'another role before adoption',
      { change: [...FIVE, 'AS'], edit: unadopted, isDisabled: true },
      'role-differs',
      [],
    ],
    ['an undeclared member', { change: [...FIVE, 'S-'] }, 'ghost-member', []],
    ['an alarm', { datastores: { all: { health: known('NOSPACE') } } }, 'etcd-alarm', []],
    [
      'an API server that is not ready',
      { servers: { n2: { ready: known(false) } } },
      'unhealthy-voter',
      [`n2: ${LOG}`],
    ],
    ['unknown members', { servers: { all: { members: FAILED } } }, 'untrusted-members', []],
    ['unknown Nodes', { servers: { all: { nodes: FAILED } } }, 'unknown-state', []],
    ['an unknown record', { servers: { all: { record: FAILED } } }, 'unknown-state', []],
    ['unknown services', { hosts: { n4: { services: FAILED } } }, 'unknown-state', []],
    ['unknown metrics', { datastores: { n2: { metrics: FAILED } } }, 'unknown-state', []],
    ['unknown alarms', { datastores: { n2: { health: FAILED } } }, 'unknown-state', []],
    ['unknown snapshots', { datastores: { n2: { snapshots: FAILED } } }, 'unknown-state', []],
    ['a stalled swap', { lock: known({ holder: 'the role controller', isSwap: true, expiresAt: 0 }) }, 'locked', []],
    ['an unknown lock', { lock: FAILED }, 'unknown-state', []],
  ])('%s is an error', async (_, scenario, code, fixes) => {
    expect(await statusOf(scenario)).toMatchObject({ status: { healthy: false }, codes: [code], fixes });
  });

  test('the snapshot command names a custom API port', async () => {
    const { fixes } = await statusOf({
      hosts: { all: { apiPort: 7443 } },
      datastores: { all: { snapshots: known([]) } },
    });
    expect(fixes).toEqual([expect.stringContaining('save --etcd-server=https://127.0.0.1:7443 ')]);
  });

  test('a NOSPACE alarm is cleared by restarts, without etcdctl', async () => {
    const { status, text } = await statusOf({ datastores: { all: { health: known('NOSPACE') } } });
    expect(status.problems[0]?.remedy.actions).toMatchObject(
      ['n1', 'n2', 'n3'].map((host) => ({ kind: 'restart', host })),
    );
    expect(text).not.toContain('etcdctl');
  });

  test('a server of another cluster contributes no reading', async () => {
    const { status, codes } = await statusOf({
      machines: { n3: { ...WIPED, join: '', guarded: false } },
      edit: (state) => start(state, 'n3', 'server'),
      datastores: { n3: { ...snapshot('/foreign'), health: known('NOSPACE') } },
    });
    expect(status).toMatchObject({ healthy: false, alarms: [], snapshot: { host: 'n1' } });
    expect({ firstCode: codes[0], etcd: status.hosts[2]?.etcd }).toEqual({
      firstCode: 'two-identities',
      etcd: 'foreign',
    });
  });
});

describe('without an API', () => {
  const recover = (args: string) => [`.: fleet-role recover ${args}`];
  const wiped = { n1: WIPED, n2: WIPED, n3: DEAD };
  test.each<[string, Scenario, boolean | null, string[]]>([
    ['stopped servers make a majority', { machines: { n1: OFF, n2: OFF, n3: DEAD } }, false, ['.: fleet-role apply']],
    ['a server without data is not started', { machines: { n2: OFF, n3: WIPED } }, false, ['.: fleet-role apply']],
    [
      'a fenced server is needed',
      { machines: { n2: { ...OFF, roleFile: 'nobody' }, n3: DEAD } },
      false,
      ['.: fleet-role apply'],
    ],
    [
      'a running majority has no leader',
      { machines: { n3: DEAD }, datastores: { all: leaderless(1) } },
      false,
      [`n1: ${LOG}`, `n2: ${LOG}`],
    ],
    ['one server survives', { machines: { n1: DEAD, n3: DEAD } }, false, recover('n2')],
    ['a majority may run behind a partition', { machines: { n1: DEAD, n2: OFF, n3: DEAD } }, null, recover('n2')],
    [
      'a tombstone does not count',
      { machines: { n1: { ...OFF, tombstone: true }, n2: OFF, n3: DEAD } },
      false,
      recover('n2'),
    ],
    [
      'another identity does not count',
      { machines: { n1: { ...OFF, written: 1 }, n2: OFF, n3: WIPED } },
      false,
      recover('n2'),
    ],
    [
      'the freshest member is chosen',
      { change: Array(5).fill('SS'), machines: { n3: DEAD, n4: DEAD, n5: DEAD }, datastores: { n2: leaderless(9) } },
      false,
      recover('n2'),
    ],
    [
      'a restarted member is ranked by its log',
      {
        change: Array(5).fill('SS'),
        machines: { n3: DEAD, n4: DEAD, n5: DEAD },
        datastores: { n1: { ...leaderless(9), walModified: 100 }, n2: { ...leaderless(0), walModified: 200 } },
      },
      false,
      recover('n2'),
    ],
    [
      'only snapshots are left',
      { machines: wiped, datastores: { n2: snapshot('/newest') } },
      false,
      recover('n2 --snapshot /newest'),
    ],
    [
      'nothing is left',
      { machines: wiped, datastores: { all: { snapshots: known([]) } } },
      false,
      recover('n1 --snapshot FILE'),
    ],
    ['no server is reachable', { machines: { n1: DEAD, n2: DEAD, n3: DEAD } }, null, []],
    ['etcd has a leader', { change: ['SS'], servers: { all: { identity: FAILED } } }, true, [`n1: ${LOG}`]],
  ])('%s', async (_, scenario, quorum, fixes) => {
    expect(await statusOf(scenario)).toMatchObject({ status: { healthy: false, quorum }, fixes });
  });

  test('a member without a leader is not sent queries that would time out', async () => {
    const { status, calls } = await statusOf({ machines: { n2: DEAD, n3: DEAD } });
    expect(calls).not.toContain('api n1');
    expect(status.hosts[0]).toMatchObject({ etcd: 'no-leader', ready: null, k3sVersion: VERSION });
    expect(status).toMatchObject({ alarms: null, lastApplied: { state: 'unknown' }, snapshot: { host: 'n1' } });
  });
});

describe('candidates', () => {
  test.each<[string, Scenario, string, string]>([
    ['ports', { filtered: 'n5:2380' }, 'pass', 'fail'],
    ['version-skew', { probes: { n5: { version: known('v1.31.1+k3s1') } } }, 'pass', 'fail'],
    ['disk-space', { probes: { n5: { disk: FAILED } } }, 'pass', 'unknown'],
    ['no-token', { machines: { n5: { token: false } } }, 'pass', 'fail'],
    ['unhealthy-voter', { servers: { n3: { ready: known(false) } } }, 'fail', 'fail'],
  ])('%s blocks the agents that it concerns', async (code, scenario, other, verdict) => {
    const { status } = await statusOf(scenario);
    expect(status.candidates).toMatchObject([{ verdict: other }, { verdict, findings: [{ code, blocks: true }] }]);
  });

  test('share their probes and queries', async () => {
    const { calls } = await statusOf();
    expect(calls).toEqual(expect.arrayContaining(['probe n1', 'workloads', 'certificate n1']));
    expect(calls).toEqual([...new Set(calls)]);
  });

  test('beyond the limit are reported as not checked', async () => {
    const { text } = await statusOf({ change: ['SS', ...Array(21).fill('AA')] });
    expect(text).toMatch(/n21\s+would\s+pass.*Not checked: n22\./s);
  });
});

describe('the report', () => {
  test.each(['x'.repeat(30), 'x'.repeat(253), `${'x'.repeat(80)}::error::\x1b[2J\n\`\`\`\u202e`])(
    'stays text with long name %#',
    async (name) => {
      const { status } = await statusOf({ machines: { n1: OFF, n3: DEAD } });
      const renamed = JSON.parse(JSON.stringify(status).replaceAll('n1', JSON.stringify(name).slice(1, -1)));
      const text = render(renamed, status);
      expect(text).toMatch(/server +stopped +no +stopped|RUNNING: stopped/);
      const markdown = toMarkdown(statusBlocks(wrapped(renamed)), 60_000, null);
      expect({
        commands: commandsIn(text),
        hiddenInText: hiddenIn(text),
        hiddenInMarkdown: hiddenIn(markdown),
      }).toEqual({ commands: [], hiddenInText: [], hiddenInMarkdown: [] });
      expect(markdown.match(/^ *```(?:sh)?$/gm)).toHaveLength(2);
    },
  );

  test('wraps a command so that a shell reads the same arguments', async () => {
    const path = `/${"it's $HOME; ".repeat(20)}/saved-n1-1800000000`;
    const { text } = await statusOf({ change: ['SS'], machines: { n1: WIPED }, datastores: { n1: snapshot(path) } });
    const [pasted] = text.split('    fleet-role ')[1]?.split('\n\n') ?? [];
    expect(await command('sh', ['-c', `printf '%s|' ${pasted}`])).toBe(`recover|n1|--snapshot|${path}|`);
  });
});

describe('recoveries', () => {
  test('the lost servers must stay off during one', async () => {
    const { state } = await recoverModel(outage(), killedAt('reset-cluster'));
    const { status, fixes } = await statusOf({ change: THREE, edit: () => state });
    expect(fixes).toEqual(['.: fleet-role recover n2 --force-unreachable']);
    expect(status.problems[1]?.message).toMatch(/Keep n1 powered off until the recovery has finished.$/);
  });

  test('afterwards, a candidate is not tested against the lost bootstrap server', async () => {
    const { state } = await recoverModel(outage());
    const { status } = await statusOf({ change: THREE, edit: () => state });
    expect(status.candidates).toMatchObject([{ host: 'n4', verdict: 'pass' }]);
  });

  test.each(['reset-cluster', 'await-ready'])(
    'one that was killed at %s gets no advice but to continue',
    async (step) => {
      const { state } = await recoverModel(
        outage({ n1: { at: 'up', data: null }, n3: { at: 'up', data: null } }),
        killedAt(step),
      );
      const { codes, fixes } = await statusOf({ change: THREE, edit: () => state });
      expect({ codes, fixes }).toEqual({ codes: ['recovery-pending'], fixes: ['.: fleet-role recover n2'] });
    },
  );

  test.each([
    ['runs', true],
    ['off', false],
  ] as const)('the quorum of old servers does not count while the recovered one %s', async (server, quorum) => {
    const state = withMachine(revive((await recoverModel(outage())).state), 'n2', { server });
    const { status } = await statusOf({ change: THREE, edit: () => state });
    expect(status).toMatchObject({ healthy: false, quorum, hosts: [{ etcd: 'foreign' }, {}, { etcd: 'foreign' }, {}] });
    expect(status.problems[0]).toMatchObject({ code: 'superseded', hosts: ['n1', 'n3'] });
  });

  test('the old servers are not healthy while only an agent can tell of the recovery', async () => {
    const state = withMachine(revive((await recoverModel(outage())).state), 'n2', { at: 'cut' });
    const { status } = await statusOf({ change: THREE, edit: () => state });
    expect(status.healthy).toBe(false);
    expect(status.problems[0]).toMatchObject({
      code: 'stray-recovery',
      message: expect.stringContaining('First bring back n2'),
    });
  });
});
