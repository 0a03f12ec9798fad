import { execFileSync } from 'node:child_process';
import { realpathSync, rmSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import { keysArguments, parseKeys } from '#adapters/hosts/purge-keys.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { BreakingPods } from '../../model/breaking-pods.js';
import { powerOff, reconnect } from '../../model/events.js';
import { killedAt } from '../../model/recover.js';
import { ownerOf } from './demoting-owner.js';
import { flat } from './five-hosts.js';
import { failing, isGreen, MINOR, PATCH, textOf } from './upgrading-owner.js';

// What a demotion under systemd keeps, although the agents have their own token.

const STAY = /The CA keys stay on mini3 until you run the workflow \(mode: purge-keys, host: mini3\)/;
const giveAgentToken = ({ session }) => {
  session.state = { ...session.state, hasAgentToken: true };
};

describe('a deletion that was not shown', () => {
  test.each(['merges', 'false'])(
    'by a check from before the agent token, with a required review: %s',
    async (value) => {
      const owner = await ownerOf(false, { hasAgentToken: false });
      giveAgentToken(owner);
      const { plan, apply } = await owner.merge(owner.swap('mini3', 'mini4'), {
        inputs: { 'require-reviewed-plan': value },
      });
      for (const job of [plan, apply]) expect(textOf(job)).toMatch(STAY);
      expect([isGreen(apply), owner.keysOn('mini3')]).toEqual([true, true]);
      await owner.on.manual({ mode: 'purge-keys', host: 'mini3', confirm: owner.operator.cluster });
      expect(owner.keysOn('mini3')).toBe('purged');
    },
  );

  test('by a check from during an upgrade', async () => {
    const owner = await ownerOf(false);
    await owner.merge(owner.declare(PATCH), failing('drain', 'mini4'));
    expect(textOf(await owner.on.propose('move', owner.swap('mini3', 'mini4')))).not.toContain('permanently deletes');
    expect(isGreen(await owner.on.manual({ mode: 'upgrade' }))).toBe(true);
    expect(textOf(await owner.on.merge('move', 'squash'))).toMatch(STAY);
    expect(owner.keysOn('mini3')).toBe(true);
  });

  test('is not made by the manual run that finishes the merge', async () => {
    const owner = await ownerOf(false, { hasAgentToken: false });
    giveAgentToken(owner);
    await owner.merge(owner.swap('mini3', 'mini4'), failing('set-datastore-aside', 'mini3'));
    expect(textOf(await owner.on.manual({ mode: 'apply' }))).toMatch(STAY);
    expect(owner.session.state.machines.mini3).toMatchObject({ agent: 'runs', demoted: true });
  });

  test('is not made when a lost server returns', async () => {
    const owner = await ownerOf(false, { hasAgentToken: false });
    owner.operator.happen(powerOff, 'mini2');
    await owner.merge(() => owner.session.run('move mini2 mini4 --lost'));
    giveAgentToken(owner);
    owner.operator.happen(reconnect, 'mini2');
    await owner.push(owner.unrelated);
    expect(owner.session.state.machines.mini2).toMatchObject({ agent: 'runs', demoted: true });
  });

  test('at the prompt is left out, and the move finishes', async () => {
    const owner = await ownerOf(false, { hasAgentToken: false });
    owner.swap('mini3', 'mini4')();
    await owner.operator.commit();
    const answer = (simulation) => {
      simulation.state = { ...simulation.state, hasAgentToken: true };
      return 'yes';
    };
    expect(flat(await owner.session.run('apply', { answer }))).not.toContain('permanently deletes');
    expect(owner.session.state.machines.mini3).toMatchObject({ agent: 'runs', demoted: true });
  });

  test.each(['apply --yes', 'apply --yes --verbose'])('by the first plan of %s is announced once', async (words) => {
    const owner = await ownerOf(false, { servers: 1 });
    owner.swap('mini1', 'mini2')();
    await owner.operator.commit();
    await owner.session.run(words, { ...killedAt('await-voter'), exitCode: 'any' });
    const [beforeDeletion] = flat(await owner.session.run(words)).split(/Deleted? the former server's keys/);
    expect(beforeDeletion.match(/permanently deletes [^.]* on mini1/g)).toHaveLength(1);
    expect(owner.keysOn('mini1')).toBe('purged');
  });

  test('is made by a direct push, which has no check, and its log warns first', async () => {
    const owner = await ownerOf(false);
    const { log } = await owner.push(owner.swap('mini3', 'mini4'));
    expect(flat(log)).toMatch(/permanently deletes [^.]* on mini3\. \d+\/\d+ Delete the former server's keys/);
    expect(owner.keysOn('mini3')).toBe('purged');
  });
});

describe('the way back', () => {
  test('from a minor upgrade stays on its host, and each report that could delete it says so', async () => {
    const owner = await ownerOf(false);
    await owner.merge(owner.declare(MINOR));
    const { plan, apply } = await owner.merge(owner.swap('mini2', 'mini4'));
    const purge = flat(await owner.session.run('purge-keys mini2 --dry-run'));
    for (const text of [textOf(plan), textOf(apply), purge])
      expect(text).toContain('The backup that can take the cluster back to k3s v1.34.7+k3s1 was saved on mini2');
    await owner.merge(owner.swap('mini3', 'mini5'));
    expect([owner.keysOn('mini2'), owner.keysOn('mini3')]).toEqual([true, 'purged']);
  });

  test('from a patch upgrade needs no snapshot', async () => {
    const owner = await ownerOf(false);
    await owner.merge(owner.declare(PATCH));
    await owner.merge(owner.swap('mini2', 'mini4'));
    expect(owner.keysOn('mini2')).toBe('purged');
  });

  test('may be in any archive while a node runs a halted release', async () => {
    const owner = await ownerOf(false);
    const pods = new BreakingPods({ release: PATCH, delay: 240 });
    pods.daemonSet('network', 'apps');
    expect(isGreen((await owner.merge(owner.declare(PATCH), pods.options)).apply)).toBe(false);
    await owner.on.manual({ mode: 'upgrade', abandon: true }, pods.options);
    await owner.merge(owner.swap('mini2', 'mini4'), pods.options);
    expect(owner.session.state.machines.mini2).toMatchObject({ agent: 'runs', demoted: true });
  });
});

test('manifests and static pods stay until a person confirms their deletion', async () => {
  const root = realpathSync(await temporaryFolder('demoted'));
  onTestFinished(() => rmSync(root, { recursive: true, force: true }));
  const sh = (script) => execFileSync('sh', ['-ec', script], { cwd: root, encoding: 'utf8' });
  const kept = ['agent/pod-manifests.demoted/vip.yaml', 'server/manifests.demoted/ingress.yaml'];
  for (const file of [...kept, 'server/db.demoted/db', 'server/tls.demoted/server-ca.key'])
    sh(`mkdir -p "$(dirname ${file})"; echo text >${file}`);
  const listFiles = () => sh('find agent server -type f | sort').split('\n').filter(Boolean);
  // The real script works on that directory in place of the model's.
  const script = (confirmed) => parseKeys({ kind: 'done', stdout: sh(`sh ${keysArguments(root, confirmed)}`) });
  const prepare = () => {
    const factory = vi.mocked(hostsModule.createHosts);
    const hosts = factory();
    factory.mockReturnValue({
      ...hosts,
      listKeys: async (host) => (host.name === 'mini3' ? script(null) : hosts.listKeys(host)),
      executeStep(host, step, ...rest) {
        if (step.action === 'purge-keys') script(step.paths);
        return hosts.executeStep(host, step, ...rest);
      },
    });
  };

  const owner = await ownerOf(false);
  const { apply } = await owner.merge(owner.swap('mini3', 'mini4'), { prepare });
  expect([isGreen(apply), listFiles()]).toEqual([true, kept]);
  expect(textOf(apply)).toMatch(/manifests stay on mini3, in \S+manifests.demoted and \S+pod-manifests.demoted/);
  expect(await owner.session.run('status', { prepare })).not.toContain('CA keys');
  expect(await owner.session.run('purge-keys mini3 --confirm k3s_cluster', { prepare })).toContain('manifests.demoted');
  expect(listFiles()).toEqual([]);
});
