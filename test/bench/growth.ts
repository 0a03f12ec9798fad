// The part of npm run bench that shows how the cost of a run grows with the hosts and the pods. The Action, the CLI and
// git are real, and the hosts are simulated. Vitest runs this file, because its spies connect them. To run it alone:
// npx vitest run --config test/vitest.growth.config.ts

import { expect, test, vi } from 'vitest';
import { observeWorkloads } from '#adapters/kubernetes/pods/workloads.js';
import { OK } from '#core/operations/step-result.js';
import { FakeCluster, N1, until } from '../adapters/kubernetes/fake-cluster.js';
import { putBudget, putPod, READY } from '../adapters/kubernetes/objects.js';
import { OnGitHub } from '../docs/on-github.js';
import { adopted, INVENTORY, unadopted } from '../docs/samples/samples.js';
import type { Session } from '../docs/session.js';
import { recipe } from '../engine/commands/settings-owner.js';
import { withContainers } from '../model/containers.js';
import { publishArguments, withMachine } from '../model/fleet.js';
import { ownSeconds } from './own-time.js';

const LIMIT = 12;
const [OLD, NEW] = ['v1.33.6-k3s1', 'v1.33.7-k3s1'].map((tag) => `    github_runner_cluster_k3s_version: ${tag}\n`);

console.log('| Case | Small | Large | Ratio |\n| --- | --- | --- | --- |');

const range = (length: number): number[] => Array.from({ length }, (_, index) => index + 1);

/** `measure` returns the seconds for one size. The first run only warms up the compiler, which would flatter a ratio. */
function compare(title: string, size: number, measure: (size: number) => Promise<number>): void {
  test(title, async () => {
    await measure(size);
    let [small, large] = [await measure(size), await measure(size * 10)];
    // A busy machine only ever adds time, so a ratio above the limit gets two more runs of each size.
    for (let retry = 0; retry < 2 && large / small > LIMIT; retry++)
      [small, large] = [Math.min(small, await measure(size)), Math.min(large, await measure(size * 10))];
    const cell = (count: number, seconds: number) => `${count.toLocaleString('en')}: ${seconds.toFixed(2)} s`;
    console.log(`| ${title} | ${cell(size, small)} | ${cell(size * 10, large)} | ${(large / small).toFixed(1)} |`);
    expect(large / small, 'The cost of ten times the size').toBeLessThanOrEqual(LIMIT);
  });
}

/** Adopted Macs, of which the first three are servers. */
async function macs(hosts: number): Promise<Session> {
  const names = range(hosts).map((number) => `    n${number}:\n`);
  const variables = `    github_runner_cluster_max_servers: 3\n${OLD}`;
  const inventory = `github_runner_cluster:\n  hosts:\n${names.join('')}  vars:\n${variables}`;
  const session = await unadopted({ inventory, prefix: 'n', agents: hosts - 3, systemd: false });
  session.state = withContainers(session.state, ['n1', 'n2', 'n3']);
  await session.adopt();
  return session;
}

function declareUpgrade(session: Session): void {
  session.edit(`-${OLD}+${NEW}`);
  session.commit();
}

/** Deployments of two replicas on different nodes. Every tenth has a budget. A node has 100 pods, as is usual. */
function withPods(pods: number, nodes = pods / 100): FakeCluster {
  const cluster = new FakeCluster(3);
  for (const number of range(nodes).slice(3)) cluster.node(`n${number}`);
  for (const app of range(pods / 2)) {
    const metadata = { name: `app${app}`, namespace: 'apps' };
    const ownerReferences = [{ apiVersion: 'apps/v1', kind: 'Deployment', name: metadata.name, controller: true }];
    cluster.put('deployments.apps', { metadata, spec: { replicas: 2 }, status: { readyReplicas: 2 } });
    cluster.put('replicasets.apps', { metadata: { ...metadata, ownerReferences }, spec: { replicas: 2 } });
    if (app % 10 === 0) putBudget(cluster, metadata.name, 1);
    for (const replica of [0, 1])
      putPod(cluster, `app${app}-${replica}`, {
        spec: { nodeName: `n${1 + ((app + replica) % nodes)}` },
        status: READY,
      });
  }
  return cluster;
}

