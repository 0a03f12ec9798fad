import { memoizeByValue } from '#core/cache/memoize.js';

/** An exact k3s release. Semantic versioning does not fit, because it ignores the revision after `+`. */
export interface K3sVersion {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
  /** The number of a release candidate; null for a final release. */
  readonly candidate: number | null;
  /** The 2 of `+k3s2`; null if the text has none. */
  readonly revision: number | null;
  /** The release as k3s spells it. */
  readonly text: string;
}

/** The first release on which roles can change. */
export const OLDEST_SUPPORTED = '1.30.3';

const VERSION = /^v?(\d+)\.(\d+)\.(\d+)(?:-rc\.?(\d+))?(?:(?:[+-]|%2B)k3s(\d+))?(?:[+-][\w.+-]+)?$/i;

/** Parses a release (`v1.33.4+k3s1`) or an image tag (`v1.33.4-k3s1`). Null for a channel: `stable` or `v1.33`. */
export const parseK3sVersion = memoizeByValue((text): K3sVersion | null => {
  const match = VERSION.exec(text.trim());
  if (match === null) return null;
  const [, major, minor, patch, candidate, revision] = match;
  return {
    major: Number(major),
    minor: Number(minor),
    patch: Number(patch),
    candidate: candidate === undefined ? null : Number(candidate),
    revision: revision === undefined ? null : Number(revision),
    text: `v${major}.${minor}.${patch}${candidate ? `-rc${candidate}` : ''}${revision ? `+k3s${revision}` : ''}`,
  };
});

/** Negative if `a` is older. A missing revision matches any revision. */
export function compareK3sVersions(a: K3sVersion, b: K3sVersion): number {
  const stage = ({ candidate }: K3sVersion): number => candidate ?? Number.MAX_SAFE_INTEGER;
  const revisions = a.revision === null || b.revision === null ? 0 : a.revision - b.revision;
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch || revisions || stage(a) - stage(b);
}

function compareTexts(one: string, other: string): number {
  const [a, b] = [parseK3sVersion(one), parseK3sVersion(other)];
  return a === null || b === null ? 0 : compareK3sVersions(a, b);
}

/** False unless both are exact releases. */
export function isOlderThan(version: string, other: string): boolean {
  return compareTexts(version, other) < 0;
}

/** False unless both are exact releases. */
export function versionsDiffer(one: string, other: string): boolean {
  return compareTexts(one, other) !== 0;
}

/** Empty if none of them is an exact release. */
export function oldestOf(versions: Iterable<string>): string {
  return [...versions].filter((each) => parseK3sVersion(each) !== null).sort(compareTexts)[0] ?? '';
}

/** The minor release of an exact version, or of a channel such as `v1.33`. */
export function minorReleaseOf(text: string): number | null {
  return (parseK3sVersion(text) ?? parseK3sVersion(`${text}.0`))?.minor ?? null;
}

/** The name of the release to download. Every version has a first revision. */
export function releaseOf(version: string): string {
  return parseK3sVersion(version)?.revision === null ? `${version}+k3s1` : version;
}

/** Whether `one` belongs to a later minor release than `other`. False if either names no minor release. */
export function isNewerMinor(one: string, other: string): boolean {
  return (minorReleaseOf(one) ?? 0) > (minorReleaseOf(other) ?? Infinity);
}
