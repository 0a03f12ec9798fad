// What each release leaves on hosts and in clusters. These fixtures are frozen: they describe installations that exist,
// so they never follow a change in src/. The files in format-1/ (f513c13), format-2/ (86afccf) and
// format-2-recovery/ (8edb098 to 8a014f21) are verbatim copies.
import { readFileSync } from 'node:fs';
import { file, type Left, type Role } from '../../test-fleet/tools/tool.js';

export const FORMATS = [1, 2, '2-recovery'] as const;
export type Format = (typeof FORMATS)[number];

export const ROLE_DIRECTORY = '/etc/github-runner';
export const PROJECT = '/home/fleet/.github-runner';
export const OVERRIDE = 'docker-compose.fleet-role.yml';

export function released(format: Format, name: string): string {
  return readFileSync(new URL(`format-${format}/${name}`, import.meta.url), 'utf8');
}

export interface AdoptedHost {
  readonly role: Role;
  readonly joinUrl: string;
  /** The UID of the kube-system namespace. */
  readonly identity: string;
  /** The addresses of all servers. */
  readonly servers: readonly string[];
}

function roleDirectory(directory: string, host: AdoptedHost, texts: Record<string, string>): Left['files'] {
  const all = { ...texts, ...(host.role === 'server' && { cluster: `${host.identity}\n` }) };
  const modeOf = (name: string): number => (name.endsWith('.sh') ? 0o755 : name.endsWith('.env') ? 0o600 : 0o644);
  return Object.fromEntries(
    Object.entries(all).map(([name, text]) => [`${directory}/${name}`, file(text, modeOf(name))]),
  );
}

function format1Files({ role, joinUrl }: AdoptedHost): Record<string, string> {
  return {
    role: `${role}\n`,
    'join-url': `${joinUrl}\n`,
    'fleet-role-is.sh': released(1, 'fleet-role-is.sh'),
    'node-entrypoint.sh': released(1, 'node-entrypoint.sh'),
  };
}

export function systemdFiles(format: Format, host: AdoptedHost): Left['files'] {
  const dropIn = (unit: string, name: string): Left['files'] => ({
    [`/etc/systemd/system/${unit}.service.d/fleet-role.conf`]: file(
      released(format, name).replace('"@DATA_DIR@', '"/var/lib/rancher/k3s'),
    ),
  });
  if (format === 1) {
    return {
      ...roleDirectory(ROLE_DIRECTORY, host, { ...format1Files(host), 'k3s.env': `K3S_URL="${host.joinUrl}"\n` }),
      ...dropIn('k3s', 'k3s.conf'),
      ...dropIn('k3s-agent', 'k3s-agent.conf'),
    };
  }
  // The other hosts already have a join URL in their own configuration.
  const isFirstServer = !host.joinUrl.includes(`//${host.servers[0]}:`);
  return {
    ...roleDirectory(ROLE_DIRECTORY, host, {
      role: host.role,
      'fleet-role-is.sh': released(format, 'fleet-role-is.sh'),
      ...(isFirstServer && { 'join.env': `K3S_URL=${host.joinUrl}\n` }),
    }),
    ...dropIn('k3s', 'fleet-role.conf'),
    ...dropIn('k3s-', 'fleet-role.conf'),
  };
}

const FORMAT_2_MOUNT =
  'volumes: [{ type: bind, source: ./fleet-role.d, target: /etc/github-runner, read_only: true, bind: { create_host_path: false } }]';

