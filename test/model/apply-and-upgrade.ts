import { readSettings } from '#core/settings/settings.js';
import { applyAndUpgrade } from '#engine/commands/maintenance/upgrade-after-apply.js';
import { type Assessment, assess } from '#engine/reconcile/assess/assess.js';
import type { ApplyOptions, ApplyResult } from '#engine/reconcile/executor/apply-options.js';

/**
 * Runs both passes of an apply with `fleet_role_upgrade`, through the command's own code. `history` is what an
 * assessment needs besides the clients, and `onUpgrade` is called between the passes.
 */
export async function runBothPasses(
  first: Assessment,
  options: ApplyOptions,
  history: object,
  onUpgrade: () => void,
): Promise<ApplyResult> {
  const context = {
    ...history,
    settings: { ...readSettings(() => ''), stepTimeout: options.retryTimeoutSeconds },
    event: { mode: 'apply', contactsHosts: true },
    io: { env: {}, signal: options.signal, progress() {}, during: (_title, work) => work() },
    inputs: [first.input],
  };
  const accessFor = ({ intent }) => ({
    clients: () => options,
    assess: (input) => assess(input, { ...options, ...history, intent }),
    forContext(second) {
      onUpgrade();
      return accessFor(second);
    },
  });
  const report = await applyAndUpgrade(context, accessFor(context), [first]);
  const failures = report.failures.map(({ step, cause }) => {
    const [action, host] = step?.split(' ') ?? [];
    return { kind: step === null ? 'run' : 'step', step: { action, host }, reason: cause };
  });
  return { plan: report.plan.clusters[0], failures };
}
