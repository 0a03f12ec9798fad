import { join, quote } from 'shlex';
import { COMPOSE_FILES, overrideEdits, takesPartInController } from '../../fleet/collection-override.js';
import type { Cluster } from '../../fleet/fleet.js';
import { filesToRead, normalizePath } from '../../inventory/paths.js';
import { locationOf } from '../../problem.js';
import type { Block } from '../../report/block.js';
import { formatList } from '../../text/lists.js';
import { plainTokenWarnings } from '../inventory-editor/ignored-files.js';
import type { Project } from '../inventory-editor/project.js';
import { disablingVariables, willRollOut } from './variables.js';

// The steps after init that are the same with and without a workflow.

/** A command that prompts has a step of its own, because it would read a pasted second line as its answer. */
export type Step = readonly [text: string, ...commands: readonly string[]];

export function numbered(steps: readonly Step[]): readonly Block[] {
  return [
    { kind: 'heading', text: 'Next steps' },
    ...steps.flatMap(([text, ...lines], index): readonly Block[] => [
      { kind: 'text', lines: [`${index + 1}. ${text}`] },
      ...(lines.length === 0 ? [] : [{ kind: 'preformatted', lines } as const]),
    ]),
  ];
}

export function directorySteps({ checkout: { root } }: Project): readonly Step[] {
  return root === process.cwd() ? [] : [['Go to the repository:', `cd ${quote(root)}`]];
}

/** init only adds text, so it leaves a list of the user's own to the user. */
function listsToExtend({ fleet }: Project): ReturnType<typeof overrideEdits> {
  return overrideEdits(fleet.clusters.flatMap(({ hosts }) => hosts)).filter(({ kind }) => kind === 'extend');
}

export function composeFileSteps(project: Project): readonly Step[] {
  return listsToExtend(project).map(({ location, instruction, line = '' }) => [
    `So that the playbook keeps the guards, edit ${COMPOSE_FILES} (${locationOf(location)}). ${instruction}`,
    line,
  ]);
}

export interface Commit {
  /** What to look at before committing. */
  readonly checks: readonly Step[];
  /** Empty if nothing has to be committed. */
  readonly commands: readonly string[];
}

/** How to commit `paths` and the inventory. `reader` is the subject of a sentence: what reads the commit. */
export function planCommit(project: Project, paths: readonly string[], reader: string): Commit {
  const { checkout, source, files, inputs } = project;
  const playbookDir = inputs.playbookDir == null ? null : normalizePath(inputs.playbookDir);
  const changed = checkout.uncommitted();
  const written = [...paths, ...source.files].filter((path) => changed.has(path));
  const uncommitted = [
    ...new Set([...written, ...listsToExtend(project).flatMap(({ location }) => location.file ?? [])]),
  ];
  // They may hold passwords, so no command adds them.
  const variables = filesToRead(files.entries, [source], playbookDir).filter(
    (path) => changed.has(path) && !uncommitted.includes(path),
  );
  const unread = `${reader} reads only committed variables. Check ${variables.join(', ')} for unencrypted secrets, and commit what the cluster needs.`;
  const checks = [
    ...(variables.length > 0 ? [unread] : []),
    ...plainTokenWarnings(checkout, [...uncommitted, ...variables]),
  ];
  const commands = [
    join(['git', 'add', '--', ...uncommitted]),
    join(['git', 'commit', '-m', 'Set up fleet-role', '--', ...uncommitted]),
  ];
  return { checks: checks.map((text) => [text]), commands: uncommitted.length > 0 ? commands : [] };
}

/** The variables that keep a cluster from being adopted, with their places; null if there are none. */
export function describeSwitches(project: Project): string | null {
  const switches = new Set(disablingVariables(project).map((each) => `${each.name} (${locationOf(each)})`));
  return switches.size === 0 ? null : formatList([...switches]);
}

/**
 * A running container gets the guards only when it is recreated, which the playbook would do without a drain. `when`
 * starts the sentence.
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
      `${when} your next playbook run, activate the guards. This drains and recreates one k3s container at a time.${outageIn(affected)}`,
      command,
    ],
  ];
}

/** What the first apply does to running nodes, as sentences that follow another; empty if it restarts none. */
export function adoptionRestarts(project: Project): string {
  const affected = project.fleet.clusters.filter(
    (cluster) => willRollOut(project, cluster) && cluster.hosts.some(({ runtime }) => runtime === 'compose'),
  );
  return affected.length === 0
    ? ''
    : ` It drains and recreates the outdated k3s containers, one at a time.${outageIn(affected)}`;
}

function outageIn(clusters: readonly Cluster[]): string {
  return clusters.some(({ servers }) => servers.length < 3) ? ' Restarting a server interrupts the API.' : '';
}
