// If no host can be logged in to, the fault is probably on our side: in the route to the hosts, the SSH key or the
// list of host keys. Nothing is known about the cluster, so one finding replaces the advice on each host.
//
// For example, three hosts reject the key and two do not answer. The three prove that the route works, so the finding
// is about the key, and only mentions the two that may be asleep.

import { bareOption, commandFor, optionNamed } from '#core/messages/option-names.js';
import { adviseInWords } from '#core/operations/advice.js';
import type { WorkflowAccess } from '#core/state/cluster-state.js';
import type { Facts } from '#core/state/facts.js';
import type { HostFacts } from '#core/state/host-facts.js';
import type { LoginFault } from '#core/state/observed/host.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { reconnect } from '../advice/manual-actions.js';
import type { ClusterDetector } from '../finding.js';

type FailedLogin = LoginFault & { readonly name: string };
/** Hosts whose logins have failed in the same way. */
type Group = readonly [FailedLogin, ...FailedLogin[]];

/** A host key is a long line. Once these hosts can be logged in to, each of the others gets a finding of its own. */
const MAX_HOST_KEYS = 6;

export const noLogin: ClusterDetector = (facts) => {
  const hosts = listHostsWithoutLogin(facts);
  if (hosts.length === 0) return [];
  const { workflow } = facts.state.intent;
  const logins = hosts.flatMap((host) => failedLoginOf(host) ?? []);
  const silent = logins.filter(({ kind }) => kind === 'silent' || kind === 'unresolved');
  const others = logins.filter((login) => !silent.includes(login));

  const subject = workflow === undefined ? 'fleet-role' : 'The runner';
  const verb = others.length === 0 ? 'reach' : 'log in to';
  const target = hosts.length === 1 ? hosts[0]?.name : 'any host';
  const cause = `${subject} cannot ${verb} ${target}, so the health of ${facts.state.desired.cluster.name} is unknown.`;

  const sentences = groupByFault(others).map((group) => explainRefusedLogin(group, workflow));
  sentences.push(...groupByFault(silent).map(describeSilence));
  if (others.length === 0) sentences.push(adviseRoute(silent, workflow));
  const fix = adviseInWords(`${sentences.join(' ')} Then run this again.`, ...hosts.map(reconnect));
  return [{ cause, fix, hosts: namesOf(hosts) }];
};

/** All hosts that the run has tried, if every login has failed. Otherwise none. */
export function listHostsWithoutLogin({ hosts }: Facts): readonly HostFacts[] {
  const tried = hosts.filter(({ observation, entry }) => observation !== null && entry.addressTakenBy === undefined);
  return tried.every((host) => failedLoginOf(host) !== null) ? tried : [];
}

function failedLoginOf({ name, observation }: HostFacts): FailedLogin | null {
  if (observation?.kind !== 'unreachable' || observation.login === undefined) return null;
  return { ...observation.login, name };
}

function groupByFault(logins: readonly FailedLogin[]): readonly Group[] {
  const groups = Map.groupBy(logins, (login) => (login.kind === 'other' ? login.cause : login.kind));
  return [...groups.values()] as [FailedLogin, ...FailedLogin[]][];
}

function describeSilence(group: Group): string {
  const [{ kind, evidence }] = group;
  const names = formatList(namesOf(group));
  const isOne = group.length === 1;
  if (kind === 'silent') return `${names} ${isOne ? 'does' : 'do'} not answer SSH (${evidence}).`;
  return `The ${isOne ? 'name' : 'names'} of ${names} cannot be resolved (${evidence}).`;
}

function adviseRoute(silent: readonly FailedLogin[], workflow: WorkflowAccess | undefined): string {
  const isOne = silent.length === 1;
  const owner = workflow === undefined ? "this machine's" : "the runner's";
  const dns = silent.some(({ kind }) => kind === 'unresolved') ? 'DNS and ' : '';
  const example =
    workflow === undefined ? 'such as a VPN' : "such as the tailnet policy's grant for the runner's tag, or a firewall";
  const ifOff = isOne ? 'If the host is off, wake it.' : 'If all hosts are off, wake them.';
  return `Check ${owner} ${dns}route to ${isOne ? 'the host' : 'the hosts'}, ${example}. ${ifOff}`;
}

function explainRefusedLogin(group: Group, workflow: WorkflowAccess | undefined): string {
  const [first] = group;
  const names = formatList(namesOf(group));
  if (first.kind === 'host-key') return explainHostKeys(group, workflow);
  if (first.kind !== 'key' || workflow === undefined)
    return `${names}: ${first.cause} (${first.evidence}). ${first.fix}`;
  const secret = `the secret ${workflow.keySecret}`;
  // A runner may log in with keys of its own, so an empty input is a fault only once those have been rejected.
  if (!workflow.hasKey) {
    return (
      `The ${optionNamed('ssh-private-key')} is empty, and ${names} rejected the login (${first.evidence}). ` +
      `Store the private key in ${secret}, and check that the workflow passes it on. ` +
      "An environment's secret is also empty if GitHub ignores the environment, as in a private repository on the Free plan."
    );
  }
  return (
    `${names} rejected the key of the ${optionNamed('ssh-private-key')} (${first.evidence}). ` +
    `Check that ${secret} has the right key, and that its public key is in authorized_keys of the ansible_user. ` +
    `To authorise a key that init created, run ${commandFor('init')}.`
  );
}

function explainHostKeys(group: Group, workflow: WorkflowAccess | undefined): string {
  const shown = group.slice(0, MAX_HOST_KEYS);
  const problems = shown.map(({ name, evidence }) => `${name} (${evidence})`);
  const lines = shown.map(({ knownHostsLine }) => `"${knownHostsLine}"`);
  const isOne = shown.length === 1;
  const store =
    workflow === undefined
      ? 'your known_hosts file'
      : `the variable ${workflow.knownHostsVariable}, which supplies ${bareOption('ssh-known-hosts')}`;
  return (
    `The host ${isOne ? 'key' : 'keys'} of ${formatList(problems, MAX_HOST_KEYS)} ${isOne ? 'is' : 'are'} not trusted. ` +
    `If \`ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub\` on ${isOne ? 'the' : 'each'} host prints the same ` +
    `fingerprint, put ${isOne ? 'this line' : 'these lines'} into ${store}: ${lines.join(', ')}.`
  );
}
