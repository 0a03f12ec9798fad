import { expect } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { plainEvent, scheduleEvent } from '../helpers/events.js';
import { guideRecipeInputs } from '../helpers/playbooks.js';
import { AGENT_PLAYBOOK } from '../test-fleet/tools/k3s-ansible.js';
import { nodeStates } from './api-writer.js';
import { instances, restartedSince } from './host-state.js';
import type { ManagedFleet } from './managed-fleet.js';
import { describeRun, expectRefusal, expectResult, stepsOf } from './scenario.js';

// An owner changes a setting of the agents with k3s-ansible, from the pull request to a quiet night.

const SETTING = 'agent_config_yaml: |\n  kubelet-arg:\n    - max-pods=200\n  node-label: pool=runners\n';
const DROP_IN = '/etc/rancher/k3s/config.yaml.d';

const findingsOf = ({ outputs }: ActionResult) => JSON.parse(outputs.plan ?? '').clusters[0];
const drainedIn = (run: ActionResult): readonly string[] =>
  findingsOf(run).steps.flatMap(({ action, host, state }) => (action === 'drain' && state === 'done' ? host : []));

export async function expectSettingToArrive(managed: ManagedFleet, agents: readonly string[]): Promise<void> {
  const { fleet, github } = managed;
  const inputs = { 'drift-issue': 'true' };
  const head = () => managed.git('rev-parse', 'HEAD');
  const nightly = async () => managed.run(scheduleEvent(await head()), { inputs });
  const env = {
    ANSIBLE_COLLECTIONS_PATH: 'collections',
    LC_ALL: 'C.UTF-8',
    ANSIBLE_PRIVATE_KEY_FILE: fleet.privateKeyFile,
    ANSIBLE_SSH_ARGS: '-F none -o UserKnownHostsFile=known_hosts',
  };
  const recipe = { ...inputs, ...guideRecipeInputs('k3s.orchestration.site', 'inventory', '--only-outdated') };
  const restart = async (command = recipe.command) =>
    managed.run(plainEvent('workflow_dispatch', await head()), { inputs: { ...recipe, command }, env });
  // The owner has given one agent a further value by hand.
  await fleet.machine(agents[0]).run(`mkdir -p ${DROP_IN}; echo 'kubelet-arg+: [event-qps=9]' >${DROP_IN}/own.yaml`);
  const [{ version }] = await nodeStates(fleet);
  await managed.addFile('inventory/group_vars/k3s_cluster.yml', `k3s_version: ${version}\n`);
  expectResult(await managed.dispatch({}), 'unchanged');
  const before = await instances(fleet, 'k3s-ansible');

  const proposal = await managed.propose(async () => {
    await managed.addFile('collections/ansible_collections/k3s/orchestration/playbooks/site.yml', AGENT_PLAYBOOK);
    await managed.addFile('known_hosts', await fleet.knownHosts());
    await managed.addFile('inventory/group_vars/agent.yml', SETTING);
  });
  expect(findingsOf(proposal.run).warnings).toMatchObject([{ code: 'setting-change', hosts: agents }]);
  expectResult(await managed.merge(proposal), 'unchanged');

  const night = await nightly();
  expect(findingsOf(night).notes, describeRun(night)).toMatchObject([{ code: 'settings-outdated', hosts: agents }]);
  expect(github.issues).toMatchObject([{ state: 'open', body: expect.stringContaining('only-outdated: true') }]);

  expect(findingsOf(await restart('')).refusals).toMatchObject(agents.map(() => ({ code: 'needs-command' })));
  const idle = await restart('echo "$FLEET_ROLE_HOST"');
  expectRefusal(idle, 'not-verified', [agents[0]]);
  expect(drainedIn(idle)).toEqual([agents[0]]);

  const run = await restart();
  expectResult(run, 'applied');
  expect(drainedIn(run)).toEqual(agents);
  expect(stepsOf(run).join()).not.toContain('snapshot');
  expect(await restartedSince(fleet, 'k3s-ansible', before)).toEqual(agents);
  expect(await fleet.kubectl(`get node ${agents[0]} -o yaml`)).toContain('event-qps=9');
  expect(await fleet.kubectl('get node mini-1 -o yaml')).toContain('"--token","********"');
  expect(github.issues).toMatchObject([{ state: 'closed' }]);

  expect(findingsOf(await nightly())).toMatchObject({ notes: [], drift: { severity: 'none' } });
  expect(managed.lastCheckRun.title).toMatch(/every host matches .* k3s settings/);
}
