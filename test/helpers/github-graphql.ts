// The part of GitHub's GraphQL API that fleet-role uses. Queries run against GitHub's published schema. Unlike REST, the
// API reports every error of a query with status 200.

import { buildClientSchema, type GraphQLSchema, graphql } from 'graphql';
import type { PullRequest } from './github-server.js';

export interface GraphqlRequest {
  readonly query: string;
  readonly variables?: Readonly<Record<string, unknown>>;
}

export interface GraphqlState {
  readonly login: string;
  /** The least recently updated comes first. */
  readonly pulls: readonly PullRequest[];
  readonly mayRead: (permission: 'contents' | 'pull-requests') => boolean;
}

let published: Promise<GraphQLSchema> | undefined;

/** The body of the response. A field that cannot be read is null, and has an entry in `errors`. */
export async function answerGraphql({ query, variables }: GraphqlRequest, state: GraphqlState): Promise<object> {
  published ??= import('@octokit/graphql-schema').then(({ schema }) =>
    buildClientSchema(schema.json, { assumeValid: true }),
  );
  const rootValue = { viewer: { login: state.login }, repository: repositoryOf(state) };
  const { data, errors } = await graphql({
    schema: await published,
    source: query,
    variableValues: variables,
    rootValue,
  });
  return { data, errors: errors?.map(({ message, originalError }) => ({ type: originalError?.cause, message })) };
}

export function mergedAtOf({ mergeCommit, mergedAt = '2026-01-01T00:00:00Z' }: PullRequest): string | null {
  return mergeCommit === null ? null : mergedAt;
}

function repositoryOf({ pulls, mayRead }: GraphqlState): object {
  const needing = (permission, resolve) => (args) =>
    mayRead(permission) ? resolve(args) : new Error('Resource not accessible by integration', { cause: 'FORBIDDEN' });
  const nodes = pulls.map((pull) => {
    const { number, base, head, mergeCommit, ownCommits = [head], authorship = {} } = pull;
    const commitOf = (oid: string) => ({
      oid,
      authoredDate: '2026-01-01T00:00:00Z',
      messageHeadline: oid,
      ...authorship[oid],
    });
    return {
      number,
      state: mergeCommit === null ? 'OPEN' : 'MERGED',
      baseRefName: base,
      headRefOid: head,
      mergedAt: mergedAtOf(pull),
      mergeCommit: mergeCommit && needing('contents', () => commitOf(mergeCommit)),
      commits: needing('contents', (page) =>
        connection(
          ownCommits.map((oid) => ({ commit: commitOf(oid) })),
          page,
        ),
      ),
    };
  });
  return {
    pullRequest: needing('pull-requests', ({ number }) => {
      const message = `Could not resolve to a PullRequest with the number of ${number}.`;
      return nodes.find((each) => each.number === number) ?? new Error(message, { cause: 'NOT_FOUND' });
    }),
    pullRequests: needing('pull-requests', ({ states, baseRefName, orderBy, ...page }) => {
      const selected = nodes
        .filter(({ state }) => states?.includes(state) ?? true)
        .filter((each) => baseRefName === undefined || each.baseRefName === baseRefName);
      if (orderBy?.field !== 'UPDATED_AT') selected.sort((a, b) => a.number - b.number);
      return connection(orderBy?.direction === 'DESC' ? selected.reverse() : selected, page);
    }),
  };
}

function connection(all: readonly object[], { first, last }): object {
  if (!((first ?? last) <= 100)) return new Error('A connection needs `first` or `last`, of at most 100.');
  return { totalCount: all.length, nodes: first === undefined ? all.slice(-last) : all.slice(0, first) };
}
