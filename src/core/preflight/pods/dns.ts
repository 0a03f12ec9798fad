import { quoteCommands, STATUS } from '#core/operations/remedy.js';
import { valueOr } from '#core/state/observed/known.js';
import { isDnsPod, readyDnsPods, scaleDnsArguments } from '#core/state/pods/dns.js';
import { keyOf } from '#core/state/pods/workloads.js';
import { capitalize } from '#core/text/sentences.js';
import type { Disruption } from './disruption.js';
import { type NodeResult, warnIfAny } from './results.js';

// k3s runs a single CoreDNS pod by default. A drain normally starts its replacement first, so that DNS stays available.
// These checks warn where that cannot work.

const ADD_REPLICA = `Run a second DNS pod first: "kubectl ${scaleDnsArguments(2).join(' ')}".`;
const EFFECT = 'jobs on other nodes cannot resolve names';

/** `isFirstUpgraded` is true for the first server of an upgrade, which applies the new release's CoreDNS manifest. */
export function checkDns(disruption: Disruption, isFirstUpgraded: boolean): readonly NodeResult[] {
  const { workloads, node, clusterPods, otherNodes, fates, pods } = disruption;
  if (otherNodes.nodes.length === 0) return [];

  const ready = readyDnsPods(clusterPods, valueOr(workloads.nodes, []));
  const [kept] = ready.every((pod) => fates.get(pod)?.kind === 'stays') ? ready : [];
  if (kept !== undefined && pods !== 'keep-running') {
    const summary = `Cluster DNS stays on ${node}, so ${EFFECT} while that node is down`;
    if (otherNodes.admits(kept)) return warnIfAny(summary, [keyOf(kept)], ADD_REPLICA);
    const pod = `${keyOf(kept)} (${otherNodes.explain(kept)})`;
    return warnIfAny(summary, [pod], 'Let another node run the DNS pod, or choose a time without jobs.');
  }

  const dnsPods = clusterPods.filter(isDnsPod);
  if (!isFirstUpgraded || dnsPods.length !== 1) return [];
  const summary = `If the new release changes CoreDNS, ${EFFECT} while k3s replaces the only DNS pod`;
  return warnIfAny(summary, dnsPods.map(keyOf), ADD_REPLICA);
}

/** If DNS is down already, the planned restart may be what repairs it, so this only warns. */
export function checkDnsIsUp({ workloads }: Disruption): readonly NodeResult[] {
  const { pods, nodes } = workloads;
  if (pods.kind === 'unknown' || nodes.kind === 'unknown') return [];
  if (readyDnsPods(pods.value, nodes.value).length > 0) return [];
  const evidence = 'Cluster DNS is down already, so no job can resolve a name.';
  return [{ status: 'warning', evidence, fix: `${capitalize(quoteCommands(STATUS))} shows why.` }];
}
