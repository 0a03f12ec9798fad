import type { Cluster } from '../fleet/fleet.js';
import type { Remedy } from '../operations/remedy.js';
import type { SourceLocation } from '../problem.js';
import type { Item } from './block.js';
import { formatList, locationOf, sentence, withLocation } from './text.js';

/** An inventory error, warning, refusal or note. */
interface Finding extends Partial<SourceLocation> {
  readonly code: string;
  readonly message: string;
  readonly hosts: readonly string[];
  readonly remedy?: Remedy;
}

const NO_LOCATION: SourceLocation = { file: null, line: null };
/** A whole host name or IPv4 address, so that `n1` does not match a part of `n10`. */
const NAME = /\w+(?:[.-]\w+)*/g;

/** Returns one item per cause. Messages that differ only in their own host's name or address have the same cause. */
export function groupFindings(findings: readonly Finding[], cluster: Cluster): readonly Item[] {
  const addresses = new Map(cluster.hosts.map(({ name, connection }) => [name, connection.host]));
  const unique = new Map(withoutRepeatedFixes(findings).map((each) => [`${each.code} ${textOf(each)}`, each]));
  const groups = Map.groupBy(unique.values(), ({ code, message, hosts, file, line }) => {
    const [host] = hosts;
    if (host === undefined || hosts.length > 1) return JSON.stringify([code, message, file, line]);
    return JSON.stringify([
      code,
      message.replace(NAME, (word) => (word === host || word === addresses.get(host) ? '\0' : word)),
    ]);
  });
  return [...groups.values()].map((group) => {
    const [first, ...rest] = group as [Finding, ...Finding[]];
    const text = textOf(first);
    const others = [...new Set(rest.map(hostAndLocation))];
    const locations = group.flatMap(({ file = null, line = null }) => (file === null ? [] : [{ file, line }]));
    return {
      ...(locations.length > 0 && { locations }),
      ...(first.remedy && { remedy: first.remedy }),
      code: first.code,
      text: others.length === 0 ? text : `${sentence(text)} The same applies to ${formatList(others, others.length)}.`,
    };
  });
}

/** A host that is blocked by another one quotes that host's whole problem, which may have an earlier item of its own. */
function withoutRepeatedFixes(findings: readonly Finding[]): readonly Finding[] {
  const earlier = new Set<string>();
  return findings.map((finding) => {
    const { message } = finding;
    const end = message.indexOf('. ') + 1;
    const isRepeated = end > 0 && earlier.has(message.slice(end + 1));
    earlier.add(message);
    return isRepeated ? { ...finding, message: message.slice(0, end) } : finding;
  });
}

function textOf(finding: Finding): string {
  return withLocation({ ...NO_LOCATION, ...finding });
}

function hostAndLocation(finding: Finding): string {
  const location = locationOf({ ...NO_LOCATION, ...finding });
  return `${formatList(finding.hosts)}${location === null ? '' : ` (${location})`}`;
}
