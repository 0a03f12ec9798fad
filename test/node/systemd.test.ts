import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { PrivateNode } from './private-node.js';
import { shells } from './shells.js';

const DATA = '/var/lib/rancher/k3s';
const JOIN_FILE = 'etc/github-runner/join.env';

// Each test starts many processes, which is slow on a busy machine.
vi.setConfig({ testTimeout: 30_000 });

// Exit 0 starts the unit, exit 1 skips it without marking it failed, and exit 255 causes a retry.
describe.each(shells())('fleet-role-is.sh under $name', (shell) => {
  let node: PrivateNode;
  beforeEach(() => {
    node = new PrivateNode(shell);
    starts('server --cluster-init');
  });
  afterEach(() => node.dispose());

  /** Sets the ExecStart that systemctl reports. */
  const starts = (command: string, program = '/usr/local/bin/k3s') =>
    node.stub(
      'systemctl',
      `[ "$*" = 'show --property=ExecStart --value k3s.service' ] && echo '{ path=${program} ; argv[]=${program} ${command} ; ignore_errors=no ; pid=0 }'`,
    );
  const expectStart = async () => expect(await node.guard(['k3s.service', DATA])).toEqual({ code: 0, stderr: '' });
  const expectSkip = async (words: string) => {
    const result = await node.guard(['k3s.service', DATA]);
    expect(result.stderr).toContain(words);
    expect(result.code).toBe(1);
  };

  test.each([
    ['server', 'server\n', true],
    ['server', 'agent\n', false],
    ['server', 'nobody\n', false],
    ['server', '', false],
    ['server', null, true],
    ['agent', 'agent\n', true],
    ['agent', 'server\n', false],
    ['agent --node-name server', 'server\n', false],
    ['agent', null, true],
  ])('a unit that starts k3s %s, and a role file that holds %j: start is %s', async (command, text, isStart) => {
    starts(command);
    if (text !== null) node.role(text);
    if (isStart) await expectStart();
    else await expectSkip(`the role of this host is '${(text ?? '').trim()}'`);
  });

  test('an unreadable role file allows neither role', async () => {
    node.folder('etc/github-runner/role');
    await expectSkip("is ''");
  });

  test('a flag before the role does not hide it, and other programs may start', async () => {
    node.role('agent');
    starts('--debug server');
    await expectSkip('starts k3s server');
    starts('etcd-snapshot save --name server');
    await expectStart();
    starts('server', '/usr/bin/k3s-backup');
    await expectStart();
  });

  test('a missing ExecStart causes a retry', async () => {
    node.stub('systemctl', 'exit 1');
    expect((await node.guard(['k3s.service', DATA])).code).toBe(255);
  });

  test('a tombstone skips the server and not the agent', async () => {
    node.datastore('etcd');
    node.tombstone();
    await expectSkip('removed from its cluster');
    starts('agent');
    await expectStart();
  });

  describe('a server without a datastore', () => {
    test('bootstraps a cluster if it was never a member', expectStart);

    test.each<[string, () => void]>([
      ['with an archived datastore', () => node.setAside()],
      ['with empty datastore directories', () => [node.setAside(), node.folder(`${DATA}/server/db/etcd`)]],
      ['with a recorded cluster ID', () => node.cluster('5c0ffee0-0000\n')],
      ['with the record of a recovery', () => node.write('etc/github-runner/recovered', '{}')],
      ['with a URL and no token', () => node.write(JOIN_FILE, 'K3S_URL=https://node1:6443\n')],
      ['with an empty token', () => node.write(JOIN_FILE, 'K3S_URL=https://node1:6443\nK3S_TOKEN=\n')],
    ])('%s does not start', async (_, make) => {
      make();
      await expectSkip('second cluster');
    });

    test('joins with a URL and a token', async () => {
      node.setAside();
      node.cluster('5c0ffee0-0000\n');
      node.write(JOIN_FILE, 'K3S_URL=https://node1:6443\nK3S_TOKEN=secret\n');
      await expectStart();
    });
  });

  test.each(['etcd', 'sqlite'] as const)('a member with its %s datastore starts', async (kind) => {
    node.setAside();
    node.cluster('5c0ffee0-0000\n');
    node.datastore(kind);
    await expectStart();
  });
});
