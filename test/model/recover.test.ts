import { describe, expect, test } from 'vitest';
import { makePlan } from '#core/plan/make-plan.js';
import { known } from '#core/state/observed/known.js';
import { applyToModel } from './apply.js';
import { faults, machineOf, type State, servedBy, votersOf } from './fleet.js';
import { changeOf, DEAD, FIVE, killedAt, outage, recoverModel, revive, THREE, WIPED, withMachines } from './recover.js';
import { fleetOf } from './run.js';

type Run = Awaited<ReturnType<typeof applyToModel>>;

const apply = (start: State, scenario = {}) => applyToModel(changeOf(start), { start, ...scenario });
const codes = (run: Run) => run.plan.refusals.map(({ code }) => code);
const voters = (state: State) =>
  votersOf(state, 0)
    .map(({ host }) => host)
    .sort()
    .join(' ');
const marked = (state: State) => Object.keys(state.machines).filter((name) => machineOf(state, name).marker);

/** What must hold at every step, whether or not the run finishes. */
function expectSafe({ trace, state }: Run, context = '') {
  for (const { step, before, after } of trace) {
    const where = `${context}: ${step.action} ${step.host}`;
    const { data, record } = machineOf(after, step.host);
    if (step.action === 'reset-cluster') {
      const unfenced = Object.values(before.machines).filter(
        (each) =>
          each.marker &&
          each.at === 'up' &&
          each.data &&
          (each.server === 'runs' || each.roleFile !== 'nobody' || !each.guarded),
      );
      expect(unfenced, where).toEqual([]);
    }
    if (step.action === 'set-datastore-aside') {
      expect(before.former, where).toHaveLength(1);
      expect(
        before.clusters[0]?.map(({ host }) => host),
        where,
      ).not.toContain(step.host);
    }
    if (step.action === 'start-service' || record) expect(data?.cluster ?? 0, where).toBe(0);
  }
  expect(state.clusters.length, `${context}: a second reset, or a new cluster`).toBeLessThanOrEqual(2);
}

function expectFinished(run: Run, servers: string, context = '') {
  expectSafe(run, context);
  expect(
    { failures: run.failures, refusals: run.plan.refusals, marked: marked(run.state), voters: voters(run.state) },
    context,
  ).toEqual({ failures: [], refusals: [], marked: [], voters: servers });
}

const UNADOPTED = { ...fleetOf(FIVE, { guarded: false }), record: false };
const CASES = [
  ['two of three servers are dead', outage(), null, 'n2'],
  ['two of three datastores are lost', withMachines(fleetOf(THREE), { n1: WIPED, n3: WIPED }), null, 'n1 n2 n3'],
  ['only a snapshot is left', withMachines(fleetOf(THREE), { n1: WIPED, n2: WIPED, n3: DEAD }), 'nightly', 'n1 n2'],
  ['three of five servers are dead', withMachines(fleetOf(FIVE), { n1: DEAD, n4: DEAD, n5: DEAD }), null, 'n2 n3'],
  ['a working cluster is rewound', fleetOf(THREE), 'nightly', 'n1 n2 n3'],
  ['the cluster was never adopted', withMachines(UNADOPTED, { n1: DEAD, n4: DEAD, n5: DEAD }), null, 'n2 n3'],
] as const;

