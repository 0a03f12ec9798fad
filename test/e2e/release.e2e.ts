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
import { ROOT, Workstation } from '../helpers/workstation.js';

// Rehearses the last step of release.yml against a local remote.

const TOOLS = '.github/release/node_modules';
const REMOTE = 'https://github.example/octo/fleet-role.git';

/** GitHub's endpoints for releases. As with immutable releases, only a draft accepts assets. */
async function startReleaseApi() {
  const releases: { tag_name: string; draft: boolean; assets: Record<string, Buffer> }[] = [];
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

test('a release sets the version, moves the major tag and attaches a tarball that installs', async () => {
  expect(existsSync(join(ROOT, TOOLS)), 'run "npm ci --ignore-scripts --prefix .github/release"').toBe(true);
  const { releases, port } = await startReleaseApi();
  const user = await Workstation.create();
  onTestFinished(() => user.close());
  const { files } = JSON.parse(await readFile(join(ROOT, 'package.json'), 'utf8'));
  const filter = (path: string) => path !== join(ROOT, TOOLS);
  for (const path of [...files, 'package.json', 'package-lock.json', '.github']) {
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

  for (const [message, version] of [
    ['feat: plan role changes', '1.0.0'],
    ['fix: correct a message', '1.0.1'],
  ]) {
    await user.git('commit', '--allow-empty', '--message', message);
    await user.git('push', 'origin', 'main');
    const { code, stdout, stderr } = await runLoopbackOnly([{ host: '127.0.0.1', port }], step, { timeout: 600_000 });
    expect(code, stdout + stderr).toBe(0);
    expect(releases.at(-1)).toMatchObject({ tag_name: `v${version}`, draft: false });
    for (const path of ['main:package-lock.json', 'v1:package.json', `v${version}:package.json`]) {
      expect(JSON.parse(await command('git', ['-C', remote, 'show', path])).version, path).toBe(version);
    }
    expect(JSON.parse(await user.git('show', 'v1:package.json')).repository).toBe('github:octo/fleet-role');
    const name = `fleet-role-${version}.tgz`;
    expect(Object.keys(releases.at(-1).assets)).toEqual([name]);
    await writeFile(join(user.home, name), releases.at(-1).assets[name]);
    await user.install(join(user.home, name));
    expect((await user.run(['--version'])).stdout).toBe(`${version}\n`);
    const packed = await command('tar', ['-xOf', join(user.home, name), 'package/package.json']);
    expect(JSON.parse(packed).gitHead).toBe(await user.git('-C', remote, 'rev-parse', `v${version}^{commit}`));
    // Each job has a new checkout.
    await user.git('clean', '--force', name);
  }
});
