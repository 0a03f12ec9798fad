import { assertNever } from '../../errors.js';
import type { Host, Role } from '../../fleet/fleet.js';
import { type ReachedHost, type ServiceObservation, valueOr } from '../../plan/observation.js';
import type { HostStep, Runtime } from '../runtime.js';
import { failureOf, quote, SET_DATASTORE_ASIDE } from '../scripts.js';
import { upgradeScript } from '../upgrade/compose.js';
import { type EnvVariable, editsForJoinUrl, editsForRole, joinUrlIn } from './env.js';
import { editEnv, listOverride, removeManagedFiles, writeRoleFiles } from './files.js';
import { currentContainer, inspectProject, instanceOf, isUp, observe, otherRole } from './observe.js';
import { type Container, DATA, type Project, projectPreamble } from './project.js';

/** k3s stops etcd first and the rest five seconds later; the pods of a busy node take their time. */
const STOP = 'docker stop -t 60';
/** Time for Compose to build an image that the host has not had to build before. */
const BUILD_SECONDS = 900;

/** k3s in the containers of a Compose project, one service for each role. */
export const compose: Runtime = {
  observe,

  async executeStep(connection, host, step, seen, like) {
    const run = async (script: string, seconds = 60): Promise<string | null> =>
      sentence(failureOf(await connection.run(`${projectPreamble(host)}${script}`, '', seconds)));
    switch (step.action) {
      case 'write-role': {
        const role = step.role === 'nobody' ? '' : step.role;
        // Whom to ask before a first bootstrap, for a project that gives its servers no K3S_TLS_SAN_LIST.
        const servers = role === null ? null : host.tlsSans.join(' ');
        return run(writeRoleFiles({ servers, 'applied-role': host.eligible === true ? role : null, role }));
      }
      case 'write-identity':
        return run(writeRoleFiles({ cluster: step.identity }));
      default: {
        const found = await inspectProject({ connection, host });
        if ('kind' in found) return found.message;
        const upgrade = ['install-guards', 'remove-guards'].includes(step.action) ? upgradeScript(found) : '';
        const failure = upgrade === '' ? null : await run(upgrade);
        if (failure !== null) return failure;
        // The upgrade can shift the line numbers of .env.
        const now = upgrade === '' ? found : await inspectProject({ connection, host });
        if ('kind' in now) return now.message;
        const peer = like?.host.runtime === 'compose' ? await inspectProject(like) : null;
        if (peer !== null && 'kind' in peer) return peer.message;
        const work = workOn(host, step, seen, now, peer?.env ?? []);
        return 'script' in work ? run(work.script, work.seconds) : work.done;
      }
    }
  },

  execPrefix({ dockerContext }, container) {
    return ['docker', ...(dockerContext ? ['--context', dockerContext] : []), 'exec', '-i', container];
  },
};

function sentence(words: string | null): string | null {
  return words === null ? null : `${words.charAt(0).toUpperCase()}${words.slice(1)}.`;
}

type Work = { readonly script: string; readonly seconds?: number } | { readonly done: string | null };

/**
 * sh functions around the two services. A node is known by its password (to the cluster) and by its Tailscale state (to
 * the tailnet). Where each service has volumes of its own both go along, through a pipe and never onto the host's disk:
 * `carry FROM TO` copies those that were written later in FROM, so that it does nothing a second time and never brings an
 * old identity back. The time is the eleven octal digits at byte 136 of the tar header that `docker cp` begins with; where
 * a file has attributes, a header of two blocks comes before.
 */
const VERBS = `make() {
  compose up --no-start --no-deps "$1" >&2 || return 1
  set -- "project=$project" "service=$1" oneoff=False
  docker ps --all --quiet --filter "label=com.docker.compose.$1" --filter "label=com.docker.compose.$2" --filter "label=com.docker.compose.$3"
}
written() {
  header=$(docker cp "$1:$2" - 2>/dev/null | head -c 1536 | tr '\\000\\n' '  ')
  case $header in
    PaxHeaders*) header=$(printf '%s' "$header" | cut -c 1025-) ;;
  esac
  printf '%s' "$header" | cut -c 137-147
}
carry() {
  for file in /etc/rancher/node/password /var/lib/tailscale/tailscaled.state; do
    [ "0$(written "$1" "$file")" -gt "0$(written "$2" "$file")" ] || continue
    folder=\${file%/*}
    if ! docker cp "$2:$folder" - >/dev/null 2>&1; then
      empty=$(mktemp -d) && mkdir -p "$empty$folder" && tar -C "$empty" -cf - ".$folder" | docker cp - "$2:/"
      rm -r "$empty"
    fi
    docker cp --archive "$1:$folder/." - | docker cp --archive - "$2:$folder"
    [ "$(written "$1" "$file")" = "$(written "$2" "$file")" ] && continue
    echo "$folder could not be copied from the container that had it" >&2
    exit 1
  done
}
`;

const IDENTITY = ['/etc/rancher/node', '/var/lib/tailscale'];

