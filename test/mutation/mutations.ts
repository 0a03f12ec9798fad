// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the strings are source code
import type { Edit } from './mutate.js';

/** An edit that breaks one behaviour. Patterns contain code only, never the text of a comment or a message. */
export interface Mutation extends Edit {
  /** The row of the table of node behaviours in docs/development/testing.md. */
  readonly row?: number;
  readonly name: string;
  /** The test that must fail: its file, and a regular expression for its full title. */
  readonly test: { readonly file: string; readonly name: string };
}

const ENTRYPOINT = 'src/node/node-entrypoint.sh';
const CONDITION = 'src/node/fleet-role-is.sh';
const COMPOSE_FILES = 'src/hosts/compose/files.ts';
const DROP_IN = 'src/node/systemd/fleet-role.conf';

const entrypointTest = (name: string) => ({ file: 'test/node/entrypoint.test.ts', name });
const composeTest = (name: string) => ({ file: 'test/hosts/compose/files.test.ts', name });
const conditionTest = (name: string) => ({ file: 'test/node/systemd.test.ts', name });

const SCRIPT_ROWS: readonly Mutation[] = [
  {
    row: 1,
    name: 'any role is accepted',
    file: ENTRYPOINT,
    from: '[ "$words" = "$service" ] ||',
    to: '[ -n "$words" ] ||',
  },
  {
    row: 1,
    name: 'an empty role file counts as absent',
    file: ENTRYPOINT,
    from: 'if [ -e "$role_dir/role" ]; then',
    to: 'if [ -s "$role_dir/role" ]; then',
  },
  {
    row: 1,
    name: 'an absent role file counts as empty',
    file: ENTRYPOINT,
    from: 'if [ -e "$role_dir/role" ]; then',
    to: 'if true; then',
  },
  {
    row: 2,
    name: 'the tombstone is ignored',
    file: ENTRYPOINT,
    from: '[ -e "$server_dir/db/etcd/tombstone" ]',
    to: 'false',
  },
  {
    row: 2,
    name: 'the role file overrides the tombstone',
    file: ENTRYPOINT,
    from: '[ -e "$server_dir/db/etcd/tombstone" ]',
    to: '[ -e "$server_dir/db/etcd/tombstone" ] && [ ! -e "$role_dir/role" ]',
  },
  {
    row: 2,
    name: 'the tombstone stops an agent',
    file: ENTRYPOINT,
    from: '[ "$service" = server ] && [ -e "$server_dir/db/etcd/tombstone" ]',
    to: '[ -e "$server_dir/db/etcd/tombstone" ]',
  },
  {
    row: 3,
    name: 'no --cluster-init with a datastore',
    file: ENTRYPOINT,
    from: 'set -- "$@" --cluster-init',
    to: 'has_datastore || set -- "$@" --cluster-init',
  },
  {
    row: 4,
    name: 'a demoted server bootstraps',
    file: ENTRYPOINT,
    from: '[ -z "$join_url" ] && was_member',
    to: 'false',
  },
  {
    row: 4,
    name: 'a demoted server bootstraps on SQLite',
    file: ENTRYPOINT,
    from: '[ -z "$join_url" ] && was_member',
    to: '[ -z "$join_url" ] && was_member && [ "${K3S_DATASTORE:-}" != sqlite ]',
  },
  {
    row: 5,
    name: 'no --cluster-init on a first bootstrap',
    file: ENTRYPOINT,
    from: 'set -- "$@" --cluster-init',
    to: '! has_datastore || set -- "$@" --cluster-init',
  },
  {
    row: 6,
    name: 'only the file lifts the refusal',
    file: ENTRYPOINT,
    from: '[ -z "$join_url" ] && was_member',
    to: '[ ! -s "$role_dir/join-url" ] && was_member',
  },
  {
    row: 6,
    name: 'only the environment lifts the refusal',
    file: ENTRYPOINT,
    from: '[ -z "$join_url" ] && was_member',
    to: '[ -z "${K3S_JOIN_SERVER_URL:-}" ] && was_member',
  },
  {
    row: 7,
    name: 'the environment takes precedence',
    file: ENTRYPOINT,
    from: 'join_url=$words',
    to: 'join_url=${K3S_JOIN_SERVER_URL:-$words}',
  },
  {
    row: 8,
    name: 'the server always waits for the host in the environment',
    file: ENTRYPOINT,
    from: 'host=${join_url#https://}',
    to: 'host=${K3S_JOIN_SERVER_URL#https://}',
  },
  { row: 8, name: 'the server does not wait', file: ENTRYPOINT, from: 'do await_join_host', to: 'do' },
  {
    row: 9,
    name: 'the tombstone is ignored',
    file: CONDITION,
    from: 'if … "$server_dir/db/etcd/tombstone"; then',
    to: 'if false; then',
  },
  {
    row: 10,
    name: 'the drop-in always passes the default directory',
    file: DROP_IN,
    from: '"@DATA_DIR@"',
    to: '/var/lib/rancher/k3s',
  },
  {
    row: 10,
    name: 'the condition looks in the wrong directory',
    file: CONDITION,
    from: 'server_dir=$2/server',
    to: 'server_dir=$2',
  },
  {
    row: 13,
    name: 'Tailscale starts before the guards',
    file: ENTRYPOINT,
    from: 'guards if [ "$service" = server ]; then',
    to: 'if [ "$service" = server ]; then',
  },
  {
    row: 13,
    name: 'the Headscale loop skips the guards',
    file: ENTRYPOINT,
    from: 'until mesh_is_ready; do guards',
    to: 'until mesh_is_ready; do',
  },
  { row: 14, name: 'SIGTERM is not handled', file: ENTRYPOINT, from: 'trap stop TERM INT', to: 'trap stop INT' },
  { row: 14, name: 'SIGINT is not handled', file: ENTRYPOINT, from: 'trap stop TERM INT', to: 'trap stop TERM' },
  { row: 14, name: 'sleep replaces the shell', file: ENTRYPOINT, from: 'pause 3600', to: 'exec sleep 3600' },
  { row: 14, name: 'a foreground sleep delays the handler', file: ENTRYPOINT, from: 'pause 3600', to: 'sleep 3600' },
  { row: 14, name: 'idling ends by itself', file: ENTRYPOINT, from: 'pause 3600', to: 'pause 3600; exit 0' },
].map((edit) => ({ ...edit, test: { file: 'test/node/required.test.ts', name: `row ${edit.row}:` } }));

