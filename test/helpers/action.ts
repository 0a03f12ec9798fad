import { spawn } from 'node:child_process';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parse } from 'yaml';
import { USER_PATH } from './command.js';
import { compileCache } from './compile-cache.js';
import { type ActionEvent, environmentOf } from './events.js';
import { RUNNER_NODE } from './runner-node.js';
import { temporaryFolder } from './temporary.js';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));

export interface RunActionOptions {
  /** Keyed by the input names in action.yml. */
  readonly inputs?: Readonly<Record<string, string>>;
  /** Without an event, the bundle runs as it does outside GitHub, with only the inputs and the output files. */
  readonly event?: ActionEvent;
  /** The value of `${{ github.token }}`. Default: full-token. */
  readonly token?: string;
  /** The step's own `env`. */
  readonly env?: Readonly<Record<string, string>>;
  readonly serverUrl?: string;
  readonly apiUrl?: string;
  /** Kills the main step once its log satisfies this predicate. The post step still runs. */
  readonly killWhen?: (log: string) => boolean;
  /** Receives the main step's output as it arrives. */
  readonly onOutput?: (text: string) => void;
  /** The signal that `killWhen` sends, once. Default: SIGKILL. */
  readonly signal?: NodeJS.Signals;
  /** Whether to run the post step. Default: only with `killWhen`. */
  readonly post?: boolean;
}

export interface WorkflowAnnotation {
  readonly level: string;
  readonly file: string | null;
  readonly line: number | null;
  readonly message: string;
}

export interface ActionResult {
  /** Null when main was killed. */
  readonly exitCode: number | null;
  /** Interleaved standard output and standard error, including workflow commands. */
  readonly log: string;
  readonly annotations: readonly WorkflowAnnotation[];
  readonly summary: string;
  readonly outputs: Readonly<Record<string, string>>;
  /** The paths left in RUNNER_TEMP after the run. */
  readonly leftInTemp: readonly string[];
}

/** Runs dist/ as GitHub's runner does: INPUT_* variables, command files, a clean environment. */
export async function runAction(options: RunActionOptions): Promise<ActionResult> {
  const base = await temporaryFolder('run');
  try {
    const file = (name: string): string => join(base, name);
    const temp = file('temp');
    await mkdir(temp);
    const names = ['GITHUB_OUTPUT', 'GITHUB_STEP_SUMMARY', ...(options.event === undefined ? [] : ['GITHUB_STATE'])];
    for (const name of names) await writeFile(file(name), '');
    const environment = {
      PATH: USER_PATH,
      HOME: base,
      GIT_CONFIG_NOSYSTEM: '1',
      ...compileCache(),
      RUNNER_TEMP: temp,
      GITHUB_WORKSPACE: base,
      ...Object.fromEntries(names.map((name) => [name, file(name)])),
      ...options.env,
      ...(await inputsOf(options)),
      ...(options.event === undefined ? {} : await eventOf(options, options.event, file('event.json'))),
    };
    const main = await runBundle('main', environment, base, options);
    if (options.post ?? options.killWhen !== undefined) {
      const state = parseCommandFile(await readFile(file('GITHUB_STATE'), 'utf8'));
      const saved = Object.fromEntries(Object.entries(state).map(([name, value]) => [`STATE_${name}`, value]));
      const post = await runBundle('post', { ...environment, ...saved }, base);
      if (post.exitCode !== 0) throw new Error(`the post step failed: ${post.log}`);
    }
    return {
      ...main,
      annotations: annotationsIn(main.log),
      summary: await readFile(file('GITHUB_STEP_SUMMARY'), 'utf8'),
      outputs: parseCommandFile(await readFile(file('GITHUB_OUTPUT'), 'utf8')),
      leftInTemp: await readdir(temp),
    };
  } finally {
    await rm(base, { recursive: true, force: true });
  }
}

async function inputsOf({
  inputs = {},
  event,
  token = 'full-token',
}: RunActionOptions): Promise<Record<string, string>> {
  const action = parse(await readFile(join(ROOT, 'action.yml'), 'utf8')) as {
    readonly inputs: Readonly<Record<string, { readonly default: string }>>;
  };
  const unknown = Object.keys(inputs).find((name) => !(name in action.inputs));
  if (unknown !== undefined) throw new Error(`action.yml has no input "${unknown}"`);
  const defaults = Object.entries(action.inputs).map(([name, input]) => [
    name,
    input.default.replace(/^\$\{\{.*/, token),
  ]);
  const given: Record<string, string> = { ...(event === undefined ? {} : Object.fromEntries(defaults)), ...inputs };
  return Object.fromEntries(Object.entries(given).map(([name, value]) => [`INPUT_${name.toUpperCase()}`, value]));
}

async function eventOf(options: RunActionOptions, event: ActionEvent, path: string): Promise<Record<string, string>> {
  await writeFile(path, JSON.stringify(event.payload));
  const { apiUrl = 'https://api.github.invalid', serverUrl = 'https://github.invalid' } = options;
  const where = { GITHUB_API_URL: apiUrl, GITHUB_SERVER_URL: serverUrl, GITHUB_EVENT_PATH: path };
  return { ...environmentOf(event), ...where };
}

async function runBundle(
  step: 'main' | 'post',
  env: Record<string, string>,
  cwd: string,
  { killWhen, onOutput, signal = 'SIGKILL' }: RunActionOptions = {},
): Promise<Pick<ActionResult, 'exitCode' | 'log'>> {
  const { runs } = parse(await readFile(join(ROOT, 'action.yml'), 'utf8'));
  const child = spawn(RUNNER_NODE, [join(ROOT, runs[step])], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let log = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => {
      log += text;
      onOutput?.(text);
    });
  const closed = new Promise<number | null>((resolve, reject) => child.on('error', reject).on('close', resolve));
  while (killWhen !== undefined && child.exitCode === null && child.signalCode === null) {
    if (!child.killed && killWhen(log)) child.kill(signal);
    await pause(20);
  }
  return { exitCode: await closed, log };
}

/** The name/value pairs of a command file: `NAME=VALUE` and `NAME<<DELIMITER … DELIMITER`. */
export function parseCommandFile(text: string): Record<string, string> {
  const pairs = [...text.matchAll(/^([^=\n]+?)<<(.+)\n([\s\S]*?)\n?^\2$|^([^=\n]+)=(.*)$/gm)];
  return Object.fromEntries(pairs.map(([, long, , lines, short, value]) => [long ?? short, lines ?? value ?? '']));
}

function annotationsIn(log: string): readonly WorkflowAnnotation[] {
  const decode = (text: string): string =>
    text.replaceAll('%0A', '\n').replaceAll('%2C', ',').replaceAll('%3A', ':').replaceAll('%25', '%');
  return [...log.matchAll(/^::(error|warning|notice)(?: (.*?))?::(.*)$/gm)].map(
    ([, level = '', given = '', message = '']) => {
      const properties = new Map(given.split(',').map((pair) => pair.split('=') as [string, string]));
      const { file = null, line = null } = Object.fromEntries(properties);
      return { level, file: file && decode(file), line: line && Number(line), message: decode(message) };
    },
  ) as readonly WorkflowAnnotation[];
}
