import { join } from 'shlex';
import type { LockedFile } from '../../inventory/commit-reader.js';
import { formatList } from '../../text/lists.js';
import type { Project } from '../inventory-editor/project.js';
import type { Step } from './common-steps.js';
import { SOPS_SECRET, type WorkflowSpec } from './workflow.js';
import type { Names } from './workflow-names.js';

/** The steps that let the workflow decrypt the SOPS files. `sopsJobs` are those of the workflow on disk. */
export function sopsSteps(
  { sops, checkout }: Project,
  { sopsJobs, branch }: WorkflowSpec,
  names: Names,
): readonly Step[] {
  const secret = SOPS_SECRET + names.suffix;
  const workflow = checkout.read(names.path) ?? '';
  if (sopsJobs.length === 0 || !workflow.includes(secret)) {
    // The workflow lacks init's SOPS setup. It may need none, or have the user's own.
    const text = `Your ${names.path} cannot decrypt the SOPS files. Add the lines for sops that are shown above, or replace it with --overwrite. Then run init again.`;
    return sops.connects && !/sops/i.test(workflow) ? [[text]] : [];
  }
  const store = (key: string): Step => [
    `Enter ${key}: the line that starts with AGE-SECRET-KEY-. The workflow can then read every file that this key decrypts:`,
    `gh secret set ${secret}`,
  ];
  // The workflow gets one key, so look for a recipient that all of the files have.
  const [first = [], ...others] = sops.files.map(ageRecipients);
  const shared = first.filter((recipient) => others.every((each) => each.includes(recipient)));
  if (shared.length > 0) return [store(`the age key for ${shared.join(' or ')}`)];
  const paths = sops.files.map(({ file }) => file);
  return [
    [
      `No single age key opens ${formatList(paths)}. Create one with age-keygen, add its public key to .sops.yaml, and run the following. Merge the result into ${branch} first, as a separate commit, because a plan also reads its base:`,
      ...paths.map((path) => join(['sops', 'updatekeys', '--yes', `./${path}`])),
    ],
    store('that age key'),
  ];
}

function ageRecipients({ text }: LockedFile): readonly string[] {
  // Only plain age recipients count. A plugin's recipient is longer, and needs hardware or a program that the
  // runner lacks.
  return [...new Set(text.match(/(?<=recipient"?: *"?)age1[a-z\d]{58}\b/g))];
}
