import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { declaredInputs, isSwitch } from '#cli/action-inputs.js';
import { readCommandLine } from '#cli/arguments.js';
import {
  bareOption,
  commandFor,
  flagOf,
  OPTION_NAMES,
  option,
  optionNamed,
  optionValue,
  SWITCH_NAMES,
} from '#core/messages/option-names.js';
import { command } from '../../helpers/command.js';
import { useCliWording } from '../../helpers/front-end.js';
import { SOURCE_FILES } from '../../helpers/source-imports.js';
import { stringsIn } from '../../helpers/source-strings.js';

test('the names are those of the inputs in action.yml', () => {
  const inputs = Object.entries(declaredInputs());
  expect(OPTION_NAMES.toSorted()).toEqual(inputs.map(([name]) => name).sort());
  expect(SWITCH_NAMES.toSorted()).toEqual(inputs.flatMap(([name, input]) => (isSwitch(input) ? name : [])).sort());
});

test.each([
  ['vault-password input', '--vault-password-file option', () => option('vault-password')],
  ['inventory, ref and branch inputs', '-i, --ref and --branch options', () => option('inventory', 'ref', 'branch')],
  ['input drain-timeout', 'option --drain-timeout', () => optionNamed('drain-timeout')],
  ['step-timeout', '--step-timeout', () => bareOption('step-timeout')],
  ['drain: none', '--drain none', () => optionValue('drain', 'none')],
  ['rollout: true', '--rollout', () => optionValue('rollout', true)],
  ['rollout: all', '--rollout all', () => optionValue('rollout', 'all')],
  ['check-run: false', '--no-check-run', () => optionValue('check-run', false)],
  ['--command', '--command', () => flagOf('command')],
  ['"fleet-role rejoin n1"', '"fleet-role rejoin n1"', () => commandFor('rejoin', 'n1')],
])('outside a workflow, the Action says %s, and the CLI says %s', (action, cli, words) => {
  expect(words()).toBe(action);
  useCliWording();
  expect(words()).toBe(cli);
});

describe('the CLI accepts what a message tells the user to type', () => {
  const parse = (advice: string) => readCommandLine(['plan', ...advice.split(' ')]);

  test.each(SWITCH_NAMES)('the switch %s', (name) => {
    useCliWording();
    expect(parse(optionValue(name, true))).toMatchObject({ [name]: 'true' });
    expect(parse(optionValue(name, false))).toMatchObject({ [name]: name === 'rollout' ? 'none' : 'false' });
  });

  // The mode is the command itself.
  const isValue = (name: string) => name !== 'mode' && !SWITCH_NAMES.some((each) => each === name);
  test.each(OPTION_NAMES.filter(isValue))('a value for %s', (name) => {
    useCliWording();
    const key = name.endsWith('-password') ? `${name}-file` : name;
    expect(parse(optionValue(name, 'x'))).toMatchObject({ [key]: 'x' });
  });
});

describe('the source', () => {
  const src = fileURLToPath(new URL('../../../src/', import.meta.url));
  const files = SOURCE_FILES.filter(
    (path) => !['core/messages/option-names.ts', 'core/messages/workflow-form.ts'].includes(path),
  );
  const codeOf = (path: string) => readFileSync(src + path, 'utf8');
  /** The Action never runs these modules, so their messages need no other wording. */
  const isCliOnly = (path: string) => /^(?:cli|workstation)\//.test(path);

  const anyName = `(?:${OPTION_NAMES.join('|')})`;
  const hyphenatedName = `(?:${OPTION_NAMES.filter((name) => name.includes('-')).join('|')})`;
  /** A name such as `drain` is also an ordinary word, so it counts only before a value. */
  const INPUT = new RegExp(
    `\\binputs?\\b(?!\\.\\w)|(?<![\\w./-])(?:${hyphenatedName}(?![\\w-])|${anyName}: (?:true|false|all|none)\\b)|(?:\\b(?:[Ss]et|[Uu]se|with|add) |^"|\\()${anyName}: `,
  );
  const FLAG = new RegExp(`(?<![\\w-])(?:--(?:no-)?${anyName}|-i)(?![\\w-])`);
  /** A whole command line is the same for both front ends. */
  const COMMAND = /(?:^|")(?:fleet-role|ansible-playbook) [^"]*/g;

  function namesAnOption(text: string, allowsFlags = false): boolean {
    const prose = text.replace(COMMAND, '');
    return text.includes(' ') && (INPUT.test(prose) || (!allowsFlags && FLAG.test(prose)));
  }

  test.each([
    ['Set the inventory input.', true],
    ['Remove that input.', true],
    ['Retry, or increase lock-timeout.', true],
    ['Run this with measure: true.', true],
    ['Or set drain: ….', true],
    ['To give it up, add --abandon.', true],
    ['Run "fleet-role apply --rollout" first.', false],
    ['Newest snapshot: …', false],
    ['Set k3s_rollout: true.', false],
  ])('the check for plain names judges %s', (text, expected) => {
    expect(namesAnOption(text)).toBe(expected);
  });

  test('names no option in plain text', () => {
    // The first holds the help, which lists flags by their bare names. The others have patterns that recognise commands.
    const found = files
      .filter(
        (path) =>
          !['cli/command-help.ts', 'core/report/formats/find-commands.ts', 'core/report/formats/paragraph.ts'].includes(
            path,
          ),
      )
      .flatMap((path) =>
        stringsIn(codeOf(path), 'cli')
          .filter(({ text }) => namesAnOption(text, isCliOnly(path)))
          .map(({ line, text }) => `${path}:${line}: ${text}`),
      );
    expect(found).toEqual([]);
  });

  test.each([
    ['byFrontEnd', 'option-names'],
    ['describeCommand', 'workflow-form'],
    ['manualLink', 'manual'],
  ])('does not call %s while it is loaded, before the front end is chosen', async (name, file) => {
    // If a module calls the function, the error's stack shows where.
    const script = `
      import { registerHooks } from 'node:module';
      registerHooks({
        load(url, context, next) {
          const loaded = next(url, context);
          if (!url.endsWith('/src/core/messages/${file}.ts')) return loaded;
          console.log('intercepted');
          return { ...loaded, source: loaded.source + ';${name} = () => { throw new Error("too early"); };' };
        },
      });
      await import('./src/action/main.ts');
      await import('./src/cli/main.ts');`;
    const args = ['--import', './scripts/typescript.mjs', '--input-type=module', '--eval', script];
    expect(await command(process.execPath, args, { cwd: `${src}..` })).toContain('intercepted');
  });

  test('quotes no call of fleet-role in plain text, which a workflow could not replace with its form', () => {
    const found = files
      .filter((path) => !isCliOnly(path))
      .flatMap((path) =>
        stringsIn(codeOf(path), 'cli')
          .filter(({ text }) => /"fleet-role [a-z]/.test(text))
          .map(({ line, text }) => `${path}:${line}: ${text}`),
      );
    expect(found).toEqual([]);
  });

  test('chooses the front end in one place', () => {
    expect(files.filter((path) => codeOf(path).includes('setFrontEnd'))).toEqual(['cli/main.ts']);
  });
});
