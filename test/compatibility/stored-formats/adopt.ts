// Puts a running test fleet into the state in which a release left it.
import type { Fleet } from '../../test-fleet/fleet.js';
import type { Machine } from '../../test-fleet/machine.js';
import { installed } from '../../test-fleet/tools/install-script.js';
import { file, servers } from '../../test-fleet/tools/tool.js';
import {
  type AdoptedHost,
  clusterObjects,
  composeFiles,
  composeListing,
  type Format,
  PROJECT,
  released,
  systemdFiles,
} from './releases.js';

export type Runtime = 'systemd' | 'compose';

/** Needs the layout `install-script` or `example`. mini-4 stays cordoned, as after an interrupted run. */
export async function adopt(fleet: Fleet, format: Format, runtime: Runtime, commit: string): Promise<void> {
  const identity = (await fleet.get<{ metadata: { uid: string } }>('/api/v1/namespaces/kube-system'))?.metadata.uid;
  if (identity === undefined) throw new Error('the cluster ID could not be read');
  const { configMap, lease, cordon } = clusterObjects(format, commit, identity);
  await fleet.create('/api/v1/namespaces/kube-system/configmaps', configMap);
  await fleet.create('/apis/coordination.k8s.io/v1/namespaces/kube-system/leases', lease);
  if ((await fleet.kubectl(`patch node mini-4 --type=merge --patch='${JSON.stringify(cordon)}'`)) === null) {
    throw new Error('mini-4 could not be cordoned');
  }

  const addresses = servers(fleet.cluster).map(({ address }) => address);
  for (const { name, address, role } of fleet.cluster.nodes) {
    const joinUrl = `https://${addresses.find((other) => other !== address)}:6443`;
    const host = { role, joinUrl, identity, servers: addresses };
    if (runtime === 'systemd') await adoptSystemd(fleet.machine(name), format, host, fleet.cluster.token);
    else await adoptCompose(fleet.machine(name), format, host);
  }
  for (const { name } of servers(fleet.cluster)) {
    await fleet.until(`${name} is ready`, async () => (await fleet.kubectl('get --raw /readyz', name)) === 'ok');
  }
  await fleet.until('all nodes are Ready', async () => (await fleet.ready()).length === fleet.machines.size);
}

async function adoptSystemd(machine: Machine, format: Format, host: AdoptedHost, token: string): Promise<void> {
  if (format === 1) {
    // That release required both units, and no join settings in config.yaml. The URL is in k3s.env only.
    const variables = { K3S_TOKEN: token };
    await machine.put({ ...installed('server', [], variables).files, ...installed('agent', [], variables).files });
    await machine.run("sed -i '/^server:/d; /^cluster-init:/d' /etc/rancher/k3s/config.yaml");
  }
  await machine.put(systemdFiles(format, host));
  await machine.run('systemctl daemon-reload');
}

/**
 * The project does not mount the role directory by itself, so it needs the override. In format 1, mini-3 has the form
 * that replaces the entrypoint, and the override is listed only on hosts that were recreated: mini-2 and mini-3.
 */
async function adoptCompose(machine: Machine, format: Format, host: AdoptedHost): Promise<void> {
  const env = (await machine.run(`cat ${PROJECT}/.env`))
    .replace('K3S_AGENT_SERVER_URL', 'K3S_URL')
    .replace(/^COMPOSE_FILE=.*\n/m, '');
  const isListed = format !== 1 || ['mini-2', 'mini-3'].includes(machine.name);
  await machine.put({
    [`${PROJECT}/docker-compose.yml`]: file(released(1, 'docker-compose.yml')),
    [`${PROJECT}/.env`]: file(env + (isListed ? composeListing(format) : ''), 0o600),
    ...composeFiles(format, host, machine.name === 'mini-3'),
  });
  await machine.run(`cd ${PROJECT} && su fleet -c 'docker compose up -d'`);
}
