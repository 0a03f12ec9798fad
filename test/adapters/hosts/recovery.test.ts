import { expect, test } from 'vitest';
import { datastoreResult, parseInspection } from '#adapters/hosts/recovery/datastore.js';
import { buildRecoveryFile, parseRecoveryFiles } from '#adapters/hosts/recovery/files.js';
import { parseService } from '#adapters/hosts/systemd/inspect.js';
import { resetUnit } from '#adapters/hosts/systemd/recovery.js';
import { known, unknown } from '#core/state/observed/known.js';

const RECORD =
  '{"id":1772366400,"host":"n2","snapshot":null,"identity":"uid","formerMember":"n2-0badcafe","member":null}';
const parse = (files) => parseRecoveryFiles('dir', (name) => files[name]);

test('the stored record and marker are read back whole, even with their whitespace collapsed', () => {
  const record = JSON.parse(RECORD);
  const marker = { ...record, snapshot: 'a   "b"', run: 'one' };
  expect(buildRecoveryFile({ action: 'record-recovery', record })).toEqual({ name: 'recovered', text: RECORD });
  const recovering = buildRecoveryFile({ action: 'mark-recovery', marker }).text.replace(/\s+/g, ' ');
  expect(parse({ recovered: RECORD, recovering })).toEqual(known({ marker, record }));
  expect(parse({})).toBeUndefined();
});

test.each(['', 'null', '{}', RECORD.slice(0, 30), RECORD.replace('1772366400', '1e20'), RECORD.replace('"n2"', '2')])(
  '%j is damaged, not absent',
  (text) => {
    for (const name of ['recovering', 'recovered'])
      expect(parse({ [name]: text })).toEqual(unknown(`dir/${name} is damaged`));
  },
);

test('an inspection without the free space is unknown', () => {
  const stdout = 'source intact\ntoken matches\nsnapshot-bytes 0\ndisk \n';
  expect(parseInspection({ kind: 'done', stdout }).kind).toBe('unknown');
});

test("a failed reset shows k3s's error without its secrets", () => {
  const stderr = 'starting\nlevel=fatal msg=bad token=abc\nfleet-role: k3s exited\n';
  expect(datastoreResult({ kind: 'exited', code: 1, stderr }).reason).toBe(
    'k3s logged: `level=fatal msg=bad token=***`; k3s exited.',
  );
});

test("the reset unit has the server's command and environment, but neither its join file nor its restart policy", () => {
  const texts = {
    '/k3s.service': '[Service]\nRestart=always\nEnvironment="A=b c"\nExecStart=/bin/k3s server --old\n',
    '/k3s.service.d/a.conf':
      '[Service]\nExecStart=\nExecStart=-/opt/k3s \\\n  server \\\n  --node-name %H $MORE \\\n\n',
  };
  const files = new Map(Object.entries(texts).map(([path, text]) => [path, { path, mode: '644', text }]));
  const service = parseService(files, 'k3s.service', [...files.keys()], ['/k3s.env', '/etc/github-runner/join.env']);
  expect(resetUnit(service, '/my data', { id: 7, timeoutSeconds: 300 })).toBe(`[Service]
Type=oneshot
TimeoutStartSec=300
Environment="A=b c"
EnvironmentFile=-/k3s.env
ExecStart=/bin/sh /run/fleet-role-reset.sh reset "/my data/server" db.before-recovery-7 /opt/k3s \\
  server \\
  --node-name %H $MORE
`);
});

test('a marker keeps the previous record, and is damaged if that is', () => {
  const previous = { id: 1, host: 'n1', snapshot: null, identity: null, formerMember: null, member: null };
  const marker = { ...previous, id: 2, run: 'a run', previous };
  const read = (value: object) =>
    parseRecoveryFiles('.', (name) => (name === 'recovering' ? JSON.stringify(value) : undefined));
  expect(read(marker)).toEqual({ kind: 'known', value: { marker, record: null } });
  expect(read({ ...marker, previous: { id: 1 } })).toMatchObject({ kind: 'unknown' });
});
