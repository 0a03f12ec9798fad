import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UserError } from '#core/messages/errors.js';
import { option, optionNamed } from '#core/messages/option-names.js';
import type { Environment } from './git.js';

export interface Location {
  /** The display name: `owner/name`, a URL or a path. */
  readonly name: string;
  /** Local repositories are read in place, without fetching. */
  readonly isLocal: boolean;
  /** The remote URL, or the git directory of a local repository. */
  readonly at: string;
  /** The fix to suggest when a commit cannot be read. */
  readonly advice: string;
}

/**
 * Resolves the `repository` input: `owner/name` on GitHub, a git URL, or a path relative to the workspace
 * (`./owner/name` forces a path). The default is the workflow's repository or, outside GitHub, the repository that
 * contains the working directory.
 * @throws UserError if a URL contains credentials.
 */
export function locate(input: string | null, environment: Environment): Location {
  const workspace = resolve(environment.GITHUB_WORKSPACE ?? '');
  const name = input ?? (environment.GITHUB_REPOSITORY || null);
  if (name === null) {
    let root = workspace;
    while (!existsSync(join(root, '.git')) && root !== dirname(root)) root = dirname(root);
    return local(root, workspace);
  }
  if (/^\w[\w-]*\/[\w.-]+$/.test(name)) return remote(name, `${serverUrl(environment)}/${name}`);
  // As in git, `host:path` is remote and `./host:path` is local.
  if (!/^[^/]+:/.test(name)) return local(resolve(workspace, name), name);
  const url = URL.canParse(name) ? new URL(name) : null;
  if (url !== null && hasCredentials(url)) {
    // The message omits the URL because it contains a secret.
    throw new UserError(
      `The ${optionNamed('repository')} has credentials in its URL. Remove them. Use the ${option('token')} for GitHub, and an SSH key or a git credential helper for other servers.`,
    );
  }
  return remote(name, name);
}

/** The user name of an HTTP URL may be a token. That of an SSH URL, such as `git`, is no secret. */
function hasCredentials({ username, password, protocol }: URL): boolean {
  return password !== '' || (username !== '' && protocol.startsWith('http'));
}

/** GITHUB_SERVER_URL without a trailing slash. */
export function serverUrl(environment: Environment): string {
  return (environment.GITHUB_SERVER_URL || 'https://github.com').replace(/\/+$/, '');
}

function remote(name: string, at: string): Location {
  const advice = `Check the ${optionNamed('repository')} and your read access. GitHub requires a token with "permissions: contents: read". Other servers require an SSH key or a git credential helper`;
  return { name, isLocal: false, at, advice };
}

function local(folder: string, name: string): Location {
  const dotGit = join(folder, '.git');
  const at = existsSync(dotGit) ? dotGit : folder;
  const advice = existsSync(join(at, 'HEAD'))
    ? 'Check the ref. If the clone is shallow, run "git fetch --unshallow" or set "fetch-depth: 0" on actions/checkout'
    : 'Run fleet-role inside the fleet repository';
  return { name, isLocal: true, at, advice };
}
