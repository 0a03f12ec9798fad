import type { Fitness } from './fitness.js';

/** What the role controller of the collection exadev.github_runner publishes of one node. */
interface Published {
  readonly role?: unknown;
  readonly verdict?: unknown;
  readonly reasons?: unknown;
  readonly metrics?: Readonly<Record<string, unknown>>;
}

/** Milliseconds; it publishes every quarter of a minute. */
const STALE = 600_000;

/**
 * The verdicts in the `status.json` of its ConfigMap `fleet-role-status`, by node name; null where that is old or no
 * status. It measures in the cluster all the time, by the same limits, so nothing is measured again.
 */
export function readPublished(text: string, now: number): ReadonlyMap<string, Omit<Fitness, 'host'>> | null {
  let status: { readonly last_run?: unknown; readonly hosts?: Readonly<Record<string, Published>> } | null;
  try {
    status = JSON.parse(text);
  } catch {
    return null;
  }
  if (!status?.hosts || !(now - Date.parse(String(status.last_run)) < STALE)) return null;
  return new Map(
    Object.entries(status.hosts).map(([node, { role, verdict, reasons, metrics = {} }]) => {
      const disk = metrics.wal_fsync_p99_ms ?? metrics.fdatasync_p99_ms;
      const known = Object.entries(metrics).filter(([, value]) => value !== null && value !== undefined);
      const fitness: Omit<Fitness, 'host'> = {
        isServer: role === 'voter',
        verdict: verdict === 'fit' || verdict === 'unfit' ? verdict : 'unknown',
        reasons: Array.isArray(reasons) ? reasons.map(String) : [],
        metrics: known.map(([name, value]) => `${name.replaceAll('_', ' ')} ${value}`),
        disk: typeof disk === 'number' ? disk : null,
      };
      return [node, fitness];
    }),
  );
}
