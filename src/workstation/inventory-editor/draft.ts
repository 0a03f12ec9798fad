// A draft is an edit of the working tree, in memory. After each change, the edited files are read back as an inventory,
// so that the next change and the final check see what Ansible would see.
//
// A change that cannot be made, for example in an encrypted file, does not throw. It is recorded as a blocker, and the
// draft goes on, so that the operator gets instructions for the whole edit.

import { NO_LOCATION } from '#core/fleet/discovery/discovered-cluster.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import { formatAssignment, type Literal } from '#core/fleet/topology/playbook-checks/rejection.js';
import { hasCredential } from '#core/inventory/credentials.js';
import { exportCommand, exportedSource } from '#core/inventory/exports.js';
import { isOwn, type Variable } from '#core/inventory/inventory.js';
import { isYamlInventory } from '#core/inventory/inventory-files.js';
import type { Value } from '#core/inventory/value.js';
import type { SourceLocation } from '#core/messages/problem.js';
import { isCredentialName } from '#core/text/secret-names.js';
import type { FileEdit } from './checkout.js';
import { findGenerated, type WhyGenerated } from './generated-files.js';
import { withEdits } from './ignored-files.js';
import type { Project } from './project.js';
import { isEntryOf } from './text/entries.js';
import type { Format } from './text/format.js';
import { splitRange } from './text/host-ranges.js';
import { INI } from './text/ini-variables.js';
import { withFinalNewline } from './text/lines.js';
import { YAML } from './text/yaml.js';
import { findHostVarsFile } from './variables-files.js';

/** Returns the new text of a file, or null if the file has a shape that cannot be edited. */
type Change = (text: string, format: Format) => string | null;

/** What a variables file that does not exist yet starts with. */
const NEW_FILE = '---\n';

export class Draft {
  /** The project as it is on disk. */
  readonly before: Project;
  /** The project with the edits, as of the last time that they were read back. */
  after: Project;
  /** Each change in words, for an operator who has to make the edit by hand. */
  readonly instructions: string[] = [];
  /** The reasons why the edit must not be written, as sentences. */
  readonly blockers = new Set<string>();
  readonly whyGenerated: WhyGenerated;
  /** By path. */
  #edits = new Map<string, FileEdit>();

  static async open(project: Project): Promise<Draft> {
    return new Draft(project, await findGenerated(project));
  }

  private constructor(project: Project, whyGenerated: WhyGenerated) {
    this.whyGenerated = whyGenerated;
    this.before = project;
    this.after = project;
  }

