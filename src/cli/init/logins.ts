import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pLimit from 'p-limit';
import type { Io } from '../../commands/io.js';
import { UserError } from '../../errors.js';
import type { Host } from '../../fleet/fleet.js';
import { mergeByVariable } from '../../fleet/topology/connection-warnings.js';
import { sshArguments, writeSshFiles } from '../../hosts/ssh/client.js';
import type { ConnectorOptions } from '../../hosts/ssh/options.js';
import { withLocation } from '../../problem.js';
import { formatList } from '../../text/lists.js';
import { readAnsibleConfig } from '../ansible-config.js';
import { readSshSettings } from '../ssh-settings.js';

/** An account that must accept the workflow's key. */
export interface Login {
  readonly host: string;
  readonly port: number;
  readonly user: string | null;
  /** The ProxyJump hops that lead to it. */
  readonly jumps: readonly string[];
  /** The key with which the user logs in today, if Ansible or an option names one. */
  readonly keyFile: string | null;
}

export interface Access {
  /** Includes jump hosts. */
  readonly logins: readonly Login[];
  /** The workflow's `ssh-user`; null if the inventory names every user. */
  readonly sshUser: string | null;
  /** Why the workflow would not connect as this workstation does. */
  readonly warnings: readonly string[];
}

/** Takes the SSH defaults from the ansible.cfg above a discovered inventory, as if `-i` had named that absolute path. */
export function withInventoryConfig(io: Io, inventory: string, sshUser: string | null): Io {
  if (io.workstation === undefined) return io;
  const config = readAnsibleConfig([process.cwd(), inventory], io.logger);
  const { workstation = io.workstation } = readSshSettings((name) => (name === 'ssh-user' && sshUser) || '', config);
  const { defaultUser, defaultUserError, defaultPort, defaultKeyFile } = workstation;
  return { ...io, workstation: { ...io.workstation, defaultUser, defaultUserError, defaultPort, defaultKeyFile } };
}

/** A workflow reads neither ansible.cfg's connection settings nor ~/.ssh/config. Finds out what it lacks, offline. */
export async function planAccess(hosts: readonly Host[], io: Io, chosenUser: string | null): Promise<Access> {
  const remote = hosts.filter(
    ({ connection, connectionProblem }) => connection.type === 'ssh' && connectionProblem === null,
  );
  const effective = await effectiveSettings(remote, io);
  const setting = (host: Host, key: string): string | null => effective.get(host)?.get(key) ?? null;
  const unnamed = remote.filter(({ connection }) => connection.user === null);
  const sshUser = chosenUser ?? (unnamed[0] === undefined ? null : setting(unnamed[0], 'user'));
  const differing: Readonly<Record<string, readonly Host[]>> = {
    ansible_user: new Set(unnamed.map((host) => setting(host, 'user'))).size > 1 ? unnamed : [],
    ansible_host: remote.filter(
      (host) => setting(host, 'hostname')?.toLowerCase() !== host.connection.host.toLowerCase(),
    ),
    ansible_port: remote.filter((host) => setting(host, 'port') !== String(host.connection.port)),
    'ProxyJump in ansible_ssh_common_args': remote.filter(
      (host) => jumpsOf(host).length === 0 && (setting(host, 'proxyjump') ?? setting(host, 'proxycommand')) !== null,
    ),
  };
  const warn = (affected: readonly Host[], message: (names: string) => string): readonly string[] =>
    affected.length === 0 ? [] : [message(formatList(affected.map(({ name }) => name)))];
  const warnings = [
    ...Object.entries(differing).flatMap(([variable, affected]) =>
      warn(
        affected,
        (names) =>
          `The workflow does not read the local settings that reach ${names}. Set ${variable} in the inventory.`,
      ),
    ),
    ...warn(
      hosts.filter(({ connection }) => connection.type === 'local'),
      (names) => `In a workflow, ansible_connection: local means the runner itself. Use SSH for ${names}.`,
    ),
    ...connectionProblems(hosts),
  ];
  const logins = remote.flatMap((each): readonly Login[] => {
    const { host, port } = each.connection;
    const keyFile = io.workstation?.keyFile ?? each.connection.keyFile ?? io.workstation?.defaultKeyFile ?? null;
    const jumps = jumpsOf(each);
    const hops = jumps.map((hop, index) => jumpLogin(hop, jumps.slice(0, index), sshUser));
    return [...hops, { host, port, user: each.connection.user ?? sshUser, jumps, keyFile }];
  });
  const anonymous = new Set(logins.flatMap(({ host, user }) => (user === null ? host : [])));
  warnings.push(
    ...[...anonymous].map((host) => `The jump host ${host} has no user. Write it as USER@${host} in the inventory.`),
  );
  return { logins, sshUser, warnings };
}

function connectionProblems(hosts: readonly Host[]): readonly string[] {
  return mergeByVariable(hosts.flatMap(({ connectionProblem }) => connectionProblem ?? [])).map(withLocation);
}

function jumpsOf({ connection }: Host): readonly string[] {
  const value = connection.options.find(({ keyword }) => keyword === 'ProxyJump')?.value ?? 'none';
  return value === 'none' ? [] : value.split(',');
}

/** Parses `[user@]host[:port]`. */
function jumpLogin(hop: string, jumps: readonly string[], defaultUser: string | null): Login {
  const [, user = defaultUser, address = hop] = /^(.*)@(.*)$/.exec(hop) ?? [];
  const [, host = address, port = '22'] =
    /^\[(.*)\](?::(\d+))?$/.exec(address) ?? /^([^:]*):(\d+)$/.exec(address) ?? [];
  return { host, port: Number(port), user, jumps, keyFile: null };
}

/** Asks `ssh -G` which settings the CLI would use for each host. */
async function effectiveSettings(
  hosts: readonly Host[],
  { temp, logger, workstation }: Io,
): Promise<ReadonlyMap<Host, ReadonlyMap<string, string>>> {
  const options: ConnectorOptions = {
    temp,
    logger,
    workstation,
    privateKeys: [],
    knownHosts: null,
    sshUser: null,
    useInventoryKeyFiles: false,
  };
  const directory = mkdtempSync(join(temp, 'fleet-role-'));
  const cwd = join(directory, 'ssh');
  const read = async ({ name, connection }: Host): Promise<ReadonlyMap<string, string>> => {
    const args = ['-G', ...sshArguments(name, connection, options)];
    const { stdout } = await promisify(execFile)('ssh', args, { cwd }).catch((error: Error & { stderr?: string }) => {
      throw new UserError(
        `Cannot read the SSH settings for ${name}: ${error.stderr?.trim() || error.message}. Check the OpenSSH client and its configuration.`,
      );
    });
    return new Map([...stdout.matchAll(/^(\w+) (.*)$/gm)].map(([, key = '', value = '']) => [key, value]));
  };
  const limit = pLimit(2 * availableParallelism());
  try {
    writeSshFiles(cwd, options);
    return new Map(await limit.map(hosts, async (host) => [host, await read(host)] as const));
  } finally {
    limit.clearQueue();
    rmSync(directory, { recursive: true, force: true });
  }
}
