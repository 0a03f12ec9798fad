import { UserError } from '#core/messages/errors.js';
import { optionNamed } from '#core/messages/option-names.js';

const KEY = /-----BEGIN ([A-Z0-9 ]*PRIVATE KEY)-----\n([\s\S]*?)\n-----END \1-----/g;

/**
 * Splits `text` into private keys and normalises line endings and indentation for ssh. Throws a UserError if it
 * contains anything else, or a key with a passphrase. The error never includes the text. `secret` is the
 * GitHub secret that holds it, if any.
 */
export function readPrivateKeys(text: string, secret?: string): string[] {
  const place = secret === undefined ? '' : ` in the secret ${secret}`;
  const lines = text.split(/\r\n|\r|\n/).map((line) => line.trim());
  const clean = lines.join('\n');
  if (clean.replace(KEY, '').trim() !== '') {
    throw new UserError(
      `The ${optionNamed('ssh-private-key')} contains text that is not a private key. Provide only complete key files${place}, including their BEGIN and END lines.`,
    );
  }
  return [...clean.matchAll(KEY)].map(([key, kind = '', body = ''], index) => {
    // PEM formats are marked ENCRYPTED. The OpenSSH format names its key derivation function instead.
    if (kind.includes('ENCRYPTED') || body.includes('ENCRYPTED') || decoded(body).includes('bcrypt')) {
      throw new UserError(
        `Private key ${index + 1} of the ${optionNamed('ssh-private-key')} has a passphrase, which fleet-role cannot prompt for. Use a key without one${place}.`,
      );
    }
    return `${key}\n`;
  });
}

/**
 * Whether a key's comment names the host, as in `key for mini-4` or `user@mini-4.local`. `names` are the host's name
 * and address. Only the OpenSSH key format has a comment.
 */
export function isKeyFor(key: string, names: readonly string[]): boolean {
  const text = decoded(key.replace(/^-.*$/gm, ''));
  if (!text.startsWith('openssh-key')) return false;
  // The comment is the key's last string. It follows a four-byte length whose first three bytes are zero.
  const words = text.slice(text.lastIndexOf('\0') + 2).split(/[^\w.-]+/);
  // A word and a name match if they are equal, or if one of them only adds a domain to the other.
  return words.some((word) =>
    names.some((name) => `${word}.`.startsWith(`${name}.`) || `${name}.`.startsWith(`${word}.`)),
  );
}

function decoded(body: string): string {
  return Buffer.from(body, 'base64').toString('latin1');
}
