import { join } from 'node:path';
import { join as shellJoin } from 'shlex';
import { expect } from 'vitest';
import { docker } from '../helpers/docker.js';
import { ROOT, unwrapped } from '../helpers/workstation.js';
import type { Roles, ToolName } from '../test-fleet/fleet.js';
import { instances } from './host-state.js';
import type { ManagedFleet } from './managed-fleet.js';

const HOME = '/home/runner';

/** Installs the CLI on a host, for a user without sudo whose files the login user cannot see. */
async function installOn(managed: ManagedFleet, name: string, tool: ToolName) {
  const machine = managed.fleet.machine(name);
  // The rest of an imitated Mac is its Colima VM.
  const root = tool === 'collection-mac' ? '/mac' : '';
  const home = root + HOME;
  const copy = (from: string, to: string) => docker(['cp', '--follow-link', from, `${machine.container}:${to}`]);
  const inputs = await managed.localInputs();
  await machine.run(`echo runner:x:2000:2000::${HOME}:/bin/sh >>${root}/etc/passwd && mkdir -m 700 ${home} &&
    cd ${home} && mkdir .ssh bin tmp && cp /usr/bin/ssh bin && ln -s git bin/git-upload-pack`);
  for (const program of ['/usr/bin/git', process.execPath]) await copy(program, `${home}/bin`);
  for (const path of ['dist', 'action.yml', 'package.json']) await copy(join(ROOT, path), home);
  await machine.run(`umask 077; cat >${home}/.ssh/id_ed25519`, inputs['ssh-private-key']);
  await machine.run(`cat >${home}/.ssh/known_hosts`, inputs['ssh-known-hosts']);
  return async (roles: Roles, ...args: string[]) => {
    await managed.commit(roles);
    await copy(inputs.repository, home);
    const { code, stdout, stderr } = await machine.try(
      `chown -R 2000 ${home} && chroot --userspec=2000:2000 ${root}/ /bin/sh`,
      `export HOME=${HOME} PATH=${HOME}/bin:$PATH TMPDIR=${HOME}/tmp
      cd ~/fleet && node ../dist/index.js ${shellJoin(args)} </dev/null`,
      900_000,
    );
    return { code, output: unwrapped(stdout + stderr) };
  };
}

/** The CLI runs on the server mini-2 of an adopted fleet, whose only agent is mini-4. */
export async function moveOwnHost(managed: ManagedFleet, tool: ToolName): Promise<void> {
  const { fleet } = managed;
  const run = await installOn(managed, 'mini-2', tool);
  const before = await instances(fleet, tool);
  const command = ['--command', 'echo "ran for $FLEET_ROLE_HOST"', '--allow-unchanged'];
  for (const selection of [[], ['mini-2', '--dry-run']]) {
    const { code, output } = await run({}, 'restart', ...selection, ...command);
    expect(code, output).toBe(1);
    expect(output.match(/(?<=itself runs on )[\w-]+/g), output).toEqual(['mini-2']);
    expect(output).not.toContain('ran for mini');
  }
  expect(await run({}, 'restart', 'mini-4', ...command)).toEqual({
    code: 0,
    output: expect.stringContaining('ran for mini-4'),
  });
  expect(await instances(fleet, tool)).toEqual(before);
  const elsewhere = { mode: 'restart', host: 'mini-2', command: command[1], 'allow-unchanged': 'true' };
  expect(await managed.apply({}, elsewhere)).toMatch(/ran for mini-2.*exit 0$/s);

  const moves = [
    [{ 'mini-2': 'agent', 'mini-4': 'server' }, ['mini-1', 'mini-3', 'mini-4']],
    [{}, ['mini-1', 'mini-2', 'mini-3']],
  ] as const;
  for (const [roles, voters] of moves) {
    const { code, output } = await run(roles, 'apply');
    expect(code, output).toBe(0);
    expect(await fleet.voters()).toEqual(voters);
    expect(await fleet.ready()).toEqual([...fleet.machines.keys()].sort());
  }
}
