import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { checkProject } from '#adapters/hosts/compose/manifests.js';
import type { Connector } from '#adapters/hosts/ssh/connection.js';
import type { HostAction } from '#core/operations/step.js';
import { createFleet, type Fleet, type FleetOptions } from '../test-fleet/fleet.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { volumePath } from '../test-fleet/tools/collection-project.js';
import { DOMAIN, file } from '../test-fleet/tools/tool.js';
import { ComposeHost } from './compose-host.js';
import { connectorFor } from './connect.js';
import { CONTAINERS, composeEnv, expectOverride } from './host-state.js';
import { stages } from './scenario.js';

// The steps of the Compose runtime, one host at a time.

/** Two URLs of the same server. */
const LONG_URL = `https://mini-1.${DOMAIN}:6443`;
const SHORT_URL = 'https://mini-1:6443';
const tlsSans = [`mini-1.${DOMAIN}`];

const promotionThrough = (url: string): readonly HostAction[] => [
  { action: 'write-join-url', url, like: null },
  { action: 'write-role', role: 'server' },
  { action: 'stop-service', role: 'agent' },
  { action: 'prepare-service', role: 'server', like: null, joinUrl: url, tlsSans },
  { action: 'start-service', role: 'server' },
];
const PROMOTION = promotionThrough(LONG_URL);
const DEMOTION: readonly HostAction[] = [
  { action: 'write-join-url', url: SHORT_URL, like: null },
  { action: 'write-role', role: 'agent' },
  { action: 'stop-service', role: 'server' },
  { action: 'set-datastore-aside' },
  { action: 'prepare-service', role: 'agent', like: null, joinUrl: SHORT_URL, tlsSans },
  { action: 'start-service', role: 'agent' },
];
const GUARDED_AGENT = {
  roleFile: null,
  clusterId: null,
  nodeName: 'mini-2',
  obstacle: null,
  datastore: { value: 'none' },
  tombstone: { value: false },
  token: { value: true },
  services: { value: { server: { state: 'stopped', guarded: true }, agent: { state: 'running', guarded: true } } },
};

/** Precedes docker on PATH, and kills the calling script once, after the command that /tmp/kill-after names. */
const KILLING_DOCKER = `#!/bin/sh
PATH=/usr/local/bin:/usr/bin docker "$@"
status=$?
case "$*" in
  *"$(cat /tmp/kill-after)"*) echo never-again >/tmp/kill-after; kill -9 0 ;;
esac
exit $status
`;

let fleet: Fleet;
let connector: Connector;

function useFleet(options: FleetOptions): void {
  beforeAll(async () => {
    fleet = await createFleet(options);
    connector = await connectorFor(fleet);
  });
  afterAll(async () => {
    await connector?.close();
    await fleet?.close();
  });
}

async function untilJoined(name: string): Promise<void> {
  await fleet.untilVoters(['mini-1', name], name);
  const isAnnotated = async (): Promise<boolean> =>
    JSON.stringify(await fleet.get(`/api/v1/nodes/${name}`)).includes('etcd.k3s.cattle.io/node-name');
  await fleet.until(`the Node of ${name} names its etcd member`, isAnnotated);
}

