import { isLoopback } from '#core/fleet/join-urls.js';
import { withoutBrackets } from '#core/fleet/topology/connection.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import { sha256 } from '../sha256.js';
import type { DownloadOptions } from './download.js';

const GITHUB_RELEASES = 'https://github.com/k3s-io/k3s/releases/download';

const BINARIES = { amd64: 'k3s', arm64: 'k3s-arm64', arm: 'k3s-armhf' } as const;

type Architecture = keyof typeof BINARIES;

/** Maps the output of `uname -m` as k3s's installer does. */
export function parseArchitecture(machine: string): Architecture | null {
  if (machine === 'x86_64' || machine === 'amd64') return 'amd64';
  if (machine === 'aarch64' || machine === 'arm64') return 'arm64';
  return machine.startsWith('arm') ? 'arm' : null;
}

/** The SHA-256 of a release's files for one architecture. */
interface Checksums {
  readonly binary: string;
  readonly imageArchives: readonly string[];
}

/** The files of k3s releases. Each is downloaded at most once, to where fleet-role runs. Failures are returned. */
export interface Releases {
  /** The base URL, if the files cross a network without TLS. */
  readonly insecureMirror: string | undefined;
  checksums(version: string, architecture: Architecture): Promise<Known<Checksums>>;
  /** The binary, if it matches its checksum. */
  binary(version: string, architecture: Architecture): Promise<Known<Buffer>>;
}

const MAX_CHECKSUMS_BYTES = 2 ** 20;
const MAX_BINARY_BYTES = 256 * 2 ** 20;

/** A file is at `BASE/VERSION/FILE`. */
export function openReleases(base = GITHUB_RELEASES, signal?: AbortSignal): Releases {
  const { protocol, hostname } = new URL(base);
  const downloads = new Map<string, Promise<Known<Buffer>>>();
  const urlOf = (version: string, file: string): string => `${base}/${encodeURIComponent(version)}/${file}`;

  const fetchOnce = (url: string, maxBytes: number): Promise<Known<Buffer>> => {
    const pending = downloads.get(url) ?? loadAndDownload(url, { maxBytes, signal });
    downloads.set(url, pending);
    return pending;
  };

  const checksums: Releases['checksums'] = async (version, architecture) => {
    const url = urlOf(version, `sha256sum-${architecture}.txt`);
    const list = await fetchOnce(url, MAX_CHECKSUMS_BYTES);
    if (list.kind === 'unknown') return list;
    const files = [...list.value.toString().matchAll(/^([0-9a-f]{64}) [ *](\S+)\r?$/gm)];
    const digestsOf = (test: (name: string) => boolean): readonly string[] =>
      files.flatMap(([, digest = '', name = '']) => (test(name) ? digest : []));
    const [binary] = digestsOf((name) => name === BINARIES[architecture]);
    if (binary === undefined) return unknown(`${url} has no checksum for ${BINARIES[architecture]}`);
    return known({ binary, imageArchives: digestsOf((name) => name.startsWith('k3s-airgap-images')) });
  };

  return {
    insecureMirror: protocol === 'http:' && !isLoopback(withoutBrackets(hostname)) ? base : undefined,
    checksums,
    async binary(version, architecture) {
      const expected = await checksums(version, architecture);
      if (expected.kind === 'unknown') return expected;
      const url = urlOf(version, BINARIES[architecture]);
      const file = await fetchOnce(url, MAX_BINARY_BYTES);
      if (file.kind === 'unknown' || sha256(file.value) === expected.value.binary) return file;
      return unknown(`${url} does not match its checksum in sha256sum-${architecture}.txt`);
    },
  };
}

/** The HTTP client is slow to load, and most runs download nothing. */
async function loadAndDownload(url: string, options: DownloadOptions): Promise<Known<Buffer>> {
  const { download } = await import('./download.js');
  return download(url, options);
}
