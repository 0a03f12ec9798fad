import { agents, type Cluster, file, first, type Node, SERVICE, SYSTEMD, servers, type Tool } from './tool.js';

const unit = (command: string): string => `[Unit]
Description=Lightweight Kubernetes
Documentation=https://k3s.io
After=network-online.target

[Service]
Type=notify
ExecStartPre=-/sbin/modprobe br_netfilter
ExecStartPre=-/sbin/modprobe overlay
ExecStart=${command}
${SERVICE}
[Install]
WantedBy=multi-user.target
`;

const nodeWords = (node: Node): string => `--flannel-iface=eth0 --node-ip=${node.address}`;
const serverWords = (cluster: Cluster, node: Node): string =>
  `${nodeWords(node)} --node-taint node-role.kubernetes.io/master=true:NoSchedule  --tls-san ${cluster.virtual} ` +
  '--disable servicelb --disable traefik';

/**
 * techno-tim/k3s-ansible: agents join through a virtual address that kube-vip gives to one of the servers. A server's
 * unit names neither a server nor a token: a transient unit `k3s-init` has joined it before that unit is there.
 */
export const technoTim: Tool = {
  hasVirtualAddress: true,
  inventory: (cluster) => `[master]
${servers(cluster)
  .map((node) => `${node.address}\n`)
  .join('')}
[node]
${agents(cluster)
  .map((node) => `${node.address}\n`)
  .join('')}
[k3s_cluster:children]
master
node

[k3s_cluster:vars]
ansible_user=fleet
apiserver_endpoint=${cluster.virtual}
k3s_token=${cluster.token}
`,
  leaves(cluster, node) {
    if (node.role === 'server') {
      const command = `/usr/local/bin/k3s server ${serverWords(cluster, node)}`;
      return { files: { [`${SYSTEMD}/k3s.service`]: file(unit(command)) }, enabled: ['k3s.service'] };
    }
    const joins = `--server https://${cluster.virtual}:6443 \\\n  --token ${cluster.token}`;
    const command = `/usr/local/bin/k3s agent \\\n  ${joins} \\\n  ${nodeWords(node)}`;
    return { files: { [`${SYSTEMD}/k3s-node.service`]: file(unit(command), 0o755) }, enabled: ['k3s-node.service'] };
  },
  begins(cluster, node) {
    if (node.role === 'agent') return null;
    const joins = node === first(cluster) ? '--cluster-init' : `--server https://${first(cluster).address}:6443`;
    const words = `${joins} --token ${cluster.token} ${serverWords(cluster, node)}`;
    const run = `systemd-run -p RestartSec=2 -p Restart=on-failure --unit=k3s-init k3s server ${words}`;
    return { left: { files: {}, enabled: [] }, run };
  },
  // All servers at once, so that the first start may find no quorum; systemd repeats it.
  ends: 'systemctl stop k3s-init && systemctl daemon-reload && systemctl start --no-block k3s',
};
