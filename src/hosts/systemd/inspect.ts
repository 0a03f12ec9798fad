import { messageOf } from '../../errors.js';
import type { Host, Role } from '../../fleet/fleet.js';
import type { Connection } from '../ssh/connection.js';
import { HostError } from './commands.js';
import { DEFAULT_CONFIG, type K3sService, valueOfFlag } from './derive-config.js';
import { ask } from './files.js';
import type { Machine, Unit } from './machine.js';
import { CONFIG_DIRECTORY, JOIN_FILE, ROLE_DIRECTORY } from './machine.js';
import { parseConfig, parseEnvironment, parseUnit, type SettingsFile, type TextFile } from './settings.js';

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
