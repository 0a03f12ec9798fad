import {
  agents,
  type Cluster,
  file,
  first,
  type Left,
  type Node,
  type Run,
  restart,
  SERVICE,
  SYSTEMD,
  servers,
  type Tool,
} from './tool.js';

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

/** The command that starts a server in the transient unit `k3s-init`. */
function init(cluster: Cluster, node: Node): string {
  const joins = node === first(cluster) ? '--cluster-init' : `--server https://${first(cluster).address}:6443`;
  const words = `${joins} --token ${cluster.token} ${serverWords(cluster, node)}`;
  return `systemd-run -p RestartSec=2 -p Restart=on-failure --unit=k3s-init k3s server ${words}`;
}

async function install({ write, sh }: Run, nodes: readonly Node[], leftOn: (node: Node) => Left): Promise<void> {
  const installs = nodes.map(async (node) => {
    await write(node, leftOn(node));
    await sh(node, restart(leftOn(node)));
  });
  await Promise.all(installs);
}

/** Twenty attempts, two seconds apart. */
const AWAIT_API = `for attempt in $(seq 20); do
  k3s kubectl get --raw=/readyz --request-timeout=1s && exit; sleep 2
done; false`;

/** site.yml stops all servers and initializes the first one alone, which has no quorum in an existing HA cluster. */
async function site(run: Run): Promise<void> {
  const { cluster, nodes, sh } = run;
  // Its first play compares the host names of all nodes, and a limited run has no facts about the others.
  if (nodes.length < cluster.nodes.length) throw new Error('site.yml: ansible_hostname is undefined');
  const onServers = (script: string) => Promise.all(servers(cluster).map((node) => sh(node, script)));
  await onServers('systemctl stop k3s-init; systemctl stop k3s; systemctl reset-failed k3s-init');
  try {
    await sh(first(cluster), init(cluster, first(cluster)));
    if (!(await sh(first(cluster), AWAIT_API))) throw new Error("site.yml: the first master's API is not ready");
    for (const node of servers(cluster).slice(1)) await sh(node, `${init(cluster, node)} && ${AWAIT_API}`);
  } finally {
    await onServers('systemctl stop k3s-init');
  }
  for (const batch of [servers(cluster), agents(cluster)])
    await install(run, batch, (node) => technoTim.leaves(cluster, node));
}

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
  begins: (cluster, node) =>
    node.role === 'agent' ? null : { left: { files: {}, enabled: [] }, run: init(cluster, node) },
  // add-node.yml, from examples/playbooks, applies the role k3s_agent to a host of either group.
  rerun: (run) =>
    run.playbook === 'add-node.yml'
      ? install(run, run.nodes, (node) => technoTim.leaves(run.cluster, { ...node, role: 'agent' }))
      : site(run),
  // All servers at once, so that the first start may find no quorum; systemd repeats it.
  ends: 'systemctl stop k3s-init && systemctl daemon-reload && systemctl start --no-block k3s',
};
