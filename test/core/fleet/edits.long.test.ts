import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildDocument } from '#core/report/document.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { expectPlan, withEdit } from '../../helpers/edits.js';
import { runHere } from '../../helpers/run-here.js';
import { EDITS } from './cases/edits.js';

// test/e2e/edits.e2e.ts runs the same cases through the bundle.
test.each(EDITS)('$name', async (edit) => {
  const { report, verdict, json } = await withEdit(edit, runHere);
  expectPlan(edit, verdict.exitCode, json, toTerminal(buildDocument(report), { columns: 200, colours: false }));
});

const CASES = readFileSync(new URL('cases/edits.jsonl', import.meta.url), 'utf8')
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line));

// A refusal, a warning or a note must have the text in `refused_naming`. Nothing may have that in `not_naming`.
test.each(CASES)(
  '$name',
  async ({ expect: { refused_naming: phrase, not_naming: omitted, servers, agents }, ...edit }) => {
    const { report, verdict, json } = await withEdit(edit, runHere);
    const text = toTerminal(buildDocument(report), { columns: 200, colours: false });
    if (phrase !== undefined) expect(text).toContain(phrase);
    else if (omitted !== undefined) expect(text).not.toContain(omitted);
    else
      expectPlan({ ...edit, exitCode: 0, roles: [...servers, '|', ...agents].join(' ') }, verdict.exitCode, json, text);
  },
);
