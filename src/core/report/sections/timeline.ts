// A text chart of the etcd membership during a plan. It has a row for each server, and a column for each phase, in
// which the member list stays the same:
//
//     etcd members  1 → 2 → 1
//     node1         ●───●      leaves etcd after node2 joins
//     node2             ●───●  joins etcd

import type { ClusterPlan } from '#core/plan/plan.js';
import type { PlannedStep } from '#core/plan/planned-step.js';
import type { Block } from '../block.js';

const TITLE = 'etcd members';

/** The names of the members during one phase. */
type Phase = readonly string[];

export function timelineBlocks(plan: ClusterPlan): readonly Block[] {
  const lines = drawTimeline(plan);
  return lines.length === 0 ? [] : [{ kind: 'preformatted', lines }];
}

/** The lines of the chart; empty if the membership does not change. */
export function drawTimeline({ steps }: ClusterPlan): readonly string[] {
  const phases = listPhases(steps);
  if (phases.length < 2) return [];
  const names = [...new Set(phases.flat())];
  const nameWidth = Math.max(...[TITLE, ...names].map(({ length }) => length));
  const headings = phases.map((members, index) => (index === 0 ? `${members.length}` : ` → ${members.length}`));
  const rows = names.map((name) => {
    const cells = headings.map((heading, index) => drawCell(name, phases, index, heading.length));
    return `${name.padEnd(nameWidth)}  ${cells.join('')}  ${describeMembership(name, phases)}`.trimEnd();
  });
  return [`${TITLE.padEnd(nameWidth)}  ${headings.join('')}`, ...rows];
}

function listPhases(steps: readonly PlannedStep[]): readonly Phase[] {
  const memberLists = steps.flatMap(({ voters }) => (voters === null ? [] : [voters.before, voters.after]));
  return memberLists.filter((members, index) => members.join() !== memberLists[index - 1]?.join());
}

/** A member gets a dot, which a line connects to its dot in the previous phase. */
function drawCell(name: string, phases: readonly Phase[], index: number, width: number): string {
  if (!phases[index]?.includes(name)) return ' '.repeat(width);
  const wasMember = phases[index - 1]?.includes(name);
  return '●'.padStart(width, wasMember ? '─' : ' ');
}

/** The remark at the end of a row; empty for a server that stays a member throughout. */
function describeMembership(name: string, phases: readonly Phase[]): string {
  const isMemberByPhase = phases.map((members) => members.includes(name));
  const startsAsMember = isMemberByPhase[0] === true;
  const endsAsMember = isMemberByPhase.at(-1) === true;
  if (startsAsMember && endsAsMember) return isMemberByPhase.includes(false) ? 'leaves etcd and rejoins' : '';
  if (endsAsMember) return 'joins etcd';
  const successor = findJoiningMember(phases, isMemberByPhase.lastIndexOf(true));
  return successor === undefined ? 'leaves etcd' : `leaves etcd after ${successor} joins`;
}

/** The server that joins at the start of this phase, if any. */
function findJoiningMember(phases: readonly Phase[], index: number): string | undefined {
  const previous = phases[index - 1];
  if (previous === undefined) return undefined;
  return phases[index]?.find((name) => !previous.includes(name));
}
