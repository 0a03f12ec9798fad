import { dockerCommand, type Role } from '#core/fleet/fleet.js';
import { type Advice, advise } from '#core/operations/advice.js';
import { APPLY, type HostCommand, type RemedyAction, shellWords } from '#core/operations/remedy.js';
import type { HostFacts } from '#core/state/host-facts.js';
import { inRoleDirectory } from '#core/state/role-directory.js';
import { enterDirectory } from '#core/text/quoting.js';

// The commands that a remedy has the operator run on a host, for either runtime.

/**
 * `words` gets the name of the role's unit or container, and returns the command for each runtime: `unit` under
 * systemd, and `container` as the arguments of `docker`.
 */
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

/** Returns an apply instead if the service does not exist, or if the role file would keep it from starting. */
export function startService(host: HostFacts, role: Role): RemedyAction {
  const service = host.service(role);
  const isRoleAllowed = (host.current?.roleFile ?? role) === role;
  if (!service?.name || service.state === 'absent' || !isRoleAllowed) return APPLY;
  return onService('start', host, role, (name) => ({
    // Without quorum, a server's unit does not finish starting until the others have started.
    unit: ['systemctl', 'start', '--no-block', name],
    // A container that its guards hold is running already.
    container: [service.state === 'held' ? 'restart' : 'start', name],
  }));
}

export function stopServer(host: HostFacts): HostCommand {
  return stopService(host, 'server');
}

export function stopService(host: HostFacts, role: Role): HostCommand {
  return onService('stop', host, role, (name) => ({ unit: ['systemctl', 'stop', name], container: ['stop', name] }));
}

export function restartService(host: HostFacts, role: Role, ...unitOptions: readonly string[]): HostCommand {
  return onService('restart', host, role, (name) => ({
    unit: ['systemctl', 'restart', ...unitOptions, name],
    container: ['restart', name],
  }));
}

/** Servers with expired certificates reject each other, so no unit finishes starting until a majority has restarted. */
export function restartWithoutWaiting(host: HostFacts, role: Role): HostCommand {
  return restartService(host, role, '--no-block');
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
  if (role === 'server' && runningRole === null) return null;
  const command = current?.recreateCommands?.[role];
  return command === undefined ? null : { kind: 'restart', host: name, role, command };
}

export function readLog(host: HostFacts): HostCommand {
  return onService('read-log', host, host.runningRole ?? host.host.role, (name) => ({
    unit: ['journalctl', '--lines=50', `--unit=${name}`],
    container: ['logs', '--tail=50', name],
  }));
}

/** Introduces `readLog` in a message that quotes the likeliest line already. That line is not always the cause. */
export const FOR_MORE_LOG = 'If you need more of the log, run:';

/** The fix of last resort, for a condition whose reason was not observed. */
export function adviseLog(host: HostFacts): Advice {
  return advise(`Fix the error in the log of ${host.name}:`, readLog(host));
}

/**
 * The next action for a host whose containers were removed, as by `docker compose down`; null for any other host. It is
 * one of these:
 *
 * - `declare`: the inventory has to declare the host as a server first.
 * - `start`: k3s can safely start.
 * - `create-container`: the host only gets a stopped container, with which fleet-role can inspect and fence it.
 */
export function chooseActionForMissingContainer(host: HostFacts): RemedyAction | null {
  const project = host.current?.takenDown;
  if (project === undefined) return null;
  const { role, start, create } = project;
  // Without a role file, the inventory selects the service. If it was edited early, an agent would replace a server.
  const wouldStartAgent = role === 'agent' && host.current?.roleFile === null && host.desiredRole === 'agent';
  const mayBeServer = (host.hasEtcdDatastore || host.isOnSqlite) && !host.cannotBeMember;
  if (wouldStartAgent && mayBeServer) return { kind: 'declare', host: host.name, role: 'server' };
  // A server without this cluster's current datastore could start a second cluster.
  const isSafe = role === 'agent' || host.hasRecordedDatastore;
  if (isSafe && host.desiredRole !== 'nobody') return { kind: 'start', host: host.name, role, command: start };
  return { kind: 'create-container', host: host.name, role, command: create };
}

/** `k3s etcd-snapshot` does not read the API port from the server's configuration, so any other than 6443 is passed. */
export function saveSnapshot(host: HostFacts, declaredPort = 6443): HostCommand {
  const port = host.current?.apiPort ?? declaredPort;
  const save = ['etcd-snapshot', 'save'];
  if (port !== 6443) save.push(`--etcd-server=https://127.0.0.1:${port}`);
  return onService('save-snapshot', host, 'server', (name) => ({
    unit: [host.service('server')?.program ?? 'k3s', ...save, `--data-dir=${host.current?.dataDir}`],
    container: ['exec', name, 'k3s', ...save],
  }));
}