/** `replacesEntrypoint` is format 1 with an override that also sets the entrypoint. */
export function composeFiles(format: Format, host: AdoptedHost, replacesEntrypoint = false): Left['files'] {
  const directory = `${PROJECT}/fleet-role.d`;
  if (format === 1) {
    const override = released(1, replacesEntrypoint ? 'docker-compose.fleet-role-entrypoint.yml' : OVERRIDE);
    return { ...roleDirectory(directory, host, format1Files(host)), [`${PROJECT}/${OVERRIDE}`]: file(override) };
  }
  const isFirstServer = !host.joinUrl.includes(`//${host.servers[0]}:`);
  return {
    ...roleDirectory(directory, host, {
      role: `${host.role}\n`,
      servers: `${host.servers.join(' ')}\n`,
      ...(isFirstServer && { 'join-url': `${host.joinUrl}\n` }),
    }),
    [`${PROJECT}/${OVERRIDE}`]: file(`# Written by fleet-role: k3s starts only in the role that fleet-role.d names.
services:
  k3s:
    ${FORMAT_2_MOUNT}
  k3s-agent:
    ${FORMAT_2_MOUNT}
`),
  };
}

/** The lines appended to a .env without COMPOSE_FILE. Format 1 appends them only when it recreates the container. */
export function composeListing(format: Format): string {
  if (format !== 1) return `COMPOSE_FILE=${PROJECT}/docker-compose.yml:${PROJECT}/${OVERRIDE}\n`;
  const line = `COMPOSE_FILE=docker-compose.yml:${OVERRIDE}\n`;
  return `# fleet-role wrote the next line: ${line}${line}`;
}

const RUN = 'https://github.example/octo/fleet/actions/runs/1';

/** The ConfigMap and the released Lease after a complete apply, and the patch with which a run cordons a Node. */
export function clusterObjects(format: Format, commit: string, identity: string) {
  const metadata = { name: 'fleet-role', namespace: 'kube-system' };
  const time = '2026-01-01T00:00:00.000000Z';
  const data = {
    commit,
    repository: 'octo/fleet',
    run: RUN,
    ...(format === 1 && { started: commit, group: 'github_runner_cluster', identity }),
  };
  const spec = {
    leaseDurationSeconds: 60,
    renewTime: time,
    ...(format === 1 && { acquireTime: time, leaseTransitions: 0 }),
  };
  return {
    configMap: { apiVersion: 'v1', kind: 'ConfigMap', metadata, data },
    lease: { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata, spec },
    /** `spec.holderIdentity` while a run holds the Lease. */
    holder: `${RUN}${format === 1 ? ' attempt 1' : ''} 5c0ffee0-0000-4000-8000-000000000001`,
    cordon: { metadata: { annotations: { 'fleet-role/cordoned-by': RUN } }, spec: { unschedulable: true } },
  };
}

/** The files that a recovery by 8edb098 leaves in the role directory: the marker while it runs, and then the record. */
export const RECOVERY_FILES: Readonly<Record<string, string>> = {
  recovering: `{"id":1767225600,"host":"node1","snapshot":"/backups/a \\u0020b","identity":"5c0ffee0","formerMember":"node1-0a0a0a0a","member":null,"run":"${RUN}"}\n`,
  recovered:
    '{"id":1767139200,"host":"node2","snapshot":null,"identity":"5c0ffee0","formerMember":"node2-0b0b0b0b","member":"node2-0c0c0c0c"}\n',
};

/** The keys that 31807f8 adds to the ConfigMap during an unfinished apply, and during an unfinished upgrade. */
export const UNFINISHED_WORK = {
  pending: `{"commits":["${'c'.repeat(40)}"],"latest":"${'c'.repeat(40)}","unverified":["node1"],"deferred":["node4"],"removed":[{"host":"node5","commit":"${'b'.repeat(40)}"}]}`,
  maintenance:
    '{"mode":"upgrade","host":null,"clusters":["k3s_cluster"],"target":"v1.34.1+k3s1","usesCommand":true,"snapshot":"node1:/var/lib/rancher/k3s/server/db/snapshots/fleet-role-node1-1767225600","pending":["node2","node3"],"finished":["node1"],"active":{"host":"node2","instance":"5c0ffee0","member":"node2-0b0b0b0b","guarded":true,"deadline":1767226200000,"failed":false}}',
};

/**
 * The readable config.yaml that 31807f8 leaves on a PyratLabs server that it has `demoted` in a cluster without agents,
 * or on a k3s-ansible agent that it has `promoted`. `marker` is the trace of the role change in the data directory.
 */
