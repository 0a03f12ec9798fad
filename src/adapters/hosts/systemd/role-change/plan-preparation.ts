// Works out the files that configure a systemd host for a role. It only reads from the hosts, so the preflight checks
// and the step `prepare-service` (prepare.ts) share it.
//
// The goal is the files that the provisioning tool itself would write, so that its next run restarts nothing. For
// example, a promotion under k3s-ansible copies k3s.service and config.yaml from another server, puts the host's own
// node-ip into them, sets the join URL, copies any audit policy that they name, and deletes k3s-agent.service.

import { ROLES, type Role } from '#core/fleet/fleet.js';
import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { toolOf } from '#core/fleet/tools/tools.js';
import { manualLink } from '#core/messages/manual.js';
import type { HostAction } from '#core/operations/step.js';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { checkCriticalFlags, type JoiningServer } from '#core/state/role-change/critical-flags.js';
import type { DataDirectory } from '../../data-directory/manifests.js';
import { checkSnapshotDir, customSnapshotDir } from '../../probes/snapshot-files.js';
import { ConfigError } from '../../remote/command.js';
import { redactSecrets, rememberSecret } from '../../remote/redact-secrets.js';
import { planNamedFiles } from '../config/named-files.js';
import { withoutSecretsInUnit } from '../config/secrets.js';
import {
  commandLineOf,
  deletionsFor,
  filesOf,
  findCommandVariable,
  hasConfigFile,
  mapValues,
  readCriticalFlags,
  valueOfFlag,
} from '../config/service-settings.js';
import type { K3sService, TextFile } from '../config/settings-files.js';
import { readFiles } from '../files.js';
import { buildJoinFile, withJoinUrl } from '../join-urls/settings.js';
import { type Machine, persistentUnits } from '../machine.js';
import { admitServiceFiles } from './agent-paths.js';
import { withAgentToken } from './agent-token.js';
import { buildFirstAgent, deriveConfig, hasSameSettings, withoutServerFlags } from './derive-config.js';
import { withRoleFlags } from './flags.js';
import { findCounterparts, missingCounterpart, withOwnIdentity } from './node-identity.js';
import { replaceTlsSan, withSans } from './tls-sans.js';
import { asPyratLabsAgent, inPosition, inToolOrder } from './tool-layout.js';
import { renamedUninstallScript } from './uninstall-script.js';
import { checkCommands } from './unit-commands.js';

export type PrepareAction = HostAction & { readonly action: 'prepare-service' };

export interface Preparation {
  /** The host, including the current version of every file in `files`. */
  readonly machine: Machine;
  /** The files to write or delete, in that order. */
  readonly files: readonly TextFile[];
  /** The old role's unit, if `files` deletes it. */
  readonly obsoleteUnit: string | null;
  /** The token that k3s will take from its configuration; null if it uses the one that fleet-role supplies. Secret. */
  readonly configuredToken: string | null;
  /** Problems that the operator may choose to ignore. */
  readonly problems: readonly ConfigProblem[];
}

