import { beforeAll, expect, inject, onTestFinished, test } from 'vitest';
import type { CheckCode, CheckOutcome } from '#core/preflight/check.js';
import type { ActionResult } from '../helpers/action.js';
import { command } from '../helpers/command.js';
import { docker } from '../helpers/docker.js';
import { validPlan } from '../helpers/plan-schema.js';
import type { Fleet, Roles } from '../test-fleet/fleet.js';
import { fileTimes } from './host-state.js';
import type { ManagedFleet } from './managed-fleet.js';
import { expectResult } from './scenario.js';

export const DRY_RUN = { 'dry-run': 'true' };

function resultsOf(run: ActionResult): readonly CheckOutcome[] {
  return validPlan(run.outputs.plan).clusters[0]?.preflight.results ?? [];
}

/** Asserts that exactly these checks blocked the run, and returns their evidence. */
export function expectBlocked(run: ActionResult, codes: readonly CheckCode[]): string {
  expect({ exitCode: run.exitCode, result: run.outputs.result }, run.log).toEqual({ exitCode: 1, result: 'refused' });
  const blocking = resultsOf(run).filter(({ effect }) => effect === 'blocks');
  expect([...new Set(blocking.map(({ code }) => code))], run.log).toEqual(codes);
  return blocking.map(({ evidence }) => evidence).join('\n');
}

export function expectPassed(run: ActionResult, more: readonly CheckCode[] = []): void {
  expectResult(run, 'planned');
  const passed = resultsOf(run).flatMap(({ code, status }) => (status === 'pass' ? code : []));
  // A dry run cannot read the version of an image that the apply has yet to build.
  const lacksImage = resultsOf(run).some(
    ({ code, evidence }) => code === 'image' && evidence.includes('not exist yet'),
  );
  const always = [
    'membership',
    'upgrade-running',
    'ports',
    'disk-space',
    lacksImage ? 'image' : 'version-skew',
    'clock-skew',
    'configuration',
  ];
  expect(passed, run.log).toEqual(expect.arrayContaining([...always, ...more]));
}

/** Adds a firewall rule in a machine's network namespace until the test ends. */
export async function addRule(fleet: Fleet, name: string, rule: string): Promise<void> {
  const pid = (await docker(['inspect', '-f', '{{.State.Pid}}', fleet.machine(name).container])).trim();
  const iptables = async (action: string): Promise<void> => {
    await command('nsenter', ['-t', pid, '-n', 'iptables', action, ...rule.split(' ')]);
  };
  await iptables('-A');
  onTestFinished(() => iptables('-D'));
}

/**
 * Declares the tests of a blocked move, for an adopted k3s-ansible fleet of three servers and one agent. Each test undoes
 * its faults, so the scenario that lends its fleet can continue.
 */
