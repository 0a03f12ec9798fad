// Reads a systemd host into a `Machine`.
//
// inspect.sh prints the units and the configuration, and inspect-data.sh what is in the data directory. Only the units
// say where that directory is, but it is nearly always where the inventory expects it. Both scripts therefore run in
// one command, and the second is repeated if the guess was wrong.

import { isDeepStrictEqual } from 'node:util';
import type { Host, Role } from '#core/fleet/fleet.js';
import { messageOf } from '#core/messages/errors.js';
import { AGENT_PODS, DATASTORE_PATHS, DEMOTED_DATASTORE } from '../data-directory/paths.js';
import { K3S_CONTAINERD, podFunctions } from '../pods/pod-processes.js';
import { nodeFactsFunction } from '../probes/node-facts.js';
import { RESET_JOB } from '../recovery/datastore.js';
import { confirmingTimeouts, HostError } from '../remote/command.js';
import { maskTrailingText, rememberSecret } from '../remote/redact-secrets.js';
import { remoteScript } from '../remote/script.js';
import type { Connection } from '../ssh/connection.js';
import { DEFAULT_CONFIG, findContainerdSocket, settingsOf, valueOfFlag } from './config/service-settings.js';
import {
  type K3sService,
  parseConfig,
  parseEnvironment,
  parseUnit,
  type SettingsFile,
  type TextFile,
} from './config/settings-files.js';
import { parseUnitVariables } from './config/unit-variables.js';
import { byPath, collectEntries, type ExistingFile } from './files.js';
import { CONFIG_DIRECTORY, JOIN_FILE, type Machine, ROLE_DIRECTORY, type Unit } from './machine.js';

const PROPERTIES =
  'MainPID,ActiveState,SubState,ExecMainStartTimestampMonotonic,UnitFileState,Result,NRestarts,InvocationID,ExecCondition,FragmentPath,DropInPaths,EnvironmentFiles';

export const INSPECT_SCRIPT = remoteScript('adapters/hosts/systemd/inspect.sh', {
  ROLE_DIRECTORY,
  CONFIG_DIRECTORY,
  RESET_JOB,
  PROPERTIES,
});

/** The ExecCondition with which the exadev.github_runner collection's units check the role file. */
const COLLECTION_GUARD = /^ExecCondition=\S*fleet-role-is\S* \w+ (\/\S+)/m;

/** Where k3s keeps what `inspect-data.sh` reads. Only a unit can change these defaults. */
interface Locations {
  readonly dataDir: string;
  readonly containerd: string;
  /** The role file that the collection's guards read, if the units have those. */
  readonly collectionRoleFile: string | undefined;
}

/** Marks the entry after which the output of `inspect-data.sh` begins. */
const DATA_FOLLOWS = 'data follows';

function buildDataQuery({ dataDir, containerd, collectionRoleFile }: Locations): {
  script: string;
  input: readonly string[];
} {
  const inServer = [...Object.values(DATASTORE_PATHS), 'token'];
  const markers = [...inServer.map((name) => `server/${name}`), DEMOTED_DATASTORE, AGENT_PODS];
  const inspectData = remoteScript('adapters/hosts/systemd/inspect-data.sh', { DATA_DIR: dataDir });
  return {
    script: podFunctions(containerd) + nodeFactsFunction() + inspectData,
    input: [collectionRoleFile ?? '-', dataDir, ...markers.map((name) => `${dataDir}/${name}`)],
  };
}

const withoutFinalSlash = (path: string): string => path.replace(/\/+$/, '');

/**
 * Inspects a host's units and its data directory. That takes one remote command, or two if the units put the data
 * somewhere unexpected. Throws a HostError on failure.
 */
export async function inspectMachine(connection: Connection, host: Host): Promise<Machine> {
  const confirming = confirmingTimeouts(connection);
  const expected: Locations = {
    dataDir: withoutFinalSlash(host.dataDir),
    containerd: K3S_CONTAINERD,
    collectionRoleFile: undefined,
  };
  const guess = buildDataQuery(expected);
  const script = `{ ${INSPECT_SCRIPT}\n} </dev/null 2>/dev/null\nprint_flag '${DATA_FOLLOWS}'\n${guess.script}`;
  const entries = await collectEntries(confirming, script, guess.input);
  const boundary = entries.findIndex(({ path }) => path === DATA_FOLLOWS);
  const files = byPath(boundary < 0 ? entries : entries.slice(0, boundary));
  const unitNames = [...files.keys()].flatMap((key) => /^unit (.*)$/.exec(key)?.[1] ?? []);
  const units = unitNames.flatMap((name) => readUnit(files, name) ?? []);

  const [collectionRoleFile] = units.flatMap(({ path }) => COLLECTION_GUARD.exec(contentOf(files, path))?.[1] ?? []);
  const [configuredDataDir] = units.flatMap((unit) => valueOfFlag(unit, 'data-dir') ?? []);
  const dataDir = withoutFinalSlash(configuredDataDir ?? host.dataDir);
  const actual: Locations = { dataDir, containerd: findContainerdSocket(units), collectionRoleFile };
  const query = buildDataQuery(actual);
  const data = isDeepStrictEqual(actual, expected)
    ? entries.slice(boundary + 1)
    : await collectEntries(confirming, query.script, query.input);
  for (const file of data) files.set(file.path, file);
  return {
    host,
    connection,
    files,
    units,
    dataDir,
    user: contentOf(files, 'user'),
    hostname: contentOf(files, 'hostname'),
    systemd: Number.parseInt(contentOf(files, 'systemd'), 10) || null,
    isWritable: files.has('writable'),
    roleFile: collectionRoleFile ?? `${ROLE_DIRECTORY}/role`,
    hasCollectionGuards: collectionRoleFile !== undefined,
  };
}

