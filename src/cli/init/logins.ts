import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { Io } from '../../commands/io.js';
import { UserError } from '../../errors.js';
import type { Host } from '../../fleet/fleet.js';
import { sshArguments, writeSshFiles } from '../../hosts/ssh/client.js';
import type { ConnectorOptions } from '../../hosts/ssh/options.js';
import { formatList } from '../../report/text.js';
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
  const { defaultUser, defaultPort, defaultKeyFile } = workstation;
  return { ...io, workstation: { ...io.workstation, defaultUser, defaultPort, defaultKeyFile } };
}

/** A workflow reads neither ansible.cfg's connection settings nor ~/.ssh/config. Finds out what it lacks, offline. */
export function planAccess(hosts: readonly Host[], io: Io, chosenUser: string | null): Access {
  const remote = hosts.filter(
    ({ connection, connectionProblem }) => connection.type === 'ssh' && connectionProblem === null,
  );
  const effective = effectiveSettings(remote, io);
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
    ...new Set(hosts.flatMap(({ connectionProblem }) => connectionProblem?.message ?? [])),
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
function effectiveSettings(
  hosts: readonly Host[],
  { temp, logger, workstation }: Io,
): ReadonlyMap<Host, ReadonlyMap<string, string>> {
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
  const read = ({ name, connection }: Host): ReadonlyMap<string, string> => {
    const { status, stdout, stderr, error } = spawnSync('ssh', ['-G', ...sshArguments(name, connection, options)], {
      cwd,
      encoding: 'utf8',
    });
    if (status !== 0) {
      throw new UserError(
        `Cannot read the SSH settings for ${name}: ${error?.message ?? stderr.trim()}. Check the OpenSSH client and its configuration.`,
      );
    }
    return new Map([...stdout.matchAll(/^(\w+) (.*)$/gm)].map(([, key = '', value = '']) => [key, value]));
  };
  try {
    writeSshFiles(cwd, options);
    return new Map(hosts.map((host) => [host, read(host)]));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
