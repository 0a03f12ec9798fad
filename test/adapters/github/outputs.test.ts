import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { runnerLogger, terminalLogger } from '#adapters/github/logger.js';
import { annotateLines, type Outputs, writeJobSummary, writeOutputs } from '#adapters/github/outputs.js';
import type { Annotation } from '#core/report/formats/annotations.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import { planOf } from '../../core/report/builders.js';
import { commandsIn, HOSTILE, hiddenIn } from '../../core/report/hostile.js';
import { validPlan } from '../../helpers/plan-schema.js';
import { RecordingLogger } from '../../helpers/recording-logger.js';
import { useRunnerFiles } from '../../helpers/runner-files.js';

const files = useRunnerFiles();
let out: string[];
let err: string[];

beforeEach(() => {
  [out, err] = [[], []];
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => out.push(String(text)) > 0);
  vi.spyOn(process.stderr, 'write').mockImplementation((text) => err.push(String(text)) > 0);
});
afterEach(() => void vi.restoreAllMocks());

const OUTPUTS: Outputs = {
  result: 'planned',
  changed: true,
  plan: planToJson(planOf()),
  summary: '## fleet-role\n\n| a |\n',
  checkRunUrl: 'https://github.com/acme/fleet/runs/1',
  failedStep: '',
  failureReason: '',
};

describe('the outputs', () => {
  test.each<[string, Partial<Outputs>]>([
    ['of a plan', {}],
    [
      'of a run without plan and check run',
      { plan: null, checkRunUrl: null, changed: false, result: 'failed', failureReason: 'no such mode' },
    ],
    ['with hostile texts', { failureReason: 'x\nEOF\nresult=applied', failedStep: 'drain ::error::' }],
  ])('%s are all set', (_what, overrides) => {
    const outputs = { ...OUTPUTS, ...overrides };
    writeOutputs(outputs);
    const { plan, ...others } = files.outputs;
    expect(others).toEqual({
      result: outputs.result,
      changed: String(outputs.changed),
      status: '',
      summary: outputs.summary,
      'check-run-url': outputs.checkRunUrl ?? '',
      'failed-step': outputs.failedStep,
      'failure-reason': outputs.failureReason,
    });
    if (outputs.plan === null) expect(plan).toBe('');
    else expect(validPlan(plan)).toMatchObject({ mode: 'plan' });
  });

  test('are not printed in a terminal', () => {
    vi.stubEnv('GITHUB_OUTPUT', '');
    writeOutputs(OUTPUTS);
    expect(out).toEqual([]);
  });
});

describe('the job summary', () => {
  test('is written verbatim, and a write error becomes a notice', async () => {
    const logger = new RecordingLogger();
    await writeJobSummary('## fleet-role\n', logger);
    expect(files.summary).toBe('## fleet-role\n');
    rmSync(dirname(process.env.GITHUB_STEP_SUMMARY ?? ''), { recursive: true });
    await writeJobSummary('lost', logger);
    expect(logger.lines).toEqual([expect.stringMatching(/^notice: Cannot write the job summary: /)]);
  });
});

describe('annotations without a check run', () => {
  const annotation: Annotation = {
    path: 'hosts/a,b.yml',
    line: 7,
    level: 'failure',
    title: 'even-servers',
    message: 'two\nservers',
  };

  test('include the file and line', () => {
    annotateLines(runnerLogger, [annotation, { ...annotation, level: 'warning' }, { ...annotation, level: 'notice' }]);
    const location = 'title=even-servers,file=hosts/a%2Cb.yml,line=7';
    expect(out.join('').trimEnd().split('\n')).toEqual(
      ['error', 'warning', 'notice'].map((command) => `::${command} ${location}::two%0Aservers`),
    );
  });

  test('are limited to ten per level, with a count of those omitted', () => {
    const logger = new RecordingLogger();
    const many = Array.from({ length: 14 }, () => annotation);
    annotateLines(logger, [...many, { ...annotation, level: 'notice' }]);
    expect(logger.lines.filter((line) => line.startsWith('error:'))).toHaveLength(10);
    expect(logger.lines.slice(10)).toEqual([
      'notice: two\nservers',
      'info: Omitted 4 annotations. See the job summary for the full report.',
    ]);
  });
});

describe('a logger', () => {
  test('writes plain lines with a location in a terminal', async () => {
    terminalLogger.debug('unseen');
    terminalLogger.group('node1');
    terminalLogger.info('one');
    terminalLogger.group(null);
    terminalLogger.error('bad', { file: 'inventory.yml', line: 3, title: 'bad-syntax' });
    terminalLogger.warning('odd', { file: 'inventory.yml', line: null });
    terminalLogger.notice('so');
    vi.stubEnv('RUNNER_DEBUG', '1');
    terminalLogger.debug('seen');
    expect(out).toEqual(['node1\n', 'one\n']);
    expect(err).toEqual([
      'inventory.yml:3: error: bad-syntax: bad\n',
      'inventory.yml: warning: odd\n',
      'notice: so\n',
      'debug: seen\n',
    ]);
  });

  test('ends a log group before starting the next on GitHub', () => {
    for (const name of ['a\n::error::b', 'c', null, null]) runnerLogger.group(name);
    const lines = out.join('').trimEnd().split(/\r?\n/);
    expect(lines).toEqual(['::group::a ::error::b', '::endgroup::', '::group::c', '::endgroup::']);
  });

  test.each(HOSTILE.map((text) => [text.slice(0, 60), text]))(
    'prevents workflow command injection: %j',
    (_short, text) => {
      const at = { file: 'inventory.yml', line: 1, title: text };
      runnerLogger.info(text);
      terminalLogger.info(text);
      for (const level of ['notice', 'warning', 'error'] as const) terminalLogger[level](text, { ...at, file: text });
      terminalLogger.group(text);
      for (const written of [out, err]) {
        expect(commandsIn(written.join(''))).toEqual([]);
        expect(hiddenIn(written.join(''))).toEqual([]);
      }

      out.length = 0;
      runnerLogger.debug(text);
      for (const level of ['notice', 'warning', 'error'] as const) runnerLogger[level](text, at);
      runnerLogger.group(text);
      runnerLogger.group(null);
      const commands = out
        .join('')
        .trimEnd()
        .split(/\r\n|[\n\r\u0085\u2028\u2029]/);
      expect(commands.map((line) => /^::(\w+)/.exec(line)?.[1])).toEqual([
        'debug',
        'notice',
        'warning',
        'error',
        'group',
        'endgroup',
      ]);
      expect(hiddenIn(out.join(''))).toEqual([]);
    },
  );
});
