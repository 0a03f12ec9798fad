// Passwords and tokens in files that are not encrypted. They have no format, so the name before them identifies them.

import { CREDENTIAL_ENDING, ENDS_LIKE_CREDENTIAL, isCredentialName, isSecretName } from '#core/text/secret-names.js';
import { textsIn, type Value, Vaulted } from './value.js';

/** What precedes a credential: its name and a separator, a flag, the prefix of a k3s token, or the user in a URL. */
const LEAD = new RegExp(
  `${CREDENTIAL_ENDING}["']?[\\s=:]|K10(?=\\w{1,64}::)|://[^\\s/:@[]{1,64}:(?!\\d+/)(?=[^\\s@]{1,256}@)`,
  'i',
);
const ASSIGNED = new RegExp(`(=|${CREDENTIAL_ENDING}["']?[:\\s]).+`, 'is');

/** Whether a line ends where a credential should follow, as in `mini-1 ansible_password=`. */
export function awaitsCredential(line: string): boolean {
  return line.endsWith('=') && ENDS_LIKE_CREDENTIAL.test(line.slice(0, -1));
}

/**
 * The part of a text that may be a credential; empty if there is none. A lost quote or line break leaves the end of a
 * credential unknown, so this is everything from its start.
 */
export function credentialIn(text: string): string {
  const lead = LEAD.exec(text);
  return lead === null ? '' : text.slice(lead.index + lead[0].length).trim();
}

/**
 * Whether a value contains a credential, as when a lost line break or a wrong indentation makes the next variable part
 * of it.
 */
export function hasCredential(value: Value): boolean {
  // A template such as `{{ vault_token | trim }}` only names a credential.
  if (typeof value === 'string') return credentialIn(value.replace(/\{\{[\w\s.|()]*\}\}/g, '')) !== '';
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(value).some(
    ([key, item]) => isCredentialName(key) || hasCredential(key) || hasCredential(item),
  );
}

/** The texts in a variable's value that are credentials, or contain one. */
export function credentialsIn(name: string, value: Value): readonly string[] {
  if (isSecretName(name)) return textsIn(value);
  if (typeof value === 'string') return hasCredential(value) ? textsIn(value) : [];
  if (typeof value !== 'object' || value === null || value instanceof Vaulted) return [];
  return Object.entries(value).flatMap(([key, item]) => credentialsIn(key, item));
}

/**
 * Ansible reads `token=abc` as a host or a group if the line is in the wrong section, and reports then list that name.
 * No real name has this form, so the value can be dropped.
 */
export function withoutAssignedValue(name: string): string {
  return name.replace(ASSIGNED, '$1…');
}
