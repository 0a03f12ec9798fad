import { NO_LOCATION } from '../../fleet/discovery/discovered-cluster.js';
import type { Cluster } from '../../fleet/fleet.js';
import { readFleet } from '../../fleet/read-fleet.js';
import { assignment, type Literal } from '../../fleet/topology/playbook-checks/rejection.js';
import { hasCredential } from '../../inventory/credentials.js';
import { exportCommand, exportedSource } from '../../inventory/exports.js';
import { isOwn, type Variable } from '../../inventory/inventory.js';
import { isYamlInventory } from '../../inventory/inventory-files.js';
import { folderOf, joinPath } from '../../inventory/paths.js';
import type { Value } from '../../inventory/value.js';
import type { SourceLocation } from '../../problem.js';
import { isCredentialName } from '../../text/secret-names.js';
import type { FileEdit } from './checkout.js';
import { findGenerated, type WhyGenerated } from './generated-files.js';
import { withFile } from './ignored-files.js';
import type { Project } from './project.js';
import { type Format, insertLines, isEntryOf, splitRange } from './text/entries.js';
import { INI } from './text/ini.js';
import { YAML } from './text/yaml.js';

/** Returns the new text of a file, or null if the file has a shape that cannot be edited. */
type Change = (text: string, format: Format) => string | null;

/**
 * An edit of the working tree, in memory, which is read back as an inventory after each change. Each change is also kept
 * in words, in case the operator has to make it.
 */
export class Draft {
  readonly before: Project;
  /** The project as of the last `reread`. */
  after: Project;
  readonly instructions: string[] = [];
  /** Why the edit must not be written. */
  readonly obstacles = new Set<string>();
  #edits = new Map<string, FileEdit>();
  readonly whyGenerated: WhyGenerated;

  static async open(project: Project): Promise<Draft> {
    return new Draft(project, await findGenerated(project));
  }

  private constructor(project: Project, whyGenerated: WhyGenerated) {
    this.whyGenerated = whyGenerated;
    this.before = project;
    this.after = project;
  }

