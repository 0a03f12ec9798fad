import type { Fleet } from '../test-fleet/fleet.js';
import { servers } from '../test-fleet/tools/tool.js';
import { PODS, type PodObject } from '../test-fleet/workloads.js';

export const isReady = ({ metadata, status: { conditions = [] } }: PodObject): boolean =>
  !metadata.deletionTimestamp && conditions.some((each) => each.type === 'Ready' && each.status === 'True');

/** The pods at `path`, from the first server that responds. Null if none does. */
export async function listPods(fleet: Fleet, path: string): Promise<readonly PodObject[] | null> {
  for (const { name } of servers(fleet.cluster)) {
    const list = await fleet.get<{ items: PodObject[] }>(path, name);
    if (list !== null) return list.items;
  }
  return null;
}

/** How many pods of an application are ready and not terminating. Null while no server responds. */
export async function readyPods(fleet: Fleet, app: string): Promise<number | null> {
  return (await listPods(fleet, `${PODS}?labelSelector=app=${app}`))?.filter(isReady).length ?? null;
}

/** Runs `work`, and takes samples meanwhile. A slow sample does not delay the next. */
export async function sampleWhile<T>(
  work: () => Promise<void>,
  sample: () => Promise<T>,
  milliseconds: number,
): Promise<readonly T[]> {
  const samples = [sample()];
  const timer = setInterval(() => samples.push(sample()), milliseconds);
  await work().finally(() => clearInterval(timer));
  return Promise.all(samples);
}

/** Runs `work`, and returns the fewest ready pods that were seen meanwhile. */
export async function fewestReady(fleet: Fleet, app: string, work: () => Promise<void>): Promise<number> {
  const counts = await sampleWhile(work, () => readyPods(fleet, app), 1000);
  return Math.min(...counts.filter((count) => count !== null));
}
