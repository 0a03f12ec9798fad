import { explainHost } from '../fleet/explain.js';
import type { RunReport } from '../report/run.js';
import { type CommandContext, requireHost } from './context.js';
import { planOffline } from './plan.js';

/** Shows why a host has its role, without contacting it. */
export function explain(context: CommandContext): RunReport {
  requireHost(context);
  const { fleets, settings } = context;
  const explanation = fleets.inventory && explainHost(fleets.head, fleets.inventory, settings.host ?? '');
  if (explanation === null) throw new Error(`${settings.host} is in the fleet but has no explanation`);
  return { ...planOffline(context), explanation };
}
