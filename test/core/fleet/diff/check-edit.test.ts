import { describe, expect, test } from 'vitest';
import { ini, planEdit } from '../plan-edit.js';

describe('removals', () => {
  test.each([
    ['[agent] b [pis] b', '[agent] [pis] b'],
    ['[agent] b [pis] b', '[pis] b'],
    ['[agent] b c', '[agent] c [spare_nodes] b'],
    ['[agent] c [workers] b [pis] b', '[agent] c [workers] [pis] b'],
    ['[agent:children] pis [pis] b', '[agent:children] [pis] b'],
  ])('%s to %s warns that the host is still listed', async (base, head) => {
    const plan = await planEdit(`[master] a ${base}`, `[master] a ${head}`);
    expect(plan.changes).toEqual(['removed b']);
    expect(plan.warning('removed-still-listed')).toMatchObject({
      hosts: ['b'],
      file: 'hosts.ini',
      line: head.split(' ').length + 2,
    });
  });

  test('a deleted host needs no warning', async () => {
    expect(await planEdit('[master] a [agent] b', '[master] a [agent]')).toMatchObject({
      changes: ['removed b'],
      warningCodes: [],
    });
  });

  test.each(['gpu_workers', 'k3s_gpu'])('a move to %s is refused until that group is a child', async (group) => {
    const [base, head] = ['[master] a [workers] b c', `[master] a [workers] b [${group}] c`];
    expect((await planEdit(base, head)).error).toMatchObject({ code: 'other-groups', hosts: ['c'] });
    expect((await planEdit(base, `${head} [workers:children] ${group}`)).result).toBe('a | b c');
  });

  test.each([
    ['192.0.2.2', 'b ip=192.0.2.2'],
    ['192.0.2.2', 'b'],
    ['b', '192.0.2.2'],
    ['b', 'b.lan'],
  ])('the agent %s may have been renamed to %s', async (old, now) => {
    const plan = (agent: string) => planEdit(`[master] a [node] ${old}`, `[master] a [node] ${agent}`);
    expect((await plan(now)).warning('possible-rename')?.message).toContain(`fleet_role_previous_name: ${old}`);
    for (const variable of ['fleet_role_previous_name', 'ansible_host'])
      expect((await plan(`${now} ${variable}=${old}`)).changes[0]).toMatch(/^renamed/);
    expect((await plan(old === 'b' ? 'c' : 'c ansible_host=192.0.2.3')).warningCodes).toEqual([]);
  });

  test('deleting k3s_role does not remove the host', async () => {
    const hosts = '[k3s] a k3s_role=server b k3s_role=agent c';
    expect((await planEdit(`${hosts} k3s_role=agent`, hosts)).result).toBe('unclear-roles');
  });

  test.each(['', ' [agent] b'])('a host that gets a name is renamed by following the error%s', async (agents) => {
    const base = `[master] 192.0.2.1${agents}`;
    const { error } = await planEdit(base, `[master] a${agents}`);
    const [, name] = /fleet_role_previous_name: (\S+)/.exec(error?.message ?? '') ?? [];
    expect(await planEdit(base, `[master] a fleet_role_previous_name=${name}${agents}`)).toMatchObject({
      error: undefined,
      changes: ['renamed a', 'connection a'],
    });
  });
});

describe('variables files', () => {
  const sops = (data: string, ...paths: string[]) => ({
    ...ini('[master] a [agent] b'),
    ...Object.fromEntries(
      paths.map((path) => [`host_vars/${path}.sops.yml`, `x: ENC[AES256_GCM,data:${data}]\nsops: {}\n`]),
    ),
  });

  test('an encrypted file that moves is an edit only if it applies to other hosts', async () => {
    expect((await planEdit(sops('A', 'a'), sops('A', 'a/main'))).warningCodes).toEqual([]);
    expect((await planEdit(sops('A', 'a'), sops('A', 'b'))).warningCodes).toContain('encrypted-edit');
  });

  test('re-encrypted files share their warning', async () => {
    expect((await planEdit(sops('A', 'a', 'b'), sops('B', 'a', 'b'))).warningCodes).toEqual(['encrypted-edit']);
  });

  test('ambiguous inventories do not make the group all disappear', async () => {
    const head = { 'hosts-a.ini': '[master]\na\n[node]\nb\n', 'hosts-b.ini': '[master]\nx\n[node]\ny\n' };
    expect(await planEdit('[master] a [node] b', head)).toMatchObject({
      result: 'several-inventories',
      warningCodes: [],
    });
  });
});

