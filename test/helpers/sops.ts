import { command } from './command.js';
import type { Workstation } from './workstation.js';

/** Gives the user a new age key, where sops looks for it by default. */
export async function createAgeKey(user: Workstation) {
  const text = await command('age-keygen', []);
  await user.write('../.config/sops/age/keys.txt', text);
  const [recipient = ''] = /age1\w+/.exec(text) ?? [];
  return {
    recipient,
    key: /AGE-SECRET-KEY-\w+/.exec(text)?.[0] ?? '',
    encrypt: async (yaml: string) =>
      command('sops', ['--encrypt', '--age', recipient, await user.write('../plain.yml', yaml)]),
  };
}
