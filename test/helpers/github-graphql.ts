// The part of GitHub's GraphQL API that fleet-role uses. Unlike REST, it reports every error of a query with status 200.

import type { PullRequest } from './github-server.js';

export interface GraphqlRequest {
  readonly query: string;
  readonly variables?: Readonly<Record<string, unknown>>;
}

export interface GraphqlState {
  readonly login: string;
  readonly pulls: readonly PullRequest[];
  readonly mayRead: (permission: 'contents' | 'pull-requests') => boolean;
}

const VIEWER = /^(?:query)?\{viewer\{login\}\}$/;
const MERGE_COMMIT =
  /^query\([^)]*\)\{repository\(owner:\$\w+,name:\$\w+\)\{pullRequest\(number:\$(\w+)\)\{mergeCommit\{oid\}\}\}\}$/;
const FORBIDDEN = { type: 'FORBIDDEN', message: 'Resource not accessible by integration' };

/** The body of the response. A field that cannot be read is null, and has an entry in `errors`. */
export function answerGraphql({ query, variables = {} }: GraphqlRequest, state: GraphqlState): object {
  const compact = query.replace(/\s+/g, '');
  if (VIEWER.test(compact)) return { data: { viewer: { login: state.login } } };
  const variable = MERGE_COMMIT.exec(compact)?.[1];
  if (variable === undefined) return { errors: [{ message: `The stand-in does not know this query: ${query}` }] };

  const answer = (pullRequest: object | null, error?: object) => ({
    data: { repository: { pullRequest } },
    errors: error && [error],
  });
  if (!state.mayRead('pull-requests')) return answer(null, FORBIDDEN);
  const pull = state.pulls.find(({ number }) => number === variables[variable]);
  if (pull === undefined) {
    const message = `Could not resolve to a PullRequest with the number of ${variables[variable]}.`;
    return answer(null, { type: 'NOT_FOUND', message });
  }
  if (pull.mergeCommit === null) return answer({ mergeCommit: null });
  if (!state.mayRead('contents')) return answer({ mergeCommit: null }, FORBIDDEN);
  return answer({ mergeCommit: { oid: pull.mergeCommit } });
}
