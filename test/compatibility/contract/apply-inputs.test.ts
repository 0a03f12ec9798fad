import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { createCheckRunReader } from '#adapters/github/check-run.js';
import { connectGitHub } from '#adapters/github/client.js';
import { type RunContext, readEvent } from '#adapters/github/events.js';
import { findReview, type ReviewQuery } from '#adapters/github/reviewed-plan.js';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { computeVerdict } from '#core/report/verdict.js';
import { readSettings } from '#core/settings/settings.js';
import { known } from '#core/state/observed/known.js';
import { run } from '#engine/commands/invocation/dispatch.js';
import { pullRequestEvent, pushEvent, scheduleEvent } from '../../helpers/events.js';
import type { CheckRun } from '../../helpers/github-server.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { KNOWN_HOSTS, UnreachableFleet } from '../../helpers/unreachable-fleet.js';
import { type State, withMachine } from '../../model/fleet.js';
import { SimulatedFleet } from '../../model/simulated-fleet.js';
import { PLAN_RECORD } from '../stored-formats/releases.js';

// Inputs that control an apply. The bundle plans the pull request, and `run` applies it to the model's cluster.

let site: UnreachableFleet;
let base: string;
let head: string;
let merge: string;
let planned: CheckRun;

/** One letter per host, starting at n1: S is a server and A is an agent. */
function commit(roles: string, from: string | null): Promise<string> {
  const lines = [...roles].map(
    (role, index) =>
      `n${index + 1} github_runner_cluster_node_role=${role === 'S' ? 'server' : 'agent'} ansible_host=127.0.0.1 ansible_port=${index + 1}`,
  );
  const files = {
    hosts: ['[github_runner_cluster]', ...lines].join('\n'),
    'group_vars/all.yml': 'github_runner_cluster_role_controller: true',
  };
  return site.repository.commit(files, { from, branch: from === null ? 'main' : `${roles}-${from}` });
}

function mergeAs(sha: string, number = 7, ref = 'main'): void {
  site.github.pulls[0] = { number, base: ref, head, mergeCommit: sha };
}

function lookUp(query: Partial<ReviewQuery>) {
  const defaults = { owner: 'octo', repo: 'fleet', commits: [merge], branch: 'main', inventory: 'hosts', appId: null };
  const github = connectGitHub('full-token', { baseUrl: site.github.url, throttle: false });
  return findReview(github, { ...defaults, ...query }, createCheckRunReader(github, defaults));
}

