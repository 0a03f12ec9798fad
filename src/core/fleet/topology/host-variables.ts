// Reads and validates the individual settings of a host for `declareHost`. An invalid value is recorded in the reader.

import type { Inventory, Variable } from '#core/inventory/inventory.js';
import type {
  ChecksumPin,
  ClusterSettings,
  Datastore,
  DeclaredVersion,
  Host,
  Provisioning,
  Role,
  ToolName,
} from '../fleet.js';
import { isJoinable, parseJoinUrl } from '../join-urls.js';
import { parseK3sVersion } from '../k3s-version.js';
import type { RoleSettings } from '../node-flags.js';
import { isOverride } from '../tools/collection-override.js';
import { TLS_SANS } from '../tools/collection-settings.js';
import type { VariableReader } from '../variable-reader.js';
import {
  COLLECTION_VARIABLES,
  ENABLED,
  ENDPOINT_VARIABLES,
  K3S_SHA256,
  PREFIX,
  ROLLOUT,
  UPGRADE,
  VERSION_VARIABLES,
} from '../variables.js';
import { withoutBrackets } from './connection.js';
import { isOn, type K3sSettings } from './k3s-settings.js';
import { readRoleSettings } from './tool-settings.js';

const DEFAULT_MAX_SERVERS = 5;

const DEFAULT_API_PORT = 6443;

/** Built once, because every host looks up every name. */
const FULL_NAMES = new Map(COLLECTION_VARIABLES.map((short) => [short, PREFIX + short]));

export const prefixed = (short: string): string => FULL_NAMES.get(short) ?? PREFIX + short;

export function readClusterSettings(reader: VariableReader, datastore: Datastore): ClusterSettings {
  // fleet-role's switch defaults to that of the collection's role controller.
  const isControllerOn = reader.boolean(prefixed('role_controller'), false);
  return {
    isEnabled: reader.boolean(ENABLED, isControllerOn),
    rollsOut: reader.boolean(ROLLOUT, false),
    upgradesOnApply: reader.boolean(UPGRADE, false),
    maxServers: reader.integer(prefixed('max_servers'), DEFAULT_MAX_SERVERS, 1, 99),
    apiPort: reader.integer(reader.nameOf(prefixed('api_port'), 'api_port'), DEFAULT_API_PORT, 1, 65_535),
    datastore,
  };
}

export function readServerUrl(reader: VariableReader): string | null {
  const isValid = (url: string): boolean => parseJoinUrl(url) !== null;
  return reader.matching(prefixed('server_url'), isValid, 'https://HOST:PORT without a path or query', 'bad-join-url');
}

type ComposeProject = Pick<
  Host,
  'directory' | 'composeProject' | 'composeFiles' | 'declaresOverride' | 'containers' | 'dockerContext'
>;

/** `composeFiles` is the inventory's list, which may include fleet-role's override. */
export function readComposeProject(reader: VariableReader, composeFiles: readonly string[]): ComposeProject {
  return {
    directory: readDirectory(reader),
    composeProject: reader.text(prefixed('compose_project')) ?? 'github-runner',
    composeFiles: composeFiles.filter((path) => !isOverride(path)),
    declaresOverride: composeFiles.some(isOverride),
    containers: {
      k3s: reader.text(prefixed('container_name')) ?? 'github-runner-k3s',
      'k3s-agent': reader.text(prefixed('agent_container_name')) ?? 'github-runner-k3s-agent',
    },
    dockerContext: reader.text(prefixed('docker_context')) ?? null,
  };
}

function readDirectory(reader: VariableReader): string {
  const isUsable = (text: string): boolean =>
    /^(?:\/|~\/|~$)/.test(text) && !/(?:^|\/)\.\.(?:\/|$)/.test(text) && !text.includes(':');
  const accepted = 'a path that starts with "/" or "~/" and contains neither ".." nor ":"';
  const given = reader.matching(prefixed('dir'), isUsable, accepted);
  return given?.replace(/(?<=[^/])\/+$/, '') ?? '~/.github-runner';
}

/** Finds the variable that sets k3s's `datastore-endpoint`, as a flag or through a collection's own setting. */
export function findExternalDatabase(inventory: Inventory, reader: VariableReader, k3s: K3sSettings): Variable | null {
  const setting = k3s['datastore-endpoint'];
  if (isOn(setting)) return setting.variable;
  const hasValue = (name: string): boolean => {
    const resolved = inventory.resolve(reader.host, name);
    return resolved?.kind !== 'known' || !/^(?:|false)$/i.test(String(resolved.value ?? ''));
  };
  const named = inventory.namesOf(reader.host).find((name) => /datastore_endpoint$/i.test(name) && hasValue(name));
  const toggle = reader.boolean('use_external_database', false) ? 'use_external_database' : undefined;
  return inventory.valuesOf(reader.host, named ?? toggle ?? '')[0] ?? null;
}

/**
 * The address that other nodes use to reach a host: its `node_address`, or else its name in the tailnet. Without
 * either, it is the node name in the collection's layout, where `role` is null, and the SSH address otherwise.
 */
