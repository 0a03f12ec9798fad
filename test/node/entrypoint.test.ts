import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type Outcome, PrivateNode } from './private-node.js';
import { shells } from './shells.js';

const URL_1 = 'https://node1.example.ts.net:6443';
const URL_2 = 'https://node2.example.ts.net:6443';
const TOKEN = { K3S_TOKEN: 'secret' };

// Each test starts many processes, which is slow on a busy machine.
vi.setConfig({ testTimeout: 60_000 });

describe.each(shells())('node-entrypoint.sh under $name', (shell) => {
  let node: PrivateNode;
  beforeEach(() => {
    node = new PrivateNode(shell);
  });
  afterEach(() => node.dispose());

  const expectIdle = (outcome: Outcome, words: string) => {
    expect(outcome).toMatchObject({ kind: 'idle', code: 0, k3s: [] });
    expect(outcome.stderr).toContain(words);
    expect(outcome.stderr.split('; idle')).toHaveLength(2);
  };
  const expectRefused = (outcome: Outcome, words: string) => {
    expect(outcome).toMatchObject({ kind: 'refused', code: 1, k3s: [] });
    expect(outcome.stderr).toContain(words);
  };
  /** The arguments that k3s was started with. */
  const started = (outcome: Outcome): string => {
    expect(outcome).toMatchObject({ kind: 'started', code: 0, stdout: 'Starting k3s\n' });
    expect(outcome.k3s).toHaveLength(1);
    return outcome.k3s[0] ?? '';
  };

  describe('the role file', () => {
    test.each([
      ['server', null],
      ['agent', null],
      ['server', 'server\n'],
      ['agent', '\r\n agent \r\n'],
    ])('%s starts when the role file holds %j', async (service, text) => {
      if (text !== null) node.role(text);
      expect(started(await node.entrypoint(service, { env: { K3S_URL: URL_1 } }))).toMatch(new RegExp(`^${service} `));
    });

    test.each([
      ['server', 'agent\n', 'agent'],
      ['agent', 'server\n', 'server'],
      ['server', '', ''],
      ['server', 'servers', 'servers'],
      ['server', 'server agent', 'server agent'],
      ['server', '*', '*'],
    ])('%s idles when the role file holds %j, and starts no program', async (service, text, words) => {
      node.role(text);
      node.datastore('etcd');
      const outcome = await node.entrypoint(service, { env: { K3S_URL: URL_1, ...TOKEN } });
      expectIdle(outcome, `the role file contains '${words}', not ${service}`);
      expect(outcome.calls).toEqual([]);
    });

    test('an unreadable role file allows neither role', async () => {
      node.folder('etc/github-runner/role');
      expectIdle(await node.entrypoint('server'), "the role file contains ''");
    });

    test('an unknown service is rejected with the usage text', async () => {
      expectRefused(await node.entrypoint('master'), 'usage: node-entrypoint.sh server|agent');
    });
  });

  test('a tombstone blocks a server regardless of the role file, but not an agent', async () => {
    node.datastore('etcd');
    node.tombstone();
    node.role('server');
    expectIdle(
      await node.entrypoint('server', { env: TOKEN }),
      "a tombstone shows that this server's etcd member was removed",
    );
    node.role('agent');
    expect(started(await node.entrypoint('agent', { env: { K3S_URL: URL_1 } }))).toMatch(/^agent /);
  });

  describe('the join URL', () => {
    test.each([
      ['the file takes precedence over the environment', URL_1, URL_2, URL_1],
      ['a blank file falls back to the environment', ' \r\n', URL_2, URL_2],
      ['a missing file falls back to the environment', null, URL_2, URL_2],
      ['an IPv6 address', 'https://[fd7a::1]:6443', undefined, 'https://[fd7a::1]:6443'],
    ])('%s', async (_, file, environment, wanted) => {
      if (file !== null) node.joinUrl(file);
      const env = { ...TOKEN, ...(environment && { K3S_JOIN_SERVER_URL: environment, K3S_URL: environment }) };
      for (const service of ['server', 'agent']) {
        node.write('calls', '');
        const k3s = started(await node.entrypoint(service, { env }));
        expect(k3s).toContain(` --server ${wanted}`);
        expect(k3s).not.toContain('--cluster-init');
      }
    });

    test.each([
      'http://node1:6443',
      'node1:6443',
      'https://',
      'https://user@node1',
      `${URL_1} ${URL_2}`,
      'https://$(reboot)',
    ])('%s is rejected instead of ignored', async (url) => {
      node.joinUrl(url);
      expectIdle(
        await node.entrypoint('server', { env: { ...TOKEN, K3S_JOIN_SERVER_URL: URL_2 } }),
        'is not an https URL',
      );
    });

    test('an unreadable file is rejected instead of ignored', async () => {
      node.folder('etc/github-runner/join-url');
      expectIdle(await node.entrypoint('server', { env: TOKEN }), 'join-url cannot be read');
    });
  });

  describe('a former member without a join URL', () => {
    test.each<[string, (n: PrivateNode) => void]>([
      ['an archived datastore', (n) => n.setAside()],
      ['an older archived datastore', (n) => n.setAside('db.demoted.1')],
      ['a recorded cluster ID and a new disk', (n) => n.cluster('5c0ffee0-0000\n')],
      ['the record of a recovery and a new disk', (n) => n.write('etc/github-runner/recovered', '{}')],
    ])('is refused when it has %s', async (_, make) => {
      make(node);
      // k3s creates this directory for SQLite too, and it can remain after a datastore is moved.
      node.write('var/lib/rancher/k3s/server/db/etcd/name', 'node1-1234');
      expectRefused(await node.entrypoint('server', { env: TOKEN }), 'no server to join');
      node.joinUrl(URL_1);
      expect(started(await node.entrypoint('server', { env: TOKEN }))).toContain(`--server ${URL_1}`);
    });

    test.each(['etcd', 'sqlite'] as const)('starts from its existing %s datastore', async (kind) => {
      node.setAside();
      node.datastore(kind);
      expect(started(await node.entrypoint('server'))).toContain('--cluster-init');
    });
  });

  describe('the token of a joining server', () => {
    const config = 'etc/rancher/k3s/config.yaml';
    test.each<[string, Record<string, string>, string]>([
      ['an empty configuration', {}, ''],
      ['an empty K3S_TOKEN', { K3S_TOKEN: '' }, ''],
      ['an empty token file', { K3S_TOKEN_FILE: 'empty' }, ''],
      ['an empty token in config.yaml', {}, 'token: ""\n'],
      ['an unrelated token key', {}, 'registry:\n  token: secret\nagent-token: secret\n'],
    ])('%s provides no token', async (_, env, text) => {
      node.write('empty', '');
      node.write(config, text);
      node.joinUrl(URL_1);
      expectRefused(await node.entrypoint('server', { env }), 'has no token');
      // A server with a datastore is already a member and needs no token.
      node.datastore('etcd');
      started(await node.entrypoint('server', { env }));
    });

    test.each<[string, Record<string, string>, string]>([
      ['K3S_TOKEN_FILE', { K3S_TOKEN_FILE: 'token' }, config],
      ['config.yaml', {}, config],
      ['config.yaml.d', {}, `${config}.d/10-token.yaml`],
    ])('%s provides a token', async (_, env, file) => {
      node.write('token', 'secret\n');
      node.write(file, env.K3S_TOKEN_FILE === undefined ? '"token": secret # ours\n' : '');
      node.joinUrl(URL_1);
      started(await node.entrypoint('server', { env }));
    });
  });

  describe('a first bootstrap', () => {
    const sans = { K3S_TLS_SAN_LIST: 'node1 fd7a::2', K3S_API_PORT: '16443' };
    const asked = ({ calls }: Outcome) =>
      calls.flatMap((call) => /^kubectl --server=(\S+) .* \/ping$/.exec(call)?.[1] ?? []);

    test('probes every other server, and starts if none responds', async () => {
      const outcome = await node.entrypoint('server', { env: sans });
      expect(asked(outcome)).toEqual(['https://node1:16443', 'https://[fd7a::2]:16443']);
      expect(started(outcome)).toContain('--cluster-init');
    });

    test('probes the recorded servers if the environment lists none', async () => {
      node.write('etc/github-runner/servers', 'node7 node8\n');
      expect(asked(await node.entrypoint('server'))).toEqual(['https://node7:6443', 'https://node8:6443']);
    });

    test.each([
      ['pong', 'echo pong'],
      ['401', "echo 'error: You must be logged in to the server (Unauthorized)' >&2; exit 1"],
      ['an unrecognised error', 'exit 1'],
    ])('is refused when a probe returns %s', async (_, body) => {
      node.stub('kubectl', body);
      expectRefused(await node.entrypoint('server', { env: sans }), 'a cluster responds at node1');
    });

    test.each<[string, (n: PrivateNode) => void]>([
      ['a join URL', (n) => n.joinUrl(URL_1)],
      ['a datastore', (n) => n.datastore('etcd')],
    ])('is ruled out by %s, so no server is probed', async (_, make) => {
      make(node);
      const outcome = await node.entrypoint('server', { env: { ...sans, ...TOKEN } });
      started(outcome);
      expect(asked(outcome)).toEqual([]);
    });
  });

  test('the guards run again immediately before k3s starts', async () => {
    node.folder('etc/github-runner');
    node.stub(
      'kubectl',
      'echo agent >"$root/etc/github-runner/role"; echo "Unable to connect to the server" >&2; exit 1',
    );
    expectIdle(
      await node.entrypoint('server', { env: { K3S_TLS_SAN_LIST: 'node1' } }),
      "the role file contains 'agent'",
    );
  });

  describe('a join host that does not resolve yet', () => {
    const noName = `echo "** server can't find $1"; exit 1`;
    const lookups = ({ calls }: Outcome) => calls.filter((call) => call.startsWith('nslookup'));

    test('delays a joining server while its guards still pass', async () => {
      node.stub('nslookup', `[ "$(grep -c ^nslookup "$root/calls")" -ge 3 ] || { ${noName}; }; echo "Name: $1"`);
      node.joinUrl(URL_1);
      const outcome = await node.entrypoint('server', { env: TOKEN });
      started(outcome);
      expect(lookups(outcome)).toEqual(Array(3).fill('nslookup node1.example.ts.net'));
      node.write('calls', '');
      node.stub('nslookup', `: >"$root/etc/github-runner/role"; ${noName}`);
      expectIdle(await node.entrypoint('server', { env: TOKEN }), "the role file contains ''");
    });

    test('delays neither an existing member nor an agent, which retries by itself', async () => {
      node.stub('nslookup', noName);
      node.joinUrl(URL_1);
      const agent = await node.entrypoint('agent');
      started(agent);
      node.datastore('etcd');
      node.write('calls', '');
      const member = await node.entrypoint('server');
      started(member);
      expect({ agent: lookups(agent), member: lookups(member) }).toEqual({ agent: [], member: [] });
    });
  });

  describe('Tailscale', () => {
    test('provides the node address, and generated arguments follow the given ones', async () => {
      const env = {
        K3S_VPN_AUTH_JOIN_KEY: 'key',
        K3S_VPN_AUTH_CONTROL_SERVER_URL: 'https://hs',
        K3S_TLS_SAN_LIST: 'node1',
      };
      const outcome = await node.entrypoint('server', { env, args: ['--disable', 'traefik'] });
      expect(started(outcome)).toBe(
        `server --disable traefik --tls-san node1 --node-ip 100.64.0.7 --resolv-conf ${node.path('etc/k3s-resolv.conf')} --vpn-auth name=tailscale,joinKey=key,controlServerURL=https://hs --cluster-init`,
      );
      expect(outcome.calls.some((call) => call.startsWith('tailscale up'))).toBe(false);
    });

    test('logs in only if the saved state has no login', async () => {
      const login = `case $1 in
  status) if [ -e "$root/in" ]; then echo '"BackendState": "Running"'; else echo '"BackendState": "NeedsLogin"'; fi ;;
  up) : >"$root/in" ;;
  ip) echo 100.64.0.7 ;;
esac`;
      node.stub('tailscale', login);
      expectRefused(await node.entrypoint('server'), 'set K3S_VPN_AUTH_JOIN_KEY');
      const outcome = await node.entrypoint('server', { env: { K3S_VPN_AUTH_JOIN_KEY: 'key' } });
      started(outcome);
      expect(outcome.calls).toContain('tailscale up --reset --authkey=key --timeout=30s');
    });

    test('is stopped if the server idles after Tailscale has started', async () => {
      node.stub('tailscaled', 'trap "echo ended >>\\"$root/calls\\"; exit" TERM; sleep 300 & wait');
      node.folder('etc/github-runner');
      node.stub('tailscale', 'echo agent >"$root/etc/github-runner/role"');
      const outcome = await node.entrypoint('server');
      expectIdle(outcome, "the role file contains 'agent'");
      expect(outcome.calls).toContain('ended');
    });
  });

  describe('a cluster that runs its own Headscale', () => {
    const env = {
      K3S_MESH_SELF_HOSTED_HEALTH_URL: 'https://headscale.example/health',
      K3S_VPN_AUTH_JOIN_KEY: 'key',
    };
    /** k3s runs until it is signalled. Its first start, without the mesh, brings Headscale up. */
    const play = (more = '') => {
      node.stub(
        'kubectl',
        'case $* in */health*) [ -e "$root/up" ] ;; *) echo "Unable to connect to the server"; exit 1 ;; esac',
      );
      node.stub('k3s', `${more}\n: >"$root/up"\ntrap 'echo k3s-ended >>"$root/calls"; exit 0' TERM\nsleep 300 & wait`);
    };
    const onMesh = (calls: readonly string[]) => calls.some((call) => call.startsWith('k3s server --node-ip'));

    test('starts k3s off the mesh, then on it, in one container', async () => {
      play();
      const { calls, k3s, code } = await node.entrypoint('server', { env, stopWhen: onMesh });
      expect(k3s[0]).toBe('server');
      expect(k3s[1]).toContain('--cluster-init');
      expect(calls.indexOf('k3s-ended')).toBeLessThan(calls.findIndex((call) => call.startsWith('tailscaled')));
      expect(code).toBe(0);
      expect(calls.filter((call) => call === 'k3s-ended')).toHaveLength(2);
    });

    test('runs the guards before each start', async () => {
      play('mkdir -p "$root/etc/github-runner"; echo agent >"$root/etc/github-runner/role"');
      const offMesh = await node.entrypoint('server', { env });
      expect(offMesh).toMatchObject({ kind: 'idle', code: 0, k3s: ['server'] });
      // k3s exits because its member was removed.
      node.role('server');
      node.datastore('etcd');
      node.stub('k3s', ': >"$root/var/lib/rancher/k3s/server/db/etcd/tombstone"; exit 1');
      const ended = await node.entrypoint('server', { env });
      expect(ended).toMatchObject({ kind: 'idle', code: 0 });
      expect(ended.stderr).toContain('tombstone');
    });

    test('never starts a joining server without the mesh', async () => {
      play();
      node.joinUrl(URL_1);
      const asked = (calls: readonly string[]) => calls.filter((call) => call.includes('/health')).length > 3;
      expect((await node.entrypoint('server', { env: { ...env, ...TOKEN }, stopWhen: asked })).k3s).toEqual([]);
    });
  });
});
