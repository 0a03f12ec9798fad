import { expect, test } from 'vitest';
import { checkRunOutput } from '#adapters/github/publish.js';
import type { ClusterPlan } from '#core/plan/plan.js';
import { describePurpose } from '#core/report/summary/purpose.js';
import { adviseRetry, toFailure } from '#engine/commands/execution/failures.js';
import { applyToModel } from '../../model/apply.js';
import { advance } from '../../model/clients.js';
import type { State } from '../../model/fleet.js';
import { fleetOf } from '../../model/run.js';
import { changeOf, clusterPlanOf, planOf, reportOf, stepOf } from './builders.js';

const MOVE = ['SS', 'SS', 'SA', 'AS'];
const CHART = 'etcd members  3 → 4 → 3';

function outputOf(plan: ClusterPlan, more: object = {}) {
  return checkRunOutput(reportOf(planOf({ mode: 'apply', observed: true, clusters: [plan] }), more), null);
}

/** The move, with a fault in its step number `at`. After `stuck`, the steps of the rollback fail too. */
async function interrupt(start: State, at: number, fault: 'cancel' | 'cancel-and-fail' | 'fail' | 'stuck') {
  const cancel = new AbortController();
  const inject = (_: unknown, index: number) => {
    if (index === at && fault.startsWith('cancel')) cancel.abort();
    const fails = fault === 'stuck' ? index >= at : index === at && fault !== 'cancel';
    return fails ? 'fail' : undefined;
  };
  const { state, plan, failures } = await applyToModel(MOVE, { start, onWait: advance, signal: cancel.signal, inject });
  const reported = failures.map((each) => toFailure(each, adviseRetry('it again')));
  return { state, ...outputOf(plan, { failures: reported, cancelled: cancel.signal.aborted }) };
}

test.each([
  { systemd: false, faults: ['cancel', 'stuck'] },
  { systemd: true, faults: ['cancel-and-fail', 'fail'] },
] as const)('a move names exactly the nodes that are out after $faults', async ({ systemd, faults }) => {
  const start = fleetOf(MOVE, { systemd });
  for (const [at, { step }] of (await applyToModel(MOVE, { start })).trace.entries()) {
    for (const fault of faults) {
      const { state, title, summary } = await interrupt(start, at, fault);
      const context = `${fault} at ${step.action} ${step.host}: ${title}`;
      const machines = Object.entries(state.machines);
      const cordoned = machines.map(([name]) => name).filter((name) => state.nodes[name]?.cordoned);
      const down = machines.filter(([, { server, agent, roleFile }]) => {
        return roleFile === 'nobody' || (server !== 'runs' && agent !== 'runs');
      });
      expect(cordoned, context).toEqual(expect.arrayContaining(down.map(([name]) => name)));
      const isCancelled = fault.startsWith('cancel');
      if (isCancelled)
        expect(/: (.*) (?:is|are) out of service\./.exec(title)?.[1].split(' and ') ?? [], context).toEqual(cordoned);
      else expect(title, context).toMatch(new RegExp(`^The (?:promotion|demotion).* failed on ${step.host}\\b`));
      if (cordoned.includes(step.host)) expect(title, context).not.toContain('back in service');
      const named = [...summary.split('\n\n')[0].matchAll(/On (n\d), (?!only files)/g)].map(([, name]) => name);
      expect(named, context).toEqual(cordoned);
      expect(summary, context).not.toContain(CHART);
      expect([title.startsWith('Cancelled'), /fix that/.test(summary)], context).toEqual([isCancelled, !isCancelled]);
    }
  }
});

test('a run that is refused halfway names the node that it leaves, and draws no chart', async () => {
  const { plan } = await applyToModel(MOVE);
  const changes = [changeOf('n4')];
  expect(outputOf({ ...plan, changes }).summary).toMatch(/@@ 1 role change @@.*etcd members {2}3 → 4 → 3/s);
  const { title, summary } = outputOf({
    ...plan,
    changes,
    refusals: [{ code: 'unreachable', message: 'n2 is unreachable. Wake it.', hosts: ['n2'] }],
    notes: [
      { code: 'node-state', message: '', hosts: ['n3'], brief: 'On n3, it is off.', condition: 'out of service' },
    ],
  });
  expect(title).toBe('n3 is out of service. Partly done: changed n4, n3 and n1. Refused: n2 is unreachable.');
  expect(summary).toMatch(/^Wake it\..*\nOn n3, it is off\./);
  expect(summary).not.toMatch(/@@|etcd members {2}3/);
});

test.each([
  [[], 'Promote n4 to server and demote n3 to agent.'],
  [['n4', 'n3'], 'Promote n4 to server and demote n3 to agent.'],
  [['n3', 'n4'], 'Demote n3 to agent and promote n4 to server.'],
])('with drains of %j, the headline is "%s"', (drained, headline) => {
  const purpose = [
    { kind: 'demote', hosts: ['n3'] },
    { kind: 'promote', hosts: ['n4'] },
  ] as const;
  const steps = [stepOf(1, 'n3'), ...drained.map((host) => stepOf(2, host, { action: 'drain' }))];
  expect(describePurpose(clusterPlanOf({ purpose, steps }))).toBe(headline);
});

test('several renames are one sentence', () => {
  const changes = ['a', 'b', 'c'].map((host) => ({
    kind: 'renamed',
    host,
    cause: { reason: `x is renamed to ${host}` },
  }));
  expect(describePurpose(clusterPlanOf({ purpose: [], changes }))).toBe('3 hosts are renamed, to a, b and c.');
});
