import { expect, test } from 'vitest';
import { holdsSecret } from '#adapters/hosts/systemd/config/secrets.js';
import type { TextFile } from '#adapters/hosts/systemd/config/settings-files.js';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { asset } from '#assets.js';
import type { Role } from '#core/fleet/fleet.js';
import { CONFIG, machineOf, type Setup, UNITS } from '../machine.js';

test.each([
  'token: abc',
  '"agent-token": "abc"',
  'token:\n  abc',
  'etcd-s3-secret-key: abc',
  'vpn-auth: "name=tailscale,joinKey=abc"',
  'datastore-endpoint: mysql://k3s:abc@tcp(db:3306)/k3s',
  'HTTPS_PROXY=http://robot:Ab3/x9@proxy:3128',
  "K3S_TOKEN='abc'",
  'AWS_SECRET_ACCESS_KEY=abc',
  'Environment="K3S_TOKEN=abc"',
  "ExecStart=/usr/local/bin/k3s \\\n\tagent \\\n\t'--token' \\\n\t'abc'",
  'ExecStart=/usr/local/bin/k3s agent -t abc',
  '-----BEGIN EC PRIVATE KEY-----',
  '      - aescbc:\n          keys:\n            - name: key1\n              secret: abc',
  '    client-key-data: abc',
])('%j holds a secret', (text) => {
  expect(holdsSecret(text)).toBe(true);
});

// PyratLabs/ansible-role-k3s would restart k3s if one of its files became private.
test.each([
  '---\n\ncluster-init: true\nsecrets-encryption: true\netcd-s3-config-secret: s3\nserver: https://n1:6443\n',
  'ExecStart=/usr/local/bin/k3s agent --server https://n1:6443 --token-file /etc/rancher/k3s/cluster-token \n',
  'Environment=HTTP_PROXY="http://user:abc@proxy"\n',
  'ExecStartPre=/bin/mount -t bpf bpf /sys/fs/bpf\n',
  'K3S_TOKEN=\nK3S_TOKEN_FILE=/token\n',
  'rules:\n  - level: Metadata\n    resources: [{ resources: ["secrets", "tokenreviews"] }]\n',
  asset('node/fleet-role-is.sh'),
  asset('node/systemd/fleet-role.conf'),
])('the file number %# is not made private', (text) => {
  expect(holdsSecret(text)).toBe(false);
});

/** The files that n4 gets when it takes the role of n2. */
async function change(role: Role, peer: Setup | null, own: Setup = {}): Promise<Record<string, TextFile>> {
  const machine = await machineOf(4, role === 'server' ? 'agent' : 'server', own);
  const step = { action: 'prepare-service', role, like: 'n2', joinUrl: 'https://n1:6443', tlsSans: [] } as const;
  const { files } = await planPreparation(machine, step, peer && (await machineOf(2, role, peer)), role === 'server');
  return Object.fromEntries(files.map((file) => [file.path, file]));
}

test.each<[Role, Setup | null, Setup, string]>([
  ['agent', { flags: '\\\n  --token hush \\\n  --debug' }, {}, 'K3S_TOKEN=hush\n'],
  ['agent', { flags: '-t "hush 100%% $$5"' }, {}, 'K3S_TOKEN="hush 100% \\$5"\n'],
  ['agent', { lines: 'Environment=K3S_TOKEN=hush\n' }, {}, 'K3S_TOKEN=hush\n'],
  ['agent', null, { flags: '--vpn-auth=joinKey=hush' }, 'K3S_VPN_AUTH=joinKey=hush\n'],
  [
    'server',
    { flags: '--etcd-s3 --etcd-s3-secret-key=hush1 --agent-token hush2' },
    {},
    'K3S_AGENT_TOKEN=hush2\nAWS_SECRET_ACCESS_KEY=hush1\n',
  ],
])('a new %s like %j has its secrets outside the unit', async (role, peer, own, text) => {
  const files = Object.values(await change(role, peer, own));
  const unit = files.find((file) => file.text?.includes('ExecStart='));
  expect(files.filter((file) => file.text?.includes('hush'))).toEqual([
    { path: `${unit?.path}.secrets`, mode: '600', text },
  ]);
  expect(unit?.text?.match(/^EnvironmentFile=.*/gm)).toEqual([`EnvironmentFile=-${unit?.path}.secrets`]);
});

test('a value that the command line overrode does not override the moved one', async () => {
  const peer = { flags: '--token hush', env: 'K3S_TOKEN=stale\n', files: { [CONFIG]: 'token: stale\n' } };
  const written = JSON.stringify(await change('agent', peer));
  expect(written).toContain('K3S_TOKEN=hush');
  expect(written).not.toContain('stale');
});

test('a token that systemd expands stays on the command line', async () => {
  const files = await change('agent', { flags: '--token $JOIN', env: 'JOIN=hush\n' });
  expect(files[UNITS.agent]?.text).toContain('--token $JOIN');
  expect(files).not.toHaveProperty([`${UNITS.agent}.secrets`]);
});

test('a copied file is private if it holds a secret', async () => {
  const files = { '/token': 'abc', '/webhook': 'tokenFile: /nested\n', '/nested': 'abc', '/key': 'PRIVATE KEY-----' };
  const flags = '--token-file=/token --kube-apiserver-arg=audit-webhook-config-file=/webhook --datastore-keyfile=/key';
  const modes = Object.fromEntries(Object.keys(files).map((path) => [path, '644']));
  expect(await change('server', { flags, files, modes })).toMatchObject({
    '/token': { mode: '600' },
    '/webhook': { mode: '644' },
    '/nested': { mode: '600' },
    '/key': { mode: '600' },
  });
});
