import { describe, expect, test } from 'vitest';
import { answered, hostKeyFailure, loginFailure } from '#adapters/hosts/ssh/failures.js';
import { missingPassword, rejectedPassword } from '#adapters/hosts/ssh/sudo.js';
import { engineDown } from '#core/diagnosis/host/access.js';
import { explainTimeout } from '#core/diagnosis/views/waits.js';
import { checkAccess } from '#core/plan/recovery/access.js';
import { Facts } from '#core/state/facts.js';
import type { Unreachable } from '#core/state/observed/host.js';
import type { Observation } from '#core/state/observed/observation.js';
import { adopted, flat, MOVE } from '../../engine/commands/five-hosts.js';
import { applyToModel } from '../../model/apply.js';
import { powerOff } from '../../model/events.js';
import { MaintainedFleet } from '../../model/maintenance.js';
import { fleetOf } from '../../model/run.js';
import { statusOnModel } from '../../model/support.js';

const FLEET = ['SS', 'SS', 'SS', 'AA'];
const INSTRUCTION =
  /\b(?:Add|Allow|Check|Correct|[Ff]ix that|Install|Log in|Open|Pass|Provide|Verify|Wake|put the line)\b/g;

const offering = (key: string, source: string) => `debug1: Offering public key: ${key} ED25519 SHA256:x ${source}\r\n`;
const afterGreeting = (output: string) => loginFailure(`debug1: Remote protocol version 2.0\n${output}`);

/** What ssh or sudo printed, how that is explained, and the first word of the fix. */
const FAILURES: readonly (readonly [string, (output: string) => Unreachable, string])[] = [
  ['Could not resolve hostname', loginFailure, 'Check'],
  ['ssh: not found', loginFailure, 'Install'],
  ['Bad configuration option', (output) => loginFailure(output, true), 'Correct'],
  ['Permission denied (publickey)', loginFailure, 'Check'],
  ['Permission denied (password)', (output) => loginFailure(output, true), 'Check'],
  ['Too many authentication failures', loginFailure, 'Add'],
  ['Too many authentication failures', (output) => loginFailure(output, true), 'Pass'],
  [
    'Too many authentication failures',
    (output) => loginFailure(`${offering('key1', 'explicit')}${output}`, true),
    'Add',
  ],
  ['Too many authentication failures', (output) => loginFailure(`${offering('work', 'agent')}${output}`), 'Provide'],
  ['This system is locked', (output) => loginFailure(`${output}\nPermission denied (password).`, true), 'Log in'],
  ['Host key verification failed', loginFailure, 'Verify'],
  ['requires an additional check', afterGreeting, 'Open'],
  ['tailnet policy does not permit', afterGreeting, 'Allow'],
  ['Connection reset', afterGreeting, 'Check'],
  ['SHA256:', () => hostKeyFailure('', 'host ssh-ed25519 AAAA', false), 'put the line'],
  ['a password is required', (output) => answered(missingPassword(output, false)), 'Provide'],
  ['a terminal is required', (output) => answered(missingPassword(output, true)), 'Provide'],
  ['incorrect password', (output) => answered(rejectedPassword(output, false)), 'Check'],
];

const on = (name: string, failure: Unreachable) => (observed: Observation) => ({
  ...observed,
  hosts: new Map(observed.hosts).set(name, failure),
});

async function factsWith(failure: Unreachable): Promise<Facts> {
  const { input, intent, observed } = (await applyToModel(FLEET)).first;
  return new Facts({ desired: input.desired, intent, observed: on('n3', failure)(observed) });
}

/** The instructions before the evidence, and those after it. */
function instructionsAround(evidence: string, message = ''): readonly (readonly string[])[] {
  return message.split(evidence).map((part) => part.match(INSTRUCTION) ?? []);
}

describe.each(FAILURES)('"%s" is followed by one fix', (output, explain, fix) => {
  const expectOneFix = (message?: string) => expect(instructionsAround(output, message), message).toEqual([[], [fix]]);

  test('in a failed step', () => expectOneFix(explain(output).message));

  test.each(['n3', 'n4'])('in the status of %s', async (name) => {
    const { problems } = await statusOnModel(FLEET, fleetOf(FLEET), { distort: on(name, explain(output)) });
    expectOneFix(problems.find(({ code }) => code === 'unreachable')?.message);
  });

  test('in a restart', async () => {
    const { refusals } = await new MaintainedFleet().run('restart', { distort: on('n1', explain(output)) });
    expectOneFix(refusals[0].message);
  });

  test('after a wait', async () => {
    const facts = await factsWith(explain(output));
    expectOneFix(explainTimeout(facts, facts, ['n3']));
  });
});

test('a recovery gives the evidence of a timeout before its fix', async () => {
  const facts = await factsWith(loginFailure('Connection timed out'));
  expect(instructionsAround('timed out', checkAccess(facts, facts.hosts[2])[0].message)).toEqual([[], ['Check']]);
});

test.each(['status', 'drift', 'apply --dry-run', 'drain n3', 'rejoin n3'])(
  '%s prints the cause, the evidence and the fix of a refused login',
  async (command) => {
    const session = await adopted();
    if (command.startsWith('apply')) {
      session.edit(MOVE);
      session.commit();
    }
    const distort = on('n3', loginFailure('Permission denied (publickey).'));
    const screen = flat(await session.run(command, { distort, exitCode: 1 }));
    expect(screen).toContain('authentication failed. SSH output: Permission denied (publickey). Check ansible_user');
    expect(screen).not.toMatch(/fix that/i);
  },
);

test.each(['status', 'drift', 'apply --dry-run'])(
  '%s keeps the fix of a refused login in an outage',
  async (command) => {
    const session = await adopted();
    session.state = powerOff(powerOff(session.state, 'n1'), 'n3');
    const distort = on('n3', loginFailure('Permission denied (publickey).'));
    expect(flat(await session.run(command, { distort, exitCode: 1 }))).toContain('(publickey). Check ansible_user');
  },
);

test("Docker Desktop's error is quoted, and its engine gets time to start before a restart", () => {
  const engine = { state: 'hung', product: 'Docker Desktop', command: null, error: 'request returned 500' };
  const { cause, fix } = engineDown(null, { name: 'mini2', current: { engine } });
  expect(cause).toBe(
    'The Docker engine on mini2 (Docker Desktop) is starting or hung: request returned 500. First give it two minutes to start.',
  );
  expect(fix.text).toMatch(/^If the error lasts, restart Docker/);
});
