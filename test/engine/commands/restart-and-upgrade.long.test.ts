import { readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readEvent } from '#adapters/github/events.js';
import * as hostsModule from '#adapters/hosts/hosts.js';
import * as clusterModule from '#adapters/kubernetes/cluster.js';
import { buildDocument, formatTitle } from '#core/report/document.js';
import { toMarkdown } from '#core/report/formats/markdown.js';
import { toTerminal } from '#core/report/formats/terminal.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { readSettings } from '#core/settings/settings.js';
import { known } from '#core/state/observed/known.js';
import type { Files } from '../../helpers/edits.js';
import { GitRepository } from '../../helpers/git-server.js';
import { encrypted, guidePlaybook, guideRecipeInputs, inlineVault } from '../../helpers/playbooks.js';
import { runHere } from '../../helpers/run-here.js';
import { temporaryFolder } from '../../helpers/temporary.js';
import { KNOWN_HOSTS } from '../../helpers/unreachable-fleet.js';
import { Simulation } from '../../model/clients.js';
import { NEW, withVersions } from '../../model/maintenance.js';
import { fleetOf } from '../../model/run.js';

const PLAYBOOK = 'ansible-playbook k3s.orchestration.upgrade --limit "$FLEET_ROLE_HOST"';

/** The real commands and a real git repository, with the model's three servers and one agent. */
async function simulatedFleet(variables = 'fleet_role_enabled=true token=abc', files: Files = {}) {
  const folder = await temporaryFolder('maintenance');
  onTestFinished(() => void vi.restoreAllMocks());
  onTestFinished(() => rm(folder, { recursive: true }));
  const inventory = `[server] n1 n2 n3 [agent] n4 [all:vars] k3s_version=${NEW} ${variables}`.replaceAll(' ', '\n');
  const commit = await (await GitRepository.create(folder)).commit({
    'hosts.ini': inventory,
    note: 'committed',
    ...files,
  });
  const simulation = new Simulation(withVersions(fleetOf(['SS', 'SS', 'SS', 'AA'], { systemd: true })));
  simulation.configMap = { commit, repository: 'fleet' };
  const { hosts, cluster } = simulation.clients({ commit, repository: 'fleet' });
  vi.spyOn(hostsModule, 'createHosts').mockReturnValue(hosts);
  vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue(cluster);
  const run = async (inputs: Record<string, string>) => {
    const { verdict, json, report } = await runHere({ repository: folder, ref: commit, ...KNOWN_HOSTS, ...inputs });
    const brief = toTerminal(buildTerminalReport(report, { host: null, checkAndMarkShown: () => false }), {
      columns: 200,
      colours: false,
    });
    return { ...json.clusters[0], result: verdict.result, title: formatTitle(report), brief };
  };
  return { folder, simulation, hosts, run };
}

test('a dry run names the version and the order, with the etcd leader as the last server, and changes nothing', async () => {
  const { run, simulation } = await simulatedFleet();
  expect(await run({ mode: 'upgrade', command: PLAYBOOK, 'dry-run': 'true' })).toMatchObject({
    result: 'planned',
    title: `Upgrade n2, n3, n1 and n4 to k3s ${NEW} with your command, in that order.`,
  });
  expect(simulation.log).toEqual([]);
});

test('HOST limits a restart to one node, and an agent needs no snapshot', async () => {
  const { run, simulation } = await simulatedFleet();
  expect(await run({ mode: 'restart', host: 'n4' })).toMatchObject({
    result: 'applied',
    title: 'Done: Restart k3s on n4.',
  });
  expect(simulation.log).toEqual([
    'lock',
    'drain n4',
    'restart-service n4',
    'await-ready n4',
    'uncordon n4',
    'await-workloads n4',
  ]);
});

test('the command runs in a clean checkout, and is neither stored nor believed', async () => {
  const { run, simulation, folder } = await simulatedFleet();
  await writeFile(join(folder, 'note'), 'edited');
  const report = await run({ mode: 'restart', command: `cp note '${folder}'/"$FLEET_ROLE_HOST" # hunter2` });
  expect(report).toMatchObject({ result: 'refused', refusals: [{ code: 'not-verified', hosts: ['n2'] }] });
  expect(await readFile(join(folder, 'n2'), 'utf8')).toBe('committed');
  expect(JSON.stringify([report, simulation.configMap])).not.toContain('hunter2');
});

