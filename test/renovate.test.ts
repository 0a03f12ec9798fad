import { describe, expect, test } from 'vitest';
import { isOlderThan, minorReleaseOf, OLDEST_SUPPORTED, parseK3sVersion } from '#core/fleet/k3s-version.js';
import { describeUncheckedRelease } from '#core/fleet/upgrade/known-issues.js';
import { checkUpgradePath } from '#core/fleet/upgrade/upgrade-path.js';
import { VERSION_VARIABLES } from '#core/fleet/variables.js';
import { blocks, read } from './docs/markdown.js';

// Checks examples/renovate without Renovate, by imitating the few options that the example uses.

interface Manager {
  readonly managerFilePatterns: readonly string[];
  readonly matchStrings: readonly [string, ...string[]];
}

interface Rule {
  readonly matchCurrentValue?: string;
  readonly matchFileNames?: readonly string[];
  readonly allowedVersions?: string;
  readonly versioning?: string;
  readonly enabled?: boolean;
}

const { rebaseWhen, customManagers, packageRules } = JSON.parse(read('examples/renovate/renovate.json')) as {
  readonly rebaseWhen?: string;
  readonly customManagers: readonly Manager[];
  readonly packageRules: readonly Rule[];
};

const RELEASE = 'v1.33.4+k3s1';
const SPELLINGS = [RELEASE, 'v1.33.4-k3s1'];

/** Renovate also accepts globs and ranges, which these tests cannot evaluate. */
function regexOf(pattern: string): RegExp {
  if (!/^\/.*\/$/.test(pattern)) throw new Error(`${pattern} is not a regular expression between slashes.`);
  return new RegExp(pattern.slice(1, -1));
}

const matchesAny = (patterns: readonly string[], text: string): boolean =>
  patterns.some((pattern) => regexOf(pattern).test(text));

/** Merges the rules that match. A later rule overrides an earlier one. */
function settingsFor(release: string, path = 'inventory.yml'): Rule {
  const rules = packageRules
    .filter(({ matchCurrentValue }) => matchCurrentValue === undefined || regexOf(matchCurrentValue).test(release))
    .filter(({ matchFileNames }) => matchFileNames === undefined || matchesAny(matchFileNames, path));
  return Object.assign({}, ...rules);
}

/** The versions in a file that Renovate would update. */
function versionsIn(path: string, text: string): readonly string[] {
  return customManagers
    .filter(({ managerFilePatterns }) => matchesAny(managerFilePatterns, path))
    .flatMap(({ matchStrings }) => [...text.matchAll(new RegExp(matchStrings[0], 'g'))])
    .map(([match]) => /v[\d.]+[+-]k3s\d+$/.exec(match)?.[0] ?? '')
    .filter((version) => settingsFor(version.replace('-', '+'), path).enabled !== false);
}

