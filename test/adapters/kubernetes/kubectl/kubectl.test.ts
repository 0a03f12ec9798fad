import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import type { Connection, Result } from '#adapters/hosts/ssh/connection.js';
import { Servers } from '#adapters/kubernetes/kubectl/failover.js';
import { type Kubectl, kubectlOn } from '#adapters/kubernetes/kubectl/kubectl.js';
import { observeServer } from '#adapters/kubernetes/observe.js';
import { failed, OK } from '#core/operations/step-result.js';
import { FakeCluster, N1, N2 } from '../fake-cluster.js';

/** Runs scripts in a real local shell. */
const localShell: Connection = {
  async run(script, stdin): Promise<Result> {
    const { status, stdout, stderr } = spawnSync('sh', ['-c', script], { input: stdin, encoding: 'utf8' });
    return status === 0 ? { kind: 'done', stdout } : { kind: 'exited', code: status ?? 1, stdout, stderr };
  },
};
/** Prints its arguments and input, writes to stderr, and exits with its first argument as the status. */
const ECHO = 'printf "<%s>" "$@"; cat; echo "I1217 a log line" >&2; echo "a warning" >&2; exit "$1"';

const LIMIT = '--request-timeout=10s';

describe('kubectl on a host', () => {
  it('passes arguments verbatim and returns one result per call', async () => {
    const kubectl = kubectlOn('n1', localShell, { kubectl: ['sh', '-c', ECHO, 'kubectl'], k3s: [], dataDir: '' });
    const specialCharacters = `$(id) 'a' "b" \\n ; * é`;
    expect(
      await kubectl.run(
        [{ args: ['0', specialCharacters, ''] }, { args: ['7'] }, { args: ['0'], input: '{"a":1}' }],
        5,
      ),
    ).toEqual([
      { kind: 'ok', text: `<0><${specialCharacters}><><${LIMIT}>\n` },
      { kind: 'refused', why: 'n1: a warning' },
      { kind: 'ok', text: `<0><${LIMIT}>{"a":1}\n` },
    ]);
  });

  it.each(['\r', '\u2028', '\u2029'])('keeps an error that contains %j with its own call', async (character) => {
    const script = `[ "$1" = good ] || { printf 'first${character}second\\n' >&2; exit 1; }`;
    const kubectl = kubectlOn('n1', localShell, { kubectl: ['sh', '-c', script, 'kubectl'], k3s: [], dataDir: '' });
    expect(await kubectl.run([{ args: ['bad'] }, { args: ['good'] }])).toEqual([
      { kind: 'refused', why: expect.stringMatching(/^n1: first\ssecond$/) },
      { kind: 'ok', text: '' },
    ]);
  });

  describe('in a container', () => {
    /** Stands for `docker exec`, whose commands print the ID of the process that entered the container. */
    const execPrefix = ['sh', '-c', 'ENTRY=$$ exec "$@"', 'exec'];
    const kubectl = [...execPrefix, 'sh', '-c', 'printf %s "$ENTRY"', 'kubectl'];
    const entriesOf = async (...verbs: string[]) => {
      const server = kubectlOn('n1', localShell, { execPrefix, kubectl, k3s: [], dataDir: '' });
      const results = await server.run(verbs.map((verb) => ({ args: [verb] })));
      expect(results).toEqual(verbs.map(() => ({ kind: 'ok', text: expect.stringMatching(/^\d+$/) })));
      return new Set(results.map(({ text }) => text)).size;
    };

    it('enters it once for several reads', async () => {
      expect(await entriesOf('get', 'get', 'get')).toBe(1);
    });

    it('enters it for each write, so that a timeout stops the later ones', async () => {
      expect(await entriesOf('get', 'patch', 'patch')).toBe(3);
    });

    it('reports for every read that it is not running', async () => {
      const stopped = ['sh', '-c', 'echo "container is not running" >&2; exit 1', 'exec'];
      const commands = { execPrefix: stopped, kubectl: [...stopped, 'kubectl'], k3s: [], dataDir: '' };
      const results = await kubectlOn('n1', localShell, commands).run([{ args: ['get'] }, { args: ['get'] }]);
      expect(results).toEqual(Array(2).fill({ kind: 'refused', why: 'n1: container is not running' }));
    });
  });

  it('repeats a refused loopback-only request on loopback if the server has a bind-address', async () => {
    const script = `case $* in
      config*) printf https://192.0.2.1:7443 ;;
      *--server=https://127.0.0.1:7443*) printf members ;;
      *) echo Forbidden >&2; exit 1 ;; esac`.replaceAll('\n', ' ');
    const kubectl = kubectlOn('n1', localShell, { kubectl: ['sh', '-c', script, 'kubectl'], k3s: [], dataDir: '' });
    expect(await kubectl.run([{ args: ['get'], needsLoopback: true }, { args: ['get'] }])).toEqual([
      { kind: 'ok', text: 'members' },
      { kind: 'refused', why: 'n1: Forbidden' },
    ]);
  });

  it.each([
    ['unknown command "kubectl" for "kubectl"', 'false', true],
    ['error: You must be logged in to the server', 'true', true],
    ['The connection to the server was refused', 'true', false],
  ])('distinguishes an unusable kubectl from an API that is down: %s', async (error, readsConfig, isUnusable) => {
    const script = `[ "$1" = config ] && ${readsConfig} && exec echo https://127.0.0.1:6443; echo '${error}' >&2; exit 1`;
    const kubectl = kubectlOn('n1', localShell, { kubectl: ['sh', '-c', script, 'kubectl'], k3s: [], dataDir: '' });
    expect((await observeServer(kubectl)).kubectlError).toBe(isUnusable ? `n1: ${error}` : undefined);
  });

  it.each([
    [['k3s'], 'k3s etcd-snapshot delete --data-dir=/data old'],
    [['docker', 'exec', '-i', 'c', 'k3s'], 'docker exec -i c k3s etcd-snapshot delete --data-dir=/data old'],
  ] as const)('runs snapshot commands with k3s: %j', async (k3s, command) => {
    let input = '';
    const connection: Connection = {
      async run(_, stdin) {
        input = stdin;
        return { kind: 'timed-out', seconds: 5 };
      },
    };
    const kubectl = kubectlOn('n1', connection, { kubectl: ['kubectl'], k3s, dataDir: '/data' });
    const [result] = await kubectl.run([{ args: ['etcd-snapshot', 'delete', 'old'] }], 5);
    expect(input.split('\n').slice(2, -2).join(' ')).toBe(command);
    expect(result).toEqual({ kind: 'timed-out', why: 'n1: kubectl timed out after 5 seconds' });
  });
});

