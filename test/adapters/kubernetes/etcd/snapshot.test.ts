import { expect, test } from 'vitest';
import { saveSnapshot } from '#adapters/kubernetes/etcd/snapshot.js';
import type { KubectlCall, KubectlResult } from '#adapters/kubernetes/kubectl/kubectl.js';

const OWN = [1, 2, 3, 4, 5, 6, 7].map((second) => `fleet-role-n1-170000000${second}`);
const OTHERS = ['etcd-snapshot-n1-1600000000', 'fleet-role-before-upgrade-n1-1600000000', 'on-demand-n1-1800000000'];
const FLAGS = '--etcd-server=https://192.0.2.1:7443 --etcd-s3=false';

/** `failing` is the number of the snapshot command that fails. */
async function snapshot({ failing = 0, existing = OWN.slice(0, 6), created = OWN.slice(6), keepsAll = false } = {}) {
  const commands: string[] = [];
  const files = [...existing, ...OTHERS];
  const respond = ({ args }: KubectlCall): KubectlResult => {
    if (args[0] !== 'etcd-snapshot') return { kind: 'ok', text: 'https://192.0.2.1:7443' };
    if (commands.push(args.slice(1).join(' ')) === failing) return { kind: 'refused', why: 'disk full' };
    if (args[1] === 'save') files.push(...created);
    const rows = files.map((name) => `${name}   file:///my data/${name}   1024 2026-01-01T00:00:00Z\n`);
    return { kind: 'ok', text: args[1] === 'list' ? `Name Location Size Created\n${rows.join('')}` : '' };
  };
  const result = await saveSnapshot({ host: 'n1', run: async (calls) => calls.map(respond) }, 'n1', 60, keepsAll);
  return { result, commands };
}

test("uses the server's own port, reports the path and deletes only its own oldest snapshots", async () => {
  expect(await snapshot()).toEqual({
    result: { kind: 'saved', location: `/my data/${OWN[6]}`, pruneError: null },
    commands: [
      `list ${FLAGS}`,
      `save ${FLAGS} --name=fleet-role`,
      `list ${FLAGS}`,
      `delete ${FLAGS} ${OWN[1]} ${OWN[0]}`,
    ],
  });
});

test.each([
  { name: 'the first list fails', failing: 1, cause: 'disk full' },
  { name: 'the save fails', failing: 2, cause: 'disk full' },
  { name: 'the second list fails', failing: 3, cause: 'could not be verified' },
  { name: 'k3s exits 0 and has only older files', created: [], cause: 'no new file' },
  { name: 'k3s exits 0 and has no file', existing: [], created: [], cause: 'no new file' },
])('fails and deletes nothing if $name', async (row) => {
  const { result, commands } = await snapshot(row);
  expect(result).toEqual({ kind: 'failed', reason: expect.stringContaining(row.cause) });
  expect(commands.join()).not.toContain('delete');
});

test('keeps the new snapshot after the clock was set back', async () => {
  const { result, commands } = await snapshot({ existing: OWN.slice(1), created: OWN.slice(0, 1) });
  expect(result).toMatchObject({ location: `/my data/${OWN[0]}` });
  expect(commands.at(-1)).toBe(`delete ${FLAGS} ${OWN[2]} ${OWN[1]}`);
});

test('a failed delete is reported, and the snapshot still counts', async () => {
  expect((await snapshot({ failing: 4 })).result).toMatchObject({ kind: 'saved', pruneError: 'disk full' });
});

test('deletes nothing if it is to keep all', async () => {
  const { result, commands } = await snapshot({ keepsAll: true });
  expect([result.kind, commands.at(-1)]).toEqual(['saved', `list ${FLAGS}`]);
});
