import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { command } from '../helpers/command.js';
import { type Cluster, file, type Left } from './tools/tool.js';

/** The files of the self-signed certificate that all stand-in servers of a fleet present. */
export async function createCertificate(cluster: Cluster, folder: string): Promise<Left['files']> {
  const addresses = ['127.0.0.1', '::1', '0.0.0.0', cluster.virtual, ...cluster.nodes.map((node) => node.address)];
  const names = `subjectAltName=DNS:localhost,${addresses.map((address) => `IP:${address}`)}`;
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=k3s'.split(' ');
  await command('openssl', [...request, '-addext', names, '-keyout', 'tls.key', '-out', 'tls.crt'], { cwd: folder });
  return {
    '/opt/stand-in/tls/crt': file(await readFile(join(folder, 'tls.crt'), 'utf8')),
    '/opt/stand-in/tls/key': file(await readFile(join(folder, 'tls.key'), 'utf8'), 0o600),
  };
}