export function readAddress(
  reader: VariableReader,
  nodeName: string | null,
  role: Role | null,
  sshAddress: string,
): string {
  const given = reader.text(prefixed('node_address'));
  const domain = reader.text(prefixed('tailnet_domain'))?.replace(/^\.+/, '') ?? '';
  // If both are set, `ansible_ssh_host` is the external address and nodes join through `ansible_host`.
  const ansibleHost = role === 'server' ? reader.text(reader.nameOf('ansible_host', 'ansible_ssh_host')) : undefined;
  if (given !== undefined) return checkAddress(reader, prefixed('node_address'), given);
  if (domain !== '' && nodeName !== null)
    return checkAddress(reader, prefixed('tailnet_domain'), `${nodeName}.${domain}`);
  const fallback = role === null ? (nodeName ?? reader.host) : (ansibleHost ?? sshAddress);
  return checkAddress(reader, 'ansible_host', fallback);
}

/** Returns the address without brackets. If it is invalid, the problem is attributed to `variable`. */
function checkAddress(reader: VariableReader, variable: string, written: string): string {
  const address = withoutBrackets(written);
  if (isJoinable(address)) return address;
  const message = `The node address of ${reader.host} is ${reader.quote(variable, address)}, which is not valid in a join URL. Set ${prefixed('node_address')} to a hostname or an IP address.`;
  // An invalid node name is reported separately.
  if (reader.isSet(variable)) reader.problem('bad-value', variable, message);
  return address;
}

/** An apply writes these to the servers, so the remains of a broken template must not pass for names. */
export function readTlsSans(reader: VariableReader): readonly string[] | null {
  const names = reader.texts(TLS_SANS);
  const broken = names?.find((name) => /[{}]/.test(name));
  if (broken !== undefined)
    reader.problem(
      'bad-value',
      TLS_SANS,
      `${TLS_SANS} has ${reader.quote(TLS_SANS, broken)}, which is not a hostname or an IP address. Put each whole template in quotes.`,
    );
  return names;
}

export function readHeadscale(reader: VariableReader): Host['headscale'] {
  const mesh = reader.textIfKnown(prefixed('mesh'));
  if (mesh === 'headscale_in_cluster') return { isInCluster: true, host: null };
  return mesh === 'headscale_hosted'
    ? { isInCluster: false, host: reader.textIfKnown(prefixed('headscale_host')) || null }
    : null;
}

export function readEtcdLan(reader: VariableReader): Host['etcdLan'] {
  if (!reader.boolean(prefixed('etcd_peers_over_lan'), false)) return null;
  const variable = prefixed('etcd_lan_address');
  return { isDeclared: reader.isSet(variable), address: reader.matching(variable, isJoinable, 'an IP address') };
}

export function readVersion(inventory: Inventory, reader: VariableReader): DeclaredVersion | null {
  const variable = reader.nameOf(...VERSION_VARIABLES);
  const text = reader.textIfKnown(variable)?.trim() ?? '';
  if (!/^[\w.+%-]{1,64}$/.test(text)) return null;
  const pin = readChecksumPin(inventory, reader.host);
  return { text: parseK3sVersion(text)?.text ?? text, variable, pin, ...reader.location(variable) };
}

export function readEndpoint(reader: VariableReader): string | null {
  const endpoint = reader.matching(
    reader.nameOf(...ENDPOINT_VARIABLES),
    (text) => isJoinable(withoutBrackets(text)),
    'a hostname or an IP address, without a scheme or port',
  );
  return endpoint === null ? null : withoutBrackets(endpoint);
}

/**
 * Reads the checksum that the collection requires of a host's k3s binary; undefined if it is unset or empty.
 * The variable names neither a release nor an architecture. The playbook compares it with whichever binary the host is
 * to get, so a checksum that is left over from another release fails.
 */
function readChecksumPin(inventory: Inventory, host: string): ChecksumPin | undefined {
  const resolved = inventory.resolve(host, K3S_SHA256);
  if (resolved === null) return undefined;
  const value = resolved.kind === 'known' ? resolved.value : undefined;
  if (value === null || value === '') return undefined;
  const text = typeof value === 'string' ? value.trim().toLowerCase() : '';
  return { sha256: /^[0-9a-f]{64}$/.test(text) ? text : null, file: resolved.file, line: resolved.line };
}

export function readProvisioning(inventory: Inventory, reader: VariableReader, tool: ToolName): Provisioning {
  const { host } = reader;
  const has = (name: string): boolean => inventory.valuesOf(host, name).length > 0;
  const settings: { [R in Role]?: RoleSettings } = {};
  return {
    settingsAs(role) {
      settings[role] ??= readRoleSettings(inventory, host, tool, role);
      return settings[role];
    },
    declaresEtcd: reader.boolean('k3s_etcd_datastore', false),
    declaresToken: has('k3s_control_token'),
    choosesPrimary: has('k3s_primary_control_node') || has('k3s_control_delegate'),
  };
}