describe('versions', () => {
  const at = (version: string, variable = 'k3s_version') => `[master] a b c [node] d [all:vars] ${variable}=${version}`;

  test.each(['k3s_version', 'k3s_release_version', 'github_runner_cluster_k3s_version'])(
    'a bump of %s is reported and changes nothing',
    async (name) => {
      expect(await planEdit(at('v1.33.4-k3s1', name), at('v1.33.4+k3s2', name))).toMatchObject({
        result: 'a b c | d',
        changes: [],
        warningCodes: ['version-change'],
        cluster: { versionChanges: [{ from: 'v1.33.4+k3s1', to: 'v1.33.4+k3s2', hosts: ['a', 'b', 'c', 'd'] }] },
      });
    },
  );

  test.each([
    ['v1.33.4-k3s1', []],
    ['stable', ['version-change']],
    ['v1.34.3+k3s1', ['upgrade-path', 'version-change']],
  ])('v1.33.4+k3s1 to %s warns %j', async (to, codes) => {
    expect((await planEdit(at('v1.33.4+k3s1'), at(to))).warningCodes).toEqual(codes);
  });

  // Only c and d are agents under systemd, and d has turned its restarts off.
  test.each([
    ['host_agent host_agent_apply host_agent_restart', ['c']],
    ['host_agent host_agent_restart', undefined],
    ['host_agent_apply host_agent_restart', undefined],
  ])('with %s, the host agent can upgrade %j', async (switches, hosts) => {
    const fleet = (version: string) =>
      [
        '[github_runner_cluster] a @node_mode=native @node_role=server b c @node_mode=native d @node_mode=native @host_agent_restart=False',
        '@max_servers=1',
        `@k3s_version=${version}`,
        ...switches.split(' ').map((name) => `@${name}=True`),
      ]
        .join(' [all:vars] ')
        .replaceAll('@', 'github_runner_cluster_');
    const plan = await planEdit(fleet('v1.33.4-k3s1'), fleet('v1.33.5-k3s1'));
    expect([plan.result, plan.warning('host-agent-upgrades')?.hosts]).toEqual(['a | b c d', hosts]);
  });
});

describe("the collection's playbook", () => {
  const fleet = (hosts: string, ...variables: string[]) =>
    `[github_runner_cluster] ${[hosts, ...variables].join(' [all:vars] ')}`.replaceAll('@', 'github_runner_cluster_');

  test.each([
    ['a b c d', 'a b d c', ['a', 'b']],
    ['a b c d', 'a b @bootstrap=true c d', ['a', 'b', 'c', 'd']],
    ['a b c', 'a b c d', undefined],
    ['a b c d [all:vars] @tls_sans=k3s.lan', 'a b d c [all:vars] @tls_sans=k3s.lan', undefined],
    ['a b c d [all:vars] @voter_eligible=true', 'a b c @node_role=agent d [all:vars] @voter_eligible=true', undefined],
  ])('after %s to %s, it would recreate %j', async (base, head, hosts) => {
    const plan = await planEdit(fleet(base), fleet(head));
    expect(plan.error).toBeUndefined();
    expect(plan.warning('playbook-recreates')?.hosts).toEqual(hosts);
  });

  test.each([
    ['a b d c ORGS', ['c']],
    ['a b d', ['c']],
    ['a ORGS b d c', undefined],
    ['a ORGS b d', undefined],
  ])('%s strands the ARC variables of %j', async (head, hosts) => {
    const withOrgs = (text: string) => fleet(text.replace('ORGS', 'github_runner_arc_orgs=[acme]'));
    expect((await planEdit(withOrgs('a b c ORGS d'), withOrgs(head))).warning('arc-host')?.hosts).toEqual(hosts);
  });

  test.each([
    ['a b d c ARC', 'enabled=true', 'c', true],
    ['a b d', 'enabled=yes', 'c', true],
    ['a b d', 'enabled=true', '"{{ unknown }}"', true],
    ['a b d c ARC', 'enabled=false', 'c', false],
    ['a b d c ARC', 'branch=main', 'c', false],
    ['a b d c ARC', 'enabled=true', 'a', false],
  ])(
    '%s, with a reconciler with %s and the limit %s, advises a new limit: %s',
    async (head, setting, limit, isAdvised) => {
      const arc = ['orgs=[acme]', `reconciler_${setting}`, `reconciler_limit=${limit}`];
      const files = (hosts: string) => ({
        'hosts.ini': `[github_runner_cluster] ${hosts}\n`
          .replace(/ (?!ARC)/g, '\n')
          .replace('ARC', arc.map((each) => `github_runner_arc_${each}`).join(' ')),
      });
      const { message } = (await planEdit(files('a b c ARC d'), files(head))).warning('arc-host');
      expect(message.includes('set github_runner_arc_reconciler_limit to that server')).toBe(isAdvised);
    },
  );

  test.each([
    ['headscale_in_cluster', 'a b @bootstrap=true c d', 'a @bootstrap=true b c d'],
    ['headscale_in_cluster', 'b a c d', 'b a @bootstrap=true c d'],
    ['headscale_hosted', 'b c d a', 'b c d a [all:vars] @headscale_host=a'],
    ['headscale_hosted', 'b c d', 'b c d [mesh] a [all:vars] @headscale_host=a'],
  ])('with %s, %s would move Headscale', async (mesh, head, fixed) => {
    const plan = (hosts: string) => planEdit(fleet('a b c d', `@mesh=${mesh}`), fleet(hosts, `@mesh=${mesh}`));
    expect((await plan(head)).error).toMatchObject({ code: 'hosts-headscale', hosts: ['a'] });
    expect((await plan(fixed)).error).toBeUndefined();
  });

  test('with etcd on the LAN, a host is prepared before it is promoted', async () => {
    const lan = (hosts: string) =>
      fleet(hosts.replace('READY', '@etcd_lan_address=192.0.2.4 @voter_eligible=true'), '@etcd_peers_over_lan=true');
    expect((await planEdit(lan('a b c d'), lan('a b d c'))).error).toMatchObject({
      code: 'etcd-lan-address',
      hosts: ['d'],
    });
    expect((await planEdit(lan('a b c d'), lan('a b c d READY'))).result).toBe('a b c | d');
    expect((await planEdit(lan('a b c d READY'), lan('a b d READY c'))).result).toBe('a b d | c');
  });
});
