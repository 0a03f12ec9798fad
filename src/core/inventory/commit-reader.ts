import { Vault } from 'ansible-vault';
import { isMap } from 'yaml';
import { memoizeByValue } from '#core/cache/memoize.js';
import { adviseOnVaultPassword, option } from '#core/messages/option-names.js';
import type { Problem } from '#core/messages/problem.js';
import { credentialIn, credentialsIn } from './credentials.js';
import { addVariables } from './inventory-files.js';
import { withLineFeeds } from './line-endings.js';
import { ownWords } from './quoting.js';
import { hasCiphertext, isSopsFile, lockValues, type SopsDecrypter } from './sops.js';
import { Budget, InventoryParseError, type Value, type Variables } from './value.js';
import { Yaml } from './yaml.js';

/** The variables from one source, with any problem found while reading it. */
export interface Layer {
  readonly source: string;
  readonly variables: Variables;
  readonly problem: Problem | null;
}

/** An encrypted variables file that could not be read. */
export interface LockedFile {
  readonly file: string;
  /** The encrypted content. */
  readonly text: string;
  /** The cause and the fix. It completes a sentence about the file. */
  readonly why: string;
  /** The encrypted variables; null if their names are encrypted too. */
  readonly names: readonly string[] | null;
}

const NO_SOPS: SopsDecrypter = () => ({ failure: 'sops is not available. Store the value unencrypted' });

/** The limit for all files together. Parsing this much takes several seconds. */
const MAX_TOTAL_BYTES = 4 * 1024 * 1024;

/** Deriving a key is slow on purpose, and a command reads the same envelopes in several commits or drafts. */
const decrypterFor = memoizeByValue((password: string) =>
  memoizeByValue((envelope: string) => new Vault({ password }).decryptSync(envelope, undefined) ?? ''),
);

/** Reads and decrypts one commit's files. Variables files are cached across candidate inventories. */
export class CommitReader {
  /** By path. */
  readonly locked = new Map<string, LockedFile>();
  /** Decrypted strings, which callers must mask in all output. */
  readonly secrets = new Set<string>();
  /** The passwords, tokens and keys among them, without surrounding white space. */
  readonly credentials = new Set<string>();
  readonly paths: readonly string[];
  readonly #files: ReadonlyMap<string, Uint8Array>;
  readonly #password: string | null;
  readonly #sops: SopsDecrypter;
  readonly #layers = new Map<string, Layer>();
  /** The files that were decrypted, by path. */
  readonly #decrypted = new Map<string, 'vault' | 'sops'>();
  /** The lines of the files that have errors, by path. */
  readonly #lines = new Map<string, readonly string[]>();
  readonly #budget = new Budget();
  #bytes = 0;
  /** Once the files together are too big, every further file has this same problem. */
  #exhausted: Problem | null = null;

  /**
   * `password` is the Ansible Vault password. `paths` lists all requested files, including symbolic links, which have
   * no entry in `files`.
   */
  constructor(
    files: ReadonlyMap<string, Uint8Array>,
    password: string | null,
    paths = [...files.keys()],
    sops = NO_SOPS,
  ) {
    this.#sops = sops;
    this.#files = files;
    this.#password = password === '' ? null : password;
    this.paths = paths;
  }

