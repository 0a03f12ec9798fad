import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseProject } from '#adapters/hosts/compose/inspect-project.js';
import { observeGuards, serverLeftovers } from '#adapters/hosts/compose/observation.js';
import { ROLE_MOUNT } from '#adapters/hosts/compose/project.js';
import type { Host } from '#core/fleet/fleet.js';

const RELEASED = readFileSync('test/compatibility/stored-formats/format-2/node-entrypoint.sh', 'utf8').trimEnd();

function projectOf(lines: string, target = ROLE_MOUNT) {
  const services = {
    k3s: { image: 'k3s', command: ['server'], volumes: [{ type: 'bind', source: '/node/fleet-role.d', target }] },
  };
  return parseProject({ kind: 'done', stdout: `directory /node\n${lines}\nconfig\n${JSON.stringify({ services })}` });
}

test.each([
  { name: 'intact', script: RELEASED, target: ROLE_MOUNT, differences: [] },
  {
    name: 'edited',
    script: `${RELEASED} x`,
    target: ROLE_MOUNT,
    differences: ['fleet-role.d/node-entrypoint.sh was modified'],
  },
  {
    name: 'unmounted',
    script: RELEASED,
    target: '/other',
    differences: ['the service k3s does not mount fleet-role.d'],
  },
])("an earlier release's guards are $name", ({ script, target, differences }) => {
  expect(observeGuards(projectOf(script.replace(/^/gm, 'format-1 node-entrypoint.sh '), target))).toEqual({
    hasGuards: false,
    hasEarlierGuards: differences.length === 0,
    guardDifferences: differences,
  });
});

test.each([
  { role: 'agent', profiles: 'server,metrics', leftovers: ['COMPOSE_PROFILES=server in .env'] },
  { role: 'agent', profiles: 'server,agent', leftovers: [] },
  { role: 'server', profiles: 'server', leftovers: [] },
])('the profiles $profiles on the $role', ({ role, profiles, leftovers }) => {
  expect(serverLeftovers({} as Host, projectOf(`role ${role}\nenv 1:COMPOSE_PROFILES=${profiles}`))).toEqual(leftovers);
});

test.each([
  { eligible: null, leftovers: ['K3S_ETCD_PEER_ADDRESS in .env'] },
  { eligible: true, leftovers: [] },
])('the peer address of an agent whose eligibility is $eligible', ({ eligible, leftovers }) => {
  const project = projectOf('role agent\nenv 1:K3S_ETCD_PEER_ADDRESS=192.0.2.4');
  expect(serverLeftovers({ role: 'agent', eligible } as Host, project)).toEqual(leftovers);
});
