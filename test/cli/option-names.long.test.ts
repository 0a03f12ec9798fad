import { readFile } from 'node:fs/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { parseCommandFile, runAction } from '../helpers/action.js';
import { unwrapped, Workstation } from '../helpers/workstation.js';

const TWO_INVENTORIES = { 'one/hosts.ini': '[server]\na\n[agent]\nb\n', 'two/hosts.ini': '[server]\nc\n[agent]\nd\n' };

async function userWith(files: Readonly<Record<string, string>>): Promise<Workstation> {
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  await user.commit(files);
  return user;
}

describe('options in messages', { timeout: 60_000 }, () => {
  test('the option that an ambiguous plan suggests selects the inventory', async () => {
    const user = await userWith(TWO_INVENTORIES);
    const [, option = ''] = /"(-i [^"]+)"/.exec(unwrapped((await user.run(['plan'])).stdout)) ?? [];
    expect(await user.run(['plan', ...option.split(' ')])).toMatchObject({ code: 0 });
  });

  test('the CLI names its flags in the log, the JSON, the outputs and the job summary', async () => {
    const user = await userWith(TWO_INVENTORIES);
    const outputFile = await user.write('../outputs', '');
    const summaryFile = await user.write('../summary', '');
    const variables = [`GITHUB_OUTPUT=${outputFile}`, `GITHUB_STEP_SUMMARY=${summaryFile}`];
    const { stdout, stderr } = await user.run(['plan', '--json'], '.', variables);
    const outputs = parseCommandFile(await readFile(outputFile, 'utf8'));
    const advice = 'Choose one with the option "-i one/hosts.ini"';
    expect(unwrapped(stderr)).toContain(advice);
    expect(JSON.parse(stdout).clusters[0].problems[0].message).toContain(advice);
    expect(outputs['failure-reason']).toContain(advice);
    expect(await readFile(summaryFile, 'utf8')).toContain(advice.replaceAll('"', '`'));
  });

  test('the Action names its inputs', async () => {
    const { repository } = await userWith(TWO_INVENTORIES);
    const { outputs } = await runAction({ inputs: { mode: 'plan', repository } });
    expect(outputs['failure-reason']).toContain('Choose one with the input "inventory: one/hosts.ini"');
  });

  test.each(['the input ref', 'rollout: true', 'mode: rejoin'])("the user's text %s is kept", async (text) => {
    const user = await userWith(TWO_INVENTORIES);
    const { stderr } = await user.run(['plan', '--drain-timeout', text]);
    expect(stderr).toContain(`The option --drain-timeout is "${text}".`);
  });
});
