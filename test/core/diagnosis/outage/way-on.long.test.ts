import { writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OnGitHub } from '../../../docs/on-github.js';
import { adopted as adoptedExample, MACS } from '../../../docs/samples/samples.js';
import type { Session } from '../../../docs/session.js';
import { adopted, flat, INVENTORY, MOVE } from '../../../engine/commands/five-hosts.js';
import type { Hooks } from '../../../model/clients.js';
import { die, powerOff, reconnect, stop } from '../../../model/events.js';
import { quiesce, votersOf } from '../../../model/fleet.js';
import { UNRESPONSIVE } from '../../../model/run.js';

// Each test reads the command from a report, does what the report says, and checks the cluster that results.

const SLOW = { timeout: 120_000 };

async function run(session: Session, words: string, hooks: Hooks & { exitCode?: number } = {}): Promise<string> {
  const answer = (_: unknown, prompt: string) => /Type (\S+) to/.exec(prompt)?.[1] ?? 'yes';
  return flat(await session.run(words, { answer, ...hooks })).replace(`$ fleet-role ${words}`, '');
}

const fail = (session: Session, words: string, hooks: Hooks = {}) => run(session, words, { ...hooks, exitCode: 1 });
const voters = ({ state }: Session) => votersOf(state, 0).map(({ host }) => host);

function find(text: string, pattern: RegExp): string {
  expect(text).toMatch(pattern);
  return pattern.exec(text)?.[1] ?? '';
}

function commitInventory(session: Session, inventory: string): void {
  writeFileSync(session.pathOf('inventory.yml'), inventory);
  session.commit();
}

test.each([
  [
    'read-only disk',
    true,
    /k3s is down on n1. \/etc has turned read-only.* n1 and n3 are beyond repair, power them off/,
  ],
  ['full disk', true, /keeps exiting on n1.* power off any server whose disk has failed/],
  ['broken engine', false, /n1 and n3 are beyond repair, power them off and add --force-unreachable/],
] as const)('without quorum, a server with a %s is powered off for the recovery', SLOW, async (death, systemd, way) => {
  const session = await adopted(systemd);
  session.state = quiesce(die(powerOff(session.state, 'n3'), 'n1', death));
  const status = await fail(session, 'status');
  expect(status).toMatch(way);
  const recover = `${find(status, /fleet-role (recover n\d)/)} --force-unreachable`;

  // An operator who has left the machine on is told again, with the same command.
  const refusal = await fail(session, recover);
  expect(refusal).toContain(`Only if n1 is beyond repair, power it off and run "fleet-role ${recover}"`);
  session.state = powerOff(session.state, 'n1');
  await run(session, recover);
  expect(voters(session)).toEqual(['n2']);
});

