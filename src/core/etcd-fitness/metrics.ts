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

/** A bucket of a Prometheus histogram. It counts all samples up to its bound in seconds, including earlier buckets. */
interface Bucket {
  readonly upTo: number;
  readonly count: number;
}

const NO_BUCKET: Bucket = { upTo: 0, count: 0 };

/**
 * A quantile in milliseconds of each series of a Prometheus histogram, interpolated linearly within a bucket.
 * Series with too few samples are omitted. etcd 3.4 to 3.6 expose the same histograms.
 */
export function histogramQuantiles(text: Metrics, histogram: string, quantile: number): readonly number[] {
  return parseSeries(text, histogram).flatMap((buckets) => {
    const sorted = buckets.toSorted((a, b) => a.upTo - b.upTo);
    const rank = (sorted.at(-1)?.count ?? 0) * quantile;
    if (rank < MIN_SAMPLES * quantile) return [];
    const index = sorted.findIndex(({ count }) => count >= rank);
    const bucket = sorted[index] ?? NO_BUCKET;
    const previous = sorted[index - 1] ?? NO_BUCKET;
    // The last bucket has no upper bound, so its lower bound is used.
    if (bucket.upTo === Number.POSITIVE_INFINITY) return [previous.upTo * 1000];
    const within = ((bucket.upTo - previous.upTo) * (rank - previous.count)) / (bucket.count - previous.count);
    return [(previous.upTo + within) * 1000];
  });
}

/** Parses lines such as `NAME_bucket{To="a1",le="0.002"} 17`. Those that differ only in `le` form one series. */
function parseSeries(text: Metrics, histogram: string): readonly (readonly Bucket[])[] {
  const series = new Map<string, Bucket[]>();
  for (const [, labels = '', value = ''] of text.matchAll(new RegExp(`^${histogram}_bucket\\{(.*)\\} (\\S+)$`, 'gm'))) {
    const bound = /(?:^|,)le="([^"]*)"/.exec(labels)?.[1] ?? '';
    const otherLabels = labels.replace(/(?:^|,)le="[^"]*"/, '');
    const buckets = series.get(otherLabels) ?? [];
    buckets.push({ upTo: bound === '+Inf' ? Number.POSITIVE_INFINITY : Number(bound), count: Number(value) });
    series.set(otherLabels, buckets);
  }
  return [...series.values()];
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
