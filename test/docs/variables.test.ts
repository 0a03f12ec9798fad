// Compares the manual's variables with the source. The source has no complete list, because a check may read a variable
// of its own. So this test plans edits in every tool's layout, and records the names that are looked up. A variable that
// is read only under a condition needs an inventory here that meets the condition.

import { beforeAll, expect, test, vi } from 'vitest';
import { isReadVariable, KNOWN_VARIABLES, PASSWORD_VARIABLES, PREFIX } from '#core/fleet/variables.js';
import { Inventory } from '#core/inventory/inventory.js';
import { headscaleKeyStep, headscalePolicySteps } from '#workstation/init/next-steps/headscale-steps.js';
import { readMesh } from '#workstation/init/workflow/network.js';
import { planEdit } from '../core/fleet/plan-edit.js';
import { sketchFleet, sketchInventory } from '../helpers/inventory.js';
import { offlinePlan } from '../helpers/tool-edit.js';
import { read, sectionOf } from './markdown.js';

const PAGE = 'docs/reference/variables.md';
const TOOLS = ['k3s-ansible', 'techno-tim', 'pyratlabs', 'collection'] as const;

/** A prefix, an environment variable, a directory or the collection's group. */
const NOT_A_VARIABLE = /_$|^[A-Z]|^(?:group_vars|host_vars|github_runner_cluster)$/;

/** Turns on the optional parts of the collection. */
const OPTIONS = {
  [`${PREFIX}role_controller`]: true,
  [`${PREFIX}voter_eligible`]: true,
  [`${PREFIX}mesh`]: 'headscale_hosted',
  [`${PREFIX}etcd_peers_over_lan`]: true,
  [`${PREFIX}etcd_lan_address`]: '192.0.2.1',
  [`${PREFIX}network_mode`]: 'host',
  [`${PREFIX}k3s_version`]: 'v1.33.6-k3s1',
};

function planEveryLayout(): void {
  for (const tool of TOOLS) {
    const variables = tool === 'collection' ? { all: OPTIONS } : {};
    offlinePlan(tool, 'saaa', 'sssa', variables);
    offlinePlan(tool, 'sssaa', '-sssa', variables);
    offlinePlan(tool, 'sssa', 'ssss', variables);
  }
  // The group of these servers does not have techno-tim's name.
  offlinePlan('k3s-ansible', 'sss', 'sss', { all: { apiserver_endpoint: '192.0.2.9' } });
}

/** A version edit for a systemd agent with a host agent. The same edit demotes the server that installs the runners. */
async function planCollectionEdit(): Promise<void> {
  const switches = ['host_agent', 'host_agent_apply'].map((name) => `${PREFIX}${name}=True`).join(' ');
  const arc = 'github_runner_arc_orgs=example';
  const fleet = (hosts: string, version: string) =>
    `[github_runner_cluster] ${hosts} e ${PREFIX}node_mode=native ${switches} [all:vars] ${PREFIX}k3s_version=${version}`;
  await planEdit(fleet(`a b c ${arc} d`, 'v1.33.5-k3s1'), fleet(`a b d c ${arc}`, 'v1.33.6-k3s1'));
}

function prepareHeadscaleWorkflow(): void {
  const sketch = { groupVars: OPTIONS, hosts: { mini1: {} } };
  const project = { inventory: sketchInventory(sketch), fleet: sketchFleet('head', sketch) };
  readMesh(project);
  headscaleKeyStep(project);
  headscalePolicySteps(project, [], 'main');
}

/** fleet-role looks some names up only to say that it does not read them. */
function isReportedAsMisspelt(name: string): boolean {
  const plan = offlinePlan('collection', 's', 's', { n1: { [`${PREFIX}node_role`]: undefined, [name]: 'native' } });
  return JSON.stringify(plan).includes('"misspelt-variable"');
}

function namesIn(text: string): readonly string[] {
  const names = text.replace(/^```[\s\S]*?^```/gm, '').matchAll(/`(\w+)(?:: [^`]+)?`/g);
  return [...new Set([...names].map(([, name]) => name))];
}

let readVariables: readonly string[];

beforeAll(async () => {
  const lookUp = vi.spyOn(Inventory.prototype, 'defines');
  planEveryLayout();
  await planCollectionEdit();
  prepareHeadscaleWorkflow();
  const names = new Set([...lookUp.mock.calls.flat(), ...KNOWN_VARIABLES, ...PASSWORD_VARIABLES]);
  lookUp.mockRestore();
  readVariables = [...names].filter((name) => isReadVariable(name) || (name !== '' && !isReportedAsMisspelt(name)));
});

/** The page, and the two sections to which it refers for further variables. */
const documented = [
  read(PAGE),
  sectionOf('docs/reference/inventory.md', 'Connections'),
  sectionOf('docs/development/discovery.md', 'The provisioning tool'),
].flatMap(namesIn);

test('every variable that fleet-role reads is documented', () => {
  expect(readVariables.filter((name) => !documented.includes(name))).toEqual([]);
});

test('the reference names no variable that fleet-role does not read', () => {
  const names = [...documented, ...namesIn(read('docs/reference/collection.md'))];
  const variables = names.filter((name) => name.includes('_') && !NOT_A_VARIABLE.test(name));
  expect(variables.filter((name) => !readVariables.includes(name))).toEqual([]);
});
