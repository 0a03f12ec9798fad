import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { ActionResult } from '../helpers/action.js';
import { type Fleet, isNative, type Roles } from '../test-fleet/fleet.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { volumePath } from '../test-fleet/tools/collection-project.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectRefusal, expectResult, stages, stepsOf } from './scenario.js';

// Faults that must not pass as success, on a fleet that joins through an undeclared virtual address.

const tool = inject('tool');
const isSystemd = isNative(tool);
const stage = stages();
const UNITS = '/etc/systemd/system';
const SETTINGS = isSystemd ? '/etc/rancher/k3s/config.yaml' : `${DIRECTORY}/.env`;
const URL_FILES = `$(ls ${SETTINGS} ${UNITS}/k3s-agent.service ${volumePath('fleet-role')}/join-url 2>/dev/null)`;
const URL_PATTERN = 'https://[a-z0-9.-]*:6443';
const JOINING = ['mini-2', 'mini-3', 'mini-4'];
const UNDECLARED = { api_endpoint: null };
const DEMOTED = { 'mini-1': 'agent', 'mini-4': 'server' } as const;

let managed: ManagedFleet;
let fleet: Fleet;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1 });
  fleet = managed.fleet;
  for (const name of fleet.machines.keys()) await managed.setHostVariables(name, UNDECLARED);
});
const balancer = createServer((client) => {
  pipeline(client, connect(6443, fleet.machine('mini-2').address), client, () => {});
});
afterAll(async () => {
  balancer.close();
  await managed?.close();
});

/** The test's own address in the fleet's network. */
const gateway = (): string => fleet.machine('mini-1').address.replace(/\d+$/, '254');
/** The collection's entrypoint waits for a DNS record, so its nodes use a name that the inventory does not know. */
const virtualUrl = (): string => `https://${isSystemd ? gateway() : fleet.machine('mini-2').container}:6443`;
const useVirtualUrl = (name: string) =>
  fleet.machine(name).run(`sed -i 's,${URL_PATTERN},${virtualUrl()},' ${URL_FILES}; systemctl daemon-reload`);
const urlOn = async (name: string) =>
  (await fleet.machine(name).run(`grep -oh '${URL_PATTERN}' ${URL_FILES} | sort -u`)).trim();
const drift = (roles: Roles = {}) => managed.dispatch(roles, { mode: 'drift' });

function expectFailure({ exitCode, log }: ActionResult, cause: RegExp): void {
  expect(exitCode, log).toBe(1);
  expect(log.replace(/\s+/g, ' ')).toMatch(cause);
}

stage('adoption keeps a virtual address that the inventory does not declare', async () => {
  if (isSystemd) await once(balancer.listen(6443, gateway()), 'listening');
  // A promoted host can keep the address only if the certificate has it, as after a server's start with that `tls-san`.
  const { hostname } = new URL(virtualUrl());
  const addName = `annotate secret k3s-serving --namespace=kube-system listener.cattle.io/cn-${hostname}=${hostname}`;
  expect(await fleet.kubectl(addName)).not.toBeNull();
  await Promise.all(JOINING.map(useVirtualUrl));
  const run = await managed.dispatch({});
  expectResult(run, 'applied');
  for (const name of JOINING) expect(await urlOn(name), name).toBe(virtualUrl());
  expect
    .soft(JSON.parse(run.outputs.plan ?? '').clusters[0].notes)
    .toContainEqual(expect.objectContaining({ code: 'join-url', hosts: JOINING }));
});

stage('a declared URL that does not answer is not written', async () => {
  await managed.setHostVariables('mini-4', {
    github_runner_cluster_server_url: `https://${fleet.machine('mini-2').address}:7443`,
  });
  expectRefusal(await managed.dispatch({}), 'preflight', ['mini-4']);
  expect(await urlOn('mini-4')).toBe(virtualUrl());
  await managed.setHostVariables('mini-4', UNDECLARED);
});

stage('no output quotes the token in a malformed file', async () => {
  const machine = fleet.machine('mini-3');
  await machine.run(`echo '${isSystemd ? 'token: *zebra' : 'K3S_TOKEN="zebra'}' >>${SETTINGS}`);
  for (const mode of inject('isFullSuite') ? ['drift', 'status', 'apply'] : ['drift']) {
    const run = await managed.dispatch({}, { mode });
    expect.soft(run.log, mode).toContain(SETTINGS);
    expect.soft(JSON.stringify([run, managed.github.requests]), mode).not.toContain('zebra');
  }
  await machine.run(`sed -i '$d' ${SETTINGS}`);
});

