// Parses k3s's options. In rising precedence: environment, config.yaml, config.yaml.d, command line.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { parse } from 'yaml';

const words = (text) => text.trim().split(/\s+/);

/** The flags of a node, which both commands take; those with `!` take no value. */
const NODE_FLAGS = words(`
  config token token-file server data-dir debug! v vmodule log alsologtostderr! node-name with-node-id! node-label
  node-taint node-ip node-external-ip node-internal-dns node-external-dns resolv-conf flannel-iface flannel-conf
  flannel-cni-conf vpn-auth vpn-auth-file kubelet-arg kube-proxy-arg protect-kernel-defaults! selinux! lb-server-port
  docker! container-runtime-endpoint default-runtime image-service-endpoint disable-default-registry-endpoint!
  nonroot-devices! pause-image snapshotter private-registry airgap-extra-registry rootless! prefer-bundled-bin!
  image-credential-provider-bin-dir image-credential-provider-config enable-pprof! bind-address`);

/** Server-only flags. They are fatal to `k3s agent`, even in config.yaml. */
const SERVER_FLAGS = words(`
  https-listen-port supervisor-port apiserver-port advertise-address advertise-port tls-san tls-san-security!
  cluster-cidr service-cidr service-node-port-range cluster-dns cluster-domain flannel-backend flannel-ipv6-masq!
  flannel-external-ip! egress-selector-mode servicelb-namespace write-kubeconfig write-kubeconfig-mode
  write-kubeconfig-group helm-job-image agent-token agent-token-file cluster-init! cluster-reset!
  cluster-reset-restore-path kube-apiserver-arg etcd-arg kube-controller-manager-arg kube-scheduler-arg
  kube-cloud-controller-manager-arg datastore-endpoint datastore-cafile datastore-certfile datastore-keyfile kine-tls!
  etcd-expose-metrics! etcd-disable-snapshots! etcd-snapshot-name etcd-snapshot-schedule-cron etcd-snapshot-retention
  etcd-snapshot-dir etcd-snapshot-compress! etcd-s3! etcd-s3-endpoint etcd-s3-endpoint-ca etcd-s3-skip-ssl-verify!
  etcd-s3-access-key etcd-s3-secret-key etcd-s3-bucket etcd-s3-region etcd-s3-folder etcd-s3-insecure! etcd-s3-timeout
  default-local-storage-path disable disable-scheduler! disable-cloud-controller! disable-kube-proxy!
  disable-network-policy! disable-helm-controller! disable-apiserver! disable-controller-manager! disable-etcd!
  disable-agent! embedded-registry! supervisor-metrics! system-default-registry secrets-encryption!
  secrets-encryption-provider`);

const SHORT = { t: 'token', s: 'server', d: 'data-dir', c: 'config', i: 'node-ip', o: 'write-kubeconfig' };

const VARIABLES = {
  token: 'K3S_TOKEN',
  'token-file': 'K3S_TOKEN_FILE',
  'agent-token': 'K3S_AGENT_TOKEN',
  server: 'K3S_URL',
  'data-dir': 'K3S_DATA_DIR',
  'node-name': 'K3S_NODE_NAME',
  'cluster-init': 'K3S_CLUSTER_INIT',
  'cluster-reset': 'K3S_CLUSTER_RESET',
  'write-kubeconfig': 'K3S_KUBECONFIG_OUTPUT',
  'write-kubeconfig-mode': 'K3S_KUBECONFIG_MODE',
};

/** All values of each option of `k3s server` or `k3s agent`, in order. Throws k3s's error for an unknown flag. */
export function readOptions(command, args) {
  const flags = new Set([...NODE_FLAGS, ...(command === 'server' ? SERVER_FLAGS : [])]);
  const known = new Set([...flags].map((flag) => flag.replace('!', '')));
  const { given, spellings } = readArguments(args, flags, SHORT);
  const configured = readFiles(given);
  for (const [short, name] of Object.entries(SHORT)) {
    if (spellings.has(short) && (spellings.has(name) || configured.has(name))) {
      throw new Error(`Cannot use two forms of the same flag: ${short} ${name}`);
    }
  }
  for (const key of configured.keys()) {
    if (known.has(key)) continue;
    // Only a server skips unknown keys.
    if (command === 'agent') throw new Error(`flag provided but not defined: -${key}`);
    console.error(`Unknown flag --${key} found in config.yaml, skipping`);
  }
  const values = new Map(
    [...configured.keys(), ...given.keys()].map((name) => [
      name,
      [...(configured.get(name) ?? []), ...(given.get(name) ?? [])],
    ]),
  );
  for (const [name, variable] of Object.entries(VARIABLES)) {
    if (!values.has(name) && process.env[variable]) values.set(name, [process.env[variable]]);
  }
  return values;
}

