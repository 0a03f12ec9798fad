// Gives a host the files that the flags of its new role name, such as a token file or an audit policy, and the files
// that those name in turn. For example, a promoted agent gets /etc/audit.yaml from the server whose flags it copies.
//
// Agents run other people's jobs, so their configuration is not trusted in either direction:
// - A peer is asked only for files that its own configuration of the role names. Otherwise an agent could obtain any
//   file of a server by naming it.
// - A path that only an agent peer names must not select or replace a file of this host. See agent-paths.ts.

import { posix } from 'node:path';
import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { type ExistingFile, readFiles } from '../files.js';
import type { Machine } from '../machine.js';
import { admitAgentFile } from '../role-change/agent-paths.js';
import { isNodeSetting } from '../role-change/derive-config.js';
import { isInRuntimeDirectory, isNamedBeforeStart } from './created-at-start.js';
import { findNestedReferences, findReferences, type Reference } from './file-references.js';
import { asPrivate, holdsSecret } from './secrets.js';
import { settingsOf } from './service-settings.js';
import type { K3sService, Setting, TextFile } from './settings-files.js';

/** k3s creates these itself, and refuses to join if it finds a copy that is newer than the datastore. */
const GENERATED =
  /\/server\/(?:cred\/(?:encryption-config\.json|[\w-]+\.kubeconfig)$|tls\/(?:etcd\/|client-|server-ca|serving-|service\.|request-header))|^\/etc\/rancher\/k3s\/k3s\.yaml$/;
/** These files belong to the operating system, so an existing one is neither replaced nor listed as a secret. */
const SYSTEM_PATH = /^\/(?:run|usr|etc\/(?:ssl|pki))\//;

/** An agent opens no file of a server's flag, even if a shared config.yaml has that flag. */
function isReadByAgent(setting: Setting): boolean {
  return isNodeSetting(setting) || ['token-file', 'resolv-conf'].includes(setting.flag);
}

/** Whether the host's own configuration names the file for the same purpose. */
function isNamedByHost({ units }: Machine, { source, path }: Reference): boolean {
  const own = findReferences(units.flatMap(settingsOf));
  return own.some((each) => each.path === path && [source, `agent-${source}`].includes(each.source));
}

export interface NamedFiles {
  readonly files: readonly TextFile[];
  /** The host's current versions. */
  readonly existing: readonly TextFile[];
  /** The paths of the files with a secret, except the machine's own keys, which other programs may read too. */
  readonly secrets: readonly string[];
  readonly problems: readonly ConfigProblem[];
}

/**
 * Works out which named files the host needs. A missing file comes from the peer. With `refreshes`, so does a differing
 * one, and the host's copy is kept as `PATH.replaced`.
 */
export async function planNamedFiles(
  service: K3sService,
  machine: Machine,
  peer: Machine | null,
  refreshes: boolean,
): Promise<NamedFiles> {
  const peerSettings = peer?.units.filter(({ role }) => role === service.role).flatMap(settingsOf) ?? [];
  const usedByPeer = new Set(findReferences(peerSettings).map(({ path }) => path));
  const followsAgent = peer !== null && service.role === 'agent';
  const direct = findReferences(settingsOf(service).filter((setting) => !followsAgent || isReadByAgent(setting)));
  const problems = direct.filter(({ path }) => !path.startsWith('/')).map(relativePathProblem);
  const found: Search['found'] = { files: [], existing: [], secrets: [], problems };
  const search: Search = { service, machine, peer, refreshes, followsAgent, direct, usedByPeer, found };

  let pending = direct.filter(({ path }) => path.startsWith('/'));
  if (followsAgent) {
    const onlyOnAgent = pending.filter((reference) => !isNamedByHost(machine, reference));
    pending = pending.filter((reference) => !onlyOnAgent.includes(reference));
    for (const reference of onlyOnAgent) {
      if (!isInRuntimeDirectory(service, posix.normalize(reference.path))) await addAgentFile(search, peer, reference);
    }
  }

  // Each round reads the pending files from both hosts, and continues with the paths that those files name.
  const visited = new Set<string>();
  while (pending.length > 0) {
    const paths = pending.map(({ path }) => path);
    const peerPaths = paths.filter((path) => usedByPeer.has(path));
    const [local, remote] = await Promise.all([
      readFiles(machine.connection, paths),
      peer && readFiles(peer.connection, peerPaths),
    ]);
    found.existing.push(...local.values());
    pending = pending.flatMap((reference) => {
      const { path } = reference;
      if (visited.has(path) || GENERATED.test(path) || isInRuntimeDirectory(service, path)) return [];
      visited.add(path);
      return addFile(search, reference, local.get(path), remote?.get(path));
    });
  }
  return found;
}

