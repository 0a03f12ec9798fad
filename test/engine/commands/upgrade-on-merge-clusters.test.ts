import { rm } from 'node:fs/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { GitRepository } from '../../helpers/git-server.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { KNOWN_HOSTS } from '../../helpers/unreachable-fleet.js';
import { type Hooks, Simulation } from '../../model/clients.js';
import { powerOff, reconnect } from '../../model/events.js';
import { NEW, OLD, withVersions } from '../../model/maintenance.js';
import { fleetOf } from '../../model/run.js';

// Two clusters with `fleet_role_upgrade` share one version: alpha has the servers a1 to a3, and beta b1 to b3.

const INVENTORY = `[alpha] a1 a2 a3 [beta] b1 b2 b3 [all:vars] k3s_control_node=true fleet_role_enabled=true
  fleet_role_upgrade=true k3s_version=${NEW}`.replace(/\s+/g, '\n');

/** Sends each call to the cluster of the hosts that it names. */
function routed<T extends object>(alpha: T, beta: T): T {
  return new Proxy(alpha, {
    get(_, key) {
      if (typeof alpha[key] !== 'function') return alpha[key];
      return (...args) => {
        const [host] = [typeof args[0] === 'function' ? args[0]() : args[0]].flat();
        return (host?.name?.startsWith('b') ? beta : alpha)[key](...args);
      };
    },
  });
}

async function twoClusters(hooksOfAlpha: Hooks = {}) {
  const folder = await temporaryFolder('clusters');
  onTestFinished(() => void vi.restoreAllMocks());
  onTestFinished(() => rm(folder, { recursive: true }));
  const commit = await (await GitRepository.create(folder)).commit({ 'hosts.ini': INVENTORY });
  const record = { commit, repository: 'fleet' };
  const [alpha, beta] = ['a', 'b'].map((prefix) => {
    const model = JSON.stringify(fleetOf(['SS', 'SS', 'SS'], { systemd: true })).replace(/"n(\d)"/g, `"${prefix}$1"`);
    const simulation = new Simulation(withVersions(JSON.parse(model)), prefix === 'a' ? hooksOfAlpha : {});
    return Object.assign(simulation, { configMap: record });
  });
  const [ofAlpha, ofBeta] = [alpha.clients(record), beta.clients(record)];
  vi.spyOn(hostsModule, 'createHosts').mockReturnValue(routed(ofAlpha.hosts, ofBeta.hosts));
  vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue(routed(ofAlpha.cluster, ofBeta.cluster));
  const run = async (inputs = {}) => {
    const given = { repository: folder, ref: commit, mode: 'apply', 'cluster-groups': 'alpha,beta', ...inputs };
    const { verdict, json } = await runHere({ ...given, ...KNOWN_HOSTS });
    return { result: verdict.result, ofBeta: json.clusters.at(-1).refusals.map(({ code }) => code) };
  };
  const versions = () => [alpha, beta].map(({ state }) => Object.values(state.machines).map(({ k3s }) => k3s.running));
  return { alpha, run, versions };
}

const three = (version: string) => Array(3).fill(version);
const HELD_BACK = { result: 'refused', ofBeta: ['earlier-cluster'] };

test('a cluster whose apply is refused holds back the upgrade of the other', async () => {
  const { alpha, run, versions } = await twoClusters();
  alpha.state = powerOff(alpha.state, 'a3');
  expect(await run()).toEqual(HELD_BACK);
  expect(versions()).toEqual([three(OLD), three(OLD)]);
  alpha.state = reconnect(alpha.state, 'a3');
  expect(await run()).toEqual({ result: 'applied', ofBeta: [] });
  expect(versions()).toEqual([three(NEW), three(NEW)]);
});

test('a release that has failed in one cluster never reaches the next', async () => {
  let fails = true;
  const inject: Hooks['inject'] = ({ action }) => (fails && action === 'await-workloads' ? 'fail' : undefined);
  const { run, versions } = await twoClusters({ inject });
  expect(await run()).toEqual({ ...HELD_BACK, result: 'failed' });
  fails = false;
  expect(await run()).toEqual(HELD_BACK);
  await run({ mode: 'upgrade', abandon: 'true' });
  expect(await run()).toEqual(HELD_BACK);
  expect(versions()).toEqual([[OLD, NEW, OLD], three(OLD)]);
});
