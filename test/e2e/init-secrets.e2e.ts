// Who can read the secrets once a set-up that began on an open branch has been repeated, and its advice followed.

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { WORKFLOW_PATH } from '#workstation/init/workflow/render-workflow.js';
import { encrypted } from '../helpers/playbooks.js';
import { createAgeKey } from '../helpers/sops.js';
import type { Reply } from '../helpers/workstation.js';
import {
  ENTER,
  entry,
  FIRST,
  github,
  hosts,
  init,
  inventory,
  keysOn,
  logsIn,
  mergeAndPull,
  origin,
  PLANS,
  PUBLIC,
  user,
  YES,
} from './github-set-up.js';

const VAULT: Reply = ['Vault password', 'pw\r'];
const openSecrets = () => [...github.secretsOn('other').keys()].sort();
const opened = (key = undefined) => Promise.all([0, 1].map((index) => logsIn(index, key)));

async function push(files): Promise<void> {
  await user.commit(files);
  await user.git('push', '--quiet');
}

/** Moves a variable of n2 from its line to a Vault file. `isNamed` leaves a template that refers to it. */
function hide(variable: string, isNamed: boolean) {
  const [assignment, value] = new RegExp(` ${variable}=(\\S+)`).exec(entry(1));
  return {
    'hosts.ini': inventory().replace(entry(1), entry(1).replace(assignment, '')),
    'host_vars/n2/vault.yml': encrypted(`${isNamed ? 'hidden' : variable}: ${value}\n`),
    ...(isNamed && { 'host_vars/n2/main.yml': `${variable}: "{{ hidden }}"\n` }),
  };
}

const ROLE = 'k3s_control_node: true\n';
const INVENTORIES = {
  plain: () => ({}),
  'an encrypted login': () => hide('ansible_user', true),
  'an encrypted role': () => ({
    'hosts.ini': `[k3s_cluster]\n${entry(0)} k3s_control_node=true\n${entry(1)}\n`,
    'host_vars/n2.yml': encrypted(ROLE),
  }),
};

beforeEach(() => {
  const { runJob } = github;
  // The job plan runs the bundle, and gets the Vault password only if its workflow and its branch allow that.
  github.runJob = async (event, form) => {
    if (event.name !== 'pull_request') return runJob(event, form);
    const { jobs } = parse(
      await origin.repository.git('show', `${event.payload.pull_request.head.sha}:${WORKFLOW_PATH}`),
    );
    const password =
      jobs.plan.steps.at(-1).with['vault-password'] && github.secretsOn('other').get('FLEET_VAULT_PASSWORD');
    return (
      (await origin.run(event, { inputs: { inventory: 'hosts.ini', 'vault-password': password ?? '' } })).exitCode === 0
    );
  };
});

/** Returns the key, which every branch can read. */
async function setUpOnOpenBranch(files, options = PUBLIC): Promise<string> {
  await push(files);
  await (Object.keys(files).length === 0 ? init(options) : init(`${options} -J`, [VAULT, YES]));
  await mergeAndPull();
  return github.secrets.get('FLEET_SSH_KEY');
}

/** Runs an init that must refuse, and leave GitHub, the hosts and the clone as they are. */
async function refused(options: string, replies: readonly Reply[]): Promise<string> {
  const state = async () => [
    github.writes,
    await keysOn(0),
    await keysOn(1),
    await user.git('status', '--short', '--branch'),
  ];
  const before = await state();
  const output = await init(options, replies, 1);
  expect(await state(), output).toEqual(before);
  return output;
}

const cross = (...lists) =>
  lists.reduce((rows, list) => rows.flatMap((row) => list.map((each) => [...row, each])), [[]]);
const USERS_AND_INVENTORIES = cross(['admin', 'write'], Object.keys(INVENTORIES));

describe.each([
  ['no protection', {}],
  ['a ruleset against force pushes and deletion', { rules: ['non_fast_forward', 'deletion'] }],
])('with %s', (_, protection) => {
  test.each(USERS_AND_INVENTORIES)('the role %s keeps the set-up of an inventory with %s', async (role, kind) => {
    const key = await setUpOnOpenBranch(INVENTORIES[kind]());
    Object.assign(github.protection, protection);
    github.role = role;
    const earlier = github.writes.length;
    await init('', [YES]);
    expect(github.writes.slice(earlier)).toEqual(['POST actions/workflows/fleet-role.yml/dispatches']);
    expect(await opened(key)).toEqual([true, true]);
  });
});

describe.each([
  ['a ruleset that requires pull requests', { rules: ['pull_request'] }],
  ['a ruleset that restricts updates', { rules: ['deletion', 'update'] }],
  ['a classic rule that restricts who can push', { classic: { restrictions: { users: [], teams: [], apps: [] } } }],
  ['a classic rule against force pushes', { classic: { allow_force_pushes: { enabled: false } } }],
])('with %s', (_, protection) => {
  test.each(USERS_AND_INVENTORIES)('the role %s confines the secrets of an inventory with %s', async (role, kind) => {
    const oldKey = await setUpOnOpenBranch(INVENTORIES[kind]());
    Object.assign(github.protection, protection);
    github.role = role;
    if (role === 'write') {
      expect(await refused('', [])).toMatch(/Ask one to run init, or to create the environment fleet and restrict it/);
      github.protection.addEnvironment('fleet', ['main']);
    }
    if (kind === 'an encrypted role') {
      expect(await refused('', [ENTER, VAULT])).toContain('Run "fleet-role init -J"');
      expect(await refused('-J', [VAULT, ENTER])).toMatch(
        /Every writer can read FLEET_VAULT_PASSWORD.*To avoid that, decrypt/,
      );
      await push({ 'host_vars/n2.yml': ROLE });
    }
    const output = await init('', kind === 'plain' ? [ENTER] : [ENTER, VAULT]);
    expect(output).toMatch(/authorized_keys of (?:.* on 2 hosts|the SSH user on every host), and revoke/);
    expect([openSecrets(), await opened(oldKey), await opened()]).toEqual([[], [false, false], [true, true]]);
    await mergeAndPull();
    expect(await init('', [YES])).toContain('The access test passed on main');
    expect(openSecrets()).toEqual([]);
  });
});

