import { describe, expect, test } from 'vitest';
import { filesOf, valueOfFlag } from '#adapters/hosts/systemd/config/service-settings.js';
import type { K3sService, TextFile } from '#adapters/hosts/systemd/config/settings-files.js';
import { parseService } from '#adapters/hosts/systemd/inspect.js';
import { withJoinUrl } from '#adapters/hosts/systemd/join-urls/settings.js';
import {
  buildFirstAgent,
  deriveConfig,
  hasSameSettings,
  withoutServerFlags,
} from '#adapters/hosts/systemd/role-change/derive-config.js';
import { replaceTlsSan } from '#adapters/hosts/systemd/role-change/tls-sans.js';
import type { Role } from '#core/fleet/fleet.js';
import { installScript } from '../../../../test-fleet/tools/install-script.js';
import { k3sAnsible, k3sAnsibleOld } from '../../../../test-fleet/tools/k3s-ansible.js';
import { pyratLabs } from '../../../../test-fleet/tools/pyratlabs.js';
import { technoTim } from '../../../../test-fleet/tools/techno-tim.js';
import type { Cluster, Tool } from '../../../../test-fleet/tools/tool.js';

const UNITS = '/etc/systemd/system';
type Texts = Readonly<Record<string, string>>;

/** The service that a unit file starts, with the files that it reads. */
function serviceOf(texts: Texts, role: Role): K3sService {
  const files = new Map(
    Object.entries(texts).map(([path, text]): [string, TextFile] => [path, { path, mode: '644', text }]),
  );
  const services = Object.entries(texts).flatMap(([path, text]) => {
    const unit = /^\/etc\/systemd\/system\/([^/]+)\.service$/.exec(path)?.[1];
    if (unit === undefined) return [];
    const environment = [...text.matchAll(/^EnvironmentFile=-(.*)$/gm)].map(
      (match) => match[1]?.replace('%N', unit) ?? '',
    );
    return parseService(files, `${unit}.service`, [path], environment) ?? [];
  });
  const found = services.find((service) => service.role === role);
  if (found === undefined) throw new Error(`No unit starts k3s ${role}.`);
  return found;
}

const written = (service: K3sService): Texts =>
  Object.fromEntries(filesOf(service).flatMap(({ path, text }) => (text === null ? [] : [[path, text]])));

const TOOLS: readonly (readonly [string, Tool])[] = [
  ['k3s-io/k3s-ansible', k3sAnsible],
  ['k3s-io/k3s-ansible up to 1.1', k3sAnsibleOld],
  ['techno-tim/k3s-ansible', technoTim],
  ['PyratLabs/ansible-role-k3s', pyratLabs],
  ["k3s's install script", installScript],
];

