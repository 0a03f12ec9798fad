import { describe, expect, test, vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import { known, unknown } from '#core/state/observed/known.js';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { withMachine } from '../../model/fleet.js';
import {
  FIX,
  failing,
  isGreen,
  MINOR,
  NO_IMAGE,
  NO_ROLLBACK,
  OLD,
  PATCH,
  textOf,
  type UpgradingOwner,
  upgradingOwner,
} from './upgrading-owner.js';

// A release is blamed only for its own faults.

const MINOR_FIX = 'v1.35.5+k3s1';
/** What the model's k3s logs when it exits. */
const CRASH = 'no space left on device';

/** Replaces the hosts' answers to `inspectStart`. `answer` gets the request, and the function that it replaces. */
const inspecting = (answer): JobOptions => ({
  prepare() {
    const hosts = vi.mocked(hostsModule.createHosts)(undefined as never, undefined as never);
    const { inspectStart } = hosts;
    hosts.inspectStart = (host, request, template) =>
      answer(request, (changes = {}) => inspectStart(host, { ...request, ...changes }, template), host);
  },
});

/** The host answers, and reports why it lacks the release. The model's hook can only fail the whole inspection. */
const NO_REGISTRY = inspecting(async (request, inspect) => {
  const { value } = await inspect({ builds: false });
  if (!request.builds || request.step.version === undefined) return known(value);
  const why = 'injected failure';
  if (value.image) return known({ ...value, image: { ...value.image, error: why } });
  return known({ ...value, binary: { ...value.binary, obstacle: { kind: 'download', why } } });
});

/** Runs the workflow as the report says after these words. */
function follow({ on }: UpgradingOwner, job: Job, lead: string): Promise<Job> {
  const [, mode] = new RegExp(`${lead} the workflow \\(mode: (\\w+)\\)`).exec(textOf(job)) ?? [];
  expect(mode, textOf(job)).toBeDefined();
  return on.manual({ mode });
}

function expectAllOn(owner: UpgradingOwner, job: Job, release: string): void {
  expect(isGreen(job), textOf(job)).toBe(true);
  expect(owner.running()).toEqual(Array(5).fill(release));
}

/** The title, and the two lines that have the cause. */
function expectOwnCause(job: Job): void {
  expect(isGreen(job)).toBe(false);
  expect(textOf(job).split('\n').slice(0, 3).join('\n')).toContain('injected failure');
  expect(textOf(job)).not.toContain(CRASH);
}

describe.each([
  { hosts: 'Macs', macs: true },
  { hosts: 'systemd', macs: false },
])('$hosts', ({ macs }) => {
  /** A minor release has left the first server down, and its fix is committed. */
  async function withFixDeclared(servers = 3): Promise<UpgradingOwner> {
    const owner = await upgradingOwner({ macs, servers });
    owner.breakRelease(MINOR);
    await owner.push(owner.declare(MINOR));
    owner.declare(MINOR_FIX)();
    owner.session.commit();
    return owner;
  }

  describe('a release that cannot be built or downloaded', () => {
    test('is refused in every kind of repair, and the next apply installs it', async () => {
      const owner = await withFixDeclared();
      for (const form of [{ mode: 'apply' }, { mode: 'upgrade' }, { mode: 'upgrade', host: 'mini2' }]) {
        for (const fault of [NO_IMAGE, NO_REGISTRY]) {
          const job = await owner.watch((options) => owner.on.manual(form, options), fault);
          expectOwnCause(job);
          expect(job).toMatchObject({ result: 'refused', restarted: [] });
        }
      }
      expectAllOn(owner, await owner.on.manual({ mode: 'apply' }), MINOR_FIX);
    });

    test('is refused in the repair of an agent', async () => {
      const owner = await upgradingOwner({ macs });
      owner.breakRelease(PATCH, true);
      await owner.push(owner.declare(PATCH), NO_ROLLBACK);
      const { apply } = await owner.merge(owner.declare(FIX), NO_REGISTRY);
      expectOwnCause(apply);
      expect(apply).toMatchObject({ result: 'refused', restarted: [] });
      expectAllOn(owner, await owner.on.manual({ mode: 'apply' }), FIX);
    });

    test('is refused in an ordinary upgrade, which the next apply makes', async () => {
      const owner = await upgradingOwner({ macs });
      expectOwnCause(await owner.push(owner.declare(PATCH), NO_REGISTRY));
      expectAllOn(owner, await owner.on.manual({ mode: 'apply' }), PATCH);
    });

    test('gives its cause while the only server is down, with a command that installs it', async () => {
      const owner = await withFixDeclared(1);
      const merge = await owner.on.push(NO_REGISTRY);
      expectOwnCause(merge);
      expectOwnCause(await owner.on.manual({ mode: 'upgrade' }, NO_IMAGE));
      expectAllOn(owner, await follow(owner, merge, 'fix that and run'), MINOR_FIX);
    });

    test('gives its cause if it is the old release of an only server that is down', async () => {
      const owner = await upgradingOwner({ macs, servers: 1 });
      owner.breakRelease(PATCH);
      await owner.push(owner.declare(PATCH), NO_ROLLBACK);
      const revert = await owner.push(owner.declare(OLD), { ...NO_REGISTRY, ...NO_ROLLBACK });
      expectOwnCause(revert);
      expectAllOn(owner, await follow(owner, revert, 'fix that and run'), OLD);
    });
  });

  describe('a restart that fails before it has touched k3s', () => {
    test('does not halt the release of a repair', async () => {
      const owner = await withFixDeclared();
      const job = await owner.on.push(failing('restart-service', 'mini2'));
      expectOwnCause(job);
      expectAllOn(owner, await follow(owner, job, 'fix that and run'), MINOR_FIX);
      expect(textOf(job)).toContain('fix that and run the workflow (mode: apply)');
    });

    test('does not halt the release of an ordinary upgrade, nor advise its revert', async () => {
      const owner = await upgradingOwner({ macs });
      const job = await owner.push(owner.declare(PATCH), failing('restart-service', 'mini2'));
      expectOwnCause(job);
      expect(textOf(job)).not.toMatch(/revert|declare v/);
      expectAllOn(owner, await owner.on.manual({ mode: 'apply' }), PATCH);
    });
  });

  // With an expired Tailscale key, for example, k3s runs until its next start.
  describe('if k3s exits on the old release too', () => {
    const OFFER = /declare v1\.34\.7|revert its commit|began with a new/;
    const faultOn = (host: string): string => `k3s exits on ${OLD} too, so the fault is probably on ${host}`;

    async function failedOn(host: string, crashes: string, servers = 3) {
      const owner = await upgradingOwner({ macs, servers });
      owner.operator.happen(withMachine, host, { crashes });
      const { apply } = await owner.merge(owner.declare(PATCH));
      return { owner, apply, fixHost: () => owner.operator.happen(withMachine, host, { crashes: null }) };
    }

    async function listLaterJobs({ on, merge, unrelated }: UpgradingOwner): Promise<Job[]> {
      const [status, nightly] = [await on.manual({ mode: 'status' }), await on.nightly()];
      const { plan, apply } = await merge(unrelated);
      return [status, nightly, plan, apply];
    }

    test.each([
      ['mini2', 'server'],
      ['mini4', 'agent'],
    ])('every report says so of %s, and its advice finishes the upgrade', async (host, role) => {
      const { owner, apply, fixHost } = await failedOn(host, role);
      const later = await listLaterJobs(owner);
      for (const { check } of [apply, ...later]) {
        // A status folds its warnings away.
        const text = check.summary.replaceAll('`', '');
        expect(text).toContain(faultOn(host));
        expect(text).not.toMatch(OFFER);
      }
      fixHost();
      expectAllOn(owner, await follow(owner, later.at(-1), 'continue with'), PATCH);
    });

    test('no report offers it for an only server, and the advice finishes the upgrade', async () => {
      const { owner, apply, fixHost } = await failedOn('mini1', 'server', 1);
      expect(textOf(apply)).toContain(faultOn('mini1'));
      for (const job of [apply, ...(await listLaterJobs(owner))]) expect(textOf(job)).not.toMatch(OFFER);
      fixHost();
      expectAllOn(owner, await follow(owner, apply, 'fix that and run'), PATCH);
    });

    test('the check of a revert says so, and a later release does not hide it', async () => {
      const { owner, fixHost } = await failedOn('mini2', 'server');
      expect(textOf(await owner.propose(owner.declare(OLD)))).toContain(faultOn('mini2'));
      const { apply } = await owner.merge(owner.declare(FIX));
      expect(textOf(apply)).toContain(faultOn('mini2'));
      fixHost();
      expectAllOn(owner, await follow(owner, apply, 'fix that and run'), FIX);
    });

    test('the rejoin that the report names for a damaged datastore is not refused', async () => {
      const { owner, apply } = await failedOn('mini2', 'server');
      expect(textOf(apply)).toContain('(mode: rejoin, host: mini2)');
      const rejoin = await owner.on.manual({ mode: 'rejoin', host: 'mini2', 'dry-run': true });
      expect(isGreen(rejoin), textOf(rejoin)).toBe(true);
    });
  });

  test('the old release is still offered if the rollback could not install it', async () => {
    const owner = await upgradingOwner({ macs });
    owner.breakRelease(PATCH);
    for (const job of [await owner.push(owner.declare(PATCH), NO_ROLLBACK), await owner.on.nightly()]) {
      expect(textOf(job)).toMatch(/declare v1\.34\.7/);
      expect(textOf(job)).not.toContain('k3s exits on');
    }
  });

  test('the host is not blamed if the old release exits after a minor one', async () => {
    const owner = await upgradingOwner({ macs });
    owner.breakRelease(MINOR);
    await owner.push(owner.declare(MINOR));
    const { k3s } = owner.session.state.machines.mini2;
    owner.operator.happen(withMachine, 'mini2', { crashes: 'server', k3s: { ...k3s, installed: OLD } });
    const text = textOf(await owner.on.nightly());
    expect(text).toContain('If the new release is at fault');
    expect(text).not.toContain('k3s exits on');
  });
});

test.each([
  ['unexpected status from HEAD request: 503 Service Unavailable', true],
  ['net/http: TLS handshake timeout', true],
  ['manifest unknown', false],
])('on Macs, an image that fails three times with "%s" is tried again: %s', async (error, isRetried) => {
  const owner = await upgradingOwner();
  let failures = 0;
  const registry = inspecting(async ({ builds }, inspect, { name }) => {
    if (!builds || name !== 'mini4' || ++failures > 3) return inspect();
    const { value } = await inspect({ builds: false });
    return known({ ...value, image: { ...value.image, error } });
  });
  const { apply } = await owner.merge(owner.declare(PATCH), registry);
  expect(isGreen(apply), textOf(apply)).toBe(isRetried);
});

test('a download that has failed for a minute blames its server, and not the version', async () => {
  const owner = await upgradingOwner({ macs: false });
  const down = inspecting(async (_, inspect) => {
    const { value } = await inspect({ builds: false });
    return known({ ...value, binary: { ...value.binary, obstacle: { kind: 'outage', why: 'HTTP 503' } } });
  });
  const text = textOf((await owner.merge(owner.declare(PATCH), down)).apply);
  expect(text).toContain('That server has been down');
  expect(text).not.toContain('Check k3s_version');
});

test("a failed rollback gives its restart's error as well as that of its staging", async () => {
  const owner = await upgradingOwner({ macs: false });
  owner.breakRelease(PATCH);
  const slow = inspecting(async ({ step }, inspect) => (step.replacesFailed ? unknown('it timed out') : inspect()));
  const { apply } = await owner.merge(owner.declare(PATCH), { ...slow, ...NO_ROLLBACK });
  expect(textOf(apply)).toMatch(/it timed out\. .*injected failure/);
});
