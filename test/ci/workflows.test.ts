import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { parse } from 'yaml';
import { tryCommand } from '../helpers/command.js';
import { isLinux } from '../helpers/platform.js';
import { temporaryFolder } from '../helpers/temporary.js';
import { actionProblems, workflowProblems } from '../helpers/workflow-schema.js';
import { evaluate } from '../workstation/init/workflow/workflow-inputs.js';

// These tests start external programs, which can be slow under load.
vi.setConfig({ testTimeout: 60_000 });

const root = fileURLToPath(new URL('../..', import.meta.url));
const folder = join(root, '.github/workflows');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');

interface Job {
  readonly container?: object;
  readonly needs?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** The reusable workflow that the job calls. */
  readonly uses?: string;
  readonly permissions?: Readonly<Record<string, string>>;
  readonly 'timeout-minutes'?: number;
  readonly steps?: readonly {
    readonly uses?: string;
    readonly run?: string;
    readonly with?: Readonly<Record<string, unknown>>;
  }[];
}
interface Workflow {
  readonly on: object;
  readonly permissions?: unknown;
  readonly concurrency?: { readonly group: string };
  readonly jobs: Readonly<Record<string, Job>>;
}

const EXTRA_PERMISSIONS: Readonly<Record<string, Job['permissions']>> = {
  release: { contents: 'write' },
  codeql: { actions: 'read', 'security-events': 'write' },
};

const files = readdirSync(folder).map((name) => `.github/workflows/${name}`);

describe('action.yml', () => {
  test('matches the action schema', () => {
    expect(actionProblems(read('action.yml'))).toEqual([]);
  });

  test('fails validation when malformed', () => {
    expect(actionProblems(read('action.yml').replace('using: node24', 'using: node23'))).not.toEqual([]);
    expect(actionProblems(read('action.yml').replace('main: ', 'mian: '))).not.toEqual([]);
  });
});

