import { parseJoinUrl } from '#core/fleet/join-urls.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { ClusterEvidence, UpgradePlan } from '#core/state/observed/preflight-evidence.js';
import { type Kubectl, readApiUrl } from './kubectl/kubectl.js';
import { query, runQuery } from './kubectl/query.js';
import { INTERNAL_IPS } from './nodes/node-table.js';

const ADDRESSES = query(
  ['nodes'],
  { name: '.metadata.name', ips: INTERNAL_IPS },
  ({ name, ips }) => [name, ips.split(' ')[0] ?? ''] as const,
);

/** Reads what the preflight checks need from the API, apart from workloads and from `observed` addresses. */
export async function probeCluster(kubectl: Kubectl, observed?: ReadonlyMap<string, string>): Promise<ClusterEvidence> {
  const [addresses, url, upgrades] = await Promise.all([
    observed === undefined ? readAddresses(kubectl) : known(observed),
    readApiUrl(kubectl),
    readUpgrades(kubectl),
  ]);
  return { addresses, upgrades, apiPort: url.kind === 'known' ? known(parseJoinUrl(url.value)?.port ?? 443) : url };
}

async function readAddresses(kubectl: Kubectl): Promise<ClusterEvidence['addresses']> {
  const nodes = await runQuery(kubectl, ADDRESSES);
  return nodes.kind === 'unknown' ? nodes : known(new Map(nodes.value.filter(([, address]) => address !== '')));
}

interface PlanObject {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec?: { readonly upgrade?: { readonly image?: string } };
  readonly status?: { readonly applying?: readonly string[] };
}

/** Lists the Plans of Rancher's system-upgrade-controller, which restarts k3s on nodes by itself. */
async function readUpgrades(kubectl: Kubectl): Promise<Known<readonly UpgradePlan[]>> {
  // A raw request needs no API discovery, and returns NotFound if the controller is not installed.
  const [result] = await kubectl.run([{ args: ['get', '--raw', '/apis/upgrade.cattle.io/v1/plans'] }]);
  if (result?.kind === 'refused' && result.why.includes('(NotFound)')) return known([]);
  if (result?.kind !== 'ok') return unknown(result?.why ?? 'the query was not sent');
  try {
    const plans: readonly PlanObject[] = JSON.parse(result.text).items;
    return known(
      plans.map(({ metadata, spec, status }) => ({
        name: `${metadata.namespace}/${metadata.name}`,
        image: spec?.upgrade?.image ?? '',
        applying: status?.applying ?? [],
      })),
    );
  } catch {
    return unknown('the list of upgrade Plans is malformed');
  }
}
