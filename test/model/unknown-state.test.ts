import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Step } from '#core/operations/step.js';
import { unknown } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import { propertyRuns } from '../helpers/property-runs.js';
import { applyToModel } from './apply.js';
import { violationOf } from './explore.js';
import type { State } from './fleet.js';

const CHANGES = ['SS SS SS AA', 'SA SS SS AS AA', 'SS SS S- AS', 'SS AS AS AA', 'SS SA SA', 'SS SS SS A-', 'SA AS'];
const NAMES = ['n1', 'n2', 'n3', 'n4', 'n5'];
const FACTS = [
  'host',
  'services',
  'datastore',
  'tombstone',
  'token',
  'identity',
  'members',
  'ready',
  'nodes',
  'record',
];

/** A fact that cannot be observed on some hosts, starting after a number of steps. */
const gap = fc.record({
  fact: fc.constantFrom(...FACTS),
  hosts: fc.oneof(fc.constant(NAMES), fc.subarray(NAMES, { minLength: 1, maxLength: 2 })),
  after: fc.oneof(fc.constant(0), fc.nat(25)),
});

function hide(observed: Observation, fact: string, names: readonly string[]): Observation {
  const hidden = (all) =>
    new Map(
      [...all].map(([name, value]) => {
        if (!names.includes(name)) return [name, value];
        if (fact === 'host' && 'kind' in value) return [name, { kind: 'unreachable', message: 'No route.' }];
        return [name, fact in value ? { ...value, [fact]: unknown('hidden') } : value];
      }),
    );
  return { ...observed, hosts: hidden(observed.hosts), servers: hidden(observed.servers) } as Observation;
}

/** Any healthy server may save the snapshot, an abandoned change lifts its own cordon, and waiting writes nothing. */
const isWrite = ({ action }: Step) => !/^(snapshot|uncordon|settle|await-|confirm-)/.test(action);
const keyOf = (step: Step) =>
  JSON.stringify([step.action, step.host, 'role' in step && step.role, 'url' in step && step.url === '']);
const outcomeOf = ({ machines, nodes, clusters }: State) => ({
  hosts: Object.entries(machines)
    .filter(([name]) => name in nodes)
    .map(([name, { server, agent, roleFile, join }]) => [name, server, agent, roleFile, join, nodes[name]?.cordoned]),
  members: clusters.map((members) => members.map(({ host, votes }) => `${host} ${votes}`).sort()),
});

test.each(CHANGES)('%s: unknown state causes no write, and no unfinished change is recorded', async (text) => {
  const change = text.split(' ');
  const reference = await applyToModel(change);
  expect(reference.log.at(-1)).toBe('record');
  const expectedWrites = reference.trace.map(({ step }) => keyOf(step));
  await fc.assert(
    fc.asyncProperty(fc.array(gap, { minLength: 1, maxLength: 3 }), async (gaps) => {
      const { trace, log, state, plan, failures } = await applyToModel(change, {
        distort: (observed, steps) =>
          gaps.reduce((all, { fact, hosts, after }) => (steps < after ? all : hide(all, fact, hosts)), observed),
      });
      for (const { step, before, after } of trace.filter((each) => isWrite(each.step))) {
        expect(expectedWrites).toContain(keyOf(step));
        expect(violationOf(before, after, step)).toBeNull();
        if (step.action === 'write-join-url' && step.url !== '') {
          expect(before.clusters[0]?.map(({ host }) => `https://${host}:6443`)).toContain(step.url);
        }
      }
      if (log.includes('record')) expect(outcomeOf(state)).toEqual(outcomeOf(reference.state));
      else expect([...plan.refusals, ...failures]).not.toEqual([]);
    }),
    { seed: 6335, numRuns: propertyRuns(60) },
  );
});
