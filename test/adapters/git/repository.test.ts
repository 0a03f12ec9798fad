import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { FetchError } from '#adapters/git/fetch.js';
import { locate } from '#adapters/git/location.js';
import {
  CommitError,
  type CommitFiles,
  FILE_LIMIT,
  openRepository,
  type Repository,
} from '#adapters/git/repository.js';
import { type GitRepository, GitServer } from '../../helpers/git-server.js';
import { listProcesses } from '../../helpers/processes.js';
import { temporaryFolder } from '../../helpers/temporary.js';

const TOKEN = 'ghs_16C7e42F292c6912E7710c838347Ae178B4a';
const BASIC = Buffer.from(`x-access-token:${TOKEN}`).toString('base64');
const UNKNOWN = '1234567890123456789012345678901234567890';

/** Serves `octo/fleet`: root ← one ← two on main, root ← side, and `orphan`, which a force push removed from main. */
let server: GitServer;
let origin: GitRepository;
const sha = { root: '', one: '', two: '', side: '', orphan: '' };
let folder: string;
let log: string[];
let masked: string[];
let opened: Repository[];

beforeAll(async () => {
  server = await GitServer.start({ tokens: [TOKEN] });
  origin = await server.createRepository('octo/fleet');
  sha.root = await origin.commit({ hosts: 'a', 'group_vars/all.yml': 'x: 1\n' });
  sha.side = await origin.commit({ hosts: 'side' }, { branch: 'side', from: sha.root });
  sha.orphan = await origin.commit({ hosts: 'orphan' });
  await origin.setBranch('main', sha.root);
  sha.one = await origin.commit({ hosts: 'b' });
  sha.two = await origin.commit({ hosts: 'c' });
});
afterAll(() => server.close());
beforeEach(async () => {
  folder = await temporaryFolder('repository');
  [log, masked, opened] = [[], [], []];
  server.requests.length = 0;
});
afterEach(async () => {
  for (const repository of opened) await repository.close();
  rmSync(folder, { recursive: true });
});

/** Opens a repository from a workflow in `octo/fleet`. */
function open(repository: string | null = null, environment: Record<string, string> = {}, token = TOKEN) {
  const record = (message: string): void => void log.push(message);
  const all = { debug: record, info: record, notice: record, warning: record, error: record };
  const result = openRepository({
    repository,
    token,
    environment: {
      ...process.env,
      GIT_CONFIG_NOSYSTEM: '1',
      GIT_CONFIG_GLOBAL: '/dev/null',
      GITHUB_REPOSITORY: 'octo/fleet',
      GITHUB_SERVER_URL: server.url,
      GITHUB_WORKSPACE: folder,
      ...environment,
    },
    makeFolder: () => mkdtempSync(join(folder, 'fetched-')),
    mask: (secret) => masked.push(secret),
    retryDelays: [0, 0],
    logger: { ...all, group() {} },
  });
  opened.push(result);
  return result;
}

async function textOf(files: CommitFiles, path = 'hosts'): Promise<string | undefined> {
  const content = (await files.read([path])).get(path);
  return content && Buffer.from(content).toString();
}

const git = (...args: string[]): string => execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' }).trim();

/** A clone of `octo/fleet` in a folder of the workspace. */
function clone(name: string, ...options: string[]): string {
  const path = join(folder, name);
  git('clone', '-q', ...options, `file://${origin.dir}`, path);
  return path;
}

