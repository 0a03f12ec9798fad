// A status and a drift check name what would refuse a restart that is waiting or automatic, and advise no such restart.
//
// For example, `fleet_role_upgrade` is set on Macs, and n2 runs a database with one instance. The nightly check names
// its budget weeks before the next release. Without that variable, it does so only once a newer release is declared.

import { isUpgradeSettingInEffect } from '#core/fleet/diff/version-edits.js';
import { advise, withCause } from '#core/operations/advice.js';
import { propertiesOf } from '#core/operations/code-properties.js';
import { CHECK_AGAIN } from '#core/preflight/forecast.js';
import type { Facts } from '#core/state/facts.js';
import { hasUpgradeFailed, isHalted, runsOlderVersion } from '#core/state/upgrade/progress.js';
import { firstSentence } from '#core/text/sentences.js';
import { asWarning, errorFromAdvice, type Fault } from './fault.js';

const overlap = (one: readonly string[], other: readonly string[]): boolean => one.some((name) => other.includes(name));

/** Whether the advice on this problem is to restart its hosts. After a failed upgrade, it has a way back too. */
function awaitsRestart(facts: Facts, { code, hosts }: Fault): boolean {
  if (code === 'maintenance-pending') return !hasUpgradeFailed(facts);
  if (code !== 'version-differs') return propertiesOf({ code }).fixedBy !== undefined;
  return hosts
    .flatMap((name) => facts.host(name) ?? [])
    .every((host) => runsOlderVersion(host) && !isHalted(facts, host.declaredVersion));
}

/** Puts what would refuse a restart ahead of the `problems`, which then lose the command for that restart. */
export function withBlockedRestarts(facts: Facts, problems: readonly Fault[]): readonly Fault[] {
  const isAutomatic = isUpgradeSettingInEffect(facts.state.desired.cluster);
  const waiting = problems.filter((each) => awaitsRestart(facts, each));
  const isWaiting = (hosts: readonly string[]): boolean => waiting.some((each) => overlap(each.hosts, hosts));
  const failures = (facts.state.observed.forecast?.failedChecks ?? []).filter(({ change, hosts }) => {
    if (change === 'restart') return isWaiting(hosts) || (isAutomatic && !hosts.every((name) => isPinned(facts, name)));
    return change === 'upgrade' && isAutomatic;
  });
  const blocked = [...new Map(failures.map((each) => [each.evidence, each])).values()];
  const warnings = blocked.map(({ code, hosts, evidence, fix }) => {
    const [work, next] = isWaiting(hosts) ? ['restart or upgrade', ` ${CHECK_AGAIN}`] : ['upgrade', ''];
    const cause = `The preflight check ${code} would refuse the next ${work}. ${evidence}`;
    return asWarning(errorFromAdvice('preflight', hosts, withCause(cause, advise(fix + next))));
  });
  const reduce = (problem: Fault): Fault => {
    // A failure without a host concerns any upgrade.
    const isUpgrade = propertiesOf(problem).fixedBy === 'upgrade';
    const isBlocked = blocked.some(({ hosts }) => (hosts.length === 0 ? isUpgrade : overlap(hosts, problem.hosts)));
    if (!isBlocked || !waiting.includes(problem)) return problem;
    return { ...problem, advice: advise(problem.advice.cause ?? firstSentence(problem.advice.text)) };
  };
  return [...warnings, ...problems.map(reduce)];
}

/** An agent that is declared with another version than the servers is left out when theirs is raised. */
function isPinned(facts: Facts, name: string): boolean {
  const { role, k3sVersion: own } = facts.host(name)?.host ?? {};
  const shared = facts.host(facts.state.desired.cluster.servers[0] ?? '')?.host.k3sVersion;
  return role === 'agent' && own?.text !== shared?.text;
}
