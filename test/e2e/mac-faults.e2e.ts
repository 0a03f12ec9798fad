import { join } from 'node:path';
import { split } from 'shlex';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { FixCommand } from '#core/operations/remedy.js';
import type { ClusterStatus } from '#core/status/status-json.js';
import { docker } from '../helpers/docker.js';
import { validStatus } from '../helpers/status-schema.js';
import { unwrapped, Workstation } from '../helpers/workstation.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { CONTAINERS, composeEnv, expectToIdle, instances, restartedSince, roleFile } from './host-state.js';
import { expectInService } from './in-service.js';
import { readVolume, writeVolume } from './local-volumes.js';
import { inMacTerminal, onMac } from './mac-login.js';
import { expectQuietPlaybook } from './playbook-run.js';
import { stages } from './scenario.js';

// The everyday faults of a Mac, each repaired by doing only what status prints. Then a rollback, a restart, a drain
// and a removal.

const TOOL = 'collection-mac';
const MAC = 'mini-1';
const isFullSuite = inject('isFullSuite');
const SERVERS = isFullSuite ? [MAC, 'mini-2', 'mini-3'] : [MAC];
const AGENT = `mini-${SERVERS.length + 1}`;
const stage = stages();

let fleet: Fleet;
let user: Workstation;
beforeAll(async () => {
  user = await Workstation.create();
  fleet = await createFleet({ tool: TOOL, servers: SERVERS.length, agents: 1 });
  await user.write('../.ssh/config', `Host 10.*\n  IdentityFile ${fleet.privateKeyFile}\n`);
  await user.write('../.ssh/known_hosts', await fleet.knownHosts());
  await user.commit({ 'inventory.yml': fleet.inventory() });
  if (isFullSuite) await follow({ host: null, command: 'fleet-role apply' });
});
afterAll(() => Promise.all([fleet?.close(), user?.close()]));

/** Runs a printed command in a terminal on its host, or in the fleet repository. */
async function follow({ host, command }: FixCommand): Promise<void> {
  if (host !== null) return void (await inMacTerminal(fleet, host, command));
  const { code, stdout, stderr } = await user.run([...split(command).slice(1), '--yes']);
  expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
}

async function status(): Promise<ClusterStatus> {
  const { stdout } = await user.run(['status', '--json']);
  return validStatus(stdout).clusters[0] as ClusterStatus;
}

const codesOf = ({ problems }: ClusterStatus): readonly string[] => problems.map(({ code }) => code);

/** A command that is right only under a condition is quoted in the message instead of listed. */
function commandsOf({ commands, message, hosts }: ClusterStatus['problems'][number]): readonly FixCommand[] {
  const quoted = [...message.matchAll(/"(cd [^"]+)"/g)].map(([, command = '']) => ({ host: hosts[0] ?? '', command }));
  return commands.length > 0 ? commands : quoted;
}

const k3sContainers = async () => (await instances(fleet, TOOL)).join('').match(/^\S+-k3s .*/gm);

async function untilHealthy(): Promise<ClusterStatus> {
  let cluster: ClusterStatus | undefined;
  await fleet.until('the API is ready', async () => (await fleet.kubectl('get --raw /readyz', MAC)) === 'ok');
  await fleet.until('status is healthy', async () => {
    cluster = await status();
    return cluster.healthy;
  });
  return cluster as ClusterStatus;
}

/** Expects status to name the engine before anything else, and returns the command that it gives. */
async function engineCommand(): Promise<string> {
  const started = Date.now();
  const cluster = await status();
  // An idle machine needs about ten seconds. The limit allows for other fleets, but not for a command's timeout.
  expect.soft(Date.now() - started).toBeLessThan(60_000);
  const [problem] = cluster.problems;
  expect(problem).toMatchObject({ code: 'unknown-state', hosts: [MAC], message: expect.stringContaining('Colima') });
  expect(problem?.remedy?.actions[0]).toMatchObject({ kind: 'start-engine', host: MAC });
  expect.soft(JSON.stringify(cluster.problems)).not.toMatch(/force-?unreachable|ansible_become|recover/i);
  return problem?.commands[0]?.command ?? '';
}

