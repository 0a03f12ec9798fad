import { expect, test } from 'vitest';
import { parseCriticalFlags } from '#core/fleet/critical-flags.js';
import { makePlan } from '#core/plan/make-plan.js';
import { Facts } from '#core/state/facts.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { listJoinTargets } from '#core/state/role-change/critical-flags.js';
import { applyToModel } from '../../../model/apply.js';
import { withMachine } from '../../../model/fleet.js';
import { outage, recoverModel } from '../../../model/recover.js';
import { desiredOf, fleetOf } from '../../../model/run.js';
import { withHost } from '../../../model/support.js';

const MOVE = ['SS', 'SS', 'SA', 'AS'];
const THREE = ['SS', 'SS', 'SS'];
const OFF = '--disable=servicelb';
const flagsOf = (args = '') => (args === null ? undefined : parseCriticalFlags(args.split(' ')));

/** Gives the hosts the arguments in `files`, and their servers those in `running`. Null cannot be read. */
function withFlags(files, running = files, service = {}) {
  return (initial) => {
    let observed = initial;
    for (const [name, { kind }] of initial.hosts) {
      if (kind !== 'reached') continue;
      observed = withHost(observed, name, ({ services }) => {
        const { server, agent } = valueOr(services, {});
        return { services: known({ agent, server: { ...server, criticalFlags: flagsOf(files[name]), ...service } }) };
      });
    }
    const servers = [...observed.servers].map(([server, view]) => {
      if (view.nodes.kind !== 'known') return [server, view];
      const nodes = [...view.nodes.value].map(([name, node]) => [
        name,
        { ...node, criticalFlags: node.hasServerMetadata ? flagsOf(running[name]) : undefined },
      ]);
      return [server, { ...view, nodes: known(new Map(nodes)) }];
    });
    return { ...observed, servers: new Map(servers) };
  };
}

const failuresOf = ({ plan }) => plan.preflight.results.filter(({ status }) => status === 'failure');
const rejoin = {
  start: withMachine(fleetOf(THREE), 'n3', { data: null, server: 'held' }),
  intent: { mode: 'rejoin', host: 'n3' },
};
const lost = {
  start: withMachine(fleetOf(MOVE), 'n3', { at: 'dead', server: 'off' }),
  intent: { forceUnreachable: true },
};

test.each([
  ['a promotion', 'n4', MOVE, {}],
  ['the replacement of a dead server', 'n4', MOVE, lost],
  ['a rejoin', 'n3', THREE, rejoin],
])('%s changes nothing until the host has the flags of its target', async (_, host, change, scenario) => {
  const blocked = await applyToModel(change, { ...scenario, distort: withFlags({ n1: OFF }) });
  expect(blocked.log).toEqual(['lock']);
  expect(failuresOf(blocked)).toMatchObject([
    {
      code: 'configuration',
      evidence: `k3s on ${host} would refuse to join n1: it would start without ${OFF}, but n1 runs with ${OFF}.`,
      fix: expect.stringContaining(`on ${host} so that its server starts with ${OFF}.`),
    },
  ]);
  const fixed = await applyToModel(change, { ...scenario, distort: withFlags({ n1: OFF, [host]: OFF }) });
  expect(fixed.log).toContain(`await-voter ${host}`);
});

test.each([
  ['the target has not restarted since an edit', 1, withFlags({ n1: OFF, n4: OFF }, {})],
  ['only the files of the target are known', 1, withFlags({ n1: OFF }, { n1: null })],
  ['only a server that is not the target differs', 0, withFlags({ n2: OFF })],
  ["the host's flags are unknown", 0, withFlags({ n1: OFF, n4: null })],
  ["the target's flags are unknown", 0, withFlags({ n1: null, n4: OFF })],
  [
    'the entrypoints name a flag that they do not use',
    0,
    withFlags({ n1: OFF, n4: OFF }, {}, { hasEstimatedFlags: true }),
  ],
])('if %s, %d checks fail', async (_, count, distort) => {
  expect(failuresOf(await applyToModel(MOVE, { distort }))).toHaveLength(count);
});

test('any voter may answer at a shared endpoint', async () => {
  const { observed, intent } = (await applyToModel(THREE, { distort: withFlags({ n2: OFF }) })).first;
  const facts = new Facts({ desired: desiredOf(THREE), intent, observed });
  expect(listJoinTargets(facts, facts.host('n3'), 'https://192.0.2.100:6443')).toEqual([
    { name: 'n1', flags: flagsOf() },
    { name: 'n2', flags: flagsOf(OFF) },
  ]);
});

test.each([
  [{}, 'n2'],
  [{ n1: OFF }, 'n1'],
  [{ n2: OFF }, 'n3'],
])('with the flags %j, a promotion that joins n1 copies %s', async (flags, like) => {
  const { input, intent, observed } = (await applyToModel(MOVE, { distort: withFlags(flags) })).first;
  expect(makePlan(input, intent, observed).steps).toContainEqual(
    expect.objectContaining({ action: 'prepare-service', host: 'n4', like, joinUrl: 'https://n1:6443' }),
  );
});

test('a recovery says beforehand which server cannot rejoin, and goes ahead', async () => {
  const start = outage({ n3: { at: 'up', data: null } });
  const { first, log } = await recoverModel(start, { distort: withFlags({ n2: OFF }) });
  const { notes } = makePlan(first.input, first.intent, first.observed);
  expect(notes.filter(({ code }) => code === 'setting-differs')).toMatchObject([
    { hosts: ['n3'], message: expect.stringContaining(`refuse to join n2: it would start without ${OFF}`) },
  ]);
  expect(log).toContain('reset-cluster n2');
});
