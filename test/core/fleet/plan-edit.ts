import type { Repository } from '#adapters/git/repository.js';
import { planApplyAndUpgrade } from '#core/plan/apply-and-upgrade.js';
import { planInputs } from '#core/plan/inputs/plan-inputs.js';
import { makePlan } from '#core/plan/make-plan.js';
import { readSettings } from '#core/settings/settings.js';
import { readFleets } from '#engine/revisions/read-fleets.js';
import { selectCommits } from '#engine/revisions/select-commits.js';
import { commitOf, type Tree } from '../../helpers/commit-files.js';
import type { Files } from '../../helpers/edits.js';
import { INTENT } from '../../model/requests.js';

/** An INI inventory from one line: `[server] a b x=1 [agent] c`. */
export function ini(words: string): Files {
  return { 'hosts.ini': `${words.replace(/ (?!\w+=)/g, '\n').replaceAll('] ', ']\n')}\n` };
}

/** Plans an edit of a managed fleet offline and without git. A string is an inventory for `ini`. */
export async function planEdit(
  base: Tree | string,
  head: Tree | string = base,
  inputs: Readonly<Record<string, string>> = {},
) {
  const files = async (commit: string) => {
    const given = commit === 'base' ? base : head;
    return commitOf(
      {
        'group_vars/all/enabled.yml': 'fleet_role_enabled: true\n',
        ...(typeof given === 'string' ? ini(given) : given),
      },
      commit,
    );
  };
  const repository = { hasWorkTree: false, resolve: async (ref: string) => ref, files } as unknown as Repository;
  const settings = readSettings((name) => inputs[name] ?? '');
  const commits = await selectCommits(repository, { head: 'head', base: { kind: 'ref', ref: 'base' } }, settings);
  const fleets = await readFleets(repository, commits, settings, () => {});
  const compared = planInputs(fleets.head, fleets.base);
  const plans = compared.map((input) => makePlan(input, INTENT, null));
  const clusters = plans.map(({ cluster }) => cluster);
  const errors = plans.flatMap(({ cluster, refusals }) => [...cluster.problems, ...refusals]);
  const warnings = clusters.flatMap((cluster) => cluster.warnings);
  const roles = clusters.map(({ servers, hosts }) =>
    [...servers, '|', ...hosts.filter(({ role }) => role === 'agent').map(({ name }) => name)].join(' '),
  );
  return {
    cluster: clusters[0],
    /** `SERVERS | AGENTS` for each cluster, or the first error's code. */
    result: errors[0]?.code ?? roles.join(', '),
    error: errors[0],
    errorCodes: errors.map(({ code }) => code),
    warningCodes: warnings.map(({ code }) => code),
    warning: (code: string) => warnings.find((each) => each.code === code),
    listSteps: () =>
      compared
        .flatMap((input) => planApplyAndUpgrade(input, INTENT).steps)
        .map(({ action, host }) => `${action} ${host}`),
    changes: plans.flatMap(({ changes }) => changes.map(({ kind, host }) => `${kind} ${host}`)),
  };
}
