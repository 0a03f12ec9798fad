// Gives the workflow what it needs to log in: an SSH key, the host keys, and any other secrets that it reads.

import { UserError } from '../../messages/errors.js';
import { formatList, namesOf } from '../../text/lists.js';
import { count } from '../../text/sentences.js';
import { show } from '../print.js';
import { ask } from '../prompt.js';
import { editAuthorizedKeys, type KeyOutcome, keyLine, keyTag } from './authorized-keys.js';
import { stepBlocks } from './common-steps.js';
import { type Credential, listCredentials } from './credentials.js';
import type { DraftedWorkflow } from './draft-workflow.js';
import type { GitHubRepository } from './github-cli.js';
import { CANCELLED } from './interrupt.js';
import { updateKnownHosts } from './known-hosts.js';
import { policySteps } from './network-steps.js';
import { keyNames, reads, type SecretStore } from './secret-store.js';
import type { InitSession } from './session.js';
import { generateKey, isBarePublicKey } from './workflow-key.js';

export interface Grant {
  /** A `foreign` key was stored by the user, so init does not know its public key. */
  readonly key: 'unused' | 'new' | 'stored' | 'foreign';
  readonly storesHostKeys: boolean;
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
  return { key, storesHostKeys: reads(text, keyNames(names).knownHosts), credentials };
}

async function planKey(
  { questions }: InitSession,
  { names, text }: DraftedWorkflow,
  store: SecretStore | null,
): Promise<Grant['key']> {
  const { privateKey, publicKey } = keyNames(names);
  if (!reads(text, privateKey)) return 'unused';
  if (store === null || (!store.hasSecret(privateKey) && store.pathsOf(privateKey).length === 0)) return 'new';
  const isOurs = isBarePublicKey(store.variable(publicKey) ?? '');
  if (isOurs && store.hasSecret(privateKey)) return 'stored';
  const question = isOurs
    ? `Replace the repository's ${privateKey} with a new key in the environment ${store.environment}?`
    : `Replace the secret ${privateKey}? init did not create it, so it can neither authorise nor revoke that key.`;
  if (await questions?.confirm(question, false)) return 'new';
  return isOurs ? 'stored' : 'foreign';
}

export function describeGrant(grant: Grant, { access }: DraftedWorkflow, place: string): readonly string[] {
  const secrets = [...(grant.key === 'new' ? ['a new SSH key'] : []), ...namesOf(grant.credentials)];
  const users = formatList([...new Set(access.logins.flatMap(({ user }) => user ?? []))]) || 'the SSH user';
  const hosts = count(access.logins.length, 'host');
  const lines: string[] = [];
  if (secrets.length > 0) lines.push(`store ${formatList(secrets, secrets.length)} in ${place}`);
  if (grant.key === 'new') lines.push(`add the key to authorized_keys of ${users} on ${hosts}`);
  if (grant.key === 'stored') lines.push(`add the workflow's key to authorized_keys of ${users}, where it is missing`);
  if (grant.storesHostKeys) lines.push('give the workflow the host keys that you already trust');
  return lines;
}

export async function grantAccess(
  session: InitSession,
  github: GitHubRepository,
  workflow: DraftedWorkflow,
  store: SecretStore,
  grant: Grant,
): Promise<readonly KeyOutcome[]> {
  const { names } = workflow;
  let publicKey = grant.key === 'stored' ? store.variable(keyNames(names).publicKey) : undefined;
  if (grant.key === 'new' && store.pathsOf(keyNames(names).privateKey).length > 0)
    await requireAllHosts(session, workflow);
  if (grant.key === 'new')
    publicKey = await session.progress.during(
      'Storing a key',
      () => storeNewKey(workflow, store),
      'Stored a new SSH key',
    );
  const outcomes = await connectHosts(session, workflow, store, {
    ...grant,
    publicKey,
    tag: keyTag(names, github.name),
  });
  await storeCredentials(session, workflow, store, grant);
  return outcomes;
}

/** Replacing a key that works would lock the workflow out of every host that cannot get the new one. */
async function requireAllHosts(session: InitSession, { access }: DraftedWorkflow): Promise<void> {
  const logins = access.logins.filter(({ isLost }) => !isLost);
  const outcomes = await session.progress.during('Logging in to the hosts', () =>
    editAuthorizedKeys(session, logins, null),
  );
  const problems = outcomes.flatMap(({ isVerified, problem }) => (isVerified ? [] : problem));
  if (problems.length > 0)
    throw new UserError([...problems, 'The key was not replaced. Fix that, and run this again.'].join('\n'));
}

/**
 * Returns the public key. The secret is written last, so after an interruption there is either a matching pair or no
 * secret.
 */
async function storeNewKey({ names }: DraftedWorkflow, store: SecretStore): Promise<string> {
  const { privateKey, publicKey } = keyNames(names);
  const key = generateKey();
  await store.delete(privateKey);
  await store.setVariable(publicKey, key.publicKey);
  await store.setSecret(privateKey, key.privateKey);
  return key.publicKey;
}

/** Authorises the key if init knows it, and stores the host keys. */
async function connectHosts(
  session: InitSession,
  { access: { logins }, names }: DraftedWorkflow,
  store: SecretStore,
  { publicKey, tag, storesHostKeys }: { publicKey: string | undefined; tag: string; storesHostKeys: boolean },
): Promise<readonly KeyOutcome[]> {
  const { progress } = session;
  const edit = publicKey === undefined ? null : { publicKey, tag, line: keyLine(publicKey, tag, logins) };
  if (edit === null && !storesHostKeys) return [];
  let outcomes = await progress.during(
    'Logging in to the hosts',
    () => editAuthorizedKeys(session, logins, edit),
    (all) => describeChanged('Authorised', all),
  );

  if (storesHostKeys) {
    const { knownHosts } = keyNames(names);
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

export function describeChanged(verb: string, outcomes: readonly KeyOutcome[]): string | undefined {
  const changed = outcomes.flatMap(({ login, isChanged }) => (isChanged ? login.name : []));
  return changed.length === 0 ? undefined : `${verb} the key on ${formatList(changed)}`;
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