describe('the lines that Renovate updates', () => {
  test('are the version lines of the examples and the manual, and nothing like them', () => {
    expect(versionsIn('inventory.yml', read('examples/k3s-ansible/inventory.yml'))).toEqual([RELEASE]);

    const pages = ['docs/guide/upgrade-k3s.md', 'docs/reference/variables.md', 'examples/renovate/README.md']
      .map(read)
      .join('\n');
    const documented = ['yaml', 'ini', 'diff']
      .flatMap((language) => blocks(language, pages))
      .flatMap((text) => text.match(/^.*[:=] ?"?v1\.\d+\.\d+[+-]k3s\d.*$/gm) ?? [])
      .map((line) => line.replace(/^[+-]/, ''));
    expect(documented.length).toBeGreaterThanOrEqual(8);
    const others = VERSION_VARIABLES.flatMap((name) =>
      SPELLINGS.flatMap((version) => [
        `${name}: '${version}' # pinned`,
        `${name}=${version}`,
        `  "${name}": "${version}",`,
        `  vars: { ansible_user: fleet, ${name}: ${version} }`,
      ]),
    );
    const versioning = new RegExp(settingsFor(RELEASE).versioning?.replace('regex:', '') ?? '');
    for (const line of [...documented, ...others]) {
      const found = versionsIn('ansible/group_vars/all/k3s.yml', line);
      expect(found, line).toHaveLength(1);
      const { text, revision } = parseK3sVersion(found[0] ?? '') ?? {};
      expect(versioning.exec(text ?? '')?.groups?.build, line).toBe(String(revision));
    }

    for (const line of [`# k3s_version: ${RELEASE}`, `; k3s_version=${RELEASE}`, `min_k3s_version: ${RELEASE}`])
      expect(versionsIn('lab.ini', line), line).toEqual([]);
    expect(versionsIn('roles/k3s/defaults/main.yml', `k3s_version: ${RELEASE}`)).toEqual([]);
    expect('v1.34.0-rc1+k3s1').not.toMatch(versioning);
  });

  test.each([
    'host_vars/rack-4.yml',
    'host_vars/hosts-4.yml',
    'inventory/host_vars/rack-4.yml',
    'inventories/prod/host_vars/rack-4/k3s.yml',
  ])('exclude a pin in %s', (path) => {
    for (const version of SPELLINGS) {
      const line = `k3s_version: ${version}`;
      expect(versionsIn(path, line)).toEqual([]);
      expect(versionsIn(path.replace('host_vars', 'group_vars'), line)).toEqual([version]);
    }
  });

  test.each(SPELLINGS)('exclude a pin of %s on the line of a host', (version) => {
    expect(versionsIn('lab.ini', `[agent]\nrack-4 k3s_version=${version}\n`)).toEqual([]);
    expect(versionsIn('inventory.yml', `  hosts:\n    rack-4: { k3s_version: ${version} }\n`)).toEqual([]);
  });
});

/** Made-up releases, oldest first, up to one minor release beyond those whose upgrade path fleet-role knows. */
function listReleases(): readonly string[] {
  const releases: string[] = [];
  for (let minor = minorReleaseOf(OLDEST_SUPPORTED) ?? 0; !describeUncheckedRelease(`v1.${minor - 1}`); minor++) {
    for (let patch = 0; patch <= 15; patch++)
      releases.push(...[1, 2, 3, 4].map((revision) => `v1.${minor}.${patch}+k3s${revision}`));
  }
  return releases.filter((release) => !isOlderThan(release, OLDEST_SUPPORTED));
}

describe('the releases that Renovate may propose', () => {
  const releases = listReleases();

  /** Renovate proposes the newest of these that are old enough, so each of them can be proposed on some day. */
  function allowedFrom(current: string): readonly string[] {
    const minor = minorReleaseOf(current) ?? 0;
    const pattern = (settingsFor(current).allowedVersions ?? '/./')
      .replace('{{major}}', '1')
      .replace('{{minor}}', String(minor))
      .replace('{{add minor 1}}', String(minor + 1));
    const allowed = regexOf(pattern);
    return releases.slice(releases.indexOf(current) + 1).filter((release) => allowed.test(release));
  }

  const faultsOf = (from: string, to: string): readonly string[] =>
    checkUpgradePath(from, to, true).map(({ message }) => message);

  test('pass the check of the upgrade path', () => {
    for (const from of releases) {
      const faults = allowedFrom(from).flatMap((to) => faultsOf(from, to));
      expect(faults.slice(0, 1)).toEqual([]);
    }
  });

  test('lead on from every release but the newest', () => {
    expect(releases.filter((from) => allowedFrom(from).length === 0)).toEqual(releases.slice(-1));
  });

  test('are limited to an intermediate release only where fleet-role advises that release', () => {
    for (const from of releases) {
      const nextMinor = `v1.${(minorReleaseOf(from) ?? 0) + 1}.`;
      const target = releases.findLast((release) => release.startsWith(nextMinor));
      if (target === undefined) continue;
      const [fault] = faultsOf(from, target);
      if (fault === undefined) expect(allowedFrom(from), from).toContain(target);
      else expect(allowedFrom(from), from).toEqual(fault.match(/v[\d.]+\+k3s\d+(?= on the way)/g));
    }
  });
});

test('Renovate waits for a release to age, and merges only green pull requests once automerge is on', () => {
  expect(settingsFor(RELEASE)).toMatchObject({
    minimumReleaseAge: '5 days',
    automerge: false,
    automergeType: 'pr',
    platformAutomerge: false,
  });
});

// A merge applies the whole inventory, so the check of any pull request can go out of date, and not only that of k3s.
test('Renovate keeps all of its branches up to date', () => {
  expect(rebaseWhen).toBe('behind-base-branch');
});
