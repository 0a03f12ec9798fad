// The variables that an earlier release read. Some had rules of their own for choosing servers. So such a name is an
// error, and a commit that has one does not show which roles its apply gave the hosts.

import type { Problem } from '#core/messages/problem.js';
import type { Fleet } from '../fleet.js';
import { COMPOSE_FILES } from '../tools/collection-override.js';
import { ENABLED, PREFIX } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';

const RUNTIME = `${PREFIX}runtime`;

const REPLACEMENTS: readonly (readonly [removed: string, current: string])[] = [
  [`${PREFIX}controller`, ENABLED],
  [`${PREFIX}server_eligible`, `${PREFIX}voter_eligible`],
  [`${PREFIX}server_pinned`, `${PREFIX}voter_pinned`],
  [`${PREFIX}data_dir`, 'k3s_server_location'],
  [RUNTIME, `${PREFIX}node_mode`],
];

export function removedVariables({ name, sources, read: { reader } }: DeclaredHost): readonly Problem[] {
  // The template that lists the Compose override may still test the former switch, which would drop the guards.
  const inTemplate = sources.get(COMPOSE_FILES)?.value.match(/\w+/g) ?? [];
  return REPLACEMENTS.flatMap(([removed, current]): readonly Problem[] => {
    if (!reader.isSet(removed) && !inTemplate.some((word) => word === removed)) return [];
    // With any other value, such as `colima`, this is the collection's own variable for a Mac's container engine.
    if (removed === RUNTIME && !/^(?:compose|native)$/i.test(reader.textIfKnown(removed) ?? '')) return [];
    const location = reader.location(reader.nameOf(removed, COMPOSE_FILES));
    const message = `fleet-role no longer reads ${removed}. Rename it to ${current}.`;
    return [{ code: 'misspelt-variable', message, ...location, hosts: [name], removedName: removed }];
  });
}

export function findRemovedName({ clusters }: Fleet): string | undefined {
  return clusters.flatMap(({ problems }) => problems).find(({ removedName }) => removedName)?.removedName;
}
