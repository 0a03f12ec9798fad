import type { FindInputs } from '#core/fleet/read-fleet.js';
import type { CommitFiles } from '#core/inventory/paths.js';

/** The discovery settings of a run without inputs. */
export const NO_INPUTS: FindInputs = {
  inventory: null,
  vaultPassword: null,
  clusterGroups: [],
  serverGroups: [],
  agentGroups: [],
};

/** A commit with these files, by path. */
export function commitOf(files: Readonly<Record<string, string>>, commit = 'a'.repeat(40)): CommitFiles {
  const contents = new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)]));
  const entries = [...contents].map(([path, bytes]) => {
    return [path, { type: 'file', oid: bytes.toString('base64'), size: bytes.length }] as const;
  });
  return {
    commit,
    entries: new Map(entries),
    read: async (paths) => new Map([...contents].filter(([path]) => paths.includes(path))),
  };
}
