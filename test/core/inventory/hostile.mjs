// Run by hostile.long.test.ts in a separate process. Reads each malicious commit and prints one JSON object per line.
import '../../../scripts/typescript.mjs';

const { readFleet } = await import('#core/fleet/read-fleet.js');

const MB = 1024 * 1024;
/** The default size is just below the limit at which files are rejected without parsing. */
const fill = (text, bytes = 4 * MB - 100) => text.repeat(Math.floor(bytes / text.length));
const lines = (count, line) => Array.from({ length: count }, (_, index) => line(index)).join('\n');
const bomb = (name, item) =>
  lines(30, (index) => `${name}${index + 1}: &${name}${index + 1} ${item(`*${name}${index}`)}`);
const HOST = '[master]\nm\n';

/** Files by path, generated lazily. The first file is the inventory. */
const COMMITS = {
  'an alias bomb': () => ({
    'hosts.yml': `a0: &a0 [x]\n${bomb('a', (alias) => `[${alias},${alias}]`)}`,
  }),
  'an alias bomb in a variable': () => ({
    hosts: `${HOST}[master:vars]\nansible_host="{{ a30[0] }}"\n`,
    'group_vars/all.yml': `a0: &a0 [x]\n${bomb('a', (alias) => `[${alias},${alias}]`)}`,
  }),
  'merged mappings': () => ({
    hosts: HOST,
    'group_vars/all.yml': `a0: &a0 { x: 1 }\n${bomb('a', (alias) => `{ <<: [${alias}, ${alias}] }`)}`,
  }),
  'a recursive alias': () => ({ 'hosts.yml': 'a: &a { hosts: *a, children: *a, vars: { x: *a } }' }),
  'deeply nested lists': () => ({ 'hosts.yml': `a: ${'['.repeat(50_000)}${']'.repeat(50_000)}` }),
  'deeply nested mappings': () => ({ 'hosts.yml': lines(2500, (index) => `${' '.repeat(index)}a:`) }),
  'deeply nested JSON': () => ({ 'hosts.json': '{"a":'.repeat(500_000) }),
  'a file of 16 MB': () => ({ hosts: fill('[a]\nb\n', 16 * MB) }),
  'half a million keys': () => ({ 'hosts.yml': lines(500_000, (index) => `k${index}:`) }),
  'one string of 4 MB': () => ({ 'hosts.yml': `a: { hosts: { b: }, vars: { c: "${fill('x\\n')}" } }` }),
  'a block of a million lines': () => ({ 'hosts.yml': `a:\n  vars:\n    b: |\n${fill('     x\n')}` }),
  'one line of 4 MB': () => ({ hosts: `[master]\nm ${fill('a=1 ')}` }),
  'one word of 4 MB': () => ({ hosts: fill('a') }),
  'quotes that never close': () => ({ hosts: `m a="${fill("\\'")}` }),
  'a hundred thousand groups': () => ({ hosts: lines(100_000, (index) => `[g${index}]`) }),
  'groups a thousand deep': () => ({
    hosts: `${lines(1000, (index) => `[g${index}:children]\ng${index + 1}`)}\n[g1000]\na\n`,
  }),
  'a huge range': () => ({ hosts: 'a[0:999999999]' }),
  'many ranges in one name': () => ({ hosts: `a${'[0:9]'.repeat(50)}` }),
  'ten thousand servers': () => ({ hosts: '[master]\nm[0:9999] ansible_host="{{ inventory_hostname }}.lan"' }),
  'a recursive template': () => ({ hosts: '[master]\nm ansible_host="{{ ansible_host }}"' }),
  'exponentially growing templates': () => ({
    hosts: `[master]\nm ansible_host="{{ v30 }}" v0=x ${Array.from({ length: 30 }, (_, index) => `v${index + 1}="{{ v${index} }}{{ v${index} }}"`).join(' ')}`,
  }),
  'a template of 4 MB': () => ({ hosts: `[master]\nm ansible_host="${fill('{{ ')}"` }),
  'parentheses in a template': () => ({ hosts: `[master]\nm ansible_host="{{ ${'('.repeat(9000)} }}"` }),
  'binary data': () => ({
    hosts: Buffer.from(
      lines(MB, (index) => String.fromCharCode(index % 256)),
      'latin1',
    ),
  }),
  'UTF-16': () => ({ hosts: Buffer.concat([Buffer.from([0xff, 0xfe]), Buffer.from(fill('[a]\nb\n', MB), 'utf16le')]) }),
  'a thousand inventories': () => ({
    'ansible.cfg': '',
    ...Object.fromEntries(
      Array.from({ length: 1000 }, (_, index) => [`inventory/${index}.yml`, lines(2000, (key) => `k${key}:`)]),
    ),
    'inventory/group_vars/all.yml': lines(50_000, (index) => `k${index}: 1`),
  }),
};

const inputs = { clusterGroups: [], serverGroups: [], agentGroups: [], vaultPassword: null };
for (const [name, make] of Object.entries(COMMITS)) {
  // Otherwise the peak depends on how much garbage the earlier commits happen to leave.
  globalThis.gc();
  const files = new Map(Object.entries(make()).map(([path, content]) => [path, Buffer.from(content)]));
  const [inventory] = files.keys();
  const entries = new Map([...files].map(([path, { length }]) => [path, { type: 'file', size: length }]));
  const read = async (paths) => new Map([...files].filter(([path]) => paths.includes(path)));
  const before = process.cpuUsage();
  // An empty ansible.cfg as the first file selects the inventory search.
  const given = { ...inputs, inventory: inventory === 'ansible.cfg' ? null : inventory };
  const { fleet } = await readFleet({ commit: 'c', entries, read }, given, null);
  const { user, system } = process.cpuUsage(before);
  const [cluster] = fleet.clusters;
  const message = [...cluster.problems, ...cluster.hosts.map((host) => host.connectionProblem)].find(
    (found) => found,
  )?.message;
  const megabytes = process.resourceUsage().maxRSS / 1024;
  console.log(JSON.stringify({ name, seconds: (user + system) / 1e6, megabytes, message: message ?? null, inventory }));
}
