import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { Kubectl } from './kubectl/kubectl.js';

/** Go's errors for a certificate that is trusted, but not valid for the name. */
const WRONG_NAME =
  /x509: (?:certificate is valid for|certificate is not valid for any|cannot validate certificate for)/;

/**
 * Whether the certificate on a server's API port is valid for this name or IP address. kubectl connects to its own
 * server, so the name need not resolve there.
 */
export async function verifyCertificateName(server: Kubectl, name: string): Promise<Known<boolean>> {
  const [result] = await server.run([{ args: ['get', '--raw', '/ping', `--tls-server-name=${name}`] }]);
  if (result?.kind === 'ok') return known(true);
  const why = result?.why ?? 'the query was not sent';
  return WRONG_NAME.test(why) ? known(false) : unknown(why);
}