test.each([
  ['', [{ code: 'preflight', hosts: ['n2', 'n3', 'n4'] }]],
  ['token=abc', []],
])('k3s-ansible needs its token variable (%s)', async (token, refusals) => {
  const { run } = await simulatedFleet(`fleet_role_enabled=true api_endpoint=n1 ${token}`);
  expect(await run({ mode: 'upgrade', command: PLAYBOOK, 'dry-run': 'true' })).toMatchObject({ refusals });
});

test('with allow-unchanged, a dry run promises no restart, and each result names the finished nodes', async () => {
  const { run } = await simulatedFleet();
  const inputs = { mode: 'restart', 'allow-unchanged': 'true', command: ': "$FLEET_ROLE_HOST"' };
  const dry = await run({ ...inputs, 'dry-run': 'true' });
  expect(dry.title).toBe('Run your command for n2, n3, n1 and n4, in that order.');
  expect(dry.brief).toContain('whether or not the command restarts k3s');
  expect(dry.brief).not.toContain('restarted');
  const failed = await run({ ...inputs, command: '[ "$FLEET_ROLE_HOST" != n1 ]' });
  expect(failed).toMatchObject({ result: 'failed', brief: expect.stringContaining('did not restart on n2 and n3.') });
  const resumed = await run(inputs);
  expect(resumed).toMatchObject({ result: 'applied', impact: { restarted: [] } });
  expect(resumed.title).toBe('Done: Your command ran for n1 and n4.');
  expect(resumed.brief).toContain('k3s did not restart on n2, n3, n1 and n4.');
});

test("the guide's recipe is refused until the advised upgrade has installed the declared release", async () => {
  const { run } = await simulatedFleet();
  const recipe = { ...guideRecipeInputs('k3s.orchestration.site', 'hosts.ini'), 'dry-run': 'true' };
  expect((await run(recipe)).refusals).toMatchObject([{ message: expect.stringContaining('"fleet-role upgrade"') }]);
  await run({ mode: 'upgrade' });
  expect(await run(recipe)).toMatchObject({ result: 'planned' });
});