const COMPOSE_ROWS: readonly Mutation[] = [
  {
    row: 11,
    name: 'the mount is writable',
    file: COMPOSE_FILES,
    from: 'read_only: true',
    to: 'read_only: false',
    test: composeTest('the override is listed'),
  },
  {
    row: 11,
    name: "the mount is writable in the collection's project",
    file: COMPOSE_FILES,
    from: '${ROLE_MOUNT}:ro',
    to: '${ROLE_MOUNT}',
    test: composeTest("in the collection's project"),
  },
  {
    row: 11,
    name: 'the mount has another target',
    file: COMPOSE_FILES,
    from: 'target: ${ROLE_MOUNT},',
    to: 'target: ${ROLE_MOUNT}.d,',
    test: composeTest('the override is listed'),
  },
  {
    row: 11,
    name: 'only one service gets the mount',
    file: COMPOSE_FILES,
    from: 'Object.entries(definitions).map(',
    to: 'Object.entries(definitions).slice(0, 1).map(',
    test: composeTest('the override is listed'),
  },
  {
    row: 12,
    name: 'the override is not listed when the controller is on',
    file: COMPOSE_FILES,
    from: 'text: `COMPOSE_FILE=${value}`',
    to: "text: `COMPOSE_FILE=${files.join(':')}`",
    test: composeTest('the override is listed'),
  },
  {
    row: 12,
    name: 'the override stays listed when the controller is off',
    file: COMPOSE_FILES,
    from: '${editEnvScript(editsToUnlistOverride(project))}',
    to: '',
    test: composeTest('controller off'),
  },
  {
    row: 12,
    name: 'the override file stays',
    file: COMPOSE_FILES,
    from: 'rm -f ${OVERRIDE}',
    to: 'true',
    test: composeTest('controller off'),
  },
  {
    row: 12,
    name: 'an eligible host loses the override',
    file: 'src/fleet/collection-override.ts',
    from: 'eligible === true',
    to: 'false',
    test: composeTest('controller off'),
  },
  {
    row: 12,
    name: 'a pinned host loses the override',
    file: 'src/fleet/collection-override.ts',
    from: '|| pinned',
    to: '',
    test: composeTest('controller off'),
  },
  {
    row: 12,
    name: 'removing the override recreates containers',
    file: COMPOSE_FILES,
    from: 'rm -f ${OVERRIDE}',
    to: 'rm -f ${OVERRIDE} && docker compose up --detach',
    test: composeTest('controller off'),
  },
  {
    row: 12,
    name: 'a cluster that was never managed is written to',
    file: 'src/plan/stop-managing.ts',
    from: '!wasManaged ||',
    to: '',
    test: { file: 'test/plan/collection.test.ts', name: 'only from a cluster that fleet-role has managed' },
  },
];