  /** Passes a file's text to `read`. Returns the decoding or parsing problem, or null on success. */
  read(path: string, read: (text: string, budget: Budget) => void): Problem | null {
    if (this.#exhausted !== null) return this.#exhausted;
    try {
      const bytes = this.#files.get(path);
      if (bytes === undefined)
        throw new InventoryParseError(
          'unreadable-file',
          'symbolic links are not followed. Replace the link with a regular file or directory',
          null,
        );
      this.#bytes += bytes.length;
      if (this.#bytes > MAX_TOTAL_BYTES) {
        const message = ownWords(
          `the inventory and variables files exceed 4 MiB in total. Move what hosts share to group_vars, or select a smaller inventory with the ${option('inventory')}`,
        );
        throw new InventoryParseError('too-big', message, null);
      }
      read(decodeText(bytes), this.#budget);
      return null;
    } catch (error) {
      const known =
        error instanceof RangeError
          ? new InventoryParseError('too-big', 'the file is nested too deeply. Reduce the nesting', null)
          : error;
      if (!(known instanceof InventoryParseError)) throw error;
      const problem = this.problemIn(path, known);
      if (this.#bytes > MAX_TOTAL_BYTES || this.#budget.isSpent) this.#exhausted = problem;
      return problem;
    }
  }

  /** Words an error for a report. It hides the text that the error quotes if that may be a secret. */
  problemIn(path: string, { code, line, wording }: InventoryParseError): Problem {
    const message = wording.text(
      (quotation) => this.#decrypted.has(path) || this.#mayBeCredential(quotation, path, line),
    );
    const hint = code === 'bad-syntax' || code === 'bad-structure' ? noBreakSpaceHint(this.#files.get(path)) : '';
    return {
      code,
      message: `${path}${line === null ? '' : `, line ${line}`}: ${message}.${hint}`,
      namesFile: true,
      file: path,
      line,
      hosts: [],
    };
  }

  /**
   * Whether a quotation may be part of a credential. A syntax error can split a credential into several words, or move
   * it to the next line, so the error's line and the one before it are searched too.
   */
  #mayBeCredential(quotation: string, path: string, line: number | null): boolean {
    if (credentialIn(quotation) !== '') return true;
    const lines = this.#lines.get(path) ?? withLineFeeds(new TextDecoder().decode(this.#files.get(path))).split('\n');
    this.#lines.set(path, lines);
    const credential = credentialIn(lines.slice(Math.max((line ?? 0) - 2, 0), line ?? 0).join('\n'));
    const words = quotation.match(/[\p{L}\p{N}]+/gu) ?? [''];
    return credential !== '' && words.some((word) => credential.includes(word));
  }

  /** The variables of a file below `group_vars` or `host_vars`. */
  variablesIn(path: string): Layer {
    const known = this.#layers.get(path);
    if (known !== undefined) return known;
    const variables: Variables = new Map();
    const problem = this.read(path, (written, budget) => {
      const isLocked = isEncrypted(written);
      if (isLocked && this.#password === null) {
        const why = `is encrypted with Ansible Vault and was not read. ${adviseOnVaultPassword()}`;
        this.locked.set(path, { file: path, text: written, why, names: null });
        return;
      }
      const yaml = new Yaml(isLocked ? this.decryptedFile(path, written) : written, budget);
      if (yaml.root === null) return;
      if (!isMap(yaml.root))
        throw new InventoryParseError('bad-structure', 'variables must be a mapping. Use `name: value` lines', 1);
      addVariables(variables, yaml, yaml.root, path);
      if (isSopsFile(variables)) this.#openSops(path, written, variables);
    });
    this.keepSecrets(variables);
    const layer: Layer = { source: path, variables, problem };
    this.#layers.set(path, layer);
    return layer;
  }

  /** Replaces the encrypted values. Line numbers still refer to the encrypted file. */
  #openSops(file: string, text: string, variables: Variables): void {
    variables.delete('sops');
    const encrypted = [...variables].filter(([, { value }]) => hasCiphertext(value));
    const result = this.#sops(text);
    if ('failure' in result) {
      const why = `is encrypted with SOPS, and ${result.failure}`;
      this.locked.set(file, { file, text, why, names: encrypted.map(([name]) => name) });
      for (const [name, entry] of encrypted) variables.set(name, { ...entry, value: lockValues(entry.value, why) });
      return;
    }
    this.#decrypted.set(file, 'sops');
    const yaml = new Yaml(result.text, this.#budget);
    const decrypted: Variables = new Map();
    if (isMap(yaml.root)) addVariables(decrypted, yaml, yaml.root, file);
    for (const [name, entry] of encrypted) {
      const value = decrypted.get(name)?.value ?? null;
      this.#keepSecret(value);
      this.keepCredentials(name, value);
      variables.set(name, { ...entry, value, isDecrypted: true });
    }
  }

  /** Decrypts a value and records it as a secret. Throws `vault-locked` without the right password. */
  decrypted(envelope: string): string {
    const text = this.#open(envelope);
    this.secrets.add(text);
    return text;
  }

  /** Decrypts a whole file. The caller passes what it has parsed to `keepSecrets`, even after an error. */
  decryptedFile(path: string, envelope: string): string {
    this.#decrypted.set(path, 'vault');
    return withLineFeeds(this.#open(envelope));
  }

  #open(envelope: string): string {
    if (this.#password === null) {
      const message = ownWords(
        `is encrypted with Ansible Vault. ${adviseOnVaultPassword()}, or store the value unencrypted`,
      );
      throw new InventoryParseError('vault-locked', message, null);
    }
    try {
      return decrypterFor(this.#password)(envelope);
    } catch {
      throw new InventoryParseError(
        'vault-locked',
        ownWords(`cannot be decrypted. Check the ${option('vault-password')}`),
        null,
      );
    }
  }

  /** Marks the variables that come from a wholly encrypted file, and records their values as secrets. */
  keepSecrets(variables: Variables): void {
    for (const [name, entry] of variables) {
      if (this.#decrypted.get(entry.file ?? '') !== 'vault') continue;
      variables.set(name, { ...entry, isDecrypted: true });
      this.#keepSecret(entry.value);
      this.keepCredentials(name, entry.value);
    }
  }

  keepCredentials(name: string, value: Value): void {
    for (const text of credentialsIn(name, value)) this.credentials.add(text);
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

/** Content that is rejected in every format. */
const FORBIDDEN_PATTERNS: readonly (readonly [RegExp, string])[] = [
  // Ansible treats these characters as line breaks but many editors do not, so a comment could hide active content.
  [
    /[\v\f\u0085\u2028\u2029]/,
    'the line contains an invisible character that Ansible treats as a line break. Remove it',
  ],
  [/^<{7} /m, 'the line contains a merge conflict marker. Resolve the conflict'],
];

/** Ansible requires UTF-8, but some Windows editors save UTF-16. */
function decodeText(bytes: Uint8Array): string {
  let text: string;
  try {
    text = withLineFeeds(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
  } catch {
    throw new InventoryParseError('bad-syntax', 'the file is not valid UTF-8. Save it as UTF-8', null);
  }
  for (const [pattern, message] of FORBIDDEN_PATTERNS) {
    const found = pattern.exec(text);
    if (found === null) continue;
    throw new InventoryParseError('bad-syntax', ownWords(message), text.slice(0, found.index).split('\n').length);
  }
  return text;
}

/** Text that was copied from a web page often has no-break spaces, which look like indentation or separators. */
function noBreakSpaceHint(bytes: Uint8Array | undefined): string {
  const index = new TextDecoder()
    .decode(bytes)
    .split('\n')
    .findIndex((line) => line.includes('\u00a0'));
  return index < 0 ? '' : ` Line ${index + 1} contains a no-break space. Replace it with an ordinary space.`;
}