/** The entrypoint was in a volume, and only the playbook restores it. That is safe once the first server is fenced. */
async function reinstall([command]: readonly FixCommand[]): Promise<void> {
  const mac = fleet.machine(MAC);
  if ((await roleFile(mac, TOOL)) === null) {
    // This run is refused after it has written the fence.
    const { stdout, stderr } = await user.run([...split(command.command).slice(1), '--yes']);
    expect(await roleFile(mac, TOOL), stdout + stderr).toBe('');
    return;
  }
  await fleet.provision(MAC, {});
  await expectToIdle(mac, 'server', 'role mismatch');
  await follow(command);
}

stage('a hung engine is restarted', async () => {
  const mac = fleet.machine(MAC);
  await mac.run('kill -STOP $(systemctl show -p MainPID --value docker)');
  const restart = await engineCommand();
  expect(await mac.run('cat /proc/[0-9]*/comm 2>/dev/null || :')).not.toMatch(/^docker$/m);
  await onMac(fleet, MAC, restart);
  expect(codesOf(await untilHealthy())).not.toContain('missing-services');
});

stage('a stopped engine, whose context is gone, is started', async () => {
  await inMacTerminal(fleet, MAC, 'colima stop');
  expect(await inMacTerminal(fleet, MAC, 'docker context ls --quiet')).toBe('default\n');
  await onMac(fleet, MAC, await engineCommand());
  await untilHealthy();
  expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});

if (isFullSuite) {
  stage('a sleeping server is woken', async () => {
    const mac = fleet.machine(MAC);
    await mac.disconnect();
    await docker(['pause', mac.container]);
    await fleet.until('mini-2 is ready', async () => (await fleet.kubectl('get --raw /readyz', 'mini-2')) === 'ok');
    const [problem] = (await status()).problems;
    await docker(['unpause', mac.container]);
    expect(problem).toMatchObject({ code: 'unreachable', hosts: [MAC] });
    expect(unwrapped(problem?.message ?? '').split('--force-unreachable')[0]).toContain(`Wake or reconnect ${MAC}`);
    expect(problem?.remedy?.actions[0]).toEqual({ kind: 'reconnect', host: MAC });
    await mac.connect();
    await untilHealthy();
  });

  stage('after "docker compose down -v", the server rejoins and no work is left', async () => {
    // The role actuator is an orphan to this command. If it stayed, it would keep the datastore's volume in use.
    await inMacTerminal(fleet, MAC, `cd ${DIRECTORY} && docker compose --profile '*' down -v --remove-orphans`);
    const followed: string[] = [];
    for (let round = 0; round < 10; round++) {
      const { problems } = await status();
      const problem = problems.find(({ code }) => code !== 'no-recent-snapshot');
      if (problem === undefined) break;
      const commands = commandsOf(problem);
      expect(commands, problem.message).not.toEqual([]);
      followed.push(problem.code);
      const before = problem.code === 'missing-services' ? await k3sContainers() : undefined;
      if (problem.code === 'not-provisioned') await reinstall(commands);
      else for (const each of commands) await follow(each);
      if (before !== undefined) expect(await k3sContainers()).toEqual(before);
    }
    expect(followed).toContain('not-provisioned');
    expect(codesOf(await status()).filter((code) => code !== 'no-recent-snapshot')).toEqual([]);
    expect(await fleet.voters()).toEqual(['mini-1', 'mini-2', 'mini-3']);

    const before = await instances(fleet, TOOL);
    const playbook = await inMacTerminal(fleet, MAC, `cd ${DIRECTORY} && docker compose --profile server up -d 2>&1`);
    expect(playbook).not.toMatch(/Creat|Recreat|Start/);
    expect(await instances(fleet, TOOL)).toEqual(before);
  });
}

