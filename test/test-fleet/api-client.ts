import { type RequestOptions, request } from 'node:https';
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

/** One request to a server of the test fleet. */
export function send(method: string, url: string, credentials: Credentials, object?: object): Promise<ApiResponse> {
  const { token, ...rest } = credentials;
  const headers = { 'content-type': 'application/json', ...(token && { authorization: `Bearer ${token}` }) };
  const signal = AbortSignal.timeout(10_000);
  return new Promise((resolve) => {
    const fail = (error: Error): void => resolve({ status: 0, body: error.message });
    request(url, { ...rest, method, headers, signal, agent: false, rejectUnauthorized: false }, (response) => {
      text(response).then((body) => resolve({ status: response.statusCode ?? 0, body }), fail);
    })
      .on('error', fail)
      .end(JSON.stringify(object));
  });
}
