import { afterAll, beforeAll, expect, inject } from 'vitest';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import { joinUrls } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectResult, SERVER_START, stages } from './scenario.js';

// From one server, which several layouts run on SQLite, to three, and back to one.

const tool = inject('tool');
const stage = stages();
const HOSTS = ['mini-1', 'mini-2', 'mini-3'];

let managed: ManagedFleet;
let fleet: Fleet;
beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 1, agents: 2 });
  fleet = managed.fleet;
});
afterAll(() => managed?.close());

stage('one server grows to three, although the first run is killed', async () => {
  expect(await managed.apply()).toMatch(/exit 0$/);
  const three: Roles = { 'mini-2': 'server', 'mini-3': 'server' };
  // On SQLite, the only server is stopped at this point for its migration to etcd.
  expect(await managed.apply(three, {}, SERVER_START)).toMatch(/exit null$/);
  expect(await managed.apply(three)).toMatch(/exit 0$/);
  for (const name of HOSTS) expect(await fleet.voters(name)).toEqual(HOSTS);
});

stage('three servers shrink to one, whose join URL is cleared', async () => {
  const machine = fleet.machine('mini-2');
  const one: Roles = { 'mini-1': 'agent', 'mini-2': 'server' };
  expect(await joinUrls(machine, tool, 'server')).not.toEqual([]);
  expect(await managed.apply(one)).toMatch(/exit 0$/);
  expect(await fleet.voters('mini-2')).toEqual(['mini-2']);
  expect(await fleet.ready('mini-2')).toEqual(HOSTS);
  expect(await joinUrls(machine, tool, 'server')).toEqual([]);
  expectResult(await managed.dispatch(one, { mode: 'drift' }), 'unchanged');
});

if (tool === 'k3s-ansible') {
  stage('a k3s binary outside PATH is found through its unit', async () => {
    await fleet.machine('mini-2').run(`mkdir /opt/bin && mv /usr/local/bin/k3s /usr/local/bin/kubectl /opt/bin &&
      sed -i s,/usr/local/bin/k3s,/opt/bin/k3s, /etc/systemd/system/k3s.service && systemctl daemon-reload`);
    expectResult(await managed.dispatch({ 'mini-1': 'agent', 'mini-2': 'server' }), 'unchanged');
  });
}
