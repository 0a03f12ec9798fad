// `fleet-role init --remove` takes the workflow's access away again. It changes neither the cluster nor any file of the
// repository.

import { isWorkflowPath } from '#adapters/github/merge-effect.js';
import { allHosts } from '#core/fleet/fleet.js';
import { isExample } from '#core/inventory/paths.js';
import { UserError } from '#core/messages/errors.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { type GitHubRepository, locateOrigin } from '#workstation/environment/github-cli.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { say, show } from '#workstation/terminal/print.js';
import { keyTag } from './access/authorized-keys.js';
import { listCredentials } from './access/credentials.js';
import { findInstalledKeys, visitHosts } from './access/installed-keys.js';
import { knownHostName } from './access/known-hosts.js';
import { type Login, planAccess } from './access/logins.js';
import { reads, SecretStore } from './access/secret-store.js';
import { isBarePublicKey } from './access/workflow-key.js';
import { findOtherInventories } from './inventory/other-inventories.js';
import { intentBlocks } from './next-steps/common-steps.js';
import { isInitBranch, listPullRequests, type PullRequest } from './pull-request/open-pull-request.js';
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

/** What the set-up has left on GitHub and the hosts. */
interface Removal {
  readonly names: Names;
  readonly network: Network;
  readonly logins: readonly Login[];
  readonly repository: string;
  /** Null if GitHub cannot be used. */
  readonly store: SecretStore | null;
  readonly pulls: readonly PullRequest[];
  /** The user has stored a key of their own, so nothing is deleted. */
  readonly isForeign: boolean;
  readonly toDelete: readonly string[];
  /** The secrets that another workflow may need. */
  readonly kept: readonly string[];
}

/** Without `github`, as after the repository has been deleted, the key is still revoked on the hosts. */
export async function removeSetUp(
  session: InitSession,
  project: Project,
  github: GitHubRepository | null,
): Promise<void> {
  const removal = await planRemoval(session, project, github);
  const { names, logins, repository, pulls, toDelete } = removal;
  const tag = keyTag(names, repository);
  const intents = [`remove the line tagged ${tag} from authorized_keys on ${count(logins.length, 'host')}`];
  if (toDelete.length > 0) intents.unshift(`delete ${formatList(toDelete, toDelete.length)} from ${repository}`);
  show(intentBlocks('init --remove will:', [...intents, ...pulls.map((pull) => `close ${pull.html_url}`)]));
  if (session.settings.dryRun) return say('This was a dry run. Nothing was changed.');
  await requireConfirmation(session, 'Continue? Without the key, no merge is applied.', false, 'changed');
  const lost = await revokeAccess(session, project, removal, tag);
  say(
    `The line tagged ${tag} is gone from ${count(logins.length - lost.length, 'host')}. If your playbook has it, delete it there too.`,
    ...describeLeftovers(project, removal, lost),
  );
}

async function planRemoval(session: InitSession, project: Project, github: GitHubRepository | null): Promise<Removal> {
  const { checkout, settings, io, progress } = session;
  const names = chooseNames(project, false);
  const { privateKey, publicKey, knownHosts } = names.keys;
  const workflow = checkout.read(names.path) ?? '';
  const others = workflow === '' ? await findOtherInventories(session, project) : [];
  if (others.some(({ location }) => !isExample(location.path)))
    throw new UserError(
      `This repository has several inventories, and no workflow here shows which key is that of ${project.source.path}. Nothing was changed. Check out a commit that has its workflow, and run this again.`,
    );
  const { sshUser, network = 'terminal' } = choicesIn(workflow);
  const { logins } = await planAccess(project.fleet, io, settings.sshUser ?? sshUser ?? null);
  const repository = github?.name ?? locateOrigin(checkout).name;
  const store = github && new SecretStore(github, workflow, names);
  // The workflow with the environment may still be in its pull request.
  if (store !== null)
    await progress.during(`Reading ${repository}`, () => store.load(store.environment ?? names.environment));
  const pulls = (github ? await listPullRequests(github) : []).filter(({ head }) => isInitBranch(head.ref, names));
  const isStored = (name: string): boolean => store !== null && store.pathsOf(name).length > 0;
  const isForeign = isStored(privateKey) && !isStored(publicKey);
  const credentials = namesOf(listCredentials(project, names)).filter(isStored);
  const kept = credentials.filter((name) => isShared(project, names, name));
  const own = [privateKey, ...credentials, knownHosts, publicKey].filter((name) => !kept.includes(name));
  const toDelete = isForeign ? [] : own.filter(isStored);
  return { names, network, logins, repository, store, pulls, isForeign, toDelete, kept };
}

