import { once } from 'node:events';
import { chmod, chown, mkdir, rm, symlink, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { stripVTControlCharacters } from 'node:util';
import { type CommandResult, command, tryCommand } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { hostImage } from './image.js';
import { DOMAIN, type Left, SYSTEMD } from './tools/tool.js';

/** In milliseconds. Several fleets may share the CPU. */
const COMMAND_TIMEOUT = 180_000;
const BOOT_TIMEOUT = 300_000;

/** Makes the container's own cgroups writable, then starts systemd. */
const INIT = `for each in /sys/fs/cgroup /sys/fs/cgroup/*; do
  if mountpoint -q $each; then mount -o remount,bind,rw $each; fi
done
exec /sbin/init`;

/** The UID of the user `fleet`. */
const FLEET = 1000;

let securityOptions: Promise<string> | undefined;

/** An engine with AppArmor gives a container a profile that forbids mounts, so systemd could not start in it. */
async function appArmorOptions(): Promise<readonly string[]> {
  securityOptions ??= docker(['info', '--format', '{{json .SecurityOptions}}']);
  const listed: readonly string[] = JSON.parse(await securityOptions) ?? [];
  const hasAppArmor = listed.some((each) => each.split(',').includes('name=apparmor'));
  return hasAppArmor ? ['--security-opt=apparmor=unconfined'] : [];
}

export interface MachineOptions {
  readonly name: string;
  readonly container: string;
  readonly network: string;
  readonly address: string;
  /** Real k3s needs shared mount propagation, which systemd does not set up in a container. */
  readonly sharesMounts?: boolean;
  /** Additional options for `docker create`. */
  readonly create?: readonly string[];
}

/** A machine with real systemd and sshd, in a container. */
export class Machine {
  readonly name: string;
  readonly address: string;
  /** The container's name. */
  readonly container: string;
  readonly #options: MachineOptions;

  private constructor(options: MachineOptions) {
    this.name = options.name;
    this.address = options.address;
    this.container = options.container;
    this.#options = options;
  }

  /** Creates a stopped machine. */
  static async create(options: MachineOptions): Promise<Machine> {
    await docker([
      'create',
      '--name',
      options.container,
      '--hostname',
      options.name,
      '--stop-signal',
      'SIGRTMIN+3',
      '--network',
      options.network,
      '--ip',
      options.address,
      '--network-alias',
      options.name,
      '--network-alias',
      `${options.name}.${DOMAIN}`,
      '--cap-add',
      'SYS_ADMIN',
      ...(await appArmorOptions()),
      // systemd prints its fatal errors only to the console, so without a terminal `docker logs` would lack them.
      '--tty',
      '--cgroupns',
      'private',
      '--tmpfs',
      '/run',
      '--tmpfs',
      '/run/lock',
      '--tmpfs',
      '/tmp',
      ...(options.create ?? []),
      await hostImage(),
      '/bin/sh',
      '-c',
      options.sharesMounts ? `mount --make-rshared /; ${INIT}` : INIT,
    ]);
    return new Machine(options);
  }

  /** Copies files to a running or stopped machine. Existing directories keep their owner and mode. */
  put(files: Left['files']): Promise<void> {
    return this.provision({ files, enabled: [] });
  }

  /** Writes a tool's files and links, and enables its units. */
  async provision({ files, enabled, links = {} }: Left): Promise<void> {
    const folder = await temporaryFolder('files');
    const location = async (path: string) => {
      await mkdir(join(folder, dirname(path)), { recursive: true });
      return join(folder, path);
    };
    try {
      for (const [path, { text, mode }] of Object.entries(files)) {
        const to = await location(path);
        await writeFile(to, text);
        await chmod(to, mode);
        if (path.startsWith('/home/fleet/')) await chown(to, FLEET, FLEET);
      }
      const wants = enabled.map(
        (unit) => [`${SYSTEMD}/multi-user.target.wants/${unit}`, `${SYSTEMD}/${unit}`] as const,
      );
      for (const [path, target] of Object.entries({ ...links, ...Object.fromEntries(wants) })) {
        await symlink(target, await location(path));
      }
      const script = 'find . ! -type d -print0 | tar --null -T - --numeric-owner -cf - | docker cp - "$0:/"';
      await command('sh', ['-c', script, this.container], { cwd: folder });
    } finally {
      await rm(folder, { recursive: true });
    }
  }

  /** Runs a shell command as root, whatever its exit status. */
  try(script: string, input = '', timeout = COMMAND_TIMEOUT): Promise<CommandResult> {
    return tryCommand('docker', ['exec', '-i', this.container, 'sh', '-c', script], {
      input,
      timeout,
    });
  }

  /** Standard output of a shell command run by root; throws when it fails. */
  async run(script: string, input = ''): Promise<string> {
    const { code, stdout, stderr } = await this.try(script, input);
    if (code !== 0) throw new Error(`${this.name}: ${script}: exit ${code}\n${stderr || stdout}`);
    return stdout;
  }

  /** The text of a file; null where there is none. */
  async read(path: string): Promise<string | null> {
    const { code, stdout } = await this.try(`cat '${path}'`);
    return code === 0 ? stdout : null;
  }

  /** The last lines of each log of k3s and its components. Empty if the machine is off. */
  async logs(lines: number): Promise<string> {
    const { stdout } = await this.try(`journalctl --no-pager -o cat -n ${lines} -u 'k3s*' -u 'fleet-role*'
      tail -n ${lines} /var/log/stand-in/* /var/lib/rancher/k3s/agent/containerd/containerd.log
      for id in $(docker ps -aq); do docker logs -n ${lines} $id 2>&1; done`);
    return stdout;
  }

  async isListening(port: number, timeout = 5000): Promise<boolean> {
    const socket = connect({ host: this.address, port, signal: AbortSignal.timeout(timeout) });
    return once(socket, 'connect')
      .then(
        () => true,
        () => false,
      )
      .finally(() => socket.destroy());
  }

  /** Returns once the machine accepts SSH connections. Throws with its console's output as soon as it exits. */
  async #boot(action: readonly string[]): Promise<void> {
    await docker([...action, this.container]);
    const end = Date.now() + BOOT_TIMEOUT;
    // On cgroup v2, a `docker exec` during the boot can keep systemd from delegating the controllers, so use the port.
    while (!(await this.isListening(22, 1000))) {
      const state = JSON.parse(await docker(['inspect', '--format', '{{json .State}}', this.container]));
      if (!state.Running || Date.now() > end) {
        const failure = state.Running ? 'did not start sshd in time' : `exited with code ${state.ExitCode}`;
        const output = await docker(['logs', '--since', state.StartedAt, this.container]);
        const text = stripVTControlCharacters(output).replaceAll('\r', '');
        throw new Error(`${this.name} ${failure} while booting. Its console:\n${text}`);
      }
      await sleep(500);
    }
  }

  /** A clean shutdown. */
  stop = () => docker(['stop', '-t', '30', this.container]);
  /** A power failure. */
  kill = () => docker(['kill', this.container]);
  start = () => this.#boot(['start']);
  reboot = () => this.#boot(['restart', '-t', '30']);
  /** A network partition: processes keep running. */
  disconnect = () => docker(['network', 'disconnect', this.#options.network, this.container]);
  connect = () =>
    docker([
      'network',
      'connect',
      '--ip',
      this.address,
      '--alias',
      this.name,
      '--alias',
      `${this.name}.${DOMAIN}`,
      this.#options.network,
      this.container,
    ]);
}