export function readableSecret(change: 'demoted' | 'promoted', token: string, address: string) {
  const text = change === 'demoted' ? `token: "${token}"\n` : `tls-san: ${address}\ntoken: ${token}\n`;
  return {
    files: { '/etc/rancher/k3s/config.yaml': file(text, 0o644) },
    marker: change === 'demoted' ? 'server/db.demoted' : 'agent/fleet-role-agent-pods',
  };
}

/** 550d7f7 adds to `active` what the node must come back with, and that it was not back in time. */
export const LATE_RESTART =
  '{"mode":"restart","host":null,"clusters":["k3s_cluster"],"target":null,"usesCommand":false,"snapshot":null,"pending":["node2"],"finished":["node1"],"active":{"reachesKubelet":true,"host":"node2","instance":"5c0ffee0","member":"node2-0b0b0b0b","guarded":true,"deadline":null,"failed":false,"version":"v1.34.1+k3s1","address":"10.0.0.2","isLate":true}}';

/** What 550d7f7 leaves on an agent whose derived unit had the token: a private environment file, and its mark. */
export function privateSecrets(unit: string, token: string): Left['files'] {
  return {
    [unit]: file(
      `[Service]\nEnvironmentFile=-${unit}.secrets\nExecStart=/usr/local/bin/k3s agent --server https://10.0.0.1:6443\n`,
    ),
    [`${unit}.secrets`]: file(`K3S_TOKEN=${token}\n`, 0o600),
    [`${ROLE_DIRECTORY}/secrets-checked`]: file(''),
  };
}

/** The annotations that 2756eb0 leaves on a Node that `fleet-role drain` has cordoned and taken out. */
export const TAKEN_OUT_NODE = {
  'fleet-role/taken-out': '{"since":"2026-01-01T00:00:00.000Z","keepsCordon":false}',
  'fleet-role/before-restart': '{"version":"v1.34.1+k3s1","address":"10.0.0.4","reachesKubelet":true}',
  'fleet-role/ready-before': '{"Deployment apps/web":1}',
};

/** 2756eb0 adds the nodes on which k3s kept running, and that an earlier attempt has restarted the active one. */
export const UNCHANGED_RESTART =
  '{"mode":"restart","host":null,"usesCommand":true,"target":null,"allowsUnchanged":true,"clusters":["k3s_cluster"],"snapshot":null,"finished":["node1"],"pending":["node2"],"active":{"host":"node2","member":"node2-0b0b0b0b","guarded":true,"version":"v1.34.1+k3s1","address":"10.0.0.2","hasRestarted":true,"instance":"5c0ffee0","deadline":null,"failed":false,"isLate":false},"unchanged":["node1"]}';

/**
 * What 2756eb0 leaves on a Compose host if a promotion is killed after the copy of its local-path volumes. An earlier
 * demotion has retired the server's volumes. `agent` and `server` stand for the data directories of the two roles.
 */
export const COPIED_VOLUMES: Readonly<Record<string, string>> = {
  'fleet-role.d/role': '',
  'fleet-role.d/volumes': 'agent copied\n',
  'agent/storage/pvc-1/rows': 'current',
  'server/storage.partial/pvc-1/rows': 'current',
  'server/storage.retired/pvc-1/rows': 'earlier',
};

/** The key that 8e35238 adds to the ConfigMap when an upgrade is abandoned. */
export const HALTED_UPGRADE = { haltedUpgrade: 'v1.34.1+k3s1' };

/** 056beeb names a SQLite backup as the `snapshot` of an upgrade. */
export const SQLITE_UPGRADE =
  '{"mode":"upgrade","host":null,"usesCommand":false,"target":"v1.34.3+k3s1","clusters":["k3s_cluster"],"snapshot":"node1:/var/lib/rancher/k3s/server/db/fleet-role-backup-20260301T120000Z","finished":["node1"],"pending":["node2"],"active":null}';

