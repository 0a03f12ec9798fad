import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { type Connector, createConnector } from '#adapters/hosts/ssh/connection.js';
import { RecordingLogger } from '../helpers/recording-logger.js';
import type { Fleet } from '../test-fleet/fleet.js';

/** fleet-role's SSH connector, with the fleet's key and host keys. The caller closes it. */
export async function connectorFor(fleet: Fleet): Promise<Connector> {
  return createConnector({
    temp: tmpdir(),
    privateKeys: [await readFile(fleet.privateKeyFile, 'utf8')],
    knownHosts: await fleet.knownHosts(),
    sshUser: 'fleet',
    useInventoryKeyFiles: false,
    logger: new RecordingLogger(),
  });
}
