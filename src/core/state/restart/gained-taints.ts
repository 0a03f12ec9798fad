// A node that is Ready and uncordoned after its restart may still take no pods, because another program has tainted it.
//
// For example, the collection's role controller counts each restart of a server's container as a fault. After the second
// within six hours, it keeps new pods off that server.

import { VOTE_ONLY } from '#core/fleet/tools/collection.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { listTaints } from '../observed/cluster.js';
import { includesTaint, parseTaint } from '../role-change/taints.js';
import { stateBeforeRestart } from './maintenance-progress.js';

/** Kubernetes removes these a moment after the Node is Ready and uncordoned. */
const LAGGING = ['unschedulable', 'not-ready', 'unreachable'].map((name) => `node.kubernetes.io/${name}`);

/** The host's taints before its restart, if that has begun. Otherwise they are the present ones. */
export function listTaintsBefore(facts: Facts, host: HostFacts): readonly string[] {
  return stateBeforeRestart(facts, host).taints ?? listTaints(host.node);
}

/** Whether the taint keeps pods off a node that is Ready and uncordoned. */
export function keepsPodsOff(taint: string): boolean {
  const { key, effect } = parseTaint(taint);
  return effect !== 'PreferNoSchedule' && !LAGGING.includes(key);
}

/** `VOTE_ONLY` always counts as new, because each restart prolongs it. */
export function listGainedTaints(before: readonly string[], taints: readonly string[]): readonly string[] {
  return taints.filter((taint) => keepsPodsOff(taint) && (taint === VOTE_ONLY || !includesTaint(before, taint)));
}