describe('server failover', () => {
  const serversOf = (cluster: FakeCluster) => new Servers(() => [N1, N2].map(cluster.kubectlOn));

  it('stops at the first reachable server', async () => {
    const cluster = new FakeCluster(2);
    const servers = serversOf(cluster);
    cluster.unreachable.add('n1');
    expect(await servers.execute(['delete', 'node', 'n9'])).toEqual(failed(expect.stringContaining('n2: ')));
    cluster.unreachable.clear();
    cluster.down.add('n2');
    // An unresponsive server is tried last from then on.
    cluster.calls.length = 0;
    expect(await servers.execute(['get', '--raw', '/readyz'])).toEqual(OK);
    expect(cluster.calls.map((each) => each.slice(0, 2))).toEqual(['n2', 'n2', 'n1']);
    cluster.unreachable.add('n1');
    expect(await servers.execute(['get', '--raw', '/readyz'])).toEqual(
      failed('n1: Connection refused; n2: The connection to the server was refused'),
    );
  });

  it('takes NotFound as the answer of a live API, without asking again', async () => {
    const cluster = new FakeCluster(2);
    const servers = new Servers(() => [N1, N2].map(cluster.kubectlOn));
    expect(await servers.execute(['delete', 'node', 'n9'])).toEqual(failed(expect.stringContaining('(NotFound)')));
    expect(cluster.calls).toEqual(['n1: delete node n9']);
  });

  it('does not retry a call that timed out', async () => {
    const late: Kubectl = { host: 'n1', run: async () => [{ kind: 'timed-out', why: 'late' }] };
    const never: Kubectl = { host: 'n2', run: () => Promise.reject(new Error('unexpected call')) };
    expect(await new Servers(() => [late, never]).execute(['drain'])).toEqual(failed('late'));
  });
});