/** 056beeb adds `target` to this annotation when it upgrades an agent out of turn. */
export const OUT_OF_TURN_NODE = {
  'fleet-role/before-restart':
    '{"version":"v1.34.1+k3s1","address":"10.0.0.4","target":"v1.34.3+k3s1","reachesKubelet":true}',
};

/** The key of the ConfigMap that 8bbd378b writes during an upgrade. */
export const UPGRADE_BASELINE = {
  baseline: '{"releases":["v1.34.8+k3s1"],"ready":{"ReplicaSet apps/web":1},"revisions":[""],"savedAt":1772366400000}',
};

/** What 056beeb leaves in `server/db` after three SQLite backups, and a fourth that was killed. */
export const SQLITE_BACKUPS: readonly string[] = [
  'fleet-role-backup-20260101T120000Z/state.db',
  'fleet-role-backup-20260101T120000Z/token',
  'fleet-role-backup-20260201T120000Z/state.db',
  'fleet-role-backup-20260201T120000Z/token',
  'fleet-role-backup-20260301T120000Z/state.db',
  'fleet-role-backup-20260301T120000Z/state.db-wal',
  'fleet-role-backup-20260301T120000Z/token',
  'fleet-role-partial-20260401T120000Z/token',
];

/** The variable FLEET_SSH_PUBLIC_KEY, as the `init` of 056beeb stores it. */
export const WORKFLOW_KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8g';

/** Its line in authorized_keys for the repository Octo/Fleet: of the first workflow, and of one with a jump host. */
export const AUTHORIZED_KEYS = [
  { inventory: null, jumps: [], line: `restrict ${WORKFLOW_KEY} fleet-role:octo/fleet` },
  {
    inventory: 'prod/hosts.ini',
    jumps: ['gate'],
    line: `restrict,port-forwarding ${WORKFLOW_KEY} fleet-role-prod-hosts:octo/fleet`,
  },
];

/** What 14314c3 writes to the role directory of a server that is on SQLite. */
export const SQLITE_SERVER: Readonly<Record<string, string>> = { role: 'server\n', cluster: '5c0ffee0\n', sqlite: '' };

/** The key that 14314c3 adds to the ConfigMap when an upgrade begins: with a backup, and before it has one. */
export const WAYS_BACK: readonly string[] = [
  '{"release":"v1.34.7+k3s1","backup":"mini1:/var/lib/rancher/k3s/server/db/snapshots/fleet-role-mini1-1772366400","savedAt":1772366400000}',
  '{"release":"v1.34.7+k3s1","backup":null,"savedAt":null}',
];

/** The name under which 14314c3 keeps the image from before an agent's upgrade, in the project github-runner. */
export const PREVIOUS_IMAGE = 'fleet-role-previous:github-runner-agent';

/**
 * A check run of 14314c3 for the cluster github_runner_cluster, in a workflow without the input `inventory`.
 * v1.34.8 has left the server mini2 down, and this apply has failed to repair it with v1.34.9.
 */
export const CHECK_RUN = {
  id: 1001,
  name: 'fleet-role apply',
  external_id: 'fleet-role apply 1d8fc6ceb1f94c6326d6d5483d258fcb',
  conclusion: 'failure',
  started_at: '2026-03-01T12:00:00Z',
  completed_at: '2026-03-01T12:10:00Z',
  output: {
    summary: 'The upgrade to `v1.34.9+k3s1` failed on mini2.',
    text: '<!-- fleet-role state v1 [{"cluster":"207f1a7f75","applied":"b2a32ce7309fd32b148589d60a88b638bbe8648f","begun":["8cae9ac1a2ad289fb026c4cd17436b001a1832eb"],"awaitsRemoval":false,"halted":"v1.34.8+k3s1, v1.34.9+k3s1","maintenance":{"mode":"upgrade","target":"v1.34.8+k3s1","usesCommand":false},"wayBack":{"release":"v1.34.7+k3s1","savedAt":1772366400000},"nodes":[{"release":"v1.34.7+k3s1","marks":["pending","backup"],"hosts":"ae462f2b3f"},{"release":"v1.34.7+k3s1","tried":"v1.34.9+k3s1","marks":["pending","active","cordoned","down","crashing","unsettled"],"hosts":"6630d7f13a"},{"release":"v1.34.7+k3s1","marks":["pending"],"hosts":"607950a52f,cf5cba6ce4,c084e242f8"}],"isStopped":false}] -->',
  },
};

