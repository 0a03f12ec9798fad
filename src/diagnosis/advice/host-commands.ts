import { dockerCommand, type Role } from '../../fleet/fleet.js';
import type { Advice } from '../../operations/remedy.js';
import { APPLY, advise, type HostCommand, type RemedyAction, shellWords } from '../../operations/remedy.js';
import type { HostFacts } from '../../state/host-facts.js';

// The commands that a remedy has the operator run on a host, for either runtime.

function onService(
  kind: HostCommand['kind'],
  host: HostFacts,
  role: Role,
  words: (service: string) => { readonly unit: readonly string[]; readonly container: readonly string[] },
): HostCommand {
  const { unit, container } = words(host.service(role)?.name ?? '');
  const command = shellWords(host.runsUnderSystemd ? unit : [...dockerCommand(host.host), ...container]);
  return { kind, host: host.name, role, command };
}

/** A service that is fenced or has no container needs an apply. */
export function startService(host: HostFacts, role: Role): RemedyAction {
  const service = host.service(role);
  if (!service?.name || service.state === 'absent' || (host.current?.roleFile ?? role) !== role) return APPLY;
  return onService('start', host, role, (name) => ({
    // Without quorum, a server's unit does not finish starting until the others have started.
    unit: ['systemctl', 'start', '--no-block', name],
    container: [service.state === 'held' ? 'restart' : 'start', name],
  }));
}

export function stopServer(host: HostFacts): HostCommand {
  return stopService(host, 'server');
}

export function stopService(host: HostFacts, role: Role): HostCommand {
  return onService('stop', host, role, (name) => ({
    unit: ['systemctl', 'stop', name],
    container: ['stop', name],
  }));
}

export function restartService(host: HostFacts, role: Role): HostCommand {
  return onService('restart', host, role, (name) => ({
    unit: ['systemctl', 'restart', name],
    container: ['restart', name],
  }));
}

/** Servers with expired certificates reject each other, so a unit finishes starting only once a majority has restarted. */
export function restartWithoutWaiting(host: HostFacts, role: Role): HostCommand {
  return onService('restart', host, role, (name) => ({
    unit: ['systemctl', 'restart', '--no-block', name],
    container: ['restart', name],
  }));
}

/** With `restartsAgent`, the agent then registers under that name. */
export function setHostname(host: HostFacts, hostname: string, restartsAgent: boolean): HostCommand {
  const rename = shellWords(['hostnamectl', 'set-hostname', hostname]);
  const command = restartsAgent ? `${rename} && ${restartWithoutWaiting(host, 'agent').command}` : rename;
  return { kind: 'set-hostname', host: host.name, role: host.runningRole ?? host.host.role, command };
}

/** Null without a Compose service, and for a stopped server, which could bootstrap a second cluster when it starts. */
export function recreateContainer({ name, host, current, runningRole }: HostFacts): HostCommand | null {
  const role = runningRole ?? host.role;
  const command = role === 'server' && runningRole === null ? undefined : current?.recreateCommands?.[role];
  return command === undefined ? null : { kind: 'restart', host: name, role, command };
}

export function readLog(host: HostFacts): HostCommand {
  return onService('read-log', host, host.runningRole ?? host.host.role, (name) => ({
    unit: ['journalctl', '--lines=50', `--unit=${name}`],
    container: ['logs', '--tail=50', name],
  }));
}

/** The fix of last resort, for a condition whose reason was not observed. */
export function adviseLog(host: HostFacts): Advice {
  return advise(`Fix the error in the log of ${host.name}:`, readLog(host));
}

/**
 * Null unless the host's Compose project was taken down. A server without a current datastore could start a second
 * cluster, so it only gets a container, with which fleet-role can inspect and fence it.
 */
