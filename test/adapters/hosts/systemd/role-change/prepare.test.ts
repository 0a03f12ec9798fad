import { describe, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { filesOf, valueOfFlag, valuesOfFlag } from '#adapters/hosts/systemd/config/service-settings.js';
import { parseConfig } from '#adapters/hosts/systemd/config/settings-files.js';
import { withJoinUrl } from '#adapters/hosts/systemd/join-urls/settings.js';
import type { Unit } from '#adapters/hosts/systemd/machine.js';
import { buildObservation } from '#adapters/hosts/systemd/observation.js';
import { planPreparation } from '#adapters/hosts/systemd/role-change/plan-preparation.js';
import { checkPreparation, preparedToken } from '#adapters/hosts/systemd/role-change/prepare.js';
import { parseCriticalFlags } from '#core/fleet/critical-flags.js';
import type { Role } from '#core/fleet/fleet.js';
import { CONFIG, DATA, JOIN_URL, machineOf, type Setup, stepTo, UNITS } from '../machine.js';

const MASTER = 'node-role.kubernetes.io/master=true:NoSchedule';

/** The files that n4 gets when it takes the role of n2. */
async function change(role: Role, peer: Setup | null, own: Setup = {}): Promise<Record<string, string | null>> {
  const machine = await machineOf(4, role === 'server' ? 'agent' : 'server', own);
  const { files } = await planPreparation(
    machine,
    stepTo(role),
    peer && (await machineOf(2, role, peer)),
    role === 'server',
  );
  return Object.fromEntries(files.map(({ path, text }) => [path, text]));
}

describe("the peer's identity", () => {
  test.each([
    ['--etcd-arg=listen-metrics-urls=http://10.0.0.2:2381', '', '--etcd-arg=listen-metrics-urls=http://10.0.0.4:2381'],
    ['--kube-scheduler-arg bind-address=10.9.0.2', '', '--kube-scheduler-arg bind-address=10.9.0.4'],
    ['--tls-san n2 --tls-san 10.0.0.2 --tls-san 10.0.0.20', '', '--tls-san n4 --tls-san 10.0.0.4 --tls-san 10.0.0.20'],
    [
      '--etcd-s3-folder=backup/n2 --etcd-s3-endpoint=n2:9000',
      '',
      '--etcd-s3-folder=backup/n4 --etcd-s3-endpoint=n2:9000',
    ],
    ['--bind-address=10.9.0.2', '-i 10.0.0.4', '--bind-address=10.9.0.4 -i 10.0.0.4'],
    ['--bind-address=10.5.0.2', '-i 10.5.0.4', '--bind-address=10.5.0.4 -i 10.5.0.4'],
    ['--bind-address=10.0.0.2', '--bind-address=10.9.0.4', '--bind-address=10.9.0.4'],
    ['--bind-address=0.0.0.0', '-i 10.0.0.4', '--bind-address=0.0.0.0 -i 10.0.0.4'],
    ['--advertise-address=10.0.0.2', '-i fd00::4,10.0.0.4', '--advertise-address=10.0.0.4 -i fd00::4,10.0.0.4'],
    [
      '--advertise-address=10.9.0.2',
      '--node-external-ip=192.0.2.4',
      '--advertise-address=10.9.0.4 --node-external-ip=192.0.2.4',
    ],
    [
      '-i fd00::2 --kube-apiserver-arg=bind-address=fd00::2',
      '-i fd00::4',
      '-i fd00::4 --kube-apiserver-arg=bind-address=fd00::4',
    ],
  ])('is replaced in %s', async (peer, own, expected) => {
    expect((await change('server', { flags: peer }, { flags: own }))[UNITS.server]).toContain(`server ${expected}\n`);
  });

  test('does not include a virtual address that it holds, or a list of all servers', async () => {
    const flags = '--tls-san 10.0.0.200 --tls-san n2 --tls-san n4';
    const files = { addresses: '2: eth0    inet 10.0.0.200/32 scope global\n' };
    expect((await change('server', { flags, files }))[UNITS.server]).toContain(flags);
  });

  test('is replaced in Environment= lines', async () => {
    const peer = { lines: 'Environment=K3S_NODE_NAME=two K3S_KUBECONFIG_MODE=600\n' };
    const own = { lines: 'Environment="K3S_NODE_NAME=four"\n', env: 'http_proxy=http://proxy\n' };
    expect((await change('server', peer, own))[UNITS.server]?.match(/(?<=^Environment=).*/gm)).toEqual([
      'K3S_KUBECONFIG_MODE=600',
      '"K3S_NODE_NAME=four"',
      'http_proxy=http://proxy',
    ]);
  });
});

describe('bind-address in config.yaml', () => {
  const bound = (address?: string) => ({ files: { [CONFIG]: address ? `bind-address: ${address}\n` : '' } });

  test.each<[Role, string | undefined, string | undefined, string | undefined]>([
    ['server', '10.0.0.2', undefined, '10.0.0.4'],
    ['server', undefined, '10.0.0.4', '10.0.0.4'],
    ['agent', undefined, '10.0.0.4', undefined],
    ['agent', '10.0.0.2', '10.9.0.4', '10.9.0.4'],
  ])('a new %s, whose peer has %s and which had %s, gets %s', async (role, peer, own, expected) => {
    expect(parse((await change(role, bound(peer), bound(own)))[CONFIG] ?? '')?.['bind-address']).toBe(expected);
  });

  test('stays on a demoted host if the inventory declares it', async () => {
    const machine = await machineOf(4, 'server', bound('10.0.0.4'));
    const provisioning = { settingsAs: () => ({ flags: [{ flag: 'bind-address', value: '10.0.0.4' }] }) };
    const declared = { ...machine, host: { ...machine.host, provisioning } };
    const { files } = await planPreparation(declared, stepTo('agent'), await machineOf(2, 'agent'), false);
    expect(files).toContainEqual(expect.objectContaining({ path: CONFIG, text: 'bind-address: 10.0.0.4\n' }));
  });
});

test('S3 credentials move with the server role', async () => {
  const server = { flags: '--etcd-s3', env: 'AWS_ACCESS_KEY_ID=key\n' };
  expect((await change('server', server, { env: '' }))[`${UNITS.server}.env`]).toBe(server.env);
  expect(JSON.stringify(await change('agent', { env: '' }, server))).not.toContain('AWS');
});

test("a list of taints is divided into the role's and the node's", async () => {
  const tainted = (...taints: string[]) => ({ files: { [CONFIG]: `node-taint: ${JSON.stringify(taints)}\n` } });
  const [gpu, arm] = ['node-role.kubernetes.io/gpu:NoSchedule', 'arm=yes:NoSchedule'];
  expect(parse((await change('server', tainted(MASTER, arm), tainted(gpu)))[CONFIG] ?? '')).toEqual({
    'node-taint': [MASTER, gpu],
  });
  expect(parse((await change('agent', tainted(gpu), tainted(MASTER, arm)))[CONFIG] ?? '')).toEqual({
    'node-taint': [arm],
  });
});

test('keys that append in several drop-ins stay readable', async () => {
  const files = { [`${CONFIG}.d/a.yaml`]: 'kubelet-arg+: [a=1]\n', [`${CONFIG}.d/b.yaml`]: 'kubelet-arg+: [b=2]\n' };
  const config = parseConfig(CONFIG, '600', (await change('server', {}, { files }))[CONFIG] ?? '');
  expect(valuesOfFlag({ files: [config] }, 'kubelet-arg')).toEqual(['a=1', 'b=2']);
});

test('the first agent gets the agent token, if the cluster has one', async () => {
  const own = { lines: 'Environment=K3S_TOKEN=server-token\n', files: { [`${DATA}/server/agent-token`]: 'limited' } };
  const files = await change('agent', null, own);
  expect(files[CONFIG]).toBe('token: "limited"\n');
  expect(JSON.stringify(files)).not.toContain('server-token');
});

test('the uninstall script follows the unit', async () => {
  const script = (unit: string) =>
    `k3s-killall.sh\nsystemctl disable ${unit}\nrm ${unit}.service.env ${unit}-uninstall.sh /bin/k3s\n`;
  expect(await change('agent', {}, { files: { '/usr/local/bin/k3s-uninstall.sh': script('k3s') } })).toMatchObject({
    '/usr/local/bin/k3s-uninstall.sh': null,
    '/usr/local/bin/k3s-agent-uninstall.sh': script('k3s-agent'),
  });
});

describe('files named by flags', () => {
  const files = { '/a': 'path: /b\n', '/b': 'peer' };

  test.each([
    '--resolv-conf=/a',
    '--etcd-s3-endpoint-ca /a',
    '--kube-scheduler-arg=config=/a',
    '--kube-apiserver-arg=tls-sni-cert-key=/b,/a:example.org',
  ])('%s is copied, with the files that it names', async (flags) => {
    expect(await change('server', { flags, files })).toMatchObject(files);
  });

  test("an agent's token file is replaced and kept", async () => {
    const flags = '--token-file /b';
    expect(await change('server', { flags, files }, { flags, files: { '/b': 'own' } })).toMatchObject({
      '/b': 'peer',
      '/b.replaced': 'own',
    });
  });

  test.each(['--resolv-conf=/b', '--kubelet-arg=config=/b', '--write-kubeconfig=/b'])(
    '%s is not replaced',
    async (flags) => {
      expect(await change('server', { flags, files }, { flags, files: { '/b': 'own' } })).not.toHaveProperty('/b');
    },
  );
});

test.each<[string[], Setup | null, Setup]>([
  [[], { flags: '--kube-apiserver-arg=runtime-config=api/all=true --token a$$b' }, {}],
  [['no-template'], null, {}],
  [['no-token'], { files: { [`${DATA}/server/token`]: '' } }, {}],
  [['missing-file'], { flags: '--kube-apiserver-arg=audit-policy-file=/audit.yaml' }, {}],
  [['relative-path'], { flags: '--kube-apiserver-arg=audit-policy-file=audit.yaml' }, {}],
  [['unexpanded-variable'], { flags: '--debug $OPTS' }, {}],
  [['unexpanded-variable'], {}, { flags: '$OPTS' }],
  [['peer-identity'], { flags: '--node-ip=fd00::2 --kube-apiserver-arg=bind-address=fd00::2' }, {}],
  [['peer-identity'], { flags: '--bind-address=10.5.0.2' }, {}],
  [['peer-identity'], { flags: '--advertise-address=10.5.0.2' }, { flags: '--node-external-ip=192.0.2.4' }],
])('the check reports %j for the peer %j and the host %j', async (reasons, peer, own) => {
  const problems = await checkPreparation(
    await machineOf(4, 'agent', own),
    stepTo('server'),
    peer && (await machineOf(2, 'server', peer)),
  );
  expect(problems.map(({ reason }) => reason)).toEqual(reasons);
});

describe('the flags that k3s compares at a join', () => {
  const OFF = '--disable servicelb';
  const check = async (role: Role, own: Setup, peer: Setup, step = {}, peerNumber = 2) =>
    checkPreparation(
      await machineOf(4, role, own),
      { ...stepTo('server'), ...step },
      await machineOf(peerNumber, 'server', peer),
    );
  const joining = (...all: string[]) => ({
    targets: all.map((args, index) => ({ name: `n${index + 1}`, flags: parseCriticalFlags(args.split(' ')) })),
  });

  test.each<[number, Setup]>([
    [1, {}],
    [0, { files: { [CONFIG]: 'disable: [servicelb]\n' }, flags: '--disable traefik' }],
    [0, { files: { [CONFIG]: 'disable: servicelb\n', [`${CONFIG}.d/a.yaml`]: 'disable+: [traefik]\n' } }],
    [1, { files: { [CONFIG]: 'disable: servicelb\n', [`${CONFIG}.d/a.yaml`]: 'disable: [traefik]\n' } }],
    [0, { files: { [CONFIG]: 'embedded-registry: true\n' }, flags: `${OFF} --embedded-registry=false` }],
    [1, { flags: `--embedded-registry ${OFF}` }],
    [0, { flags: '--debug $OPTS' }],
  ])('a rejoin has %d problems with %j, whatever the peer has', async (count, own) => {
    expect(await check('server', own, { flags: '--secrets-encryption' }, joining(OFF))).toHaveLength(count);
  });

  test('a promotion names the peer whose flags do not suit the target', async () => {
    expect(await check('agent', {}, { flags: '--flannel-backend=host-gw' }, joining(''))).toMatchObject([
      {
        severity: 'failure',
        evidence: expect.stringMatching(
          /n4 .* with --flannel-backend=host-gw, as configured on n2, but n1 runs with --flannel-backend=vxlan/,
        ),
        fix: expect.stringContaining('Make the servers agree'),
      },
    ]);
  });

  test('targets that differ from each other have to be changed themselves', async () => {
    expect(await check('server', {}, {}, joining('', OFF))).toMatchObject([
      { fix: expect.stringContaining('Make the servers agree') },
    ]);
  });

  test.each([
    [1, 'failure'],
    [2, 'warning'],
  ])('without known targets, a difference from the peer n%d is a %s', async (peerNumber, severity) => {
    expect(await check('server', {}, { flags: OFF }, {}, peerNumber)).toMatchObject([
      { severity, evidence: expect.stringContaining('servicelb') },
    ]);
  });

  test('are observed for a server', async () => {
    const { services } = buildObservation(await machineOf(2, 'server', { flags: OFF }));
    expect(services.value.server.criticalFlags).toEqual(parseCriticalFlags(OFF.split(' ')));
  });
});

test("the checks of one inspection read the peer's token once, and those of the next read it again", async () => {
  const peer = await machineOf(2, 'server');
  const run = vi.spyOn(peer.connection, 'run');
  for (const reads of [1, 2]) {
    const machine = await machineOf(4, 'agent');
    await Promise.all([preparedToken, checkPreparation].map((check) => check(machine, stepTo('server'), peer)));
    expect(run.mock.calls.filter(([, input]) => input.includes('server/token'))).toHaveLength(reads);
  }
});

describe('an existing unit', () => {
  const OLD_URL = 'https://10.0.0.9:6443';

  test.each([{ flags: `$OPTS --server ${OLD_URL} $MORE` }, { lines: `Environment=K3S_URL=${OLD_URL} A=b\n` }])(
    'changes only in its join URL: %j',
    async (setup) => {
      const { units, files } = await machineOf(4, 'agent', setup);
      const [unit] = units as [Unit];
      expect(valueOfFlag(unit, 'server')).toBe(OLD_URL);
      expect(filesOf(withJoinUrl(unit, JOIN_URL, false) ?? unit).at(-1)?.text).toBe(
        files.get(UNITS.agent)?.text?.replace(OLD_URL, JOIN_URL),
      );
    },
  );

  test('reads the file in K3S_CONFIG_FILE instead of the one in --config', async () => {
    const other = '/etc/rancher/k3s/other.yaml';
    const setup = {
      flags: `--config ${CONFIG}`,
      env: `K3S_CONFIG_FILE=${other}\n`,
      files: { [other]: 'node-name: other\n' },
    };
    expect(buildObservation(await machineOf(4, 'agent', setup)).nodeName).toBe('other');
  });

  test('is running if its main process is the log supervisor', async () => {
    const machine = await machineOf(2, 'server', {
      flags: '--log /k3s.log',
      files: { 'runs k3s.service': '/usr/local/bin/k3s init' },
    });
    expect(buildObservation(machine).services).toMatchObject({ value: { server: { state: 'running' } } });
  });
});
