import { describe, expect, test, vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { NOTE_CODES, propertiesOf } from '#core/operations/code-properties.js';
import { known, unknown, valueOr } from '#core/state/observed/known.js';
import { NO_WORKLOADS } from '#core/state/pods/workloads.js';
import { putPod, UNSCHEDULABLE } from '../../adapters/kubernetes/objects.js';
import type { JobOptions } from '../../docs/on-github.js';
import { BreakingPods } from '../../model/breaking-pods.js';
import { loseDatastore, powerOff, reconnect, stop, uninstall } from '../../model/events.js';
import { withMachine, withNode } from '../../model/fleet.js';
import { Pods } from '../../model/pods.js';
import { StatefulPods } from '../../model/stateful-pods.js';
import { withHost } from '../../model/support.js';
import { settingsOwner } from './settings-owner.js';
import { failing, isGreen, MINOR, PATCH, textOf, type UpgradingOwner, upgradingOwner } from './upgrading-owner.js';

// Gives one cluster to a status and to the nightly check, for each code of a status.

vi.setConfig({ testTimeout: 120_000 });

const DAY = 86_400_000;
const SERVERS = ['mini1', 'mini2', 'mini3'];
const FAILED = unknown('timed out');

type Arrange = (owner: UpgradingOwner) => Promise<JobOptions | undefined> | JobOptions | undefined;

const happen =
  (event, ...args): Arrange =>
  ({ operator }) =>
    void operator.happen(event, ...args);

/** `patch` is a function if it depends on the simulated time, or on what the host shows otherwise. */
const onHost = (name: string, patch): JobOptions => ({
  distort: (observed) => withHost(observed, name, typeof patch === 'function' ? patch : () => patch),
});

const onServers = (patch): JobOptions => ({
  distort: (observed) => ({
    ...observed,
    servers: new Map([...observed.servers].map(([name, server]) => [name, { ...server, ...patch(server, name) }])),
  }),
});

const onNodes = (names: readonly string[], patch: () => object): JobOptions =>
  onServers(({ nodes }) => ({
    nodes: known(
      new Map([...valueOr(nodes, [])].map(([name, node]) => [name, { ...node, ...(names.includes(name) && patch()) }])),
    ),
  }));

const onDatastores = (patch: (name: string) => object): JobOptions => ({
  prepare() {
    const hosts = hostsModule.createHosts();
    vi.mocked(hostsModule.createHosts).mockReturnValue({
      ...hosts,
      probeDatastore: async (host) => ({ ...(await hosts.probeDatastore(host)), ...patch(host.name) }),
    });
  },
});

const withLock = (lock): JobOptions => ({
  prepare() {
    const factory = vi.mocked(clusterModule.createClusterApi);
    const model = factory(undefined, undefined);
    factory.mockReturnValue({ ...model, lockState: async () => lock });
  },
});

const expiring = (days: number) => () => ({ firstExpiry: { path: 'client.crt', expiresAt: Date.now() + days * DAY } });
const NO_SPACE = onDatastores(() => ({ health: known('NOSPACE') }));
const FULL = onDatastores(() => ({ bytes: 0.95 * 2 ** 31 }));
const NO_DNS = { workloads: () => ({ ...NO_WORKLOADS, dns: known('enabled') }) };
const NO_SNAPSHOT = onDatastores(() => ({ snapshots: known([]) }));
const OLD_SNAPSHOT = onDatastores(() => ({ snapshots: known([{ path: '/old', createdAt: Date.now() - 3 * DAY }]) }));

async function recover({ operator, session }: UpgradingOwner, options = {}) {
  for (const name of ['mini2', 'mini3']) operator.happen(powerOff, name);
  await session.run('recover mini1 --force-unreachable --confirm github_runner_cluster', options);
}

/** The errors of a status. */
const ERRORS: readonly [string, Arrange][] = [
  ['etcd-alarm', () => NO_SPACE],
  ['etcd-alarm', () => onDatastores(() => ({ health: known('CORRUPT') }))],
  ['dns-down', () => NO_DNS],
  ['version-skew', () => onNodes(['mini5'], () => ({ version: MINOR }))],
  [
    'bad-release',
    async (owner) => {
      const pods = new BreakingPods({ release: PATCH, delay: 45 });
      pods.daemonSet('network', 'apps');
      await owner.merge(owner.declare(PATCH), pods.options);
      return pods.options;
    },
  ],
  [
    'api-unavailable',
    () => ({
      ...onServers(() => ({ identity: FAILED, members: FAILED, nodes: FAILED, ready: known(false) })),
      ...onDatastores(() => ({ metrics: known({ hasLeader: true }), health: known('healthy') })),
    }),
  ],
  ['no-majority', happen((state) => stop(stop(state, 'mini2'), 'mini3'))],
  ['recovery-pending', async (owner) => void (await recover(owner, { failing: 'await-ready', exitCode: 1 }))],
  [
    'superseded',
    async (owner) => {
      await recover(owner);
      for (const name of ['mini2', 'mini3']) owner.operator.happen(reconnect, name);
    },
  ],
  ['unfinished-migration', () => onHost('mini1', { hasUnmigratedSqlite: true, wasOnSqlite: true })],
  [
    'ghost-member',
    () =>
      onServers(({ members }) => {
        const [first] = valueOr(members, []);
        const ghost = { ...first, id: 99, name: 'gone-0123abcd', nodeName: 'gone', addresses: ['10.9.9.9'] };
        return first && { members: known([...members.value, ghost]) };
      }),
  ],
  [
    'locked',
    () => withLock(known({ version: '1', holder: 'the role controller', isSwap: true, seconds: 0, expiresAt: 0 })),
  ],
  ['unreachable', happen(powerOff, 'mini3')],
  ['not-provisioned', happen(uninstall, 'mini3')],
  ['not-ready', () => onNodes(['mini5'], () => ({ ready: false }))],
  ['pending-change', happen(withMachine, 'mini2', { roleFile: 'nobody' })],
  [
    'taken-out',
    async ({ session, operator }) => {
      await session.run('drain mini3');
      operator.happen(powerOff, 'mini3');
    },
  ],
  ['not-running', happen(stop, 'mini5')],
  ['role-differs', happen(withMachine, 'mini5', { agent: 'off', server: 'loops' })],
  ['needs-rejoin', happen(loseDatastore, 'mini2')],
  ['unhealthy-voter', () => onServers((_, name) => name === 'mini2' && { ready: known(false) })],
  ['unknown-node', () => onHost('mini5', { nodeName: 'mini4', isNamedByHostname: false })],
  ['two-identities', happen(withMachine, 'mini2', { server: 'off', written: 1 })],
  ['certificate-expired', () => onHost('mini5', expiring(-1))],
  ['obstacle', (owner) => happen(stop, 'mini3')(owner) ?? onHost('mini3', { obstacle: 'Its disk is read-only.' })],
  ['untrusted-members', () => onServers(() => ({ members: FAILED }))],
  ['unknown-state', () => onHost('mini5', { services: FAILED })],
  ['unknown-state', () => onHost('mini2', { datastore: FAILED })],
];

/** The warnings for which a host has to be corrected. */
const DRIFT: readonly [string, Arrange][] = [
  ['left-cordoned', happen(withNode, 'mini5', { cordoned: true })],
  ['readable-secret', () => onHost('mini5', { readableSecrets: ['/etc/rancher/k3s/config.yaml'] })],
];

const WORK: readonly [string, Arrange][] = [
  ['database-size', () => FULL],
  ['no-recent-snapshot', () => OLD_SNAPSHOT],
  ['no-recent-snapshot', () => NO_SNAPSHOT],
  ['snapshot-directory', () => onDatastores((name) => name === 'mini2' && { missingSnapshotDir: '/backup' })],
  ['certificate-expiring', () => onHost('mini5', expiring(20))],
  ['restart-pending', () => onHost('mini2', { staleSettings: ['K3S_JOIN_SERVER_URL'] })],
  ['guards-not-in-force', happen(withMachine, 'mini2', { guarded: false })],
  ['hosts-headscale', () => onHost('mini1', { hostsHeadscale: true, staleSettings: ['K3S_TLS_SAN_LIST'] })],
  ['version-differs', () => onNodes(['mini5'], () => ({ version: 'v1.34.6+k3s1' }))],
  [
    'maintenance-pending',
    async ({ on }) => void (await on.manual({ mode: 'restart' }, failing('await-ready', 'mini3'))),
  ],
  [
    'preflight',
    () => {
      const pods = new StatefulPods();
      pods.database('pg', 'mini2');
      return pods.options;
    },
  ],
  ['taken-out', async ({ session }) => void (await session.run('drain mini5'))],
];

const REMARKS: readonly [string, Arrange][] = [
  ['unreachable', happen(powerOff, 'mini5')],
  ['node-pressure', () => onNodes(['mini5'], () => ({ pressures: ['DiskPressure'] }))],
  [
    'wrong-clock',
    () => ({
      distort: (observed) =>
        [...observed.hosts.keys()].reduce(
          (all, name) =>
            withHost(all, name, () => ({
              clockOffset: name === 'mini5' ? { min: DAY, max: DAY } : { min: 0, max: 0 },
            })),
          observed,
        ),
    }),
  ],
  [
    'playbook-drops-guards',
    async ({ merge, session }) =>
      void (await merge(() =>
        session.shell(
          "mkdir host_vars; echo 'github_runner_cluster_compose_files: [docker-compose.yml]' >host_vars/mini5.yml",
        ),
      )),
  ],
  [
    'leftover-volumes',
    () => ({
      ...onHost('mini5', { storage: { isSeparate: true, holder: 'agent' } }),
      prepare() {
        const leftovers = [{ source: 'server-data', names: ['pvc-1'], isDuplicate: false, command: 'move' }];
        vi.mocked(hostsModule.createHosts).mockReturnValue({
          ...hostsModule.createHosts(),
          inspectStorage: async () => FAILED,
          listLeftoverVolumes: async () => known(leftovers),
        });
      },
    }),
  ],
  ['no-token', () => onHost('mini5', { token: known(false) })],
  ['missing-services', () => onHost('mini2', { missingServices: { names: ['regrade'], command: 'start regrade' } })],
  ['leftover-keys', happen(withMachine, 'mini5', { demoted: true })],
  [
    'lost-host',
    async ({ merge, session }) =>
      void (await merge(() => session.shell('echo "fleet_role_lost_hosts: [mini9]" >>group_vars/all.yml'))),
  ],
  [
    'unlisted-node',
    () =>
      onServers(
        ({ nodes }) =>
          nodes.kind === 'known' && { nodes: known(new Map(nodes.value).set('other', nodes.value.get('mini5'))) },
      ),
  ],
  [
    'pods-stranded',
    () => {
      const pods = new Pods();
      putPod(pods, 'gpu-1', { spec: { nodeName: undefined, nodeSelector: { gpu: 'true' } }, status: UNSCHEDULABLE });
      return pods.options;
    },
  ],
];

const UNREAD: readonly [string, JobOptions][] = [
  ["etcd's metrics", onDatastores((name) => name === 'mini2' && { metrics: FAILED, health: FAILED, bytes: null })],
  ['the snapshots', onDatastores((name) => ({ snapshots: name === 'mini2' ? FAILED : known([]) }))],
  ['the lock', withLock(FAILED)],
  ['the pods', { workloads: () => ({ ...NO_WORKLOADS, pods: FAILED }) }],
];

async function readBoth(arrange: Arrange, given?: UpgradingOwner) {
  const owner = given ?? (await upgradingOwner());
  const options = await arrange(owner);
  const screen = await owner.session.run('status --json', { exitCode: 'any', ...options });
  const { problems } = JSON.parse(screen.slice(screen.indexOf('\n{\n'))).clusters[0];
  const night = await owner.on.nightly(options);
  const issues = owner.on.github.issues.filter(({ state }) => state === 'open');
  const found = problems.map(({ severity, code }) => `${severity} ${code}`);
  return { found, isGreen: isGreen(night), hasIssue: issues.length > 0, text: textOf(night) };
}

test.each(ERRORS)('the error %s fails the nightly check', async (code, arrange) => {
  const { found, isGreen, hasIssue, text } = await readBoth(arrange);
  expect(found).toContain(`error ${code}`);
  expect([isGreen, hasIssue], text).toEqual([false, true]);
  if (propertiesOf({ code }).nightly === 'fails') expect(text).toContain(`**${code}**`);
});

test.each(DRIFT)('the warning %s is drift', async (code, arrange) => {
  const both = await readBoth(arrange);
  expect(both, both.text).toMatchObject({ found: [`warning ${code}`], isGreen: false, hasIssue: true });
});

test.each(WORK)('the warning %s opens the issue, and leaves the job green', async (code, arrange) => {
  const both = await readBoth(arrange);
  expect(both, both.text).toMatchObject({ found: [`warning ${code}`], isGreen: true, hasIssue: true });
  expect(both.text.split(`**${code}**`)).toHaveLength(2);
});

test('so does settings-outdated', async () => {
  const owner = await settingsOwner();
  const both = await readBoth(async () => void (await owner.set('agent', '--debug')), owner);
  expect(both, both.text).toMatchObject({ found: ['warning settings-outdated'], isGreen: true, hasIssue: true });
});

test.each(REMARKS)('the warning %s opens no issue', async (code, arrange) => {
  const both = await readBoth(arrange);
  expect(both, both.text).toMatchObject({ found: [`warning ${code}`], isGreen: true, hasIssue: false });
});

test('a job that runs in the cluster gets a warning from a status, and opens no issue', async () => {
  const { on } = await upgradingOwner();
  const [status, night] = [
    await on.manual({ mode: 'status' }, { podOn: 'mini5' }),
    await on.nightly({ podOn: 'mini5' }),
  ];
  expect(status.check.summary).toContain('runs-on-node');
  expect([isGreen(status), isGreen(night), on.github.issues]).toEqual([true, true, []]);
});

test('the cases are those that the table of codes has', () => {
  const codesOf = (...cases) => new Set(cases.flat().map(([code]) => code));
  const listed = (test) => new Set(NOTE_CODES.filter((code) => test(propertiesOf({ code }).nightly)));
  const [failures, work] = [listed((each) => typeof each === 'string'), listed((each) => each?.pending)];
  expect(codesOf(ERRORS, DRIFT).symmetricDifference(failures)).toEqual(new Set(['untrusted-members', 'unknown-state']));
  expect(codesOf(WORK).symmetricDifference(work)).toEqual(new Set(['taken-out', 'settings-outdated']));
  expect(codesOf(REMARKS).difference(listed((each) => each === null))).toEqual(new Set(['unreachable']));
});

test.each(UNREAD)('only a status fails if %s cannot be read', async (_, options) => {
  const both = await readBoth(() => options);
  expect(both).toMatchObject({ found: [expect.stringMatching(/^error/)], isGreen: true, hasIssue: false });
  expect(both.text).toMatch(/^Nothing to do[^*]*$/);
});

describe('snapshots', () => {
  const flags = (names: readonly string[], flag: string, value: string) =>
    onNodes(names, () => ({ flags: [{ flag, value }] }));
  const readyFor = (days: number) =>
    onNodes(SERVERS, () => ({ readinessSince: new Date(Date.now() - days * DAY).toISOString() }));

  test.each<[string, boolean, JobOptions, JobOptions]>([
    ['turned off', false, flags(SERVERS, 'etcd-disable-snapshots', 'true'), OLD_SNAPSHOT],
    ['turned on', true, flags(SERVERS, 'etcd-disable-snapshots', 'false'), OLD_SNAPSHOT],
    ['turned off on only two servers', true, flags(['mini1', 'mini2'], 'etcd-disable-snapshots', 'true'), OLD_SNAPSHOT],
    ['weekly', false, flags(SERVERS, 'etcd-snapshot-schedule-cron', '0 3 * * 0'), OLD_SNAPSHOT],
    ["on k3s's own schedule", true, flags(SERVERS, 'etcd-snapshot-schedule-cron', '0 */12 * * *'), OLD_SNAPSHOT],
    [
      'turned off, with a directory that is gone',
      false,
      flags(SERVERS, 'etcd-disable-snapshots', 'true'),
      onDatastores(() => ({ missingSnapshotDir: '/backup' })),
    ],
    ['yet to begin in a new cluster', false, readyFor(0.1), NO_SNAPSHOT],
    ['missing after two days', true, readyFor(2), NO_SNAPSHOT],
    ['old, although the servers have just restarted', true, readyFor(0.1), OLD_SNAPSHOT],
  ])('that are %s open the issue: %s', async (_, hasIssue, nodes, datastores) => {
    const both = await readBoth(() => ({ ...nodes, ...datastores }));
    expect(both).toMatchObject({ found: hasIssue ? ['warning no-recent-snapshot'] : [], isGreen: true, hasIssue });
  });
});

describe('beside a stopped agent,', () => {
  const read = (options: JobOptions) => readBoth((owner) => happen(stop, 'mini5')(owner) ?? options);

  test('an alarm comes first, because no apply could take the lock', async () => {
    const { text } = await read(NO_SPACE);
    expect(text).toMatch(/^etcd has a NOSPACE alarm/);
    expect(text).not.toContain('(mode: apply)');
  });

  test('the apply is still advised if DNS is down, because the agent may have its pod', async () => {
    expect((await read(NO_DNS)).text).toMatch(/^Correct the drift on mini5(?=.*dns-down).*\(mode: apply\)/s);
  });
});

test('an alarm is reported beside a merged edit that every apply refuses', async () => {
  const owner = await upgradingOwner({ macs: false });
  await owner.push(() => owner.operator.declare('agent', 'mini3'));
  expect((await readBoth(() => NO_SPACE, owner)).text).toMatch(/cannot be applied.*NOSPACE/s);
});

test('an error comes before the warning about a sleeping laptop', async () => {
  const { text } = await readBoth((owner) => happen(powerOff, 'mini5')(owner) ?? NO_DNS);
  expect(text).toMatch(/dns-down.*mini5 does not answer/s);
});

test('an unfinished upgrade comes before the work that it would get refused', async () => {
  const owner = await upgradingOwner();
  await owner.merge(owner.declare(PATCH), failing('drain', 'mini3'));
  owner.operator.happen(withMachine, 'mini2', { guarded: false });
  const { found, text } = await readBoth(() => FULL, owner);
  expect(found).toEqual(['warning maintenance-pending', 'warning database-size', 'warning guards-not-in-force']);
  expect(/the workflow \(mode: (\w+)/.exec(text)[1]).toBe('upgrade');
});

test('a clone that is out of date is not advised to restart for a full database', async () => {
  const { merge, session, unrelated } = await upgradingOwner();
  await merge(unrelated);
  session.switchTo('HEAD~1');
  const screen = await session.run('drift', FULL);
  expect(screen).toContain('95% of its quota');
  expect(screen).not.toContain('fleet-role restart');
});

test('the restart that a full database is advised to get closes the issue', async () => {
  const owner = await upgradingOwner();
  const starts = owner.session.state.machines.mini1.k3s.starts;
  const options = onDatastores(() => owner.session.state.machines.mini1.k3s.starts === starts && { bytes: 2 ** 31 });
  const { text } = await readBoth(() => options, owner);
  const [, mode] = /the workflow \(mode: (\w+)\)/.exec(text);
  expect(isGreen(await owner.on.manual({ mode }, options))).toBe(true);
  expect(await readBoth(() => options, owner)).toMatchObject({ found: [], hasIssue: false });
});
