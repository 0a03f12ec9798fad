// Kills the upgrade of one systemd host before each of its changes, then has systemd start both units.

import { afterAll, beforeAll, expect, inject, test } from 'vitest';
import { asFailure } from '#adapters/hosts/remote/command.js';
import type { Connection } from '#adapters/hosts/ssh/connection.js';
import { systemd } from '#adapters/hosts/systemd/runtime.js';
import type { Host } from '#core/fleet/fleet.js';
import type { ReachedHost } from '#core/state/observed/host.js';
import { killBeforeChange } from '../compatibility/stored-formats/kill.js';
import { type Format, ROLE_DIRECTORY, systemdFiles } from '../compatibility/stored-formats/releases.js';
import { sketchFleet } from '../helpers/inventory.js';
import { createFleet, type Fleet } from '../test-fleet/fleet.js';
import type { Machine } from '../test-fleet/machine.js';
import { installed } from '../test-fleet/tools/install-script.js';
import { file, type Role } from '../test-fleet/tools/tool.js';

const JOIN_URL = 'https://node2.invalid:6443';
/** The URL that the units were installed with. Format 1 overrode it without editing their files. */
const STALE_URL = 'https://node1.invalid:6443';
const DB = '/var/lib/rancher/k3s/server/db';
const UNITS = { server: 'k3s', agent: 'k3s-agent' } as const;
const HOST = sketchFleet('a', { hosts: { node: { node_mode: 'native', node_address: 'node' } } }).clusters[0]
  ?.hosts[0] as Host;

let fleet: Fleet;
let machine: Machine;
beforeAll(async () => {
  fleet = await createFleet({ tool: 'install-script', servers: 1, agents: 0 });
  machine = fleet.machine('mini-1');
  await machine.run('systemctl stop k3s; rm -rf /usr/local/bin/k3s /etc/rancher/k3s/*');
  // Only the start matters here, so k3s is a process that reports its join URL and waits.
  const k3s = '#!/bin/sh\necho "$K3S_URL" >/run/joins\nsystemd-notify --ready\nsleep infinity\n';
  const dropIn = file(
    '[Unit]\nStartLimitIntervalSec=0\n[Service]\nType=notify\nNotifyAccess=all\nKillMode=mixed\nExecStartPre=\n',
  );
  await machine.put({
    '/usr/local/bin/k3s': file(k3s, 0o755),
    '/etc/systemd/system/k3s.service.d/test.conf': dropIn,
    '/etc/systemd/system/k3s-agent.service.d/test.conf': dropIn,
  });
});
afterAll(() => fleet?.close());

function connect(prelude = ''): Connection {
  return {
    async run(script, stdin) {
      const { code, stdout, stderr } = await machine.try(prelude + script, stdin);
      return code === 0 ? { kind: 'done', stdout } : { kind: 'exited', code: code ?? 1, stdout, stderr };
    },
  };
}

const observe = async () => (await systemd.observe({ connection: connect(), host: HOST })) as ReachedHost;
/** Each observation has its own `listFlags` functions, so only their results can be compared. */
const withFlags = (seen: ReachedHost) => ({
  ...seen,
  services: Object.values(seen.services.value).map(({ listFlags, ...service }) => ({
    ...service,
    flags: listFlags?.(),
  })),
});
const attemptedChanges = async () => (await machine.run('cat /run/changes')).trim().split('\n');
const installGuards = (seen: ReachedHost, prelude = '') =>
  systemd
    .executeStep(
      { connection: connect(prelude), host: HOST },
      { action: 'install-guards', host: HOST.name, why: '' },
      seen,
      null,
    )
    .catch(asFailure);

/** Both units are enabled, so systemd keeps their old definitions until it is reloaded. */
async function adopt(format: Format, role: Role): Promise<void> {
  const variables = { K3S_URL: format === 1 ? STALE_URL : JOIN_URL };
  await machine.run(`systemctl stop k3s k3s-agent
    rm -rf ${ROLE_DIRECTORY} /etc/systemd/system/k3s*.d/fleet-role.conf* /run/changes; mkdir -p ${DB}/etcd/member/wal`);
  await machine.provision({
    files: {
      ...installed('server', [], variables).files,
      ...installed('agent', [], variables).files,
      ...systemdFiles(format, { role, joinUrl: JOIN_URL, identity: '5c0ffee0', servers: ['node'] }),
    },
    enabled: ['k3s.service', 'k3s-agent.service'],
  });
  await machine.run(`systemctl daemon-reload && systemctl start ${UNITS[role]}`);
}

/** Starts the units in each situation that the guards decide, and leaves the host's own unit running. */
async function expectGuardsToHold(role: Role, when: string): Promise<void> {
  const results =
    await machine.run(`start() { echo skipped >/run/joins; systemctl restart $2; echo "$1: $(cat /run/joins)"; }
    cd ${ROLE_DIRECTORY}
    start 'other role' ${UNITS[role === 'server' ? 'agent' : 'server']}
    : >role; start fenced ${UNITS[role]}
    echo server >role
    touch ${DB}/etcd/tombstone; start tombstone k3s; rm ${DB}/etcd/tombstone
    mv ${DB} ${DB}.lost; start 'no datastore' k3s; mv ${DB}.lost ${DB}
    echo ${role} >role; start 'own role' ${UNITS[role]}`);
  const skipped = ['other role', 'fenced', 'tombstone', 'no datastore'].map((name) => `${name}: skipped`);
  expect(results.trim().split('\n'), when).toEqual([...skipped, `own role: ${JOIN_URL}`]);
}

const CASES: readonly (readonly [Format, Role])[] = [
  [1, 'server'],
  [1, 'agent'],
  [2, 'server'],
];

test.each(inject('isFullSuite') ? CASES : CASES.slice(0, 1))(
  'the guards of a format %i %s hold wherever the upgrade is killed',
  async (format, role) => {
    await adopt(format, role);
    const before = await observe();
    expect(before).toMatchObject({ hasGuards: false, hasEarlierGuards: true });
    await installGuards(before, killBeforeChange(1000, '/run/changes'));
    // The services include their invocation IDs, so nothing was restarted.
    const upgradedHost = { ...withFlags(before), hasGuards: true, hasEarlierGuards: false, time: expect.any(Number) };
    expect(withFlags(await observe())).toEqual(upgradedHost);
    await expectGuardsToHold(role, 'after the upgrade');
    const checksums = `find ${ROLE_DIRECTORY} /etc/systemd/system/k3s* -type f | sort | xargs cksum`;
    const upgraded = await machine.run(checksums);
    expect(upgraded).not.toMatch(/\/k3s\.env|join-url|node-entrypoint|k3s-agent\.service\.d\/fleet-role/);

    const changes = await attemptedChanges();
    for (const [index, change] of changes.entries()) {
      await adopt(format, role);
      await installGuards(before, killBeforeChange(index + 1, '/run/changes'));
      expect(await attemptedChanges()).toEqual(changes.slice(0, index + 1));
      await expectGuardsToHold(role, `killed before ${change}`);
      await machine.run('systemctl daemon-reload');
      await expectGuardsToHold(role, `killed before ${change}, then reloaded as at boot`);
      const seen = await observe();
      if (!seen.hasGuards) await installGuards(seen);
      expect(await machine.run(checksums), change).toBe(upgraded);
    }
  },
);
