// Starts from what each release leaves behind. The current bundle upgrades it, moves a server and turns the controller off.
import { expect, inject, test } from 'vitest';
import { asset } from '#assets.js';
import { adopt, type Runtime } from '../compatibility/stored-formats/adopt.js';
import { type Format, PROJECT, ROLE_DIRECTORY } from '../compatibility/stored-formats/releases.js';
import { unwrapped } from '../helpers/workstation.js';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import { ManagedFleet } from './managed-fleet.js';

/** The default suite runs the first two, which cover each format and each runtime. */
const CASES: readonly (readonly [Format, Runtime])[] = [
  [1, 'systemd'],
  [2, 'compose'],
  [1, 'compose'],
  [2, 'systemd'],
];

const LAYOUTS = {
  systemd: {
    tool: 'install-script',
    roleDirectory: ROLE_DIRECTORY,
    instances: 'systemctl show -p InvocationID k3s k3s-agent',
    joinUrls: `grep -rhs https://10 /etc/systemd/system/k3s* /etc/rancher/k3s/config.yaml ${ROLE_DIRECTORY}`,
    leftovers: `ls -d ${ROLE_DIRECTORY} /etc/systemd/system/k3s*.d/fleet-role*; systemctl show k3s k3s-agent | grep github-runner`,
    restart: 'systemctl restart k3s',
  },
  compose: {
    tool: 'example',
    roleDirectory: `${PROJECT}/fleet-role.d`,
    instances: "docker inspect -f '{{.Id}} {{.State.StartedAt}}' $(docker ps -q)",
    joinUrls: `grep https://10 ${PROJECT}/.env`,
    leftovers: `cd ${PROJECT}; ls -A fleet-role.d | grep -v '[.]sh$'; ls *fleet-role*.yml; grep fleet-role .env`,
    restart: 'docker restart github-runner-k3s',
  },
} as const;

const RECORD = '/api/v1/namespaces/kube-system/configmaps?fieldSelector=metadata.name%3Dfleet-role';
const MOVED: Roles = { 'mini-1': 'agent', 'mini-4': 'server' };
const SERVERS = ['mini-2', 'mini-3', 'mini-4'];

function onAll(fleet: Fleet, script: string): Promise<string[]> {
  return Promise.all(fleet.cluster.nodes.map(async ({ name }) => (await fleet.machine(name).try(script)).stdout));
}

test.each(inject('isFullSuite') ? CASES : CASES.slice(0, 2))(
  'format %i on %s is upgraded in place, then a server moves and the controller is turned off',
  async (format, runtime) => {
    const layout = LAYOUTS[runtime];
    const managed = await ManagedFleet.create({ tool: layout.tool, servers: 3, agents: 1 });
    const { fleet } = managed;
    const records = async () =>
      (await fleet.get<{ items: { data: object }[] }>(RECORD, 'mini-2'))?.items.map(({ data }) => data);
    await adopt(fleet, format, runtime, await managed.commit());

    const adopted = await onAll(fleet, layout.instances);
    for (const instance of adopted) expect(instance).toMatch(/[0-9a-f]{32}/);
    expect(await managed.apply()).toMatch(/exit 0$/);
    expect(await onAll(fleet, layout.instances)).toEqual(adopted);
    const condition = format === 2 && runtime === 'compose' ? '' : asset('node/fleet-role-is.sh');
    expect(await onAll(fleet, `cat ${layout.roleDirectory}/fleet-role-is.sh`)).toEqual(Array(4).fill(condition));
    expect(await fleet.kubectl('get node mini-4 -o jsonpath={.spec.unschedulable}')).toBe('');

    expect(await managed.apply(MOVED)).toMatch(/exit 0$/);
    expect(await fleet.voters('mini-2')).toEqual(SERVERS);
    expect(await fleet.ready('mini-2')).toEqual(['mini-1', ...SERVERS]);
    const commit = await managed.git('rev-parse', 'HEAD');
    expect(await records()).toEqual([{ commit, repository: expect.any(String), run: expect.any(String) }]);

    const moved = await onAll(fleet, layout.instances);
    await managed.setController(false);
    const log = await managed.apply(MOVED);
    expect(log).toMatch(/exit 0$/);
    expect(await onAll(fleet, layout.instances)).toEqual(moved);
    // The containers of mini-2 and mini-3 were created with the URL of mini-1, which is now an agent.
    const kept = runtime === 'compose' ? 'join-url\n' : '';
    expect(await onAll(fleet, layout.leftovers)).toEqual(['', kept, kept, '']);
    if (runtime === 'compose')
      expect(unwrapped(log)).toContain('join-url stays in the role directory on mini-2, mini-3,');
    expect(await records()).toEqual([]);
    const joinUrls = await onAll(fleet, layout.joinUrls);
    expect(joinUrls[0]).toContain(`//${fleet.machine('mini-2').address}:`);
    expect(joinUrls.join('')).not.toContain(`//${fleet.machine('mini-1').address}:`);

    // This server has been running since the release adopted it, and must still be able to start.
    await fleet.machine('mini-3').run(layout.restart);
    await fleet.untilVoters(SERVERS, 'mini-3');
  },
);