export function preflightFaults(adopted: () => ManagedFleet): void {
  const MOVED: Roles = { 'mini-2': 'agent', 'mini-4': 'server' };
  let managed: ManagedFleet;
  let fleet: Fleet;
  beforeAll(() => {
    managed = adopted();
    fleet = managed.fleet;
  });

  async function untilTestEnds(name: string, change: string, undo: string): Promise<void> {
    await fleet.machine(name).run(change);
    onTestFinished(async () => void (await fleet.machine(name).run(undo)));
  }

  async function startUpgrade(): Promise<void> {
    const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
    await fleet.create('/apis/apiextensions.k8s.io/v1/customresourcedefinitions', {
      metadata: { name: 'plans.upgrade.cattle.io' },
      spec: {
        group: 'upgrade.cattle.io',
        scope: 'Namespaced',
        names: { plural: 'plans', kind: 'Plan' },
        versions: [{ name: 'v1', served: true, storage: true, schema }],
      },
    });
    const path = '/apis/upgrade.cattle.io/v1/namespaces/default/plans';
    const plan = { metadata: { name: 'servers' }, status: { applying: ['mini-3'] } };
    await fleet.create(path, { apiVersion: 'upgrade.cattle.io/v1', kind: 'Plan', ...plan });
    onTestFinished(async () => void (await fleet.kubectl(`delete --raw ${path}/servers`)));
  }

  test('an apply reports every fault at once and changes nothing, unless the checks are ignored', async () => {
    await addRule(fleet, 'mini-4', 'OUTPUT -p tcp --dport 2380 -j REJECT --reject-with tcp-reset');
    await addRule(fleet, 'mini-4', 'INPUT -p tcp --dport 2379 -j DROP');
    await addRule(fleet, 'mini-4', 'INPUT -p tcp --dport 2380 -j REJECT');
    const data = '/var/lib/rancher/k3s/server';
    await untilTestEnds('mini-4', `mkdir -p ${data}; mount -t tmpfs -o size=8m tmpfs ${data}`, `umount ${data}`);
    await untilTestEnds('mini-4', 'echo old >/opt/stand-in/release', 'rm /opt/stand-in/release');
    // Containers share the kernel's clock, so only `date` is set ahead.
    const date = '/usr/local/bin/date';
    const ahead = `printf '#!/bin/sh\\nexec /bin/date -d "10 minutes" "$@"\\n' >${date}; chmod +x ${date}`;
    await untilTestEnds('mini-4', ahead, `rm ${date}`);
    const audit = '/etc/rancher/k3s/config.yaml.d/audit.yaml';
    for (const name of ['mini-1', 'mini-2', 'mini-3']) {
      const setting = 'kube-apiserver-arg: [audit-policy-file=/etc/audit-policy.yaml]';
      await untilTestEnds(name, `mkdir -p $(dirname ${audit}); echo '${setting}' >${audit}`, `rm ${audit}`);
    }
    await startUpgrade();
    const before = await fileTimes(fleet);

    const codes = ['upgrade-running', 'ports', 'disk-space', 'version-skew', 'clock-skew', 'configuration'] as const;
    const evidence = expectBlocked(await managed.dispatch(MOVED), codes);
    expect(evidence).toMatch(/refused.*from mini-4 to mini-1 \(\S+:2380\)/);
    expect(evidence).toMatch(/filtered.*from mini-1 to mini-4 \(\S+:2379\)/);
    expect(evidence).toMatch(/rejected.*from mini-1 to mini-4 \(\S+:2380\)/);
    for (const fact of ['8 MiB free', 'v1.32.9', '/etc/audit-policy.yaml', 'default/servers'])
      expect(evidence).toContain(fact);
    expect(await fileTimes(fleet)).toEqual(before);
    expect(await fleet.kubectl('get nodes')).not.toMatch(/SchedulingDisabled|NotReady/);

    expectResult(await managed.dispatch(MOVED, { ...DRY_RUN, 'ignore-preflight': codes.join() }), 'planned');
  });

  test('an etcd alarm blocks a move, and fails a drift check', async () => {
    const alarm = (action: string): string => {
      const body = JSON.stringify({ action, memberID: '1', alarm: 'NOSPACE' });
      const request = `const [cert, key, ca] = ["client.crt", "client.key", "server-ca.crt"].map((name) => fs.readFileSync(name));
        https.request("https://127.0.0.1:2382/v3/maintenance/alarm", { method: "POST", cert, key, ca }).end(process.argv[1])`;
      return `cd /var/lib/rancher/k3s/server/tls/etcd && /opt/stand-in/bin/node -e '${request}' '${body}'`;
    };
    await untilTestEnds('mini-1', alarm('ACTIVATE'), alarm('DEACTIVATE'));
    expect(expectBlocked(await managed.dispatch(MOVED, DRY_RUN), ['etcd-alarms'])).toContain('NOSPACE');
    const night = await managed.dispatch({}, { mode: 'drift' });
    expect([night.exitCode, night.outputs.result], night.log).toEqual([1, 'drifted']);
    expect(night.log).toContain('etcd has a NOSPACE alarm');
    // An apply first spends a minute trying to write its lock.
    if (inject('isFullSuite')) expectBlocked(await managed.dispatch(MOVED), ['etcd-alarms']);
  });

  test('a rule that would refuse the demotion also prevents the promotion', async () => {
    // A pod with the runner's name places this run on the server that leaves.
    const spec = { nodeName: 'mini-2', containers: [{ name: 'runner', image: 'runner' }] };
    await fleet.create('/api/v1/namespaces/default/pods', { metadata: { name: 'runner-of-the-test' }, spec });
    onTestFinished(async () => void (await fleet.kubectl('delete pod runner-of-the-test --force')));
    const run = await managed.dispatch(MOVED);
    expect(expectBlocked(run, ['membership'])).toContain('runs-on-node');
    expect(run.outputs.changed).toBe('false');
  });

  test('every check passes without the faults', async () => {
    await fleet.until('all nodes are Ready', async () => (await fleet.ready()).length === 4);
    expectPassed(await managed.dispatch(MOVED, { mode: 'plan', observe: 'true' }), ['etcd-alarms', 'client-endpoints']);
  });
}
