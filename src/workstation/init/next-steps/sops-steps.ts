import { join } from 'shlex';
import type { LockedFile } from '#core/inventory/commit-reader.js';
import { formatList } from '#core/text/lists.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { planGetsKey } from '../workflow/decryption.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { SOPS_SECRET } from '../workflow/render-workflow.js';
import type { Step } from './common-steps.js';

/** What keeps the workflow from decrypting the SOPS files. */
export function sopsSteps({ project, spec, names, text, isProtected }: DraftedWorkflow): readonly Step[] {
  const { sops, hiddenBy } = project;
  if (!text.includes(SOPS_SECRET + names.suffix)) {
    // The workflow lacks init's SOPS setup. It may need none, or have the user's own.
    const needsKey = spec.network === 'terminal' ? planGetsKey(hiddenBy.sops, isProtected) : sops.connects;
    const advice = `Your ${names.path} cannot decrypt the SOPS files. Add the lines for sops that are shown above, or replace it with --overwrite. Then run init again.`;
    return needsKey && !/sops/i.test(text) ? [[advice]] : [];
  }
  if (sops.files.length === 0 || sharedRecipients(project).length > 0) return [];
  const paths = sops.files.map(({ file }) => file);
  return [
    [
      `No single age key opens ${formatList(paths)}. Create one with age-keygen, add its public key to .sops.yaml, and run the following. Merge the result into ${spec.branch} first, as a separate commit, because a plan also reads its base:`,
      ...paths.map((path) => join(['sops', 'updatekeys', '--yes', `./${path}`])),
    ],
  ];
}

export function ageKeyStep(project: Project): Step {
  return [
    `The workflow needs the age key for ${sharedRecipients(project).join(' or ') || 'your SOPS files'}: the line that starts with AGE-SECRET-KEY-. It can then read every file that this key decrypts.`,
  ];
}

/** The workflow gets one key, so it needs a recipient that all of the files have. */
function sharedRecipients({ sops }: Project): readonly string[] {
  const [first = [], ...others] = sops.files.map(ageRecipients);
  return first.filter((recipient) => others.every((each) => each.includes(recipient)));
}

function ageRecipients({ text }: LockedFile): readonly string[] {
  // Only plain age recipients count. A plugin's recipient is longer, and needs hardware or a program that the
  // runner lacks.
  return [...new Set(text.match(/(?<=recipient"?: *"?)age1[a-z\d]{58}\b/g))];
}
