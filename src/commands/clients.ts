import { type ClusterApi, createClusterApi } from '../cluster/cluster.js';
import { kubectlOn } from '../cluster/kubectl.js';
import { UserError } from '../errors.js';
import { runUrl } from '../github/events.js';
import { createHosts } from '../hosts/hosts.js';
import { openReleases } from '../hosts/releases.js';
import { createConnector } from '../hosts/ssh/connection.js';
import { readPrivateKeys } from '../hosts/ssh/private-key.js';
import { COMMANDS, changesHosts } from '../operations/command-properties.js';
import { optionNamed } from '../options.js';
import type { PlanInput } from '../plan/plan-inputs.js';
import { type Assessment, assess } from '../reconcile/assess.js';
import type { Clients } from '../reconcile/observe.js';
import { findReplacements } from '../reconcile/replacements.js';
import { hostsToContact } from '../state/state.js';
import { count } from '../text/sentences.js';
import { realSleep } from '../wait.js';
import type { CommandContext } from './context.js';

/** Access to the fleet's hosts and clusters. All clients share one set of connections. */
export interface FleetAccess {
  /** `onWait` receives a description whenever the cluster client is waiting. It defaults to the debug log. */
  clients(onWait?: (text: string, limitSeconds?: number) => void): Clients;
  assess(input: PlanInput, clients: Clients): Promise<Assessment>;
  assessAll(): Promise<readonly Assessment[]>;
}

/** A workflow's runner may have joined a tailnet a moment ago. With the last attempt's timeout, this makes a minute. */
const PROPAGATION_SECONDS = 45;

/** Runs `work` with access to the fleet, then closes every connection. */
export async function withClients<T>(context: CommandContext, work: (access: FleetAccess) => Promise<T>): Promise<T> {
  const { settings, event, io, inputs, intent, repository, fleets } = context;
  checkConnections(context);
  const connector = createConnector({
    temp: io.temp,
    privateKeys: readPrivateKeys(settings.sshPrivateKey ?? ''),
    knownHosts: settings.sshKnownHosts,
    sshUser: settings.sshUser,
    becomePassword: settings.becomePassword,
    workstation: io.workstation,
    propagationSeconds: io.workstation === undefined ? PROPAGATION_SECONDS : 0,
    mask: io.mask,
    useInventoryKeyFiles: event.trustsInventory,
    logger: io.logger,
    onSecretFiles: io.onSecretFiles,
  });
  const hosts = createHosts(connector, {
    replaceEntrypoint: settings.installGuards === 'always',
    isStatus: COMMANDS[event.mode].report === 'status',
    releases: openReleases(settings.k3sMirror ?? undefined, io.signal),
    findsOwnMachine: settings.command !== null,
  });
  const { parallelism } = settings;
  const clock = Date.now;
  const sleep = realSleep(io.signal);
  const clusterApi = (progress: (text: string, limitSeconds?: number) => void): ClusterApi =>
    createClusterApi((host) => kubectlOn(host.name, hosts.connection(host), hosts.commands(host)), {
      clock,
      sleep,
      signal: io.signal,
      progress,
      lockTimeoutSeconds: settings.lockTimeout,
      run: runUrl(io.env) ?? 'a run outside GitHub',
      record: { commit: intent.head, repository: intent.repository },
      runner: [io.env.RUNNER_NAME, io.env.HOSTNAME].flatMap((each) => each?.toLowerCase() ?? []),
      runnerSelector: settings.runnerSelector,
      drainTimeoutSeconds: settings.drainTimeout,
      stepTimeoutSeconds: settings.stepTimeout,
    });
  const usesLastAppliedBase = event.base.kind === 'record' || COMMANDS[event.mode].inventory === 'present';
  const access: FleetAccess = {
    clients: (onWait = io.logger.debug) => ({
      hosts,
      cluster: clusterApi(onWait),
      onWait,
      debug: (text) => io.logger.debug(text),
      clock,
      sleep,
      signal: io.signal,
      parallelism,
    }),
    assess: (input, clients) => assess(input, { ...clients, repository, fleets, intent, usesLastAppliedBase }),
    async assessAll() {
      const clients = access.clients();
      const assessments: Assessment[] = [];
      // Clusters are observed in sequence so that `parallelism` limits the whole run.
      for (const input of inputs) {
        const hosts = count(hostsToContact(input.desired).length, 'host');
        const done = changesHosts(event.mode) ? `Observed ${hosts}` : undefined;
        const observe = async (): Promise<Assessment> => findReplacements(await access.assess(input, clients), clients);
        assessments.push(await io.during(`Observing ${hosts}`, observe, done));
      }
      return assessments;
    },
  };
  try {
    return await work(access);
  } finally {
    await hosts.close();
  }
}

function checkConnections({ inputs, settings, event, io }: CommandContext): void {
  const hosts = inputs.flatMap(({ desired }) => hostsToContact(desired).map(({ host }) => host));
  const ssh = hosts.find(({ connection }) => connection.type === 'ssh');
  if (ssh !== undefined && settings.sshKnownHosts === null && io.workstation === undefined) {
    throw new UserError(
      `The ${optionNamed('ssh-known-hosts')} is empty, but ${ssh.name} uses SSH. Set it to the hosts' public keys: run ssh-keyscan and verify the fingerprints on the hosts.`,
    );
  }
  const local = hosts.find(({ connection }) => connection.type === 'local');
  if (local !== undefined && !event.trustsInventory) {
    throw new UserError(
      `${local.name} has ansible_connection: local, which is not allowed in a pull request. Run the plan without observe.`,
    );
  }
}
