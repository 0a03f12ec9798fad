// What init says about k3s upgrades: how to bring the version into the inventory, and how to make applies install it.
//
// After the advice has been followed, the playbook must install the release that the inventory declares, also when that
// changes. So a line that overrides the inventory has to go, and a variable of another name has to refer to the new one.

import { allHosts } from '#core/fleet/fleet.js';
import { UPGRADE, VERSION_VARIABLES } from '#core/fleet/variables.js';
import { manualLink } from '#core/messages/manual.js';
import { locationOf } from '#core/messages/problem.js';
import { type Block, textBlocks } from '#core/report/block.js';
import { formatList } from '#core/text/lists.js';
import { Draft } from '#workstation/inventory-editor/draft.js';
import { setForAll } from '#workstation/inventory-editor/group-all.js';
import type { Project } from '#workstation/inventory-editor/project.js';
import { findVersionLines, type VersionLine } from './version-search.js';

/** A role from Ansible Galaxy, such as `roles/owner.k3s`, or one of an installed collection. */
const VENDORED = /roles\/[^/]+\.[^/]+\/|(?:^|\/)(?:(?:ansible_)?collections|vendor|galaxy[^/]*)\//;

/** Version variables that point to no provisioning tool, so that setting one does not change which is recognised. */
const NEUTRAL_VARIABLES = ['k3s_version', 'install_k3s_version', 'k3s_release'] as const;

/** Call this before init writes its files, while the project matches the working tree. */
export async function upgradeBlocks(project: Project): Promise<readonly Block[]> {
  // A version variable that is encrypted, empty or unresolved is the user's choice too.
  const setsVersion = VERSION_VARIABLES.some((name) => isSetForNode(project, name));
  const blocks = setsVersion ? [] : [...textBlocks(await adviseMovingVersion(project))];
  if ((setsVersion || blocks.length > 0) && !isSetForNode(project, UPGRADE)) {
    const mention = `With ${UPGRADE}, every apply installs the declared version. init leaves that off, because upgrades have not run on real k3s: ${manualLink('docs/guide/upgrade-k3s.md#upgrade-on-merge')}`;
    blocks.push(...textBlocks([mention]));
  }
  return blocks.length === 0 ? [] : [{ kind: 'heading', text: 'k3s upgrades (optional)' }, ...blocks];
}

function isSetForNode({ fleet, inventory }: Project, name: string): boolean {
  return allHosts(fleet).some((host) => inventory.valuesOf(host.name, name).length > 0);
}

/** One paragraph, or none if no tracked file sets a release. */
async function adviseMovingVersion(project: Project): Promise<readonly string[]> {
  const found = findVersionLines(project);
  const lines = releasesInUse(found);
  const [first] = lines;
  if (first === undefined) return [];

  const variable = chooseVariable(lines, found);
  const target = await describeTarget(project, variable, first);
  const sentences = lines.every(({ release }) => release === first.release)
    ? adviseForOneRelease(lines, variable, target)
    : adviseForSeveralReleases(lines, variable, target);
  return [[...sentences, ...adviseOnOldLines(lines, variable)].join(' ')];
}

/** Leaves out the defaults that a playbook does not seem to use. */
function releasesInUse(found: readonly VersionLine[]): readonly VersionLine[] {
  // A task may set the variable only under a condition, such as to resolve a channel, so it overrides no default.
  const overriding = found.filter(({ origin }) => origin === 'inventory' || origin === 'vars');
  const isOverridden = ({ origin, variable }: VersionLine): boolean =>
    origin === 'defaults' && variable !== null && overriding.some((other) => other.variable === variable);
  const releases = found.filter((each) => each.release !== null && !isOverridden(each));
  const own = releases.filter(({ origin, file }) => origin !== 'defaults' || !VENDORED.test(file));
  return own.length > 0 ? own : releases;
}

/**
 * The variable for the inventory. If the release has a name of the user's own, the new name must be free: a play may
 * have `k3s_version: "{{ cluster_release }}"`, and the two variables would then refer to each other.
 */
function chooseVariable(lines: readonly VersionLine[], found: readonly VersionLine[]): string {
  const inUse = VERSION_VARIABLES.find((name) => lines.some(({ variable }) => variable === name));
  const free = NEUTRAL_VARIABLES.find((name) => !found.some(({ variable }) => variable === name));
  return inUse ?? free ?? NEUTRAL_VARIABLES[0];
}

/** The place that init itself would choose for the variable, so neither an encrypted nor a generated or shared file. */
async function describeTarget(project: Project, variable: string, { release }: VersionLine): Promise<string> {
  const draft = await Draft.open(project);
  await setForAll(draft, { [variable]: release });
  const path = draft.edits[0]?.path;
  if (path === undefined) return "the inventory's variables for the group all";
  return project.source.files.includes(path) ? `the variables of the group all in ${path}` : path;
}

function adviseForOneRelease(lines: readonly VersionLine[], variable: string, target: string): readonly string[] {
  const release = lines[0]?.release;
  const problem = `fleet-role does not read the k3s version in ${listPlaces(lines)}.`;
  const named = lines.filter((each) => each.variable === variable);
  if (named.length === 0) return [problem, `Set ${variable} to ${release} in ${target}.`];
  if (named.some(({ origin }) => origin !== 'defaults'))
    return [problem, `Copy ${variable} (${release}) to ${target}.`];
  // Another inventory may depend on the default, so that stays.
  return [problem, `Copy ${variable} (${release}) to ${target}, which overrides a role's defaults.`];
}

/** Only the user knows which line the playbook uses, or whether the hosts are meant to differ. */
function adviseForSeveralReleases(lines: readonly VersionLine[], variable: string, target: string): readonly string[] {
  const places = formatList(lines.map((each) => `${locationOf(each)} (${each.release})`));
  return [
    `fleet-role does not read the k3s versions in ${places}.`,
    `Choose the one that your nodes run, and set ${variable} to it in ${target}.`,
  ];
}

/** The edits that make the playbook follow the inventory's variable. */
function adviseOnOldLines(lines: readonly VersionLine[], variable: string): readonly string[] {
  const overriding = lines.filter((each) => each.variable === variable && each.origin !== 'defaults');
  const others = lines.filter((each) => each.variable !== variable);
  const sentences: string[] = [];
  if (overriding.length > 0)
    sentences.push(`Remove it from ${listPlaces(overriding)}, where it would override the inventory.`);
  if (others.length > 0) sentences.push(`Replace the version in ${listPlaces(others)} with "{{ ${variable} }}".`);
  if (lines.some(({ hasRenovateComment }) => hasRenovateComment))
    sentences.push('Move the Renovate comment to the new line.');
  return sentences;
}

function listPlaces(lines: readonly VersionLine[]): string {
  return formatList(lines.map((each) => locationOf(each) ?? each.file));
}
