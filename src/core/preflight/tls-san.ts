import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { PREFIX } from '#core/fleet/variables.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { Known } from '#core/state/observed/known.js';
import { type CheckResult, createResultBuilder } from './check.js';
import type { Scope } from './scope.js';

// The check `tls-san`. A server exits if the certificate lacks the name in its join URL, and it finds that out only
// after its drain, or after the removal of its old member. The planner avoids such a name unless the inventory declares
// it, so a failure points to the inventory.

const result = createResultBuilder('tls-san');

/** A server that is to join etcd, and the URL that it will use. */
export interface Join {
  readonly host: HostFacts;
  readonly url: string;
}

/** The plan's joins, except those through a server that it has yet to start. That server brings its own names. */
export function listTestableJoins(scope: Scope): readonly Join[] {
  const { joinUrls } = scope.facts;
  return scope.joining.flatMap((host) => {
    const prepare = scope.stepsOf(host).find((step) => step.action === 'prepare-service');
    const url = prepare?.joinUrl ?? joinUrls.desiredFor(host);
    const target = joinUrls.targetOf(url);
    const isTargetUp = target === undefined || scope.servers.includes(target);
    return url !== '' && isTargetUp ? { host, url } : [];
  });
}

export function checkTlsSan(facts: Facts, { host, url }: Join, isValid: Known<boolean>): CheckResult {
  const name = parseJoinUrl(url)?.host;
  if (isValid.kind === 'unknown') {
    const evidence = `Whether the servers' certificate has ${name} could not be tested: ${isValid.why}.`;
    const fix = 'Check that "kubectl get nodes" works on a server.';
    return { ...result('unknown', [host.name], evidence, fix), apiError: isValid.why };
  }
  if (isValid.value) return result('pass', [host.name], `The servers' certificate has ${name}.`);
  const evidence = `${host.name} cannot join through ${url}, because the servers' certificate does not have the name ${name}.`;
  return result('failure', [host.name], evidence, adviseOtherAddress(facts, { host, url }));
}

/** A new `tls-san` takes effect only when a server restarts, which a cluster with a member down cannot afford. */
function adviseOtherAddress({ hosts, joinUrls }: Facts, { host, url }: Join): string {
  const staysUp = (server: HostFacts): boolean => server !== host && server.isApiReady && !server.needsMemberRemoval;
  const server = [joinUrls.targetOf(url) ?? [], hosts].flat().find(staysUp);
  const direct = server && joinUrls.atNodeAddress(server);
  if (server === undefined || direct === undefined) return 'Add the name to tls-san on a server, and restart it.';
  // A `server_url` would keep the host from being the bootstrap server.
  if (host.host.bootstrap && host.host.serverUrl === null)
    return `Set ${PREFIX}node_address of ${server.name} to ${parseJoinUrl(direct)?.host}.`;
  return `Set ${PREFIX}server_url of ${host.name} to ${direct} until it has joined.`;
}
