import type { Machine } from '../machine.js';
import { hostByHost, tlsSans } from './collection.js';
import { type Cluster, DOMAIN, file, first, type Left, type Node, SYSTEMD, servers, type Tool } from './tool.js';

const CONFIG = '/etc/rancher/k3s';
const LIB = '/usr/local/lib/github-runner-k3s';
const DATA = '/var/lib/rancher/k3s';
const ROLE_FILE = `${DATA}/fleet-role`;

/** As the templates write it: a comment, then JSON scalars and block lists. */
function yaml(values: object): string {
  const text = (value: unknown): string =>
    Array.isArray(value) ? value.map((item) => `\n  -${text(item)}`).join('') : ` ${JSON.stringify(value)}`;
  const lines = Object.entries(values).map(([key, value]) => `${key}:${text(value)}\n`);
  return `# The playbook writes this file.\n${lines.join('')}`;
}

/** Each unit has a runtime directory of its own, which systemd removes when the unit stops. */
const runtimeDirectory = (role: Node['role']): string => `github-runner-k3s-${role}`;
const resolver = (role: Node['role']): string => `/run/${runtimeDirectory(role)}/resolv.conf`;

/** The server that a node joins: the first one, or for that one the next; "" for the only one. */
function joinHost(cluster: Cluster, node: Node): string {
  const other = [first(cluster), ...servers(cluster)].find((each) => each.name !== node.name);
  return other === undefined ? '' : `${other.name}.${DOMAIN}`;
}

/** Both units are on every host, and start only where the role file names them. */
function unit(cluster: Cluster, node: Node, role: Node['role']): string {
  const condition = `${LIB}/fleet-role-is ${role} ${ROLE_FILE}${role === 'server' ? ` ${DATA}/server` : ''}`;
  const nodeIp = `ExecStartPre=${LIB}/write-node-ip ${CONFIG}/server.yaml.d/00-node-ip.yaml\n`;
  return `[Service]
RuntimeDirectory=${runtimeDirectory(role)}
RuntimeDirectoryPreserve=restart
ExecCondition=${condition}
ExecStartPre=${LIB}/write-resolv-conf ${resolver(role)}
${role === 'server' ? nodeIp : ''}ExecStart=/usr/local/bin/k3s ${role} --config ${CONFIG}/${role}.yaml
Environment="GITHUB_RUNNER_JOIN_HOST=${joinHost(cluster, node)}"
Environment="PATH=${LIB}/bin:/usr/local/bin:/usr/sbin:/usr/bin"
Type=exec
Restart=always
RestartSec=5
Delegate=yes
KillMode=process

[Install]
WantedBy=multi-user.target
`;
}

const HELPERS = {
  '/usr/bin/tailscale': '#!/bin/sh\nexec /opt/stand-in/k3s/tailscale "$@"\n',
  [`${LIB}/bin/tailscale`]: `#!/bin/sh
/usr/bin/tailscale "$@" || exit
[ "$1" = up ] && [ -n "$GITHUB_RUNNER_JOIN_HOST" ] || exit 0
until /usr/bin/tailscale ip -4 "$GITHUB_RUNNER_JOIN_HOST" >/dev/null 2>&1; do sleep 1; done
`,
  [`${LIB}/fleet-role-is`]: `#!/bin/sh
# ROLE ROLE_FILE [SERVER_DIRECTORY]
[ "$(cat "$2" 2>/dev/null)" = "$1" ] || exit 1
[ -z "\${3-}" ] || [ ! -e "$3/db/etcd/tombstone" ]
`,
  [`${LIB}/write-resolv-conf`]: '#!/bin/sh\ncat /etc/resolv.conf >"$1"\n',
  [`${LIB}/write-node-ip`]: `#!/bin/sh
mkdir -p "\${1%/*}" && printf 'node-ip: "%s"\\n' "$(tailscale ip -4)" >"$1"
`,
};

