import { expect, test } from 'vitest';
import { type EnvVariable, editsForRole, type NodeSettings } from '#adapters/hosts/compose/env.js';

const read = (text: string): EnvVariable[] =>
  text.split('\n').map((line, index) => {
    const [name = '', ...value] = line.split('=');
    return { line: index + 1, name, value: value.join('=') };
  });

/** Returns `.env` after the edits. */
function after(text: string, role: 'server' | 'agent', node: Partial<NodeSettings> = {}, peer = ''): string {
  const settings = { joinUrl: 'https://new', nodeName: null, tlsSans: [], agentContainer: 'agent', ...node };
  const lines: (string | null)[] = text.split('\n');
  for (const edit of editsForRole(read(text), role, settings, read(peer))) {
    if (edit.line === null) lines.push(edit.text);
    else lines[edit.line - 1] = edit.text;
  }
  return lines.filter((line) => line !== null).join('\n');
}

test('role-specific variables are renamed, and shared server settings are copied from a peer', () => {
  const agent = 'K3S_AGENT_SERVER_URL=https://old\nK3S_AGENT_NODE_NAME=node4\nOTHER=x';
  const peer = 'K3S_DATASTORE=etcd\nK3S_ETCD_HEARTBEAT_INTERVAL=500\nK3S_NODE_NAME=node1';
  const server =
    'K3S_JOIN_SERVER_URL=https://new\nK3S_NODE_NAME=node4\nOTHER=x\nK3S_DATASTORE=etcd\nK3S_ETCD_HEARTBEAT_INTERVAL=500';
  expect(after(agent, 'server', {}, peer)).toBe(server);
  expect(after(server, 'agent', { joinUrl: 'https://old' })).toBe(agent);
});

test('a file with variables for both roles keeps both, even without a join URL', () => {
  const both = 'K3S_JOIN_SERVER_URL=https://old\nK3S_AGENT_SERVER_URL=https://old\nK3S_DATASTORE=etcd';
  expect(after(both, 'server', { joinUrl: '' })).toBe(both.replace('https://old', ''));
  expect(after(both, 'agent')).toBe(both.replaceAll('https://old', 'https://new'));
});

test('the profile follows the role, and the TLS SANs follow the inventory', () => {
  const text = 'COMPOSE_PROFILES=metrics,agent\nK3S_TLS_SAN_LIST=node1';
  expect(after(text, 'server', { tlsSans: ['node1', 'node2'] })).toBe(
    'COMPOSE_PROFILES=metrics,server\nK3S_TLS_SAN_LIST=node1 node2',
  );
});

test('a variable that neither role has is not added', () => {
  expect(
    editsForRole(read('A=b'), 'server', { joinUrl: 'x', nodeName: 'n', tlsSans: ['n'], agentContainer: 'a' }, []),
  ).toEqual([]);
});

test("the collection's taints follow the inventory, and the host's own stay", () => {
  const [env, taints] = ['K3S_CONTAINER_NAME=k3s', [{ flag: 'node-taint', value: 'ci:NoSchedule' }]];
  const [adds, removes] = [
    { add: taints, remove: [], order: taints },
    { add: [], remove: taints, order: [] },
  ];
  const own = `${env}\nK3S_NODE_TAINTS=gpu:NoSchedule`;
  expect(after(own, 'server', { flags: adds })).toBe(`${own} ci:NoSchedule`);
  expect(after(`${env}\nK3S_NODE_TAINTS=ci:NoSchedule`, 'server', { flags: removes })).toBe(env);
});
