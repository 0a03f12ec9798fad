import { type ChildProcess, spawn } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { onPath, type Shell } from './shells.js';

/** The directory of the production scripts. */
export const SOURCE = fileURLToPath(new URL('../../src/node/', import.meta.url));

/** The entrypoint's path assignments. Tests replace these lines, so the script needs no test mode. */
const ENTRYPOINT_PATHS = {
  role_dir: '/etc/github-runner',
  server_dir: '/var/lib/rancher/k3s/server',
  config_dir: '/etc/rancher/k3s',
  mesh_state: '/var/lib/tailscale/tailscaled.state',
  resolv_conf: '/etc/k3s-resolv.conf',
};

/** The rancher/k3s image's tools that the scripts may use, besides cat, rm and mkdir. Nothing else is on PATH. */
const IMAGE_TOOLS = ['awk', 'sed', 'sleep', 'cat', 'rm', 'mkdir', 'grep', 'find'];

/**
 * Shell bodies of the stubs on PATH. Each can use its arguments and `$root`, and first logs `NAME ARGUMENTS`. By
 * default tailscaled is running and logged in, every name resolves, k3s exits 0 at once, and neither a cluster nor
 * Headscale responds.
 */
const STUBS: Readonly<Record<string, string>> = {
  tailscaled: 'exec sleep 300',
  tailscale: `case $1 in
  status) [ "\${2:-}" != --json ] || echo '{ "BackendState": "Running" }' ;;
  ip) echo 100.64.0.7 ;;
esac`,
  k3s: 'exit 0',
  kubectl: "echo 'Unable to connect to the server: dial tcp: connection refused' >&2; exit 1",
  wget: 'exit 1',
  nslookup: 'echo "Name: $1"; echo "Address: 100.64.0.1"',
};

/** The timeout of one run, in milliseconds. */
const TIMEOUT_MS = 15_000;

/** How a run of the entrypoint ended, and what it did until then. */
export interface Outcome {
  /** `started`: the entrypoint executed k3s. `idle`: it waited until it was signalled. `refused`: it exited 1. */
  readonly kind: 'started' | 'idle' | 'refused';
  /** The exit code (for an idle run, after SIGTERM). Null if the signal was not handled. */
  readonly code: number | null;
  readonly stdout: string;
  readonly stderr: string;
  /** The stub calls in order, such as `k3s server --cluster-init`. */
  readonly calls: readonly string[];
  /** Only the k3s calls. */
  readonly k3s: readonly string[];
}

export interface RunOptions {
  readonly env?: Readonly<Record<string, string>>;
  /** Sends SIGTERM once this is true. Use it for runs that neither idle nor exit. */
  readonly stopWhen?: (calls: readonly string[], stderr: string) => boolean;
  readonly args?: readonly string[];
  /** The signal that ends the run. Default: SIGTERM. */
  readonly signal?: NodeJS.Signals;
  /** An idle entrypoint is not signalled until this holds. */
  readonly keepIdlingUntil?: (calls: readonly string[]) => boolean;
}

/** A sandbox for the node scripts, with its own root directory and stubs for all programs with side effects. */
export class PrivateNode {
  readonly root = mkdtempSync(join(tmpdir(), 'fleet-role-node-'));
  readonly #shell: Shell;
  readonly #running: ChildProcess[] = [];

