import { createRequire } from 'node:module';
import { describe, expect, test } from 'vitest';
import {
  type BaseSpec,
  type EventContext,
  type EventInputs,
  type Payload,
  readEvent,
} from '#adapters/github/events.js';
import { runUrl } from '#adapters/github/urls.js';
import { UserError } from '#core/messages/errors.js';
import {
  type ActionEvent,
  environmentOf,
  mergeGroupEvent,
  plainEvent,
  pullRequestEvent,
  pushEvent,
  scheduleEvent,
} from '../../helpers/events.js';

const [BEFORE, AFTER, HEAD, BASE] = ['1', '2', '3', '4'].map((digit) => digit.repeat(40)) as [
  string,
  string,
  string,
  string,
];
const NO_INPUTS: EventInputs = {
  mode: 'auto',
  repository: null,
  ref: null,
  baseRef: null,
  branch: null,
  observe: false,
};

const pull = { headSha: HEAD, baseSha: BASE };
const push = { before: BEFORE, after: AFTER };
const events = {
  opened: pullRequestEvent(pull),
  fromFork: pullRequestEvent({ ...pull, headRepository: 'stranger/fleet' }),
  fromDeletedFork: pullRequestEvent({ ...pull, headRepository: null }),
  closed: pullRequestEvent({ ...pull, action: 'closed' }),
  target: pullRequestEvent({ ...pull, headRepository: 'stranger/fleet', name: 'pull_request_target' }),
  review: pullRequestEvent({ ...pull, action: 'submitted', name: 'pull_request_review' }),
  push: pushEvent(push),
  newMain: pushEvent({ ...push, before: null }),
  otherBranch: pushEvent({ ...push, ref: 'refs/heads/move' }),
  newBranch: pushEvent({ ...push, before: null, ref: 'refs/heads/move' }),
  deleted: pushEvent({ ...push, deleted: true, ref: 'refs/heads/move' }),
  tag: pushEvent({ ...push, before: null, ref: 'refs/tags/v1.0.0' }),
  mergeGroup: mergeGroupEvent(AFTER, BASE),
  schedule: scheduleEvent(AFTER),
  dispatch: plainEvent('workflow_dispatch', AFTER),
  dispatchElsewhere: plainEvent('workflow_dispatch', AFTER, 'refs/heads/move'),
  comment: plainEvent('issue_comment', AFTER),
  release: plainEvent('release', AFTER, 'refs/tags/v1.0.0'),
} satisfies Record<string, ActionEvent>;
type Name = keyof typeof events;

function read(name: Name, inputs: Partial<EventInputs> = {}): EventContext {
  const event = events[name];
  return readEvent(environmentOf(event), event.payload, { ...NO_INPUTS, ...inputs });
}

function run(name: Name, inputs: Partial<EventInputs> = {}): EventContext & { kind: 'run' } {
  const context = read(name, inputs);
  if (context.kind !== 'run') throw new Error(`nothing to do: ${context.reason}`);
  return context;
}

const mergeBase: BaseSpec = {
  kind: 'pull-request',
  branch: 'main',
  tip: BASE,
  testMerges: ['refs/pull/7/merge', 'e'.repeat(40)],
};
const record: BaseSpec = { kind: 'record', before: null };
const recordOrBefore: BaseSpec = { kind: 'record', before: BEFORE };
const before: BaseSpec = { kind: 'ref', ref: BEFORE };

describe('without a mode', () => {
  test.each<[Name, string, BaseSpec, string, boolean]>([
    ['opened', 'plan', mergeBase, HEAD, false],
    ['fromFork', 'plan', mergeBase, HEAD, false],
    ['push', 'apply', recordOrBefore, AFTER, true],
    ['newMain', 'apply', record, AFTER, true],
    ['otherBranch', 'plan', before, AFTER, false],
    ['newBranch', 'plan', record, AFTER, false],
    ['tag', 'plan', record, AFTER, false],
    ['mergeGroup', 'plan', { kind: 'ref', ref: BASE }, AFTER, false],
    ['schedule', 'drift', record, AFTER, true],
    ['dispatch', 'plan', record, AFTER, false],
  ])('%s selects %s, with the expected base, head and check run commit', (name, mode, base, sha, contactsHosts) => {
    const context = { mode, base, head: sha, checkCommit: sha, contactsHosts, isOwnRepository: true };
    expect(run(name)).toMatchObject(context);
  });

  test.each<Name>(['deleted', 'closed'])('%s is skipped', (name) => {
    expect(read(name).kind).toBe('nothing');
    expect(read(name, { mode: 'plan' }).kind).toBe('nothing');
  });

  test.each<Name>(['target', 'review', 'comment', 'release'])('%s requires an explicit mode', (name) => {
    expect(() => read(name)).toThrow(UserError);
    expect(() => read(name)).toThrow('Set the input mode');
    expect(run(name, { mode: 'plan' }).mode).toBe('plan');
  });

  test('the branch input replaces the default branch as the fleet branch', () => {
    expect(run('otherBranch', { branch: 'move' }).mode).toBe('apply');
    expect(run('otherBranch', { branch: 'refs/heads/move' }).mode).toBe('apply');
    for (const branch of ['move', 'mai', 'v1.0.0']) expect(run('push', { branch }).mode).toBe('plan');
  });
});

