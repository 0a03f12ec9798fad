import { expect, test } from 'vitest';
import { headscaleKeyStep, headscalePolicySteps } from '#workstation/init/next-steps/headscale-steps.js';
import { COLLECTION, projectOf } from '../layouts.js';

const LOGINS = [{ connection: { host: 'n1.mesh.example', port: 22 }, jumps: [] }];
const project = (...settings: string[]) =>
  projectOf(
    '.',
    {
      'hosts.ini': COLLECTION,
      'group_vars/all.yml': settings.map((line) => `github_runner_cluster_${line}\n`).join(''),
    },
    null,
  );

test.each([
  [['mesh: headscale_existing'], 'On the Headscale server', 'headscale'],
  [['mesh: headscale_hosted'], 'On n1', 'docker exec github-runner-headscale headscale'],
  [
    ['mesh: headscale_hosted', 'headscale_host: n2', 'headscale_container_name: hs', 'docker_context: colima'],
    'On n2',
    'docker --context colima exec hs headscale',
  ],
  [['mesh: headscale_in_cluster'], 'On n1', 'crictl ps -q --name "^headscale$")" headscale'],
])('with %j, a tagged key is created where Headscale runs', async (settings, place, program) => {
  expect(headscaleKeyStep(await project(...settings))).toEqual([
    expect.stringContaining(place),
    expect.stringContaining(`${program} preauthkeys create --tags tag:ci`),
  ]);
});

test("the user's own policy is extended on the fleet branch, without a tag that it lacks", async () => {
  const own = await project('mesh: headscale_hosted', 'headscale_policy: { grants: [] }');
  const [[text, ...entries]] = headscalePolicySteps(own, LOGINS, 'main');
  expect(text).toContain('to main as a separate commit');
  expect(text).toContain('github_runner_cluster_headscale_policy (group_vars/all.yml:2)');
  expect(JSON.parse(`{${entries.join('').slice(0, -1)}}`)).toEqual({
    tagOwners: { 'tag:ci': [] },
    grants: [{ src: ['tag:ci'], dst: ['*'], ip: ['tcp:22'] }],
  });
});