beforeAll(async () => {
  site = await UnreachableFleet.create();
  base = await commit('SSSAA', null);
  head = await commit('SASSA', base);
  merge = await commit('SASSA', head);
  await site.run(pullRequestEvent({ headSha: head, baseSha: base }), { inputs: { 'check-name': 'control plane' } });
  planned = site.github.checkRuns[0] as CheckRun;
}, 60_000);
beforeEach(() => {
  site.github.reset();
  site.github.checkRuns.push({ ...planned });
  mergeAs(merge);
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => site.close());

async function apply(
  ref: string,
  inputs: Readonly<Record<string, string>>,
  setUp?: (state: State) => State,
  lastApplied = base,
) {
  const fleet = new SimulatedFleet({ commit: lastApplied, repository: '' }, setUp);
  const { hosts, cluster } = fleet.clients({ commit: ref, repository: '' });
  const peak = { observed: 0, changed: 0 };
  let active = 0;
  async function counted<T>(kind: keyof typeof peak, work: () => Promise<T>): Promise<T> {
    peak[kind] = Math.max(peak[kind], ++active);
    await setImmediate();
    active--;
    return work();
  }
  vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue(cluster);
  vi.spyOn(hostsModule, 'createHosts').mockImplementation((connector) => ({
    ...hosts,
    async observe(host) {
      const seen = await counted('observed', () => hosts.observe(host));
      if (seen.kind !== 'reached' || seen.services.kind !== 'known') return seen;
      // The model tracks guards for the server service only. Extend that to the agent.
      const { server, agent } = seen.services.value;
      return { ...seen, hasGuards: true, services: known({ server, agent: { ...agent, guarded: server.guarded } }) };
    },
    executeStep: (...args) => counted('changed', () => hosts.executeStep(...args)),
    close: () => connector.close(),
  }));
  const given: Record<string, string> = {
    mode: 'apply',
    repository: site.repository.dir,
    ref,
    ...KNOWN_HOSTS,
    ...inputs,
  };
  const settings = readSettings((name) => given[name] ?? '');
  const report = await run(settings, readEvent({}, {}, settings) as RunContext, {
    env: process.env,
    logger: new RecordingLogger(),
    signal: new AbortController().signal,
    temp: tmpdir(),
    mask() {},
    onSecretFiles() {},
    during: (_text, work) => work(),
    progress() {},
    findReview: (commits, inventory) => lookUp({ commits, inventory }),
  });
  const { steps = [], refusals = [] } = report.plan.clusters[0] ?? {};
  return {
    result: computeVerdict(report).result,
    done: steps.filter(({ state }) => state === 'done').map(({ action, host }) => `${action} ${host}`),
    refused: refusals.map(({ code, hosts: names }) => `${code} ${names}`),
    roles: fleet.describe(),
    peak,
  };
}

const unguarded =
  (...names: string[]) =>
  (state: State): State =>
    names.reduce((next, name) => withMachine(next, name, { guarded: false }), state);

test('check-name names the check run', () => {
  expect(planned.name).toBe('control plane');
});

test('the plan that 8a014f21 has stored counts as the review of its changes', async () => {
  site.github.checkRuns[0].output = { ...planned.output, text: PLAN_RECORD };
  const review = await lookUp({});
  const shown = ['n2', 'n3', 'n4'].map((host) =>
    (['server', 'agent'] as const).filter((role) => review.includes('github_runner_cluster', host, role)),
  );
  expect(shown).toEqual([['agent'], [], ['server']]);
});

test('drift closes an issue that the first release opened', async () => {
  const hash = createHash('sha256').update('fleet-role drift octo/fleet hosts').digest('hex').slice(0, 16);
  const body = `<!-- fleet-role drift ${hash} -->\nDrifted`;
  site.github.issues.push({
    number: 1,
    title: 'Drifted',
    body,
    state: 'open',
    labels: ['fleet-role-drift'],
    comments: [],
  });
  const sha = await site.repository.commit({ 'group_vars/all.yml': null }, { from: base, branch: 'off' });
  await site.run(scheduleEvent(sha), { inputs: { 'drift-issue': 'true', ...KNOWN_HOSTS } });
  expect(site.github.issues).toMatchObject([{ state: 'closed' }]);
});

describe('require-reviewed-plan', () => {
  const required = { 'require-reviewed-plan': 'true' };
  const refusedMove = { result: 'refused', done: [], refused: ['plan-differs n2', 'plan-differs n4'] };

  test('applies the move that the plan showed', async () => {
    expect(await apply(merge, required)).toMatchObject({
      result: 'applied',
      roles: 'etcd voters: n1, n3, n4; agents: n2, n5',
    });
  });

  test.each([
    ['SAASS', ['plan-differs n3', 'plan-differs n5']],
    ['SASS', ['plan-differs n5']],
  ])('changes nothing if the merge results in %s', async (roles, refused) => {
    const other = await commit(roles, head);
    mergeAs(other);
    expect(await apply(other, required)).toMatchObject({ result: 'refused', done: [], refused });
  });

  test.each<[string, () => unknown]>([
    ['a direct push', () => site.github.pulls.pop()],
    ['a merge into another branch', () => mergeAs(merge, 7, 'staging')],
    ['the plan of another pull request', () => mergeAs(merge, 8)],
    ['a pull request without a plan', () => site.github.checkRuns.pop()],
    ['the check run of another app', () => site.github.checkRuns.fill({ ...planned, app: { id: 1, slug: 'other' } })],
    ['a token without permission', () => site.github.withheld.add('pull-requests')],
    [
      'a superseded plan',
      () =>
        site.run(pullRequestEvent({ headSha: head, baseSha: base }), {
          inputs: { 'check-name': 'control plane', 'base-ref': head },
        }),
    ],
  ])('refuses a move with %s', async (_name, arrange) => {
    await arrange();
    expect(await apply(merge, required)).toMatchObject(refusedMove);
  });

  test('refuses a move that is in no inventory diff', async () => {
    const later = await commit('SASSA', merge);
    expect(await apply(later, required, undefined, merge)).toMatchObject(refusedMove);
  });

  test('starts a stopped agent without a review', async () => {
    const { done } = await apply(base, required, (state) => withMachine(state, 'n5', { agent: 'off' }));
    expect(done).toContain('start-service n5');
  });

  test('covers only the planned inventory, cluster and role', async () => {
    const [review, other] = [await lookUp({}), await lookUp({ inventory: 'lab/hosts' })];
    expect(review.includes('github_runner_cluster', 'n2', 'agent')).toBe(true);
    expect(review.includes('github_runner_cluster', 'n2', 'nobody')).toBe(false);
    expect(review.includes('lab', 'n2', 'agent')).toBe(false);
    expect(other.includes('github_runner_cluster', 'n2', 'agent')).toBe(false);
  });

  test('makes the bundle look up the plan on a push', async () => {
    await site.run(pushEvent({ before: base, after: merge }), { inputs: { ...required, ...KNOWN_HOSTS } });
    expect(site.github.requests.map(({ path }) => path)).toContain(`/repos/octo/fleet/commits/${head}/check-runs`);
  });
});

test.each([1, 3])('parallelism: %i limits observations and changes', async (limit) => {
  const withoutJoinUrls = (state: State): State =>
    Object.keys(state.machines).reduce((next, name) => withMachine(next, name, { join: '' }), state);
  const { result, peak } = await apply(base, { parallelism: String(limit) }, withoutJoinUrls);
  expect({ result, peak }).toEqual({ result: 'applied', peak: { observed: limit, changed: limit } });
});

test('lock-timeout configures the client', async () => {
  await apply(base, { 'lock-timeout': '2m' });
  expect(clusterModule.createClusterApi).toHaveBeenLastCalledWith(
    expect.anything(),
    expect.objectContaining({ lockTimeoutSeconds: 120 }),
  );
});

test.each([
  ['false', []],
  ['true', ['n2']],
  ['all', ['n2', 'n4', 'n5']],
])('rollout: %s restarts %j, one host at a time', async (rollout, names) => {
  const { done, result } = await apply(base, { rollout }, unguarded('n2', 'n4', 'n5'));
  expect(result).toMatch(/applied|unchanged/);
  expect(done.filter((step) => /^(?:drain|restart-service|uncordon) /.test(step))).toEqual(
    names.flatMap((name) => [`drain ${name}`, `restart-service ${name}`, `uncordon ${name}`]),
  );
});

test("a plan's record covers a loss only if the inventory declared it", async () => {
  const showsLoss = async () => (await lookUp({})).includes('github_runner_cluster', 'n2', 'lost');
  expect(await showsLoss()).toBe(false);
  const lost = await site.repository.commit(
    { 'host_vars/n2.yml': 'fleet_role_lost_hosts: [n2]' },
    { from: head, branch: 'lost' },
  );
  await site.run(pullRequestEvent({ headSha: lost, baseSha: base }), { inputs: { 'check-name': 'control plane' } });
  Object.assign(site.github.checkRuns.at(-1), { headSha: head });
  expect(await showsLoss()).toBe(true);
});
