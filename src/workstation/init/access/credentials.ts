// What a workflow may need besides its SSH key, and where the user gets it.

import type { Settings } from '#core/settings/settings.js';
import type { Project } from '#workstation/inventory-editor/project.js';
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
  /** The value, if init has been given it already. */
  readonly value?: string | null;
  readonly source?: Step;
}

export function listCredentials(project: Project, { suffix }: Names, settings: Settings): readonly Credential[] {
  const oauthClient: Step = [
    `In Tailscale, create an OAuth client with ${RUNNER_TAG} and the writable auth_keys scope.`,
  ];
  return [
    { name: PASSWORD_SECRETS['vault-password'] + suffix, prompt: 'Vault password', value: settings.vaultPassword },
    { name: PASSWORD_SECRETS['become-password'] + suffix, prompt: 'sudo password', value: settings.becomePassword },
    { name: SOPS_SECRET + suffix, prompt: 'Age key', source: ageKeyStep(project) },
    { name: 'TS_OAUTH_CLIENT_ID', prompt: 'OAuth client ID', source: oauthClient },
    { name: 'TS_OAUTH_SECRET', prompt: 'OAuth client secret' },
    { name: `HEADSCALE_URL${suffix}`, prompt: "Headscale's URL", isVariable: true },
    { name: `HEADSCALE_AUTHKEY${suffix}`, prompt: 'Headscale key', source: headscaleKeyStep(project) },
  ];
}
