import type { Inventory } from '#core/inventory/inventory.js';
import type { Problem, Warning } from '#core/messages/problem.js';
import { parseRoleGroupName } from '../discovery/group-names.js';
import { isMalformedIp } from '../join-urls.js';
import { isFreeForm, PREFIX, ROLE_SOURCE, VERSION_VARIABLES } from '../variables.js';
import type { DeclaredHost } from './declared-host.js';
import { intendedVariable, isOneTypo } from './intended-variable.js';
import { removedVariables } from './removed-variables.js';
import { mergeByLocation } from './validate.js';

// Mistakes that Ansible accepts, and that would produce a plausible but wrong plan.

export function typoProblems(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly Problem[] {
  return mergeByLocation([
    ...hosts.flatMap(removedVariables),
    ...misspeltVariables(inventory, hosts),
    ...hosts.flatMap(variableAsHost),
    ...hosts.flatMap(malformedAddress),
  ]);
}

export function typoWarnings(
  inventory: Inventory,
  hosts: readonly DeclaredHost[],
  hasExplicitGroups: boolean,
): readonly Warning[] {
  if (!hosts[0]?.sources.has(ROLE_SOURCE)) return missingPrefixes(hosts);
  return hasExplicitGroups ? [] : misspeltGroups(inventory);
}

function misspeltVariables(inventory: Inventory, hosts: readonly DeclaredHost[]): readonly Problem[] {
  const names = new Set(hosts.flatMap(({ name }) => inventory.namesOf(name)));
  return [...names].flatMap((written) => {
    const intended = intendedVariable(written);
    if (intended === null) return [];
    const message = `${written} has no effect. Did you mean ${intended}? Correct the name or remove the line.`;
    return hosts.flatMap(({ name, sources, read }): readonly Problem[] => {
      // A helper variable with a similar name is no mistake if the real variable's template uses it.
      const isReferenced = sources.get(intended)?.value.includes(written) === true;
      if (isReferenced || inventory.valuesOf(name, written).length === 0) return [];
      return [{ code: 'misspelt-variable', message, ...read.reader.location(written), hosts: [name] }];
    });
  });
}

function variableAsHost({ name, location }: DeclaredHost): readonly Problem[] {
  if (!name.includes('=')) return [];
  const message = `${name} is listed as a host. Move it to its host's line, or to a [group:vars] section.`;
  return [{ code: 'bad-host-name', message, ...location, hosts: [name] }];
}

function malformedAddress({ name, read: { reader } }: DeclaredHost): readonly Problem[] {
  const variable = reader.nameOf('ansible_ssh_host', 'ansible_host');
  const address = reader.isSet(variable) ? (reader.textIfKnown(variable) ?? '') : name;
  if (!/^\d+\.[\d.]+$/.test(address) || !isMalformedIp(address)) return [];
  const message = `The address of ${name} is ${address}, which is not a valid IP address. Use four numbers from 0 to 255.`;
  return [{ code: 'bad-value', message, ...reader.location(variable), hosts: [name] }];
}

const ROLE_WORDS = ['server', 'master', 'agent', 'worker', 'node'].flatMap((word) => [word, `${word}s`]);

function misspeltGroups({ groups }: Inventory): readonly Warning[] {
  const lettersOf = (word: string): string => [...word].sort().join('');
  return groups.named.flatMap(({ name, location }) => {
    const [, prefix = '', written = ''] = /^((?:k3s|k8s|kube)[_-])?(.*)$/.exec(name) ?? [];
    // Many words are one letter away from `node`, so only a transposition counts there.
    const word = ROLE_WORDS.find(
      (each) => isOneTypo(written, each) && (!each.startsWith('node') || lettersOf(each) === lettersOf(written)),
    );
    if (word === undefined || parseRoleGroupName(name) !== null) return [];
    const message = `The group ${name} assigns no role, and your playbook may skip its hosts. Did you mean ${prefix}${word}?`;
    return [{ code: 'misspelt-group', message, ...location, hosts: groups.namesOf(name) }];
  });
}

/** Other Ansible roles may use these names too, so they cause only a warning. */
const GENERIC_NAMES = [
  'node_role',
  'node_mode',
  'node_name',
  'node_address',
  'max_servers',
  'bootstrap',
  'datastore',
  'server_url',
];

function missingPrefixes(hosts: readonly DeclaredHost[]): readonly Warning[] {
  return GENERIC_NAMES.flatMap((short) => {
    const users = hosts.filter(({ read, sources }) => read.reader.isSet(short) && !sources.has(PREFIX + short));
    const location = users[0]?.read.reader.location(short);
    if (location === undefined) return [];
    const message = `fleet-role does not read ${short}. Did you mean ${PREFIX}${short}?`;
    return [{ code: 'misspelt-variable', message, ...location, hosts: users.map(({ name }) => name) }];
  });
}

/**
 * Warns about a setting whose template resolves to a password or a token. A report hides such a value, so the reviewer
 * could not see the mistake. Free-form settings are exempt, because they may contain a token.
 */
export function credentialsAsSettings({ confidential }: Inventory, hosts: readonly DeclaredHost[]): readonly Warning[] {
  const credentials = [...confidential.values()].filter(({ isCredential, text }) => isCredential && text !== '');
  const texts = new Set(credentials.map(({ text }) => text));
  if (texts.size === 0) return [];
  const found = hosts.flatMap(({ name: host, sources, read: { reader } }) =>
    [...sources.keys(), ...VERSION_VARIABLES]
      .filter((name) => !isFreeForm(name) && texts.has(reader.textIfKnown(name)?.trim() ?? ''))
      .map((name): Problem => {
        const message = `${name} takes its value from a password or a token. Check which variable its template names.`;
        return { code: 'bad-value', message, ...reader.location(name), hosts: [host] };
      }),
  );
  return mergeByLocation(found);
}
