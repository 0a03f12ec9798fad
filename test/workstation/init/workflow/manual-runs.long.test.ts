import { expect, onTestFinished, test, vi } from 'vitest';
import { runAction } from '#action/main.js';
import { readEvent } from '#adapters/github/events.js';
import * as cliModule from '#cli/main.js';
import { commandNamed } from '#core/operations/command-properties.js';
import { readSettings, type Settings } from '#core/settings/settings.js';
import { read } from '../../../docs/markdown.js';
import { exampleHosts } from '../../../docs/samples/samples.js';
import { Session } from '../../../docs/session.js';
import { flat, INVENTORY, MOVE } from '../../../engine/commands/five-hosts.js';
import { environmentOf, plainEvent, pushEvent, scheduleEvent } from '../../../helpers/events.js';
import { KNOWN_HOSTS } from '../../../helpers/unreachable-fleet.js';
import { loseDatastore } from '../../../model/events.js';
import { type Form, fieldsOf, inputsOf } from './workflow-inputs.js';

// Fills in the workflow's form, evaluates its expressions, and gives the result to the Action.

const TEMPLATE = read('src/workstation/init/workflow/workflow.yml');
const FIELDS = fieldsOf(TEMPLATE);
const MODES = FIELDS.mode?.options ?? [];
const COMMIT = 'a'.repeat(40);
const inputsFor = inputsOf(TEMPLATE);

function settingsFor(form: Form | null): Settings {
  const inputs = inputsFor(form);
  return readSettings((name) => inputs[name] ?? '');
}

const shortestForm = (mode: string): Form =>
  commandNamed(mode)?.host === 'required' ? { mode, host: 'n3' } : { mode };

const FILLED: Form = {
  host: 'n3',
  'ignore-preflight': 'api-outage',
  confirm: 'k3s_cluster',
  rollout: true,
  force: true,
  abandon: true,
};

test('the form fits the limit of 10 fields that older versions of GitHub Enterprise Server have', () => {
  expect(Object.keys(FIELDS).length).toBeLessThanOrEqual(10);
});

test('each field shows the name that messages use, and the manual lists every field and mode', () => {
  for (const [name, { description }] of Object.entries(FIELDS)) expect(description.split(/[: ]/)[0]).toBe(name);
  expect(FIELDS.force?.description).toContain('force-unreachable');
  const page = read('docs/guide/github.md');
  for (const name of Object.keys(FIELDS)) expect(page).toContain(`\n| \`${name}\` |`);
  for (const mode of MODES) expect(/^\| `mode` \|.*/m.exec(page)?.[0]).toContain(`\`${mode}\``);
});

test.each([
  ['a push', 'apply', pushEvent({ before: null, after: COMMIT })],
  ['the schedule', 'drift', scheduleEvent(COMMIT)],
])('%s runs %s with the default settings', (_, mode, event) => {
  const settings = settingsFor(null);
  expect(settings).toEqual({ ...readSettings(() => ''), driftIssue: true, requireReviewedPlan: 'merges' });
  expect(readEvent(environmentOf(event), event.payload, settings)).toMatchObject({ mode });
});

test.each(MODES.filter((mode) => mode !== 'dry-run'))('without the box dry-run, %s gets every field', (mode) => {
  const form = shortestForm(mode);
  expect(settingsFor(form)).toEqual({ ...settingsFor(null), ...form });
  expect(inputsFor({ mode, ...FILLED })).toEqual({
    ...inputsFor(form),
    host: 'n3',
    'ignore-preflight': 'api-outage',
    confirm: 'k3s_cluster',
    rollout: 'all',
    'force-unreachable': 'true',
    abandon: 'true',
  });
});

test.each(['host', 'confirm', 'abandon'])('a real apply rejects the field %s', (name) => {
  expect(() => settingsFor({ mode: 'apply', [name]: FILLED[name] })).toThrow(name);
});

