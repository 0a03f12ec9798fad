import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { writeOutputs } from '#adapters/github/outputs.js';
import { COMMANDS, MODES } from '#core/operations/command-properties.js';
import { listSecretInputs } from '#core/settings/secret-inputs.js';
import { readSettings } from '#core/settings/settings.js';
import { useRunnerFiles } from '../helpers/runner-files.js';

const root = fileURLToPath(new URL('../..', import.meta.url));

interface Action {
  readonly name: string;
  readonly description: string;
  readonly author: string;
  readonly branding: { readonly icon: string; readonly color: string };
  readonly inputs: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly outputs: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly runs: Readonly<Record<string, string>>;
}

const action = parse(readFileSync(`${root}action.yml`, 'utf8')) as Action;

/** The value that the runner passes for an omitted input. */
const defaultOf = (name: string): string =>
  String(action.inputs[name]?.default ?? '').replaceAll(/\$\{\{.*?\}\}/g, 'token-of-the-job');

function namesReadBy(work: (read: (name: string) => string) => unknown): Set<string> {
  const names = new Set<string>();
  work((name) => {
    names.add(name);
    return defaultOf(name);
  });
  return names;
}

const files = useRunnerFiles();

describe('action.yml', () => {
  test('runs existing main and post scripts on Node 24', () => {
    expect(Object.keys(action.runs).sort()).toEqual(['main', 'post', 'using']);
    expect(action.runs.using).toBe('node24');
    for (const phase of ['main', 'post']) expect(existsSync(`${root}${action.runs[phase]}`), phase).toBe(true);
  });

  test.each(MODES)('lists the mode %s, as does the plan schema', (mode) => {
    const { properties } = JSON.parse(readFileSync(`${root}docs/plan.schema.json`, 'utf8'));
    expect(action.inputs.mode?.description).toMatch(new RegExp(`\\b${mode}\\b`));
    // A status has its own schema.
    expect(properties.mode.enum.includes(mode)).toBe(COMMANDS[mode].report !== 'status');
  });

  test('has the metadata that the Marketplace requires', () => {
    for (const text of [action.name, action.description, action.author, action.branding.icon]) {
      expect(text).toMatch(/\S/);
    }
    const colors = ['white', 'black', 'yellow', 'blue', 'green', 'orange', 'red', 'purple', 'gray-dark'];
    expect(colors).toContain(action.branding.color);
  });

  test.each(Object.keys(action.inputs))('gives the input %s a description and a string default', (name) => {
    const input = action.inputs[name] ?? {};
    expect(Object.keys(input).sort()).toEqual(['default', 'description']);
    expect(input.description).toMatch(/^\S.*\.$/);
    expect(typeof input.default).toBe('string');
  });

  test('has exactly the inputs that the settings read', () => {
    const read = namesReadBy(readSettings);
    expect([...read].sort()).toEqual(Object.keys(action.inputs).sort());
  });

  test('declares every masked input', () => {
    const read = namesReadBy(listSecretInputs);
    expect(read.size).toBeGreaterThan(0);
    for (const name of read) expect(Object.keys(action.inputs), name).toContain(name);
  });

  test('has the same defaults as readSettings', () => {
    const given = readSettings(defaultOf);
    expect({ ...given, token: null }).toEqual(readSettings(() => ''));
    expect(given.token).toBe('token-of-the-job');
  });

  test('has exactly the outputs that a run sets, each described', () => {
    writeOutputs({
      result: 'unchanged',
      changed: false,
      plan: null,
      summary: '',
      checkRunUrl: null,
      failedStep: '',
      failureReason: '',
    });
    const set = Object.keys(files.outputs);
    expect(set.sort()).toEqual(Object.keys(action.outputs).sort());
    for (const [name, output] of Object.entries(action.outputs)) expect(output.description, name).toMatch(/^\S.*\.$/);
  });
});
