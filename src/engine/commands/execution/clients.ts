import { runUrl } from '#adapters/github/urls.js';
import { createHosts, type Hosts } from '#adapters/hosts/hosts.js';
import { createConnector } from '#adapters/hosts/ssh/connection.js';
import { readPrivateKeys } from '#adapters/hosts/ssh/private-key.js';
import { openReleases } from '#adapters/hosts/upgrade/verified-releases.js';
import { type ClusterApi, createClusterApi } from '#adapters/kubernetes/cluster.js';
import { kubectlOn } from '#adapters/kubernetes/kubectl/kubectl.js';
import { keepAwake } from '#adapters/os/keep-awake.js';
import { watchForSleep } from '#adapters/os/running-time.js';
import { realSleep, type WaitOptions } from '#adapters/os/wait.js';
import { UserError } from '#core/messages/errors.js';
import { commandFor, optionNamed } from '#core/messages/option-names.js';
import { COMMANDS, changesHosts } from '#core/operations/command-properties.js';
import type { PlanInput } from '#core/plan/inputs/plan-inputs.js';
import { hostsToContact } from '#core/state/desired.js';
import { count } from '#core/text/sentences.js';
import { type Assessment, assess } from '#engine/reconcile/assess/assess.js';
import type { Clients } from '#engine/reconcile/clients.js';
import { findReplacements } from '#engine/reconcile/lost-hosts/replacements.js';
import type { CommandContext } from '../invocation/context.js';

/** Access to the fleet's hosts and clusters. All clients share one set of connections. */
export interface FleetAccess {
  /** `onWait` receives a description whenever the cluster client is waiting. It defaults to the debug log. */
  clients(onWait?: OnWait): Clients;
  /** Observes one cluster through these clients. */
  assess(input: PlanInput, clients: Clients): Promise<Assessment>;
  /** Observes every cluster of the command, and finds replacements for its dead servers. */
  assessAll(): Promise<readonly Assessment[]>;
  /** The same connections, for a later part of the run that has another intent. */
  forContext(context: CommandContext): FleetAccess;
}

type OnWait = (text: string, limitSeconds?: number) => void;

/** A workflow's runner may have joined a tailnet a moment ago. With the last attempt's timeout, this makes a minute. */
const PROPAGATION_SECONDS = 45;

/** Runs `work` with access to the fleet, then closes every connection. */
export async function withClients<T>(context: CommandContext, work: (access: FleetAccess) => Promise<T>): Promise<T> {
  checkConnections(context);
  const { settings, event, io } = context;
  const { timeAsleep, stop } = watchForSleep(Date.now);
  const waiting: WaitOptions = { clock: Date.now, timeAsleep, sleep: realSleep(io.signal), signal: io.signal };
  const hosts = openHosts(context, waiting);
  const allowSleep = changesHosts(event.mode) && !settings.dryRun ? keepAwake() : null;
  try {
    const access = createAccess(context, hosts, waiting);
    const result = await work(access);
    await io.completeRecord?.(access.clients());
    return result;
  } finally {
    allowSleep?.();
    stop();
    await hosts.close();
  }
}

function openHosts({ settings, event, io, intent }: CommandContext, { timeAsleep }: WaitOptions): Hosts {
  const connector = createConnector({
    temp: io.temp,
    privateKeys: readPrivateKeys(settings.sshPrivateKey ?? '', intent.workflow?.keySecret),
    knownHosts: settings.sshKnownHosts,
    sshUser: settings.sshUser,
    becomePassword: settings.becomePassword,
    workstation: io.workstation,
    propagationSeconds: io.workstation === undefined ? PROPAGATION_SECONDS : 0,
    timeAsleep,
    mask: io.mask,
    useInventoryKeyFiles: event.trustsInventory,
    logger: io.logger,
    onSecretFiles: io.onSecretFiles,
  });
  return createHosts(connector, {
    isStatus: COMMANDS[event.mode].report === 'status',
    releases: openReleases(settings.k3sMirror ?? undefined, io.signal),
    findsOwnMachine: settings.command !== null,
  });
}

