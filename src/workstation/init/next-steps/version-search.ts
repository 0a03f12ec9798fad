// Finds where a repository sets the k3s version, if its inventory has none of the variables that fleet-role reads.
//
// The version is usually in a role's defaults, a play's `vars` or a file of variables, often under a name of the
// owner's own. Only a k3s release has the form `v1.33.4+k3s1`, so such a value counts under any name. Releases also
// appear where no playbook takes them from, such as in Kubernetes manifests, sample inventories and plays for other
// hosts. Only the places in which Ansible would set a variable for this inventory's nodes are therefore searched.

import { basename } from 'node:path';
import { isMap, isScalar, isSeq } from 'yaml';
import { allHosts } from '#core/fleet/fleet.js';
import { playbookDirOf } from '#core/fleet/inventory-search/candidates.js';
import { VERSION_VARIABLES } from '#core/fleet/variables.js';
import { isExample, joinPath } from '#core/inventory/paths.js';
import { Budget, InventoryParseError } from '#core/inventory/value.js';
import { filesToRead, otherVariablesFolders, variablesFiles } from '#core/inventory/variables-files.js';
import { type Pair, Yaml, type YamlNode } from '#core/inventory/yaml.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { trackedFilesWith } from '#workstation/inventory-editor/search.js';

/**
 * Where Ansible takes a value from. The inventory overrides a role's `defaults`. It is overridden by a `task`, and by
 * `vars`, which stands for those of a play or a role, and for any other file of variables.
 */
type Origin = 'defaults' | 'inventory' | 'vars' | 'task';

/** A line that sets a k3s release, or that gives a version variable any other value. */
export interface VersionLine {
  readonly file: string;
  readonly line: number;
  readonly origin: Origin;
  /** Null if the value is only a part of a variable, or belongs to a task's environment. */
  readonly variable: string | null;
  /** The release as it is written; null for any other value. */
  readonly release: string | null;
  readonly hasRenovateComment: boolean;
}

/** A key and its value, at any depth of a file. */
interface Entry extends Pick<VersionLine, 'line' | 'origin' | 'variable'> {
  readonly key: string;
  readonly value: unknown;
}

const MAX_FILES = 200;
const MAX_FILE_BYTES = 256 * 1024;

/** Stricter than `parseK3sVersion`, which accepts any suffix, because the value is printed. */
const RELEASE = /^v?\d{1,3}\.\d{1,3}\.\d{1,3}(?:-rc\d{1,2})?(?<revision>[+-]k3s\d)?$/;
/** The words in which a release can end. */
const REVISIONS = Array.from({ length: 9 }, (_, index) => `k3s${index + 1}`);
/** Names such as `k3s_min_version`, whose release is not the one to install. */
const OTHER_PURPOSE = /(?:^|_)(?:min|minimum|max|maximum|old|previous|kubectl|k3d)(?:_|$)/i;

const ANSIBLE_FILE = /\.(?:ya?ml|json)$|(?:^|\/)(?:group|host)_vars\//;
const HIDDEN_OR_INSTALLED = /(?:^|\/)(?:\.|node_modules\/)/;
const ROLE_FILE = /(?:^|\/)(?:[^/]*roles\/.+?\/(defaults|vars)\/|(defaults|vars)\/main(?:\.|\/))/;

/** The lines in the inventory, followed by those in the other tracked files. Nothing encrypted is included. */
export function findVersionLines(project: Project): readonly VersionLine[] {
  const nodeNames = namesOfNodes(project);
  const originOf = classifyVariablesFiles(project, nodeNames);
  // The files share one budget, which bounds the time and the memory of the whole search.
  const budget = new Budget();
  const lines = [...linesInInventory(project)];
  for (const [file, text] of readFilesWith(project, [...VERSION_VARIABLES, ...REVISIONS])) {
    try {
      lines.push(...selectLines(file, text, entriesIn(new Yaml(text, budget), originOf(file), nodeNames)));
    } catch (error) {
      // A file that is invalid or has several documents is neither a playbook nor a file of variables.
      if (!(error instanceof InventoryParseError || error instanceof RangeError)) throw error;
    }
  }
  return [...new Map(lines.map((each) => [`${each.file}:${each.line}:${each.variable}`, each])).values()];
}

function namesOfNodes({ fleet, inventory }: Project): ReadonlySet<string> {
  const hosts = allHosts(fleet).map(({ name }) => name);
  return new Set(['all', ...hosts, ...hosts.flatMap((host) => inventory.groups.chainOf(host).map(({ name }) => name))]);
}

function linesInInventory({ fleet, inventory, checkout }: Project): readonly VersionLine[] {
  const variables = allHosts(fleet).flatMap(({ name: host }) =>
    inventory.namesOf(host).flatMap((name) => inventory.valuesOf(host, name).slice(0, 1)),
  );
  const byFile = Map.groupBy(
    variables.filter(({ isConfidential }) => !isConfidential),
    ({ file }) => file ?? '',
  );
  return [...byFile].flatMap(([file, own]) => {
    const entries = own.flatMap(({ name, written, line }): readonly Entry[] =>
      line === null ? [] : [{ key: name, variable: name, value: written, line, origin: 'inventory' }],
    );
    return selectLines(file, checkout.read(file) ?? '', entries);
  });
}

