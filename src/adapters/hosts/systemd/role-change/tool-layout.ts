// Rewrites a service as its provisioning tool would, where no peer can show that.
//
// The PyratLabs role restarts k3s if any byte of its unit or config.yaml differs. It writes three command lines:
//
//   first server   server --config FILE [--token-file FILE]      and cluster-init in config.yaml
//   other server   server --server URL --config FILE --token-file FILE
//   agent          agent --server URL --token-file FILE --config FILE
//
// k3s-ansible has either cluster-init or server in config.yaml. A unit in any other form is left as it is.

import { posix } from 'node:path';
import type { ServerPosition } from '#core/operations/step.js';
import type { ServerForm } from '#core/state/observed/host.js';
import { parseToken } from '../../probes/token-digest.js';
import { rememberSecret } from '../../remote/redact-secrets.js';
import { isFlagOn, settingsOf, valueOfFlag } from '../config/service-settings.js';
import { type K3sService, quoteUnitWord, type Setting, type SettingsFile } from '../config/settings-files.js';
import { readFiles } from '../files.js';
import { CLUSTER_INIT, hostOf } from '../join-urls/settings.js';
import type { Machine } from '../machine.js';
import { withoutServerFlags } from './derive-config.js';
import { replaceTlsSan } from './tls-sans.js';

const dependsOnPosition = ({ flag }: Setting): boolean => flag === 'server' || flag === 'cluster-init';
const configOf = ({ files }: K3sService): SettingsFile => files.find(({ kind }) => kind === 'config') as SettingsFile;
const commandOf = ({ files }: K3sService): SettingsFile => files.at(-1) as SettingsFile;

/** The tool whose usual form the service has exactly, or null if the service cannot safely be rewritten. */
function detectLayout({ host, hasCollectionGuards }: Machine, service: K3sService): 'pyratlabs' | 'k3s-ansible' | null {
  const config = configOf(service);
  const command = commandOf(service);
  const isCommandInDropIn = command.path !== service.path;
  if (hasCollectionGuards || isCommandInDropIn) return null;
  const outsideConfig = settingsOf(service).filter(
    (each) => dependsOnPosition(each) && !config.settings.includes(each),
  );
  if (host.tool === 'k3s-ansible') {
    // Up to 1.1, k3s-ansible wrote a unit of its own with these flags. Later versions run the k3s installer, whose unit
    // has a line break before the role.
    const isInstallerUnit = /k3s \\\n\s+server$/.test(command.head);
    return isInstallerUnit && outsideConfig.length === 0 && config.mode !== null ? host.tool : null;
  }
  const isStock =
    command.settings.some(({ flag }) => flag === 'config') &&
    command.settings.every(({ flag }) => ['server', 'config', 'token-file'].includes(flag)) &&
    outsideConfig.every((each) => command.settings.includes(each));
  return host.tool === 'pyratlabs' && isStock ? host.tool : null;
}

/** Undefined unless the service is a server that `inPosition` can rewrite. */
export function observeServerForm(machine: Machine, service: K3sService | undefined): ServerForm | undefined {
  if (service?.role !== 'server' || detectLayout(machine, service) === null) return undefined;
  return { joins: valueOfFlag(service, 'server') !== null, initsEtcd: isFlagOn(service, 'cluster-init') };
}

/**
 * Rewrites a server as the first server, or as one that joins `url`. `member` is a server of the cluster, which may be
 * the host itself.
 */
export async function inPosition(
  machine: Machine,
  service: K3sService,
  position: ServerPosition,
  url: string,
  member: Machine,
): Promise<K3sService> {
  const layout = detectLayout(machine, service);
  if (layout === null) return service;
  if (layout === 'k3s-ansible') return inK3sAnsiblePosition(service, position, url, member);
  return inPyratLabsPosition(machine, service, position, url, member);
}

function inK3sAnsiblePosition(
  service: K3sService,
  { isFirst, initsEtcd, endpoint }: ServerPosition,
  url: string,
  member: Machine,
): K3sService {
  // The playbook adds the endpoint to the TLS SANs. `url` differs from it while the certificate lacks that name.
  const formerUrl = valueOfFlag(service, 'server');
  const formerSan = formerUrl === null ? member.host.address : hostOf(formerUrl);
  const withNewSan = replaceTlsSan(service, formerSan, endpoint);
  const config = configOf(withNewSan);
  const settings = config.settings.filter((each) => !dependsOnPosition(each));
  if (!isFirst) settings.unshift({ flag: 'server', values: [url], text: `server: ${url}\n` });
  else if (initsEtcd) settings.unshift(CLUSTER_INIT);
  return withFile(withNewSan, { ...config, settings: sortByKey(settings) });
}

