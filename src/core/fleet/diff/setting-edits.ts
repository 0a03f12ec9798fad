// Only the provisioning tool writes k3s's settings to a host. An edit of one therefore needs no step, but the report
// must not say that there is nothing to do.

import type { Variable } from '#core/inventory/inventory.js';
import { Vaulted } from '#core/inventory/value.js';
import type { Warning } from '#core/messages/problem.js';
import { formatList } from '#core/text/lists.js';
import {
  isComparable,
  listCriticalChanges,
  listDifferingFlags,
  MANAGED_FLAGS,
  normalizeFlags,
  placeOf,
} from '../compare-flags.js';
import { listCriticalFlagsIn } from '../critical-flags.js';
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import { DEFAULT_DATA_DIR, hasFlag, replaces } from '../node-flags.js';
import { adviseOnSettings } from '../tools/advice.js';
import { COMPOSE_FILES } from '../tools/collection-override.js';
import { mayBeK3sSetting } from '../tools/collection-settings.js';
import { PREFIX } from '../variables.js';
import type { Edit } from './edit.js';

/** Playbooks keep further settings of k3s in variables with such names, whose values fleet-role does not read. */
const UNREAD_SETTINGS =
  /^(?:k3s_\w*(?:(?<!kube)config|args|registries|labels|taints)|registries_config_yaml|custom_registries|extra_service_envs|k3s_service_env_vars|flannel_iface)$/;

/** The words in the name of such a variable by which it does not concern a role. */
const OF_OTHER_ROLE = { server: /agent|worker/, agent: /server|master|etcd/ };

/** The collection passes `disable-network-policy` to its servers unless this variable is true. */
const NETWORK_POLICY = `${PREFIX}network_policy_enforced`;

/** k3s-ansible makes k3s's data directory a link to this one. */
const DATA_DIRECTORY = 'k3s_server_location';

const IS_OFF = /^(?:null|"?false"?)$/i;

interface SettingEdit {
  readonly host: string;
  readonly variables: readonly string[];
  /** Whether the node would count as outdated until it has the new settings. */
  readonly isDetectable: boolean;
  readonly critical: readonly string[];
  readonly changesTaint: boolean;
  readonly removesLabel: boolean;
  readonly movesData: boolean;
  /** The edit may leave k3s's settings as they are. */
  readonly isInDoubt: boolean;
}

/** One warning for all hosts that keep their role. It names no value, which may be a secret. */
export function settingEdits(edit: Edit): readonly Warning[] {
  const edits = edit.kept.flatMap((pair) => (pair.old.role === pair.host.role ? compareSettings(edit, pair) : []));
  if (edits[0] === undefined) return [];
  const hosts = edits.map(({ host }) => host);
  const variables = [...new Set(edits.flatMap((each) => each.variables))];
  const verb = edits.some(({ isInDoubt }) => isInDoubt) ? 'may change' : 'changes';
  const sentences = [
    `The edit of ${formatList(variables)} ${verb} the k3s settings of ${formatList(hosts)}, which an apply does not write.`,
  ];
  if (edits.some(({ changesTaint }) => changesTaint))
    sentences.push(
      'A restart does not change the taints of a Node either, so make that change with kubectl taint too.',
    );
  if (edits.some(({ removesLabel }) => removesLabel))
    sentences.push('k3s never removes a label from a Node, so remove it with kubectl label too.');
  if (edits.some(({ movesData }) => movesData))
    sentences.push(
      'k3s does not move its data to another data directory, so revert such an edit unless you move the data yourself.',
    );
  const isDetectable = edits.every((each) => each.isDetectable);
  const critical = edits.flatMap((each) => each.critical);
  sentences.push(adviseOnSettings(edit.after, { isDetectable, critical, awaitsApply: true }));
  const { file, line } = edit.inventory.valuesOf(edits[0].host, variables[0] ?? '')[0] ?? NO_LOCATION;
  return [{ code: 'setting-change', message: sentences.join(' '), file, line, hosts }];
}

