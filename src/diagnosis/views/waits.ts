import type { Refusal } from '../../operations/refusal.js';
import { inline, quoteCommands } from '../../operations/remedy.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { readLog } from '../advice/host-commands.js';
import { firstOnHost, type HostRow, type HostView, rowsOf } from '../conditions.js';
import { adviceOf } from '../finding.js';
import { unreachable } from '../host/access.js';

// Why a node has not come up while a step waited for it. The node is half way through a change, so its role and its
// membership explain nothing, and a fix is given only if it is also right for such a node.

interface WaitRow extends HostRow {
  /** Replaces the condition's fix. */
  readonly instead?: (host: HostFacts, before: HostFacts) => string;
}

const inLog = (host: HostFacts): string => `Check its log with ${quoteCommands(readLog(host))}.`;

/** A machine that returns from a reboot with another address can look the same as one that never returned. */
function reconnect({ name, node, answersSsh }: HostFacts, before: HostFacts): string {
  if (answersSsh) return 'Fix that, then run this again.';
  const known = before.node?.addresses ?? [];
  const added = known.length === 0 ? [] : (node?.addresses ?? []).filter((address) => !known.includes(address));
  return added.length > 0
    ? `Its address has changed: its Node now reports ${added.join(', ')}. Restore the old address, or correct its ansible_host.`
    : `Wake or reconnect ${name}. If it came back with another address, restore the old one.`;
}

const WAIT_CAUSES: HostView<WaitRow> = {
  unreachable: { instead: reconnect },
  'engine-down': {},
  'taken-down': {},
  'services-unknown': {},
  'wrong-machine': {},
  'certificate-expired': {},
  'crash-looping': {},
  stopped: { instead: inLog },
  'foreign-ca': {},
  'other-node-password': {},
  starting: { instead: inLog },
  learner: { instead: inLog },
  'down-for-work': null,
  'datastore-unknown': null,
  obstacle: null,
  'down-with-obstacle': null,
  'not-installed': null,
  'former-name': null,
  unregistered: null,
  'node-name-unknown': null,
  'foreign-datastore': null,
  'left-inventory': null,
  'runs-other-role': null,
  'still-member': null,
  'not-member': null,
  'datastore-lost': null,
  'server-leftovers': null,
  'server-labels': null,
  'outdated-join-url': null,
  'no-token': null,
  'not-voter': null,
  'api-not-ready': null,
  'node-not-ready': null,
  'role-file-differs': null,
  'removal-requested': null,
  'left-cordoned': null,
  'missing-services': null,
  'readable-secret': null,
  'loss-unconfirmed': null,
};

/**
 * What follows the message of a timeout, in whole sentences. `facts` was observed after the timeout, and `before` ahead
 * of the step. `names` are the hosts that the step waited for, with its own host first.
 */
export function explainTimeout(facts: Facts, before: Facts, names: readonly string[]): string {
  const hosts = names.flatMap((name) => facts.host(name) ?? []);
  const causes = hosts.flatMap((host) => {
    const found = firstOnHost(rowsOf(WAIT_CAUSES), facts, host);
    if (found === null) return [];
    const fix = found.row.instead?.(host, before.host(host.name) ?? host);
    return fix === undefined ? inline(adviceOf(found)).message : `${found.cause} ${fix}`;
  });
  const suspect = hosts.find((host) => !host.isInService) ?? hosts[0];
  if (causes.length > 0 || suspect === undefined) return causes.join(' ');
  return `k3s is running on ${suspect.name}. ${inLog(suspect)}`;
}

/**
 * What a run says while it waits for refusals to clear. If a host is up and the login fails, as with a changed host key,
 * waiting alone may never help, so the operator gets the error at once.
 */
export function describeWait(facts: Facts, refused: readonly Refusal[]): string {
  const awaited = refused.filter(({ retryable }) => retryable);
  const names = new Set(awaited.flatMap(({ hosts }) => hosts));
  const errors = facts.hosts
    .filter((host) => names.has(host.name) && host.answersSsh)
    .flatMap((host) => unreachable(facts, host)?.cause ?? []);
  const cause = awaited[0]?.advice?.cause ?? awaited[0]?.message ?? '';
  return [...errors.filter((each) => each !== cause), `Checking again until this clears: ${cause}`].join(' ');
}
