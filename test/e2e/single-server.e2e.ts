import { expect, inject, test } from 'vitest';
import { rejectedOptions } from '../test-fleet/tools/collection-mac.js';
import { instances, runInNode } from './host-state.js';
import { ManagedFleet } from './managed-fleet.js';
import { expectResult } from './scenario.js';

const tool = 'collection-mac';

const DATASTORES = [
  ['sqlite', 'state.db'],
  ['etcd', 'etcd/member'],
];

// In the default suite, `mac-faults` adopts and restarts an only server on etcd.
test.for(inject('isFullSuite') ? DATASTORES : DATASTORES.slice(0, 1))(
  'the only server is adopted and rolled out on %s',
  async ([datastore, path]) => {
    const env = { K3S_DATASTORE: datastore };
    // Without its controller the collection lists no override, so only a new container has active guards.
    const managed = await ManagedFleet.create({ tool, servers: 1, agents: 0, env, hasController: false });
    const { fleet } = managed;
    await managed.setHostVariables('mini-1', { github_runner_cluster_datastore: datastore });
    const inServer = (script: string) => runInNode(fleet.machine('mini-1'), tool, 'server', script);
    const readNode = () => fleet.get('/api/v1/nodes/mini-1');
    const [{ metadata }, containers] = [await readNode(), await instances(fleet, tool)];

    const adoption = await managed.dispatch({});
    expectResult(adoption, 'applied');
    expect(adoption.log).toContain('rollout');
    expect(await instances(fleet, tool)).toEqual(containers);

    const rollout = { rollout: 'true' };
    expectResult(await managed.dispatch({}, rollout), 'applied');
    expect(await inServer('cat /etc/github-runner/role')).toBe('server\n');
    expect(await inServer('cd /var/lib/rancher/k3s/server/db; ls -d etcd/member state.db || true')).toBe(`${path}\n`);
    const node = await readNode();
    expect(node.metadata.uid).toBe(metadata.uid);
    expect(node.spec).not.toHaveProperty('unschedulable');
    expect(await fleet.ready()).toEqual(['mini-1']);

    expectResult(await managed.dispatch({}, rollout), 'unchanged');
    expect(await rejectedOptions(fleet.machines.values())).toEqual([]);
  },
);