describe.each(['on a server', 'on this machine'])('a repository %s', (where) => {
  const openOrigin = (): Repository => open(where === 'on a server' ? null : origin.dir);

  it('reads commits, including one removed by a force push', async () => {
    const repository = openOrigin();
    const [two, orphan] = await Promise.all([repository.files(sha.two), repository.files(sha.orphan)]);
    expect(two.commit).toBe(sha.two);
    expect([...two.entries]).toEqual([
      ['group_vars/all.yml', { type: 'file', oid: expect.stringMatching(/^[0-9a-f]{40}$/), size: 5 }],
      ['hosts', { type: 'file', oid: expect.any(String), size: 1 }],
    ]);
    expect({ two: await textOf(two), orphan: await textOf(orphan), missing: await textOf(two, 'nowhere') }).toEqual({
      two: 'c',
      orphan: 'orphan',
      missing: undefined,
    });
  });

  it('caches objects across commits', async () => {
    const repository = openOrigin();
    const [one, two] = [await repository.files(sha.one), await repository.files(sha.two)];
    await one.read(['group_vars/all.yml', 'hosts']);
    log.length = 0;
    expect(await textOf(two, 'group_vars/all.yml')).toBe('x: 1\n');
    expect(log).toEqual([]);
  });

  it('resolves branches, tags and SHAs', async () => {
    const repository = openOrigin();
    await origin.git('-c', 'user.name=a', '-c', 'user.email=a@b.c', 'tag', '-f', '-m', 'x', 'v1', sha.one);
    const refs = ['main', 'refs/heads/side', 'v1', UNKNOWN.toUpperCase()];
    const found = await Promise.all(refs.map((ref) => repository.resolve(ref, 'ref')));
    expect(found).toEqual([sha.two, sha.side, sha.one, UNKNOWN]);
    expect(await repository.resolve('HEAD', 'ref')).toBe(sha.two);
    for (const ref of ['mian', '--upload-pack=id', '-x']) {
      await expect(repository.resolve(ref, 'base-ref')).rejects.toThrow(`The input base-ref is "${ref}", which cannot`);
    }
  });

  it.each([
    ['root', 'two', 'yes', 'root'],
    ['two', 'one', 'no', 'one'],
    ['side', 'two', 'no', 'root'],
    ['orphan', 'two', 'no', 'root'],
    ['two', 'two', 'yes', 'two'],
  ] as const)('compares %s and %s: ancestor %s, merge base %s', async (one, other, ancestor, base) => {
    const repository = openOrigin();
    expect(await repository.isAncestor(sha[one], sha[other])).toBe(ancestor);
    expect(await repository.mergeBase(sha[one], sha[other])).toBe(sha[base]);
  });

  it('names a missing commit and reports its ancestry as unknown', async () => {
    const repository = openOrigin();
    const error = await repository.files(UNKNOWN).catch((thrown: unknown) => thrown);
    expect(error).toBeInstanceOf(CommitError);
    expect(error).toMatchObject({
      commit: UNKNOWN,
      message: expect.stringMatching(/Check the input repository|Check the ref/),
    });
    expect(await repository.isAncestor(UNKNOWN, sha.two)).toBe('unknown');
    expect(await repository.mergeBase(UNKNOWN, sha.two)).toBeNull();
  });
});

describe('the repository of the workflow', () => {
  it('is fetched even if the workspace has a shallow checkout', async () => {
    const repository = open(null, { GITHUB_WORKSPACE: clone('workspace', '--depth=1') });
    expect(await textOf(await repository.files(sha.root))).toBe('a');
    expect(await repository.mergeBase(sha.side, sha.two)).toBe(sha.root);
  });

  it('is fetched without files for history queries, and deleted on close', async () => {
    const repository = open();
    await repository.isAncestor(sha.root, sha.two);
    const fetched = join(folder, readdirSync(folder)[0] ?? '');
    const gitDir = `--git-dir=${join(fetched, readdirSync(fetched)[0] ?? '')}`;
    expect(git(gitDir, 'cat-file', '--batch-all-objects', '--batch-check')).not.toMatch(/tree|blob/);
    expect(git(gitDir, 'rev-list', '--count', sha.two)).toBe('3');
    await repository.close();
    expect(readdirSync(folder)).toEqual([]);
  });
});