  /** The files whose text has changed. */
  get edits(): readonly FileEdit[] {
    return [...this.#edits.values()].filter(({ before, after }) => before !== after);
  }

  /** Whether a file has lost a `#`, as when a removed variable had a comment on its lines. */
  get dropsComment(): boolean {
    return this.edits.some(({ before, after }) => after.split('#').length < (before ?? '').split('#').length);
  }

  /** Sets a variable for one host: where the host sets it, or where other hosts do, or else in the host's entry. */
  async set(host: string, name: string, value: Value): Promise<void> {
    const { inventory } = this.after;
    const [current] = inventory.valuesOf(host, name);
    if (current !== undefined && isOwn(current)) return this.replace(host, current, value);

    const hostVars = findHostVarsFile(this.after, this.whyGenerated, host, name);
    let file: string | null;
    if (hostVars !== undefined && this.#tryEdit(hostVars, (text, format) => format.assign(text, null, name, value))) {
      file = hostVars;
    } else {
      // An entry that has variables already is preferred to the host's first entry.
      const [inlineVariable] = inventory.groups.hosts.get(host)?.values() ?? [];
      const location = inlineVariable ?? inventory.groups.hostsOf('all').get(host) ?? NO_LOCATION;
      this.#assignInEntry(host, location, name, value);
      file = location.file;
    }
    this.instructions.push(`Set ${describeAssignment(file, name, value)} for the host ${host} in ${file}.`);
    await this.reread();
  }

  /** Changes the value of an assignment that applies to `host`, wherever that is. It may be that of a group. */
  async replace(host: string, variable: Variable, value: Value): Promise<void> {
    this.instructions.push(`Set ${describeAssignment(variable.file, variable.name, value)}${describePlace(variable)}.`);
    this.#reassign(host, variable, value);
    await this.reread();
  }

  /** Removes an assignment that applies to `host`. */
  async remove(host: string, variable: Variable): Promise<void> {
    this.instructions.push(`Remove ${variable.name}${describePlace(variable)}.`);
    this.#reassign(host, variable, undefined);
    await this.reread();
  }

  /** Changes the text of a file, or records why that is impossible. `after` stays as it is until `reread`. */
  edit(path: string | null, change: Change): void {
    if (path !== null && this.#tryEdit(path, change)) return;
    this.blockers.add(this.#explainUneditable(path));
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

  /** Updates `after` from the edited files. */
  async reread(): Promise<void> {
    const edited = await this.#readBack();
    if (edited !== null) this.after = edited;
    else if (this.blockers.size === 0)
      this.blockers.add('The edited inventory would be unreadable, as when a YAML alias comes before its anchor.');
  }

  #reassign(host: string, variable: Variable, value: Value | undefined): void {
    const { name, source, group, file } = variable;
    const isInVariablesFile = source === file;
    if (isInVariablesFile) this.edit(file, (text, format) => format.assign(text, null, name, value));
    else if (group === null) this.#assignInEntry(host, variable, name, value);
    else this.edit(file, (text, format) => format.assign(text, { group }, name, value));
  }

  /** A host can have an entry in several groups. This edits the one that includes the location. */
  #assignInEntry(host: string, { file, line }: SourceLocation, name: string, value: Value | undefined): void {
    this.edit(file, (text, format) => {
      const lineNumberAt = (offset: number): number => text.slice(0, offset).split('\n').length;
      const entry = format
        .hostEntries(text)
        .findLast((each) => isEntryOf(each, host) && lineNumberAt(each.start) <= (line ?? 0));
      if (entry === undefined) return null;
      return format.assign(splitRange(text, entry, host), { host, group: entry.group }, name, value);
    });
  }

  /** False if the file cannot be edited, or if `change` returns null. */
  #tryEdit(path: string, change: Change): boolean {
    const { checkout, source } = this.before;
    const earlierEdit = this.#edits.get(path);
    if (earlierEdit === undefined && (!checkout.isPlainText(path) || this.whyGenerated(path) !== null)) return false;

    const before = earlierEdit === undefined ? checkout.read(path) : earlierEdit.before;
    const text = earlierEdit?.after ?? before ?? NEW_FILE;
    const format = source.files.includes(path) && !isYamlInventory(path, text) ? INI : YAML;
    if (!format.isEditable(text)) return false;

    const after = change(withFinalNewline(text), format);
    if (after === null) return false;
    this.#edits.set(path, { path, before, after });
    return true;
  }

  #explainUneditable(path: string | null): string {
    if (path === null || !this.before.checkout.isPlainText(path))
      return `${path} is encrypted, ignored by git or not in UTF-8.`;
    const why = this.whyGenerated(path);
    if (why === null) return `${path} cannot be edited safely. It may be encrypted, or use a YAML alias.`;
    const plugin = exportedSource(path);
    const regenerate = plugin === null ? 'generate the file again' : `run "${exportCommand(plugin)}"`;
    return `${why} Make the edit where the data comes from, such as in tags or Terraform, and then ${regenerate}.`;
  }

  /** Null if the edits have made the inventory unreadable. */
  async #readBack(): Promise<Project | null> {
    const files = withEdits(this.before.files, this.edits);
    const { inputs } = this.before;
    const { fleet, inventory: found } = await readFleet(files, inputs, null);
    // Half-way through a move there may be no agent, so discovery finds no cluster and returns no inventory. With a
    // named server group, it returns the inventory anyway.
    const inventory = found ?? (await readFleet(files, { ...inputs, serverGroups: ['all'] }, null)).inventory;
    if (inventory === null || inventory.problems.length > this.before.inventory.problems.length) return null;
    return { ...this.before, files, fleet, inventory };
  }
}

function describePlace({ source, file }: Variable): string {
  return source === file ? ` in ${file}` : ` for the ${source} in ${file}`;
}

/** An assignment in the syntax of the file, or only the variable's name if its value may be a secret. */
function describeAssignment(file: string | null, name: string, value: Value): string {
  if (isCredentialName(name) || hasCredential(value)) return name;
  return formatAssignment({ file, line: null }, name, value as Literal);
}