describe('the collection', () => {
  useFleet({ tool: 'collection-compose', servers: 1, agents: 3 });

  describe('an up-to-date host', () => {
    const stage = stages();
    let host: ComposeHost;
    beforeAll(() => {
      host = new ComposeHost(fleet, connector, 'mini-2');
    });

    stage('is observed as a guarded agent without a datastore, and no secret of .env is read', async () => {
      const observed = await host.observe();
      expect(observed).toMatchObject({ ...GUARDED_AGENT, joinUrl: LONG_URL });
      // The observation names k3s's flags, of which two begin with this.
      const text = JSON.stringify(observed).replaceAll('"secrets-encryption', '');
      for (const secret of ['secret', fleet.cluster.token]) expect(text).not.toContain(secret);
    });

    stage('keeps its identity through a promotion and a demotion', async () => {
      const [identity, env] = [await host.identity('agent'), await composeEnv(host.machine)];
      await host.execute(...PROMOTION);
      await untilJoined('mini-2');
      expect(await host.identity('server')).toBe(identity);
      expect(await host.observe()).toMatchObject({
        nodeName: 'mini-2',
        datastore: { value: 'etcd' },
        roleFile: 'server',
      });
      expect(await composeEnv(host.machine)).toEqual(env);

      await fleet.kubectl('annotate node mini-2 etcd.k3s.cattle.io/remove=true');
      await fleet.untilVoters(['mini-1']);
      await host.until('server', 'held');
      await host.execute(...DEMOTION);
      await host.until('agent', 'running');
      expect(await host.identity('agent')).toBe(identity);
      expect(await host.observe()).toMatchObject({ datastore: { value: 'none' }, joinUrl: SHORT_URL });
      expect(await composeEnv(host.machine)).toEqual({
        ...env,
        K3S_JOIN_SERVER_URL: SHORT_URL,
        K3S_AGENT_SERVER_URL: SHORT_URL,
      });
      expect(await host.shell('stat -c %a .env')).toBe('600\n');
    });

    stage('is not recreated by Compose afterwards, and its fenced server idles', async () => {
      const before = await host.instance('agent');
      await host.shell('docker compose --profile agent up --detach && docker compose --profile server up --detach');
      await host.until('server', 'held');
      expect(await host.states()).toEqual({ server: 'held', agent: 'running' });
      expect(await host.instance('agent')).toBe(before);
    });

    // A test machine does not masquerade, so a node on the collection's default network cannot reach the cluster. Its
    // entrypoint then keeps waiting, and ignores SIGTERM.
    stage('on the bridge network, finds that another container or program has its API port', async () => {
      const services = 'services: { k3s: { stop_signal: SIGKILL }, k3s-agent: { stop_signal: SIGKILL } }';
      await host.shell(`docker rm -f ${CONTAINERS.server} && echo '${services}' >docker-compose.host-network.yml &&
        docker compose up --detach k3s-agent`);
      const prepare = PROMOTION.find(({ action }) => action === 'prepare-service');
      const check = async () =>
        (await checkProject(host.peer, prepare, null)).value.flatMap(({ severity, evidence }) =>
          severity === 'failure' ? evidence : [],
        );
      await host.shell('docker run --detach --name k3d --publish 6443:443 --entrypoint sleep sidecar 600');
      expect(await check()).toEqual([expect.stringContaining('6443, but the container k3d has')]);
      await host.shell("docker rm -f k3d && sed -i 's/^K3S_API_PORT=.*/K3S_API_PORT=22/' .env");
      expect(await check()).toEqual([expect.stringContaining('22, but another program has')]);
      await host.shell("sed -i 's/^K3S_API_PORT=.*/K3S_API_PORT=6443/' .env");
      expect(await check()).toEqual([]);
    });

    stage('is demoted although the network of its old agent container is gone', async () => {
      const identity = await host.identity('agent');
      await host.execute(...promotionThrough(SHORT_URL));
      await host.shell('docker compose --profile server down && docker compose --profile server up --detach');
      await expect(host.shell(`docker start ${CONTAINERS.agent}`)).rejects.toThrow(/network \w+ not found/);
      await host.execute(...DEMOTION);
      expect(await host.identity('agent')).toBe(identity);
      const started = await host.instance('agent');
      await host.shell('docker compose --profile agent up --detach');
      expect(await host.instance('agent')).toBe(started);
    });
  });

  describe('a host without the override, whose node password is in no volume', () => {
    const stage = stages();
    let host: ComposeHost;
    beforeAll(async () => {
      host = new ComposeHost(fleet, connector, 'mini-3');
      await host.shell(`sed -i 's,:[^:]*fleet-role.yml,,' .env && sed -i '\\,:/etc/rancher/node$,d' docker-compose.yml &&
        docker cp ${CONTAINERS.agent}:/etc/rancher/node /tmp/node && docker compose --profile agent up --no-start &&
        docker cp /tmp/node ${CONTAINERS.agent}:/etc/rancher/ && docker compose --profile agent start`);
      await host.until('agent', 'running');
    });
    const guarded = (is: boolean): object => ({ services: { value: { agent: { guarded: is } } } });

    stage('lists the override once without a restart, and keeps its password when it is recreated', async () => {
      const [identity, instance] = [await host.identity('agent'), await host.instance('agent')];
      expect(await host.observe()).toMatchObject(guarded(false));
      await host.execute({ action: 'install-guards' }, { action: 'install-guards' });
      expect(await host.instance('agent')).toBe(instance);
      expect(await host.observe()).toMatchObject(guarded(false));
      // The playbook lists its host-network file after the override. Compose recreates a container whose hash changes.
      const { found, wanted } = await fleet.files('mini-3');
      const [ours = '', playbook = ''] = [found, wanted].map((files) => files[`${DIRECTORY}/.env`]);
      const listIn = (env: string) => /^COMPOSE_FILE=(.*)$/m.exec(env)?.[1] ?? '';
      expect(ours.replace(listIn(ours), listIn(playbook))).toBe(playbook);
      expect(listIn(ours).split(':').toSorted()).toEqual(listIn(playbook).split(':').toSorted());
      const hashes = (list: string) =>
        host.shell(`COMPOSE_FILE=${list} docker compose --profile '*' config --hash '*'`);
      expect(await hashes(listIn(ours))).toBe(await hashes(listIn(playbook)));
      expect(await hashes(listIn(ours))).not.toBe(await hashes(listIn(ours).replace(/:[^:]*fleet-role.yml/, '')));
      await host.execute({ action: 'restart-service', role: 'agent' });
      await host.until('agent', 'running');
      expect(await host.observe()).toMatchObject(guarded(true));
      expect(await host.identity('agent')).toBe(identity);
    });

    stage('does not stop a container that was restarted after it was observed', async () => {
      const observed = await host.observe();
      await host.shell(`docker restart -t 5 ${CONTAINERS.agent}`);
      expect(await host.try({ action: 'stop-service', role: 'agent' }, observed)).toMatch(
        /was started after this run observed/,
      );
      await host.until('agent', 'running');
    });

    stage('reports an entrypoint that ignores the role file', async () => {
      await host.shell(`echo 'exec k3s "$1"' >${volumePath('node-files')}/node-entrypoint.sh`);
      const { obstacle } = await host.observe();
      expect(obstacle).toContain('Update the collection exadev.github_runner');
      expect(await host.try({ action: 'install-guards' })).toBe(obstacle);
    });
  });

  test('a promotion that is killed after any of its commands is finished by the next one', { retry: 0 }, async () => {
    const host = new ComposeHost(fleet, connector, 'mini-4');
    const identity = await host.identity('agent');
    const serverEnv = Object.entries(await composeEnv(host.machine)).filter(([name]) => !name.startsWith('K3S_AGENT_'));
    // Older versions of the collection write only the variables of the host's role.
    await host.shell("sed -i '/^K3S_NODE_NAME=/d; /^K3S_JOIN_SERVER_URL=/d' .env");
    await host.machine.put({
      '/opt/bin/docker': file(KILLING_DOCKER, 0o755),
      '/home/fleet/.bashrc': file('PATH=/opt/bin:$PATH\n'),
    });
    for (const last of ['stop -t', '--no-start', 'cp --archive -', 'cp --archive -', 'ps --all --quiet']) {
      await host.machine.run("su fleet -c 'cat >/tmp/kill-after'", last);
      await expect(host.execute(...PROMOTION), last).rejects.toThrow();
      expect(await host.states()).not.toEqual({ server: 'running', agent: 'running' });
    }
    await host.execute(...PROMOTION);
    await host.until('server', 'running');
    expect(await host.identity('server')).toBe(identity);
    expect(await composeEnv(host.machine)).toEqual(Object.fromEntries(serverEnv));
  });
});

