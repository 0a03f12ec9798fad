/** What a host said of itself, as `hosts/figures.ts` asks for it: one `NAME VALUE` a line, metrics of etcd among them. */
export type Metrics = string;

/** The last word of the first line that begins so; null where none does. */
export function figure(text: Metrics, start: string): number | null {
  const line = text.split('\n').find((each) => each.startsWith(start));
  const value = Number(/([\d.eE+-]+)(?: kB)?\s*$/.exec(line ?? '')?.[1] ?? Number.NaN);
  return Number.isFinite(value) ? value : null;
}

/** Fewer samples than this have no hundredth of their own: a single slow one would decide. */
const ENOUGH = 100;

/**
 * The duration that 99 of 100 stayed below, in milliseconds, from a histogram in Prometheus's text format, for each set of
 * its other labels; values within a bucket are taken to be spread evenly. Histograms with fewer than 100 samples are left
 * out. etcd 3.4 to 3.6 give the same ones.
 */
export function tails(text: Metrics, histogram: string): readonly number[] {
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
    const wanted = (sorted.at(-1)?.[1] ?? 0) * 0.99;
    const index = sorted.findIndex(([, count]) => count >= wanted);
    const [[upTo, count], [from, before]] = [sorted[index] ?? [0, 0], sorted[index - 1] ?? [0, 0]];
    if (wanted < ENOUGH * 0.99) return [];
    // Above the last bound nobody knows how far.
    const within = upTo === Number.POSITIVE_INFINITY ? 0 : ((upTo - from) * (wanted - before)) / (count - before);
    return [(from + within) * 1000];
  });
}

/**
 * What 9 of 10 writes stayed below, in milliseconds, from what `dd` says of each; null without any. The jobs of a busy agent
 * hold up some of them, whatever the disk is.
 */
export function writeTail(text: Metrics): number | null {
  // The first one makes the file.
  const times = [...text.matchAll(/copied, ([\d.e-]+) s/g)].map(([, seconds]) => Number(seconds) * 1000).slice(1);
  return times.toSorted((a, b) => a - b)[Math.ceil(times.length * 0.9) - 1] ?? null;
}
