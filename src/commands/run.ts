import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { type ClusterApi, createClusterApi } from '../cluster/cluster.js';
import { kubectlOn } from '../cluster/kubectl.js';
import { UserError } from '../errors.js';
import type { Fitness } from '../fitness/fitness.js';
import { type Explanation, explainHost } from '../fleet/explain.js';
import { openRepository, type Repository } from '../git/repository.js';
import { type RunContext, runUrl } from '../github/events.js';
import { unreviewed } from '../github/reviewed-plan.js';
import { createHosts } from '../hosts/hosts.js';
import { createConnector } from '../hosts/ssh/connection.js';
import { readPrivateKeys } from '../hosts/ssh/private-key.js';
import { makePlan } from '../plan/make-plan.js';
import type { ClusterPlan, Plan } from '../plan/plan.js';
import { type PlanInput, planInputs } from '../plan/plan-inputs.js';
import { hostsToContact, type Intent, type Review } from '../plan/state.js';
import { type Assessment, type AssessOptions, assess } from '../reconcile/assess.js';
import { applyCluster, type StepFailure } from '../reconcile/execute.js';
import { measure } from '../reconcile/measure.js';
import type { Clients } from '../reconcile/observe.js';
import { type Fleets, readFleets } from '../reconcile/read-fleets.js';
import { withFitness } from '../report/fitness.js';
import type { Failure, RunReport } from '../report/run.js';
import { withLocation } from '../report/text.js';
import type { Settings } from '../settings/settings.js';
import type { Io } from './io.js';

/** What one run is about: what was asked for, and what the fleet repository says. */
interface Run {
  readonly settings: Settings;
  readonly event: RunContext;
  readonly io: Io;
  readonly repository: Repository;
  readonly fleets: Fleets;
  readonly inputs: readonly PlanInput[];
  readonly intent: Intent;
}

/**
 * One run: reads the fleet at two commits, plans, and, where event and mode allow it, looks at the hosts and applies.
 * Throws a UserError for bad input and for a head that cannot be had; what happens to a host is a value.
 */
export async function run(settings: Settings, event: RunContext, io: Io): Promise<RunReport> {
  const repository = openRepository({
    repository: settings.repository,
    token: settings.token,
    environment: io.env,
    makeFolder() {
      const folder = mkdtempSync(join(io.temp, 'fleet-role-git-'));
      io.onSecretFiles([folder]);
      return folder;
    },
    mask: io.mask,
    logger: io.logger,
  });
  try {
    const fleets = await readFleets(repository, event.head, event.base, settings, io.mask);
    const explanation = event.mode === 'explain' ? explain(fleets, settings) : null;
    const inputs = planInputs(fleets.head, fleets.base, { preview: !event.contactsHosts });
    if (event.mode === 'rejoin') checkRejoin(fleets, settings);
    const skipGuards = settings.installGuards === 'never';
    const intent: Intent = {
      skipGuards,
      rollout: settings.rollout !== 'none' && !skipGuards,
      rolloutAgents: settings.rollout === 'all' && !skipGuards,
      ...(settings.requireReviewedPlan && event.mode === 'apply' && { review: await reviewOf(fleets, io) }),
      mode: event.mode,
      host: settings.host,
      drain: settings.drain,
      forceUnreachable: settings.forceUnreachable,
      allowRollback: settings.allowRollback,
      head: fleets.head.commit,
      repository: repository.name,
      relation: 'none',
      runsOn: null,
    };
    const all: Run = { settings, event, io, repository, fleets, inputs, intent };
    if (event.contactsHosts) return await onHosts(all);
    const clusters = inputs.map((input) => makePlan(input, intent, null));
    return { ...reportOf(all, clusters), explanation, isOver: true };
  } finally {
    await repository.close();
  }
}

async function reviewOf({ head }: Fleets, { findReview }: Io): Promise<Review> {
  if (findReview !== undefined) return findReview(head.commit, head.inventory);
  return unreviewed('Only a workflow of the fleet repository can look up the reviewed plan.');
}