test('a start is not the only advice for a stopped server with a read-only disk', SLOW, async () => {
  const session = await adopted();
  session.state = quiesce(die(stop(powerOff(session.state, 'n3'), 'n1'), 'n1', 'read-only disk'));
  expect(await fail(session, 'status')).toMatch(/read-only. Only if n1 and n3 .*recover n2". Otherwise, start n1/);
});

test('after a recovery, the printed moves restore three servers', SLOW, async () => {
  const session = await adoptedExample(MACS);
  session.state = quiesce(powerOff(powerOff(session.state, 'mini1'), 'mini3'));
  await run(session, 'recover mini2 --force-unreachable');
  const status = await fail(session, 'status');
  expect(status).toContain('mini3 must return, or be replaced in the same edit.');
  for (const [move] of status.matchAll(/move \w+ \w+ --lost/g)) await run(session, move);
  session.commit();
  await run(session, 'apply');
  expect(voters(session)).toEqual(['mini2', 'mini4', 'mini5']);
});

test.each(['drain', 'remove-member'])('a move whose old server dies at its %s is finished', SLOW, async (step) => {
  const session = await adopted();
  session.edit(MOVE);
  session.commit();
  const refusal = await fail(session, 'apply', {
    beforeStep: (state, { action, host }) => (action === step && host === 'n3' ? powerOff(state, host) : state),
  });
  session.state = quiesce(session.state);
  await run(session, find(refusal, /fleet-role (move n3 n4 --lost)/));
  session.commit();
  await run(session, 'apply');
  expect(voters(session)).toEqual(['n1', 'n2', 'n4']);
});

test('when the servers have new addresses, every report leads to the recovery', SLOW, async () => {
  const session = await adopted();
  const addressed = INVENTORY.replace(/n(\d):/g, 'n$1: { ansible_host: 192.0.2.$1 }');
  commitInventory(session, addressed);
  await run(session, 'apply');

  // Two of three are enough to cost quorum, and the third is the one to recover from.
  writeFileSync(session.pathOf('inventory.yml'), addressed.replace(/192\.0\.2(?=\.[12])/g, '198.51.100'));
  expect(await run(session, 'plan')).toMatch(/address of n1 and n2 changed.* run "fleet-role recover n3"/);
  writeFileSync(session.pathOf('inventory.yml'), addressed.replaceAll('192.0.2', '198.51.100'));
  const planned = find(await run(session, 'plan'), /commit this edit and run "fleet-role (recover n\d)"/);
  session.commit();

  // Every server runs with its datastore, but none finds a peer until the reset.
  let isReset = false;
  const hooks: Hooks = {
    beforeStep(state, { action }) {
      isReset ||= action === 'reset-cluster';
      return state;
    },
    distort: (observed) =>
      isReset
        ? observed
        : { ...observed, servers: new Map([...observed.servers.keys()].map((name) => [name, UNRESPONSIVE])) },
  };
  const ifMoved = "If the servers' addresses have changed, restore them, or rebuild the control plane";
  expect(await fail(session, 'status', hooks)).toContain(
    `${ifMoved} from the datastore of n1: "fleet-role ${planned}"`,
  );
  for (const words of ['apply', 'rejoin n2'])
    expect(await fail(session, words, hooks)).toContain(`${ifMoved} with fleet-role recover`);
  const afterwards = (await run(session, planned, hooks)) + (await run(session, 'apply'));
  expect(afterwards).not.toContain('server-address');
  expect(voters(session)).toEqual(['n1', 'n2', 'n3']);
});

test('an edit that replaces every server is no outage, and is applied with them as agents', SLOW, async () => {
  const session = await adopted();
  const declare = (agents: string) =>
    commitInventory(
      session,
      INVENTORY.replace(/ {4}server:.*/s, `    server: { hosts: { n4: } }\n    agent: { hosts: { ${agents} } }\n`),
    );
  declare('n5:');
  const on = await OnGitHub.of(session);
  const { check: drift } = await on.nightly();
  expect(drift.title).toBe('fleet-role could not check for drift: no host in the inventory runs a server.');
  const reports = [drift.summary, (await on.manual({ mode: 'apply' })).check.summary];
  for (const words of ['status', 'apply']) reports.push(await fail(session, words));
  for (const report of reports) {
    expect(report).toContain('If you are replacing them all, list them as agents');
    expect(report).not.toMatch(/recover|quorum|API is down/);
  }
  session.state = powerOff(session.state, 'n5');
  const whileAsleep = await fail(session, 'apply');
  expect(whileAsleep).toMatch(/If a server still runs on n5, reconnect it.*list them as agents/);
  expect(whileAsleep).not.toMatch(/recover|quorum/);
  session.state = reconnect(session.state, 'n5');
  declare('n1:, n2:, n3:, n5:');
  await run(session, 'apply');
  expect(voters(session)).toEqual(['n4']);
});

test('without quorum, a clone from before a move is told to pull', SLOW, async () => {
  const session = await adopted();
  session.edit(MOVE);
  session.commit();
  await run(session, 'apply');
  session.shell('git switch --quiet --create old HEAD~1 && git branch --quiet --set-upstream-to=main');
  session.state = quiesce(powerOff(powerOff(session.state, 'n1'), 'n2'));
  const recover = find(await fail(session, 'status'), /so pull first\..*? fleet-role (recover n\d)/);
  session.shell('git pull --quiet');
  await run(session, `${recover} --force-unreachable`);
  expect(voters(session)).toEqual(['n4']);
});
