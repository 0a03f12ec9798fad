import { writeFile } from 'node:fs/promises';
import { command } from '../helpers/command.js';
import type { Fleet } from '../test-fleet/fleet.js';

/** Runs a line on a Mac as its user. Only an SSH session has the programs of a Mac. */
export async function onMac(fleet: Fleet, name: string, line: string): Promise<string> {
  const knownHosts = `${fleet.privateKeyFile}.known_hosts`;
  await writeFile(knownHosts, await fleet.knownHosts());
  const login = ['-F', 'none', '-oBatchMode=yes', `-oUserKnownHostsFile=${knownHosts}`, '-i', fleet.privateKeyFile];
  return command('ssh', [...login, `fleet@${fleet.machine(name).address}`, line], { timeout: 180_000 });
}

/** Like `onMac`, with what Homebrew adds to the user's profile. A command that sshd runs does not get that. */
export function inMacTerminal(fleet: Fleet, name: string, line: string): Promise<string> {
  return onMac(fleet, name, `PATH=/opt/homebrew/bin:$PATH; ${line}`);
}