/** The state of one call of `planNamedFiles`. */
interface Search {
  readonly service: K3sService;
  readonly machine: Machine;
  readonly peer: Machine | null;
  readonly refreshes: boolean;
  /** The peer is an agent, whose paths are not trusted. */
  readonly followsAgent: boolean;
  /** The references in the service's own flags, as opposed to those inside other files. */
  readonly direct: readonly Reference[];
  /** The paths that the peer may be asked for. The set grows as the peer's files name further ones. */
  readonly usedByPeer: Set<string>;
  readonly found: { files: TextFile[]; existing: TextFile[]; secrets: string[]; problems: ConfigProblem[] };
}

/** Handles a path that the agent peer names and this host does not. Throws a ConfigError if it is not safe to use. */
async function addAgentFile(search: Search, agent: Machine, reference: Reference): Promise<void> {
  const { machine, usedByPeer, found } = search;
  const { path, isSecret } = reference;
  const theirs = usedByPeer.has(path) ? (await readFiles(agent.connection, [path])).get(path) : undefined;
  const { state, warnings } = await admitAgentFile(machine, agent, reference, theirs ? [theirs.text] : []);
  found.problems.push(...warnings);
  if (state === 'own') return;
  if (theirs === undefined) reportMissing(search, reference);
  else if (state === 'same') found.existing.push(theirs);
  // The agent does not choose the mode, which could make the file a program.
  else found.files.push({ ...theirs, mode: isSecret ? '600' : '644' });
}

/** Chooses between the host's version of a file and the peer's. Returns the references in the chosen one. */
function addFile(
  search: Search,
  reference: Reference,
  own: ExistingFile | undefined,
  theirs: ExistingFile | undefined,
): readonly Reference[] {
  const { refreshes, followsAgent, usedByPeer, found } = search;
  const { path, isLocal } = reference;
  const isSystemFile = SYSTEM_PATH.test(path);
  const prefersPeer = refreshes && !isLocal && !isSystemFile;
  const file = prefersPeer ? (theirs ?? own) : (own ?? theirs);
  if (file === undefined) {
    reportMissing(search, reference);
    return [];
  }
  const isSecret = reference.isSecret || holdsSecret(file.text);
  const isMachineKey = isLocal && !reference.isSecret;
  if (isSecret && !isMachineKey && !isSystemFile) found.secrets.push(path);
  if (file.text !== own?.text) {
    if (own !== undefined) found.files.push({ ...own, path: `${path}.replaced`, mode: '600' });
    found.files.push(isSecret ? asPrivate(file) : file);
  }
  // A path inside an agent's file would select a file of this host just as one in its unit would.
  if (followsAgent) return file === own ? findNestedReferences(file.text, reference) : [];
  for (const nested of findNestedReferences(theirs?.text ?? '', reference)) usedByPeer.add(nested.path);
  return findNestedReferences(file.text, reference);
}

function reportMissing({ service, machine, peer, usedByPeer, direct, found }: Search, reference: Reference): void {
  const { source, path } = reference;
  // The unit may create the file when it starts.
  if (isNamedBeforeStart(service, path)) return;
  const hosts = `${machine.host.name}${usedByPeer.has(path) ? ` or ${peer?.host.name}` : ''}`;
  const problem = configFailure(
    'missing-file',
    `${source} names ${path}, which does not exist on ${hosts}.`,
    `Create the file on ${machine.host.name}, or remove the setting.`,
  );
  // A path inside a file is recognised by its key alone, which can be wrong, so it causes only a warning.
  found.problems.push(direct.includes(reference) ? problem : { ...problem, severity: 'warning' });
}

function relativePathProblem({ source, path }: Reference): ConfigProblem {
  return configFailure(
    'relative-path',
    // The value may be the secret itself, under the wrong key.
    `${source} names ${/token|auth/.test(source) ? 'a relative path' : `the relative path ${path}`}, which cannot be copied.`,
    'Use an absolute path.',
  );
}
