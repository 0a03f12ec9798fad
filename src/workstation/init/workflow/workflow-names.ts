import { type KeyNames, keyNames } from '#adapters/github/workflow-access.js';

/** The names that two inventories of one repository must not share. */
export interface Names {
  /** Names the workflow, and starts the names of its concurrency groups and its branch. */
  readonly name: string;
  readonly path: string;
  /** The workflow with the schedule. No inventory's name can collide with it, because none has a dot. */
  readonly nightlyPath: string;
  /** Ends the names of the workflow's secrets and variables. */
  readonly suffix: string;
  readonly keys: KeyNames;
  /** The environment that init creates for the secrets. */
  readonly environment: string;
}

/**
 * For `prod/hosts.ini`, the name is `fleet-role-prod-hosts` and the suffix `_PROD_HOSTS`.
 * @param inventory null for the repository's first workflow, which is named just `fleet-role`.
 */
export function namesFor(inventory: string | null): Names {
  const stem = inventory?.replace(/\.(?:ini|ya?ml|json)$/, '');
  const tail = stem === undefined ? '' : `-${stem.replace(/[^a-z\d]/gi, '-').toLowerCase()}`;
  const name = `fleet-role${tail}`;
  const file = `.github/workflows/${name}`;
  const suffix = tail.replaceAll('-', '_').toUpperCase();
  return {
    name,
    path: `${file}.yml`,
    nightlyPath: `${file}.nightly.yml`,
    suffix,
    keys: keyNames(suffix),
    environment: `fleet${tail}`,
  };
}

export const DEFAULT_NAMES = namesFor(null);
