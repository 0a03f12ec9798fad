import type { Role } from '../../fleet/fleet.js';
import { toolOf } from '../../fleet/tools/tools.js';
import type { HostAction } from '../../operations/step.js';
import { type ConfigProblem, configFailure } from '../../state/config-problem.js';
import { memoize } from '../../state/memoize.js';
import { quoteWords } from '../../text/quoting.js';
import { checkDataDirectory, copyManifests, type DataDirectory, setManifestsAside } from '../manifests.js';
import { DATASTORE_PATHS } from '../paths.js';
import { redactSecrets, rememberSecret } from '../redact.js';
import type { PrepareStep } from '../runtime.js';
import { checkSnapshotDir, customSnapshotDir } from '../snapshot-files.js';
import { AGENT_BACKUP, restoreAgentBackup, saveAgentBackup } from './agent-backup.js';
import { admitServiceFiles } from './agent-paths.js';
import { withAgentToken } from './agent-token.js';
import { HostError } from './commands.js';
import { ConfigError } from './config-error.js';
import {
  deriveConfig,
  filesOf,
  firstAgent,
  hasSameSettings,
  type K3sService,
  replaceTlsSan,
  settingsOf,
  valueOfFlag,
  valuesOfFlag,
  withJoinUrl,
  withoutServerFlags,
} from './derive-config.js';
import { ensureFiles, readFiles } from './files.js';
import { JOIN_FILE, type Machine, systemctl } from './machine.js';
import { namedFiles } from './named-files.js';
import { counterpartsOf, missingCounterpart, withOwnIdentity } from './node-identity.js';
import { withRoleFlags } from './role-flags.js';
import { withoutSecretsInUnit } from './secrets.js';
import { appends, parseEnvironment, quoted, type Setting, type TextFile } from './settings.js';
import { asPyratLabsAgent, inPosition, inToolOrder } from './tool-layout.js';
import { renamedUninstallScript } from './uninstall-script.js';
import { checkCommands } from './unit-commands.js';

type PrepareAction = HostAction & { readonly action: 'prepare-service' };

/** Excludes transient units, which some tools use to bootstrap a cluster. */
export function persistentUnits({ units }: Machine): Machine['units'] {
  return units.filter(({ path }) => !path.startsWith('/run/'));
}

/**
 * Configures a role as the host's provisioning tool would, from a peer or from an existing unit for that role. Always
 * writes the join URL. Does not start the service.
 */
export async function prepare(inspected: Machine, step: PrepareAction, peer: Machine | null): Promise<void> {
  // No peer shows where the tool would set cluster-init, so it stays in the join file until k3s has migrated.
  if (step.toEtcd) return ensureFiles(inspected, [{ path: JOIN_FILE, mode: '600', text: 'K3S_CLUSTER_INIT=true\n' }]);
  const running = inspected.units.find(({ runs }) => runs !== null);
  if (running !== undefined)
    throw new HostError(
      `${running.unit} is still running. Stop it with ${quoteWords('systemctl', 'stop', running.unit)}, then retry.`,
    );
  if (restoresAgent(inspected, step)) {
    await setManifestsAside(dataDirectoryOf(inspected), null);
    return restoreAgentBackup(inspected);
  }
  const datastorePaths = [DATASTORE_PATHS.etcd, DATASTORE_PATHS.sqlite].map(
    (name) => `${inspected.dataDir}/server/${name}`,
  );
  const joins = step.role === 'server' && !datastorePaths.some((path) => inspected.files.has(path));
  if (joins && step.joinUrl === '')
    throw new HostError(
      'No server is available to join, and fleet-role does not bootstrap clusters. Start an existing server, then retry.',
    );
  const { machine, files, obsoleteUnit } = await planPreparation(inspected, step, peer, joins);
  if (step.role === 'server' && persistentUnits(machine).some(({ role }) => role === 'agent'))
    await saveAgentBackup(machine, files);
  const [own, theirs] = [dataDirectoryOf(machine), peer && dataDirectoryOf(peer)];
  if (step.role === 'agent') await setManifestsAside(own, theirs);
  else if (joins && theirs !== null) await copyManifests(own, theirs, step.wasServer === true);
  if (obsoleteUnit !== null) await systemctl(machine, 'disable', obsoleteUnit);
  await ensureFiles(machine, files);
}

