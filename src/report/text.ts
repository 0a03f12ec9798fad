import type { Action, Step } from '../plan/step.js';

/** `1 step`, `2 steps`. */
export function count(number: number, one: string, many = `${one}s`): string {
  return `${number} ${number === 1 ? one : many}`;
}

/** `a`, `a and b`, `a, b and c`; of more than `most` the first ones and `and 4 more`. */
export function listing(names: readonly string[], most = 5): string {
  const left = names.length - most;
  if (left > 1) return `${names.slice(0, most).join(', ')} and ${left} more`;
  const last = names.at(-1) ?? 'nobody';
  return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}

/** `hosts.yml:12`, or null for no place. */
export function locationOf({
  file,
  line,
}: {
  readonly file: string | null;
  readonly line: number | null;
}): string | null {
  return file === null || line === null ? file : `${file}:${line}`;
}

/** A message behind its place, unless it names the file itself. */
export function withLocation({
  message,
  ...place
}: { readonly message: string } & Parameters<typeof locationOf>[0]): string {
  return place.file === null || message.includes(place.file) ? message : `${locationOf(place)}: ${message}`;
}

interface StepWords<A extends Action> {
  /** What happens to the host, as the end of a sentence that begins with its name. */
  readonly says: string | ((step: Extract<Step, { readonly action: A }>) => string);
  /** How long it usually takes. Jobs that are waited for come on top. */
  readonly seconds: number;
}

const STEPS: { readonly [A in Action]: StepWords<A> } = {
  'install-guards': { says: 'gets the guards', seconds: 2 },
  'write-role': {
    says: ({ role }) => (role === 'server' || role === 'agent' ? `may start as ${role} only` : 'may not start k3s'),
    seconds: 1,
  },
  'write-join-url': {
    says: ({ url }) => (url === '' ? 'has nobody to join' : `has ${url} as its way into the cluster`),
    seconds: 1,
  },
  'write-identity': { says: 'notes down which cluster it belongs to', seconds: 1 },
  'prepare-service': {
    says: ({ role, like }) =>
      `is made ready to run k3s as ${role}${like === null ? '' : `, after the example of ${like}`}`,
    seconds: 5,
  },
  'start-service': { says: ({ role }) => `starts k3s as ${role}`, seconds: 15 },
  'stop-service': { says: ({ role }) => `stops k3s (${role})`, seconds: 10 },
  'restart-service': { says: ({ role }) => `restarts k3s (${role})`, seconds: 30 },
  'set-datastore-aside': { says: 'keeps its old data in server/db.demoted', seconds: 2 },
  'remove-guards': { says: 'loses the files of fleet-role', seconds: 2 },
  drain: {
    says: ({ waits }) => `takes no new jobs, ${waits ? 'finishes those it has, ' : ''}and its pods leave`,
    seconds: 5,
  },
  uncordon: { says: 'takes jobs again', seconds: 1 },
  snapshot: { says: 'saves a snapshot of the cluster', seconds: 10 },
  settle: { says: 'waits until all servers have answered for 30 seconds', seconds: 30 },
  'remove-member': { says: 'is asked to leave the servers', seconds: 2 },
  'confirm-removed': { says: 'is seen to be no server any more', seconds: 45 },
  'cancel-removal': { says: 'stays a server after all', seconds: 2 },
  'await-voter': { says: 'catches up with the other servers, and counts as one', seconds: 45 },
  'await-ready': { says: ({ role }) => (role === 'server' ? 'serves again' : 'is ready for jobs'), seconds: 20 },
  'clean-node': { says: 'loses the marks of a server', seconds: 2 },
  'delete-node': { says: 'is no node of the cluster any more', seconds: 2 },
};

/** What a step does, in words: `mini-4 starts k3s as server`. */
export function describeStep(step: Step): string {
  const { says } = STEPS[step.action] as StepWords<Action>;
  return `${step.host} ${typeof says === 'string' ? says : says(step)}`;
}

/** Seconds that a step usually takes. */
export function secondsOf({ action }: Step): number {
  return STEPS[action].seconds;
}
