// A wrong join URL shows only at the node's next start, so each new one is tested from its host twice: by the preflight
// checks, and again right before it is written.

import { waitFor } from '#adapters/os/wait.js';
import { joinVariablesOf } from '#core/fleet/variables.js';
import type { Step } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type CheckResult, createResultBuilder } from '#core/preflight/check.js';
import type { Scope } from '#core/preflight/scope.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import { type Clients, hostLimit } from '../clients.js';
import { probeUrl } from './endpoints.js';

const NEW_URL_PROBES = { attempts: 4, pauseSeconds: 5 };

interface NewUrl {
  readonly host: HostFacts;
  readonly url: string;
}

/** The preflight check. */
export async function checkNewJoinUrls(
  { facts, steps, servers }: Scope,
  clients: Clients,
): Promise<readonly CheckResult[]> {
  if (clients.hosts.reach === undefined) return [];
  const written = steps.flatMap((step) => findNewUrl(facts, step) ?? []);
  const distinct = new Map(written.map((each) => [`${each.host.name} ${each.url}`, each]));
  // The URL of a server that this plan has yet to start can be checked only by `reachBeforeWriting`.
  const testable = [...distinct.values()].filter(({ url }) => {
    const target = facts.joinUrls.targetOf(url);
    return target?.desiredRole !== 'server' || servers.includes(target);
  });
  const problems = await hostLimit(clients).map(testable, (each) => findProblem(facts, each, clients));
  return problems.filter((problem) => problem !== null);
}

/** Fails if the step would write a new join URL that does not answer. */
export async function reachBeforeWriting(facts: Facts, step: Step, clients: Clients): Promise<StepResult> {
  const { recovery, rollsBack, ignorePreflight } = facts.state.intent;
  const written = findNewUrl(facts, step);
  if (written === null || clients.hosts.reach === undefined) return OK;
  // A recovery and a rollback are exempt, because they restore what the URL leads to.
  if (recovery !== undefined || rollsBack !== undefined || ignorePreflight?.includes('ports')) return OK;
  const problem = await waitFor(() => findProblem(facts, written, clients), {
    ...NEW_URL_PROBES,
    sleep: clients.sleep,
    until: (found) => found === null,
  });
  return problem === null ? OK : failed(`${problem.evidence} The URL was not written. ${problem.fix}`);
}

/** Null unless the step gives its host another join URL. */
function findNewUrl(facts: Facts, step: Step): NewUrl | null {
  let url = '';
  if (step.action === 'write-join-url') url = step.url;
  if (step.action === 'prepare-service') url = step.joinUrl;
  const host = facts.host(step.host);
  if (host === undefined || url === '' || url === host.current?.joinUrl) return null;
  return { host, url };
}

/** Null if the URL answers. */
async function findProblem(facts: Facts, { host, url }: NewUrl, { hosts }: Clients): Promise<CheckResult | null> {
  const { answers } = await probeUrl(facts, [host], url, hosts);
  if (valueOr(answers, false)) return null;
  const outcome = answers.kind === 'known' ? 'does not answer' : `could not be tested: ${answers.why}`;
  return createResultBuilder('ports')(
    answers.kind === 'known' ? 'failure' : 'unknown',
    [host.name],
    `The new join URL of ${host.name}, ${url}, ${outcome}.`,
    `Make it reachable from ${host.name}, or set ${describeAddressVariable(facts, { host, url })} to a reachable address.`,
  );
}

function describeAddressVariable(facts: Facts, { host: { host }, url }: NewUrl): string {
  const namesServer = facts.joinUrls.targetOf(url) !== undefined;
  const fallback = namesServer ? "that server's github_runner_cluster_node_address" : joinVariablesOf(host).address;
  return host.joinAddressVariable ?? fallback;
}