describe.each(CASES)('%s', { timeout: 600_000 }, (title, start, snapshot, servers) => {
  const rewinds = title.includes('rewound');
  const recover = (state: State, scenario = {}) =>
    recoverModel(state, { recovery: { snapshot, rewinds }, ...scenario });
  const all = voters(start);

  test('the recovery takes the planned steps and repoints the agent', async () => {
    const run = await recover(start);
    expectFinished(run, servers);
    const { input, intent, observed } = run.first;
    const planned = makePlan(input, intent, observed);
    const essential = (steps: readonly string[]) =>
      steps.filter((each) => !/^(lock|record$|write-identity|record-recovery)/.test(each)).sort();
    expect(essential(run.log)).toEqual(essential(planned.steps.map(({ action, host }) => `${action} ${host}`)));
    expect(planned.refusals).toEqual([]);
    if (snapshot === null) expect(run.log).not.toContain('record');
    expect(servers.split(' ')).toContain(Object.values(run.state.machines).at(-1)?.join);
  });

  test('killed at any step, it keeps other runs out, and the same command finishes it', async () => {
    const { trace } = await recover(start);
    for (const [index, { step }] of trace.entries()) {
      const context = `killed at ${step.action} ${step.host}`;
      const { state } = await recover(start, killedAt(index));
      if (marked(state).length > 0 && step.action !== 'unmark-recovery') {
        for (const other of [await apply(state), await recover(state, { recovery: { snapshot: 'other' } })])
          expect({ codes: codes(other), log: other.log }, context).toEqual({ codes: ['recovery-pending'], log: [] });
      }
      expectFinished(await recover(state), servers, context);
    }
  });

  test('if the lost servers return at any step, the fleet ends as one cluster', async () => {
    const { trace } = await recover(start);
    for (const [index, { step, after }] of trace.entries()) {
      const context = `back after step ${index}, ${step.action} ${step.host}`;
      let run = await recover(revive(after));
      expectSafe(run, context);
      if (codes(run).includes('has-quorum')) run = await recover(run.state, { recovery: { abandons: true } });
      const final = await apply(run.state);
      expectFinished(final, all, context);
      expect(
        all.split(' ').map((name) => servedBy(final.state, name)),
        context,
      ).toEqual(all.split(' ').map(() => 0));
    }
  });

  // `npm run model` tries every fault. Other runs try one per step.
  test('a fault before any step breaks no safety rule', async () => {
    const { trace } = await recover(start);
    for (const [index, { before }] of trace.entries()) {
      const possible = faults(before).map(([label]) => label);
      for (const fault of process.env.FLEET_ROLE_FAULTS ? possible : [possible[index % possible.length]]) {
        let steps = 0;
        const beforeStep = (state: State) =>
          (steps++ === index && new Map(faults(state)).get(fault as string)) || state;
        const run = await recover(start, { beforeStep });
        expectSafe(run, `${fault} before step ${index}`);
        expectSafe(
          await recover(run.state, { recovery: { snapshot, rewinds, id: run.first.intent.recovery?.id } }),
          `${fault} before step ${index}, continued`,
        );
      }
    }
  });
});

describe('old servers that come back with a quorum of their own', async () => {
  const split = revive((await recoverModel(outage())).state);

  test('are reported, and both stopped before either rejoins', async () => {
    expect({ n1: servedBy(split, 'n1'), n2: servedBy(split, 'n2'), n3: servedBy(split, 'n3') }).toEqual({
      n1: 1,
      n2: 0,
      n3: 1,
    });
    const run = await apply(split);
    const { input, intent, observed } = run.first;
    expect(makePlan(input, intent, observed).notes).toMatchObject([{ code: 'superseded', hosts: ['n1', 'n3'] }]);
    expect(run.log.slice(0, 5)).toEqual([
      'lock',
      'write-role n1',
      'write-role n3',
      'stop-service n1',
      'stop-service n3',
    ]);
    expectFinished(run, 'n1 n2 n3');
  });

  test('are fenced although the commit is refused', async () => {
    const run = await apply(split, { intent: { relation: 'behind' } });
    expect({
      codes: codes(run),
      clusterOfN1: servedBy(run.state, 'n1'),
      clusterOfN3: servedBy(run.state, 'n3'),
    }).toEqual({ codes: ['rollback'], clusterOfN1: null, clusterOfN3: null });
  });

  test('are neither used nor touched while the recovered server is unreachable', async () => {
    const run = await apply(withMachines(split, { n2: { at: 'cut' } }));
    expect({ codes: codes(run), log: run.log }).toEqual({ codes: ['stray-recovery'], log: [] });
    expect(run.plan.refusals[0]?.remedy?.actions[0]).toEqual({ kind: 'reconnect', host: 'n2' });
  });

  test('are not preferred even if one of them has the record', async () => {
    const state = withMachines(split, { n1: { record: machineOf(split, 'n2').record } });
    const run = await apply(state);
    expect({ stoppedN2: run.log.includes('stop-service n2'), voters: voters(run.state) }).toEqual({
      stoppedN2: false,
      voters: 'n1 n2 n3',
    });
  });

  test.each(['runs', 'off'] as const)(
    'do not keep an apply from starting the recovered server alone (%s)',
    async (server) => {
      const run = await apply(withMachines(split, { n1: { server }, n2: { server: 'off' }, n3: { server } }));
      expect(run.log.slice(0, 3)).toEqual(['write-role n2', 'start-service n2', 'lock']);
      expectFinished(run, 'n1 n2 n3');
    },
  );

  test('are not confused with a server that joined later and lacks the record', async () => {
    const run = await apply(withMachines((await apply(split)).state, { n3: { record: undefined } }));
    expect(run.log).toEqual(['lock', 'record-recovery n3', 'record']);
  });
});

