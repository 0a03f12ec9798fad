import { addAbortListener } from 'node:events';
import { getProxyUrl } from '@actions/http-client/lib/proxy';
import { Agent, type Dispatcher, Pool, ProxyAgent, request } from 'undici8';
import { runningTimeout } from '#adapters/os/running-time.js';
import { realSleep, retryForAMinute, type Sleep, waitFor } from '#adapters/os/wait.js';
import { messageOf } from '#core/messages/errors.js';
import { type Known, known, outage, unknown } from '#core/state/observed/known.js';
import { formatBytes } from '#core/text/sizes.js';

// An upgrade downloads while it holds the cluster lock, so every wait and every size has a limit.
//
// undici does the transfer, because Node's `fetch` ignores the proxy variables by default. Its RetryAgent is not used,
// because it survives a cut transfer only if the server supports ranges. Nor is its EnvHttpProxyAgent, which reads
// NO_PROXY differently from the GitHub client: `example.org` would not cover `mirror.example.org`.

export interface DownloadOptions {
  readonly maxBytes: number;
  readonly signal?: AbortSignal | undefined;
  /** An attempt ends when nothing has arrived for this long. */
  readonly idleSeconds?: number;
  /** Covers all attempts, so that a trickle ends too. */
  readonly totalSeconds?: number;
  readonly sleep?: Sleep;
}

const IDLE_SECONDS = 60;
const TOTAL_SECONDS = 1800;
const MAX_PAUSE_SECONDS = 60;
const MAX_REDIRECTS = 20;
const REDIRECTS = new Set([301, 302, 303, 307, 308]);

interface Failure {
  /** Continues a sentence that starts with the URL. */
  readonly why: string;
  readonly isTransient?: boolean;
  readonly retryAfter?: string;
}

/** Downloads a file into memory. It starts again after a network error, a stall, 429 or 5xx. Failures are returned. */
export async function download(url: string, options: DownloadOptions): Promise<Known<Buffer>> {
  const { totalSeconds = TOTAL_SECONDS } = options;
  const { signal: deadline, cancel } = runningTimeout(totalSeconds);
  const signal = options.signal === undefined ? deadline : AbortSignal.any([deadline, options.signal]);
  const attempt = async (): Promise<Buffer | Failure> =>
    signal.aborted ? { why: 'was not requested' } : followRedirects(new URL(url), options, signal);
  const schedule = retryForAMinute({ sleep: options.sleep ?? realSleep(signal), signal });
  const result = await waitFor(attempt, {
    ...schedule,
    pauseSeconds: (last, count) => Math.max(schedule.pauseSeconds(last, count), readRequestedPause(last)),
    until: (last) => Buffer.isBuffer(last) || !last.isTransient,
  }).finally(cancel);
  if (Buffer.isBuffer(result)) return known(result);
  if (!signal.aborted) return (result.isTransient ? outage : unknown)(`${url} ${result.why}`);
  const cause = deadline.aborted ? `it took more than ${totalSeconds} seconds` : 'the run was cancelled';
  return unknown(`${url} could not be downloaded: ${cause}`);
}

/** In seconds. Retry-After is a number of seconds or a date. */
function readRequestedPause(result: Buffer | Failure): number {
  const { retryAfter = '' } = Buffer.isBuffer(result) ? {} : result;
  const requested = /^\d+$/.test(retryAfter) ? Number(retryAfter) : (Date.parse(retryAfter) - Date.now()) / 1000;
  return Math.min(requested || 0, MAX_PAUSE_SECONDS);
}

async function followRedirects(first: URL, options: DownloadOptions, signal: AbortSignal): Promise<Buffer | Failure> {
  try {
    for (let url = first, redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
      const result = await get(url, options, signal);
      if (!(result instanceof URL)) return result;
      if (result.protocol !== 'https:' && result.protocol !== url.protocol)
        return { why: 'redirects to a URL that is not https' };
      url = result;
    }
    return { why: `redirects more than ${MAX_REDIRECTS} times` };
  } catch (error) {
    // If a name has several addresses and all fail, Node's error has no message of its own.
    const cause: unknown = error instanceof AggregateError ? error.errors[0] : error;
    return { why: `could not be downloaded: ${messageOf(cause)}`, isTransient: true };
  }
}

/** One request on a connection of its own. A redirect returns its target, and a network error is thrown. */
async function get(
  url: URL,
  { maxBytes, idleSeconds = IDLE_SECONDS }: DownloadOptions,
  signal: AbortSignal,
): Promise<Buffer | URL | Failure> {
  // A request notices its signal only once it is connected, so the end is awaited beside it.
  const { promise: ended, reject: end } = Promise.withResolvers<never>();
  const dispatcher = dispatcherFor(url, end);
  const listener = addAbortListener(signal, () => end(signal.reason));
  const idle = setTimeout(() => end(new Error(`nothing arrived for ${idleSeconds} seconds`)), idleSeconds * 1000);
  const receive = async (): Promise<Buffer | URL | Failure> => {
    const { statusCode, headers, body } = await request(url, { dispatcher, headers: { 'user-agent': 'fleet-role' } });
    // Closing the connection fails a body that was not read.
    body.on('error', () => {});
    if (REDIRECTS.has(statusCode) && typeof headers.location === 'string') return new URL(headers.location, url);
    if (statusCode !== 200) {
      const isTransient = statusCode === 429 || statusCode >= 500;
      return { why: `returned HTTP ${statusCode}`, isTransient, retryAfter: String(headers['retry-after'] ?? '') };
    }
    const chunks: Buffer[] = [];
    let size = 0;
    for await (const chunk of body as AsyncIterable<Buffer>) {
      idle.refresh();
      size += chunk.length;
      if (size > maxBytes) return { why: `is larger than ${formatBytes(maxBytes)}` };
      chunks.push(chunk);
    }
    return Buffer.concat(chunks);
  };
  try {
    return await Promise.race([receive(), ended]);
  } finally {
    clearTimeout(idle);
    listener[Symbol.dispose]();
    await dispatcher.destroy();
  }
}

/** A single transfer gains nothing from HTTP/2, which undici would otherwise negotiate. */
function dispatcherFor(url: URL, onFailure: (error: Error) => void): Dispatcher {
  const proxy = getProxyUrl(url);
  if (!proxy?.hostname) return new Agent({ allowH2: false });
  const login = `${proxy.username}:${proxy.password}`;
  return new ProxyAgent({
    uri: proxy.origin,
    allowH2: false,
    // Without a tunnel, a request to an http mirror would bypass the handler below.
    proxyTunnel: true,
    ...(login !== ':' && { token: `Basic ${Buffer.from(login).toString('base64')}` }),
    // If a proxy closes the connection without an answer, undici would reconnect without a pause or a limit.
    clientFactory: (origin, options) =>
      new Pool(origin, options).on('disconnect', (_origin, _targets, error) => {
        if (error.code === 'UND_ERR_SOCKET') onFailure(new Error('the proxy closed the connection'));
      }),
  });
}
