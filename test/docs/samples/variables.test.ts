import { expect, test } from 'vitest';
import { KNOWN_VARIABLES, VERSION_VARIABLES } from '#core/fleet/variables.js';
import { blocks, read } from '../markdown.js';
import { INVENTORY, unadopted } from './samples.js';

const page = read('docs/reference/variables.md');

test('the tables have every prefixed variable, in the form that test/compatibility/contract/record.mjs reads', () => {
  const listed = [...page.matchAll(/^\| `(\w+)` \| (?:all|cluster|host) /gm)].map(([, name]) => name);
  const prefixed = [...KNOWN_VARIABLES].filter((name) => /^(?:fleet_role|github_runner)_/.test(name));
  expect(listed.toSorted()).toEqual(prefixed.toSorted());
});

test('the version variables are listed in their order of precedence', () => {
  const line = page.split('\n').find((each) => each.includes('`k3sVersion`')) ?? '';
  expect([...line.matchAll(/`(\w+)`/g)].map(([, name]) => name)).toEqual(VERSION_VARIABLES);
});

test('the example of a template is evaluated', async () => {
  const session = await unadopted({ inventory: `${INVENTORY}    ${blocks('yaml', page).at(-1)}` });
  expect(await session.run('explain node4')).toContain('https://node1.example.net:6443');
});

test('the example of groups and hostvars is evaluated', async () => {
  const [expression] = /hostvars\[[^`]+/.exec(page) ?? [];
  const hosts = INVENTORY.replace('node1:', 'node1: { ansible_host: first.example.net }');
  const inventory = hosts.replace('node4:', `node4: { api_endpoint: "api.{{ ${expression} }}" }`);
  const session = await unadopted({ inventory });
  expect(await session.run('explain node4')).toContain('https://api.first.example.net:6443');
});

test("github_runner_cluster_node_role overrides a host's group", async () => {
  const inventory = INVENTORY.replace(/node[23]:/g, '$& { github_runner_cluster_node_role: agent }');
  const session = await unadopted({ inventory });
  expect(await session.run('explain node3')).toContain('node3 is an agent');
});
