// What a workflow may need besides its SSH key, and where the user gets it.

import { UserError } from '#core/messages/errors.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { ask } from '#workstation/terminal/prompt.js';
import { CANCELLED } from '../interrupt.js';
import type { Step } from '../next-steps/common-steps.js';
import { headscaleKeyStep } from '../next-steps/headscale-steps.js';
import { ageKeyStep } from '../next-steps/sops-steps.js';
import { RUNNER_TAG } from '../next-steps/ssh-grant.js';
import { PASSWORD_SECRETS, SOPS_SECRET } from '../workflow/render-workflow.js';
import type { Names } from '../workflow/workflow-names.js';

export interface Credential {
  readonly name: string;
  readonly prompt: string;
  /** It is a repository variable, and not a secret. */
  readonly isVariable?: true;
  /** The setting that has the value, if init has been given it. */
  readonly setting?: 'vaultPassword' | 'becomePassword';
  /** A pull request's plan needs it, to tell the roles. */
  readonly hidesRoles?: boolean;
  readonly source?: Step;
}

export function listCredentials(project: Project, { suffix }: Names): readonly Credential[] {
  const oauthClient: Step = [
    `In Tailscale, create an OAuth client with ${RUNNER_TAG} and the writable auth_keys scope.`,
  ];
  return [
    {
      name: PASSWORD_SECRETS['vault-password'] + suffix,
      prompt: 'Vault password',
      setting: 'vaultPassword',
      hidesRoles: project.hiddenBy.vault === 'roles',
    },
    { name: PASSWORD_SECRETS['become-password'] + suffix, prompt: 'sudo password', setting: 'becomePassword' },
    {
      name: SOPS_SECRET + suffix,
      prompt: 'Age key',
      source: ageKeyStep(project),
      hidesRoles: project.hiddenBy.sops === 'roles',
    },
    { name: 'TS_OAUTH_CLIENT_ID', prompt: 'OAuth client ID', source: oauthClient },
    { name: 'TS_OAUTH_SECRET', prompt: 'OAuth client secret' },
    { name: `HEADSCALE_URL${suffix}`, prompt: "Headscale's URL", isVariable: true },
    { name: `HEADSCALE_AUTHKEY${suffix}`, prompt: 'Headscale key', source: headscaleKeyStep(project) },
  ];
}

export async function askFor({ prompt, isVariable }: Pick<Credential, 'prompt' | 'isVariable'>): Promise<string> {
  for (;;) {
    const answer = await ask(`${prompt}${isVariable ? '' : ' (hidden)'}: `, { isSecret: !isVariable });
    if (answer === null) throw new UserError(CANCELLED);
    if (answer.trim() !== '') return answer.trim();
  }
}
