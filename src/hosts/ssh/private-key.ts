import { UserError } from '../../errors.js';

const KEY = /-----BEGIN ([A-Z0-9 ]*PRIVATE KEY)-----\n([\s\S]*?)\n-----END \1-----/g;

/**
 * The private keys of `text`, in order, each as a file that ssh accepts: line ends, indentation and a missing final
 * newline are repaired; empty text has no keys. Throws a UserError, which never shows the text, when something in it is
 * no private key or has a passphrase.
 */
export function readPrivateKeys(text: string): string[] {
  const lines = text.split(/\r\n|\r|\n/).map((line) => line.trim());
  const clean = lines.join('\n');
  if (clean.replace(KEY, '').trim() !== '') {
    throw new UserError(
      'The input ssh-private-key has text that is no private key. Give the whole text of each key file, its BEGIN and END lines included, and nothing else.',
    );
  }
  return [...clean.matchAll(KEY)].map(([key, kind = '', body = ''], index) => {
    // The old forms say that they are encrypted; OpenSSH's own names the function that makes a key of a passphrase.
    if (kind.includes('ENCRYPTED') || body.includes('ENCRYPTED') || decoded(body).includes('bcrypt')) {
      throw new UserError(
        `Private key ${index + 1} of the input ssh-private-key has a passphrase, and nobody is there to type it. Use a key without one.`,
      );
    }
    return `${key}\n`;
  });
}

/**
 * Whether the comment of a private key names a host, as `key for mini-4` or `user@mini-4.local` do. `names` are the host's
 * name and address. Only OpenSSH's own form has a comment.
 */
export function isKeyFor(key: string, names: readonly string[]): boolean {
  const text = decoded(key.replace(/^-.*$/gm, ''));
  if (!text.startsWith('openssh-key')) return false;
  // The comment is the last text in the key, behind its length in four bytes, of which the first three are 0.
  const words = text.slice(text.lastIndexOf('\0') + 2).split(/[^\w.-]+/);
  return words.some((word) =>
    names.some((name) => `${word}.`.startsWith(`${name}.`) || `${name}.`.startsWith(`${word}.`)),
  );
}

function decoded(body: string): string {
  return Buffer.from(body, 'base64').toString('latin1');
}
