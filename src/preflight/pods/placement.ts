import { isDnsPod } from '../../state/dns.js';
import type { NodeChange } from '../../state/node-changes.js';
import { valueOr } from '../../state/observation.js';
import { matchesNode, placementObstacle, settled } from '../../state/scheduling.js';
import { nameOf, STRANDED_FIX } from '../../state/stranded.js';
import { parseTaint } from '../../state/taint.js';
import { hasRunnerOwner, isTerminating, keyOf, type Placeable, type Pod } from '../../state/workloads.js';
import type { Displaced } from './end-state.js';
import { type Finding, fail, isEmptied, isSibling, type Subject, unread, warn } from './subject.js';

/** Reports the pods that have no node during the drain, or after the plan. */
export function checkPlacement(
  subject: Subject,
  displaced: readonly Displaced[],
  changes: readonly NodeChange[],
): readonly Finding[] {
  const { workloads, node, isRemoved } = subject;
  const need = { isRequired: isRemoved || changes.some((change) => change.node === node) };
  if (workloads.pods.kind === 'unknown') return unread('pods', workloads.pods, need);
  if (workloads.nodes.kind === 'unknown') return unread('Nodes', workloads.nodes, need);
  if (workloads.volumes.kind === 'unknown' && subject.active.some(({ claims }) => claims.length > 0))
    return unread('PersistentVolumes', workloads.volumes, need);
  const withFate = (fate: Displaced['fate']): readonly string[] =>
    displaced.flatMap((each) => (each.node === node && each.fate === fate ? each.text : []));
  const after = `After ${isRemoved ? 'the removal of' : 'the change of'} ${node}`;
  const isOpen = (each: Placeable): boolean => displaced.every(({ placeable }) => placeable !== each);
  return [
    ...fail(`${after}, these pods would stay Pending for good`, withFate('stranded'), STRANDED_FIX),
    ...warn(`${after}, these pods stay Pending`, withFate('abandoned'), 'Delete them, or move them and their data.'),
    ...warn(`${after}, no node can run a replacement of these pods`, withFate('unreplaceable'), STRANDED_FIX),
    ...warn(
      `${after}, these pods depend on a node that is not in service`,
      withFate('waiting'),
      'They stay Pending until that node is Ready and uncordoned.',
    ),
    ...checkIdleClaims(subject, changes),
    ...(workloads.scaleSets.kind === 'unknown' ? unread('runner scale sets', workloads.scaleSets, need) : []),
    ...(isEmptied(subject) || isRemoved ? checkDrain(subject, isOpen) : []),
  ];
}

/** A CronJob between two runs, or a workload that is scaled to zero, has no pod whose tolerations could be read. */
function checkIdleClaims({ workloads, node, active }: Subject, changes: readonly NodeChange[]): readonly Finding[] {
  const taint = changes
    .flatMap((change) => (change.node === node && 'add' in change ? change.add : []))
    .find((each) => parseTaint(each).effect !== 'PreferNoSchedule');
  if (taint === undefined) return [];
  const used = new Set(
    active.flatMap((pod) => [...pod.claims, ...pod.ephemeralClaims].map((name) => keyOf({ ...pod, name }))),
  );
  const idle = valueOr(workloads.volumes, []).flatMap(({ claim, nodeAffinity }) => {
    const holders = valueOr(workloads.nodes, []).filter((each) => matchesNode(nodeAffinity ?? [], each));
    return claim !== null && !used.has(keyOf(claim)) && holders.length === 1 && holders[0]?.name === node
      ? keyOf(claim)
      : [];
  });
  return warn(
    `${node} gets the taint ${taint}, and has the volumes of these claims, which no pod uses now`,
    idle,
    'Give their pods a toleration for it, or they will stay Pending.',
  );
}

/** `isOpen` excludes what has no node in the end state either, and is reported for that. */
function checkDrain(subject: Subject, isOpen: (each: Placeable) => boolean): readonly Finding[] {
  const { workloads, node, active, elsewhere } = subject;
  const own = valueOr(workloads.nodes, []).find(({ name }) => name === node);
  const sets = valueOr(workloads.scaleSets, []).filter((set) => own && placementObstacle(set, settled(own)) === null);
  const pods = subject.pods.filter((pod) => pod.controller !== null && !hasRunnerOwner(pod) && isOpen(pod));
  // `local-volumes` names the pods that wait for their volume.
  const waiting = [...pods, ...sets.filter(isOpen)].filter(
    (each) => !elsewhere.admits(each) && !elsewhere.lacksVolumeOf(each),
  );
  // The drain starts the replacement of a DNS pod first.
  const serving = pods.filter((pod) => pod.phase === 'Running' && pod.controller?.kind !== 'Job' && !isDnsPod(pod));
  return [
    ...warn(
      `These pods on ${node} currently fit no other node, so they stay Pending while it is cordoned`,
      waiting.map((each) => `${nameOf(each)} (${elsewhere.explain(each)})`),
      'Add a node that can run them, or relax their scheduling constraints.',
    ),
    ...warn(
      `These pods on ${node} have no replica on another node, so they are unavailable until their replacements start`,
      serving.filter((pod) => elsewhere.admits(pod) && !hasReplicaElsewhere(pod, active)).map(keyOf),
      'If a short outage is not acceptable, run a second replica where that is possible.',
    ),
  ];
}

function hasReplicaElsewhere(pod: Pod, active: readonly Pod[]): boolean {
  return active.some(
    (other) => other.node !== pod.node && other.phase === 'Running' && !isTerminating(other) && isSibling(other, pod),
  );
}
