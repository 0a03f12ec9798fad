// Gives the workflow what it needs to log in: an SSH key, the host keys, and any other secrets that it reads.

import { UserError } from '#core/messages/errors.js';
import { formatList, namesOf } from '#core/text/lists.js';
import { count } from '#core/text/sentences.js';
import { say, show } from '#workstation/terminal/print.js';
import { ask } from '#workstation/terminal/prompt.js';
import { CANCELLED } from '../interrupt.js';
import { stepBlocks } from '../next-steps/common-steps.js';
import { policySteps } from '../next-steps/network-steps.js';
import type { InitSession } from '../session.js';
import type { DraftedWorkflow } from '../workflow/draft-workflow.js';
import { type KeyOutcome, keyLine, keyTag } from './authorized-keys.js';
import { type Credential, listCredentials } from './credentials.js';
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
}

/** Without a store, GitHub is taken to have nothing. */
export async function planGrant(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore | null,
): Promise<Grant> {
  const { project, names, text } = workflow;
  const credentials = listCredentials(project, names, session.settings).filter(
    ({ name, isVariable }) => reads(text, name) && !(isVariable ? store?.variable(name) : store?.hasSecret(name)),
  );
  const key = await planKey(session, workflow, store);
  return { key, hasEarlierKey: store?.variable(names.keys.publicKey) !== undefined, credentials };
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
  if (!isOurs || !store.hasSecret(privateKey)) {
    const question = isOurs
      ? `Replace the repository's ${privateKey} with a new key in the environment ${store.environment}?`
      : `Replace the secret ${privateKey}? init did not create it, so it can neither authorise nor revoke that key.`;
    if (await session.questions?.confirm(question, false)) return 'new';
  }
  return isOurs ? planStoredKey(session, workflow, store) : 'foreign';
}

/**
 * Every writer of the repository can edit the variable with the public key, even while an environment protects the
 * secret. The variable therefore counts only if the hosts have that key, and no other, under this repository's tag.
 */
async function planStoredKey(
  session: InitSession,
  { names, access }: DraftedWorkflow,
  store: SecretStore,
): Promise<Grant['key']> {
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
  { access, names, text }: DraftedWorkflow,
  place: string,
): readonly string[] {
  const secrets = [...(grant.key === 'new' ? ['a new SSH key'] : []), ...namesOf(grant.credentials)];
  const users =
    formatList([...new Set(access.logins.flatMap(({ connection }) => connection.user ?? []))]) || 'the SSH user';
  const hosts = count(access.logins.length, 'host');
  const lines: string[] = [];
  if (secrets.length > 0) lines.push(`store ${formatList(secrets, secrets.length)} in ${place}`);
  if (grant.key === 'new')
    lines.push(
      `add the key to authorized_keys of ${users} on ${hosts}${grant.hasEarlierKey ? ', and revoke the earlier one' : ''}`,
    );
  if (grant.key === 'stored') lines.push(`add the workflow's key to authorized_keys of ${users}, where it is missing`);
  if (reads(text, names.keys.knownHosts)) lines.push('give the workflow the host keys that you already trust');
  return lines;
}

export async function grantAccess(
  session: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
  grant: Grant,
): Promise<readonly KeyOutcome[]> {
  const storedKey = grant.key === 'stored' ? store.variable(workflow.names.keys.publicKey) : undefined;
  const outcomes = await (grant.key === 'new'
    ? installNewKey(session, workflow, store)
    : connectHosts(session, workflow, store, storedKey));
  await storeCredentials(session, workflow, store, grant);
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
  // Replacing a key that works would lock the workflow out of every host that cannot get the new one.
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
  { progress }: InitSession,
  workflow: DraftedWorkflow,
  store: SecretStore,
  { key, credentials }: Grant,
): Promise<void> {
  // A client or key with the runner's tag can be created only once the policy has that tag.
  if (key === 'new' || credentials.length > 0) show(stepBlocks(policySteps(workflow)));
  for (const credential of credentials) {
    const { name, isVariable } = credential;
    const value = credential.value ?? (await askFor(credential));
    const write = (): Promise<void> => (isVariable ? store.setVariable(name, value) : store.setSecret(name, value));
    await progress.during(`Storing ${name}`, write, `Stored ${name}`);
  }
}

async function askFor({ prompt, source, isVariable }: Credential): Promise<string> {
  if (source !== undefined) show(stepBlocks([source]));
  for (;;) {
    const answer = await ask(`${prompt}${isVariable ? '' : ' (hidden)'}: `, { isSecret: !isVariable });
    if (answer === null) throw new UserError(CANCELLED);
    if (answer.trim() !== '') return answer.trim();
  }
}
