// The two files that a recovery keeps in a host's role directory. The marker shows that a recovery is in progress, and
// the record that one has finished. Each is one line of JSON.

import type { RecoveryMarker, RecoveryRecord } from '#core/operations/host-files.js';
import type { RecoveryFileAction } from '#core/operations/step.js';
import type { RecoveryFiles } from '#core/state/observed/host.js';
import { type Known, known, unknown } from '#core/state/observed/known.js';

const MARKER = 'recovering';
const RECORD = 'recovered';
export const RECOVERY_FILES: readonly string[] = [MARKER, RECORD];

/** The file that a step writes, or removes if `text` is null. */
export function buildRecoveryFile(step: RecoveryFileAction): { readonly name: string; readonly text: string | null } {
  if (step.action === 'unmark-recovery') return { name: MARKER, text: null };
  const [name, value] = step.action === 'mark-recovery' ? [MARKER, step.marker] : [RECORD, step.record];
  // The role files of a Compose host are read with their whitespace collapsed, so a repeated space is escaped.
  return { name, text: value && JSON.stringify(value).replace(/(?<= ) /g, '\\u0020') };
}

/** `read` returns the text of a file in `directory`, or undefined if it does not exist. */
export function parseRecoveryFiles(
  directory: string,
  read: (name: string) => string | undefined,
): Known<RecoveryFiles> | undefined {
  const [marker, record] = [parse(read(MARKER)), parse(read(RECORD))];
  if (marker === 'damaged' || marker?.run === '') return unknown(`${directory}/${MARKER} is damaged`);
  if (record === 'damaged') return unknown(`${directory}/${RECORD} is damaged`);
  return marker === null && record === null ? undefined : known({ marker, record: record && asRecord(record) });
}

function asRecord({ run: _run, previous: _previous, ...record }: RecoveryMarker): RecoveryRecord {
  return record;
}

/** An ID is a time in seconds since 1970. This one is in the year 5138, and later ones would not format as dates. */
const MAX_ID = 1e11;

/** Parses either file. A record has the same fields as a marker, except `run` and `previous`. */
function parse(text: string | undefined): RecoveryMarker | 'damaged' | null {
  if (text === undefined) return null;
  try {
    const { id, host, snapshot, identity, formerMember, member, run = '', previous } = JSON.parse(text);
    const earlier = parse(JSON.stringify(previous));
    const isValid =
      Number.isInteger(id) &&
      id > 0 &&
      id < MAX_ID &&
      [host, run].every((value) => typeof value === 'string') &&
      [snapshot, identity, formerMember, member].every((value) => value === null || typeof value === 'string');
    if (!isValid || earlier === 'damaged') return 'damaged';
    const marker = { id, host, snapshot, identity, formerMember, member, run };
    return earlier === null ? marker : { ...marker, previous: asRecord(earlier) };
  } catch {
    return 'damaged';
  }
}
