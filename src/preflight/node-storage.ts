import type { Role } from '../fleet/fleet.js';
import { quoteCommands, STATUS } from '../operations/remedy.js';
import { optionValue } from '../options.js';
import type { HostFacts } from '../state/host-facts.js';
import { isWithin, RETIRED_STORAGE, STORAGE, type StorageCopy, type StorageEvidence } from '../state/node-storage.js';
import { type Known, valueOr } from '../state/observation.js';
import { matchesNode } from '../state/scheduling.js';
import { abbreviate, keyOf, type Workloads } from '../state/workloads.js';
import { type CheckResult, resultsOf } from './check.js';
import { formatBytes } from './hosts.js';
import { isRunning, type Scope } from './scope.js';

// Under Compose, a role change replaces the node's container. The local-path volumes are copied, and a mount that both
// services have stays. These checks name all other data that Kubernetes expects to find on the node afterwards.
// A restart also replaces the container if its image or settings have changed, which deletes what is in no mount.

/** Left free for the start of the new role. */
const RESERVE_BYTES = 512 * 2 ** 20;
/** k3s evicts pods when less than this part of the disk is free. */
const EVICTION_THRESHOLD = 0.05;
/** From this size, the operator should know about the time and the space that the copy takes. */
const LARGE_BYTES = 2 ** 30;

/** Pods mount these to reach the node itself, and each container has or recreates its own. */
const SYSTEM_PATH =
  /^\/(?:(?:var|var\/lib)?\/?$|(?:proc|sys|dev|run|tmp|etc|boot|usr|s?bin|lib(?:64)?|opt\/cni|var\/(?:run|log)|var\/lib\/(?:kubelet|cni|calico|containerd|docker|rancher\/k3s\/(?:agent|data|server)))(?:\/|$))/;

export interface ContainerChange {
  readonly host: HostFacts;
  readonly role: Role;
  readonly isRestart: boolean;
}

/** A path on the node that a PersistentVolume or a pod names. */
interface PathUse {
  readonly path: string;
  readonly name: string;
  readonly isClaimed: boolean;
  /** A claim shows that the data is on this node. Otherwise only the files do, so an empty directory is no loss. */
  readonly isCertain: boolean;
}

const describeUse = ({ path, name }: PathUse): string => `${path} (${name})`;

/** The hosts on which the plan can start another container than the one that has the node's data. */
export function containerChanges(scope: Scope): readonly ContainerChange[] {
  return scope.changing.flatMap((host) => {
    const start = scope
      .stepsOf(host)
      .findLast((step) => step.action === 'start-service' || step.action === 'restart-service');
    const holder = host.current?.storage?.holder ?? null;
    if (start === undefined || holder === null) return [];
    const isRestart = holder === start.role;
    // A node that is down has to start in any case, and may have no container to look into.
    return isRestart && !isRunning(host, holder) ? [] : { host, role: start.role, isRestart };
  });
}

export function pathUses(workloads: Workloads, { host }: HostFacts): readonly PathUse[] {
  const node = host.nodeName ?? host.name;
  const pods = valueOr(workloads.pods, []).filter((pod) => pod.node === node);
  const claimsOf = (field: 'claims' | 'ephemeralClaims'): readonly string[] =>
    pods.flatMap((pod) => pod[field].map((name) => keyOf({ ...pod, name })));
  const [used, ephemeral] = [claimsOf('claims'), claimsOf('ephemeralClaims')];
  const volumes = valueOr(workloads.volumes, []).flatMap(({ name, path, claim, nodeAffinity }) => {
    const key = claim === null ? '' : keyOf(claim);
    const nodes = nodeAffinity && valueOr(workloads.nodes, []).filter((each) => matchesNode(nodeAffinity, each));
    if (path === '' || ephemeral.includes(key) || nodes?.every((each) => each.name !== node)) return [];
    const isCertain = claim !== null && (nodes?.length === 1 || used.includes(key));
    return {
      path,
      name: `volume ${name}${claim === null ? '' : `, claim ${key}`}`,
      isClaimed: claim !== null,
      isCertain,
    };
  });
  const hostPaths = pods.flatMap((pod) =>
    pod.hostPaths
      .filter((path) => !SYSTEM_PATH.test(path))
      .map((path) => ({ path, name: `pod ${keyOf(pod)}`, isClaimed: false, isCertain: false })),
  );
  return [...volumes, ...hostPaths];
}

export function checkNodeStorage(
  change: ContainerChange,
  workloads: Workloads,
  evidence: Known<StorageEvidence>,
): readonly CheckResult[] {
  const { name } = change.host;
  const unchecked = (why: string): CheckResult =>
    resultsOf('local-volumes')(
      'unknown',
      [name],
      `The volumes on ${name} could not be checked: ${why}.`,
      'Fix that, then run this again.',
    );
  if (evidence.kind === 'unknown') return [unchecked(evidence.why)];
  const unread = [workloads.volumes, workloads.nodes, workloads.pods].find((each) => each.kind === 'unknown');
  if (unread !== undefined) return [{ ...unchecked(unread.why), apiError: unread.why }];
  const uses = pathUses(workloads, change.host);
  const { copy } = evidence.value;
  return [
    ...(copy === null ? [] : [checkSpace(change, copy)]),
    ...checkLosses(change, uses, evidence.value),
    ...checkLeftovers(change, uses, evidence.value),
  ];
}

