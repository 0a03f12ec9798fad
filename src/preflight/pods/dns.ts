import { quoteCommands, STATUS } from '../../operations/remedy.js';
import { isDnsPod, readyDnsPods, scaleDnsArguments } from '../../state/dns.js';
import { keyOf } from '../../state/workloads.js';
import { type Finding, type Subject, warn } from './subject.js';

const SCALE = `Run a second DNS pod first: "kubectl ${scaleDnsArguments(2).join(' ')}".`;
const EFFECT = 'jobs on other nodes cannot resolve names';

/** Warns where no drain can keep cluster DNS available. `bringsRelease`: this server is the first to be upgraded. */
export function checkDns(subject: Subject, bringsRelease: boolean): readonly Finding[] {
  const { node, active, elsewhere, keptDns, podsSurvive } = subject;
  if (elsewhere.nodes.length === 0) return [];
  const [kept] = keptDns;
  if (kept !== undefined && !podsSurvive) {
    const fits = elsewhere.admits(kept);
    return warn(
      `Cluster DNS stays on ${node}, so ${EFFECT} while that node is down`,
      [fits ? keyOf(kept) : `${keyOf(kept)} (${elsewhere.explain(kept)})`],
      fits ? SCALE : 'Let another node run it, or choose a time without jobs.',
    );
  }
  const pods = active.filter(isDnsPod);
  return warn(
    `If the new release changes CoreDNS, ${EFFECT} while k3s replaces the only DNS pod`,
    bringsRelease && pods.length === 1 ? pods.map(keyOf) : [],
    SCALE,
  );
}

/** A restart may be the cure, so this does not block. */
export function checkDnsIsUp({ workloads: { pods, nodes } }: Subject): readonly Finding[] {
  if (pods.kind === 'unknown' || nodes.kind === 'unknown' || readyDnsPods(pods.value, nodes.value).length > 0)
    return [];
  const evidence = 'Cluster DNS is down already, so no job can resolve a name.';
  return [{ status: 'warning', evidence, fix: `${quoteCommands(STATUS)} shows why.` }];
}
