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

/** A file's text, or a symbolic link. Null leaves the file out. */
export type Tree = Readonly<Record<string, string | { readonly link: string } | null>>;

/** A commit with these files, by path. */
export function commitOf(files: Tree, commit = 'a'.repeat(40)): CommitFiles {
  const texts = Object.entries(files).filter(([, content]) => typeof content === 'string');
  const contents = new Map(texts.map(([path, text]) => [path, Buffer.from(text)]));
  const links = Object.entries(files).flatMap(([path, content]) =>
    typeof content === 'string' || content === null
      ? []
      : [[path, { type: 'link', oid: content.link, size: 0 }] as const],
  );
  const entries = [...contents].map(([path, bytes]) => {
    return [path, { type: 'file', oid: bytes.toString('base64'), size: bytes.length }] as const;
  });
  return {
    commit,
    entries: new Map([...entries, ...links]),
    read: async (paths) => new Map([...contents].filter(([path]) => paths.includes(path))),
  };
}
