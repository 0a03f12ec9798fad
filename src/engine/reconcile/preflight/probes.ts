// Gathers the evidence for the preflight checks from the hosts. `scope` is the plan that is being checked.

import { retryForAMinute, waitFor } from '#adapters/os/wait.js';
import type { Step } from '#core/operations/step.js';
import type { ConfigEvidence } from '#core/preflight/hosts.js';
import type { Route } from '#core/preflight/ports.js';
import { canProbe, type Scope } from '#core/preflight/scope.js';
import type { Start } from '#core/preflight/starts.js';
import { listHostsLosingCgroupV1 } from '#core/preflight/upgrade/known-issues.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { valueOr } from '#core/state/observed/known.js';
import type { HostProbes } from '#core/state/observed/preflight-evidence.js';
import { type Clients, hostLimit } from '../clients.js';

type StartStep = Step & { readonly action: 'prepare-service' | 'restart-service' | 'run-command' };

/** Docker has no exit status for a registry that is briefly down, and does not retry the request for a manifest. */
const REGISTRY_OUTAGE = /\b50[0234] [A-Z]|(?:i\/o|handshake) timeout|Client\.Timeout|connection reset/;

/** Probes the servers and the hosts that the plan affects. Each also tests those of `routes` that begin at it. */
export async function probeHosts(scope: Scope, routes: readonly Route[], clients: Clients): Promise<HostProbes> {
  const writtenTo = scope.facts.hosts.filter((host) => scope.has(host, 'prepare-service', 'snapshot'));
  const hosts = new Set([...scope.servers, ...scope.joining, ...writtenTo, ...listHostsLosingCgroupV1(scope)]);
  const probes = await hostLimit(clients).map([...hosts].filter(canProbe), async (host) => {
    const { name, isHealthyVoter, node } = host;
    const endpoints = routes.filter(({ from }) => from === name).map(({ endpoint }) => endpoint);
    // A server that stays is compared by the version that its Node reports.
    const skipsVersion = isHealthyVoter && Boolean(node?.version) && !scope.joining.includes(host);
    const request = { endpoints, etcd: isHealthyVoter, skipsVersion, clock: clients.clock };
    return [name, await clients.hosts.probe(host.host, request)] as const;
  });
  return new Map(probes);
}

/** Checks the configuration that the plan would write on each host that it prepares for a role. */
export async function readConfigs(scope: Scope, clients: Clients): Promise<ConfigEvidence> {
  const configs = await hostLimit(clients).map(scope.changing, async (host) => {
    const step = scope.stepsOf(host).find((each) => each.action === 'prepare-service');
    if (step === undefined) return [];
    return [[host.name, await clients.hosts.checkConfig(host.host, step, scope.findTemplateHost(step))] as const];
  });
  return new Map(configs.flat());
}

/**
 * Finds the image or binary, and the token, with which the plan would start k3s on each host. `builds` allows building
 * or pulling that image, and staging that binary.
 */
export async function inspectStarts(
  scope: Scope,
  clients: Clients,
  { builds }: { readonly builds: boolean },
): Promise<readonly Start[]> {
  const serverVersions = scope.servers.flatMap(({ node }) => node?.version ?? []);
  const progress = (text: string): void => clients.onWait?.(text);
  const startsByHost = await hostLimit(clients).map(scope.changing, async (host) => {
    const starts: Start[] = [];
    for (const step of listStartSteps(scope, host)) {
      const template = step.action === 'prepare-service' ? scope.findTemplateHost(step) : null;
      // Only the restart of an upgrade has a version. Any other start has to suit the servers.
      const version = step.action === 'restart-service' ? step.version : undefined;
      const versions = version === undefined ? serverVersions : [version];
      const request = { step, versions, builds, progress };
      const evidence = await waitFor(() => clients.hosts.inspectStart(host.host, request, template), {
        ...retryForAMinute(clients),
        until: (found) => !REGISTRY_OUTAGE.test(valueOr(found, null)?.image?.error ?? ''),
      });
      const restartsUnit = host.runsUnderSystemd && step.action !== 'prepare-service';
      starts.push({ host, role: step.role, version, restartsUnit, evidence });
    }
    return starts;
  });
  return startsByHost.flat();
}

/** For each role, the host's first start that can be inspected beforehand. */
function listStartSteps(scope: Scope, host: HostFacts): readonly StartStep[] {
  const steps = scope.stepsOf(host).filter((step): step is StartStep => {
    // An upgrade's command brings its own release, and a reboot starts a container with the image that it had.
    if (step.action === 'run-command') return host.runsUnderSystemd && step.version === undefined;
    return step.action === 'prepare-service' || step.action === 'restart-service';
  });
  return steps.filter((step) => step === steps.find(({ role }) => role === step.role));
}