/** The tracked files that Ansible could load and that have one of these words, nearest to the root first. */
function readFilesWith({ checkout, files }: Project, words: readonly string[]): ReadonlyMap<string, string> {
  const isWanted = (path: string): boolean =>
    ANSIBLE_FILE.test(path) &&
    !HIDDEN_OR_INSTALLED.test(path) &&
    !isExample(path) &&
    (files.entries.get(path)?.size ?? Infinity) <= MAX_FILE_BYTES;
  const paths = trackedFilesWith(checkout, words).filter(isWanted);
  return new Map(paths.slice(0, MAX_FILES).map((path) => [path, checkout.read(path) ?? '']));
}

/** Returns a function that gives the origin of a file's variables, or null if no playbook seems to load them. */
function classifyVariablesFiles(project: Project, nodeNames: ReadonlySet<string>): (file: string) => Origin | null {
  const { files, source, inputs } = project;
  const read = new Set(filesToRead(files.entries, [source], playbookDirOf(inputs)));
  const byTarget = variablesFiles(files.entries.keys());
  const targets = [...nodeNames].flatMap((name) => [`group_vars/${name}`, `host_vars/${name}`]);
  const unread = otherVariablesFolders(files.entries, source).flatMap((folder) =>
    targets.flatMap((target) => byTarget.get(joinPath(folder, target)) ?? []),
  );
  const loaders = [...readFilesWith(project, ['vars_files', 'include_vars']).values()];
  const loadedNames = new Set(loaders.flatMap((text) => text.split(/[^\w.-]+/)));
  return (file) => {
    if (read.has(file)) return null;
    if (/(?:^|\/)(?:group|host)_vars\//.test(file)) return unread.includes(file) ? 'vars' : null;
    const inRole = ROLE_FILE.exec(file);
    if (inRole !== null) return inRole.includes('defaults') ? 'defaults' : 'vars';
    return loadedNames.has(basename(file)) ? 'vars' : null;
  };
}

/** @param origin that of the file's variables, if it is a mapping. A list is a playbook or a file of tasks. */
function entriesIn(yaml: Yaml, origin: Origin | null, nodeNames: ReadonlySet<string>): readonly Entry[] {
  if (isSeq(yaml.root)) return entriesInPlaysOrTasks(yaml, yaml.root, 'task', nodeNames);
  return origin === null ? [] : entriesInMapping(yaml, yaml.root, origin, true);
}

function entriesInPlaysOrTasks(
  yaml: Yaml,
  list: YamlNode,
  outer: Origin,
  nodeNames: ReadonlySet<string>,
): readonly Entry[] {
  const items = isSeq(list) ? list.items : [];
  return items.flatMap((item) => {
    const pairs = pairsOf(yaml, item as YamlNode);
    const hosts = pairs.find(({ key }) => /^hosts$|import_playbook$/.test(key));
    if (hosts?.key === 'hosts' && !mayMatchNodes(String(yaml.value(hosts.node)), nodeNames)) return [];
    const origin = hosts === undefined ? outer : 'vars';
    // In a play's `roles`, any key beside `role` is a variable too.
    const isRole = pairs.some(({ key }) => key === 'role');
    return pairs.flatMap(({ key, line, node }): readonly Entry[] => {
      if (key === 'vars') return entriesInMapping(yaml, node, origin, true);
      if (/(?:^|\.)set_fact$/.test(key)) return entriesInMapping(yaml, node, 'task', true);
      if (key === 'environment') return entriesInMapping(yaml, node, 'task', false);
      if (key === 'roles') return entriesInPlaysOrTasks(yaml, node, origin, nodeNames);
      if (/^(?:block|(?:pre_|post_)?tasks)$/.test(key)) return entriesInPlaysOrTasks(yaml, node, 'task', nodeNames);
      if (!isScalar(node)) return [];
      if (key === 'register') return [{ key, variable: String(node.value), value: null, line, origin: 'task' }];
      return isRole ? [{ key, variable: key, value: node.value, line, origin }] : [];
    });
  });
}

/** False only for a pattern of plain names, none of which is a node or a node's group. */
function mayMatchNodes(pattern: string, nodeNames: ReadonlySet<string>): boolean {
  return pattern.split(/\s*[,:]\s*/).some((name) => nodeNames.has(name) || !/^[\w.-]+$/.test(name));
}

function entriesInMapping(yaml: Yaml, mapping: YamlNode, origin: Origin, areVariables: boolean): readonly Entry[] {
  return pairsOf(yaml, mapping).flatMap(({ key, line, node }): readonly Entry[] => {
    if (isMap(node)) return entriesInMapping(yaml, node, origin, false);
    return [{ key, variable: areVariables ? key : null, value: isScalar(node) ? node.value : null, line, origin }];
  });
}

/** Ansible only warns about a repeated key, and takes its last value. */
function pairsOf(yaml: Yaml, node: YamlNode): readonly Pair[] {
  return isMap(node) ? yaml.pairs(node, () => {}) : [];
}

function selectLines(file: string, text: string, entries: readonly Entry[]): readonly VersionLine[] {
  const lines = text.split('\n');
  return entries.flatMap(({ key, variable, value, line, origin }) => {
    const match = typeof value === 'string' ? RELEASE.exec(value) : null;
    const isVersionVariable = VERSION_VARIABLES.includes(variable ?? '');
    const isK3sRelease = match?.groups?.revision !== undefined && !OTHER_PURPOSE.test(key);
    if (!isVersionVariable && !isK3sRelease) return [];
    const hasRenovateComment = /^\s*[#;]\s*renovate:/.test(lines[line - 2] ?? '');
    return [{ file, line, origin, variable, release: match?.[0] ?? null, hasRenovateComment }];
  });
}