stage('a move whose new server cannot start is rolled back, and the commit can be reverted', async () => {
  if (!isFullSuite) await follow({ host: null, command: 'fleet-role apply' });
  const agent = fleet.machine(AGENT);
  await writeVolume(agent, 'agent', 'rows');
  const state = () => Promise.all([roleFile(agent, TOOL), readVolume(agent, 'agent')]);
  const [before, env, containers] = [await state(), await composeEnv(agent), await instances(fleet, TOOL)];

  // Docker creates this container but cannot start it. A server that starts and exits would take `step-timeout` to fail.
  await agent.run(`sed -i '/node-entrypoint.sh, server/s,/bin/sh,/missing/sh,' ${DIRECTORY}/docker-compose.yml`);
  await user.commit({ 'inventory.yml': fleet.inventory({ [MAC]: 'agent', [AGENT]: 'server' }) });
  const { code, stdout, stderr } = await user.run(['apply', '--yes']);
  const output = unwrapped(stderr + stdout);
  expect(code, output).toBe(1);
  expect.soft(output).toContain(`Rollback: ${AGENT} is back in service`);
  expect.soft(output).toContain('/missing/sh');
  await expectInService(fleet, AGENT);
  expect(await fleet.voters()).toEqual(SERVERS);
  expect.soft(await state()).toEqual(before);
  expect.soft(await restartedSince(fleet, TOOL, containers)).toEqual([AGENT]);

  await user.commit({ 'inventory.yml': fleet.inventory() });
  await follow({ host: null, command: 'fleet-role apply' });
  // These keep the values of the promotion, but only a server reads them.
  const unused = { K3S_TLS_SAN_LIST: expect.any(String), K3S_JOIN_SERVER_URL: expect.any(String) };
  expect.soft(await composeEnv(agent)).toEqual({ ...env, ...unused });
});

stage('a restart returns every node to service', async () => {
  const hosts = [...SERVERS, AGENT];
  const before = await instances(fleet, TOOL);
  await follow({ host: null, command: `fleet-role restart${isFullSuite ? '' : ' --ignore-preflight api-outage'}` });
  expect(await restartedSince(fleet, TOOL, before)).toEqual(hosts);
  await Promise.all(hosts.map((name) => expectInService(fleet, name)));
  expect(await fleet.voters()).toEqual(SERVERS);
  expect(await readVolume(fleet.machine(AGENT), 'agent')).toContain('rows');
  expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});

if (isFullSuite) {
  stage('a Mac is taken out, comes back without Docker, and returns by the printed commands', async () => {
    await follow({
      host: null,
      command: `fleet-role drain ${MAC}`,
    });
    await inMacTerminal(fleet, MAC, 'colima stop');
    const { stdout } = await user.run(['uncordon', MAC, '--yes', '--json']);
    const [start] = JSON.parse(stdout).clusters[0].refusals[0].remedy.actions;
    expect(start).toMatchObject({ kind: 'start-engine', host: MAC });
    await follow(start);
    const { problems } = await untilHealthy();
    await follow(problems.find(({ code }) => code === 'taken-out').commands[0]);
    await expectInService(fleet, MAC);
    expect(await fleet.voters()).toEqual(SERVERS);
  });
}

stage('a removed agent idles when its container is started by hand, and the playbook restarts no server', async () => {
  const agent = fleet.machine(AGENT);
  await user.commit({ 'inventory.yml': fleet.inventory({ [AGENT]: 'gone' }) });
  await follow({ host: null, command: 'fleet-role apply' });
  await inMacTerminal(fleet, AGENT, `docker start ${CONTAINERS.agent}`);
  await expectToIdle(agent, 'agent', 'role mismatch');
  await expectQuietPlaybook(fleet, join(user.repository, 'inventory.yml'), SERVERS);
  expect(await fleet.kubectl('get nodes --output=name')).not.toContain(AGENT);
  expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
});
