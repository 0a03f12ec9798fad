import { UserError } from '#core/messages/errors.js';
import type { Network } from './network.js';

/** A job's `runs-on`. The runner must have all of the labels. */
export type Labels = readonly string[];

export const HOSTED: Labels = ['ubuntu-latest'];

/** `self-hosted` alone would hand the key to any runner of the organisation, which also runs other people's jobs. */
export function defaultLabels(network: Network): Labels {
  return network === 'self-hosted' ? ['self-hosted', 'fleet-role'] : HOSTED;
}

/** The labels of the job `hosts`. */
export function hostsLabels(spec: { readonly network: Network; readonly runsOn?: Labels | undefined }): Labels {
  return spec.runsOn ?? defaultLabels(spec.network);
}

/** Whether the labels select one of GitHub's standard runners. */
export function isHosted(labels: Labels): boolean {
  return labels.every((label) => /^(?:ubuntu|macos)-(?:latest|slim|\d)/i.test(label));
}

/** @throws UserError unless `text` is a list of labels. */
export function parseLabels(option: string, text: string): Labels {
  const labels = text.split(',').map((label) => label.trim());
  if (labels.every((label) => /^[^\p{Cc}[\]{}"']+$/u.test(label))) return [...new Set(labels)];
  throw new UserError(
    `The option --${option} is ${JSON.stringify(text)}. Give the runner's labels with commas between them, such as self-hosted,fleet.`,
  );
}
