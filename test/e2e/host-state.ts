import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { expect } from 'vitest';
import { until } from '../helpers/command.js';
import { type Fleet, isNative, type Roles, type ToolName } from '../test-fleet/fleet.js';
import type { Machine } from '../test-fleet/machine.js';
import { CONTAINERS, DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { volumePath } from '../test-fleet/tools/collection-project.js';
import type { Role } from '../test-fleet/tools/tool.js';

// Reads the state of a host without any of fleet-role's code.

export const OVERRIDE = `${DIRECTORY}/docker-compose.fleet-role.yml`;
export { CONTAINERS };
/** The role directory of the collection's release 2, and of `examples/node`. */
export const HOST_ROLE_DIRECTORY = `${DIRECTORY}/fleet-role.d`;
const ROLE_VOLUME = volumePath('fleet-role');

/** Where root finds the role directory of a Compose host, even while Docker is stopped. It follows the host's layout. */
export async function roleDirectory(machine: Machine): Promise<string> {
  const base = await machine.read(`${DIRECTORY}/docker-compose.yml`);
  return base?.includes('node-files') ? ROLE_VOLUME : HOST_ROLE_DIRECTORY;
}

/** The trimmed contents of a file in that directory, or null. */
export async function readRoleFile(machine: Machine, name: string): Promise<string | null> {
  return (await machine.read(`${await roleDirectory(machine)}/${name}`))?.trim() ?? null;
}

/** The names of the Compose services that have a running container, sorted. */
export async function runningServices(machine: Machine): Promise<readonly string[]> {
  // A temporary container inherits the service's label from its image, but lacks this one.
  const names = await machine.run(
    `docker ps --filter label=com.docker.compose.config-hash --format '{{.Label "com.docker.compose.service"}}'`,
  );
  return names.split('\n').filter(Boolean).sort();
}

/** The arguments with which k3s last started in this role's container. Only the stand-in logs them. */
export async function lastArguments(machine: Machine, role: Role): Promise<string> {
  return machine.run(`docker logs ${CONTAINERS[role]} 2>&1 | grep 'starts: ${role}' | tail -n 1`);
}

/** Waits until the entrypoint of this role's container idles for this reason, and asserts that no k3s runs there. */
export async function expectToIdle(machine: Machine, role: Role, reason: string): Promise<void> {
  const container = CONTAINERS[role];
  const log = () => machine.run(`sleep 1; docker logs --tail 1 ${container} 2>&1`);
  await until(`${container} idles on ${machine.name}`, async () => (await log()).includes('blocked:'), 180_000);
  expect(await log()).toContain(`blocked: ${reason}`);
  expect(await machine.run(`docker top ${container}`)).not.toContain(`k3s ${role}`);
}

interface ComposeService {
  readonly environment: Readonly<Record<string, string>>;
  readonly volumes: readonly { readonly source: string; readonly target: string; readonly read_only?: boolean }[];
}

/** The node services as Compose would create them now. */
export async function composeServices(machine: Machine, flags = ''): Promise<Record<Role, ComposeService>> {
  const config = await machine.run(`cd ${DIRECTORY} && docker compose ${flags} --profile '*' config --format json`);
  const { services } = JSON.parse(config);
  return { server: services.k3s, agent: services['k3s-agent'] };
}

export async function composeEnv(machine: Machine): Promise<NodeJS.Dict<string>> {
  return parseEnv(await machine.run(`cat ${DIRECTORY}/.env`));
}

/** Runs a script in the file system that k3s sees: the host's, or that of the role's container. */
export function runInNode(machine: Machine, tool: ToolName, role: Role, script: string): Promise<string> {
  return machine.run(isNative(tool) ? 'sh' : `docker exec -i ${CONTAINERS[role]} sh`, script);
}

/** One value per host, which changes when a running container or k3s unit is stopped, restarted or recreated. */
export function instances(fleet: Fleet, tool: ToolName): Promise<readonly string[]> {
  const script = isNative(tool)
    ? "systemctl show --state=active --property=InvocationID --value 'k3s*.service'"
    : "docker inspect --format '{{.Name}} {{.Id}} {{.State.StartedAt}}' $(docker ps --quiet)";
  return Promise.all([...fleet.machines.values()].map((machine) => machine.run(`${script} | sort | grep .`)));
}

/** The sorted names of the hosts whose `instances` are no longer those of `before`. */
export async function restartedSince(
  fleet: Fleet,
  tool: ToolName,
  before: readonly string[],
): Promise<readonly string[]> {
  const now = await instances(fleet, tool);
  return [...fleet.machines.keys()].filter((_, index) => now[index] !== before[index]).sort();
}

/** Per host, the files in the directories that fleet-role writes to, with their modification times. */
export function fileTimes(fleet: Fleet): Promise<readonly string[]> {
  const roots = `${DIRECTORY} ${ROLE_VOLUME} /etc/github-runner /etc/rancher /etc/systemd/system /var/lib/rancher/k3s/fleet-role`;
  const script = `find ${roots} ! -type d -printf '%p %T@\\n' 2>/dev/null | sort | grep .`;
  return Promise.all([...fleet.machines.values()].map((machine) => machine.run(script)));
}

/**
 * The files, as `HOST:PATH`, that have changed since `time` and show the token to a user other than their owner. systemd
 * shows a unit to every user whatever its mode. The journal is left out, because provisioning tools log the token.
 */
export async function readableTokens(fleet: Fleet, time: number): Promise<readonly string[]> {
  const closed = "-type d ! -perm -001 '(' ! -perm -010 -o -group root ')' -o -path '*/log/journal'";
  const script = `find / /run /tmp /home /var/lib/rancher -xdev -ignore_readdir_race '(' ${closed} ')' -prune -o \
    -type f '(' -perm /044 -o -name '*.service' ')' -newerct @${time / 1000} -print0 |
    xargs -0 grep -lsF '${fleet.cluster.token}' /dev/null | sort -u`;
  const found = [...fleet.machines.values()].map(async (machine) =>
    (await machine.run(script)).split('\n').flatMap((path) => (path === '' ? [] : `${machine.name}:${path}`)),
  );
  return (await Promise.all(found)).flat();
}

/** The contents of the host's role file, or null. */
export async function roleFile(machine: Machine, tool: ToolName): Promise<string | null> {
  if (!isNative(tool)) return readRoleFile(machine, 'role');
  const path = tool === 'collection-native' ? '/var/lib/rancher/k3s/fleet-role' : '/etc/github-runner/role';
  return (await machine.read(path))?.trim() ?? null;
}

/** The join URLs that the host's k3s is configured with for this role. */
export async function joinUrls(machine: Machine, tool: ToolName, role: Role): Promise<readonly string[]> {
  if (isNative(tool)) {
    const own = '/etc/systemd/system/k3s* /etc/rancher/k3s/config.yaml* /etc/github-runner/join.env';
    const paths = tool === 'collection-native' ? `/etc/rancher/k3s/${role}.yaml*` : own;
    const urls = await machine.run(`grep -rhosE 'https://[a-z0-9.-]+:6443' ${paths} | sort -u`);
    return urls.split('\n').filter(Boolean);
  }
  const { environment } = (await composeServices(machine))[role];
  const readsFile = role === 'server' || tool === 'example';
  const fromFile = readsFile ? await readRoleFile(machine, 'join-url') : '';
  const url = fromFile || environment[role === 'server' ? 'K3S_JOIN_SERVER_URL' : 'K3S_URL'];
  return url ? [url] : [];
}

/** fleet-role keeps the token out of a unit that it derives, and the tool's next run puts it back. */
export function withoutUnitTokens(files: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
  const without = (text: unknown): unknown =>
    typeof text === 'string' ? text.replace(/ \\\n +--token \S+|^EnvironmentFile=.*\.secrets\n/gm, '') : text;
  return Object.fromEntries(Object.entries(files).map(([path, text]) => [path, without(text)]));
}

/** Asserts that the provisioning tool's next run would change no file and no enabled unit, these `.env` variables aside. */
export async function expectAsProvisioned(
  fleet: Fleet,
  name: string,
  roles: Roles = {},
  ignored: readonly string[] = [],
): Promise<void> {
  const comparable = (all: Readonly<Record<string, unknown>>): object => {
    const files = withoutUnitTokens(all);
    const path = `${DIRECTORY}/.env`;
    if (!(path in files)) return files;
    // Compose ignores the order of the variables.
    const lines = String(files[path]).split('\n').sort();
    return { ...files, [path]: lines.filter((line) => !ignored.some((each) => line.startsWith(`${each}=`))) };
  };
  const { found, wanted } = await fleet.files(name, roles);
  expect.soft(comparable(found), name).toEqual(comparable(wanted));
  const script = "systemctl list-unit-files --no-legend --state enabled 'k3s*' | cut -d' ' -f1";
  const units = (await fleet.machine(name).run(script)).split('\n').filter(Boolean);
  expect.soft(units.sort(), name).toEqual(fleet.leaves(name, roles).enabled.toSorted());
}

/** The entries of COMPOSE_FILE that name the override. */
export async function overrideEntries(machine: Machine): Promise<readonly string[]> {
  const files = (await composeEnv(machine)).COMPOSE_FILE?.split(':') ?? [];
  return files.filter((path) => resolve(DIRECTORY, path) === OVERRIDE);
}

/** Asserts that the override, and not the base file, mounts the role directory read-only in both services. */
export async function expectOverride(machine: Machine): Promise<void> {
  const mounts = async (flags?: string): Promise<unknown> =>
    Object.values(await composeServices(machine, flags)).map(({ volumes }) =>
      volumes.filter(({ target }) => target === '/etc/github-runner'),
    );
  const source = (await roleDirectory(machine)) === ROLE_VOLUME ? 'fleet-role' : HOST_ROLE_DIRECTORY;
  const mount = { source, read_only: true };
  expect(await overrideEntries(machine), machine.name).toHaveLength(1);
  expect(await mounts(), machine.name).toMatchObject([[mount], [mount]]);
  expect(await mounts('--file docker-compose.yml'), machine.name).toEqual([[], []]);
}

/** Waits until a killed run's kubectl readers, and the timers of its scripts, have ended on every host. */
export async function untilScriptsEnd(fleet: Fleet): Promise<void> {
  for (const machine of fleet.machines.values()) {
    const hasEnded = async () => (await machine.try(`pgrep -f '[r]ead -r mark|[s]leep 600$|[s]h -s /'`)).code === 1;
    await until(`the scripts on ${machine.name} have ended`, hasEnded, 60_000);
  }
}
