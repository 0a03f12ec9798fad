// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import type { Mutation } from './mutate.js';

const scriptTest = (name: string) => ({ file: 'test/node/recover-datastore.long.test.ts', name });
const modelTest = (name: string) => ({ file: 'test/model/recover.test.ts', name });
const restoreTest = (name: string) => ({ file: 'test/commands/restore.long.test.ts', name });

const RECOVERY: readonly Mutation[] = [
  {
    name: 'recovery: a finished reset is repeated',
    file: 'src/node/recover-datastore.sh',
    from: '[ ! -e "$backup/reset-finished" ] || return 0',
    to: ':',
    test: scriptTest('runs once'),
  },
  {
    name: "recovery: a snapshot's checksum is ignored",
    file: 'src/node/recover-datastore.sh',
    from: '[ "${actual%% *}" =',
    to: 'true || [ "" =',
    test: scriptTest('altered'),
  },
  {
    name: 'recovery: servers keep running during the reset',
    file: 'src/plan/recovery/steps.ts',
    from: 'mayBeServer(host) && isOld(host)',
    to: 'host === survivor && isOld(host)',
    test: modelTest('five servers.*planned steps'),
  },
  {
    name: 'recovery: the marker does not block an apply',
    file: 'src/plan/recovery/unfinished.ts',
    from: 'pending[0] !== undefined',
    to: 'false',
    test: modelTest('three servers.*killed'),
  },
  {
    name: 'recovery: the larger side is preferred',
    file: 'src/state/etcd/managed-cluster.ts',
    from: '!recoveries.oldServers.has(name)',
    to: 'true',
    test: modelTest('are reported'),
  },
  {
    name: 'recovery: old servers are started to regain quorum',
    file: 'src/plan/etcd/restore-quorum.ts',
    from: 'certain.includes(host)',
    to: 'host.hasEtcdDatastore',
    test: modelTest('recovered server alone'),
  },
  {
    name: 'recovery: a run goes on after a takeover',
    file: 'src/reconcile/executor/execute-step.ts',
    from: 'recoveryFilesOf(current).marker?.run !== host.recovery.marker?.run',
    to: 'false',
    test: modelTest('takes over'),
  },
  {
    name: 'recovery: an unlisted majority is ignored',
    file: 'src/plan/recovery/fencing-checks.ts',
    from: 'adviseUnlistedMajority(evidence.unlistedMajority)',
    to: 'null',
    test: restoreTest('servers that the inventory has lost'),
  },
];

const AUTHORIZATION = 'src/reconcile/executor/step-authorization.ts';
const mandateTest = (name: string) => ({ file: 'test/reconcile/executor/step-authorization.test.ts', name });

const WORKLOADS: readonly Mutation[] = [
  {
    name: 'workloads: DNS is evicted before its replacement is ready',
    file: 'src/cluster/drain/drain-node.ts',
    from: 'recorded.ok && hasDns ?',
    to: 'false ?',
    test: { file: 'test/cluster/pods/system-pods.test.ts', name: 'only once its replacement' },
  },
  {
    name: 'workloads: a Deployment is not followed',
    file: 'src/state/pods/baseline.ts',
    from: 'set?.controller ? workloadKey(pod.namespace, set.controller) : own',
    to: 'own',
    test: { file: 'test/cluster/pods/baseline.test.ts', name: 'followed through' },
  },
  {
    name: 'workloads: a missing pod counts as recovered',
    file: 'src/state/pods/baseline.ts',
    from: 'Math.max(before, pods.length)',
    to: 'pods.length',
    test: { file: 'test/cluster/pods/baseline.test.ts', name: 'while its owner exists' },
  },
  {
    name: 'workloads: placement ignores volumes',
    file: 'src/state/pods/scheduling.ts',
    from: 'this.#residents.get(node.name), volumes)',
    to: 'this.#residents.get(node.name))',
    test: { file: 'test/preflight/pods/placement.test.ts', name: 'local volume' },
  },
];

