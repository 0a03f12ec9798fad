import { describe, expect, test } from 'vitest';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import { type PlanInput, planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { describeDisruption } from '#core/report/summary/impact.js';
import type { NodeObservation } from '#core/state/observed/cluster.js';
import type { ReachedHost, ServiceObservation } from '#core/state/observed/host.js';
import { known, valueOr } from '#core/state/observed/known.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { INTENT } from '../../../model/requests.js';

const MASTER = 'node-role.kubernetes.io/master=true:NoSchedule';
const CRITICAL = 'CriticalAddonsOnly=true:NoExecute';

interface Change {
  readonly host?: Partial<ReachedHost>;
  readonly service?: Partial<ServiceObservation>;
  readonly node?: Partial<NodeObservation>;
  readonly isMember?: false;
}

/** `sssa` declares n1 to n3 as servers and n4 as an agent. */
function fleet(roles: string) {
  const hosts = [...roles].map((role, index) => [
    `n${index + 1}`,
    { node_name: `n${index + 1}`, node_role: role === 's' ? 'server' : 'agent' },
  ]);
  return sketchFleet('commit', { groupVars: { role_controller: true }, hosts: Object.fromEntries(hosts) });
}

/** The plan for a healthy fleet with these changes to its observation. */
function planFor(from: string, to: string, changes: Readonly<Record<string, Change>>) {
  const input = planInputs(fleet(to), { commit: 'base', fleet: fleet(from), unreadable: null })[0] as PlanInput;
  const base = assumeBase(input.desired);
  const hosts = [...(base.hosts as Map<string, ReachedHost>)].map(([name, host]) => {
    const services = Object.entries(valueOr(host.services, {})).map(([role, service]) => [
      role,
      role === host.roleFile ? { ...service, taints: [], ...changes[name]?.service } : service,
    ]);
    return [name, { ...host, services: known(Object.fromEntries(services)), ...changes[name]?.host }] as const;
  });
  const isMember = (name: string | null): boolean => changes[name ?? '']?.isMember !== false;
  const servers = [...base.servers]
    .filter(([name]) => isMember(name))
    .map(([name, server]) => {
      const nodes = [...valueOr(server.nodes, [])].map(
        ([each, node]) => [each, { ...node, ...changes[each]?.node }] as const,
      );
      const members = valueOr(server.members, []).filter(({ nodeName }) => isMember(nodeName));
      return [name, { ...server, nodes: known(new Map(nodes)), members: known(members) }] as const;
    });
  const observed = { isLive: true, done: [], hosts: new Map(hosts), servers: new Map(servers) };
  const plan = makePlan(input, { ...INTENT, drain: 'wait' }, observed);
  expect(plan.refusals).toEqual([]);
  return plan;
}

const stepsFor = (...args: Parameters<typeof planFor>) => planFor(...args).steps;

const actions = (pattern: RegExp, ...args: Parameters<typeof stepsFor>): string =>
  stepsFor(...args)
    .flatMap(({ action, host }) => (pattern.test(action) ? `${action} ${host}` : []))
    .join(', ');

describe('role taints', () => {
  const SCHEDULING = /drain|taints|uncordon/;
  const onServers = (change: Change) => ({ n1: change, n2: change, n3: change });
  const [node, service] = [{ taints: [MASTER] }, { taints: [MASTER] }];
  const inTurn = (...hosts: string[]) =>
    hosts.map((host) => `drain ${host}, sync-taints ${host}, uncordon ${host}`).join(', ');

  test.each([
    ['configured', { node, service }],
    ['set by hand', { node }],
  ])('move before the uncordon if they are %s', (_, change) => {
    expect(actions(SCHEDULING, 'sssaa', 'ssasa', onServers(change))).toBe(inTurn('n4', 'n3'));
  });

  test('reach the only agent once its replacement accepts pods', () => {
    expect(actions(SCHEDULING, 'sssa', 'ssas', onServers({ node, service }))).toBe(
      `drain n4, uncordon n4, ${inTurn('n3', 'n4')}`,
    );
    expect(describeDisruption(planFor('sssa', 'ssas', onServers({ node, service })))).toContain(
      'second drain follows on n4',
    );
  });

  test('are repaired in both directions', () => {
    expect(stepsFor('sssa', 'sssa', { n1: { service }, n4: { node } })).toMatchObject([
      { host: 'n4', add: [], remove: [MASTER] },
      { host: 'n1', add: [MASTER], remove: [] },
    ]);
  });

  test('with NoExecute are added after a drain, one server at a time', () => {
    expect(actions(SCHEDULING, 'sssa', 'sssa', onServers({ service: { taints: [CRITICAL] } }))).toBe(
      inTurn('n1', 'n2', 'n3'),
    );
  });

  test.each([
    ['one server has them by hand', { n1: { node } }],
    ["they are in the agent's configuration", { n4: { node, service } }],
    ['the configuration is unknown', { n4: { node, service: { taints: undefined } } }],
    ['they mark a dedicated agent', { n4: { node: { taints: [CRITICAL] } } }],
  ])('are left alone if %s', (_, changes) => {
    expect(stepsFor('sssa', 'sssa', changes)).toEqual([]);
  });
});

describe('the node password', () => {
  const acceptsPassword = (password: string): boolean => password === 'old';

  test.each([
    ['is reset for a machine with another one', ['new'], false, 'reset-node-password n4'],
    ['is reset for a machine without one', [], false, 'reset-node-password n4'],
    ['is kept for the same machine', ['new', 'old'], false, ''],
    ['is kept if it could not be read', undefined, false, ''],
    ['is kept while a live machine uses the name', ['new'], true, ''],
  ])('%s', (_, nodePasswords, ready, expected) => {
    expect(
      actions(/password/, 'sssa', 'sssa', { n4: { host: { nodePasswords }, node: { ready, acceptsPassword } } }),
    ).toBe(expected);
  });

  test('is reset before a replacement server joins', () => {
    const n3: Change = {
      isMember: false,
      service: { state: 'stopped' },
      host: { nodePasswords: [] },
      node: { acceptsPassword },
    };
    expect(actions(/password|start/, 'sssa', 'sssa', { n3 })).toBe('reset-node-password n3, start-service n3');
  });
});

test('a server whose member was removed by other means is prepared before it joins', () => {
  const n3: Change = { isMember: false, service: { state: 'stopped' } };
  expect(actions(/aside|service/, 'sssa', 'sssa', { n3 })).toBe(
    'set-datastore-aside n3, prepare-service n3, start-service n3',
  );
});

test.each(['running', 'stopped'] as const)(
  'the pods of a removed host with a %s agent are stopped before its Node is deleted',
  (state) => {
    expect(stepsFor('sssa', 'sss', { n4: { service: { state }, host: { hasPods: true } } }).slice(-2)).toMatchObject([
      { action: 'stop-service', stopsPods: true },
      { action: 'delete-node' },
    ]);
  },
);