function restoresAgent({ files }: Machine, { role }: PrepareAction): boolean {
  return role === 'agent' && files.has(AGENT_BACKUP);
}

const previewsOf = memoize((_: Machine) => new Map<string, Promise<Preparation>>());

/** The token check and the configuration check need the same files. For one inspection of a host, they are read once. */
function previewPreparation(machine: Machine, step: PrepareStep, peer: Machine | null): Promise<Preparation> {
  const [previews, key] = [previewsOf(machine), JSON.stringify([step, peer?.host.name])];
  const preview = previews.get(key) ?? planPreparation(machine, step, peer, step.role === 'server');
  previews.set(key, preview);
  return preview;
}

/** The problems that `prepare` would meet once the old role has stopped and its datastore is set aside. */
export async function checkPreparation(
  machine: Machine,
  step: PrepareStep,
  peer: Machine | null,
): Promise<readonly ConfigProblem[]> {
  if (step.toEtcd || restoresAgent(machine, step)) return [];
  try {
    const [{ problems }, inDataDirectory] = await Promise.all([
      previewPreparation(machine, step, peer),
      checkDataDirectory(step, dataDirectoryOf(machine), peer && dataDirectoryOf(peer)),
    ]);
    return [...problems, ...inDataDirectory];
  } catch (error) {
    if (error instanceof ConfigError) return [error.problem];
    throw error;
  }
}

function dataDirectoryOf(machine: Machine): DataDirectory {
  const { host, connection, dataDir, units } = machine;
  const identity = units.flatMap((unit) => [...counterpartsOf(machine, unit, machine, unit).keys()]);
  return { host: host.name, connection, shell: ['sh'], path: dataDir, identity };
}

interface Preparation {
  /** The host, including the current version of every file in `files`. */
  readonly machine: Machine;
  readonly files: readonly TextFile[];
  /** The old role's unit, if `files` deletes it. */
  readonly obsoleteUnit: string | null;
  /** The token that k3s will take from its configuration; null if it uses the one that fleet-role supplies. Secret. */
  readonly configuredToken: string | null;
  /** Problems that the operator may choose to ignore. */
  readonly problems: readonly ConfigProblem[];
}

/** Works out the files of the new role. Only reads from the hosts. */
export async function planPreparation(
  machine: Machine,
  { role, joinUrl, tlsSans, flags, position }: PrepareAction,
  peer: Machine | null,
  joins: boolean,
): Promise<Preparation> {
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
    : template !== null && peer !== null
      ? withoutPeerIdentity(template, machine, former, peer, joinUrl)
      : await deriveWithoutPeer(machine, role, joinUrl, former);
  // The first server may keep its tool's cluster-init flag, because the join file supplies the join URL.
  const replacesClusterInit = machine.hasOwnGuards || (!reusesUnit && !machine.host.bootstrap);
  const flagged = former === null ? derived : withRoleFlags(derived, flags);
  const placed = position && joins ? await inPosition(machine, flagged, position, joinUrl, peer ?? machine) : flagged;
  const joining = inToolOrder(machine, withJoinUrl(placed, joinUrl, replacesClusterInit) ?? placed);
  const copied = machine.hasOwnGuards ? withSans(joining, tlsSans) : joining;
  const named = await namedFiles(copied, machine, peer, true);
  const { service, referenced } = await withAgentToken({ service: copied, referenced: named }, machine, peer);
  const copiesAgent = role === 'agent' && !reusesUnit && template !== null && peer !== null;
  const { files, problems } = copiesAgent
    ? await admitServiceFiles(service, machine, peer)
    : { files: filesOf(service), problems: [] };
  const token = joins && !machine.hasOwnGuards ? await tokenOf(peer ?? machine) : null;
  const join = joinFile(token === null ? '' : joinUrl, token);
  // Most tools remove the other role's files, except those owned by a package. The collection keeps both units, but
  // keeps the server configuration only on eligible hosts.
  const desiredPaths = new Set(filesOf(service).map(({ path }) => path));
  const isStaged = role === 'server' || machine.host.eligible === true;
  const keptPrefix = machine.hasOwnGuards ? (isStaged ? '/' : '/etc/systemd/') : '/usr/';
  const isObsolete = ({ path }: TextFile): boolean => !desiredPaths.has(path) && !path.startsWith(keptPrefix);
  const obsolete = former === null ? [] : deletionsFor(former).filter(isObsolete);
  const isRemoved = former !== null && obsolete.some(({ path }) => path === former.path);
  const uninstall = isRemoved ? await renamedUninstallScript(machine, former, service) : null;
  const read = [...referenced.existing, ...(uninstall?.existing ?? [])].map((file) => [file.path, file] as const);
  const variables = reusesUnit
    ? []
    : [...checkVariables(machine, former), ...(peer === null ? [] : checkVariables(peer, templateIn(peer, role)))];
  const commands = copiesAgent ? checkCommands(service, machine, peer) : [];
  const snapshotDir = customSnapshotDir(machine.dataDir, valueOfFlag(service, 'etcd-snapshot-dir'));
  const snapshots = role === 'server' ? await checkSnapshotDir(dataDirectoryOf(machine), snapshotDir) : [];
  return {
    machine: { ...machine, files: new Map([...machine.files, ...read]) },
    files: [...referenced.files, join, ...files, ...(uninstall?.files ?? []), ...obsolete],
    configuredToken: configuredToken(service, [...referenced.files, ...referenced.existing], token !== null),
    obsoleteUnit: isRemoved ? former.unit : null,
    problems: [...commands, ...problems, ...variables, ...referenced.problems, ...snapshots],
  };
}

