// Explains a failed SSH login from the log of `ssh -v`, and decides whether the host answered at all. A host that
// answers is up, so a run must not treat it as powered off.

import { hash } from 'node:crypto';
import { bareOption } from '#core/messages/option-names.js';
import type { LoginFault, Unreachable } from '#core/state/observed/host.js';
import { sentence } from '#core/text/sentences.js';
import { oneLine } from '../remote/output.js';

/** `cause` includes any evidence. The connector prefixes the message with the host name. */
export function unreachable(cause: string, fix?: string): Unreachable {
  if (fix === undefined) return { kind: 'unreachable', message: cause };
  return { kind: 'unreachable', message: `${sentence(cause)} ${fix}`, fix };
}

/** Marks a failure that sshd, or a program that it started, reported. */
export function answered(failure: Unreachable): Unreachable {
  return { ...failure, answersSsh: true };
}

/** Only an SSH server causes these lines. The first needs `ssh -v`. */
const REPLY =
  /Remote protocol version|Permission denied \(|Host key verification failed|Too many authentication failures/;
/** The connection ended before the host's greeting. Any reply in the log then came from a jump host. */
const NO_GREETING = /exchange_identification: (?!banner line)|during banner exchange/;
/** sshd sends one of these instead of its greeting when it limits logins. */
const THROTTLED = /banner line \d+: (?:Exceeded MaxStartups|Not allowed at this time)/;

/** pam_nologin prints this until systemd permits logins. */
const BOOTING = /System is booting up/;

const TOO_MANY_KEYS = 'The host closed the connection before all keys were tried (MaxAuthTries).';

type Causes = readonly (readonly [pattern: RegExp, cause: string, fix: string, kind?: LoginFault['kind']])[];

// ssh has one exit status for all errors, so the cause is read from its output. The first match wins.
const commonCauses = (): Causes => [
  [/requires an additional check/, 'Tailscale SSH requires approval for this login.', 'Open the URL in that output.'],
  [
    /tailnet policy|SSH policy|Tailscale SSH|\(tailscale\)/,
    'The tailnet policy denies SSH access.',
    'Allow the runner and the user in the "ssh" section of the policy.',
  ],
  [
    /Offering public key: (?!key\d+ ).* agent\r?$[\s\S]*Too many authentication failures/m,
    TOO_MANY_KEYS,
    `The SSH agent has too many keys. Provide the right one in ${bareOption('ssh-private-key')}.`,
  ],
  [
    /Too many authentication failures/,
    TOO_MANY_KEYS,
    'Add the host name to the comment of its key (ssh-keygen -c), so that this key is tried first.',
  ],
  [
    /Permission denied/,
    'SSH authentication failed.',
    `Check ansible_user, ${bareOption('ssh-private-key')} and authorized_keys on the host.`,
    'key',
  ],
  [
    /Host key verification failed/,
    `The key of the jump host does not match ${bareOption('ssh-known-hosts')}.`,
    `Verify the key and update ${bareOption('ssh-known-hosts')}.`,
  ],
  [
    /Could not resolve hostname/,
    'The host name could not be resolved.',
    'Check ansible_host, DNS on the runner, and that the host is awake.',
    'unresolved',
  ],
  [/ssh: not found/, 'The ssh command was not found.', 'Install the OpenSSH client on the runner.'],
];

/** The login is rejected as it is for a wrong key, so only the banner shows this cause, which comes before all others. */
const LOCKED_DISK: Causes[number] = [
  /This system is locked/,
  'FileVault has kept the disk locked since the Mac restarted.',
  'Log in once with a password, over SSH or at its screen.',
];

const OTHER_CAUSE = 'The SSH connection failed.';
const OTHER_FIX = 'Check that the host is up and that ansible_host and ansible_port are correct.';

/** These take precedence if the user's own SSH configuration applies. */
const workstationCauses = (): Causes => [
  [
    /Bad configuration option|bad configuration options|Bad owner or permissions/,
    'ssh rejected its configuration.',
    'Correct the file, or pass --ssh-config none.',
  ],
  [
    // Keys that were passed as text are named key1, key2 and so on. Only those are ordered by their comment.
    /^(?![\s\S]*Offering public key: key\d+ )[\s\S]*Too many authentication failures/,
    TOO_MANY_KEYS,
    `Pass the right key with ${bareOption('ssh-private-key')}, or set IdentityFile and "IdentitiesOnly yes" in ~/.ssh/config. For a key that only your agent has, name its public key file.`,
  ],
  [
    /Permission denied \((?!tailscale)/,
    'SSH authentication failed.',
    'Check the user and the key in the inventory, ansible.cfg and ~/.ssh/config. Load a key that has a passphrase with ssh-add.',
    'key',
  ],
];

/** Skips the output of successful jump host logins. */
function lastLoginIn(log: string): string {
  return log.split(/^Authenticated to .*$/m).at(-1) ?? '';
}

/** Explains a failed login from the output of `ssh -v`, and quotes that output, including any banner. */
export function loginFailure(log: string, usesUserSshConfig = false): Unreachable {
  const causes = [LOCKED_DISK, ...(usesUserSshConfig ? workstationCauses() : []), ...commonCauses()];
  const [, cause, fix = OTHER_FIX, knownKind] = causes.find(([pattern]) => pattern.test(log)) ?? [];
  const login = lastLoginIn(log);
  const tried = login.match(/^debug1: Offering public key/gm)?.length ?? 0;
  const keys = tried > 0 ? ` Keys tried: ${tried}.` : '';
  const output = oneLine(login.replace(/^(?:debug1: |OpenSSH_).*$/gm, '')) || '(none)';
  let failure = unreachable(`${cause ?? OTHER_CAUSE}${keys} SSH output: ${output}`, fix);
  if (cause === undefined) failure = { ...failure, sshOutput: output };
  if (BOOTING.test(login)) failure = { ...failure, isBooting: true };
  const hasAnswered = THROTTLED.test(login) || (REPLY.test(log) && !NO_GREETING.test(log));
  const kind = knownKind ?? (cause === undefined && !hasAnswered ? 'silent' : 'other');
  const parts = { cause: (cause ?? OTHER_CAUSE).replace(/\.$/, ''), evidence: output.replace(/\.$/, ''), fix };
  failure = { ...failure, login: { kind, ...parts } };
  return hasAnswered ? answered(failure) : failure;
}

/** Whether a login's packets were dropped or its name did not resolve, as before a tailnet has learnt of a new node. */
export function isNotFound(log: string): boolean {
  const login = lastLoginIn(log);
  return /^ssh: (?:connect to host .*: (?:Connection|Operation) timed out|Could not resolve hostname)/m.test(login);
}

/** Whether sshd ended the login before ssh had offered every key. */
export function hasOfferedTooManyKeys(log: string): boolean {
  return lastLoginIn(log).includes('Too many authentication failures');
}

/** Whether a login may have failed only because this machine is not connected to the host's network yet. */
export function lacksNetwork(log: string): boolean {
  const noRoute = /^ssh: connect to host .*: (?:Network is|Host is down|No route|Can(?:'t|not) assign)/m;
  return isNotFound(log) || noRoute.test(lastLoginIn(log));
}

/** Explains an unknown or changed host key. `line` is its known_hosts entry. */
export function hostKeyFailure(log: string, line: string, usesUserSshConfig: boolean): Unreachable {
  const file = usesUserSshConfig ? 'your known_hosts file' : bareOption('ssh-known-hosts');
  const key = Buffer.from(line.split(' ')[2] ?? '', 'base64');
  const fingerprint = hash('sha256', key, 'base64').replace(/=+$/, '');
  const hasChanged = log.includes('IDENTIFICATION HAS CHANGED');
  const problem = hasChanged ? `has changed: SHA256:${fingerprint} does not match` : `SHA256:${fingerprint} is not in`;
  const cause = `The host key ${problem} ${file}`;
  const fix = `If \`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\` on the host prints the same fingerprint, put the line "${line}" into ${file}.`;
  const evidence = `${hasChanged ? 'has changed to ' : ''}SHA256:${fingerprint}`;
  return {
    ...answered(unreachable(cause, fix)),
    login: { kind: 'host-key', cause, evidence, fix, knownHostsLine: line },
  };
}
