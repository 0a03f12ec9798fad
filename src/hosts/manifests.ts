import { type ConfigProblem, configFailure } from '../state/config-problem.js';
import { DIRECTORY_FUNCTIONS, quote, REGRADE_LEVEL } from './remote-command.js';
import type { PrepareStep } from './runtime.js';
import type { Connection } from './ssh/connection.js';
import { run } from './systemd/commands.js';

// Moves auto-deploying manifests and static pods with the server role. Failures throw a HostError.

/** A node's k3s data directory, on the host or in a container. */
export interface DataDirectory {
  /** The host's inventory name. */
  readonly host: string;
  readonly connection: Connection;
  /** The command that starts `sh` where the directory is visible. */
  readonly shell: readonly string[];
  readonly path: string;
  /** The addresses and names that identify this node. */
  readonly identity: readonly string[];
}

const MANIFESTS = 'server/manifests';
const STATIC_PODS = 'agent/pod-manifests';
/** On a promoted host, the names of the static pods that it already had as an agent. */
const AGENT_PODS = 'agent/fleet-role-agent-pods';
const TRANSFER_SECONDS = 120;

const FUNCTIONS = `${DIRECTORY_FUNCTIONS}
pods() { for pod in ${STATIC_PODS}/*; do [ ! -f "$pod" ] || printf '%s\\n' "\${pod##*/}"; done; }
is_listed() { wanted=$1; shift; for each in "$@"; do [ "$each" != "$wanted" ] || return 0; done; return 1; }
is_mounted_pod() { is_mount ${STATIC_PODS} || is_mount "${STATIC_PODS}/$1"; }
# A link, or a directory with mounts in it, is supplied by the operator.
is_supplied() { [ -L "$1" ] || is_mount "$1" || grep -qsF " $(pwd -P)/$1/" /proc/self/mountinfo; }
`;

/** The arguments are the static pods to leave out. */
const installScript = (extract: string): string => `stage=.fleet-role-incoming
rm -rf $stage
trap 'rm -rf $stage' EXIT
mkdir -m 700 $stage
${extract}
# A new member starts with the whole server role, whatever level an earlier one had.
set_aside ${REGRADE_LEVEL} ${REGRADE_LEVEL}.demoted
mkdir -p $stage/${MANIFESTS} server ${STATIC_PODS}
if ! is_supplied ${MANIFESTS}; then
  rmdir ${MANIFESTS} 2>/dev/null || set_aside ${MANIFESTS} ${MANIFESTS}.demoted
  mv $stage/${MANIFESTS} ${MANIFESTS}
fi
is_supplied ${STATIC_PODS} || for pod in $stage/${STATIC_PODS}/*; do
  name=\${pod##*/}
  if [ ! -f "$pod" ] || is_listed "$name" "$@" || cmp -s "$pod" "${STATIC_PODS}/$name"; then continue; fi
  set_aside "${STATIC_PODS}/$name" "${STATIC_PODS}.demoted/$name"
  mv "$pod" ${STATIC_PODS}/
done`;

const RECORD_AGENT_PODS = `mkdir -p agent
[ -e ${AGENT_PODS} ] || { pods >${AGENT_PODS}.new; mv ${AGENT_PODS}.new ${AGENT_PODS}; }`;

/** The arguments are the static pods to keep. Every server has a manifests directory, so that is moved last. */
const SET_ASIDE = `[ -e ${AGENT_PODS} ] || [ -e ${MANIFESTS} ] || exit 0
is_supplied ${STATIC_PODS} || pods | while IFS= read -r name; do
  if is_listed "$name" "$@" || grep -qsxF -e "$name" ${AGENT_PODS}; then
    # A kube-vip for the control plane never belongs on an agent.
    grep -A 1 cp_enable "${STATIC_PODS}/$name" | grep -q true || continue
  fi
  set_aside "${STATIC_PODS}/$name" "${STATIC_PODS}.demoted/$name"
done
is_supplied ${MANIFESTS} && exit 0
set_aside ${MANIFESTS} ${MANIFESTS}.demoted
rm -f ${AGENT_PODS}`;

/**
 * Prints nothing if neither directory exists. Links are followed, because their targets are not copied. Mounted
 * static pods, such as the collection's Headscale, belong to their host.
 */
const ARCHIVE = `[ ! -d ${MANIFESTS} ] || set -- ${MANIFESTS}
for pod in ${STATIC_PODS}/*; do [ ! -f "$pod" ] || is_mounted_pod "\${pod##*/}" || set -- "$@" "$pod"; done
[ $# = 0 ] || tar -chf - "$@"`;

