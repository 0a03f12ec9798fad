// Keeps the secrets that fleet-role writes from the other users of a host. See docs/reference/security.md.
//
// A file with a secret loses its group and other permissions. That is not enough for a unit, because `systemctl show`
// prints its command line and `Environment=` lines to every user. In a unit that fleet-role derives, `--token X`
// therefore becomes `K3S_TOKEN=X` in a private environment file.

import { settingsOf } from './service-settings.js';
import {
  flagOfVariable,
  type K3sService,
  parseEnvironment,
  quoteEnvironmentValue,
  type TextFile,
} from './settings-files.js';
import { addUnitLines, editUnitVariables, unitVariables } from './unit-variables.js';

/** `etcd-s3-config-secret` only names a Kubernetes Secret. */
const SECRET_NAME = /(?:token|(?<!config-)secret|password|(?:access|secret)[-_]?key|vpn[-_]auth|key-data)/.source;
const SECRET = new RegExp(
  [
    // `token: X` or `K3S_TOKEN=X`
    `${SECRET_NAME}["']?(?:=|[ \\t]*:\\s*)["']?[^\\s"']`,
    // `--token X` or `-t X`
    `(?:--[\\w-]*${SECRET_NAME}|[\\s"']-t)["']?[\\s=]`,
    // A password in a URL, a PEM key, or a full k3s token
    /:\/\/[^\s/@:[]*:(?!\d+\/)[^\s@]+@|PRIVATE KEY-----|K10\w+::/.source,
  ].join('|'),
  'i',
);

export function holdsSecret(text: string): boolean {
  // Scripts mention these names without containing a value.
  if (text.startsWith('#!')) return false;
  // PyratLabs/ansible-role-k3s puts the user's variables into the unit, and restarts k3s if the unit's mode has
  // changed. A private unit would not hide them.
  const withoutVariables = text.replace(/^Environment=(?!.*K3S_).*/gm, '');
  // A unit's other commands, such as `mount -t`, do not pass a token with that option.
  return SECRET.test(withoutVariables.replace(/^Exec(?!Start=).*/gm, (line) => line.replaceAll(' -t ', ' ')));
}

export function isPrivate({ mode }: TextFile): boolean {
  return mode.endsWith('00');
}

export function asPrivate<T extends TextFile>(file: T): T {
  return { ...file, mode: file.mode.replace(/\d\d$/, '00') };
}

/** The variables from which k3s reads its secret flags (pkg/cli/cmds/server.go and agent.go). */
const SECRET_VARIABLES: Readonly<Record<string, string>> = {
  token: 'K3S_TOKEN',
  'agent-token': 'K3S_AGENT_TOKEN',
  'vpn-auth': 'K3S_VPN_AUTH',
  'datastore-endpoint': 'K3S_DATASTORE_ENDPOINT',
  'etcd-s3-secret-key': 'AWS_SECRET_ACCESS_KEY',
  'etcd-s3-session-token': 'AWS_SESSION_TOKEN',
};

/**
 * Moves the secrets in a unit to the environment file `UNIT.secrets`. The provisioning tool's next run replaces the
 * unit, and nothing reads that file afterwards.
 */
export function withoutSecretsInUnit(service: K3sService): K3sService {
  return Object.entries(SECRET_VARIABLES).reduce(
    (current, [flag, variable]) => moveSecret(current, flag, variable),
    service,
  );
}

/** Moves one secret flag, or its variable, if the unit itself has it. `variable` is the name that it gets. */
function moveSecret(service: K3sService, flag: string, variable: string): K3sService {
  const names = [flagOfVariable(variable), flag];
  const isSecret = (setting: { readonly flag: string }): boolean => names.includes(setting.flag);
  const words = service.files.flatMap(({ kind, settings }) => (kind === 'command' ? settings.filter(isSecret) : []));
  const texts = [
    ...words.map(({ text }) => text.replace(/\$\$|\\\n/g, '')),
    ...unitVariables(service).flatMap((each) => (isSecret(each) ? each.text : [])),
  ];
  // Only systemd knows the value of a word with a variable, a specifier or an escape sequence.
  const needsExpansion = texts.some((text) => /[$%]|\\[^\\"]/.test(text.replaceAll('%%', '')));
  if (texts.length === 0 || needsExpansion) return service;
  const value = settingsOf(service).findLast(isSecret)?.values[0];
  if (value === undefined) return service;

  const path = `${service.path}.secrets`;
  const { settings: added, ...created } = parseEnvironment(
    path,
    '600',
    `${variable}=${quoteEnvironmentValue(value)}\n`,
  );
  let loading = service;
  if (!service.files.some((file) => file.path === path)) {
    const withEmptyFile = { ...service, files: [{ ...created, settings: [] }, ...service.files] };
    loading = addUnitLines(withEmptyFile, [`EnvironmentFile=-${path}`]);
  }
  // A value in another file, which the unit has overridden so far, would override the moved one. All are removed.
  const files = loading.files.map((file) => ({
    ...file,
    settings: [...file.settings.filter((each) => !isSecret(each)), ...(file.path === path ? added : [])],
  }));
  return editUnitVariables({ ...loading, files }, (each) => (isSecret(each) ? null : each.text));
}
