import { Session } from 'node:inspector/promises';

/**
 * The seconds that `work` spends in fleet-role's source, and in the libraries that the source calls. The simulated
 * hosts share the process, and their cost grows with the cluster too, so the process's own CPU time would not do.
 */
export async function ownSeconds(work: () => Promise<unknown>): Promise<number> {
  const inspector = new Session();
  inspector.connect();
  await inspector.post('Profiler.enable');
  await inspector.post('Profiler.start');
  await work();
  const { profile } = await inspector.post('Profiler.stop');
  inspector.disconnect();

  // A sample belongs to the innermost of its frames that is in this repository. A parent precedes its children.
  const own = new Set<number>();
  for (const { id, callFrame, children = [] } of profile.nodes) {
    if (callFrame.url.includes(SOURCE)) own.add(id);
    if (callFrame.url.includes(TESTS)) own.delete(id);
    if (own.has(id)) for (const child of children) own.add(child);
  }
  const { samples = [], timeDeltas = [] } = profile;
  return samples.reduce((sum, id, index) => sum + (own.has(id) ? timeDeltas[index] : 0), 0) / 1e6;
}

const SOURCE = new URL('../../src/', import.meta.url).pathname;
const TESTS = new URL('../', import.meta.url).pathname;
