import { expect, test } from 'vitest';
import { parseNodeArgs } from '#adapters/kubernetes/nodes/node-table.js';
import { listDifferingFlags } from '#core/fleet/compare-flags.js';
import { toolEdit } from '../../helpers/tool-edit.js';

/** `annotation` has the words of `k3s.io/node-args`, separated by spaces. */
function differences(variables, annotation: string, configured: readonly object[] | null = []) {
  const [server] = toolEdit('k3s-ansible', 'sssaa', 'sssaa', { all: variables }).desired.cluster.hosts;
  const running = parseNodeArgs(JSON.stringify(['server', ...annotation.split(' ').filter(Boolean)]));
  return listDifferingFlags(server.provisioning.settingsAs('server').flags, running, configured ?? undefined);
}

const args = (extra_server_args: string, more = {}) => ({ extra_server_args, ...more });
const config = (server_config_yaml: string) => ({ server_config_yaml });

test.each([
  ['a missing flag', args('--disable traefik'), '--debug', 'disable'],
  ['another value', args('--kubelet-arg=max-pods=200'), '--kubelet-arg max-pods=110', 'kubelet-arg'],
  ['a removed value', args('--disable traefik'), '--disable traefik,servicelb', 'disable'],
  ['a switch that is off', config('etcd-expose-metrics: yes'), '--etcd-expose-metrics false', 'etcd-expose-metrics'],
  ['a missing secret', config('etcd-s3-secret-key: abc'), '', 'etcd-s3-secret-key'],
  ['a value beside a template', args('--node-label a=1 --node-label b={{ x | y }}'), '--node-label b=2', 'node-label'],
  ['a value from a variable', args('--v {{ level }}', { level: 2 }), '-v=3', 'v'],
])('%s is a difference', (_, variables, annotation, flag) => {
  expect(differences(variables, annotation)).toEqual([flag]);
});

test.each([
  ['an undeclared flag', args('--disable traefik'), '--debug --disable traefik --data-dir /srv'],
  ['another order and spelling', args('--disable=a,b --disable c'), '--disable c,b --disable a'],
  ['a list in the file', config('disable:\n  - a\n  - b\n'), '--disable a --disable b'],
  ['a switch', args('--debug --selinux'), '--selinux true --debug'],
  ['a short flag', args('-i 10.0.0.1', config('v: 2')), '-v=2 --node-ip 10.0.0.1'],
  ['a value that looks like a flag', args('--kubelet-arg --max-pods=250'), '--kubelet-arg --max-pods 250'],
  ['a switch of a component', args('--kubelet-arg=--fail-swap-on'), '--kubelet-arg --fail-swap-on'],
  ['the same before a flag', args('--kubelet-arg=--fail-swap-on'), '--kubelet-arg --fail-swap-on --debug'],
  ['a short flag that k3s has split', args('--kubelet-arg -v=2', config('v: 3')), '-v 3 --kubelet-arg -v 2'],
  ['a negative number', args('--etcd-snapshot-retention=-1 --v -2'), '--etcd-snapshot-retention -1 --v -2'],
  [
    'a boolean of Jinja',
    args('--kubelet-arg swap={{ swap }} {{ x | y }}', { swap: false }),
    '--kubelet-arg swap=False',
  ],
  ['an octal number', config('write-kubeconfig-mode: 0644'), '--write-kubeconfig-mode 420'],
  ['a masked secret', args('--agent-token -abc --datastore-cafile x'), '--agent-token ******** --datastore-cafile x'],
  ['a template', args('--node-ip={{ ansible_facts.x }}'), ''],
  ['a value that a template may add', args('--disable a {{ more | join }}'), '--disable a --disable b'],
  ['a conditional block', args('{% if x %}--disable a{% endif %}'), ''],
  ['a templated key', config('{{ key | lower }}: 1'), ''],
  ['a specifier', args('--node-label name=%H --kubelet-arg $OPTS'), '--node-label name=n1'],
  ['an escape of the install script', args('--kubelet-arg "max-pods=9"'), '--kubelet-arg max-pods\\=9'],
  ['a further name in the certificate', args('--tls-san a'), '--tls-san a --tls-san 10.0.0.1'],
  ['a flag that an apply manages', args('--cluster-init --server https://a:6443'), ''],
  ['a taint', args('--node-taint a=b:NoSchedule'), ''],
])('%s is no difference', (_, variables, annotation) => {
  expect(differences(variables, annotation)).toEqual([]);
});

test.each([
  ['drop-in', args('--kubelet-arg a=1'), []],
  ['drop-in', config('kubelet-arg: [a=1]'), []],
  ['config', args('--kubelet-arg a=1'), []],
  ['command', config('kubelet-arg: [a=1]'), []],
  ['command', args('--kubelet-arg a=1'), ['kubelet-arg']],
  ['config', config('kubelet-arg: [a=1]'), ['kubelet-arg']],
])('a further value in the %s counts only if the playbook rewrites that place: %j', (place, variables, expected) => {
  const configured = [{ flag: 'kubelet-arg', value: 'b=2', place }];
  expect(differences(variables, '--kubelet-arg a=1 --kubelet-arg b=2', configured)).toEqual(expected);
});

test("a further value does not count while the host's files are unknown", () => {
  expect(differences(args('--disable a'), '--disable a --disable b', null)).toEqual([]);
});