function compareSettings(edit: Edit, { old, host }: Edit['kept'][number]): readonly SettingEdit[] {
  const before = normalizeFlags(old.provisioning.settingsAs(host.role).flags);
  const after = normalizeFlags(host.provisioning.settingsAs(host.role).flags);
  const removed = before.filter((each) => !hasFlag(after, each));
  const changed = [...after.filter((each) => !hasFlag(before, each)), ...removed].filter(
    ({ flag }) => !MANAGED_FLAGS.includes(flag),
  );
  const names = [...new Set([...edit.baseInventory.namesOf(old.name), ...edit.inventory.namesOf(host.name)])];
  const textsOf = (name: string): readonly string[] =>
    [edit.baseInventory.valuesOf(old.name, name), edit.inventory.valuesOf(host.name, name)].map(textOf);
  const isEdited = (name: string): boolean => new Set(textsOf(name)).size > 1;
  // The text of a template that only Ansible can evaluate stays the same when a variable in it is edited.
  const templates = [...after, ...removed]
    .filter(({ isKnown }) => !isKnown)
    .map((flag) => ({ flag, uses: listVariablesIn(flag.value, names, textsOf) }))
    .filter(({ flag, uses }) => changed.includes(flag) || uses.some(isEdited));
  const isUnread = (name: string): boolean => {
    if (name === DATA_DIRECTORY) return host.tool === 'k3s-ansible' && old.dataDir !== host.dataDir;
    // techno-tim writes its registries only while they are switched on.
    if (name === 'custom_registries_yaml') return textsOf('custom_registries').some((text) => !IS_OFF.test(text));
    return UNREAD_SETTINGS.test(name) ? !OF_OTHER_ROLE[host.role].test(name) : mayBeK3sSetting(name, host);
  };
  const inTemplates = templates.flatMap(({ uses }) => uses);
  const unread = names.filter((name) => (isUnread(name) || inTemplates.includes(name)) && isEdited(name));
  const variables = [...changed.map(({ variable }) => variable), ...unread];
  // These lists leave out fleet-role's override, which an apply installs and removes itself.
  if (host.runtime === 'compose' && old.composeFiles.join() !== host.composeFiles.join()) variables.push(COMPOSE_FILES);
  if (variables.length === 0) return [];
  const flags = changed.map(({ flag }) => flag);
  const written = before.map((each) => ({ ...each, place: placeOf(each) }));
  // An edited template may change every critical flag that it, or a variable in it, spells out.
  const spelledOut = templates.flatMap(({ flag, uses }) => [flag.flag, flag.value, ...uses.flatMap(textsOf)]).join();
  const critical = [
    ...listCriticalChanges(flags, after, before.filter(isComparable)),
    ...listCriticalFlagsIn(spelledOut),
  ];
  if (unread.includes(NETWORK_POLICY)) critical.push('disable-network-policy');
  return [
    {
      host: host.name,
      variables,
      isDetectable: listDifferingFlags(after, written, written).length > 0,
      critical: host.role === 'server' ? critical : [],
      changesTaint: flags.includes('node-taint') || unread.some((name) => name.endsWith('taints')),
      removesLabel: removed.some((each) => each.flag === 'node-label' && !after.some((now) => replaces(now, each))),
      movesData:
        changed.some(({ flag, value }) => flag === 'data-dir' && value !== DEFAULT_DATA_DIR) ||
        spelledOut.includes('data-dir') ||
        unread.includes(DATA_DIRECTORY),
      // Most of the collection's variables count only because they are not known to be harmless.
      isInDoubt: templates.length > 0 || variables.some((name) => name.startsWith(PREFIX)),
    },
  ];
}

/** Those of `names` on which a template depends, directly or through another variable. */
function listVariablesIn(
  template: string,
  names: readonly string[],
  textsOf: (name: string) => readonly string[],
): readonly string[] {
  const namesIn = (text: string): readonly string[] =>
    (text.match(/\w+/g) ?? []).filter((word) => names.includes(word));
  const found = new Set(namesIn(template));
  // The loop also visits the names that it adds.
  for (const name of found) for (const next of textsOf(name).flatMap(namesIn)) found.add(next);
  return [...found];
}

/** The assignment that takes effect. As JSON, all inline Vault values would look the same. */
function textOf(assignments: readonly Variable[]): string {
  const written = assignments[0]?.written ?? null;
  return written instanceof Vaulted ? written.envelope : JSON.stringify(written);
}
