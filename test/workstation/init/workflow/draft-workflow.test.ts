import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { encrypted } from '../../../helpers/playbooks.js';
import { workflowProblems } from '../../../helpers/workflow-schema.js';
import { draftFor, repositoryWith } from './draft-for.js';

// test/e2e/init-secrets.e2e.ts runs the whole set-up. The rules are those of GitHub's REST API, version 2026-03-10.

const STOP_A_PUSH = `update pull_request merge_queue required_status_checks required_deployments workflows code_scanning
  license_compliance_scanning file_path_restriction file_extension_restriction a_future_rule`.split(/\s+/);
const ALLOW_A_PUSH = `creation deletion non_fast_forward required_linear_history required_signatures copilot_code_review
  commit_message_pattern commit_author_email_pattern committer_email_pattern branch_name_pattern max_file_size
  max_file_path_length`.split(/\s+/);
const PROTECTED = { rules: ['update'] };

test.each([
  [{}, false],
  [{ rules: ALLOW_A_PUSH }, false],
  ...STOP_A_PUSH.map((rule) => [{ rules: ['deletion', rule] }, true]),
  [{ classic: { lock_branch: { enabled: true } } }, true],
  [{ classic: { allow_force_pushes: { enabled: false } }, rules: ['deletion'] }, true],
  [{ classic: { restrictions: {} }, isUnavailable: true }, false],
])('a writer and an administrator agree on whether %j is protection: %s', async (protection, expected) => {
  for (const isAdministrator of [true, false])
    expect(await repositoryWith(protection, isAdministrator).isProtected('main')).toBe(expected);
});

test.each([
  ['github.com', { name: 'fleet', deployment: false }],
  ['octo.ghe.com', { name: 'fleet', deployment: false }],
  ['github.example.org', { name: 'fleet' }],
])('the environment on %s is %j, and an init without GitHub keeps that', async (server, environment) => {
  const text = await draftFor(PROTECTED, { server });
  expect([parse(text).jobs.hosts.environment, workflowProblems(text)]).toEqual([environment, []]);
  expect(await draftFor(null, { files: { [WORKFLOW_PATH]: text } })).toBe(text);
});

const MACS = { 'inventory.yml': 'github_runner_cluster: { hosts: { n1:, n2:, n3:, n4: } }\n' };
const jobsWith = (text, secret) =>
  Object.entries(parse(text).jobs).flatMap(([name, job]) => (JSON.stringify(job).includes(secret) ? name : []));

const KEYS = {
  FLEET_VAULT_PASSWORD: (name, value) => ({
    files: { 'host_vars/n2/a.yml': `${name}: "{{ hidden }}"`, 'host_vars/n2/b.yml': encrypted(`hidden: ${value}`) },
    vaultPassword: 'pw',
  }),
  FLEET_SOPS_AGE_KEY: (name, value) => ({
    files: { 'host_vars/n2.sops.yml': `${name}: ENC[AES256_GCM,data:x]\nsops: {}\n` },
    sops: () => ({ text: `${name}: ${value}` }),
  }),
};

test.each([
  ['ansible_user', 'ops', {}, false, false],
  ['ansible_host', '192.0.2.1', {}, true, false],
  ['api_endpoint', '192.0.2.9', {}, true, false],
  ['github_runner_cluster_node_address', '192.0.2.1', MACS, true, false],
  ['github_runner_cluster_tailnet_domain', 'tail1.ts.net', MACS, true, false],
  ['github_runner_cluster_tls_sans', '[k3s.example.org]', MACS, false, false],
  ['github_runner_cluster_node_role', 'agent', MACS, true, true],
])(
  'with %s encrypted as %s in %j, plan gets the key: %s, and on a protected branch: %s',
  async (name, value, layout, ...plans) => {
    for (const [secret, hide] of Object.entries(KEYS))
      for (const [index, protection] of [{}, PROTECTED].entries()) {
        const { files, ...key } = hide(name, value);
        const text = await draftFor(protection, { ...key, files: { ...layout, ...files } });
        expect(jobsWith(text, secret), secret).toEqual(plans[index] ? ['plan', 'hosts'] : ['hosts']);
      }
  },
);

test.each(Object.keys(KEYS))(
  'an init that lacks %s leaves it to the job plan, unless the branch is protected',
  async (secret) => {
    const { files, ...key } = KEYS[secret]('ansible_host', '192.0.2.1');
    const earlier = { files: { ...files, [WORKFLOW_PATH]: await draftFor({}, { files, ...key }) } };
    expect(jobsWith(await draftFor({}, earlier), secret)).toEqual(['plan', 'hosts']);
    expect(jobsWith(await draftFor(PROTECTED, earlier), secret)).toEqual(['hosts']);
  },
);
