import { expect, test } from 'vitest';
import { toolEdit } from '../../../helpers/tool-edit.js';

const ETCD = { k3s_etcd_datastore: true };
const advice = (from: string, to: string, before: object, after: object): readonly string[] =>
  toolEdit('pyratlabs', from, to, { all: before }, { all: after }).desired.cluster.warnings.flatMap(
    ({ code, message }) => (code === 'playbook-rejects' ? /Set (\w+): true/.exec(message)[1] : []),
  );

test.each([
  ['saa', 'sss', {}, ['k3s_etcd_datastore']],
  ['sss', 'saa', ETCD, ['k3s_use_unsupported_config']],
  ['sssa', 'ssas', {}, []],
  ['saa', 'sss', { k3s_skip_validation: true }, []],
])('%s to %s with %j needs %j', (from, to, variables, needed) => {
  expect(advice(from, to, variables, variables)).toEqual(needed);
  expect(
    advice(from, to, variables, { ...variables, ...Object.fromEntries(needed.map((name) => [name, true])) }),
  ).toEqual([]);
});
