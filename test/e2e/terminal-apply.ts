import { expect } from 'vitest';
import { type Reply, unwrapped, type Workstation } from '../helpers/workstation.js';
import type { Fleet, Roles } from '../test-fleet/fleet.js';

// An installed copy moves a server from a terminal, with only ~/.ssh/config and a sudo password.
// These are stages of reinstall.e2e.ts, whose fleet they share.

const PASSWORD = `it's a "$ecret"`;
const SUDO: Reply = ['sudo password: ', `${PASSWORD}\r`];
const PROMPT = 'Type yes to continue: ';
const [HIDE_CURSOR, SHOW_CURSOR] = ['\x1b[?25l', '\x1b[?25h'];
const CURSOR_UP = '\x1b[1A';

const commit = (fleet: Fleet, user: Workstation, roles: Roles = {}) =>
  user.commit({ 'inventory.yml': fleet.inventory(roles).replace('ansible_user: fleet', 'fleet_role_enabled: true') });
const guardsOn = (fleet: Fleet, name: string) =>
  fleet.machine(name).run("find /etc/systemd/system -name '*fleet-role*'");

/** Runs `work` while sudo asks for the password on every host. */
export async function withSudoPassword(fleet: Fleet, work: () => Promise<void>): Promise<void> {
  const onAll = (script: string) => Promise.all([...fleet.machines.values()].map((machine) => machine.run(script)));
  await onAll('mv /etc/sudoers.d/fleet /root/sudoers');
  try {
    await work();
  } finally {
    await onAll('mv /root/sudoers /etc/sudoers.d/fleet');
  }
}

export async function setUp(fleet: Fleet, user: Workstation): Promise<void> {
  await user.install(await user.pack());
  for (const machine of fleet.machines.values()) {
    await machine.run('chpasswd -c SHA256', `fleet:${PASSWORD}\n`);
  }
  // sudo reads the password every time on one host, and only the first time on another.
  await fleet.machine('mini-2').run('cat >/etc/sudoers.d/cache', 'Defaults timestamp_timeout=0\n');
  await fleet.machine('mini-4').run('cat >/etc/sudoers.d/cache', 'Defaults timestamp_type=global\n');
  await user.write('../.ssh/config', `Host 10.*\n  User fleet\n  IdentityFile ${fleet.privateKeyFile}\n`);
  await user.write('../.ssh/known_hosts', await fleet.knownHosts());
  await commit(fleet, user);
}

export async function declinePlan(fleet: Fleet, user: Workstation): Promise<void> {
  for (const keys of ['\r', '\x03']) {
    const { code, output } = await user.terminal(['apply', '-K'], [SUDO, [PROMPT, keys]]);
    expect({ code, output }).toEqual({ code: 1, output: expect.stringContaining('The plan was not confirmed') });
  }
  expect(await guardsOn(fleet, 'mini-1')).toBe('');
}

export async function adoptWithoutPrompt(fleet: Fleet, user: Workstation): Promise<void> {
  const { code, output } = await user.terminal(['apply', '-K', '--yes'], [SUDO]);
  expect(code, output).toBe(0);
  expect(await guardsOn(fleet, 'mini-1')).not.toBe('');
}

export async function confirmOutdatedPlan(fleet: Fleet, user: Workstation): Promise<void> {
  await commit(fleet, user, { 'mini-2': 'agent', 'mini-4': 'server' });
  const removeGuards = async (): Promise<string> => {
    await fleet.machine('mini-4').run("find /etc/systemd/system -name '*fleet-role*' -delete; systemctl daemon-reload");
    return 'yes\r';
  };
  const { code, output } = await user.terminal(['apply', '-K'], [SUDO, [PROMPT, removeGuards]]);
  expect({ code, output: unwrapped(output) }).toEqual({
    code: 1,
    output: expect.stringContaining('changed after the plan was confirmed'),
  });
  expect(await guardsOn(fleet, 'mini-4')).toBe('');
}

export async function confirmRepair(fleet: Fleet, user: Workstation): Promise<void> {
  await commit(fleet, user);
  const { code, output } = await user.terminal(['apply', '-K'], [SUDO, [PROMPT, 'yes\r']]);
  expect(code, output).toBe(0);
  expect(await guardsOn(fleet, 'mini-4')).not.toBe('');
}

export async function confirmMove(fleet: Fleet, user: Workstation): Promise<void> {
  const revert = () => commit(fleet, user).then(() => 'yes\r');
  const { code, output } = await user.terminal(['apply', '-K'], [SUDO, [PROMPT, revert]]);
  expect(code, output).toBe(0);
  const screen = output.slice(0, output.indexOf(PROMPT)).split('\n').slice(-24);
  expect.soft(screen, screen.join('\n')).toContain('Promote mini-4 to server and demote mini-2 to agent.');
  expect(output).not.toContain('$ecret');
  // A live text of several lines is redrawn in place: the cursor goes up once for each of its line breaks.
  const redrawn = output.split(CURSOR_UP).length - 1;
  expect.soft(output.split('\n').length - redrawn, output).toBeLessThanOrEqual(70);
  expect.soft(output).toMatch(/Wait for mini-4 to become a voting etcd member.*\d+s of 10m/);
  expect.soft(output.lastIndexOf(SHOW_CURSOR)).toBeGreaterThan(output.lastIndexOf(HIDE_CURSOR));
  expect(await fleet.voters()).toEqual(['mini-1', 'mini-3', 'mini-4']);
  expect(await fleet.ready()).toEqual([...fleet.machines.keys()].sort());
}
