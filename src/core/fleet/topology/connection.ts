// Reads how to reach a host from Ansible's connection variables.
//
// Inventory values are untrusted, because they can come from a pull request. SSH arguments are therefore never passed
// on as text. They are parsed, and only a few validated options are kept. For example, `-o ProxyCommand="ssh -W %h:%p
// bastion"` becomes `ProxyJump bastion`, and any other ProxyCommand is a problem.

import { split } from 'shlex';
import type { HostConnection, SshOption } from '../fleet.js';
import { isMalformedIp } from '../join-urls.js';
import type { VariableReader } from '../variable-reader.js';
import { PASSWORD_VARIABLES } from '../variables.js';

// These reject the characters that ssh or a shell could interpret. `%` is allowed after the first character of a host,
// for IPv6 zone IDs.
const HOST = /^[A-Za-z0-9_:][A-Za-z0-9._:%-]*$/;
const USER = /^[A-Za-z0-9._][A-Za-z0-9._@+-]*\$?$/;
const SECONDS = /^[1-9][0-9]{0,3}$/;

/** The SSH options that are passed through, each with a validator. */
const OPTIONS: { readonly [K in SshOption['keyword']]: (value: string) => boolean } = {
  ProxyJump: (value) => value.split(',').every(isJumpHost),
  ConnectTimeout: (value) => SECONDS.test(value),
  ServerAliveInterval: (value) => SECONDS.test(value),
  ServerAliveCountMax: (value) => SECONDS.test(value),
  Compression: (value) => /^(?:yes|no)$/.test(value),
  AddressFamily: (value) => /^(?:any|inet|inet6)$/.test(value),
  IPQoS: (value) => /^[A-Za-z0-9]{1,12}(?: [A-Za-z0-9]{1,12})?$/.test(value),
};

/** Options that could run code on the runner or allow host impersonation. These are reported, never ignored. */
const REFUSED = /^(?:ProxyCommand|LocalCommand|PermitLocalCommand|KnownHostsCommand|PKCS11Provider|Include|Match)$/i;

/** Validates one ProxyJump hop: `[user@]host[:port]`. An IPv6 address needs brackets if it has a port. */
function isJumpHost(text: string): boolean {
  const form = /^(?:ssh:\/\/)?(?:([^@]+)@)?(\[[^\]]+\]|[^:[\]]+|[^[\]]*:[^[\]]*:[^[\]]*)(?::[0-9]{1,5})?\/?$/;
  const [, user, host = ''] = form.exec(text.trim()) ?? [];
  return HOST.test(withoutBrackets(host)) && (user === undefined || USER.test(user));
}

/** Whether the text is safe to pass to ssh as a user name. */
export function isUserName(text: string): boolean {
  return USER.test(text);
}

/** Reads Ansible's connection variables. Problems are recorded in `reader` and block only runs that connect. */
export function readConnection(reader: VariableReader): HostConnection {
  const name = (...names: readonly string[]): string => reader.nameOf(...names);
  const hostVariable = name('ansible_ssh_host', 'ansible_host');
  const address = reader.matching(
    hostVariable,
    (text) => HOST.test(withoutBrackets(text)) && !isMalformedIp(withoutBrackets(text)),
    'a hostname or an IP address',
  );
  const user = reader.matching(name('ansible_ssh_user', 'ansible_user'), isUserName, 'a plain user name');
  const parsed = readArguments(reader);
  const portVariable = name('ansible_ssh_port', 'ansible_port');
  const port = reader.integer(portVariable, parsed.port ?? 22, 1, 65_535);
  const password = name(...PASSWORD_VARIABLES);
  const connection: Writable<HostConnection> = {
    type: reader.text('ansible_connection') === 'local' ? 'local' : 'ssh',
    host: withoutBrackets(address ?? reader.host),
    port,
    user: user ?? parsed.user,
    become: reader.boolean('ansible_become', false),
    // An unresolvable key path is not an error, because an input may supply the key.
    keyFile: reader.textIfKnown(name('ansible_ssh_private_key_file', 'ansible_private_key_file')),
    options: parsed.options,
  };
  if (reader.isLocked(hostVariable)) connection.isHostLocked = true;
  if (reader.isSet(portVariable) || parsed.port !== null) connection.hasExplicitPort = true;
  if (reader.isSet(password)) connection.becomePassword = () => readPassword(reader, password);
  return connection;
}

type Writable<T> = { -readonly [K in keyof T]: T[K] };

/** Runs only when sudo asks for a password, so an unresolvable value does not block other hosts. */
function readPassword(reader: VariableReader, name: string): string | null {
  const value = reader.value(name);
  if (typeof value !== 'string' && typeof value !== 'number') return null;
  // Encrypted values often end with a newline.
  return /^([^\r\n]+)\r?\n?$/.exec(String(value))?.[1] ?? null;
}

/** Identifies a machine. Jump hosts are included because private addresses can repeat across networks. */
export function machineOf({ type, host, port, options }: HostConnection): string {
  if (type === 'local') return 'local';
  const jumps = options.filter(({ keyword }) => keyword === 'ProxyJump').map(({ value }) => value);
  return JSON.stringify([host.toLowerCase(), port, jumps]);
}

