import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { Fleet } from '../test-fleet/fleet.js';
import { instances, restartedSince } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { followInstallation, installationAdvice } from './playbook-advice.js';
import { expectResult, stages } from './scenario.js';

// The tools whose main playbook cannot be limited to one host. An operator installs hosts as the messages say, and then
// makes the run that the guide forbids.

const tool = inject('tool');
const stage = stages();
const SERVERS = ['mini-1', 'mini-2', 'mini-3'];
const HOSTS = [...SERVERS, 'mini-4'];
/** The node password stays. Without it, an agent's start would hang until an apply resets the cluster's copy. */
const WIPE = `systemctl disable --now k3s; systemctl disable --now k3s-node
rm -rf /etc/rancher/k3s /var/lib/rancher/k3s /etc/github-runner /etc/systemd/system/k3s*; systemctl daemon-reload`;

let managed: ManagedFleet;
let fleet: Fleet;
let identity: string | null;

const identityOn = (name: string): Promise<string | null> =>
  fleet.kubectl("get namespace kube-system --output='jsonpath={.metadata.uid}'", name);

/** Wipes a host, and follows the advice of a run. No other host may restart. */
async function reinstall(name: string, inputs: Readonly<Record<string, string>>): Promise<void> {
  const before = await instances(fleet, tool);
  await fleet.machine(name).run(WIPE);
  await followInstallation(fleet, installationAdvice(await managed.dispatch({}, inputs)));
  expectResult(await managed.dispatch({}, inputs), 'applied');
  expect(await restartedSince(fleet, tool, before)).toEqual([name]);
  expect({ identity: await identityOn('mini-1'), voters: await fleet.voters(), ready: await fleet.ready() }).toEqual({
    identity,
    voters: SERVERS,
    ready: HOSTS,
  });
  expectResult(await managed.dispatch({}, { mode: 'drift' }), 'unchanged');
}

beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 1 });
  fleet = managed.fleet;
  expectResult(await managed.dispatch({}), 'applied');
  identity = await identityOn('mini-1');
});
afterAll(() => managed?.close());

stage('an agent is installed as advised', () => reinstall('mini-4', {}));

for (const name of ['mini-1', 'mini-2']) {
  stage(`the server ${name} is reinstalled as advised`, async () => {
    await reinstall(name, { mode: 'rejoin', host: fleet.calls(name) });
    if (tool === 'pyratlabs' && name !== 'mini-1') {
      // The limited run gave it a first server's files, which the rejoin must have replaced.
      const before = await instances(fleet, tool);
      await fleet.provision('all', {});
      expect(await restartedSince(fleet, tool, before)).toEqual([]);
    }
    const { found, wanted } = await fleet.files(name);
    expect.soft(found).toEqual(wanted);
  });
}

if (tool === 'pyratlabs') {
  stage('a limited run on a new host starts a separate cluster', async () => {
    await fleet.machine('mini-4').run(WIPE);
    await fleet.provision('mini-4', {});
    await fleet.until('mini-4 serves an API', async () => (await identityOn('mini-4')) !== null);
    expect(await identityOn('mini-4')).not.toBe(identity);
  });
} else {
  stage('a second run of site.yml leaves every server stopped, and an apply starts them', async () => {
    await expect(fleet.provision('mini-4', {})).rejects.toThrow('ansible_hostname');
    await expect(fleet.provision('all', {})).rejects.toThrow('API is not ready');
    for (const name of SERVERS) expect(await fleet.machine(name).isListening(6443), name).toBe(false);
    expectResult(await managed.dispatch({}), 'applied');
    expect(await fleet.voters()).toEqual(SERVERS);
  });
}
