import { createHash } from 'node:crypto';
import type { Unreachable } from '../../plan/observation.js';

/** Why a host cannot be worked on: what happened, and the way out. The host's name is still to be put before it. */
export function unreachable(message: string): Unreachable {
  return { kind: 'unreachable', message };
}

// ssh has one exit status for everything that goes wrong, so its words must tell. The first that fits is the cause.
const CAUSES: readonly (readonly [words: RegExp, message: string])[] = [
  [
    /requires an additional check/,
    'Tailscale SSH wants somebody to confirm the login. Visit the address that it names, then run this again.',
  ],
  [
    /tailnet policy|SSH policy|Tailscale SSH|\(tailscale\)/,
    'the policy of the tailnet keeps the runner out. Accept runner and user under "ssh" in that policy.',
  ],
  [
    /Too many authentication failures/,
    'it ended the login before every key was tried (MaxAuthTries). Name the host in the comment of its key (ssh-keygen -c), and that key is tried first.',
  ],
  [/Permission denied/, 'it took no key. Check ansible_user and ssh-private-key, and authorized_keys there.'],
  [
    /Host key verification failed/,
    'the host key of its jump host is not the one in ssh-known-hosts. Compare the two, and correct ssh-known-hosts.',
  ],
  [/Could not resolve hostname/, 'its name has no address. Check ansible_host, and the name service here.'],
  [/ssh: not found/, 'there is no ssh here. Install the OpenSSH client on the runner.'],
  [/^/, 'nothing connects to it. Check that it is on, and ansible_host and ansible_port.'],
];

/** What a failed login means, by what `ssh -v` printed. Its words, the host's banner among them, stand last. */
export function loginFailure(log: string): Unreachable {
  const [, message = ''] = CAUSES.find(([words]) => words.test(log)) ?? [];
  // What stands before is about a jump host that let ssh in.
  const login = log.split(/^Authenticated to .*$/m).at(-1) ?? '';
  const tried = login.match(/^debug1: Offering public key/gm)?.length ?? 0;
  const keys = tried > 0 ? ` Keys that were tried: ${tried}.` : '';
  const words = oneLine(login.replace(/^(?:debug1: |OpenSSH_).*$/gm, '')) || 'nothing';
  return unreachable(`${message}${keys} ssh says: ${words}`);
}

/** The failure of a host whose key is not the known one; `line` is its line for known_hosts. */
export function hostKeyFailure(log: string, line: string): Unreachable {
  const key = Buffer.from(line.split(' ')[2] ?? '', 'base64');
  const fingerprint = createHash('sha256').update(key).digest('base64').replace(/=+$/, '');
  const known = log.includes('IDENTIFICATION HAS CHANGED') ? 'not the one in' : 'not in';
  return unreachable(
    `its host key SHA256:${fingerprint} is ${known} ssh-known-hosts. If \`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\` on the machine says the same, the line for ssh-known-hosts is: ${line}`,
  );
}

/** What a program printed as one line without control characters; of a long text the end. */
export function oneLine(text: string): string {
  const line = text.replace(/[\p{C}\p{Z}]+/gu, ' ').trim();
  return line.length > 600 ? `…${line.slice(-600)}` : line;
}
