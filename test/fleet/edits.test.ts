import { test } from 'vitest';
import { documentOf } from '../../src/report/document.js';
import { toTerminal } from '../../src/report/terminal.js';
import { expectPlan, withEdit } from '../helpers/edits.js';
import { runHere } from '../helpers/run-here.js';
import { sweep } from '../helpers/sweeps.js';
import { EDITS } from './cases/edits.js';

// test/e2e/edits.e2e.ts runs the same cases through the bundle.
test.each(sweep(EDITS))('$name', async (edit) => {
  const { report, verdict, json } = await withEdit(edit, runHere);
  expectPlan(edit, verdict.exitCode, json, toTerminal(documentOf(report), { columns: 200, colours: false }));
});