  get edits(): readonly FileEdit[] {
    return [...this.#edits.values()].filter(({ before, after }) => before !== after);
  }

  clusterOf(host: string): Cluster | undefined {
    return this.after.fleet.clusters.find(({ hosts }) => hosts.some(({ name }) => name === host));
  }

  /** Keeps an edit only if its result can be read and `isRight` accepts that. Returns whether the edit was kept. */
  async editIf(path: string, change: Change, isRight: (edited: Project) => Promise<boolean>): Promise<boolean> {
    const earlier = new Map(this.#edits);
    const edited = this.#tryEdit(path, change) ? await this.#readBack() : null;
    if (edited !== null && (await isRight(edited))) {
      this.after = edited;
      return true;
    }
    this.#edits = earlier;
    return false;
  }

  /** False if the file cannot be edited, or if `change` returns null. */
  #tryEdit(path: string, change: Change): boolean {
    const { checkout, source } = this.before;
    const known = this.#edits.get(path);
    if (known === undefined && (!checkout.isPlainText(path) || this.whyGenerated(path) !== null)) return false;
    const before = known === undefined ? checkout.read(path) : known.before;
    const text = known?.after ?? before ?? '---\n';
    const format = source.files.includes(path) && !isYamlInventory(path, text) ? INI : YAML;
    const after = format.isEditable(text) ? change(insertLines(text, text.length, []), format) : null;
    if (after !== null) this.#edits.set(path, { path, before, after });
    return after !== null;
  }

  edit(path: string | null, change: Change): void {
    if (path !== null && this.#tryEdit(path, change)) return;
    this.obstacles.add(this.#obstacleIn(path));
  }

  #obstacleIn(path: string | null): string {
    if (path === null || !this.before.checkout.isPlainText(path))
      return `${path} is encrypted, ignored by git or not in UTF-8.`;
    const [why, origin] = [this.whyGenerated(path), exportedSource(path)];
    if (why === null) return `${path} cannot be edited safely. It may be encrypted, or use a YAML alias.`;
    return `${why} Make the edit where the data comes from, such as in tags or Terraform, and then ${origin === null ? 'generate the file again' : `run "${exportCommand(origin)}"`}.`;
  }

  async reread(): Promise<void> {
    const edited = await this.#readBack();
    if (edited !== null) this.after = edited;
    else if (this.obstacles.size === 0)
      this.obstacles.add('The edited inventory would be unreadable, as when a YAML alias comes before its anchor.');
  }

  /** Null if the edits have made the inventory unreadable. */
  async #readBack(): Promise<Project | null> {
    const files = this.edits.reduce((all, { path, after }) => withFile(all, path, after), this.before.files);
    const { inputs } = this.before;
    const { fleet, inventory: found } = await readFleet(files, inputs, null);
    // Half-way through a move there may be no agent, and so no cluster to discover. Naming a group gets the inventory.
    const inventory = found ?? (await readFleet(files, { ...inputs, serverGroups: ['all'] }, null)).inventory;
    if (inventory === null || inventory.problems.length > this.before.inventory.problems.length) return null;
    return { ...this.before, files, fleet, inventory };
  }

  /** Changes an assignment that `host` sees, in its place. An undefined value removes it. */
  async replace(host: string, variable: Variable, value: Value | undefined): Promise<void> {
    const { name, source, file } = variable;
    const place = `${source === file ? '' : ` for the ${source}`} in ${file}`;
    this.instructions.push(
      value === undefined ? `Remove ${name}${place}.` : `Set ${spell(file, name, value)}${place}.`,
    );
    if (source === `host ${host}`) this.#assignInline(host, variable, name, value);
    else
      this.edit(file, (text, { assign }) =>
        assign(text, source === file ? null : { group: source.slice('group '.length) }, name, value),
      );
    await this.reread();
  }

  /** Sets a variable for one host: where the host sets it, or where other hosts do, or else in the host's entry. */
  async set(host: string, name: string, value: Value): Promise<void> {
    const { inventory } = this.after;
    const [current] = inventory.valuesOf(host, name);
    if (current !== undefined && isOwn(current)) return this.replace(host, current, value);
    const path = this.#hostVarsFor(host, name);
    const isInHostVars =
      path !== undefined && this.#tryEdit(path, (text, { assign }) => assign(text, null, name, value));
    const [inline] = inventory.groups.hosts.get(host)?.values() ?? [];
    const location = inline ?? inventory.groups.hostsOf('all').get(host) ?? NO_LOCATION;
    if (!isInHostVars) this.#assignInline(host, location, name, value);
    const file = isInHostVars ? path : location.file;
    this.instructions.push(`Set ${spell(file, name, value)} for the host ${host} in ${file}.`);
    await this.reread();
  }

  /** The host's counterpart of the file in host_vars in which another host sets the variable. A host with a generated entry always gets one. */
  #hostVarsFor(host: string, name: string): string | undefined {
    const { inventory, checkout } = this.after;
    const entry = inventory.groups.hostsOf('all').get(host)?.file;
    const fallback =
      entry && this.whyGenerated(entry) !== null ? joinPath(folderOf(entry), `host_vars/${host}.yml`) : undefined;
    const fileOf = (other: string): string => inventory.valuesOf(other, name)[0]?.file ?? '';
    // The counterpart of an encrypted file would be a plain one with a name such as vault.yml.
    const model = inventory.groups
      .namesOf('all')
      .find((other) => fileOf(other).includes(`host_vars/${other}`) && checkout.isPlainText(fileOf(other)));
    const path =
      model === undefined ? fallback : fileOf(model).replace(`host_vars/${model}`, () => `host_vars/${host}`);
    if (path === undefined) return undefined;
    // Ansible reads only the first of these that exists, so a new one could hide another.
    const stem = `${path.slice(0, path.indexOf(`host_vars/${host}`))}host_vars/${host}`;
    const existing = ['', '.yml', '.yaml', '.json'].map((ending) => stem + ending).find((each) => checkout.stat(each));
    return existing === undefined || path.startsWith(`${existing}/`) ? path : existing;
  }

  /** Edits the host's entry that includes this location. */
  #assignInline(host: string, { file, line }: SourceLocation, name: string, value: Value | undefined): void {
    this.edit(file, (text, { hostEntries, assign }) => {
      const entry = hostEntries(text).findLast(
        (each) => isEntryOf(each, host) && text.slice(0, each.start).split('\n').length <= (line ?? 0),
      );
      return entry === undefined
        ? null
        : assign(splitRange(text, entry, host), { host, group: entry.group }, name, value);
    });
  }
}

function spell(file: string | null, name: string, value: Value): string {
  return isCredentialName(name) || hasCredential(value)
    ? name
    : assignment({ file, line: null }, name, value as Literal);
}