describe('the preflight checks of a command', () => {
  const K3S_ANSIBLE = 'api_endpoint=n1';
  const VAULT = 'group_vars/all/vault.yml';
  const PASSWORD = { 'vault-password': 'pw' };
  const play = (body: string): string => `- hosts: all\n  ${body}\n`;
  const ROLE = play('roles: [{ role: xanmanning.k3s }]');
  const limited = (words: string): string => `ansible-playbook -i hosts.ini ${words} --limit "$FLEET_ROLE_HOST"`;

  /** The findings about the command, as `CODE STATUS HOSTS`. */
  async function check(variables: string, files: Files, command: string, inputs = {}): Promise<readonly string[]> {
    const { run } = await simulatedFleet(`fleet_role_enabled=true ${variables}`.trim(), files);
    const { preflight, result } = await run({ mode: 'upgrade', command, 'dry-run': 'true', ...inputs });
    expect(preflight.ran).toBe(true);
    const findings = preflight.results.filter(({ status }) => status !== 'pass');
    expect(result).toBe(findings.some(({ status }) => status === 'failure') ? 'refused' : 'planned');
    return findings.map(({ code, status, hosts }) => `${code} ${status} ${hosts}`);
  }

  describe.each([
    ['with', PASSWORD],
    ['without', {}],
  ])('%s the Vault password', (_, inputs) => {
    test.each([
      ['itself', { [VAULT]: inlineVault('token') }],
      ['through a template', { [VAULT]: `token: "{{ vault_token }}"\n${inlineVault('vault_token')}` }],
    ])('an inline token, %s, blocks k3s-ansible on the servers', async (_, files) => {
      expect(await check(K3S_ANSIBLE, files, PLAYBOOK, inputs)).toEqual(['token failure n1,n2,n3']);
    });

    test('a wholly encrypted file, as advised, lifts the block', async () => {
      const files = {
        'group_vars/all/main.yml': 'token: "{{ vault_token }}"\n',
        [VAULT]: encrypted('vault_token: abc\n'),
      };
      expect(await check(K3S_ANSIBLE, files, PLAYBOOK, inputs)).toEqual([]);
      const unread = inputs === PASSWORD ? [] : ['token warning n2,n3,n4'];
      expect(await check(K3S_ANSIBLE, { [VAULT]: encrypted('token: abc\n') }, PLAYBOOK, inputs)).toEqual(unread);
    });
  });

  test.each([
    [limited('playbooks/upgrade.yml'), 'token failure n1,n2,n3'],
    [limited('playbooks/upgrade.yml -e k3s_version=$FLEET_ROLE_VERSION'), 'token failure n1,n2,n3'],
    [limited('playbooks/upgrade.yml -e @secrets.yml'), 'token warning n1,n2,n3'],
    ['./upgrade.sh "$FLEET_ROLE_HOST"', 'token warning n1,n2,n3'],
    [limited('upgrade.yml'), undefined],
  ])('with an inline token, %s gives %s', async (command, finding) => {
    const files = {
      [VAULT]: inlineVault('token'),
      'playbooks/upgrade.yml': play('roles: [k3s_upgrade]'),
      'upgrade.yml': play('tasks: [{ raw: systemctl restart k3s }]'),
    };
    expect(await check(K3S_ANSIBLE, files, command)).toEqual(finding === undefined ? [] : [finding]);
  });

  test('an inline token does not concern a reboot or an agent', async () => {
    const files = { [VAULT]: inlineVault('token') };
    expect(await check(K3S_ANSIBLE, files, 'ansible "$FLEET_ROLE_HOST" -m reboot', { mode: 'restart' })).toEqual([]);
    expect(await check(K3S_ANSIBLE, files, PLAYBOOK, { mode: 'restart', host: 'n4' })).toEqual([
      'version-skew failure n4',
    ]);
  });

  const TECHNO_TIM = 'apiserver_endpoint=n1 group_name_master=server';
  test.each<[string, string, Files, string]>([
    ['the PyratLabs role', '', { 'cluster.yml': ROLE }, limited('cluster.yml')],
    [
      'its import',
      '',
      { 'a/site.yml': '- import_playbook: b/k3s.yml\n', 'a/b/k3s.yml': ROLE },
      `cd a && ${limited('site.yml')}`,
    ],
    [
      'it in a block',
      '',
      { 'k.yml': play('tasks: [block: [include_role: { name: xanmanning.k3s }]]') },
      limited('./k.yml'),
    ],
    ["techno-tim's site.yml", '', { 'site.yml': play('roles: [k3s_server, k3s_server_post]') }, limited('site.yml')],
    ['it outside the commit', TECHNO_TIM, {}, limited('/opt/k3s-ansible/site.yml')],
    ["k3s-ansible's reset", '', {}, limited('k3s.orchestration.reset')],
  ])('%s is blocked', async (_, variables, files, command) => {
    expect(await check(variables, files, command)).toEqual(['command failure n1,n2,n3,n4']);
  });

  test.each<[string, string, Files, string]>([
    ['a reboot', TECHNO_TIM, { 'site.yml': ROLE }, 'ansible "$FLEET_ROLE_HOST" -i site.yml -b -m reboot'],
    ["the user's own site.yml", TECHNO_TIM, { 'site.yml': play('roles: [patching]') }, limited('site.yml')],
    [
      "k3s-ansible's site.yml",
      `${K3S_ANSIBLE} token=abc`,
      { 'site.yml': play('roles: [k3s_server]') },
      limited('site.yml'),
    ],
    ['a restart by the PyratLabs role', '', { 'k.yml': ROLE }, limited('k.yml -e k3s_state=restarted')],
    ['a playbook that imports itself', '', { 'k.yml': '- import_playbook: ./k.yml\n' }, limited('k.yml')],
    ['a task that contains itself', '', { 'k.yml': play('tasks: &a [block: *a]') }, limited('k.yml')],
    ['a playbook that is not YAML', '', { 'k.yml': '{' }, limited('k.yml')],
    ...['PyratLabs', 'techno-tim'].map((title): [string, string, Files, string] => [
      `the guide's upgrade for ${title}`,
      title === 'techno-tim' ? TECHNO_TIM : '',
      { 'upgrade-node.yml': guidePlaybook(title, 'upgrade-node.yml') },
      limited('upgrade-node.yml'),
    ]),
  ])('%s is not blocked', async (_, variables, files, command) => {
    expect(await check(variables, files, command)).toEqual([]);
  });

  test('tags may skip the role, so they leave a warning', async () => {
    const findings = await check('', { 'k.yml': ROLE }, limited('k.yml --tags patch'));
    expect(findings).toEqual(['command warning n1,n2,n3,n4']);
  });

  test.each([
    [K3S_ANSIBLE, 'k3s.orchestration.upgrade'],
    [TECHNO_TIM, 'upgrade-node.yml'],
  ])('with %s, the command that is advised for an unknown layout is accepted', async (variables, playbook) => {
    const files = { 'upgrade-node.yml': guidePlaybook('techno-tim', 'upgrade-node.yml') };
    const { run, hosts } = await simulatedFleet(`fleet_role_enabled=true token=abc ${variables}`, files);
    const binary = { obstacle: { kind: 'layout', why: 'it is named after its release' } };
    hosts.inspectStart = async () => known({ image: null, token: null, binary });
    const { refusals } = await run({ mode: 'upgrade', 'dry-run': 'true' });
    const [, command = ''] = /command to: (.*)$/.exec(refusals[0].message) ?? [];
    expect(command).toContain(playbook);
    expect(await run({ mode: 'upgrade', command, 'dry-run': 'true' })).toMatchObject({ result: 'planned' });
  });
});

