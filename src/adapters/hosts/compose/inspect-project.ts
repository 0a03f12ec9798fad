// Reads a Compose host into a `Project`, usually with one remote command.
//
// inspect.sh prints lines that start with a key, such as `role server`, `env 3:K3S_NODE_NAME=n4` or `container {…}`.
// The files of a volume have the prefix `in VOLUME`. After the line `config` follows Compose's own JSON for the
// project, and after `project ` Compose's error, if any.

import type { Host, Role } from '#core/fleet/fleet.js';
import { OVERRIDE } from '#core/fleet/tools/collection-override.js';
import type { Unreachable } from '#core/state/observed/host.js';
import { quote } from '#core/text/quoting.js';
import { INSPECT_FORMAT_1, readFormat1 } from '../format-migration/compose.js';
import { listStranded } from '../format-migration/role-volume.js';
import { confirmingTimeouts, describeFailure, HostError } from '../remote/command.js';
import { firstLine, valuesIn } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';
import type { ConnectedHost } from '../runtime.js';
import type { Result } from '../ssh/connection.js';
import { ENGINE_FUNCTIONS, parseEngine } from './engine.js';
import { ENV_NAMES, type EnvVariable, isCollectionEnv, isEnvName } from './env.js';
import { composeFilesWithOverride } from './files.js';
import {
  type Container,
  type CreatedService,
  type Definition,
  HOST_DIRECTORY,
  type OtherService,
  type Project,
  projectPreamble,
  ROLE_MOUNT,
  readRestarts,
} from './project.js';
import { type DeclaredVolume, locateRoleDirectory } from './role-directory.js';
import { LIST_ROLE_FILES, listVolumeScript, parseRoleFiles } from './role-files.js';

export const PROJECT_SECONDS = 60;

/** Like `readProject`, except that a status reuses the project that it has observed, and a failure is thrown. */
export async function inspectProject(own: ConnectedHost): Promise<Project> {
  const project = own.inspections?.project ?? (await readProject(own));
  if ('kind' in project) throw new HostError(project.message);
  return project;
}

/** Always asks the host. Only an `Unreachable` has the key `kind`, by which callers tell the two results apart. */
export async function readProject({ connection, host, inspections }: ConnectedHost): Promise<Project | Unreachable> {
  const run = (script: string): Promise<Result> => confirmingTimeouts(connection).run(script, '', PROJECT_SECONDS);
  const lists = inspections?.memory.lists ?? null;
  const result = await run(inspectScript(host, lists?.fingerprint));
  if (result.kind !== 'done') return asUnreachable(host, result);
  let { stdout } = result;
  // If the project is unchanged, the script ends at its fingerprint, and the rest comes from memory (see memory.ts).
  if (lists !== null && stdout.endsWith(`fingerprint ${lists.fingerprint}\n`)) stdout += lists.text;
  else inspections?.memory.rememberLists(stdout);
  let project = parseProject({ stdout });
  if (project.dockerError !== null) return project;

  // The playbook copies its override to every host. Until COMPOSE_FILE lists it, Compose does not show what it mounts.
  let withOverride: string | undefined;
  const { value, isListed } = composeFilesWithOverride(project);
  if (project.override !== null && !isListed && project.composeError === null) {
    const config = `COMPOSE_FILE=${quote(value)} compose --profile '*' config --no-interpolate --format json || :`;
    const asked = await run(projectPreamble(host) + config);
    if (asked.kind !== 'done') return asUnreachable(host, asked);
    withOverride = asked.stdout;
    project = parseProject({ stdout }, withOverride);
  }
  if (project.roleDirectory.volume === null || project.unreadFiles === null) return project;

  const listed = await run(projectPreamble(host, ':') + listVolumeScript(project));
  if (listed.kind !== 'done' && listed.kind !== 'exited') return asUnreachable(host, listed);
  const lines = listed.kind === 'done' ? listed.stdout : `error ${describeFailure(listed)}`;
  return parseProject({ stdout: `${lines}\n${stdout}` }, withOverride);
}

export function asUnreachable(host: Host, result: Exclude<Result, { kind: 'done' }>): Unreachable {
  if (result.kind === 'unreachable') return result;
  return {
    kind: 'unreachable',
    message: `${host.name} could not be inspected: ${describeFailure(result)}.`,
    answersSsh: true,
  };
}

