import { expect, test } from 'vitest';
import { generateKey } from '#workstation/init/access/workflow-key.js';
import { findPlainSecrets } from '#workstation/inventory-editor/plain-secrets.js';
import { VAULT_FILE } from '../init/layouts.js';

const HEX = '9f2b7c41e0a85d36b1f4c09e7a2d5b83';
const found = (text: string) => findPlainSecrets(text).filter((name) => name !== null);

test.each([
  ['k3s_token: plain', 'k3s_token'],
  ['"k3s_token": "plain",', 'k3s_token'],
  ['# k3s_token: the-old-one', 'k3s_token'],
  ['k3s_token: >-\n  plain\nport: 22', 'k3s_token'],
  ['k3s_token:\r\n  plain\r\n', 'k3s_token'],
  ['n1 api_token="{{ vaulted }}" ansible_become_pass=plain', 'ansible_become_pass'],
  ['github_runner_cluster_tailscale_join_key: plain', 'github_runner_cluster_tailscale_join_key'],
  ['extra_args: --disable traefik --agent-token plain', '--agent-token'],
  ['passwords:\n  root: "{{ vaulted }}"\n  ops: plain', 'passwords'],
  ['wifi_psk: plain', 'wifi_psk'],
  ['db_password: "# plain"', 'db_password'],
  [`k3s_token: "{{ lookup('env', 'T') | default('plain') }}"`, 'k3s_token'],
  ['a: tskey-auth-plain', ''],
  ['a: K10plain::server:plain', ''],
  ['a: abcdef.0123456789abcdef', ''],
  ['a: postgres://k3s:plain@db/k3s', ''],
  ['a: postgres://k3s:Ab3/plain@db/k3s', ''],
  [`a: ${HEX}`, ''],
  [`a: ${HEX}${HEX}`, ''],
  [`k3s_token: ${HEX}${HEX}`, 'k3s_token'],
  [`a: "{{ b | default('${HEX}') }}"`, ''],
  ['- q8ZrT1wLk3VbN7xHc0Ym', ''],
  [`${VAULT_FILE}\na: ${HEX}`, ''],
])('%j has a secret', (text, name) => {
  expect(found(text)).toEqual([name]);
});

test('a private key is a secret', () => {
  expect(found(generateKey().privateKey)).not.toEqual([]);
});

test.each([
  'k3s_token: "{{ vault_k3s_token }}"',
  'k3s_token: >-\n  {{ vault_k3s_token }}',
  'k3s_token: "" # set in the vault',
  'k3s_token:\nport: 22',
  `k3s_token: !vault |\n${VAULT_FILE.replace(/^/gm, '  ')}\nport: 22`,
  `k3s_token: !vault |\r\n${VAULT_FILE.replace(/^/gm, '  ').replaceAll('\n', '\r\n')}`,
  `k3s_token: ENC[AES256_GCM,data:${HEX},type:str]`,
  'k3s_token_file: /etc/k3s/token',
  'deploy_key: ~/.ssh/id_ed25519',
  `admin_key: "${generateKey().publicKey} ops@laptop"`,
  'token_ttl: 24h',
  'image_pull_secret: regcred',
  '# The token: see the vault',
  `ssh-private-key: \${{ secrets.FLEET_SSH_KEY }}`,
  'id-token: write',
  `- uses: octo/action@${HEX}01234567 # v1.2.3`,
  `github_runner_cluster_native_k3s_sha256: ${HEX}${HEX}`,
  `github_runner_cluster_native_k3s_sha256: "${HEX}${HEX}"`,
  `github_runner_cluster_native_k3s_sha256=${HEX}${HEX}`,
  'requiredDuringSchedulingIgnoredDuringExecution: []',
  'mini1 ansible_host=2001:db8::a1 k3s_version=v1.34.2+k3s1 ansible_user=ops',
])('%j has none', (text) => {
  expect(found(text)).toEqual([]);
});