test.each(['true', 'false'])('with dry-run %s, an http mirror is a warning in both reports', async (dryRun) => {
  const { folder, hosts } = await simulatedFleet();
  const { inspectStart } = hosts;
  hosts.inspectStart = async (...args) => {
    const { value } = await inspectStart(...args);
    return known({ ...value, binary: { ...value.binary, insecureMirror: 'http://mirror.test' } });
  };
  const { report, verdict } = await runHere({
    repository: folder,
    ref: 'main',
    ...KNOWN_HOSTS,
    mode: 'upgrade',
    'dry-run': dryRun,
  });
  expect(verdict.exitCode).toBe(0);
  const brief = buildTerminalReport(report, { host: null, checkAndMarkShown: () => false });
  expect(toTerminal(brief, { columns: 200, colours: false }).match(/uses plain http/g)).toHaveLength(1);
  expect(toMarkdown(buildDocument(report), 60_000, null)).toContain('uses plain http');
});

test('an upgrade whose binary is not available offers no override, because it would drain a node in vain', async () => {
  const { run, hosts, simulation } = await simulatedFleet();
  const binary = { obstacle: { kind: 'release', why: 'the mirror returned HTTP 404' } };
  hosts.inspectStart = async () => known({ image: null, token: null, binary });
  const { result, refusals } = await run({ mode: 'upgrade' });
  expect({ result, message: refusals[0].message }).toEqual({
    result: 'refused',
    message: expect.stringMatching(/HTTP 404.*k3s-mirror.*run this again\.$/),
  });
  await expect(run({ mode: 'upgrade', 'ignore-preflight': 'binary' })).rejects.toThrow('lists "binary"');
  expect(simulation.log.filter((line) => line.startsWith('drain'))).toEqual([]);
});

test.each([
  [{ mode: 'restart' }, 'does not manage'],
  [{ mode: 'restart', host: 'n9' }, 'not in the inventory'],
  [{ mode: 'upgrade', command: 'true' }, 'does not mention FLEET_ROLE_HOST'],
  [{ mode: 'upgrade', 'k3s-mirror': 'https://user:hunter2@mirror.example.org' }, /^(?!.*hunter2).*without credentials/],
  [{ mode: 'upgrade', 'k3s-mirror': '/srv/k3s' }, 'http or https URL'],
  [{ mode: 'restart', 'allow-unchanged': 'true' }, 'Only a restart with the input command'],
  [{ mode: 'upgrade', command: PLAYBOOK, 'allow-unchanged': 'true' }, 'Only a restart with the input command'],
  [{ mode: 'upgrade', 'only-outdated': 'true' }, 'Only restart accepts the input only-outdated'],
  [{ mode: 'auto', command: PLAYBOOK }, 'Only restart or upgrade'],
])('rejects %o', async (inputs, message) => {
  await expect((await simulatedFleet('')).run(inputs)).rejects.toThrow(message);
});

