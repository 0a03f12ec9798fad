import type { Role } from '../../fleet/fleet.js';
import type { HostAction } from '../../plan/step.js';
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

/** Units that last: a tool may begin with a transient one. */
export function persistentUnits({ units }: Machine): Machine['units'] {
  return units.filter(({ path }) => !path.startsWith('/run/'));
}

/**
 * Leaves on a host what its own tool would have left for this role: after a peer in it, or, where the host already has
 * a unit for it, what is there. Only whom it joins is always written. Nothing is started.
 */
export async function prepare(
  machine: Machine,
  { role, joinUrl, tlsSans, toEtcd }: HostAction & { readonly action: 'prepare-service' },
  peer: Machine | null,
): Promise<void> {
  // Where its tool would say so is known of no peer: it stands in our own file until k3s has done it.
  if (toEtcd) return ensureFiles(machine, [{ path: JOIN_FILE, mode: '600', text: 'K3S_CLUSTER_INIT=true\n' }]);
  const running = machine.units.find(({ runs }) => runs !== null);
  if (running !== undefined)
    throw new HostError(`${running.unit} still runs k3s there. Stop it first: systemctl stop ${running.unit}.`);
  const former = persistentUnits(machine).find((unit) => unit.role !== role) ?? null;
  const there = persistentUnits(machine).find((unit) => unit.role === role && isComplete(unit));
  const example = deriveFromPeer(machine, former, role, peer);
  // Who comes back in its own role has what it needs. What lies beside another role may be of long ago, but for the
  // collection, which keeps the files of both.
  const isBack = there !== undefined && (former === null || example === null || machine.hasOwnGuards);
  const isShared = role === 'agent' && former !== null && !machine.hasOwnGuards;
  const made = isBack
    ? isShared
      ? withoutServerFlags(there)
      : there
    : (example ?? (await alone(machine, role, joinUrl, former)));
  const marks = ['db/etcd/member/wal', 'db/state.db'].map((name) => `${machine.dataDir}/server/${name}`);
  const joins = role === 'server' && !marks.some((path) => machine.files.has(path));
  if (joins && joinUrl === '')
    throw new HostError('There is no server that it could join, and fleet-role begins no cluster.');
  // Where our own file says whom to join, the first server may be told, as its tool has it, that it begins the cluster.
  const isTold = machine.hasOwnGuards || (!isBack && !machine.host.bootstrap);
  const service = withJoinUrl(made, joinUrl, isTold) ?? made;
  const files = filesOf(machine.hasOwnGuards ? withSans(service, tlsSans) : service);
  const named = peer === null ? [] : await filesNamedIn(service, machine, peer);
  const token = joins && !machine.hasOwnGuards ? await tokenOf(peer ?? machine) : null;
  const join = joinFile(token === null ? '' : joinUrl, token);
  // Most tools leave nothing of the other role behind, and packages keep theirs. The collection keeps both units, and what
  // a server is told only where the host may become one.
  const stay = new Set(files.map(({ path }) => path));
  const isStaged = role === 'server' || machine.host.eligible === true;
  const kept = machine.hasOwnGuards ? (isStaged ? '/' : '/etc/systemd/') : '/usr/';
  const goes = ({ path }: TextFile): boolean => !stay.has(path) && !path.startsWith(kept);
  const gone = former === null ? [] : filesLeftBy(former).filter(goes);
  if (former !== null && gone.some(({ path }) => path === former.path))
    await systemctl(machine, 'disable', former.unit);
  await ensureFiles(machine, [...named, join, ...files, ...gone]);
}

/** What `own` becomes in this role after the example of a peer; null where that has none to give. */
export function deriveFromPeer(
  { host }: Machine,
  own: K3sService | null,
  role: Role,
  peer: Machine | null,
): K3sService | null {
  const example = peer?.units.findLast((unit) => unit.role === role && isComplete(unit));
  if (peer === null || example === undefined) return null;
  // Who stays in its role is not to be told anything else at its next start.
  if (own?.role === role && !hasSameSettings(own, example)) return null;
  const made = deriveConfig(example, own);
  // Tools name the server that all others join through in the certificates.
  return host.bootstrap ? replaceTlsSan(made, peer.host.address, host.address) : made;
}

/** The collection writes every server, and whoever may become one, into the certificates; other tools have lists of their own. */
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

/** What a host gets that has nobody to take after. */
async function alone(machine: Machine, role: Role, joinUrl: string, former: K3sService | null): Promise<K3sService> {
  if (role === 'agent' && former !== null) {
    return deriveConfig(firstAgent(former, joinUrl, await tokenOf(machine)), former);
  }
  const way = 'Run its provisioning tool for it, then run this again.';
  throw new HostError(`There is no other ${role} under systemd whose settings it could take. ${way}`);
}

/** Files that the settings name and that are not there yet: a token file, the audit policy of the API server. */
export async function filesNamedIn(service: K3sService, machine: Machine, peer: Machine): Promise<readonly TextFile[]> {
  const settings = service.files.flatMap((file) => file.settings).filter(({ flag }) => flag !== 'config');
  const paths = settings.flatMap(({ flag, values }) =>
    values.flatMap(
      (value) => /(?:file|config)=(\/.+)$/.exec(value.startsWith('/') ? `${flag}=${value}` : value)?.[1] ?? [],
    ),
  );
  const there = await readFiles(machine.connection, paths);
  const missing = paths.filter((path) => !there.has(path));
  return [...(await readFiles(peer.connection, missing)).values()];
}

async function tokenOf({ connection, dataDir, host }: Machine): Promise<string> {
  const path = `${dataDir}/server/token`;
  const token = (await readFiles(connection, [path])).get(path)?.text.trim();
  if (!token) throw new HostError(`There is no token to join with: ${path} is missing on ${host.name}.`);
  return token;
}

/** A unit, its environment file, its drop-ins, and the configuration that only k3s reads. */
function filesLeftBy(service: K3sService): readonly TextFile[] {
  const files = service.files.filter(({ path, kind }) => kind === 'config' || path.startsWith(service.path));
  return [...service.others, ...files].map(({ path }) => ({ path, mode: '600', text: null }));
}

/** What fleet-role's own environment file says: the URL ("" for none), and the token while the server has not joined. */
export function joinFileOf({ files }: Machine): { readonly url: string; readonly token: string | null } {
  const { settings } = parseEnvironment(JOIN_FILE, null, files.get(JOIN_FILE)?.text ?? '');
  const value = (flag: string): string | null => settings.find((setting) => setting.flag === flag)?.values[0] ?? null;
  return { url: value('server') ?? '', token: value('token') };
}

export function joinFile(url: string, token: string | null): TextFile {
  const text = `K3S_URL=${url}\n${token === null ? '' : `K3S_TOKEN=${quoted(token)}\n`}`;
  return { path: JOIN_FILE, mode: '600', text: url === '' ? null : text };
}
