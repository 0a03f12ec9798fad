import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { doubtedHosts, proposePins } from '#core/fleet/discovery/propose-pins.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { commitOf, NO_INPUTS } from '../../../helpers/commit-files.js';
import { propertyRuns } from '../../../helpers/property-runs.js';
import { ini, planEdit } from '../plan-edit.js';

const pinned = (hosts: string, pin: object) => ({
  ...ini(hosts),
  'group_vars/all/pins.yml': stringify({ fleet_role_clusters: { k3s_cluster: pin } }),
});
const SERVERS_ONLY = { servers: ['server'], agents: [] };
const BOTH = { servers: ['server'], agents: ['agent'] };
const FLEET = '[server] a b c [agent] d e';

/** The pin after each edit that a message advises. */
const advisedPins = (pin: object, message = '') =>
  [...message.matchAll(/set "([^"]+)" under k3s_cluster/g)].map(([, line]) => ({ ...pin, ...parse(line) }));

async function pinOfInit(hosts: string) {
  const { inventory } = await readFleet(commitOf(ini(hosts)), NO_INPUTS, null);
  const proposal = inventory && proposePins(inventory, NO_INPUTS, doubtedHosts(inventory, NO_INPUTS));
  return proposal?.kind === 'proposed' ? proposal.value : null;
}

describe('an edit that makes the pin and discovery disagree', () => {
  test.each([
    ['a first agent', SERVERS_ONLY, '[server:vars] k3s_version=v1 [server] a b c', '[agent] d', 'a b c | d'],
    ['a new group under the parent', BOTH, `${FLEET} [k3s:children] server agent`, 'gpu [gpu] x', 'a b c | d e x'],
    ['a group that discovery does not count', BOTH, FLEET, '[gpu_workers] x', 'a b c | d e x'],
    ['the first agent of unusual groups', { servers: ['main'] }, '[main] a b c', '[workers] d', 'a b c | d'],
    ['a further server group', BOTH, FLEET, '[servers] x y', 'a b c x y | d e'],
    [
      'a file server',
      { ...BOTH, agents: ['k3s'] },
      `${FLEET} [k3s:children] server agent`,
      'nfs [nfs] x',
      'a b c | d e',
    ],
  ])('warns about %s, with a line that settles it', async (_title, pin, base, added, expected) => {
    const head = `${base} ${added}`;
    const [advised] = advisedPins(
      pin,
      (await planEdit(pinned(base, pin), pinned(head, pin))).warning('pin-differs')?.message,
    );
    const followed = await planEdit(pinned(base, pin), pinned(head, advised));
    expect({ result: followed.result, warning: followed.warning('pin-differs') }).toEqual({ result: expected });
  });

  test.each([
    ['the first demotion', SERVERS_ONLY, '[server] a b c d e', '[server] a b c [agent] d e', 'a b c |'],
    ['a move to storage_agents', BOTH, FLEET, '[server] a b c [agent] d [storage_agents] e', 'a b c | d'],
    [
      'a move within the parent',
      BOTH,
      `${FLEET} [k3s_cluster:children] server agent`,
      '[server] a b c [agent] d [storage] e [k3s_cluster:children] server agent storage',
      'a b c | d',
    ],
    ['a move to gpu_workers', BOTH, FLEET, '[server] a b c [agent] d [gpu_workers] e', 'a b c | d'],
  ])('refuses %s as a removal, with a line for each intent', async (_title, pin, base, head, removed) => {
    const { error } = await planEdit(pinned(base, pin), pinned(head, pin));
    expect(error?.code).toBe('other-groups');
    const plans = advisedPins(pin, error?.message).map((each) => planEdit(pinned(base, pin), pinned(head, each)));
    expect((await Promise.all(plans)).map(({ result }) => result)).toEqual(['a b c | d e', removed]);
  });

  test.each(['[server] a b c [agent] d', '[server] a b c [agent] d [spare] e'])(
    '%s stays one removal',
    async (head) => {
      expect((await planEdit(pinned(FLEET, BOTH), pinned(head, BOTH))).changes).toEqual(['removed e']);
    },
  );

  test.each(['proxmox_nodes', 'web_servers'])('a new machine in %s gets no warning', async (group) => {
    const plan = await planEdit(pinned(FLEET, BOTH), pinned(`${FLEET} [${group}] x`, BOTH));
    expect(plan.warning('pin-differs')).toBeUndefined();
  });

  test('a role variable that contradicts the pin is refused, and a warning if it was there before', async () => {
    const edited = pinned(`${FLEET} k3s_role=server`, BOTH);
    expect((await planEdit(pinned(FLEET, BOTH), edited)).error).toMatchObject({ code: 'unclear-roles', hosts: ['e'] });
    expect(await planEdit(edited)).toMatchObject({ result: 'a b c | d e', warningCodes: ['contradicted-pin'] });
  });
});

