// The steps that init leaves to the user, as far as they are the same with and without a workflow.

import { quote } from 'shlex';
import { allHosts, type Cluster, type Host } from '#core/fleet/fleet.js';
import {
  adviseManualRestart,
  explainManualRestart,
  findManuallyRestartedServer,
} from '#core/fleet/tools/collection-headscale.js';
import {
  COMPOSE_FILES,
  isOverrideListedByPlaybook,
  overrideEdits,
  takesPartInController,
} from '#core/fleet/tools/collection-override.js';
import { locationOf } from '#core/messages/problem.js';
import { type Block, listBlocks } from '#core/report/block.js';
import { formatList } from '#core/text/lists.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { disablingVariables } from '../inventory/disabled-clusters.js';
import { willRollOut } from '../inventory/variables.js';

/** An instruction, and the lines to paste for it. */
export type Step = readonly [text: string, ...lines: readonly string[]];

export function stepBlocks(steps: readonly Step[]): readonly Block[] {
  return steps.map(([title, ...lines]) => ({ kind: 'preformatted', title, lines }));
}

/** What init is about to do itself. */
export function intentBlocks(title: string, intents: readonly string[]): readonly Block[] {
  return listBlocks(
    title,
    intents.map((text) => ({ code: null, text })),
  );
}

export function directorySteps({ checkout: { root } }: Project): readonly Step[] {
  return root === process.cwd() ? [] : [['Go to the repository:', `cd ${quote(root)}`]];
}

/** The user's own lists of Compose files that lack fleet-role's. init only adds variables, so the user edits these. */
export function listsToExtend({ fleet }: Project): ReturnType<typeof overrideEdits> {
  return overrideEdits(allHosts(fleet)).filter(({ kind }) => kind === 'extend');
}

export function composeFileSteps(project: Project): readonly Step[] {
  return listsToExtend(project).map(({ location, instruction, line = '' }) => [
    `So that the playbook keeps the guards, edit ${COMPOSE_FILES} (${locationOf(location)}). ${instruction}`,
    line,
  ]);
}

/** The variables that keep a cluster from being adopted, with their places; null if there are none. */
export function describeSwitches(project: Project): string | null {
  const switches = new Set(disablingVariables(project).map((each) => `${each.name} (${locationOf(each)})`));
  return switches.size === 0 ? null : formatList([...switches]);
}

/**
 * A running container gets the guards only when it is recreated, which the playbook would do without a drain. If
 * applies do not roll out by themselves, the user therefore has to run `command` first.
 * @param when the start of the sentence, such as `Before`.
 */
export function rolloutSteps(project: Project, when: string, command: string): readonly Step[] {
  const affected = project.fleet.clusters.filter(
    (cluster) =>
      !willRollOut(project, cluster) &&
      cluster.hosts.some((host) => host.runtime === 'compose' && !takesPartInController(host)),
  );
  if (affected.length === 0) return [];
  return [
    [
      `${when} your next playbook run, activate the guards. This drains and recreates one k3s container at a time.${restartCaveats(affected)}`,
      command,
    ],
  ];
}

/**
 * The restarts that activate the guards, as sentences that follow another; empty if none is certain. Where the playbook
 * lists the override already, the containers normally have their guards, and only a plan shows what else restarts.
 */
export function adoptionRestarts(project: Project): string {
  const lacksGuards = (host: Host): boolean => host.runtime === 'compose' && !isOverrideListedByPlaybook(host);
  const affected = project.fleet.clusters.filter((each) => willRollOut(project, each) && each.hosts.some(lacksGuards));
  return affected.length === 0
    ? ''
    : ` It drains and recreates the outdated k3s containers, one at a time.${restartCaveats(affected)}`;
}

function restartCaveats(clusters: readonly Cluster[]): string {
  const api = clusters.some(({ servers }) => servers.length < 3) ? ' Restarting a server interrupts the API.' : '';
  const headscale = clusters.flatMap((cluster) => findManuallyRestartedServer(cluster) ?? []);
  const exceptions = headscale.map(
    (host) => ` ${explainManualRestart(host)} Your next playbook run would. ${adviseManualRestart('restart')}`,
  );
  return api + exceptions.join('');
}
