// Says what becomes of the cluster's keys on a server that is demoted or removed. `facts` precedes the steps.

import type { Note, NoteCode } from '#core/operations/refusal.js';
import { purgeKeys, quoteCommands } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { listHostsOfSelectedSteps } from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { hasAgentToken } from '#core/state/purge-keys.js';
import { formatList } from '#core/text/lists.js';

const DELETED = 'the CA keys, the datastore and the snapshots';

export function deletedKeysNotes(steps: readonly Step[]): readonly Note[] {
  return noteOn(
    'data-loss',
    listHostsOfSelectedSteps(steps, ['purge-keys']),
    (names) => `Because agents have their own token, the apply permanently deletes ${DELETED} on ${names}.`,
  );
}

/** The apply that finishes the demotion of a lost server may belong to any later edit, whose plan cannot show it. */
export function laterDeletionNotes(facts: Facts, steps: readonly Step[]): readonly Note[] {
  const lost = listHostsOfSelectedSteps(steps, ['confirm-removed']).filter((name) => {
    const host = facts.host(name);
    return host?.desiredRole === 'agent' && host.current === null && hasAgentToken(facts) === true;
  });
  return noteOn(
    'data-loss',
    lost,
    (names) => `The first apply that reaches ${names} again permanently deletes ${DELETED} there.`,
  );
}

export function leftoverKeysNotes(facts: Facts, steps: readonly Step[]): readonly Note[] {
  // An interrupted run may have set the datastore aside already.
  const isResumed = (host: HostFacts): boolean =>
    host.entry.before?.role === 'server' && host.member === 'none' && (host.hasFenceFile || host.isUnverified);
  const purged = listHostsOfSelectedSteps(steps, ['purge-keys']);
  const listHosts = (role: HostFacts['desiredRole']): readonly string[] => {
    const leaving = steps.filter(({ action, host: name }) => {
      const host = facts.host(name);
      return host?.desiredRole === role && (action === 'set-datastore-aside' || isResumed(host));
    });
    return [...new Set(leaving.map(({ host }) => host))].filter((name) => !purged.includes(name));
  };
  // An offline plan without a state record cannot tell whether the apply will delete them.
  const mayDelete = !facts.state.observed.isLive && hasAgentToken(facts) === undefined;
  const exception = mayDelete
    ? '. If agents have their own token, the apply deletes the keys and the old datastore'
    : '';
  return [
    ...noteOn(
      'leftover-keys',
      listHosts('agent'),
      (names, purge) => `The CA keys stay on ${names} until you run ${purge}${exception}.`,
    ),
    ...noteOn(
      'leftover-keys',
      listHosts('nobody'),
      (names, purge) => `The CA keys and a copy of the cluster's Secrets stay on ${names} until you run ${purge}.`,
    ),
  ];
}

function noteOn(
  code: NoteCode,
  hosts: readonly string[],
  describe: (names: string, purge: string) => string,
): readonly Note[] {
  const [first] = hosts;
  if (first === undefined) return [];
  const purge = quoteCommands(purgeKeys(hosts.length === 1 ? first : 'HOST'));
  return [{ code, message: describe(formatList(hosts, hosts.length), purge), hosts }];
}