describe.each(TOOLS)('%s', (_, tool) => {
  /** The files that the tool writes on one host of a four-node cluster, with the given role overrides. */
  const provisioned = (name: string, changed: Readonly<Record<string, Role>> = {}): Texts => {
    const roles: Readonly<Record<string, Role>> = {
      'mini-1': 'server',
      'mini-2': 'server',
      'mini-3': 'agent',
      'mini-4': 'agent',
      ...changed,
    };
    const nodes = Object.entries(roles).map(([each, role], index) => ({
      name: each,
      role,
      address: `10.0.0.${index + 1}`,
    }));
    const cluster: Cluster = { nodes, token: 'secret', virtual: '10.0.0.200' };
    const { files } = tool.leaves(cluster, nodes.find((node) => node.name === name) as Cluster['nodes'][number]);
    return Object.fromEntries(Object.entries(files).map(([path, { text }]) => [path, text]));
  };
  const joinUrl =
    serviceOf(provisioned('mini-3'), 'agent')
      .files.flatMap(({ settings }) => settings)
      .find(({ flag }) => flag === 'server')?.values[0] ?? '';
  /** Only the service's own files are compared, because a token file is copied instead of derived. */
  const readBy = (texts: Texts, role: Role): Texts => written(serviceOf(texts, role));

  test("a promoted agent matches the tool's output", () => {
    const derived = deriveConfig(serviceOf(provisioned('mini-2'), 'server'), serviceOf(provisioned('mini-3'), 'agent'));
    const wanted = readBy(provisioned('mini-3', { 'mini-3': 'server' }), 'server');
    expect(written(withJoinUrl(derived, joinUrl, true) ?? derived)).toEqual(wanted);
  });

  test("a server with a new join URL matches the tool's output", () => {
    const first = { 'mini-1': 'agent', 'mini-2': 'agent', 'mini-3': 'server', 'mini-4': 'server' } as const;
    const wanted = serviceOf(provisioned('mini-4', first), 'server');
    const url = valueOfFlag(wanted, 'server') ?? '';
    const other = { ...first, 'mini-1': 'server', 'mini-3': 'agent' } as const;
    const derived = withJoinUrl(serviceOf(provisioned('mini-4', other), 'server'), url, false);
    expect(written(derived ?? wanted)).toEqual(written(wanted));
  });

  test("a new bootstrap server matches the tool's output", () => {
    const [first, own] = [serviceOf(provisioned('mini-1'), 'server'), serviceOf(provisioned('mini-2'), 'server')];
    expect(hasSameSettings(own, first)).toBe(true);
    const derived = replaceTlsSan(deriveConfig(first, own), '10.0.0.1', '10.0.0.2');
    expect(written(derived)).toEqual(
      readBy(provisioned('mini-2', { 'mini-1': 'agent', 'mini-3': 'server' }), 'server'),
    );
  });

  test('an agent provisioned on a former server loses the server-only flags', () => {
    const agent = provisioned('mini-3');
    const isLeftover = ([path]: readonly [string, string]): boolean => !path.startsWith(UNITS);
    const leftovers = Object.fromEntries(
      Object.entries(provisioned('mini-3', { 'mini-3': 'server' })).filter(isLeftover),
    );
    const derived = withoutServerFlags(serviceOf({ ...leftovers, ...agent }, 'agent'));
    expect(written(derived)).toEqual(readBy(agent, 'agent'));
  });

  test("a demoted server matches the tool's output", () => {
    const derived = deriveConfig(serviceOf(provisioned('mini-4'), 'agent'), serviceOf(provisioned('mini-2'), 'server'));
    const wanted = readBy(provisioned('mini-2', { 'mini-2': 'agent' }), 'agent');
    expect(written(withJoinUrl(derived, joinUrl, true) ?? derived)).toEqual(wanted);
  });

  test('the first agent gets the same settings without a peer', () => {
    const own = serviceOf(provisioned('mini-2'), 'server');
    const derived = deriveConfig(buildFirstAgent(own, joinUrl, 'its token'), own);
    const wanted = serviceOf(provisioned('mini-2', { 'mini-2': 'agent' }), 'agent');
    expect({ unit: derived.unit, settings: settingsOf(derived) }).toEqual({
      unit: wanted.unit,
      settings: settingsOf(wanted),
    });
    // The token is readable only by root and does not depend on the former server's data.
    const secrets = filesOf(derived).filter(({ text }) => text?.includes('its token'));
    expect(secrets.map(({ mode }) => mode)).toEqual(['600']);
    expect(secrets[0]?.path).toMatch(/k3s-agent\.service\.env$|config\.yaml$/);
  });
});

/** The settings from all sources, except the token. */
function settingsOf(service: K3sService): Readonly<Record<string, readonly string[]>> {
  const settings = service.files.flatMap((file) => file.settings).filter(({ flag }) => !flag.startsWith('token'));
  return Object.fromEntries(settings.map(({ flag, values }) => [flag, values]));
}