describe('apply and rejoin', () => {
  test.each<[Name, Partial<EventInputs>]>([
    ['push', {}],
    ['dispatch', {}],
    ['schedule', {}],
    ['comment', {}],
    ['otherBranch', { branch: 'move' }],
  ])('are allowed on %s', (name, inputs) => {
    for (const mode of ['apply', 'rejoin'] as const) {
      expect(run(name, { ...inputs, mode })).toMatchObject({ mode, contactsHosts: true, trustsInventory: true });
    }
  });

  test.each<[Name, Partial<EventInputs>]>([
    ['opened', {}],
    ['fromFork', { observe: true }],
    ['opened', { branch: 'refs/pull/7/merge' }],
    ['closed', {}],
    ['target', {}],
    ['review', {}],
    ['otherBranch', {}],
    ['push', { branch: 'move' }],
    ['tag', { branch: 'v1.0.0' }],
    ['mergeGroup', {}],
    ['dispatchElsewhere', {}],
  ])('are refused on %s with %j', (name, inputs) => {
    for (const mode of ['apply', 'rejoin'] as const) {
      expect(() => read(name, { ...inputs, mode })).toThrow(/Use mode: plan here|Run the workflow on that branch/);
    }
  });

  test('require a fleet branch from the event or the input', () => {
    const env = environmentOf(events.dispatch);
    expect(() => readEvent(env, {}, { ...NO_INPUTS, mode: 'apply' })).toThrow('Set the input branch');
    expect(readEvent(env, {}, { ...NO_INPUTS, mode: 'apply', branch: 'main' })).toMatchObject({ mode: 'apply' });
  });
});

describe('a pull request', () => {
  test.each<[Name, boolean, boolean]>([
    ['opened', false, false],
    ['opened', true, true],
    ['fromFork', true, false],
    ['fromDeletedFork', true, false],
    ['target', true, false],
  ])('%s with observe %s contacts hosts: %s', (name, observe, contactsHosts) => {
    expect(run(name, { mode: 'plan', observe })).toMatchObject({ contactsHosts, trustsInventory: false });
  });

  test.each(['drift', 'status'] as const)('allows %s only if hosts may be contacted', (mode) => {
    expect(() => run('opened', { mode })).toThrow('observe: true');
    expect(() => run('fromFork', { mode, observe: true })).toThrow('fork');
    expect(run('opened', { mode, observe: true }).contactsHosts).toBe(true);
  });
});

test.each<Name>(['opened', 'push', 'schedule'])(
  'ref and base-ref replace head and base of %s, not its check run',
  (name) => {
    const { checkCommit, mode } = run(name);
    const head = 'release';
    const moved = { checkCommit, mode, head, base: { kind: 'ref', ref: 'v1' } };
    expect(run(name, { ref: 'release', baseRef: 'v1' })).toMatchObject(moved);
  },
);

describe('the repository input', () => {
  test.each([
    ['octo/fleet', true],
    ['OCTO/Fleet', true],
    ['https://github.com/octo/fleet.git', true],
    ['octo/other', false],
    ['https://github.com/octo/fleet2', false],
    ['https://evil.example/octo/fleet', false],
    ['/srv/fleet', false],
  ])('%s is the repository of the workflow: %s', (repository, isOwn) => {
    expect(run('push', { repository }).isOwnRepository).toBe(isOwn);
  });

  test('selects the HEAD of another repository without moving the check run', () => {
    const inputs = { repository: 'octo/other' };
    expect(run('push', inputs)).toMatchObject({ head: 'HEAD', base: record, checkCommit: AFTER });
    expect(run('opened', inputs)).toMatchObject({ head: 'HEAD', base: record, checkCommit: HEAD });
  });
});

test.each<[Name, Partial<EventInputs>, BaseSpec]>([
  ['dispatch', { mode: 'apply' }, record],
  ['dispatch', { observe: true }, record],
  ['dispatch', { mode: 'explain' }, record],
  ['push', { mode: 'plan' }, before],
])('%s with %j selects the expected base', (name, inputs, base) => {
  expect(run(name, inputs).base).toEqual(base);
});

test('a local run plans the working tree by default', () => {
  expect(readEvent({}, {}, NO_INPUTS)).toMatchObject({
    mode: 'plan',
    contactsHosts: false,
    trustsInventory: true,
    isOwnRepository: true,
    checkCommit: null,
    head: null,
    base: { kind: 'fork' },
  });
  expect(readEvent({}, {}, { ...NO_INPUTS, mode: 'apply', ref: 'main' })).toMatchObject({
    mode: 'apply',
    contactsHosts: true,
    head: 'main',
    base: record,
  });
});

test('the example payloads published by GitHub are accepted', () => {
  type Published = readonly { readonly name: string; readonly examples: readonly Payload[] }[];
  const published = createRequire(import.meta.url)('@octokit/webhooks-examples') as Published;
  const commits = (name: string): readonly (string | null)[] =>
    (published.find((event) => event.name === name)?.examples ?? []).flatMap((payload) => {
      const env = environmentOf({ name, payload, sha: AFTER, ref: 'refs/heads/none' });
      const context = readEvent(env, payload, { ...NO_INPUTS, mode: 'plan' });
      return context.kind === 'run' ? [context.checkCommit] : [];
    });
  for (const name of ['pull_request', 'push']) {
    expect(commits(name).length).toBeGreaterThan(2);
    for (const commit of commits(name)) expect(commit).toMatch(/^(?!2{40})[0-9a-f]{40}$/);
  }
  for (const name of ['merge_group', 'workflow_dispatch']) expect(commits(name)).toContain(AFTER);
});

test('runUrl is null outside GitHub', () => {
  expect(runUrl(environmentOf(events.push))).toBe('https://github.com/octo/fleet/actions/runs/4711/attempts/1');
  expect(runUrl({})).toBeNull();
});
