import { OVERRIDE } from '../../fleet/collection-override.js';
import type { Host, Role } from '../../fleet/fleet.js';
import type { EngineFault } from '../../state/observation.js';
import { quote } from '../../text/quoting.js';
import { type Format1, INSPECT_FORMAT_1, readFormat1 } from '../format-migration/compose.js';
import { firstLine } from '../output.js';
import { RECOVERY_FILES } from '../recovery/files.js';
import { remoteScript } from '../remote-script.js';
import type { Result } from '../ssh/connection.js';
import { ENGINE_FUNCTIONS, parseEngine } from './engine.js';
import { ENV_NAMES, type EnvVariable, isEnvName } from './env.js';

/** The mount point of the role directory in both services. */
export const ROLE_MOUNT = '/etc/github-runner';
export const DATA = '/var/lib/rancher/k3s';
/** On a fenced host, names the role that has the node's local-path volumes. */
export const HOLDER_FILE = 'volumes';
/** The state files in the role directory, fleet-role.d. */
export const ROLE_FILES: readonly string[] = [
  'role',
  'join-url',
  'applied-role',
  'servers',
  'cluster',
  HOLDER_FILE,
  ...RECOVERY_FILES,
];

export const otherRole = (role: Role): Role => (role === 'server' ? 'agent' : 'server');

/** A k3s container. */
export interface Container {
  readonly id: string;
  readonly name: string;
  /** An image for temporary containers, and the name of the one that this container was created from. */
  readonly image: string;
  readonly imageName: string;
  readonly role: Role;
  /** The program that the container runs, ignoring any shell that wraps it. */
  readonly entrypoint: string;
  /** The Docker status, such as created, running, restarting or exited. */
  readonly state: string;
  readonly startedAt: string;
  readonly restarts: number;
  readonly nodeName: string;
  readonly joinUrl: string;
  /** K3S_TLS_SAN_LIST; null if the container does not have the variable. */
  readonly tlsSans: string | null;
  readonly token: boolean;
  readonly hostsHeadscale: boolean;
  readonly mounts: readonly {
    readonly Type?: string;
    readonly Name?: string;
    readonly Source: string;
    readonly Destination: string;
  }[];
  /** The absolute paths of the Compose files that the container was created from. */
  readonly files: readonly string[];
}

/** A service of the Compose files that runs k3s. */
export interface Definition {
  readonly service: string;
  readonly entrypoint: string;
  readonly volumes: readonly {
    readonly type?: string;
    readonly source?: string;
    readonly target?: string;
    readonly volume?: { readonly subpath?: string };
  }[];
  readonly profiles: readonly string[];
}

/** A service of the Compose files that does not run k3s. Variables in its values are not resolved. */
export interface OtherService {
  readonly service: string;
  readonly profiles: readonly string[];
  /** How many containers Compose creates for it. */
  readonly replicas: string;
}

export interface CreatedService {
  readonly project: string | undefined;
  readonly service: string | undefined;
}

/** The inspected state of a Compose host. */
export interface Project {
  /** The trimmed contents of those `ROLE_FILES` that exist. */
  readonly files: ReadonlyMap<string, string>;
  /** Whether fleet-role or another tool wrote the override file; null if there is none. */
  readonly override: 'own' | 'foreign' | null;
  readonly format1: Format1;
  readonly env: readonly EnvVariable[];
  readonly containers: { readonly [R in Role]: Container | null };
  readonly definitions: { readonly [R in Role]: Definition | null };
  /** The services that do not run k3s. */
  readonly otherServices: readonly OtherService[];
  /** The Compose project and the service of every container that was found, whether or not it runs k3s. */
  readonly created: readonly CreatedService[];
  /** Docker's names of the existing volumes, by their names in the Compose files. */
  readonly volumes: ReadonlyMap<string, string>;
  /** The engine has a volume that Compose created for this project. */
  readonly hasOwnVolumes: boolean;
  /** A Compose file in use names the role directory. Only read if Docker cannot be used. */
  readonly mentionsRoleDirectory: boolean;
  readonly hasDirectory: boolean;
  /** The Docker context in use. Only read if it has no container of the project. */
  readonly context: string;
  /** Why Docker cannot be used; null if it can. */
  readonly dockerError: string | null;
  /** Set if the engine itself is the cause. */
  readonly engine: EngineFault | undefined;
  /** The error message if the Compose project is unusable. */
  readonly composeError: string | null;
}

