import { expect, inject, test } from 'vitest';
import { command } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { plainEvent } from '../helpers/events.js';
import type { Fleet } from '../test-fleet/fleet.js';
import { file } from '../test-fleet/tools/tool.js';
import { nodeStates, whileWriting } from './api-writer.js';
import { instances, restartedSince } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectResult, stepsOf } from './scenario.js';

const tool = inject('tool');

/** The hosts have no Python, so the tasks are raw. */
const PLAYBOOK = `- hosts: k3s_cluster
  gather_facts: false
  become: true
  vars:
    unit: "{{ 'k3s' if 'server' in group_names else 'k3s-agent' }}"
  tasks:
    - name: Stop k3s and install the declared release
      ansible.builtin.raw: systemctl stop {{ unit }} && ln -sf /opt/{{ k3s_version }}/k3s /usr/local/bin/k3s
    - name: Start k3s
      ansible.builtin.raw: systemctl start {{ unit }} && echo started >>/var/log/upgrades
`;

/** Puts a newer k3s into /opt/VERSION on every host, and returns that version. */
async function publishRelease(fleet: Fleet): Promise<string> {
  const real = process.env.FLEET_ROLE_K3S_NEXT_BINARY;
  const version = real
    ? (await command(real, ['--version'])).split(' ')[2]
    : (await nodeStates(fleet))[0].version.replace('+k3s1', '+k3s2');
  const path = `/opt/${version}/k3s`;
  for (const machine of fleet.machines.values()) {
    await machine.put({
      [path]: file(`#!/bin/sh\nSTAND_IN_VERSION=${version} exec /opt/stand-in/k3s/k3s "$@"\n`, 0o755),
    });
    if (real) await docker(['cp', real, `${machine.container}:${path}`]);
  }
  return version;
}

test('ansible-playbook upgrades one drained node at a time, and a runner finishes its job', async () => {
  const managed = await ManagedFleet.create({ tool, servers: 3, agents: 1, workloads: true });
  const { fleet } = managed;
  const version = await publishRelease(fleet);
  for (const name of fleet.machines.keys()) await managed.setHostVariables(name, { k3s_version: version });
  await managed.addFile('upgrade.yml', PLAYBOOK);
  await managed.addFile('known_hosts', await fleet.knownHosts());
  const before = await instances(fleet, tool);
  expectResult(await managed.dispatch({}), 'applied');
  expect(await instances(fleet, tool)).toEqual(before);
  await fleet.startRunner('job', 'mini-2');

  const event = plainEvent('workflow_dispatch', await managed.commit());
  const inputs = { mode: 'upgrade', command: 'ansible-playbook -i inventory upgrade.yml --limit "$FLEET_ROLE_HOST"' };
  const env = {
    LC_ALL: 'C.UTF-8',
    ANSIBLE_PRIVATE_KEY_FILE: fleet.privateKeyFile,
    ANSIBLE_SSH_ARGS: '-F none -o UserKnownHostsFile=known_hosts',
  };
  const waitsForJob = (log: string) => log.includes('default/job (running a job)');
  await whileWriting(fleet, async () => {
    const cancelled = await managed.run(event, { inputs, env, killWhen: waitsForJob, signal: 'SIGINT' });
    expect(cancelled.log).toSatisfy(waitsForJob);
    expect(await restartedSince(fleet, tool, before), cancelled.log).toEqual(['mini-1']);

    let job: Promise<void> | undefined;
    const onOutput = (text: string) => {
      if (waitsForJob(text)) job ??= fleet.finishRunner('job');
    };
    const resumed = await managed.run(event, { inputs, env, onOutput });
    expectResult(resumed, 'applied');
    await expect(job).resolves.toBeUndefined();
    expect(resumed).toMatchObject({ log: expect.stringContaining('| PLAY RECAP'), leftInTemp: [] });
  });
  expect(await nodeStates(fleet)).toEqual(Array(4).fill({ version, cordoned: false }));
  for (const machine of fleet.machines.values()) expect(await machine.read('/var/log/upgrades')).toBe('started\n');

  const upgraded = await instances(fleet, tool);
  const restart = await managed.run(event, { inputs: { mode: 'restart', host: 'mini-3' } });
  expectResult(restart, 'applied');
  expect(stepsOf(restart)).toContain('restart-service mini-3');
  expect(await restartedSince(fleet, tool, upgraded)).toEqual(['mini-3']);
});
