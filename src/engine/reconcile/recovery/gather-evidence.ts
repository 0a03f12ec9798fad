// Gathers the evidence that `planRecovery` needs before it may reset a cluster: what each server's datastore holds,
// which CA each node trusts, and whether etcd has quorum after all. Nothing is written.

import { waitFor } from '#adapters/os/wait.js';
import type { Host } from '#core/fleet/fleet.js';
import { isWritable } from '#core/plan/recovery/access.js';
import { expectedIdentity } from '#core/plan/recovery/reset-checks.js';
import { recoveryId } from '#core/plan/recovery/steps.js';
import { canProbe } from '#core/preflight/scope.js';
import { runningMajority } from '#core/state/etcd/regaining-quorum.js';
import type { Facts } from '#core/state/facts.js';
import { isListedWithoutMember } from '#core/state/lost-hosts/absence.js';
import { type Known, known, valueOr } from '#core/state/observed/known.js';
import type { EtcdHealth } from '#core/state/observed/preflight-evidence.js';
import {
  hasDamagedDatabase,
  NO_EVIDENCE,
  type RecoveryEvidence,
  type RecoveryRequest,
  type SourceEvidence,
} from '#core/state/recovery/request.js';
import { namesOf } from '#core/text/lists.js';
import { type Assessment, factsOf } from '../assess/assess.js';
import { type Clients, hostLimit } from '../clients.js';
import { findRouteToUnlistedApi } from './unlisted-api.js';
import { findUnlistedMajority } from './unlisted-majority.js';

/** A majority that is only starting, as after a power cut, gets a minute to form a quorum. */
const START_ATTEMPTS = 7;
const QUORUM_POLL_SECONDS = 10;

/** `id` is set once the run has chosen its recovery, so that its later assessments stay with that one. */
export type RecoveryOptions = Omit<RecoveryRequest, 'id' | 'evidence'> & { readonly id?: number };

export interface RecoveryAssessment extends Assessment {
  readonly request: RecoveryRequest;
}

export async function assessRecovery(
  assessment: Assessment,
  options: RecoveryOptions,
  clients: Clients,
): Promise<RecoveryAssessment> {
  const facts = factsOf(assessment);
  const id = options.id ?? recoveryId(facts, options.snapshot, Math.floor(clients.clock() / 1000));
  // The evidence matters only while the reset is still to come.
  const precedesReset = !options.abandons && facts.members.recoveries.lastReset?.id !== id;
  let request: RecoveryRequest = { ...options, id, evidence: NO_EVIDENCE };
  if (precedesReset && !facts.members.isApiUp) {
    request = { ...request, evidence: await inspectOutage(facts, options, clients) };
  } else if (precedesReset && options.rewinds) {
    const nonMembers = namesOf(facts.hosts.filter((host) => isListedWithoutMember(facts, host)));
    request = { ...request, nonMembers, evidence: await inspectWorkingCluster(facts, options, clients) };
  }
  // The pods of a stopped server cannot be evicted, and an outage is no time for optional restarts. Here,
  // `allow-rollback` concerns the cluster's data, and does not permit a stale commit.
  const overrides = { drain: 'none', rollout: 'declared', allowRollback: false } as const;
  return { ...assessment, request, intent: { ...assessment.intent, ...overrides, recovery: request } };
}

async function inspectOutage(facts: Facts, options: RecoveryOptions, clients: Clients): Promise<RecoveryEvidence> {
  const { datastores, authorities } = await inspectHosts(facts, options, clients);
  const etcd = await probeRunningServers(facts, datastores, clients);
  const inspected = [...datastores.values()].flatMap((each) => valueOr(each, []));
  const unlistedMajority = await findUnlistedMajority(facts, inspected, clients);
  return { datastores, etcd, authorities, unlistedMajority, routeToApi: await findRouteToUnlistedApi(facts, clients) };
}

/** A database file may still name members that were removed lately, so the list from the API takes its place. */
async function inspectWorkingCluster(
  facts: Facts,
  options: RecoveryOptions,
  clients: Clients,
): Promise<RecoveryEvidence> {
  const inspected = await inspectHosts(facts, options, clients);
  const members = namesOf(facts.members.all);
  const datastores = new Map<string, Known<SourceEvidence>>();
  for (const [name, found] of inspected.datastores)
    datastores.set(name, found.kind === 'known' ? known({ ...found.value, members }) : found);
  const servers = facts.hosts.filter((host) => host.desiredRole === 'server' && isWritable(host) && canProbe(host));
  const query = { endpoints: [], etcd: false, skipsVersion: true, clock: clients.clock };
  const probes = await hostLimit(clients).map(
    servers,
    async ({ name, host }) => [name, await clients.hosts.probe(host, query)] as const,
  );
  return { ...NO_EVIDENCE, ...inspected, datastores, probes: new Map(probes) };
}

/** Reads the servers' datastores, and the cluster CA that each node trusts. */
async function inspectHosts(
  facts: Facts,
  { snapshot, timeoutSeconds }: RecoveryOptions,
  clients: Clients,
): Promise<Pick<RecoveryEvidence, 'datastores' | 'authorities'>> {
  const datastores = new Map<string, Known<SourceEvidence>>();
  const authorities = new Map<string, string>();
  await hostLimit(clients).map(facts.hosts.filter(isWritable), async (host) => {
    // The survivor is the server that the operator recovers from.
    const isSurvivor = host.name === facts.state.intent.host;
    let authority: string | null = null;
    if (host.runningRole === 'agent') {
      authority = await clients.hosts.authority(host.host);
    } else if (isSurvivor || host.hasEtcdDatastore) {
      const query = { snapshot: isSurvivor ? snapshot : null, identity: expectedIdentity(facts, host), timeoutSeconds };
      const datastore = await clients.hosts.inspectDatastore(host.host, query);
      datastores.set(host.name, datastore);
      authority = valueOr(datastore, null)?.authority ?? null;
    }
    if (authority !== null) authorities.set(host.name, authority);
  });
  return { datastores, authorities };
}

/** Asks etcd on each running server whether it is healthy, which it can be although no API server responds. */
async function probeRunningServers(
  facts: Facts,
  datastores: RecoveryEvidence['datastores'],
  clients: Clients,
): Promise<RecoveryEvidence['etcd']> {
  // Servers that crash now may still form a quorum, unless their databases are corrupt.
  const majority = runningMajority(facts, ({ name }) => hasDamagedDatabase({ datastores }, name));
  const attempts = majority.length > 0 ? START_ATTEMPTS : 1;
  const health = new Map<string, Known<EtcdHealth>>();
  await hostLimit(clients).map(facts.hosts.filter(isWritable), async (host) => {
    if (host.isUp('server') && canProbe(host)) health.set(host.name, await probeEtcd(host.host, attempts, clients));
  });
  return health;
}

async function probeEtcd(host: Host, attempts: number, { hosts, clock, sleep }: Clients): Promise<Known<EtcdHealth>> {
  const read = async (): Promise<Known<EtcdHealth>> => {
    const probe = await hosts.probe(host, { endpoints: [], etcd: true, clock });
    return probe.kind === 'known' ? probe.value.etcd : probe;
  };
  const until = (health: Known<EtcdHealth>): boolean => valueOr(health, 'unhealthy') !== 'unhealthy';
  return waitFor(read, { sleep, attempts, pauseSeconds: QUORUM_POLL_SECONDS, until });
}
