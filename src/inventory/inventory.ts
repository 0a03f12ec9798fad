import type { Problem, SourceLocation } from '../problem.js';
import { type CommitReader, isEncrypted, type Layer } from './commit-reader.js';
import { type Group, Groups } from './groups.js';
import { addInventoryFile } from './inventory-files.js';
import { joinPath, variablesFiles, variablesFolders } from './paths.js';
import { isTemplate, Missing, resolveTemplate, type TemplateScope, Unresolved } from './templates.js';
import { ReadingError, type Value, Vaulted } from './value.js';

/** A variable of one host: the value that wins, and where it stands. */
export interface Variable extends SourceLocation {
  readonly name: string;
  /** As written: templates and encrypted texts are left as they are. */
  readonly written: Value;
  /** Where it comes from, for people: `host mini-1`, `group all`, or the path of a variables file. */
  readonly source: string;
}

/** What a variable is worth: its value with templates and encrypted texts resolved, or why that cannot be had. */
export type Resolved =
  | (Variable & { readonly kind: 'known'; readonly value: Value })
  /** Its message follows the variable's name. */
  | (Variable & { readonly kind: 'unresolved'; readonly why: string; readonly code: Problem['code'] });

/**
 * An inventory as Ansible reads it: groups, the order of their hosts, and each host's variables by Ansible's
 * precedence.
 *
 * It never throws for what a repository holds: what cannot be read is a problem with file and line.
 */
