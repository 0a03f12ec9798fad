import { messageOf } from '../../errors.js';
import type { Host, Role } from '../../fleet/fleet.js';
import type { Unreachable } from '../../plan/observation.js';
import { firstLine } from '../output.js';
import type { Connection } from '../ssh/connection.js';
import { DEFAULT_CONFIG, type K3sService, valueOfFlag } from './derive-config.js';
import { parseConfig, parseEnvironment, parseUnit, type SettingsFile, type TextFile } from './settings.js';

export const ROLE_DIRECTORY = '/etc/github-runner';
const CONFIG_DIRECTORY = '/etc/rancher/k3s';
/** What a server without a datastore joins with, and the join URL of a server whose tool keeps none. */
export const JOIN_FILE = `${ROLE_DIRECTORY}/join.env`;

/** Something on the host that stops a look or a step, in a sentence. */
export class HostError extends Error {
  /** Set where the host could not be asked at all. */
  readonly unreachable: Unreachable | null;

  constructor(message: string, unreachable: Unreachable | null = null) {
    super(message);
    this.unreachable = unreachable;
  }
}

/** A unit that starts k3s, running or not. */
export interface Unit extends K3sService {
  /** What `systemctl show` says of it, by property. */
  readonly properties: ReadonlyMap<string, string>;
  /** The role in which its k3s runs at this moment, whatever its file says by now. */
  readonly runs: Role | null;
}

/** A host with what its files and systemd say of it. */
export interface Machine {
  readonly host: Host;
  readonly connection: Connection;
  readonly user: string;
  readonly hostname: string;
  /** systemd's version; null where none answers. */
  readonly systemd: number | null;
  /** Units can be written: they cannot where the system is built as a whole, as on NixOS. */
  readonly isWritable: boolean;
  readonly units: readonly Unit[];
  /** Where the role is read: by guards of the host's own tool, where it has some, else by ours. */
  readonly roleFile: string;
  readonly hasOwnGuards: boolean;
  readonly dataDir: string;
  /** By path, all that was read. Of what lies in the data directory only that it is there. */
  readonly files: ReadonlyMap<string, TextFile>;
}

/** Runs a script on the host, its input line by line, and gives what it printed. Throws a HostFault. */
export async function run(
  connection: Connection,
  script: string,
  input: readonly string[] = [],
  seconds = 30,
): Promise<string> {
  const result = await connection.run(script, input.map((line) => `${line}\n`).join(''), seconds);
  if (result.kind === 'done') return result.stdout;
  if (result.kind === 'unreachable') throw new HostError(result.message, result);
  if (result.kind === 'exited')
    throw new HostError(`The host refused: ${firstLine(result.stderr) || `exit status ${result.code}`}.`);
  throw new HostError(
    `The host did not finish within ${result.seconds} seconds. Look at what keeps it busy, then run this again.`,
  );
}

/** `say NAME` prints its input as one line: mode, base64, name. `texts` does so with the files whose paths it reads. */
const SAY = `say() { printf '%s =%s %s\\n' "$(stat -c %a "$1" 2>/dev/null || echo 0)" "$(base64 | tr -d '\\n')" "$1"; }
texts() { while IFS= read -r path; do [ ! -f "$path" ] || say "$path" <"$path"; done; }
`;

type Texts = Map<string, TextFile & { readonly text: string }>;

async function ask(connection: Connection, script: string, input?: readonly string[]): Promise<Texts> {
  const files: Texts = new Map();
  for (const [, mode = '', data = '', path = ''] of (await run(connection, SAY + script, input)).matchAll(LINE)) {
    files.set(path, { path, mode, text: Buffer.from(data, 'base64').toString('utf8') });
  }
  return files;
}

const LINE = /^(\d+) =(\S*) (.+)$/gm;

/** The text files of these paths that are there. */
export async function readFiles(connection: Connection, paths: readonly string[]): Promise<Texts> {
  return paths.length === 0 ? new Map() : ask(connection, 'texts', paths);
}

const PROPERTIES = 'ActiveState|Result|NRestarts|InvocationID|ExecCondition|FragmentPath|DropInPaths|EnvironmentFiles';