function command(
  { shell, path }: DataDirectory,
  script: string,
  args: readonly string[] = [],
  creates = false,
): string {
  const enter = `${creates ? 'mkdir -p "$0"' : '[ -e "$0" ] || exit 0'}\ncd "$0"`;
  return [...shell, '-c', `set -e\n${FUNCTIONS}${enter}\n${script}`, path, ...args].map(quote).join(' ');
}

async function linesOf(directory: DataDirectory, script: string, args?: readonly string[]): Promise<readonly string[]> {
  return (await run(directory.connection, command(directory, script, args))).split('\n').filter(Boolean);
}

/** The static pods with a value that is the node's own address or name. They would be wrong on another node. */
async function nodeSpecificPods(directory: DataDirectory): Promise<readonly string[]> {
  const names = directory.identity.filter((name) => /^[\w.:-]+$/.test(name)).map((name) => name.replaceAll('.', '\\.'));
  if (names.length === 0) return [];
  const pattern = `(^|[[:space:]"'=,[]|//)(${names.join('|')})($|[][:space:]"',]|[:/][0-9])`;
  const script = `pods | while IFS= read -r name; do is_mounted_pod "$name" || ! grep -qE -e "$1" "${STATIC_PODS}/$name" || printf '%s\\n' "$name"; done`;
  return linesOf(directory, script, [pattern]);
}

/** Gives a joining server its peer's manifests and static pods. The copies that they replace are set aside. */
export async function copyManifests(own: DataDirectory, peer: DataDirectory, isRejoin: boolean): Promise<void> {
  // A pipeline hides the status of tar, so a failure is passed around it.
  const read = `{ status=$({ { ${command(peer, ARCHIVE)} || echo failed >&3; } | base64 >&4; } 3>&1); } 4>&1 && [ -z "$status" ]`;
  const [archive, skipped] = await Promise.all([
    run(peer.connection, read, [], TRANSFER_SECONDS),
    nodeSpecificPods(peer),
  ]);
  const extract = archive.trim() === '' ? ':' : 'tar -C $stage -xpf -';
  const script = `${isRejoin ? '' : RECORD_AGENT_PODS}\n${installScript(extract)}`;
  await run(own.connection, `base64 -d | ${command(own, script, skipped, true)}`, [archive], TRANSFER_SECONDS);
}

/** Sets a former server's manifests and static pods aside. Static pods that agents run as well stay in place. */
export async function setManifestsAside(own: DataDirectory, agent: DataDirectory | null): Promise<void> {
  // The peer may have been promoted earlier in this run.
  const shared = agent === null ? [] : await linesOf(agent, `cat ${AGENT_PODS} 2>/dev/null || pods`);
  await run(own.connection, command(own, SET_ASIDE, shared));
}

/** Checks without writing that the data directory can change its role. `own` is null if it cannot be read yet. */
export async function checkDataDirectory(
  { host, role }: PrepareStep,
  own: DataDirectory | null,
  peer: DataDirectory | null,
): Promise<readonly ConfigProblem[]> {
  const etcd = 'server/db/etcd';
  const [local, specific] = await Promise.all([
    own === null
      ? ([] as readonly string[])
      : linesOf(own, `pods; if [ -L ${etcd} ] || is_mount ${etcd}; then echo ${etcd}; fi`),
    peer === null || role === 'agent' ? [] : nodeSpecificPods(peer),
  ]);
  const problems = specific
    .filter((name) => !local.includes(name))
    .map((name) =>
      configFailure(
        'peer-identity',
        `The static pod ${STATIC_PODS}/${name} on ${peer?.host} contains that node's address or name, so it cannot be copied.`,
        `Put a version for ${host} into its own ${STATIC_PODS} directory, or use the downward API in the manifest.`,
      ),
    );
  if (local.includes(etcd)) {
    const evidence = `${own?.path}/${etcd} on ${host} is a mount point or a link, so the datastore cannot be set aside.`;
    problems.push(configFailure('unsupported-setting', evidence, 'Mount or link the disk at server/db instead.'));
  }
  if (role === 'server' && peer === null) {
    problems.push({
      reason: 'no-template',
      severity: 'warning',
      evidence: `No running server has the same runtime as ${host}, so manifests and static pods are not copied.`,
      fix: `Copy ${MANIFESTS} and ${STATIC_PODS} from a server if you have added files to them.`,
    });
  }
  return problems;
}
