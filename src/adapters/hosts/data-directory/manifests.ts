// Moves auto-deploying manifests and static pods with the server role, through the functions of manifests.sh.
//
// A new server gets those of a peer, such as the static pod of kube-vip. A demoted server sets its own aside, because
// an agent would go on running the static pods. Failures throw a HostError.

import { type ConfigProblem, configFailure } from '#core/state/role-change/config-problem.js';
import { quote } from '#core/text/quoting.js';
import { run } from '../remote/command.js';
import { remoteScript } from '../remote/script.js';
import type { PrepareStep } from '../runtime.js';
import type { Connection } from '../ssh/connection.js';
import { AGENT_PODS, ETCD_DIRECTORY } from './paths.js';
import { DIRECTORY_FUNCTIONS } from './set-datastore-aside.js';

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
const TRANSFER_SECONDS = 120;

const FUNCTIONS =
  DIRECTORY_FUNCTIONS +
  remoteScript('adapters/hosts/data-directory/manifests.sh', { MANIFESTS, STATIC_PODS, AGENT_PODS });

/**
 * A command that runs `script` in the directory. If that is missing, the command does nothing, unless it `creates` it.
 */
function buildCommand(
  { shell, path }: DataDirectory,
  script: string,
  args: readonly string[] = [],
  creates = false,
): string {
  const enter = `${creates ? 'mkdir -p "$0"' : '[ -e "$0" ] || exit 0'}\ncd "$0"`;
  return [...shell, '-c', `set -e\n${FUNCTIONS}${enter}\n${script}`, path, ...args].map(quote).join(' ');
}

async function runForLines(
  directory: DataDirectory,
  script: string,
  args?: readonly string[],
): Promise<readonly string[]> {
  return (await run(directory.connection, buildCommand(directory, script, args))).split('\n').filter(Boolean);
}

/** The static pods with a value that is the node's own address or name. They would be wrong on another node. */
async function nodeSpecificPods(directory: DataDirectory): Promise<readonly string[]> {
  const names = directory.identity.filter((name) => /^[\w.:-]+$/.test(name)).map((name) => name.replaceAll('.', '\\.'));
  if (names.length === 0) return [];
  // For `grep -E`. The name must be a whole value or the host of a URL, and may have a port or a prefix length.
  const before = `(^|[[:space:]"'=,[]|//)`;
  const after = `($|[][:space:]"',]|[:/][0-9])`;
  const pattern = `${before}(${names.join('|')})${after}`;
  return runForLines(directory, 'pods_matching "$1"', [pattern]);
}

/** Gives a joining server its peer's manifests and static pods. The copies that they replace are set aside. */
export async function copyManifests(own: DataDirectory, peer: DataDirectory, isRejoin: boolean): Promise<void> {
  // This is `tar | base64`. A pipeline hides the status of tar, so its failure reaches `$status` on descriptor 3.
  const read = `{ status=$({ { ${buildCommand(peer, 'archive_manifests')} || echo failed >&3; } | base64 >&4; } 3>&1); } 4>&1 && [ -z "$status" ]`;
  const [archive, skipped] = await Promise.all([
    run(peer.connection, read, [], TRANSFER_SECONDS),
    nodeSpecificPods(peer),
  ]);
  const input = archive.trim() === '' ? 'empty' : 'archive';
  // A promoted agent records its own static pods, which a later demotion keeps. A rejoining server has none of those.
  const script = `${isRejoin ? '' : 'record_agent_pods'}\ninstall_manifests ${input} "$@"`;
  await run(own.connection, `base64 -d | ${buildCommand(own, script, skipped, true)}`, [archive], TRANSFER_SECONDS);
}

/** Sets a former server's manifests and static pods aside. Static pods that agents run as well stay in place. */
export async function setManifestsAside(own: DataDirectory, agent: DataDirectory | null): Promise<void> {
  // The peer may have been promoted earlier in this run. It has then recorded which static pods it had as an agent.
  const shared = agent === null ? [] : await runForLines(agent, `cat ${AGENT_PODS} 2>/dev/null || pods`);
  await run(own.connection, buildCommand(own, 'set_manifests_aside "$@"', shared));
}

/** Checks without writing that the data directory can change its role. `own` is null if it cannot be read yet. */
export async function checkDataDirectory(
  { host, role }: PrepareStep,
  own: DataDirectory | null,
  peer: DataDirectory | null,
): Promise<readonly ConfigProblem[]> {
  const [local, specific] = await Promise.all([
    own === null ? ([] as readonly string[]) : runForLines(own, `pods; print_if_linked_or_mounted ${ETCD_DIRECTORY}`),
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
  if (local.includes(ETCD_DIRECTORY)) {
    const evidence = `${own?.path}/${ETCD_DIRECTORY} on ${host} is a mount point or a link, so the datastore cannot be set aside.`;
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