/**
 * A Go template that prints one line of JSON per container. It omits secrets and only shows whether a token is set. A
 * running container whose role directory is a volume also gets the line `reader ID VOLUME`.
 */
const CONTAINER_FORMAT =
  `container {"id":{{json .Id}},"name":{{json .Name}},"image":{{json .Image}},"state":{{json .State.Status}},
"imageName":{{json .Config.Image}},"startedAt":{{json .State.StartedAt}},"restarts":{{.RestartCount}},"hostname":{{json .Config.Hostname}},
"mounts":{{json .Mounts}},"labels":{{json .Config.Labels}},
"command":[{{json .Path}}{{range $i, $word := .Args}}{{if lt $i 2}},{{json $word}}{{end}}{{end}}],
"environment":{ {{- range .Config.Env}}{{$pair := split . "="}}{{$name := index $pair 0}}
{{- if eq $name "K3S_URL" "K3S_JOIN_SERVER_URL" "K3S_NODE_NAME" "K3S_TLS_SAN_LIST" "FLEET_ROLE_DIR"}}{{json $name}}:{{json (index $pair 1)}},{{end}}
{{- if eq $name "K3S_MESH_SELF_HOSTED_HEALTH_URL"}}{{if index $pair 1}}"headscale":"yes",{{end}}{{end}}
{{- if eq $name "K3S_TOKEN" "K3S_TOKEN_FILE"}}{{if index $pair 1}}"token":"yes",{{end}}{{end}}{{end -}} "":""}}
{{- if eq .State.Status "running"}}{{range .Mounts}}{{if and (eq .Destination "${ROLE_MOUNT}") (eq .Type "volume")}}
{{- println}}reader {{$.Id}} {{.Name}}{{end}}{{end}}{{end}}`.replaceAll('\n', '');

/**
 * The script whose output `parseProject` reads. It ends early if the project has the `remembered` fingerprint.
 * `--no-interpolate` keeps the secrets in .env on the host.
 */
export function inspectScript(host: Host, remembered = ''): string {
  const inspect = remoteScript('adapters/hosts/compose/inspect.sh', {
    LIST_ROLE_FILES,
    HOST_DIRECTORY,
    ROLE_MOUNT,
    OVERRIDE,
    REMEMBERED: remembered,
    ENV_NAMES: ENV_NAMES.join('|'),
    CONTAINER_FORMAT,
    SERVER_CONTAINER: host.containers.k3s,
    AGENT_CONTAINER: host.containers['k3s-agent'],
  });
  return `${projectPreamble(host, `{ printf 'missing %s\\n' ${quote(host.directory)}; cd /; }`)}
${INSPECT_FORMAT_1}${ENGINE_FUNCTIONS}${inspect}`;
}

function parseConfig(json: string): Config {
  return json.trim() === '' ? {} : JSON.parse(json);
}

/** `withOverride` is Compose's JSON for the project as it would be if COMPOSE_FILE listed the override. */
export function parseProject(result: { readonly stdout: string }, withOverride?: string): Project {
  const [keyedLines = '', configOutput = ''] = result.stdout.split(/^config$/m);
  const [configJson = '', configError = ''] = configOutput.split(/^project /m);
  const config = parseConfig(configJson);
  const lines = keyedLines.split('\n');
  const valuesOf = (key: string): string[] => valuesIn(lines, key).map((value) => value.trim());
  const [missingDirectory] = valuesOf('missing');
  const containers = valuesOf('container').map((text) => readContainer(text, valuesOf('image')));
  const services = config.services ?? {};
  const definitions = readServices(services);
  const env = valuesOf('env').flatMap(parseEnvLine);
  const dockerProblem = parseEngine(valuesOf);
  const layout = {
    override: identifyOverride(valuesOf('override')[0]),
    belongsToCollection: lines.includes('collection') || isCollectionEnv(env),
    containers: byRole(containers),
    volumes: mapVolumeNames(valuesOf('volume'), config.volumes ?? {}),
  };
  const guarded = withOverride ? parseConfig(withOverride) : config;
  const roleDirectory = locateRoleDirectory({
    ...layout,
    projectName: config.name ?? '',
    definitions: readServices(guarded.services ?? {}),
    declaredVolumes: guarded.volumes ?? {},
    projectPaths: valuesOf('directory'),
  });
  return {
    ...layout,
    roleDirectory,
    ...readFiles(lines, roleDirectory.volume?.name),
    format1: readFormat1(lines),
    env,
    definitions: byRole(definitions),
    otherServices: readOtherServices(services).filter(
      ({ service }) => !definitions.some((each) => each.service === service),
    ),
    created: valuesOf('container').flatMap(readCreatedService),
    hasOwnVolumes: valuesOf('volume').length > 0,
    hasDirectory: missingDirectory === undefined,
    context: valuesOf('context')[0] || 'in use',
    dockerError: dockerProblem?.why ?? null,
    engine: dockerProblem?.engine,
    composeError:
      missingDirectory === undefined
        ? explainComposeError(configError)
        : `the project directory ${missingDirectory} does not exist`,
  };
}