/** Runs kubectl on a server, because the operator may have no kubeconfig, or that of another cluster. */
export function kubectlOn(kind: HostCommand['kind'], server: HostFacts, args: readonly string[]): HostCommand {
  return onService(kind, server, 'server', (name) => ({
    unit: [server.service('server')?.program ?? 'k3s', 'kubectl', ...args],
    container: ['exec', name, 'kubectl', ...args],
  }));
}

/**
 * k3s removes the member that a deleted Node names, unless the Node has lost its etcd label. This is one command, so
 * that nothing is deleted if the label could not be removed.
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
  const roleFiles = current?.keepsRoleFile ? [] : ['role'];
  const joinFiles = runsUnderSystemd ? ['join.env', 'agent-backup.json'] : ['join-url'];
  const files = [...roleFiles, ...joinFiles, 'applied-role', 'cluster', 'sqlite', 'recovering', 'recovered'];
  return removeFiles('remove-guards', host, files);
}

/** Removes the files that record which cluster the host belongs to. */
export function removeIdentity(host: HostFacts): HostCommand {
  return removeFiles('remove-files', host, ['cluster', 'sqlite', 'recovered']);
}

export function removeRecoveryFiles(host: HostFacts): HostCommand {
  const { marker, record } = host.recovery;
  const files: string[] = [];
  if (marker) files.push('recovering');
  if (record) files.push('recovered');
  return removeFiles('remove-files', host, files);
}

function removeFiles(kind: HostCommand['kind'], host: HostFacts, files: readonly string[]): HostCommand {
  const remove = `rm -f ${shellWords(files)}`;
  const command = host.runsUnderSystemd
    ? `${enterDirectory('/etc/github-runner')} && ${remove}`
    : inRoleDirectory(host.host, host.current, remove);
  return { kind, host: host.name, role: host.host.role, command };
}

/**
 * Moves the etcd of an unfinished migration aside, takes back the setting that began it, and starts k3s. If k3s has
 * finished the migration before it stops, `state.db` is gone and nothing is moved.
 *
 * Null if the server's Compose service is unknown. Its present container would begin the migration again.
 */
export function returnToSqlite(host: HostFacts): readonly RemedyAction[] | null {
  const { name, current } = host;
  const move = `${enterDirectory(`${current?.dataDir}/server/db`)} && test -f state.db && mv etcd $(mktemp -d fleet-role-replaced.XXXXXX)`;
  const stop = stopServer(host);
  const undo = (...commands: readonly string[]): HostCommand => ({
    ...stop,
    kind: 'undo-migration',
    command: commands.join(' && '),
  });
  if (host.runsUnderSystemd)
    return [undo(stop.command, move, 'rm -f /etc/github-runner/join.env'), startService(host, 'server')];
  const recreate = current?.recreateCommands?.server;
  if (recreate === undefined) return null;
  const start: HostCommand = { kind: 'start', host: name, role: 'server', command: recreate };
  const containerName = host.service('server')?.name;
  // The data is reached through the container. After `docker compose down`, the next status has the other commands.
  if (!containerName) return [start];
  const container = shellWords([containerName]);
  const docker = shellWords(dockerCommand(host.host));
  const image = `$(${docker} inspect --format '{{.Config.Image}}' ${container})`;
  const moveInVolume = `${docker} run --rm --network none --volumes-from ${container} --entrypoint sh ${image} -c '${move}'`;
  // Compose takes the last assignment of a variable, and only a new container gets it.
  const setting = `printf '\\nK3S_DATASTORE=sqlite\\n' >>.env`;
  // The directory is in the SSH user's home, so for any other user the command fails before it has changed anything.
  const inProject = undo(enterDirectory(host.host.directory), stop.command, moveInVolume, setting);
  return [inProject, start];
}

/** The actions that start these servers. A single apply starts all fenced servers, so it is listed once, at the end. */
export function startServers(hosts: readonly HostFacts[]): readonly RemedyAction[] {
  const starts = hosts.map((host) => chooseActionForMissingContainer(host) ?? startService(host, 'server'));
  const direct = starts.filter((action) => action !== APPLY);
  return starts.includes(APPLY) ? [...direct, APPLY] : direct;
}
