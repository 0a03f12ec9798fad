// Explains why a host's first Docker request failed. The engine is at fault only if it is stopped or hung. A missing
// CLI, a permission error and a wrong context have other fixes.
//
// The context does not always name the engine. `colima stop` removes the context "colima", for example, so that Docker
// reports /var/run/docker.sock. The node's engine is then taken to be the only one that is installed and does not run.

import { posix } from 'node:path';
import { quote } from 'shlex';
import type { EngineFault } from '#core/state/observed/host.js';
import { firstLine } from '../remote/output.js';
import { remoteScript } from '../remote/script.js';

const NO_REPLY = 'no reply from the engine';

/** Defines `ask_docker` and `describe_engines`. */
export const ENGINE_FUNCTIONS = remoteScript('adapters/hosts/compose/engine.sh', {
  NO_REPLY,
  PROGRAMS: 'colima limactl orb docker dockerd systemctl sudo',
});

/** The wordings of Docker before and since 29, and of a forwarded socket that has no engine behind it. */
const IS_STOPPED =
  /Cannot connect to the Docker daemon|failed to connect to the docker API|error during connect:.*(?:EOF|connection reset by peer)/;
/** The CLI's two ways of passing on an error from the other end of the socket, whatever its text is. */
const IS_REPLY = /^(?:Error response from daemon: |(?:ERROR: )?request returned (?!4))/m;
/** These replies come from a Docker Desktop that works, so neither a wait nor a restart is their fix. */
const IS_REFUSAL = /denied|sign in|paused|client version/i;
const MISSING_CONTEXT = /context "([^"]+)"(?:: context not found| does not exist)/;
const SET_CONTEXT = 'github_runner_cluster_docker_context';

/** The PATH of a command that sshd runs on macOS. */
const DEFAULT_PATH = ['/usr/bin', '/bin', '/usr/sbin', '/sbin'];

interface DockerProblem {
  /** Without a full stop. It includes the fix, unless `engine` is set. */
  readonly why: string;
  readonly engine?: EngineFault;
}

interface Endpoint {
  readonly isCurrent: boolean;
  /** The context's name, or "-" for a Colima profile that was found by its configuration. */
  readonly name: string;
  /** Whether the socket exists. Only an engine other than the current one is found to run or to have the project. */
  readonly state: 'absent' | 'present' | 'runs' | 'has-project';
  /** The socket, after following a symbolic link, or the URL of a remote engine. */
  readonly path: string;
}

/** The paths of the installed programs, by name. */
type Programs = ReadonlyMap<string, string>;

interface Engine {
  readonly product: NonNullable<EngineFault['product']>;
  /** The commands for the operator. Null if none is known. */
  readonly start: string | null;
  readonly restart: string | null;
}

/** Reads the lines that inspect.sh prints when Docker fails, each without its key. Null if Docker did not fail. */
export function parseEngine(valuesOf: (key: string) => readonly string[]): DockerProblem | null {
  const output = valuesOf('docker');
  if (output.length === 0) return null;
  const error = output.join('\n');
  const endpoints = valuesOf('endpoint').flatMap(parseEndpoint);
  const programs = new Map(valuesOf('program').map((path) => [posix.basename(path), path]));

  const missingContext = MISSING_CONTEXT.exec(error)?.[1];
  const isHung = output.includes(NO_REPLY);
  const isStopped = IS_STOPPED.test(error) && !/permission denied/i.test(error);
  const failingDesktop = isHung || isStopped ? null : findFailingDesktop(error, endpoints, programs);
  if (!isHung && !isStopped && failingDesktop === null && missingContext === undefined)
    return { why: describeError(output) };
  // If another engine has the project, the node is fine and only the context is wrong.
  const elsewhere = endpoints.find(({ state }) => state === 'has-project');
  if (elsewhere !== undefined) return { why: describeWrongContext(elsewhere) };
  if (failingDesktop !== null) {
    const { product, restart: command } = failingDesktop;
    const engine: EngineFault = { state: 'hung', product, command, error: lastLineOf(output) };
    return { why: `${product} answers with an error`, engine };
  }
  if (missingContext !== undefined) {
    // A stopped Colima profile has removed its own context.
    const profile = endpoints.find((each) => parseColimaSocket(each)?.context === missingContext);
    if (profile !== undefined) return describeFault('stopped', identifyEngine(profile, programs));
    return {
      why: `the Docker context ${firstLine(missingContext)} does not exist. Set ${SET_CONTEXT} to the node's context ("docker context ls")`,
    };
  }
  return describeFault(isHung ? 'hung' : 'stopped', findIntendedEngine(endpoints, programs, isHung));
}

/** Docker Desktop's socket is a proxy, which answers with an error while the engine behind it starts or hangs. */
function findFailingDesktop(error: string, endpoints: readonly Endpoint[], programs: Programs): Engine | null {
  const current = endpoints.find(({ isCurrent }) => isCurrent);
  if (current === undefined || !IS_REPLY.test(error) || IS_REFUSAL.test(error)) return null;
  const engine = identifyEngine(current, programs);
  return engine?.product === 'Docker Desktop' ? engine : null;
}

function lastLineOf(output: readonly string[]): string {
  return firstLine(output.findLast((line) => line !== '') ?? '');
}

function parseEndpoint(line: string): Endpoint | [] {
  const match = /^(true|false) (\S+) (absent|present|runs|has-project) (\P{C}+)$/u.exec(line);
  if (match === null) return [];
  const [, isCurrent, name = '', state, path = ''] = match;
  return { isCurrent: isCurrent === 'true', name, state: state as Endpoint['state'], path };
}

