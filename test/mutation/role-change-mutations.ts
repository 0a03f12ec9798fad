import type { Mutation } from './mutate.js';

const lostTest = (name: string) => ({ file: 'test/engine/commands/lost-hosts/replace.long.test.ts', name });
const deadTest = (name: string) => ({ file: 'test/engine/commands/lost-hosts/dead-server.long.test.ts', name });
const replacementTest = (name: string) => ({ file: 'test/model/replacement.test.ts', name });

const LOST_HOSTS: readonly Mutation[] = [
  {
    name: 'lost: etcd is not asked',
    file: 'src/core/state/lost-hosts/giving-up.ts',
    from: "host.memberActivity === 'silent'",
    to: 'true',
    test: lostTest('etcd still hears'),
  },
  {
    name: 'lost: a host that could start unguarded is given up',
    file: 'src/core/state/lost-hosts/giving-up.ts',
    from: '!mayStartUnguarded(facts, host)',
    to: 'true',
    test: deadTest('without guards'),
  },
  {
    name: 'lost: another machine is taken for the host',
    file: 'src/core/state/lost-hosts/unusable-hosts.ts',
    from: '!isFormerHost && isOtherMachine(candidate)',
    to: 'false',
    test: deadTest('stranger.*one merge'),
  },
  {
    name: 'lost: the member is removed before the drain',
    file: 'src/core/plan/apply/schedule.ts',
    from: 'replacement === undefined || replacement.isDrained',
    to: 'true',
    test: deadTest('a failed drain'),
  },
  {
    name: 'lost: the member is removed for a faulty replacement',
    file: 'src/core/plan/rules/etcd-membership.ts',
    from: 'if (fault === null) continue;',
    to: 'continue;',
    test: replacementTest('read-only disk during its drain'),
  },
  {
    name: 'lost: the member is removed after a step has failed on its replacement',
    file: 'src/core/plan/rules/etcd-membership.ts',
    from: 'facts.state.intent.failedHosts?.includes(replacement.name)',
    to: 'false',
    test: replacementTest('a step has failed'),
  },
  {
    name: 'lost: a failed check of the replacement is waived',
    file: 'src/core/preflight/repairs.ts',
    from: '&& !isPendingReplacement(facts, host)',
    to: '',
    test: replacementTest('is not waived'),
  },
  {
    name: 'lost: the replacement is not checked after its drain',
    file: 'src/engine/reconcile/preflight/gate.ts',
    from: 'blocksAnyOf(fresh, drainedReplacements)',
    to: 'false',
    test: replacementTest('fails a check during its drain'),
  },
  {
    name: 'lost: a rollback waits for a replacement',
    file: 'src/core/state/lost-hosts/dead-voters.ts',
    from: "kind !== 'apply' && kind !== 'drift'",
    to: 'false',
    test: replacementTest('a rollback removes'),
  },
  {
    name: 'lost: a withdrawn declaration counts',
    file: 'src/core/plan/rules/lost-hosts-reverted.ts',
    from: 'withdrawal === undefined || forceUnreachable',
    to: 'true',
    test: lostTest('fleet branch has withdrawn'),
  },
  {
    name: 'lost: a name counts in later edits',
    file: 'src/core/fleet/diff/lost-hosts.ts',
    from: 'base.valid &&',
    to: 'false &&',
    test: lostTest('only in the edit'),
  },
];

const VOLUMES: readonly Mutation[] = [
  {
    name: 'volumes: an older copy is served if there is nothing to copy',
    file: 'src/adapters/hosts/compose/volumes/storage.sh',
    from: 'mkdir -p "$to" && retire "$to"',
    to: 'mkdir -p "$to"',
    test: { file: 'test/adapters/hosts/compose/storage.test.ts', name: 'an older copy is set aside' },
  },
  {
    name: 'volumes: the holder file counts after the new role has started',
    file: 'src/adapters/hosts/compose/volumes/owning-role.ts',
    from: "isFence(files.get('role'))",
    to: 'true',
    test: { file: 'test/adapters/hosts/compose/storage.test.ts', name: 'only behind the fence' },
  },
  {
    name: "volumes: a claim's only data is set aside",
    file: 'src/core/preflight/volumes.ts',
    from: 'isDuplicate || claimed.length === 0',
    to: 'true',
    test: { file: 'test/engine/reconcile/preflight/volumes.test.ts', name: 'the only copy' },
  },
];

const MEMBERSHIP: readonly Mutation[] = [
  {
    name: 'turning off: a refusal holds back only its own host',
    file: 'src/core/plan/apply/turn-off.ts',
    from: 'refused.length > 0 ? stop(refused) : runSteps(hostPlans.flatMap(({ steps }) => steps))',
    to: '{ steps: hostPlans.flatMap(({ steps }) => steps), refused }',
    test: { file: 'test/engine/commands/refused-runs.long.test.ts', name: 'a sleeping agent, turning off' },
  },
  {
    name: 'rejoin: the member of another machine is removed',
    file: 'src/core/plan/rules/etcd-membership.ts',
    from: '    requireOwnMember,\n',
    to: '',
    test: { file: 'test/model/unlisted-servers.test.ts', name: 'is not rejoined in its place' },
  },
  {
    name: 'removal: an agent leaves before its replacement has joined',
    file: 'src/core/plan/apply/host-steps.ts',
    from: 'if (premature !== null) return refuseHost(premature);',
    to: '',
    test: { file: 'test/model/added-agents.test.ts', name: 'working agents stay' },
  },
  {
    name: 'join: a repair waives the version skew of a new member',
    file: 'src/core/preflight/hosts.ts',
    from: 'bindsRepair: true',
    to: '',
    test: { file: 'test/model/incidents/upgrades.test.ts', name: 'the promotion of a drained agent' },
  },
  {
    name: 'adoption: a working server is demoted although no server is lost',
    file: 'src/core/state/adoption.ts',
    from: 'return hasLostServer && kept',
    to: 'return kept',
    test: { file: 'test/model/adopt-survivor.test.ts', name: 'that have lost no third' },
  },
  // Only an oracle of the model detects the next two, so they also show that it is not too lenient.
  {
    name: 'removal: a healthy server leaves while another is taken out',
    file: 'src/core/plan/rules/etcd-membership.ts',
    from: 'host.isHealthyVoter ? requireNoServerOut(facts, host) : null',
    to: 'null',
    test: { file: 'test/model/incidents/upgrades.test.ts', name: 'while another is taken out' },
  },
  {
    name: 'removal: an apply succeeds without naming a Node that the inventory lacks',
    file: 'src/core/diagnosis/views/notes.ts',
    from: 'isEnabled(facts) && listsWholeCluster(facts)',
    to: 'false',
    test: { file: 'test/model/incidents/second-clusters.test.ts', name: 'an agent that no commit has listed' },
  },
];

/** Role changes, removals and rejoins, and turning fleet-role off. */
export const ROLE_CHANGE_MUTATIONS: readonly Mutation[] = [...LOST_HOSTS, ...VOLUMES, ...MEMBERSHIP];
