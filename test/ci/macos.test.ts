import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { tryCommand } from '../helpers/command.js';
import { pushEvent } from '../helpers/events.js';
import { UnreachableFleet } from '../helpers/unreachable-fleet.js';
import { ROOT } from '../helpers/workstation.js';

const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { steps } = parse(read('.github/workflows/macos.yml')).jobs.scripts;

// Homebrew's programs come first on the runner's PATH, and would hide a test that needs more than macOS has.
test("macos.yml runs both suites, with macOS's own tools", () => {
  expect(steps.slice(-2).map(({ run }) => run)).toEqual([
    'PATH="/usr/bin:/bin:$PATH" npm test',
    'PATH="/usr/bin:/bin:$PATH" npm run test:long',
  ]);
});

test("its run of the Action passes the next step's check, also on a repository's first push", async () => {
  const index = steps.findIndex(({ uses }) => uses === './');
  const inputs = Object.fromEntries(Object.entries(steps[index].with).map(([name, value]) => [name, String(value)]));
  const site = await UnreachableFleet.create();
  onTestFinished(() => site.close());
  const after = await site.repository.commit({ [inputs.inventory]: read(inputs.inventory) });
  const run = await site.run(pushEvent({ before: '0'.repeat(40), after }), { inputs, token: 'read-token' });
  expect(run.exitCode, run.log).toBe(0);
  const check = await tryCommand('bash', ['-ec', steps[index + 1].run], { env: { PLAN: run.outputs.plan } });
  expect(check).toMatchObject({ code: 0 });
});