describe('once main is protected', () => {
  const protect = () => Object.assign(github.protection, { rules: ['update'] });

  test.each([
    ['an address that a template names', () => hide('ansible_host', true)],
    ['an address that nothing names', () => hide('ansible_host', false)],
    ['a user that nothing names', () => hide('ansible_user', false)],
    [
      "a Mac's node address",
      () => {
        const files = hide('github_runner_cluster_node_address', true);
        return {
          ...files,
          'hosts.ini': files['hosts.ini'].replace('server', 'github_runner_cluster').replace('[agent]\n', ''),
        };
      },
    ],
  ])('the Vault password leaves the repository if it hides %s', async (what, files) => {
    const oldKey = await setUpOnOpenBranch(files());
    protect();
    // Without the password, a Mac's inventory is not valid enough for a set-up.
    await (what.includes('Mac') ? init('-J', [VAULT, ENTER]) : init('', [ENTER, VAULT]));
    expect([openSecrets(), await opened(oldKey), await opened()]).toEqual([[], [false, false], [true, true]]);
    expect(origin.github.checkRuns.at(-1).summary).not.toMatch(/encrypted|password/);
  });

  test('the key is replaced as the guide says, and no user is assumed for a host whose user is encrypted', async () => {
    protect();
    await push(hide('ansible_user', false));
    await init(`${PUBLIC} -J`, [VAULT, ENTER]);
    await mergeAndPull();
    const { secrets } = github.protection.environments.get('fleet');
    const oldKey = secrets.get('FLEET_SSH_KEY');
    secrets.delete('FLEET_SSH_KEY');
    await init('', [ENTER, VAULT]);
    expect([github.pulls.length, await opened(oldKey), await opened()]).toEqual([1, [false, false], [true, true]]);
  });

  test('an owner may agree to leave the Vault password with the plan of encrypted roles, but no other secret', async () => {
    await setUpOnOpenBranch(INVENTORIES['an encrypted role']());
    protect();
    await init('-J', [VAULT, YES]);
    expect([openSecrets(), await opened()]).toEqual([['FLEET_VAULT_PASSWORD'], [true, true]]);
  });

  test('a workflow that only plans loses a password that it needed only for an address', async () => {
    await setUpOnOpenBranch(hide('github_runner_cluster_node_address', true), PLANS);
    expect(openSecrets()).toEqual(['FLEET_VAULT_PASSWORD']);
    protect();
    await init('', [ENTER, VAULT]);
    expect(openSecrets()).toEqual([]);
  });

  test('a wrong password, a sleeping host and a missing SOPS key each change nothing', async () => {
    const oldKey = await setUpOnOpenBranch(hide('ansible_user', true));
    protect();
    expect(await refused('', [ENTER, ['Vault password', 'wrong\r']])).toContain('cannot be decrypted');
    await hosts[1].sshd.pause();
    expect(await refused('', [ENTER, VAULT])).toMatch(/n2: .*nothing else was changed/);
    await hosts[1].sshd.resume();

    const { encrypt } = await createAgeKey(user);
    await push({ 'host_vars/n1.sops.yml': await encrypt(`ansible_user: ${hosts[0].account.name}\n`) });
    await user.write('../.config/sops/age/keys.txt', '');
    expect(await refused('-J', [VAULT])).toMatch(/ansible_user of n1 .*SOPS_AGE_KEY.*needs the login of every host/);
    expect(await opened(oldKey)).toEqual([true, true]);
  });

  test('a password that the user has given the job plan is taken from it, or else init does not store it', async () => {
    protect();
    await push(hide('ansible_user', true));
    await init(PUBLIC, [ENTER, VAULT]);
    await mergeAndPull();
    const text = await readFile(join(user.repository, WORKFLOW_PATH), 'utf8');
    const edited = text.replace(
      /inventory: hosts.ini\n/,
      (line) => `${line}          vault-password: \${{ secrets.FLEET_VAULT_PASSWORD }}\n`,
    );
    await push({ [WORKFLOW_PATH]: `${edited}# Mine\n` });
    expect(await refused('-J', [VAULT, ['Replace your', 'n']])).toContain('Remove it from the job that plans');
    await push({ [WORKFLOW_PATH]: edited });
    await init('-J', [VAULT, ENTER]);
    expect([openSecrets(), await readFile(join(user.repository, WORKFLOW_PATH), 'utf8')]).toEqual([[], text]);
  });

  test("init suggests No for the owner's runner, and for a Headscale URL that writers can edit", async () => {
    protect();
    expect(await refused(`${FIRST} --network self-hosted`, [ENTER])).toContain('any branch can use your runner');
    const [, variable] = /with the URL in (\w+)/.exec(await refused(`${FIRST} --network headscale`, [ENTER]));
    await push({ 'group_vars/all.yml': `${variable}: https://headscale.example.org\n` });
    await init(`${FIRST} --network headscale`, [ENTER, ['Headscale key', 'the-key\r']]);
    expect([openSecrets(), github.variables.has('HEADSCALE_URL')]).toEqual([[], false]);
  });
});
