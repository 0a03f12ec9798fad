import type { Logger } from '../log.js';
import type { RunReport } from '../report/run.js';
import { describeStep } from '../report/text.js';

/** Returns a callback that logs each running step and each wait message once. */
export function createProgressLog(logger: Logger): (report: RunReport) => void {
  const logged = new Set<string>();
  return ({ plan, waitsFor }) => {
    const steps = plan.clusters.flatMap((cluster) => cluster.steps);
    const logOnce = (line: string, log: (line: string) => void): void => {
      if (!logged.has(line)) log(line);
      logged.add(line);
    };
    for (const step of steps.filter(({ state }) => state === 'running')) {
      logOnce(`${step.number}/${steps.length}  ${describeStep(step)}`, logger.group);
    }
    if (waitsFor !== null) logOnce(`      ${waitsFor}`, logger.info);
  };
}
