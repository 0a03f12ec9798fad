// Gives the workflow what it needs to log in: an SSH key, the host keys, and any other secrets that it reads.

import { UserError } from '#core/messages/errors.js';
import { manualLink } from '#core/messages/manual.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { say, show } from '#workstation/terminal/print.js';
import { type Step, stepBlocks } from '../next-steps/common-steps.js';
import { policySteps } from '../next-steps/network-steps.js';
import type { InitSession } from '../session.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { type KeyOutcome, keyLine, keyTag } from './authorized-keys.js';
import { askFor, type Credential, listCredentials } from './credentials.js';
import { createEnvironment, listReadersOutside, needsEnvironment } from './environment.js';
import { findInstalledKeys, visitHosts } from './installed-keys.js';
import { updateKnownHosts } from './known-hosts.js';
import { reads, type SecretStore } from './secret-store.js';
import { generateKey, isBarePublicKey } from './workflow-key.js';

interface Grant {
  /** A `stored` key is one that the hosts have already. A `foreign` key is any other, and init never authorises it. */
  readonly key: 'unused' | 'new' | 'stored' | 'foreign';
  readonly hasEarlierKey: boolean;
  /** Those that the workflow reads and GitHub lacks. */
  readonly credentials: readonly Credential[];
  /** The environment that init has to create. */
  readonly newEnvironment: string | null;
  /** The repository's secrets that every branch can read, and that the environment replaces. */
  readonly openCopies: readonly string[];
  /** init has to store or move the Vault password, or to read the logins for a new key with it, but was not given it. */
  readonly awaitsVaultPassword: boolean;
}

/** Without a store, GitHub is taken to have nothing. */
export async function planGrant(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore | null,
): Promise<Grant> {
  const { project, names, text } = workflow;
  const { privateKey, publicKey } = names.keys;
  const known = listCredentials(project, names);
  const used = known.filter(({ name }) => reads(text, name));
  const credentials = used.filter(
    ({ name, isVariable }) => !(isVariable ? store?.variable(name) : store?.hasSecret(name)),
  );
  const confines = store !== null && workflow.isProtected;
  const newEnvironment =
    confines && reads(text, privateKey) && (await needsEnvironment(workflow, store)) ? store.environment : null;
  const isReplaced = (name: string): boolean =>
    confines &&
    store.hasOpenCopy(name) &&
    (reads(text, name) ? store.environmentFor(name) !== null : name.startsWith('FLEET_')) &&
    (name === privateKey || listReadersOutside(project, store, name).length === 0);
  const openCopies = [privateKey, ...namesOf(known)].filter(isReplaced);
  const key = await planKey(session, workflow, store);
  const needsVaultPassword = (each: Credential): boolean =>
    each.setting === 'vaultPassword' &&
    (credentials.includes(each) ||
      (key === 'new' && used.includes(each)) ||
      (confines && store.hasOpenCopy(each.name)));
  const awaitsVaultPassword = session.settings.vaultPassword === null && known.some(needsVaultPassword);
  if (key === 'new' && store !== null && !awaitsVaultPassword) requireAllLogins(workflow);
  return {
    key,
    hasEarlierKey: store?.variable(publicKey) !== undefined,
    credentials,
    newEnvironment,
    openCopies,
    awaitsVaultPassword,
  };
}

/** A host without a login would keep the earlier key, and would not get the new one. */
function requireAllLogins({ access: { unread } }: DraftedWorkflow): void {
  if (unread.length > 0)
    throw new UserError(
      [...unread, 'The key needs the login of every host, so nothing was changed. Fix that, and run this again.'].join(
        '\n',
      ),
    );
}

async function planKey(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore | null,
): Promise<Grant['key']> {
  const { privateKey, publicKey } = workflow.names.keys;
  if (!reads(workflow.text, privateKey)) return 'unused';
  if (store === null || (!store.hasSecret(privateKey) && store.pathsOf(privateKey).length === 0)) return 'new';
  const isOurs = isBarePublicKey(store.variable(publicKey) ?? '');
  const isExposed = workflow.isProtected && !store.isInEnvironment(privateKey);
  if (isOurs && isExposed) return 'new';
  if (!isOurs || !store.hasSecret(privateKey)) {
    const question = isOurs
      ? `Replace the repository's ${privateKey} with a new key in the environment ${store.environment}?`
      : `Replace the secret ${privateKey}? init did not create it, so it can neither authorise nor revoke that key.`;
    if (await session.questions?.confirm(question, false)) return 'new';
  }
  if (isExposed)
    throw new UserError(
      `Every branch can read ${privateKey}, so nothing was changed. Run this again and agree to replace it, or move it to an environment: see ${manualLink('docs/reference/workflow.md#set-up-by-hand')}.`,
    );
  return isOurs ? planStoredKey(session, workflow, store) : 'foreign';
}