/** The project directory as a shell word. */
export function projectDirectory({ directory }: Host): string {
  return /^~(?=\/|$)/.test(directory) ? `"$1"${quote(directory.slice(1))}` : quote(directory);
}

/**
 * Starts every script for a Compose host: enters the project directory and defines a `compose` function for the
 * project. `$1` is the connecting user's home directory.
 */
export function projectPreamble(host: Host, onMissingDirectory = 'exit 1'): string {
  // Without COMPOSE_FILE in .env, Compose would miss the files that are listed only in the inventory.
  const files = quote(['docker-compose.yml', ...host.composeFiles].join(':'));
  return `${host.dockerContext ? `export DOCKER_CONTEXT=${quote(host.dockerContext)}` : ''}
project=${quote(host.composeProject)}
compose() { docker compose --project-name "$project" "$@"; }
cd ${projectDirectory(host)} || ${onMissingDirectory}
${host.composeFiles.length === 0 ? '' : `grep -qsE '^ *(export +)?COMPOSE_FILE=' .env || export COMPOSE_FILE=${files}`}
`;
}

/** A Go template that prints one line of JSON per container. It omits secrets and only shows whether a token is set. */
const CONTAINER =
  `container {"id":{{json .Id}},"name":{{json .Name}},"image":{{json .Image}},"state":{{json .State.Status}},
"imageName":{{json .Config.Image}},"startedAt":{{json .State.StartedAt}},"restarts":{{.RestartCount}},"hostname":{{json .Config.Hostname}},
"mounts":{{json .Mounts}},"labels":{{json .Config.Labels}},
"command":[{{json .Path}}{{range $i, $word := .Args}}{{if lt $i 2}},{{json $word}}{{end}}{{end}}],
"environment":{ {{- range .Config.Env}}{{$pair := split . "="}}{{$name := index $pair 0}}
{{- if eq $name "K3S_URL" "K3S_JOIN_SERVER_URL" "K3S_NODE_NAME" "K3S_TLS_SAN_LIST"}}{{json $name}}:{{json (index $pair 1)}},{{end}}
{{- if eq $name "K3S_MESH_SELF_HOSTED_HEALTH_URL"}}{{if index $pair 1}}"headscale":"yes",{{end}}{{end}}
{{- if eq $name "K3S_TOKEN" "K3S_TOKEN_FILE"}}{{if index $pair 1}}"token":"yes",{{end}}{{end}}{{end -}} "":""}}`.replaceAll(
    '\n',
    '',
  );

/**
 * The script whose output `parseProject` reads. It ends early if the project has the `remembered` fingerprint.
 * `--no-interpolate` keeps the secrets in .env on the host.
 */
export function inspectScript(host: Host, remembered = ''): string {
  const inspect = remoteScript('hosts/compose/inspect.sh', {
    ROLE_FILES: ROLE_FILES.join(' '),
    OVERRIDE,
    REMEMBERED: remembered,
    ENV_NAMES: ENV_NAMES.join('|'),
    CONTAINER_FORMAT: CONTAINER,
    SERVER_CONTAINER: host.containers.k3s,
    AGENT_CONTAINER: host.containers['k3s-agent'],
  });
  return `${projectPreamble(host, `{ printf 'missing %s\\n' ${quote(host.directory)}; cd /; }`)}
${INSPECT_FORMAT_1}${ENGINE_FUNCTIONS}${inspect}`;
}