  constructor(shell: Shell) {
    this.#shell = shell;
    for (const folder of ['bin', 'tools', 'etc', 'var/lib/rancher/k3s', 'etc/rancher/k3s']) this.folder(folder);
    this.write('calls', '');
    for (const [name, body] of Object.entries(STUBS)) this.stub(name, body);
    for (const tool of IMAGE_TOOLS) {
      // Use BusyBox's tools with its shell, as the image does.
      const file = onPath(this.#shell.command[0] === 'busybox' ? 'busybox' : tool);
      if (file !== null) symlinkSync(file, join(this.root, 'tools', tool));
    }
    symlinkSync(onPath('sh') ?? '/bin/sh', join(this.root, 'tools', 'sh'));
  }

  /** A path below this machine's root. */
  path(name: string): string {
    return join(this.root, name);
  }

  folder(name: string): void {
    mkdirSync(this.path(name), { recursive: true });
  }

  write(name: string, text: string): void {
    mkdirSync(dirname(this.path(name)), { recursive: true });
    writeFileSync(this.path(name), text);
  }

  read(name: string): string {
    return readFileSync(this.path(name), 'utf8');
  }

  remove(name: string): void {
    rmSync(this.path(name), { recursive: true, force: true });
  }

  role(text: string): void {
    this.write('etc/github-runner/role', text);
  }

  joinUrl(text: string): void {
    this.write('etc/github-runner/join-url', text);
  }

  /** Writes the cluster ID file, which marks the host as a current or former member. */
  cluster(text: string): void {
    this.write('etc/github-runner/cluster', text);
  }

  /** Creates a datastore with the same paths as k3s. */
  datastore(kind: 'etcd' | 'sqlite'): void {
    if (kind === 'etcd') this.folder('var/lib/rancher/k3s/server/db/etcd/member/wal');
    else this.write('var/lib/rancher/k3s/server/db/state.db', 'SQLite format 3');
  }

  tombstone(): void {
    this.write('var/lib/rancher/k3s/server/db/etcd/tombstone', '');
  }

  setAside(name = 'db.demoted'): void {
    this.folder(`var/lib/rancher/k3s/server/${name}/etcd/member/wal`);
  }

  /** Replaces the body of the stub `name`. */
  stub(name: string, body: string): void {
    const file = this.path(`bin/${name}`);
    // Write each line in one call, so that concurrent processes do not interleave.
    writeFileSync(file, `#!/bin/sh\nroot='${this.root}'\necho "${name} $*" >>"$root/calls"\n${body}\n`);
    chmodSync(file, 0o755);
  }

  calls(): string[] {
    return readFileSync(this.path('calls'), 'utf8').split('\n').slice(0, -1);
  }

  /** Runs the entrypoint until it becomes k3s, idles, refuses, or `stopWhen` holds. */
  async entrypoint(service: string, options: RunOptions = {}): Promise<Outcome> {
    const run = this.#spawn(this.#privateEntrypoint(), [service, ...(options.args ?? [])], options.env ?? {});
    let idle = false;
    const end = Date.now() + TIMEOUT_MS;
    while (run.ended() === undefined) {
      idle = /; idle until/.test(run.stderr()) && onlySleeps(run.child.pid ?? 0);
      idle &&= options.keepIdlingUntil?.(this.calls()) ?? true;
      if (idle || options.stopWhen?.(this.calls(), run.stderr())) break;
      if (Date.now() > end) throw new Error(`The entrypoint timed out. Its standard error was: ${run.stderr()}`);
      await Promise.race([run.end, new Promise((resolve) => setTimeout(resolve, 20))]);
    }
    if (run.ended() === undefined) run.child.kill(options.signal ?? 'SIGTERM');
    const kill = setTimeout(() => run.child.kill('SIGKILL'), TIMEOUT_MS);
    const code = await run.end;
    clearTimeout(kill);
    const calls = this.calls();
    const k3s = calls.filter((call) => call.startsWith('k3s ')).map((call) => call.slice('k3s '.length));
    return {
      kind: idle ? 'idle' : code === 1 ? 'refused' : 'started',
      code,
      stdout: run.stdout(),
      stderr: run.stderr(),
      calls,
      k3s,
    };
  }

  /** Runs fleet-role-is.sh. Absolute paths in the arguments are resolved under the sandbox root. */
  async guard(
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
  ): Promise<{ code: number | null; stderr: string }> {
    const script = this.#privateCopy('fleet-role-is.sh', { role_dir: ENTRYPOINT_PATHS.role_dir });
    const run = this.#spawn(
      script,
      args.map((arg) => (arg.startsWith('/') ? this.path(arg) : arg)),
      env,
    );
    return { code: await run.end, stderr: run.stderr() };
  }

