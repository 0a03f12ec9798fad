import { describe, expect, test, vi } from 'vitest';
import { planGrant } from '../../../src/cli/init/grant-access.js';
import { SecretStore } from '../../../src/cli/init/secret-store.js';
import { generateKey } from '../../../src/cli/init/workflow-key.js';
import { DEFAULT_NAMES } from '../../../src/cli/init/workflow-names.js';

const SECRET = [{ name: 'FLEET_SSH_KEY' }];
const PUBLIC_KEY = [{ name: 'FLEET_SSH_PUBLIC_KEY', value: generateKey().publicKey }];
const PROJECT = { sops: { files: [] }, fleet: { clusters: [] } };
const WORKFLOW = `jobs: { apply: { environment: fleet, env: { KEY: "\${{ secrets.FLEET_SSH_KEY }}" } } }`;

/** `lists` has the secrets and variables by their path in GitHub's API. */
async function planKey(lists, questions) {
  const github = { isInOrganization: true, list: async (path: string) => lists[path] ?? [] };
  const store = await new SecretStore(github, WORKFLOW, DEFAULT_NAMES).load();
  const workflow = { project: PROJECT, names: DEFAULT_NAMES, text: WORKFLOW };
  return (await planGrant({ questions, settings: {} }, workflow, store)).key;
}

describe.each([
  ["the user's key in the environment", { 'environments/fleet/secrets': SECRET }, 'foreign'],
  ["the user's key in the repository", { 'actions/secrets': SECRET }, 'foreign'],
  ["the organisation's key", { 'actions/organization-secrets': SECRET }, 'foreign'],
  ["init's key outside the environment", { 'actions/secrets': SECRET, 'actions/variables': PUBLIC_KEY }, 'stored'],
])('%s', (_, lists, kept) => {
  test('is replaced only if the user agrees, which is not the default', async () => {
    const confirm = vi.fn(async () => false);
    expect(await planKey(lists, { confirm })).toBe(kept);
    expect(confirm.mock.calls).toEqual([[expect.stringMatching(/^Replace .*FLEET_SSH_KEY/), false]]);
    expect(await planKey(lists, { confirm: async () => true })).toBe('new');
  });

  test('stays if init cannot ask', async () => {
    expect(await planKey(lists, null)).toBe(kept);
  });
});

test('the first key needs no question', async () => {
  expect(await planKey({}, { confirm: expect.unreachable })).toBe('new');
});
