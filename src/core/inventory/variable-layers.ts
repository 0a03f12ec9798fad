// Ansible's variable precedence for the hosts of one inventory. From highest to lowest, a host's layers are:
//
// 1. Its files in `host_vars`.
// 2. Its entry in the inventory.
// 3. The files of its groups in `group_vars`, and then those of `all`.
// 4. The variables of its groups in the inventory, and then those of `all`.

import type { CommitReader, Layer } from './commit-reader.js';
import type { Group, Groups } from './groups.js';
import { joinPath } from './paths.js';
import { hasSopsName, variablesFiles } from './variables-files.js';

interface OwnedLayer extends Layer {
  /** Null for a host's own variables. */
  readonly group: string | null;
}

/** Reads variables files on first use, so that an error in the file of an unrelated host does not matter. */
export class VariableLayers {
  readonly #groups: Groups;
  readonly #reader: CommitReader;
  readonly #folders: readonly string[];
  readonly #variablesFiles: ReadonlyMap<string, readonly string[]>;
  readonly #byHost = new Map<string, readonly OwnedLayer[]>();
  /** Cached by a host's direct groups, because hosts in the same groups inherit the same variables. */
  readonly #byGroups = new Map<string, readonly OwnedLayer[]>();

  /** `folders` are the directories whose `group_vars` and `host_vars` apply, lowest precedence first. */
  constructor(groups: Groups, reader: CommitReader, folders: readonly string[]) {
    this.#groups = groups;
    this.#reader = reader;
    this.#folders = folders;
    this.#variablesFiles = variablesFiles(reader.paths);
  }

  /** Highest precedence first. */
  of(host: string): readonly OwnedLayer[] {
    const known = this.#byHost.get(host);
    if (known !== undefined) return known;
    const inherited = this.#inheritedBy(host);
    const layers = [...this.ownOf(host), ...inherited];
    this.#byHost.set(host, layers);
    return layers;
  }

  /** The layers that apply to this host only. */
  ownOf(host: string): readonly OwnedLayer[] {
    const variables = this.#groups.hosts.get(host) ?? new Map();
    return [...this.#readFiles('host_vars', [host]), { source: `host ${host}`, group: null, variables, problem: null }];
  }

  #inheritedBy(host: string): readonly OwnedLayer[] {
    const key = JSON.stringify(this.#groups.directGroupsOf(host));
    const known = this.#byGroups.get(key);
    if (known !== undefined) return known;
    const chain = this.#groups.chainOf(host);
    const names = chain.map(({ name }) => name);
    const inline = [this.#groups.get('all') as Group, ...chain]
      .reverse()
      .map(({ name, variables }): OwnedLayer => ({ source: `group ${name}`, group: name, variables, problem: null }));
    const layers = [...this.#readFiles('group_vars', names), ...this.#readFiles('group_vars', ['all']), ...inline];
    this.#byGroups.set(key, layers);
    return layers;
  }

  /** The files of these groups or hosts, highest precedence first. A later directory wins, and then a later name. */
  #readFiles(kind: 'group_vars' | 'host_vars', names: readonly string[]): readonly OwnedLayer[] {
    if (this.#variablesFiles.size === 0) return [];
    const paths = this.#folders.flatMap((folder) => {
      const within = joinPath(folder, kind);
      const files = names.flatMap((name) =>
        (this.#variablesFiles.get(joinPath(within, name)) ?? []).map((path) => ({ name, path })),
      );
      // The SOPS plugin runs after the built-in one has read the files of all groups.
      return files.sort((a, b) => Number(hasSopsName(a.path)) - Number(hasSopsName(b.path)));
    });
    return paths
      .reverse()
      .map(({ name, path }) => ({ ...this.#reader.variablesIn(path), group: kind === 'group_vars' ? name : null }));
  }
}