/**
 * fleet-role's files and what k3s reads (not what it writes for administrators, nor passwords of registries), then every
 * unit whose file starts k3s, with its own files. A transient unit has a file as well.
 */
const EVERYTHING = `id -un | say user
cat /proc/sys/kernel/hostname | say hostname
systemctl show --property=Version --value | say systemd
[ ! -w /etc/systemd/system ] || say writable </dev/null
ls -d ${ROLE_DIRECTORY}/* /etc/systemd/system/*.service.d/fleet-role.conf | texts
ls -d ${CONFIG_DIRECTORY}/*.yaml ${CONFIG_DIRECTORY}/*.yaml.d/*.y*ml | grep -vE '/(k3s[^/]*|registries)\\.yaml$' | texts
for directory in /etc/systemd /run/systemd /usr/local/lib/systemd /usr/lib/systemd /lib/systemd; do
  grep -ls '^ExecStart=.*k3s' "$directory"/system/*.service "$directory"/transient/*.service
done | sed 's,.*/,,' | sort -u | while IFS= read -r unit; do
  systemctl show "$unit" | grep -E '^(${PROPERTIES})=' | say "unit $unit"
  tr '\\0' ' ' <"/proc/$(systemctl show -p MainPID --value "$unit")/cmdline" | say "runs $unit"
  systemctl show -p FragmentPath -p DropInPaths -p EnvironmentFiles "$unit" |
    sed 's/^[^=]*=//; s/ (ignore.*//' | tr ' ' '\\n' | texts
done`;

/** The condition by which the units of the collection exadev.github_runner read the role of their host. */
const OWN_GUARD = /^ExecCondition=\S*fleet-role-is\S* \w+ (\/\S+)/m;

/** Looks at a host in two short commands. Throws a HostFault. */
export async function inspectMachine(connection: Connection, host: Host): Promise<Machine> {
  const files = await ask(connection, `{ ${EVERYTHING}\n} 2>/dev/null`);
  const said = (name: string): string => files.get(name)?.text.trim() ?? '';
  const units = [...files.keys()].flatMap((key): Unit | [] => {
    const unit = /^unit (.*)$/.exec(key)?.[1];
    if (unit === undefined) return [];
    const lines = [...said(key).matchAll(/^(\w+)=(.*)$/gm)].map(([, name = '', value = '']) => [name, value] as const);
    const all = (wanted: string) => lines.flatMap(([name, value]) => (name === wanted ? value.split(' ') : []));
    const environment = all('EnvironmentFiles').filter((path) => path.startsWith('/'));
    const service = serviceIn(files, unit, [...all('FragmentPath'), ...all('DropInPaths')], environment);
    if (service === null) return [];
    // With `log` set, the main process is a supervisor titled "k3s init", and the node is its child.
    const title = / (server|agent|init) /.exec(`${said(`runs ${unit}`)} `)?.[1] ?? null;
    return { ...service, properties: new Map(lines), runs: title === 'init' ? service.role : (title as Role | null) };
  });
  const ownRoleFile = units.flatMap(({ path }) => OWN_GUARD.exec(said(path))?.[1] ?? [])[0];
  const dataDir = (units.flatMap((unit) => valueOfFlag(unit, 'data-dir') ?? [])[0] ?? host.dataDir).replace(/\/+$/, '');
  const marks = ['db/etcd/member/wal', 'db/state.db', 'db/etcd/tombstone', 'token'].map(
    (name) => `${dataDir}/server/${name}`,
  );
  const script = `read -r role && echo "$role" | texts
while IFS= read -r path; do [ ! -e "$path" ] || say "$path" </dev/null; done`;
  for (const [path, file] of await ask(connection, script, [ownRoleFile ?? '-', ...marks])) files.set(path, file);
  return {
    host,
    connection,
    files,
    units,
    dataDir,
    user: said('user'),
    hostname: said('hostname'),
    systemd: Number.parseInt(said('systemd'), 10) || null,
    isWritable: files.has('writable'),
    roleFile: ownRoleFile ?? `${ROLE_DIRECTORY}/role`,
    hasOwnGuards: ownRoleFile !== undefined,
  };
}

