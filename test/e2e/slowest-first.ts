import { basename } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';

/** The approximate durations of `npm run e2e` on two cores, by scenario, or by scenario and layout. */
export const SECONDS: Readonly<Record<string, number>> = {
  'collection-mixed': 1200,
  'lifecycle collection-mac': 1000,
  'maintenance-systemd': 940,
  lifecycle: 770,
  reinstall: 480,
  'lost-server': 440,
  recover: 380,
  resize: 405,
  repairs: 330,
  'whole-role': 324,
  'mac-faults': 308,
  compose: 247,
  rollback: 224,
  upgrade: 214,
  drain: 150,
  init: 117,
  'upgrade-kill': 93,
  'carry-volumes': 91,
  'single-server': 90,
  cli: 84,
  'init-cli': 70,
  'move-ansible': 69,
  'whole-role-compose': 52,
  edits: 41,
  'install-guards': 32,
  workflow: 29,
  'init-ansible': 28,
  release: 27,
  precedence: 15,
  ssh: 14,
  'reset-container': 11,
  sops: 11,
  'answers-ssh': 6,
  idle: 6,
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