export function startProject(host: HostFacts): RemedyAction | null {
  const project = host.current?.takenDown;
  if (project === undefined) return null;
  const { role, start, create } = project;
  // Without a role file, the inventory selects the service. If it was edited early, an agent would replace a server.
  const mayServe = (host.hasEtcdDatastore || host.isOnSqlite) && !host.cannotBeMember;
  if (role === 'agent' && host.current?.roleFile === null && mayServe && host.desiredRole === 'agent')
    return { kind: 'declare', host: host.name, role: 'server' };
  const isSafe = role === 'agent' || host.hasRecordedDatastore;
  const starts = isSafe && host.desiredRole !== 'nobody';
  return { kind: starts ? 'start' : 'create-container', host: host.name, role, command: starts ? start : create };
}

/** The command does not take the port from the server's configuration. */
export function saveSnapshot(host: HostFacts, declaredPort = 6443): HostCommand {
  const port = host.current?.apiPort ?? declaredPort;
  const save = ['etcd-snapshot', 'save', ...(port === 6443 ? [] : [`--etcd-server=https://127.0.0.1:${port}`])];
  return onService('save-snapshot', host, 'server', (name) => ({
    unit: [host.service('server')?.program ?? 'k3s', ...save, `--data-dir=${host.current?.dataDir}`],
    container: ['exec', name, 'k3s', ...save],
  }));
}

/** The operator may have no kubeconfig, or that of another cluster. */
export function kubectlOn(kind: HostCommand['kind'], server: HostFacts, args: readonly string[]): HostCommand {
  return onService(kind, server, 'server', (name) => ({
    unit: [server.service('server')?.program ?? 'k3s', 'kubectl', ...args],
    container: ['exec', name, 'kubectl', ...args],
  }));
}

/**
 * k3s removes the member that a deleted Node names, unless the Node has lost its etcd label. This is one command, so that
 * nothing is deleted if the label could not be removed.
 */
export function deleteNode(server: HostFacts, node: string, hasEtcdLabel: boolean): HostCommand {
  const kubectl = (...args: readonly string[]): HostCommand => kubectlOn('delete-node', server, args);
  const deletion = kubectl('delete', 'node', node);
  const unlabel = kubectl('label', 'node', node, 'node-role.kubernetes.io/etcd-');
  return hasEtcdLabel ? { ...deletion, command: `${unlabel.command} && ${deletion.command}` } : deletion;
}

export function createDirectory(host: HostFacts, path: string): HostCommand {
  const unit = ['mkdir', '-p', '-m', '700', path];
  return onService('create-directory', host, 'server', (name) => ({ unit, container: ['exec', name, ...unit] }));
}

/** Removes the files by which the guards hold k3s. Their scripts stay, and let k3s start as it would without them. */
export function releaseGuards(host: HostFacts): HostCommand {
  const { current, runsUnderSystemd } = host;
  const files = [
    ...(current?.keepsRoleFile ? [] : ['role']),
    ...(runsUnderSystemd ? ['join.env', 'agent-backup.json'] : ['join-url']),
    'applied-role',
    'cluster',
    'recovering',
    'recovered',
  ];
  return removeFiles('remove-guards', host, files);
}

export function removeIdentity(host: HostFacts): HostCommand {
  return removeFiles('remove-files', host, ['cluster', 'recovered']);
}

export function removeRecoveryFiles(host: HostFacts): HostCommand {
  const { marker, record } = host.recovery;
  return removeFiles('remove-files', host, [...(marker ? ['recovering'] : []), ...(record ? ['recovered'] : [])]);
}

function removeFiles(
  kind: HostCommand['kind'],
  { host, runsUnderSystemd }: HostFacts,
  files: readonly string[],
): HostCommand {
  const directory = runsUnderSystemd ? '/etc/github-runner' : `${host.directory}/fleet-role.d`;
  const command = `cd ${shellWords([directory]).replace(/^\\~/, '~')} && rm -f ${shellWords(files)}`;
  return { kind, host: host.name, role: host.role, command };
}