/**
 * Every writer of the repository can edit the variable with the public key, even while an environment protects the
 * secret. The variable therefore counts only if the hosts have that key, and no other, under this repository's tag.
 */
async function planStoredKey(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
): Promise<Grant['key']> {
  const { names, access } = workflow;
  const { publicKey } = names.keys;
  const { outcomes, hostsWithStoredKey, hostsWithOtherKey } = await findInstalledKeys(session, access.logins, store);
  if (hostsWithOtherKey.length > 0) {
    say(`The workflow's key on ${formatList(hostsWithOtherKey)} is not the one in ${publicKey}.`);
    if (await session.questions?.confirm('Replace both with a new key?', false)) return 'new';
    throw new UserError(
      `Nothing was changed. Find out who has edited ${publicKey}, or whether a host has missed a new key. Then run this again, and agree to replace the key.`,
    );
  }
  if (hostsWithStoredKey.length > 0) return 'stored';
  requireAllLogins(workflow);
  requireAllHosts(outcomes, `No other host has the key in ${publicKey}, so nothing was changed.`);
  // The user may have authorised the key in a file that init cannot edit. The access test then decides.
  say(`No host has the key in ${publicKey} in its authorized_keys, so init cannot trust it.`);
  return (await session.questions?.confirm('Replace it with a new key?', true)) ? 'new' : 'foreign';
}

function requireAllHosts(outcomes: readonly KeyOutcome[], consequence: string): void {
  const problems = outcomes.flatMap(({ login, isVerified, problem }) => (isVerified || login.isLost ? [] : problem));
  if (problems.length > 0)
    throw new UserError([...problems, `${consequence} Fix that, and run this again.`].join('\n'));
}

export function describeGrant(
  grant: Grant,
  { access, names, spec, text }: DraftedWorkflow,
  placeOf: (name: string) => string,
): readonly string[] {
  const { privateKey } = names.keys;
  const secrets = [...(grant.key === 'new' ? [privateKey] : []), ...namesOf(grant.credentials)];
  const named = [...new Set(access.logins.flatMap(({ connection }) => connection.user ?? []))];
  const isKnown = named.length > 0 && access.unread.length === 0 && !grant.awaitsVaultPassword;
  const users = isKnown ? formatList(named) : 'the SSH user';
  const hosts = isKnown ? count(access.logins.length, 'host') : 'every host';
  const lines: string[] = [];
  if (grant.newEnvironment !== null)
    lines.push(`create the environment ${grant.newEnvironment}, which only workflows on ${spec.branch} can use`);
  for (const [place, group] of Map.groupBy(secrets, placeOf)) {
    const items = group.map((name) => (name === privateKey ? 'a new SSH key' : name));
    lines.push(`store ${formatList(items, items.length)} in ${place}`);
  }
  if (grant.openCopies.length > 0)
    lines.push(`delete the repository's own ${formatList(grant.openCopies, Infinity)}, which every branch can read`);
  if (grant.key === 'new')
    lines.push(
      `add the key to authorized_keys of ${users} on ${hosts}${grant.hasEarlierKey ? ', and revoke the earlier one' : ''}`,
    );
  if (grant.key === 'stored') lines.push(`add the workflow's key to authorized_keys of ${users}, where it is missing`);
  if (reads(text, names.keys.knownHosts)) lines.push('give the workflow the host keys that you already trust');
  return lines;
}

/** Replacing a key that works would lock the workflow out of every host that cannot get the new one. */
export async function checkLogins(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
  { key }: Grant,
): Promise<void> {
  if (key !== 'new') return;
  requireAllLogins(workflow);
  if (store.pathsOf(workflow.names.keys.privateKey).length === 0) return;
  const outcomes = await visitHosts(session, workflow.access.logins, null);
  requireAllHosts(outcomes, 'The key was not replaced, and nothing else was changed.');
}

