// Finds out what a `command` input would do with Ansible, so that a harmful playbook run can be refused. For example,
// for `cd ansible && ansible-playbook site.yml`, it reads `ansible/site.yml` and its imports, and lists their roles.

import { parse } from 'yaml';
import { folderOf, joinPath, normalizePath } from '#core/inventory/paths.js';

/** What can be told about the `ansible-playbook` calls in a shell command. Scripts and task files are not followed. */
export interface AnsibleRun {
  /** File names without their directory, and names in a collection. Includes imported playbooks. */
  readonly playbooks: readonly string[];
  /** Those of `playbooks` that are not in the commit. */
  readonly unread: readonly string[];
  /** The roles that the playbooks apply in full, as they spell them. */
  readonly roles: readonly string[];
  /** The command or a playbook may set `token`, which then overrides the inventory's. */
  readonly maySetToken: boolean;
  /** They set PyratLabs' `k3s_state` to one that neither installs nor uninstalls k3s, such as `restarted`. */
  readonly hasOtherK3sState: boolean;
  /** An option such as `--tags` may skip any part of the playbooks. */
  readonly selectsTasks: boolean;
}

/** Returns a file of the commit, or null if it cannot be read. */
type ReadFile = (path: string) => Promise<string | null>;

const PLAYBOOK = /^[^-@][^=]*\.ya?ml$|^(?:k3s\.orchestration|exadev\.github_runner)\.\w+$/;
/** Options whose value may look like a playbook. */
const TAKES_FILE = /^(?:-i|--inventory(?:-file)?|--vault-pass(?:word)?-file|--vault-id)$/;
const SELECTS_TASKS = /^(?:-t|--tags|--skip-tags|--start-at-task)(?:=|$)/;
/** An assignment to `token`, or variables from a file or the environment, which may contain one. */
const SETS_TOKEN = /\btoken["']?\s*[=:]|\bvars_files":|\s(?:-e|--extra-vars)[\s="']*[@$]/;
/** A template may yield `installed`, so only a literal counts. */
const OTHER_K3S_STATE = /\bk3s_state\\?["']?\s*[=:]\s*\\?["']?(?!(?:un)?installed)[a-z]/;
const MAX_PLAYBOOKS = 50;

export async function readAnsibleRun(command: string, read: ReadFile): Promise<AnsibleRun> {
  // Quotes are dropped instead of parsed, so that a command inside `sh -c '…'` is seen too.
  const words = command.split(/[\s;&|()'"`]+/);
  const paths = new Set(playbooksIn(words));
  const unread: string[] = [];
  const roles: string[] = [];
  const texts = [command];
  // The loop also visits the imports that it adds.
  for (const path of paths) {
    const inCommit = paths.size > MAX_PLAYBOOKS ? null : normalizePath(path);
    const text = inCommit === null ? null : await read(inCommit);
    const plays = text === null ? null : parsePlays(text);
    if (text === null || plays === null) {
      unread.push(path);
      continue;
    }
    // The parsed form has no comments.
    texts.push(JSON.stringify(plays));
    for (const play of plays) {
      const imported = argumentOf(play, 'import_playbook');
      if (typeof imported === 'string') paths.add(within(folderOf(path), imported));
      roles.push(...rolesOf(play));
    }
  }
  const nameOf = (path: string): string => path.slice(path.lastIndexOf('/') + 1);
  return {
    playbooks: [...paths].map(nameOf),
    unread: unread.map(nameOf),
    roles,
    maySetToken: texts.some((text) => SETS_TOKEN.test(text)),
    hasOtherK3sState: texts.some((text) => OTHER_K3S_STATE.test(text)),
    selectsTasks: words.some((word) => SELECTS_TASKS.test(word)),
  };
}

function playbooksIn(words: readonly string[]): readonly string[] {
  const start = words.findIndex((word) => /(?:^|\/)ansible-playbook$/.test(word));
  if (start < 0) return [];
  const cd = words.slice(0, start).lastIndexOf('cd');
  const folder = cd < 0 ? '' : (words[cd + 1] ?? '');
  return words
    .filter((word, index) => index > start && PLAYBOOK.test(word) && !TAKES_FILE.test(words[index - 1] ?? ''))
    .map((word) => within(folder, word));
}

function within(folder: string, path: string): string {
  return /^[/~$]/.test(path) ? path : joinPath(folder, path);
}

type Entry = Readonly<Record<string, unknown>>;

function isEntry(value: unknown): value is Entry {
  return typeof value === 'object' && value !== null;
}

function listOf(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

/** Null if the text is not YAML. Ansible then reports the error itself. */
function parsePlays(text: string): readonly Entry[] | null {
  try {
    // An alias can make a task contain itself. JSON cannot express that, so the copy fails.
    const plays: unknown = JSON.parse(
      JSON.stringify(parse(text, { logLevel: 'error', uniqueKeys: false, merge: true })),
    );
    return listOf(plays).filter(isEntry);
  } catch {
    return null;
  }
}

function argumentOf(entry: Entry, module: string): unknown {
  return entry[module] ?? entry[`ansible.builtin.${module}`];
}

/** The roles of a play, a block or a task. */
function rolesOf(entry: Entry): readonly string[] {
  const included = argumentOf(entry, 'include_role') ?? argumentOf(entry, 'import_role');
  const own = [...listOf(entry.roles), ...(isEntry(included) && included.tasks_from === undefined ? [included] : [])];
  const tasks = ['pre_tasks', 'tasks', 'post_tasks', 'block'].flatMap((key) => listOf(entry[key])).filter(isEntry);
  return [
    ...own.map((role) => (isEntry(role) ? (role.role ?? role.name) : role)).filter((name) => typeof name === 'string'),
    ...tasks.flatMap(rolesOf),
  ];
}