const abandon = (): string => `To abandon the data, set ${optionValue('ignore-preflight', 'local-volumes')}.`;

function checkSpace({ host: { name }, role }: ContainerChange, copy: StorageCopy | 'unmeasured'): CheckResult {
  const result = resultsOf('disk-space');
  if (copy === 'unmeasured')
    return result(
      'unknown',
      [name],
      `The local-path volumes on ${name} take too long to measure here.`,
      'A dry run of its promotion measures them.',
    );
  const { bytes, freeBytes, totalBytes, reclaimCommand } = copy;
  const needed = bytes + RESERVE_BYTES;
  const evidence = `${name} has ${formatBytes(freeBytes)} free, and needs ${formatBytes(needed)} to copy its local-path volumes and start the ${role}.`;
  const reclaim = copy.hasRetired ? ` To delete the copies that were set aside, run "${reclaimCommand}" there.` : '';
  const fix = `Free some space, or enlarge Docker's disk.${reclaim}`;
  if (freeBytes < needed) return result('failure', [name], evidence, fix);
  if (freeBytes - bytes < totalBytes * EVICTION_THRESHOLD)
    return result('warning', [name], `${evidence} The node would then be under disk pressure.`, fix);
  if (role === 'server' && freeBytes < needed + bytes)
    return result('warning', [name], `${evidence} A rollback would lack the space to copy them back.`, fix);
  if (bytes < LARGE_BYTES) return result('pass', [name], evidence);
  return result(
    'warning',
    [name],
    `${name} is down while ${formatBytes(bytes)} of local-path volumes are copied. The originals stay in ${RETIRED_STORAGE}.`,
    `To reclaim that space afterwards, run "${reclaimCommand}" there.`,
  );
}

function checkLosses(
  { host: { name }, role, isRestart }: ContainerChange,
  uses: readonly PathUse[],
  { lostPaths, lostImages }: StorageEvidence,
): readonly CheckResult[] {
  const lost = uses.filter((use) =>
    lostPaths.some(({ path, isEmpty }) => path === use.path && (use.isCertain || !isEmpty)),
  );
  const named = (isClaimed: boolean): readonly string[] =>
    lost.filter((use) => use.isClaimed === isClaimed).map(describeUse);
  // The collection's playbook overwrites the Compose file, so a mount that was added by hand would not last there.
  const needsMount = lost.some(({ path }) => isWithin(path, STORAGE));
  const move = needsMount
    ? 'Move the data to a mount that both Compose services have at that path, and recreate the container.'
    : `Move the data to a local-path volume in ${STORAGE}.`;
  const release = needsMount ? '' : ' Then delete the old claim and its PersistentVolume.';
  const loss = isRestart
    ? `A restart can recreate the ${role} container on ${name}, which deletes`
    : `The ${role} container on ${name} will not have`;
  const findings = [
    ['failure', 'these volumes', named(true), `${move}${release} ${abandon()}`],
    ['warning', 'these files', named(false), move],
    ['warning', 'these imported images', lostImages, 'Import them again afterwards, or push them to a registry.'],
  ] as const;
  return findings.flatMap(([status, what, items, fix]) => {
    const evidence = `${loss} ${what}: ${abbreviate(items)}.`;
    const result = resultsOf('local-volumes')(status, [name], evidence, fix);
    if (items.length === 0) return [];
    return status === 'failure' ? { ...result, namesOverride: true as const } : result;
  });
}

/** The change sets aside what the new role's mount has. After a move by an earlier release, that can be a claim's only data. */
function checkLeftovers(
  { host: { name } }: ContainerChange,
  uses: readonly PathUse[],
  { leftovers }: StorageEvidence,
): readonly CheckResult[] {
  const result = resultsOf('local-volumes');
  return leftovers.map(({ source, names, isDuplicate }): CheckResult => {
    const claimed = uses.filter(
      (use) => use.isClaimed && names.some((each) => isWithin(use.path, `${STORAGE}/${each}`)),
    );
    if (isDuplicate || claimed.length === 0) {
      const evidence = `Older data in ${source} on ${name} is moved to ${RETIRED_STORAGE} and not served: ${abbreviate(names)}.`;
      return { ...result('warning', [name], evidence, 'Copy what you still need from there.'), isAboutLeftovers: true };
    }
    const evidence = `An earlier role change on ${name} left the only data of these volumes in ${source}, where this one would set it aside: ${abbreviate(claimed.map(describeUse))}.`;
    const fix = `Restore it first, with the command that ${quoteCommands(STATUS)} prints. ${abandon()}`;
    return {
      ...result('failure', [name], evidence, fix),
      actions: [STATUS],
      namesOverride: true,
      isAboutLeftovers: true,
    };
  });
}
