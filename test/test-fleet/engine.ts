import { readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { command } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { OUR_ENTRYPOINT, standInImage } from '../helpers/stand-in.js';
import type { Machine } from './machine.js';
import { file, type Left, SYSTEMD } from './tools/tool.js';

/** The capabilities of a privileged container, except CAP_SYS_RESOURCE, which some environments lack. */
const CAPABILITIES =
  'AUDIT_CONTROL AUDIT_READ BLOCK_SUSPEND DAC_READ_SEARCH IPC_LOCK IPC_OWNER LEASE LINUX_IMMUTABLE MAC_ADMIN ' +
  'MAC_OVERRIDE NET_ADMIN NET_BROADCAST SYSLOG SYS_ADMIN SYS_BOOT SYS_MODULE SYS_NICE SYS_PACCT SYS_PTRACE SYS_RAWIO ' +
  'SYS_TIME SYS_TTY_CONFIG WAKE_ALARM';

/** The local engine's binaries are mounted into the machines. */
const PROGRAMS = ['dockerd', 'containerd', 'containerd-shim-runc-v2', 'runc', 'docker-proxy', 'docker'];
const PLUGINS = '/usr/local/lib/docker/cli-plugins';

/** A scenario starts Docker's programs thousands of times. These Go settings trade memory for CPU time. */
const GO_SETTINGS = ['GOGC=400', 'GOMAXPROCS=1'];

let composePlugin: Promise<string> | undefined;

/** Additional `docker create` options for a machine that runs Docker. */
export async function mayRunDocker(): Promise<readonly string[]> {
  const programs = (await command('which', PROGRAMS)).trim().split('\n');
  const format = '{{range .ClientInfo.Plugins}}{{if eq .Name "compose"}}{{.Path}}{{end}}{{end}}';
  composePlugin ??= docker(['info', '--format', format]);
  return [
    ...CAPABILITIES.split(' ').flatMap((name) => ['--cap-add', name]),
    ...GO_SETTINGS.map((setting) => `--env=${setting}`),
    '--security-opt',
    'seccomp=unconfined',
    '--device-cgroup-rule',
    'a *:* rwm',
    '--volume',
    '/var/lib/docker',
    `--volume=${(await composePlugin).trim()}:${PLUGINS}/docker-compose:ro`,
    ...programs.flatMap((path) => ['--volume', `${path}:${path}:ro`]),
  ];
}

/** A runc wrapper that limits containers to the machine's capabilities, and mounts the stand-in and its libraries. */
const RUNTIME = `#!/bin/sh
for word; do
  case $before in
    --bundle) bundle=$word/config.json ;;
    --process) process=$word ;;
  esac
  before=$word
done
if [ -n "$bundle" ]; then
  mount() { printf '{"destination":"%s","type":"bind","source":"%s","options":["rbind","ro"]},' "$2" "$1"; }
  mounts=$(mount /opt/stand-in /opt/stand-in; mount /usr/lib /lib; mount /usr/lib64 /lib64)
  sed -i "s|\\"mounts\\":\\[|&$mounts|" "$bundle"
fi
[ -z "$bundle$process" ] || sed -i 's/"CAP_SYS_RESOURCE",//g' $bundle $process
exec runc "$@"
`;

/**
 * On a kernel with IPv6, Docker sets a sysctl for each container's interface, but a machine has /proc/sys read-only.
 * The directory `net` holds only the settings of the reader's own network namespace.
 */
const MOUNT_NETWORK_SYSCTLS =
  'mountpoint -q /proc/sys/net || mount --bind /proc/sys/net /proc/sys/net; mount -o remount,bind,rw /proc/sys/net';

const service = (flags: string): string => `[Service]
Type=notify
EnvironmentFile=/etc/environment
ExecStartPre=/usr/sbin/groupadd -f docker
ExecStartPre=/usr/sbin/usermod -aG docker fleet
ExecStartPre=/bin/sh -c '${MOUNT_NETWORK_SYSCTLS}'
ExecStart=/usr/bin/env dockerd --iptables=false --ip-masq=false ${flags}
Delegate=yes
KillMode=process
Restart=always

[Install]
WantedBy=multi-user.target
`;

/** The Docker service of a machine. */
export function dockerService(runsRealK3s: boolean): Left {
  const flags = runsRealK3s ? '' : '--add-runtime test=/usr/local/lib/runtime --default-runtime test';
  return {
    files: {
      [`${SYSTEMD}/docker.service`]: file(service(flags)),
      '/usr/local/lib/runtime': file(RUNTIME, 0o755),
      // SSH sessions get these variables too.
      '/etc/environment': file(`${GO_SETTINGS.join('\n')}\n`),
    },
    enabled: ['docker.service'],
  };
}

const pathOf = (relative: string): string => fileURLToPath(new URL(relative, import.meta.url));
const TAILSCALE = { '/bin/tailscale': pathOf('k3s/tailscale'), '/bin/tailscaled': pathOf('k3s/tailscale') };
const K3S = { '/bin/k3s': pathOf('k3s/k3s'), '/bin/kubectl': pathOf('k3s/k3s') };

/** The stand-in for the rancher/k3s image, which has no Tailscale either. */
export function standInBaseImage(): Promise<string> {
  return standInImage(K3S);
}

/** Loads the node image into a machine's engine under all of `names`. `base` is a k3s image, or null for the stand-in. */
export async function loadNodeImage(machine: Machine, names: readonly string[], base: string | null): Promise<void> {
  const image = base ?? (await standInImage({ ...K3S, ...TAILSCALE }));
  const script = 'docker save "$0" | docker exec -i "$1" docker load';
  await command('sh', ['-c', script, image, machine.container], { timeout: 300_000 });
  const node = base === null ? image : await addNodeFiles(machine, base);
  await machine.run(names.map((name) => `docker tag ${node} ${name}`).join(' && '));
}

/** Adds Tailscale and the entrypoint to a k3s image, as examples/node/Dockerfile does. Returns the new image's ID. */
async function addNodeFiles(machine: Machine, base: string): Promise<string> {
  const sources = { ...TAILSCALE, [OUR_ENTRYPOINT]: pathOf('../../src/node/node-entrypoint.sh') };
  for (const [path, source] of Object.entries(sources)) {
    await machine.put({ [`/root/image${path}`]: file(await readFile(source, 'utf8'), 0o755) });
  }
  const id = await machine.run(`id=$(docker create ${base}) && docker cp /root/image/. "$id:/" &&
    docker commit "$id" && docker rm -v "$id" >/dev/null`);
  return id.trim();
}
