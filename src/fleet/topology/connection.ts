import { split } from 'shlex';
import type { HostConnection, SshOption } from '../fleet.js';
import { isImpossible } from '../join-url.js';
import type { VariableReader } from '../variables.js';

// Names and values of the inventory are hostile: what ssh, a shell or ssh's own %-tokens could take for something else
// has no place in them. A `%` is the zone of an IPv6 address.
const HOST = /^[A-Za-z0-9_:][A-Za-z0-9._:%-]*$/;
const USER = /^[A-Za-z0-9._][A-Za-z0-9._@+-]*\$?$/;
const SECONDS = /^[1-9][0-9]{0,3}$/;

/** ssh options of an inventory that are handed on, with the values that they may have. */
const OPTIONS: { readonly [K in SshOption['keyword']]: (value: string) => boolean } = {
  ProxyJump: (value) => value.split(',').every(isJumpHost),
  ConnectTimeout: (value) => SECONDS.test(value),
  ServerAliveInterval: (value) => SECONDS.test(value),
  ServerAliveCountMax: (value) => SECONDS.test(value),
  Compression: (value) => /^(?:yes|no)$/.test(value),
  AddressFamily: (value) => /^(?:any|inet|inet6)$/.test(value),
  IPQoS: (value) => /^[A-Za-z0-9]{1,12}(?: [A-Za-z0-9]{1,12})?$/.test(value),
};

/** Options that run something on the runner, or let another host be taken for this one: never passed over in silence. */
const REFUSED = /^(?:ProxyCommand|LocalCommand|PermitLocalCommand|KnownHostsCommand|PKCS11Provider|Include|Match)$/i;

/** Whether this is one hop of a ProxyJump list: `[user@]host[:port]`, an IPv6 address with a port in brackets. */
function isJumpHost(text: string): boolean {
  const form = /^(?:ssh:\/\/)?(?:([^@]+)@)?(\[[^\]]+\]|[^:[\]]+|[^[\]]*:[^[\]]*:[^[\]]*)(?::[0-9]{1,5})?\/?$/;
  const [, user, host = ''] = form.exec(text.trim()) ?? [];
  return HOST.test(withoutBrackets(host)) && (user === undefined || USER.test(user));
}

/** Whether ssh can be given this as a user's name. */
export function isUserName(text: string): boolean {
  return USER.test(text);
}

/**
 * How a host is reached, by Ansible's connection variables. What cannot be used is a problem of `reader`, which only a
 * run that contacts the host has to mind.
 */
export function readConnection(reader: VariableReader): HostConnection {
  const name = (...names: readonly string[]): string => reader.nameOf(...names);
  const address = reader.matching(
    name('ansible_ssh_host', 'ansible_host'),
    (text) => HOST.test(withoutBrackets(text)) && !isImpossible(withoutBrackets(text)),
    'a name or an IP address',
  );
  const user = reader.matching(name('ansible_ssh_user', 'ansible_user'), isUserName, 'a plain user name');
  const given = readArguments(reader);
  const portVariable = name('ansible_ssh_port', 'ansible_port');
  const port = reader.integer(portVariable, given.port ?? 22, 1, 65_535);
  return {
    type: reader.text('ansible_connection') === 'local' ? 'local' : 'ssh',
    host: withoutBrackets(address ?? reader.host),
    port,
    user: user ?? given.user,
    become: reader.boolean('ansible_become', false),
    // One that cannot be had matters to nobody who gives a key as an input.
    keyFile: reader.textIfKnown(name('ansible_ssh_private_key_file', 'ansible_private_key_file')),
    options: given.options,
  };
}

/** Hosts with one of these are on one machine; a private address is another machine behind another jump host. */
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
 * What the inventory's ssh arguments say of the way to the host. Options that fleet-role sets itself, and those that
 * change nothing here, are passed over; one that would run a command on the runner is a problem.
 */
function readArguments(reader: VariableReader): SshArguments {
  const given: SshArguments = { port: null, user: null, options: [] };
  for (const name of ['ansible_ssh_common_args', 'ansible_ssh_extra_args']) {
    const text = reader.text(name);
    if (text === undefined) continue;
    try {
      for (const [keyword, value] of pairsOf(split(text)))
        take(given, keyword, value, (why) => refuse(reader, name, why));
    } catch {
      refuse(reader, name, 'has a quote that is not closed');
    }
  }
  return given;
}

function refuse(reader: VariableReader, name: string, why: string): void {
  reader.problem('bad-value', name, `${name} of ${reader.host} ${why}.`);
}

const FLAGS: Readonly<Record<string, string>> = { J: 'ProxyJump', p: 'Port', l: 'User' };

/** Options as keyword and value, from `-o Keyword=value`, `-J`, `-p`, `-l`, `-C`, `-4` and `-6`. */
function pairsOf(words: readonly string[]): readonly (readonly [string, string])[] {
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

function take(given: SshArguments, keyword: string, value: string, refused: (why: string) => void): void {
  if (value.toLowerCase() === 'none') return;
  const jump = /^ProxyCommand$/i.test(keyword) ? proxyCommandAsJump(value) : null;
  const known = Object.entries(OPTIONS).find(([name]) => name.toLowerCase() === keyword.toLowerCase());
  if (jump !== null) given.options.push({ keyword: 'ProxyJump', value: jump });
  else if (REFUSED.test(keyword)) {
    refused(
      `has ${keyword}, which would run a command on the machine that runs this; use ProxyJump for a way through another host`,
    );
  } else if (/^Port$/i.test(keyword) && /^\d{1,5}$/.test(value)) given.port = Number(value);
  else if (/^User$/i.test(keyword) && isUserName(value)) given.user = value;
  else if (known !== undefined) {
    const [name, accepts] = known;
    if (accepts(value)) given.options.push({ keyword: name as SshOption['keyword'], value });
    else refused(`has ${keyword} with the value ${JSON.stringify(value)}, which ssh does not take`);
  }
}

/** The hop of the plain form `ssh [-q] [-p PORT] [-l USER] -W %h:%p HOST`, in any order; null for any other command. */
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
  const jump = `${hop.user === undefined ? '' : `${hop.user}@`}${hop.host}${hop.port === undefined ? '' : `:${hop.port}`}`;
  return isJumpHost(jump) ? jump : null;
}
