import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { tryCommand } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';

/** Installed in addition to Debian's essential packages. Hosts have no Python. */
const PACKAGES =
  'systemd-sysv dbus openssh-server sudo procps iproute2 libatomic1 libstdc++6 ca-certificates libdevmapper1.02.1'.split(
    ' ',
  );

/** Commands that customize the new root, `$1`. */
const HOOKS = [
  // The provisioning user needs passwordless sudo.
  'chroot "$1" useradd --create-home --shell /bin/bash --groups sudo fleet',
  'echo "fleet ALL=(ALL) NOPASSWD: ALL" >"$1/etc/sudoers.d/fleet"',
  // There are no console logins.
  'chroot "$1" systemctl mask console-getty.service getty.target systemd-logind.service >/dev/null',
];

/** The local package sources, used if they exist. */
const SOURCES = '/etc/apt/sources.list.d/debian.sources';

let image: Promise<string> | undefined;

/** The name of a minimal Debian image with systemd, sshd and sudo. Building it takes about a minute. */
export function hostImage(): Promise<string> {
  image ??= build();
  return image;
}

async function build(): Promise<string> {
  const options = [
    '--variant=essential',
    `--include=${PACKAGES.join(',')}`,
    '--dpkgopt=force-unsafe-io',
    ...['man', 'doc', 'locale'].map((folder) => `--dpkgopt=path-exclude=/usr/share/${folder}/*`),
    ...HOOKS.map((hook) => `--customize-hook=${hook}`),
  ];
  const name = `fleet-role-host:${createHash('sha256').update(options.join('\0')).digest('hex').slice(0, 16)}`;
  if ((await tryCommand('docker', ['image', 'inspect', name])).code === 0) return name;
  // The machines run this machine's Docker, containerd and OpenSSL, which need the libraries of its own release.
  const [, release] = /^VERSION_CODENAME=(\w+)/m.exec(readFileSync('/etc/os-release', 'utf8')) ?? [];
  const words = [...options, release, '-', ...(existsSync(SOURCES) ? [SOURCES] : [])];
  // The lock keeps concurrent test files from building it twice.
  const script = `docker image inspect "$0" >&2 && echo success >&2 || mmdebstrap "$@" | docker import - "$0"`;
  const lock = join(tmpdir(), 'fleet-role-image.lock');
  const made = await tryCommand('flock', [lock, 'sh', '-c', script, name, ...words], { timeout: 900_000 });
  // The exit status is that of `docker import`, which accepts a truncated archive.
  if (made.code !== 0 || !/success/.test(made.stderr)) {
    await tryCommand('docker', ['rmi', name]);
    throw new Error(`no image of a host (mmdebstrap comes with "bash .ci/install.sh"):\n${made.stderr.slice(-2000)}`);
  }
  await docker(['image', 'inspect', name]);
  return name;
}
