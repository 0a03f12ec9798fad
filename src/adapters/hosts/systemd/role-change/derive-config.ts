// Derives a host's k3s service for a new role from that of a peer which already has the role.
//
// Each setting belongs either to the role or to the node. The result has the peer's files and role settings, with the
// host's own node settings. For example, when the agent n4 is promoted with the server n2 as its peer:
//
//   n2      k3s server --disable traefik --node-ip 10.0.0.2
//   n4      k3s agent --node-ip 10.0.0.4 --node-label disk=ssd
//   result  k3s server --disable traefik --node-ip 10.0.0.4 --node-label disk=ssd

import { isIP } from 'node:net';
import { DEFAULT_DATA_DIR, NODE_FLAGS } from '#core/fleet/node-flags.js';
import { hasRoleKey } from '#core/state/role-change/taints.js';
import { isFlagOn, mapValues, splitItems, valueOfFlag, valuesOfFlag } from '../config/service-settings.js';
import {
  type K3sService,
  newSetting,
  type Setting,
  type SettingsFile,
  spacedAs,
  withValue,
} from '../config/settings-files.js';
import { addUnitVariables, assignment, editUnitVariables, unitVariables } from '../config/unit-variables.js';
import { NOT_HOST_SPECIFIC } from './node-identity.js';

/** Flags whose values belong partly to the role and partly to the node. */
const MIXED_FLAGS: readonly string[] = ['node-taint', 'node-label'];
/** Variables that configure etcd, or the collection's join. */
const ROLE_VARIABLE = /^(?:ETCD_|GITHUB_RUNNER_JOIN_HOST$)/;

/** Whether a setting describes the machine, and so stays with it when its role changes. */
export function isNodeSetting(setting: Setting): boolean {
  const { flag } = setting;
  if (MIXED_FLAGS.includes(flag)) return !splitItems(setting).every(hasRoleKey);
  // An environment variable that is no k3s flag keeps its name, such as HTTP_PROXY or no_proxy.
  const isOtherVariable = /^[A-Z]|_proxy$/.test(flag);
  return NODE_FLAGS.has(flag) || (isOtherVariable && !ROLE_VARIABLE.test(flag));
}

/** Keeps only the role's taints and labels, or only the node's, in the settings that have both. */
function filterMixedFlags(service: K3sService, keep: 'role' | 'node'): K3sService {
  return mapValues(service, (setting) => {
    const hasRoleItems = MIXED_FLAGS.includes(setting.flag) && splitItems(setting).some(hasRoleKey);
    if (!hasRoleItems) return setting.values;
    return splitItems(setting).filter((item) => hasRoleKey(item) === (keep === 'role'));
  });
}

/** Joins the role's list and the node's list in config.yaml, where the later key would replace the earlier one. */
function withJoinedLists(service: K3sService, flag: string): K3sService {
  const configs = service.files.filter(({ kind }) => kind === 'config');
  const valuesWhere = (test: (setting: Setting) => boolean): readonly string[] =>
    valuesOfFlag({ files: configs.map((file) => ({ ...file, settings: file.settings.filter(test) })) }, flag);
  const roleValues = valuesWhere((setting) => !isNodeSetting(setting));
  const nodeValues = valuesWhere(isNodeSetting);
  const areAllInEffect = valuesOfFlag({ files: configs }, flag).length === roleValues.length + nodeValues.length;
  if (areAllInEffect) return service;
  // The first key gets all values, and the others are removed.
  const keys = configs.flatMap(({ settings }) => settings).filter((each) => each.flag === flag);
  return mapValues(service, (setting) => {
    if (setting === keys[0]) return [...roleValues, ...nodeValues];
    return keys.includes(setting) ? [] : setting.values;
  });
}

/**
 * Derives the service for the role of `peer`: a copy of the peer's files with the node-specific settings of `own`.
 * `counterparts` maps the peer's addresses to this host's.
 */