describe('examples/node on a named Docker context', () => {
  useFleet({ tool: 'example', servers: 1, agents: 1 });
  const stage = stages();
  let host: ComposeHost;
  beforeAll(async () => {
    host = new ComposeHost(fleet, connector, 'mini-2', 'nodes');
    // The user's current context has no engine, so a command that ignores the named one fails.
    await host.shell(`su fleet -c 'docker context create nodes --docker host=unix:///run/docker.sock &&
      docker context create missing --docker host=unix:///tmp/missing.sock && docker context use missing'`);
  });

  stage('mounts the role directory through the override only', () => expectOverride(host.machine));

  stage('is guarded from the start, and the shared volume has no datastore', async () => {
    const joinUrl = `https://${fleet.machine('mini-1').address}:6443`;
    expect(await host.observe()).toMatchObject({ ...GUARDED_AGENT, joinUrl });
  });

  stage('becomes a server, and its agent idles after a manual start and an engine restart', async () => {
    const identity = await host.identity('agent');
    // In this layout, the certificate has the first server's node name, but not its domain.
    await host.execute(...promotionThrough(SHORT_URL), { action: 'write-identity', identity: '5c0ffee0' });
    await untilJoined('mini-2');
    expect(await host.identity('server')).toBe(identity);
    expect(await host.observe()).toMatchObject({ clusterId: '5c0ffee0', datastore: { value: 'etcd' } });
    expect((await composeEnv(host.machine)).COMPOSE_PROFILES).toBe('server');
    await host.shell('docker compose up --detach k3s-agent && systemctl restart docker');
    await host.until('server', 'running');
    await host.until('agent', 'held');
  });

  stage('becomes an agent again, and its datastore is kept beside an older one', async () => {
    await host.shell(`docker exec ${CONTAINERS.server} mkdir /var/lib/rancher/k3s/server/db.demoted`);
    expect(await host.try({ action: 'set-datastore-aside' })).toContain('cannot be moved while');
    expect(await host.try({ action: 'start-service', role: 'agent' })).toContain('can run only one role');
    await host.execute(...DEMOTION);
    await host.until('agent', 'running');
    const left = (await host.shell(`docker exec ${CONTAINERS.agent} ls /var/lib/rancher/k3s/server`)).split('\n');
    expect(left.filter((name) => name.startsWith('db'))).toEqual(['db.demoted', 'db.demoted.1']);
  });

  stage('starts only its agent once the guards are removed', async () => {
    await host.shell('docker compose up --detach k3s');
    await host.until('server', 'held');
    await host.execute({ action: 'remove-guards' });
    expect(await host.observe()).toMatchObject({ roleFile: null, clusterId: null });
    await host.shell('systemctl restart docker');
    await host.until('agent', 'running');
    expect((await host.states()).server).toBe('stopped');
  });

  stage('gets no override if its base file has the mount', async () => {
    await host.shell("sed -i 's,^    - /lib/modules.*,    - ./fleet-role.d:/etc/github-runner:ro,' docker-compose.yml");
    await host.execute({ action: 'install-guards' });
    expect((await composeEnv(host.machine)).COMPOSE_FILE).toBe('docker-compose.yml');
    expect(await host.observe()).toMatchObject({ hasGuards: true, managedFiles: 'none' });
  });
});
