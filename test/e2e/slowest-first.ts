import { basename } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The approximate durations of `npm run e2e` on two cores, by scenario, or by scenario and layout. */
export const SECONDS: Readonly<Record<string, number>> = {
  'collection-mixed': 1735,
  'maintenance-systemd': 1338,
  'lifecycle collection-mac': 1030,
  lifecycle: 740,
  recover: 520,
  reinstall: 439,
  resize: 350,
  'lost-server': 334,
  compose: 298,
  'mac-faults': 289,
  'whole-role': 276,
  repairs: 273,
  rollback: 228,
  upgrade: 193,
  drain: 167,
  'upgrade-kill': 140,
  'carry-volumes': 105,
  init: 101,
  cli: 78,
  'move-ansible': 77,
  'single-server': 71,
  'init-cli': 70,
  'whole-role-compose': 59,
  workflow: 36,
  'init-ansible': 34,
  edits: 33,
  release: 28,
  'install-guards': 25,
  ssh: 18,
  precedence: 11,
  'reset-container': 9,
  sops: 9,
  'answers-ssh': 7,
  idle: 3,
  // Only in the full suite, and measured with one worker.
  'maintenance-compose': 814,
  'collection-hosts': 771,
};
/** A scenario that has not been measured probably starts a fleet. */
const DEFAULT_SECONDS = 300;

function secondsOf({ moduleId, project }: TestSpecification): number {
  const name = basename(moduleId, '.e2e.ts');
  return SECONDS[`${name} ${project.name}`] ?? SECONDS[name] ?? DEFAULT_SECONDS;
}

const idOf = ({ moduleId, project }: TestSpecification): string => `${moduleId} ${project.name}`;

/** Keeps a long scenario from running alone at the end, and gives each shard about the same amount of work. */
export class SlowestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    // Each shard's machine may find the files in another order, so names break ties. Otherwise a file could be missed.
    return files.toSorted((a, b) => secondsOf(b) - secondsOf(a) || (idOf(a) < idOf(b) ? -1 : 1));
  }

  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard ?? { index: 1, count: 1 };
    const loads: number[] = Array(count).fill(0);
    const own: TestSpecification[] = [];
    for (const file of await this.sort(files)) {
      const lightest = loads.indexOf(Math.min(...loads));
      loads[lightest] += secondsOf(file);
      if (lightest === index - 1) own.push(file);
    }
    return own;
  }
}
