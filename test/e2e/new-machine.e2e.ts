import { afterAll, beforeAll, expect, inject } from 'vitest';
import { type Fleet, isNative, type Roles } from '../test-fleet/fleet.js';
import { DIRECTORY } from '../test-fleet/tools/collection-compose.js';
import { ManagedFleet } from './managed-fleet.js';
import { followDetour, installAgent, installationAdvice } from './playbook-advice.js';
import { expectResult, stages, stepsOf } from './scenario.js';

// The first server dies, and there is no agent. Two machines are added: mini-4 as fleet-role advises, and mini-5 with
// the usual playbook run, which points it at the dead server.

const tool = inject('tool');
const stage = stages();
const NEW = ['mini-4', 'mini-5'];
const SERVERS = ['mini-2', 'mini-3', 'mini-4'];
const WIPE = isNative(tool)
  ? `for unit in k3s k3s-agent k3s-node; do systemctl disable --now $unit; done
rm -rf /etc/rancher/k3s /var/lib/rancher/k3s /etc/systemd/system/k3s*; systemctl daemon-reload`
  : `cd ${DIRECTORY} && docker compose --profile agent down --volumes && rm -rf ${DIRECTORY}`;

let managed: ManagedFleet;
let fleet: Fleet;

const setVariables = (variables: object = {}): Promise<void> =>
  managed.addFile(
    'inventory/group_vars/all.yml',
    JSON.stringify({ fleet_role_enabled: true, fleet_role_rollout: !isNative(tool), ...variables }),
  );

beforeAll(async () => {
  managed = await ManagedFleet.start({ tool, servers: 3, agents: 2, hasController: false });
  fleet = managed.fleet;
  for (const name of NEW) {
    await fleet.machine(name).run(WIPE);
    await fleet.kubectl(`delete node ${name}`);
    await fleet.kubectl(`delete secret ${name}.node-password.k3s --namespace=kube-system --ignore-not-found`);
  }
});
afterAll(() => managed?.close());

stage('the cluster is adopted, and its first server dies', async () => {
  await setVariables();
  expectResult(await managed.dispatch({ 'mini-4': 'gone', 'mini-5': 'gone' }), 'applied');
  await fleet.machine('mini-1').kill();
  await fleet.until('mini-1 is NotReady', async () => String(await fleet.ready('mini-2')) === 'mini-2,mini-3');
});

stage('the run that a dry run advises joins an agent', async () => {
  const advice = installationAdvice(await managed.dispatch({ 'mini-5': 'gone' }, { 'dry-run': 'true' }));
  await followDetour(fleet, 'mini-4', advice);
  await fleet.until('mini-4 is Ready', async () => (await fleet.ready('mini-2')).includes('mini-4'));
});

stage('the apply restarts only the agent that waits for the dead server, and offers the move', async () => {
  await installAgent(fleet, 'mini-5');
  const run = await managed.dispatch({});
  expectResult(run, 'applied');
  expect(
    stepsOf(run).filter((step) => /service|join-url/.test(step)),
    run.log,
  ).toEqual(['write-join-url mini-5', 'restart-service mini-5']);
  expect(run.log).toContain(`fleet-role move ${fleet.calls('mini-1')} ${fleet.calls('mini-4')} --lost`);
  expect(await fleet.ready('mini-2')).toEqual([...SERVERS, 'mini-5']);
});

stage('the new machine replaces the lost server', async () => {
  const roles: Roles = { 'mini-1': 'agent', 'mini-4': 'server' };
  await setVariables({ fleet_role_lost_hosts: [fleet.calls('mini-1')] });
  expectResult(await managed.dispatch(roles), 'applied');
  expect(await fleet.voters('mini-2')).toEqual(SERVERS);
  expectResult(await managed.dispatch(roles), 'unchanged');
});
