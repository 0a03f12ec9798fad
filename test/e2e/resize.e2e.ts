import { afterAll, beforeAll, expect, inject } from 'vitest';
import { readableSecret } from '../compatibility/stored-formats/releases.js';
import { type Fleet, isNative, type Roles } from '../test-fleet/fleet.js';
import { k3sSource } from '../test-fleet/programs.js';
import { instances, joinUrls, readableTokens, restartedSince, runInNode, untilScriptsEnd } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { describeRun, expectResult, SERVER_START, stages, stepsOf } from './scenario.js';

// From one server, which several layouts run on SQLite, to three, and back to one.

const tool = inject('tool');
const stage = stages();
const HOSTS = ['mini-1', 'mini-2', 'mini-3'];
const THREE: Roles = { 'mini-2': 'server', 'mini-3': 'server' };
const ONE: Roles = { 'mini-1': 'agent', 'mini-2': 'server' };

let managed: ManagedFleet;
let fleet: Fleet;
let provisionedAt: number;
beforeAll(async () => {
  const env = isNative(tool) ? undefined : { K3S_DATASTORE: 'sqlite' };
  managed = await ManagedFleet.start({ tool, servers: 1, agents: 2, env });
  fleet = managed.fleet;
  provisionedAt = Date.now();
});
afterAll(() => managed?.close());

const inDatastore = (script: string) =>
  runInNode(fleet.machine('mini-1'), tool, 'server', `cd /var/lib/rancher/k3s/server/db; ${script}`);
const readSecret = () => fleet.get<{ data: object }>('/api/v1/namespaces/default/secrets/precious');

stage('the only server is adopted, and an application writes to it', async () => {
  expect(await managed.apply()).toMatch(/exit 0$/);
  await fleet.kubectl('create secret generic precious --from-literal=written=before');
});

// Real k3s cannot be made to exit at a chosen key.
if (['k3s-ansible', 'collection-compose'].includes(tool) && !k3sSource(!isNative(tool)).isReal) {
  const releases = { worst: 'serves a part of the objects', strict: 'keeps exiting' };
  for (const [release, effect] of Object.entries(releases).slice(0, inject('isFullSuite') ? 2 : 1)) {
    stage(`a migration fails half way, k3s ${effect}, and the printed commands bring an object back`, async () => {
      // The keys are copied in order, so the Nodes, the identity and the apply record are in etcd, and no Secret is.
      await inDatastore(
        `echo /registry/secrets/ >../../stand-in-migration-fault; echo ${release} >../../stand-in-release`,
      );
      const run = await managed.dispatch(THREE, { 'step-timeout': '5m' });
      expect([run.exitCode, managed.lastCheckRun.summary], describeRun(run)).toEqual([
        1,
        expect.stringContaining('fleet-role-replaced'),
      ]);
      if (release === 'worst') expect(await readSecret()).toBeNull();

      const status = await managed.dispatch(THREE, { mode: 'status' });
      const [{ code, commands }] = JSON.parse(status.outputs.status ?? '').clusters[0].problems;
      expect(code, describeRun(status)).toBe('unfinished-migration');
      const shell = isNative(tool) ? 'sh' : 'su fleet';
      for (const { host, command } of commands) if (host !== null) await fleet.machine('mini-1').run(shell, command);
      await fleet.until('the object is back', async () => (await readSecret()) !== null);
      expect(await inDatastore('rm ../../stand-in-release; ls -d state.db etcd/member 2>/dev/null; :')).toBe(
        'state.db\n',
      );
      await managed.deleteLocks();
    });
  }
}

stage('one server grows to three, although the first run is killed', async () => {
  const wasOnSqlite = (await inDatastore('ls')).includes('state.db');
  // On SQLite, the only server is stopped at this point for its migration to etcd.
  expect(await managed.apply(THREE, {}, SERVER_START)).toMatch(/exit null$/);
  await untilScriptsEnd(fleet);
  expect(await managed.apply(THREE)).toMatch(/exit 0$/);
  expect(managed.lastCheckRun.summary.includes('stale-watches')).toBe(wasOnSqlite);
  expect((await readSecret())?.data).toEqual({ written: btoa('before') });
  for (const name of HOSTS) expect(await fleet.voters(name)).toEqual(HOSTS);
  if (wasOnSqlite) {
    const inspect = 'cmp token ../../token && stat -c %a . && ls state.db';
    expect(await inDatastore(`cd $(ls -d fleet-role-backup-* | tail -n 1) && ${inspect}`)).toBe('700\nstate.db\n');
  }
  for (const name of tool === 'k3s-ansible' || tool === 'pyratlabs' ? HOSTS : []) {
    const { found, wanted } = await fleet.files(name, THREE);
    expect.soft(found, name).toEqual(wanted);
  }
});

