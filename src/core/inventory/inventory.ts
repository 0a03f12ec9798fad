// A parsed Ansible inventory, which answers what value a variable has for a host.
//
// `valuesOf` gives the assignments as they are written. `resolve` also evaluates templates and decrypts Vault values.
// Reports are public, so it tracks whether a secret went into the result. For example, if `vault_ip` is encrypted, then
// `ansible_host: "{{ vault_ip }}"` is confidential too, and its text is recorded in `confidential` for reports to hide.

import { adviseOnVaultPassword } from '#core/messages/option-names.js';
import type { Problem, SourceLocation } from '#core/messages/problem.js';
import { isCredentialName } from '#core/text/secret-names.js';
import { type CommitReader, isEncrypted, type LockedFile } from './commit-reader.js';
import { hasCredential } from './credentials.js';
import { exportedSource, exportPathOf, isDynamic } from './exports.js';
import { Groups } from './groups.js';
import { addInventoryFile, type InventoryFile, type SkippedEntry } from './inventory-files.js';
import { ownWords, quoting } from './quoting.js';
import { SopsValue } from './sops.js';
import { isTemplate, Missing, resolveTemplate, type TemplateScope, Unresolved } from './templates.js';
import { type Assignment, InventoryParseError, textsIn, type Value, type Variables, Vaulted } from './value.js';
import { VariableLayers } from './variable-layers.js';
import { variablesFolders } from './variables-files.js';

export interface Variable extends SourceLocation {
  readonly name: string;
  /** The raw value, before templating and decryption. */
  readonly written: Value;
  /** The origin for display: `host mini-1`, `group all` or the path of a variables file. */
  readonly source: string;
  /** The group from which the host inherits it; null if the host has it itself. */
  readonly group: string | null;
  /**
   * No message may quote the value: it was decrypted, or contains a credential. For a resolved variable, that includes
   * everything that its templates use.
   */
  readonly isConfidential: boolean;
}

/** Whether a host has the variable itself, rather than from a group. */
export function isOwn({ group }: Variable): boolean {
  return group === null;
}

/** The text of a confidential variable that was resolved, and so may reach a report. */
export interface ConfidentialValue {
  readonly text: string;
  readonly variable: string;
  /** A template took it from a password or a token. It is no address, even if it has that form. */
  readonly isCredential: boolean;
}

/**
 * Why a resolved value must be hidden. It is `confidential` if it uses decrypted text or a value that contains a
 * credential, and `credential` if it uses a variable or an item that is named like a password or a token.
 */
type Sensitivity = 'confidential' | 'credential';

/** The sensitivities are cached with a value, because they apply to every template that uses it. */
interface CachedValue {
  readonly value: Value;
  readonly sensitivities: ReadonlySet<Sensitivity>;
}

/** Why a variable cannot be resolved. */
interface Failure {
  /** A predicate that completes a sentence about the variable. */
  readonly why: string;
  readonly code: Problem['code'];
  /** A run that has the Vault password or the SOPS key may be able to resolve it. */
  readonly isLocked: boolean;
}

/** A variable after templating and decryption, or the reason why that failed. */
export type Resolved =
  | (Variable & { readonly kind: 'known'; readonly value: Value })
  | (Variable & Failure & { readonly kind: 'unresolved' });

/** A file with more errors is probably no inventory, and is not read further. */
const MAX_ERRORS = 50;

/** Ends a circular chain of templates. */
const MAX_LOOKUPS = 20;

const NO_VALUES: readonly Variable[] = [];

/**
 * An inventory with Ansible's groups, host order and variable precedence. Invalid repository content never throws. It
 * is reported as a problem with a file and line.
 */
export class Inventory {
  /** The inventory's files, in Ansible's order. */
  readonly paths: readonly string[];
  /** The directories whose `group_vars` and `host_vars` apply, lowest precedence first. */
  readonly folders: readonly string[];
  readonly groups = new Groups();
  /** Problems in the inventory files, excluding variables files. */
  readonly problems: readonly Problem[];
  /** The entries behind those problems about which Ansible only warns. */
  readonly skipped: SkippedEntry[] = [];
  /** The exports that were read in place of a plugin or a script. */
  readonly exports = new Set<string>();
  /** The values that reports must hide, by their text. The map grows as variables are resolved. */
  readonly confidential = new Map<string, ConfidentialValue>();
  /** What has gone into the value that is being resolved. `resolve` and `renderPublic` reset it. */
  #sensitivities = new Set<Sensitivity>();
  readonly #reader: CommitReader;
  readonly #layers: VariableLayers;

