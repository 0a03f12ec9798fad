import { describe, expect, test } from 'vitest';
import { readableSecrets } from '#adapters/hosts/format-migration/readable-secrets.js';
import { inspectMachine } from '#adapters/hosts/systemd/inspect.js';
import { buildObservation } from '#adapters/hosts/systemd/observation.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import { makePlan } from '#core/plan/make-plan.js';
import { selectFindings } from '#core/report/select-findings.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { CONFIG, DATA, machineOf, type Setup, UNITS } from '../../adapters/hosts/systemd/machine.js';
import { withMachine } from '../../model/fleet.js';
import { INTENT } from '../../model/requests.js';
import { desiredOf, fleetOf, observeFleet } from '../../model/run.js';
import { runOnModel, statusOnModel } from '../../model/support.js';
import { privateSecrets, ROLE_DIRECTORY, readableSecret } from './releases.js';

const ROLE = { [`${ROLE_DIRECTORY}/role`]: 'agent', writable: '' };
const DEMOTED = { ...ROLE, [`${DATA}/server/db.demoted`]: '' };
const CHECKED = `${ROLE_DIRECTORY}/secrets-checked`;
const KEY = '-----BEGIN PRIVATE KEY-----';
const TOKEN = { [CONFIG]: 'token: abc\n' };

/** A host on which every file is readable. */
function hostWith(setup: Setup) {
  const paths = [...Object.keys(setup.files ?? {}), UNITS.agent, `${UNITS.agent}.env`];
  return machineOf(4, 'agent', { ...setup, modes: Object.fromEntries(paths.map((path) => [path, '644'])) });
}

test.each(['demoted', 'promoted'] as const)('the token on a host that 31807f8 has %s is found', async (change) => {
  const { files, marker } = readableSecret(change, 'abc', '10.0.0.1');
  const left = { ...ROLE, [CONFIG]: files[CONFIG].text, [`${DATA}/${marker}`]: '' };
  const role = change === 'demoted' ? 'agent' : 'server';
  const find = async (mode: string) =>
    readableSecrets(await machineOf(4, role, { files: left, modes: { [CONFIG]: mode } }));
  expect([await find(files[CONFIG].mode.toString(8)), await find('600')]).toEqual([[CONFIG], []]);
});

test('an agent whose token 550d7f7 has moved to a private file has a token, and needs no repair', async () => {
  const left = Object.entries(privateSecrets(UNITS.agent, 'abc'));
  const machine = await machineOf(4, 'agent', {
    env: '',
    files: {
      ...DEMOTED,
      ...Object.fromEntries(left.map(([path, { text }]) => [path, text])),
      'unit k3s-agent.service': `ActiveState=active\nFragmentPath=${UNITS.agent}\nEnvironmentFiles=${UNITS.agent}.secrets`,
    },
    modes: Object.fromEntries(left.map(([path, { mode }]) => [path, mode.toString(8)])),
  });
  expect(buildObservation(machine).token).toEqual({ kind: 'known', value: true });
  expect(await readableSecrets(machine)).toEqual([]);
});

test('environment files and files that flags name are found too', async () => {
  const setup = { flags: '--vpn-auth-file /vpn', env: 'K3S_TOKEN=abc\n', files: { ...DEMOTED, '/vpn': 'abc' } };
  expect(await readableSecrets(await hostWith(setup))).toEqual([`${UNITS.agent}.env`, '/vpn']);
});

test.each<[string, Setup]>([
  ['whose role was never changed', { files: { ...ROLE, ...TOKEN } }],
  ['that is not adopted', { files: { [`${DATA}/server/db.demoted`]: '', ...TOKEN } }],
  ['that has been checked', { files: { ...DEMOTED, ...TOKEN, [CHECKED]: '' } }],
  ['with a serving key', { flags: '--kubelet-arg=tls-private-key-file=/key', files: { ...DEMOTED, '/key': KEY } }],
  ['with a key in /etc/ssl', { flags: '--datastore-keyfile=/etc/ssl/k', files: { ...DEMOTED, '/etc/ssl/k': KEY } }],
  ["with techno-tim's unit", { flags: '--token abc', files: DEMOTED }],
  [
    "with PyratLabs' config.yaml",
    { flags: '--token-file /etc/rancher/k3s/cluster-token', files: { ...DEMOTED, [CONFIG]: 'vpn-auth: abc\n' } },
  ],
])('a host %s is left alone', async (_, setup) => {
  expect(await readableSecrets(await hostWith(setup))).toEqual([]);
});

test.each([
  { situation: 'its first role change', files: { ...ROLE, ...TOKEN }, isChecked: true },
  { situation: 'a repair', files: { ...DEMOTED, ...TOKEN }, isChecked: false },
])('a fence before $situation marks the host as checked: $isChecked', async ({ files, isChecked }) => {
  const { connection, host } = await hostWith({ files });
  const step = { action: 'write-role', role: 'nobody', host: host.name, why: '' } as const;
  expect(await systemd.executeStep({ connection, host }, step, {} as ReachedHost, null)).toEqual({ ok: true });
  expect((await inspectMachine(connection, host)).files.has(CHECKED)).toBe(isChecked);
});

describe('a cluster with a readable token', () => {
  const STEADY = ['SS', 'SS', 'SS', 'AA'];
  const start = withMachine(fleetOf(STEADY), 'n4', { readableSecret: CONFIG });
  const note = { code: 'readable-secret', hosts: ['n4'], message: expect.stringContaining('k3s token rotate') };

  test.each(['plan', 'drift'] as const)('has the repair in its %s', (mode) => {
    const input = { desired: desiredOf(STEADY), preview: false, baseCommit: 'base', changes: [], notes: [] };
    const plan = makePlan(input, { ...INTENT, mode }, observeFleet(start));
    expect(selectFindings(plan).warnings).toMatchObject([{ code: note.code, text: note.message }]);
    expect(plan).toMatchObject({
      steps: [{ action: 'protect-secrets', host: 'n4' }],
      changes: [{ host: 'n4', cause: { reason: `other users can read a secret in ${CONFIG}` } }],
      notes: [note],
    });
  });

  test('is healthy with a warning, which the advised apply ends without a restart', async () => {
    const warningsOf = async (state: typeof start) =>
      (await statusOnModel(STEADY, state)).problems.filter(({ code }) => code === note.code);
    expect(await warningsOf(start)).toMatchObject([{ severity: 'warning', remedy: { actions: [{ kind: 'apply' }] } }]);
    const run = await runOnModel(STEADY, { start });
    expect(run, run.story).toMatchObject({
      result: 'applied',
      plan: { steps: [{ action: 'protect-secrets' }], notes: [note] },
    });
    expect(await warningsOf(run.state)).toEqual([]);
    expect((await runOnModel(STEADY, { start: run.state })).plan).toMatchObject({ steps: [], notes: [] });
  });
});