describe('the token', () => {
  it('is sent with every request and appears in no argument, log or file', async () => {
    const config = join(folder, 'gitconfig');
    writeFileSync(config, `[http "${server.url}/"]\n\textraHeader = Authorization: Basic b3RoZXI=\n`);
    const repository = open(null, { GIT_CONFIG_GLOBAL: config });
    await repository.files(await repository.resolve('main', 'ref'));
    await repository.isAncestor(sha.one, sha.two);
    expect(server.requests.length).toBeGreaterThan(3);
    for (const { headers } of server.requests) expect(headers.authorization).toBe(`Basic ${BASIC}`);
    expect(masked).toEqual([BASIC]);
    expect(log.join('\n')).toContain('fetch');
    const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
    const written = files.map((file) => readFileSync(join(file.parentPath, file.name), 'latin1'));
    for (const secret of [TOKEN, BASIC]) expect([...log, ...written].join('\n')).not.toContain(secret);
  });

  it('is not sent to other servers or redirect targets', async () => {
    const other = await GitServer.start({ tokens: null });
    const redirect = createServer(({ url }, response) => {
      response.writeHead(302, { location: `${other.url}${url}` }).end();
    });
    await new Promise<void>((resolve) => redirect.listen(0, '127.0.0.1', resolve));
    try {
      const commit = await (await other.createRepository('octo/fleet')).commit({ hosts: 'elsewhere' });
      expect(await textOf(await open(`${other.url}/octo/fleet`).files(commit))).toBe('elsewhere');
      expect(other.requests.map(({ headers }) => headers.authorization)).toEqual([undefined, undefined]);
      const GITHUB_SERVER_URL = `http://127.0.0.1:${(redirect.address() as AddressInfo).port}`;
      await expect(open(null, { GITHUB_SERVER_URL }).files(commit)).rejects.toThrow(FetchError);
      expect(other.requests).toHaveLength(2);
    } finally {
      redirect.close();
      await other.close();
    }
  });

  it('causes a permission error without a prompt if it is invalid', async () => {
    const [asked, askpass] = [join(folder, 'asked'), join(folder, 'askpass')];
    writeFileSync(askpass, `#!/bin/sh\ntouch '${asked}'\n`, { mode: 0o755 });
    const refused = open(null, { GIT_ASKPASS: askpass, SSH_ASKPASS: askpass }, 'wrong').files(sha.two);
    await expect(refused).rejects.toThrow(/octo\/fleet: .+contents: read/);
    expect(existsSync(asked)).toBe(false);
  });
});

describe('a failed fetch', () => {
  it('times out on an unresponsive server and is retried', async () => {
    server.onNext(/info/, 'hang');
    expect(await textOf(await open(null, { GIT_HTTP_LOW_SPEED_TIME: '1' }).files(sha.two))).toBe('c');
    expect(log.join('\n')).toMatch(/too slow.*Retrying/i);
  });

  it.each([{ status: 502 }, { status: 429 }, { status: 404 }, 'reset'] as const)(
    'is retried after %j',
    async (behaviour) => {
      server.onNext(/info/, behaviour);
      server.onNext(/\/git-upload-pack/, behaviour);
      expect(await open().mergeBase(sha.side, sha.two)).toBe(sha.root);
    },
  );

  it.each([
    [403, 1],
    [404, 3],
  ])('blames permissions for HTTP %i after attempt %i', async (status, attempts) => {
    for (let count = 0; count < attempts; count++) server.onNext(/info/, { status });
    await expect(open().files(sha.two)).rejects.toThrow(/contents: read/);
    expect(server.requests).toHaveLength(attempts);
  });

  it.each<[string, (repository: Repository) => Promise<unknown>]>([
    ['files', (repository) => repository.files(sha.two)],
    ['resolve', (repository) => repository.resolve('main', 'ref')],
    ['defaultBranch', (repository) => repository.defaultBranch()],
    ['mergeBase', (repository) => repository.mergeBase(sha.side, sha.two)],
    ['isAncestor', (repository) => repository.isAncestor(sha.side, sha.two)],
  ])('is not mistaken for a missing commit by %s', async (_, query) => {
    for (let attempt = 0; attempt < 3; attempt++) server.onNext(/info/, { status: 502 });
    const result = query(open());
    await expect(result).rejects.toThrow(FetchError);
    await expect(result).rejects.toThrow(/502\. All 3 attempts failed/);
  });
});

it('reports the current branch and whether a commit is pushed', async () => {
  const top = clone('mine');
  const repository = open(top);
  expect({ branch: await repository.currentBranch(), isPushed: await repository.isPushed(sha.one) }).toEqual({
    branch: 'main',
    isPushed: 'yes',
  });
  git('-C', top, 'checkout', '-q', '--detach');
  git('-C', top, '-c', 'user.name=a', '-c', 'user.email=a@b.c', 'commit', '--allow-empty', '-m', 'local');
  const local = await repository.resolve('HEAD', 'ref');
  expect({ branch: await repository.currentBranch(), isPushed: await repository.isPushed(local) }).toEqual({
    branch: null,
    isPushed: 'no',
  });
  git('-C', top, 'remote', 'remove', 'origin');
  expect(await repository.isPushed(local)).toBe('no-remote');
});

