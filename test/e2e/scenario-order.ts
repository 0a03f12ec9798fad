import { basename } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

// The tables have the approximate durations of `npm run e2e` on two cores, by scenario, or by scenario and layout.

/** These scenarios leave the CPU idle for much of their time, while they wait for etcd, a Lease or a pod. */
const WAITING: Readonly<Record<string, number>> = {
  'maintenance-systemd': 1700,
  lifecycle: 700,
  recover: 692,
  upgrade: 450,
  resize: 434,
  'lost-server': 388,
  repairs: 362,
  reinstall: 357,
  'whole-role': 357,
  rollback: 235,
  drain: 400,
  'single-server': 245,
  // Only in the full suite.
  recreate: 420,
};

/** These keep the CPU busy, mostly by starting Docker, Ansible or the bundle. */
const CPU_BOUND: Readonly<Record<string, number>> = {
  'collection-mixed': 1377,
  'lifecycle collection-mac': 1030,
  'collection-update': 700,
  'mac-faults': 410,
  compose: 356,
  'init-secrets': 850,
  'init-github': 220,
  'init-protection': 280,
  init: 230,
  'upgrade-kill': 169,
  'carry-volumes': 147,
  'move-ansible': 133,
  cli: 116,
  'init-cli': 115,
  'role-directory': 100,
  'whole-role-compose': 99,
  workflow: 78,
  'init-ansible': 59,
  edits: 48,
  release: 46,
  ssh: 24,
  precedence: 17,
  'reset-container': 15,
  sops: 13,
  'answers-ssh': 9,
  boot: 7,
  idle: 6,
  // Only in the full suite, and measured with one worker.
  'maintenance-compose': 814,
  'collection-hosts': 771,
};

export const SECONDS: Readonly<Record<string, number>> = { ...WAITING, ...CPU_BOUND };
/** A scenario that has not been measured probably starts a fleet. */
const DEFAULT_SECONDS = 300;

function keyOf({ moduleId, project }: TestSpecification): string {
  const name = basename(moduleId, '.e2e.ts');
  const withLayout = `${name} ${project.name}`;
  return withLayout in SECONDS ? withLayout : name;
}

export const secondsOf = (file: TestSpecification): number => SECONDS[keyOf(file)] ?? DEFAULT_SECONDS;
const idOf = ({ moduleId, project }: TestSpecification): string => `${moduleId} ${project.name}`;

/** Each shard's machine may find the files in another order, so names break ties. Otherwise a file could be missed. */
function slowestFirst(files: readonly TestSpecification[]): readonly TestSpecification[] {
  return files.toSorted((a, b) => secondsOf(b) - secondsOf(a) || (idOf(a) < idOf(b) ? -1 : 1));
}

/** Orders the scenarios so that the CPU stays busy, and gives each shard about the same amount of work. */
export class ScenarioOrder extends BaseSequencer {
  /**
   * If all workers run waiting scenarios, the CPU idles. So one worker takes the CPU-bound scenarios, and the others
   * take the waiting ones, until a kind runs out. Each kind starts with its slowest, which would otherwise end alone.
   */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const remaining = [...slowestFirst(files)];
    const busyUntil: number[] = Array(this.ctx.config.maxWorkers).fill(0);
    const ordered: TestSpecification[] = [];
    while (remaining.length > 0) {
      const worker = busyUntil.indexOf(Math.min(...busyUntil));
      const kind = worker === 0 ? CPU_BOUND : WAITING;
      const file = remaining.find((each) => keyOf(each) in kind) ?? remaining[0];
      remaining.splice(remaining.indexOf(file), 1);
      busyUntil[worker] += secondsOf(file);
      ordered.push(file);
    }
    return ordered;
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    const loads: number[] = Array(count).fill(0);
    const own: TestSpecification[] = [];
    for (const file of slowestFirst(files)) {
      const lightest = loads.indexOf(Math.min(...loads));
      loads[lightest] += secondsOf(file);
      if (lightest === index - 1) own.push(file);
    }
    return own;
  }
}
