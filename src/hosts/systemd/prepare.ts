import type { Role } from '../../fleet/fleet.js';
import type { HostAction } from '../../plan/step.js';
import { AGENT_BACKUP, restoreAgentBackup, saveAgentBackup } from './agent-backup.js';
import { HostError } from './commands.js';
import {
  deriveConfig,
  filesOf,
  firstAgent,
  hasSameSettings,
  type K3sService,
  replaceTlsSan,
  withJoinUrl,
  withoutServerFlags,
} from './derive-config.js';
import { ensureFiles, readFiles } from './files.js';
import { JOIN_FILE, type Machine, systemctl } from './machine.js';
import { parseEnvironment, quoted, type TextFile } from './settings.js';

/** Excludes transient units, which some tools use to bootstrap a cluster. */
export function persistentUnits({ units }: Machine): Machine['units'] {
  return units.filter(({ path }) => !path.startsWith('/run/'));
}

/**
 * Configures a role as the host's provisioning tool would, from a peer or from an existing unit for that role. Always
 * writes the join URL. Does not start the service.
 */
export async function prepare(
  machine: Machine,
  { role, joinUrl, tlsSans, toEtcd }: HostAction & { readonly action: 'prepare-service' },
  peer: Machine | null,
): Promise<void> {
  // No peer shows where the tool would set cluster-init, so it stays in the join file until k3s has migrated.
  if (toEtcd) return ensureFiles(machine, [{ path: JOIN_FILE, mode: '600', text: 'K3S_CLUSTER_INIT=true\n' }]);
  const running = machine.units.find(({ runs }) => runs !== null);
  if (running !== undefined)
    throw new HostError(`${running.unit} is still running. Stop it with "systemctl stop ${running.unit}", then retry.`);
  if (role === 'agent' && machine.files.has(AGENT_BACKUP)) return restoreAgentBackup(machine);
  const former = persistentUnits(machine).find((unit) => unit.role !== role) ?? null;
  const existing = persistentUnits(machine).find((unit) => unit.role === role && isComplete(unit));
  const template = deriveFromPeer(machine, former, role, peer);
  // A host that keeps its role is already configured. A unit left next to the other role's unit may be stale, except
  // with the collection, which maintains both.
  const reusesUnit = existing !== undefined && (former === null || template === null || machine.hasOwnGuards);
  const isShared = role === 'agent' && former !== null && !machine.hasOwnGuards;
  const derived = reusesUnit
    ? isShared
      ? withoutServerFlags(existing)
      : existing
    : (template ?? (await deriveWithoutPeer(machine, role, joinUrl, former)));
  const datastorePaths = ['db/etcd/member/wal', 'db/state.db'].map((name) => `${machine.dataDir}/server/${name}`);
  const joins = role === 'server' && !datastorePaths.some((path) => machine.files.has(path));
  if (joins && joinUrl === '')
    throw new HostError(
      'No server is available to join, and fleet-role does not bootstrap clusters. Start an existing server, then retry.',
    );
  // The first server may keep its tool's cluster-init flag, because the join file supplies the join URL.
  const replacesClusterInit = machine.hasOwnGuards || (!reusesUnit && !machine.host.bootstrap);
  const service = withJoinUrl(derived, joinUrl, replacesClusterInit) ?? derived;
  const files = filesOf(machine.hasOwnGuards ? withSans(service, tlsSans) : service);
  const referenced = peer === null ? [] : await filesNamedIn(service, machine, peer);
  const token = joins && !machine.hasOwnGuards ? await tokenOf(peer ?? machine) : null;
  const join = joinFile(token === null ? '' : joinUrl, token);
  // Most tools remove the other role's files, except those owned by a package. The collection keeps both units, but
  // keeps the server configuration only on eligible hosts.
  const desiredPaths = new Set(files.map(({ path }) => path));
  const isStaged = role === 'server' || machine.host.eligible === true;
  const keptPrefix = machine.hasOwnGuards ? (isStaged ? '/' : '/etc/systemd/') : '/usr/';
  const isObsolete = ({ path }: TextFile): boolean => !desiredPaths.has(path) && !path.startsWith(keptPrefix);
  const obsolete = former === null ? [] : deletionsFor(former).filter(isObsolete);
  const changes = [...referenced, join, ...files, ...obsolete];
  if (former?.role === 'agent') await saveAgentBackup(machine, changes);
  if (former !== null && obsolete.some(({ path }) => path === former.path))
    await systemctl(machine, 'disable', former.unit);
  await ensureFiles(machine, changes);
}

