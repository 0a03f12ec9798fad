// Reads and writes the Leases in kube-system that make up the cluster lock. cluster-lock.ts decides when to do so.
//
// One is fleet-role's own. The other is the collection's, which stops its playbook before that recreates a server, but not
// before it rewrites a host's files or recreates an agent.

import {
  COLLECTION_LEASE,
  PLATFORM_NAMESPACE,
  SWAP_HOLDER,
  SWAP_ID,
  SWAP_NODES,
} from '#core/fleet/tools/collection.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import type { Servers } from '../kubectl/failover.js';
import { create, type KubectlCall, mergePatch } from '../kubectl/kubectl.js';
import { query, runQuery } from '../kubectl/query.js';
import { annotationField } from '../kubectl/table.js';
import { hasSwapToResume } from '../role-controller.js';

/** Prevents two fleet-role runs from changing a cluster at the same time. */
export const OWN_LEASE = 'fleet-role';
/** A Lease expires this long after its last update. */
export const LEASE_SECONDS = 60;
/** Shorter than the renewal interval, so that one hung server cannot make the lock expire. */
const REQUEST_SECONDS = 12;

const FIELDS = {
  name: '.metadata.name',
  version: '.metadata.resourceVersion',
  holder: '.spec.holderIdentity',
  seconds: '.spec.leaseDurationSeconds',
  renewTime: '.spec.renewTime',
  swap: annotationField(SWAP_ID),
};

export interface Lease {
  readonly name: string;
  /** Empty if the Lease does not exist yet. */
  readonly version: string;
  /** Empty if the Lease is free, and `SWAP_HOLDER` until a swap has ended, even if another client has written it since. */
  readonly holder: string;
  readonly seconds: number;
  /** Milliseconds since 1970 by the holder's clock; NaN if the Lease does not say. */
  readonly renewTime: number;
}

export type LeaseVersion = Pick<Lease, 'name' | 'version'>;

/** Reads fleet-role's Lease and, if the collection is installed, the collection's. A missing one counts as free. */
export async function readLeases(servers: Servers, seconds = REQUEST_SECONDS): Promise<Known<readonly Lease[]>> {
  const names = [OWN_LEASE, COLLECTION_LEASE].map((name) => `leases.coordination.k8s.io/${name}`);
  const namespaces = ['namespaces/kube-system', `namespaces/${PLATFORM_NAMESPACE}`] as const;
  const args = [...namespaces, ...names, '--namespace=kube-system', '--ignore-not-found'] as const;
  const rows = await runQuery(servers, query(args, FIELDS, parseLease), seconds);
  if (rows.kind === 'unknown') return rows;
  const find = (name: string): Lease | undefined => rows.value.find((row) => row.name === name);
  // A missing Lease prints nothing, so kube-system is listed as proof that the query itself worked.
  if (find('kube-system') === undefined) return unknown('the API did not return the kube-system namespace');
  const usesCollection = find(COLLECTION_LEASE) !== undefined || find(PLATFORM_NAMESPACE) !== undefined;
  const inUse = usesCollection ? [OWN_LEASE, COLLECTION_LEASE] : [OWN_LEASE];
  return known(inUse.map((name) => find(name) ?? parseLease({ name })));
}

/**
 * The playbook takes the expired Lease of a swap and releases it, and an operator may delete it. The role controller
 * still resumes that swap, so the Lease counts as the swap's. A controller that runs would take it back within a minute.
 */
export async function withForgottenSwap(servers: Servers, leases: Known<readonly Lease[]>): Promise<typeof leases> {
  const isShared = ({ name, holder }: Lease): boolean => name === COLLECTION_LEASE && holder !== SWAP_HOLDER;
  if (leases.kind === 'unknown' || !leases.value.some(isShared)) return leases;
  const hasSwap = await hasSwapToResume(servers);
  if (hasSwap.kind === 'unknown') return hasSwap;
  if (!hasSwap.value) return leases;
  const asSwap = (lease: Lease): Lease => ({
    ...lease,
    holder: SWAP_HOLDER,
    seconds: lease.holder === '' ? LEASE_SECONDS : lease.seconds,
  });
  return known(leases.value.map((lease) => (isShared(lease) ? asSwap(lease) : lease)));
}

function parseLease({ name = '', version = '', holder = '', seconds = '', renewTime = '', swap = '' }): Lease {
  const times = { seconds: Number(seconds) || LEASE_SECONDS, renewTime: Date.parse(renewTime) };
  return { name, version, holder: swap === '' ? holder : SWAP_HOLDER, ...times };
}

const PRINT_VERSION = '--output=jsonpath={.metadata.resourceVersion}';

/**
 * Updates each Lease only if it still has this version, so only one of two competing runs succeeds. Returns the new
 * versions. `nodes` is the value of the annotation `SWAP_NODES`, which is removed if it is empty.
 */
export async function writeLeases(
  servers: Servers,
  leases: readonly LeaseVersion[],
  spec: object,
  nodes = '',
): Promise<Known<readonly LeaseVersion[]>> {
  const calls = leases.map((lease) => writeCall(lease, spec, nodes));
  const results = await servers.run(
    calls.map((call) => ({ ...call, args: [...call.args, PRINT_VERSION] })),
    REQUEST_SECONDS,
  );
  const failure = results.find((result) => result.kind !== 'ok');
  if (failure !== undefined) return unknown(failure.why);
  const versions = results.map((result) => (result.kind === 'ok' ? result.text.trim() : ''));
  return known(leases.map(({ name }, index) => ({ name, version: versions[index] ?? '' })));
}

function writeCall({ name, version }: LeaseVersion, spec: object, nodes: string): KubectlCall {
  const isShared = name === COLLECTION_LEASE;
  if (version === '') {
    const annotations = isShared && nodes !== '' ? { [SWAP_NODES]: nodes } : undefined;
    const metadata = { name, namespace: 'kube-system', annotations };
    return create({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec });
  }
  // A swap begins with a snapshot, so a recovery can restore a Lease that names one.
  const annotations = isShared ? { [SWAP_NODES]: nodes || null, [SWAP_ID]: null } : undefined;
  const lease = ['leases.coordination.k8s.io', name, '--namespace=kube-system'];
  return { args: mergePatch(lease, { metadata: { resourceVersion: version, annotations }, spec }) };
}

/** The spec of a Lease that `holder` has acquired or renewed at the time `now`. */
export function specHeldBy(holder: string, now: number): object {
  // Kubernetes requires microsecond precision in this field.
  const renewTime = new Date(now).toISOString().replace(/Z$/, '000Z');
  return { holderIdentity: holder, leaseDurationSeconds: LEASE_SECONDS, renewTime };
}