export class Inventory {
  readonly groups = new Groups();
  /** What is wrong with the inventory's own files. */
  readonly problems: readonly Problem[];
  readonly #reader: CommitReader;
  readonly #folders: readonly string[];
  readonly #variablesFiles: ReadonlyMap<string, readonly string[]>;
  /** By the groups that a host is listed in: hosts of the same groups have the same variables from them. */
  readonly #ofGroups = new Map<string, { readonly inline: readonly Layer[]; readonly files: readonly Layer[] }>();
  readonly #layers = new Map<string, readonly Layer[]>();
  /** Values for templates, by host and name; `undefined` while one is worked out. */
  readonly #values = new Map<string, Value | undefined>();
  readonly #scope: TemplateScope = {
    variable: (host, name) => this.#valueOf(host, name),
    group: (name) => (this.groups.get(name) === undefined ? undefined : this.groups.namesOf(name)),
    hasHost: (name) => this.groups.hosts.has(name),
    converted: (from, to) => {
      const { secrets } = this.#reader;
      const isSecret = [...secrets].some((secret) => secret !== '' && String(from).includes(secret));
      if (isSecret && typeof to === 'string') secrets.add(to);
    },
  };

  /** `paths` are the inventory's files, in Ansible's order. */
  constructor(paths: readonly string[], reader: CommitReader, playbookDir: string | null = null) {
    this.#reader = reader;
    this.#folders = variablesFolders(paths, reader.paths, playbookDir);
    this.#variablesFiles = variablesFiles(reader.paths);
    const problems = paths.map((path) =>
      reader.read(path, (written, budget) => {
        const text = isEncrypted(written) ? reader.open(written) : written;
        addInventoryFile({ path, text, groups: this.groups, budget });
        if (text !== written) this.#keepSecrets();
      }),
    );
    this.problems = [...problems.filter((problem) => problem !== null), ...this.groups.finish()];
  }

  #keepSecrets(): void {
    const ofGroups = [this.groups.get('all'), ...this.groups.named].map((group) => group?.variables ?? new Map());
    for (const variables of [...ofGroups, ...this.groups.hosts.values()]) this.#reader.keepSecrets(variables);
  }

  /** What is wrong with the variables files of a host; those of other machines stand in nobody's way. */
  problemsOf(host: string): readonly Problem[] {
    return this.#layersOf(host).flatMap(({ problem }) => problem ?? []);
  }

  /** Texts that were decrypted: whoever shows anything masks them first. */
  get secrets(): ReadonlySet<string> {
    return this.#reader.secrets;
  }

  /** Files that were passed over, since there is no password for them. */
  get locked(): ReadonlySet<string> {
    return this.#reader.locked;
  }

  /** The names of all variables of a host. */
  namesOf(host: string): readonly string[] {
    return [...new Set(this.#layersOf(host).flatMap(({ variables }) => [...variables.keys()]))];
  }

  /** Every value that a variable of a host is given, the one that wins first; none where it is not set. */
  valuesOf(host: string, name: string): readonly Variable[] {
    return this.#layersOf(host).flatMap(({ source, variables }) => {
      const assignment = variables.get(name);
      if (assignment === undefined) return [];
      const { value, file, line } = assignment;
      return [{ name, written: value, source, file, line }];
    });
  }

  /** A variable of a host with its value; null where it is not set. */
  resolve(host: string, name: string): Resolved | null {
    const variable = this.valuesOf(host, name)[0];
    if (variable === undefined) return null;
    try {
      return { ...variable, kind: 'known', value: this.#resolved(variable.written, host) };
    } catch (error) {
      if (error instanceof ReadingError) {
        return { ...variable, kind: 'unresolved', why: error.message, code: error.code };
      }
      if (!(error instanceof Unresolved || error instanceof RangeError)) throw error;
      const why = error instanceof Unresolved ? error.message : 'nests too deep';
      const [locked] = error instanceof Missing ? this.#reader.locked : [];
      const hint = locked === undefined ? '' : ` (unless in ${locked}, which needs the input vault-password)`;
      return { ...variable, kind: 'unresolved', why: why + hint, code: 'unresolved-template' };
    }
  }

  /** For templates. Throws `Unresolved` for one that refers to itself. */
  #valueOf(host: string, name: string): Value | undefined {
    const variable = this.valuesOf(host, name)[0];
    if (variable === undefined) return undefined;
    const key = `${host} ${name}`;
    const known = this.#values.get(key);
    if (known !== undefined) return known;
    if (this.#values.has(key)) throw new Unresolved(`uses ${name}, which refers to itself`);
    this.#values.set(key, undefined);
    try {
      const value = this.#resolved(variable.written, host);
      this.#values.set(key, value);
      return value;
    } catch (error) {
      this.#values.delete(key);
      throw error;
    }
  }

  #resolved(value: Value, host: string): Value {
    if (value instanceof Vaulted) return this.#reader.decrypted(value.envelope);
    if (Array.isArray(value)) return value.map((item) => this.#resolved(item, host));
    return typeof value === 'string' && isTemplate(value) ? resolveTemplate(value, host, this.#scope) : value;
  }

  /** The strongest first. */
  #layersOf(host: string): readonly Layer[] {
    const known = this.#layers.get(host);
    if (known !== undefined) return known;
    const { inline, files } = this.#layersOfGroups(host);
    const own: Layer = { source: `host ${host}`, variables: this.groups.hosts.get(host) ?? new Map(), problem: null };
    const layers = [...this.#filesOf('host_vars', [host]), own, ...files, ...inline];
    this.#layers.set(host, layers);
    return layers;
  }

  #layersOfGroups(host: string): { readonly inline: readonly Layer[]; readonly files: readonly Layer[] } {
    const key = JSON.stringify(this.groups.listing(host));
    const known = this.#ofGroups.get(key);
    if (known !== undefined) return known;
    const chain = this.groups.chainOf(host);
    const names = chain.map(({ name }) => name);
    const all = this.groups.get('all') as Group;
    const layers = {
      inline: [all, ...chain].reverse().map(({ name, variables }) => {
        return { source: `group ${name}`, variables, problem: null };
      }),
      files: [...this.#filesOf('group_vars', names), ...this.#filesOf('group_vars', ['all'])],
    };
    this.#ofGroups.set(key, layers);
    return layers;
  }

  /** The variables files of groups or a host, the strongest first: those of one folder after those of another. */
  #filesOf(kind: 'group_vars' | 'host_vars', names: readonly string[]): readonly Layer[] {
    const paths = this.#folders.flatMap((folder) => {
      const within = joinPath(folder, kind);
      return names.flatMap((name) => this.#variablesFiles.get(joinPath(within, name)) ?? []);
    });
    return paths.reverse().map((path) => this.#reader.variablesIn(path));
  }
}
