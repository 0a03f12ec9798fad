import type { Host } from '../fleet/fleet.js';
import { expectedIdentity } from '../plan/recovery/checks.js';
import { recoveryId } from '../plan/recovery/steps.js';
import { isWritable } from '../plan/recovery/superseded.js';
import { canProbe } from '../preflight/scope.js';
import { Facts } from '../state/facts.js';
import { type Known, valueOr } from '../state/observation.js';
import type { EtcdHealth } from '../state/preflight-evidence.js';
import {
  hasDamagedDatabase,
  NO_EVIDENCE,
  type RecoveryEvidence,
  type RecoveryRequest,
  type SourceEvidence,
} from '../state/recovery-request.js';
import { runningMajority } from '../state/voters.js';
import { waitFor } from '../wait.js';
import type { Assessment } from './assess.js';
import { type Clients, hostLimit } from './observe.js';

/** A majority that is only starting, as after a power cut, gets a minute to form a quorum. */
const START_ATTEMPTS = 7;
const QUORUM_POLL_SECONDS = 10;

/** `id` is set once the run has chosen its recovery. */
export type RecoveryOptions = Omit<RecoveryRequest, 'id' | 'evidence'> & { readonly id?: number };

export interface RecoveryAssessment extends Assessment {
  readonly request: RecoveryRequest;
}

/** Turns an assessment into that of a recovery. Nothing is written. */
export async function assessRecovery(
  assessment: Assessment,
  options: RecoveryOptions,
  clients: Clients,
): Promise<RecoveryAssessment> {
  const { input, intent, observed } = assessment;
  const facts = new Facts({ desired: input.desired, intent, observed });
  const id = options.id ?? recoveryId(facts, options.snapshot, Math.floor(clients.clock() / 1000));
  const mayReset =
    !options.abandons && facts.members.identity === null && facts.members.recoveries.lastReset?.id !== id;
  const request = { ...options, id, evidence: mayReset ? await gatherEvidence(facts, options, clients) : NO_EVIDENCE };
  // The pods of a stopped server cannot be evicted, and an outage is no time for optional restarts.
  return {
    ...assessment,
    request,
    intent: { ...intent, recovery: request, drain: 'none', skipsRollout: true },
  };
}

async function gatherEvidence(facts: Facts, options: RecoveryOptions, clients: Clients): Promise<RecoveryEvidence> {
  const { hosts } = clients;
  const writable = facts.hosts.filter(isWritable);
  const datastores = new Map<string, Known<SourceEvidence>>();
  const etcd = new Map<string, Known<EtcdHealth>>();
  const authorities = new Map<string, string>();
  await hostLimit(clients).map(writable, async (each) => {
    const { name, host } = each;
    const isSurvivor = name === facts.state.intent.host;
    let authority = each.runningRole === 'agent' ? await hosts.authority(host) : null;
    if (each.runningRole !== 'agent' && (isSurvivor || each.hasEtcdDatastore)) {
      const found = await hosts.inspectDatastore(host, {
        snapshot: isSurvivor ? options.snapshot : null,
        identity: expectedIdentity(facts, each),
        timeoutSeconds: options.timeoutSeconds,
      });
      datastores.set(name, found);
      authority = valueOr(found, null)?.authority ?? null;
    }
    if (authority !== null) authorities.set(name, authority);
  });
  // Servers that crash now may still form a quorum, unless their databases are damaged.
  const majority = runningMajority(facts, ({ name }) => hasDamagedDatabase({ datastores }, name));
  const attempts = majority.length > 0 ? START_ATTEMPTS : 1;
  await hostLimit(clients).map(writable, async (each) => {
    if (each.isUp('server') && canProbe(each)) etcd.set(each.name, await probeEtcd(each.host, attempts, clients));
  });
  return { datastores, etcd, authorities };
}

async function probeEtcd(host: Host, attempts: number, { hosts, clock, sleep }: Clients): Promise<Known<EtcdHealth>> {
  const read = async (): Promise<Known<EtcdHealth>> => {
    const probe = await hosts.probe(host, { endpoints: [], etcd: true, clock });
    return probe.kind === 'known' ? probe.value.etcd : probe;
  };
  const until = (health: Known<EtcdHealth>): boolean => valueOr(health, 'unhealthy') !== 'unhealthy';
  return waitFor(read, { sleep, attempts, pauseSeconds: QUORUM_POLL_SECONDS, until });
}
