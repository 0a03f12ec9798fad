import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UserError } from '../errors.js';

type Environment = Readonly<Record<string, string | undefined>>;

/** Where the fleet repository is. */
export interface Location {
  /** For people: `owner/name`, a URL or a path. */
  readonly name: string;
  /** On this machine: nothing is fetched. */
  readonly isLocal: boolean;
  /** A URL to fetch from; of a local repository the `.git` of its work tree, or the bare repository. */
  readonly at: string;
  /** What a person does about a commit that cannot be had. */
  readonly wayOut: string;
}

/**
 * Finds the repository that the input `repository` names: `owner/name` at the GitHub server, a URL of git, or a path
 * relative to the workspace (`./owner/name` where it looks like the first). Without the input it is the workflow's own;
 * outside GitHub the one around the workspace, as git would find it.
 * @throws UserError when a URL has credentials.
 */
export function locate(given: string | null, environment: Environment): Location {
  const workspace = resolve(environment.GITHUB_WORKSPACE ?? '');
  const name = given ?? (environment.GITHUB_REPOSITORY || null);
  if (name === null) {
    let top = workspace;
    while (!existsSync(join(top, '.git')) && top !== dirname(top)) top = dirname(top);
    return local(top, workspace);
  }
  if (/^\w[\w-]*\/[\w.-]+$/.test(name)) return remote(name, `${serverUrl(environment)}/${name}`);
  // As git tells them apart: `host:path` is on a server, `./host:path` is not.
  if (!/^[^/]+:/.test(name)) return local(resolve(workspace, name), name);
  const url = URL.canParse(name) ? new URL(name) : null;
  if (url !== null && (url.password !== '' || (url.username !== '' && url.protocol.startsWith('http')))) {
    // The value is not repeated: it holds the secret.
    throw new UserError(
      'The input repository has credentials in its URL. Remove them: the input token is used for the GitHub server, and an ssh key or a credential helper of git for others.',
    );
  }
  return remote(name, name);
}

/** GITHUB_SERVER_URL, without a slash at its end. */
export function serverUrl(environment: Environment): string {
  return (environment.GITHUB_SERVER_URL || 'https://github.com').replace(/\/+$/, '');
}

function remote(name: string, at: string): Location {
  const wayOut =
    'Check the input repository, and that it may be read: at GitHub by the input token (permissions: contents: read), elsewhere by this machine (an ssh key, or a credential helper of git)';
  return { name, isLocal: false, at, wayOut };
}

function local(folder: string, name: string): Location {
  const dotGit = join(folder, '.git');
  const at = existsSync(dotGit) ? dotGit : folder;
  const wayOut = existsSync(join(at, 'HEAD'))
    ? 'Check its name; a clone that is not complete lacks older ones (git fetch --unshallow; actions/checkout: fetch-depth: 0)'
    : 'Run it in a folder of the fleet repository';
  return { name, isLocal: true, at, wayOut };
}
