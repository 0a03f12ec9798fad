import { installed } from './install-script.js';
import {
  agents,
  type Cluster,
  file,
  first,
  type Node,
  type Run,
  SERVICE,
  SYSTEMD,
  servers,
  sshAddress,
  type Tool,
} from './tool.js';

const endpoint = (cluster: Cluster): string => sshAddress(cluster, first(cluster));
const url = (cluster: Cluster): string => `https://${endpoint(cluster)}:6443`;

function inventory(cluster: Cluster): string {
  const hosts = (nodes: readonly Node[]) =>
    nodes.map((node) => `        ${node.name}:\n          ansible_host: ${sshAddress(cluster, node)}\n`).join('');
  const jumpHost = cluster.nodes.find(({ name }) => name === cluster.jumpHost);
  const jump = jumpHost === undefined ? '' : `    ansible_ssh_common_args: -J fleet@${jumpHost.address}\n`;
  return `k3s_cluster:
  children:
    server:
      hosts:
${hosts(servers(cluster))}    agent:
      hosts:
${hosts(agents(cluster))}  vars:
    ansible_user: fleet
${jump}    k3s_version: v1.33.6+k3s1
    token: ${cluster.token}
    api_endpoint: "{{ hostvars[groups['server'][0]]['ansible_host'] | default(groups['server'][0]) }}"
`;
}

const agent = (cluster: Cluster) => installed('agent', ['--server', url(cluster)]);

/** Has the checksums of a node's files at the time when site.yml last restarted k3s there. */
const STATE = '/etc/rancher/k3s/k3s-ansible-restart.state';

/** `ofServer` is the first server's state, which is a part of an agent's. */
function restartIfChanged(unit: string, ofServer: string): string {
  const files = `/usr/local/bin/k3s ${SYSTEMD}/${unit} ${SYSTEMD}/${unit}.env /etc/rancher/k3s/config.yaml /etc/rancher/k3s/registries.yaml`;
  return `now=$(for file in ${files}; do sha256sum "$file" 2>/dev/null || echo absent; done | cut -d' ' -f1 | xargs echo ${ofServer})
    if [ "$now" = "$(cat ${STATE} 2>/dev/null)" ]; then verb=start; else verb=restart; rm -f ${STATE}; fi
    mkdir -p /etc/rancher/k3s && systemctl daemon-reload && systemctl $verb ${unit} && (umask 077; echo "$now" >${STATE})`;
}

/** site.yml takes the first server, the other servers at once, and then the agents. */
async function site({ cluster, nodes, machineOf, write, sh }: Run, { leaves }: Tool): Promise<void> {
  for (const batch of [[first(cluster)], servers(cluster).slice(1), agents(cluster)]) {
    const installs = batch
      .filter((node) => nodes.includes(node))
      .map(async (node) => {
        const left = leaves(cluster, node);
        await write(node, left);
        const ofServer = node.role === 'agent' ? await machineOf(first(cluster)).read(STATE) : '';
        await sh(node, restartIfChanged(left.enabled[0], ofServer?.trim() ?? 'absent'));
      });
    await Promise.all(installs);
  }
}

/** The part of site.yml that brings an agent its settings, for a real Ansible. The hosts have no Python. */
export const AGENT_PLAYBOOK = `- hosts: agent
  gather_facts: false
  become: true
  tasks:
    - name: Configure k3s, and restart it if a file has changed
      ansible.builtin.raw: |
        mkdir -p /etc/rancher/k3s
        echo {{ agent_config_yaml | b64encode }} | base64 -d >/etc/rancher/k3s/config.yaml
        ${restartIfChanged('k3s-agent.service', '').replaceAll('\n', '\n    ')}
`;

/** k3s-io/k3s-ansible 1.3.0: the install script's units, and config.yaml on servers. */
export const k3sAnsible: Tool = {
  inventory,
  rerun: (run) => site(run, k3sAnsible),
  leaves(cluster, node) {
    if (node.role === 'agent') {
      const left = agent(cluster);
      const environment = { [`${SYSTEMD}/k3s-agent.service.env`]: file(`K3S_TOKEN=${cluster.token}\n`, 0o600) };
      return { ...left, files: { ...left.files, ...environment } };
    }
    const several = servers(cluster).length > 1;
    const isFirst = node === first(cluster);
    const config = [
      ...(several && isFirst ? ['cluster-init: true'] : []),
      ...(several && !isFirst ? [`server: ${url(cluster)}`] : []),
      `tls-san: ${endpoint(cluster)}`,
      `token: ${cluster.token}`,
    ];
    const left = installed('server', []);
    return { ...left, files: { ...left.files, '/etc/rancher/k3s/config.yaml': file(`${config.join('\n')}\n`) } };
  },
};

/** k3s-io/k3s-ansible up to 1.1: the flags of a server stand in its unit, and there is no config.yaml. */
export const k3sAnsibleOld: Tool = {
  inventory,
  leaves(cluster, node) {
    const name = node.role === 'server' ? 'k3s' : 'k3s-agent';
    const environment = { [`${SYSTEMD}/${name}.service.env`]: file(`K3S_TOKEN=${cluster.token}\n`, 0o600) };
    if (node.role === 'agent') {
      const unit = agent(cluster).files[`${SYSTEMD}/k3s-agent.service`]?.text ?? '';
      const start = `ExecStart=/usr/local/bin/k3s \\\n    agent \\\n    --server ${url(cluster)} \\\n    \n`;
      const files = { [`${SYSTEMD}/k3s-agent.service`]: file(unit.replace(/ExecStart=.*$/s, start)), ...environment };
      return { files, enabled: ['k3s-agent.service'] };
    }
    const several = servers(cluster).length > 1;
    const isFirst = node === first(cluster);
    const unit = `[Unit]
Description=Lightweight Kubernetes
Documentation=https://k3s.io
Wants=network-online.target
After=network-online.target

[Install]
WantedBy=multi-user.target

[Service]
Type=notify
EnvironmentFile=-/etc/default/%N
EnvironmentFile=-/etc/sysconfig/%N
EnvironmentFile=-/etc/systemd/system/k3s.service.env
${SERVICE}ExecStartPre=-/sbin/modprobe br_netfilter
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/local/bin/k3s server --data-dir /var/lib/rancher/k3s ${several && isFirst ? '--cluster-init ' : ''} \\
    ${several && !isFirst ? `--server ${url(cluster)} ` : ''} \\
    --tls-san=${endpoint(cluster)} \\
    
`;
    return { files: { [`${SYSTEMD}/k3s.service`]: file(unit), ...environment }, enabled: ['k3s.service'] };
  },
};