/** `joins`: the host is to join as a new server, because it has no datastore. It then needs the token. */
export async function planPreparation(
  machine: Machine,
  step: PrepareAction,
  peer: Machine | null,
  joins: boolean,
): Promise<Preparation> {
  const { role, joinUrl, position } = step;
  const former = persistentUnits(machine).find((unit) => unit.role !== role) ?? null;
  const base: BaseService = findBaseService(machine, step, former, peer) ?? {
    service: await deriveWithoutPeer(machine, role, joinUrl, former),
    source: 'former server',
  };

  // What the inventory says of the host: the flags of its role, its position among the servers, and its join URL.
  let adjusted = former === null ? base.service : withRoleFlags(base.service, step.flags);
  if (position && joins) adjusted = await inPosition(machine, adjusted, position, joinUrl, peer ?? machine);
  adjusted = withJoinUrlAndSans(adjusted, base.source, machine, step);

  // The files that the service's flags name, such as a token file.
  const named = await planNamedFiles(adjusted, machine, peer, true);
  const { service, referenced } = await withAgentToken({ service: adjusted, referenced: named }, machine, peer);

  // An agent runs other people's jobs, so what is copied from one is checked first.
  const copiedAgent = role === 'agent' && base.source === 'peer' ? peer : null;
  const { files, problems: pathProblems } =
    copiedAgent === null
      ? { files: filesOf(service), problems: [] }
      : await admitServiceFiles(service, machine, copiedAgent);

  // The collection's units do not load the join file.
  const joinToken = joins && !machine.hasCollectionGuards ? await readServerToken(peer ?? machine) : null;
  const joinFile = buildJoinFile(joinToken === null ? '' : joinUrl, joinToken);

  const obsolete = former === null ? [] : listObsoleteFiles(machine, former, service);
  const deletesFormerUnit = former !== null && obsolete.some(({ path }) => path === former.path);
  const uninstall = deletesFormerUnit ? await renamedUninstallScript(machine, former, service) : null;

  const problems: ConfigProblem[] = [];
  if (copiedAgent !== null) problems.push(...checkCommands(service, machine, copiedAgent));
  problems.push(...pathProblems);
  if (base.source !== 'own unit') {
    problems.push(...checkVariables(machine, former));
    if (peer !== null) problems.push(...checkVariables(peer, findTemplate(peer, role)));
  }
  // Without the setting, k3s would listen on every address.
  const peerBinding = base.source === 'peer' ? bindAddressOf(peer && findTemplate(peer, role)) : null;
  if (peerBinding !== null && bindAddressOf(service) === null)
    problems.push(missingCounterpart('bind-address', peerBinding));
  problems.push(...referenced.problems);
  if (role === 'server') {
    const snapshotDir = customSnapshotDir(machine.dataDir, valueOfFlag(service, 'etcd-snapshot-dir'));
    problems.push(...(await checkSnapshotDir(dataDirectoryOf(machine), snapshotDir)));
  }
  if (joins) {
    const source = base.source === 'peer' ? peer?.host.name : undefined;
    const joining = { name: machine.host.name, flags: readCriticalFlags(service), runsUnderSystemd: true, source };
    problems.push(
      ...(step.targets ? checkCriticalFlags(joining, step.targets) : compareWithPeer(joining, peer, joinUrl)),
    );
  }

  const currentFiles = new Map(machine.files);
  for (const file of [...referenced.existing, ...(uninstall?.existing ?? [])]) currentFiles.set(file.path, file);
  return {
    machine: { ...machine, files: currentFiles },
    files: [...referenced.files, joinFile, ...files, ...(uninstall?.files ?? []), ...obsolete],
    configuredToken: findConfiguredToken(service, [...referenced.files, ...referenced.existing], joinToken !== null),
    obsoleteUnit: deletesFormerUnit ? former.unit : null,
    problems,
  };
}

interface BaseService {
  readonly service: K3sService;
  readonly source: 'own unit' | 'peer' | 'former server';
}

/** Null if neither the host nor the peer has a unit for the role. `former` is the host's unit for the other role. */
function findBaseService(
  machine: Machine,
  { role, joinUrl }: PrepareAction,
  former: K3sService | null,
  peer: Machine | null,
): BaseService | null {
  const existing = persistentUnits(machine).find((unit) => unit.role === role && hasConfigFile(unit));
  const fromPeer = deriveFromPeer(machine, former, role, peer);
  // A host that keeps its role is already configured. A unit next to the other role's unit may be stale, so a peer is
  // preferred to it, except with the collection, which maintains both units.
  if (existing !== undefined && (former === null || fromPeer === null || machine.hasCollectionGuards)) {
    const sharesConfigWithServer = role === 'agent' && former !== null && !machine.hasCollectionGuards;
    return { service: sharesConfigWithServer ? withoutServerFlags(existing) : existing, source: 'own unit' };
  }
  if (fromPeer === null || peer === null) return null;
  const service = withoutPeerIdentity(fromPeer, machine, former, peer, joinUrl);
  return { service: role === 'agent' ? withoutServerBinding(service, machine, peer) : service, source: 'peer' };
}

