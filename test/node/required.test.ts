import { split } from 'shlex';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { asset } from '#assets.js';
import { PrivateNode } from './private-node.js';
import { shells } from './shells.js';

// The numbered node behaviours of docs/development/testing.md. The mutation runner selects these tests by their row numbers.

const DATA_DIR = '/var/lib/rancher/k3s';
const FILE_URL = 'https://from-file.example:6443';
const ENV_URL = 'https://from-env.example:6443';
const TOKEN = { K3S_TOKEN: 'secret' };
const JOIN = { ...TOKEN, K3S_JOIN_SERVER_URL: ENV_URL, K3S_URL: ENV_URL };
const HEADSCALE = { K3S_MESH_SELF_HOSTED_HEALTH_URL: 'https://headscale.example/health', K3S_VPN_AUTH_JOIN_KEY: 'key' };
const IDLE = { kind: 'idle', code: 0, calls: [] };
const REFUSED = { kind: 'refused', code: 1, calls: [] };

describe.each(shells())('under $name', { timeout: 60_000 }, (shell) => {
  let node: PrivateNode;
  beforeEach(() => {
    node = new PrivateNode(shell);
  });
  afterEach(() => node.dispose());

  /** Expects the entrypoint to start k3s once, and returns its arguments. */
  async function k3sArguments(service: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
    const outcome = await node.entrypoint(service, { env });
    expect(outcome).toMatchObject({ kind: 'started', code: 0, k3s: [expect.any(String)] });
    return outcome.k3s[0] ?? '';
  }

  test.each([
    ['server', 'agent\n'],
    ['agent', 'server\n'],
    ['server', ''],
    ['agent', ''],
  ])('row 1: the %s idles when the role file holds %j', async (service, role) => {
    node.role(role);
    expect(await node.entrypoint(service, { env: JOIN })).toMatchObject(IDLE);
  });

  test.each(['server', 'agent'])('row 1: the %s starts without a role file', async (service) => {
    expect((await k3sArguments(service, JOIN)).split(' ')[0]).toBe(service);
  });

  test.each(['server\n', null])('row 2: a server with a tombstone idles when the role file is %j', async (role) => {
    if (role !== null) node.role(role);
    node.datastore('etcd');
    node.tombstone();
    expect(await node.entrypoint('server', { env: JOIN })).toMatchObject(IDLE);
  });

  test('row 2: an agent ignores the tombstone', async () => {
    node.tombstone();
    expect(await k3sArguments('agent', JOIN)).toMatch(/^agent /);
  });

  test('row 3: a server with a datastore and no join URL gets --cluster-init', async () => {
    node.datastore('etcd');
    node.setAside();
    expect(await k3sArguments('server')).toContain('--cluster-init');
  });

  test.each([{}, { K3S_DATASTORE: 'sqlite' }])(
    'row 4: a demoted server without a join URL exits 1: %j',
    async (env) => {
      node.setAside();
      expect(await node.entrypoint('server', { env: { ...TOKEN, ...env } })).toMatchObject(REFUSED);
    },
  );

  test('row 5: a first bootstrap gets --cluster-init', async () => {
    expect(await k3sArguments('server')).toContain('--cluster-init');
  });

  test.each([FILE_URL, ENV_URL])('row 6: a demoted server joins through %s', async (url) => {
    node.setAside();
    if (url === FILE_URL) node.joinUrl(url);
    const args = await k3sArguments('server', url === FILE_URL ? TOKEN : JOIN);
    expect(args).toContain(`--server ${url}`);
    expect(args).not.toContain('--cluster-init');
  });

  describe.each([
    [FILE_URL, FILE_URL],
    ['', ENV_URL],
  ])('with K3S_JOIN_SERVER_URL and a join-url file that holds %j', (content, chosen) => {
    beforeEach(() => node.joinUrl(content));

    test(`row 7: the server joins through ${chosen}`, async () => {
      expect(await k3sArguments('server', JOIN)).toContain(`--server ${chosen}`);
    });

    test('row 8: the server waits until the chosen host resolves', async () => {
      node.stub('nslookup', '[ "$(grep -c ^nslookup "$root/calls")" -ge 3 ] && echo "Name: $1"');
      const args = await k3sArguments('server', JOIN);
      const lookup = `nslookup ${new URL(chosen).hostname}`;
      expect(node.calls().filter((call) => /^(nslookup|k3s) /.test(call))).toEqual([
        lookup,
        lookup,
        lookup,
        `k3s ${args}`,
      ]);
    });
  });

  /** The exit codes of fleet-role-is.sh on a server, without and with a tombstone in `dataDir`. */
  async function guardCodes(args: readonly string[], dataDir: string): Promise<readonly (number | null)[]> {
    node.role('server\n');
    node.folder(`${dataDir}/server/db/etcd/member/wal`);
    const before = await node.guard(args);
    node.write(`${dataDir}/server/db/etcd/tombstone`, '');
    return [before.code, (await node.guard(args)).code];
  }

  test('row 9: fleet-role-is.sh server ROLE_FILE SERVER_DIR exits 1 while the tombstone exists', async () => {
    expect(await guardCodes(['server', '/etc/github-runner/role', `${DATA_DIR}/server`], DATA_DIR)).toEqual([0, 1]);
  });

  test.each([DATA_DIR, '/mnt/k3s data'])('row 10: the ExecCondition finds the tombstone in %s', async (dataDir) => {
    node.stub('systemctl', "echo '{ path=/usr/local/bin/k3s ; argv[]=/usr/local/bin/k3s server ; }'");
    const [, condition = ''] = /^ExecCondition=(.+)$/m.exec(asset('node/systemd/fleet-role.conf')) ?? [];
    const [, script, ...args] = split(condition.replace('%n', 'k3s.service').replace('@DATA_DIR@', dataDir));
    expect(script).toBe('/etc/github-runner/fleet-role-is.sh');
    expect(await guardCodes(args, dataDir)).toEqual([0, 1]);
  });

  describe.each([
    ['Tailscale', {}],
    ['self-hosted Headscale', HEADSCALE],
  ])('with %s', (_, env) => {
    test.each([
      ['another role', () => node.role('agent'), IDLE],
      ['a tombstone', () => node.tombstone(), IDLE],
      ['a demoted datastore', () => node.setAside(), REFUSED],
    ])('row 13: %s stops a server before any program starts', async (_, prepare, outcome) => {
      prepare();
      expect(await node.entrypoint('server', { env })).toMatchObject(outcome);
    });
  });

  test('row 13: a server that is removed while Headscale is down is not restarted', async () => {
    node.datastore('etcd');
    node.stub('k3s', `: >"$root${DATA_DIR}/server/db/etcd/tombstone"; exit 1`);
    const stopWhen = (calls: readonly string[]) => calls.filter((call) => call.startsWith('k3s ')).length > 1;
    expect(await node.entrypoint('server', { env: HEADSCALE, stopWhen })).toMatchObject({
      kind: 'idle',
      k3s: ['server'],
    });
  });

  // Exit code 0 proves that a handler ran, and PID 1 receives only the signals that it handles.
  test.each(['SIGTERM', 'SIGINT'] as const)('row 14: an idle entrypoint exits 0 on %s', async (signal) => {
    node.role('agent');
    expect(await node.entrypoint('server', { signal })).toMatchObject(IDLE);
  });

  test('row 14: an idle entrypoint keeps idling when its sleep ends', async () => {
    node.role('agent');
    node.stub('sleep', '[ "$(grep -c ^sleep "$root/calls")" -lt 4 ] || exec "$root/tools/sleep" "$@"');
    const outcome = await node.entrypoint('server', { keepIdlingUntil: (calls) => calls.length >= 4 });
    expect(outcome).toMatchObject({ ...IDLE, calls: Array(4).fill(expect.stringMatching(/^sleep /)) });
  });
});
