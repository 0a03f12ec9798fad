import { describe, expect, test } from 'vitest';
import { parseNodeArgs } from '#adapters/kubernetes/nodes/node-table.js';
import { makePlan } from '#core/plan/make-plan.js';
import { predict } from '#core/plan/prediction/predict-step.js';
import { roleFlags } from '#core/plan/role-change/flags.js';
import { describeStep } from '#core/report/step-descriptions.js';
import { observedBase, offlinePlan, toolEdit } from '../../../helpers/tool-edit.js';
import { INTENT } from '../../../model/requests.js';

// In the move, n4 replaces the server n3.
const MOVE = ['sssaa', 'ssasa'] as const;
const POOL = '--node-label pool=runners';
const TAINT = 'ci=true:NoSchedule';
const agents = (args: string) => ({ extra_agent_args: args });
const servers = (args: string) => ({ extra_server_args: args });

function promotion(tool, before, after = before): string {
  const { order: _, ...change } = roleFlags(toolEdit(tool, ...MOVE, before, after).desired, 'n4', 'server');
  return Object.entries(change)
    .flatMap(([kind, flags]) => flags.map(({ flag, value, isKnown }) => `${kind} ${isKnown ? value : flag || 'any'}`))
    .join(', ');
}
const notesOf = ({ notes }, wanted = 'role-flags') => notes.filter(({ code }) => code === wanted);
const nodeEdits = ({ steps }) => steps.filter(({ action }) => action.startsWith('sync-')).map(describeStep);

describe('a promotion with k3s-ansible', () => {
  test.each([
    [{ all: agents(POOL) }, 'remove pool=runners'],
    [{ agent: agents(POOL), server: servers('--selinux --disable traefik') }, 'add true, remove pool=runners'],
    [{ all: { ...agents(POOL), ...servers(POOL) } }, ''],
    [{ all: { agent_config_yaml: 'kubelet-arg:\n  - max-pods={{ pods }}\n', pods: 250 } }, 'remove max-pods=250'],
    [{ all: agents(POOL), n4: agents(`${POOL},gpu=yes`) }, 'remove pool=runners, kept gpu=yes'],
    [{ all: agents(POOL), n5: agents('') }, 'remove pool=runners'],
    [{ all: agents('--node-label name={{ inventory_hostname }}') }, 'kept name=n4'],
    [{ all: servers('--node-ip {{ ansible_host }}') }, 'add 10.0.0.4'],
    [{ all: servers('--node-ip 10.0.0.1 -d /data') }, 'withheld 10.0.0.1, withheld /data'],
    [
      { all: agents(`${POOL} --node-label arch={{ ansible_architecture }}`) },
      'remove pool=runners, unknown node-label',
    ],
    [{ all: { ...agents(POOL), ...servers("{{ lookup('env', 'ARGS') }}") } }, 'unknown any'],
    [{ all: servers('{% if big %} --kubelet-arg a=1 {% endif %}') }, 'unknown kubelet-arg'],
    [
      { all: { server_config_yaml: 'debug: true\n{% if a %}\nselinux: true\n{% endif %}\n' } },
      'add true, unknown selinux',
    ],
    [{ all: servers('--node-taint no-effect') }, 'unknown node-taint'],
    [{ all: servers('{{ extra_server_args }} {{ extra_server_args }}') }, /^unknown any/],
  ])('and %j', (variables, expected) => {
    expect(promotion('k3s-ansible', variables)).toEqual(
      expected instanceof RegExp ? expect.stringMatching(expected) : expected,
    );
  });

  test("names the host's own flags, until the edit follows either piece of advice", () => {
    const own = { n4: agents(POOL) };
    expect(notesOf(offlinePlan('k3s-ansible', ...MOVE, own))[0].message).toMatch(
      /^n4 keeps its own node-label in extra_agent_args/,
    );
    expect(promotion('k3s-ansible', own, { n4: servers(POOL) })).toBe('');
    expect(promotion('k3s-ansible', own, {})).toBe('remove pool=runners');
  });

  test('puts no secret into a label or a message', () => {
    const plan = offlinePlan('k3s-ansible', ...MOVE, {
      all: { token: 'hush', ...servers('--node-label a={{ token }}') },
    });
    expect(JSON.stringify([plan.steps, plan.notes])).not.toContain('hush');
    expect(notesOf(plan)[0].message).toContain('cannot evaluate node-label in extra_server_args');
  });
});

test("techno-tim's shared templates and conditional server flags raise no doubt", () => {
  const all = {
    extra_args: "{{ '--flannel-iface=' + nic if cni is not defined else '' }} --node-ip={{ ansible_facts.ip }}",
    ...servers(
      "{{ extra_args }} {{ '--node-taint node-role.kubernetes.io/master=true:NoSchedule' if a > 1 else '' }} {% if cni %} --flannel-backend=none {% endif %} --disable traefik",
    ),
    ...agents(`{{ extra_args }} ${POOL}`),
  };
  expect(promotion('techno-tim', { all })).toBe('remove pool=runners');
});