const OTHER_GUARDS: readonly Mutation[] = [
  {
    name: 'entrypoint: an unreadable role file counts as absent',
    file: ENTRYPOINT,
    from: 'read_words "$role_dir/role" || words=',
    to: 'read_words "$role_dir/role" || words=$service',
    test: entrypointTest('an unreadable role file allows neither role'),
  },
  {
    name: 'entrypoint: an invalid join URL counts as none',
    file: ENTRYPOINT,
    from: 'grep -qxE "$pattern" || idle "…"',
    to: 'grep -qxE "$pattern" || join_url=',
    test: entrypointTest('http://node1:6443 is rejected'),
  },
  {
    name: 'entrypoint: an unreadable join-url file counts as none',
    file: ENTRYPOINT,
    from: 'read_words "$role_dir/join-url" || idle',
    to: 'read_words "$role_dir/join-url" || :',
    test: entrypointTest('an unreadable file is rejected'),
  },
  {
    name: 'entrypoint: the recorded cluster is ignored',
    file: ENTRYPOINT,
    from: '! read_words "$role_dir/cluster" || [ -n "$words" ]',
    to: 'false',
    test: entrypointTest('is refused when it has a recorded cluster ID'),
  },
  {
    name: 'entrypoint: an empty db directory counts as a datastore',
    file: ENTRYPOINT,
    from: '[ -d "$server_dir/db/etcd/member/wal" ]',
    to: '[ -d "$server_dir/db" ]',
    test: entrypointTest('is refused when it has an archived datastore'),
  },
  {
    name: 'entrypoint: joining needs no token',
    file: ENTRYPOINT,
    from: '[ -n "$join_url" ] && ! has_token',
    to: 'false',
    test: entrypointTest('an empty configuration provides no token'),
  },
  {
    name: 'entrypoint: a first bootstrap probes no peer',
    file: ENTRYPOINT,
    from: 'for address in …; do',
    to: 'for address in; do',
    test: entrypointTest('is refused when a probe returns pong'),
  },
  {
    name: 'entrypoint: a 401 counts as no cluster',
    file: ENTRYPOINT,
    from: "*'he connection to the server'*) continue",
    to: '*) continue',
    test: entrypointTest('is refused when a probe returns 401'),
  },
  {
    name: 'entrypoint: the guards are not repeated before the start',
    file: ENTRYPOINT,
    from: 'guards start_on_mesh',
    to: 'start_on_mesh',
    test: entrypointTest('the guards run again'),
  },
  {
    name: 'entrypoint: a joining server starts off the mesh',
    file: ENTRYPOINT,
    from: 'if [ -n "$join_url" ] && ! has_datastore; then',
    to: 'if false; then',
    test: entrypointTest('never starts a joining server without the mesh'),
  },
  {
    name: 'condition: any role is accepted',
    file: CONDITION,
    from: '[ "$named" = "$role" ]',
    to: '[ -n "$named" ]',
    test: conditionTest('a unit that starts k3s server, and a role file that holds "agent'),
  },
  {
    name: 'condition: every unit counts as a server',
    file: CONDITION,
    from: 'role=$word',
    to: 'role=server',
    test: conditionTest('a unit that starts k3s agent, and a role file that holds "server'),
  },
  {
    name: 'condition: a flag hides the role',
    file: CONDITION,
    from: 'unknown:-*) ;;',
    to: '',
    test: conditionTest('a flag before the role does not hide it'),
  },
  {
    name: 'condition: a unit with an unknown command starts',
    file: CONDITION,
    from: 'exit 255',
    to: 'exit 0',
    test: conditionTest('a missing ExecStart causes a retry'),
  },
  {
    name: 'condition: a demoted datastore is ignored',
    file: CONDITION,
    from: '"$server_dir/db.demoted"',
    to: '/nonexistent',
    test: conditionTest('a server without a datastore > with an archived datastore'),
  },
  {
    name: 'condition: the recorded cluster is ignored',
    file: CONDITION,
    from: '"$role_dir/cluster"',
    to: '/nonexistent',
    test: conditionTest('a server without a datastore > with a recorded cluster ID'),
  },
  {
    name: 'condition: an empty db directory counts as a datastore',
    file: CONDITION,
    from: '[ -d "$server_dir/db/etcd/member/wal" ]',
    to: '[ -d "$server_dir/db" ]',
    test: conditionTest('a server without a datastore > with empty datastore directories'),
  },
  {
    name: 'condition: joining needs no token',
    file: CONDITION,
    from: '*K3S_URL=https://*K3S_TOKEN=?*)',
    to: '*K3S_URL=https://*)',
    test: conditionTest('a server without a datastore > with a URL and no token'),
  },
];

