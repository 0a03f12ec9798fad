import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { until } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { OUR_ENTRYPOINT, standInImage } from '../helpers/stand-in.js';
import { temporaryFolder } from '../helpers/temporary.js';

// The kernel delivers a signal to PID 1 only if it has a handler, so this needs a real container.

/** Waits for the entrypoint to sleep in a process other than `previous`, and returns its PID in the container. */
async function nextSleep(container: string, previous?: string): Promise<string> {
  let pid = '';
  await until('the entrypoint sleeps', async () => {
    pid = /^ *(\d+) .*sleep \w+$/m.exec(await docker(['exec', container, 'ps', '-o', 'pid,args']))?.[1] ?? '';
    return pid !== '' && pid !== previous;
  });
  return pid;
}

test.each(['SIGTERM', 'SIGINT'])('an idle entrypoint as PID 1 outlives its sleep and exits 0 on %s', async (signal) => {
  const roles = await temporaryFolder('roles');
  await writeFile(join(roles, 'role'), 'agent\n');
  const flags = ['--network=none', `--volume=${roles}:/etc/github-runner:ro`, `--entrypoint=${OUR_ENTRYPOINT}`];
  const container = (await docker(['run', '--detach', ...flags, await standInImage(), 'server'])).trim();
  onTestFinished(async () => {
    await docker(['rm', '--force', '--volumes', container]);
    await rm(roles, { recursive: true });
  });

  const first = await nextSleep(container);
  await docker(['exec', container, 'kill', first]);
  await nextSleep(container, first);

  await docker(['kill', '--signal', signal, container]);
  expect(await docker(['wait', container])).toBe('0\n');
});
