import { createHash } from 'node:crypto';
import { chmod, copyFile, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { command, tryCommand } from './command.js';
import { docker } from './docker.js';
import { temporaryFolder } from './temporary.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const ENTRYPOINT = join(ROOT, 'src', 'node', 'node-entrypoint.sh');

/** Where the entrypoint is in the image. */
export const OUR_ENTRYPOINT = '/usr/local/bin/node-entrypoint.sh';

/** Tools that busybox has and the rancher/k3s image lacks: a script that needs one of them must fail here too. */
const LACKING = 'httpd inotifyd nc netcat pgrep pkill'.split(' ');

const built = new Map<string, Promise<string>>();

/**
 * The name of the stand-in image, which is built when these files have no image yet (about a second).
 * `files` adds programs, such as the k3s stand-in: path in the image to path on this machine. Throws with the way out when the
 * entrypoint or busybox-static is missing.
 */
export function standInImage(files: Readonly<Record<string, string>> = {}): Promise<string> {
  const key = JSON.stringify(Object.entries(files).sort());
  let image = built.get(key);
  if (image === undefined) {
    image = build(files);
    built.set(key, image);
  }
  return image;
}

async function build(files: Readonly<Record<string, string>>): Promise<string> {
  const programs: Record<string, string> = {
    ...(await coreutils()),
    '/bin/busybox': await staticBusybox(),
    [OUR_ENTRYPOINT]: ENTRYPOINT,
    ...files,
  };

  const hash = createHash('sha256').update(await readFile(fileURLToPath(import.meta.url)));
  for (const [path, source] of Object.entries(programs).sort()) {
    const content = await readFile(source).catch(() => {
      throw new Error(`the stand-in image needs ${source}, which is not there`);
    });
    hash.update(`${path}\0${content.length}\0`).update(content);
  }
  const name = `fleet-role-stand-in:${hash.digest('hex').slice(0, 16)}`;
  if ((await tryCommand('docker', ['image', 'inspect', name])).code === 0) return name;

  const work = await temporaryFolder('image');
  try {
    const root = join(work, 'root');
    for (const folder of [
      'bin',
      'etc/rancher',
      'proc',
      'run',
      'sys',
      'tmp',
      'var/lib/rancher/k3s',
      'var/lib/tailscale',
    ]) {
      await mkdir(join(root, folder), { recursive: true });
    }
    for (const [path, source] of Object.entries(programs)) {
      await mkdir(join(root, dirname(path)), { recursive: true });
      await copyFile(source, join(root, path));
      await chmod(join(root, path), 0o755);
    }
    const busybox = join(root, 'bin', 'busybox');
    for (const tool of await hideTools(busybox, (tool) => LACKING.includes(tool) || `/bin/${tool}` in programs)) {
      await symlink('busybox', join(root, 'bin', tool));
    }
    await command('tar', ['-C', root, '--owner=0', '--group=0', '-cf', join(work, 'image.tar'), '.']);
    const changes = [
      'ENTRYPOINT ["/bin/k3s"]',
      'CMD ["agent"]',
      'ENV PATH=/bin:/usr/local/bin',
      // As rancher/k3s: /etc/rancher is not among them, so a recreated container has a new node password.
      'VOLUME ["/var/lib/kubelet","/var/lib/rancher/k3s","/var/lib/cni","/var/log"]',
    ];
    await docker(['import', ...changes.flatMap((change) => ['--change', change]), join(work, 'image.tar'), name]);
    return name;
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** GNU coreutils, as in the rancher/k3s image, with their libraries: path in the image to path on this machine. */
async function coreutils(): Promise<Record<string, string>> {
  const programs = (await command('dpkg-query', ['--listfiles', 'coreutils'])).match(/^(\/usr)?\/bin\/\w+$/gm) ?? [];
  const libraries = (await command('ldd', programs)).match(/\/\S+(?= \(0x)/g) ?? [];
  return Object.fromEntries([
    ...programs.map((path) => [`/bin/${basename(path)}`, path]),
    ...libraries.map((path) => [path, path]),
  ]);
}

/**
 * Hides tools from BusyBox, and returns the names of the others. Debian's BusyBox shell runs its own tools without
 * searching PATH, so the last letter of each hidden name is changed in its table, which must stay sorted.
 */
async function hideTools(busybox: string, isHidden: (tool: string) => boolean): Promise<string[]> {
  const names = (await command(busybox, ['--list'])).trim().split('\n');
  const hidden: string[] = [];
  for (const [index, name] of names.entries()) {
    const renamed = (by: number) => name.slice(0, -1) + String.fromCharCode(name.charCodeAt(name.length - 1) + by);
    const fits = (each: string) => (hidden.at(-1) ?? '') < each && each < (names[index + 1] ?? '~');
    hidden.push((name !== 'busybox' && isHidden(name) && [1, -1].map(renamed).find(fits)) || name);
  }
  const program = await readFile(busybox);
  const table = program.indexOf(Buffer.from(`${names.join('\0')}\0`));
  if (table < 0 || LACKING.some((name) => hidden.includes(name)))
    throw new Error(`the table of tools in ${busybox} is not as this helper knows it`);
  program.write(hidden.join('\0'), table, 'latin1');
  await writeFile(busybox, program);
  return names.filter((name) => !isHidden(name));
}

/** The path of a busybox that needs no library. Throws with the way out where there is none. */
export async function staticBusybox(): Promise<string> {
  for (const path of ['/bin/busybox', '/usr/bin/busybox']) {
    const linked = await tryCommand('ldd', [path]);
    if (/not a dynamic executable|statically linked/.test(linked.stderr + linked.stdout)) return path;
  }
  throw new Error('busybox-static is not installed: run "bash .ci/install.sh"');
}