function left(cluster: Cluster, node: Node, isNew: boolean): Left {
  const url = `https://${joinHost(cluster, node)}:6443`;
  const own = { 'token-file': `${CONFIG}/token`, 'node-name': node.name, 'vpn-auth-file': `${CONFIG}/vpn-auth` };
  const server = {
    ...own,
    disable: ['traefik'],
    'disable-network-policy': true,
    'write-kubeconfig-mode': '0600',
    'tls-san': tlsSans(cluster, node),
    'resolv-conf': resolver('server'),
  };
  // A host that was a member joins, the first one too; only a new cluster is begun.
  const begins = joinHost(cluster, node) === '' || (isNew && node.name === first(cluster).name);
  const join = begins ? { 'cluster-init': true } : { server: url };
  return {
    files: {
      ...Object.fromEntries(Object.entries(HELPERS).map(([path, text]) => [path, file(text, 0o755)])),
      [`${SYSTEMD}/k3s.service`]: file(unit(cluster, node, 'server')),
      [`${SYSTEMD}/k3s-agent.service`]: file(unit(cluster, node, 'agent')),
      [ROLE_FILE]: file(node.role),
      [`${CONFIG}/token`]: file(cluster.token, 0o600),
      [`${CONFIG}/vpn-auth`]: file('name=tailscale,joinKey=key', 0o600),
      [`${CONFIG}/agent.yaml`]: file(yaml({ server: url, ...own, 'resolv-conf': resolver('agent') }), 0o600),
      ...(node.role === 'server' || node.isEligible
        ? {
            [`${CONFIG}/server.yaml`]: file(yaml(server), 0o600),
            [`${CONFIG}/server.yaml.d/10-join.yaml`]: file(yaml(join), 0o600),
          }
        : {}),
    },
    enabled: [node.role === 'server' ? 'k3s.service' : 'k3s-agent.service'],
  };
}

/** A later run. It keeps the role file, and restarts the unit if any byte of a file that the unit reads has changed. */
async function rerunOn(machine: Machine, cluster: Cluster, declared: Node): Promise<void> {
  const recorded = (await machine.read(ROLE_FILE))?.trim();
  const node = declared.isEligible && recorded ? { ...declared, role: recorded as Node['role'] } : declared;
  if (recorded && recorded !== node.role) throw new Error(`The stand-in does not make ${node.name} ${node.role}`);
  const { files, enabled } = left(cluster, node, false);
  const written = Object.entries(files).filter(([path]) => path !== ROLE_FILE || recorded === undefined);
  const other = node.role === 'server' ? /agent\.(?:yaml|service)$/ : /server\.yaml|k3s\.service$/;
  const read = written.filter(([path]) => !other.test(path));
  const differs = await Promise.all(read.map(async ([path, { text }]) => (await machine.read(path)) !== text));
  await machine.provision({ files: Object.fromEntries(written), enabled });
  if (!(`${CONFIG}/server.yaml` in files)) await machine.run(`rm -rf ${CONFIG}/server.yaml ${CONFIG}/server.yaml.d`);
  await machine.run(`systemctl daemon-reload && systemctl ${differs.includes(true) ? 'restart' : 'start'} ${enabled}`);
}

/** The collection exadev.github_runner on hosts with `github_runner_cluster_node_mode: native`. */
export const collectionNative: Tool = {
  // The ordering keeps k3s.service loaded while it is stopped, so systemd does not forget its restart count.
  platform: {
    files: {
      [`${SYSTEMD}/fleet-regrade.service`]: file('[Unit]\nAfter=k3s.service\n[Service]\nExecStart=sleep infinity\n'),
    },
    enabled: ['fleet-regrade.service'],
    mounts: {},
  },
  inventory: (cluster) => `all:
  children:
    github_runner_cluster:
      vars:
        ansible_user: fleet
        github_runner_cluster_tailnet_domain: ${DOMAIN}
        github_runner_cluster_node_mode: native
        github_runner_cluster_role_controller: true
      hosts:
${cluster.nodes
  .map(({ name, address, role }) => {
    const forced = role === 'server' ? '          github_runner_cluster_node_role: server\n' : '';
    return `        ${name}:\n          ansible_host: ${address}\n${forced}`;
  })
  .join('')}`,
  leaves: (cluster, node) => left(cluster, node, false),
  rerun: hostByHost(rerunOn),
  begins: (cluster, node) =>
    node === first(cluster) ? { left: left(cluster, node, true), run: 'systemctl daemon-reload' } : null,
};