test.each(['restart', 'upgrade'])('a pull request cannot run %s', (mode) => {
  const settings = readSettings((name) => (name === 'mode' ? mode : ''));
  expect(() => readEvent({ GITHUB_EVENT_NAME: 'pull_request_target' }, {}, settings)).toThrow('on a pull request');
});

/** The clusters alpha (n1) and beta (n2), each in a simulation of its own. The first drain of `failing` fails. */
async function twoClusters(failing?: string) {
  const folder = await temporaryFolder('maintenance');
  onTestFinished(() => void vi.restoreAllMocks());
  onTestFinished(() => rm(folder, { recursive: true }));
  const inventory = '[alpha]\nn1\n[beta]\nn2\n[all:vars]\nk3s_control_node=true\nfleet_role_enabled=true';
  const repository = await GitRepository.create(folder);
  const record = { commit: await repository.commit({ 'hosts.ini': inventory }), repository: 'fleet' };
  const faults = new Set([`drain ${failing}`]);
  const inject = ({ action, host }) => (faults.delete(`${action} ${host}`) ? 'fail' : undefined);
  const [alpha, beta] = [['SS'], ['--', 'SS']].map((roles) =>
    Object.assign(new Simulation(withVersions(fleetOf(roles, { systemd: true })), { inject }), { configMap: record }),
  );
  const clients = { n1: alpha.clients(record), n2: beta.clients(record) };
  // A method's first argument is a host, a list of hosts or a function that returns one.
  const routed = (part: 'hosts' | 'cluster') =>
    Object.fromEntries(
      Object.entries(clients.n1[part]).map(([key, value]) => {
        const call = (first, ...rest) => {
          const [host] = [typeof first === 'function' ? first() : first].flat();
          return clients[host?.name ?? 'n1'][part][key](first, ...rest);
        };
        return [key, typeof value === 'function' ? call : value];
      }),
    );
  vi.spyOn(hostsModule, 'createHosts').mockReturnValue(routed('hosts'));
  vi.spyOn(clusterModule, 'createClusterApi').mockReturnValue(routed('cluster'));
  const inputs = {
    mode: 'restart',
    repository: folder,
    'cluster-groups': 'alpha,beta',
    'ignore-preflight': 'api-outage',
  };
  const restart = async (more = {}) => ({
    result: (await runHere({ ...inputs, ...KNOWN_HOSTS, ...more })).verdict.result,
    restarted: [...alpha.trace, ...beta.trace].flatMap(({ step }) =>
      step.action === 'restart-service' ? step.host : [],
    ),
  });
  return { alpha, beta, repository, restart };
}

test.each([
  ['n1', []],
  ['n2', ['n1']],
])('a failure on %s stops all clusters, and the next run repeats none', async (failing, restarted) => {
  const { restart } = await twoClusters(failing);
  expect(await restart()).toEqual({ result: 'failed', restarted });
  expect(await restart()).toEqual({ result: 'applied', restarted: ['n1', 'n2'] });
});

test('a playbook in another commit returns to the cluster that had finished', async () => {
  const { alpha, repository, restart } = await twoClusters('n2');
  const inputs = { command: 'true "$FLEET_ROLE_HOST"', 'allow-unchanged': 'true' };
  const drains = () => alpha.log.filter((each) => each === 'drain n1').length;
  expect([(await restart(inputs)).result, drains()]).toEqual(['failed', 1]);
  await repository.commit({ 'site.yml': '[]' });
  expect([(await restart(inputs)).result, drains()]).toEqual(['applied', 2]);
});

test('a refusal in a later cluster holds back the first', async () => {
  const { beta, restart } = await twoClusters();
  beta.configMap = null;
  expect(await restart()).toEqual({ result: 'refused', restarted: [] });
});

test('a cluster that the unfinished restart did not cover is not skipped', async () => {
  const { restart } = await twoClusters('n2');
  expect(await restart({ 'cluster-groups': 'beta' })).toEqual({ result: 'failed', restarted: [] });
  expect(await restart()).toEqual({ result: 'applied', restarted: ['n1', 'n2'] });
});