/** The arguments once k3s has put the keys of its configuration files in front of them (pkg/configfilearg). */
export function mergeArguments(command, args) {
  const flags = new Set([...NODE_FLAGS, ...SERVER_FLAGS]);
  const configured = [...readFiles(readArguments(args, flags, SHORT).given)].flatMap(([key, values]) =>
    values.map((value) => `${key.length === 1 ? '-' : '--'}${key}=${value}`),
  );
  return [command, ...configured, ...args];
}

const SNAPSHOT_FLAGS = words(`
  debug! config log alsologtostderr! node-name data-dir etcd-token etcd-server name dir etcd-snapshot-dir
  snapshot-compress! etcd-snapshot-compress! snapshot-retention etcd-snapshot-retention s3! etcd-s3!`);
const SNAPSHOT_SHORT = { t: 'etcd-token', s: 'etcd-server', d: 'data-dir', c: 'config', o: 'output' };
const SNAPSHOT_ALIASES = {
  dir: 'etcd-snapshot-dir',
  'snapshot-compress': 'etcd-snapshot-compress',
  'snapshot-retention': 'etcd-snapshot-retention',
  s3: 'etcd-s3',
};

/** The options and operands of `k3s etcd-snapshot OPERATION`, which also reads its flags from the configuration files. */
export function readSnapshotOptions(operation, args) {
  const flags = new Set([...SNAPSHOT_FLAGS, ...(operation === 'list' ? ['output'] : [])]);
  const { given, operands } = readArguments(args, flags, SNAPSHOT_SHORT);
  const options = { 'data-dir': process.env.K3S_DATA_DIR };
  for (const [name, values] of [...readFiles(given), ...given]) {
    if (flags.has(name) || flags.has(`${name}!`)) options[name] = values.at(-1);
    else console.error(`level=warning msg="Unknown flag --${name} found in config.yaml, skipping"`);
  }
  for (const [alias, name] of Object.entries(SNAPSHOT_ALIASES)) {
    if (alias in options && name in options) throw new Error(`Cannot use two forms of the same flag: ${name} ${alias}`);
    options[name] ??= options[alias];
  }
  return { options, operands };
}

/** The options of `k3s token rotate`. */
export function readRotationOptions(args) {
  const { given } = readArguments(args, new Set(['server', 'token', 'new-token']), { s: 'server', t: 'token' });
  return Object.fromEntries([...given].map(([name, values]) => [name, values.at(-1)]));
}

function readArguments(args, flags, short) {
  const given = new Map();
  const spellings = new Set();
  let i = 0;
  for (; i < args.length; i++) {
    const match = /^--?([^=]+)(?:=(.*))?$/s.exec(args[i]);
    // Go stops parsing flags at the first operand.
    if (match === null) break;
    spellings.add(match[1]);
    const name = short[match[1]] ?? match[1];
    if (!flags.has(name) && !flags.has(`${name}!`)) throw new Error(`flag provided but not defined: -${name}`);
    const value = match[2] ?? (flags.has(`${name}!`) ? 'true' : args[++i]);
    if (value === undefined) throw new Error(`flag needs an argument: -${name}`);
    given.set(name, [...(given.get(name) ?? []), value]);
  }
  return { given, spellings, operands: args.slice(i) };
}

function readFiles(given) {
  const file = process.env.K3S_CONFIG_FILE || given.get('config')?.at(-1) || '/etc/rancher/k3s/config.yaml';
  const folder = `${file}.d`;
  const more = existsSync(folder) ? readdirSync(folder).sort() : [];
  const all = [file, ...more.filter((name) => /\.ya?ml$/i.test(name)).map((name) => `${folder}/${name}`)];
  const values = new Map();
  for (const path of all.filter(existsSync)) {
    for (const [key, value] of Object.entries(parse(readFileSync(path, 'utf8')) ?? {})) {
      const name = key.replace(/\+$/, '');
      const list = (Array.isArray(value) ? value : [value ?? '']).map(String);
      values.set(name, name === key ? list : [...(values.get(name) ?? []), ...list]);
    }
  }
  return values;
}
