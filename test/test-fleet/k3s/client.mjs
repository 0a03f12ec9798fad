// HTTP requests to supervisors, API servers and etcd.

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

/** Sends `body` as JSON and returns the text of the response. Other options are those of `http.request`. */
export function send(url, { body, timeout = 30_000, ...options } = {}) {
  return new Promise((resolve, reject) => {
    const fail = (error) => reject(new HttpError(0, `${url}: ${error.message}`));
    const defaults = { method: body === undefined ? 'GET' : 'POST', rejectUnauthorized: false, timeout };
    const request = (url.startsWith('https:') ? https : http).request(url, { ...defaults, ...options }, (response) => {
      const { statusCode } = response;
      text(response).then((all) => (statusCode < 300 ? resolve(all) : reject(new HttpError(statusCode, all))), fail);
    });
    request.on('timeout', () => request.destroy(new Error('request timed out')));
    request.on('error', fail).end(JSON.stringify(body));
  });
}

/** Calls the supervisor at `url`. The option `auth` is `server:TOKEN` or `node:TOKEN`. */
export const callSupervisor = (url, path, options) => send(new URL(path, url).href, options);