function reportOf({ event, fleets, settings }: Run, clusters: readonly ClusterPlan[]): RunReport {
  const { commit: head, inventory, clusters: declared } = fleets.head;
  const nodes = new Set(declared.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const bases = new Set(clusters.map(({ base }) => base));
  const [base = null] = bases.size === 1 ? bases : [];
  const plan: Plan = { mode: event.mode, base, head, inventory, observed: event.contactsHosts, clusters };
  return {
    plan,
    dryRun: settings.dryRun,
    isOver: false,
    waitsFor: null,
    failures: [],
    cancelled: false,
    isWorkTree: event.head === null,
    outside: (fleets.inventory?.groups.namesOf('all') ?? []).filter((name) => !nodes.has(name)),
    sameInventory: fleets.sameInventory,
    movedBase: fleets.movedBase,
    explanation: null,
    fitness: new Map(),
  };
}

/** Looks at the hosts of every cluster, applies where that is asked for, and leaves no connection open. */
async function onHosts(all: Run): Promise<RunReport> {
  const { settings, event, io, inputs, intent, repository, fleets } = all;
  checkConnections(all);
  const connector = createConnector({
    temp: io.temp,
    privateKeys: readPrivateKeys(settings.sshPrivateKey ?? ''),
    knownHosts: settings.sshKnownHosts,
    sshUser: settings.sshUser,
    useInventoryKeyFiles: event.trustsInventory,
    logger: io.logger,
    onSecretFiles: io.onSecretFiles,
  });
  const hosts = createHosts(connector, { replaceEntrypoint: settings.installGuards === 'always' });
  const { parallelism } = settings;
  const clock = Date.now;
  const sleep = (milliseconds: number): Promise<void> =>
    setTimeout(milliseconds, undefined, { signal: io.signal }).catch(() => {});
  const clusterApi = (progress: (text: string) => void): ClusterApi =>
    createClusterApi((host) => kubectlOn(host.name, hosts.connection(host), hosts.commands(host)), {
      clock,
      sleep,
      signal: io.signal,
      progress,
      lockSeconds: settings.lockTimeout,
      run: runUrl(io.env) ?? 'a run outside GitHub',
      record: { commit: intent.head, repository: intent.repository },
      runner: [io.env.RUNNER_NAME, io.env.HOSTNAME].flatMap((each) => each?.toLowerCase() ?? []),
      runnerSelector: settings.runnerSelector,
      drainSeconds: settings.drainTimeout,
      stepSeconds: settings.stepTimeout,
    });
  const optionsOf = (clients: Clients): AssessOptions => {
    return { ...clients, repository, fleets, intent, followsRecord: event.base.kind === 'record' };
  };
  try {
    const looking: Clients = { hosts, cluster: clusterApi(io.logger.debug), clock, sleep, parallelism };
    // One cluster at a time, so that `parallelism` limits the whole run.
    const looked: Assessment[] = [];
    for (const input of inputs) looked.push(await assess(input, optionsOf(looking)));
    const plans = looked.map(({ input, intent: own, observed }) => makePlan(input, own, observed));
    const fitness = new Map<string, readonly Fitness[]>();
    for (const [index, assessment] of event.mode === 'plan' || event.mode === 'drift' ? looked.entries() : []) {
      const found = await measure(assessment, looking, settings.measure);
      plans[index] = withFitness(plans[index] as ClusterPlan, found);
      fitness.set(assessment.input.desired.cluster.name, found);
    }
    const failures: StepFailure[] = [];
    const writes = (event.mode === 'apply' || event.mode === 'rejoin') && !settings.dryRun;
    // One cluster after the other: what is wrong with an edit shows before it reaches them all.
    for (const [index, assessment] of writes ? looked.entries() : []) {
      let waitsFor: string | null = null;
      const tell = (plan: ClusterPlan): void => {
        plans[index] = plan;
        io.progress({ ...reportOf(all, plans), failures: failures.map(failureOf), waitsFor });
      };
      const cluster = clusterApi((text) => {
        waitsFor = text;
        tell(plans[index] as ClusterPlan);
      });
      const clients: Clients = { hosts, cluster, clock, sleep, parallelism };
      const applied = await applyCluster(assessment, {
        ...clients,
        signal: io.signal,
        retryTimeoutSeconds: settings.stepTimeout,
        assess: (input) => assess(input, optionsOf(clients)),
        progress(plan) {
          waitsFor = null;
          tell(plan);
        },
      });
      plans[index] = applied.plan;
      failures.push(...applied.failures);
    }
    const report = reportOf(all, plans);
    return { ...report, fitness, isOver: true, failures: failures.map(failureOf), cancelled: io.signal.aborted };
  } finally {
    await hosts.close();
  }
}

function failureOf({ step, reason }: StepFailure): Failure {
  const advice =
    'Mend what is named and run the same commit again: it looks afresh, goes on where this run ended, and does nothing twice.';
  return { step: step === null ? null : `${step.action} ${step.host}`, reason, advice };
}

/** What must be known before any host is contacted. */
function checkConnections({ inputs, settings, event }: Run): void {
  const hosts = inputs.flatMap(({ desired }) => hostsToContact(desired).map(({ host }) => host));
  const ssh = hosts.find(({ connection }) => connection.type === 'ssh');
  if (ssh !== undefined && settings.sshKnownHosts === null) {
    throw new UserError(
      `The input ssh-known-hosts is empty, and ${ssh.name} is reached by ssh: give the hosts' public keys (ssh-keyscan, then compare the fingerprints with those on the hosts).`,
    );
  }
  const local = hosts.find(({ connection }) => connection.type === 'local');
  if (local !== undefined && !event.trustsInventory) {
    throw new UserError(
      `${local.name} has ansible_connection: local, which the inventory of a pull request may not ask for; plan it without observe.`,
    );
  }
}

/** The explanation of the host that the inputs name. Throws a UserError where no cluster has it. */
function explain(fleets: Fleets, settings: Settings): Explanation {
  checkHost(fleets, settings);
  const found = fleets.inventory && explainHost(fleets.head, fleets.inventory, settings.host ?? '');
  if (found === null) throw new Error(`${settings.host} is in the fleet and cannot be explained`);
  return found;
}

/** Throws a UserError where a fresh start is asked for and nothing can have one. */
function checkRejoin(fleets: Fleets, settings: Settings): void {
  checkHost(fleets, settings);
  for (const { controller, name, hosts } of fleets.head.clusters) {
    const host = hosts.find((each) => each.name === settings.host);
    if (host === undefined) continue;
    if (host.role !== 'server') {
      throw new UserError(
        `${host.name} is declared an agent, and rejoin gives a server a fresh start. Declare it a server.`,
      );
    }
    if (controller !== true) {
      throw new UserError(`fleet-role does not manage ${name}. Set fleet_role_enabled: true and apply it first.`);
    }
  }
}

/** Throws a UserError where no cluster has the host that the inputs name. */
function checkHost({ head, inventory }: Fleets, { host }: Settings): void {
  const names = head.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name));
  if (host === null || names.includes(host)) return;
  // A cluster that cannot be read may be the one that has it.
  const problem = head.clusters.find(({ readable }) => !readable)?.problems[0];
  if (problem !== undefined) {
    throw new UserError(`The inventory cannot be read, so nothing is known of ${host}. ${withLocation(problem)}`);
  }
  const there = inventory?.groups.hosts.has(host) ? ' (the inventory has it, in no group of a cluster)' : '';
  const shown = names.length === 0 || names.length > 20 ? '' : `, one of ${names.join(', ')}`;
  throw new UserError(
    `The input host is ${JSON.stringify(host)}, which no cluster of the inventory has${there}; give an inventory name${shown}.`,
  );
}