function contentOf(files: ReadonlyMap<string, ExistingFile>, name: string): string {
  return files.get(name)?.text.trim() ?? '';
}

/**
 * Builds a unit from two entries of inspect.sh: `unit NAME` has the output of `systemctl show`, and `runs NAME` the
 * command line of its main process. Null if the unit starts no k3s node. Its secrets are masked from here on.
 */
function readUnit(files: ReadonlyMap<string, ExistingFile>, name: string): Unit | null {
  const shown = contentOf(files, `unit ${name}`).matchAll(/^(\w+)=(.+)$/gm);
  const properties = [...shown].map(([, key = '', value = '']) => [key, value] as const);
  // systemd repeats a property such as EnvironmentFiles for each of its values.
  const listWords = (property: string): readonly string[] =>
    properties.flatMap(([key, value]) => (key === property ? value.split(' ') : []));
  const environment = listWords('EnvironmentFiles').filter((path) => path.startsWith('/'));
  const service = parseService(files, name, [...listWords('FragmentPath'), ...listWords('DropInPaths')], environment);
  if (service === null) return null;
  for (const { flag, values } of settingsOf(service)) {
    for (const value of values) rememberSecret(flag, value);
  }
  checkPaths(service);
  // With `log` set, the main process is a supervisor titled "k3s init", and the node is its child.
  const title = / (server|agent|init) /.exec(`${contentOf(files, `runs ${name}`)} `)?.[1] ?? null;
  const runs = title === 'init' ? service.role : (title as Role | null);
  return { ...service, properties: new Map(properties), runs };
}

/**
 * If a file has lost a quote or a line break, a path can contain the next setting, which may be the token. These paths
 * appear in messages and printed commands, where that could not be masked, so the inspection fails instead.
 */
function checkPaths(service: K3sService): void {
  const flag = ['data-dir', 'etcd-snapshot-dir'].find((each) => /token[=:]/i.test(valueOfFlag(service, each) ?? ''));
  if (flag !== undefined)
    throw new HostError(
      `The setting ${flag} of ${service.unit} runs on into the next setting. Restore the quote or line break after it.`,
    );
}

/**
 * Parses a unit's service from `files`, or returns null if it starts no k3s node. `paths` lists the unit file and its
 * drop-ins in increasing precedence, and `environment` its environment files. Invalid YAML throws a HostError.
 */
export function parseService(
  files: ReadonlyMap<string, TextFile>,
  unit: string,
  paths: readonly string[],
  environment: readonly string[],
): K3sService | null {
  const texts = paths.flatMap((path) => files.get(path) ?? []);
  // A drop-in can override the unit's ExecStart, so the last one counts.
  const found = texts.flatMap(({ path, mode, text }) => parseUnit(path, mode, text ?? '') ?? []).at(-1);
  const [first] = texts;
  if (found === undefined || first === undefined) return null;
  const { role, command } = found;
  const variables = [
    ...parseUnitVariables(texts.map(({ text }) => text ?? '')),
    ...environment.flatMap((path) => parseEnvironment(path, null, files.get(path)?.text ?? '').settings),
  ];
  // Unlike other variables, K3S_CONFIG_FILE takes precedence over its flag.
  const config =
    [...command.settings, ...variables].flatMap(({ flag, values }) => (flag === 'config' ? values : [])).at(-1) ??
    DEFAULT_CONFIG;
  if (!config.startsWith(`${CONFIG_DIRECTORY}/`))
    throw new HostError(
      `${unit} reads ${maskTrailingText(config)}, but fleet-role only supports configuration in ${CONFIG_DIRECTORY}. Move the file there and update --config or K3S_CONFIG_FILE.`,
    );
  const configDropIns = [...files.keys()].filter((path) => path.startsWith(`${config}.d/`)).sort();
  const parse = (parser: typeof parseConfig, path: string): SettingsFile => {
    try {
      return parser(path, files.get(path)?.mode ?? null, files.get(path)?.text ?? '');
    } catch (error) {
      throw new HostError(`${messageOf(error)}. Fix the file, because k3s cannot start with it either.`);
    }
  };
  return {
    role,
    unit,
    path: first.path,
    // Exclude the global drop-ins that apply to every service.
    others: texts.filter(
      ({ path }) => path.startsWith(first.path) && path !== command.path && !path.endsWith('/fleet-role.conf'),
    ),
    files: [
      ...environment.filter((path) => path !== JOIN_FILE).map((path) => parse(parseEnvironment, path)),
      ...[config, ...configDropIns].map((path) => parse(parseConfig, path)),
      command,
    ],
  };
}
