import { readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { Vault } from 'ansible-vault';
import * as fc from 'fast-check';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import * as gitModule from '#adapters/git/repository.js';
import { readEvent } from '#adapters/github/events.js';
import { checkRunOutput } from '#adapters/github/publish.js';
import * as hostsModule from '#adapters/hosts/hosts.js';
import { redactSecrets } from '#adapters/hosts/remote/redact-secrets.js';
import { loginFailure } from '#adapters/hosts/ssh/failures.js';
import { COLLECTION_VARIABLES, PREFIX } from '#core/fleet/variables.js';
import { Inventory } from '#core/inventory/inventory.js';
import { shellWords } from '#core/operations/remedy.js';
import { buildDocument } from '#core/report/document.js';
import { buildAnnotations } from '#core/report/formats/annotations.js';
import { planToJson } from '#core/report/formats/plan-json.js';
import { buildTerminalReport } from '#core/report/terminal-report.js';
import { readSettings } from '#core/settings/settings.js';
import { run } from '#engine/commands/invocation/dispatch.js';
import * as sopsModule from '#engine/revisions/secrets/decrypt-sops.js';
import { commitOf } from '../../../helpers/commit-files.js';
import { pullRequestEvent } from '../../../helpers/events.js';
import { validPlan } from '../../../helpers/plan-schema.js';
import { propertyRuns } from '../../../helpers/property-runs.js';
import { RecordingLogger } from '../../../helpers/recording-logger.js';
import { UnreachableFleet } from '../../../helpers/unreachable-fleet.js';

// The marker is a short lower-case word, so that nothing but its origin identifies it as a secret.
const MARKER = 'zqmark';
const PASSWORD = 'test-vault-password';
const RUNS = { seed: Number(process.env.FLEET_ROLE_SEED ?? 51), numRuns: propertyRuns(150) };

const encrypt = (text) => new Vault({ password: PASSWORD }).encryptSync(text);
// The pattern for the context is slow, so it runs only if there is a leak.
const leaksIn = (text) =>
  text.toLowerCase().includes(MARKER) ? text.match(new RegExp(`.{0,120}${MARKER}.{0,60}`, 'gi')) : null;
const line = (name, value) => `${name}: ${JSON.stringify(value)}\n`;
const ENABLED = '[all:vars]\nfleet_role_enabled=true\n';
/** The inventory before and after n4 replaces n3 as a server. */
const LAYOUTS = {
  groups: ['[server]\nn1\nn2\nn3\n[agent]\nn4\n', '[server]\nn1\nn2\nn4\n[agent]\nn3\n'],
  collection: ['[github_runner_cluster]\nn1\nn2\nn3\nn4\n', '[github_runner_cluster]\nn1\nn2\nn4\nn3\n'],
};
const commitsOf = (layout, files) => ({
  base: { 'hosts.ini': LAYOUTS[layout][0] + ENABLED },
  head: { 'hosts.ini': LAYOUTS[layout][1] + ENABLED, ...files },
});

afterEach(() => vi.restoreAllMocks());

/** Runs a command in this process. Every host fails with an error that repeats its settings, as ssh and Docker do. */
async function outputsOf(commits, inputs = {}, hostSays = '', operator = {}) {
  vi.spyOn(gitModule, 'openRepository').mockReturnValue({
    name: 'fleet',
    resolve: async (ref) => (ref === 'base' ? 'b' : 'a').repeat(40),
    files: async (id) => commitOf(id.startsWith('b') ? commits.base : commits.head, id),
    close: async () => {},
  });
  vi.spyOn(sopsModule, 'createSops').mockReturnValue((text) => ({
    text: text.replace(/ENC\[AES256_GCM,(\w+)\]/, (_, hex) => Buffer.from(hex, 'hex').toString()),
  }));
  vi.spyOn(hostsModule, 'createHosts').mockReturnValue({
    observe: async ({ connection, directory, dataDir, composeProject, composeFiles, containers, dockerContext }) => ({
      ...loginFailure('Permission denied (publickey).'),
      // Without this, one problem would replace the messages of all hosts.
      login: undefined,
      message: [connection.user, connection.keyFile, directory, dataDir, composeProject, dockerContext, hostSays]
        .concat(composeFiles, Object.values(containers))
        .join(' '),
    }),
    close: async () => {},
  });
  const given = { mode: 'plan', ref: 'head', 'base-ref': 'base', 'vault-password': PASSWORD, ...inputs };
  const settings = readSettings((name) => given[name] ?? '');
  const logger = new RecordingLogger();
  const masked = [];
  const io = {
    env: {},
    temp: tmpdir(),
    logger,
    signal: new AbortController().signal,
    mask: (secret) => masked.push(secret),
    during: (_, work) => work(),
    ...operator,
  };
  const report = await run(settings, readEvent({}, {}, settings), io).catch((error) => error);
  if (report.name === 'UserError') return { text: report.message };
  if (report instanceof Error) throw report;
  const json = validPlan(planToJson(report.plan));
  const brief = buildTerminalReport(report, { host: null, checkAndMarkShown: () => false });
  const all = [json, buildDocument(report), brief, checkRunOutput(report, null), buildAnnotations(report.plan), logger];
  return { text: JSON.stringify(all), cluster: json.clusters[0], masked };
}

const OBSERVE = { observe: 'true', 'ssh-known-hosts': 'n1 ssh-ed25519 AAAA' };
const COMMANDS = [{}, { mode: 'explain', host: 'n4' }, OBSERVE];

/** The variables that a plan looks up, and those that it looks up only in some inventories. */
async function variablesRead() {
  const lookups = vi.spyOn(Inventory.prototype, 'defines');
  for (const layout of Object.keys(LAYOUTS)) await outputsOf(commitsOf(layout, {}));
  const source = readdirSync('src/core/fleet', { recursive: true })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => readFileSync(`src/core/fleet/${path}`, 'utf8'))
    .join('');
  const short = source.match(/(?<=\$\{PREFIX\}|prefixed\('|textOf\(host, ')\w+/g);
  const names = [...lookups.mock.calls.flat(), ...[...short, ...COLLECTION_VARIABLES].map((each) => PREFIX + each)];
  lookups.mockRestore();
  return [...new Set(names)].filter((name) => /^\w+$/.test(name)).sort();
}
const VARIABLES = await variablesRead();
/** A plan shows these if they are valid. */
const ADDRESS = /(?:ansible(?:_ssh)?_host|_address|_endpoint|node_name|tls_sans|tailnet_domain|server_url)$/;

const PLACES = {
  'a Vault file': (path, name, value) => ({ [path]: encrypt(line(name, value)) }),
  'a SOPS file': (path, name, value) => ({
    [path]: `${name}: ENC[AES256_GCM,${Buffer.from(JSON.stringify(value)).toString('hex')}]\nsops: {}\n`,
  }),
  'an inline value': (path, name, value) => ({
    [path]: `${name}: !vault |\n${encrypt(typeof value === 'string' ? value : JSON.stringify(value)).replace(/^/gm, '  ')}\n`,
  }),
  'a template': (path, name, value) => ({
    'group_vars/all/vault.yml': encrypt(line('vault_value', value)),
    [path]: `${line('between', '{{ vault_value }}')}${line(name, '{{ between }}')}`,
  }),
  'a filter': (path, name, value) => ({
    'group_vars/all/vault.yml': encrypt(line('vault_map', { item: value })),
    [path]: line(name, '{{ vault_map.item | upper }}'),
  }),
};
const VALID_ADDRESSES = [MARKER, [MARKER], `[${MARKER}]`, `.${MARKER}`, `https://${MARKER}:6443`];
const OTHER_VALUES = [
  `my ${MARKER}!`,
  `/srv/${MARKER}/`,
  `~/${MARKER}`,
  `"it's\\${MARKER}"`,
  `one\n${MARKER}\n`,
  `${MARKER} ${'x'.repeat(400)}`,
  `https://me:${MARKER}@lb`,
  `-o ConnectTimeout=${MARKER}`,
  `-l ${MARKER}`,
  `{{ ${MARKER} }}`,
  `{{ 1 | ${MARKER} }}`,
  [`a ${MARKER}`, {}],
  { [MARKER]: MARKER },
  { k3s: { servers: [MARKER] } },
  { k3s: { [MARKER]: [] } },
];
const plantedValue = fc
  .record({
    name: fc.constantFrom(...VARIABLES),
    value: fc.constantFrom(...VALID_ADDRESSES, ...OTHER_VALUES),
    place: fc.constantFrom(...Object.keys(PLACES)),
    path: fc.constantFrom('group_vars/all/planted.yml', 'host_vars/n4.yml'),
    layout: fc.constantFrom(...Object.keys(LAYOUTS)),
  })
  .filter(({ name, value }) => !(ADDRESS.test(name) && VALID_ADDRESSES.includes(value)));
const withValue = ({ name, value, place, path, layout }) => commitsOf(layout, PLACES[place](path, name, value));

const yamlInventory = (text) =>
  `server:\n  hosts:\n    n1:\n      ${text}\n  vars:\n    ${text}\nagent:\n  hosts:\n    n2:\n`;
const FILES = [
  ['group_vars/all.yml', (secret) => `ansible_user: deploy\nansible_become_password: ${secret}\nansible_port: 22\n`],
  ['group_vars/all.yml', (secret) => `api_endpoint: "lb"\ntoken: "${secret}"\nansible_user: "deploy"\n`],
  ['hosts.yml', (secret) => yamlInventory(`token: ${secret}`)],
  ['hosts.ini', (secret) => `[server]\nn1 ansible_port=22 ansible_password=${secret}\n[agent]\nn2\n`],
  ['hosts.ini', (secret) => `[server]\nn1\n[agent]\nn2\n[all:vars]\ntoken=${secret}\n`],
  ['hosts.ini', (secret) => `[server]\nn1\n[k3s:children]\nserver\n[k3s:vars]\ntoken=${secret}\n`],
];
/** Replaces one of the matches. */
const slip = (pattern, replacement) => (text, at) => {
  const count = text.match(pattern)?.length ?? 1;
  let index = 0;
  return text.replace(pattern, (found) => (index++ === at % count ? replacement : found));
};
const SLIPS = {
  none: (text) => text,
  'a lost line': slip(/.*\n/g, ''),
  'a lost line break': slip(/\n/g, ''),
  'a wrapped line': slip(/(?<=(?:token|password)(?:=|: ))/g, '\n  '),
  'a lost quote': slip(/"/g, ''),
  'a lost space': slip(/ /g, ''),
  'a lost separator': slip(/: |=/g, ' '),
  'a colon for =': slip(/=/g, ': '),
  '= for a colon': slip(/: /g, '='),
  'more indentation': slip(/^/gm, '  '),
  'less indentation': slip(/^ {2}/gm, ''),
  'a dash': slip(/(?<=^ *)(?=\w)/gm, '- '),
};
const punctuation = fc.string({ unit: fc.constantFrom(...'!|>&*%@`"\'\\{}[],:#?-=/ a'), maxLength: 2 });
const damagedFile = fc
  .record({
    file: fc.constantFrom(...FILES),
    secret: fc.tuple(punctuation, punctuation).map((ends) => ends.join(MARKER)),
    slip: fc.constantFrom(...Object.keys(SLIPS)),
    at: fc.nat(50),
    isEncrypted: fc.boolean(),
  })
  .map(({ file: [path, write], secret, slip, at, isEncrypted }) => ({
    path,
    text: SLIPS[slip](write(secret), at),
    isEncrypted,
  }));
const withFile = ({ path, text, isEncrypted }) => commitsOf('groups', { [path]: isEncrypted ? encrypt(text) : text });
const inventoryOf = ({ path }) => ({ inventory: path.startsWith('hosts') ? path : 'hosts.ini' });

describe('no output contains', { timeout: 600_000 }, () => {
  test('a token that any variable refers to by mistake, even as an address', async () => {
    expect(VARIABLES).toEqual(expect.arrayContaining(['ansible_user', 'k3s_version', `${PREFIX}lan_cidr`]));
    const vault = encrypt(line('vault_token', MARKER));
    for (const [index, name] of VARIABLES.entries()) {
      const files = { 'group_vars/all.yml': vault, 'host_vars/n4.yml': line(name, '{{ vault_token }}') };
      const { text } = await outputsOf(commitsOf(index % 2 ? 'groups' : 'collection', files), OBSERVE);
      expect(leaksIn(text), name).toBeNull();
    }
  });

  test('an encrypted value of a variable, at the head or the base', async () => {
    const property = fc.asyncProperty(
      plantedValue,
      fc.constantFrom(...COMMANDS),
      fc.boolean(),
      async (planted, inputs, isReverted) => {
        const { base, head } = withValue(planted);
        const { text } = await outputsOf(isReverted ? { base: head, head: base } : { base, head }, inputs);
        expect(leaksIn(text)).toBeNull();
      },
    );
    await fc.assert(property, RUNS);
  });

  test('a password or token from a damaged file, encrypted or not', async () => {
    let errors = 0;
    const property = fc.asyncProperty(damagedFile, async (file) => {
      const { text, cluster } = await outputsOf(withFile(file), inventoryOf(file));
      if (!cluster.valid) errors++;
      expect(leaksIn(text)).toBeNull();
    });
    await fc.assert(property, RUNS);
    expect(errors).toBeGreaterThan(RUNS.numRuns / 4);
  });

  test('an encrypted directory that is escaped for a printed command', async () => {
    const directory = `/srv/my ${MARKER}`;
    const files = { 'group_vars/all.yml': encrypt(line(`${PREFIX}dir`, directory)) };
    const { text } = await outputsOf(commitsOf('collection', files), OBSERVE, shellWords(['cd', directory]));
    expect(leaksIn(text)).toBeNull();
    expect(text).toContain('cd HIDDEN_DIR');
  });

  test('a decrypted value that fleet-role does not read, but that a host prints', async () => {
    const files = { 'group_vars/all.yml': encrypt(line('s3_access', `${MARKER}-42`)) };
    const { text } = await outputsOf(commitsOf('groups', files), OBSERVE, `rejected ${MARKER}-42`);
    expect(text).toContain('rejected HIDDEN_VALUE');
    expect(leaksIn(text)).toBeNull();
  });

  test('these secrets when the Action publishes it, nor does any request to GitHub', async () => {
    const fleet = await UnreachableFleet.create();
    onTestFinished(() => fleet.close());
    const sample = { ...RUNS, numRuns: 1 };
    const outsideSops = plantedValue.filter(({ place }) => place !== 'a SOPS file');
    const cases = [
      withFile({ path: 'group_vars/all.yml', text: `ansible_become_password: !${MARKER}\n`, isEncrypted: true }),
      commitsOf('groups', PLACES['a template']('host_vars/n4.yml', 'ansible_user', MARKER)),
      ...(await fc.sample(outsideSops, sample)).map(withValue),
      ...(await fc.sample(damagedFile, sample)).map(withFile),
    ];
    const baseSha = await fleet.repository.commit(cases[0].base);
    for (const [index, { head }] of cases.entries()) {
      const headSha = await fleet.repository.commit(head, { branch: `edit-${index}`, from: baseSha });
      const inventory = 'hosts.yml' in head ? 'hosts.yml' : 'hosts.ini';
      const inputs = { comment: 'true', inventory, 'vault-password': PASSWORD };
      const result = await fleet.run(pullRequestEvent({ headSha, baseSha }), { inputs });
      const log = result.log.replace(/^::add-mask::.*/gm, '');
      expect(leaksIn(JSON.stringify([{ ...result, log }, fleet.github.requests]))).toBeNull();
    }
    expect(fleet.github.checkRuns).toHaveLength(cases.length);
    expect(fleet.github.comments).not.toEqual([]);
  });
});

describe('a report still gives', () => {
  test.each(['vault.k3s_token', 'vault_password_n1'])(
    'a warning, but not the value, if an address is {{ %s }}',
    async (name) => {
      const text =
        line('api_endpoint', `{{ ${name} }}`) +
        line('vault', { k3s_token: MARKER }) +
        line('vault_password_n1', MARKER);
      const outputs = await outputsOf(commitsOf('groups', { 'group_vars/all.yml': encrypt(text) }));
      expect(leaksIn(outputs.text)).toBeNull();
      expect(outputs.cluster.warnings).toContainEqual(expect.objectContaining({ code: 'bad-value', line: 1 }));
    },
  );

  test.each([
    ['hosts.ini', `[server]\nn1 ansible_become_password=\n  ${MARKER}\n`, 3, 'Join the two lines'],
    ['hosts.ini', `[server]\nn1\n[agent]\ntoken=${MARKER}\n`, 4, ':vars]'],
    ['hosts.ini', `[server]\nn1\n[k3s:children]\nserver\ntoken=${MARKER}\n`, 5, ':vars]'],
    ['group_vars/all.yml', `token: *${MARKER}\n`, 1, 'single quotes'],
  ])('the fix for %s with %j', async (path, text, line, fix) => {
    const outputs = await outputsOf(withFile({ path, text, isEncrypted: true }), { inventory: 'hosts.ini' });
    expect(leaksIn(outputs.text)).toBeNull();
    expect(outputs.cluster.problems[0]).toMatchObject({ line, message: expect.stringContaining(fix) });
  });

  test('the file, the line and the cause of an error in an encrypted file', async () => {
    const { cluster } = await outputsOf(
      commitsOf('groups', { 'group_vars/all.yml': encrypt(`a: 1\nb: !${MARKER}\n`) }),
    );
    expect(cluster.problems[0].message).toMatch(
      /^group_vars\/all.yml, line 2: a value that starts with '!'.*single quotes/,
    );
    const fixed = await outputsOf(commitsOf('groups', { 'group_vars/all.yml': encrypt(`a: 1\nb: '!${MARKER}'\n`) }));
    expect(fixed.cluster.valid).toBe(true);
  });

  test('the mistaken text of a plain file', async () => {
    const { text } = await outputsOf(commitsOf('groups', { 'hosts.ini': `[server]\nn1 typo token=${MARKER}\n` }));
    expect(text).toContain('\\"typo\\" is not a variable assignment');
  });

  test('encrypted addresses and node names, even if they contain a hidden value', async () => {
    const variables = `ansible_user: mini\nansible_host: mini.Example1.org\n${PREFIX}node_name: mini-4\n`;
    const { cluster } = await outputsOf(commitsOf('groups', { 'host_vars/n4.yml': encrypt(variables) }));
    expect(cluster.hosts[2]).toMatchObject({
      nodeName: 'mini-4',
      address: 'mini.Example1.org',
      connection: { user: 'HIDDEN_ANSIBLE_USER' },
    });
  });

  test('the same plan if the whole inventory is encrypted', async () => {
    const variables = `ansible_user=root\nansible_become_password=drain\nk3s_version=v1.33.4+k3s1\n${PREFIX}node_mode=compose\n`;
    const plan = (write) => {
      const [base, head] = LAYOUTS.collection.map((text) => ({ 'hosts.ini': write(text + ENABLED + variables) }));
      return outputsOf({ base, head }, { inventory: 'hosts.ini' });
    };
    const plain = await plan(String);
    expect(plain.cluster.steps).not.toEqual([]);
    expect(await plan(encrypt)).toEqual({ ...plain, masked: expect.any(Array) });
  });
});

describe('who reads the output', () => {
  const settings = `ansible_user: deploy\n${PREFIX}docker_context: lab-2\ndb_password: Hunter-22\n`;
  const commits = commitsOf('collection', { 'group_vars/all.yml': encrypt(settings) });
  const TERMINAL = { isInteractive: true };

  test("the operator's terminal hides only credentials", async () => {
    const { text } = await outputsOf(commits, OBSERVE, 'rejected Hunter-22', TERMINAL);
    expect(text).toMatch(/deploy .* lab-2 rejected HIDDEN_VALUE/);
    const token = encrypt(`vault_token: ${MARKER}\nansible_user: "{{ vault_token }}"\n`);
    const mistaken = commitsOf('groups', { 'group_vars/all.yml': token });
    expect(leaksIn((await outputsOf(mistaken, OBSERVE, '', TERMINAL)).text)).toBeNull();
  });

  test.each([{}, TERMINAL])('a password is hidden whether or not it looks like a token: %j', async (io) => {
    const passwords = ['marmalade', 'green-ox-kettle', 'Q7!wz9'];
    const variables = passwords.map((password, index) => `app${index}_password: "${password}"\n`).join('');
    const files = { 'group_vars/all.yml': encrypt(variables) };
    const { text } = await outputsOf(commitsOf('groups', files), OBSERVE, `rejected ${passwords} ${PASSWORD}`, io);
    expect(text).toContain('rejected HIDDEN_VALUE,HIDDEN_VALUE,HIDDEN_VALUE HIDDEN_VALUE');
    for (const password of passwords) expect(text).not.toContain(password);
    // A host's output is masked before it is shortened, and also where a password is only a part of a word.
    expect(redactSecrets('mysql -pgreen-ox-kettle')).toBe('mysql -p***');
  });

  test.each([{}, { ...TERMINAL, env: { CI: 'true' } }])('a log gets placeholders and their meaning: %j', async (io) => {
    const { text } = await outputsOf(commits, OBSERVE, '', io);
    expect(text).not.toMatch(/deploy|lab-2/);
    expect(text).toContain(`HIDDEN_DOCKER_CONTEXT stands for the confidential value of ${PREFIX}docker_context.`);
    expect(text).not.toContain('HIDDEN_VALUE');
  });

  test('our words and committed paths stay whole, also on a runner, but not a login', async () => {
    const variables = 'ansible_user: fleet-role\nstage: Production\nunit: k3s-agent\nother: Private-1\n';
    const files = { 'group_vars/all.yml': encrypt(variables), 'envs/production/site.yml': '' };
    const says = 'fleet-role@n1: see envs/production/site.yml, k3s-agent.service and fleet-role-n1-17 in Production';
    const { text, cluster, masked } = await outputsOf(commitsOf('groups', files), OBSERVE, says);
    expect(text).toContain(says.replace('fleet-role', 'HIDDEN_ANSIBLE_USER').replace('Production', 'HIDDEN_VALUE'));
    expect(cluster.hosts[0].connection.user).toBe('HIDDEN_ANSIBLE_USER');
    expect(masked).toEqual(['Private-1']);
  });
});
