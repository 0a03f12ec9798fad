import { posix } from 'node:path';
import { type ConfigProblem, configFailure } from '../../state/config-problem.js';
import { admitAgentFile } from './agent-paths.js';
import { isInRuntimeDirectory, isNamedBeforeStart } from './created-at-start.js';
import { isNodeSetting, type K3sService, settingsOf } from './derive-config.js';
import { readFiles } from './files.js';
import type { Machine } from './machine.js';
import { asPrivate, holdsSecret } from './secrets.js';
import type { Setting, TextFile } from './settings.js';

const INPUT_FLAG = /(?:file|config|-conf|-endpoint-ca|^tls-sni-cert-key)$/;
/** Flags that look like inputs, but name an output, the main configuration or no file at all. */
const OTHER_FLAG = /^(?:config|write-kubeconfig|log[-_]file|runtime-config)$|profile$/;
/** The keys with which admission, authorization, egress and kubeconfig files refer to other files. */
const NESTED_PATH =
  /\b(?:path|kubeConfigFile|kubeconfig|tokenFile|certificate-authority|client-certificate|client-key|caBundle|clientCert|clientKey)"?:[ \t]*["']?(\/[^\s"',}]+)/g;
/** k3s creates these itself, and refuses to join if it finds a copy that is newer than the datastore. */
const GENERATED =
  /\/server\/(?:cred\/(?:encryption-config\.json|[\w-]+\.kubeconfig)$|tls\/(?:etcd\/|client-|server-ca|serving-|service\.|request-header))|^\/etc\/rancher\/k3s\/k3s\.yaml$/;
/** The content of these files need not look like a secret. */
const SECRET_SOURCE = /token|vpn-auth/i;
const SYSTEM_PATH = /^\/(?:run|usr|etc\/(?:ssl|pki))\//;

interface Reference {
  /** The flag or the file that names the path. */
  readonly source: string;
  readonly path: string;
  /** The content differs between machines, so an existing file is never replaced. */
  readonly isLocal: boolean;
  readonly isSecret: boolean;
}

function referencesIn(settings: readonly Setting[]): readonly Reference[] {
  return settings.flatMap((setting) =>
    setting.values.flatMap((text) => {
      const [, source = '', value = ''] =
        /^-*([^=]+)=(.+)$/.exec(setting.flag.endsWith('-arg') ? text : `${setting.flag}=${text}`) ?? [];
      const isComponentConfig = source === 'config' && setting.flag !== 'config';
      if (!INPUT_FLAG.test(source) || (OTHER_FLAG.test(source) && !isComponentConfig)) return [];
      if (/^(?:true|false|\/dev\/null)$/.test(value)) return [];
      const paths = source === 'tls-sni-cert-key' ? value.replace(/:.*/, '').split(',') : [value];
      const isLocal = isNodeSetting(setting) || /^(?:resolv-conf$|tls-|(?:peer-)?(?:cert|key)-file$)/.test(source);
      return paths.map((path) => ({ source, path, isLocal, isSecret: SECRET_SOURCE.test(source) }));
    }),
  );
}

/** An agent opens no file of a server's flag, even if a shared config.yaml has that flag. */
function isReadByAgent(setting: Setting): boolean {
  return isNodeSetting(setting) || ['token-file', 'resolv-conf'].includes(setting.flag);
}

/** Whether the host's own configuration names the file for the same purpose. */
function isOwn({ units }: Machine, { source, path }: Reference): boolean {
  const own = referencesIn(units.flatMap(settingsOf));
  return own.some((each) => each.path === path && [source, `agent-${source}`].includes(each.source));
}

