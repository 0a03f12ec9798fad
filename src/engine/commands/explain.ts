// `fleet-role explain HOST` shows why a host has its role, without contacting it. In order, it:
//
// 1. checks that the host is in a cluster;
// 2. traces its role and settings to their lines in the inventory;
// 3. adds an offline plan to the report.
//
// It takes no steps. `explainHost` decides what is shown.

import { explainHost } from '#core/fleet/explain.js';
import type { RunReport } from '#core/report/run-report.js';
import type { CommandContext } from './invocation/context.js';
import { requireHost } from './invocation/select-clusters.js';
import { planMerge } from './merge-prediction/plan-merge.js';

export async function explain(context: CommandContext): Promise<RunReport> {
  requireHost(context);
  const { fleets, settings } = context;
  const explanation = fleets.inventory && explainHost(fleets.head, fleets.inventory, settings.host ?? '');
  if (explanation === null) throw new Error(`${settings.host} is in the fleet but has no explanation`);
  // The earlier runs on GitHub have no bearing on a host's role.
  const io = { ...context.io, listEarlierRuns: undefined };
  return { ...(await planMerge({ ...context, io })), explanation };
}