test('the record of another cluster on a new agent changes nothing', async () => {
  const record = { id: 5, host: 'elsewhere', snapshot: null, identity: 'cluster 9', formerMember: null, member: null };
  expect((await apply(withMachines(fleetOf(THREE), { n4: { record } }))).log).toEqual(['lock', 'record']);
});

test('a run stops at its next step when another takes over', async () => {
  const beforeStep = (state: State, { action }) =>
    action === 'back-up-datastore'
      ? withMachines(state, { n2: { marker: { ...machineOf(state, 'n2').marker, run: 'other' } } })
      : state;
  const run = await recoverModel(outage(), { beforeStep });
  expect({ lastStep: run.log.at(-1), codes: codes(run) }).toEqual({
    lastStep: 'back-up-datastore n2',
    codes: ['recovery-pending'],
  });
});

test('after a failed reset is abandoned, a snapshot can be restored', async () => {
  const failed = await recoverModel(outage(), { failing: 'reset-cluster' });
  const abandoned = await recoverModel(failed.state, { recovery: { abandons: true } });
  expect(abandoned.log).toEqual([
    'undo-reset n2',
    'write-role n2',
    'unmark-recovery n2',
    'unmark-recovery n4',
    'start-service n2',
  ]);
  expectFinished(await recoverModel(abandoned.state, { recovery: { snapshot: 'nightly' } }), 'n2');
});

test('a cluster can be recovered a second time, from another server', async () => {
  const { state } = await apply(revive((await recoverModel(outage())).state));
  const second = await recoverModel(withMachines(state, { n1: DEAD, n2: DEAD }), { intent: { host: 'n3' } });
  const run = await apply(revive(second.state));
  expect({
    votersAfterSecond: voters(second.state),
    voters: voters(run.state),
    stoppedN3: run.log.includes('stop-service n3'),
  }).toEqual({ votersAfterSecond: 'n3', voters: 'n1 n2 n3', stoppedN3: false });
});

test('an agent that the snapshot lacks is restarted, so that it registers', async () => {
  const { n4: _, ...nodes } = outage().nodes;
  const run = await recoverModel({ ...outage(), nodes }, { recovery: { snapshot: 'nightly' } });
  expect(run.log).toContain('start-service n4');
  expectFinished(run, 'n2');
});

test('a role change in the inventory is left to the next apply', async () => {
  const change = ['SA', 'SS', 'SS', 'AS'];
  const start = withMachines(fleetOf(change), { n1: WIPED, n3: WIPED });
  const run = await applyToModel(change, { start, recovery: {}, intent: { mode: 'recover', host: 'n2' } });
  expectFinished(run, 'n2 n3');
  expectFinished(await applyToModel(change, { start: run.state }), 'n2 n3 n4');
});