const scriptTest = (name: string) => ({ file: 'test/node/recover-datastore.test.ts', name });
const modelTest = (name: string) => ({ file: 'test/model/recover.test.ts', name });

const RECOVERY: readonly Mutation[] = [
  {
    name: 'recovery: a finished reset is repeated',
    file: 'src/node/recover-datastore.sh',
    from: '[ ! -e "$backup/reset-finished" ] || return 0',
    to: ':',
    test: scriptTest('runs once'),
  },
  {
    name: "recovery: a snapshot's checksum is ignored",
    file: 'src/node/recover-datastore.sh',
    from: '[ "${actual%% *}" =',
    to: 'true || [ "" =',
    test: scriptTest('altered'),
  },
  {
    name: 'recovery: servers keep running during the reset',
    file: 'src/plan/recovery/steps.ts',
    from: 'mayBeServer(host) && isOld(host)',
    to: 'host === survivor && isOld(host)',
    test: modelTest('five servers.*planned steps'),
  },
  {
    name: 'recovery: the marker does not block an apply',
    file: 'src/plan/recovery/superseded.ts',
    from: 'pending[0] !== undefined',
    to: 'false',
    test: modelTest('three servers.*killed'),
  },
  {
    name: 'recovery: the larger side is preferred',
    file: 'src/state/members.ts',
    from: '!this.recoveries.oldServers.has(name)',
    to: 'true',
    test: modelTest('are reported'),
  },
  {
    name: 'recovery: old servers are started to regain quorum',
    file: 'src/plan/restore-quorum.ts',
    from: 'certain.includes(host)',
    to: 'host.hasEtcdDatastore',
    test: modelTest('recovered server alone'),
  },
  {
    name: 'recovery: a run goes on after a takeover',
    file: 'src/reconcile/execute-step.ts',
    from: 'recoveryFilesOf(current).marker?.run !== host.recovery.marker?.run',
    to: 'false',
    test: modelTest('takes over'),
  },
];

const MANDATE = 'src/reconcile/mandate.ts';
const mandateTest = (name: string) => ({ file: 'test/reconcile/mandate.test.ts', name });

