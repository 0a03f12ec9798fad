import { isValueMap, type Value, type Variables, Vaulted } from './value.js';

/** The decrypted file as YAML or JSON, or why it cannot be decrypted and what to do, without a final full stop. */
export type SopsResult = { readonly text: string } | { readonly failure: string };

export type SopsDecrypter = (encrypted: string) => SopsResult;

/**
 * A value in a SOPS file that could not be decrypted. Its variable's name is readable, so it still overrides other
 * definitions.
 */
export class SopsValue extends Vaulted {
  /** Completes a sentence about the variable. */
  readonly why: string;

  constructor(envelope: string, why: string) {
    super(envelope);
    this.why = why;
  }
}

function isCiphertext(value: Value): value is string {
  return typeof value === 'string' && value.startsWith('ENC[AES256_GCM,');
}

export function hasCiphertext(value: Value): boolean {
  return typeof value === 'object' && value !== null ? Object.values(value).some(hasCiphertext) : isCiphertext(value);
}

/** SOPS files are recognized by content, because they can have any name. */
export function isSopsFile(variables: Variables): boolean {
  return variables.has('sops') && [...variables.values()].some(({ value }) => hasCiphertext(value));
}

/** Replaces each ciphertext with a SopsValue, so that it is never used as the value itself. */
export function lockValues(value: Value, why: string): Value {
  if (Array.isArray(value)) return value.map((item) => lockValues(item, why));
  if (isValueMap(value))
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, lockValues(item, why)]));
  return isCiphertext(value) ? new SopsValue(value, why) : value;
}
