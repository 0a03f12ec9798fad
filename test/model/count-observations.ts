import { MaintainedFleet } from './maintenance.js';

/** How often the command inspects a host of a cluster with three servers. */
export async function countObservations(
  mode: 'restart' | 'upgrade',
  hosts: number,
  stepSeconds: number,
): Promise<number> {
  const fleet = new MaintainedFleet(Array.from({ length: hosts }, (_, index) => (index < 3 ? 'SS' : 'AA')));
  let count = 0;
  const { result } = await fleet.run(mode, { stepSeconds, onObserve: () => count++ });
  if (result !== 'applied' || fleet.summary.restarted.length !== hosts)
    throw new Error(`The ${mode} has not finished.`);
  return count;
}
