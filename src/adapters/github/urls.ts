// The pages on GitHub that reports link to.

import { encodePath } from '#core/report/formats/markdown.js';
import type { Environment } from './events.js';
import { ownRelease } from './own-release.js';

/** The page of a repository, given as `owner/name` or a URL; null unless it is on the workflow's server. */
export function repositoryUrl({ GITHUB_SERVER_URL: server }: Environment, repository: string): string | null {
  const name = repository.replace(`${server}/`, '').replace(/\.git$/, '');
  return server && /^\w[\w-]*\/[\w.-]+$/.test(name) ? `${server}/${name}` : null;
}

/** The page of this workflow run; null outside GitHub. */
export function runUrl(env: Environment): string | null {
  const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_RUN_ID: id } = env;
  if (!server || !repository || !id) return null;
  return `${server}/${repository}/actions/runs/${id}/attempts/${env.GITHUB_RUN_ATTEMPT ?? '1'}`;
}

/** The pages of the workflow that is running; null outside a workflow. */
export function workflowUrls(env: Environment): { readonly formUrl: string; readonly fileUrl: string } | null {
  // Such as `octo/fleet/.github/workflows/fleet-role.yml@refs/heads/main`.
  const [, name, file] = /^(.+?)\/\.github\/workflows\/([^/]+?\.ya?ml)@/.exec(env.GITHUB_WORKFLOW_REF ?? '') ?? [];
  const repository = repositoryUrl(env, name ?? env.GITHUB_REPOSITORY ?? '');
  if (repository === null) return null;
  // A runner that does not name the file still has a reader with the form, who finds it among all workflows.
  if (file === undefined)
    return { formUrl: `${repository}/actions`, fileUrl: `${repository}/tree/HEAD/.github/workflows` };
  // The nightly workflow that `init` writes only calls the one that has the form and the inputs.
  const path = encodePath(file.replace(/^(fleet-role[a-z\d-]*)\.nightly\./, '$1.'));
  return {
    formUrl: `${repository}/actions/workflows/${path}`,
    fileUrl: `${repository}/blob/HEAD/.github/workflows/${path}`,
  };
}

/** The base URL of fleet-role's files at the version that the workflow uses; null for an action in a local path. */
export function actionFilesUrl(env: Environment): string | null {
  const { GITHUB_SERVER_URL: server, GITHUB_ACTION_REPOSITORY: repository, GITHUB_ACTION_REF: ref } = env;
  return server && repository ? `${server}/${repository}/blob/${ref || 'HEAD'}/` : null;
}

/** The base URL of fleet-role's files at the installed release; null if this copy is not a release. */
export function releaseFilesUrl(): string | null {
  const release = ownRelease();
  return release && `https://github.com/${release.repository}/blob/${release.ref}/`;
}