if (tool === 'k3s-ansible' && inject('isFullSuite')) {
  stage('the token is replaced as the security guide advises', async () => {
    // The order of a restart, and with it the server that saves the snapshot, depends on the etcd leader.
    const [snapshot = ''] = stepsOf(await managed.dispatch(THREE, { mode: 'restart', 'dry-run': 'true' }));
    expect(snapshot).toMatch(/^snapshot /);
    const server = fleet.machine(snapshot.replace('snapshot ', ''));
    await server.run(`k3s token rotate --token ${fleet.cluster.token} --new-token rotated-token`);
    await fleet.replaceToken('rotated-token');
    // Until it restarts, that server rejects the token in its own token file, which the snapshot command uses.
    const early = await managed.dispatch(THREE, { mode: 'restart' });
    expect(early.outputs['failed-step'], describeRun(early)).toBe(snapshot);

    await server.run('systemctl restart k3s');
    const before = await instances(fleet, tool);
    expectResult(await managed.dispatch(THREE, { mode: 'restart' }), 'applied');
    expect(await restartedSince(fleet, tool, before)).toEqual(HOSTS);
    // These requests carry the new token.
    for (const name of HOSTS) expect(await fleet.voters(name), name).toEqual(HOSTS);
  });
}

stage('three servers shrink to one, whose join URL is cleared', async () => {
  const machine = fleet.machine('mini-2');
  expect(await joinUrls(machine, tool, 'server')).not.toEqual([]);
  expect(await managed.apply(ONE)).toMatch(/exit 0$/);
  expect(await fleet.voters('mini-2')).toEqual(['mini-2']);
  expect(await fleet.ready('mini-2')).toEqual(HOSTS);
  expect(await joinUrls(machine, tool, 'server')).toEqual([]);
  expectResult(await managed.dispatch(ONE, { mode: 'drift' }), 'unchanged');
});

stage('no file that was written shows the token to other users', async () => {
  expect.soft(await readableTokens(fleet, provisionedAt)).toEqual([]);
});

if (tool === 'k3s-ansible' || tool === 'pyratlabs') {
  stage('a token that an earlier release left readable is repaired once, without a restart', async () => {
    const [name, left] = tool === 'pyratlabs' ? (['mini-3', 'demoted'] as const) : (['mini-2', 'promoted'] as const);
    const machine = fleet.machine(name);
    const joinHost = fleet.machine('mini-2').address;
    const { files } = readableSecret(left, fleet.cluster.token, joinHost);
    await machine.run('rm -f /etc/github-runner/secrets-checked');
    await machine.put(files);
    // Those releases gave an agent without a peer no token file. With one, config.yaml counts as the role's.
    if (left === 'demoted')
      await machine.run(`unit=$(systemctl show --value -p FragmentPath k3s) && grep -q -e --token-file "$unit" &&
        sed -i 's/ *--token-file[ =][^ ]*//' "$unit" && systemctl daemon-reload`);
    expect(await readableTokens(fleet, provisionedAt)).toEqual([`${name}:/etc/rancher/k3s/config.yaml`]);

    const before = await instances(fleet, tool);
    const drift = await managed.dispatch(ONE, { mode: 'drift' });
    expect([drift.exitCode, stepsOf(drift)], drift.log).toEqual([1, [`protect-secrets ${name}`]]);
    const apply = await managed.dispatch(ONE);
    expectResult(apply, 'applied');
    expect(apply.log.replace(/\s+/g, ' ')).toContain(`was readable by other users of ${name}.`);
    expect(await readableTokens(fleet, provisionedAt)).toEqual([]);
    expect(await instances(fleet, tool)).toEqual(before);

    // The playbook restores the mode.
    await machine.run('chmod 644 /etc/rancher/k3s/config.yaml');
    expectResult(await managed.dispatch(ONE, { mode: 'drift' }), 'unchanged');
  });
}

if (tool === 'k3s-ansible') {
  stage('a k3s binary outside PATH is found through its unit', async () => {
    await fleet.machine('mini-2').run(`mkdir /opt/bin && mv /usr/local/bin/k3s /usr/local/bin/kubectl /opt/bin &&
      sed -i s,/usr/local/bin/k3s,/opt/bin/k3s, /etc/systemd/system/k3s.service && systemctl daemon-reload`);
    expectResult(await managed.dispatch(ONE), 'unchanged');
  });
}
