// Works out how the workflow will log in to the hosts, without contacting them. A workflow reads neither ansible.cfg's
// connection settings nor ~/.ssh/config. If only ~/.ssh/config gives a host its port, for example, init warns that the
// inventory has to set it.

import { execFile } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import pLimit from 'p-limit';
import { sshArguments, writeSshFiles } from '#adapters/hosts/ssh/client.js';
import type { ConnectorOptions } from '#adapters/hosts/ssh/options.js';
import { allHosts, type Fleet, type Host, type HostConnection } from '#core/fleet/fleet.js';
import { mergeByVariable } from '#core/fleet/topology/connection-warnings.js';
import { UserError } from '#core/messages/errors.js';
import { withLocation } from '#core/messages/problem.js';
import { formatList, namesOf } from '#core/text/lists.js';
import type { Io } from '#engine/commands/invocation/io.js';
import { readAnsibleConfig } from '#workstation/environment/ansible-config.js';
import { readSshSettings } from '#workstation/environment/ssh-settings.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import type { InitSession } from '../session.js';

/** An account that must accept the workflow's key. */
export interface Login {
  /** The name in the inventory, or a jump host's address. */
  readonly name: string;
  /** The ProxyJump hops that lead to it. */
  readonly jumps: readonly string[];
  /** The inventory declares the host lost, so init does not wait for it. */
  readonly isLost: boolean;
  /** How the user logs in to that account. */
  readonly connection: HostConnection;
}

type Target = Pick<Host, 'name' | 'connection'>;

export interface Access {
  /** Includes jump hosts. */
  readonly logins: readonly Login[];
  /** Why `logins` lacks a host that is not lost. */
  readonly unread: readonly string[];
  /** The workflow's `ssh-user`; null if the inventory names every user. */
  readonly sshUser: string | null;
  /** Why the workflow would not connect as this workstation does. */
  readonly warnings: readonly string[];
}

/** Takes the SSH defaults from the ansible.cfg above a discovered inventory, as if `-i` had named that inventory. */
export function withSshDefaults(session: InitSession, { checkout, source }: Project): InitSession {
  const { io, settings } = session;
  if (io.workstation === undefined) return session;
  const config = readAnsibleConfig([process.cwd(), join(checkout.root, source.path)], io.logger);
  const readInput = (name: string): string => (name === 'ssh-user' ? (settings.sshUser ?? '') : '');
  const found = readSshSettings(readInput, config).workstation ?? io.workstation;
  const { defaultUser, defaultUserError, defaultPort, defaultKeyFile } = found;
  const workstation = { ...io.workstation, defaultUser, defaultUserError, defaultPort, defaultKeyFile };
  return { ...session, io: { ...io, workstation } };
}

/** The value that ssh on this workstation uses for a host, by lower-case keyword; null if it has none. */
type LocalSetting = (host: Host, keyword: string) => string | null;

/** @param chosenUser the `ssh-user` from an option or from the earlier workflow. */
export async function planAccess(fleet: Fleet, io: Io, chosenUser: string | null): Promise<Access> {
  const hosts = allHosts(fleet);
  const lost = fleet.clusters.flatMap(({ lostHosts }) => lostHosts ?? []);
  const sshHosts = hosts.filter(
    ({ connection, connectionProblem }) => connection.type === 'ssh' && connectionProblem === null,
  );
  const effective = await effectiveSettings(sshHosts, io);
  const localSetting: LocalSetting = (host, keyword) => effective.get(host)?.get(keyword) ?? null;

  const hostWithoutUser = sshHosts.find(({ connection }) => connection.user === null);
  const localUser = hostWithoutUser === undefined ? null : localSetting(hostWithoutUser, 'user');
  const sshUser = chosenUser ?? localUser;
  // Many hosts share a jump host, which may be a node too. The node's entry comes last, and so is the one that stays.
  const all = [
    ...sshHosts.flatMap((host) => listJumpLogins(host, sshUser)),
    ...sshHosts.map((host) => loginOf(host, sshUser, lost.includes(host.name))),
  ];
  const accountOf = ({ connection: { user, host, port }, jumps }: Login): string => `${user} ${host} ${port} ${jumps}`;
  const logins = [...new Map(all.map((each) => [accountOf(each), each])).values()];
  const unread = connectionProblems(hosts.filter(({ name }) => !lost.includes(name)));
  const warnings = [
    ...warnOfLocalSettings(sshHosts, localSetting),
    ...warnOfLocalConnections(hosts),
    ...unread,
    ...warnOfMissingUsers(logins),
  ];
  return { logins, unread, sshUser, warnings };
}

/** The connections that the runner opens itself, rather than through a jump host. */
export function directConnections(logins: readonly Login[]): readonly HostConnection[] {
  return logins.flatMap(({ jumps, connection }) => (jumps.length === 0 ? connection : []));
}

