// Says what becomes of the cluster's keys on a server that is demoted or removed. `facts` precedes the steps.

import { manualLink } from '#core/messages/manual.js';
import type { NoteCode } from '#core/operations/code-properties.js';
import type { Note } from '#core/operations/refusal.js';
import { purgeKeys, quoteCommands } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { listHostsOfSelectedSteps } from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { losesServerToken } from '#core/state/purge-keys.js';
import { hasRecordedBackup, mayHoldWayBack } from '#core/state/upgrade/way-back.js';
import { formatList, namesOf } from '#core/text/lists.js';

const DELETED = 'the CA keys, the datastore and the snapshots';

export function deletedKeysNotes(steps: readonly Step[]): readonly Note[] {
  return noteOn(
    'data-loss',
    // The command `purge-keys` lists the paths, and has a prompt of its own.
    steps.flatMap((step) => (step.action === 'purge-keys' && step.paths === undefined ? step.host : [])),
    (names) => `Because agents have their own token, the apply permanently deletes ${DELETED} on ${names}.`,
  );
}

/** The apply that finishes the demotion of a lost server may belong to any later edit, whose plan cannot show it. */
export function laterDeletionNotes(facts: Facts, steps: readonly Step[]): readonly Note[] {
  const lost = listHostsOfSelectedSteps(steps, ['confirm-removed']).filter((name) => {
    const host = facts.host(name);
    if (host?.desiredRole !== 'agent' || host.current !== null) return false;
    return losesServerToken(facts, host) && !mayHoldWayBack(facts, host);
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
  const leaving = steps.flatMap(({ action, host: name }) => {
    const host = facts.host(name);
    return host && !purged.includes(name) && (action === 'set-datastore-aside' || isResumed(host)) ? host : [];
  });
  const withRole = (role: HostFacts['desiredRole']): readonly HostFacts[] =>
    [...new Set(leaving)].filter(({ desiredRole }) => desiredRole === role);
  const [demoted, removed] = [withRole('agent'), withRole('nobody')];
  // An offline plan without a state record cannot tell whether the apply will delete them.
  const mayDelete = !facts.state.observed.isLive && demoted.some((host) => losesServerToken(facts, host) === undefined);
  const exception = mayDelete
    ? '. If agents have their own token, the apply may delete the keys and the old datastore'
    : '';
  return [
    ...noteOn(
      'leftover-keys',
      namesOf(demoted),
      (names, purge) => `The CA keys stay on ${names} until you run ${purge}${exception}.`,
    ),
    ...noteOn(
      'leftover-keys',
      namesOf(removed),
      (names, purge) => `The CA keys and a copy of the cluster's Secrets stay on ${names} until you run ${purge}.`,
    ),
    ...[...demoted, ...removed].flatMap((host) => wayBackNotes(facts, host)),
  ];
}

/** The command that deletes the keys deletes the former server's snapshots too. */
export function wayBackNotes(facts: Facts, host: HostFacts): readonly Note[] {
  if (!hasRecordedBackup(facts, host) || !mayHoldWayBack(facts, host)) return [];
  const release = facts.members.record?.wayBack?.release;
  const message = `The backup that can take the cluster back to k3s ${release} was saved on ${host.name}, and purge-keys deletes the backups in its data directory too. If you may need that one, copy it first: see ${manualLink('docs/reference/hosts.md#delete-leftover-data')}.`;
  return [{ code: 'leftover-keys', message, hosts: [host.name] }];
}

export function keptManifestNotes(host: string, paths: readonly string[]): readonly Note[] {
  return noteOn(
    'secrets-remain',
    paths.length > 0 ? [host] : [],
    (name, purge) =>
      `The former server's manifests stay on ${name}, in ${formatList(paths, paths.length)}, because they may be the only copy. If one contains a secret, copy what you need, and run ${purge}.`,
  );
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