const WORKLOADS: readonly Mutation[] = [
  {
    name: 'workloads: DNS is evicted before its replacement is ready',
    file: 'src/cluster/drain.ts',
    from: 'recorded.ok && hasDns ?',
    to: 'false ?',
    test: { file: 'test/cluster/system-pods.test.ts', name: 'only once its replacement' },
  },
  {
    name: 'workloads: a Deployment is not followed',
    file: 'src/state/baseline.ts',
    from: 'set?.controller ? workloadKey(pod.namespace, set.controller) : own',
    to: 'own',
    test: { file: 'test/cluster/baseline.test.ts', name: 'followed through' },
  },
  {
    name: 'workloads: a missing pod counts as recovered',
    file: 'src/state/baseline.ts',
    from: 'Math.max(before, pods.length)',
    to: 'pods.length',
    test: { file: 'test/cluster/baseline.test.ts', name: 'while its owner exists' },
  },
  {
    name: 'workloads: placement ignores volumes',
    file: 'src/state/scheduling.ts',
    from: 'this.#residents.get(node.name), volumes)',
    to: 'this.#residents.get(node.name))',
    test: { file: 'test/preflight/placement.test.ts', name: 'local volume' },
  },
];

const TRUST: readonly Mutation[] = [
  {
    name: 'mandate: the executor ignores the check',
    file: 'src/reconcile/execute.ts',
    from: 'if (!needsMandate(step)) return true;',
    to: 'return true;',
    test: mandateTest('refuses the Node of a listed agent'),
  },
  {
    name: 'mandate: a declared server may lose its member',
    file: MANDATE,
    from: 'staysServer(entry) && !isRejoined(subject) && !undoesPromotion',
    to: 'false',
    test: mandateTest('refuses the member of a declared server'),
  },
  {
    name: "mandate: a member's datastore may be moved",
    file: MANDATE,
    from: 'return member === undefined ? null :',
    to: 'return true ? null :',
    test: mandateTest('refuses the datastore'),
  },
  {
    name: 'mandate: a healthy voter may be stopped',
    file: MANDATE,
    from: 'if (!isCalledFor)',
    to: 'if (false)',
    test: mandateTest('refuses a stop of a healthy voter'),
  },
  {
    name: "mandate: a step may use another host's name",
    file: MANDATE,
    from: 'return owner === undefined ? null :',
    to: 'return true ? null :',
    test: mandateTest('keeps the member'),
  },
  {
    name: 'trust: a silent host is taken for a server that works',
    file: 'src/state/node-names.ts',
    from: 'nodes.get(node)?.ready !== true',
    to: 'true',
    test: { file: 'test/model/wrong-hosts.test.ts', name: 'not taken for a working server' },
  },
  {
    name: "trust: an agent's record of a recovery is believed",
    file: 'src/state/recovery-history.ts',
    from: 'const opposed = this.#findOldServers(file);',
    to: 'const opposed = []; return true;',
    test: { file: 'test/model/wrong-hosts.test.ts', name: 'under systemd.*record of a drill' },
  },
  {
    name: 'trust: a candidate chooses which file is read from a server',
    file: 'src/hosts/systemd/named-files.ts',
    from: 'paths.filter((path) => usedByPeer.has(path))',
    to: 'paths',
    test: { file: 'test/hosts/systemd/named-files.test.ts', name: 'a server is not asked' },
  },
  {
    name: "trust: an agent's path replaces a file of a demoted server",
    file: 'src/hosts/systemd/agent-paths.ts',
    from: 'if (digest === null)',
    to: 'if (true)',
    test: { file: 'test/hosts/systemd/agent-paths.test.ts', name: 'a demotion is refused' },
  },
  {
    name: "trust: one agent's command counts as common",
    file: 'src/state/agent-commands.ts',
    from: 'Math.max(1, agents.length / 2)',
    to: '0',
    test: { file: 'test/state/agent-commands.test.ts', name: 'a dry run follows' },
  },
  {
    name: 'trust: keys are purged in an unhealthy cluster',
    file: 'src/status/purge-plan.ts',
    from: 'healthy && voters?.healthy === voters?.total && ',
    to: '',
    test: { file: 'test/commands/purge-keys.test.ts', name: 'is refused' },
  },
  {
    name: 'trust: a purge relies on what it saw before the prompt',
    file: 'src/reconcile/purge-keys.ts',
    from: 'await assessPurge(options);',
    to: 'confirmed;',
    test: { file: 'test/commands/purge-keys.test.ts', name: 'at the prompt' },
  },
];

