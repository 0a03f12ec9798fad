import { expect } from 'vitest';
import { plainEvent } from '../helpers/events.js';
import type { Machine } from '../test-fleet/machine.js';
import type { Role } from '../test-fleet/tools/tool.js';
import { runInNode, untilScriptsEnd } from './host-state.js';
import type { ManagedFleet } from './managed-fleet.js';

const TOOL = 'collection-mac';
const DATA = '/var/lib/rancher/k3s';
const FILE = 'pvc-1_default_db/table';
/** Copying this many files takes long enough to be caught. */
const FILES = 20_000;

export async function writeVolume(machine: Machine, role: Role, text: string): Promise<void> {
  const create = `mkdir -p ${DATA}/storage && cd ${DATA}/storage && mkdir -p $(dirname ${FILE}) && chmod 701 .`;
  await runInNode(
    machine,
    TOOL,
    role,
    `${create} && echo ${text} >${FILE} && chown 999:998 ${FILE} && chmod 640 ${FILE}`,
  );
}

/** The modes and owners of the directory and of the file, and the file's text. */
export function readVolume(machine: Machine, role: Role, directory = 'storage'): Promise<string> {
  return runInNode(machine, TOOL, role, `cd ${DATA}/${directory} && stat -c "%a %u:%g" . ${FILE} && cat ${FILE}`);
}

/** Applies a commit that promotes the host, and kills the run in the middle of the copy, whose container lives on. */
export async function killDuringCopy(managed: ManagedFleet, name: string, commit: string): Promise<void> {
  const machine = managed.fleet.machine(name);
  const target = '/var/lib/docker/volumes/github-runner_k3s-data/_data';
  const partial = `${target}/storage.partial/pvc-2`;
  await runInNode(
    machine,
    TOOL,
    'agent',
    `mkdir ${DATA}/storage/pvc-2 && cd ${DATA}/storage/pvc-2 && seq ${FILES} | xargs touch`,
  );
  const freeze = `until [ -d ${partial} ]; do sleep 0.01; done; kill -STOP $(pgrep -f "^cp .*/to/storage.partial")`;
  let freezing: Promise<unknown> | undefined;
  let isFrozen = false;
  const run = await managed.run(plainEvent('workflow_dispatch', commit), {
    inputs: { mode: 'apply' },
    killWhen(log) {
      if (/^\d+\/\d+ .*Configure the k3s server/m.test(log))
        freezing ??= machine.try(`timeout 100 sh -c '${freeze}'`).finally(() => {
          isFrozen = true;
        });
      return isFrozen;
    },
  });
  expect(await freezing, run.log).toMatchObject({ code: 0 });
  expect(run.exitCode, run.log).toBeNull();
  expect(Number(await machine.run(`ls ${partial} | wc -l`))).toBeLessThan(FILES);
  expect(await machine.run(`ls -d ${target}/storage*`)).toBe(`${target}/storage.partial\n`);
  expect(await machine.run('docker ps --quiet --filter name=fleet-role-volumes')).not.toBe('');
  await untilScriptsEnd(managed.fleet);
  await managed.deleteLocks();
}