  /** Kills any remaining processes and removes the directory. */
  dispose(): void {
    for (const child of this.#running) {
      try {
        if (child.pid !== undefined) process.kill(-child.pid, 'SIGKILL');
      } catch {
        // The process group has already exited.
      }
    }
    rmSync(this.root, { recursive: true, force: true });
  }

  /**
   * Copies a production script, with its paths under the sandbox root and shorter delays. Stubs are called by path,
   * because Debian's BusyBox would otherwise prefer its own applets.
   */
  #privateEntrypoint(): string {
    const sleep = existsSync(this.path('bin/sleep')) ? `'${this.path('bin/sleep')}'` : 'sleep';
    return this.#privateCopy('node-entrypoint.sh', ENTRYPOINT_PATHS, (text) =>
      text
        .replaceAll(/\bpause [1-9]$/gm, 'pause 0.02')
        .replaceAll(/^( *(?:!|if)? *)(nslookup|wget) /gm, `$1'${this.path('bin')}/$2' `)
        .replaceAll(/^( *)sleep /gm, `$1${sleep} `)
        .replaceAll('! nslookup ', `! '${this.path('bin')}/nslookup' `),
    );
  }

  #privateCopy(
    name: string,
    paths: Readonly<Record<string, string>>,
    more: (text: string) => string = (text) => text,
  ): string {
    let text = readFileSync(join(SOURCE, name), 'utf8');
    for (const [variable, path] of Object.entries(paths)) {
      const line = `\n${variable}=${path}\n`;
      if (text.split(line).length !== 2) throw new Error(`${name} must have exactly one line ${line.trim()}`);
      text = text.replace(line, `\n${variable}='${this.path(path)}'\n`);
    }
    const file = this.path(name);
    writeFileSync(file, more(text));
    return file;
  }

  #spawn(script: string, args: readonly string[], env: Readonly<Record<string, string>>) {
    const [program, ...options] = this.#shell.command;
    // Use files, because a stub that outlives the shell would hold a pipe open.
    const run = this.#running.length;
    const files = ['stdout', 'stderr'].map((name) => this.path(`${name}-${run}`)) as [string, string];
    const [out, err] = [openSync(files[0], 'w'), openSync(files[1], 'w')];
    const child = spawn(onPath(program) ?? program, [...options, script, ...args], {
      env: { PATH: `${this.path('bin')}:${this.path('tools')}`, ...env },
      cwd: this.root,
      // A separate process group lets dispose kill the stubs too.
      detached: true,
      stdio: ['ignore', out, err],
    });
    closeSync(out);
    closeSync(err);
    this.#running.push(child);
    let ended: number | null | undefined;
    const end = new Promise<number | null>((resolve) => {
      child.on('exit', resolve);
      child.on('error', (error) => {
        writeFileSync(files[1], error.message);
        resolve(null);
      });
    });
    void end.then((code) => {
      ended = code;
    });
    return {
      child,
      /** Resolves with the exit code, or null if a signal terminated the process. */
      end,
      ended: () => ended,
      stdout: () => readFileSync(files[0], 'utf8'),
      stderr: () => readFileSync(files[1], 'utf8'),
    };
  }
}

/** Whether the process, or its only child, is `sleep`. BusyBox runs `sleep` as a copy of itself. */
function onlySleeps(pid: number): boolean {
  if (process.platform !== 'linux') return true;
  const isSleep = (id: string | number) => /^(sleep|busybox)\n/.test(readFileSync(`/proc/${id}/comm`, 'utf8'));
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8').trim().split(' ').filter(Boolean);
    return children.length === 0 ? isSleep(pid) : children.length === 1 && isSleep(children[0] ?? '');
  } catch {
    return false;
  }
}
