import { expect, test } from 'vitest';
import { parseServerArgs } from '#adapters/kubernetes/nodes/node-table.js';
import { listDifferences, parseCriticalFlags } from '#core/fleet/critical-flags.js';

const flagsOf = (args: string) => parseCriticalFlags(args.split(' '));

test.each([
  ['--disable traefik --disable=metrics-server --disable-kube-proxy --tls-san a', '', ''],
  ['--disable traefik,servicelb', '--disable=servicelb --disable local-storage', ''],
  ['--flannel-backend vxlan --cluster-domain=cluster.local --egress-selector-mode=agent', '', ''],
  ['--cluster-cidr=10.42.0.0/16 --service-cidr=10.43.0.0/16 --cluster-dns=10.43.0.10', '', ''],
  ['--secrets-encryption-provider=aescbc --embedded-registry=false', '', ''],
  ['--service-cidr=10.96.0.0/12,fd00:1::/112', '--service-cidr=10.96.0.1/12 --service-cidr=FD00:1:0::/112', ''],
  ['--service-cidr=10.96.0.0/12 --cluster-dns=10.96.0.10', '--service-cidr=10.96.0.0/12', ''],
  ['--flannel-backend=none --flannel-backend=host-gw', '--flannel-backend=host-gw', ''],
  ['--cluster-cidr=$CIDR --disable $OFF --embedded-registry=$ON', '--disable=servicelb --embedded-registry', ''],
  ['--disable traefik,servicelb', '--disable traefik', 'disable=servicelb'],
  ['--supervisor-metrics --secrets-encryption=true', '', 'secrets-encryption,supervisor-metrics'],
  ['--secrets-encryption-provider secretbox', '', 'secrets-encryption-provider'],
  ['--cluster-cidr=10.42.0.0/16,fd00:42::/56', '--cluster-cidr=fd00:42::/56,10.42.0.0/16', 'cluster-cidr'],
  ['--service-cidr=10.96.0.0/12 --cluster-dns=10.43.0.10', '--service-cidr=10.96.0.0/12', 'cluster-dns'],
])('"%s" and "%s" differ in "%s"', (one, other, names) => {
  expect(listDifferences(flagsOf(one), flagsOf(other)).join()).toBe(names);
  expect(listDifferences(flagsOf(other), flagsOf(one)).join()).toBe(names);
});

test("a Node's annotation gives the flags of a server only", () => {
  const args = [
    '--embedded-registry',
    'false',
    '--secrets-encryption',
    '--token',
    '********',
    '--disable',
    'servicelb',
  ];
  expect(parseServerArgs(JSON.stringify(['server', ...args]))).toEqual(
    flagsOf('--secrets-encryption --disable=servicelb'),
  );
  for (const text of [JSON.stringify(['agent']), '{', null]) expect(parseServerArgs(text)).toBeUndefined();
});