/** A token file takes precedence over a token. The join file overrides only a token from the environment. */
function configuredToken(service: K3sService, named: readonly TextFile[], hasJoinToken: boolean): string | null {
  const file = valueOfFlag(service, 'token-file');
  if (file !== null) return named.find(({ path }) => path === file)?.text ?? null;
  const source = service.files.findLast(({ settings }) => settings.some(({ flag }) => flag === 'token'));
  return hasJoinToken && source?.kind !== 'config' && source?.kind !== 'command' ? null : valueOfFlag(service, 'token');
}

/** The token in the configuration that `prepare` would write; null if there is none to check. Secret. */
export async function preparedToken(machine: Machine, step: PrepareStep, peer: Machine | null): Promise<string | null> {
  if (step.toEtcd || restoresAgent(machine, step)) return null;
  try {
    return (await previewPreparation(machine, step, peer)).configuredToken;
  } catch (error) {
    // `checkPreparation` reports it.
    if (error instanceof ConfigError) return null;
    throw error;
  }
}

/** A variable on a command line hides flags, which therefore cannot be divided between the role and the node. */
function checkVariables({ host }: Machine, service: K3sService | null): readonly ConfigProblem[] {
  const words = service?.files.at(-1)?.settings.map(({ text }) => text.replaceAll('$$', '')) ?? [];
  const [variable] = /(?<=\s)\$\w+(?=\s|$)|\$\{\w+\}/.exec(words.join('')) ?? [];
  if (variable === undefined) return [];
  const isSecret = !redactSecrets(words.join('')).includes(variable) && !/^\$\{?[A-Z\d_]+\}?$/.test(variable);
  const evidence = `The command line of ${service?.unit} on ${host.name} contains ${isSecret ? 'a variable' : variable}, which fleet-role does not expand.`;
  return [configFailure('unexpanded-variable', evidence, 'Move those flags into the unit or into config.yaml.')];
}

/** Throws a ConfigError if the host would present itself with an address of the peer, or with the wrong one of its own. */
function withoutPeerIdentity(
  derived: K3sService,
  machine: Machine,
  own: K3sService | null,
  peer: Machine,
  joinUrl: string,
): K3sService {
  const template = templateIn(peer, derived.role) ?? derived;
  const { service, problems } = withOwnIdentity(derived, counterpartsOf(peer, template, machine, own), joinUrl);
  if (problems[0] !== undefined) throw new ConfigError(problems[0]);
  // Without advertise-address, k3s advertises the external address.
  const advertised = valueOfFlag(template, 'advertise-address');
  if (
    advertised !== null &&
    valueOfFlag(service, 'advertise-address') === null &&
    valueOfFlag(service, 'node-external-ip') !== null
  )
    throw new ConfigError(missingCounterpart('advertise-address', advertised));
  return service;
}

