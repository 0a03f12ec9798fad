// Adds the workflow's key to the hosts, or removes it, over the user's own SSH logins.

import { once } from 'node:events';
import pLimit from 'p-limit';
import { firstLine } from '#adapters/hosts/remote/output.js';
import { remoteScript } from '#adapters/hosts/remote/script.js';
import { createConnector, type Result } from '#adapters/hosts/ssh/connection.js';
import { readPrivateKeys } from '#adapters/hosts/ssh/private-key.js';
import { cancelOnInterrupt } from '../interrupt.js';
import type { InitSession } from '../session.js';
import type { Names } from '../workflow/workflow-names.js';
import type { Login } from './logins.js';

const SCRIPT_SECONDS = 30;
const READ_KEYS = 'cat "$1/.ssh/authorized_keys" 2>/dev/null || true';
const TAGGED_LINE = /^(?![ \t]*#).*?(ssh-ed25519 \S+) (fleet-role[\w.-]*:[\w.-]+\/[\w.-]+)\s*?$/gm;

export interface KeyEdit {
  readonly tag: string;
  /** The tags from before the repository was renamed or transferred. */
  readonly formerTags: readonly string[];
  /** Empty if it is unknown. */
  readonly publicKey: string;
  /** Empty to remove the key. */
  readonly line: string;
}

export interface KeyOutcome {
  readonly login: Login;
  /** The login succeeded, so the host has proved a host key that the user trusts. */
  readonly isVerified: boolean;
  readonly isChanged: boolean;
  readonly problem: string | null;
  /** The lines that init has written, for any repository. Only a login without an edit reads them. */
  readonly tagged: readonly { readonly key: string; readonly tag: string }[];
}

/** The comment that marks the line of one repository and inventory. `--remove` looks for it, so its format is fixed. */
export function keyTag({ name }: Names, repository: string): string {
  return `${name}:${repository.toLowerCase()}`;
}

/** A jump host has to forward a port. It may also be a node under another address, so all hosts get the same line. */
export function keyLine(publicKey: string, tag: string, logins: readonly Login[]): string {
  return `restrict${logins.some(({ jumps }) => jumps.length > 0) ? ',port-forwarding' : ''} ${publicKey} ${tag}`;
}

/** Without an edit, this only logs in and reads the file. */
export function editAuthorizedKeys(
  { settings, io }: InitSession,
  logins: readonly Login[],
  edit: KeyEdit | null,
): Promise<readonly KeyOutcome[]> {
  const connector = createConnector({
    ...io,
    privateKeys: readPrivateKeys(settings.sshPrivateKey ?? ''),
    knownHosts: settings.sshKnownHosts,
    sshUser: settings.sshUser,
    becomePassword: settings.becomePassword,
    useInventoryKeyFiles: true,
  });
  const run = ({ name, connection }: Login, become: boolean): Promise<Result> => {
    const constants = edit && {
      TAG: [edit.tag, ...edit.formerTags].join(' '),
      KEY: edit.publicKey,
      LINE: edit.line,
      MAY_CREATE: String(!become),
    };
    const script =
      constants === null ? READ_KEYS : remoteScript('workstation/init/access/authorized-keys.sh', constants);
    return connector.connect(name, { ...connection, become }).run(script, '', SCRIPT_SECONDS);
  };
  const visit = async (login: Login): Promise<KeyOutcome> => {
    const asUser = await run(login, false);
    // A playbook may have given the file to root, or to root's group.
    const asRoot = asUser.kind === 'exited' && login.connection.become ? await run(login, true) : null;
    return toOutcome(login, asRoot?.kind === 'done' ? asRoot : asUser);
  };
  return cancelOnInterrupt((signal) => {
    const cancelled = once(signal, 'abort').then(() => Promise.reject(signal.reason));
    return Promise.race([pLimit(settings.parallelism).map(logins, visit), cancelled]).finally(connector.close);
  });
}

function toOutcome(login: Login, result: Result): KeyOutcome {
  const outcome = { login, isVerified: true, isChanged: false, tagged: [] };
  switch (result.kind) {
    case 'done': {
      const tagged = [...result.stdout.matchAll(TAGGED_LINE)].map(([, key = '', tag = '']) => ({ key, tag }));
      return { ...outcome, isChanged: /^changed$/m.test(result.stdout), problem: null, tagged };
    }
    case 'exited':
      return {
        ...outcome,
        problem: `${login.name}: ${firstLine(result.stderr)}. Edit authorized_keys there yourself.`,
      };
    case 'timed-out':
      return { ...outcome, isVerified: false, problem: `${login.name} did not respond in ${result.seconds}s.` };
    case 'unreachable':
      // A jump host may accept the login, but run no shell.
      return { ...outcome, isVerified: result.answersSsh === true && !result.login, problem: result.message };
  }
}