/**
 * The service that a unit starts, out of the texts of `files`; null where it starts no node. `paths` are the unit file and
 * its drop-ins, of which a later one wins, `environment` its environment files. Throws a HostFault for broken YAML.
 */
export function serviceIn(
  files: ReadonlyMap<string, TextFile>,
  unit: string,
  paths: readonly string[],
  environment: readonly string[],
): K3sService | null {
  const texts = paths.flatMap((path) => files.get(path) ?? []);
  const found = texts.flatMap(({ path, mode, text }) => parseUnit(path, mode, text ?? '') ?? []).at(-1);
  const [first] = texts;
  if (found === undefined || first === undefined) return null;
  const { role, command } = found;
  const config = command.settings.findLast(({ flag }) => flag === 'config')?.values[0] ?? DEFAULT_CONFIG;
  if (!config.startsWith(`${CONFIG_DIRECTORY}/`))
    throw new HostError(`${unit} reads ${config}, and fleet-role only what is in ${CONFIG_DIRECTORY}.`);
  const more = [...files.keys()].filter((path) => path.startsWith(`${config}.d/`)).sort();
  const parse = (parser: typeof parseConfig, path: string): SettingsFile => {
    try {
      return parser(path, files.get(path)?.mode ?? null, files.get(path)?.text ?? '');
    } catch (error) {
      throw new HostError(`${messageOf(error)}. Correct it, as k3s does not start with it either.`);
    }
  };
  return {
    role,
    unit,
    path: first.path,
    // Its own drop-ins alone: systemd has some for every service.
    others: texts.filter(
      ({ path }) => path.startsWith(first.path) && path !== command.path && !path.endsWith('/fleet-role.conf'),
    ),
    files: [
      ...environment.filter((path) => path !== JOIN_FILE).map((path) => parse(parseEnvironment, path)),
      ...[config, ...more].map((path) => parse(parseConfig, path)),
      command,
    ],
  };
}

/**
 * Writes files, each whole or not at all, with the mode and owner that it had. Their texts travel over standard input, so
 * that no secret stands on a command line.
 */
async function writeFiles(connection: Connection, files: readonly TextFile[]): Promise<void> {
  const script = `set -e
while read -r mode text path; do
  if [ "$text" = - ]; then
    rm -f "$path"
    case $path in *.service.d/* | ${ROLE_DIRECTORY}/*) rmdir "\${path%/*}" 2>/dev/null || true ;; esac
    continue
  fi
  path=$(readlink -m "$path")
  [ "$path" != /dev/null ] || { echo 'a unit of k3s is masked: run systemctl unmask for it' >&2; exit 1; }
  mkdir -p "\${path%/*}"
  new=$path.fleet-role
  (umask 077; if [ -f "$path" ]; then cp -p "$path" "$new"; else : >"$new"; chmod "$mode" "$new"; fi)
  printf %s "\${text#=}" | base64 -d >"$new"
  sync "$new"
  mv -f "$new" "$path"
  sync "\${path%/*}"
done`;
  const lines = files.map(({ path, mode, text }) => {
    return `${mode} ${text === null ? '-' : `=${Buffer.from(text).toString('base64')}`} ${path}`;
  });
  await run(connection, script, lines);
}

/** Makes files as they should be, and lets systemd read its units again where one of them changed. */
export async function ensureFiles({ connection, files }: Machine, wanted: readonly TextFile[]): Promise<void> {
  const changed = wanted.filter(({ path, text }) => (files.get(path)?.text ?? null) !== text);
  if (changed.length > 0) await writeFiles(connection, changed);
  if (changed.some(({ path }) => path.includes('/systemd/'))) await run(connection, 'systemctl daemon-reload');
}

export async function systemctl(
  { connection }: Machine,
  command: string,
  unit: string,
  seconds?: number,
): Promise<string> {
  return run(connection, `read -r unit && systemctl ${command} "$unit"`, [unit], seconds);
}
