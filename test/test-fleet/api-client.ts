import { Agent, type RequestOptions, request } from 'node:https';
import { text } from 'node:stream/consumers';

export interface ApiResponse {
  /** 0 if the server did not respond. */
  readonly status: number;
  readonly body: string;
}

export type Credentials = Pick<RequestOptions, 'auth' | 'cert' | 'key'> & { readonly token?: string };

/** The credentials in the output of `kubectl config view --raw -o json`. */
export function credentialsIn(kubeconfig: string): Credentials {
  const { user } = JSON.parse(kubeconfig).users[0];
  if (user.token !== undefined) return { token: user.token };
  return { cert: atob(user['client-certificate-data']), key: atob(user['client-key-data']) };
}

/**
 * Some tests sample the API several times a second, and a TLS handshake for each request would take a sixth of two
 * cores. A connection is kept only for a moment, because tests turn machines off.
 */
const agent = new Agent({ keepAlive: true, timeout: 500 });

/** One request to a server of the test fleet. */
export function send(method: string, url: string, credentials: Credentials, object?: object): Promise<ApiResponse> {
  const { token, ...rest } = credentials;
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const options = { ...rest, method, headers, signal: AbortSignal.timeout(10_000), rejectUnauthorized: false };
  return new Promise((resolve) => {
    const fail = (error: Error): void => resolve({ status: 0, body: error.message });
    const attempt = (connection: Agent | false): void => {
      const sent = request(url, { ...options, agent: connection }, (response) => {
        text(response).then((body) => resolve({ status: response.statusCode ?? 0, body }), fail);
      });
      // A kept connection may be that of a server process which has ended since.
      sent.on('error', (error) => (sent.reusedSocket ? attempt(false) : fail(error))).end(JSON.stringify(object));
    };
    attempt(agent);
  });
}
