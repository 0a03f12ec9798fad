import { expect, test } from 'vitest';
import type { Step } from '#core/operations/step.js';
import { confirmPlans, limitToConfirmed } from '#engine/commands/confirmation/confirm-plans.js';

const drain = (host: string): Step => ({ action: 'drain', waits: true, host, why: '' });
const restart = (host: string): Step => ({ action: 'restart-service', role: 'server', host, why: '' });
const remove = (host: string): Step => ({ action: 'remove-member', member: host, host, why: '' });
const uncordon = (host: string): Step => ({ action: 'uncordon', host, why: '' });

test('an apply starts with fewer steps than were confirmed, but not with others', () => {
  const confirmed = [drain('n1'), restart('n1')];
  expect(limitToConfirmed(confirmed)([restart('n1')], [restart('n1')]).ok).toBe(true);
  expect(limitToConfirmed(confirmed)([drain('n1')], [...confirmed, uncordon('n2')]).ok).toBe(false);
  expect(limitToConfirmed([])([uncordon('n1')], []).ok).toBe(false);
});

test('a confirmed step is recognised by its fields, whatever its reason or the name of its member', () => {
  const isAccepted = (shown, step) => limitToConfirmed([shown])([step], []).ok;
  expect(isAccepted(remove('n1'), { ...remove('n1'), member: 'n1-0a1b', why: 'It leaves.' })).toBe(true);
  expect(isAccepted(drain('n1'), { ...drain('n1'), waits: false })).toBe(false);
  expect(isAccepted(restart('n1'), { ...restart('n1'), role: 'agent' })).toBe(false);
});

test.each<[string, boolean, Step[], Step[]]>([
  ['an extra restart of a host whose removal was confirmed', true, [restart('n1')], []],
  ['a harmless step on another host', true, [uncordon('n3')], []],
  ['the confirmed change while another host has drifted', true, [remove('n1')], [remove('n3')]],
  ['a drain of another host', false, [drain('n3')], []],
  ['the start of a removal where only a restart was confirmed', false, [drain('n2')], [remove('n2')]],
  ['a deletion of keys where only a demotion was confirmed', false, [{ action: 'purge-keys', host: 'n1' }], []],
])('a running apply allows %s: %s', (_title, ok, batch, remaining) => {
  const check = limitToConfirmed([drain('n1'), remove('n1'), drain('n2'), restart('n2')]);
  expect(check([drain('n1')], []).ok).toBe(true);
  expect(check(batch, remaining).ok).toBe(ok);
});

test('a destructive command cannot pass with the ordinary confirmation', async () => {
  const unattended = (mode) => confirmPlans({ event: { mode }, io: {} }, [], []);
  expect(await unattended('apply')).toBe(true);
  await expect(unattended('recover')).rejects.toThrow("cluster's name");
});