test('PyratLabs gives k3s_agent to servers too, in place of the same key of k3s_server', () => {
  const all = { k3s_server: { 'node-label': ['a=1'], 'kubelet-arg': ['b=2'] }, k3s_agent: { 'node-label': ['c=3'] } };
  expect(promotion('pyratlabs', { all })).toBe('add b=2');
});

test("the collection's taints change only with the host's variables", () => {
  const taints = { github_runner_cluster_node_taints: [TAINT] };
  expect(promotion('collection', { server: taints })).toBe(`add ${TAINT}`);
  expect(promotion('collection', { n4: taints })).toBe('');
});

describe('the Node', () => {
  const variables = { agent: agents(POOL), server: servers(`--node-taint ${TAINT}`) };
  const move = toolEdit('k3s-ansible', ...MOVE, variables);
  const EDITS = [
    'Remove pool=runners from the labels of n4',
    `Taint n4 with ${TAINT}`,
    'Label n3 with pool=runners',
    `Remove ${TAINT} from the taints of n3`,
  ];
  const tainted = { n3: { otherTaints: [TAINT] } };
  const plan = makePlan(move, INTENT, observedBase(move, {}, tainted));
  const observedAfter = (steps) => {
    const start = { desired: move.desired, intent: INTENT, observed: observedBase(move, {}, tainted) };
    return { ...steps.reduce((state, step) => predict(step, state), start).observed, done: [] };
  };

  test('gets every edit, wherever an apply is interrupted', () => {
    expect(nodeEdits(plan)).toEqual(EDITS);
    for (const index of plan.steps.keys()) {
      const steps = plan.steps.slice(0, index);
      expect(new Set([...nodeEdits({ steps }), ...nodeEdits(makePlan(move, INTENT, observedAfter(steps)))])).toEqual(
        new Set(EDITS),
      );
    }
  });

  test('is restored if the interrupted edit is reverted', () => {
    const steps = plan.steps.slice(0, plan.steps.findIndex(({ action }) => action === 'sync-taints') + 1);
    const revert = makePlan(toolEdit('k3s-ansible', 'sssaa', 'sssaa', variables), INTENT, observedAfter(steps));
    expect(nodeEdits(revert)).toEqual(['Label n4 with pool=runners', `Remove ${TAINT} from the taints of n4`]);
  });

  test('is edited although a playbook has changed the roles', () => {
    const observed = observedAfter(plan.steps.filter(({ action }) => !action.startsWith('sync-')));
    expect(nodeEdits(makePlan(move, INTENT, observed)).sort()).toEqual(EDITS.toSorted());
  });

  test('of the only agent is tainted once its replacement accepts pods', () => {
    expect(nodeEdits(offlinePlan('k3s-ansible', 'sssa', 'ssas', variables)).at(-1)).toBe(`Taint n4 with ${TAINT}`);
  });

  test('shows flags that a role has from outside the inventory', () => {
    const [none, pool] = ['["server"]', '["agent","--node-label","pool=runners"]'].map((text) => ({
      flags: parseNodeArgs(text),
    }));
    const doubts = (input, n5) =>
      notesOf(makePlan(input, INTENT, observedBase(input, {}, { n1: none, n2: none, n3: none, n4: pool, n5 })));
    expect(doubts(toolEdit('k3s-ansible', ...MOVE), pool)).toHaveLength(2);
    expect(doubts(toolEdit('k3s-ansible', ...MOVE), none)).toEqual([]);
    expect(doubts(move, pool)).toEqual([]);
  });

  test.each([
    ['collection', '"--kubelet-arg","kube-reserved=cpu=300m"', []],
    ['collection', `"--kubelet-arg","kube-reserved=cpu=300m","--node-taint","${TAINT}"`, ['node-taint', 'node-taint']],
    ['k3s-ansible', '"--kubelet-arg","kube-reserved=cpu=300m"', ['kubelet-arg', 'kubelet-arg']],
  ] as const)('with %s, servers that have %s differ from the agents in %j', (tool, args, named) => {
    const [server, agent] = [`["server",${args}]`, '["agent"]'].map((text) => ({ flags: parseNodeArgs(text) }));
    const input = toolEdit(tool, ...MOVE);
    const observed = observedBase(input, {}, { n1: server, n2: server, n3: server, n4: agent, n5: agent });
    const notes = notesOf(makePlan(input, INTENT, observed));
    expect(notes.map(({ message }) => /differ in (.*?),/.exec(message)?.[1])).toEqual(named);
  });
});