/** Reads the role directory, which is `volume` if there is one. */
function readFiles(lines: readonly string[], volume?: string): Pick<Project, 'files' | 'hostFiles' | 'unreadFiles'> {
  const own = volume === undefined ? lines : valuesIn(lines, `in ${volume}`);
  const hostFiles = parseRoleFiles(volume === undefined ? [] : lines);
  let [unread] = valuesIn(lines, 'unreadable').map((name) => `${HOST_DIRECTORY}/${name} cannot be read`);
  if (volume !== undefined && (!own.includes('listed') || valuesIn(own, 'unreadable').length > 0))
    unread = `the volume ${volume} cannot be read (${firstLine(valuesIn(lines, 'error').join('\n')) || 'no error was given'})`;
  if (unread !== undefined) return { files: new Map(), hostFiles, unreadFiles: unread };
  return { files: new Map([...parseRoleFiles(own), ...listStranded({ hostFiles })]), hostFiles, unreadFiles: null };
}

function explainComposeError(output: string): string | null {
  // Without the plugin, Docker takes the first option after `compose` for one of its own.
  if (/unknown flag: --project-name|'compose' is not a docker command|unknown command: docker compose/.test(output))
    return 'Docker finds no Compose plugin. Install it, or link it into ~/.docker/cli-plugins, so that "docker compose version" works over SSH';
  return firstLine(output) || null;
}

function byRole<T extends { readonly role: Role }>(all: readonly (T | null)[]): Record<Role, T | null> {
  const find = (role: Role): T | null => all.find((each) => each?.role === role) ?? null;
  return { server: find('server'), agent: find('agent') };
}

/** `header` is the first line of the override file, if that exists. */
function identifyOverride(header: string | undefined): Project['override'] {
  if (header === undefined) return null;
  return header.startsWith('# Written by fleet-role') ? 'own' : 'foreign';
}

