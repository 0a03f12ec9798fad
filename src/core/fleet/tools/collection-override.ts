import { isTemplate } from '#core/inventory/templates.js';
import { commandFor } from '#core/messages/option-names.js';
import type { SourceLocation, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { Host, Source } from '../fleet.js';
import { ENABLED, PREFIX, ROLE_SOURCE } from '../variables.js';

// The guards of a Compose host need fleet-role's Compose file, the override, in COMPOSE_FILE. The playbook of
// exadev.github_runner copies that file to every host, but it also rewrites `.env`, and lists the override only for
// hosts that take part in its own controller. On any other host, its next run would recreate the container without the
// guards, unless the inventory has:
//
//   github_runner_cluster_compose_files: "{{ ['docker-compose.fleet-role.yml'] if fleet_role_enabled | … else [] }}"
//
// The value follows the switch, so that turning fleet-role off remains one edit.

export const OVERRIDE = 'docker-compose.fleet-role.yml';
export const COMPOSE_FILES = `${PREFIX}compose_files`;

export function isOverride(path: string): boolean {
  return path.split('/').at(-1) === OVERRIDE;
}

type Declared = Pick<
  Host,
  | 'name'
  | 'runtime'
  | 'sources'
  | 'collectionController'
  | 'eligible'
  | 'pinned'
  | 'composeFiles'
  | 'declaresOverride'
  | 'connectionProblem'
>;

/** Whether the collection's own role controller is on for this host, or the host is eligible or pinned for it. */
export function takesPartInController({ collectionController, eligible, pinned }: Declared): boolean {
  return collectionController || eligible === true || pinned;
}

/** Whether the collection's playbook puts the override in this host's COMPOSE_FILE. */
export function isOverrideListedByPlaybook(host: Declared): boolean {
  return takesPartInController(host) || host.declaresOverride;
}

/** A Compose host of an inventory in the collection's layout. Groups assign the roles in every other layout. */
export function isCollectionComposeHost({ runtime, sources }: Declared): boolean {
  return runtime === 'compose' && !sources.has(ROLE_SOURCE);
}

/** Whether the playbook's next run would remove the override from this host. */
export function losesOverride(host: Declared): boolean {
  return isCollectionComposeHost(host) && !isOverrideListedByPlaybook(host);
}

/** The template for `compose_files`: the list that `own` evaluates to, and the override while fleet-role is enabled. */
export function composeFilesTemplate(own?: string): string {
  const override = `['${OVERRIDE}'] if ${ENABLED} | default(false) | bool else []`;
  return own === undefined ? `{{ ${override} }}` : `{{ ${own} + (${override}) }}`;
}

/** Holds a user's list whose templates cannot be written inside another template. */
const OWN_FILES = 'own_compose_files';

interface OverrideEdit {
  readonly hosts: readonly string[];
  /**
   * `add`: the hosts have no list. `extend`: they have one. `enable`: theirs has the override, under a condition that
   * is false.
   */
  readonly kind: 'add' | 'extend' | 'enable';
  readonly location: SourceLocation;
  /** What to do at that location. It introduces `line`, if there is one. */
  readonly instruction: string;
  /** The new assignment, in the syntax of the file that gets it. */
  readonly line?: string;
}

function buildEdit(host: Declared): Omit<OverrideEdit, 'hosts'> {
  const list = host.sources.get(COMPOSE_FILES);
  const switchSource = host.sources.get(ENABLED);
  const locate = (source: Source | undefined): SourceLocation => ({
    file: source?.file ?? null,
    line: source?.line ?? null,
  });
  // The list has the override, but the condition around it is false. That happens with a value such as `y`, which
  // Ansible's bool filter reads as false although it is true elsewhere.
  if (list?.value.includes(OVERRIDE))
    return { kind: 'enable', location: locate(switchSource), instruction: `Set ${ENABLED} to true.` };

  const target = list ?? switchSource;
  const location = locate(target);
  const isIni = /^(?:group|host) /.test(target?.source ?? '') && !/\.(?:ya?ml|json)$/.test(location.file ?? '');
  const assign = (own?: string): string =>
    `${COMPOSE_FILES}${isIni ? '=' : ': '}${JSON.stringify(composeFilesTemplate(own))}`;
  if (list === undefined) {
    const instruction = `Run ${commandFor('init')}, or add this next to ${ENABLED}:`;
    return { kind: 'add', location, instruction, line: assign() };
  }
  if (isTemplate(list.value)) {
    const instruction = `Rename the setting to ${OWN_FILES}, and add:`;
    return { kind: 'extend', location, instruction, line: assign(OWN_FILES) };
  }
  const paths = host.composeFiles.map((path) => `'${path.replace(/['\\]/g, '\\$&')}'`);
  return { kind: 'extend', location, instruction: 'Change the setting to:', line: assign(`[${paths.join(', ')}]`) };
}

/** The edits that make the playbook keep the override. A connection problem may leave a host's list unknown. */
export function overrideEdits(hosts: readonly Declared[]): readonly OverrideEdit[] {
  const edits = new Map<string, OverrideEdit>();
  for (const host of hosts.filter((each) => losesOverride(each) && each.connectionProblem === null)) {
    const edit = buildEdit(host);
    const key = JSON.stringify(edit);
    edits.set(key, { ...edit, hosts: [...(edits.get(key)?.hosts ?? []), host.name] });
  }
  return [...edits.values()];
}

/** Warns about the hosts that would lose their guards. Call it only for a cluster that enables fleet-role. */
export function droppedOverrideWarnings(declared: readonly Declared[]): readonly Warning[] {
  return overrideEdits(declared).map(({ hosts, location, instruction, line }) => {
    const effect = `The next playbook run would remove the guards from ${listNames(hosts)}, and recreate the k3s containers that have them without a drain.`;
    const message = `${effect} ${instruction}${line === undefined ? '' : ` ${line}`}`;
    return { code: 'playbook-drops-guards', message, ...location, hosts };
  });
}
