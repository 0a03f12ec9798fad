// One whole run of each command on simulated Macs, so that the quick suite notices a broken one. Their faults and
// variants are among the long scenarios.

import { readFileSync, writeFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { HELP } from '#cli/command-help.js';
import * as ansible from '#workstation/export/ansible.js';
import { parseListing } from '#workstation/export/listing.js';
import { expectRunning, minis, Operator } from '../../docs/samples/operator.js';
import { mergeGroupEvent } from '../../helpers/events.js';
import { loseDatastore, powerOff, stop } from '../../model/events.js';
import { withMachine } from '../../model/fleet.js';

const k3sOf = ({ session }: Operator) => Object.values(session.state.machines).map(({ k3s }) => k3s);
const fileOf = ({ session }: Operator, path: string) => readFileSync(session.pathOf(path), 'utf8');

function declareMove(operator: Operator): void {
  operator.declare('agent', 'mini3');
  operator.declare('server', 'mini4');
}

const RUNS: Readonly<Record<string, (operator: Operator) => Promise<void>>> = {
  async status(operator) {
    expect(await operator.run('status')).toContain('3 of 3 voters healthy');
  },
  async move(operator) {
    await operator.run('move mini3 mini4');
    expect(fileOf(operator, 'inventory.yml')).toMatch(/mini3:\W+\w+_role: agent\W+mini4:\W+\w+_role: server/);
  },
  async plan(operator) {
    declareMove(operator);
    expect(await operator.run('plan')).toContain('Promote mini4 to server and demote mini3 to agent');
  },
  async apply(operator) {
    declareMove(operator);
    await operator.commitAndApply();
    expectRunning(operator.session.state, minis(1, 2, 4), minis(3, 5));
  },
  async drift(operator) {
    operator.happen(stop, 'mini5');
    expect(await operator.run('drift', { fails: true })).toContain('k3s is stopped on mini5');
  },
  async explain(operator) {
    expect(await operator.run('explain mini4')).toMatch(/agent.*max_servers/s);
  },
  async drain(operator) {
    await operator.run('drain mini2');
    expect(operator.session.state.nodes.mini2.cordoned).toBe(true);
  },
  async uncordon(operator) {
    await RUNS.drain(operator);
    await operator.run('uncordon mini2');
    expect(operator.session.state.nodes.mini2.cordoned).toBe(false);
  },
  async restart(operator) {
    const before = k3sOf(operator);
    await operator.run('restart');
    expect(k3sOf(operator)).toEqual(before.map((k3s) => ({ ...k3s, starts: k3s.starts + 1 })));
  },
  async upgrade(operator) {
    operator.replace('inventory.yml', /$/, '    github_runner_cluster_k3s_version: v1.33.7-k3s1\n');
    await operator.commitAndApply();
    await operator.run('upgrade');
    expect(k3sOf(operator).map(({ running }) => running)).toEqual(Array(5).fill('v1.33.7+k3s1'));
  },
  async 'purge-keys'(operator) {
    operator.happen(withMachine, 'mini4', { demoted: true });
    await operator.run('purge-keys mini4');
    expect(operator.session.state.machines.mini4.demoted).toBe('purged');
  },
  async rejoin(operator) {
    operator.happen(loseDatastore, 'mini2');
    await operator.run('rejoin mini2');
    expect(operator.session.state.machines.mini2.data).toEqual({ cluster: 0, member: 3 });
    expectRunning(operator.session.state, minis(1, 2, 3), minis(4, 5));
  },
  async recover(operator) {
    for (const name of minis(1, 3)) operator.happen(powerOff, name);
    await operator.run('recover mini2 --force-unreachable');
    expectRunning(operator.session.state, minis(2), minis(4, 5));
  },
  async demo(operator) {
    expect(await operator.run('demo')).toMatch(/Promote \S+ to server/);
  },
  async init(operator) {
    await operator.start();
    await operator.run('init --network self-hosted');
    expect(fileOf(operator, 'group_vars/all.yml')).toContain('fleet_role_enabled: true');
    expect(fileOf(operator, '.github/workflows/fleet-role.yml')).toContain('uses: OWNER/fleet-role@v1.0.0');
  },
  async export(operator) {
    writeFileSync(operator.session.pathOf('inventory.yml'), 'plugin: cloud.terraform.terraform_provider\n');
    const listing = {
      _meta: { hostvars: {} },
      all: { children: [operator.cluster] },
      [operator.cluster]: { hosts: minis(1, 2, 3) },
    };
    vi.spyOn(ansible, 'listInventory').mockReturnValue(parseListing(JSON.stringify(listing)));
    await operator.run('export -i inventory.yml');
    expect(fileOf(operator, '.inventory.yml.export.json')).toMatch(/mini1.*mini2.*mini3/s);
  },
  async completion(operator) {
    // The completion library prints through the console, which Vitest keeps from the session's screen.
    const printed: string[] = [];
    vi.spyOn(console, 'log').mockImplementation((text) => void printed.push(text));
    await operator.run('completion zsh');
    expect(printed.join()).toContain('#compdef fleet-role');
  },
};

test.each(Object.keys(HELP))('fleet-role %s reaches its end state', async (command) => {
  const operator = new Operator('on Macs');
  await operator.adopt();
  await RUNS[command](operator);
});

// The demo's test covers a pull request, a push and a manual run.
test('a merge queue gets the plan, and the schedule reports drift', async () => {
  const operator = new Operator('on Macs from GitHub');
  await operator.adopt();
  const { session, github } = operator;
  session.shell('git switch -qc queue');
  declareMove(operator);
  session.commit();
  session.switchTo('main');
  const { check } = await github.run(mergeGroupEvent(github.sha('queue'), github.sha('main')), {});
  expect(check).toMatchObject({ conclusion: 'success', title: expect.stringContaining('Promote mini4') });

  operator.happen(stop, 'mini5');
  await github.nightly();
  expect(github.github.issues).toMatchObject([{ state: 'open', body: expect.stringContaining('mini5') }]);
});
