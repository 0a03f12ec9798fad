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

interface Status {
  readonly last_run?: unknown;
  readonly swap?: unknown;
  readonly hosts?: Readonly<Record<string, Published>>;
  /** `spells` has the times at which the Node has stopped being Ready, in seconds since 1970 and in order. */
  readonly vote_only?: Readonly<Record<string, { readonly spells?: unknown }>>;
}

/** Parses `status.json` in the controller's ConfigMap; null if it is invalid. */
function parseStatus(text: string): Status | null {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function parseRecentStatus(text: string, now: number): Status | null {
  const status = parseStatus(text);
  // A missing or invalid time gives NaN, which is not recent either.
  return now - Date.parse(String(status?.last_run)) < MAX_AGE_MS ? status : null;
}

/** However old the status is, the controller resumes the swap that it names. */
export function namesSwap(text: string): boolean {
  return Boolean(parseStatus(text)?.swap);
}

/** The verdicts by node name. The controller measures continuously with the same limits, so fleet-role need not. */
export function parsePublishedFitness(text: string, now: number): ReadonlyMap<string, Omit<Fitness, 'host'>> | null {
  const hosts = parseRecentStatus(text, now)?.hosts;
  return hosts ? new Map(Object.entries(hosts).map(([node, published]) => [node, toFitness(published)])) : null;
}

/** By node name, how many seconds ago the controller last saw the Node stop being Ready. NaN if it recalls no such time. */
export function parseSecondsSinceOutage(text: string, now: number): ReadonlyMap<string, number> {
  const nodes = Object.entries(parseRecentStatus(text, now)?.vote_only ?? {});
  return new Map(
    nodes.map(([node, { spells }]) => [node, now / 1000 - Number(Array.isArray(spells) ? spells.at(-1) : undefined)]),
  );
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
