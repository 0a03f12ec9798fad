import { asset } from '#assets.js';

export interface Release {
  /** As `owner/name`, on github.com. */
  readonly repository: string;
  /** The commit of a release's tarball, or else the release's tag. */
  readonly ref: string;
}

/** Where this copy of fleet-role was published. The release process writes that to package.json, so it may be null. */
export function ownRelease(): Release | null {
  const { version, repository, gitHead } = JSON.parse(asset('../package.json')) as {
    readonly version: string;
    readonly gitHead?: string;
    readonly repository?: string | { readonly url: string };
  };
  const name = gitHubName(typeof repository === 'object' ? repository.url : repository);
  return name === null ? null : { repository: name, ref: gitHead ?? `v${version}` };
}

/** The `owner/name` in a URL of a repository on github.com. */
export function gitHubName(url: string | null | undefined): string | null {
  return /(?:^github:|[/@]github\.com[:/])([\w.-]+\/[\w.-]+?)(?:\.git)?\/?$/.exec(url ?? '')?.[1] ?? null;
}
