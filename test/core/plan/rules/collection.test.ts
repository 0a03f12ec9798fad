import { describe, expect, test } from 'vitest';
import { assumeBase } from '#core/plan/inputs/offline-assumptions.js';
import { planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { known, unknown } from '#core/state/observed/known.js';
import { sketchFleet } from '../../../helpers/inventory.js';
import { INTENT, rolloutOf } from '../../../model/requests.js';

const ON = { role_controller: true };
const SWAP = { n2: { node_role: 'agent' }, n4: { node_role: 'server' } };

const fleet = (groupVars, hosts = {}) =>
  sketchFleet('commit', { groupVars, hosts: { n1: {}, n2: {}, n3: {}, n4: {}, ...hosts } });
const inputOf = (base, head) => planInputs(head, { commit: 'base', fleet: base, unreadable: null })[0];
const planOf = (base, head, observed = null, intent = {}) =>
  makePlan(inputOf(base, head), { ...INTENT, ...intent }, observed);
const stepsOf = ({ steps }) => steps.map(({ action, host }) => `${action} ${host}`);

/** The observation of a healthy fleet that runs as declared, with changes to each host and each server. */
function running(declared, onHost = (_) => ({}), onServer = {}) {
  const { hosts, servers } = assumeBase(inputOf(declared, declared).desired);
  return {
    isLive: true,
    done: [],
    hosts: new Map([...hosts].map(([name, host]) => [name, { ...host, ...onHost(host) }])),
    servers: new Map([...servers].map(([name, server]) => [name, { ...server, ...onServer }])),
  };
}

describe("a swap by the collection's controller", () => {
  const before = fleet({ ...ON, voter_eligible: true });
  const after = fleet({ ...ON, voter_eligible: true }, SWAP);

  test('is not undone, and the message has the edit that accepts it', () => {
    const plan = planOf(before, before, running(after));
    expect(plan.steps).toEqual([]);
    expect(plan.refusals[0]?.message).toContain(
      'n2 (inventory.yml:20): github_runner_cluster_node_role: agent; n4 (inventory.yml:40): github_runner_cluster_node_role: server',
    );
  });

  test('is not offered for acceptance at once while etcd has both servers', () => {
    const halfway = fleet({ ...ON, voter_eligible: true, max_servers: 5 }, { n4: SWAP.n4, n5: {} });
    const plan = planOf(before, before, running(halfway));
    expect(plan.refusals[0]?.message).toContain('The swap is not finished');
  });

  test('is accepted with three servers if an unapplied move has promoted the same agent', () => {
    const moved = fleet({ ...ON, voter_eligible: true }, { n3: { node_role: 'agent' }, n4: SWAP.n4 });
    const [{ message }] = planOf(before, moved, running(after)).refusals;
    expect(message).toMatch(/edit: n2 \S+ \w+: agent; n3 \S+ \w+: server\. /);
  });

  test('is accepted by that edit, which only updates the applied role', () => {
    const plan = planOf(
      before,
      after,
      running(after, ({ roleFile }) => (roleFile === 'agent' ? { appliedRole: 'server' } : {})),
    );
    expect({ refusals: plan.refusals, steps: stepsOf(plan) }).toEqual({ refusals: [], steps: ['write-role n2'] });
  });

  test("is not confused with fleet-role's own change, whose commit was reverted before it was recorded", () => {
    const plan = planOf(
      before,
      before,
      running(after, ({ roleFile }) => ({ appliedRole: roleFile })),
    );
    expect(plan.refusals).toEqual([]);
    expect(stepsOf(plan)).toContain('remove-member n4');
  });
});

test('the Headscale host is not demoted, and no other host changes; other servers still move', () => {
  const mesh = { ...ON, mesh: 'headscale_in_cluster' };
  const plan = planOf(fleet(mesh), fleet(mesh, { n1: { node_role: 'agent' } }));
  expect(plan).toMatchObject({ steps: [], refusals: [{ code: 'hosts-headscale', hosts: ['n1'] }] });
  expect(planOf(fleet(mesh), fleet(mesh, SWAP)).refusals).toEqual([]);
});

test('promoting the only systemd host is refused before the drain, unless it is eligible', () => {
  const promote = (n4) => planOf(fleet(ON, { n4 }), fleet(ON, { ...SWAP, n4: { ...n4, ...SWAP.n4 } }));
  const plan = promote({ node_mode: 'native' });
  expect(plan.refusals).toMatchObject([{ code: 'no-peer', hosts: ['n4'] }]);
  expect(stepsOf(plan)).not.toContain('drain n4');
  expect(promote({ node_mode: 'native', voter_eligible: true }).refusals).toEqual([]);
});

describe('a setting that comes with the role change is asked for in an earlier commit', () => {
  const promote = (all, before, after) =>
    planOf(fleet(all, { n4: before }), fleet(all, { ...SWAP, n4: { ...after, ...SWAP.n4 } }));

  test('voter_eligible', () => {
    const { refusals } = promote(ON, { node_mode: 'native' }, { node_mode: 'native', voter_eligible: true });
    expect(refusals[0]?.message).toMatch(/Merge \w+voter_eligible: true first.*separate commit/);
  });

  test('the mesh', () => {
    const head = fleet(ON, { n1: { node_role: 'agent' } });
    const { refusals } = planOf(fleet({ ...ON, mesh: 'headscale_in_cluster' }), head);
    expect(refusals[0]?.message).toMatch(/Merge the change of \w+mesh first, as a separate commit/);
    expect(planOf(fleet(ON), head).refusals).toEqual([]);
  });
});

test('an agent container with an old join URL is reported, and recreated only by a rollout', () => {
  const observed = running(fleet(ON), ({ roleFile }) => ({ hasStaleJoinUrl: roleFile === 'agent' }));
  expect(planOf(fleet(ON), fleet(ON), observed)).toMatchObject({
    steps: [],
    notes: [{ code: 'restart-pending', hosts: ['n4'] }],
  });
  expect(stepsOf(planOf(fleet(ON), fleet(ON), observed, { rollout: 'servers' }))).toEqual([
    'drain n4',
    'record-node n4',
    'restart-service n4',
    'await-ready n4',
    'uncordon n4',
    'await-workloads n4',
  ]);
});

test.each([
  [{}, false],
  [ON, true],
  [{ fleet_role_enabled: true }, true],
  [{ ...ON, fleet_role_enabled: false }, false],
])('%j enables fleet-role: %s', (variables, isEnabled) => {
  expect(fleet(variables).clusters[0]).toMatchObject({ valid: true, isEnabled });
});

test.each([
  [ON, {}, []],
  [{ ...ON, datastore: 'sqlite' }, {}, ['collection-rejects']],
  [{ ...ON, max_servers: 3 }, {}, ['collection-rejects']],
  [ON, { n4: { voter_eligible: true } }, ['collection-rejects']],
  [{ fleet_role_enabled: true, datastore: 'sqlite' }, {}, ['playbook-drops-guards']],
  [{ ...ON, voter_eligible: true, github_runner_arc_role_controller_dry_run: false }, {}, ['collection-swaps']],
])('%j with hosts %j warns of %j', (variables, hosts, codes) => {
  expect(fleet(variables, hosts).clusters[0]?.warnings.map(({ code }) => code)).toEqual(codes);
});

describe('turning the controller off', () => {
  const off = (onHost, onServer = {}) =>
    planOf(
      fleet(ON),
      fleet({}),
      running(fleet(ON), () => onHost, onServer),
    );

  test("is finished when only the collection's guards are left", () => {
    expect(off({ hasGuards: true, managedFiles: 'none' })).toMatchObject({ steps: [], refusals: [] });
  });

  test('removes shared files only from a cluster that fleet-role has managed', () => {
    expect(off({ managedFiles: 'shared' }).steps).toHaveLength(4);
    expect(off({ managedFiles: 'shared' }, { record: known(null) }).steps).toEqual([]);
  });

  test('neither changes nor skips a host whose services are unknown', () => {
    const { steps, refusals } = off({ services: unknown('Docker is down') });
    expect({ steps: steps.length, refusals: refusals.length }).toEqual({ steps: 0, refusals: 4 });
  });

  test('lifts the fence in a role file that stays', () => {
    expect(off({ keepsRoleFile: true, roleFile: 'nobody' }).steps[0]).toMatchObject({
      action: 'write-role',
      role: 'server',
    });
  });
});

test('turning the controller off with a pending role change removes no guards', () => {
  expect(planOf(fleet(ON), fleet({}, SWAP))).toMatchObject({
    steps: [],
    refusals: [{ code: 'running-role' }, { code: 'running-role' }],
  });
});

test('SQLite is not migrated while every promotion is refused', () => {
  const plan = planOf(fleet({ datastore: 'sqlite' }), fleet(ON));
  expect(plan.refusals.map(({ code }) => code)).toEqual(['adoption', 'adoption']);
  expect(stepsOf(plan)).not.toContain('stop-service n1');
});

test('at max_servers, a displaced server is kept by its node_role', () => {
  const limited = { fleet_role_enabled: true, max_servers: 3 };
  const { cluster } = planOf(fleet(limited), fleet(limited, { n4: SWAP.n4 }));
  expect(cluster.warnings.find(({ code }) => code === 'role-moved')?.message).toContain(
    'set github_runner_cluster_node_role: server for it',
  );
});

test('a fence that the container does not see is written again before the member is removed', () => {
  const [before, after] = [fleet(ON), fleet(ON, { n2: SWAP.n2, n3: SWAP.n2, n4: SWAP.n2 })];
  const observed = running(before);
  observed.hosts.set('n2', { ...observed.hosts.get('n2'), roleFile: 'nobody', containerAllowsServer: true });
  const steps = stepsOf(planOf(before, after, observed));
  expect(steps.slice(0, steps.indexOf('remove-member n2'))).toContain('write-role n2');
});

describe('containers without the guards', () => {
  const declared = fleet({ fleet_role_enabled: true });
  const unguarded = (roles) =>
    running(declared, ({ roleFile, services }) => {
      const service = { ...services.value[roleFile], guarded: !roles.includes(roleFile) };
      return { services: known({ ...services.value, [roleFile]: service }) };
    });

  test.each([
    [['server'], '"fleet-role apply --rollout"', ['n1', 'n2', 'n3']],
    [['agent'], '"fleet-role apply --rollout all"', ['n4']],
    [['server', 'agent'], '"fleet-role apply --rollout all"', ['n1', 'n2', 'n3', 'n4']],
  ])('of the roles %j are all drained and recreated by the advised %s', (roles, command, hosts) => {
    const { notes } = planOf(declared, declared, unguarded(roles));
    expect(notes).toMatchObject([{ code: 'guards-not-in-force', hosts, message: expect.stringContaining(command) }]);
    const rollout = rolloutOf(notes[0].remedy.actions[0]);
    const steps = stepsOf(planOf(declared, declared, unguarded(roles), { rollout }));
    expect(steps.filter((step) => /^(drain|restart-service) /.test(step))).toEqual(
      hosts.flatMap((name) => [`drain ${name}`, `restart-service ${name}`]),
    );
  });
});

test.each([
  [['n1', 'n2', 'n3'], []],
  [['n1', 'n3', 'n4'], ['write-tls-sans n1']],
  [['n1', 'n2', 'n3', 'api.example.net'], []],
  [['n2', 'n3'], []],
])("a systemd server's TLS SANs %j need the steps %j, unless they come from elsewhere", (tlsSans, steps) => {
  const observed = running(fleet(ON));
  observed.hosts.set('n1', { ...observed.hosts.get('n1'), tlsSans });
  expect(stepsOf(planOf(fleet(ON), fleet(ON), observed))).toEqual(steps);
});