/** Derives the service for `role` from a peer. Returns null if the peer has no suitable unit. */
export function deriveFromPeer(
  { host }: Machine,
  own: K3sService | null,
  role: Role,
  peer: Machine | null,
): K3sService | null {
  const template = peer?.units.findLast((unit) => unit.role === role && isComplete(unit));
  if (peer === null || template === undefined) return null;
  // A host that keeps its role must not get different settings at its next start.
  if (own?.role === role && !hasSameSettings(own, template)) return null;
  const derived = deriveConfig(template, own);
  // Provisioning tools add the bootstrap server's address to the TLS SANs.
  return host.bootstrap ? replaceTlsSan(derived, peer.host.address, host.address) : derived;
}

/** Sets the TLS SANs. The collection lists all servers and eligible hosts. Other tools manage their own lists. */
export function withSans(service: K3sService, names: readonly string[]): K3sService {
  if (names.length === 0) return service;
  const text = `tls-san:\n${names.map((name) => `  - ${JSON.stringify(name)}\n`).join('')}`;
  const files = service.files.map((file) => {
    const settings = file.settings.map((each) => (each.flag === 'tls-san' ? { ...each, values: names, text } : each));
    return { ...file, settings };
  });
  return { ...service, files };
}

/** A host can have a unit whose configuration was never written. */
export function isComplete({ files }: K3sService): boolean {
  const config = files.flatMap(({ settings }) => settings).find(({ flag }) => flag === 'config')?.values[0];
  return config === undefined || files.some(({ path, mode }) => path === config && mode !== null);
}

async function deriveWithoutPeer(
  machine: Machine,
  role: Role,
  joinUrl: string,
  former: K3sService | null,
): Promise<K3sService> {
  if (role === 'agent' && former !== null) {
    return deriveConfig(firstAgent(former, joinUrl, await tokenOf(machine)), former);
  }
  throw new HostError(
    `No other systemd ${role} exists to derive the configuration from. Run your provisioning tool on ${machine.host.name}, then retry.`,
  );
}

/** Reads from the peer any referenced files that the host lacks, such as a token file or an audit policy. */
export async function filesNamedIn(service: K3sService, machine: Machine, peer: Machine): Promise<readonly TextFile[]> {
  const settings = service.files.flatMap((file) => file.settings).filter(({ flag }) => flag !== 'config');
  const paths = settings.flatMap(({ flag, values }) =>
    values.flatMap(
      (value) => /(?:file|config)=(\/.+)$/.exec(value.startsWith('/') ? `${flag}=${value}` : value)?.[1] ?? [],
    ),
  );
  const existing = await readFiles(machine.connection, paths);
  const missing = paths.filter((path) => !existing.has(path));
  return [...(await readFiles(peer.connection, missing)).values()];
}

async function tokenOf({ connection, dataDir, host }: Machine): Promise<string> {
  const path = `${dataDir}/server/token`;
  const token = (await readFiles(connection, [path])).get(path)?.text.trim();
  if (!token) throw new HostError(`The join token was not found: ${path} is missing or empty on ${host.name}.`);
  return token;
}

/** Covers the unit, its environment file, its drop-ins and the k3s configuration. */
function deletionsFor(service: K3sService): readonly TextFile[] {
  const files = service.files.filter(({ path, kind }) => kind === 'config' || path.startsWith(service.path));
  return [...service.others, ...files].map(({ path }) => ({ path, mode: '600', text: null }));
}

/** Parses the join file. The URL is "" if unset. The token is present only until the server has joined. */
export function joinFileOf({ files }: Machine): { readonly url: string; readonly token: string | null } {
  const { settings } = parseEnvironment(JOIN_FILE, null, files.get(JOIN_FILE)?.text ?? '');
  const value = (flag: string): string | null => settings.find((setting) => setting.flag === flag)?.values[0] ?? null;
  return { url: value('server') ?? '', token: value('token') };
}

export function joinFile(url: string, token: string | null): TextFile {
  const text = `K3S_URL=${url}\n${token === null ? '' : `K3S_TOKEN=${quoted(token)}\n`}`;
  return { path: JOIN_FILE, mode: '600', text: url === '' ? null : text };
}