function createAccess(context: CommandContext, hosts: Hosts, waiting: WaitOptions): FleetAccess {
  const { settings, event, io, intent, repository, fleets } = context;
  // The observed plan of a merge starts where its apply will.
  const plansMerge = event.mergeTarget !== undefined && settings.baseRef === null;
  const usesLastAppliedBase =
    event.base.kind === 'record' || plansMerge || COMMANDS[event.mode].inventory === 'present';
  const history = { repository, fleets, intent, usesLastAppliedBase, ...context.commitRules };
  const access: FleetAccess = {
    clients: (onWait = io.logger.debug) => ({
      hosts,
      cluster: openClusterApi(context, hosts, waiting, onWait),
      onWait,
      onObserved: io.onObserved,
      debug: (text) => io.logger.debug(text),
      ...waiting,
      parallelism: settings.parallelism,
    }),
    assess: (input, clients) => assess(input, { ...clients, ...history }),
    assessAll: () => assessAll(context, access),
    forContext: (other) => createAccess(other, hosts, waiting),
  };
  return access;
}

/** The API is reached with kubectl on a server, over that host's connection. */
function openClusterApi(
  { settings, io, intent }: CommandContext,
  hosts: Hosts,
  waiting: WaitOptions,
  onWait: OnWait,
): ClusterApi {
  return createClusterApi((host) => kubectlOn(host.name, hosts.connection(host), hosts.commands(host)), {
    ...waiting,
    progress: onWait,
    lockTimeoutSeconds: settings.lockTimeout,
    run: runUrl(io.env) ?? 'a run outside GitHub',
    record: { commit: intent.head, repository: intent.repository },
    runner: [io.env.RUNNER_NAME, io.env.HOSTNAME].flatMap((each) => each?.toLowerCase() ?? []),
    runnerSelector: settings.runnerSelector,
    drainTimeoutSeconds: settings.drainTimeout,
    stepTimeoutSeconds: settings.stepTimeout,
  });
}

async function assessAll({ inputs, event, io }: CommandContext, access: FleetAccess): Promise<readonly Assessment[]> {
  const clients = access.clients();
  const assessments: Assessment[] = [];
  // Clusters are observed in sequence so that `parallelism` limits the whole run.
  for (const input of inputs) {
    const { cluster } = input.desired;
    const hosts = hostsToContact(input.desired);
    // If fleet-role is disabled, only the cluster's record tells which hosts have to be observed.
    const subject = hosts.length === 0 && cluster.valid ? cluster.name : count(hosts.length, 'host');
    const doneText = changesHosts(event.mode) ? `Observed ${subject}` : undefined;
    const observe = async (): Promise<Assessment> => findReplacements(await access.assess(input, clients), clients);
    assessments.push(await io.during(`Observing ${subject}`, observe, doneText));
  }
  return assessments;
}

/** @throws UserError if this run may not connect to some host in the way that the inventory asks for. */
function checkConnections({ inputs, settings, event, intent: { workflow } }: CommandContext): void {
  const hosts = inputs.flatMap(({ desired }) => hostsToContact(desired).map(({ host }) => host));
  const ssh = hosts.find(({ connection }) => connection.type === 'ssh');
  if (ssh !== undefined && settings.sshKnownHosts === null && workflow !== undefined) {
    throw new UserError(
      `The ${optionNamed('ssh-known-hosts')} is empty, but ${ssh.name} uses SSH. Store the hosts' public keys in the variable ${workflow.knownHostsVariable}, and check that the workflow passes it on. To store those that you already trust, run ${commandFor('init')}.`,
    );
  }
  const local = hosts.find(({ connection }) => connection.type === 'local');
  if (local !== undefined && !event.trustsInventory) {
    throw new UserError(
      `${local.name} has ansible_connection: local, which is not allowed in a pull request. Run the plan without observe.`,
    );
  }
}