export function deriveConfig(
  peer: K3sService,
  own: K3sService | null,
  counterparts: ReadonlyMap<string, string | null> = new Map(),
): K3sService {
  // With etcd-s3, the AWS variables are the credentials for snapshots, so they belong to the role.
  const usesS3 = [peer, own].some((service) => service !== null && isFlagOn(service, 'etcd-s3'));
  const staysWithNode = (setting: Setting): boolean =>
    isNodeSetting(setting) && !(usesS3 && setting.flag.startsWith('AWS_'));
  const ownFiles = own === null ? [] : filterMixedFlags(own, 'node').files;
  // The host's node settings that have no place in the result yet, each with the file that it comes from.
  const unplaced = new Set(
    ownFiles.flatMap((from) => from.settings.filter(staysWithNode).map((setting) => ({ from, setting }))),
  );

  // A tool may bind only its servers, for example to leave port 6443 of a virtual address to a load balancer.
  const needsBindAddress = own?.role !== peer.role && valuesOfFlag({ files: ownFiles }, 'bind-address').length === 0;

  // First, each node setting of the peer gives its place to the host's settings of the same flag.
  const replacePeerSetting = (setting: Setting, file: SettingsFile): readonly Setting[] => {
    if (setting.flag === 'advertise-address' || (setting.flag === 'bind-address' && needsBindAddress))
      return withOwnAddress(setting, ownFiles, counterparts);
    if (!staysWithNode(setting)) return [setting];
    const isDataDir = setting.flag === 'data-dir';
    const replacements = [...unplaced].filter(
      (entry) => entry.setting.flag === setting.flag && (entry.from.kind === file.kind || isDataDir),
    );
    for (const entry of replacements) unplaced.delete(entry);
    // The node keeps its data directory, even if that is the default.
    if (isDataDir) return [withValue(setting, (own && valueOfFlag(own, 'data-dir')) ?? DEFAULT_DATA_DIR)];
    return replacements.map((entry) => spacedAs(entry.setting, file, setting));
  };
  const files = filterMixedFlags(peer, 'role').files.map((file) => ({
    ...file,
    settings: file.settings.flatMap((setting) => replacePeerSetting(setting, file)),
  }));

  // Then the settings that the peer lacks go into the same file as before, or else into a file of the same kind. If the
  // peer has no environment file, they become `Environment=` lines of the unit.
  const ownVariables = own === null ? [] : unitVariables(own).filter(staysWithNode);
  const unplacedVariables = new Set(ownVariables.map(({ text }) => text));
  for (const { from, setting } of unplaced) {
    if (setting.flag === 'data-dir' && setting.values[0] === DEFAULT_DATA_DIR) continue;
    const sameKind = files.filter(({ kind }) => kind === from.kind);
    const fallback = from.kind === 'config' ? sameKind[0] : sameKind.at(-1);
    const file = sameKind.find(({ path }) => path === from.path) ?? fallback;
    if (file !== undefined) file.settings.push(spacedAs(setting, file));
    else unplacedVariables.add(assignment(setting.text.replace(/=.*/s, '').trim(), setting.values[0] ?? ''));
  }

  // Last, the node variables in the peer's unit are removed, except those that this host has with the same value.
  const withoutPeerVariables = editUnitVariables({ ...peer, files }, (variable) => {
    if (!staysWithNode(variable)) return variable.text;
    const isOnBothHosts = unplacedVariables.delete(variable.text);
    return isOnBothHosts ? variable.text : null;
  });
  const derived = addUnitVariables(withoutPeerVariables, [...unplacedVariables]);
  return MIXED_FLAGS.reduce(withJoinedLists, derived);
}

/**
 * For an address that the host's former role did not need. The host gets its equivalent of the peer's address, or else
 * one of its addresses of the same IP family. Without either, the setting is dropped. A wildcard stays as it is.
 */
function withOwnAddress(
  setting: Setting,
  ownFiles: readonly SettingsFile[],
  counterparts: ReadonlyMap<string, string | null>,
): readonly Setting[] {
  const [peerAddress = ''] = setting.values;
  if (NOT_HOST_SPECIFIC.test(peerAddress)) return [setting];
  const ownAddresses = ['advertise-address', 'node-ip'].flatMap((flag) => valuesOfFlag({ files: ownFiles }, flag));
  const address = counterparts.get(peerAddress) ?? ownAddresses.find((each) => isIP(each) === isIP(peerAddress));
  return address === undefined ? [] : [withValue(setting, address)];
}

/** Flags that provisioning tools set differently on the first server. The empty name stands for a comment. */
const BOOTSTRAP_FLAGS: ReadonlySet<string> = new Set(['server', 'cluster-init', 'token', 'token-file', '']);