function workOn(host: Host, step: HostStep, seen: ReachedHost, now: Project, peer: readonly EnvVariable[]): Work {
  const { containers, definitions, dockerError, composeError } = now;
  const said = dockerError ?? composeError;
  if (said !== null) return { done: `${said}.` };
  const before = valueOr(seen.services, null);
  /** k3s runs there as far as anybody knows: it is up, and the plan did not see that the guards hold it. */
  const isRunning = (role: Role): boolean =>
    containers[role] !== null && isUp(containers[role]) && before?.[role].state !== 'held';
  const service = (role: Role): string => quote(definitions[role]?.service ?? '');
  /**
   * Makes the container `$new` of `role` as .env and the Compose files say now, with the node's identity in it. What would
   * go with the old container, where no volume has it, waits in that of the other service meanwhile.
   */
  const make = (role: Role, stop = ''): string => {
    const [old, spare] = [containers[role], containers[otherRole(role)]];
    const isKept = IDENTITY.every((path) => old?.mounts.some((mount) => mount.Destination === path));
    const keep = `spare=$(make ${service(otherRole(role))}) || exit 1\ncarry ${old?.id} "$spare"\n`;
    const before = old !== null && !isKept ? keep : `spare=${spare?.id ?? ''}\n`;
    return `${VERBS}${before}${stop}new=$(make ${service(role)}) || exit 1\n[ -z "$spare" ] || carry "$spare" "$new"\n`;
  };

  switch (step.action) {
    case 'install-guards':
      return seen.obstacle === null ? { script: listOverride(now) } : { done: seen.obstacle };
    case 'write-join-url': {
      const role = currentContainer(now)?.role ?? host.role;
      // The file has this URL already, so the service reads another source, and .env does not have that either.
      if (now.files.get('join-url') === step.url && joinUrlIn(now.env, role) === undefined) {
        const variable = role === 'server' ? 'K3S_JOIN_SERVER_URL' : 'K3S_URL';
        return {
          done: `The ${role} on ${host.name} takes its join URL from neither .env nor fleet-role.d/join-url. Set ${variable} to "${step.url}" in its Compose file and recreate the container.`,
        };
      }
      // The collection gives its bootstrap server no URL in .env. The file takes precedence there.
      const inEnv = role === 'server' && host.bootstrap ? '' : step.url;
      return { script: writeRoleFiles({ 'join-url': step.url }) + editEnv(editsForJoinUrl(now.env, role, inEnv)) };
    }
    case 'prepare-service': {
      if (definitions[step.role] === null) {
        return { done: `No Compose file has a service that runs k3s ${step.role}.` };
      }
      const settings = { ...step, nodeName: seen.nodeName, agentContainer: host.containers['k3s-agent'] };
      const edits =
        writeRoleFiles({ 'join-url': step.joinUrl }) + editEnv(editsForRole(now.env, step.role, settings, peer));
      return { script: `${edits}${isRunning(step.role) ? '' : make(step.role)}`, seconds: BUILD_SECONDS };
    }
    case 'start-service':
      if (isRunning(step.role) && before?.[step.role].state === 'running') return { done: null };
      if (isRunning(otherRole(step.role))) {
        const name = containers[otherRole(step.role)]?.name;
        return { done: `The container ${name} runs k3s, and two of them never run on one host: stop it first.` };
      }
      // Restarted, because one that the guards hold is up.
      return { script: `${make(step.role)}docker restart -t 60 "$new"`, seconds: BUILD_SECONDS };
    case 'stop-service':
    case 'restart-service': {
      const container = containers[step.role];
      if (container !== null && isUp(container) && before !== null && isStartedSince(before[step.role], container)) {
        return { done: `Somebody started the container ${container.name} while this run was at work: run again.` };
      }
      const stop = container === null || !isUp(container) ? '' : `${STOP} ${container.id} || exit 1\n`;
      if (step.action === 'stop-service') return stop === '' ? { done: null } : { script: stop, seconds: 120 };
      return { script: `${make(step.role, stop)}docker restart -t 60 "$new"`, seconds: BUILD_SECONDS };
    }
    case 'set-datastore-aside': {
      if (isRunning('server'))
        return { done: `${containers.server?.name} runs k3s and needs its datastore: stop it first.` };
      const container = containers.server === null ? make('server') : `new=${containers.server.id}\n`;
      const program = `--entrypoint /bin/sh "$(docker inspect --format '{{.Image}}' "$new")"`;
      const script = `docker run --rm --network none --user 0 --volumes-from "$new" ${program} -c ${quote(SET_DATASTORE_ASIDE)} sh ${DATA}/server`;
      return { script: `${container}${script}`, seconds: BUILD_SECONDS };
    }
    case 'remove-guards': {
      // What the guards hold would start k3s at the next reboot.
      const held = Object.values(containers).filter((each) => each !== null && isUp(each) && !isRunning(each.role));
      const stop = held.map((each) => `${STOP} ${each?.id} || exit 1\n`).join('');
      return { script: stop + removeManagedFiles(host, now), seconds: 120 };
    }
    case 'write-role':
    case 'write-identity':
      return { done: null };
    default:
      return assertNever(step);
  }
}

/**
 * Somebody started it after the plan had seen it. Docker counts the restarts that are its own, and begins anew with each
 * start that is not.
 */
function isStartedSince(before: ServiceObservation, now: Container): boolean {
  return before.instance !== instanceOf(now) && now.restarts <= before.restarts;
}