export function parseProject(result: Result & { readonly kind: 'done' }): Project {
  const [before = '', json = ''] = result.stdout.split(/^config$/m);
  const [text = '', configError = ''] = json.split(/^project /m);
  const project = text.trim() === '' ? {} : JSON.parse(text);
  const external = Object.entries<{ external?: unknown; name?: string } | null>(project.volumes ?? {}).filter(
    ([, each]) => each?.external,
  );
  const lines = before.split('\n');
  const valuesOf = (key: string): string[] =>
    lines.filter((line) => line.startsWith(`${key} `)).map((line) => line.slice(key.length + 1).trim());
  const [missing] = valuesOf('missing');
  const containers = valuesOf('container').map((text) => readContainer(text, valuesOf('image')));
  const byRole = <T extends { readonly role: Role }>(all: readonly (T | null)[]) => {
    const of = (role: Role): T | null => all.find((each) => each?.role === role) ?? null;
    return { server: of('server'), agent: of('agent') };
  };
  const files = ROLE_FILES.flatMap((name): [string, string][] => valuesOf(name).map((text) => [name, text]));
  const services: Services = project.services ?? {};
  const definitions = readServices(services);
  const problem = parseEngine(valuesOf);
  return {
    files: new Map(files),
    format1: readFormat1(lines),
    override:
      valuesOf('override').map((header) => (header.startsWith('# Written by fleet-role') ? 'own' : 'foreign'))[0] ??
      null,
    env: valuesOf('env').flatMap((line) => {
      const [, number = '', name = '', value = ''] = /^(\d+): *(?:export +)?([^=]+)=(.*)$/.exec(line) ?? [];
      return isEnvName(name) ? { line: Number(number), name, value: value.trim().replace(/^(["'])(.*)\1$/, '$2') } : [];
    }),
    containers: byRole(containers),
    definitions: byRole(definitions),
    otherServices: readOtherServices(services).filter(
      ({ service }) => !definitions.some((each) => each.service === service),
    ),
    created: valuesOf('container').flatMap(readCreatedService),
    volumes: new Map([
      ...valuesOf('volume').map((line) => line.split(' ') as [string, string]),
      ...external.map(([key, volume]): [string, string] => [key, volume?.name ?? key]),
    ]),
    hasOwnVolumes: valuesOf('volume').length > 0,
    mentionsRoleDirectory: lines.includes('mounts-roles'),
    hasDirectory: missing === undefined,
    context: valuesOf('context')[0] || 'in use',
    dockerError: problem?.why ?? null,
    engine: problem?.engine,
    composeError:
      missing !== undefined ? `the project directory ${missing} does not exist` : firstLine(configError) || null,
  };
}

/** Whether both the container and its service definition mount the role directory. */
export function isMounted(container: Container | null, definition: Definition | null): boolean {
  if (definition !== null && !definition.volumes.some((volume) => volume.target === ROLE_MOUNT)) return false;
  return container === null || container.mounts.some((mount) => mount.Destination === ROLE_MOUNT);
}

/** Extracts the role and the program from a command such as `/bin/sh /usr/local/bin/node agent`. */
function roleIn(words: readonly string[]): { readonly role: Role; readonly entrypoint: string } | null {
  const role = words.find((word) => word === 'server' || word === 'agent');
  if (role === undefined) return null;
  return { role, entrypoint: words.find((word) => word.startsWith('/') && !/\/(?:ba|da|a)?sh$/.test(word)) ?? '' };
}

function readContainer(text: string, images: readonly string[]): Container | null {
  const { command, environment, labels, hostname, ...inspected } = JSON.parse(text);
  const runs = roleIn(command);
  // Other services of the project may have an "agent" too, and `docker compose run` leaves containers behind.
  if (runs === null || !/k3s/i.test(text) || labels?.['com.docker.compose.oneoff'] === 'True') return null;
  return {
    ...inspected,
    ...runs,
    name: inspected.name.replace(/^\//, ''),
    // The containerd image store drops an image when its name is rebuilt, even if a container uses it.
    image: images.includes(inspected.image) ? inspected.image : inspected.imageName,
    mounts: inspected.mounts ?? [],
    // Docker increments the count when it schedules a restart, before the restart happens.
    restarts: inspected.restarts - (inspected.state === 'restarting' ? 1 : 0),
    nodeName: environment.K3S_NODE_NAME || hostname,
    joinUrl: (runs.role === 'server' ? environment.K3S_JOIN_SERVER_URL : environment.K3S_URL) ?? '',
    tlsSans: environment.K3S_TLS_SAN_LIST ?? null,
    token: environment.token === 'yes',
    hostsHeadscale: environment.headscale === 'yes',
    files: labels?.['com.docker.compose.project.config_files']?.split(',') ?? [],
  };
}

function readCreatedService(text: string): CreatedService | [] {
  const { labels } = JSON.parse(text);
  if (labels?.['com.docker.compose.oneoff'] === 'True') return [];
  return { project: labels?.['com.docker.compose.project'], service: labels?.['com.docker.compose.service'] };
}

type Services = Record<string, Record<string, unknown>>;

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

function readServices(services: Services): (Definition & { readonly role: Role })[] {
  return Object.entries(services).flatMap(([service, definition]) => {
    const words = [definition.entrypoint, definition.command].flat().flatMap((word) => String(word ?? '').split(/\s+/));
    const runs = roleIn(words);
    if (runs === null || !/k3s/i.test(service + JSON.stringify(definition))) return [];
    return {
      service,
      ...runs,
      volumes: (definition.volumes ?? []) as Definition['volumes'],
      profiles: profilesOf(definition),
    };
  });
}
