// Says what becomes of the cluster's keys on a server that is demoted or removed. `facts` precedes the steps.

import type { Note } from '#core/operations/refusal.js';
import { purgeKeys, quoteCommands } from '#core/operations/remedy.js';
import type { Step } from '#core/operations/step.js';
import { listHostsOfSelectedSteps } from '#core/operations/step-properties.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { hasAgentToken } from '#core/state/purge-keys.js';

export function deletedKeysNotes(steps: readonly Step[]): readonly Note[] {
  return noteOn(
    listHostsOfSelectedSteps(steps, ['purge-keys']),
    (names) =>
      `The CA keys, the datastore and the snapshots on ${names} are deleted, because agents have their own token.`,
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
  const exception = mayDelete ? ' If agents have their own token, the apply deletes them and the datastore.' : '';
  return [
    ...noteOn(listHosts('agent'), (names, purge) => `The CA keys stay on ${names} until you run ${purge}.${exception}`),
    ...noteOn(
      listHosts('nobody'),
      (names, purge) => `The CA keys and a copy of the cluster's Secrets stay on ${names} until you run ${purge}.`,
    ),
  ];
}

function noteOn(hosts: readonly string[], describe: (names: string, purge: string) => string): readonly Note[] {
  const [first] = hosts;
  if (first === undefined) return [];
  const purge = quoteCommands(purgeKeys(hosts.length === 1 ? first : 'HOST'));
  return [{ code: 'leftover-keys', message: describe(hosts.join(', '), purge), hosts }];
}