// An agent at 10.0.0.4 becomes a server like the one at 10.0.0.2.
describe('on the command line', () => {
  test.each([
    [
      'cluster flags come from the peer',
      '--disable traefik --cluster-cidr=10.1.0.0/16',
      '',
      '--disable traefik --cluster-cidr=10.1.0.0/16',
    ],
    [
      'node flags keep their values',
      '--node-ip 10.0.0.2 --disable traefik',
      '--node-ip=10.0.0.4',
      '--node-ip=10.0.0.4 --disable traefik',
    ],
    [
      'node flags that the peer lacks are kept',
      '--disable traefik',
      '--node-label a=b --node-label "c=d e"',
      '--disable traefik --node-label a=b --node-label "c=d e"',
    ],
    ['node flags of the peer are not copied', '--node-name two --kubelet-arg=max-pods=9 --debug', '', ''],
    [
      'the data directory is kept',
      '--data-dir /srv/k3s --disable traefik',
      '',
      '--data-dir /var/lib/rancher/k3s --disable traefik',
    ],
    [
      'a server taint is added with the role',
      '--node-taint node-role.kubernetes.io/master=true:NoSchedule',
      '--node-taint gpu=yes:NoSchedule',
      '--node-taint node-role.kubernetes.io/master=true:NoSchedule --node-taint gpu=yes:NoSchedule',
    ],
    [
      "the peer's advertise address is replaced",
      '--advertise-address=10.0.0.2 --tls-san 10.0.0.20',
      '--node-ip 10.0.0.4',
      '--advertise-address=10.0.0.4 --tls-san 10.0.0.20 --node-ip 10.0.0.4',
    ],
    [
      'a join URL replaces cluster-init',
      '--cluster-init --disable traefik',
      '',
      '--server=https://10.0.0.1:6443 --disable traefik',
    ],
    ['the join URL is updated', '-s https://10.0.0.9:6443', '', '-s https://10.0.0.1:6443'],
  ])('%s', (_, peer, own, expected) => {
    const unit = (command: string) => ({
      [`${UNITS}/k3s.service`]: `[Service]\nExecStart=/usr/local/bin/k3s ${command}\nRestart=always\n`,
    });
    const derived = deriveConfig(serviceOf(unit(`server ${peer}`), 'server'), serviceOf(unit(`agent ${own}`), 'agent'));
    const joins = withJoinUrl(derived, 'https://10.0.0.1:6443', true) ?? derived;
    expect(written(joins)).toEqual(unit(`server ${expected}`.trimEnd()));
  });
});

test('comments and node-specific settings are preserved', () => {
  const unit = { [`${UNITS}/k3s.service`]: 'ExecStart=/usr/local/bin/k3s server\n' };
  const config = '/etc/rancher/k3s/config.yaml';
  const peer = { ...unit, [config]: '# all servers\ndisable: [traefik] # we have our own\nnode-ip: 10.0.0.2\n' };
  const own = {
    [`${UNITS}/k3s.service`]: 'ExecStart=/usr/local/bin/k3s agent\n',
    [`${config}.d/a.yaml`]: 'node-ip: 10.0.0.4 # eth1\nnode-label+:\n  - a=b\n',
  };
  expect(written(deriveConfig(serviceOf(peer, 'server'), serviceOf(own, 'agent')))).toEqual({
    ...unit,
    [config]: '# all servers\ndisable: [traefik] # we have our own\nnode-ip: 10.0.0.4 # eth1\nnode-label+:\n  - a=b\n',
  });
});

test('a server with extra settings or files does not match its peer', () => {
  const unit = (flags: string) => ({ [`${UNITS}/k3s.service`]: `ExecStart=/usr/local/bin/k3s server ${flags}\n` });
  const join = { '/etc/rancher/k3s/config.yaml.d/join.yaml': 'server: https://10.0.0.1:6443\n' };
  const first = serviceOf(unit('--cluster-init --node-ip 10.0.0.1'), 'server');
  const differs = (texts: Texts): boolean => !hasSameSettings(serviceOf(texts, 'server'), first);
  expect(differs(unit('--server https://10.0.0.1:6443 --node-ip 10.0.0.2'))).toBe(false);
  expect(differs(unit('--server https://10.0.0.1:6443 --etcd-snapshot-dir /mnt'))).toBe(true);
  expect(differs({ ...unit(''), ...join })).toBe(true);
});

