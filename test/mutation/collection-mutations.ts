import type { Mutation } from './mutate.js';

const LOCK = 'src/adapters/kubernetes/lock/cluster-lock.ts';
const lockTest = (name: string) => ({ file: 'test/adapters/kubernetes/lock/cluster-lock.test.ts', name });
const voteOnlyTest = (name: string) => ({ file: 'test/core/preflight/pods/vote-only.test.ts', name });
const taintsTest = (name: string) => ({ file: 'test/engine/commands/gained-taints.test.ts', name });
const restartTest = (name: string) => ({ file: 'test/engine/commands/one-restart.test.ts', name });

export const COLLECTION_MUTATIONS: readonly Mutation[] = [
  {
    name: 'collection: the expired Lease of a swap is taken',
    file: LOCK,
    from: 'lease.holder === SWAP_HOLDER || !hasExpired',
    to: '!hasExpired',
    test: lockTest('is never taken'),
  },
  {
    name: 'collection: a Lease is taken without an allowance for clock skew',
    file: LOCK,
    from: 'CLOCK_SKEW_SECONDS = 300',
    to: 'CLOCK_SKEW_SECONDS = 0',
    test: lockTest('expired over five minutes ago'),
  },
  {
    name: 'collection: a recovery leaves the swap on the Lease',
    file: 'src/adapters/kubernetes/lock/leases.ts',
    from: ', [SWAP_ID]: null',
    to: '',
    test: lockTest('is taken by a recovery whose snapshot'),
  },
  {
    name: 'collection: the vote-only taint is not foreseen',
    file: 'src/core/preflight/pods/vote-only.ts',
    from: 'secondsLeft(each.node) > 0',
    to: 'false',
    test: voteOnlyTest('would close every server'),
  },
  {
    name: 'collection: the taint is foreseen although the controller sets none',
    file: 'src/adapters/kubernetes/role-controller.ts',
    from: "voteOnly !== 'false'",
    to: 'true',
    test: voteOnlyTest('the controller sets no taint'),
  },
  {
    name: 'collection: a node forgets its taints while it is taken out',
    file: 'src/core/state/restart/gained-taints.ts',
    from: 'stateBeforeRestart(facts, host).taints ?? ',
    to: '',
    test: taintsTest('an uncordon names'),
  },
  {
    name: 'collection: a rollout waits for a halted upgrade',
    file: 'src/core/state/host-facts.ts',
    from: '!isAmong(this.declaredVersion, this.#members.record?.haltedUpgrade)',
    to: 'true',
    test: restartTest('is halted'),
  },
];
