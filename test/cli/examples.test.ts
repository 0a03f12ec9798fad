import { split } from 'shlex';
import { expect, test } from 'vitest';
import { readCommandLine } from '#cli/arguments.js';
import { createProgram, optionsOf } from '#cli/program.js';
import { commandNamed } from '#core/operations/command-properties.js';
import { readSettings } from '#core/settings/settings.js';
import { isNetwork } from '#workstation/init/workflow/network.js';

const commands = createProgram(() => {}).commands;

test.each(commands.map((command) => [command.name(), command] as const))(
  'the help of %s has examples that the parser and the settings accept',
  (name, command) => {
    let help = '';
    command
      .configureOutput({
        writeOut: (text) => {
          help += text;
        },
      })
      .outputHelp();
    const [, section = ''] = help.split(/\n(?:Examples|Options):\n/);
    expect(section.split('\n').filter(({ length }) => length > 80)).toEqual([]);
    const lines = section.replaceAll('\\\n', '').match(/^ {4}.*/gm) ?? [];
    expect(lines).not.toEqual([]);
    for (const line of lines) {
      const [program, ...args] = split(line.replace(/ > \S+$/, ''));
      const options = readCommandLine(args) ?? {};
      expect([program, options.mode]).toEqual(['fleet-role', name]);
      // Every command accepts every option, even one that it ignores.
      const known = ['mode', 'host', 'to', 'shell', ...optionsOf(name).map((option) => option.replace(/^no-/, ''))];
      expect(known, line).toEqual(expect.arrayContaining(Object.keys(options)));
      const inputs = commandNamed(name) ? options : { ...options, mode: 'plan', host: '' };
      expect(() => readSettings((input) => inputs[input] ?? ''), line).not.toThrow();
      expect(isNetwork(options.network ?? 'public'), line).toBe(true);
    }
  },
);
