import type { Mutation } from './mutate.js';

const recordTest = (name: string) => ({
  file: 'test/engine/commands/merge-prediction/state-record.long.test.ts',
  name,
});

const namesTest = (name: string) => ({ file: 'test/engine/commands/removed-names.long.test.ts', name });

const environmentTest = (name: string) => ({ file: 'test/workstation/init/access/environment.test.ts', name });

const REVIEW: readonly Mutation[] = [
  {
    name: "init: the environment's policy is not read back",
    file: 'src/workstation/init/access/environment.ts',
    from: "!== 'restricted') throw openEnvironment(name, branch);",
    to: "=== 'missing') return;",
    test: environmentTest('a policy that GitHub has not stored'),
  },
  {
    name: 'init: an environment that admits a further branch is used',
    file: 'src/workstation/init/access/environment.ts',
    from: 'policies.every(',
    to: 'policies.some(',
    test: environmentTest('stays as it is'),
  },
  {
    name: 'inputs: a mistyped dry-run is ignored',
    file: 'src/engine/commands/invocation/invoke.ts',
    from: 'frontEnd.givenInputs ?? []',
    to: '[]',
    test: namesTest('a mistyped input fails a merge'),
  },
  {
    name: 'review: a push that renames a removed variable changes roles',
    file: 'src/engine/reconcile/assess/assess.ts',
    from: 'if (applied?.removedName)',
    to: 'if (false)',
    test: namesTest('a direct push of the new name'),
  },
  {
    name: 'review: an expired check run counts as an apply that has not failed',
    file: 'src/engine/reconcile/assess/review.ts',
    from: 'return isDirectPush && !hasRuns;',
    to: 'return false;',
    test: recordTest('direct push is not retried'),
  },
  {
    name: 'state record: a plan ignores the halted releases',
    file: 'src/core/plan/inputs/offline-assumptions.ts',
    from: 'haltedUpgrade: halted,',
    to: '',
    test: recordTest('red until a manual upgrade'),
  },
  {
    name: 'state record: the revert of a failed release is red',
    file: 'src/core/report/verdict.ts',
    from: 'basis.record.mayBeRepair || report.isDraft',
    to: 'report.isDraft',
    test: recordTest('only a manual run can finish'),
  },
  {
    name: 'state record: a merge that lacks the applied commit is green',
    file: 'src/core/plan/merge-basis.ts',
    from: " || (offBranch !== undefined && offBranch.isInMerge !== 'yes')",
    to: '',
    test: recordTest('other edits are red until that branch is merged'),
  },
  {
    name: 'nightly check: the upgrade that ends the advised apply is not named',
    file: 'src/core/plan/next-apply/possible-restarts.ts',
    from: 'return runsOlderVersion(host) || ',
    to: 'return ',
    test: { file: 'test/core/report/common-checks.long.test.ts', name: 'after an upgrade has stalled' },
  },
  {
    name: 'review: a late index counts as a direct push',
    file: 'src/adapters/github/merged-pull-request.ts',
    from: 'late ?? { reason, isDirectPush: false }',
    to: 'late ?? { reason, isDirectPush: true }',
    test: { file: 'test/adapters/github/reviewed-plan.test.ts', name: 'late index.*never listed' },
  },
];

