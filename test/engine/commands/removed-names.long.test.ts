import { expect, test } from 'vitest';
import { sketchFleet, type Variables } from '../../helpers/inventory.js';
import { isGreen, textOf, upgradingOwner } from './upgrading-owner.js';

const PREFIX = 'github_runner_cluster_';
const clusterWith = (groupVars: Variables) =>
  sketchFleet('head', { groupVars, hosts: { n1: {}, n2: {}, n3: {} } }).clusters[0];

test.each([
  ['controller', true, 'fleet_role_enabled'],
  ['server_eligible', false, 'voter_eligible'],
  ['server_pinned', true, 'voter_pinned'],
  ['runtime', 'native', 'node_mode'],
  ['data_dir', '/srv/a', 'k3s_server_location'],
])('the variable %s is an error, also if its replacement refers to it', (name, value, current) => {
  const problem = { code: 'misspelt-variable', message: expect.stringContaining(`${current}.`), line: 2 };
  expect(clusterWith({ [name]: value })?.problems).toMatchObject([problem]);
  expect(clusterWith({ [name]: value, [current]: `{{ ${PREFIX}${name} }}` })?.problems).toContainEqual(
    expect.objectContaining(problem),
  );
});

test('the former switch is an error in the template that lists the override', () => {
  const template = `{{ ['docker-compose.fleet-role.yml'] if ${PREFIX}controller | default(false) | bool else [] }}`;
  expect(clusterWith({ fleet_role_enabled: true, compose_files: template })?.problems).toMatchObject([
    { code: 'misspelt-variable', message: expect.stringContaining('Rename it to fleet_role_enabled.'), line: 3 },
  ]);
});

test.each(['auto', 'colima', 'docker_desktop', 'other'])("the collection's runtime may be %s", (runtime) => {
  expect(clusterWith({ runtime })).toMatchObject({ valid: true, warnings: [], servers: ['n1', 'n2', 'n3'] });
});

test('a mistyped input fails a merge before any host is contacted', async () => {
  const { on, session } = await upgradingOwner();
  await on.propose('move', () => session.run('move mini3 mini4'));
  const before = session.state;
  const { log } = await on.merge('move', 'merge', { inputs: { dry_run: 'true' } });
  expect(log).toContain('There is no input dry_run. Did you mean dry-run?');
  expect(session.state).toBe(before);
});

/**
 * An earlier release has applied a commit in which `server_eligible: false` keeps mini3 an agent, so that mini4 is the
 * third server. `voter_eligible` does not have that effect.
 */
async function withAppliedOldName() {
  const owner = await upgradingOwner();
  const { session, on } = owner;
  await owner.merge(() => session.run('move mini3 mini4'));
  const setVariables = (text: string) => () => session.shell(`mkdir -p host_vars; echo '${text}' >host_vars/mini3.yml`);
  session.shell('git checkout HEAD^ -- .');
  setVariables(`${PREFIX}server_eligible: false`)();
  session.commit();
  const prepare = (simulation) => Object.assign(simulation.configMap, { commit: on.sha() });
  const night = await on.nightly({ prepare });
  return { ...owner, setVariables, night };
}

const RENAMED = `${PREFIX}voter_eligible: false`;

test('the night and the pull request that updates fleet-role are red until the name is replaced', async () => {
  const { night, propose, updateWorkflow } = await withAppliedOldName();
  for (const job of [night, await propose(updateWorkflow)]) {
    expect(isGreen(job)).toBe(false);
    expect(textOf(job)).toContain(`Rename it to ${PREFIX}voter_eligible`);
  }
});

test.each(['false', 'merges'])(
  'with require-reviewed-plan: %s, a merge of the new name changes no role, and the advice keeps the roles',
  async (required) => {
    const { merge, setVariables, operator, on } = await withAppliedOldName();
    const options = { inputs: { 'require-reviewed-plan': required } };
    const { plan, apply } = await merge(setVariables(RENAMED), options);
    expect(textOf(plan)).toContain('The changes are unknown');
    expect(apply).toMatchObject({ result: 'refused', restarted: [] });
    expect(textOf(apply)).toContain(`set its ${PREFIX}node_role`);

    const kept = await merge(setVariables(`${RENAMED}\n${PREFIX}node_role: agent`), options);
    expect([isGreen(kept.apply), kept.apply.restarted]).toEqual([true, []]);
    await operator.expectRoles([1, 2, 4], [3, 5]);
    expect(textOf(await on.nightly())).not.toContain('base-unreadable');
  },
);

test('a direct push of the new name changes no role either, but a manual run does', async () => {
  const { push, setVariables, operator, on } = await withAppliedOldName();
  expect(textOf(await push(setVariables(RENAMED)))).toContain('To accept this plan, run the workflow (mode: apply)');
  expect(isGreen(await on.manual({ mode: 'apply' }))).toBe(true);
  await operator.expectRoles([1, 2, 3], [4, 5]);
});

test('an edit that also turns fleet-role off fails, and the advice removes the guards', async () => {
  const { merge, setVariables, enable, session } = await withAppliedOldName();
  const { apply } = await merge(() => [setVariables(`${PREFIX}node_role: agent`)(), enable(false)()]);
  expect([isGreen(apply), textOf(apply)]).toEqual([false, expect.stringContaining('with fleet_role_enabled: true')]);
  for (const value of [true, false]) expect(isGreen((await merge(enable(value))).apply)).toBe(true);
  expect(await session.run('status')).toMatch(/^mini1 .* none$/m);
});
