import type { Repository } from '#adapters/git/repository.js';
import type { Cluster } from '#core/fleet/fleet.js';
import { readFleet } from '#core/fleet/read-fleet.js';
import type { Project } from '#workstation/inventory-editor/project.js';

/** How many versions of the inventory are searched for a former server. */
const MAX_VERSIONS = 30;

/** The committed versions of the inventory. */
export interface History {
  /** True for a shallow clone, which lacks older commits. */
  readonly isShallow: boolean;
  /** The newest version of the cluster in which the host is a server; null if there is none. */
  lastAsServer(host: string): Promise<Cluster | null>;
}

export function readHistory({ checkout, source, inputs }: Project, repository: Repository): History {
  const paths = [...source.files, ':(glob)**/group_vars/**', ':(glob)**/host_vars/**'];
  return {
    isShallow: checkout.git('rev-parse', '--is-shallow-repository') === 'true',
    async lastAsServer(host) {
      const commits = checkout.git('rev-list', `--max-count=${MAX_VERSIONS}`, 'HEAD', '--', ...paths)?.match(/\w+/g);
      for (const commit of commits ?? []) {
        const { fleet } = await readFleet(await repository.files(commit), inputs, null);
        const cluster = fleet.clusters.find(({ servers }) => servers.includes(host));
        if (cluster !== undefined) return cluster;
      }
      return null;
    },
  };
}
