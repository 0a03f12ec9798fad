import { spawn } from 'node:child_process';

/**
 * Keeps a Mac from sleeping for lack of input, which an idle one does sooner than a long drain ends. Closing the lid
 * still puts it to sleep. Returns the function that permits sleep again.
 */
export function keepAwake(): () => void {
  if (process.platform !== 'darwin') return () => {};
  // With -w, caffeinate ends even if this process is killed. It is detached so that it outlasts Ctrl-C, after which the
  // current step still finishes. The environment may hold secrets, so it gets only PATH.
  const child = spawn('caffeinate', ['-i', '-w', String(process.pid)], {
    stdio: 'ignore',
    detached: true,
    env: { PATH: process.env.PATH },
  });
  // A run survives a sleep, so it goes on without the program.
  child.on('error', () => {}).unref();
  return () => {
    if (child.pid !== undefined) child.kill();
  };
}