describe('a hostile repository', () => {
  let marker: string;
  let hostile: string;
  beforeEach(() => {
    marker = join(folder, 'marker');
    hostile = clone('hostile');
    for (const key of ['core.fsmonitor', 'core.sshCommand', 'filter.x.smudge', 'filter.x.clean', 'diff.x.textconv']) {
      git('-C', hostile, 'config', key, `touch '${marker}'; cat`);
    }
    for (const hook of ['post-index-change', 'reference-transaction']) {
      writeFileSync(join(hostile, '.git/hooks', hook), `#!/bin/sh\ntouch '${marker}'\n`, { mode: 0o755 });
    }
  });

  it('cannot affect reads through links, submodules, filters or misleading file names', async () => {
    const tree = await origin.commit(
      {
        '.gitattributes': '* filter=x diff=x text eol=crlf\n',
        hosts: 'real\n',
        'hosts\u2028.bak': 'hidden',
        'hosts\rx': 'hidden',
        group_vars: { link: '/etc' },
      },
      { branch: 'hostile', from: null },
    );
    git('-C', hostile, 'fetch', '-q', 'origin', 'hostile');
    const input = `${git('-C', hostile, 'ls-tree', tree)}\n160000 commit ${UNKNOWN}\troles\n`;
    const id = execFileSync('git', ['-C', hostile, 'mktree'], { input }).toString().trim();
    const commit = git('-C', hostile, '-c', 'user.name=a', '-c', 'user.email=a@b.c', 'commit-tree', '-m', 'x', id);
    git('-C', hostile, 'replace', commit, sha.two);
    rmSync(marker, { force: true });
    const files = await open('./hostile').files(commit);
    expect({ groupVars: files.entries.get('group_vars')?.type, roles: files.entries.get('roles')?.type }).toEqual({
      groupVars: 'link',
      roles: 'module',
    });
    expect([...(await files.read([...files.entries.keys()])).keys()]).toHaveLength(4);
    expect(await textOf(files)).toBe('real\n');
    await open('./hostile').workTree();
    expect(existsSync(marker)).toBe(false);
  });

  it('cannot trigger a lazy fetch', async () => {
    const partial = clone('partial', '--filter=blob:none', '--no-checkout');
    git('-C', partial, 'config', 'remote.origin.uploadpack', `touch '${marker}'; git-upload-pack`);
    rmSync(marker, { force: true });
    // Some releases of git fail to list a tree whose blobs are missing, and others fail only to read them.
    const read = async () => (await open('./partial').files(sha.two)).read(['hosts']);
    await expect(read()).rejects.toThrow(/fetch-depth: 0/);
    expect(existsSync(marker)).toBe(false);
  });

  it('causes an error if a blob is missing', async () => {
    const commit = await origin.commit({ hosts: 'lost' }, { branch: 'lost', from: null });
    const oid = await origin.git('rev-parse', `${commit}:hosts`);
    await origin.deleteBranch('lost');
    rmSync(join(origin.dir, 'objects', oid.slice(0, 2), oid.slice(2)));
    const files = await open(origin.dir).files(commit);
    await expect(files.read(['hosts'])).rejects.toMatchObject({ commit, message: expect.stringContaining('missing') });
  });

  it('cannot exceed the read limits', async () => {
    const largest = Buffer.alloc(FILE_LIMIT, 'a: 1\n');
    const parts = { 1: largest, 2: largest, 3: largest, 4: largest, 5: largest };
    const commit = await origin.commit({ ...parts, big: `${largest}\n` }, { branch: 'big', from: null });
    const read = async (...paths: string[]) => (await open(origin.dir).files(commit)).read(paths);
    expect((await read('1', '2', '3', '4')).get('4')).toHaveLength(FILE_LIMIT);
    await expect(read('1', '2', '3', '4', '5')).rejects.toMatchObject({ commit });
    await expect(read('big')).rejects.toThrow(/^big in commit .+ exceeds the read limit/);
  });

  it('is rejected if its tree listing is too large', async () => {
    let tree = git('-C', hostile, 'rev-parse', 'main:group_vars');
    for (let level = 0; level < 8; level++) {
      const input = Array.from({ length: 10 }, (_, i) => `040000 tree ${tree}\t${'n'.repeat(50)}${i}\n`).join('');
      tree = execFileSync('git', ['-C', hostile, 'mktree'], { input }).toString().trim();
    }
    await expect(open('./hostile').files(tree)).rejects.toThrow(/more than \d+ bytes/);
    // The git child would keep running and slow down the other tests.
    for (const { pid, parent, command } of listProcesses())
      if (parent === process.pid && command.includes(' ls-tree ')) process.kill(pid);
  });
});

