// A password or a token has no format, so only the name of its variable or flag identifies it.

/** Masking a shorter value, such as the token "k3s", would garble messages and give it away. */
export const MIN_SECRET_LENGTH = 6;

/** The endings of a credential's name, as the source of a case-insensitive regular expression. */
export const CREDENTIAL_ENDING = '(?:token|pass(?:word|wd|phrase)?|secret|(?:auth|api|secret|access|join)[_-]?key)';

/** Such as `k3s_token`, but not `proxy_bypass` or `compass`. */
export const ENDS_LIKE_CREDENTIAL = new RegExp(`(?<!by|com)${CREDENTIAL_ENDING}$`, 'i');

/** Such as `vault_password_n1`, but not `token_file`. */
const CREDENTIAL_WITH_SUFFIX =
  /(?:^|_)(?:token|password|passwd)_(?!file|path|dir|location|host|address|url|port|user|auth)/i;

/** Such as `vault_db_pw`. */
const ENDS_IN_ABBREVIATION = /_pwd?$/i;

/** Such as `deploy_key` or `vpn-auth`, but not the bare `key` of a toleration. */
const ENDS_IN_KEY_OR_AUTH = /.(?:key|auth)$/i;

/** Whether the name is that of a credential. A report never shows such a value, and no suggested edit copies it. */
export function isCredentialName(name: string): boolean {
  return ENDS_LIKE_CREDENTIAL.test(name) || CREDENTIAL_WITH_SUFFIX.test(name) || ENDS_IN_ABBREVIATION.test(name);
}

/**
 * Whether a value with this name is masked, be it decrypted from the inventory or read from a host. That includes
 * names that are only sometimes secret, because a needless mask costs less than a leak.
 */
export function isSecretName(name: string): boolean {
  return isCredentialName(name) || ENDS_IN_KEY_OR_AUTH.test(name);
}