/**
 * An agent accepts `bind-address` too. But if the other agent has none, the tool's next run would remove it and restart
 * k3s. A value from the inventory follows the rules for a role's flags instead.
 */
function withoutServerBinding(agent: K3sService, { host }: Machine, peer: Machine): K3sService {
  if (bindAddressOf(agent) === null || bindAddressOf(findTemplate(peer, 'agent')) !== null) return agent;
  const declared = ROLES.flatMap((role) => host.provisioning?.settingsAs(role).flags ?? []);
  if (declared.some(({ flag }) => flag === 'bind-address')) return agent;
  return mapValues(agent, ({ flag, values }) => (flag === 'bind-address' ? [] : values));
}

function bindAddressOf(service: K3sService | null): string | null {
  return service && valueOfFlag(service, 'bind-address');
}

/** Only the collection's servers get their TLS SANs from the step. */
function withJoinUrlAndSans(
  service: K3sService,
  source: BaseService['source'],
  machine: Machine,
  { joinUrl, tlsSans }: PrepareAction,
): K3sService {
  // The first server may keep its tool's cluster-init flag, because the join file supplies the join URL.
  const replacesClusterInit = machine.hasCollectionGuards || (source !== 'own unit' && !machine.host.bootstrap);
  const joining = inToolOrder(machine, withJoinUrl(service, joinUrl, replacesClusterInit) ?? service);
  return machine.hasCollectionGuards ? withSans(joining, tlsSans) : joining;
}

/** The deletions of those files of the former role that the provisioning tool would not leave in place. */
function listObsoleteFiles(machine: Machine, former: K3sService, service: K3sService): readonly TextFile[] {
  const desiredPaths = new Set(filesOf(service).map(({ path }) => path));
  const isKept = (path: string): boolean => {
    // Most tools remove the other role's files, except those owned by a package.
    if (!machine.hasCollectionGuards) return path.startsWith('/usr/');
    // The collection keeps both units, but keeps the server configuration only on servers and eligible hosts.
    const keepsConfiguration = service.role === 'server' || machine.host.eligible === true;
    return path.startsWith(keepsConfiguration ? '/' : '/etc/systemd/');
  };
  return deletionsFor(former).filter(({ path }) => !desiredPaths.has(path) && !isKept(path));
}

/** Derives the service for `role` from a peer. Returns null if the peer has no suitable unit. */
export function deriveFromPeer(
  machine: Machine,
  own: K3sService | null,
  role: Role,
  peer: Machine | null,
): K3sService | null {
  const { host } = machine;
  const template = peer && findTemplate(peer, role);
  if (peer === null || template === null) return null;
  // A host that keeps its role must not get different settings at its next start.
  if (own?.role === role && !hasSameSettings(own, template)) return null;
  const derived = withoutSecretsInUnit(deriveConfig(template, own, findCounterparts(peer, template, machine, own)));
  // Provisioning tools add the bootstrap server's address to the TLS SANs.
  return host.bootstrap ? replaceTlsSan(derived, peer.host.address, host.address) : derived;
}

/** The peer's service for `role`, or null if it has no usable one. */
function findTemplate(peer: Machine, role: Role): K3sService | null {
  return peer.units.findLast((unit) => unit.role === role && hasConfigFile(unit)) ?? null;
}

/**
 * Throws a ConfigError if the host would present itself with an address of the peer, or with the wrong one of its own.
 */
