import { expect, test } from 'vitest';
import { describeMoveEdit } from '#core/fleet/topology/move-edit.js';
import { ini, planEdit } from '../plan-edit.js';

const ROLE = 'github_runner_cluster_node_role';
const BOOTSTRAP = 'github_runner_cluster_bootstrap';
const COLLECTION = '[github_runner_cluster]';

/** Each case replaces the server `a` with the agent `d`, and has the inventory after the edit. */
test.each([
  [
    'groups',
    '[server] a b c [agent] d',
    'in hosts.ini, move a from the group server to the end of the group agent, and move d from the group agent to the end of the group server',
    '[server] b c d [agent] a',
  ],
  [
    'a role variable',
    '[k3s_cluster] a k3s_control_node=true b k3s_control_node=true c k3s_control_node=true d',
    'in hosts.ini, set `k3s_control_node=False` on a, and set `k3s_control_node=True` on d',
    '[k3s_cluster] a k3s_control_node=False b k3s_control_node=true c k3s_control_node=true d k3s_control_node=True',
  ],
  [
    'a declared bootstrap host',
    `${COLLECTION} a ${BOOTSTRAP}=True b c d`,
    `in hosts.ini, set \`${ROLE}=agent\` on a, and set \`${ROLE}=server\` on d, and set \`${BOOTSTRAP}=False\` on a, and set \`${BOOTSTRAP}=True\` on b`,
    `${COLLECTION} a ${BOOTSTRAP}=False ${ROLE}=agent b ${BOOTSTRAP}=True c d ${ROLE}=server`,
  ],
  [
    'an agent that is listed first',
    `${COLLECTION} d ${ROLE}=agent a b c`,
    `in hosts.ini, set \`${ROLE}=agent\` on a, and set \`${ROLE}=server\` on d, and set \`${BOOTSTRAP}=True\` on b`,
    `${COLLECTION} d ${ROLE}=server a ${ROLE}=agent b ${BOOTSTRAP}=True c`,
  ],
])('the edit for %s leaves a surviving server first', async (_, before, instructions, after) => {
  expect(describeMoveEdit((await planEdit(before)).cluster, { host: 'a', to: 'd' })).toBe(instructions);
  const { cluster, errorCodes } = await planEdit(before, after);
  expect([errorCodes, cluster.servers.toSorted(), cluster.bootstrap]).toEqual([[], ['b', 'c', 'd'], 'b']);
});

test('a variable is changed in the file that sets it, and a name from an earlier outage is listed again', async () => {
  const { cluster } = await planEdit({
    ...ini(`${COLLECTION} a b c d`),
    'host_vars/d.yml': `${ROLE}: agent\n`,
    'group_vars/all/lost.yml': 'fleet_role_lost_hosts: [c]\n',
  });
  expect(describeMoveEdit(cluster, { host: 'c', to: 'd', lost: true }).split('; ')).toEqual([
    `in hosts.ini, set \`${ROLE}=agent\` on c`,
    `in host_vars/d.yml, set \`${ROLE}: server\` on d`,
    'in group_vars/all/lost.yml, set `fleet_role_lost_hosts: ["c","c"]`',
  ]);
});
