import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { readCommandLine } from '#cli/arguments.js';
import { CHANGE_KINDS } from '#core/fleet/diff/change.js';
import { isReadVariable, VERSION_VARIABLES } from '#core/fleet/variables.js';
import { readSettings } from '#core/settings/settings.js';
import { SOURCE_FILES } from '../../helpers/source-imports.js';
import { RELEASE as release } from './release.js';

const root = new URL('../../../', import.meta.url);
const read = (path: string): string => readFileSync(new URL(path, root), 'utf8');
const action = parse(read('action.yml'));
const settingsOf = (inputs: Readonly<Record<string, string>>) => readSettings((name) => inputs[name] ?? '');
const source = SOURCE_FILES.map((path) => read(`src/${path}`)).join('\n');

test('the package ships the plan schema', () => {
  expect(JSON.parse(read('package.json')).files).toContain('docs');
  expect(JSON.parse(read('docs/plan.schema.json')).properties.version).toEqual({ const: 1 });
});

describe('names of the release', () => {
  test('inputs exist and keep their defaults', () => {
    expect(Object.keys(release.inputs).filter((name) => !(name in action.inputs))).toEqual([]);
    expect(settingsOf({ ...release.inputs, token: '' })).toEqual(settingsOf({}));
    expect(action.inputs.token.default).toBe(release.inputs.token);
  });

  test.each(Object.entries(release.choices))('each value of %s is accepted and distinct', (name, values) => {
    const settings = values.map((value) =>
      JSON.stringify(
        settingsOf({
          [name]: value,
          host: release.commands.includes(`${value} HOST`) || /rejoin|explain/.test(value) ? 'n1' : '',
        }),
      ),
    );
    expect(new Set(settings).size).toBe(values.length);
  });

  test('outputs exist', () => {
    expect(release.outputs.filter((name) => !(name in action.outputs))).toEqual([]);
  });

  test('variables are read', () => {
    expect(release.variables.filter((name) => !isReadVariable(name) && !VERSION_VARIABLES.includes(name))).toEqual([]);
  });

  for (const command of release.commands) {
    test(`the command ${command} is accepted`, () => {
      const [mode, host = null] = command.split(' ');
      const options = readCommandLine(command.replace('SHELL', 'bash').split(' ')) ?? {};
      // Only the CLI has these commands, so they are not values of the input mode.
      if (['init', 'export', 'move', 'completion'].includes(mode)) expect(options).toMatchObject({ mode });
      else expect(settingsOf(options)).toMatchObject({ mode, host });
    });
  }

  for (const name of release.flags) {
    test(`--${name} is accepted`, () => {
      const forms = /^(?:true|false)$/.test(release.inputs[name] ?? '')
        ? { [`--${name}`]: 'true', [`--no-${name}`]: 'false', [`--${name} false`]: 'false', [`--${name}=true`]: 'true' }
        : { [`--${name} x`]: 'x', [`--${name}=x`]: 'x' };
      for (const [form, value] of Object.entries(forms)) {
        // The changelog has the upgrade step for a typed `--no-rollout`.
        const expected = name === 'rollout' && value === 'false' ? 'none' : value;
        expect(readCommandLine([...form.split(' '), 'apply'])).toMatchObject({ mode: 'apply', [name]: expected });
      }
    });
  }

  const messages = read('docs/messages.md');
  const exists = {
    codes: (name: string) => source.includes(`'${name}'`) && messages.includes(`\n| <a id="${name}"></a>`),
    actions: (name: string) => new RegExp(`action: ('[a-z-]+' \\| )*'${name}'`).test(source),
    changeKinds: (name: string) => CHANGE_KINDS.some((kind) => kind === name),
  };
  test.each(['codes', 'actions', 'changeKinds'] as const)('%s exist', (kind) => {
    expect(release[kind].filter((name) => !exists[kind](name))).toEqual([]);
  });
});