test.each(MODES)('a dry run of %s gets the same inputs as the real run', (mode) => {
  const form = { mode, ...FILLED };
  const expected = { ...inputsFor(form), 'dry-run': 'true', 'check-name': 'fleet-role dry run' };
  expect(inputsFor({ ...form, 'dry-run': true })).toEqual(expected);
});

test.each([false, true])('the mode dry-run observes the hosts from any branch (box: %s)', (isTicked) => {
  const event = plainEvent('workflow_dispatch', COMMIT, 'refs/heads/topic');
  const settings = settingsFor({ mode: 'dry-run', 'dry-run': isTicked });
  expect(settings.checkName).toBe('fleet-role dry run');
  expect(readEvent(environmentOf(event), event.payload, settings)).toMatchObject({ mode: 'plan', contactsHosts: true });
});

async function adopted(inventory = INVENTORY, size = {}): Promise<Session> {
  const session = await Session.start(inventory, exampleHosts({ prefix: 'n', ...size }));
  onTestFinished(() => session.close());
  await session.run('apply');
  return session;
}

/** Runs the Action in place of the CLI on the session's hosts. It has no token, so it does not call GitHub. */
async function dispatch(session: Session, form: Form, exitCode = 0): Promise<string> {
  const inputs = { ...inputsFor(form), ...KNOWN_HOSTS, repository: session.pathOf('.'), branch: 'main' };
  const env = environmentOf(plainEvent('workflow_dispatch', COMMIT));
  for (const [name, value] of Object.entries(inputs)) env[`INPUT_${name.toUpperCase()}`] = value;
  vi.spyOn(cliModule, 'runCli').mockImplementation(runAction);
  return flat(await session.run([], { env, exitCode }));
}

function commitEdit(session: Session, diff: string): void {
  session.edit(diff);
  session.commit();
}

async function moveServer(session: Session): Promise<void> {
  commitEdit(session, MOVE);
  await session.run('apply');
}

/** Gives each mode that changes hosts something to do. */
const PREPARE: Readonly<Record<string, (session: Session) => unknown>> = {
  apply: (session) => commitEdit(session, MOVE),
  rejoin(session) {
    session.state = loseDatastore(session.state, 'n3');
  },
  restart() {},
  async upgrade(session) {
    commitEdit(session, '+all:\n+  vars: { k3s_version: v1.33.7+k3s3 }\n k3s_cluster:\n');
    await session.run('apply');
  },
  drain() {},
  uncordon: (session) => session.run('drain n3'),
  'purge-keys': moveServer,
};

test.each(MODES.filter((mode) => commandNamed(mode)?.access === 'writes'))(
  '%s changes the hosts only without the box dry-run',
  async (mode) => {
    const session = await adopted();
    await PREPARE[mode](session);
    const before = structuredClone(session.state);
    const form = { ...shortestForm(mode), confirm: mode === 'purge-keys' ? 'k3s_cluster' : '' };
    await dispatch(session, { ...form, 'dry-run': true });
    expect(session.state).toEqual(before);
    await dispatch(session, form);
    expect(session.state).not.toEqual(before);
  },
);

test('purge-keys deletes nothing without the field confirm, and says how to fill it in', async () => {
  const session = await adopted();
  await moveServer(session);
  const before = structuredClone(session.state);
  expect(await dispatch(session, { mode: 'purge-keys', host: 'n3' }, 1)).toContain('confirm: k3s_cluster');
  await dispatch(session, { mode: 'purge-keys', host: 'n3', confirm: 'yes' }, 1);
  expect(session.state).toEqual(before);
});

test('the only server restarts with the field that the refusal names', async () => {
  const session = await adopted(INVENTORY.replace(/ +n[235]:\n/g, '').replace('n4', 'n2'), { servers: 1, agents: 1 });
  expect(await dispatch(session, { mode: 'restart' }, 1)).toContain('ignore-preflight: api-outage');
  await dispatch(session, { mode: 'restart', 'ignore-preflight': 'api-outage' });
  expect(session.state.machines.n1.k3s.starts).toBe(2);
});
