import { BY_ORDER, roleReason } from '../fleet/diff/causes.js';
import type { Change, ChangeKind } from '../fleet/diff/change.js';
import { hostsOf } from '../operations/step-properties.js';
import type { ClusterPlan } from '../plan/plan.js';
import { formatList, sentence } from './text.js';

/** Builds an imperative clause from a formatted list of hosts. */
type Clause = (hosts: string, isPlural: boolean) => string;

const ADD_SERVER: Clause = (hosts, isPlural) => `add ${hosts} as ${isPlural ? 'servers' : 'a server'}`;
const REPAIR: Clause = (hosts) => `correct the drift on ${hosts}`;
const ROLL_OUT: Clause = (hosts) => `roll out the pending settings on ${hosts}`;
const UPDATE_JOIN_URL: Clause = (hosts) => `update the join URL on ${hosts}`;
const CLAUSES: Readonly<Partial<Record<ChangeKind, Clause>>> = {
  promotion: (hosts) => `promote ${hosts} to server`,
  demotion: (hosts) => `demote ${hosts} to agent`,
  added: (hosts, isPlural) => `add ${hosts} as ${isPlural ? 'agents' : 'an agent'}`,
  removed: (hosts) => `remove ${hosts} from the cluster`,
  rejoin: (hosts) => `rejoin ${hosts} with an empty datastore`,
  repaired: REPAIR,
  'join-url': UPDATE_JOIN_URL,
  connection: (hosts) => `use new connection settings for ${hosts}`,
};
/** These changes are mentioned only if there are no others. */
export const MINOR: readonly ChangeKind[] = ['join-url', 'connection'];

/** Describes the changes to one cluster in one line. */
export function describeChanges(plan: Described): string {
  const started = new Set(plan.steps.flatMap((step) => ('restoresApi' in step ? step.host : [])));
  if (started.size === 0) return describeEdit(plan);
  const start = `Start k3s on ${formatList([...started])} to restore the API.`;
  const steps = plan.steps.slice(plan.steps.findLastIndex((step) => 'restoresApi' in step) + 1);
  // In an outage, the other changes are unknown because the cluster's record cannot be read.
  return steps.length === 0 ? start : `${start} ${describeEdit({ ...plan, steps })}`;
}

type Described = Pick<ClusterPlan, 'cluster' | 'base' | 'changes' | 'steps'>;

function describeEdit({ cluster, base, changes, steps }: Described): string {
  const keepsRoles = hostsOf(steps, ['prepare-service', 'confirm-removed']).length === 0;
  const rolled = new Set(steps.flatMap((step) => ('isRollout' in step ? step.host : [])));
  if (base === null && steps.length > 0 && keepsRoles) {
    const adoption = `Adopt ${cluster.name} with its current roles.`;
    if (rolled.size === 0) return adoption;
    // An adoption is recorded only once the guards are active, which in a container takes a rollout.
    const lead = steps.some(({ action }) => action === 'install-guards')
      ? adoption
      : `Finish adopting ${cluster.name}.`;
    return `${lead} ${imperative([ROLL_OUT(formatList([...rolled]), rolled.size > 1)])}`;
  }
  const kinds = new Set(changes.map(({ kind }) => kind));
  if (kinds.has('controller-off'))
    return `Stop managing ${cluster.name} and remove fleet-role's files from its hosts. k3s keeps running.`;
  const sentences = kinds.has('controller-on')
    ? [
        `Start managing ${cluster.name}. Inventory edits will change its roles, and guards on every host will prevent removed servers from restarting.`,
      ]
    : [];
  sentences.push(...changes.filter(({ kind }) => kind === 'renamed').map(({ cause }) => sentence(cause.reason)));
  const major = changes.filter(({ kind }) => !MINOR.includes(kind));
  const clauseFor = (change: Change): Clause | undefined =>
    change.kind === 'repaired' && rolled.has(change.host) ? ROLL_OUT : clauseOf(change);
  const clauses = [...Map.groupBy(major.length > 0 ? major : changes, clauseFor)].flatMap(([clause, group]) => {
    const hosts = [...new Set(group.map(({ host }) => host))];
    // The list of new servers is never shortened.
    return clause?.(formatList(hosts, group.some(addsServer) ? hosts.length : undefined), hosts.length > 1) ?? [];
  });
  if (clauses.length > 0) sentences.push(imperative(clauses));
  const newServers = new Set(changes.filter(addsServer).map(({ host }) => host));
  const byOrder = cluster.hosts.filter((host) => newServers.has(host.name) && roleReason(host) === BY_ORDER);
  if (byOrder.length > 0)
    sentences.push(`The order of hosts assigns the server role to ${formatList(byOrder.map(({ name }) => name))}.`);
  if (sentences.length > 0) return sentences.join(' ');
  const hosts = [...new Set(steps.map(({ host }) => host))];
  if (steps.length > 0 && steps.every(({ action }) => action === 'install-guards'))
    return `Update the start-up guards on ${formatList(hosts)}.`;
  const clause = steps.every(({ action }) => action === 'write-join-url') ? UPDATE_JOIN_URL : REPAIR;
  return hosts.length === 0 ? 'No host changes.' : imperative([clause(formatList(hosts), hosts.length > 1)]);
}

export function addsServer({ kind, role }: Change): boolean {
  return role.to === 'server' && (kind === 'promotion' || kind === 'added');
}

function clauseOf({ kind, role }: Change): Clause | undefined {
  return kind === 'added' && role.to === 'server' ? ADD_SERVER : CLAUSES[kind];
}

function imperative(clauses: readonly string[]): string {
  return `${formatList(clauses, clauses.length).replace(/^./, (letter) => letter.toUpperCase())}.`;
}
