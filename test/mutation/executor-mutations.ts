import type { Mutation } from './mutate.js';

const AUTHORIZATION = 'src/engine/reconcile/executor/step-authorization.ts';
const mandateTest = (name: string) => ({ file: 'test/engine/reconcile/executor/step-authorization.test.ts', name });
const observerTest = (name: string) => ({ file: 'test/engine/reconcile/executor/run-observer.long.test.ts', name });

const keysTest = (name: string) => ({ file: 'test/engine/commands/former-server-keys.long.test.ts', name });

const keptTest = (name: string) => ({ file: 'test/engine/commands/kept-archive.long.test.ts', name });

const OBSERVATIONS: readonly Mutation[] = [
  {
    name: "observation: a drain rests on the servers' earlier health",
    file: 'src/engine/reconcile/executor/reused-answers.ts',
    from: '|| !matchesAny(step, HARMLESS)',
    to: '',
    test: { file: 'test/engine/reconcile/executor/reused-answers.test.ts', name: 'every server is asked' },
  },
  {
    name: 'observation: the earlier health serves a step that the plan did not predict',
    file: 'src/engine/reconcile/executor/execute.ts',
    from: '!observer.isFreshEnoughFor(next.steps)',
    to: 'false',
    test: { file: 'test/engine/reconcile/executor/reused-answers.test.ts', name: 'every server is asked' },
  },
  {
    name: 'observation: a batch begins on an observation from before slow preflight checks',
    file: 'src/engine/reconcile/executor/execute.ts',
    from: 'run.observer.isOutdated ?',
    to: 'false ?',
    test: { file: 'test/engine/reconcile/executor/run-observer.long.test.ts', name: 'no file is sent' },
  },
  {
    name: 'observation: a server with other members keeps its identity',
    file: 'src/engine/reconcile/observe/observe-servers.ts',
    from: '&& memberListKey(server) === memberListKey(reference)',
    to: '',
    test: { file: 'test/engine/reconcile/observe/observe-servers.test.ts', name: 'the questions are' },
  },
  {
    name: 'observation age: commands notice no sleep',
    file: 'src/engine/commands/execution/clients.ts',
    from: 'clock: Date.now, timeAsleep,',
    to: 'clock: Date.now,',
    test: observerTest('a command notices the sleep'),
  },
  {
    name: 'observation age: a wait for the lock is ignored',
    file: 'src/engine/reconcile/executor/execute-batch.ts',
    from: '&& run.observer.isOutdated',
    to: '&& false',
    test: observerTest('confirm the lock.*no server restarts'),
  },
  {
    name: 'observation age: a partial observation resets it',
    file: 'src/engine/reconcile/executor/run-observer.ts',
    from: 'isComplete && !reusedAnswers?.keepsHealth',
    to: 'true',
    test: observerTest('partial observations'),
  },
];

const LOCK: readonly Mutation[] = [
  {
    name: 'lock: an overdue renewal is trusted',
    file: 'src/adapters/kubernetes/lock/cluster-lock.ts',
    from: 'if (trustsRenewal && isCurrent) return OK;',
    to: 'if (trustsRenewal) return OK;',
    test: { file: 'test/adapters/kubernetes/lock/cluster-lock.test.ts', name: 'trusted and on time' },
  },
  {
    name: "lock: the run goes on without the collection's Lease",
    file: 'src/engine/reconcile/executor/run-lock.ts',
    from: "if (waits) this.#outcome.fail({ kind: 'lock-unavailable', reason: obstacle.message });",
    to: '',
    test: { file: 'test/engine/reconcile/executor/run-lock.test.ts', name: 'outlasts lock-timeout' },
  },
  {
    name: 'lock: the executor ignores its loss',
    file: 'src/engine/reconcile/executor/execute-batch.ts',
    from: 'if (!held.ok) return;',
    to: '',
    test: { file: 'test/engine/reconcile/executor/execute.test.ts', name: 'loses its lock' },
  },
  {
    name: 'lock: the executor trusts the last renewal before a removal',
    file: 'src/engine/reconcile/executor/execute-batch.ts',
    from: '!needsFreshEvidence(step)',
    to: 'true',
    test: { file: 'test/engine/reconcile/executor/execute.test.ts', name: 'loses its lock' },
  },
];

