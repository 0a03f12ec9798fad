// A status and a drift check name what would refuse a restart that is waiting or automatic, and advise no such restart.
//
// For example, `fleet_role_upgrade` is set on Macs, and n2 runs a database with one instance. The nightly check names
// its budget weeks before the next release. Without that variable, it does so only once a newer release is declared.

import { isUpgradeSettingInEffect } from '#core/fleet/diff/version-edits.js';
import { type Advice, advise } from '#core/operations/advice.js';
import { propertiesOf } from '#core/operations/code-properties.js';
import type { Facts } from '#core/state/facts.js';
import { hasUpgradeFailed, isHalted, runsOlderVersion } from '#core/state/upgrade/progress.js';
import { firstSentence } from '#core/text/sentences.js';
import { type ClusterFinding, finding } from '../finding.js';

interface Work {
  readonly code: string;
  readonly hosts: readonly string[];
}

/** Whether the advice on this problem is to restart its hosts. After a failed upgrade, it has a way back too. */
function awaitsRestart(facts: Facts, { code, hosts }: Work): boolean {
  if (code === 'maintenance-pending') return !hasUpgradeFailed(facts);
  if (code !== 'version-differs') return propertiesOf({ code }).fixedBy !== undefined;
  return hosts
    .flatMap((name) => facts.host(name) ?? [])
    .every((host) => runsOlderVersion(host) && !isHalted(facts, host.declaredVersion));
}

/** Follows the fix for work that is waiting. The command for that work is advised only once it would pass. */
export const CHECK_AGAIN = 'After that, run this check again for the next command.';

/** `reported` are the problems that have been found otherwise. */
export function findBlockedRestarts(facts: Facts, reported: readonly Work[]): readonly ClusterFinding[] {
  const isAutomatic = isUpgradeSettingInEffect(facts.state.desired.cluster);
  const waiting = new Set(reported.filter((each) => awaitsRestart(facts, each)).flatMap(({ hosts }) => hosts));
  const isWaiting = (hosts: readonly string[]): boolean => hosts.some((name) => waiting.has(name));
  const failures = (facts.state.observed.forecast?.failedChecks ?? []).filter(({ change, hosts }) => {
    if (change === 'restart') return isWaiting(hosts) || (isAutomatic && !hosts.every((name) => isPinned(facts, name)));
    return change === 'upgrade' && isAutomatic;
  });
  return [...new Map(failures.map((each) => [each.evidence, each])).values()].map(({ code, hosts, evidence, fix }) => {
    const [work, next] = isWaiting(hosts) ? ['restart or upgrade', ` ${CHECK_AGAIN}`] : ['upgrade', ''];
    return { ...finding(`The preflight check ${code} would refuse the next ${work}. ${evidence}`, fix + next), hosts };
  });
}

/** An agent that is declared with another version than the servers is left out when theirs is raised. */
function isPinned(facts: Facts, name: string): boolean {
  const { role, k3sVersion: own } = facts.host(name)?.host ?? {};
  const shared = facts.host(facts.state.desired.cluster.servers[0] ?? '')?.host.k3sVersion;
  return role === 'agent' && own?.text !== shared?.text;
}

/** Whether one of the `blocked` findings stands in the way of this work. One without a host concerns any upgrade. */
export function isHeldBack(facts: Facts, work: Work, blocked: readonly ClusterFinding[]): boolean {
  const isUpgrade = propertiesOf(work).fixedBy === 'upgrade';
  const concerns = ({ hosts }: ClusterFinding): boolean =>
    hosts.length === 0 ? isUpgrade : hosts.some((name) => work.hosts.includes(name));
  return blocked.some(concerns) && awaitsRestart(facts, work);
}

/** The advice on such work without its command, which would be refused. */
export function withoutRestart({ cause, text }: Advice): Advice {
  return advise(cause ?? firstSentence(text));
}
