import type { Logger } from '../log.js';
import type { RunReport } from '../report/run.js';
import { describeStep } from '../report/text.js';

/** Returns a callback that logs each running step and each wait message once. */
export function createProgressLog(logger: Logger): (report: RunReport) => void {
  const logged = new Set<string>();
  const totals = new Map<string, number>();
  const isNew = (key: string): boolean => logged.size < logged.add(key).size;
  return ({ plan, waitsFor }) => {
    for (const { cluster, steps } of plan.clusters) {
      for (const step of steps.filter(({ state }) => state === 'running')) {
        if (!isNew(`${cluster.name} ${step.number}`)) continue;
        // The plan is recomputed after every batch, and is shorter while a change is refused.
        const total = Math.max(totals.get(cluster.name) ?? 0, steps.length);
        totals.set(cluster.name, total);
        logger.group(`${step.isRollback ? 'Rollback:' : `${step.number}/${total} `} ${describeStep(step)}`);
      }
    }
    if (waitsFor !== null && isNew(waitsFor)) logger.info(`      ${waitsFor}`);
  };
}