export function withoutBrackets(address: string): string {
  return address.replace(/^\[(.*)\]$/, '$1');
}

interface SshArguments {
  port: number | null;
  user: string | null;
  readonly options: SshOption[];
}

/**
 * Parses the inventory's SSH arguments. Options that are irrelevant or that fleet-role sets itself are ignored. An
 * option that would run a command on the runner is a problem.
 */
function readArguments(reader: VariableReader): SshArguments {
  const parsed: SshArguments = { port: null, user: null, options: [] };
  for (const name of ['ansible_ssh_common_args', 'ansible_ssh_extra_args']) {
    const text = reader.text(name);
    if (text === undefined) continue;
    try {
      for (const [keyword, value] of parseOptions(split(text))) applyOption(parsed, keyword, value, reader, name);
      // If the variable is confidential, so is the user name of a jump host.
      for (const { value } of parsed.options)
        for (const user of value.match(/[^,/@]+(?=@)/g) ?? []) reader.part(name, user);
    } catch {
      refuse(reader, name, 'has an unclosed quote. Add the closing quote');
    }
  }
  return parsed;
}

function refuse(reader: VariableReader, name: string, reason: string): void {
  reader.problem('bad-value', name, `${name} of ${reader.host} ${reason}.`);
}

const FLAGS: Readonly<Record<string, string>> = { J: 'ProxyJump', p: 'Port', l: 'User' };

/** Options as keyword and value, from `-o Keyword=value`, `-J`, `-p`, `-l`, `-C`, `-4` and `-6`. */
function parseOptions(words: readonly string[]): readonly (readonly [string, string])[] {
  const pairs: [string, string][] = [];
  for (let at = 0; at < words.length; at++) {
    const [, flag = '', attached = ''] = /^-([A-Za-z0-9])(.*)$/s.exec(words[at] ?? '') ?? [];
    if (flag === 'C') pairs.push(['Compression', 'yes']);
    else if (flag === '4' || flag === '6') pairs.push(['AddressFamily', flag === '4' ? 'inet' : 'inet6']);
    else if (flag === 'o' || FLAGS[flag] !== undefined) {
      const value = attached === '' ? (words[++at] ?? '') : attached;
      const [, keyword = value, setting = ''] = /^\s*(\w+)(?:\s*=\s*|\s+)(.*)$/s.exec(value) ?? [];
      pairs.push(flag === 'o' ? [keyword, setting.trim()] : [FLAGS[flag] as string, value]);
    }
  }
  return pairs;
}

/** Adds one option from `variable` to `parsed`, or records a problem. */
function applyOption(
  parsed: SshArguments,
  keyword: string,
  value: string,
  reader: VariableReader,
  variable: string,
): void {
  if (value.toLowerCase() === 'none') return;
  const jump = /^ProxyCommand$/i.test(keyword) ? proxyCommandAsJump(value) : null;
  const passedThrough = Object.entries(OPTIONS).find(([name]) => name.toLowerCase() === keyword.toLowerCase());
  if (jump !== null) {
    parsed.options.push({ keyword: 'ProxyJump', value: jump });
  } else if (REFUSED.test(keyword)) {
    const reason = `contains ${keyword}, which is not allowed because it could run a local command. Remove it, or use ProxyJump to connect through another host`;
    refuse(reader, variable, reason);
  } else if (/^Port$/i.test(keyword) && /^\d{1,5}$/.test(value)) {
    parsed.port = Number(value);
  } else if (/^User$/i.test(keyword) && isUserName(value)) {
    parsed.user = reader.part(variable, value);
  } else if (passedThrough !== undefined) {
    const [name, isValid] = passedThrough;
    if (isValid(value)) {
      parsed.options.push({ keyword: name as SshOption['keyword'], value });
    } else {
      const reason = `sets ${keyword} to the invalid value ${reader.quote(variable, value)}. Correct or remove the option`;
      refuse(reader, variable, reason);
    }
  }
}

/** Converts `ssh [-q] [-p PORT] [-l USER] -W %h:%p HOST`, in any order, to a ProxyJump hop; otherwise null. */
function proxyCommandAsJump(command: string): string | null {
  const words = split(command.replace(/^(["'])(.*)\1$/s, '$2'));
  if (words.shift() !== 'ssh') return null;
  const hop: { host?: string; port?: string; user?: string; forwards?: true } = {};
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === '-q') continue;
    if (word === '-W' && words.shift() === '%h:%p') hop.forwards = true;
    else if (word === '-p') hop.port = words.shift() ?? '';
    else if (word === '-l') hop.user = words.shift() ?? '';
    else if (!word.startsWith('-') && hop.host === undefined) hop.host = word;
    else return null;
  }
  if (hop.forwards === undefined || hop.host === undefined) return null;
  const user = hop.user === undefined ? '' : `${hop.user}@`;
  const port = hop.port === undefined ? '' : `:${hop.port}`;
  const jump = user + hop.host + port;
  return isJumpHost(jump) ? jump : null;
}
