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
import type { ServerPosition } from '../../operations/step.js';
import type { ServerForm } from '../../state/observation.js';
import { rememberSecret } from '../redact.js';
import { parseToken } from '../token-digest.js';
import {
  CLUSTER_INIT,
  hostOf,
  isFlagOn,
  replaceTlsSan,
  settingsOf,
  valueOfFlag,
  withoutServerFlags,
} from './derive-config.js';
import { readFiles } from './files.js';
import type { Machine } from './machine.js';
import { type K3sService, type Setting, type SettingsFile, unitWord } from './settings.js';

const isPositional = ({ flag }: Setting): boolean => flag === 'server' || flag === 'cluster-init';
const configOf = ({ files }: K3sService): SettingsFile => files.find(({ kind }) => kind === 'config') as SettingsFile;
const commandOf = ({ files }: K3sService): SettingsFile => files.at(-1) as SettingsFile;

function layoutOf({ host, hasOwnGuards }: Machine, service: K3sService): 'pyratlabs' | 'k3s-ansible' | null {
  const [config, command] = [configOf(service), commandOf(service)];
  if (hasOwnGuards || command.path !== service.path) return null;
  const outside = settingsOf(service).filter((each) => isPositional(each) && !config.settings.includes(each));
  // Up to 1.1, k3s-ansible wrote a unit of its own with these flags. It now runs the installer, which ends lines so.
  if (host.tool === 'k3s-ansible')
    return outside.length === 0 && config.mode !== null && /k3s \\\n\s+server$/.test(command.head) ? host.tool : null;
  const isStock =
    command.settings.some(({ flag }) => flag === 'config') &&
    command.settings.every(({ flag }) => ['server', 'config', 'token-file'].includes(flag)) &&
    outside.every((each) => command.settings.includes(each));
  return host.tool === 'pyratlabs' && isStock ? host.tool : null;
}

export function serverFormOf(machine: Machine, service: K3sService | undefined): ServerForm | undefined {
  if (service?.role !== 'server' || layoutOf(machine, service) === null) return undefined;
  return { joins: valueOfFlag(service, 'server') !== null, initsEtcd: isFlagOn(service, 'cluster-init') };
}

/** `member` is a server of the cluster, which may be the host itself. */
export async function inPosition(
  machine: Machine,
  service: K3sService,
  { isFirst, initsEtcd, endpoint }: ServerPosition,
  url: string,
  member: Machine,
): Promise<K3sService> {
  const layout = layoutOf(machine, service);
  if (layout === null) return service;
  const formerUrl = valueOfFlag(service, 'server');
  const init = initsEtcd ? [CLUSTER_INIT] : [];
  if (layout === 'k3s-ansible') {
    // The playbook adds the address that nodes join to the TLS SANs.
    const formerSan = formerUrl === null ? member.host.address : hostOf(formerUrl);
    const named = replaceTlsSan(service, formerSan, isFirst ? endpoint : hostOf(url));
    const keys = isFirst ? init : [{ flag: 'server', values: [url], text: `server: ${url}\n` }];
    const others = configOf(named).settings.filter((each) => !isPositional(each));
    return withFile(named, { ...configOf(named), settings: sorted([...keys, ...others]) });
  }
  const named = commandOf(service).settings.find(({ flag }) => flag === 'token-file')?.values[0];
  const own = await tokenFileOf(machine, service, member);
  // The first server reads the token file only with k3s_control_token. Otherwise the role copies k3s's own token there.
  const isGenerated = own?.isGenerated === true && !machine.host.provisioning.declaresToken;
  const tokenFile = isFirst ? (formerUrl !== null && isGenerated ? undefined : named) : (named ?? own?.path);
  const config = configOf(service);
  const settings = [...init, ...config.settings.filter((each) => !isPositional(each))];
  const words = wordsFor({ server: isFirst ? undefined : url, config: config.path, 'token-file': tokenFile });
  return withFile(withFile(service, { ...config, settings }), { ...commandOf(service), settings: words });
}

/** The agent that the PyratLabs role would make of this server; null for another layout. */
export async function asPyratLabsAgent(machine: Machine, server: K3sService, url: string): Promise<K3sService | null> {
  const tokenFile = layoutOf(machine, server) === 'pyratlabs' ? await tokenFileOf(machine, server, machine) : null;
  // A drop-in or an environment file may hold a server's settings.
  const hasExtras = server.others.length > 0 || settingsOf(server).some(({ flag }) => /^(?:AWS|ETCD)_/.test(flag));
  if (tokenFile === null || hasExtras) return null;
  const command = commandOf(server);
  const head = command.head.replace(/^Type=notify$/m, 'Type=exec').replace(/server$/, 'agent');
  const settings = wordsFor({ server: url, 'token-file': tokenFile.path, config: configOf(server).path });
  return withoutServerFlags(withFile({ ...server, role: 'agent' }, { ...command, head, settings }));
}

/** The PyratLabs role writes cluster-init, then the other keys in order and an empty line. */
export function inToolOrder(machine: Machine, service: K3sService): K3sService {
  if (layoutOf(machine, service) !== 'pyratlabs') return service;
  const config = configOf(service);
  const { init = [], keys = [] } = Object.groupBy(
    config.settings.map((each) => ({ ...each, text: each.text.replace(/\n+$/, '\n') })),
    ({ flag }) => (flag === 'cluster-init' ? 'init' : 'keys'),
  );
  return withFile(service, { ...config, settings: [...init, ...sorted(keys)], tail: keys.length > 0 ? '\n' : '' });
}

/** An alias must follow its anchor, so a file that has one keeps its order. */
function sorted(settings: readonly Setting[]): readonly Setting[] {
  if (settings.some(({ text }) => /\s&\w/.test(text))) return settings;
  return settings.toSorted((a, b) => Number(a.flag > b.flag) - Number(a.flag < b.flag));
}

/** The role's token file, if it has the server token. It overrides the token that the guards check for. */
async function tokenFileOf(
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

function wordsFor(flags: Readonly<Record<string, string | undefined>>): readonly Setting[] {
  // The role does not quote the brackets of an IPv6 address.
  const word = (value: string): string => (/^https:\/\/\[[\da-f:]+\]:\d+$/i.test(value) ? value : unitWord(value));
  return Object.entries(flags).flatMap(([flag, value]) =>
    value === undefined ? [] : { flag, values: [value], text: ` --${flag} ${word(value)}` },
  );
}

function withFile(service: K3sService, changed: SettingsFile): K3sService {
  return { ...service, files: service.files.map((file) => (file.path === changed.path ? changed : file)) };
}
