import { readFileSync, writeFileSync } from 'node:fs';
import { expect } from 'vitest';
import { type Job, type JobOptions, OnGitHub } from '../../docs/on-github.js';
import { minis, Operator } from '../../docs/samples/operator.js';
import { plainTextOf } from '../../helpers/check-text.js';
import { reconnect } from '../../model/events.js';
import type { State } from '../../model/fleet.js';
import { withVersions } from '../../model/maintenance.js';

// An adopted cluster with `fleet_role_upgrade`, whose owner works from GitHub. In the model, mini2 restarts first.

export const [OLD, PATCH, FIX, MINOR, NEXT_MINOR] = ['34.7', '34.8', '34.9', '35.4', '36.4'].map(
  (each) => `v1.${each}+k3s1`,
);

/** The faults that an upgrade can meet. */
export const NO_IMAGE: JobOptions = { beforeStaging: () => 'fail' };
export const NO_ROLLBACK: JobOptions = { inject: (step) => (step.replacesFailed ? 'fail' : undefined) };
export const failing = (action: string, host: string): JobOptions => ({
  inject: (step) => (step.action === action && step.host === host ? 'fail' : undefined),
});

export const isGreen = ({ check }: Job): boolean => check.conclusion === 'success';

/** The title, and the text that needs no click. */
export const textOf = ({ check }: Job): string => plainTextOf(check).split('<details')[0];

/** The form of the manual run with which a report says to continue despite the workloads. */
export function readWayOn(job: Job): Record<string, string> {
  const [, fields] = /(?:regardless|unrelated), run the workflow \((.*?)\)/.exec(textOf(job)) ?? [];
  if (fields === undefined) throw new Error(`The report has no way on: ${textOf(job)}`);
  return Object.fromEntries(fields.split(', ').map((each) => each.split(': ')));
}

/** The steps of a report's way back, as one clause. */
export function readWayBack(job: Job): string {
  const [, steps] = /To (?:give this release up|downgrade), (.*?)(?:: see|\.$)/m.exec(textOf(job)) ?? [];
  expect(steps, textOf(job)).toBeDefined();
  return steps;
}

/** Merges the edit that the clause names, and starts each run that it names. Every run has to pass. */
export async function follow(owner: UpgradingOwner, steps: string, options?: JobOptions): Promise<void> {
  const [, version, hosts] = /^declare (v\S+)(?: again)?(?: for (mini.*?)(?: only|, and run))?/.exec(steps) ?? [];
  const release = version?.replace('-k3s', '+k3s');
  if (release)
    await owner.merge(hosts ? owner.pin(release, ...hosts.match(/mini\d/g)) : owner.declare(release), options);
  for (const [, fields] of steps.matchAll(/the workflow \((.*?)\)/g)) {
    const run = await owner.on.manual(Object.fromEntries(fields.split(', ').map((each) => each.split(': '))), options);
    expect(isGreen(run), textOf(run)).toBe(true);
  }
}

/** The nodes that a check says its merge may restart. A warning or a note does not count. */
export function listAnnounced(job: Job): string[] {
  const lines = textOf(job)
    .split('\n')
    .filter((line) => !line.includes('messages.md#'));
  const sentences = lines.flatMap((line) => line.split(/(?<=\.)\**\s/));
  const telling = sentences.filter((each) =>
    /restart|drained|\b(?:Upgrade|repair|promote|demote|add|starts again)\b/i.test(each),
  );
  return [...new Set(telling.flatMap((each) => each.match(/mini\d/g) ?? []))].sort();
}

export async function upgradingOwner({ macs = true, servers = 3, setUp = (state: State) => state } = {}) {
  const operator = new Operator(macs ? 'on Macs' : 'under systemd');
  const line = (version: string) =>
    macs ? `github_runner_cluster_k3s_version: ${version.replace('+', '-')}` : `k3s_version: ${version}`;
  await operator.start({ servers, variables: `    fleet_role_upgrade: true\n    ${line(OLD)}\n` });
  const { session } = operator;
  session.state = setUp(withVersions(session.state, OLD));
  await session.adopt();
  const on = await OnGitHub.of(session);
  let count = 0;

  /** Runs a job, and reads its output `result` and the nodes on which it has started k3s. */
  async function watch(start: (options: JobOptions) => Promise<Job>, options: JobOptions = {}) {
    const [before, path] = [session.state.machines, session.pathOf('../outputs')];
    writeFileSync(path, '');
    const job = await start({ ...options, env: { GITHUB_OUTPUT: path } });
    const result = /^result<<.*\n(\w+)/m.exec(readFileSync(path, 'utf8'))?.[1];
    const restarted = Object.keys(before).filter(
      (name) => session.state.machines[name].k3s?.starts !== before[name].k3s?.starts,
    );
    return { ...job, result, restarted };
  }

  return {
    operator,
    session,
    on,
    watch,
    declare: (version: string) => () => operator.replace('inventory.yml', /\w*k3s_version: \S+/, line(version)),
    pin:
      (version: string, ...agents: string[]) =>
      () =>
        session.shell(
          `mkdir -p host_vars; for host in ${agents.join(' ')}; do echo '${line(version)}' >host_vars/$host.yml; done`,
        ),
    enable: (value: boolean) => () =>
      operator.replace('group_vars/all.yml', /fleet_role_enabled: \w+/, `fleet_role_enabled: ${value}`),
    unrelated: () => session.shell(`echo 'unrelated_${++count}: 1' >>group_vars/all.yml`),
    updateWorkflow: () =>
      session.shell('mkdir -p .github/workflows; echo "# A newer pin" >>.github/workflows/fleet-role.yml'),
    /** The playbook installs mini6 from the branch that declares it. */
    addAgent: (version: string) => () => {
      // The new machine is a copy of mini5, which may be asleep.
      operator.addMachine('mini6');
      operator.happen(reconnect, 'mini6');
      operator.install('mini6', { servers: minis(1, 2, 3), agents: minis(4, 5, 6), version });
      operator.declare('agent', 'mini6');
    },
    running: () => Object.values(session.state.machines).map(({ k3s }) => k3s?.running),
    breakRelease(brokenRelease: string | undefined, breaksOnlyAgents = false) {
      session.state = { ...session.state, brokenRelease, breaksOnlyAgents };
    },
    push(edit: () => unknown, options?: JobOptions) {
      edit();
      session.commit();
      return on.push(options);
    },
    propose: (edit: () => unknown) => on.propose(`edit-${++count}`, edit),
    /** Opens a pull request and merges it. */
    async merge(edit: () => unknown, options?: JobOptions) {
      const branch = `edit-${++count}`;
      const plan = await on.propose(branch, edit);
      return { plan, apply: await watch((all) => on.merge(branch, 'squash', all), options) };
    },
  };
}

/** The release is declared, and no merge installs it. */
export async function declaringOwner(macs: boolean, release = PATCH) {
  const owner = await upgradingOwner({ macs });
  await owner.merge(() => {
    owner.operator.replace('inventory.yml', 'fleet_role_upgrade: true', 'fleet_role_upgrade: false');
    owner.declare(release)();
  });
  return owner;
}

export type UpgradingOwner = Awaited<ReturnType<typeof upgradingOwner>>;
