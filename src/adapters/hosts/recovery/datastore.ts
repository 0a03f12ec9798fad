import { asset } from '#assets.js';
import type { DatastoreAction } from '#core/operations/step.js';
import { failed, OK, type StepResult } from '#core/operations/step-result.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';
import { backupName, type SourceEvidence } from '#core/state/recovery/request.js';
import { quoteLogLine } from '#core/text/code-spans.js';
import { quote } from '#core/text/quoting.js';
import { relevantLines } from '../probes/logs.js';
import { describeFailure } from '../remote/command.js';
import { valuesIn } from '../remote/output.js';
import type { Connection, Result } from '../ssh/connection.js';
import { isCorruptDatabase, type MetaSample } from './bbolt.js';

// Calls node/recover-datastore.sh and reads its output, for both runtimes.

export interface DatastoreQuery {
  readonly snapshot: string | null;
  /** The cluster identity that the data must have, if it is known. */
  readonly identity: string | null;
  readonly timeoutSeconds: number;
}

export const DATASTORE_SCRIPT = 'recover-datastore.sh';
/** The name of the unit, and the suffix of the container, in which a reset outlives its SSH connection. */
export const RESET_JOB = 'fleet-role-reset';
/** Lets the time limit on the host expire first. */
export const GRACE_SECONDS = 120;

/** The quoted arguments of `sh` that run the script. */
function scriptArguments(...args: readonly string[]): string {
  return ['-c', asset(`node/${DATASTORE_SCRIPT}`), 'sh', ...args].map(quote).join(' ');
}

export function inspectArguments(dataDir: string, { snapshot, identity }: DatastoreQuery): string {
  return scriptArguments('inspect', `${dataDir}/server`, snapshot ?? '', identity ?? '');
}

/** For the actions that do not run k3s. */
export function copyArguments(dataDir: string, { action, id, snapshot }: DatastoreAction): string {
  return scriptArguments(
    action === 'undo-reset' ? 'undo' : 'back-up',
    `${dataDir}/server`,
    backupName(id),
    snapshot ?? '',
  );
}

/** etcd preallocates two segments of its write-ahead log. */
const WAL_BYTES = 128_000_000;

/** Parses the `KEY VALUE` lines that the script prints for `inspect`. */
export function parseInspection(result: Result): Known<SourceEvidence> {
  if (result.kind !== 'done') return unknown(describeFailure(result));
  const all = (key: string): readonly string[] => valuesIn(result.stdout.split('\n'), key);
  const field = (key: string): string => all(key)[0] ?? '';
  const source = (['intact', 'missing', 'damaged'] as const).find((each) => each === field('source'));
  const token = (['matches', 'differs', 'missing'] as const).find((each) => each === field('token'));
  const freeBytes = Math.min(...all('disk').map((line) => Number(/ (-?\d+) +\d+% /.exec(line)?.[1]) * 1024));
  const usedBytes = all('used').reduce((sum, line) => sum + Number.parseInt(line, 10) * 1024, 0);
  // The datastore is copied and defragmented. A snapshot is copied, restored and defragmented.
  const neededBytes = 2 * usedBytes + 3 * Number(field('snapshot-bytes')) + WAL_BYTES;
  if (source === undefined || token === undefined || !Number.isFinite(freeBytes + neededBytes))
    return unknown('its size and the free space could not be read');
  // k3s puts the time into a snapshot's name. That time stays right when the file is copied.
  const timeInName = /-(\d{10})(?:\.zip)?$/.exec(field('path'))?.[1];
  const timeOfFile = /^\d{1,11}$/.exec(field('modified'))?.[0];
  const modified = Number(timeInName ?? timeOfFile);
  const peersIn = (key: string): Record<string, string> => Object.fromEntries(all(key).map((line) => line.split(' ')));
  const hasOwnMembers = all('listed').length > 0;
  return known({
    path: field('path'),
    source,
    hasDamagedDatabase: showsCorruptDatabase(all('meta'), Number.parseInt(field('database-bytes'), 10)),
    token,
    modified: modified || null,
    isForeign: field('foreign') !== '',
    member: field('member').trim() || null,
    members: hasOwnMembers ? Object.keys(peersIn('listed')) : undefined,
    peerUrls: peersIn(hasOwnMembers ? 'listed' : 'in-snapshot'),
    authority: hashIn(field('authority')),
    neededBytes,
    freeBytes,
  });
}

/** Each line has the position of a possible meta page, and that page and its root's header in hexadecimal. */
function showsCorruptDatabase(lines: readonly string[], fileBytes: number): boolean {
  const samples = lines.map((line): MetaSample => {
    const [position, page = '', root = ''] = line.split(' ');
    return { position: Number(position), page: Buffer.from(page, 'hex'), root: Buffer.from(root, 'hex') };
  });
  // A host whose `od` prints nothing must still be able to recover.
  const wasRead = fileBytes === 0 || samples.some(({ page }) => page.length > 0);
  return wasRead && isCorruptDatabase(samples, fileBytes);
}

function hashIn(output: string): string | null {
  return /^[0-9a-f]{64}/.exec(output)?.[0] ?? null;
}

/** The hash of the cluster CA that a node trusts; null if it cannot be read. */
export async function readAuthority(
  connection: Connection,
  execPrefix: readonly string[],
  dataDir: string,
): Promise<string | null> {
  const command = [...execPrefix, 'sha256sum', `${dataDir}/agent/server-ca.crt`];
  const result = await connection.run(command.map(quote).join(' '), '', 30);
  return result.kind === 'done' ? hashIn(result.stdout) : null;
}

/** A failed script prints k3s's log to standard error, beside its own messages and those of other programs. */
export function datastoreResult(result: Result): StepResult {
  if (result.kind === 'done') return OK;
  const lines = result.kind === 'exited' ? relevantLines(result.stderr, { maxLines: 3 }) : [];
  const isFromK3s = (line: string): boolean => /^(?:level=|[A-Z]{4}\[|[IWEF]\d{4} |\{|panic: )/.test(line);
  const clauses = lines.map((line) =>
    isFromK3s(line) ? `k3s ${quoteLogLine(line)}` : line.replace('fleet-role: ', ''),
  );
  return failed(`${clauses.join('; ') || describeFailure(result)}.`);
}
