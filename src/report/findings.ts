import type { Cluster } from '../fleet/fleet.js';
import type { Notice } from '../operations/refusal.js';
import { commandsOf, hasCommands } from '../operations/remedy.js';
import { locationOf, type Problem, type SourceLocation, withLocation, withoutNames } from '../problem.js';
import { formatList } from '../text/lists.js';
import { sentence } from '../text/sentences.js';
import type { Item } from './block.js';

/** An inventory error, warning, refusal or note. */
interface Finding extends Notice, Partial<Pick<Problem, 'file' | 'line' | 'namesFile'>> {
  readonly code: string;
}

const NO_LOCATION: SourceLocation = { file: null, line: null };

/** Returns one item per cause. Messages that differ only in their own host's name or address have the same cause. */
export function groupFindings(findings: readonly Finding[], cluster: Cluster): readonly Item[] {
  const addresses = new Map(cluster.hosts.map(({ name, connection }) => [name, connection.host]));
  const unique = new Map(findings.map((each) => [`${each.code} ${textOf(each)}`, each]));
  const groups = Map.groupBy(unique.values(), ({ code, message, hosts, file, line }) => {
    const [host] = hosts;
    if (host === undefined || hosts.length > 1) return JSON.stringify([code, message, file, line]);
    return JSON.stringify([code, withoutNames(message, [host, addresses.get(host) ?? host])]);
  });
  return [...groups.values()].map((group) => {
    const [first, ...rest] = group as [Finding, ...Finding[]];
    const { advice } = first;
    const text = textOf(first);
    const others = [...new Set(rest.map(hostAndLocation))];
    const locations = group.flatMap(({ file = null, line = null }) => (file === null ? [] : [{ file, line }]));
    return {
      ...(locations.length > 0 && { locations }),
      ...(first.remedy && { remedy: first.remedy }),
      // The commands of a group would be those of its first host only, so they stay in that host's sentence.
      ...(others.length === 0 &&
        advice &&
        hasCommands(advice) && { lead: advice.text, commands: commandsOf(advice.shown) }),
      code: first.code,
      text: others.length === 0 ? text : `${sentence(text)} The same applies to ${formatList(others, others.length)}.`,
    };
  });
}

function textOf(finding: Finding): string {
  return withLocation({ ...NO_LOCATION, ...finding });
}

function hostAndLocation(finding: Finding): string {
  const location = locationOf({ ...NO_LOCATION, ...finding });
  return `${formatList(finding.hosts)}${location === null ? '' : ` (${location})`}`;
}