const VOLUMES: readonly Mutation[] = [
  {
    name: 'volumes: an older copy is served if there is nothing to copy',
    file: 'src/hosts/compose/storage.sh',
    from: 'mkdir -p "$to" && retire "$to"',
    to: 'mkdir -p "$to"',
    test: { file: 'test/hosts/compose/storage.test.ts', name: 'an older copy is set aside' },
  },
  {
    name: 'volumes: the holder file counts after the new role has started',
    file: 'src/hosts/compose/storage-holder.ts',
    from: "files.get('role') === ''",
    to: 'true',
    test: { file: 'test/hosts/compose/storage.test.ts', name: 'only behind the fence' },
  },
  {
    name: "volumes: a claim's only data is set aside",
    file: 'src/preflight/node-storage.ts',
    from: 'isDuplicate || claimed.length === 0',
    to: 'true',
    test: { file: 'test/reconcile/node-storage.test.ts', name: 'the only copy' },
  },
];

const TURNS: readonly Mutation[] = [
  {
    name: 'turns: a rollout does not verify the node',
    file: 'src/plan/rollout.ts',
    from: 'next && asHostPlan(next)',
    to: 'null',
    test: { file: 'test/model/shared-turn.test.ts', name: 'returns with another address' },
  },
  {
    name: 'turns: a rollout may change the version',
    file: 'src/preflight/scope.ts',
    from: 'this.has(host, restartsService)',
    to: 'false',
    test: { file: 'test/model/shared-turn.test.ts', name: 'the newer image' },
  },
  {
    name: 'turns: a server probes only its own name before a bootstrap',
    file: 'src/hosts/compose/server-settings.ts',
    from: '...serverAddresses, ',
    to: '',
    test: { file: 'test/hosts/compose/runtime.test.ts', name: 'still probes the other servers' },
  },
];

const lostTest = (name: string) => ({ file: 'test/commands/lost-host.test.ts', name });

const LOST_HOSTS: readonly Mutation[] = [
  {
    name: 'lost: etcd is not asked',
    file: 'src/state/host-facts.ts',
    from: "this.memberActivity === 'silent'",
    to: 'true',
    test: lostTest('etcd still hears'),
  },
  {
    name: 'lost: a host whose sshd answers is lost',
    file: 'src/state/host-facts.ts',
    from: '!this.isDeclaredLost || this.answersSsh',
    to: '!this.isDeclaredLost',
    test: lostTest('its sshd answers'),
  },
  {
    name: 'lost: a name counts in later edits',
    file: 'src/state/lost-hosts.ts',
    from: 'base.valid &&',
    to: 'false &&',
    test: lostTest('only in the edit'),
  },
];

const takeOutTest = (name: string) => ({ file: 'test/commands/take-out.test.ts', name });

const TAKEN_OUT: readonly Mutation[] = [
  {
    name: 'taken out: a second server may stop',
    file: 'src/plan/rules/taken-out.ts',
    from: 'each !== host && each.isMember',
    to: 'false',
    test: takeOutTest('no second server stops'),
  },
  {
    name: 'taken out: an apply ends the turn',
    file: 'src/plan/turn/end.ts',
    from: ' && !host.isTakenOut',
    to: '',
    test: takeOutTest('through a power cycle'),
  },
];

export const MUTATIONS: readonly Mutation[] = [
  ...SCRIPT_ROWS,
  ...COMPOSE_ROWS,
  ...OTHER_GUARDS,
  ...RECOVERY,
  ...TRUST,
  ...WORKLOADS,
  ...VOLUMES,
  ...TURNS,
  ...LOST_HOSTS,
  ...TAKEN_OUT,
];