async function inPyratLabsPosition(
  machine: Machine,
  service: K3sService,
  { isFirst, initsEtcd }: ServerPosition,
  url: string,
  member: Machine,
): Promise<K3sService> {
  const command = commandOf(service);
  const clusterTokenFile = await findClusterTokenFile(machine, service, member);
  let tokenFile = command.settings.find(({ flag }) => flag === 'token-file')?.values[0];
  if (isFirst) {
    // The first server reads the token file only with k3s_control_token. Otherwise the role copies k3s's own token
    // there, so a server that becomes the first loses the flag.
    const isGenerated = clusterTokenFile?.isGenerated === true && !machine.host.provisioning.declaresToken;
    const hasJoinUrl = valueOfFlag(service, 'server') !== null;
    if (hasJoinUrl && isGenerated) tokenFile = undefined;
  } else {
    tokenFile ??= clusterTokenFile?.path;
  }
  const config = configOf(service);
  const settings = config.settings.filter((each) => !dependsOnPosition(each));
  if (initsEtcd) settings.unshift(CLUSTER_INIT);
  const flags = buildFlags({ server: isFirst ? undefined : url, config: config.path, 'token-file': tokenFile });
  return withFile(withFile(service, { ...config, settings }), { ...command, settings: flags });
}

/** The agent that the PyratLabs role would make of this server; null for another layout. */
export async function asPyratLabsAgent(machine: Machine, server: K3sService, url: string): Promise<K3sService | null> {
  const tokenFile =
    detectLayout(machine, server) === 'pyratlabs' ? await findClusterTokenFile(machine, server, machine) : null;
  // A drop-in or an environment file may hold a server's settings.
  const hasExtras = server.others.length > 0 || settingsOf(server).some(({ flag }) => /^(?:AWS|ETCD)_/.test(flag));
  if (tokenFile === null || hasExtras) return null;
  const command = commandOf(server);
  const head = command.head.replace(/^Type=notify$/m, 'Type=exec').replace(/server$/, 'agent');
  const settings = buildFlags({ server: url, 'token-file': tokenFile.path, config: configOf(server).path });
  return withoutServerFlags(withFile({ ...server, role: 'agent' }, { ...command, head, settings }));
}

/** The PyratLabs role writes cluster-init, then the other keys in order and an empty line. */
export function inToolOrder(machine: Machine, service: K3sService): K3sService {
  if (detectLayout(machine, service) !== 'pyratlabs') return service;
  const config = configOf(service);
  const { init = [], keys = [] } = Object.groupBy(
    config.settings.map((each) => ({ ...each, text: each.text.replace(/\n+$/, '\n') })),
    ({ flag }) => (flag === 'cluster-init' ? 'init' : 'keys'),
  );
  return withFile(service, { ...config, settings: [...init, ...sortByKey(keys)], tail: keys.length > 0 ? '\n' : '' });
}

/** An alias must follow its anchor, so a file that has one keeps its order. */
function sortByKey(settings: readonly Setting[]): readonly Setting[] {
  if (settings.some(({ text }) => /\s&\w/.test(text))) return settings;
  return settings.toSorted((a, b) => Number(a.flag > b.flag) - Number(a.flag < b.flag));
}

/**
 * The token file of the PyratLabs role. It would override the token that the guards check for, so it is returned only
 * if it has the cluster's server token. `isGenerated`: that token has the full format in which k3s writes it.
 */
async function findClusterTokenFile(
  machine: Machine,
  service: K3sService,
  member: Machine,
): Promise<{ readonly path: string; readonly isGenerated: boolean } | null> {
  const read = async ({ connection }: Machine, path: string): Promise<string> => {
    const token = (await readFiles(connection, [path])).get(path)?.text.trim() ?? '';
    rememberSecret('token', token);
    return token;
  };
  const path = `${posix.dirname(configOf(service).path)}/cluster-token`;
  const [own, accepted] = await Promise.all([read(machine, path), read(member, `${member.dataDir}/server/token`)]);
  const { password, authority } = parseToken(own);
  return password !== '' && password === parseToken(accepted).password
    ? { path, isGenerated: authority !== null }
    : null;
}

/** The flags of a PyratLabs command line, in this order. An undefined one is left out. */
function buildFlags(flags: Readonly<Record<string, string | undefined>>): readonly Setting[] {
  // The role does not quote the brackets of an IPv6 address.
  const word = (value: string): string => (/^https:\/\/\[[\da-f:]+\]:\d+$/i.test(value) ? value : quoteUnitWord(value));
  return Object.entries(flags).flatMap(([flag, value]) =>
    value === undefined ? [] : { flag, values: [value], text: ` --${flag} ${word(value)}` },
  );
}

function withFile(service: K3sService, changed: SettingsFile): K3sService {
  return { ...service, files: service.files.map((file) => (file.path === changed.path ? changed : file)) };
}
