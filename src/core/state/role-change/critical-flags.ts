// Whether a server can join, as far as the flags that k3s compares are concerned (see core/fleet/critical-flags.ts).

import { type CriticalFlags, describeFlags, type JoinTarget, listDifferences } from '#core/fleet/critical-flags.js';
import type { Facts } from '../facts.js';
import type { HostFacts } from '../host-facts.js';
import { type ConfigProblem, configFailure } from './config-problem.js';

/**
 * The servers that may answer a join through this URL, except those whose flags are unknown. Behind a virtual address
 * or a load balancer, that is every running voter.
 */
export function listJoinTargets(facts: Facts, host: HostFacts, url: string): readonly JoinTarget[] {
  const named = facts.joinUrls.targetOf(url);
  const servers = named === undefined ? facts.hosts.filter((each) => each !== host && each.isHealthyVoter) : [named];
  return servers.flatMap((server) => {
    const flags = findRunningFlags(server);
    return flags === undefined ? [] : { name: server.name, flags };
  });
}

/** A server's files may have been edited since it started, so what its Node reports takes precedence. */
function findRunningFlags(server: HostFacts): CriticalFlags | undefined {
  const service = server.service('server');
  const reported = server.node?.criticalFlags;
  if (reported === undefined) return service?.criticalFlags;
  if (!service?.hasEstimatedFlags) return reported;
  // An entrypoint may set a flag only under a condition, or take it from a variable. If that has misled us about this
  // server, it would about the joining one too.
  const misread = listDifferences(reported, service.criticalFlags ?? {});
  return Object.fromEntries(Object.entries(reported).filter(([name]) => !misread.includes(name)));
}

export interface JoiningServer {
  readonly name: string;
  /** The flags that it will start with; undefined if they could not be read. */
  readonly flags: CriticalFlags | undefined;
  readonly runsUnderSystemd: boolean;
  /** The server whose configuration it copies, if it has none of its own. */
  readonly source?: string | undefined;
}

/** Reports the first target that would reject the server. */
export function checkCriticalFlags(joining: JoiningServer, targets: readonly JoinTarget[]): readonly ConfigProblem[] {
  const { name, flags = {}, source } = joining;
  const target = targets.find((each) => listDifferences(flags, each.flags).length > 0);
  if (target === undefined) return [];
  const names = listDifferences(flags, target.flags);
  const wanted = describeFlags(target.flags, names);
  const origin = source === undefined ? '' : `, as configured on ${source}`;
  const evidence = `k3s on ${name} would refuse to join ${target.name}: it would start ${describeFlags(flags, names)}${origin}, but ${target.name} runs ${wanted}.`;

  // No setting of the joining server suits targets that differ from each other.
  const doTargetsDiffer = targets.some((each) => listDifferences(each.flags, target.flags).length > 0);
  const place = joining.runsUnderSystemd ? 'k3s configuration' : 'Compose file or entrypoint';
  const fix =
    source === undefined && !doTargetsDiffer
      ? `Edit the ${place} on ${name} so that its server starts ${wanted}. Make the same change in your playbook, or its next run undoes it.`
      : `Make the servers agree in their ${place}, and in your playbook. Restart k3s on each running server whose flags change, one at a time.`;
  return [configFailure('critical-flag', evidence, fix)];
}
