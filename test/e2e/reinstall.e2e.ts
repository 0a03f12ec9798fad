import { split } from 'shlex';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import { type TerminalResult, unwrapped, Workstation } from '../helpers/workstation.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { followInstallation, installAgent } from './playbook-advice.js';
import { stages } from './scenario.js';
import * as terminal from './terminal-apply.js';

// An operator clones and reinstalls machines, and then runs only the commands that fleet-role prints.
// The adoption and a planned move also test the prompts of an apply.

const SERVERS = ['mini-1', 'mini-2', 'mini-3'];
/** What k3s's uninstall scripts remove. Drop-in directories stay. */
const UNINSTALL = `for unit in k3s k3s-agent; do
  systemctl disable --now $unit; rm -f /etc/systemd/system/$unit.service /etc/systemd/system/$unit.service.env
done; rm -rf /etc/rancher/k3s /var/lib/rancher/k3s; systemctl daemon-reload`;
const WIPE = `${UNINSTALL}; rm -rf /etc/rancher /etc/github-runner /etc/systemd/system/k3s*; systemctl daemon-reload`;
const stage = stages();

let fleet: Fleet;
let user: Workstation;
let identity: string;
let advice: string;

const type = (command: string): Promise<TerminalResult> =>
  user.terminal(split(command).slice(1), [['Type yes to continue: ', 'yes\r']]);
const identityOn = (name: string): Promise<string> =>
  fleet.machine(name).run("k3s kubectl get namespace kube-system --output='jsonpath={.metadata.uid}'");

