import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as connection from '#adapters/hosts/ssh/connection.js';
import { grantAccess, planGrant } from '#workstation/init/access/grant-access.js';
import { SecretStore } from '#workstation/init/access/secret-store.js';
import { generateKey } from '#workstation/init/access/workflow-key.js';
import { DEFAULT_NAMES as names } from '#workstation/init/workflow/workflow-names.js';
import * as print from '#workstation/terminal/print.js';
import { temporaryFolder } from '../../../helpers/temporary.js';

const [KEY, OTHER_KEY] = [generateKey().publicKey, generateKey().publicKey];
const SECRET = [{ name: 'FLEET_SSH_KEY' }];
const PUBLIC_KEY = [{ name: 'FLEET_SSH_PUBLIC_KEY', value: KEY }];
const PROTECTED = { 'environments/fleet/secrets': SECRET, 'actions/variables': PUBLIC_KEY };
const PROJECT = { sops: { files: [] }, hiddenBy: {}, fleet: { clusters: [] } };
const WORKFLOW = `jobs: { apply: { environment: fleet, env: { KEY: "\${{ secrets.FLEET_SSH_KEY }}" } } }`;
const ASLEEP = null;

const line = (key: string, repository = 'octo/fleet'): string => `restrict ${key} fleet-role:${repository}\n`;
const answering = (answer: boolean) => ({ confirm: vi.fn(async () => answer) });

/**
 * Plans the grant and makes it, on hosts whose scripts run in folders. GitHub redirects the name octo/earlier.
 * @param lists the secrets and variables by their path in GitHub's API.
 * @param files each host's authorized_keys.
 */
async function grant(lists, questions, files: readonly (string | null)[] = [line(KEY)], unread = []) {
  const root = await temporaryFolder('hosts');
  onTestFinished(() => {
    vi.restoreAllMocks();
    rmSync(root, { recursive: true });
  });
  const logins = files.map((text, index) => {
    mkdirSync(`${root}/${index}/.ssh`, { recursive: true });
    writeFileSync(`${root}/${index}/.ssh/authorized_keys`, text ?? '');
    return { name: String(index), jumps: [], connection: {} };
  });
  const connect = (name: string) => ({
    run: async (script: string) =>
      files[name] === ASLEEP
        ? { kind: 'unreachable', message: `${name} is asleep.` }
        : { kind: 'done', stdout: String(execFileSync('sh', ['-c', script, 'sh', `${root}/${name}`])) },
  });
  vi.spyOn(connection, 'createConnector').mockReturnValue({ connect, close: async () => {} });
  for (const name of ['say', 'show']) vi.spyOn(print, name).mockReturnValue();

  let newKey: string | undefined;
  const github = {
    name: 'octo/fleet',
    isInOrganization: true,
    list: async (path: string) => lists[path] ?? [],
    wasNamed: async (name: string) => name === 'octo/earlier',
    send: async (_method, _path, body) => {
      newKey ??= body?.value;
    },
    setSecret: async () => {},
  };
  const store = await new SecretStore(github, WORKFLOW, names).load();
  const workflow = { project: PROJECT, names, text: WORKFLOW, access: { logins, unread } };
  const session = { questions, settings: { parallelism: 1 }, io: {}, progress: { during: (_, work) => work() } };
  const result = await planGrant(session, workflow, store)
    .then((planned) => grantAccess(session, workflow, store, planned).then(() => planned.key))
    .catch((error) => error.message);
  return {
    result,
    newKey,
    files: logins.map(({ name }) => readFileSync(`${root}/${name}/.ssh/authorized_keys`, 'utf8')),
  };
}

describe.each([
  ["the user's key in the environment", { 'environments/fleet/secrets': SECRET }, 'foreign'],
  ["the user's key in the repository", { 'actions/secrets': SECRET }, 'foreign'],
  ["the organisation's key", { 'actions/organization-secrets': SECRET }, 'foreign'],
  ["init's key outside the environment", { 'actions/secrets': SECRET, 'actions/variables': PUBLIC_KEY }, 'stored'],
])('%s', (_, lists, kept) => {
  test('is replaced only if the user agrees, which is not the default', async () => {
    const questions = answering(false);
    expect((await grant(lists, questions)).result).toBe(kept);
    expect(questions.confirm.mock.calls).toEqual([[expect.stringMatching(/^Replace .*FLEET_SSH_KEY/), false]]);
    expect((await grant(lists, answering(true))).result).toBe('new');
  });

  test('stays if init cannot ask', async () => {
    expect((await grant(lists, null)).result).toBe(kept);
  });
});

test('the first key needs no question', async () => {
  expect((await grant({}, { confirm: expect.unreachable }, [''])).result).toBe('new');
});

test.each([
  ['a first key', {}],
  ['a stored key that no other host has', PROTECTED],
])('a host whose login cannot be read stops %s', async (_, lists) => {
  const { result, files, newKey } = await grant(lists, answering(true), [''], ['The user of n2 is encrypted.']);
  expect([result, files, newKey]).toEqual([
    expect.stringMatching(/n2 is encrypted.*nothing was changed/s),
    [''],
    undefined,
  ]);
});

test.each(['octo/fleet', 'octo/earlier'])('a new host gets the key that another has for %s', async (repository) => {
  const { result, files } = await grant(PROTECTED, { confirm: expect.unreachable }, [line(KEY, repository), '']);
  expect([result, files]).toEqual(['stored', [line(KEY, repository), line(KEY)]]);
});

test.each([
  ['the hosts have another key', [line(OTHER_KEY), ''], /Nothing was changed/],
  ['the hosts disagree', [line(KEY), line(OTHER_KEY)], /Nothing was changed/],
  ['the hosts have another key from before a renaming', [line(OTHER_KEY, 'octo/earlier'), line(KEY)], /Nothing was/],
  ['no host has the key', ['', ''], /^foreign$/],
  ['the key is that of another repository', [line(KEY, 'octo/other'), ''], /^foreign$/],
  ["the key is a user's, or commented out", [`${KEY} laptop\n# ${line(KEY)}`, ''], /^foreign$/],
  ['the only host that may have the key is asleep', [ASLEEP, ''], /0 is asleep/],
])("the variable's key changes no host if %s", async (_, before, expected) => {
  const { result, files } = await grant(PROTECTED, answering(false), before);
  expect([result, files]).toEqual([expect.stringMatching(expected), before.map((text) => text ?? '')]);
});

test.each([
  ['after an edit of the variable', PROTECTED, line(OTHER_KEY), ''],
  ['after a renaming and an edit of the variable', PROTECTED, line(OTHER_KEY, 'octo/earlier'), ''],
  ['from a name that GitHub no longer redirects', { 'actions/variables': PUBLIC_KEY }, line(KEY, 'octo/reused'), ''],
  ["but not another repository's", PROTECTED, line(OTHER_KEY) + line(KEY, 'octo/other'), line(KEY, 'octo/other')],
])('a new key revokes the earlier one, %s', async (_, lists, before, kept) => {
  const { files, newKey } = await grant(lists, answering(true), [before]);
  expect(files).toEqual([kept + line(newKey)]);
});

test('a key that only the variable identifies is not replaced while a host that may have it is asleep', async () => {
  const before = line(KEY, 'octo/reused');
  const { result, files } = await grant({ 'actions/variables': PUBLIC_KEY }, null, [before, ASLEEP]);
  expect([result, files[0]]).toEqual([expect.stringMatching(/1 is asleep.*not replaced/s), before]);
});
