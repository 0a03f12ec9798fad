import { parseJoinUrl } from '../../fleet/join-url.js';
import {
  addAgentBeforeApply,
  addAgents,
  addAgentThrough,
  holdPlaybook,
  reinstallServer,
} from '../../fleet/tools/advice.js';
import { toolOf } from '../../fleet/tools/tools.js';
import { type Advice, APPLY, advise, rejoin, STATUS } from '../../operations/remedy.js';
import { optionNamed } from '../../options.js';
import type { Facts } from '../../state/facts.js';
import type { HostFacts } from '../../state/host-facts.js';
import { isDriftCheck } from '../../state/run.js';
import type { HostDetector } from '../finding.js';

export const notInstalled: HostDetector = (facts, host) =>
  host.current === null || host.isProvisioned
    ? null
    : { cause: `k3s is not installed on ${host.name}.`, fix: adviseInstallation(facts, host) };

/** Every host was reached, and none has k3s. */
export function isUninstalled({ hosts }: Facts): boolean {
  return hosts.every((host) => host.current !== null && !host.isProvisioned);
}

function adviseInstallation(facts: Facts, host: HostFacts): Advice {
  const install = { kind: 'install', host: host.name } as const;
  if (isUninstalled(facts)) return advise('Bootstrap the cluster with your provisioning tool.', install);
  if (host.desiredRole === 'server') return adviseBareServer(facts, host);
  const run = agentInstallation(facts, host);
  return run === null
    ? advise(`${holdPlaybook(host.host)} Repair the servers, then run:`, STATUS)
    : advise(`Install it, or remove the host from the inventory. ${run}`, install);
}

/** Provisioning tools point an agent at the first server, whatever runs there. Null if the servers have to come first. */
function agentInstallation(facts: Facts, host: HostFacts): string | null {
  const { members, joinUrls } = facts;
  const { cluster } = facts.state.desired;
  const [live] = members.apiServers;
  if (live === undefined) return null;
  const needed = toolOf(host.host).addsWithFullRun ? cluster.servers : [cluster.bootstrap ?? live.name];
  const down = needed.filter((name) => !members.apiServers.some((server) => server.name === name));
  const declared = host.host.joinUrlFile ?? '';
  const isJoinable = !joinUrls.isDead(declared) && joinUrls.targetOf(declared)?.answersSsh !== false;
  if (down.length === 0 && isJoinable) return addAgents([host.host]);
  // A first server that is up can be repaired, and may be serving a second cluster.
  const isRepairable = down.some((name) => name === cluster.bootstrap && facts.host(name)?.answersSsh);
  const url = joinUrls.desiredFor(host);
  const address = parseJoinUrl(url)?.host;
  if (isRepairable || address === undefined || joinUrls.isDead(url) || members.recoveries.pending.length > 0)
    return null;
  const hasDeclaredBootstrap = cluster.hosts.some(({ declaredBootstrap }) => declaredBootstrap === true);
  return addAgentThrough(host.host, { url, address, server: live.name, hasDeclaredBootstrap });
}

/** systemd applies a drop-in to a unit that is installed later. A host without a Compose project has an obstacle. */
export function canFenceBeforeInstallation({ state }: Facts, { current }: HostFacts): boolean {
  return current?.obstacle === null && !state.intent.skipGuards;
}

/** A provisioning tool starts k3s as it installs it, so the installation is advised only once the fence is observed. */
function adviseBareServer(facts: Facts, host: HostFacts): Advice {
  const { name, current } = host;
  const risk = host.host.bootstrap
    ? 'would bootstrap a second cluster'
    : 'could start a second cluster or join etcd unchecked';
  const warning = `Do not run your playbook yet: it ${risk} there.`;
  if (facts.members.identity === null) return advise(`${warning} Restore the cluster's API first.`);
  const join = host.isMember ? rejoin(name) : APPLY;
  // A plan only predicts its steps, and no run follows that of a drift check.
  const isNew = host.did('write-role') || host.did('install-guards');
  const isFenced = host.hasFenceFile && current?.hasGuards === true && current.obstacle === null;
  if (isFenced && !(isNew && isDriftCheck(facts.state.intent))) {
    const lead = isNew
      ? 'This run fences it against starting a second cluster; a dry run does not. Once it is fenced,'
      : 'It is fenced, so';
    const text = `${lead} install k3s. ${reinstallServer(host.host)} k3s will not start, so the tool may fail while it waits for it. Then run:`;
    return advise(text, { kind: 'install', host: name }, join);
  }
  if (canFenceBeforeInstallation(facts, host))
    return advise(`${warning} To fence the host and get the next step, run:`, APPLY);
  const obstacle = current?.obstacle ?? `The ${optionNamed('install-guards')} is never.`;
  const text = `${warning} The host cannot be fenced. ${obstacle} Swap ${name} with an agent in the inventory, or reduce the servers to an odd number without it, and list a surviving server first. ${addAgentBeforeApply(host.host)} You can promote ${name} again after you run:`;
  return advise(text, { kind: 'declare', host: name, role: 'agent' }, { kind: 'install', host: name }, APPLY);
}