/** The commands under a heading of a status, as they would be pasted. */
function commandsIn(status: string, heading = 'Errors'): readonly { host: string | undefined; command: string }[] {
  const [errors = ''] = status.slice(status.indexOf(`\n${heading}\n`) + 1).split('\nWarnings\n');
  const found = errors.matchAll(/^(?: {4}# (?:on (.+)|in the fleet repository)\n)? {4}((?:.*\\\n)*.+)$/gm);
  return [...found].map(([, host, command = '']) => ({ host, command }));
}

function stageWithPassword(title: string, body: (fleet: Fleet, user: Workstation) => Promise<void>): void {
  stage(title, () => terminal.withSudoPassword(fleet, () => body(fleet, user)));
}

beforeAll(async () => {
  user = await Workstation.create();
  fleet = await createFleet({ tool: 'k3s-ansible', servers: 3, agents: 1 });
  await terminal.setUp(fleet, user);
  identity = await identityOn('mini-2');
});
afterAll(() => Promise.all([fleet?.close(), user?.close()]));

stageWithPassword('nothing changes unless the answer is yes', terminal.declinePlan);
stageWithPassword('--yes adopts the cluster without asking', terminal.adoptWithoutPrompt);

stage("an agent with a server's hostname changes nothing, and the command that status prints repairs it", async () => {
  const agent = fleet.machine('mini-4');
  // Docker mounts this file, whereas a real host lets hostnamectl replace it.
  await agent.run('umount /etc/hostname; hostnamectl set-hostname mini-3 && systemctl restart --no-block k3s-agent');
  await fleet.until('mini-4 is not Ready', async () => String(await fleet.ready()) === String(SERVERS));
  for (const command of ['fleet-role apply --dry-run', 'fleet-role apply --force-unreachable']) {
    const { code, output } = await type(command);
    expect(code, output).toBe(1);
    expect(unwrapped(output)).toContain('mini-4 reports the node name mini-3, which belongs to mini-3');
  }
  expect({ voters: await fleet.voters(), role: await agent.read('/etc/github-runner/role') }).toEqual({
    voters: SERVERS,
    role: expect.stringMatching(/^agent/),
  });

  const { output } = await type('fleet-role status');
  const commands = commandsIn(output).filter(({ host }) => host !== undefined);
  expect(
    commands.map(({ host }) => host),
    output,
  ).toEqual(['mini-4']);
  await agent.run(commands[0]?.command ?? '');
  await fleet.until('mini-4 is Ready', async () => (await fleet.ready()).includes('mini-4'));
  const repaired = await type('fleet-role status');
  expect(repaired.code, repaired.output).toBe(0);
});

stage('a server that was restarted under a new hostname keeps its member through all that status advises', async () => {
  const server = fleet.machine('mini-3');
  await server.run('umount /etc/hostname; hostnamectl set-hostname studio && systemctl restart k3s');
  await fleet.until('studio is Ready', async () => (await fleet.ready()).includes('studio'));
  const { output: renamed } = await type('fleet-role status');
  const commands = commandsIn(renamed).filter(({ command }) => !command.startsWith('fleet-role'));
  expect(commands, renamed).toHaveLength(2);
  for (const { command } of commands) await server.run(command);
  await fleet.until('only mini-3 is Ready', async () => String(await fleet.ready()) === `${SERVERS},mini-4`);
  const { output: restored } = await type('fleet-role status');
  const deletion = commandsIn(restored, 'Warnings').find(({ command }) => command.includes('studio'));
  await fleet.machine(deletion?.host ?? '').run(deletion?.command ?? '');
  const { code, output } = await type('fleet-role status');
  expect({ code, voters: await fleet.voters() }, output).toEqual({ code: 0, voters: SERVERS });
  expect(output).not.toContain('studio');
});

stage('the command that status prints for a wiped first server fences it', async () => {
  await fleet.machine('mini-1').run(WIPE);
  await fleet.untilVoters(SERVERS, 'mini-2');
  const { output: status } = await type('fleet-role status');
  expect(unwrapped(status)).toContain('Do not run your playbook yet: it would bootstrap a second cluster');
  const { code, output } = await type(commandsIn(status)[0]?.command ?? '');
  expect(code, output).toBe(1);
  advice = output;
  expect(await fleet.machine('mini-1').read('/etc/github-runner/role'), output).toMatch(/^nobody/);
});

stage('the playbook starts no second cluster, and the next command rejoins the server', async () => {
  const [{ command }] = commandsIn(advice, 'Refused');
  await followInstallation(fleet, unwrapped(advice));
  expect(await fleet.machine('mini-1').read('/etc/systemd/system/k3s.service')).not.toBeNull();
  expect(
    await fleet.machine('mini-1').run('systemctl is-active k3s; ls /var/lib/rancher/k3s/server/db 2>/dev/null; :'),
  ).toMatch(/^inactive\s*$/);

  for (const next of [command, 'fleet-role status', 'fleet-role drift']) {
    const { code, output } = await type(next);
    expect(code, output).toBe(0);
  }
  expect({ identity: await identityOn('mini-1'), voters: await fleet.voters(), ready: await fleet.ready() }).toEqual({
    identity,
    voters: SERVERS,
    ready: [...SERVERS, 'mini-4'],
  });
});

if (inject('isFullSuite')) {
  stage('a wiped agent is guarded first, so a playbook that takes it for the first server starts nothing', async () => {
    const agent = fleet.machine('mini-4');
    await agent.run(WIPE);
    await fleet.until('mini-4 is NotReady', async () => !(await fleet.ready()).includes('mini-4'));
    const { output } = await type(commandsIn((await type('fleet-role status')).output)[0]?.command ?? '');
    expect(unwrapped(output)).toMatch(/--limit mini-4.*only from commit [0-9a-f]{12}/s);

    await fleet.provision('mini-4', { 'mini-1': 'gone', 'mini-2': 'gone', 'mini-3': 'gone', 'mini-4': 'server' });
    expect(await agent.run('systemctl is-active k3s; ls /var/lib/rancher/k3s/server/db 2>/dev/null; :')).toBe(
      'inactive\n',
    );
    await agent.run(UNINSTALL);
    await installAgent(fleet, 'mini-4');
    const applied = await type('fleet-role apply');
    expect([applied.code, await fleet.ready()], applied.output).toEqual([0, [...SERVERS, 'mini-4']]);
  });
}

stageWithPassword('a plan that becomes outdated at the prompt is not applied', terminal.confirmOutdatedPlan);
if (inject('isFullSuite')) {
  stageWithPassword('the confirmed move is applied, although the branch moves at the prompt', terminal.confirmMove);
} else {
  stageWithPassword('after a revert of that move, a confirmed apply restores the guards', terminal.confirmRepair);
}

stage('after an uninstall of every host, the printed commands let the playbook bootstrap a cluster', async () => {
  await Promise.all([...fleet.machines.values()].map((machine) => machine.run(UNINSTALL)));
  await fleet.provision('mini-1', {});
  expect(await fleet.machine('mini-1').run('journalctl -u k3s -o cat -n 9')).toContain('not started');

  const { output } = await type('fleet-role status');
  const commands = commandsIn(output);
  expect(
    commands.map(({ host }) => host),
    output,
  ).toEqual([...SERVERS, 'mini-4']);
  for (const { host = '', command } of commands) await fleet.machine(host).run(command);
  await fleet.provision('mini-1', {});
  await fleet.untilVoters(['mini-1'], 'mini-1');
  expect(await identityOn('mini-1')).not.toBe(identity);
});