const SETUP: readonly Mutation[] = [
  {
    name: 'init: any digest counts as that of an unedited workflow',
    file: 'src/workstation/init/workflow/digest-line.ts',
    from: '?.[1] === digestOf(withoutDigestLine(text))',
    to: ' !== null',
    test: { file: 'test/workstation/init/workflow/existing-workflow.long.test.ts', name: 'an edit of a comment' },
  },
  {
    name: 'init: a secret is replaced without a question',
    file: 'src/workstation/init/access/grant-access.ts',
    from: 'await session.questions?.confirm(question, false)',
    to: 'true',
    test: { file: 'test/workstation/init/access/grant-access.test.ts', name: 'only if the user agrees' },
  },
  {
    name: "init: the variable's key is authorised although the hosts have another",
    file: 'src/workstation/init/access/grant-access.ts',
    from: 'if (hostsWithOtherKey.length > 0) {',
    to: 'if (false) {',
    test: { file: 'test/workstation/init/access/grant-access.test.ts', name: 'changes no host' },
  },
  {
    name: 'init: a new key is made although a login cannot be read',
    file: 'src/workstation/init/access/grant-access.ts',
    from: 'if (unread.length > 0)',
    to: 'if (false)',
    test: { file: 'test/workstation/init/access/grant-access.test.ts', name: 'cannot be read' },
  },
  {
    name: 'init: a classic rule is no protection',
    file: 'src/workstation/environment/github-cli.ts',
    from: 'details.protection?.enabled !== false',
    to: 'false',
    test: { file: 'test/workstation/init/workflow/draft-workflow.test.ts', name: 'agree on whether' },
  },
  {
    name: 'init: an encrypted address gives every writer the key',
    file: 'src/workstation/init/workflow/decryption.ts',
    from: ' && !areSecretsConfined',
    to: '',
    test: { file: 'test/workstation/init/workflow/draft-workflow.test.ts', name: 'plan gets the key' },
  },
  {
    name: 'init: a secret in an unpushed commit is published',
    file: 'src/workstation/init/pull-request/commit.ts',
    from: 'workflow === null ? [] : listUnpushed(checkout)',
    to: '[]',
    test: { file: 'test/workstation/inventory-editor/unpublished.long.test.ts', name: 'a later commit has deleted' },
  },
];

const hostTextTest = { file: 'test/engine/commands/invocation/host-text.test.ts', name: 'eight characters' };

const HOST_TEXT: readonly Mutation[] = [
  {
    name: 'secrets: a cut leaves half of an encrypted value',
    file: 'src/engine/revisions/secrets/placeholders.ts',
    from: 'widenCuts(text, spellings)',
    to: 'text',
    test: hostTextTest,
  },
  {
    name: 'secrets: a colour hides a secret from the masks',
    file: 'src/adapters/hosts/remote/redact-secrets.ts',
    from: 'output.replace(ESCAPE_SEQUENCE, stripVTControlCharacters)',
    to: 'output',
    test: hostTextTest,
  },
  {
    name: 'secrets: a password with a slash stays in a URL',
    file: 'src/adapters/hosts/remote/redact-secrets.ts',
    from: '.replace(URL_WITH_COLON,',
    to: '.replace(/$^/,',
    test: hostTextTest,
  },
];

const forecastTest = (name: string) => ({ file: 'test/engine/commands/merge-prediction/forecast.long.test.ts', name });

const FORECAST: readonly Mutation[] = [
  {
    name: 'forecast: a Job leaves a mark',
    file: 'src/core/preflight/forecast.ts',
    from: " && code !== 'jobs'",
    to: '',
    test: forecastTest('a Job had outlasted'),
  },
  {
    name: "forecast: a manual run's override lifts a mark",
    file: 'src/engine/commands/invocation/invoke.ts',
    from: "=== 'workflow_dispatch';",
    to: "=== '';",
    test: forecastTest('an override in the workflow file'),
  },
];

/** The review of a pull request, the state record, `init` and the secrets in reports. */
const nightlyTest = (name: string) => ({ file: 'test/engine/commands/nightly-faults.long.test.ts', name });

const NIGHTLY: readonly Mutation[] = [
  {
    name: 'nightly: an error of a status that the comparison lacks is dropped',
    file: 'src/core/status/find-faults.ts',
    from: '(differs || !isError)',
    to: 'true',
    test: nightlyTest('the error certificate-expired'),
  },
  {
    name: 'nightly: an unread measurement fails the job',
    file: 'src/core/operations/code-properties.ts',
    from: "'unknown-state': { nightly: null }",
    to: "'unknown-state': { nightly: 'fails' }",
    test: nightlyTest('cannot be read'),
  },
  {
    name: 'nightly: snapshots that are turned off open the issue',
    file: 'src/core/status/datastore-problems.ts',
    from: 'scheduleOf(host) === SCHEDULE',
    to: 'true',
    test: nightlyTest('turned off open the issue'),
  },
  {
    name: 'nightly: a new cluster opens the issue',
    file: 'src/core/status/datastore-problems.ts',
    from: ' && !isNew(host)',
    to: '',
    test: nightlyTest('yet to begin'),
  },
];

export const GITHUB_MUTATIONS: readonly Mutation[] = [...REVIEW, ...FORECAST, ...NIGHTLY, ...SETUP, ...HOST_TEXT];
