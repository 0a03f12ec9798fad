import { expect, test } from 'vitest';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { checkPreparation } from '#adapters/hosts/systemd/role-change/prepare.js';
import { machineOf } from '../machine.js';

const FILE = '/run/node-server/resolv.conf';
const STEP = {
  action: 'prepare-service',
  host: 'n4',
  why: '',
  role: 'server',
  like: null,
  joinUrl: 'https://10.0.0.1:6443',
  tlsSans: [],
} as const;

/** A server's unit that is not running. */
const serverWith = (lines: string, files = {}) =>
  machineOf(4, 'server', { lines, files, flags: `--server ${STEP.joinUrl} --token secret --resolv-conf ${FILE}` });

test.each([
  ['RuntimeDirectory=node-server\n', []],
  ['RuntimeDirectory=other "node-server"\n', []],
  [`ExecStartPre=/usr/local/lib/write-resolver \\\n  ${FILE}\n`, []],
  [`ExecStartPre=/bin/sh -c 'cat /etc/resolv.conf >${FILE}'\n`, []],
  ['RuntimeDirectory=node\n', ['missing-file']],
  ['#RuntimeDirectory=node-server\n', ['missing-file']],
  [`ExecStartPre=/usr/local/lib/write-resolver ${FILE}.old\n`, ['missing-file']],
])('with %j, a promotion without the file has the problems %j', async (lines, reasons) => {
  const problems = await checkPreparation(await serverWith(lines), STEP, null);
  expect(problems.flatMap(({ reason, severity }) => (severity === 'failure' ? reason : []))).toEqual(reasons);
});

test.each([
  ['RuntimeDirectory=node-server\n', false],
  [`ExecStartPre=/usr/bin/test -s ${FILE}\n`, true],
])("with %j, the peer's file is copied: %s", async (lines, isCopied) => {
  const peer = await serverWith(lines, { [FILE]: 'nameserver 192.0.2.1\n' });
  const { files } = await planPreparation(await serverWith(lines), STEP, peer, true);
  expect(files.some(({ path }) => path === FILE)).toBe(isCopied);
});