export async function grantAccess(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
  grant: Grant,
): Promise<readonly KeyOutcome[]> {
  const { progress } = session;
  const { newEnvironment: environment, openCopies } = grant;
  if (environment !== null) {
    const create = (): Promise<void> => createEnvironment(store, environment, workflow.spec.branch);
    await progress.during('Creating the environment', create, `Created the environment ${environment}`);
  }
  const storedKey = grant.key === 'stored' ? store.variable(workflow.names.keys.publicKey) : undefined;
  // The user may not have a password at hand. If the key were replaced first, the workflow would be locked out meanwhile.
  const replacesOpenKey = openCopies.includes(workflow.names.keys.privateKey);
  if (replacesOpenKey) await storeCredentials(session, workflow, store, grant);
  const outcomes = await (grant.key === 'new'
    ? installNewKey(session, workflow, store)
    : connectHosts(session, workflow, store, storedKey));
  if (!replacesOpenKey) await storeCredentials(session, workflow, store, grant);
  for (const name of openCopies)
    await progress.during(`Deleting ${name}`, () => store.deleteOpenCopy(name), `Deleted the repository's own ${name}`);
  return outcomes;
}

/** The secret is deleted first and written last. After an interruption, the next init therefore makes another key. */
async function installNewKey(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
): Promise<readonly KeyOutcome[]> {
  const { privateKey, publicKey } = workflow.names.keys;
  // The user may have been asked since the hosts were last read, so a host may have gone to sleep meanwhile.
  const installed = await findInstalledKeys(session, workflow.access.logins, store);
  const isInUse = store.pathsOf(privateKey).length > 0;
  if (isInUse || installed.dependsOnStoredKey) requireAllHosts(installed.outcomes, 'The key was not replaced.');
  await store.delete(privateKey);
  const key = generateKey();
  const outcomes = await connectHosts(session, workflow, store, key.publicKey, installed.formerTags);
  const storeKey = async (): Promise<void> => {
    await store.setVariable(publicKey, key.publicKey);
    await store.setSecret(privateKey, key.privateKey);
  };
  await session.progress.during('Storing the key', storeKey, 'Stored the new SSH key');
  const missed = outcomes.flatMap(({ login, problem }) => (problem === null ? [] : login.name));
  if (missed.length > 0 && store.variable(publicKey) !== undefined)
    say(`${formatList(missed)} may still accept the earlier key.`);
  return outcomes;
}

/** Authorises the key if init knows it, and stores the host keys. */
async function connectHosts(
  session: InitSession,
  { access: { logins }, names, text: workflow }: DraftedWorkflow,
  store: SecretStore,
  publicKey: string | undefined,
  formerTags: readonly string[] = [],
): Promise<readonly KeyOutcome[]> {
  const { progress } = session;
  const { knownHosts } = names.keys;
  const tag = keyTag(names, store.github.name);
  const edit = publicKey === undefined ? null : { tag, formerTags, publicKey, line: keyLine(publicKey, tag, logins) };
  if (edit === null && !reads(workflow, knownHosts)) return [];
  let outcomes = await visitHosts(session, logins, edit);

  if (reads(workflow, knownHosts)) {
    const stored = store.variable(knownHosts) ?? '';
    const verified = outcomes.flatMap(({ login, isVerified }) => (isVerified ? login : []));
    const { text, missing } = await updateKnownHosts(session, verified, stored);
    if (text !== stored)
      await progress.during('Storing the host keys', () => store.setVariable(knownHosts, text), 'Stored the host keys');
    outcomes = outcomes.map((outcome) => {
      const problem = `No known_hosts file has the key of ${outcome.login.name}. Add it to ${knownHosts} yourself.`;
      return missing.includes(outcome.login) ? { ...outcome, problem } : outcome;
    });
  }
  if (edit !== null) show(stepBlocks([['If your playbook manages authorized_keys, give it this line:', edit.line]]));
  return outcomes;
}

async function storeCredentials(
  { progress, settings }: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
  { key, hasEarlierKey, credentials }: Grant,
): Promise<void> {
  const moved = namesOf(credentials).filter((name) => store.hasOpenCopy(name));
  const sourceOf = ({ name, source }: Credential): readonly Step[] => (source && !moved.includes(name) ? [source] : []);
  // A client or key with the runner's tag can be created only once the policy has that tag.
  if ((key === 'new' && !hasEarlierKey) || credentials.flatMap(sourceOf).length > 0)
    show(stepBlocks(policySteps(workflow)));
  if (moved.length > 0)
    say(
      `Every writer has been able to read ${formatList(moved, Infinity)}. To change a secret instead of entering it again, see ${manualLink('docs/guide/github.md#protect-the-ssh-key')}.`,
    );
  for (const credential of credentials) {
    const { name, isVariable, setting } = credential;
    show(stepBlocks(sourceOf(credential)));
    const value = (setting && settings[setting]) ?? (await askFor(credential));
    const write = (): Promise<void> => (isVariable ? store.setVariable(name, value) : store.setSecret(name, value));
    await progress.during(`Storing ${name}`, write, `Stored ${name}`);
  }
}