function loginOf(target: Target, sshUser: string | null, isLost = false): Login {
  const connection = { ...target.connection, user: target.connection.user ?? sshUser };
  return { name: target.name, jumps: jumpsOf(target), isLost, connection };
}

function listJumpLogins(host: Host, sshUser: string | null): readonly Login[] {
  return jumpsOf(host).map((hop, index, hops) => loginOf(parseHop(hop, hops.slice(0, index)), sshUser));
}

function warnOfLocalSettings(hosts: readonly Host[], localSetting: LocalSetting): readonly string[] {
  const withoutUser = hosts.filter(({ connection }) => connection.user === null);
  const localUsers = new Set(withoutUser.map((host) => localSetting(host, 'user')));
  const hasLocalProxy = (host: Host): boolean =>
    localSetting(host, 'proxyjump') !== null || localSetting(host, 'proxycommand') !== null;
  // For each variable, the hosts that this workstation reaches with another value than the inventory's.
  const affectedHosts: Readonly<Record<string, readonly Host[]>> = {
    // The workflow's `ssh-user` can stand in for only one user.
    ansible_user: localUsers.size > 1 ? withoutUser : [],
    ansible_host: hosts.filter(
      (host) => localSetting(host, 'hostname')?.toLowerCase() !== host.connection.host.toLowerCase(),
    ),
    ansible_port: hosts.filter((host) => localSetting(host, 'port') !== String(host.connection.port)),
    'ProxyJump in ansible_ssh_common_args': hosts.filter((host) => jumpsOf(host).length === 0 && hasLocalProxy(host)),
  };
  return Object.entries(affectedHosts)
    .filter(([, affected]) => affected.length > 0)
    .map(
      ([variable, affected]) =>
        `The workflow does not read the local settings that reach ${formatList(namesOf(affected))}. Set ${variable} in the inventory.`,
    );
}

function warnOfLocalConnections(hosts: readonly Host[]): readonly string[] {
  const names = namesOf(hosts.filter(({ connection }) => connection.type === 'local'));
  if (names.length === 0) return [];
  return [`In a workflow, ansible_connection: local means the runner itself. Use SSH for ${formatList(names)}.`];
}

function warnOfMissingUsers(logins: readonly Login[]): readonly string[] {
  const hosts = new Set(logins.flatMap(({ connection: { user, host } }) => (user === null ? host : [])));
  return [...hosts].map((host) => `The jump host ${host} has no user. Write it as USER@${host} in the inventory.`);
}

function connectionProblems(hosts: readonly Host[]): readonly string[] {
  return mergeByVariable(hosts.flatMap(({ connectionProblem }) => connectionProblem ?? [])).map(withLocation);
}

function jumpsOf({ connection }: Target): readonly string[] {
  const value = connection.options.find(({ keyword }) => keyword === 'ProxyJump')?.value ?? 'none';
  return value === 'none' ? [] : value.split(',');
}

/** Parses `[user@]host[:port]`, where an IPv6 address is in brackets. */
function parseHop(hop: string, jumps: readonly string[]): Target {
  const [, user = null, address = hop] = /^(.*)@(.*)$/.exec(hop) ?? [];
  const [, host = address, port] = /^\[(.*)\](?::(\d+))?$/.exec(address) ?? /^([^:]*):(\d+)$/.exec(address) ?? [];
  const options = jumps.length === 0 ? [] : [{ keyword: 'ProxyJump', value: jumps.join() } as const];
  const account = { host, port: Number(port ?? 22), hasExplicitPort: port !== undefined, user };
  return { name: host, connection: { ...account, type: 'ssh', become: false, keyFile: null, options } };
}

/** Asks `ssh -G` which settings the CLI would use for each host. */
export async function effectiveSettings<T extends Target>(
  hosts: readonly T[],
  { temp, logger, workstation }: Io,
): Promise<ReadonlyMap<T, ReadonlyMap<string, string>>> {
  const options: ConnectorOptions = {
    temp,
    logger,
    workstation,
    privateKeys: [],
    knownHosts: null,
    sshUser: null,
    useInventoryKeyFiles: false,
  };
  using directory = mkdtempDisposableSync(join(temp, 'fleet-role-'));
  const cwd = join(directory.path, 'ssh');
  const read = async ({ name, connection }: Target): Promise<ReadonlyMap<string, string>> => {
    const args = ['-G', ...sshArguments(name, connection, options)];
    const { stdout } = await promisify(execFile)('ssh', args, { cwd }).catch((error: Error & { stderr?: string }) => {
      throw new UserError(
        `Cannot read the SSH settings for ${name}: ${error.stderr?.trim() || error.message}. Check the OpenSSH client and its configuration.`,
      );
    });
    return new Map([...stdout.matchAll(/^(\w+) (.*)$/gm)].map(([, key = '', value = '']) => [key, value]));
  };
  const limit = pLimit(2 * availableParallelism());
  writeSshFiles(cwd, options);
  return new Map(await limit.map(hosts, async (host) => [host, await read(host)] as const).finally(limit.clearQueue));
}
