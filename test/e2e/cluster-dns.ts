import { expect } from 'vitest';
import type { Fleet } from '../test-fleet/fleet.js';
import { DNS_DEPLOYMENT, DNS_PODS, WORKLOAD_IMAGE } from '../test-fleet/workloads.js';
import { isReady, listPods, sampleWhile } from './ready-pods.js';

/** Runs `work`, and asserts that a DNS pod was ready whenever a server responded. A new pod takes over 3 seconds. */
export async function whileWatchingDns(fleet: Fleet, work: () => Promise<void>): Promise<void> {
  const sample = async () => ({ time: new Date().toISOString(), pods: await listPods(fleet, DNS_PODS) });
  const samples = (await sampleWhile(work, sample, 250)).filter(({ pods }) => pods !== null);
  expect(samples.length).toBeGreaterThan(10);
  const outages = samples.filter(({ pods }) => !pods?.some(isReady)).map(({ time }) => time);
  expect.soft(outages, 'the times without a ready DNS pod').toEqual([]);
}

/** The DNS pods that are not terminating. */
export async function dnsPods(fleet: Fleet): Promise<readonly { node: string; isReady: boolean; hasOwner: boolean }[]> {
  return ((await listPods(fleet, DNS_PODS)) ?? [])
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .map((pod) => ({
      node: pod.spec.nodeName ?? '',
      isReady: isReady(pod),
      hasOwner: 'ownerReferences' in pod.metadata,
    }));
}

/** The generation also reveals a change that was undone. */
export async function dnsDeployment(fleet: Fleet): Promise<object> {
  const { metadata, spec } = await fleet.get(DNS_DEPLOYMENT);
  return { generation: metadata.generation, spec };
}

/** Makes the DNS image of a `standInRelease` available on every node. */
export async function provideDnsImage(fleet: Fleet, image: string): Promise<void> {
  const tag = `/opt/stand-in/bin/ctr -a /run/k3s/containerd/containerd.sock -n k8s.io images tag ${WORKLOAD_IMAGE} ${image}`;
  await Promise.all([...fleet.machines.values()].map((machine) => machine.run(tag)));
}
