// Only the provisioning tool writes k3s's settings to a host. An edit of one therefore needs no step, but the report
// must not say that there is nothing to do.

import { type Value, Vaulted } from '#core/inventory/value.js';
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
import { NO_LOCATION } from '../discovery/discovered-cluster.js';
import { hasFlag, replaces } from '../node-flags.js';
import { adviseOnSettings } from '../tools/advice.js';
import { COMPOSE_FILES } from '../tools/collection-override.js';
import { mayBeK3sSetting } from '../tools/collection-settings.js';
import { PREFIX } from '../variables.js';
import type { Edit } from './edit.js';

/** Playbooks keep further settings of k3s in variables with such names, whose values fleet-role does not read. */
const UNREAD_SETTINGS =
  /^(?:k3s_\w*(?:(?<!kube)config|args|registries|labels|taints)|registries_config_yaml|custom_registries(?:_yaml)?|extra_service_envs|flannel_iface)$/;

/** The words in the name of such a variable by which it does not concern a role. */
const OF_OTHER_ROLE = { server: /agent|worker/, agent: /server|master|etcd/ };

/** The collection passes `disable-network-policy` to its servers unless this variable is true. */
const NETWORK_POLICY = `${PREFIX}network_policy_enforced`;

interface SettingEdit {
  readonly host: string;
  readonly variables: readonly string[];
  /** Whether the node would count as outdated until it has the new settings. */
  readonly isDetectable: boolean;
  readonly critical: readonly string[];
  readonly changesTaint: boolean;
  readonly removesLabel: boolean;
}

/** One warning for all hosts that keep their role. It names no value, which may be a secret. */
export function settingEdits(edit: Edit): readonly Warning[] {
  const edits = edit.kept.flatMap((pair) => (pair.old.role === pair.host.role ? compareSettings(edit, pair) : []));
  if (edits[0] === undefined) return [];
  const hosts = edits.map(({ host }) => host);
  const variables = [...new Set(edits.flatMap((each) => each.variables))];
  // Most of the collection's variables count only because they are not known to be harmless.
  const verb = variables.some((name) => name.startsWith(PREFIX)) ? 'may change' : 'changes';
  const sentences = [
    `The edit of ${formatList(variables)} ${verb} the k3s settings of ${formatList(hosts)}, which an apply does not write.`,
  ];
  if (edits.some(({ changesTaint }) => changesTaint))
    sentences.push(
      'A restart does not change the taints of a Node either, so make that change with kubectl taint too.',
    );
  if (edits.some(({ removesLabel }) => removesLabel))
    sentences.push('k3s never removes a label from a Node, so remove it with kubectl label too.');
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
  // The text of a template that only Ansible can evaluate stays the same when a variable in it is edited.
  const inTemplates = after.flatMap(({ isKnown, value }) => (isKnown ? [] : (value.match(/\w+/g) ?? [])));
  const names = [...new Set([...edit.baseInventory.namesOf(old.name), ...edit.inventory.namesOf(host.name)])];
  const isEdited = (name: string): boolean =>
    textOf(edit.baseInventory.valuesOf(old.name, name)[0]?.written) !==
    textOf(edit.inventory.valuesOf(host.name, name)[0]?.written);
  const isUnread = (name: string): boolean =>
    UNREAD_SETTINGS.test(name) ? !OF_OTHER_ROLE[host.role].test(name) : mayBeK3sSetting(name, host);
  const unread = names.filter((name) => (isUnread(name) || inTemplates.includes(name)) && isEdited(name));
  const variables = [...changed.map(({ variable }) => variable), ...unread];
  // These lists leave out fleet-role's override, which an apply installs and removes itself.
  if (host.runtime === 'compose' && old.composeFiles.join() !== host.composeFiles.join()) variables.push(COMPOSE_FILES);
  if (variables.length === 0) return [];
  const flags = changed.map(({ flag }) => flag);
  const written = before.map((each) => ({ ...each, place: placeOf(each) }));
  const critical = [...listCriticalChanges(flags, after, before.filter(isComparable))];
  if (unread.includes(NETWORK_POLICY)) critical.push('disable-network-policy');
  return [
    {
      host: host.name,
      variables,
      isDetectable: listDifferingFlags(after, written, written).length > 0,
      critical: host.role === 'server' ? critical : [],
      changesTaint: flags.includes('node-taint') || unread.some((name) => name.endsWith('taints')),
      removesLabel: removed.some((each) => each.flag === 'node-label' && !after.some((now) => replaces(now, each))),
    },
  ];
}

/** As JSON, all inline Vault values look the same. */
function textOf(written: Value = null): string {
  return written instanceof Vaulted ? written.envelope : JSON.stringify(written);
}