const TRUST: readonly Mutation[] = [
  {
    name: "observation: a drain rests on the servers' earlier health",
    file: 'src/reconcile/executor/reused-answers.ts',
    from: '|| !matchesAny(step, HARMLESS)',
    to: '',
    test: { file: 'test/reconcile/executor/reused-answers.test.ts', name: 'every server is asked' },
  },
  {
    name: 'observation: the earlier health serves a step that the plan did not predict',
    file: 'src/reconcile/executor/execute.ts',
    from: '!observer.isFreshEnoughFor(next.steps)',
    to: 'false',
    test: { file: 'test/reconcile/executor/reused-answers.test.ts', name: 'every server is asked' },
  },
  {
    name: 'observation: a batch begins on an observation from before slow preflight checks',
    file: 'src/reconcile/executor/execute.ts',
    from: 'run.observer.isOutdated ?',
    to: 'false ?',
    test: { file: 'test/reconcile/executor/run-observer.long.test.ts', name: 'no file is sent' },
  },
  {
    name: 'observation: a server with other members keeps its identity',
    file: 'src/reconcile/observe/observe-servers.ts',
    from: '&& memberListKey(server) === memberListKey(reference)',
    to: '',
    test: { file: 'test/reconcile/observe/observe-servers.test.ts', name: 'the questions are' },
  },
  {
    name: 'lock: an overdue renewal is trusted',
    file: 'src/cluster/lock/cluster-lock.ts',
    from: 'if (trustsRenewal && isCurrent) return OK;',
    to: 'if (trustsRenewal) return OK;',
    test: { file: 'test/cluster/lock/cluster-lock.test.ts', name: 'trusted and on time' },
  },
  {
    name: 'lock: the executor ignores its loss',
    file: 'src/reconcile/executor/execute-batch.ts',
    from: 'if (!held.ok) return;',
    to: '',
    test: { file: 'test/reconcile/executor/execute.test.ts', name: 'loses its lock' },
  },
  {
    name: 'lock: the executor trusts the last renewal before a removal',
    file: 'src/reconcile/executor/execute-batch.ts',
    from: '!needsFreshEvidence(step)',
    to: 'true',
    test: { file: 'test/reconcile/executor/execute.test.ts', name: 'loses its lock' },
  },
  {
    name: 'authorization: the executor ignores the check',
    file: 'src/reconcile/executor/execute-batch.ts',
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
  {
    name: 'trust: a silent host is taken for a server that works',
    file: 'src/state/node-names/dead-server.ts',
    from: 'sources.isReady(node)',
    to: 'false',
    test: { file: 'test/model/wrong-hosts.test.ts', name: 'not taken for a working server' },
  },
  {
    name: "trust: an agent's record of a recovery is believed",
    file: 'src/state/recovery/history.ts',
    from: 'const wouldStop = this.#findOldServers(file);',
    to: 'const wouldStop = []; return true;',
    test: { file: 'test/model/wrong-hosts.test.ts', name: 'under systemd.*record of a drill' },
  },
  {
    name: 'trust: a candidate chooses which file is read from a server',
    file: 'src/hosts/systemd/config/named-files.ts',
    from: 'paths.filter((path) => usedByPeer.has(path))',
    to: 'paths',
    test: { file: 'test/hosts/systemd/config/named-files.test.ts', name: 'a server is not asked' },
  },
  {
    name: "trust: an agent's path replaces a file of a demoted server",
    file: 'src/hosts/systemd/role-change/agent-paths.ts',
    from: 'if (digest === null)',
    to: 'if (true)',
    test: { file: 'test/hosts/systemd/role-change/agent-paths.test.ts', name: 'a demotion is refused' },
  },
  {
    name: "trust: one agent's command counts as common",
    file: 'src/state/role-change/agent-commands.ts',
    from: 'Math.max(1, agents.length / 2)',
    to: '0',
    test: { file: 'test/state/role-change/agent-commands.test.ts', name: 'a dry run follows' },
  },
  {
    name: 'trust: keys are purged in an unhealthy cluster',
    file: 'src/status/purge-keys/plan.ts',
    from: 'healthy && voters?.healthy === voters?.total && ',
    to: '',
    test: { file: 'test/commands/purge-keys.long.test.ts', name: 'is refused' },
  },
  {
    name: 'trust: a purge relies on what it saw before the prompt',
    file: 'src/reconcile/purge-keys.ts',
    from: 'await assessPurge(options);',
    to: 'confirmed;',
    test: { file: 'test/commands/purge-keys.long.test.ts', name: 'at the prompt' },
  },
];

const VOLUMES: readonly Mutation[] = [
  {
    name: 'volumes: an older copy is served if there is nothing to copy',
    file: 'src/hosts/compose/volumes/storage.sh',
    from: 'mkdir -p "$to" && retire "$to"',
    to: 'mkdir -p "$to"',
    test: { file: 'test/hosts/compose/storage.test.ts', name: 'an older copy is set aside' },
  },
  {
    name: 'volumes: the holder file counts after the new role has started',
    file: 'src/hosts/compose/volumes/owning-role.ts',
    from: "files.get('role') === ''",
    to: 'true',
    test: { file: 'test/hosts/compose/storage.test.ts', name: 'only behind the fence' },
  },
  {
    name: "volumes: a claim's only data is set aside",
    file: 'src/preflight/volumes.ts',
    from: 'isDuplicate || claimed.length === 0',
    to: 'true',
    test: { file: 'test/reconcile/preflight/volumes.test.ts', name: 'the only copy' },
  },
];

const NODE_RESTARTS: readonly Mutation[] = [
  {
    name: 'restarts: a rollout does not verify the node',
    file: 'src/plan/restart/rollout.ts',
    from: 'next && asHostPlan(next)',
    to: 'null',
    test: { file: 'test/model/restart-and-rollout.test.ts', name: 'returns with another address' },
  },
  {
    name: 'restarts: a rollout may change the version',
    file: 'src/preflight/scope.ts',
    from: 'this.has(host, restartsService)',
    to: 'false',
    test: { file: 'test/model/restart-and-rollout.test.ts', name: 'the newer image' },
  },
  {
    name: 'restarts: a server probes only its own name before a bootstrap',
    file: 'src/hosts/compose/server-settings.ts',
    from: '...serverAddresses, ',
    to: '',
    test: { file: 'test/hosts/compose/runtime.test.ts', name: 'still probes the other servers' },
  },
];

const lostTest = (name: string) => ({ file: 'test/commands/lost-hosts/replace.long.test.ts', name });
const deadTest = (name: string) => ({ file: 'test/commands/lost-hosts/dead-server.long.test.ts', name });
const replacementTest = (name: string) => ({ file: 'test/model/replacement.test.ts', name });

const LOST_HOSTS: readonly Mutation[] = [
  {
    name: 'lost: etcd is not asked',
    file: 'src/state/lost-hosts/giving-up.ts',
    from: "host.memberActivity === 'silent'",
    to: 'true',
    test: lostTest('etcd still hears'),
  },
  {
    name: 'lost: a host that could start unguarded is given up',
    file: 'src/state/lost-hosts/giving-up.ts',
    from: '!mayStartUnguarded(facts, host)',
    to: 'true',
    test: deadTest('without guards'),
  },
  {
    name: 'lost: another machine is taken for the host',
    file: 'src/state/lost-hosts/unusable-hosts.ts',
    from: '!isFormerHost && isOtherMachine(candidate)',
    to: 'false',
    test: deadTest('stranger.*one merge'),
  },
  {
    name: 'lost: the member is removed before the drain',
    file: 'src/plan/apply/schedule.ts',
    from: 'replacement === undefined || replacement.isDrained',
    to: 'true',
    test: deadTest('a failed drain'),
  },
  {
    name: 'lost: the member is removed for a faulty replacement',
    file: 'src/plan/rules/etcd-membership.ts',
    from: 'if (fault === null) continue;',
    to: 'continue;',
    test: replacementTest('read-only disk during its drain'),
  },
  {
    name: 'lost: the member is removed after a step has failed on its replacement',
    file: 'src/plan/rules/etcd-membership.ts',
    from: 'facts.state.intent.failedHosts?.includes(replacement.name)',
    to: 'false',
    test: replacementTest('a step has failed'),
  },
  {
    name: 'lost: a failed check of the replacement is waived',
    file: 'src/preflight/repairs.ts',
    from: '&& !isPendingReplacement(facts, host)',
    to: '',
    test: replacementTest('is not waived'),
  },
  {
    name: 'lost: the replacement is not checked after its drain',
    file: 'src/reconcile/preflight/gate.ts',
    from: 'blocksAnyOf(fresh, drainedReplacements)',
    to: 'false',
    test: replacementTest('fails a check during its drain'),
  },
  {
    name: 'lost: a rollback waits for a replacement',
    file: 'src/state/lost-hosts/dead-voters.ts',
    from: "kind !== 'apply' && kind !== 'drift'",
    to: 'false',
    test: replacementTest('a rollback removes'),
  },
  {
    name: 'lost: a withdrawn declaration counts',
    file: 'src/plan/rules/lost-hosts-reverted.ts',
    from: 'withdrawal === undefined || forceUnreachable',
    to: 'true',
    test: lostTest('fleet branch has withdrawn'),
  },
  {
    name: 'lost: a name counts in later edits',
    file: 'src/fleet/diff/lost-hosts.ts',
    from: 'base.valid &&',
    to: 'false &&',
    test: lostTest('only in the edit'),
  },
];

const takeOutTest = (name: string) => ({ file: 'test/commands/drain-and-uncordon.long.test.ts', name });

const TAKEN_OUT: readonly Mutation[] = [
  {
    name: 'taken out: a second server may stop',
    file: 'src/plan/rules/drain.ts',
    from: 'each !== host && each.isMember',
    to: 'false',
    test: takeOutTest('no second server stops'),
  },
  {
    name: 'taken out: an apply returns the node to service',
    file: 'src/plan/restart/node-restart.ts',
    from: ' && !host.isTakenOut',
    to: '',
    test: takeOutTest('through a power cycle'),
  },
];

const observerTest = (name: string) => ({ file: 'test/reconcile/executor/run-observer.long.test.ts', name });

const REWINDS_AND_AGE: readonly Mutation[] = [
  {
    name: 'rewind: allow-rollback needs no snapshot',
    file: 'src/commands/recover.ts',
    from: 'snapshot !== null && allowRollback',
    to: 'allowRollback',
    test: restoreTest('no snapshot is named'),
  },
  {
    name: 'rewind: a server needs no free space',
    file: 'src/plan/recovery/rewind.ts',
    from: 'freeBytes < needed',
    to: 'false',
    test: restoreTest('lacks the space'),
  },
  {
    name: 'rewind: snapshots are pruned',
    file: 'src/reconcile/executor/execute-step.ts',
    from: 'keepsAll = facts.state.intent.recovery !== undefined',
    to: 'keepsAll = false',
    test: restoreTest('prunes no snapshot'),
  },
  {
    name: 'observation age: commands notice no sleep',
    file: 'src/commands/execution/clients.ts',
    from: 'clock: Date.now, timeAsleep,',
    to: 'clock: Date.now,',
    test: observerTest('a command notices the sleep'),
  },
  {
    name: 'observation age: a wait for the lock is ignored',
    file: 'src/reconcile/executor/execute-batch.ts',
    from: '&& run.observer.isOutdated',
    to: '&& false',
    test: observerTest('confirm the lock.*no server restarts'),
  },
  {
    name: 'observation age: a partial observation resets it',
    file: 'src/reconcile/executor/run-observer.ts',
    from: 'isComplete && !reusedAnswers?.keepsHealth',
    to: 'true',
    test: observerTest('partial observations'),
  },
];

const BACKUPS_AND_UPGRADES: readonly Mutation[] = [
  {
    name: 'backup: none is planned before the migration to etcd',
    file: 'src/plan/etcd/sqlite-migration.ts',
    from: ', backsUp: true',
    to: '',
    test: { file: 'test/plan/etcd/sqlite-migration.test.ts', name: 'is backed up' },
  },
  {
    name: 'backup: Compose makes none before the migration to etcd',
    file: 'src/hosts/compose/step-scripts.ts',
    from: 'if (backsUp) return',
    to: 'if (false) return',
    test: { file: 'test/hosts/compose/runtime.test.ts', name: 'before a migration' },
  },
  {
    name: 'backup: systemd makes none before the migration to etcd',
    file: 'src/hosts/systemd/runtime.ts',
    from: "step.action === 'stop-service' && step.backsUp",
    to: 'false',
    test: { file: 'test/hosts/systemd/runtime.test.ts', name: 'before a migration' },
  },
  {
    name: 'backup: a start of k3s during the copy is ignored',
    file: 'src/hosts/data-directory/sqlite-backup.sh',
    from: '! is_stopped',
    to: 'false',
    test: { file: 'test/hosts/sqlite-backup.long.test.ts', name: 'systemd.*started during the copy' },
  },
  {
    name: 'upgrade: an agent goes ahead of the servers',
    file: 'src/plan/restart/maintenance/checks.ts',
    from: '!isOlderThan(version, target)',
    to: 'true',
    test: { file: 'test/model/maintenance.test.ts', name: 'an agent ahead of the servers' },
  },
  {
    name: 'upgrade: a crashed agent goes a minor release ahead of the servers',
    file: 'src/plan/restart/maintenance/failed-node.ts',
    from: '(minorReleaseOf(target) ?? 0) <= (minorReleaseOf(oldest) ?? 0)',
    to: 'true',
    test: { file: 'test/model/upgrades.test.ts', name: 'systemd.*a crashed agent gets no minor release' },
  },
  {
    name: 'upgrade: a server is rolled back from a minor release',
    file: 'src/plan/restart/maintenance/roll-back.ts',
    from: 'mayGoBackInPlace(release, version, !host.isOnSqlite)',
    to: 'true',
    test: { file: 'test/model/failed-releases.test.ts', name: 'a crashing minor release is not rolled back' },
  },
  {
    name: 'upgrade: an only server goes back from a minor release in an outage',
    file: 'src/plan/restart/maintenance/repair.ts',
    from: 'mayGoBackInPlace(installed, version, !host.isOnSqlite)',
    to: 'true',
    test: { file: 'test/model/failed-releases.test.ts', name: 'a revert does not take an only server back' },
  },
  {
    name: 'upgrade: a merge spreads a release that has failed in a repair',
    file: 'src/reconcile/executor/run-record.ts',
    from: 'failedInRepair ?? failedLater',
    to: 'failedLater',
    test: { file: 'test/model/failed-releases.test.ts', name: 'a fix whose workloads fail in the repair' },
  },
  {
    name: 'upgrade: an unreadable backup becomes the way back',
    file: 'src/reconcile/executor/execute-step.ts',
    from: '|| canGoBackFromNow(facts)) backups',
    to: '|| true) backups',
    test: { file: 'test/model/failed-releases.test.ts', name: 'three failed releases keep the way back' },
  },
];

const recordTest = (name: string) => ({ file: 'test/commands/merge-prediction/state-record.long.test.ts', name });

const SETUP_AND_REVIEW: readonly Mutation[] = [
  {
    name: 'review: an expired check run counts as an apply that has not failed',
    file: 'src/reconcile/assess/review.ts',
    from: 'return isDirectPush && !hasRuns;',
    to: 'return false;',
    test: recordTest('direct push is not retried'),
  },
  {
    name: 'state record: a plan ignores the halted releases',
    file: 'src/plan/inputs/offline-assumptions.ts',
    from: 'haltedUpgrade: halted,',
    to: '',
    test: recordTest('red until a manual upgrade'),
  },
  {
    name: 'state record: the revert of a failed release is red',
    file: 'src/report/verdict.ts',
    from: 'basis.record.mayBeRepair || report.isDraft',
    to: 'report.isDraft',
    test: recordTest('only a manual run can finish'),
  },
  {
    name: 'init: a secret is replaced without a question',
    file: 'src/init/access/grant-access.ts',
    from: 'await session.questions?.confirm(question, false)',
    to: 'true',
    test: { file: 'test/init/access/grant-access.test.ts', name: 'only if the user agrees' },
  },
  {
    name: "init: the variable's key is authorised although the hosts have another",
    file: 'src/init/access/grant-access.ts',
    from: 'if (hostsWithOtherKey.length > 0) {',
    to: 'if (false) {',
    test: { file: 'test/init/access/grant-access.test.ts', name: 'changes no host' },
  },
  {
    name: 'init: a secret in an unpushed commit is published',
    file: 'src/init/pull-request/commit.ts',
    from: 'workflow === null ? [] : listUnpushed(checkout)',
    to: '[]',
    test: { file: 'test/inventory-editor/unpublished.long.test.ts', name: 'a later commit has deleted' },
  },
  {
    name: 'rollout: the server of an in-cluster Headscale is restarted',
    file: 'src/state/host-facts.ts',
    from: 'this.mayHostHeadscale && isRunningServer',
    to: 'false && isRunningServer',
    test: { file: 'test/docs/samples/collection.test.ts', name: 'finish without it, on Macs$' },
  },
  {
    name: 'turning off: a refusal holds back only its own host',
    file: 'src/plan/apply/turn-off.ts',
    from: 'refused.length > 0 ? stop(refused) : runSteps(hostPlans.flatMap(({ steps }) => steps))',
    to: '{ steps: hostPlans.flatMap(({ steps }) => steps), refused }',
    test: { file: 'test/commands/refused-runs.long.test.ts', name: 'a sleeping agent, turning off' },
  },
  {
    name: 'review: a late index counts as a direct push',
    file: 'src/github/merged-pull-request.ts',
    from: 'late ?? { reason, isDirectPush: false }',
    to: 'late ?? { reason, isDirectPush: true }',
    test: { file: 'test/github/reviewed-plan.test.ts', name: 'late index.*never listed' },
  },
];

const SECOND_CLUSTERS: readonly Mutation[] = [
  {
    name: 'migration: a command runs on the etcd of an unfinished migration',
    file: 'src/plan/next-steps.ts',
    from: 'if (unfinishedMigration.length > 0) return stop(unfinishedMigration);',
    to: '',
    test: { file: 'test/model/sqlite.test.ts', name: 'refuses every command' },
  },
  {
    name: 'recover: a cluster that answers at an unlisted server is restored',
    file: 'src/plan/recovery/reset-checks.ts',
    from: '  checkNoQuorum,\n  checkNoUnlistedApi,',
    to: '  checkNoQuorum,',
    test: { file: 'test/model/unlisted-servers.test.ts', name: 'is refused without any agent' },
  },
  {
    name: 'rejoin: the member of another machine is removed',
    file: 'src/plan/rules/etcd-membership.ts',
    from: '    requireOwnMember,\n',
    to: '',
    test: { file: 'test/model/unlisted-servers.test.ts', name: 'is not rejoined in its place' },
  },
  {
    name: 'removal: an agent leaves before its replacement has joined',
    file: 'src/plan/apply/host-steps.ts',
    from: 'if (premature !== null) return refuseHost(premature);',
    to: '',
    test: { file: 'test/model/added-agents.test.ts', name: 'working agents stay' },
  },
];

const podsTest = (name: string) => ({ file: 'test/commands/upgrade-with-pods.long.test.ts', name });

const PODS_IN_UPGRADES: readonly Mutation[] = [
  {
    name: 'drain: a pod that fits no other node is evicted beside a blocked one',
    file: 'src/cluster/drain/eviction-order.ts',
    from: 'if (!otherNodes.admits(pod)) return LAST;',
    to: '',
    test: { file: 'test/cluster/drain/drain-node.test.ts', name: 'spares a pod that fits no other node' },
  },
  {
    name: 'drain: a blocked pod stays although it would not outlive the restart',
    file: 'src/cluster/drain/eviction.ts',
    from: 'this.#mode.keepsBlocked &&',
    to: '',
    test: podsTest('a patch upgrade on Macs fails'),
  },
  {
    name: 'upgrade: pods stay through a minor release',
    file: 'src/plan/restart/node-restart.ts',
    from: 'minorReleaseOf(action.version) === minorReleaseOf(host.nodeVersion)',
    to: 'true',
    test: podsTest('a minor upgrade under systemd fails'),
  },
  {
    name: 'upgrade: an apply discards the baseline of workloads that the release has broken',
    file: 'src/plan/restart/node-restart.ts',
    from: 'if (findNodeAwaitingWorkloads(facts) === host) return false;',
    to: '',
    test: podsTest('no merge takes the release'),
  },
];

/** Each breaks a safety rule of a command. */
export const COMMAND_MUTATIONS: readonly Mutation[] = [
  ...RECOVERY,
  ...TRUST,
  ...WORKLOADS,
  ...VOLUMES,
  ...NODE_RESTARTS,
  ...LOST_HOSTS,
  ...TAKEN_OUT,
  ...REWINDS_AND_AGE,
  ...BACKUPS_AND_UPGRADES,
  ...SETUP_AND_REVIEW,
  ...SECOND_CLUSTERS,
  ...PODS_IN_UPGRADES,
];