stage('a playbook run from an unmerged promotion is drift, and an apply repairs the agent', async () => {
  const agent = fleet.machine('mini-4');
  const promoted = { 'mini-1': 'agent', 'mini-2': 'agent', 'mini-3': 'agent', 'mini-4': 'server' } as const;
  if (isSystemd) await fleet.provision('mini-4', promoted);
  else {
    // The collection refuses such a run, but its earlier versions do not check the running role.
    await expect(fleet.provision('mini-4', promoted)).rejects.toThrow('is to be server');
    await agent.provision(fleet.leaves('mini-4', promoted));
    await agent.run(`cd ${DIRECTORY} && docker compose --profile server up -d`);
  }
  expectFailure(await drift(), isSystemd ? /tls-san in \/etc\/rancher\/k3s\/config.yaml/ : /join URL/);
  await agent.run(
    isSystemd ? 'systemctl restart --no-block k3s-agent' : `cd ${DIRECTORY} && docker compose up -d k3s-agent`,
  );
  await fleet.until('mini-4 is not Ready', async () => String(await fleet.ready()) === 'mini-1,mini-2,mini-3');
  expectResult(await managed.dispatch({}), 'applied');
  expect(await fleet.ready()).toContain('mini-4');
  expect(await agent.read(`${UNITS}/k3s.service`)).toBeNull();
  expect(await urlOn('mini-4')).toBe(virtualUrl());
});

if (inject('isFullSuite')) {
  stage("an agent with another cluster's CA is restarted", async () => {
    const inAgent = (command: string) =>
      fleet
        .machine('mini-4')
        .run(
          `${isSystemd ? '' : 'docker exec github-runner-k3s-agent'} sh -c '${command} /var/lib/rancher/k3s/agent/server-ca.crt'`,
        );
    const original = await inAgent('cat');
    await inAgent('echo another >');
    expectFailure(await drift(), /\bCA\b/);
    expectResult(await managed.dispatch({}), 'applied');
    expect(await inAgent('cat')).toBe(original);
  });
}

const FAULT = `${UNITS}/k3s-agent.service.d/fault.conf`;
const ENTRYPOINT = `${volumePath('node-files')}/node-entrypoint.sh`;
/** The second unit keeps the agent's unit loaded, and with it the restart count. */
const BREAK_AGENT = isSystemd
  ? `mkdir -p $(dirname ${FAULT}) && printf '[Service]\\nExecStartPre=/usr/bin/test -e /run/repaired\\n' >${FAULT} &&
    systemd-run --property=After=k3s-agent.service sleep infinity`
  : `sed -i 's/set -- agent/& --no-such-flag/' ${ENTRYPOINT}`;
const REPAIR_AGENT = isSystemd
  ? 'systemctl stop k3s-agent; touch /run/repaired'
  : `sed -i 's/ --no-such-flag//' ${ENTRYPOINT}`;

stage('a demotion whose agent keeps crashing fails again when it is run a second time', async () => {
  await fleet.machine('mini-1').run(BREAK_AGENT);
  for (const attempt of ['first', 'second']) {
    const { exitCode, outputs, log } = await managed.dispatch(DEMOTED, { 'step-timeout': '5m' });
    expect({ exitCode, step: outputs['failed-step'] }, `${attempt} run: ${log}`).toEqual({
      exitCode: 1,
      step: expect.stringMatching(/(start-service|await-ready) mini-1/),
    });
  }
  expectFailure(await drift(DEMOTED), /mini-1/);
});

stage('after the repair, the demotion finishes and every node has the virtual address', async () => {
  await fleet.machine('mini-1').run(REPAIR_AGENT);
  expectResult(await managed.dispatch(DEMOTED), 'applied');
  expect(await fleet.voters('mini-2')).toEqual(JOINING);
  expect(await fleet.kubectl('get node mini-1 --no-headers', 'mini-2')).toMatch(/^mini-1 +Ready /);
  for (const name of fleet.machines.keys()) expect(await urlOn(name), name).toBe(virtualUrl());
  const run = await drift(DEMOTED);
  expect({ exitCode: run.exitCode, steps: stepsOf(run) }, run.log).toEqual({ exitCode: 0, steps: [] });
});
