import { rm } from 'node:fs/promises';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { type RunContext, readEvent } from '#adapters/github/events.js';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { buildDocument } from '#core/report/document.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import { computeVerdict } from '#core/report/verdict.js';
import { readSettings } from '#core/settings/settings.js';
import { known, unknown } from '#core/state/observed/known.js';
import { run } from '#engine/commands/invocation/dispatch.js';
import type { Io } from '#engine/commands/invocation/io.js';
import { GitRepository } from '../../helpers/git-server.js';
import { validPlan } from '../../helpers/plan-schema.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { KNOWN_HOSTS } from '../../helpers/unreachable-fleet.js';
import { SimulatedFleet } from '../../model/simulated-fleet.js';

let folder: string;
let base: string;
let head: string;
beforeAll(async () => {
  folder = await temporaryFolder('preflight');
  const repository = await GitRepository.create(folder);
  const commit = (groups: string): Promise<string> =>
    repository.commit({ 'hosts.ini': `${groups} [all:vars] fleet_role_enabled=true`.replaceAll(' ', '\n') });
  base = await commit('[server] n1 n2 n3 [agent] n4 n5');
  head = await commit('[server] n1 n3 n4 [agent] n2 n5');
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => rm(folder, { recursive: true }));

let observedServers: string[];

/** Moves a server of the simulated fleet while an upgrade is in progress. */
async function moveDuringUpgrade(inputs: Readonly<Record<string, string>>, io: Pick<Io, 'confirm'> = {}) {
  const fleet = new SimulatedFleet({ commit: base, repository: '' });
  const { hosts, cluster } = fleet.clients({ commit: head, repository: '' });
  observedServers = [];
  const upgrades = known([{ name: 'system/k3s', applying: ['n5'] }]);
  vi.spyOn(hostsModule, 'createHosts').mockReturnValue({ ...hosts, metrics: async () => unknown('not simulated') });
  vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue({
    ...cluster,
    observe(server, depth) {
      observedServers.push(server.name);
      return cluster.observe(server, depth);
    },
    probe: async (servers) => ({ ...(await cluster.probe(servers)), upgrades }),
  });
  const given: Record<string, string> = { mode: 'apply', repository: folder, ref: head, ...KNOWN_HOSTS, ...inputs };
  const settings = readSettings((name) => given[name] ?? '');
  const report = await run(settings, readEvent({}, {}, settings) as RunContext, {
    env: process.env,
    logger: new RecordingLogger(),
    signal: new AbortController().signal,
    temp: folder,
    mask() {},
    onSecretFiles() {},
    during: (_text, work) => work(),
    progress() {},
    ...io,
  });
  const { results = [] } = validPlan(planToJson(report.plan)).clusters[0]?.preflight ?? {};
  const check = results.find(({ code }) => code === 'upgrade-running');
  return { result: computeVerdict(report).result, effect: check?.effect, text: JSON.stringify(buildDocument(report)) };
}

test.each<Record<string, string>>([{}, { 'dry-run': 'true' }, { mode: 'plan', observe: 'true' }])(
  'a failed check refuses a run with %j',
  async (inputs) => {
    const { text, ...outcome } = await moveDuringUpgrade(inputs);
    expect(outcome).toEqual({ result: 'refused', effect: 'blocks' });
    expect(text).toContain('Blocked: Promote n4 to server and demote n2 to agent.');
    expect(text).not.toMatch(/Merge to apply|can be applied|Applied/);
  },
);

test('an ignored failure stays in the report', async () => {
  expect(await moveDuringUpgrade({ 'ignore-preflight': 'upgrade-running' })).toEqual({
    result: 'applied',
    effect: 'ignored',
    text: expect.stringContaining('upgrade-running (failure, ignored)'),
  });
});

test('the operator is not asked to confirm a blocked plan', async () => {
  const confirm = vi.fn(async () => true);
  expect((await moveDuringUpgrade({}, { confirm })).result).toBe('refused');
  expect(confirm).not.toHaveBeenCalled();
});

test('each server is asked once, although the base commit is known only from their answers', async () => {
  await moveDuringUpgrade({ 'dry-run': 'true' });
  expect(observedServers.sort()).toEqual(['n1', 'n2', 'n3']);
});
