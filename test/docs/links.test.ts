import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { TOOLS } from '../../src/fleet/tools/tools.js';
import { RELEASES } from '../contract/releases.js';
import { anchorsOf, read, root } from './markdown.js';

// Check runs, issues and logs keep the links that a release printed, and users have copied its examples.

/** By the first release that had them. The links to message codes come from the recorded releases. */
const RELEASED_LINKS: Readonly<Record<string, readonly string[]>> = {
  f513c13: ['README.md#the-node-guards'],
  '86afccf': ['docs/rules.md#guards-on-every-node'],
  '8edb098': [
    'README.md#set-up-the-workflow',
    'docs/operations.md#adopt-a-cluster',
    'docs/operations.md#move-the-only-server',
    'docs/plan.schema.json',
    'docs/status.schema.json',
  ],
  '31807f8': [
    'docs/recovery.md#if-the-servers-disagree-afterwards',
    'docs/status.md#remedies',
    'docs/stored-formats.md#manual-removal',
  ],
  '550d7f7': [
    'docs/maintenance.md#go-back',
    'docs/maintenance.md#known-issues',
    'docs/maintenance.md#the-command',
    'docs/playbooks.md',
    'docs/role-change.md',
    'docs/security.md',
  ],
  '2756eb0': [
    'docs/drain.md#if-it-never-returns',
    'docs/github.md#protect-the-ssh-key',
    'docs/maintenance.md#renew-certificates',
    'docs/operations.md#add-a-node',
    'docs/operations.md#without-a-spare-agent',
    'docs/playbooks.md#one-node-at-a-time',
    'docs/recovery.md#restore-a-snapshot',
    'docs/role-change.md#the-server-token',
    'docs/upgrading.md',
  ],
  '9288169': [
    'docs/README.md',
    'docs/add-node.md',
    'docs/cli.md#shell-completion',
    'docs/drain.md',
    'docs/drift.md',
    'docs/dynamic-inventories.md',
    'docs/inventory.md',
    'docs/maintenance.md',
    'docs/messages.md',
    'docs/move-server.md',
    'docs/operations.md',
    'docs/playbooks.md#exadevgithub_runner',
    'docs/playbooks.md#k3s-ansible',
    'docs/playbooks.md#other-tools',
    'docs/playbooks.md#pyratlabs',
    'docs/playbooks.md#techno-tim',
    'docs/purge-keys.md',
    'docs/purge-keys.md#the-server-token',
    'docs/recovery.md',
    'docs/recovery.md#5-restore-fault-tolerance',
    'docs/recovery.md#take-a-working-cluster-back-to-a-snapshot',
    'docs/rejoin.md',
    'docs/remove-node.md',
    'docs/replace-server.md#without-a-spare-agent',
    'docs/role-change.md#volumes',
    'docs/status.md',
    'docs/stored-formats.md#remove-fleet-role-from-the-whole-cluster',
    'docs/tutorial.md',
    'docs/upgrade-k3s.md',
    'docs/upgrade-k3s.md#go-back',
    'docs/upgrade-k3s.md#known-issues',
  ],
};

function isBroken(link: string): boolean {
  const [path = '', anchor] = link.split('#');
  return !existsSync(join(root, path)) || (anchor !== undefined && !anchorsOf(path).includes(anchor));
}

test.each(RELEASES)('the links of release $release still work', ({ release, codes }) => {
  // The first release did not link its codes.
  const messages = release === 'f513c13' ? [] : codes.map((code) => `docs/messages.md#${code}`);
  expect([...(RELEASED_LINKS[release] ?? []), ...messages].filter(isBroken)).toEqual([]);
});

test('the links that this version prints work', () => {
  const source = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((path) => /\.(ts|sh|yml)$/.test(path))
    .map((path) => read(`src/${path}`))
    .join('\n')
    .replace(/^\s*(?:\/\/|\/?\*|#).*/gm, '');
  const links = [...source.matchAll(/\bdocs\/[\w./-]+\.(?:md|json)(?:#[\w-]+)?/g)].map(([link]) => link);
  expect(links).toContain('docs/upgrade-k3s.md#go-back');
  expect([...links, ...Object.values(TOOLS).map(({ guide }) => guide)].filter(isBroken)).toEqual([]);
});
