// `fleet-role init --remove` takes the workflow's access away again. It changes neither the cluster nor any file of the
// repository.

import { allHosts } from '../fleet/fleet.js';
import { isWorkflowPath } from '../github/merge-effect.js';
import { isExample } from '../inventory/paths.js';
import type { Project } from '../inventory-editor/project.js';
import { UserError } from '../messages/errors.js';
import { textBlocks } from '../report/block.js';
import { say, show } from '../terminal/print.js';
import { formatList, namesOf } from '../text/lists.js';
import { count } from '../text/sentences.js';
import { type GitHubRepository, locateOrigin } from '../workstation/github-cli.js';
import { editAuthorizedKeys, keyTag } from './access/authorized-keys.js';
import { listCredentials } from './access/credentials.js';
import { describeChanged } from './access/grant-access.js';
import { findInstalledKeys } from './access/installed-keys.js';
import { knownHostName } from './access/known-hosts.js';
import { type Login, planAccess } from './access/logins.js';
import { reads, SecretStore } from './access/secret-store.js';
import { isBarePublicKey } from './access/workflow-key.js';
import { findOtherInventories } from './inventory/other-inventories.js';
import { intentBlocks } from './next-steps/common-steps.js';
import { isInitBranch, listPullRequests } from './pull-request/open-pull-request.js';
import { requireConfirmation } from './questions.js';
import type { InitSession } from './session.js';
import { choicesIn, chooseNames } from './workflow/existing-workflow.js';
import type { Network } from './workflow/network.js';
import type { Names } from './workflow/workflow-names.js';

const CREATED_BY_USER: Readonly<Partial<Record<Network, string>>> = {
  tailscale: "Tailscale's OAuth client",
  headscale: "Headscale's key",
  'self-hosted': 'the runner',
};

/** Without `github`, as after the repository has been deleted, the key is still revoked on the hosts. */
export async function removeSetUp(
  session: InitSession,
  project: Project,
  github: GitHubRepository | null,
): Promise<void> {
  const { checkout, settings, io, progress } = session;
  const names = chooseNames(project, false);
  const { privateKey, publicKey, knownHosts } = names.keys;
  const workflow = checkout.read(names.path) ?? '';
  if (
    workflow === '' &&
    (await findOtherInventories(session, project)).some(({ location }) => !isExample(location.path))
  )
    throw new UserError(
      `This repository has several inventories, and no workflow here shows which key is that of ${project.source.path}. Nothing was changed. Check out a commit that has its workflow, and run this again.`,
    );
  const { sshUser, network = 'terminal' } = choicesIn(workflow);
  const { logins } = await planAccess(project.fleet, io, settings.sshUser ?? sshUser ?? null);
  const repository = github?.name ?? locateOrigin(checkout).name;
  const tag = keyTag(names, repository);
  const store =
    github && (await progress.during(`Reading ${repository}`, () => new SecretStore(github, workflow, names).load()));
  const pulls = (github ? await listPullRequests(github) : []).filter(({ head }) => isInitBranch(head.ref, names));
  const isStored = (name: string): boolean => store !== null && store.pathsOf(name).length > 0;
  const isForeign = isStored(privateKey) && !isStored(publicKey);
  const credentials = namesOf(listCredentials(project, names, settings)).filter(isStored);
  const kept = credentials.filter((name) => isShared(project, names, name));
  const own = [privateKey, ...credentials, knownHosts, publicKey].filter((name) => !kept.includes(name));
  const toDelete = isForeign ? [] : own.filter(isStored);

  const intents = [`remove the line tagged ${tag} from authorized_keys on ${count(logins.length, 'host')}`];
  if (toDelete.length > 0) intents.unshift(`delete ${formatList(toDelete, toDelete.length)} from ${repository}`);
  show(intentBlocks('init --remove will:', [...intents, ...pulls.map((pull) => `close ${pull.html_url}`)]));
  if (settings.dryRun) return say('This was a dry run. Nothing was changed.');
  await requireConfirmation(session, 'Continue? Without the key, no merge is applied.', false, 'changed');

  const remove = (name: string): Promise<void> =>
    progress.during(`Deleting ${name}`, async () => store?.delete(name), `Deleted ${name}`);
  for (const name of toDelete) if (name !== publicKey && name !== knownHosts) await remove(name);
  for (const { number, html_url: url } of pulls)
    await progress.during(
      'Closing',
      async () => github?.send('PATCH', `pulls/${number}`, { state: 'closed' }),
      `Closed ${url}`,
    );
  const key = store?.variable(publicKey) ?? '';
  const formerTags = store ? (await findInstalledKeys(session, logins, names, store)).formerTags : [];
  const outcomes = await progress.during(
    'Logging in to the hosts',
    () =>
      editAuthorizedKeys(session, logins, { tag, formerTags, publicKey: isBarePublicKey(key) ? key : '', line: '' }),
    (all) => describeChanged('Revoked', all),
  );

  const problems = outcomes.flatMap(({ problem, login }) => (login.isLost ? [] : (problem ?? [])));
  for (const { name, connectionProblem } of allHosts(project.fleet))
    if (connectionProblem !== null) problems.push(`${name} was not contacted. ${connectionProblem.message}`);
  if (github === null) problems.push(`Any secrets of ${repository} remain.`);
  if (isForeign)
    problems.push(
      `init did not create the key in ${privateKey}. Delete its line from authorized_keys on every host, and run "gh secret delete ${privateKey} --repo ${checkout.originName()}".`,
    );
  show(textBlocks(problems));
  // The variables stay until then, because they tell the next run which key to look for, and on which former hosts.
  if (problems.length > 0) throw new UserError('The removal is unfinished. Fix that, and run this again.');
  for (const name of [knownHosts, publicKey]) if (toDelete.includes(name)) await remove(name);

  const lost = outcomes.flatMap(({ problem, login }) => (problem === null ? [] : login.name));
  const former = [...lost, ...listFormerHosts(store?.variable(knownHosts) ?? '', logins)];
  const files = [names.path, names.nightlyPath].filter((path) => checkout.stat(path));
  const leftovers = [...files, CREATED_BY_USER[network] ?? []].flat();
  const lines = [
    `The line tagged ${tag} is gone from ${count(logins.length - lost.length, 'host')}. If your playbook has it, delete it there too.`,
  ];
  if (former.length > 0) lines.push(`These lost or former hosts may still have that line: ${former.join(', ')}.`);
  if (kept.length > 0) lines.push(`Kept ${formatList(kept)}, which another workflow may need.`);
  if (leftovers.length > 0) lines.push(`To set up again, run init. Otherwise, delete ${formatList(leftovers)}.`);
  show(textBlocks(lines));
}

/** A name such as TS_OAUTH_SECRET is not fleet-role's own, so the user may have stored it for something else. */
function isShared({ files, checkout }: Project, { path }: Names, name: string): boolean {
  const readers = [...files.entries.keys()].filter(
    (each) => isWorkflowPath(each) && reads(checkout.read(each) ?? '', name),
  );
  return readers.length === 0 ? !name.startsWith('FLEET_') : readers.some((each) => each !== path);
}

function listFormerHosts(knownHosts: string, logins: readonly Login[]): readonly string[] {
  const current = new Set(logins.map(({ host, port }) => knownHostName(host, port)));
  return [...new Set(knownHosts.match(/^[^#@|\s]\S*/gm))].filter((name) => !current.has(name));
}