test('a custom data directory is kept, wherever it is configured', () => {
  const unit = (command: string) => ({ [`${UNITS}/k3s.service`]: `ExecStart=/usr/local/bin/k3s ${command}\n` });
  const own = { ...unit('agent'), '/etc/rancher/k3s/config.yaml': 'data-dir: /mnt/k3s\n' };
  const derived = deriveConfig(serviceOf(unit('server --data-dir /srv/k3s'), 'server'), serviceOf(own, 'agent'));
  expect(valueOfFlag(derived, 'data-dir')).toBe('/mnt/k3s');
  const twice = { '/etc/rancher/k3s/config.yaml': 'data-dir: /srv/k3s\n', ...unit('server --data-dir /srv/k3s') };
  const other = deriveConfig(serviceOf(twice, 'server'), serviceOf(twice, 'server'));
  expect(valueOfFlag(other, 'data-dir')).toBe('/srv/k3s');
});

test('global systemd drop-ins do not count as files of the unit', () => {
  const unit = `${UNITS}/k3s.service`;
  const globalDropIn = '/usr/lib/systemd/system/service.d/10-timeout.conf';
  const paths = [unit, globalDropIn, `${unit}.d/fleet-role.conf`, `${unit}.d/http_proxy.conf`];
  const text = 'ExecStart=/usr/local/bin/k3s server\n';
  const files = new Map(
    paths.map((path): [string, TextFile] => [path, { path, mode: '644', text: path === unit ? text : '' }]),
  );
  expect(parseService(files, 'k3s.service', paths, [])?.others.map(({ path }) => path)).toEqual([
    `${unit}.d/http_proxy.conf`,
  ]);
});

test("the collection's join host follows the join URL, before or after ExecStart", () => {
  const unit = (host: string) => {
    const variable = `Environment="GITHUB_RUNNER_JOIN_HOST=${host}"\n`;
    const command = `ExecStart=/usr/local/bin/k3s agent --server https://${host}:6443\n`;
    return { [`${UNITS}/k3s-agent.service`]: `[Service]\n${variable}${command}${variable}` };
  };
  expect(written(withJoinUrl(serviceOf(unit('old'), 'agent'), 'https://new:6443', false))).toEqual(unit('new'));
});

test("the collection's only server keeps its join file, so that it can get a URL again", () => {
  const join = '/etc/rancher/k3s/config.yaml.d/10-join.yaml';
  const files = {
    [`${UNITS}/k3s.service`]: '[Service]\nExecStart=/usr/local/bin/k3s server\n',
    [join]: 'server: "https://old:6443"\n',
  };
  const alone = written(withJoinUrl(serviceOf(files, 'server'), '', false));
  expect(alone[join]).toBe('cluster-init: true\n');
  expect(valueOfFlag(withJoinUrl(serviceOf(alone, 'server'), 'https://new:6443', false), 'server')).toBe(
    'https://new:6443',
  );
});

test("the collection's first server has cluster-init once after it gets a join URL and loses it again", () => {
  const joinFile = '/etc/rancher/k3s/config.yaml.d/10-join.yaml';
  const first = serviceOf(
    {
      [`${UNITS}/k3s.service`]: '[Service]\nExecStart=/usr/local/bin/k3s server\n',
      [joinFile]: 'cluster-init: true\n',
    },
    'server',
  );
  const cleared = withJoinUrl(withJoinUrl(first, 'https://10.0.0.1:6443', false), '', false);
  expect(written(cleared)[joinFile]).toBe('cluster-init: true\n');
});
