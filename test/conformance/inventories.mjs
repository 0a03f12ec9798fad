import { Vault } from 'ansible-vault';
import * as fc from 'fast-check';
import { stringify } from 'yaml';

export const PASSWORD = 'correct horse';

const HOSTS = ['a', 'b', 'n1', 'n2', 'n3', 'x.example'];
const GROUPS = ['servers', 'agents', 'k3s', 'lab'];
const VARIABLES = ['v_a', 'v_b', 'v_c', 'v_d'];

/** Strings that a parser could misinterpret, and values of other types. */
const plain = fc.constantFrom(
  'text',
  'two words',
  '10.0.0.1',
  '007',
  '1.10',
  'no',
  'https://a:6443',
  '',
  'a#b',
  5,
  -3,
  true,
  false,
  null,
);
/**
 * Templates refer only to earlier variables, which avoids cycles. `hostvars` lookups use only the first variable, which
 * is never a template, because Ansible leaves unresolvable templates in `hostvars` unrendered.
 */
const templates = (index) => [
  ...VARIABLES.slice(0, index).flatMap((name) => [
    `{{ ${name} }}`,
    `https://{{ ${name} }}:6443`,
    `{{ ${name} | default('d') }}`,
    `{{ ${name} | default(inventory_hostname, true) }}`,
  ]),
  "{{ hostvars[groups['servers'][0]]['v_a'] | default(\"none\") }}",
  "{{ hostvars['a'].v_a }}",
  "{{ groups['servers'][0] }}",
  '{{ missing | default(inventory_hostname) }}',
  'at {{ inventory_hostname }}',
  // Null and lists cannot be interpolated, so no other variable refers to these.
  ...(index === VARIABLES.length - 1 ? ['{{ missing }}', "{{ groups['agents'] | default([]) }}"] : []),
];
const ofVariable = (index) => (index === 0 ? plain : fc.oneof(plain, fc.constantFrom(...templates(index))));
const variables = fc
  .tuple(...VARIABLES.map((_, index) => fc.option(ofVariable(index), { nil: undefined })))
  .map((values) =>
    Object.fromEntries(values.flatMap((value, index) => (value === undefined ? [] : [[VARIABLES[index], value]]))),
  );
const some = (arbitrary) => fc.option(arbitrary, { nil: {}, freq: 1 });

/** A group's children come from later in the list, which avoids cycles. */
const groups = fc.tuple(
  ...GROUPS.map((name, index) =>
    fc.record({
      name: fc.constant(name),
      hosts: fc.subarray(HOSTS),
      children: fc.subarray(GROUPS.slice(index + 1)),
      vars: some(variables),
      ofHosts: fc.tuple(...HOSTS.map(() => some(variables))),
    }),
  ),
);

/** Collapses three hosts to `n[1:3]` if they have no inline variables. */
function entries({ hosts, ofHosts }) {
  const all = hosts.map((host) => [host, ofHosts[HOSTS.indexOf(host)]]);
  const range = all.filter(([host]) => /^n\d/.test(host));
  if (range.length < 3 || range.some(([, vars]) => Object.keys(vars).length > 0)) return all;
  return [...all.filter((entry) => !range.includes(entry)), ['n[1:3]', {}]];
}

function yaml(list) {
  const tree = list.map((group) => [
    group.name,
    {
      hosts: Object.fromEntries(entries(group)),
      children: Object.fromEntries(group.children.map((name) => [name, null])),
      vars: group.vars,
    },
  ]);
  return Object.fromEntries(tree);
}

const python = (value) =>
  value === null ? 'None' : value === true ? 'True' : value === false ? 'False' : String(value);
/** On a host line, a value stays a string only if its quotes survive shell splitting. */
const onLine = (value) => (typeof value === 'string' ? `"${value.replaceAll('"', '\\"')}"` : python(value));

function ini(list) {
  const lines = list.flatMap((group) => [
    `[${group.name}]`,
    ...entries(group).map(([host, vars]) =>
      [host, ...Object.entries(vars).map(([name, value]) => `${name}=${onLine(value)}`)].join(' '),
    ),
    ...(group.children.length === 0 ? [] : [`[${group.name}:children]`, ...group.children]),
    ...(Object.keys(group.vars).length === 0 ? [] : [`[${group.name}:vars]`]),
    ...Object.entries(group.vars).map(([name, value]) => `${name} = ${python(value)}`),
  ]);
  return `${lines.join('\n')}\n`;
}

const FORMS = {
  'hosts.yml': (list) => stringify(yaml(list), { version: '1.1' }),
  'hosts.json': (list) => JSON.stringify(yaml(list)),
  hosts: ini,
  'inventory/hosts.ini': ini,
  'inventory/hosts': ini,
  'inventory/k3s/hosts': ini,
};

/** Further files of an inventory directory. Their names test the order, and what Ansible skips. */
const others = fc.array(
  fc.tuple(
    fc.constantFrom(
      ...['a', 'k3s-b', 'k3s/z', 'z.ini', 'z.json', 'z.yml', 'k3s.d/a'],
      ...['.a', '.old/a', 'a~', 'a.bak', 'a.cfg', 'a.orig', 'a.txt', 'old.bak/a', 'vars_plugins/a'],
    ),
    groups,
  ),
  { maxLength: 3 },
);

/** Variables files, each with a target, a file layout and content. */
const beside = fc.record({
  of: fc.constantFrom(
    'group_vars/all',
    ...GROUPS.map((name) => `group_vars/${name}`),
    ...HOSTS.map((name) => `host_vars/${name}`),
  ),
  form: fc.constantFrom('', '.yml', '.json', '/main.yml', '/main/a.yml', '/main-b', '/z.yaml', '/.a.yml', '/a.txt'),
  // The root is the playbook's directory.
  folder: fc.constantFrom('', 'inventory/', 'inventory/', 'inventory/k3s/'),
  isVaulted: fc.boolean(),
  variables,
});

/** Generates commits with one inventory: its path and the content of every file. */
export const inventories = fc
  .tuple(fc.constantFrom(...Object.keys(FORMS)), groups, fc.array(beside, { maxLength: 8, size: 'max' }), others)
  .map(([first, list, extras, more]) => {
    const files = { [first]: FORMS[first](list) };
    const inventory = /^inventory.*hosts$/.test(first) ? 'inventory' : first;
    for (const [name, own] of inventory === first ? [] : more)
      files[`inventory/${name}`] = (FORMS[name.replace('z.', 'hosts.')] ?? ini)(own);
    const shown = { ...files };
    for (const { of, form, folder, isVaulted, variables: vars } of extras) {
      // No file system has a file and a directory with the same name.
      const clashes = (path) => (form === '' ? path.startsWith(`${folder}${of}/`) : path === `${folder}${of}`);
      if (Object.keys(files).some(clashes)) continue;
      const text = form === '.json' ? JSON.stringify(vars) : stringify(vars, { version: '1.1' });
      shown[`${folder}${of}${form}`] = text;
      files[`${folder}${of}${form}`] = isVaulted ? new Vault({ password: PASSWORD }).encryptSync(text, '') : text;
    }
    return { inventory, files, shown };
  });