/** Returns the lost hosts on which the key could not be revoked. */
async function revokeAccess(
  session: InitSession,
  { checkout, fleet }: Project,
  { names, logins, repository, store, pulls, isForeign, toDelete }: Removal,
  tag: string,
): Promise<readonly string[]> {
  const { progress } = session;
  const { privateKey, publicKey, knownHosts } = names.keys;
  const remove = (name: string): Promise<void> =>
    progress.during(`Deleting ${name}`, async () => store?.delete(name), `Deleted ${name}`);
  for (const name of toDelete) if (name !== publicKey && name !== knownHosts) await remove(name);
  for (const { number, html_url: url } of pulls) {
    const close = async (): Promise<unknown> => store?.github.send('PATCH', `pulls/${number}`, { state: 'closed' });
    await progress.during('Closing', close, `Closed ${url}`);
  }
  const key = store?.variable(publicKey) ?? '';
  const formerTags = store ? (await findInstalledKeys(session, logins, store)).formerTags : [];
  const edit = { tag, formerTags, publicKey: isBarePublicKey(key) ? key : '', line: '' };
  const outcomes = await visitHosts(session, logins, edit);

  const problems = outcomes.flatMap(({ problem, login }) => (login.isLost ? [] : (problem ?? [])));
  for (const { name, connectionProblem } of allHosts(fleet))
    if (connectionProblem !== null) problems.push(`${name} was not contacted. ${connectionProblem.message}`);
  if (store === null) problems.push(`Any secrets of ${repository} remain.`);
  if (isForeign)
    problems.push(
      `init did not create the key in ${privateKey}. Delete its line from authorized_keys on every host, and run "gh secret delete ${privateKey} --repo ${checkout.originName()}".`,
    );
  say(...problems);
  // The variables stay until then, because they tell the next run which key to look for, and on which former hosts.
  if (problems.length > 0) throw new UserError('The removal is unfinished. Fix that, and run this again.');
  for (const name of [knownHosts, publicKey]) if (toDelete.includes(name)) await remove(name);
  return outcomes.flatMap(({ problem, login }) => (problem === null ? [] : login.name));
}

function describeLeftovers({ checkout }: Project, removal: Removal, lost: readonly string[]): readonly string[] {
  const { names, network, logins, store, kept } = removal;
  const current = new Set(logins.map(({ connection }) => knownHostName(connection.host, connection.port)));
  const known = new Set(store?.variable(names.keys.knownHosts)?.match(/^[^#@|\s]\S*/gm));
  const former = [...lost, ...[...known].filter((name) => !current.has(name))];
  const files = [names.path, names.nightlyPath].filter((path) => checkout.stat(path));
  const leftovers = [...files, CREATED_BY_USER[network] ?? []].flat();
  const lines: string[] = [];
  if (former.length > 0) lines.push(`These lost or former hosts may still have that line: ${former.join(', ')}.`);
  if (kept.length > 0) lines.push(`Kept ${formatList(kept)}, which another workflow may need.`);
  if (leftovers.length > 0) lines.push(`To set up again, run init. Otherwise, delete ${formatList(leftovers)}.`);
  return lines;
}

/** A name such as TS_OAUTH_SECRET is not fleet-role's own, so the user may have stored it for something else. */
function isShared({ files, checkout }: Project, { path }: Names, name: string): boolean {
  const readers = [...files.entries.keys()].filter(
    (each) => isWorkflowPath(each) && reads(checkout.read(each) ?? '', name),
  );
  return readers.length === 0 ? !name.startsWith('FLEET_') : readers.some((each) => each !== path);
}
