import { file, first, SERVICE, SYSTEMD, servers, type Tool } from './tool.js';

/** PyratLabs/ansible-role-k3s: `k3s.service` for both roles, and a variable per host that makes it a server. */
export const pyratLabs: Tool = {
  inventory: (cluster) => `k3s_cluster:
  hosts:
${cluster.nodes
  .map(
    ({ name, address, role }) =>
      `    ${name}:\n      ansible_host: ${address}\n${role === 'server' ? '      k3s_control_node: true\n' : ''}`,
  )
  .join('')}  vars:
    ansible_user: fleet
    k3s_become: true
    k3s_etcd_datastore: true
    k3s_control_token: ${cluster.token}
`,
  leaves(cluster, node) {
    const primary = first(cluster);
    const joins = `--server https://${primary.name}:6443`;
    const several = servers(cluster).length > 1;
    const [config, token] = ['--config /etc/rancher/k3s/config.yaml', '--token-file /etc/rancher/k3s/cluster-token'];
    const words =
      node.role === 'agent'
        ? ['agent', joins, token, config]
        : ['server', ...(several && node !== primary ? [joins] : []), config, token];
    const unit = `[Unit]
Description=Lightweight Kubernetes
Documentation=https://k3s.io
Wants=network-online.target
After=network-online.target

[Service]
Type=${node.role === 'server' ? 'notify' : 'exec'}
ExecStartPre=-/sbin/modprobe br_netfilter
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/local/bin/k3s ${words.join(' ')} 

${SERVICE}
[Install]
WantedBy=multi-user.target
`;
    return {
      files: {
        [`${SYSTEMD}/k3s.service`]: file(unit),
        '/etc/rancher/k3s/config.yaml': file(node === primary ? '---\n\ncluster-init: true\n' : '---\n\n'),
        '/etc/rancher/k3s/cluster-token': file(`${cluster.token}\n`, 0o600),
      },
      enabled: ['k3s.service'],
    };
  },
};