function withoutPeerIdentity(
  derived: K3sService,
  machine: Machine,
  own: K3sService | null,
  peer: Machine,
  joinUrl: string,
): K3sService {
  const template = findTemplate(peer, derived.role) ?? derived;
  const { service, problems } = withOwnIdentity(derived, findCounterparts(peer, template, machine, own), joinUrl);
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

/** The first agent of a cluster can be made from the host's own server. Any other case throws a ConfigError. */
async function deriveWithoutPeer(
  machine: Machine,
  role: Role,
  joinUrl: string,
  former: K3sService | null,
): Promise<K3sService> {
  if (role === 'agent' && former !== null) {
    const agent = await asPyratLabsAgent(machine, former, joinUrl);
    if (agent !== null) return withoutSecretsInUnit(agent);
    const token = await readServerToken(machine, ['agent-token', 'token']);
    return withoutSecretsInUnit(deriveConfig(buildFirstAgent(former, joinUrl, token), former));
  }
  const evidence = `No other ${role} runs under systemd, so there is no configuration to copy.`;
  throw new ConfigError(
    configFailure(
      'no-template',
      evidence,
      `Install the ${role}'s unit on ${machine.host.name} without starting it, then retry. Read ${manualLink(toolOf(machine.host).guide)} before you use a playbook.`,
    ),
  );
}

/** Reads the first of these token files that a server has. */
async function readServerToken(
  { connection, dataDir, host }: Machine,
  names: readonly string[] = ['token'],
): Promise<string> {
  const paths = names.map((name) => `${dataDir}/server/${name}`);
  const token = [...(await readFiles(connection, paths)).values()].map(({ text }) => text.trim()).find(Boolean);
  rememberSecret('token', token ?? '');
  if (token !== undefined) return token;
  const evidence = `The join token was not found: ${paths.at(-1)} is missing or empty on ${host.name}.`;
  throw new ConfigError(configFailure('no-token', evidence, 'Restore the file from another server.'));
}

/** A token file takes precedence over a token. The join file overrides only a token from the environment. */
function findConfiguredToken(service: K3sService, named: readonly TextFile[], hasJoinToken: boolean): string | null {
  const file = valueOfFlag(service, 'token-file');
  if (file !== null) return named.find(({ path }) => path === file)?.text ?? null;
  const source = service.files.findLast(({ settings }) => settings.some(({ flag }) => flag === 'token'));
  const outranksJoinFile = source?.kind === 'config' || source?.kind === 'command';
  return hasJoinToken && !outranksJoinFile ? null : valueOfFlag(service, 'token');
}

/**
 * If the flags of no join target are known, the peer's files are the only evidence. They prove a difference only if the
 * host joins that peer.
 */
function compareWithPeer(joining: JoiningServer, peer: Machine | null, joinUrl: string): readonly ConfigProblem[] {
  const template = peer && findTemplate(peer, 'server');
  const flags = template && readCriticalFlags(template);
  if (peer === null || !flags) return [];
  const severity = parseJoinUrl(joinUrl)?.host === peer.host.address ? 'failure' : 'warning';
  return checkCriticalFlags(joining, [{ name: peer.host.name, flags }]).map((problem) => ({ ...problem, severity }));
}

/** A variable on a command line hides flags, which therefore cannot be divided between the role and the node. */
function checkVariables({ host }: Machine, service: K3sService | null): readonly ConfigProblem[] {
  if (service === null) return [];
  const variable = findCommandVariable(service);
  if (variable === undefined) return [];
  // What looks like a variable may be part of a token, unless it has a variable's usual upper-case name.
  const isSecret = !redactSecrets(commandLineOf(service)).includes(variable) && !/^\$\{?[A-Z\d_]+\}?$/.test(variable);
  const evidence = `The command line of ${service.unit} on ${host.name} contains ${isSecret ? 'a variable' : variable}, which fleet-role does not expand.`;
  return [configFailure('unexpanded-variable', evidence, 'Move those flags into the unit or into config.yaml.')];
}

export function dataDirectoryOf(machine: Machine): DataDirectory {
  const { host, connection, dataDir, units } = machine;
  const identity = units.flatMap((unit) => [...findCounterparts(machine, unit, machine, unit).keys()]);
  return { host: host.name, connection, shell: ['sh'], path: dataDir, identity };
}
