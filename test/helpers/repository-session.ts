import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { Vault } from 'ansible-vault';
import { onTestFinished } from 'vitest';
import { Session } from '../docs/session.js';
import { flat } from '../engine/commands/five-hosts.js';
import { fleetOf } from '../model/run.js';

export const encrypt = (text: string) => new Vault({ password: 'made-up' }).encryptSync(text, '');
export const WITH_PASSWORD = '--vault-password-file ../password';
export const HOSTS = '[server]\nn1\nn2\nn3\n[agent]\nn4\nn5\n';
export const ENABLED = `${HOSTS}[all:vars]\nfleet_role_enabled=True\nfleet_role_clusters={"k3s_cluster":{"servers":["server"],"agents":["agent"]}}\n`;

/** A session whose repository has only these files, committed. */
export async function repositoryWith(files, options = { systemd: true }) {
  const session = await Session.start('', fleetOf(['SS', 'SS', 'SS', 'AA', 'AA'], options));
  onTestFinished(() => session.close());
  const write = (more: Record<string, string>) => {
    for (const [path, text] of Object.entries(more)) {
      mkdirSync(dirname(session.pathOf(path)), { recursive: true });
      writeFileSync(session.pathOf(path), text);
    }
  };
  rmSync(session.pathOf('inventory.yml'));
  write({ '../password': 'made-up', ...files });
  session.commit();
  return {
    session,
    write,
    read: (path: string) => readFileSync(session.pathOf(path), 'utf8'),
    run: async (words, exitCode = 0) => flat(await session.run(words, { exitCode })),
  };
}
