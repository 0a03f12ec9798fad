import { setTimeout } from 'node:timers/promises';
import { expect } from 'vitest';
import type { Fleet } from '../test-fleet/fleet.js';
import { servers } from '../test-fleet/tools/tool.js';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';
const WRITE_MILLISECONDS = 1000;
/** The outages of two servers may overlap only briefly, so they are sampled more often than the client writes. */
const WATCH_MILLISECONDS = 250;

/** Like `listOutagesWhileWriting`, but asserts that each server was seen down, and never two at once. */
export async function whileWriting(fleet: Fleet, work: () => Promise<void>): Promise<void> {
  expect(await listOutagesWhileWriting(fleet, work)).toEqual(servers(fleet.cluster).map(({ name }) => name));
}

/**
 * Runs `work` while a client keeps writing through every server, and asserts that every server has all acknowledged
 * writes afterwards. Returns the servers that were seen down, sorted. Two that were down at once appear as `A and B`.
 */
export async function listOutagesWhileWriting(fleet: Fleet, work: () => Promise<void>): Promise<readonly string[]> {
  const names = servers(fleet.cluster).map(({ name }) => name);
  const acknowledged: string[] = [];
  const outages = new Set<string>();
  // The writes of an earlier stage are still there, and a name that exists would be rejected.
  const began = Date.now();
  let isDone = false;
  const repeat = async (milliseconds: number, action: (round: number) => Promise<void>): Promise<void> => {
    for (let round = 0; !isDone; round += 1) await Promise.all([action(round), setTimeout(milliseconds)]);
  };
  const writers = names.map((server) =>
    repeat(WRITE_MILLISECONDS, async (round) => {
      const name = `written-${began}-${server}-${round}`;
      if (await fleet.tryCreate(CONFIG_MAPS, { metadata: { name } }, server)) acknowledged.push(name);
    }),
  );
  const watcher = repeat(WATCH_MILLISECONDS, async () => {
    // An API server answers this without etcd, so a leader election does not count as an outage.
    const versions = await Promise.all(names.map((name) => fleet.get('/version', name)));
    const down = names.filter((_, index) => versions[index] === null);
    if (down.length > 0) outages.add(down.join(' and '));
  });
  try {
    await work();
  } finally {
    isDone = true;
    await Promise.all([...writers, watcher]);
  }
  expect(acknowledged.length).toBeGreaterThan(50);
  for (const server of names) {
    const list = await fleet.get<{ items: { metadata: { name: string } }[] }>(CONFIG_MAPS, server);
    const stored = new Set(list?.items.map(({ metadata }) => metadata.name));
    expect({ server, lost: acknowledged.filter((name) => !stored.has(name)) }).toEqual({ server, lost: [] });
  }
  return [...outages].sort();
}

/** The Nodes in the order of their names. */
export async function nodeStates(fleet: Fleet): Promise<readonly { version: string; cordoned: boolean }[]> {
  const { items } = await fleet.get('/api/v1/nodes');
  return items.map(({ spec, status }) => ({
    version: status.nodeInfo.kubeletVersion,
    cordoned: spec.unschedulable === true,
  }));
}