const AUTHORIZED_STEPS: readonly Mutation[] = [
  {
    name: 'authorization: the executor ignores the check',
    file: 'src/engine/reconcile/executor/execute-batch.ts',
    from: 'if (!needsAuthorization(step)) return true;',
    to: 'return true;',
    test: mandateTest('refuses the Node of a listed agent'),
  },
  {
    name: 'authorization: a declared server may lose its member',
    file: AUTHORIZATION,
    from: '!isRemovalRequested(evidence)',
    to: 'false',
    test: mandateTest('refuses the member of a declared server'),
  },
  {
    name: "authorization: a member's datastore may be moved",
    file: AUTHORIZATION,
    from: 'if (ownMember === undefined)',
    to: 'if (true)',
    test: mandateTest('refuses the datastore'),
  },
  {
    name: 'authorization: a healthy voter may be stopped',
    file: AUTHORIZATION,
    from: 'if (!isStopRequested(step, evidence))',
    to: 'if (false)',
    test: mandateTest('refuses a stop of a healthy voter'),
  },
  {
    name: "authorization: a step may use another host's name",
    file: AUTHORIZATION,
    from: 'if (owner === undefined)',
    to: 'if (true)',
    test: mandateTest('keeps the member'),
  },
];

const TRUST: readonly Mutation[] = [
  {
    name: 'trust: exchanged addresses exchange two roles',
    file: 'src/core/state/node-names/conflict-rules.ts',
    from: 'checkExchange, ',
    to: '',
    test: {
      file: 'test/core/state/node-names/exchanged-addresses.long.test.ts',
      name: 'until they are corrected, under systemd',
    },
  },
  {
    name: 'trust: an interrupted move is taken for exchanged addresses',
    file: 'src/core/state/node-names/conflict-rules.ts',
    from: ' || record.pending?.commits.length',
    to: '',
    test: { file: 'test/core/state/node-names/exchanged-addresses.long.test.ts', name: 'is reverted' },
  },
  {
    name: 'trust: an edit before the named base is taken for exchanged addresses',
    file: 'src/core/state/node-names/conflict-rules.ts',
    from: ' || record.commit !== sources.state.intent.baseCommit',
    to: '',
    test: { file: 'test/core/state/node-names/exchanged-addresses.long.test.ts', name: 'that the operator names' },
  },
  {
    name: 'trust: a swap by the role controller is taken for exchanged addresses',
    file: 'src/core/state/node-names/conflict-rules.ts',
    from: ' && !each.before.eligible',
    to: '',
    test: { file: 'test/core/state/node-names/exchanged-addresses.long.test.ts', name: 'has swapped two hosts' },
  },
  {
    name: 'trust: a silent host is taken for a server that works',
    file: 'src/core/state/node-names/dead-server.ts',
    from: 'sources.isReady(node)',
    to: 'false',
    test: { file: 'test/model/wrong-hosts.test.ts', name: 'not taken for a working server' },
  },
  {
    name: "trust: an agent's record of a recovery is believed",
    file: 'src/core/state/recovery/history.ts',
    from: 'const wouldStop = this.#findOldServers(file);',
    to: 'const wouldStop = []; return true;',
    test: { file: 'test/model/wrong-hosts.test.ts', name: 'under systemd.*record of a drill' },
  },
  {
    name: 'trust: a candidate chooses which file is read from a server',
    file: 'src/adapters/hosts/systemd/config/named-files.ts',
    from: 'paths.filter((path) => usedByPeer.has(path))',
    to: 'paths',
    test: { file: 'test/adapters/hosts/systemd/config/named-files.test.ts', name: 'a server is not asked' },
  },
  {
    name: "trust: an agent's path replaces a file of a demoted server",
    file: 'src/adapters/hosts/systemd/role-change/agent-paths.ts',
    from: 'if (digest === null)',
    to: 'if (true)',
    test: { file: 'test/adapters/hosts/systemd/role-change/agent-paths.test.ts', name: 'a demotion is refused' },
  },
  {
    name: "trust: one agent's command counts as common",
    file: 'src/core/state/role-change/agent-commands.ts',
    from: 'Math.max(1, agents.length / 2)',
    to: '0',
    test: { file: 'test/core/state/role-change/agent-commands.test.ts', name: 'a dry run follows' },
  },
  {
    name: 'trust: keys are purged in an unhealthy cluster',
    file: 'src/core/status/purge-keys/plan.ts',
    from: 'healthy && voters?.healthy === voters?.total && ',
    to: '',
    test: { file: 'test/engine/commands/purge-keys.long.test.ts', name: 'is refused' },
  },
  {
    name: 'trust: a demotion deletes the archive while an etcd member is down',
    file: 'src/core/plan/role-change/delete-keys.ts',
    from: ' && isEtcdHealthy',
    to: '',
    test: keysTest('another server dies'),
  },
  {
    name: 'trust: a merge deletes an archive that its check has not announced',
    file: 'src/engine/reconcile/assess/review.ts',
    from: 'hasNoCheck || ',
    to: 'true || ',
    test: { file: 'test/engine/commands/merge-prediction/merge-sequences.long.test.ts', name: 'systemd' },
  },
  {
    name: 'trust: an apply deletes an archive that its prompt has not shown',
    file: 'src/engine/commands/execution/reconcile-fleet.ts',
    from: 'wasConfirmed ? withConfirmedDeletions',
    to: 'false ? withConfirmedDeletions',
    test: keptTest('at the prompt'),
  },
  {
    name: 'trust: a demotion deletes the way back from a minor upgrade',
    file: 'src/core/plan/role-change/delete-keys.ts',
    from: ' || mayHoldWayBack(facts, host)',
    to: '',
    test: { file: 'test/model/incidents/upgrades.test.ts', name: 'the snapshot for a minor upgrade' },
  },
  {
    name: 'trust: a demotion deletes an archive during a halted release',
    file: 'src/core/state/upgrade/way-back.ts',
    from: ' || versions.some((each) => isHalted(facts, each))',
    to: '',
    test: keptTest('halted release'),
  },
  {
    name: "trust: a demotion deletes the owner's manifests",
    file: 'src/engine/reconcile/executor/execute-step.ts',
    from: '!isManifest(path)',
    to: 'true',
    test: keptTest('manifests and static pods'),
  },
  {
    name: 'trust: a demotion deletes the archive on a host that keeps the server token',
    file: 'src/core/state/purge-keys.ts',
    from: 'runsUnderSystemd && ',
    to: '',
    test: keysTest('a Mac keeps'),
  },
  {
    name: 'trust: a demotion deletes the archive without a snapshot of its own',
    file: 'src/core/plan/role-change/delete-keys.ts',
    from: 'about to be deleted.`),',
    to: 'about to be deleted.`).slice(0, 0),',
    test: keysTest('after purge-keys has failed'),
  },
  {
    name: 'trust: a demotion keeps the keys if k3s annotates the Node late',
    file: 'src/core/plan/role-change/delete-keys.ts',
    from: "host.did('confirm-removed') || ",
    to: '',
    test: keysTest('has not confirmed the removal'),
  },
  {
    name: 'trust: the plan for an only server omits the deletion of its keys',
    file: 'src/core/plan/prediction/services.ts',
    from: 'peer?.current?.hasAgentToken ?? ',
    to: '',
    test: keysTest('a move of the only server'),
  },
  {
    name: "trust: a demotion deletes a datastore that is not the cluster's",
    file: 'src/core/plan/role-change/delete-keys.ts',
    from: ' && host.current?.clusterId === members.identity',
    to: '',
    test: keysTest('no record of this cluster'),
  },
  {
    name: 'trust: keys are purged on a removed machine that has another use',
    file: 'src/core/status/purge-keys/plan.ts',
    from: 'return checkRemovedHost(facts, host)',
    to: 'return null',
    test: keysTest('nothing is deleted on a removed server'),
  },
  {
    name: 'trust: a purge relies on what it saw before the prompt',
    file: 'src/engine/reconcile/purge-keys.ts',
    from: 'await assessPurge(options);',
    to: 'confirmed;',
    test: { file: 'test/engine/commands/purge-keys.long.test.ts', name: 'at the prompt' },
  },
];

/** What every run relies on: its observations, its lock, the authorization of each step and its trust in hosts. */
export const EXECUTOR_MUTATIONS: readonly Mutation[] = [...OBSERVATIONS, ...LOCK, ...AUTHORIZED_STEPS, ...TRUST];
