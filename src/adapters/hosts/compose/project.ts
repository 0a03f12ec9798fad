// What fleet-role knows of a Compose host. Its project has two k3s services, one for each role, and a role directory
// that both mount. inspect-project.ts reads all of this from the host.

import { asset } from '#assets.js';
import type { Host, Role } from '#core/fleet/fleet.js';
import type { EngineFault } from '#core/state/observed/host.js';
import { quote } from '#core/text/quoting.js';
import type { Format1 } from '../format-migration/compose.js';
import type { RestartHistory } from '../probes/crash-loop.js';
import { RECOVERY_FILES } from '../recovery/files.js';
import type { Connection, Result } from '../ssh/connection.js';
import type { EnvVariable } from './env.js';

export const ROLE_MOUNT = '/etc/github-runner';
/** In the project directory. It is the role directory, unless the services mount a volume. */
export const HOST_DIRECTORY = 'fleet-role.d';
/** fleet-role's entrypoint, where `install-guards: always` puts it. */
export const INSTALLED_ENTRYPOINT = `${ROLE_MOUNT}/node-entrypoint.sh`;
export const CONTAINER_DATA_DIR = '/var/lib/rancher/k3s';
/** On a fenced host, names the role that has the node's local-path volumes. */
export const HOLDER_FILE = 'volumes';
/** The files of the role directory that the collection exadev.github_runner writes and reads as well. */
export const SHARED_FILES: readonly string[] = ['role', 'join-url'];
export const ROLE_FILES: readonly string[] = [
  ...SHARED_FILES,
  'applied-role',
  'servers',
  'cluster',
  'sqlite',
  HOLDER_FILE,
  ...RECOVERY_FILES,
];

/** A role file with any content but a role allows neither role. */
export const isFence = (text: string | undefined): boolean => ![undefined, 'server', 'agent'].includes(text);

export const otherRole = (role: Role): Role => (role === 'server' ? 'agent' : 'server');

export interface Container {
  readonly id: string;
  readonly name: string;
  /** The image to use for temporary containers: this container's own if it still exists, and otherwise `imageName`. */
  readonly image: string;
  /** The name of the image that this container was created from. */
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
  /** Whether K3S_TOKEN or K3S_TOKEN_FILE is set. The value stays on the host. */
  readonly token: boolean;
  /** The container runs the Headscale control server of the cluster's mesh. */
  readonly hostsHeadscale: boolean;
  readonly mounts: readonly {
    readonly Type?: string;
    readonly Name?: string;
    readonly Source: string;
    readonly Destination: string;
  }[];
  /** The variable or mount by which the entrypoint reads other files than those of the role directory, if any. */
  readonly redirection: string | null;
  /** The absolute paths of the Compose files that the container was created from. */
  readonly files: readonly string[];
}

/** A service of the Compose files that runs k3s. */
export interface Definition {
  readonly service: string;
  readonly entrypoint: string;
  /** The words of its entrypoint and command. Variables in them are not resolved. */
  readonly words: readonly string[];
  /** It mounts or names a configuration file for k3s. */
  readonly hasConfigFile: boolean;
  readonly publishesPorts: boolean;
  /** It refers to the variable K3S_VERSION. */
  readonly readsVersion: boolean;
  readonly volumes: readonly {
    readonly type?: string;
    readonly source?: string;
    readonly target?: string;
    readonly volume?: { readonly subpath?: string };
  }[];
  readonly profiles: readonly string[];
  /** As in `Container`. */
  readonly redirection: string | null;
}

/** A service of the Compose files that does not run k3s. Variables in its values are not resolved. */
export interface OtherService {
  readonly service: string;
  readonly profiles: readonly string[];
  /** How many containers Compose creates for it. */
  readonly replicas: string;
}

/** The Compose labels of a container. */
export interface CreatedService {
  readonly project: string | undefined;
  readonly service: string | undefined;
}

/** What the k3s services mount at `ROLE_MOUNT`, or will once the override is installed. See role-directory.ts. */
export interface RoleDirectory {
  /** The volume's names in the Compose files and in Docker. Null for `HOST_DIRECTORY`. */
  readonly volume: { readonly key: string; readonly name: string } | null;
  /** The absolute paths of `HOST_DIRECTORY`. */
  readonly hostPaths: readonly string[];
  /** Why fleet-role cannot control this layout, and the fix; null if it can. */
  readonly obstacle: string | null;
}

/** The inspected state of a Compose host. */
export interface Project {
  readonly roleDirectory: RoleDirectory;
  /** The trimmed contents of those `ROLE_FILES` that exist. */
  readonly files: ReadonlyMap<string, string>;
  /** Why `files` is unknown, and therefore empty; null if it was read. */
  readonly unreadFiles: string | null;
  /** The `ROLE_FILES` that remain in `HOST_DIRECTORY` although the role directory is a volume. */
  readonly hostFiles: ReadonlyMap<string, string>;
  /** Whether fleet-role or another tool wrote the override file; null if there is none. */
  readonly override: 'own' | 'foreign' | null;
  /** What stored format 1 has left in the project directory. */
  readonly format1: Format1;
  /** The variables of `.env` that are in `ENV_NAMES`. */
  readonly env: readonly EnvVariable[];
  /** Some version of exadev.github_runner wrote `.env`. An old one shows that only in the file's first comment. */
  readonly belongsToCollection: boolean;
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

/** Runs a script after `projectPreamble`. */
export function runInProject(
  own: { host: Host; connection: Connection },
  script: string,
  seconds: number,
): Promise<Result> {
  return own.connection.run(projectPreamble(own.host) + script, '', seconds);
}

/** Defines the functions of image.sh, and reads the service's definition and image with them. */
export function loadServiceScript(service: string): string {
  return `${asset('adapters/hosts/compose/image.sh')}load_service "$project" ${quote(service)}\n`;
}

export function isUp(container: Container): boolean {
  return ['running', 'restarting', 'paused'].includes(container.state);
}

/** Docker increments `RestartCount` when it schedules a restart, before the restart happens. */
export function readRestarts(state: string, count: number): Omit<RestartHistory, 'state'> {
  const awaitsRestart = state === 'restarting';
  return { awaitsRestart, restarts: count - Number(awaitsRestart) };
}

/** An identifier that changes every time the container starts. */
export function instanceOf(container: Container): string {
  return `${container.id} ${container.startedAt}`;
}

/** The container that describes the node: the one that matches the role file, or else one that is up. */
export function currentContainer(project: Project): Container | undefined {
  const all = listContainers(project);
  return all.find(({ role }) => role === project.files.get('role')) ?? all.find(isUp) ?? all[0];
}

/** The k3s containers that exist, with the server's first. */
export function listContainers({ containers }: Pick<Project, 'containers'>): readonly Container[] {
  return [containers.server, containers.agent].filter((each) => each !== null);
}
