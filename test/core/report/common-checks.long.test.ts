import { marked } from 'marked';
import { describe, expect, test } from 'vitest';
import type { Job, JobOptions } from '../../docs/on-github.js';
import { minis } from '../../docs/samples/operator.js';
import {
  failing,
  isGreen,
  listAnnounced,
  MINOR,
  OLD,
  PATCH,
  textOf,
  upgradingOwner,
} from '../../engine/commands/upgrading-owner.js';
import { plainTextOf } from '../../helpers/check-text.js';
import { die, powerOff, reconnect, stop } from '../../model/events.js';
import { findContradiction } from './contradictions.js';

const SLOW = { timeout: 400_000 };

/** What a check shows without a click: a collapsed part counts with its title, and a link with its text. */
function describeCheck(name: string, { check }: Job): string {
  const innermost = /<details>\n<summary>([^<]*)<\/summary>(?:(?!<details>).)*?<\/details>/gs;
  const shown = check.summary.replace(innermost, '▸ $1').replace(innermost, '▸ $1');
  const text = `${check.title} ${marked(shown, { async: false }).replace(/<[^>]*>/g, '')}`;
  const words = text.split(/\s+/).filter((word) => /[\p{L}\d]/u.test(word));
  const body = shown.replace(/\]\(http[^)]*\)/g, '](…)').replace(/ +$/gm, '');
  return `## ${name}: ${words.length} words\n\n### ${check.title}\n\n${body}\n`;
}

test('the commonest checks', SLOW, async () => {
  const { on, operator, session, merge, propose, push, declare, unrelated, breakRelease } = await upgradingOwner();
  const checks: [string, Job][] = [['A healthy night', await on.nightly()]];
  checks.push(['An unrelated plan', await propose(unrelated)]);
  const move = await merge(() => session.run('move mini3 mini4'));
  checks.push(['The plan of a move', move.plan], ['Its apply', move.apply]);
  const bump = await merge(declare(PATCH));
  checks.push(['The plan of a version edit', bump.plan], ['Its apply', bump.apply]);

  operator.happen(powerOff, 'mini5');
  await push(declare(MINOR));
  checks.push(['The night after a laptop has slept through an upgrade', await on.nightly()]);
  operator.happen(reconnect, 'mini5');
  await on.manual({ mode: 'apply' });

  operator.happen(powerOff, 'mini4');
  checks.push(['A night with an unreachable server', await on.nightly()]);
  checks.push(['A plan after that night', await propose(declare('v1.35.5+k3s1'))]);
  operator.happen(reconnect, 'mini4');

  breakRelease('v1.35.6+k3s1');
  checks.push(['The apply of a release that crashes', await push(declare('v1.35.6+k3s1'))]);
  await push(declare(MINOR));
  operator.happen(die, 'mini4', 'read-only disk');
  checks.push(['A night with a dead server', await on.nightly()]);

  await expect(checks.map((each) => describeCheck(...each)).join('\n')).toMatchFileSnapshot('common-checks.md');
});

describe('a report that advises an apply names the nodes that it restarts', SLOW, () => {
  test('after an upgrade has stalled, and k3s has stopped on an agent', async () => {
    const { on, operator, push, declare, watch } = await upgradingOwner({ macs: false });
    await push(declare(MINOR), failing('drain', 'mini2'));
    operator.happen(stop, 'mini5');
    const reports = [await on.nightly(), await on.manual({ mode: 'status' })];
    const { restarted } = await watch((options) => on.manual({ mode: 'apply' }, options));
    expect(restarted).toEqual(minis(1, 2, 3, 4, 5));
    expect(reports.map(listAnnounced)).toEqual([restarted, restarted]);
    expect(reports[1].log.split('::endgroup::').at(-1)).toContain('may restart mini1');
    expect(textOf(reports[0])).not.toMatch(/Nothing (else )?restarts/);
  });

  test('after a laptop has slept through its drain', async () => {
    const { on, operator, push, declare, watch } = await upgradingOwner();
    await push(declare(PATCH), {
      beforeStep: (state, { action, host }) => (action === 'drain' && host === 'mini4' ? powerOff(state, host) : state),
    });
    operator.happen(reconnect, 'mini4');
    const night = await on.nightly();
    const { restarted } = await watch((options) => on.manual({ mode: 'apply' }, options));
    expect([restarted, listAnnounced(night)]).toEqual([['mini4'], ['mini4']]);
  });

  test('after a restart was refused for a move that has not been applied', async () => {
    const { on, session, declare, watch } = await upgradingOwner();
    await session.run('move mini3 mini4');
    declare(PATCH)();
    session.commit();
    const refused = await on.manual({ mode: 'restart', host: 'mini1' });
    expect(textOf(refused)).toContain('(mode: apply)');
    const { restarted } = await watch((options) => on.manual({ mode: 'apply' }, options));
    expect([restarted, listAnnounced(refused)]).toEqual([minis(1, 2, 3, 4, 5), restarted]);
  });

  test('but none for a release that has failed, which no apply installs', async () => {
    const { on, push, declare, breakRelease } = await upgradingOwner();
    breakRelease(PATCH);
    await push(declare(PATCH));
    expect(listAnnounced(await on.nightly())).toEqual([]);
  });
});

test('after a job was cancelled as a restart began, no check contradicts itself', SLOW, async () => {
  const { on, push, propose, declare } = await upgradingOwner();
  const cancelled: JobOptions = {
    inject(step) {
      if (step.action !== 'restart-service') return undefined;
      process.listeners('SIGINT').at(-1)?.('SIGINT');
      return 'fail';
    },
  };
  await push(declare(PATCH), cancelled);
  const [rerun, revert] = [await on.push(), await propose(declare(OLD))];
  expect([isGreen(rerun), rerun.check.title]).toEqual([false, expect.stringMatching(/^Refused.*Partly done/)]);
  expect(rerun.check.summary).not.toMatch(/^Partly done/);
  expect(revert.check.title).toBe(`Restart mini2 with k3s ${OLD}.`);
  expect([rerun, revert].map(({ check }) => findContradiction(plainTextOf(check)))).toEqual([null, null]);
});

test(
  'the title of a refused plan begins with the refusal, and then says what the merge still changes',
  SLOW,
  async () => {
    const { session, push, propose, declare, breakRelease } = await upgradingOwner();
    breakRelease(PATCH);
    await push(declare(PATCH));
    const { check } = await propose(() => session.run('move mini3 mini4'));
    expect(check.title).toMatch(/^Refused: .* Would still change mini4/);
  },
);

test('the needless rejoin of a server says so, also while an upgrade is outstanding', SLOW, async () => {
  const { on, push, declare } = await upgradingOwner();
  await push(declare(PATCH), failing('drain', 'mini2'));
  const { check } = await on.manual({ mode: 'rejoin', host: 'mini3' });
  expect(check.title).toMatch(/^Nothing to do: mini3 is a healthy etcd voter/);
});