describe('the pin that init writes', () => {
  test.each([
    ['[k3s_servers] a b c', '[k3s_servers] a b c [k3s_workers] d'],
    [
      '[server] a b c d e [k3s_cluster:children] server',
      '[server] a b c [agent] d [k3s_cluster:children] server agent',
    ],
    [
      '[master] a b c [master:vars] k3s_control_node=true',
      '[master] a b c [workers] d [master:vars] k3s_control_node=true',
    ],
  ])('for %s takes the first agent without an edit', async (base, head) => {
    const files = { 'group_vars/all/pins.yml': stringify({ fleet_role_clusters: await pinOfInit(base) }) };
    const plan = await planEdit({ ...ini(base), ...files }, { ...ini(head), ...files });
    expect({ result: plan.result, warning: plan.warning('pin-differs') }).toEqual({ result: 'a b c | d' });
  });

  test.each([
    '[master] a [worker] b [misc] x [k3s:children] master worker misc',
    '[master] a [worker] b [k3s] x [k3s:children] master worker',
    '[master] a k3s_control_node=true [worker] b [nfs] x [kubernetes:children] master worker nfs',
  ])('leaves out the doubted host in %s, without planning its removal', async (hosts) => {
    const pins = stringify({ fleet_role_clusters: await pinOfInit(hosts) });
    const base = { ...ini(hosts), 'group_vars/all/enabled.yml': '' };
    const plan = await planEdit(base, { ...ini(hosts), 'group_vars/all/pins.yml': pins });
    expect(plan).toMatchObject({ result: 'a | b', changes: ['controller-on a', 'controller-on b'] });
  });

  const GROUPS =
    'server master agent workers k3s_servers k3s_workers k3s_gpu_workers gpu_workers gpu nfs spare k3s_cluster'.split(
      ' ',
    );
  const group = fc.constantFrom(...GROUPS);
  const variable = fc.constantFrom(
    '',
    '',
    '',
    ' k3s_role=server',
    ' k3s_role=agent',
    ' k3s_control_node=true',
    ' k3s_control_node=false',
  );
  const start = fc.record({
    names: fc.constantFrom(['server', 'agent'], ['master', 'workers'], ['k3s_servers', 'k3s_workers']),
    servers: fc.constantFrom(1, 3, 5),
    agents: fc.nat(2),
    others: fc.array(group, { maxLength: 2 }),
    children: fc.oneof(fc.constant(null), fc.subarray(['gpu', 'nfs', 'gpu_workers'])),
    flag: fc.constantFrom(null, null, 'k3s_role', 'k3s_control_node'),
  });
  const edit = fc.record({ host: fc.nat(9), to: fc.option(group), variable, isChild: fc.boolean() });
  const show = (hosts, children) => {
    const groups = Map.groupBy(hosts, ({ group }) => group);
    const listed = [...(children ?? [])].filter((name) => groups.has(name) && name !== 'k3s_cluster');
    const sections = [...groups].map(
      ([name, own]) => `[${name}] ${own.map((host) => host.name + host.variable).join(' ')}`,
    );
    return [...sections, ...(listed.length > 0 ? [`[k3s_cluster:children] ${listed.join(' ')}`] : [])].join(' ');
  };

  test('never turns a plan into a different one silently', { timeout: 120_000 }, async () => {
    let compared = 0;
    const property = fc.asyncProperty(start, fc.array(edit, { minLength: 1, maxLength: 2 }), async (fleet, edits) => {
      const values = { k3s_role: ['server', 'agent'], k3s_control_node: ['true', 'false'] }[fleet.flag];
      const hosts = [
        ...[fleet.servers, fleet.agents].flatMap((count, role) =>
          Array(count).fill({ group: fleet.names[role], variable: values ? ` ${fleet.flag}=${values[role]}` : '' }),
        ),
        ...fleet.others.map((name) => ({ group: name, variable: '' })),
      ].map((host, index) => ({ ...host, name: `n${index}` }));
      const children = new Set(fleet.children && [...fleet.names, ...fleet.children]);
      const base = show(hosts, children);
      for (const [index, { host, to, variable, isChild }] of edits.entries()) {
        const old = hosts[host];
        hosts.splice(
          host,
          1,
          ...(to === null
            ? []
            : [{ name: old?.name ?? `new${index}`, group: to, variable: variable || (old?.variable ?? '') }]),
        );
        if (isChild && to !== null && fleet.children) children.add(to);
      }
      const head = show(hosts, children);
      const [value, before] = [await pinOfInit(base), await planEdit(base)];
      if (value === null || before.error || before.warning('assumed-agent')) return;
      const pins = { 'group_vars/all/pins.yml': stringify({ fleet_role_clusters: value }) };
      const [free, bound] = [
        await planEdit(base, head),
        await planEdit({ ...ini(base), ...pins }, { ...ini(head), ...pins }),
      ];
      compared += 1;
      const sorted = ({ result }) => result.split('|').map((names) => names.trim().split(' ').sort());
      const story = `${base}\n${head}\n${JSON.stringify(value)}\n${free.error?.message ?? free.result}\n${bound.result}`;
      if (bound.error || bound.warning('pin-differs')) return;
      if (free.error && bound.warning('removed-still-listed')) return;
      // An edit that leaves the pinned hosts as they are cannot be planned wrongly, although discovery may lose its way.
      if (free.error && bound.changes.length === 0 && free.error.code !== 'unclear-roles') return;
      expect(sorted(bound), story).toEqual(sorted(free));
    });
    const numRuns = propertyRuns(400);
    await fc.assert(property, { seed: 45, numRuns });
    expect(compared).toBeGreaterThan(numRuns / 4);
  });
});

describe('a new machine in a group with the name of a role', () => {
  const fleet = (group: string, apps: string) => pinned(`${FLEET} [apps] ${apps} [${group}:children] apps`, BOTH);

  test.each([
    ['zabbix_agents', 'wiki git'],
    ['jenkins_agents', ''],
    ['celery_workers', 'wiki'],
  ])('is not suggested as an agent in %s, which had "%s"', async (group, others) => {
    const plan = await planEdit(fleet(group, others), fleet(group, `${others} mail`));
    expect(plan.result).toBe('a b c | d e');
    expect(plan.warning('pin-differs')?.message).toBeUndefined();
  });

  test('is suggested if it is the first, and the warning names that group', async () => {
    const plan = await planEdit(fleet('gpu_workers', ''), fleet('gpu_workers', 'gpu1'));
    expect(plan.warning('pin-differs')?.message).toContain('but the group gpu_workers suggests an agent');
  });
});
