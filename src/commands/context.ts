import { UserError } from '../errors.js';
import type { Repository } from '../git/repository.js';
import { type RunContext, repositoryUrl } from '../github/events.js';
import { type Fleets, readFleets } from '../loading/read-fleets.js';
import { createSops } from '../loading/sops.js';
import { COMMANDS } from '../operations/command-properties.js';
import type { ClusterPlan, Plan } from '../plan/plan.js';
import { type PlanInput, planInputs } from '../plan/plan-inputs.js';
import { withLocation } from '../problem.js';
import type { RunReport } from '../report/run.js';
import type { Settings } from '../settings/settings.js';
import type { Intent } from '../state/state.js';
import { audienceOf, type Io } from './io.js';

/** The input of every command: the request, and the fleet as declared at the base and head commits. */
export interface CommandContext {
  readonly settings: Settings;
  readonly event: RunContext;
  readonly io: Io;
  readonly repository: Repository;
  readonly fleets: Fleets;
  readonly inputs: readonly PlanInput[];
  readonly intent: Intent;
}

export async function createContext(
  settings: Settings,
  event: RunContext,
  io: Io,
  repository: Repository,
): Promise<CommandContext> {
  const sops = createSops({ env: io.env, temp: io.temp, isTrusted: event.trustsInventory });
  const fleets = await readFleets(repository, event.head, event.base, settings, io.mask, sops, audienceOf(io));
  // An observed plan also previews a disabled cluster, so that its hosts can be checked before opting in.
  const canConnect = event.trustsInventory && (io.workstation !== undefined || settings.sshKnownHosts !== null);
  const preview = !event.contactsHosts || (COMMANDS[event.mode].access === 'optional' && canConnect);
  // A status covers disabled clusters too, and gets its base from the cluster's record.
  const inputs =
    COMMANDS[event.mode].inventory === 'present'
      ? planInputs(fleets.head, { commit: fleets.head.commit, fleet: fleets.head, unreadable: null }, { preview: true })
      : planInputs(fleets.head, fleets.base, { preview });
  const skipGuards = settings.installGuards === 'never';
  const intent: Intent = {
    skipGuards,
    rollout: ['servers', 'all'].includes(settings.rollout) && !skipGuards,
    rolloutAgents: settings.rollout === 'all' && !skipGuards,
    skipsRollout: settings.rollout === 'none' || skipGuards,
    mode: event.mode,
    host: settings.host,
    drain: settings.drain,
    ignorePreflight: settings.ignorePreflight,
    forceUnreachable: settings.forceUnreachable,
    allowRollback: settings.allowRollback,
    head: fleets.head.commit,
    repository: repository.name,
    relation: 'none',
    runsOn: [],
  };
  return { settings, event, io, repository, fleets, inputs, intent };
}

/** Builds the report of a run in progress. Commands add their results to it. */
export function createReport(
  { event, fleets, settings, io, repository }: CommandContext,
  clusters: readonly ClusterPlan[],
): RunReport {
  const { commit: head, inventory, clusters: declared } = fleets.head;
  const nodes = new Set(declared.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
  const bases = new Set(clusters.map(({ base }) => base));
  const [base = null] = bases.size === 1 ? bases : [];
  const plan: Plan = { mode: event.mode, base, head, inventory, observed: event.contactsHosts, clusters };
  return {
    plan,
    dryRun: settings.dryRun,
    isFinished: false,
    waitsFor: null,
    failures: [],
    cancelled: false,
    isWorkTree: event.head === null,
    outside: (fleets.inventory?.groups.namesOf('all') ?? []).filter((name) => !nodes.has(name)),
    isPullRequest: /^(?:pull_request|merge_group)/.test(io.env.GITHUB_EVENT_NAME ?? ''),
    repositoryUrl: repositoryUrl(io.env, repository.name),
    sameInventory: fleets.sameInventory,
    movedBase: fleets.movedBase,
    explanation: null,
    fitness: new Map(),
  };
}

/** Throws a UserError if the `host` input is not a host of any cluster. */
export function requireHost({ fleets: { head, inventory }, settings: { host } }: CommandContext): void {
  const names = head.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name));
  if (host === null || names.includes(host)) return;
  // The host may belong to an unreadable cluster.
  const problem = head.clusters.find(({ readable }) => !readable)?.problems[0];
  if (problem !== undefined) {
    throw new UserError(`Cannot look up ${host} because the inventory is unreadable. ${withLocation(problem)}`);
  }
  const cause = inventory?.groups.hosts.has(host)
    ? 'is in the inventory but not in a cluster group'
    : 'is not in the inventory';
  const choices = names.length === 0 || names.length > 20 ? '' : `: ${names.join(', ')}`;
  throw new UserError(`The host ${JSON.stringify(host)} ${cause}. Use the inventory name of a cluster node${choices}.`);
}
