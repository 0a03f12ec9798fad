import { type Fleet, isNative, type ToolName } from '../test-fleet/fleet.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { volumePath } from '../test-fleet/tools/collection-project.js';
import { runInNode } from './host-state.js';

/** The copies of the admin kubeconfig on a Compose server of the collection. */
export const ADMIN_KUBECONFIGS = [
  `${volumePath('k3s-data')}/admin-kubeconfig.yaml`,
  `${volumePath('k3s-kubeconfig')}/kubeconfig.yaml`,
  `${DIRECTORY}/kubeconfig/kubeconfig.yaml`,
];

/**
 * The paths of the CA keys, admin kubeconfigs and datastores on a host, one per line. `server` is a running server of
 * the same runtime, which has the CA keys to search for.
 */
export async function leftoverKeys(fleet: Fleet, tool: ToolName, host: string, server: string): Promise<string> {
  const keyLines = 'for key in $(find /var/lib/rancher/k3s/server/tls -name "*-ca.key"); do sed -n 3p $key; done';
  const secrets = await runInNode(fleet.machine(server), tool, 'server', keyLines);
  const patterns = secrets.trim().replace(/^/gm, '-e ').replaceAll('\n', ' ');
  // The scan covers Docker's volumes and the layers of stopped containers, and skips the programs in them.
  const places = `/etc /root /home /tmp /opt /srv /var/lib/rancher ${isNative(tool) ? '' : `/var/lib/docker ${DIRECTORY}`}`;
  const files = `find ${places} \\( -name usr -o -name proc -o -name sys \\) -prune -o -type f -size +0`;
  const byName = `${files} \\( -name k3s.yaml -o -name '*kubeconfig.yaml' -o -path '*/member/snap/db' \\) -print`;
  return (await fleet.machine(host).try(`${files} -size -2048k -exec grep -lF ${patterns} {} +; ${byName}`)).stdout;
}