describe('the workflows of this repository', () => {
  // GitHub accepts a path filter that matches nothing, and most of these jobs do not run for the change that moves a file.
  test('name only paths that exist', () => {
    const paths = files.flatMap(
      (file) => read(file).match(/(?<![\w./-])(?:src|test|dist|examples)\/[\w./*-]*[\w*]/g) ?? [],
    );
    expect(paths).toContain('src/adapters/hosts/**');
    // Vitest also takes the start of a file's name.
    const exists = (path: string) => globSync([path, `${path}.test.ts`], { cwd: root }).length > 0;
    expect(paths.filter((path) => !exists(path))).toEqual([]);
  });

  describe.each(files)('%s', (file) => {
    const text = read(file);
    const workflow = parse(text) as Workflow;
    const jobs = Object.values(workflow.jobs);
    const steps = jobs.flatMap((job) => job.steps ?? []);

    test('matches the workflow schema', () => {
      expect(workflowProblems(text)).toEqual([]);
      expect(workflowProblems(text.replace('runs-on:', 'run-on:'))).not.toEqual([]);
      expect(workflowProblems(text.replace('contents:', 'content:'))).not.toEqual([]);
    });

    test('sets permissions and a timeout per job', () => {
      expect(workflow.permissions).toEqual({});
      expect(workflow.concurrency?.group).toMatch(/\S/);
      for (const [name, job] of Object.entries(workflow.jobs)) {
        expect(job.permissions).toEqual({ contents: 'read', ...EXTRA_PERMISSIONS[name] });
        // A reusable workflow sets its own timeouts.
        if (job.uses === undefined) expect(job['timeout-minutes']).toBeLessThanOrEqual(180);
      }
    });

    test('pins every action by its full SHA with its version, and leaves no credentials in the checkout', () => {
      const all = [...text.matchAll(/uses: *(.*)$/gm)].map(([, value = '']) => value);
      const own = all.filter((value) => value.startsWith('./'));
      for (const path of own) expect(existsSync(join(root, path)), path).toBe(true);
      const uses = all.filter((value) => !own.includes(value));
      expect(uses.length).toBeGreaterThan(0);
      for (const value of uses) expect(value).toMatch(/^[\w.-]+\/[\w./-]+@[0-9a-f]{40} # v\d+\.\d+\.\d+$/);
      const checkouts = steps.filter((step) => step.uses?.startsWith('actions/checkout@'));
      expect(checkouts.length).toBeGreaterThan(0);
      for (const step of checkouts) expect(step.with).toMatchObject({ 'persist-credentials': false });
    });

    test('runs existing scripts and interpolates no event data into a shell', () => {
      for (const { run = '' } of steps) {
        expect(run).not.toContain('${{');
        for (const [path] of run.matchAll(/\.github\/[\w-]+\/[\w.-]+\.(?:sh|mjs)|\.ci\/run/g)) {
          expect(existsSync(join(root, path)), path).toBe(true);
        }
      }
    });
  });

  test.each(['ci', 'nightly', 'real-k3s'])('%s.yml sets up micromamba before the installer needs it', (name) => {
    const { jobs } = parse(read(`.github/workflows/${name}.yml`)) as Workflow;
    for (const { steps = [] } of Object.values(jobs).filter(({ container }) => container !== undefined)) {
      expect(steps.map(({ uses, run }) => uses ?? run).join('\n')).toMatch(/setup-micromamba@.*bash \.ci\//s);
    }
  });

  test("every job container gives up the runner's Docker socket before the installer looks for an engine", () => {
    const jobs = files.flatMap((file) => Object.values((parse(read(file)) as Workflow).jobs));
    const inContainers = jobs.filter(({ container }) => container !== undefined);
    expect(inContainers).not.toEqual([]);
    for (const { steps = [] } of inContainers) {
      expect(steps.map(({ run }) => run).join('\n')).toMatch(/^umount \/var\/run\/docker\.sock$.*bash \.ci\//ms);
    }
  });

  test.each([
    ['schedule', 'public', {}, true],
    ['schedule', 'private', {}, false],
    ['schedule', 'internal', {}, false],
    ['schedule', 'private', { NIGHTLY: 'true' }, true],
    ['workflow_dispatch', 'private', {}, true],
  ])(
    'on %s in a %s repository with the variables %j, nightly.yml starts its jobs: %s',
    (name, visibility, vars, starts) => {
      const contexts = { github: { event_name: name, event: { repository: { visibility } } }, vars };
      const jobs = Object.values(parse(read('.github/workflows/nightly.yml')).jobs);
      const results = jobs.map((job) => evaluate(`\${{ ${job.if ?? true} }}`, contexts));
      expect(new Set(results)).toEqual(new Set([String(starts)]));
    },
  );

  test('real-k3s.yml pins the image to a release and a digest', () => {
    const { jobs } = parse(read('.github/workflows/real-k3s.yml')) as Workflow;
    const env = jobs.scenario?.env ?? {};
    expect(env.K3S_VERSION).toMatch(/^v\d+\.\d+\.\d+\+k3s\d+$/);
    expect(env.FLEET_ROLE_K3S_IMAGE).toBe(`rancher/k3s:${env.K3S_VERSION?.replace('+', '-')}`);
    expect(env.K3S_IMAGE_DIGEST).toMatch(/^sha256:[0-9a-f]{64}$/);
    expect(env.FLEET_ROLE_K3S_BINARY).toMatch(/^\/.*\/k3s$/);
  });
});

describe('a release', () => {
  test('has a lock file that includes every configured plugin', async () => {
    const { devDependencies } = JSON.parse(read('.github/release/package.json')) as {
      devDependencies: Record<string, string>;
    };
    const lock = JSON.parse(read('.github/release/package-lock.json')) as {
      packages: Record<string, { resolved?: string; devDependencies?: Record<string, string> }>;
    };
    expect(lock.packages['']?.devDependencies).toEqual(devDependencies);
    for (const { resolved } of Object.values(lock.packages)) expect(resolved).toBeUndefined();
    const path = join(root, '.github/release/release.config.mjs');
    const { default: config } = (await import(path)) as { default: { branches: string[]; plugins: unknown[] } };
    expect(config.branches).toEqual(['main']);
    for (const plugin of config.plugins.flatMap((one) => (Array.isArray(one) ? [one[0]] : [one]))) {
      expect([...Object.keys(devDependencies), './changes.mjs']).toContain(plugin);
    }
  });

  test('requires a push to main that passes every check', () => {
    const { on, jobs } = parse(read('.github/workflows/release.yml')) as Workflow;
    expect(on).toEqual({ push: { branches: ['main'] } });
    expect(jobs.check?.uses).toBe('./.github/workflows/ci.yml');
    expect(jobs['real-k3s']?.uses).toBe('./.github/workflows/real-k3s.yml');
    expect(jobs.release?.needs).toEqual(['check', 'real-k3s']);
    const called = parse(read('.github/workflows/ci.yml')) as Workflow;
    expect(Object.keys(called.on)).toEqual(['pull_request', 'merge_group', 'workflow_call']);
  });

  test.each([
    ['the App that the guide exempts from the required check', true, 'token of the app'],
    ['the job, if there is no such App', false, 'token of the job'],
  ])('pushes as %s', (_, hasApp, token) => {
    const guide = read('docs/development/contributing.md').split('### Protect main')[1];
    const named = (kind: string) => new RegExp(`the ${kind} \`(\\w+)\``).exec(guide)[1];
    const stored = { vars: hasApp ? { [named('variable')]: 'id' } : {}, secrets: { [named('secret')]: 'key' } };
    const { environment, steps } = parse(read('.github/workflows/release.yml')).jobs.release;
    expect(environment).toBe(named('environment'));
    const [login, publish] = steps.slice(-2);
    const logsIn = evaluate(`\${{ ${login.if} }}`, stored) === 'true';
    if (logsIn) expect(evaluate(`${login.with['client-id']} ${login.with['private-key']}`, stored)).toBe('id key');
    const outputs = logsIn ? { token: 'token of the app' } : {};
    const contexts = { steps: { [login.id]: { outputs } }, github: { token: 'token of the job' } };
    expect(evaluate(publish.env.GITHUB_TOKEN, contexts)).toBe(token);
  });

  test('uses compatible versions of the changelog preset and writer', () => {
    const lock = JSON.parse(read('.github/release/package-lock.json')) as {
      packages: Record<string, { version: string }>;
    };
    const major = (name: string): number =>
      Number.parseInt(lock.packages[`node_modules/conventional-changelog-${name}`]?.version ?? '', 10);
    // Preset version N requires writer version N - 1. A mismatch fails the release.
    expect(major('conventionalcommits')).toBe(major('writer') + 1);
  });

  test.runIf(isLinux).each([
    ['v1.4.2', 'v1'],
    ['v12.0.0', 'v12'],
  ])('moves the major tag to the commit of %s', async (tag, major) => {
    const { folder: work, origin } = await repositoryWith(tag);
    const script = join(root, '.github/release/move-major-tag.sh');
    const env = { GITHUB_TOKEN: 'a-token', GITHUB_SERVER_URL: `file://${origin}`, GITHUB_REPOSITORY: 'o/r' };
    const result = await tryCommand('bash', [script, tag], { cwd: work, env });
    expect(result).toMatchObject({ code: 0 });
    expect(result.stdout + result.stderr).not.toContain('a-token');
    const tags = await tryCommand('git', [
      '-C',
      join(origin, 'o/r.git'),
      'for-each-ref',
      '--format=%(refname) %(objecttype)',
    ]);
    expect(tags.stdout.trim()).toBe(`refs/tags/${major} commit`);
  });

  test('moves no major tag for a non-release tag', async () => {
    const script = join(root, '.github/release/move-major-tag.sh');
    const result = await tryCommand('bash', [script, 'v2.0.0-beta.1'], { cwd: root });
    expect(result).toMatchObject({ code: 0, stdout: '' });
  });
});

/** A repository with an annotated tag, and an empty one to push to. */
async function repositoryWith(tag: string): Promise<{ folder: string; origin: string }> {
  const origin = await temporaryFolder('release-origin');
  const work = await temporaryFolder('release-work');
  const git = async (...args: string[]): Promise<void> => {
    const identity = ['-c', 'user.name=t', '-c', 'user.email=t@example.net'];
    expect(await tryCommand('git', ['-C', work, ...identity, ...args])).toMatchObject({ code: 0 });
  };
  expect(await tryCommand('git', ['init', '-q', '--bare', join(origin, 'o/r.git')])).toMatchObject({ code: 0 });
  await git('init', '-q');
  await git('commit', '-q', '--allow-empty', '-m', 'feat: x');
  await git('tag', '-a', tag, '-m', tag);
  onTestFinished(() => Promise.all([rm(origin, { recursive: true }), rm(work, { recursive: true })]).then(() => {}));
  return { folder: work, origin };
}
