// Turns findings into the items of a report, with one item for each cause. In a large fleet, many hosts can have the
// same fault, so messages that differ only in their own host are merged:
//
//   n1 is unreachable.
//   n2 is unreachable.   →   n1 is unreachable. The same applies to n2 and n3.
//   n3 is unreachable.

import { NO_LOCATION } from '#core/fleet/discovery/discovered-cluster.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { locationOf, type Problem, withLocation, withoutNames } from '#core/messages/problem.js';
import { hasCommands } from '#core/operations/advice.js';
import type { Notice } from '#core/operations/refusal.js';
import { formatActionCommands } from '#core/operations/remedy.js';
import { formatList } from '#core/text/lists.js';
import { sentence } from '#core/text/sentences.js';
import type { Item } from './block.js';

/** An inventory error, warning, refusal or note. Only the first two have a location. */
interface Finding extends Notice, Partial<Pick<Problem, 'file' | 'line' | 'namesFile'>> {
  readonly code: string;
}

/** Returns one item per cause. */
export function groupFindings(findings: readonly Finding[], cluster: Cluster): readonly Item[] {
  const addresses = new Map(cluster.hosts.map(({ name, connection }) => [name, connection.host]));
  const withoutDuplicates = new Map(findings.map((each) => [`${each.code} ${formatMessage(each)}`, each])).values();
  const groups = Map.groupBy(withoutDuplicates, (finding) => computeCauseKey(finding, addresses));
  return [...groups.values()].map((group) => buildItem(group as [Finding, ...Finding[]]));
}

/**
 * Findings with the same key have the same cause. A message is a finished sentence, so the name and the address of its
 * host are masked in it: "n1 (10.0.0.1) is down" and "n2 (10.0.0.2) is down" then get the same key. A finding about
 * several hosts, or about none, is compared as it is.
 */
function computeCauseKey(finding: Finding, addresses: ReadonlyMap<string, string>): string {
  const { code, message, hosts, file, line } = finding;
  const [host] = hosts;
  if (host === undefined || hosts.length > 1) return JSON.stringify([code, message, file, line]);
  return JSON.stringify([code, withoutNames(message, [host, addresses.get(host) ?? host])]);
}

/** The item has the message of the first finding, and names the hosts of the others. */
function buildItem(group: readonly [Finding, ...Finding[]]): Item {
  const [first, ...others] = group;
  const { code, remedy, advice } = first;
  let item: Item = { code, text: formatMessage(first) };
  const locations = group.map(({ file = null, line = null }) => ({ file, line })).filter(({ file }) => file !== null);
  if (locations.length > 0) item = { ...item, locations };
  if (remedy) item = { ...item, remedy };

  if (others.length > 0) {
    // The commands are those of the first host only, so they stay in its sentence instead of getting their own lines.
    const hosts = [...new Set(others.map(formatHostAndLocation))];
    return { ...item, text: `${sentence(item.text)} The same applies to ${formatList(hosts, hosts.length)}.` };
  }
  if (advice && hasCommands(advice))
    return { ...item, lead: advice.text, commands: formatActionCommands(advice.shown) };
  return item;
}

function formatMessage(finding: Finding): string {
  return withLocation({ ...NO_LOCATION, ...finding });
}

function formatHostAndLocation(finding: Finding): string {
  const hosts = formatList(finding.hosts);
  const location = locationOf({ ...NO_LOCATION, ...finding });
  return location === null ? hosts : `${hosts} (${location})`;
}
