import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, readFile, symlink, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { dirname, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { command } from '../helpers/command.js';
import { runLoopbackOnly } from '../helpers/loopback-only.js';
import { readmeWorkflows } from '../helpers/readme-workflows.js';
import { ROOT, Workstation } from '../helpers/workstation.js';

// Rehearses the last step of release.yml against a local remote.

const TOOLS = '.github/release/node_modules';
const REMOTE = 'https://github.example/octo/fleet-role.git';
/** GitHub rejects a release whose description has more characters. */
const BODY_LIMIT = 125_000;

/** GitHub's endpoints for releases. As with immutable releases, only a draft accepts assets. */
async function startReleaseApi() {
  const releases: { tag_name: string; body: string; draft: boolean; assets: Record<string, Buffer> }[] = [];
  const server = createServer(async (request, response) => {
    const { origin, pathname, searchParams } = new URL(request.url, `http://${request.headers.host}`);
    const body = await buffer(request);
    const reply = (status: number, value: object) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
    const route = `${request.method} ${pathname.replace('/repos/octo/fleet-role', '').replace(/\d+/, 'ID')}`.trim();
    const release = releases[Number(/\d+/.exec(pathname)) - 1];
    if (route === 'GET') {
      return reply(200, { full_name: 'octo/fleet-role', clone_url: REMOTE, permissions: { push: true } });
    }
    if (!route.endsWith('/assets') && JSON.parse(String(body) || '{}').body?.length > BODY_LIMIT) {
      return reply(422, { message: `body is too long (maximum is ${BODY_LIMIT} characters)` });
    }
    if (route === 'POST /releases') {
      const id = releases.push({ ...JSON.parse(String(body)), assets: {} });
      return reply(201, { id, upload_url: `${origin}${pathname}/${id}/assets{?name,label}` });
    }
    if (route === 'POST /releases/ID/assets' && release?.draft) release.assets[searchParams.get('name')] = body;
    else if (route === 'PATCH /releases/ID') Object.assign(release, JSON.parse(String(body)));
    else return reply(422, { message: `Unexpected request: ${route}` });
    return reply(200, {});
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { releases, port: server.address().port };
}

/** Adds so many fixes to main that a list of them exceeds GitHub's limit. */
async function addLongHistory(user: Workstation): Promise<void> {
  const commits = Array.from({ length: 740 }, (_, index) => {
    const message = `fix(plan): correct case ${index}, with a subject as long as the project's average`;
    return `commit refs/heads/main\ncommitter test <test@example.org> now\ndata ${message.length}\n${message}\n`;
  });
  const input = `reset refs/heads/main\nfrom ${await user.git('rev-parse', 'HEAD')}\n${commits.join('')}`;
  await command('git', ['-C', user.repository, 'fast-import', '--quiet', '--date-format=now'], { input });
}

test.each([
  [['package-lock.json', 'dist/chunk.js'], 'patch'],
  [['package-lock.json'], null],
  [['dist/chunk.js'], null],
])('without a fix or a feature, a change of %j gives the release type %s', async (paths, type) => {
  const { analyzeCommits, generateNotes } = await import(join(ROOT, '.github/release/changes.mjs'));
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  const lastRelease = { gitHead: await user.commit({}) };
  const gitHead = await user.commit(Object.fromEntries(paths.map((path) => [path, 'updated'])));
  const context = {
    cwd: user.repository,
    options: { repositoryUrl: REMOTE },
    commits: [{ hash: gitHead, message: 'build(deps): bump yaml' }],
    lastRelease,
    nextRelease: { version: '1.0.1' },
  };
  expect(analyzeCommits({}, context)).toBe(type);
  const notes = await generateNotes({ preset: 'conventionalcommits' }, context);
  expect(notes.includes('### Dependencies'), notes).toBe(type !== null);
});

test('a release of any length sets the version, moves the major tag and attaches a tarball that installs', async () => {
  expect(existsSync(join(ROOT, TOOLS)), 'run "npm ci --ignore-scripts --prefix .github/release"').toBe(true);
  const { releases, port } = await startReleaseApi();
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  const { files } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
  const filter = (path: string) => path !== join(ROOT, TOOLS);
  for (const path of [...files, 'README.md', 'package.json', 'package-lock.json', '.github']) {
    await cp(join(ROOT, path), join(user.repository, path), { recursive: true, verbatimSymlinks: true, filter });
  }
  const remote = join(user.home, 'remote.git');
  await user.git('init', '--bare', '--initial-branch=main', remote);
  await user.git('config', `url.${remote}.insteadOf`, REMOTE);
  await user.git('remote', 'add', 'origin', REMOTE);
  await user.git('add', '--all');
  await symlink(join(ROOT, TOOLS), join(user.repository, TOOLS));

  const { jobs } = parse(await readFile(join(ROOT, '.github/workflows/release.yml'), 'utf8'));
  const variables = Object.entries({
    PATH: `${dirname(process.execPath)}:${process.env.PATH}`,
    HOME: user.home,
    GITHUB_ACTIONS: 'true',
    GITHUB_EVENT_NAME: 'push',
    GITHUB_REF: 'refs/heads/main',
    GITHUB_REPOSITORY: 'octo/fleet-role',
    GITHUB_SERVER_URL: new URL(REMOTE).origin,
    GITHUB_API_URL: `http://127.0.0.1:${port}`,
    GITHUB_TOKEN: 'release-token',
    npm_config_update_notifier: 'false',
  }).map((pair) => pair.join('='));
  const step = ['env', '-i', '-C', user.repository, ...variables, 'bash', '-ec', jobs.release.steps.at(-1).run];

  async function release(version: string) {
    await user.git('push', 'origin', 'main');
    const { code, stdout, stderr } = await runLoopbackOnly([{ host: '127.0.0.1', port }], step, { timeout: 600_000 });
    expect(code, stdout + stderr).toBe(0);
    expect(releases.at(-1)).toMatchObject({ tag_name: `v${version}`, draft: false });
    for (const path of ['main:package-lock.json', 'v1:package.json', `v${version}:package.json`]) {
      expect(JSON.parse(await command('git', ['-C', remote, 'show', path])).version, path).toBe(version);
    }
    expect(JSON.parse(await user.git('show', 'v1:package.json')).repository).toBe('github:octo/fleet-role');
    // A push with an App's token starts workflows, so without this mark a release would run every check again.
    expect(await user.git('-C', remote, 'log', '-1', '--format=%s', 'main')).toContain('[skip ci]');
    const name = `fleet-role-${version}.tgz`;
    expect(Object.keys(releases.at(-1).assets)).toEqual([name]);
    await writeFile(join(user.home, name), releases.at(-1).assets[name]);
    await user.install(join(user.home, name));
    expect((await user.run(['--version'])).stdout).toBe(`${version}\n`);
    const packed = await command('tar', ['-xOf', join(user.home, name), 'package/package.json']);
    const commit = await user.git('-C', remote, 'rev-parse', `v${version}^{commit}`);
    expect(JSON.parse(packed).gitHead).toBe(commit);
    const notes = releases.at(-1).body;
    expect(notes).toContain(`uses: octo/fleet-role@${commit} # v${version}\n`);
    const readme = await user.git('-C', remote, 'show', 'v1:README.md');
    expect(new Set(readme.match(/(?<=uses: )\S+\/fleet-role@.*/g))).toEqual(new Set([`octo/fleet-role@v${version}`]));
    // The other tests must get the same workflows from a released README.
    expect(readmeWorkflows(readme)).toEqual(readmeWorkflows());
    // Each job has a new checkout.
    await user.git('clean', '--force', name);
    expect(await user.git('-C', remote, 'log', '--format=%s', 'v1', '--', 'CHANGELOG.md')).not.toContain('release');
    expect(notes).toContain(`https://github.example/octo/fleet-role/blob/v${version}/CHANGELOG.md`);
    return notes;
  }

  await user.git('commit', '--message', 'feat: plan role changes');
  await addLongHistory(user);
  const first = await release('1.0.0');
  expect(first).toContain('the first release');
  expect(first).toContain('(https://github.example/octo/fleet-role/blob/v1.0.0/README.md)');
  expect(first.length).toBeLessThan(1000);

  await addLongHistory(user);
  expect(await release('1.0.1')).toContain('(https://github.example/octo/fleet-role/commits/v1.0.1)');
});
