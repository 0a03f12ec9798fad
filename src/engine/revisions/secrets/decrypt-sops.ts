// Decrypts SOPS files with the `sops` program. A file's metadata names its key services, such as a Vault server, and
// sops sends credentials to them. The files of a pull request are not trusted with that, so only age keys decrypt them.

import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import type { SopsDecrypter, SopsResult } from '#core/inventory/sops.js';
import { messageOf } from '#core/messages/errors.js';
import { commandFor } from '#core/messages/option-names.js';
import { currentWorkflow } from '#core/messages/workflow-form.js';

interface SopsOptions {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The directory for temporary files. Only ciphertext is written to it. */
  readonly temp: string;
  /** Whether the files may select key services. If not, only local age keys are used. */
  readonly isTrusted: boolean;
}

const TIMEOUT_SECONDS = 30;
const MAX_OUTPUT_BYTES = 16 * 1024 * 1024;
const EXIT_NO_KEY = 128;

/** The metadata that sops needs to decrypt with age. None of it can name a server. */
const LOCAL_METADATA = /^(?:age|lastmodified|mac|mac_only_encrypted|version|(?:un)?encrypted_(?:suffix|regex))$/;

/** Each distinct content is decrypted once. The result is synchronous, because variables are read on demand. */
export function createSops(options: SopsOptions): SopsDecrypter {
  const results = new Map<string, SopsResult>();
  // Inputs contain secrets that sops does not need.
  const env = Object.fromEntries(Object.entries(options.env).filter(([name]) => !name.startsWith('INPUT_')));
  /** Set when the program is missing or hangs, so that it is not tried for every file. */
  let unavailable: SopsResult | null = null;

  const decrypt = (text: string): SopsResult => {
    using directory = mkdtempDisposableSync(join(options.temp, 'fleet-role-sops-'));
    const file = text.trimStart().startsWith('{') ? 'variables.json' : 'variables.yaml';
    writeFileSync(join(directory.path, file), text);
    const { error, status, stdout } = spawnSync('sops', ['--config', devNull, '--decrypt', file], {
      cwd: directory.path,
      env,
      encoding: 'utf8',
      timeout: TIMEOUT_SECONDS * 1000,
      maxBuffer: MAX_OUTPUT_BYTES,
    });
    if (error !== undefined) {
      unavailable = { failure: describeError(error) };
      return unavailable;
    }
    if (status === 0) return { text: stdout };
    // The error output is not shown, because it can quote a malformed key.
    return status === EXIT_NO_KEY
      ? { failure: `sops has no key for it. ${adviseOnKey('Provide one, for example in SOPS_AGE_KEY')}` }
      : { failure: `sops failed with exit code ${status}. Run sops --decrypt on the file for details` };
  };

  return (encrypted) => {
    const allowed = options.isTrusted ? { text: encrypted } : withAgeKeysOnly(encrypted);
    if ('failure' in allowed) return allowed;
    const result = results.get(encrypted) ?? unavailable ?? decrypt(allowed.text);
    results.set(encrypted, result);
    return result;
  };
}

/** As with the Vault password, only init knows which job may have the key. */
function adviseOnKey(onTerminal: string): string {
  return currentWorkflow() === null ? onTerminal : `To give the workflow a key, run ${commandFor('init')}`;
}

function describeError(error: NodeJS.ErrnoException): string {
  if (error.code === 'ENOENT')
    return `the sops program is not on the PATH. ${adviseOnKey('Install it and provide a key')}`;
  if (error.code === 'ETIMEDOUT') return `sops did not finish in ${TIMEOUT_SECONDS} seconds. Check its key service`;
  return `sops cannot be run (${messageOf(error)}). Check its installation`;
}

/**
 * Removes every key service from a file's metadata, because sops would send the runner's credentials to it. The file is
 * rebuilt from parsed values, so that sops cannot find metadata in syntax that this parser reads differently.
 */
function withAgeKeysOnly(encrypted: string): SopsResult {
  const refused = { failure: 'pull requests are decrypted only with age keys. Add an age recipient, or plan locally' };
  let root: unknown;
  try {
    root = parse(encrypted, { mapAsMap: true, merge: true, stringKeys: true, logLevel: 'error' });
  } catch {
    return refused;
  }
  if (!(root instanceof Map)) return refused;
  const metadata: unknown = root.get('sops');
  if (!(metadata instanceof Map) || !(metadata.get('age')?.length > 0)) return refused;
  // Some decoders merge `<<` or match keys without regard to case.
  for (const key of root.keys()) if (/^(?:sops|<<)$/iu.test(key)) root.delete(key);
  root.set('sops', new Map([...metadata].filter(([key]) => LOCAL_METADATA.test(key))));
  return {
    text: stringify(root, {
      defaultStringType: 'QUOTE_DOUBLE',
      doubleQuotedAsJSON: true,
      aliasDuplicateObjects: false,
    }),
  };
}