describe('the working tree', () => {
  it('rejects a commit range', async () => {
    await expect(open(clone('main')).resolve('HEAD~1..HEAD', 'base-ref')).rejects.toThrow(
      'a range. Use a single commit',
    );
  });

  it('includes edited and untracked files, but not ignored, deleted or linked ones', async () => {
    const top = clone('mine');
    const write = (path: string, text: string): void => writeFileSync(join(top, path), text);
    write('hosts', 'edited');
    write('new', 'new');
    write('.gitignore', 'secret\n');
    write('secret', 'x');
    mkdirSync(join(folder, 'outside'));
    writeFileSync(join(folder, 'outside', 'all.yml'), 'outside');
    rmSync(join(top, 'group_vars'), { recursive: true });
    symlinkSync(join(folder, 'outside'), join(top, 'group_vars'));
    mkdirSync(join(top, 'roles'));
    const environment = { GITHUB_REPOSITORY: '', GITHUB_WORKSPACE: join(top, 'roles') };
    const files = await open(null, environment).workTree();
    expect(files.commit).toBe(sha.two);
    expect([...files.entries.keys()].sort()).toEqual(['.gitignore', 'group_vars', 'hosts', 'new']);
    expect({ tracked: await textOf(files), untracked: await textOf(files, 'new') }).toEqual({
      tracked: 'edited',
      untracked: 'new',
    });
    git('-C', top, 'add', '-A');
    for (const [path, { oid }] of files.entries) expect(oid).toBe(git('-C', top, 'rev-parse', `:${path}`));
  });

  it('handles a file replaced by a directory, and the reverse', async () => {
    const top = clone('turned');
    rmSync(join(top, 'group_vars'), { recursive: true });
    writeFileSync(join(top, 'group_vars'), 'a file');
    rmSync(join(top, 'hosts'));
    mkdirSync(join(top, 'hosts'));
    writeFileSync(join(top, 'hosts', 'all'), 'in a folder');
    const files = await open('./turned').workTree();
    expect([...files.entries.keys()].sort()).toEqual(['group_vars', 'hosts/all']);
  });

  it('supports linked worktrees, and falls back to HEAD for bare and remote repositories', async () => {
    const linked = join(folder, 'linked');
    git('-C', clone('main'), 'worktree', 'add', '-q', '--detach', linked, 'HEAD~1');
    const repository = open('./linked');
    expect(await textOf(await repository.workTree())).toBe('b');
    expect(await repository.resolve('HEAD~1', 'base-ref')).toBe(sha.root);
    for (const from of [origin.dir, null]) expect(await textOf(await open(from).workTree())).toBe('c');
  });
});

it('treats the history of a shallow clone as unknown', async () => {
  clone('shallow', '--depth=2');
  const repository = open('./shallow');
  expect(await repository.isAncestor(sha.one, sha.two)).toBe('unknown');
  expect(await repository.mergeBase(sha.one, sha.two)).toBeNull();
  await expect(repository.files(sha.root)).rejects.toThrow(/fetch-depth: 0/);
});

describe('the input repository', () => {
  it.each([
    [null, 'https://ghes.example.com/octo/fleet'],
    ['octo/other', 'https://ghes.example.com/octo/other'],
    ['https://git.example.com/a/b/c.git', 'https://git.example.com/a/b/c.git'],
    ['git@git.example.com:a/b.git', 'git@git.example.com:a/b.git'],
    ['./octo/fleet', '/srv/octo/fleet'],
    ['../a:b', '/a:b'],
  ])('%s is at %s', (given, at) => {
    const environment = { GITHUB_SERVER_URL: 'https://ghes.example.com/', GITHUB_REPOSITORY: 'octo/fleet' };
    const found = locate(given, { ...environment, GITHUB_WORKSPACE: '/srv' });
    expect(found).toMatchObject({ name: given ?? 'octo/fleet', at, isLocal: at.startsWith('/') });
  });

  it.each(['https://me:hunter2@example.com/a', 'https://hunter2@example.com/a', 'ssh://git:hunter2@example.com/a'])(
    'rejects credentials without printing them: %s',
    (given) => {
      expect(() => locate(given, {})).toThrow(/^(?!.*hunter2).*has credentials/);
    },
  );

  it('rejects the ext transport', async () => {
    const marker = join(folder, 'marker');
    await expect(open(`ext::touch ${marker}`).files(sha.two)).rejects.toThrow(/not allowed/);
    expect(existsSync(marker)).toBe(false);
  });
});
