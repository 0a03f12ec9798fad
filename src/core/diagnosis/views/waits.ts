import { inlineCommands } from '#core/operations/advice.js';
import type { Refusal } from '#core/operations/refusal.js';
import { quoteCommands } from '#core/operations/remedy.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { readLog } from '../advice/host-commands.js';
import { detectFirstOnHost, type HostRow, listRows, type PartialHostView } from '../conditions.js';
import { findingToAdvice } from '../finding.js';
import { connectionFixOf, engineDown, unreachable } from '../host/access.js';

// Why a node has not come up while a step waited for it. The node is half way through a change, so its role and its
// membership explain nothing, and those conditions are not listed. A condition keeps its usual fix only if that is also
// right for such a node.

interface WaitRow extends HostRow {
  /** Set if the condition's own fix is wrong during a change. `before` is the host as it was ahead of the step. */
  readonly replaceFix?: (host: HostFacts, before: HostFacts) => string;
}

const describeLogCheck = (host: HostFacts): string => `Check its log with ${quoteCommands(readLog(host))}.`;

/** A machine that returns from a reboot with another address can look the same as one that never returned. */
function describeReconnect(host: HostFacts, before: HostFacts): string {
  const { name, node, answersSsh } = host;
  const fix = connectionFixOf(host);
  if (answersSsh) return `${fix ?? 'Fix that error.'} Then run this again.`;
  const known = before.node?.addresses ?? [];
  const added = (node?.addresses ?? []).filter((address) => !known.includes(address));
  if (known.length === 0 || added.length === 0)
    return `${fix ?? `Wake or reconnect ${name}.`} If the host came back with another address, restore the old one.`;
  const cause = `Its address has changed: its Node now reports ${added.join(', ')}.`;
  return `${cause} Restore the old address, or correct its ansible_host.`;
}

const WAIT_CAUSES: PartialHostView<WaitRow> = {
  unreachable: { replaceFix: describeReconnect },
  // The engine worked a moment ago, so it is too early for the usual detector's advice to give the host up.
  'engine-down': { detect: engineDown },
  'taken-down': {},
  'services-unknown': {},
  'wrong-machine': {},
  'certificate-expired': {},
  'crash-looping': {},
  stopped: { replaceFix: describeLogCheck },
  'foreign-ca': {},
  'other-node-password': {},
  starting: { replaceFix: describeLogCheck },
  learner: { replaceFix: describeLogCheck },
};

/**
 * What follows the message of a timeout, in whole sentences. `facts` was observed after the timeout, and `before` ahead
 * of the step. `names` are the hosts that the step waited for, with its own host first.
 */
export function explainTimeout(facts: Facts, before: Facts, names: readonly string[]): string {
  const hosts = names.flatMap((name) => facts.host(name) ?? []);
  const causes = hosts.flatMap((host) => {
    const found = detectFirstOnHost(listRows(WAIT_CAUSES), facts, host);
    if (found === null) return [];
    const fix = found.row.replaceFix?.(host, before.host(host.name) ?? host);
    return fix === undefined ? inlineCommands(findingToAdvice(found)).message : `${found.cause} ${fix}`;
  });
  if (causes.length > 0) return causes.join(' ');
  const suspect = hosts.find((host) => !host.isInService) ?? hosts[0];
  if (suspect === undefined) return '';
  return `k3s is running on ${suspect.name}. ${describeLogCheck(suspect)}`;
}

/**
 * What a run says while it waits for refusals to clear. If a host is up and the login fails, as with a changed host
 * key, waiting alone may never help, so the operator gets the error at once.
 */
export function describeWait(facts: Facts, refused: readonly Refusal[]): string {
  const retryable = refused.filter((refusal) => refusal.retryable);
  const names = new Set(retryable.flatMap(({ hosts }) => hosts));
  const cause = retryable[0]?.advice?.cause ?? retryable[0]?.message ?? '';
  const errors = facts.hosts
    .filter((host) => names.has(host.name) && host.answersSsh)
    .flatMap((host) => {
      const error = unreachable(facts, host)?.cause;
      return error === undefined ? [] : { error, text: `${error} ${connectionFixOf(host) ?? ''}`.trimEnd() };
    });
  const awaited = errors.find(({ error }) => error === cause);
  const others = errors.filter(({ error }) => error !== cause).map(({ text }) => text);
  return [...others, `Checking again until this clears: ${awaited?.text ?? cause}`].join(' ');
}
