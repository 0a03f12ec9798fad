// HTTP requests to supervisors, API servers and etcd.

import { createHash } from 'node:crypto';
import http from 'node:http';
import https from 'node:https';
import { text } from 'node:stream/consumers';

/** A response with an error status, or no response at all (status 0). */
export class HttpError extends Error {
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

const agent = new https.Agent({ keepAlive: true, timeout: 60_000 });
let trustedCa;

/** From now on, this process accepts only servers with a certificate from this authority. */
export function trust(ca) {
  trustedCa = ca;
}

/**
 * Trusts the cluster at `url`, unless its certificate lacks the name or the token names another authority. Returns the
 * CA certificate. `options` are those of the request that verifies it. (`getCACerts` in pkg/clientaccess/token.go)
 */
export async function trustCluster(url, token, options = {}) {
  const download = (more, failure) =>
    callSupervisor(url, '/cacerts', { ...more, timeout: 10_000 }).catch((error) => {
      throw new HttpError(0, `${failure}: ${error.message}`);
    });
  const ca = await download({ rejectUnauthorized: false }, 'failed to get CA certs');
  await download({ ...options, ca }, 'CA cert validation failed');
  const hash = createHash('sha256').update(ca).digest('hex');
  const [, expected = hash] = /^K10(\w+)::/.exec(token) ?? [];
  if (hash !== expected) {
    throw new Error(`token CA hash does not match the Cluster CA certificate hash: ${expected} != ${hash}`);
  }
  trust(ca);
  return ca;
}

/** Sends `body` as JSON and returns the text of the response. Other options are those of `http.request`. */
export function send(url, { body, timeout = 30_000, ...options } = {}) {
  return new Promise((resolve, reject) => {
    const fail = (error) => reject(new HttpError(0, `${url}: ${error.message}`));
    const defaults = { method: body === undefined ? 'GET' : 'POST', ca: trustedCa, timeout };
    const request = (url.startsWith('https:') ? https : http).request(
      url,
      { ...defaults, ...(url.startsWith('https:') && { agent }), ...options },
      (response) => {
        const { statusCode } = response;
        text(response).then((all) => (statusCode < 300 ? resolve(all) : reject(new HttpError(statusCode, all))), fail);
      },
    );
    request.on('timeout', () => request.destroy(new Error('request timed out')));
    request.on('error', fail).end(JSON.stringify(body));
  });
}

/** Calls the supervisor at `url`. The option `auth` is `server:TOKEN` or `node:TOKEN`. */
export const callSupervisor = (url, path, options) => send(new URL(path, url).href, options);
