import { listNames, type Warning } from '../../problem.js';
import type { Edit } from './edit.js';

// What the next run of the exadev.github_runner playbook would do after an edit.

/** The playbook writes the TLS SANs and the join URL to `.env`, and Compose recreates a container when they change. */
export function recreatedContainers({ after, kept }: Edit): readonly Warning[] {
  const affected = kept
    .filter(({ old, host }) => host.runtime === 'compose' && old.role === host.role)
    .filter(
      ({ old, host }) =>
        old.joinUrl !== host.joinUrl || (host.role === 'server' && old.tlsSans.join() !== host.tlsSans.join()),
    )
    .map(({ host }) => host);
  if (after.controller !== true || affected[0] === undefined) return [];
  const hosts = affected.map(({ name }) => name);
  const message = `The next playbook run would recreate the k3s container on ${listNames(hosts)} without a drain, because the TLS SANs or the join URL change. After the apply and before that run, use "fleet-role apply --rollout" to drain and recreate one node at a time.`;
  return [{ code: 'playbook-recreates', message, ...affected[0].location, hosts }];
}

/** A host with either variable installs into the cluster, with the kubeconfig that only a server has. */
const INSTALLER_VARIABLES = ['github_runner_arc_orgs', 'github_runner_arc_heartbeat_gist_id'];

export function strandedArcVariables({ after, kept, removed, inventory, baseInventory }: Edit): readonly Warning[] {
  const valueIn = (source: Edit['inventory'], host: string, name: string): ReturnType<Edit['inventory']['resolve']> => {
    const variable = source.resolve(host, name);
    return variable?.kind === 'known' && String(variable.value ?? '') === '' ? null : variable;
  };
  const demoted = kept
    .filter(({ old, host }) => old.role === 'server' && host.role === 'agent')
    .map(({ host }) => host);
  const lost = INSTALLER_VARIABLES.filter((name) => !after.servers.some((server) => valueIn(inventory, server, name)));
  return [...demoted, ...removed.filter(({ role }) => role === 'server')].flatMap((host): readonly Warning[] => {
    const stays = demoted.includes(host);
    const variables = (stays ? INSTALLER_VARIABLES : lost).flatMap(
      (name) => valueIn(stays ? inventory : baseInventory, host.name, name) ?? [],
    );
    if (variables[0] === undefined) return [];
    const { file, line } = stays ? variables[0] : { file: null, line: null };
    const message = `${host.name} will no longer be a server, but it has ${variables.map(({ name }) => name).join(' and ')}. The playbook installs ARC from that host and needs a server's kubeconfig. Move its github_runner_arc_ variables to ${after.servers[0] ?? 'a server'} or another server.`;
    return [{ code: 'arc-host', message, file, line, hosts: [host.name] }];
  });
}