  /** Resolved values by host and name. `undefined` marks a resolution in progress. */
  readonly #values = new Map<string, CachedValue | undefined>();
  /** The assignments with a repeated YAML key that have been looked up. `problemsOf` reports them. */
  readonly #repeated = new Map<Assignment, { readonly layer: Variables; readonly problem: Problem }>();
  /** Cached because every host of a group looks up the same assignments, and a value can be large. */
  readonly #isConfidential = new Map<Assignment, boolean>();
  /** The names of all variables of all hosts, collected on first use. */
  #defined: ReadonlySet<string> | undefined;
  readonly #scope: TemplateScope = {
    variable: (host, name) => this.#resolveForTemplate(host, name),
    group: (name) => (this.groups.get(name) === undefined ? undefined : this.groups.namesOf(name)),
    decrypt: (value) => this.#evaluate(value, ''),
    hasHost: (name) => this.groups.hosts.has(name),
    selected: (key) => {
      if (isCredentialName(key)) this.#sensitivities.add('credential');
    },
    converted: (from, to) => {
      const { secrets } = this.#reader;
      const isSecret = [...secrets].some((secret) => secret !== '' && String(from).includes(secret));
      if (isSecret && typeof to === 'string') secrets.add(to);
    },
  };

  constructor(
    paths: readonly string[],
    reader: CommitReader,
    folders = variablesFolders({ path: '', files: paths }, reader.paths, null),
  ) {
    this.paths = paths;
    this.folders = folders;
    this.#reader = reader;
    this.#layers = new VariableLayers(this.groups, reader, folders);
    this.problems = [...paths.flatMap((path) => this.#addFile(path, paths)), ...this.groups.finish()];
    this.#keepSecrets();
  }

  #addFile(path: string, paths: readonly string[]): readonly Problem[] {
    // An export directly follows its plugin in `paths`. If a static file has replaced the plugin, the export is
    // obsolete.
    const origin = exportedSource(path);
    const isObsoleteExport = origin !== null && paths.includes(origin) && !this.exports.has(path);
    if (isObsoleteExport) return [];
    const problems: Problem[] = [];
    const report: InventoryFile['report'] = (error, entry) => {
      if (problems.length >= MAX_ERRORS) throw error;
      const problem = this.#reader.problemIn(path, error);
      problems.push(problem);
      if (entry !== undefined) this.skipped.push({ ...entry, problem });
    };
    const fatal = this.#reader.read(path, (written, budget) => {
      const text = isEncrypted(written) ? this.#reader.decryptedFile(path, written) : written;
      if (isDynamic(text) && paths.includes(exportPathOf(path))) this.exports.add(exportPathOf(path));
      else addInventoryFile({ path, text, groups: this.groups, budget, report });
    });
    return fatal === null ? problems : [...problems, fatal];
  }

  /** Records the variables of an inventory file that is encrypted as a whole. */
  #keepSecrets(): void {
    const groupVariables = [this.groups.get('all'), this.groups.get('ungrouped'), ...this.groups.named].map(
      (group) => group?.variables ?? new Map(),
    );
    for (const variables of [...groupVariables, ...this.groups.hosts.values()]) this.#reader.keepSecrets(variables);
  }

  /**
   * Problems in this host's variables files. Errors in the files of unrelated hosts do not affect it. Ansible only
   * warns about a repeated key, so one is a problem only in a variable that has been looked up. Call this after the
   * host's variables have been read.
   */
  problemsOf(host: string): readonly Problem[] {
    const layers = this.#layers.of(host);
    const repeated = [...this.#repeated].filter(([, { layer }]) => layers.some(({ variables }) => variables === layer));
    return [...layers.flatMap(({ problem }) => problem ?? []), ...repeated.map(([, { problem }]) => problem)];
  }

  /** Decrypted strings, which callers must mask in all output. */
  get secrets(): ReadonlySet<string> {
    return this.#reader.secrets;
  }

  /** The confidential texts that are passwords, tokens or keys. The set grows as variables are resolved. */
  get credentials(): ReadonlySet<string> {
    return this.#reader.credentials;
  }

  /** Ansible Vault files that were skipped because no password was given. */
  get locked(): ReadonlySet<string> {
    return new Set([...this.#reader.locked.values()].filter(({ names }) => names === null).map(({ file }) => file));
  }

  /** The encrypted files that apply to a host and could not be read. */
  lockedFilesOf(host: string): readonly LockedFile[] {
    const layers = this.#layers.of(host);
    const { locked } = this.#reader;
    return locked.size === 0 ? [] : layers.flatMap(({ source }) => locked.get(source) ?? []);
  }

  namesOf(host: string): readonly string[] {
    const names = new Set<string>();
    for (const { variables } of this.#layers.of(host)) for (const name of variables.keys()) names.add(name);
    return [...names];
  }

  /** The names of the variables that a host has itself, rather than from a group. */
  ownNamesOf(host: string): ReadonlySet<string> {
    return new Set(this.#layers.ownOf(host).flatMap(({ variables }) => [...variables.keys()]));
  }

  /** Whether any host has this variable. Most lookups are for variables that none has. */
  defines(name: string): boolean {
    this.#defined ??= this.#allNames();
    return this.#defined.has(name);
  }

  #allNames(): ReadonlySet<string> {
    const layers = new Set([...this.groups.hosts.keys()].flatMap((host) => this.#layers.of(host)));
    return new Set([...layers].flatMap(({ variables }) => [...variables.keys()]));
  }

  /** All assignments of a host's variable, highest precedence first. */
  valuesOf(host: string, name: string): readonly Variable[] {
    if (!this.defines(name)) return NO_VALUES;
    const values: Variable[] = [];
    for (const { source, group, variables } of this.#layers.of(host)) {
      const found = variables.get(name);
      if (found === undefined) continue;
      const { value: written, file, line } = found;
      values.push({ name, written, source, group, file, line, isConfidential: this.#checkConfidential(found) });
      this.#recordRepetition(found, variables);
    }
    return values;
  }

  #checkConfidential(assignment: Assignment): boolean {
    const known = this.#isConfidential.get(assignment);
    if (known !== undefined) return known;
    const isConfidential = assignment.isDecrypted === true || hasCredential(assignment.value);
    this.#isConfidential.set(assignment, isConfidential);
    return isConfidential;
  }

  #recordRepetition(assignment: Assignment, layer: Variables): void {
    const { file, repetition } = assignment;
    if (repetition === undefined || this.#repeated.has(assignment)) return;
    this.#repeated.set(assignment, { layer, problem: this.#reader.problemIn(file ?? '', repetition) });
  }

  /** Resolves a host's variable; null if it is not set. */
  resolve(host: string, name: string): Resolved | null {
    const variable = this.valuesOf(host, name)[0];
    if (variable === undefined) return null;
    this.#sensitivities = new Set(variable.isConfidential ? ['confidential'] : []);
    try {
      const value = this.#evaluate(variable.written, host);
      const isConfidential = this.#sensitivities.size > 0;
      if (isConfidential) this.#keepConfidential(name, value);
      return { ...variable, kind: 'known', value, isConfidential };
    } catch (error) {
      return { ...variable, kind: 'unresolved', ...this.#explainFailure(error) };
    }
  }

  /** Whether a host's variable needs a Vault password or a SOPS key that this run lacks. */
  isLocked(host: string, name: string): boolean {
    const resolved = this.resolve(host, name);
    return resolved?.kind === 'unresolved' && resolved.isLocked;
  }

  /** Rethrows any error that the inventory's content cannot cause. */
  #explainFailure(error: unknown): Failure {
    if (error instanceof InventoryParseError)
      return { why: error.message, code: error.code, isLocked: error.code === 'vault-locked' };
    const code = 'unresolved-template';
    if (error instanceof RangeError) return { why: 'is nested too deeply', code, isLocked: false };
    if (!(error instanceof Unresolved)) throw error;
    const why = error.wording.text(() => this.#sensitivities.size > 0);
    const [lockedFile] = error instanceof Missing ? this.locked : [];
    if (lockedFile === undefined) return { why, code, isLocked: false };
    const hint = `may be in ${lockedFile}, which is encrypted. ${adviseOnVaultPassword()}`;
    return { why: `${why}. It ${hint}`, code, isLocked: true };
  }

  #keepConfidential(variable: string, value: Value): void {
    this.#reader.keepCredentials(variable, value);
    // A credential such as the sudo password is in no report. If it were a common word, hiding that word wherever it
    // occurs would give it away.
    if (isCredentialName(variable)) return;
    const isCredential = this.#sensitivities.has('credential');
    for (const text of textsIn(value))
      if (isCredential || !this.confidential.has(text)) this.confidential.set(text, { text, variable, isCredential });
  }

  /** Resolves part of a host's variable, such as one entry of a mapping; undefined if that fails. */
  render(host: string, value: Value): Value | undefined {
    try {
      return this.#evaluate(value, host);
    } catch (error) {
      if (error instanceof InventoryParseError || error instanceof Unresolved || error instanceof RangeError)
        return undefined;
      throw error;
    }
  }

  /** Like `render`, but also undefined if the value is encrypted or uses a confidential variable. */
  renderPublic(host: string, value: Value): Value | undefined {
    this.#sensitivities = new Set();
    const rendered = this.render(host, value);
    return this.#sensitivities.size === 0 ? rendered : undefined;
  }

  /**
   * The assignment of the inline `!vault` value that a variable is, directly or through templates that only pass it on.
   * Null for any other value. Nothing is decrypted.
   */
  inlineVaultOf(host: string, name: string): Variable | null {
    // This scope follows templates like `#scope`, but leaves values encrypted and remembers where each came from.
    const origins = new Map<Value | undefined, Variable>();
    let lookups = 0;
    const scope: TemplateScope = {
      group: this.#scope.group,
      hasHost: this.#scope.hasHost,
      decrypt: (value) => value,
      variable: (owner, variableName) => {
        if (++lookups > MAX_LOOKUPS) throw new Unresolved('refers to too many variables');
        const variable = this.valuesOf(owner, variableName)[0];
        const written = variable?.written;
        if (typeof written !== 'string' || !isTemplate(written)) {
          if (variable !== undefined) origins.set(written, variable);
          return written;
        }
        // Ansible's `string` filter returns an encrypted value as it is.
        return resolveTemplate(written.replace(/\|\s*string\b/g, ''), owner, scope);
      },
    };
    try {
      const value = scope.variable(host, name);
      if (!(value instanceof Vaulted) || value instanceof SopsValue) return null;
      // An item of a mapping has no assignment of its own, and the mapping is the last value that was looked up.
      return origins.get(value) ?? [...origins.values()].at(-1) ?? null;
    } catch (error) {
      if (error instanceof Unresolved || error instanceof RangeError) return null;
      throw error;
    }
  }

  /** Resolves a variable for a template. Throws `Unresolved` on a circular reference. */
  #resolveForTemplate(host: string, name: string): Value | undefined {
    const variable = this.valuesOf(host, name)[0];
    if (variable === undefined) return undefined;
    const key = `${host} ${name}`;
    const known = this.#values.get(key);
    if (known !== undefined) {
      for (const each of known.sensitivities) this.#sensitivities.add(each);
      return known.value;
    }
    if (this.#values.has(key)) throw new Unresolved(quoting`uses ${name}, which refers to itself`);
    this.#values.set(key, undefined);
    // This variable's own sensitivities are collected apart for the cache, and then added to the calling template's.
    const outer = this.#sensitivities;
    this.#sensitivities = new Set();
    if (isCredentialName(name)) this.#sensitivities.add('credential');
    else if (variable.isConfidential) this.#sensitivities.add('confidential');
    try {
      const value = this.#evaluate(variable.written, host);
      this.#values.set(key, { value, sensitivities: this.#sensitivities });
      return value;
    } catch (error) {
      this.#values.delete(key);
      throw error;
    } finally {
      this.#sensitivities = new Set([...outer, ...this.#sensitivities]);
    }
  }

  /** Decrypts a value and evaluates its templates. A mapping is returned as it is. Throws if that fails. */
  #evaluate(value: Value, host: string): Value {
    if (value instanceof SopsValue) throw new InventoryParseError('vault-locked', ownWords(value.why), null);
    if (value instanceof Vaulted) {
      this.#sensitivities.add('confidential');
      return this.#reader.decrypted(value.envelope);
    }
    if (Array.isArray(value)) return value.map((item) => this.#evaluate(item, host));
    return typeof value === 'string' && isTemplate(value) ? resolveTemplate(value, host, this.#scope) : value;
  }
}
