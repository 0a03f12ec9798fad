import {
  agents,
  type Cluster,
  file,
  first,
  type Left,
  type Node,
  SERVICE,
  SYSTEMD,
  servers,
  type Tool,
} from './tool.js';

/** Like the installer's, it keeps the binary and the data while another k3s unit exists, and ignores drop-ins. */
const uninstallScript = (name: string): string => `#!/bin/sh
systemctl stop 'k3s*.service'
systemctl disable ${name}
rm -f ${SYSTEMD}/${name}.service ${SYSTEMD}/${name}.service.env /usr/local/bin/${name}-uninstall.sh
systemctl daemon-reload
! ls ${SYSTEMD}/k3s*.service 2>/dev/null || exit 0
rm -rf /etc/rancher/k3s /var/lib/rancher/k3s
cd /usr/local/bin && rm -f k3s kubectl crictl ctr
`;

/**
 * What k3s's own install script leaves for `k3s server|agent WORDS`: a unit named for the role, and an environment file
 * of the `K3S_` variables that it was run with. It touches neither the configuration files nor the other role's unit.
 */
export function installed(role: Node['role'], words: readonly string[], variables: Record<string, string> = {}): Left {
  const name = role === 'server' ? 'k3s' : 'k3s-agent';
  const quoted = words.map((word) => `\t'${word}' \\\n`).join('');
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
EnvironmentFile=-${SYSTEMD}/${name}.service.env
${SERVICE}ExecStartPre=-/sbin/modprobe br_netfilter
ExecStartPre=-/sbin/modprobe overlay
ExecStart=/usr/local/bin/k3s \\
    ${role} \\
${quoted}
`;
  const environment = Object.entries(variables).map(([variable, value]) => `${variable}='${value}'\n`);
  return {
    files: {
      [`${SYSTEMD}/${name}.service`]: file(unit),
      [`${SYSTEMD}/${name}.service.env`]: file(environment.join(''), 0o600),
      [`/usr/local/bin/${name}-uninstall.sh`]: file(uninstallScript(name), 0o755),
    },
    enabled: [`${name}.service`],
  };
}

const CONFIG = '/etc/rancher/k3s/config.yaml';
const url = (cluster: Cluster): string => `https://${first(cluster).address}:6443`;

/** By hand, as k3s's documentation has it: a config.yaml, then the install script. */
export const installScript: Tool = {
  inventory: (cluster) =>
    [
      '[k3s_servers]',
      ...servers(cluster).map((node) => `${node.name} ansible_host=${node.address}`),
      '',
      '[k3s_agents]',
      ...agents(cluster).map((node) => `${node.name} ansible_host=${node.address}`),
      '',
      '[all:vars]',
      'ansible_user=fleet',
      'ansible_become=true',
      '',
    ].join('\n'),
  leaves(cluster, node) {
    const label = `node-label:\n  - "rack=${node.name}"\n`;
    if (node.role === 'agent') {
      const left = installed('agent', [], { K3S_TOKEN: cluster.token, K3S_URL: url(cluster) });
      return { ...left, files: { ...left.files, [CONFIG]: file(label, 0o600) } };
    }
    const joins = node === first(cluster) ? 'cluster-init: true\n' : `server: ${url(cluster)}\n`;
    const config = `token: ${cluster.token}\n${joins}disable:\n  - traefik\n${label}`;
    const left = installed('server', []);
    return { ...left, files: { ...left.files, [CONFIG]: file(config, 0o600) } };
  },
};