/** 8a014f21 adds `awaitsWorkloads`: mini2 works on the new release, but the wait for its workloads has timed out. */
export const AWAITING_UPGRADE =
  '{"mode":"upgrade","host":null,"target":"v1.34.8+k3s1","usesCommand":false,"snapshot":"mini2:/var/lib/rancher/k3s/server/db/snapshots/fleet-role-mini2-1772366400","clusters":["github_runner_cluster"],"pending":["mini2","mini3","mini1","mini4","mini5"],"finished":[],"active":{"reachesKubelet":false,"host":"mini2","member":"mini2-1","guarded":true,"version":"v1.34.7+k3s1","instance":"mini2 1","deadline":null,"failed":false,"isLate":false,"awaitsWorkloads":true}}';

/** The state record that 8a014f21 leaves for that upgrade. */
export const AWAITING_STATE =
  '<!-- fleet-role state v1 [{"cluster":"207f1a7f75","applied":"296429c4766939c67ec28114415f5bd3a1e78a28","begun":[],"awaitsRemoval":false,"maintenance":{"mode":"upgrade","target":"v1.34.8+k3s1","usesCommand":false},"wayBack":{"release":"v1.34.7+k3s1","savedAt":1772366400000},"nodes":[{"release":"v1.34.7+k3s1","marks":["pending"],"hosts":"ae462f2b3f,607950a52f,cf5cba6ce4,c084e242f8"},{"release":"v1.34.8+k3s1","marks":["pending","active","awaits-workloads","backup"],"hosts":"6630d7f13a"}],"isStopped":false}] -->';

/** 8a014f21 adds `installed`, the release on which k3s keeps exiting on mini2. */
export const CRASHING_STATE =
  '<!-- fleet-role state v1 [{"cluster":"207f1a7f75","applied":"8ebe278488e47965c1464ef757208a90689e9d0e","begun":[],"awaitsRemoval":false,"maintenance":{"mode":"upgrade","target":"v1.35.4+k3s1","usesCommand":false},"wayBack":{"release":"v1.34.7+k3s1","savedAt":1772366400000},"nodes":[{"release":"v1.34.7+k3s1","marks":["pending"],"hosts":"ae462f2b3f,607950a52f,cf5cba6ce4,c084e242f8"},{"release":"v1.34.7+k3s1","installed":"v1.35.4+k3s1","marks":["pending","active","cordoned","down","crashing","unsettled","backup"],"hosts":"6630d7f13a"}],"isStopped":false}] -->';

/** What a nightly check of 19418044 leaves after an upgrade, while mini5 is taken out. */
export const NIGHTLY_STATE =
  '<!-- fleet-role state v1 [{"cluster":"207f1a7f75","applied":"296429c4766939c67ec28114415f5bd3a1e78a28","begun":[],"awaitsRemoval":false,"wayBack":{"release":"v1.34.7+k3s1","savedAt":1772366400000},"hasAgentToken":false,"nodes":[{"release":"v1.34.8+k3s1","marks":[],"hosts":"ae462f2b3f,607950a52f,cf5cba6ce4"},{"release":"v1.34.8+k3s1","marks":["backup"],"hosts":"6630d7f13a"},{"release":"v1.34.8+k3s1","marks":["taken-out"],"hosts":"c084e242f8"}],"isStopped":false}] -->';

/** What 8a014f21 stores for pull request 7, which replaces the server n2 with n4 in the inventory `hosts`. */
export const PLAN_RECORD = '';
