import type { Kubectl, KubectlCall, KubectlResult } from '#adapters/kubernetes/kubectl/kubectl.js';
import { valueOr } from '#core/state/observed/known.js';
import {
  hasKubelet,
  identityOf,
  isInCertificate,
  isOperable,
  machineAt,
  machineOf,
  nodeAddressOf,
  nodeNameOf,
  type State,
  servedBy,
} from './fleet.js';
import { observeServer } from './run.js';

/** What the model's API servers read and write. */
export interface Backend {
  readonly state: State;
  /** Milliseconds since 1970. */
  readonly now: number;
  /** The data of the ConfigMap kube-system/fleet-role. */
  configMap: Readonly<Record<string, string>> | null;
  /** Sends a request to the machine's API, and returns whether it has run into a timeout. */
  hangsOn(machine: string): boolean;
}

/** An object's values by JSONPath. */
type Fields = Readonly<Record<string, unknown>>;

/** The model's member `n1-4` is `n1-00000004` in k3s's format. */
export const k3sMemberName = (name: string): string => name.replace(/\d+$/, (id) => id.padStart(8, '0'));

const ok = (text: string): KubectlResult => ({ kind: 'ok', text });
const refused = (why: string): KubectlResult => ({ kind: 'refused', why });

/** kubectl on one server of the model. A call that is not modelled throws. */
export function modelKubectl(backend: Backend, host: string): Kubectl {
  return { host, run: async (calls) => calls.map((call) => respond(backend, machineAt(backend.state, host), call)) };
}

function respond(backend: Backend, host: string, { args, input }: KubectlCall): KubectlResult {
  const { state } = backend;
  const option = (name: string) => args.find((arg) => arg.startsWith(`--${name}=`))?.slice(name.length + 3);
  if (!isOperable(state, host)) return { kind: 'unreachable', why: `${host} is unreachable` };
  if (args[0] === 'config') return ok('https://127.0.0.1:6443');
  if (backend.hangsOn(host)) return { kind: 'timed-out', why: `${host}: kubectl timed out` };
  const cluster = servedBy(state, host);
  if (cluster === null) return refused(`${host}: the connection to the server was refused`);
  const serverName = option('tls-server-name');
  if (serverName !== undefined && !isInCertificate(state, serverName))
    return refused(
      `${host}: Unable to connect to the server: x509: certificate is valid for ${host}, not ${serverName}`,
    );
  const print = (objects: readonly Fields[]): KubectlResult => {
    const paths = [...(option('output') ?? '').matchAll(/\{(\.[^}]+)\}/g)].map(([, path = '']) => path);
    const name = option('field-selector=metadata.name');
    const selected = objects.filter((object) => name === undefined || object['.metadata.name'] === name);
    return ok(selected.map((object) => `${paths.map((path) => object[path] ?? '').join('\t')}\n`).join(''));
  };
  switch (args[1] === '--raw' ? args[2] : `${args[0]} ${args[1]}`) {
    case '/ping':
      return ok('pong');
    case '/readyz':
    case '/livez':
      return ok('ok');
    case '/apis/upgrade.cattle.io/v1/plans':
      return refused('Error from server (NotFound)');
    case '/db/info': {
      if (machineOf(state, host).data?.sqlite) return refused('Error from server (NotFound)');
      const members = state.clusters[cluster]?.map((member) => ({
        name: k3sMemberName(`${nodeNameOf(state, member.host)}-${member.id}`),
        peerURLs: [`https://${nodeAddressOf(state, member.host)}:2380`],
        isLearner: !member.votes,
      }));
      return ok(JSON.stringify({ members }));
    }
    case 'get nodes':
      return print(nodesOf(state, host));
    case 'get leases.coordination.k8s.io':
      return print(
        Object.keys(state.nodes).map((name) => ({
          '.metadata.name': nodeNameOf(state, name),
          '.spec.renewTime': new Date(hasKubelet(state, name) ? backend.now : 0).toISOString(),
        })),
      );
    case 'get namespaces/kube-system': {
      const identity = identityOf(state, cluster);
      const data = Object.entries(backend.configMap ?? {}).map(([key, value]) => [`.data.${key}`, value]);
      const configMaps =
        identity === 0 && backend.configMap ? [{ '.kind': 'ConfigMap', ...Object.fromEntries(data) }] : [];
      return print([{ '.kind': 'Namespace', '.metadata.uid': `cluster ${identity}` }, ...configMaps]);
    }
    case 'create --filename=-':
      if (backend.configMap !== null) return refused('Error from server (AlreadyExists)');
      backend.configMap = JSON.parse(input ?? '').data ?? {};
      return ok('');
    case 'patch configmap': {
      if (backend.configMap === null) return refused('Error from server (NotFound)');
      const merged = Object.entries<string>({ ...backend.configMap, ...JSON.parse(option('patch') ?? '').data });
      backend.configMap = Object.fromEntries(merged.filter(([, value]) => value !== null));
      return ok('');
    }
    case 'delete configmap':
      backend.configMap = null;
      return ok('');
    default:
      throw new Error(`kubectl ${args.join(' ')} is not modelled.`);
  }
}

function nodesOf(state: State, server: string): readonly Fields[] {
  return [...valueOr(observeServer(state, server).nodes, [])].map(([name, node]) => ({
    '.metadata.name': name,
    '.status.nodeInfo.kubeletVersion': node.version,
    '.spec.unschedulable': node.unschedulable || null,
    '.status.conditions[?(@.type=="Ready")].status': node.ready ? 'True' : 'Unknown',
    '.status.addresses[?(@.type=="InternalIP")].address': node.addresses?.[0] ?? name,
    '.metadata.labels.node-role\\.kubernetes\\.io/control-plane': node.hasServerMetadata || null,
    '.metadata.annotations.etcd\\.k3s\\.cattle\\.io/remove': node.removalRequested || null,
  }));
}
