/** The output of a host's measurement script, including etcd's metrics: one `NAME VALUE` pair per line. */
export type Metrics = string;

/** The number at the end of the first line with this prefix; null if there is none. */
export function metricValue(text: Metrics, prefix: string): number | null {
  const line = text.split('\n').find((each) => each.startsWith(prefix));
  const value = Number(/([\d.eE+-]+)(?: kB)?\s*$/.exec(line ?? '')?.[1] ?? Number.NaN);
  return Number.isFinite(value) ? value : null;
}

/** With fewer samples, a single slow one would determine the 99th percentile. */
const MIN_SAMPLES = 100;

/**
 * A quantile in milliseconds of each series of a Prometheus histogram, interpolated linearly within a bucket.
 * Series with too few samples are omitted. etcd 3.4 to 3.6 expose the same histograms.
 */
export function histogramQuantiles(text: Metrics, histogram: string, quantile: number): readonly number[] {
  const series = new Map<string, [upTo: number, count: number][]>();
  for (const [, labels = '', value = ''] of text.matchAll(new RegExp(`^${histogram}_bucket\\{(.*)\\} (\\S+)$`, 'gm'))) {
    const upTo = /(?:^|,)le="([^"]*)"/.exec(labels)?.[1] ?? '';
    const others = labels.replace(/(?:^|,)le="[^"]*"/, '');
    const buckets = series.get(others) ?? [];
    buckets.push([upTo === '+Inf' ? Number.POSITIVE_INFINITY : Number(upTo), Number(value)]);
    series.set(others, buckets);
  }
  return [...series.values()].flatMap((buckets) => {
    const sorted = buckets.toSorted(([a], [b]) => a - b);
    const rank = (sorted.at(-1)?.[1] ?? 0) * quantile;
    const index = sorted.findIndex(([, count]) => count >= rank);
    const [[upTo, count], [from, before]] = [sorted[index] ?? [0, 0], sorted[index - 1] ?? [0, 0]];
    if (rank < MIN_SAMPLES * quantile) return [];
    // The last bucket has no upper bound, so its lower bound is used.
    const within = upTo === Number.POSITIVE_INFINITY ? 0 : ((upTo - from) * (rank - before)) / (count - before);
    return [(from + within) * 1000];
  });
}

/**
 * The 90th percentile in milliseconds of the write times that `dd` printed; null if there are none. A higher percentile
 * would reflect a busy agent's workload rather than its disk.
 */
export function writeLatencyP90(text: Metrics): number | null {
  // Skip the first write, which also creates the file.
  const times = [...text.matchAll(/copied, ([\d.e-]+) s/g)].map(([, seconds]) => Number(seconds) * 1000).slice(1);
  return times.toSorted((a, b) => a - b)[Math.ceil(times.length * 0.9) - 1] ?? null;
}
