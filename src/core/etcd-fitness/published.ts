import type { Fitness } from './fitness.js';

/** What the role controller of the exadev.github_runner collection publishes about one node, under its own keys. */
interface Published {
  readonly role?: unknown;
  readonly verdict?: unknown;
  readonly reasons?: unknown;
  readonly figures?: Readonly<Record<string, unknown>>;
}

/** The controller publishes every 15 seconds. */
const MAX_AGE_MS = 600_000;

/**
 * Reads the verdicts by node name from `status.json` in the ConfigMap `fleet-role-status`; null if it is stale or
 * invalid. The controller measures continuously with the same limits, so fleet-role need not measure again.
 */
export function parsePublishedFitness(text: string, now: number): ReadonlyMap<string, Omit<Fitness, 'host'>> | null {
  let status: { readonly last_run?: unknown; readonly hosts?: Readonly<Record<string, Published>> } | null;
  try {
    status = JSON.parse(text);
  } catch {
    return null;
  }
  if (!status?.hosts) return null;
  // A missing or invalid time gives NaN, which is not recent either.
  const isRecent = now - Date.parse(String(status.last_run)) < MAX_AGE_MS;
  if (!isRecent) return null;
  return new Map(Object.entries(status.hosts).map(([node, published]) => [node, toFitness(published)]));
}

function toFitness({ role, verdict, reasons, figures = {} }: Published): Omit<Fitness, 'host'> {
  const disk = figures.wal_fsync_p99_ms ?? figures.fdatasync_p99_ms;
  const known = Object.entries(figures).filter(([, value]) => value !== null && value !== undefined);
  return {
    isServer: role === 'voter',
    verdict: verdict === 'fit' || verdict === 'unfit' ? verdict : 'unknown',
    reasons: Array.isArray(reasons) ? reasons.map(String) : [],
    metrics: known.map(([name, value]) => `${name.replaceAll('_', ' ')} ${value}`),
    disk: typeof disk === 'number' ? disk : null,
  };
}
