// The programs that are part of the k3s process in real k3s, and child processes here.

import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, mkdirSync } from 'node:fs';
import { HOME, log, TIMES } from './settings.mjs';

const LOGS = '/var/log/stand-in';

/** The units have KillMode=process, so children would survive a SIGKILL of k3s. In a container they end with it. */
const DIE_WITH_PARENT = existsSync('/usr/bin/setpriv') ? ['/usr/bin/setpriv', '--pdeathsig', 'KILL'] : [];

/** Dozens of these processes share a few cores: trade memory for CPU time. */
const ENVIRONMENT = { PATH: `${HOME}/bin:${process.env.PATH}`, GOGC: '400', GOMAXPROCS: '1' };

const children = new Map();
process.once('exit', () => {
  for (const child of children.keys()) child.kill('SIGKILL');
});

/** Starts a program that ends with this process. `wrapper` is a command that runs it. A release may name its own. */
export function startProgram(name, flags, wrapper = []) {
  const args = Object.entries(flags).map(([flag, value]) => `--${flag}=${value}`);
  const path = process.env[`STAND_IN_${name.toUpperCase()}`] ?? `${HOME}/bin/${name}`;
  const [program, ...rest] = [...wrapper, ...DIE_WITH_PARENT, path, ...args];
  const child = spawn(program, rest, { stdio: ['ignore', 'ignore', 'pipe'], env: ENVIRONMENT });
  mkdirSync(LOGS, { recursive: true });
  child.stderr.setEncoding('utf8').on('data', (text) => appendFileSync(`${LOGS}/${name}.log`, text));
  children.set(child, name);
  return child.once('close', () => children.delete(child));
}

/** Starts a program and restarts it whenever it exits. */
export function superviseProgram(name, flags, wrapper = []) {
  startProgram(name, flags, wrapper).once('close', (code) => {
    log(`${name} exited with ${code}, see ${LOGS}/${name}.log`, 'error');
    setTimeout(superviseProgram, TIMES.retry, name, flags, wrapper);
  });
}

/** Stops all programs and exits. Only etcd is stopped gracefully, so that it can transfer its leadership. */
export async function shutDown() {
  setTimeout(process.exit, TIMES.shutdown, 0);
  const stop = ([child, name]) =>
    new Promise((resolve) => {
      child.removeAllListeners('close').once('close', resolve);
      child.kill(name === 'etcd' ? 'SIGTERM' : 'SIGKILL');
    });
  await Promise.all([...children].map(stop));
  process.exit(0);
}
