import { Vault } from 'ansible-vault';
import { isMap } from 'yaml';
import type { Problem } from '../problem.js';
import { addVariables } from './inventory-files.js';
import { Budget, ReadingError, type Value, type Variables } from './value.js';
import { Yaml } from './yaml.js';

/** Variables of one place, what that place is called, and why it could not be read. */
export interface Layer {
  readonly source: string;
  readonly variables: Variables;
  readonly problem: Problem | null;
}

/** Of all files that are read together. Any fleet has less, and reading as much takes some seconds. */
const MOST_BYTES = 4 * 1024 * 1024;

/** Reads the files of one commit: variables once for all inventories that are tried, and with them what Vault encrypted. */
export class CommitReader {
  /** Encrypted variables files that were passed over, since there is no password for them. */
  readonly locked = new Set<string>();
  /** Texts that were decrypted: whoever shows anything masks them first. */
  readonly secrets = new Set<string>();
  readonly paths: readonly string[];
  readonly #files: ReadonlyMap<string, Uint8Array>;
  readonly #password: string | null;
  readonly #layers = new Map<string, Layer>();
  readonly #budget = new Budget();
  #bytes = 0;

  /**
   * `files` by path; `password` decrypts what Ansible Vault keeps, and without one such values have none. `paths` are those
   * that were asked for, of which links have no content.
   */
  constructor(files: ReadonlyMap<string, Uint8Array>, password: string | null, paths = [...files.keys()]) {
    this.#files = files;
    this.#password = password === '' ? null : password;
    this.paths = paths;
  }

  /** Hands over the text of a file; null where nothing is wrong with it, else what `read` or we have found. */
  read(path: string, read: (text: string, budget: Budget) => void): Problem | null {
    try {
      const bytes = this.#files.get(path);
      if (bytes === undefined)
        throw new ReadingError('unreadable-file', 'links are not followed; put the file itself there', null);
      this.#bytes += bytes.length;
      if (this.#bytes > MOST_BYTES) {
        const message =
          'inventories and variables have more than 4 MB up to here; name a smaller one with the input inventory';
        throw new ReadingError('too-big', message, null);
      }
      read(textOf(bytes), this.#budget);
      return null;
    } catch (error) {
      const known = error instanceof RangeError ? new ReadingError('too-big', 'the file nests too deep', null) : error;
      if (!(known instanceof ReadingError)) throw error;
      const { code, line } = known;
      const message = `${path}${line === null ? '' : `, line ${line}`}: ${known.message}.`;
      return { code, message, file: path, line, hosts: [] };
    }
  }

  /** The variables of a file below `group_vars` or `host_vars`. */
  variablesIn(path: string): Layer {
    const known = this.#layers.get(path);
    if (known !== undefined) return known;
    const variables: Variables = new Map();
    const problem = this.read(path, (written, budget) => {
      const isLocked = isEncrypted(written);
      if (isLocked && this.#password === null) {
        this.locked.add(path);
        return;
      }
      const yaml = new Yaml(isLocked ? this.open(written) : written, budget);
      if (yaml.root === null) return;
      if (!isMap(yaml.root)) throw new ReadingError('bad-structure', 'variables are `name: value` lines', 1);
      addVariables(variables, yaml, yaml.root, path);
      if (isLocked) this.keepSecrets(variables);
    });
    const layer: Layer = { source: path, variables, problem };
    this.#layers.set(path, layer);
    return layer;
  }

  /** A value that Ansible Vault encrypted. Throws a ReadingError (`vault-locked`) without the right password. */
  decrypted(envelope: string): string {
    const text = this.open(envelope);
    this.secrets.add(text);
    return text;
  }

  /** The same of a whole file, whose variables are the secrets, and not each of its lines. */
  open(envelope: string): string {
    if (this.#password === null) {
      const message = 'is encrypted with Ansible Vault; give the input vault-password, or write the value in the open';
      throw new ReadingError('vault-locked', message, null);
    }
    try {
      return new Vault({ password: this.#password }).decryptSync(envelope, undefined) ?? '';
    } catch {
      throw new ReadingError('vault-locked', 'cannot be decrypted with the input vault-password; correct it', null);
    }
  }

  keepSecrets(variables: Variables): void {
    for (const { value } of variables.values()) this.#keepSecret(value);
  }

  #keepSecret(value: Value): void {
    if (typeof value === 'string') this.secrets.add(value);
    else if (typeof value === 'object' && value !== null)
      for (const item of Object.values(value)) this.#keepSecret(item);
  }
}

/** Whether Ansible Vault has encrypted a whole file. */
export function isEncrypted(text: string): boolean {
  return text.startsWith('$ANSIBLE_VAULT');
}

/** What nobody means to write, whatever the format. */
const NOT_MEANT: readonly (readonly [RegExp, string])[] = [
  // Some programs end a line there, Ansible among them, and others do not: what a comment seems to hide is there.
  [/[\v\f\u0085\u2028\u2029]/, 'a character that cannot be seen ends a line there for Ansible; remove it'],
  [/^<{7} /m, 'a merge conflict begins there; resolve it'],
];

/** UTF-8, as Ansible wants it; editors on Windows save UTF-16. */
function textOf(bytes: Uint8Array): string {
  let text: string;
  try {
    text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    throw new ReadingError('bad-syntax', 'the file is no text in UTF-8; save it as UTF-8', null);
  }
  for (const [form, message] of NOT_MEANT) {
    const found = form.exec(text);
    if (found === null) continue;
    throw new ReadingError('bad-syntax', message, text.slice(0, found.index).split('\n').length);
  }
  return text;
}