/** Whether two servers have the same files and settings, ignoring bootstrap and node-specific flags. */
export function hasSameSettings(one: K3sService, other: K3sService): boolean {
  const fingerprint = ({ files }: K3sService): string => {
    const settings = files.flatMap((file) =>
      file.settings.filter((each) => !BOOTSTRAP_FLAGS.has(each.flag) && !isNodeSetting(each)),
    );
    const paths = files.flatMap(({ path, mode }) => (mode === null ? [] : path));
    return JSON.stringify([paths, settings.map(({ flag, values }) => `${flag} ${values}`).sort()]);
  };
  return fingerprint(one) === fingerprint(other);
}

/**
 * Builds an agent template for a cluster without agents. The unit is named as the server's provisioning tool would name
 * it, so that the tool's next run adopts it. `token` goes into a file that only root can read.
 */
export function buildFirstAgent(server: K3sService, url: string, token: string): K3sService {
  const command = server.files.at(-1) as SettingsFile;
  // `--config` and K3S_CONFIG_FILE say where config.yaml is. They are the only settings that the agent keeps.
  const isConfigLocation = ({ flag }: Setting): boolean => flag === 'config';
  const configFlags = command.settings.filter(isConfigLocation);
  const configVariables = unitVariables(server).filter(isConfigLocation);
  const environment = server.files.find(({ path }) => path === `${server.path}.env`);
  const unit = chooseAgentUnitName(server, configFlags.length > 0, environment !== undefined);
  const renameUnit = (text: string): string => text.replaceAll(server.unit, unit);

  const fileForToken = environment ?? server.files.find(({ kind }) => kind === 'config');
  const emptiedFiles = server.files.slice(0, -1).map((file) => {
    const settings = file.settings.filter(isConfigLocation);
    if (file === fileForToken) settings.push(newSetting(file, 'token', token));
    return { ...file, path: renameUnit(file.path), mode: null, head: '', settings };
  });
  const agentCommand: SettingsFile = {
    ...command,
    path: renameUnit(command.path),
    head: renameUnit(command.head).replace(/server$/, 'agent'),
    settings: [newSetting(command, 'server', url), ...configFlags],
    tail: renameUnit(command.tail),
  };
  const files = [...emptiedFiles, agentCommand];
  const agent: K3sService = { role: 'agent', unit, path: renameUnit(server.path), files, others: [] };
  const withoutVariables = editUnitVariables(agent, () => null);
  return addUnitVariables(
    withoutVariables,
    configVariables.map(({ text }) => text),
  );
}

/** Recognises the provisioning tool by the server's files, and returns its name for an agent's unit. */
function chooseAgentUnitName(server: K3sService, passesConfigFlag: boolean, hasEnvironmentFile: boolean): string {
  // PyratLabs/ansible-role-k3s uses one unit for both roles, and always passes --config.
  if (passesConfigFlag) return server.unit;
  // Most tools run the k3s install script, which creates an environment file next to the unit.
  if (hasEnvironmentFile) return 'k3s-agent.service';
  // techno-tim/k3s-ansible has no such file.
  return 'k3s-node.service';
}

/**
 * Removes leftover server flags from an agent's config.yaml. Both roles read that file, and an agent exits on a
 * server-only flag (ValidFlags in pkg/configfilearg/defaultparser.go).
 */
export function withoutServerFlags(agent: K3sService): K3sService {
  const outsideConfig = agent.files.filter(({ kind }) => kind !== 'config').flatMap(({ settings }) => settings);
  const isSetElsewhere = (flag: string): boolean =>
    outsideConfig.some((each) => each.flag === flag && each.values.length > 0);
  const isAgentSetting = ({ flag }: Setting): boolean =>
    NODE_FLAGS.has(flag) || (JOIN_FLAGS.has(flag) && !isSetElsewhere(flag));
  const files = agent.files.map((file) =>
    file.kind === 'config' ? { ...file, settings: file.settings.filter(isAgentSetting) } : file,
  );
  return mapValues({ ...agent, files }, (setting, { kind }) =>
    kind === 'config' && MIXED_FLAGS.includes(setting.flag)
      ? splitItems(setting).filter((item) => !hasRoleKey(item))
      : setting.values,
  );
}

/** An agent accepts these too. If its unit sets one itself, the value in config.yaml is the server's and is removed. */
const JOIN_FLAGS: ReadonlySet<string> = new Set([
  'server',
  'token',
  'token-file',
  'resolv-conf',
  'disable-apiserver-lb',
]);
