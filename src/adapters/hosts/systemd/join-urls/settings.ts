// The places where a systemd host keeps its join URL.
//
// Each provisioning tool has its own place: `--server` in the unit, `server:` in config.yaml, or K3S_URL in the
// environment. A new URL replaces the old one where it stands. Tools give the first server no URL at all, so a server
// may also have one in the join file, an environment file of fleet-role's own that its guards load.

import { valueOfFlag, valuesOfFlag } from '../config/service-settings.js';
import {
  type K3sService,
  newSetting,
  parseEnvironment,
  quoteEnvironmentValue,
  type Setting,
  type SettingsFile,
  type TextFile,
  withValue,
} from '../config/settings-files.js';
import { assignment, editUnitVariables, unitVariables } from '../config/unit-variables.js';
import { JOIN_FILE, type Machine } from '../machine.js';
import { replaceTlsSan } from '../role-change/tls-sans.js';

export const CLUSTER_INIT: Setting = { flag: 'cluster-init', values: ['true'], text: 'cluster-init: true\n' };

/**
 * Sets the join URL where the provisioning tool stores it. An empty URL removes it. Returns null if there is no such
 * place, as on a bootstrap server. With `replacesClusterInit`, the URL can take the place of a `cluster-init` that was
 * copied from the peer.
 */
export function withJoinUrl(service: K3sService, url: string, replacesClusterInit: boolean): K3sService | null {
  const isInUnitVariable = unitVariables(service).some(({ flag }) => flag === 'server');
  if (!isInUnitVariable) return withJoinSetting(service, url, replacesClusterInit);
  const variable = url === '' ? null : assignment('K3S_URL', url);
  const edited = editUnitVariables(service, ({ flag, text }) => (flag === 'server' ? variable : text));
  // A setting in a file would override the variable, so it needs the new URL too.
  const isAlsoInFile = valuesOfFlag(edited, 'server').length > 0;
  return isAlsoInFile ? withJoinSetting(edited, url, replacesClusterInit) : edited;
}

/** Like `withJoinUrl`, but leaves the `Environment=` lines of the unit alone. */
function withJoinSetting(service: K3sService, url: string, replacesClusterInit: boolean): K3sService | null {
  const findFileWith = (flag: string): SettingsFile | undefined =>
    service.files.find(({ settings }) => settings.some((each) => each.flag === flag));
  const replacedFlag = findFileWith('server') === undefined && replacesClusterInit ? 'cluster-init' : 'server';
  const currentFile = findFileWith(replacedFlag);
  // The collection has a dedicated file, which holds either the join URL or cluster-init.
  const collectionFile = service.files.find(({ path }) => path.endsWith('/10-join.yaml'));
  // An agent cannot start without a URL, so it gets one on its command line if there is no other place.
  const agentCommand = service.role === 'agent' ? service.files.at(-1) : undefined;
  const target = currentFile ?? collectionFile ?? agentCommand;
  if (target === undefined) return null;

  const replace = (setting: Setting, file: SettingsFile): readonly Setting[] => {
    // A server that was the first one once has kept its cluster-init beside the URL.
    const hasInit = file.settings.some((each) => each !== setting && each.flag === 'cluster-init');
    if (url === '') return file.path === collectionFile?.path && !hasInit ? [CLUSTER_INIT] : [];
    const hasUrl = replacedFlag === 'server' && Boolean(setting.values[0]);
    return [hasUrl ? withValue(setting, url) : newSetting(file, 'server', url, setting)];
  };
  // k3s-io/k3s-ansible adds the join host to every server's TLS SANs.
  const withNewSan = replaceTlsSan(service, hostOf(valueOfFlag(service, 'server') ?? ''), hostOf(url));
  const files = withNewSan.files.map((file) => {
    const settings = file.settings.flatMap((each) => (each.flag === replacedFlag ? replace(each, file) : [each]));
    if (file === target && currentFile === undefined && url !== '') settings.push(newSetting(file, 'server', url));
    return { ...file, settings };
  });
  return withJoinHost({ ...service, files }, url);
}

/** Updates the host that the collection's Tailscale wrapper waits for. */
export function withJoinHost(service: K3sService, url: string): K3sService {
  const repoint = (text: string): string => text.replace(/(?<=GITHUB_RUNNER_JOIN_HOST=)[^"\s]*/, () => hostOf(url));
  return {
    ...service,
    files: service.files.map((file) => ({ ...file, head: repoint(file.head), tail: repoint(file.tail) })),
  };
}

export function hostOf(url: string): string {
  return URL.canParse(url) ? new URL(url).hostname : '';
}

/** Parses the join file. The URL is "" if unset. The token is present only until the server has joined. */
export function parseJoinFile({ files }: Machine): { readonly url: string; readonly token: string | null } {
  const { settings } = parseEnvironment(JOIN_FILE, null, files.get(JOIN_FILE)?.text ?? '');
  const value = (flag: string): string | null => settings.find((setting) => setting.flag === flag)?.values[0] ?? null;
  return { url: value('server') ?? '', token: value('token') };
}

/** The join file with this URL and token. Without a URL, the file must not exist. */
export function buildJoinFile(url: string, token: string | null): TextFile {
  const text = `K3S_URL=${url}\n${token === null ? '' : `K3S_TOKEN=${quoteEnvironmentValue(token)}\n`}`;
  return { path: JOIN_FILE, mode: '600', text: url === '' ? null : text };
}
