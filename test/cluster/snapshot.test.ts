import { expect, test } from 'vitest';
import type { KubectlCall, KubectlResult } from '../../src/cluster/kubectl.js';
import { saveSnapshot } from '../../src/cluster/snapshot.js';

const OWN = [1, 2, 3, 4, 5, 6, 7].map((second) => `fleet-role-n1-170000000${second}`);
const OTHERS = ['etcd-snapshot-n1-1600000000', 'fleet-role-before-upgrade-n1-1600000000', 'on-demand-n1-1800000000'];
const FLAGS = '--etcd-server=https://192.0.2.1:7443 --etcd-s3=false';

async function snapshot(failing = '') {
  const commands: string[] = [];
  const rows = [...OWN, ...OTHERS].map((name) => `${name}   file:///my data/${name}   1024 2026-01-01T00:00:00Z\n`);
  const output: Record<string, string> = {
    view: 'https://192.0.2.1:7443',
    list: `Name Location Size Created\n${rows.join('')}`,
  };
  const respond = ({ args }: KubectlCall): KubectlResult => {
    if (args[0] === 'etcd-snapshot') commands.push(args.slice(1).join(' '));
    return args[1] === failing
      ? { kind: 'refused', why: 'disk full' }
      : { kind: 'ok', text: output[args[1] ?? ''] ?? '' };
  };
  const result = await saveSnapshot({ host: 'n1', run: async (calls) => calls.map(respond) }, 'n1', 60);
  return { result, commands };
}

test("uses the server's own port, reports the path and deletes only its own oldest snapshots", async () => {
  expect(await snapshot()).toEqual({
    result: { kind: 'saved', location: `/my data/${OWN[6]}`, pruneError: null },
    commands: [`save ${FLAGS} --name=fleet-role`, `list ${FLAGS}`, `delete ${FLAGS} ${OWN[1]} ${OWN[0]}`],
  });
});

test('deletes nothing after a failed save', async () => {
  const { result, commands } = await snapshot('save');
  expect(result).toEqual({ kind: 'failed', reason: expect.stringContaining('disk full') });
  expect(commands).toHaveLength(1);
});

test.each(['list', 'delete'])('a failed %s is reported, and the snapshot still counts', async (command) => {
  expect((await snapshot(command)).result).toMatchObject({ kind: 'saved', pruneError: 'disk full' });
});
