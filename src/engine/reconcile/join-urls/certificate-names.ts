// Asks a server whether its certificate has the name in a join URL, which a joining server verifies. The observation
// asks so that the planner can avoid a wrong name. The check `tls-san` asks again for the URL that was chosen.

import type { ClusterApi } from '#adapters/kubernetes/cluster.js';
import type { Host } from '#core/fleet/fleet.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import type { Step } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import type { CheckResult } from '#core/preflight/check.js';
import type { Scope } from '#core/preflight/scope.js';
import { checkTlsSan, type Join, listTestableJoins } from '#core/preflight/tls-san.js';
import type { Facts } from '#core/state/facts.js';
import { type Known, unknown } from '#core/state/observed/known.js';
import type { Observation } from '#core/state/observed/observation.js';
import type { Clients } from '../clients.js';

/** A run keeps its answers, so that the URLs which it has chosen do not change when a new server adds a name. */
export async function observeCertificateNames(
  facts: Facts,
  cluster: ClusterApi,
): Promise<Observation['certificateNames']> {
  const names = new Map([...(facts.state.observed.certificateNames ?? [])].filter(([, has]) => has.kind === 'known'));
  if (!facts.members.isApiUp) return names;
  for (const url of facts.joinUrls.listUnverified()) {
    const name = nameIn(url);
    if (!names.has(name)) names.set(name, await verify(facts, url, cluster));
  }
  return names;
}

/** The preflight check. */
export function checkJoinNames(scope: Scope, { cluster }: Clients): Promise<readonly CheckResult[]> {
  const { facts } = scope;
  return Promise.all(
    listTestableJoins(scope).map(async (join) => checkTlsSan(facts, join, await verify(facts, join.url, cluster))),
  );
}

/**
 * Fails if the step configures a server that k3s would not let join. The preflight check cannot test the name of a
 * server that the run has yet to start, and does not block a repair.
 */
export async function verifyBeforeJoining(facts: Facts, step: Step, { cluster }: Clients): Promise<StepResult> {
  const host = facts.host(step.host);
  if (step.action !== 'prepare-service' || !host?.needsJoin || step.joinUrl === '') return OK;
  if (facts.state.intent.ignorePreflight?.includes('tls-san')) return OK;
  const join: Join = { host, url: step.joinUrl };
  const { status, evidence, fix } = checkTlsSan(facts, join, await verify(facts, join.url, cluster));
  return status === 'failure' ? failed(`${evidence} ${fix}`) : OK;
}

function nameIn(url: string): string {
  return parseJoinUrl(url)?.host ?? '';
}

/** The servers share their names, so any of them can answer for an endpoint. */
async function verify({ members, joinUrls }: Facts, url: string, cluster: ClusterApi): Promise<Known<boolean>> {
  const isTarget = ({ name }: Host): boolean => name === joinUrls.targetOf(url)?.name;
  const server = members.apiServers.find(isTarget) ?? members.apiServers[0];
  return server === undefined ? unknown('no server responds') : cluster.verifyCertificateName(server, nameIn(url));
}
