// Finds and removes the server settings and units on a host that is an agent. A playbook leaves those if it runs after
// the inventory has promoted the host, but before fleet-role has. The agent could then fail at its next start.

import type { FlagChange } from '#core/fleet/node-flags.js';
import { deletionsFor, filesOf, valueOfFlag } from '../config/service-settings.js';
import { ensureFiles } from '../files.js';
import { type Machine, persistentUnits, systemctl, type Unit } from '../machine.js';
import { withoutServerFlags } from './derive-config.js';
import { withRoleFlags } from './flags.js';
import { planPreparation } from './plan-preparation.js';

/** The flags that only `k3s server` has (pkg/cli/cmds/server.go). An unknown flag may be a newer agent's. */
const SERVER_FLAG = new RegExp(
  [
    '^(?:cluster|etcd|datastore|service|servicelb|advertise|supervisor|apiserver|helm|kine|egress)-',
    '^(?:tls-san|write-kubeconfig|agent-token|secrets-encryption)',
    '^kube-(?:apiserver|controller|scheduler|cloud)',
    '^flannel-(?:backend|ipv6-masq|external-ip)$',
    '^disable(?:-(?:scheduler|(?:cloud|helm)-controller|kube-proxy|network-policy|apiserver|controller-manager|etcd|agent))?$',
    '^(?:https-listen-port|default-local-storage-path|embedded-registry|system-default-registry)$',
  ].join('|'),
);

/** Describes each server setting or unit, such as "cluster-init in PATH". Empty on a host that runs a server. */
export function serverLeftovers(machine: Machine): readonly string[] {
  const units = persistentUnits(machine);
  if (machine.units.some(({ runs }) => runs === 'server')) return [];
  const agent = units.find(({ role }) => role === 'agent');
  // Some tools use one unit for both roles.
  if (agent === undefined)
    return units.flatMap(({ runs, unit }) => (runs === 'agent' ? `the server command in ${unit}` : []));
  return [
    ...describeServerSettings(agent),
    ...findEnabledServerUnits(machine).map(({ unit }) => `the enabled unit ${unit}`),
  ];
}

function describeServerSettings({ files }: Unit): readonly string[] {
  return files.flatMap(({ kind, path, settings }) => {
    const flags = new Set(settings.map(({ flag }) => flag).filter((flag) => SERVER_FLAG.test(flag)));
    return kind === 'config' && flags.size > 0 ? `${[...flags].join(', ')} in ${path}` : [];
  });
}

/** Finds none where a server unit is intended: the collection installs both units, and an eligible host needs both. */
function findEnabledServerUnits(machine: Machine): readonly Unit[] {
  if (machine.hasCollectionGuards || machine.host.eligible === true) return [];
  return persistentUnits(machine).filter(
    ({ role, properties }) => role === 'server' && properties.get('UnitFileState') === 'enabled',
  );
}

/** Removes the `serverLeftovers` without a restart. `peer` is needed only if the agent's unit was overwritten. */
export async function cleanAgent(machine: Machine, peer: Machine | null, flags?: FlagChange): Promise<void> {
  if (serverLeftovers(machine).length === 0) return;
  const agent = persistentUnits(machine).find(({ role }) => role === 'agent');
  if (agent === undefined) {
    const [joinUrl = ''] = [...machine.units, ...(peer?.units ?? [])].flatMap(
      (unit) => valueOfFlag(unit, 'server') ?? [],
    );
    const step = { action: 'prepare-service', role: 'agent', like: null, joinUrl, tlsSans: [] } as const;
    const prepared = await planPreparation(machine, flags ? { ...step, flags } : step, peer, false);
    return ensureFiles(prepared.machine, prepared.files);
  }
  const kept = filesOf(
    describeServerSettings(agent).length > 0 ? withRoleFlags(withoutServerFlags(agent), flags) : agent,
  );
  const serverUnits = findEnabledServerUnits(machine);
  const obsolete = serverUnits
    .flatMap(deletionsFor)
    .filter(({ path }) => !path.startsWith('/usr/') && !kept.some((file) => file.path === path));
  for (const { unit } of serverUnits) await systemctl(machine, 'disable --now', unit);
  await ensureFiles(machine, [...kept, ...obsolete]);
}
