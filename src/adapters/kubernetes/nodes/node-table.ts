// The fields that an observation reads from each Node, and their parser. Each field is a JSONPath for kubectl.

import { type CriticalFlags, parseCriticalFlags } from '#core/fleet/critical-flags.js';
import { type Flag, itemsIn, SHORT_FLAGS } from '#core/fleet/node-flags.js';
import { type NodeObservation, PRESSURES } from '#core/state/observed/cluster.js';
import { ETCD_LABEL, SERVER_LABELS } from '#core/state/pods/node-changes.js';
import { formatTaint, splitTaints } from '#core/state/role-change/taints.js';
import { annotationField as annotation, type Row } from '../kubectl/table.js';
import { BASELINE, BEFORE_RESTART, CORDON, parseBeforeRestart, parseTakenOut, TAKEN_OUT } from './annotations.js';
import { passwordSecretOf, passwordVerifier } from './node-password.js';
import { LAST_REMOVED_MEMBER, MEMBER_NAME, REMOVAL_REQUEST, SERVER_ANNOTATIONS } from './server-metadata.js';
import { parseTaints, TAINTS } from './taints.js';

const label = (name: string): string => `.metadata.labels.${name.replaceAll('.', '\\.')}`;
const condition = (type: string, field = 'status'): string => `.status.conditions[?(@.type=="${type}")].${field}`;

const SERVER_FIELDS = [...SERVER_LABELS.map(label), ...SERVER_ANNOTATIONS.map(annotation)];
const ADDRESSES = '.status.addresses[*].address';
export const INTERNAL_IPS = '.status.addresses[?(@.type=="InternalIP")].address';

/** k3s publishes its arguments, including those from config.yaml, and its K3S_ variables. It masks their secrets. */
const [NODE_ARGS, NODE_ENV] = [annotation('k3s.io/node-args'), annotation('k3s.io/node-env')];

export const NODE_FIELDS = [
  '.metadata.name',
  '.spec.unschedulable',
  '.status.nodeInfo.kubeletVersion',
  condition('Ready'),
  condition('Ready', 'lastTransitionTime'),
  condition('EtcdIsVoter'),
  ...PRESSURES.map((type) => condition(type)),
  annotation(CORDON),
  TAINTS,
  ADDRESSES,
  INTERNAL_IPS,
  annotation(BASELINE),
  annotation(BEFORE_RESTART),
  annotation(TAKEN_OUT),
  NODE_ARGS,
  NODE_ENV,
  ...SERVER_FIELDS,
];

/** Returns the Node's name and its state. `passwordHashes` has the hash of each node password Secret, by its name. */
export function parseNodeRow(
  row: Row,
  passwordHashes: ReadonlyMap<string, string>,
): readonly [string, NodeObservation] {
  const text = (field: string): string | null => row.get(field) || null;
  const isVoter = text(condition('EtcdIsVoter'));
  const ready = text(condition('Ready')) === 'True';
  const pressures = PRESSURES.filter((type) => text(condition(type)) === 'True');
  const node = {
    pressures: pressures.length === 0 ? undefined : pressures,
    ...splitTaints((parseTaints(row.get(TAINTS)) ?? []).map(formatTaint)),
    flags: parseNodeArgs(text(NODE_ARGS)),
    criticalFlags: parseServerArgs(text(NODE_ARGS)),
    acceptsPassword: passwordVerifier(passwordHashes.get(passwordSecretOf(row.get('.metadata.name') ?? ''))),
    ready,
    readinessSince: text(condition('Ready', 'lastTransitionTime')) ?? undefined,
    unschedulable: text('.spec.unschedulable') === 'true',
    cordonedBy: text(annotation(CORDON)),
    isVoter: isVoter === null ? null : isVoter === 'True',
    removalRequested: text(annotation(REMOVAL_REQUEST))?.toLowerCase() === 'true',
    previouslyRemoved: text(annotation(LAST_REMOVED_MEMBER)) !== null,
    hasServerMetadata: SERVER_FIELDS.some((field) => text(field) !== null),
    // Any kubelet can annotate its own Node, but none can give it the etcd label, so only that makes the name credible.
    member: (text(label(ETCD_LABEL)) && text(annotation(MEMBER_NAME))) ?? undefined,
    addresses: text(ADDRESSES)?.split(' '),
    address: text(INTERNAL_IPS)?.split(' ')[0],
    hasBaseline: text(annotation(BASELINE)) !== null || undefined,
    beforeRestart: parseBeforeRestart(text(annotation(BEFORE_RESTART))),
    takenOut: parseTakenOut(text(annotation(TAKEN_OUT))),
    vpn: findVpnSettings(`${text(NODE_ARGS)} ${text(NODE_ENV)}`),
    version: text('.status.nodeInfo.kubeletVersion'),
  };
  return [row.get('.metadata.name') ?? '', node];
}

/** `settings` has the JSON of both `NODE_ARGS` and `NODE_ENV`, in which every flag and variable is quoted. */
function findVpnSettings(settings: string): NodeObservation['vpn'] {
  const usesVpn = /"(?:--vpn-auth(?:-file)?|K3S_VPN_AUTH(?:_FILE)?)"/.test(settings);
  return usesVpn ? { hasNodeIp: /"(?:--node-ip|-i)"/.test(settings) } : undefined;
}

/**
 * Reads the annotation `k3s.io/node-args`. k3s lists a flag and its value as separate words, as in
 * `["agent", "--node-label", "disk=ssd"]`. Older releases leave `-v=2` whole. Undefined if the text is malformed.
 */
export function parseNodeArgs(text: string | null): readonly Flag[] | undefined {
  const words = parseWords(text);
  return words?.flatMap((word, index) => {
    // The PyratLabs role can put `--debug` in front of the word `server` or `agent`.
    const [, name, attached] = /^--?([a-z][\w-]*)(?:=(.*))?$/s.exec(index === 0 ? '' : word) ?? [];
    if (name === undefined || /^--[\w-]+-arg$/.test(words[index - 1] ?? '')) return [];
    const flag = SHORT_FLAGS[name] ?? name;
    const values = itemsIn(flag, attached ?? readValue(flag, words[index + 1], words[index + 2]));
    return values.flatMap((value) => (value === '' ? [] : { flag, value }));
  });
}

/** Reads the critical flags from `k3s.io/node-args`. Undefined unless those are a server's arguments. */
export function parseServerArgs(text: string | null): CriticalFlags | undefined {
  const words = parseWords(text);
  return words?.[0] === 'server' ? parseCriticalFlags(words) : undefined;
}

function parseWords(text: string | null): readonly string[] | undefined {
  try {
    return JSON.parse(text ?? '').map(String);
  } catch {
    return undefined;
  }
}

/** The value of a flag, given the two words after it. */
function readValue(flag: string, next = '-', afterNext = '-'): string {
  const isFlag = (word: string): boolean => /^-(?!\d)/.test(word);
  if (!isFlag(next)) return next;
  // Another flag follows, or nothing does, so this one is boolean.
  if (!flag.endsWith('-arg')) return 'true';
  // The value in `--kubelet-arg --max-pods=250` looks like a flag itself, so k3s may have split it at the "=" too.
  return next.includes('=') || isFlag(afterNext) ? next : `${next}=${afterNext}`;
}