/** Adopted hosts in k3s-ansible's layout, of which the first three are servers. */
async function linuxHosts(hosts: number): Promise<Session> {
  const names = range(hosts).map((number) => `        n${number}:\n`);
  const groups = [names.slice(0, 3), names.slice(3)];
  const inventory = INVENTORY.replace(/( +node\d:\n)+/g, () => groups.shift().join(''));
  return adopted({ inventory, prefix: 'n', agents: hosts - 3 });
}

async function moveFirstServer(session: Session): Promise<number> {
  await session.run('move n1 n4');
  session.commit();
  const github = await OnGitHub.of(session);
  return ownSeconds(async () => expect((await github.push()).check.title).toMatch(/^Applied: Promote n4/));
}

compare('The Action moves the first server, by hosts', 100, async (hosts) => moveFirstServer(await linuxHosts(hosts)));

compare('The same on Macs, with a rollout, by hosts', 10, async (hosts) => moveFirstServer(await macs(hosts)));

compare('The Action upgrades k3s, by hosts', 10, async (hosts) => {
  const session = await macs(hosts);
  declareUpgrade(session);
  const github = await OnGitHub.of(session);
  const upgrade = () => github.manual({ mode: 'upgrade' });
  return ownSeconds(async () => expect((await upgrade()).check.title).toMatch(/^Done: Upgrade/));
});

compare('`restart --only-outdated --dry-run` for the agents, by hosts', 20, async (hosts) => {
  const session = await linuxHosts(hosts);
  for (const number of range(hosts)) {
    const name = `n${number}`;
    session.state = publishArguments(
      withMachine(session.state, name, { settings: {} }),
      name,
      number > 3 ? 'agent' : 'server',
    );
  }
  session.shell(
    "printf 'api_endpoint: n1\\nk3s_version: v1.33.6+k3s1\\ntoken: example\\nextra_agent_args: --debug\\n' >>group_vars/all.yml",
  );
  session.commit();
  await session.run('apply --yes');
  const restart = () => session.run([...recipe('--only-outdated'), '--dry-run']);
  return ownSeconds(async () => expect(await restart()).toContain(`n4, n5, n6, n7, n8 and ${hosts - 8} more`));
});

compare('`upgrade --dry-run` on 100 hosts, by pods', 1000, async (pods) => {
  const session = await macs(100);
  declareUpgrade(session);
  const cluster = withPods(pods, 100);
  const workloads = () => observeWorkloads(cluster.kubectlOn(N1), 'app=runner');
  return ownSeconds(() => session.run('upgrade --dry-run', { workloads }));
});

compare('`status` with its forecast on 100 hosts, by pods', 1000, async (pods) => {
  const [session, cluster] = [await macs(100), withPods(pods, 100)];
  const workloads = () => observeWorkloads(cluster.kubectlOn(N1), 'app=runner');
  return ownSeconds(() => session.run('status', { workloads, exitCode: 'any' }));
});

compare('A drain and the wait for its workloads, by pods', 1000, async (pods) => {
  const cluster = withPods(pods);
  const evicted = range(pods / 2)
    .flatMap((app) => [0, 1].map((replica) => cluster.get('pods', `app${app}-${replica}`, 'apps')))
    .filter(({ spec }) => spec.nodeName === 'n4');
  const execute = (step: object, each?: (second: number) => unknown) =>
    until(cluster.api().executeStep([N1], { host: 'n4', why: '', ...step }, 'n4', []), each);
  const replacePods = (second: number) => {
    if (second === 20) for (const pod of evicted) cluster.put('pods', pod);
  };
  vi.useFakeTimers();
  const seconds = await ownSeconds(async () => {
    expect(await execute({ action: 'drain', pods: 'must-leave', waits: false })).toMatchObject(OK);
    expect(await execute({ action: 'uncordon', precedesWait: true })).toEqual(OK);
    expect(await execute({ action: 'await-workloads', ifUnready: 'fails' }, replacePods)).toEqual(OK);
  });
  vi.useRealTimers();
  expect(cluster.progress.at(-1)).toMatch(/^Waiting for Deployment/);
  return seconds;
});