/** Parses a line of `grep -n`, such as `3:export K3S_NODE_NAME="n4"`. */
function parseEnvLine(line: string): EnvVariable | [] {
  const [, number = '', name = '', value = ''] = /^(\d+): *(?:export +)?([^=]+)=(.*)$/s.exec(line) ?? [];
  if (!isEnvName(name)) return [];
  return { line: Number(number), name, value: value.trim().replace(/^(["'])(.*)\1$/s, '$2') };
}

/** `listed` has a line `KEY NAME` for each volume that Compose has created. An external volume is only `declared`. */
function mapVolumeNames(listed: readonly string[], declared: NonNullable<Config['volumes']>): Project['volumes'] {
  const names = new Map(listed.map((line) => line.split(' ') as [string, string]));
  for (const [key, volume] of Object.entries(declared)) {
    if (volume?.external) names.set(key, volume.name ?? key);
  }
  return names;
}

/** Extracts the role and the program from a command such as `/bin/sh /usr/local/bin/node agent`. */
function parseCommand(words: readonly string[]): { readonly role: Role; readonly entrypoint: string } | null {
  const role = words.find((word) => word === 'server' || word === 'agent');
  if (role === undefined) return null;
  return { role, entrypoint: words.find((word) => word.startsWith('/') && !/\/(?:ba|da|a)?sh$/.test(word)) ?? '' };
}

/** Parses a line of `CONTAINER_FORMAT`. Null unless it is a k3s node. `images` are the IDs of the existing images. */
function readContainer(text: string, images: readonly string[]): Container | null {
  const { command, environment, labels, hostname, ...inspected } = JSON.parse(text);
  const runs = parseCommand(command);
  // Other services of the project may have an "agent" too, and `docker compose run` leaves containers behind.
  if (runs === null || !/k3s/i.test(text) || labels?.['com.docker.compose.oneoff'] === 'True') return null;
  const mounts: Container['mounts'] = inspected.mounts ?? [];
  const targets = mounts.map(({ Destination }) => Destination);
  return {
    ...inspected,
    ...runs,
    name: inspected.name.replace(/^\//, ''),
    // The containerd image store drops an image when its name is rebuilt, even if a container uses it.
    image: images.includes(inspected.image) ? inspected.image : inspected.imageName,
    mounts,
    redirection: findRedirection(JSON.stringify(environment), JSON.stringify(targets)),
    restarts: readRestarts(inspected.state, inspected.restarts).restarts,
    nodeName: environment.K3S_NODE_NAME || hostname,
    joinUrl: (runs.role === 'server' ? environment.K3S_JOIN_SERVER_URL : environment.K3S_URL) ?? '',
    tlsSans: environment.K3S_TLS_SAN_LIST ?? null,
    token: environment.token === 'yes',
    hostsHeadscale: environment.headscale === 'yes',
    files: labels?.['com.docker.compose.project.config_files']?.split(',') ?? [],
  };
}

/** Both arguments are JSON, because Compose has several forms for variables and for mounts. */
function findRedirection(environment: string, mounts: string): string | null {
  const directory = /"FLEET_ROLE_DIR(?:=|":")([^"]+)/.exec(environment)?.[1] ?? ROLE_MOUNT;
  if (directory !== ROLE_MOUNT) return `FLEET_ROLE_DIR=${directory}`;
  const nested = new RegExp(`${ROLE_MOUNT}/[^":]+`).exec(mounts)?.[0];
  return nested === undefined ? null : `a mount at ${nested}`;
}

function readCreatedService(text: string): CreatedService | [] {
  const { labels } = JSON.parse(text);
  if (labels?.['com.docker.compose.oneoff'] === 'True') return [];
  return { project: labels?.['com.docker.compose.project'], service: labels?.['com.docker.compose.service'] };
}

type Services = Record<string, Record<string, unknown>>;

interface Config {
  readonly name?: string;
  readonly services?: Services;
  readonly volumes?: Readonly<Record<string, DeclaredVolume | null>>;
}

const profilesOf = ({ profiles }: Services[string]): readonly string[] => [profiles ?? []].flat().map(String);

function readOtherServices(services: Services): readonly OtherService[] {
  return Object.entries(services).map(([service, definition]) => {
    const { scale, deploy, provider } = definition as {
      scale?: unknown;
      deploy?: { replicas?: unknown };
      provider?: unknown;
    };
    // A provider runs its service outside the engine.
    const replicas = String(provider === undefined ? (scale ?? deploy?.replicas ?? 1) : 0);
    return { service, profiles: profilesOf(definition), replicas };
  });
}

/** In the JSON of a service: a mount at or above k3s's configuration, or a setting that moves it. */
const CONFIG_FILE = /\/etc\/rancher(?:\/k3s)?\/?[":]|\/etc\/rancher\/k3s\/config|K3S_CONFIG_FILE|[" ](?:--config|-c=)/;

function readServices(services: Services): (Definition & { readonly role: Role })[] {
  return Object.entries(services).flatMap(([service, definition]) => {
    const words = [definition.entrypoint, definition.command].flat().flatMap((word) => String(word ?? '').split(/\s+/));
    const runs = parseCommand(words);
    if (runs === null || !/k3s/i.test(service + JSON.stringify(definition))) return [];
    const { environment = {}, configs, secrets, tmpfs } = definition;
    return {
      service,
      ...runs,
      words,
      hasConfigFile: CONFIG_FILE.test(JSON.stringify(definition)),
      publishesPorts: [definition.ports ?? []].flat().length > 0,
      readsVersion: /\bK3S_VERSION\b/.test(JSON.stringify(definition)),
      volumes: (definition.volumes ?? []) as Definition['volumes'],
      profiles: profilesOf(definition),
      redirection: findRedirection(JSON.stringify(environment), JSON.stringify([configs, secrets, tmpfs])),
    };
  });
}
