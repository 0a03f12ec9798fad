import { joinVariablesOf } from '../fleet/variables.js';
import type { Step } from '../operations/step.js';
import { failed, OK, type StepResult } from '../operations/step-result.js';
import { type CheckResult, resultsOf } from '../preflight/check.js';
import type { Scope } from '../preflight/scope.js';
import type { Facts } from '../state/facts.js';
import type { HostFacts } from '../state/host-facts.js';
import { valueOr } from '../state/observation.js';
import { waitFor } from '../wait.js';
import { probeUrl } from './endpoints.js';
import { type Clients, hostLimit } from './observe.js';

// A wrong join URL shows only at the node's next start, so each new one is reached before it is written.

const NEW_URL_PROBES = { attempts: 4, pauseSeconds: 5 };

interface NewUrl {
  readonly host: HostFacts;
  readonly url: string;
}

/** The preflight check. The URL of a server that this plan starts can be checked only by `reachBeforeWriting`. */
export async function checkNewJoinUrls(
  { facts, steps, servers }: Scope,
  clients: Clients,
): Promise<readonly CheckResult[]> {
  if (clients.hosts.reach === undefined) return [];
  const written = steps.flatMap((step) => newUrlOf(facts, step) ?? []);
  const testable = [...new Map(written.map((each) => [`${each.host.name} ${each.url}`, each])).values()].filter(
    ({ url }) => {
      const target = facts.joinUrls.targetOf(url);
      return target?.desiredRole !== 'server' || servers.includes(target);
    },
  );
  return (await hostLimit(clients).map(testable, (each) => check(facts, each, clients))).filter(
    (each) => each !== null,
  );
}

/** A recovery and a rollback are exempt: they restore what the URL leads to. */
export async function reachBeforeWriting(facts: Facts, step: Step, clients: Clients): Promise<StepResult> {
  const { recovery, rollsBack, ignorePreflight } = facts.state.intent;
  const written = newUrlOf(facts, step);
  if (written === null || clients.hosts.reach === undefined) return OK;
  if (recovery !== undefined || rollsBack !== undefined || ignorePreflight?.includes('ports')) return OK;
  const problem = await waitFor(() => check(facts, written, clients), {
    ...NEW_URL_PROBES,
    sleep: clients.sleep,
    until: (found) => found === null,
  });
  return problem === null ? OK : failed(`${problem.evidence} It was not written. ${problem.fix}`);
}

function newUrlOf(facts: Facts, step: Step): NewUrl | null {
  const url = step.action === 'write-join-url' ? step.url : step.action === 'prepare-service' ? step.joinUrl : '';
  const host = facts.host(step.host);
  return host === undefined || url === '' || url === host.current?.joinUrl ? null : { host, url };
}

/** Null if the URL answers. */
async function check(facts: Facts, { host, url }: NewUrl, { hosts }: Clients): Promise<CheckResult | null> {
  const { answers } = await probeUrl(facts, [host], url, hosts);
  if (valueOr(answers, false)) return null;
  const isDerived = facts.joinUrls.targetOf(url) !== undefined;
  const variable =
    host.host.joinAddressVariable ??
    (isDerived ? "that server's github_runner_cluster_node_address" : joinVariablesOf(host.host).address);
  return resultsOf('ports')(
    answers.kind === 'known' ? 'failure' : 'unknown',
    [host.name],
    `The new join URL of ${host.name}, ${url}, ${answers.kind === 'known' ? 'does not answer' : `could not be tested: ${answers.why}`}.`,
    `Make it reachable from ${host.name}, or set ${variable} to an address that is.`,
  );
}
