import type { WorkflowSpec } from '#workstation/init/workflow/render-workflow.js';

export const SPEC: WorkflowSpec = {
  action: 'octo/fleet-role@v1',
  network: 'public',
  branch: '1.10',
  paths: ['hosts.ini'],
  inputs: { inventory: 'a: b #c' },
  sshUser: 'ops',
  comment: true,
  passwords: ['become-password', 'vault-password'],
  plansWithVault: false,
  sopsJobs: [],
};