function describeError(output: readonly string[]): string {
  const error = output.join('\n');
  if (/docker: (?:command )?not found/.test(error))
    return 'the docker command was not found. Install the Docker CLI, or link it into /usr/local/bin';
  if (/permission denied.*(?:daemon socket|docker API)/i.test(error))
    return "the user may not open Docker's socket. Add the user to the group docker, connect as the user who runs the engine, or set ansible_become: true";
  const cause = lastLineOf(output) || 'it printed no error';
  return `"docker ps" failed: ${cause}. Run it on the host to check Docker`;
}

function describeWrongContext(node: Endpoint): string {
  // Under ansible_become, Docker reads root's contexts, which do not include the user's Colima.
  if (node.name === '-')
    return `the node runs in the engine at ${node.path}, for which this user has no Docker context. Connect as the user who runs Colima, without ansible_become`;
  return `the node runs in the Docker context ${node.name}, which is not the one in use. Set ${SET_CONTEXT} to ${node.name}`;
}

function describeFault(state: EngineFault['state'], engine: Engine | null): DockerProblem {
  const command = (state === 'hung' ? engine?.restart : engine?.start) ?? null;
  return {
    why: `${engine?.product ?? 'the Docker engine'} ${state === 'hung' ? 'does not respond' : 'is not running'}`,
    engine: { state, product: engine?.product ?? null, command },
  };
}

/** The engine that the failed request was meant for; null if it is not recognised, or if several could be meant. */
function findIntendedEngine(endpoints: readonly Endpoint[], programs: Programs, isHung: boolean): Engine | null {
  const current = endpoints.find(({ isCurrent }) => isCurrent);
  // The CLI of Docker 20.10, as in Debian 12, lists no context while its engine is hung.
  if (current === undefined) return isHung ? identifyLinuxEngine('/run/docker.sock', programs) : null;
  if (isHung || current.name !== 'default' || current.path.includes('://')) return identifyEngine(current, programs);
  // Colima and Docker Desktop leave the context "default" selected when they stop.
  const stopped = endpoints
    .filter(({ state }) => state !== 'runs')
    .flatMap((each) => identifyEngine(each, programs) ?? []);
  return new Set(stopped.map(({ start }) => start)).size === 1 ? (stopped[0] ?? null) : null;
}

function identifyEngine(endpoint: Endpoint, programs: Programs): Engine | null {
  const { path, state } = endpoint;
  const withPath = (...names: readonly string[]): string => pathPrefix(names, programs);
  const colima = parseColimaSocket(endpoint);
  if (colima !== null) {
    const home = colima.home.endsWith('/.colima') ? '' : `COLIMA_HOME=${quote(colima.home)} `;
    // Colima runs Lima and the Docker CLI, and looks them up in PATH.
    const program = `${home}${withPath('colima', 'limactl', 'docker')}colima`;
    const profile = colima.profile === 'default' ? '' : ` --profile ${quote(colima.profile)}`;
    return {
      product: 'Colima',
      // A socket that is left over can belong to a running virtual machine, which `colima start` would leave as it is.
      start: `${program} ${state === 'absent' ? 'start' : 'restart'}${profile}`,
      // A graceful stop waits for the hung virtual machine without a limit.
      restart: `${program} restart --force${profile}`,
    };
  }
  if (path.includes('/.orbstack/')) {
    const orb = `${withPath('orb')}orb`;
    return { product: 'OrbStack', start: `${orb} start`, restart: `${orb} restart docker` };
  }
  if (/\/\.docker\/(?:run|desktop)\/|\/com\.docker\.docker\//.test(path)) {
    const desktop = `${withPath('docker')}docker desktop`;
    return { product: 'Docker Desktop', start: `${desktop} start`, restart: `${desktop} restart` };
  }
  return identifyLinuxEngine(path, programs);
}

function identifyLinuxEngine(path: string, programs: Programs): Engine | null {
  const managedBy = (manager: string | null): Engine => ({
    product: 'Docker Engine',
    start: manager && `${manager} start docker`,
    restart: manager && `${manager} restart docker`,
  });
  const sudo = programs.has('sudo') ? 'sudo ' : '';
  if (/^\/run\/user\/\d+\/docker\.sock$/.test(path)) return managedBy('systemctl --user');
  if (!/^(?:\/var)?\/run\/docker\.sock$/.test(path)) return null;
  if (programs.get('docker') === '/snap/bin/docker') return managedBy(`${sudo}snap`);
  if (!programs.has('dockerd')) return null;
  return managedBy(programs.has('systemctl') ? `${sudo}systemctl` : null);
}

/** A profile's socket is COLIMA_HOME/PROFILE/docker.sock. The default profile also has COLIMA_HOME/docker.sock. */
function parseColimaSocket({ name, path }: Endpoint): Record<'home' | 'profile' | 'context', string> | null {
  const inUsualHome = /^(\/.*\/\.?colima)(?:\/([^/]+))?\/docker\.sock$/.exec(path);
  // With a custom COLIMA_HOME, only the name of the context identifies Colima.
  const inCustomHome = /^colima(?:-|$)/.test(name) ? /^(\/.*)\/([^/]+)\/docker\.sock$/.exec(path) : null;
  const [, home, profile = 'default'] = inUsualHome ?? inCustomHome ?? [];
  if (home === undefined) return null;
  return { home, profile, context: profile === 'default' ? 'colima' : `colima-${profile}` };
}

/**
 * The assignment with which a shell that has not read the user's profile finds these programs; empty if it needs none.
 */
function pathPrefix(names: readonly string[], programs: Programs): string {
  const directories = names.flatMap((name) => programs.get(name) ?? []).map((path) => posix.dirname(path));
  const missing = [...new Set(directories)].filter((each) => each.startsWith('/') && !DEFAULT_PATH.includes(each));
  return missing.length === 0 ? '' : `PATH=${missing.map((each) => quote(each)).join(':')}:$PATH `;
}
