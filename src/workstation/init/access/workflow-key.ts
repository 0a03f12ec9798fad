// The workflow's SSH key. It is generated in memory, because ssh-keygen can only write a private key to a file.

import { generateKeyPairSync, randomBytes } from 'node:crypto';

const TYPE = 'ssh-ed25519';

/** Every writer of the repository can edit the stored public key, so it must not bring options or further lines. */
export function isBarePublicKey(text: string): boolean {
  return /^ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI[A-Za-z\d+/]{43}$/.test(text);
}

/** Both keys are in OpenSSH's own format (PROTOCOL.key), because OpenSSH 9.2 rejects an Ed25519 key in PKCS #8. */
export function generateKey(): { readonly publicKey: string; readonly privateKey: string } {
  const { x = '', d = '' } = generateKeyPairSync('ed25519').privateKey.export({ format: 'jwk' });
  const point = Buffer.from(x, 'base64url');
  const publicPart = strings(TYPE, point);
  const check = randomBytes(4);
  const secret = Buffer.concat([Buffer.from(d, 'base64url'), point]);
  // With an empty comment, five bytes pad this part to a multiple of eight.
  const privatePart = Buffer.concat([check, check, publicPart, strings(secret, ''), Buffer.from([1, 2, 3, 4, 5])]);
  const header = [Buffer.from('openssh-key-v1\0'), strings('none', 'none', ''), uint32(1)];
  const body = Buffer.concat([...header, strings(publicPart, privatePart)]).toString('base64');
  const marker = (word: string): string => `-----${word} OPENSSH PRIVATE KEY-----\n`;
  return {
    publicKey: `${TYPE} ${publicPart.toString('base64')}`,
    privateKey: marker('BEGIN') + body.replace(/.{1,70}/g, '$&\n') + marker('END'),
  };
}

/** SSH precedes each string with its length. */
function strings(...values: readonly (string | Buffer)[]): Buffer {
  return Buffer.concat(values.flatMap((value) => [uint32(value.length), Buffer.from(value)]));
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(value);
  return bytes;
}