test('the markers stay while a server of the recovered cluster is unhealthy', async () => {
  const distort = (observed) => ({
    ...observed,
    servers: new Map([...observed.servers].map(([name, server]) => [name, { ...server, ready: known(false) }])),
  });
  const run = await recoverModel(outage(), { distort });
  expect({ codes: codes(run), marked: marked(run.state) }).toEqual({
    codes: ['unhealthy-voter'],
    marked: ['n2', 'n4'],
  });
});

const abandon = (state: State) => recoverModel(state, { recovery: { abandons: true } });

test('a survivor that returns with a reset that never started does not displace the cluster', async () => {
  const { trace } = await recoverModel(outage());
  const recorded = trace.find(({ step }) => step.action === 'record-recovery').after;
  const { state } = await abandon(withMachines(revive(recorded), { n2: DEAD }));
  const run = await apply((await abandon(revive(state))).state);
  expect({ log: run.log, codes: codes(run), voters: voters(run.state) }).toEqual({
    log: ['lock', 'record'],
    codes: [],
    voters: 'n1 n2 n3',
  });
});

test('servers that joined the recovered cluster without the record keep it running when the survivor dies', async () => {
  const { state } = await apply(revive((await recoverModel(outage())).state));
  const degraded = withMachines(state, { n1: { record: undefined }, n2: DEAD, n3: { record: undefined } });
  expect(codes(await apply(degraded))).toEqual(['unreachable']);
  expect(codes(await recoverModel(degraded, { intent: { host: 'n1' }, recovery: { snapshot: 'a' } }))).toEqual([
    'has-quorum',
  ]);
});

test('the record of an earlier cluster with the same host names keeps no server from starting', async () => {
  const record = { id: 5, host: 'n2', snapshot: null, identity: 'cluster 9', formerMember: null, member: null };
  const off = { server: 'off' } as const;
  expectFinished(await apply(withMachines(fleetOf(THREE), { n1: off, n2: off, n3: off, n4: { record } })), 'n1 n2 n3');
});

test.each(['mark-recovery', 'record-recovery', 'write-join-url'])(
  'an agent that fails %s does not hold up the servers',
  async (action) => {
    const inject = (step) => (step.host === 'n4' && step.action === action ? 'fail' : undefined);
    const run = await recoverModel(withMachines(fleetOf(THREE), { n1: WIPED, n3: WIPED }), { inject });
    expect({
      failures: run.failures.length,
      clusterOfN3: servedBy(run.state, 'n3'),
      isN2Marked: marked(run.state).includes('n2'),
    }).toEqual({ failures: 1, clusterOfN3: 0, isN2Marked: true });
    expectFinished(await recoverModel(run.state), 'n1 n2 n3');
  },
);

test('a marker whose survivor has left the inventory is abandoned through another server', async () => {
  const { marker } = machineOf((await recoverModel(outage(), killedAt('write-role'))).state, 'n4');
  expectFinished(
    await abandon(withMachines(fleetOf(THREE), { n4: { marker: { ...marker, host: 'gone' } } })),
    'n1 n2 n3',
  );
});

test('an old datastore can be the source once the recovered cluster is lost, with a warning', async () => {
  const state = withMachines((await recoverModel(outage())).state, { n2: DEAD, n3: { at: 'up' } });
  const run = await recoverModel(state, { intent: { host: 'n3' } });
  const { input, intent, observed } = run.first;
  expect(makePlan(input, intent, observed).notes[0]?.message).toContain('n3 has a datastore from before the recovery');
  expect({ codes: codes(run), voters: voters(run.state) }).toEqual({ codes: [], voters: 'n3' });
});

test('the lost servers of a cluster that was never adopted are replaced in one edit', async () => {
  const before = ['SS', 'SS', 'SS', 'AA', 'AA'];
  const start = withMachines({ ...fleetOf(before, { guarded: false }), record: false }, { n1: DEAD, n3: DEAD });
  const intent = { mode: 'recover', host: 'n2', forceUnreachable: true } as const;
  const { state } = await applyToModel(before, { start, intent, recovery: {} });
  expectFinished(await applyToModel(['S-', 'SS', 'S-', 'AS', 'AS'], { start: state }), 'n2 n4 n5');
});
