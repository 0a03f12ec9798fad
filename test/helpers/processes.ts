import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { isLinux } from './platform.js';

export interface RunningProcess {
  readonly pid: number;
  readonly parent: number;
  readonly group: number;
  /** The program and its arguments, joined with spaces. */
  readonly command: string;
}

/**
 * The processes that have not exited. A container may have no init that collects those that have, so they are left out.
 * A minimal Linux has no `ps`, and macOS has no /proc.
 */
export function listProcesses(): readonly RunningProcess[] {
  return (isLinux ? readProc() : askPs()).flatMap((line) => {
    const [pid, state, parent, group, ...words] = line.trim().split(/ +/);
    if (state === undefined || state.startsWith('Z')) return [];
    return { pid: Number(pid), parent: Number(parent), group: Number(group), command: words.join(' ') };
  });
}

export function findProcess(pid: string): RunningProcess | undefined {
  return listProcesses().find((each) => each.pid === Number(pid));
}

function askPs(): readonly string[] {
  const columns = ['pid=', 'stat=', 'ppid=', 'pgid=', 'args='].flatMap((column) => ['-o', column]);
  return execFileSync('ps', ['-A', '-ww', ...columns], { encoding: 'utf8' }).split('\n');
}

/** Returns the same columns as `askPs`. */
function readProc(): readonly string[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.flatMap((pid) => {
    try {
      // The fields follow the program's name, which is in parentheses and may contain spaces.
      const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
      const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ', 3);
      return [pid, ...fields, ...readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0')].join(' ');
    } catch {
      // The process has ended since the directory was listed.
      return [];
    }
  });
}