function templateIn(peer: Machine, role: Role): K3sService | null {
  return peer.units.findLast((unit) => unit.role === role && isComplete(unit)) ?? null;
}

/** Derives the service for `role` from a peer. Returns null if the peer has no suitable unit. */
export function deriveFromPeer(
  machine: Machine,
  own: K3sService | null,
  role: Role,
  peer: Machine | null,
): K3sService | null {
  const { host } = machine;
  const template = peer && templateIn(peer, role);
  if (peer === null || template === null) return null;
  // A host that keeps its role must not get different settings at its next start.
  if (own?.role === role && !hasSameSettings(own, template)) return null;
  const derived = withoutSecretsInUnit(deriveConfig(template, own, counterpartsOf(peer, template, machine, own)));
  // Provisioning tools add the bootstrap server's address to the TLS SANs.
  return host.bootstrap ? replaceTlsSan(derived, peer.host.address, host.address) : derived;
}

/** The collection writes `tls-san`. Names that are added with `tls-san+` are the user's. */
function isSanList(setting: Setting): boolean {
  return setting.flag === 'tls-san' && !appends(setting);
}

/** The TLS SANs that `withSans` would replace. */
export function listedSans(service: K3sService): readonly string[] {
  const files = service.files.map((file) => ({ ...file, settings: file.settings.filter(isSanList) }));
  return valuesOfFlag({ files }, 'tls-san');
}

/** Sets the TLS SANs. The collection lists all servers and eligible hosts. Other tools manage their own lists. */
export function withSans(service: K3sService, names: readonly string[]): K3sService {
  if (names.length === 0) return service;
  const text = `tls-san:\n${names.map((name) => `  - ${JSON.stringify(name)}\n`).join('')}`;
  const files = service.files.map((file) => {
    const settings = file.settings.map((each) => (isSanList(each) ? { ...each, values: names, text } : each));
    return { ...file, settings };
  });
  return { ...service, files };
}

/** A host can have a unit whose configuration was never written. */
export function isComplete(service: K3sService): boolean {
  const config = settingsOf(service).find(({ flag }) => flag === 'config')?.values[0];
  return config === undefined || service.files.some(({ path, mode }) => path === config && mode !== null);
}

async function deriveWithoutPeer(
  machine: Machine,
  role: Role,
  joinUrl: string,
  former: K3sService | null,
): Promise<K3sService> {
  if (role === 'agent' && former !== null) {
    const agent = await asPyratLabsAgent(machine, former, joinUrl);
    if (agent !== null) return withoutSecretsInUnit(agent);
    const token = await tokenOf(machine, ['agent-token', 'token']);
    return withoutSecretsInUnit(deriveConfig(firstAgent(former, joinUrl, token), former));
  }
  const evidence = `No other systemd ${role} exists to derive the configuration from.`;
  throw new ConfigError(
    configFailure(
      'no-template',
      evidence,
      `Install the ${role}'s unit on ${machine.host.name} without starting it, then retry. Read ${toolOf(machine.host).guide} before you use a playbook.`,
    ),
  );
}

/** Reads the first of these token files that a server has. */
async function tokenOf({ connection, dataDir, host }: Machine, names: readonly string[] = ['token']): Promise<string> {
  const paths = names.map((name) => `${dataDir}/server/${name}`);
  const token = [...(await readFiles(connection, paths)).values()].map(({ text }) => text.trim()).find(Boolean);
  rememberSecret('token', token ?? '');
  if (token !== undefined) return token;
  const evidence = `The join token was not found: ${paths.at(-1)} is missing or empty on ${host.name}.`;
  throw new ConfigError(configFailure('no-token', evidence, 'Restore the file from another server.'));
}

/** Covers the unit, its environment file, its drop-ins and the k3s configuration. */
export function deletionsFor(service: K3sService): readonly TextFile[] {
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