function nestedIn(text: string, { path: source, isLocal }: Reference): readonly Reference[] {
  return [...text.replace(/^\s*#.*/gm, '').matchAll(NESTED_PATH)].map(([entry, path = '']) => {
    return { source, path, isLocal, isSecret: entry.startsWith('tokenFile') };
  });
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
 * The files that a service's flags name, such as a token file or an audit policy, and the files that those name. A
 * missing file comes from the peer. With `refreshes`, so does a differing one; the host's copy is kept as
 * `PATH.replaced`.
 *
 * The peer is asked only for files that its own configuration of the role names. Otherwise an agent could obtain any
 * file of a server by naming it. In the other direction, see agent-paths.ts.
 */
export async function namedFiles(
  service: K3sService,
  machine: Machine,
  peer: Machine | null,
  refreshes: boolean,
): Promise<NamedFiles> {
  const files: TextFile[] = [];
  const existing: TextFile[] = [];
  const secrets: string[] = [];
  const peerSettings = peer?.units.filter(({ role }) => role === service.role).flatMap(settingsOf) ?? [];
  const usedByPeer = new Set(referencesIn(peerSettings).map(({ path }) => path));
  const followsAgent = peer !== null && service.role === 'agent';
  const direct = referencesIn(settingsOf(service).filter((setting) => !followsAgent || isReadByAgent(setting)));
  const problems = direct
    .filter(({ path }) => !path.startsWith('/'))
    .map(({ source, path }) =>
      configFailure(
        'relative-path',
        // The value may be the secret itself, under the wrong key.
        `${source} names ${/token|auth/.test(source) ? 'a relative path' : `the relative path ${path}`}, which cannot be copied.`,
        'Use an absolute path.',
      ),
    );
  const visited = new Set<string>();
  let pending = direct.filter(({ path }) => path.startsWith('/'));
  const reportMissing = (reference: Reference): void => {
    const { source, path } = reference;
    if (isNamedBeforeStart(service, path)) return;
    const hosts = `${machine.host.name}${usedByPeer.has(path) ? ` or ${peer?.host.name}` : ''}`;
    const problem = configFailure(
      'missing-file',
      `${source} names ${path}, which does not exist on ${hosts}.`,
      `Create the file on ${machine.host.name}, or remove the setting.`,
    );
    // Paths inside files are recognised by their key alone.
    problems.push(direct.includes(reference) ? problem : { ...problem, severity: 'warning' });
  };
  if (followsAgent) {
    const foreign = pending.filter((reference) => !isOwn(machine, reference));
    pending = pending.filter((reference) => !foreign.includes(reference));
    for (const reference of foreign) {
      const { path, isSecret } = reference;
      if (isInRuntimeDirectory(service, posix.normalize(path))) continue;
      const theirs = usedByPeer.has(path) ? (await readFiles(peer.connection, [path])).get(path) : undefined;
      const { state, warnings } = await admitAgentFile(machine, peer, reference, theirs ? [theirs.text] : []);
      problems.push(...warnings);
      if (state === 'own') continue;
      if (theirs === undefined) reportMissing(reference);
      else if (state === 'same') existing.push(theirs);
      // The agent does not choose the mode, which could make the file a program.
      else files.push({ ...theirs, mode: isSecret ? '600' : '644' });
    }
  }
  while (pending.length > 0) {
    const paths = pending.map(({ path }) => path);
    const [local, remote] = await Promise.all([
      readFiles(machine.connection, paths),
      peer &&
        readFiles(
          peer.connection,
          paths.filter((path) => usedByPeer.has(path)),
        ),
    ]);
    existing.push(...local.values());
    pending = pending.flatMap((reference) => {
      const { path, isLocal } = reference;
      if (visited.has(path) || GENERATED.test(path) || isInRuntimeDirectory(service, path)) return [];
      visited.add(path);
      const [own, theirs] = [local.get(path), remote?.get(path)];
      const isShared = refreshes && !isLocal && !SYSTEM_PATH.test(path);
      const file = isShared ? (theirs ?? own) : (own ?? theirs);
      if (file === undefined) {
        reportMissing(reference);
        return [];
      }
      const isSecret = reference.isSecret || holdsSecret(file.text);
      if (isSecret && (reference.isSecret || !isLocal) && !SYSTEM_PATH.test(path)) secrets.push(path);
      if (file.text !== own?.text)
        files.push(
          ...(own === undefined ? [] : [{ ...own, path: `${path}.replaced`, mode: '600' }]),
          isSecret ? asPrivate(file) : file,
        );
      // A path inside an agent's file would select a file of this host just as one in its unit would.
      if (followsAgent) return file === own ? nestedIn(file.text, reference) : [];
      for (const nested of nestedIn(theirs?.text ?? '', reference)) usedByPeer.add(nested.path);
      return nestedIn(file.text, reference);
    });
  }
  return { files, existing, secrets, problems };
}
