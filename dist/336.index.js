export const id = 336;
export const ids = [336];
export const modules = {

/***/ 16336:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  runInit: () => (/* binding */ runInit)
});

// EXTERNAL MODULE: ./lib/core/messages/errors.js
var errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/core/messages/option-names.js
var option_names = __webpack_require__(38758);
// EXTERNAL MODULE: ./lib/core/report/formats/code-reference.js
var code_reference = __webpack_require__(84616);
// EXTERNAL MODULE: ./lib/core/settings/settings.js + 1 modules
var settings_settings = __webpack_require__(19633);
// EXTERNAL MODULE: ./lib/core/text/lists.js
var lists = __webpack_require__(35498);
// EXTERNAL MODULE: ./lib/engine/commands/invocation/io.js
var invocation_io = __webpack_require__(84078);
// EXTERNAL MODULE: ./lib/engine/commands/progress/progress.js + 1 modules
var progress_progress = __webpack_require__(95175);
// EXTERNAL MODULE: ./lib/engine/revisions/secrets/confidential.js + 4 modules
var secrets_confidential = __webpack_require__(83349);
// EXTERNAL MODULE: ./lib/workstation/environment/github-cli.js
var github_cli = __webpack_require__(47525);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/edit-diff.js + 2 modules
var edit_diff = __webpack_require__(68053);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/group-all.js
var group_all = __webpack_require__(92847);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/plain-secrets.js
var plain_secrets = __webpack_require__(43498);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/project.js + 1 modules
var inventory_editor_project = __webpack_require__(61047);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/unpublished.js
var unpublished = __webpack_require__(66885);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/workspace.js
var inventory_editor_workspace = __webpack_require__(5419);
// EXTERNAL MODULE: ./lib/workstation/terminal/live-progress.js
var live_progress = __webpack_require__(23302);
// EXTERNAL MODULE: ./lib/workstation/terminal/print.js
var print = __webpack_require__(635);
// EXTERNAL MODULE: external "node:child_process"
var external_node_child_process_ = __webpack_require__(31421);
// EXTERNAL MODULE: external "node:fs"
var external_node_fs_ = __webpack_require__(73024);
// EXTERNAL MODULE: external "node:os"
var external_node_os_ = __webpack_require__(48161);
// EXTERNAL MODULE: external "node:path"
var external_node_path_ = __webpack_require__(76760);
// EXTERNAL MODULE: external "node:util"
var external_node_util_ = __webpack_require__(57975);
// EXTERNAL MODULE: ./node_modules/p-limit/index.js + 1 modules
var p_limit = __webpack_require__(70370);
// EXTERNAL MODULE: ./lib/adapters/hosts/ssh/client.js + 1 modules
var client = __webpack_require__(55583);
// EXTERNAL MODULE: ./lib/core/fleet/fleet.js
var fleet_fleet = __webpack_require__(50264);
// EXTERNAL MODULE: ./lib/core/fleet/topology/connection-warnings.js
var connection_warnings = __webpack_require__(35930);
// EXTERNAL MODULE: ./lib/core/messages/problem.js
var problem = __webpack_require__(64887);
// EXTERNAL MODULE: ./lib/workstation/environment/ansible-config.js
var ansible_config = __webpack_require__(29708);
// EXTERNAL MODULE: ./lib/workstation/environment/ssh-settings.js
var ssh_settings = __webpack_require__(79377);
;// CONCATENATED MODULE: ./lib/workstation/init/access/logins.js
var __addDisposableResource = (undefined && undefined.__addDisposableResource) || function (env, value, async) {
    if (value !== null && value !== void 0) {
        if (typeof value !== "object" && typeof value !== "function") throw new TypeError("Object expected.");
        var dispose, inner;
        if (async) {
            if (!Symbol.asyncDispose) throw new TypeError("Symbol.asyncDispose is not defined.");
            dispose = value[Symbol.asyncDispose];
        }
        if (dispose === void 0) {
            if (!Symbol.dispose) throw new TypeError("Symbol.dispose is not defined.");
            dispose = value[Symbol.dispose];
            if (async) inner = dispose;
        }
        if (typeof dispose !== "function") throw new TypeError("Object not disposable.");
        if (inner) dispose = function() { try { inner.call(this); } catch (e) { return Promise.reject(e); } };
        env.stack.push({ value: value, dispose: dispose, async: async });
    }
    else if (async) {
        env.stack.push({ async: true });
    }
    return value;
};
var __disposeResources = (undefined && undefined.__disposeResources) || (function (SuppressedError) {
    return function (env) {
        function fail(e) {
            env.error = env.hasError ? new SuppressedError(e, env.error, "An error was suppressed during disposal.") : e;
            env.hasError = true;
        }
        var r, s = 0;
        function next() {
            while (r = env.stack.pop()) {
                try {
                    if (!r.async && s === 1) return s = 0, env.stack.push(r), Promise.resolve().then(next);
                    if (r.dispose) {
                        var result = r.dispose.call(r.value);
                        if (r.async) return s |= 2, Promise.resolve(result).then(next, function(e) { fail(e); return next(); });
                    }
                    else s |= 1;
                }
                catch (e) {
                    fail(e);
                }
            }
            if (s === 1) return env.hasError ? Promise.reject(env.error) : Promise.resolve();
            if (env.hasError) throw env.error;
        }
        return next();
    };
})(typeof SuppressedError === "function" ? SuppressedError : function (error, suppressed, message) {
    var e = new Error(message);
    return e.name = "SuppressedError", e.error = error, e.suppressed = suppressed, e;
});














function withSshDefaults(session, { checkout, source }) {
    const { io, settings } = session;
    if (io.workstation === undefined)
        return session;
    const config = (0,ansible_config/* readAnsibleConfig */.F)([process.cwd(), (0,external_node_path_.join)(checkout.root, source.path)], io.logger);
    const readInput = (name) => (name === 'ssh-user' ? (settings.sshUser ?? '') : '');
    const found = (0,ssh_settings/* readSshSettings */.u)(readInput, config).workstation ?? io.workstation;
    const { defaultUser, defaultUserError, defaultPort, defaultKeyFile } = found;
    const workstation = { ...io.workstation, defaultUser, defaultUserError, defaultPort, defaultKeyFile };
    return { ...session, io: { ...io, workstation } };
}
async function planAccess(fleet, io, chosenUser) {
    const hosts = (0,fleet_fleet/* allHosts */.FD)(fleet);
    const lost = fleet.clusters.flatMap(({ lostHosts }) => lostHosts ?? []);
    const sshHosts = hosts.filter(({ connection, connectionProblem }) => connection.type === 'ssh' && connectionProblem === null);
    const effective = await effectiveSettings(sshHosts, io);
    const localSetting = (host, keyword) => effective.get(host)?.get(keyword) ?? null;
    const hostWithoutUser = sshHosts.find(({ connection }) => connection.user === null);
    const localUser = hostWithoutUser === undefined ? null : localSetting(hostWithoutUser, 'user');
    const sshUser = chosenUser ?? localUser;
    const all = [
        ...sshHosts.flatMap((host) => listJumpLogins(host, sshUser)),
        ...sshHosts.map((host) => loginOf(host, sshUser, lost.includes(host.name))),
    ];
    const accountOf = ({ connection: { user, host, port }, jumps }) => `${user} ${host} ${port} ${jumps}`;
    const logins = [...new Map(all.map((each) => [accountOf(each), each])).values()];
    const unread = connectionProblems(hosts.filter(({ name }) => !lost.includes(name)));
    const warnings = [
        ...warnOfLocalSettings(sshHosts, localSetting),
        ...warnOfLocalConnections(hosts),
        ...unread,
        ...warnOfMissingUsers(logins),
    ];
    return { logins, unread, sshUser, warnings };
}
function directConnections(logins) {
    return logins.flatMap(({ jumps, connection }) => (jumps.length === 0 ? connection : []));
}
function loginOf(target, sshUser, isLost = false) {
    const connection = { ...target.connection, user: target.connection.user ?? sshUser };
    return { name: target.name, jumps: jumpsOf(target), isLost, connection };
}
function listJumpLogins(host, sshUser) {
    return jumpsOf(host).map((hop, index, hops) => loginOf(parseHop(hop, hops.slice(0, index)), sshUser));
}
function warnOfLocalSettings(hosts, localSetting) {
    const withoutUser = hosts.filter(({ connection }) => connection.user === null);
    const localUsers = new Set(withoutUser.map((host) => localSetting(host, 'user')));
    const hasLocalProxy = (host) => localSetting(host, 'proxyjump') !== null || localSetting(host, 'proxycommand') !== null;
    const affectedHosts = {
        ansible_user: localUsers.size > 1 ? withoutUser : [],
        ansible_host: hosts.filter((host) => localSetting(host, 'hostname')?.toLowerCase() !== host.connection.host.toLowerCase()),
        ansible_port: hosts.filter((host) => localSetting(host, 'port') !== String(host.connection.port)),
        'ProxyJump in ansible_ssh_common_args': hosts.filter((host) => jumpsOf(host).length === 0 && hasLocalProxy(host)),
    };
    return Object.entries(affectedHosts)
        .filter(([, affected]) => affected.length > 0)
        .map(([variable, affected]) => `The workflow does not read the local settings that reach ${(0,lists/* formatList */.ki)((0,lists/* namesOf */.eZ)(affected))}. Set ${variable} in the inventory.`);
}
function warnOfLocalConnections(hosts) {
    const names = (0,lists/* namesOf */.eZ)(hosts.filter(({ connection }) => connection.type === 'local'));
    if (names.length === 0)
        return [];
    return [`In a workflow, ansible_connection: local means the runner itself. Use SSH for ${(0,lists/* formatList */.ki)(names)}.`];
}
function warnOfMissingUsers(logins) {
    const hosts = new Set(logins.flatMap(({ connection: { user, host } }) => (user === null ? host : [])));
    return [...hosts].map((host) => `The jump host ${host} has no user. Write it as USER@${host} in the inventory.`);
}
function connectionProblems(hosts) {
    return (0,connection_warnings/* mergeByVariable */.E)(hosts.flatMap(({ connectionProblem }) => connectionProblem ?? [])).map(problem/* withLocation */.w4);
}
function jumpsOf({ connection }) {
    const value = connection.options.find(({ keyword }) => keyword === 'ProxyJump')?.value ?? 'none';
    return value === 'none' ? [] : value.split(',');
}
function parseHop(hop, jumps) {
    const [, user = null, address = hop] = /^(.*)@(.*)$/.exec(hop) ?? [];
    const [, host = address, port] = /^\[(.*)\](?::(\d+))?$/.exec(address) ?? /^([^:]*):(\d+)$/.exec(address) ?? [];
    const options = jumps.length === 0 ? [] : [{ keyword: 'ProxyJump', value: jumps.join() }];
    const account = { host, port: Number(port ?? 22), hasExplicitPort: port !== undefined, user };
    return { name: host, connection: { ...account, type: 'ssh', become: false, keyFile: null, options } };
}
async function effectiveSettings(hosts, { temp, logger, workstation }) {
    const env_1 = { stack: [], error: void 0, hasError: false };
    try {
        const options = {
            temp,
            logger,
            workstation,
            privateKeys: [],
            knownHosts: null,
            sshUser: null,
            useInventoryKeyFiles: false,
        };
        const directory = __addDisposableResource(env_1, (0,external_node_fs_.mkdtempDisposableSync)((0,external_node_path_.join)(temp, 'fleet-role-')), false);
        const cwd = (0,external_node_path_.join)(directory.path, 'ssh');
        const read = async ({ name, connection }) => {
            const args = ['-G', ...(0,client/* sshArguments */.dP)(name, connection, options)];
            const { stdout } = await (0,external_node_util_.promisify)(external_node_child_process_.execFile)('ssh', args, { cwd }).catch((error) => {
                throw new errors/* UserError */.yo(`Cannot read the SSH settings for ${name}: ${error.stderr?.trim() || error.message}. Check the OpenSSH client and its configuration.`);
            });
            return new Map([...stdout.matchAll(/^(\w+) (.*)$/gm)].map(([, key = '', value = '']) => [key, value]));
        };
        const limit = (0,p_limit/* default */.A)(2 * (0,external_node_os_.availableParallelism)());
        (0,client/* writeSshFiles */.RO)(cwd, options);
        return new Map(await limit.map(hosts, async (host) => [host, await read(host)]).finally(limit.clearQueue));
    }
    catch (e_1) {
        env_1.error = e_1;
        env_1.hasError = true;
    }
    finally {
        __disposeResources(env_1);
    }
}

// EXTERNAL MODULE: ./lib/core/fleet/join-urls.js
var join_urls = __webpack_require__(11457);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/search.js
var search = __webpack_require__(43268);
;// CONCATENATED MODULE: ./lib/workstation/init/inventory/api-endpoint.js



const ENDPOINT = 'api_endpoint';
function declarableAddress({ fleet, checkout, inventory, ignored }) {
    const shared = fleet.clusters[0]?.sharedAddress;
    if (shared === undefined || shared.endpoint === null || shared.isConfidential)
        return undefined;
    if (!fleet.clusters.every(({ sharedAddress }) => sharedAddress?.endpoint === shared.endpoint))
        return undefined;
    if (inventory.locked.size > 0 || ignored.some((path) => !path.endsWith('ansible.cfg')))
        return undefined;
    return (0,search/* trackedFilesWith */.s)(checkout, [ENDPOINT]).length === 0 ? shared : undefined;
}
async function offerEndpoint({ variable, address, endpoint }, joinUrls, questions) {
    const decline = (reason) => {
        (0,print/* say */.c)(`${reason}To keep plans from warning about ${variable}, set ${ENDPOINT}: "" for the group all.`);
        return null;
    };
    if (joinUrls !== null && !joinUrls.some((url) => (0,join_urls/* parseJoinUrl */.lg)(url)?.host === address))
        return decline(`No node joins through ${address}. `);
    const isObserved = joinUrls !== null;
    if (questions !== null) {
        const question = `Do the nodes join through ${address} (${variable})? If so, init sets ${ENDPOINT}.`;
        return (await questions.confirm(question, isObserved)) ? endpoint : decline('');
    }
    if (isObserved)
        return endpoint;
    (0,print/* say */.c)(`It is unknown whether the nodes join through ${address} (${variable}), so ${ENDPOINT} stays unset, and plans will warn about that. To find out, run init again with --observe.`);
    return null;
}

// EXTERNAL MODULE: ./lib/adapters/github/events.js
var events = __webpack_require__(73841);
// EXTERNAL MODULE: ./lib/core/fleet/read-fleet.js
var read_fleet = __webpack_require__(77263);
// EXTERNAL MODULE: ./lib/core/fleet/variables.js
var fleet_variables = __webpack_require__(71185);
// EXTERNAL MODULE: ./lib/core/report/document.js + 2 modules
var report_document = __webpack_require__(28075);
// EXTERNAL MODULE: ./lib/core/report/sections/topology.js
var topology = __webpack_require__(18218);
// EXTERNAL MODULE: ./lib/engine/commands/invocation/confidential-output.js
var confidential_output = __webpack_require__(71896);
// EXTERNAL MODULE: ./lib/engine/commands/invocation/context.js + 21 modules
var invocation_context = __webpack_require__(78856);
// EXTERNAL MODULE: ./lib/engine/commands/status.js
var commands_status = __webpack_require__(94399);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/ignored-files.js
var ignored_files = __webpack_require__(88142);
;// CONCATENATED MODULE: ./lib/workstation/init/interrupt.js


const CANCELLED = 'Cancelled. To continue, run this again.';
async function cancelOnInterrupt(work) {
    const cancel = new AbortController();
    const abort = () => cancel.abort(new errors/* UserError */.yo(CANCELLED));
    for (const signal of invocation_io/* INTERRUPTS */.P)
        process.on(signal, abort);
    try {
        return await work(cancel.signal);
    }
    finally {
        for (const signal of invocation_io/* INTERRUPTS */.P)
            process.off(signal, abort);
    }
}

;// CONCATENATED MODULE: ./lib/workstation/init/inventory/compare-with-cluster.js

















async function offerComparison(session, project, pendingEdit, offeredAddress) {
    if (!(await wantsComparison(session))) {
        (0,print/* say */.c)('The hosts were not contacted. To check them, add --observe.');
        await warnAboutEditedRoles(session, project);
        return null;
    }
    const settings = { ...session.settings, inventory: project.inputs.inventory };
    let { repository } = session;
    if (pendingEdit !== null)
        repository = (0,inventory_editor_workspace/* withWorkTree */.yU)(repository, (0,ignored_files/* withEdits */.QU)(project.files, [pendingEdit]));
    return cancelOnInterrupt(async (signal) => {
        const context = await (0,invocation_context/* createContext */.q6)(settings, (0,events/* localRun */.p)(settings), { ...session.io, signal }, repository);
        return compareWithCluster(context, session.progress, offeredAddress);
    });
}
async function warnAboutEditedRoles({ repository }, project) {
    if (project.inventory.defines(fleet_variables/* PINS */.$x))
        return;
    const { fleet } = await (0,read_fleet/* readFleet */.p)(await repository.files(project.files.commit), project.inputs, null);
    const committed = new Map((0,fleet_fleet/* allHosts */.FD)(fleet).map(({ name, role }) => [name, role]));
    const edited = (0,fleet_fleet/* allHosts */.FD)(project.fleet).filter(({ name, role }) => (committed.get(name) ?? role) !== role);
    if (edited.length === 0)
        return;
    (0,print/* say */.c)(`Warning: an uncommitted edit changes the role of ${(0,lists/* listOf */.c3)(edited)}. An adoption needs the roles that run now, so undo a planned move before you commit.`);
}
async function wantsComparison({ options, settings, questions }) {
    if ('observe' in options)
        return settings.observe;
    if (questions === null)
        return false;
    return questions.confirm('Log in to the hosts to check this? Nothing is changed.', true);
}
async function compareWithCluster(context, progress, offeredAddress) {
    const io = { ...context.io, during: (...args) => progress.during(...args) };
    const assessments = [];
    const report = await (0,confidential_output/* withConfidentialOutput */.G)({ ...context, io }, (hiding) => (0,commands_status/* status */.h)(hiding, (each) => assessments.push(each)));
    if (report.status?.healthy !== true) {
        (0,print/* show */.W)((0,code_reference/* withCodeReference */.T)((0,report_document/* buildDocument */.a7)(report)));
        throw new errors/* UserError */.yo('The hosts could not be confirmed to match the inventory, so nothing was written. Fix the problems above, or run init with --no-observe.');
    }
    const lines = ['SSH and any required sudo work, and every host has its declared role.'];
    const joinUrls = [];
    for (const { input, observed } of assessments) {
        const { cluster } = input.desired;
        const datastore = report.status.clusters.find(({ name }) => name === cluster.name)?.datastore;
        if (datastore && datastore !== cluster.datastore) {
            lines.push(`Warning: ${cluster.name} runs on ${datastore}, not ${cluster.datastore}. Set github_runner_cluster_datastore: ${datastore}.`);
        }
        const urlsInUse = [...observed.hosts.values()].flatMap((host) => (host.kind === 'reached' ? host.joinUrl : []));
        joinUrls.push(...urlsInUse);
        const undeclared = findUndeclaredUrls(cluster, urlsInUse, offeredAddress);
        if (undeclared.length > 0) {
            lines.push(`Warning: nodes of ${cluster.name} join through ${(0,lists/* formatList */.ki)(undeclared)}, which the inventory does not declare. "fleet-role plan --observe" shows whether adoption changes that.`);
        }
    }
    if (context.io.signal.aborted)
        throw new errors/* UserError */.yo('Cancelled. Nothing was written.');
    (0,print/* say */.c)(...context.fleets.confidential.hide(lines));
    return joinUrls;
}
function findUndeclaredUrls(cluster, urls, offeredAddress) {
    const declared = ['', ...(0,topology/* listJoinUrls */.pX)(cluster), ...cluster.hosts.map(({ joinUrlFile }) => joinUrlFile)];
    return [...new Set(urls)].filter((url) => !declared.includes(url) && (0,join_urls/* parseJoinUrl */.lg)(url)?.host !== offeredAddress);
}

// EXTERNAL MODULE: ./lib/core/fleet/diff/version-edits.js
var version_edits = __webpack_require__(13950);
// EXTERNAL MODULE: ./lib/core/fleet/topology/assumptions.js
var assumptions = __webpack_require__(40144);
// EXTERNAL MODULE: ./lib/core/report/group-findings.js
var group_findings = __webpack_require__(68400);
;// CONCATENATED MODULE: ./lib/workstation/init/inventory/discovery-report.js





function discoveryBlocks(project, offersEndpoint, others) {
    const paragraphs = [
        describeInventory(project, others),
        ...project.fleet.clusters.map((cluster) => describeCluster(cluster, offersEndpoint)),
    ];
    return paragraphs.map((lines) => ({ kind: 'text', lines }));
}
function describeInventory({ fleet, inventory, source, inputs, ignored }, others) {
    const nodes = new Set((0,fleet_fleet/* allHosts */.FD)(fleet).map(({ name }) => name));
    const otherHosts = inventory.groups.namesOf('all').filter((name) => !nodes.has(name));
    const lines = [`Inventory: ${listAll(source.files)}`, `Ignored hosts: ${listAll(otherHosts)}`];
    if (others.length > 0)
        lines.push(`Other inventories with a k3s cluster (select one with -i): ${listAll(others)}`);
    const unused = inputs.agentGroups.filter((group) => inventory.groups.namesOf(group).some((host) => !nodes.has(host)));
    if (unused.length > 0)
        lines.push(`Warning: --agent-groups has hosts outside the cluster's parent group, which are ignored. To include them, add ${listAll(unused)} to that group's children, and run this init again.`);
    if (ignored.length > 0) {
        lines.push(`Warning: git ignores ${listAll(ignored)}. Ansible reads such files, but fleet-role does not. Commit any roles, addresses, SSH users and versions that they set, without the secrets, and run init again.`);
    }
    return lines;
}
function describeCluster(cluster, offersEndpoint) {
    const lines = [
        `Cluster: ${cluster.name}`,
        `Servers: ${listAll(cluster.servers)}`,
        `Agents: ${listAll((0,topology/* listAgentNames */.IO)(cluster))}`,
        `Join address: ${listAll((0,topology/* describeJoinUrls */._z)(cluster))}`,
        `Datastore: ${(0,topology/* describeDatastore */.$T)(cluster)}`,
    ];
    if ((0,assumptions/* isSqliteAssumed */.B8)(cluster))
        lines.push(`If the server runs etcd, as with --cluster-init, set ${assumptions/* DATASTORE */.SL}: etcd.`);
    const versions = new Set(cluster.hosts.flatMap(({ k3sVersion }) => k3sVersion?.text ?? []));
    for (const version of versions)
        lines.push(`k3s version: ${version}`);
    lines.push(cluster.discoverySummary);
    const unhandled = cluster.warnings.filter((warning) => !isHandledByInit(warning, offersEndpoint));
    const warnings = (0,group_findings/* groupFindings */.k)([...(0,version_edits/* oldVersionWarnings */.zE)(cluster.hosts), ...unhandled], cluster);
    return [...lines, ...warnings.map((item) => ({ ...item, text: `Warning: ${item.text}` }))];
}
function isHandledByInit({ code }, offersEndpoint) {
    if (code === 'playbook-drops-guards')
        return true;
    if (code === 'assumed-agent')
        return true;
    return offersEndpoint && code === 'undeclared-endpoint';
}
function listAll(names) {
    return names.join(', ') || 'none';
}

// EXTERNAL MODULE: ./lib/core/fleet/discovery/discovered-cluster.js
var discovered_cluster = __webpack_require__(99432);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/doubts.js
var doubts = __webpack_require__(25738);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/find-clusters.js + 2 modules
var find_clusters = __webpack_require__(35631);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/group-names.js
var group_names = __webpack_require__(759);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/pinned-clusters.js
var pinned_clusters = __webpack_require__(24839);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/pins.js
var pins = __webpack_require__(22577);
;// CONCATENATED MODULE: ./lib/core/fleet/discovery/propose-pins.js









function doubtedHosts(inventory, inputs) {
    const namedAgents = new Set(inputs.agentGroups.flatMap((group) => inventory.groups.namesOf(group)));
    return (0,find_clusters/* findClusters */.l)(inventory, inputs)
        .filter(({ isExplicit }) => !isExplicit)
        .flatMap((cluster) => (0,doubts/* doubtedMembers */.l)(inventory, cluster).map(({ name }) => name))
        .filter((name) => !namedAgents.has(name));
}
function proposePins(inventory, inputs, leftOut = []) {
    const impossible = (reason) => ({ kind: 'impossible', reason });
    const clusters = (0,find_clusters/* findClusters */.l)(inventory, inputs);
    const [problem] = clusters.flatMap(({ problems }) => problems);
    if (problem !== undefined)
        return impossible(problem.message);
    if (clusters.length === 0)
        return impossible(`No cluster was found. Set the ${(0,option_names/* option */.uK)('server-groups', 'agent-groups')}.`);
    if (inventory.defines(fleet_variables/* PINS */.$x)) {
        const pinned = (0,find_clusters/* findClusters */.l)(inventory, { clusterGroups: [], serverGroups: [], agentGroups: [] });
        if (clusters.every(({ members }) => pinned.some((other) => hasMembers(other, members))))
            return { kind: 'pinned' };
    }
    const entries = [];
    for (const cluster of clusters) {
        const { name } = cluster;
        const members = cluster.members.filter((member) => !leftOut.includes(member.name));
        const pin = candidatePins(inventory, cluster, members).find((pin) => hasMembers((0,pinned_clusters/* pinnedCluster */.fe)(inventory, { name, pin, location: discovered_cluster/* NO_LOCATION */.Yj }, find_clusters/* discoverWithoutPins */.Q), members));
        if (pin === undefined)
            return impossible(members.length < cluster.members.length
                ? `${fleet_variables/* PINS */.$x} cannot leave ${(0,lists/* listNames */.Zv)(leftOut)} out of ${name}. List each k3s node in an agent group, and move other machines out of ${name}.`
                : `The groups of ${name} overlap, so ${fleet_variables/* PINS */.$x} cannot list them. Give its servers and its agents a group each.`);
        entries.push([name, pin.agents === AUTO_AGENTS ? { ...pin, agents: pins/* AUTO */.Q8 } : { ...pin }]);
    }
    return { kind: 'proposed', value: Object.fromEntries(entries) };
}
const AUTO_AGENTS = [pins/* AUTO */.Q8];
function candidatePins(inventory, cluster, kept) {
    const { groups } = inventory;
    const { pin, members } = cluster;
    if (pin === undefined)
        return [];
    if (kept.length === members.length) {
        const canUseAuto = pin.agents?.length === 0 && groups.get(pins/* AUTO */.Q8) === undefined;
        return canUseAuto ? [{ ...pin, agents: AUTO_AGENTS }, pin] : [pin];
    }
    const keptNames = new Set(kept.map(({ name }) => name));
    const groupsOfOthers = members
        .filter(({ name }) => !keptNames.has(name))
        .flatMap(({ name }) => groups.directGroupsOf(name))
        .filter((group) => !groups.namesOf(group).some((host) => keptNames.has(host)));
    const excluding = { ...pin, exclude: [...new Set([...(pin.exclude ?? []), ...groupsOfOthers])] };
    return [narrowPin(inventory, pin, keptNames), excluding];
}
function narrowPin({ groups }, pin, nodes) {
    const isNodeGroup = (group) => groups.namesOf(group).every((host) => nodes.has(host));
    if (pin.hosts === undefined) {
        const { exclude: _, ...included } = pin;
        return { ...included, agents: (pin.agents ?? []).filter(isNodeGroup) };
    }
    const children = pin.hosts
        .flatMap((parent) => groups.named.filter(({ name }) => groups.ancestorsOf(name).has(parent)))
        .map(({ name }) => name)
        .filter((name) => isNodeGroup(name) && (groups.namesOf(name).length > 0 || (0,group_names/* parseRoleGroupName */.UL)(name) !== null));
    return { ...pin, hosts: children };
}
function hasMembers({ members, problems }, expected) {
    const rolesOf = (list) => list.map(({ name, role }) => `${name} ${role}`).join();
    return problems.length === 0 && rolesOf(members) === rolesOf(expected);
}

;// CONCATENATED MODULE: ./lib/workstation/init/inventory/doubted-hosts.js




async function hostsToLeaveOut(project, questions) {
    const { inventory, inputs, fleet } = project;
    const doubted = doubtedHosts(inventory, inputs);
    if (doubted.length === 0)
        return [];
    const names = (0,lists/* formatList */.ki)(doubted, doubted.length);
    const does = doubted.length === 1 ? 'Does' : 'Do';
    const it = doubted.length === 1 ? 'it' : 'them';
    const runK3s = await questions?.confirm(`${does} ${names} run k3s? The inventory has no agent group for ${it}.`, false);
    if (runK3s)
        return [];
    const isManaged = fleet.clusters.some(({ isEnabled, hosts }) => isEnabled && hosts.some(({ name }) => doubted.includes(name)));
    if (isManaged && questions === null)
        throw new errors/* UserError */.yo(`It is unclear whether ${names} should stay in the cluster, because no agent group lists ${it}. List each k3s node in an agent group and move other machines out of the cluster's group. To be asked instead, run init on a terminal without --yes. Nothing was written.`);
    (0,print/* say */.c)(`fleet_role_clusters leaves out ${names}, because no agent group lists ${it}. To manage a host that runs k3s, list it in an agent group.`);
    return doubted;
}

// EXTERNAL MODULE: ./lib/core/fleet/inventory-search/not-found.js
var not_found = __webpack_require__(28082);
// EXTERNAL MODULE: ./lib/core/fleet/inventory-search/search.js
var inventory_search_search = __webpack_require__(42820);
// EXTERNAL MODULE: ./lib/core/fleet/topology/connection.js
var topology_connection = __webpack_require__(20442);
// EXTERNAL MODULE: ./lib/core/inventory/paths.js
var inventory_paths = __webpack_require__(99600);
// EXTERNAL MODULE: ./lib/core/report/block.js
var block = __webpack_require__(35383);
;// CONCATENATED MODULE: ./lib/workstation/init/inventory/other-inventories.js














async function findOtherInventories({ settings }, project) {
    const { files, inputs, source, fleet, inventory } = project;
    const all = await (0,inventory_search_search/* listInventories */.hd)(files, { ...(0,inventory_editor_project/* withoutGroupOptions */.o9)(inputs), clusterGroups: [] });
    const others = all.filter(({ location }) => !location.files.some((file) => source.files.includes(file)));
    const isChosen = settings.inventory !== null || (0,fleet_fleet/* hasEnabledCluster */.Ui)(fleet) || inventory.defines(fleet_variables/* PINS */.$x);
    if (isChosen || !others.some((other) => isRival(project, other)))
        return others;
    const { message, code } = (0,not_found/* ambiguousInventories */.R_)([{ location: source, clusters: fleet.clusters }, ...others]);
    throw new errors/* UserError */.yo(`${message} [${code}]\nUse the one that your k3s playbook reads. Nothing was written.`);
}
function isRival(project, other) {
    return !(0,inventory_paths/* isExample */.tG)(other.location.path) && sharesMachines(project, other);
}
function sharesMachines({ fleet }, other) {
    const machinesOf = (clusters) => clusters.flatMap(({ hosts }) => hosts.map(({ connection }) => (0,topology_connection/* machineOf */.VT)(connection)));
    const own = new Set(machinesOf(fleet.clusters));
    return machinesOf(other.clusters).some((machine) => own.has(machine));
}
async function selectionBlocks(project, others, edits) {
    const { files, inputs, fleet, source } = project;
    if (inputs.inventory === null)
        return [];
    const edited = (0,ignored_files/* withEdits */.QU)(files, edits);
    const later = await (0,read_fleet/* readFleet */.p)(edited, { ...(0,inventory_editor_project/* withoutGroupOptions */.o9)(inputs), inventory: null }, null);
    const selected = later.fleet.inventory === null ? null : (0,inventory_paths/* inventoryAt */.oW)(edited.entries, later.fleet.inventory);
    const isSelected = selected?.files.join() === source.files.join();
    const option = (0,option_names/* bareOptionValue */.NK)('inventory', inputs.inventory);
    const lines = isSelected
        ? []
        : [`Warning: later commands do not select this inventory by themselves. Add "${option}" to each.`];
    for (const other of others.filter(fleet_fleet/* hasEnabledCluster */.Ui)) {
        const places = (0,group_all/* filesWithVariables */.nH)({ fleet: { ...fleet, clusters: other.clusters }, inventory: other.inventory });
        if (places.length === 0 || edits.some(({ path }) => places.includes(path)))
            continue;
        if (isSelected && !isRival(project, other))
            continue;
        const overlap = isRival(project, other) ? ', for hosts with the same addresses' : '';
        lines.push(`${other.location.path} enables fleet-role too${overlap}. If that is a mistake and was never applied, remove the variables that init added to ${(0,lists/* formatList */.ki)(places)}, delete any workflow for that inventory, and commit that too.`);
    }
    return (0,block/* textBlocks */.IH)(lines);
}

// EXTERNAL MODULE: ./lib/workstation/inventory-editor/draft.js + 3 modules
var inventory_editor_draft = __webpack_require__(38399);
// EXTERNAL MODULE: ./node_modules/yaml/dist/index.js
var dist = __webpack_require__(38815);
// EXTERNAL MODULE: ./lib/adapters/github/hashes.js
var hashes = __webpack_require__(61640);
;// CONCATENATED MODULE: ./lib/workstation/init/workflow/digest-line.js

const DIGEST_LINE = /^# .* Digest: (\w+)\n/;
const USES = /(?<=- uses: )[\w./-]+@[\w./-]+(?: # v?\d[\d.]*)?$/gm;
function pinsIn(text) {
    return text.match(USES) ?? [];
}
function withDigestLine(text) {
    return `# Written by "fleet-role init", which asks before it replaces your edits. Digest: ${digestOf(text)}\n${text}`;
}
function withoutDigestLine(text) {
    return text.replace(DIGEST_LINE, '');
}
function matchesDigestLine(text) {
    return DIGEST_LINE.exec(text)?.[1] === digestOf(withoutDigestLine(text));
}
function digestOf(text) {
    const pins = pinsIn(text);
    return (0,hashes/* shortHash */.B)(text.replace(USES, (uses) => uses.replace(/@.*/, `@${pins.indexOf(uses)}`)));
}

// EXTERNAL MODULE: ./lib/assets.js
var assets = __webpack_require__(90122);
;// CONCATENATED MODULE: ./lib/workstation/init/workflow/playbook-lines.js

const INSTALL_SOPS = 'Install sops';
const STEPS = ['jobs', 'hosts', 'steps'];
const FIELD = ['on', 'workflow_dispatch', 'inputs', 'playbook'];
const INPUTS = ['command', 'allow-unchanged', 'step-timeout'];
function readSteps(workflow) {
    const node = workflow.getIn(STEPS);
    return (0,dist/* isSeq */.oP)(node) ? node.toJS(workflow).filter(Boolean) : [];
}
function runsCommand(step) {
    return step.with?.['ssh-known-hosts'] !== undefined && step.with.command !== undefined;
}
function hasCommand(text) {
    return readSteps((0,dist/* parseDocument */.Tp)(text)).some(runsCommand);
}
function keepPlaybookLines(document, text) {
    const earlier = (0,dist/* parseDocument */.Tp)(text);
    const steps = readSteps(earlier);
    const own = steps.find(runsCommand);
    if (own === undefined)
        return;
    if (earlier.hasIn(FIELD))
        document.setIn(FIELD, earlier.getIn(FIELD));
    const { items } = document.getIn(STEPS);
    const path = [...STEPS, items.length - 1];
    for (const name of INPUTS)
        if (name in own.with)
            document.setIn([...path, 'with', name], own.with[name]);
    for (const [name, value] of Object.entries(own.env ?? {}))
        document.setIn([...path, 'env', name], value);
    const isGenerated = ({ name, uses }) => name === INSTALL_SOPS || String(uses).startsWith('tailscale/');
    const copy = (part) => part.filter((step) => !isGenerated(step)).map((step) => document.createNode(step));
    const index = steps.indexOf(own);
    items.splice(-1, 0, ...copy(steps.slice(0, index)));
    items.push(...copy(steps.slice(index + 1)));
}

;// CONCATENATED MODULE: ./lib/workstation/init/workflow/runners.js

const HOSTED = ['ubuntu-latest'];
function defaultLabels(network) {
    return network === 'self-hosted' ? ['self-hosted', 'fleet-role'] : HOSTED;
}
function hostsLabels(spec) {
    return spec.runsOn ?? defaultLabels(spec.network);
}
function isHosted(labels) {
    return labels.every((label) => /^(?:ubuntu|macos)-(?:latest|slim|\d)/i.test(label));
}
function parseLabels(option, text) {
    const labels = text.split(',').map((label) => label.trim());
    if (labels.every((label) => /^[^\p{Cc}[\]{}"']+$/u.test(label)))
        return [...new Set(labels)];
    throw new errors/* UserError */.yo(`The option --${option} is ${JSON.stringify(text)}. Give the runner's labels with commas between them, such as self-hosted,fleet.`);
}

// EXTERNAL MODULE: ./lib/core/inventory/search-rounds.js
var search_rounds = __webpack_require__(57554);
// EXTERNAL MODULE: ./lib/core/inventory/variables-files.js
var variables_files = __webpack_require__(8763);
;// CONCATENATED MODULE: ./lib/workstation/init/workflow/trigger-paths.js



function triggerPaths(project, workflow) {
    const { files, directories } = listInventoryPaths(project);
    const directoryPatterns = [...directories, ...listVariablesDirectories(project)].map((path) => (0,inventory_paths/* joinPath */.uJ)(escapePattern(path), '**'));
    return [...new Set([...files.map(escapePattern), ...directoryPatterns, workflow])];
}
function listInventoryPaths({ source, inputs, files }) {
    if (inputs.inventory === null) {
        const directories = source.files.map(inventory_paths/* folderOf */.yS).filter((folder) => folder !== '');
        return { files: [...source.files, ...(0,search_rounds/* configPaths */.hg)(files.entries)], directories };
    }
    const isDirectory = !source.files.includes(source.path);
    return isDirectory ? { files: [], directories: [source.path] } : { files: source.files, directories: [] };
}
function listVariablesDirectories({ source, inputs }) {
    const own = (0,variables_files/* inventoryFolders */.A1)(source);
    const playbookFolders = inputs.playbookDir == null
        ? own.flatMap(listAncestors).flatMap((folder) => [folder, (0,inventory_paths/* joinPath */.uJ)(folder, 'playbooks')])
        : [(0,inventory_paths/* normalizePath */.Fd)(inputs.playbookDir) ?? ''];
    return [...own, ...playbookFolders].flatMap((folder) => [
        (0,inventory_paths/* joinPath */.uJ)(folder, 'group_vars'),
        (0,inventory_paths/* joinPath */.uJ)(folder, 'host_vars'),
    ]);
}
function listAncestors(folder) {
    if (folder === '')
        return [];
    const names = folder.split('/');
    return names.map((_, depth) => names.slice(0, depth).join('/'));
}
function escapePattern(text) {
    return text.replace(/[*?+[\\]|^!/g, '\\$&');
}

// EXTERNAL MODULE: ./lib/adapters/github/workflow-access.js
var workflow_access = __webpack_require__(3024);
;// CONCATENATED MODULE: ./lib/workstation/init/workflow/workflow-names.js

function namesFor(inventory) {
    const stem = inventory?.replace(/\.(?:ini|ya?ml|json)$/, '');
    const tail = stem === undefined ? '' : `-${stem.replace(/[^a-z\d]/gi, '-').toLowerCase()}`;
    const name = `fleet-role${tail}`;
    const file = `.github/workflows/${name}`;
    const suffix = tail.replaceAll('-', '_').toUpperCase();
    return {
        name,
        path: `${file}.yml`,
        nightlyPath: `${file}.nightly.yml`,
        suffix,
        keys: (0,workflow_access/* keyNames */.m)(suffix),
        environment: `fleet${tail}`,
    };
}
const DEFAULT_NAMES = namesFor(null);

;// CONCATENATED MODULE: ./lib/workstation/init/workflow/render-workflow.js








const WORKFLOW_PATH = DEFAULT_NAMES.path;
const PASSWORD_SECRETS = {
    'vault-password': 'FLEET_VAULT_PASSWORD',
    'become-password': 'FLEET_BECOME_PASSWORD',
};
const SOPS_SECRET = 'FLEET_SOPS_AGE_KEY';
const PLANS_ONLY = 'This workflow only plans. After a merge, pull and run "fleet-role apply".';
function renderWorkflow(spec, names = DEFAULT_NAMES) {
    const { network, branch, sshUser, comment, earlierText = '' } = spec;
    const expression = [branch, sshUser, ...Object.values(spec.inputs)].find((text) => text?.includes('${{'));
    if (expression)
        throw new errors/* UserError */.yo(`GitHub would evaluate ${expression} as an expression. Rename it.`);
    const document = loadTemplate(names);
    document.addIn(['on', 'push', 'branches'], escapePattern(branch));
    document.setIn(['on', 'push', 'paths'], spec.paths);
    if (comment)
        document.setIn(['jobs', 'plan', 'permissions'], { contents: 'read', checks: 'write', 'pull-requests': 'write' });
    const deployment = spec.recordsDeployments ? undefined : false;
    const environment = document.createNode({ name: spec.environment, deployment }, { flow: true });
    if (spec.environment === undefined)
        document.deleteIn(['jobs', 'hosts', 'environment']);
    else
        document.setIn(['jobs', 'hosts', 'environment'], environment);
    fillNetworkStep(document, spec, names);
    fillJob(document, spec, names, {
        job: 'plan',
        labels: spec.planRunsOn ?? HOSTED,
        inputs: { comment },
        passwords: spec.plansWithVault ? ['vault-password'] : [],
    });
    fillJob(document, spec, names, {
        job: 'hosts',
        labels: hostsLabels(spec),
        inputs: { branch, 'ssh-user': sshUser },
        passwords: spec.passwords,
    });
    keepPlaybookLines(document, earlierText);
    if (network === 'terminal') {
        for (const event of ['push', 'workflow_call', 'workflow_dispatch'])
            document.deleteIn(['on', event]);
        document.deleteIn(['jobs', 'hosts']);
        document.commentBefore = ` ${PLANS_ONLY}`;
    }
    const text = document.toString({ lineWidth: 0, flowCollectionPadding: false });
    const pinned = text.replace(USES, (uses) => {
        const start = uses.startsWith('tailscale/') ? uses.replace(/@.*/, '@') : `${uses} #`;
        return pinsIn(earlierText).find((each) => each.startsWith(start)) ?? uses;
    });
    return withDigestLine(pinned);
}
function renderNightly({ name }) {
    return (0,assets/* asset */.LY)('workstation/init/workflow/nightly.yml').replaceAll('fleet-role', name);
}
function loadTemplate({ name, suffix }) {
    const header = /^(?:#.*\s+)+/;
    const text = (0,assets/* asset */.LY)('workstation/init/workflow/workflow.yml')
        .replace(header, '')
        .replace(/(?<=(?:name|concurrency): |')fleet-role/g, name)
        .replace(/(?:secrets|vars)\.FLEET_\w+/g, `$&${suffix}`);
    return (0,dist/* parseDocument */.Tp)(text);
}
function fillNetworkStep(document, { network, loginServer }, { suffix }) {
    const step = ['jobs', 'hosts', 'steps', 0];
    if (network === 'headscale') {
        const url = loginServer ?? `\${{ vars.HEADSCALE_URL${suffix} }}`;
        document.setIn([...step, 'with'], {
            authkey: `\${{ secrets.HEADSCALE_AUTHKEY${suffix} }}`,
            args: `--login-server=${url}`,
        });
    }
    else if (network !== 'tailscale') {
        document.deleteIn(step);
    }
}
function fillJob(document, spec, names, jobSpec) {
    const { job, labels, inputs, passwords } = jobSpec;
    const secret = (name) => `\${{ secrets.${name}${names.suffix} }}`;
    const runsOn = labels.length === 1 ? labels[0] : document.createNode(labels, { flow: true });
    document.setIn(['jobs', job, 'runs-on'], runsOn);
    const steps = document.getIn(['jobs', job, 'steps']).items;
    const usesSops = spec.sopsJobs.includes(job);
    if (usesSops) {
        const run = (0,assets/* asset */.LY)('workstation/init/workflow/install-sops.sh').replace(/^#!.*\n/, '');
        steps.unshift(document.createNode({ name: INSTALL_SOPS, shell: 'bash', run }));
    }
    const ownStep = ['jobs', job, 'steps', steps.length - 1];
    if (usesSops)
        document.setIn([...ownStep, 'env', 'SOPS_AGE_KEY'], secret(SOPS_SECRET));
    document.setIn([...ownStep, 'uses'], spec.action);
    for (const [name, value] of Object.entries({ ...spec.inputs, ...inputs }))
        if (value)
            document.setIn([...ownStep, 'with', name], value);
    for (const name of passwords)
        document.setIn([...ownStep, 'with', name], secret(PASSWORD_SECRETS[name]));
}

;// CONCATENATED MODULE: ./lib/workstation/init/workflow/existing-workflow.js






function chooseNames({ checkout, files, source }, overwrite, mistaken) {
    const ownNames = namesFor(source.path);
    if (checkout.read(ownNames.path) !== null)
        return ownNames;
    const servedPath = findServedInventory(checkout);
    const served = servedPath === '' || servedPath === mistaken ? null : (0,inventory_paths/* inventoryAt */.oW)(files.entries, servedPath);
    const servesOtherInventory = served?.files.every((file) => !source.files.includes(file));
    return servesOtherInventory && !overwrite ? ownNames : DEFAULT_NAMES;
}
function findServedInventory(checkout) {
    return readJob(checkout.read(WORKFLOW_PATH) ?? '', 'plan').ownStep('with', 'inventory');
}
function isReplaceable(text, spec, names) {
    const { ownStep } = readJob(text, 'plan');
    if (Object.entries(spec.inputs).some(([name, value]) => !value && ownStep('with', name)))
        return false;
    if (matchesDigestLine(text))
        return true;
    const reproduced = renderWorkflow({ ...spec, ...choicesIn(text), earlierText: text }, names);
    return withoutDigestLine(text) === withoutDigestLine(reproduced);
}
function choicesIn(text) {
    const jobs = { plan: readJob(text, 'plan'), hosts: readJob(text, 'hosts') };
    const { plan, hosts } = jobs;
    const hostsInput = (name) => hosts.ownStep('with', name);
    const hasSopsKey = (job) => jobs[job].ownStep('env', 'SOPS_AGE_KEY').includes(SOPS_SECRET);
    const forPlan = {
        action: plan.ownStep('uses'),
        planRunsOn: unlessDefault(plan.labels, HOSTED),
        comment: plan.ownStep('with', 'comment') === 'true',
        plansWithVault: plan.ownStep('with', 'vault-password') !== '',
        sopsJobs: ['plan', 'hosts'].filter(hasSopsKey),
    };
    if (hostsInput('branch') === '')
        return text.includes(PLANS_ONLY) ? { ...forPlan, network: 'terminal' } : {};
    const loginServer = /^--login-server=(.*)$/.exec(hosts.tailscaleStep('with', 'args'))?.[1];
    const network = inferNetwork(hosts, loginServer);
    const choices = {
        ...forPlan,
        network,
        runsOn: unlessDefault(hosts.labels, defaultLabels(network)),
        branch: hostsInput('branch'),
        environment: hosts.environment,
        recordsDeployments: hosts.environment === undefined ? undefined : !/\bdeployment: *false/.test(text),
        sshUser: hostsInput('ssh-user') || null,
        passwords: Object.keys(PASSWORD_SECRETS).filter((name) => hostsInput(name) !== '').sort(),
    };
    if (loginServer === undefined || loginServer.includes('${{'))
        return choices;
    return { ...choices, loginServer };
}
function findOwnRunner(text) {
    const { labels } = readJob(text, 'hosts');
    return labels?.includes('self-hosted') ? labels : undefined;
}
function inferNetwork({ labels, tailscaleStep }, loginServer) {
    const joinsMesh = tailscaleStep('uses') !== '';
    if (joinsMesh)
        return loginServer === undefined ? 'tailscale' : 'headscale';
    return labels !== undefined && isHosted(labels) ? 'public' : 'self-hosted';
}
function unlessDefault(labels, defaults) {
    return labels?.join() === defaults.join() ? undefined : labels;
}
function readJob(text, job) {
    const document = (0,dist/* parseDocument */.Tp)(text);
    const steps = document.getIn(['jobs', job, 'steps']);
    const readers = ((0,dist/* isSeq */.oP)(steps) ? steps.items : []).map((_, index) => (...path) => String(document.getIn(['jobs', job, 'steps', index, ...path]) ?? ''));
    const findStep = (action) => readers.find((read) => action.test(read('uses'))) ?? (() => '');
    const environment = ['jobs', job, 'environment'];
    return {
        labels: readLabels(document.getIn(['jobs', job, 'runs-on'])),
        environment: [document.getIn(environment), document.getIn([...environment, 'name'])].find((each) => typeof each === 'string'),
        ownStep: readers.find((read) => read('with', 'ssh-known-hosts') !== '') ?? findStep(/^(?!tailscale\/)./),
        tailscaleStep: findStep(/^tailscale\//),
    };
}
function readLabels(runsOn) {
    if (typeof runsOn === 'string')
        return [runsOn];
    return (0,dist/* isSeq */.oP)(runsOn) ? runsOn.items.map(String) : undefined;
}

// EXTERNAL MODULE: ./lib/core/fleet/tools/collection-override.js
var collection_override = __webpack_require__(85019);
// EXTERNAL MODULE: ./lib/core/fleet/tools/collection-settings.js
var collection_settings = __webpack_require__(1610);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/text/ini-variables.js
var ini_variables = __webpack_require__(27938);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/text/yaml-values.js
var yaml_values = __webpack_require__(52132);
;// CONCATENATED MODULE: ./lib/workstation/init/inventory/earlier-variables.js






function listInitVariables({ inventory }, host) {
    const values = {
        [fleet_variables/* ENABLED */.ez]: true,
        [fleet_variables/* ROLLOUT */.Of]: true,
        [collection_override/* COMPOSE_FILES */.Zz]: (0,collection_override/* composeFilesTemplate */.ct)(),
        [collection_settings/* TLS_SANS */.Iv]: [collection_settings/* OWN_ADDRESS */.GO],
    };
    return [fleet_variables/* PINS */.$x, ...Object.keys(values)]
        .flatMap((name) => inventory.valuesOf(host.name, name).slice(0, 1))
        .filter(({ name, written }) => name === fleet_variables/* PINS */.$x || String(written) === String(values[name]));
}
function renderInitVariables(project) {
    const variables = new Set((0,fleet_fleet/* allHosts */.FD)(project.fleet).flatMap((host) => listInitVariables(project, host)));
    return [...variables].flatMap(({ name, written }) => [
        '---',
        ...(0,yaml_values/* toYaml */.fE)({ all: { vars: { [name]: written } } }),
        ini_variables/* INI */.z.assign('', { group: 'all' }, name, written) ?? '',
        `${name}=${written}`,
    ]);
}

;// CONCATENATED MODULE: ./lib/workstation/init/inventory/second-init.js
















async function withPinnedGroups(session) {
    const { settings, repository } = session;
    const namesServers = settings.serverGroups.length > 0;
    const namesAgents = settings.agentGroups.length > 0;
    if (namesServers === namesAgents)
        return session;
    const { fleet, inventory } = await (0,read_fleet/* readFleet */.p)(await repository.workTree(), (0,inventory_editor_project/* withoutGroupOptions */.o9)((0,inventory_editor_workspace/* inventoryInputs */.Q_)(session)), null);
    const pin = fleet.clusters.length === 1 ? fleet.clusters[0]?.groups : undefined;
    if (!inventory?.defines(fleet_variables/* PINS */.$x) || pin?.servers === undefined)
        return session;
    if (namesAgents) {
        const discovered = (0,find_clusters/* discoverWithoutPins */.Q)(inventory).flatMap((cluster) => cluster.pin?.servers ?? []);
        if (discovered.join() === pin.servers.join())
            return session;
        return { ...session, settings: { ...settings, serverGroups: pin.servers } };
    }
    if ((0,pins/* hasAutoAgents */.e5)(inventory, pin) || pin.exclude !== undefined)
        return session;
    return { ...session, settings: { ...settings, agentGroups: pin.agents ?? [] } };
}
async function protectCommittedPins(project, repository) {
    if (!project.inventory.defines(fleet_variables/* PINS */.$x) || proposePins(project.inventory, project.inputs).kind !== 'proposed')
        return;
    const committed = await (0,inventory_editor_project/* readCommitted */.r3)(project, repository);
    if (!committed.inventory?.defines(fleet_variables/* PINS */.$x))
        return;
    const roles = new Map((0,fleet_fleet/* allHosts */.FD)(project.fleet).map(({ name, role }) => [name, role]));
    const changed = (0,fleet_fleet/* allHosts */.FD)(committed.fleet).flatMap(({ name, role }) => (roles.get(name) === role ? [] : name));
    if (changed.length === 0)
        return;
    throw new errors/* UserError */.yo(`These groups would remove ${(0,lists/* formatList */.ki)(changed)} from the cluster or assign another role, and the committed ${fleet_variables/* PINS */.$x} may have been applied. Nothing was written. If you mean that, delete ${fleet_variables/* PINS */.$x} from ${(0,lists/* formatList */.ki)((0,group_all/* filesWithVariables */.nH)(project))}, and run this init again.`);
}
async function planCorrection({ repository }, project, others) {
    const earlier = others.find((other) => other.inventory.defines(fleet_variables/* ENABLED */.ez) && (0,fleet_fleet/* hasEnabledCluster */.Ui)(other) && sharesMachines(project, other));
    if (earlier === undefined || project.inventory.defines(fleet_variables/* ENABLED */.ez))
        return null;
    const { location: source, inventory, clusters } = earlier;
    const inputs = { ...(0,inventory_editor_project/* withoutGroupOptions */.o9)(project.inputs), clusterGroups: [], inventory: source.path };
    const mistaken = { ...project, inputs, source, inventory, fleet: { ...project.fleet, clusters } };
    const committed = await (0,inventory_editor_project/* readCommitted */.r3)(mistaken, repository);
    const draft = await inventory_editor_draft/* Draft */.K.open(mistaken);
    for (const host of (0,fleet_fleet/* allHosts */.FD)(mistaken.fleet).slice(0, 1)) {
        const added = listInitVariables(mistaken, host).filter(({ name }) => !committed.inventory?.defines(name));
        for (const variable of added)
            await draft.remove(host.name, variable);
    }
    const isDisabled = draft.blockers.size === 0 && !draft.after.inventory.defines(fleet_variables/* ENABLED */.ez);
    return isDisabled && !draft.dropsComment ? { inventory: source.path, edits: draft.edits } : null;
}
function rejectStaleWorkflow({ checkout }, { inventory }) {
    if (findServedInventory(checkout) !== inventory)
        return;
    throw new errors/* UserError */.yo(`${WORKFLOW_PATH} would still apply ${inventory}. Nothing was written. Move that file away, and run this init again.`);
}

;// CONCATENATED MODULE: ./lib/workstation/init/inventory/disabled-clusters.js

function clustersLeftOff({ fleet: { clusters }, inventory }) {
    if (!clusters.some(({ isEnabled }) => isEnabled))
        return [];
    return clusters
        .filter(({ isEnabled, servers: [host = ''] }) => !isEnabled && inventory.valuesOf(host, fleet_variables/* ENABLED */.ez).length === 0)
        .map(({ name }) => name);
}
function disablingVariables({ fleet, inventory }) {
    return fleet.clusters.flatMap(({ isEnabled, servers: [host = ''] }) => isEnabled ? [] : inventory.valuesOf(host, fleet_variables/* ENABLED */.ez).slice(0, 1));
}

// EXTERNAL MODULE: ./lib/core/fleet/inventory-search/export-warnings.js
var export_warnings = __webpack_require__(51270);
// EXTERNAL MODULE: ./lib/core/inventory/dumps.js
var dumps = __webpack_require__(10967);
;// CONCATENATED MODULE: ./lib/workstation/init/inventory/secrets-in-dump.js



async function refuseNewSecrets({ files, source, inventory, checkout }) {
    for (const dump of await (0,dumps/* findDumps */.F)(files, source)) {
        const [secrets] = (0,export_warnings/* describeSecretsInDump */.sB)(dump.file, inventory);
        if (secrets !== undefined && checkout.uncommitted().has(dump.file))
            throw new errors/* UserError */.yo(`Nothing was written. Do not commit ${dump.file}, which holds secrets. ${(0,export_warnings/* adviseReplacingDump */.MU)(dump)}`);
    }
}

;// CONCATENATED MODULE: ./lib/workstation/init/inventory/variables.js








function chooseVariables(project, leftOut, endpoint) {
    const pins = proposePins(project.inventory, project.inputs, leftOut);
    if (pins.kind === 'impossible')
        throw new errors/* UserError */.yo(`${pins.reason} Nothing was written.`);
    const variables = {};
    if (!hasChosenWhatToEnable(project))
        variables[fleet_variables/* ENABLED */.ez] = true;
    if (pins.kind === 'proposed')
        variables[fleet_variables/* PINS */.$x] = pins.value;
    if ((0,fleet_fleet/* allHosts */.FD)(project.fleet).some(lacksComposeFiles))
        variables[collection_override/* COMPOSE_FILES */.Zz] = (0,collection_override/* composeFilesTemplate */.ct)();
    Object.assign(variables, rolloutVariables(project));
    if (endpoint !== null)
        variables[ENDPOINT] = endpoint;
    return variables;
}
function hasChosenWhatToEnable(project) {
    const { inventory, fleet } = project;
    return (clustersLeftOff(project).length > 0 ||
        (0,fleet_fleet/* allHosts */.FD)(fleet).every(({ name }) => inventory.valuesOf(name, fleet_variables/* ENABLED */.ez).length > 0));
}
function rolloutVariables(project) {
    const hosts = (0,fleet_fleet/* allHosts */.FD)(project.fleet);
    if (!hosts.some(({ runtime }) => runtime === 'compose'))
        return {};
    if (!project.fleet.clusters.every((cluster) => willRollOut(project, cluster)))
        return {};
    const variables = {};
    if (!declaresRollout(project))
        variables[fleet_variables/* ROLLOUT */.Of] = true;
    const isEveryClusterManaged = clustersLeftOff(project).length === 0 && disablingVariables(project).length === 0;
    if (isEveryClusterManaged && (0,collection_settings/* wouldOwnSansHelp */.Sv)(hosts))
        variables[collection_settings/* TLS_SANS */.Iv] = [collection_settings/* OWN_ADDRESS */.GO];
    return variables;
}
function declaresRollout(project) {
    return (0,fleet_fleet/* allHosts */.FD)(project.fleet).some(({ sources }) => sources.has(fleet_variables/* ROLLOUT */.Of));
}
function willRollOut(project, { settings }) {
    return settings?.rollsOut === true || !declaresRollout(project);
}
function lacksComposeFiles(host) {
    return (0,collection_override/* losesOverride */.Z4)(host) && !host.sources.has(collection_override/* COMPOSE_FILES */.Zz);
}

;// CONCATENATED MODULE: ./lib/workstation/init/inventory/variables-edit.js












async function planVariables(project, leftOut = [], endpoint = null) {
    await refuseNewSecrets(project);
    const variables = chooseVariables(project, leftOut, endpoint);
    if (Object.keys(variables).length === 0)
        return null;
    const draft = await inventory_editor_draft/* Draft */.K.open(project);
    if (fleet_variables/* PINS */.$x in variables)
        await removePins(draft);
    const keepsJoinUrls = endpoint === null;
    const isSet = await (0,group_all/* setForAll */.Vq)(draft, variables, (edited) => keepsTopology(project, edited, keepsJoinUrls));
    if (!isSet || draft.edits.length > 1)
        throw new errors/* UserError */.yo(await describeManualEdit(draft, variables));
    return draft.edits[0] ?? null;
}
async function removePins(draft) {
    const host = (0,fleet_fleet/* allHosts */.FD)(draft.before.fleet)[0]?.name ?? '';
    const [pins] = draft.before.inventory.valuesOf(host, fleet_variables/* PINS */.$x);
    if (pins === undefined)
        return;
    await draft.remove(host, pins);
    if (draft.dropsComment)
        throw new errors/* UserError */.yo(`Replacing ${fleet_variables/* PINS */.$x} in ${pins.file} would delete your comments in it. Move them above the variable, and run this init again. Nothing was written.`);
}
async function describeManualEdit({ before: project, whyGenerated }, variables) {
    const { source } = project;
    const lines = (0,yaml_values/* toYaml */.fE)(variables).join('\n');
    const generated = source.files.map(whyGenerated).find((why) => why !== null);
    if (!generated)
        return `Neither ${source.path} nor its group_vars can be edited safely, so nothing was written. Set these variables for the group all, and run init again:\n${lines}`;
    const advice = (await (0,group_all/* findGroupVarsSharing */.JW)(project)) === 'cluster'
        ? 'Another inventory shares the same group_vars. Give each inventory a directory of its own, or delete the one that you do not use. Or set these variables for this cluster'
        : `Set these variables in ${(0,group_all/* groupVarsOf */.pt)(project)} or whatever writes it`;
    return `${generated} Nothing was written. ${advice}, and run init again:\n${lines}`;
}
async function keepsTopology(project, { files }, withJoinUrls) {
    const inputs = (0,inventory_editor_project/* withoutGroupOptions */.o9)(project.inputs);
    const { fleet, inventory } = await (0,read_fleet/* readFleet */.p)(files, inputs, null);
    return (inventory !== null &&
        (0,inventory_editor_project/* topologyOf */.dA)(fleet, withJoinUrls) === (0,inventory_editor_project/* topologyOf */.dA)(project.fleet, withJoinUrls) &&
        proposePins(inventory, inputs).kind === 'pinned' &&
        disablingVariables({ ...project, fleet, inventory }).length === disablingVariables(project).length);
}

// EXTERNAL MODULE: ./node_modules/shlex/shlex.js
var shlex = __webpack_require__(95637);
// EXTERNAL MODULE: ./lib/core/fleet/tools/collection-headscale.js
var collection_headscale = __webpack_require__(37955);
;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/common-steps.js









function stepBlocks(steps) {
    return steps.map(([title, ...lines]) => ({ kind: 'preformatted', title, lines }));
}
function intentBlocks(title, intents) {
    return (0,block/* listBlocks */.ZV)(title, intents.map((text) => ({ code: null, text })));
}
function directorySteps({ checkout: { root } }) {
    return root === process.cwd() ? [] : [['Go to the repository:', `cd ${(0,shlex/* quote */.hD)(root)}`]];
}
function listsToExtend({ fleet }) {
    return (0,collection_override/* overrideEdits */.W3)((0,fleet_fleet/* allHosts */.FD)(fleet)).filter(({ kind }) => kind === 'extend');
}
function composeFileSteps(project) {
    return listsToExtend(project).map(({ location, instruction, line = '' }) => [
        `So that the playbook keeps the guards, edit ${collection_override/* COMPOSE_FILES */.Zz} (${(0,problem/* locationOf */.hD)(location)}). ${instruction}`,
        line,
    ]);
}
function describeSwitches(project) {
    const switches = new Set(disablingVariables(project).map((each) => `${each.name} (${(0,problem/* locationOf */.hD)(each)})`));
    return switches.size === 0 ? null : (0,lists/* formatList */.ki)([...switches]);
}
function rolloutSteps(project, when, command) {
    const affected = project.fleet.clusters.filter((cluster) => !willRollOut(project, cluster) &&
        cluster.hosts.some((host) => host.runtime === 'compose' && !(0,collection_override/* takesPartInController */.hU)(host)));
    if (affected.length === 0)
        return [];
    return [
        [
            `${when} your next playbook run, activate the guards. This drains and recreates one k3s container at a time.${restartCaveats(affected)}`,
            command,
        ],
    ];
}
function adoptionRestarts(project) {
    const lacksGuards = (host) => host.runtime === 'compose' && !(0,collection_override/* isOverrideListedByPlaybook */.yx)(host);
    const affected = project.fleet.clusters.filter((each) => willRollOut(project, each) && each.hosts.some(lacksGuards));
    return affected.length === 0
        ? ''
        : ` It drains and recreates the outdated k3s containers, one at a time.${restartCaveats(affected)}`;
}
function restartCaveats(clusters) {
    const api = clusters.some(({ servers }) => servers.length < 3) ? ' Restarting a server interrupts the API.' : '';
    const headscale = clusters.flatMap((cluster) => (0,collection_headscale/* findManuallyRestartedServer */.Iv)(cluster) ?? []);
    const exceptions = headscale.map((host) => ` ${(0,collection_headscale/* explainManualRestart */.Hb)(host)} Your next playbook run would. ${(0,collection_headscale/* adviseManualRestart */.Uo)('restart')}`);
    return api + exceptions.join('');
}

// EXTERNAL MODULE: ./lib/workstation/environment/options.js
var environment_options = __webpack_require__(85327);
;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/terminal-steps.js







function terminalSteps(project, { checks, commands }, options) {
    const switches = describeSwitches(project);
    const leftOff = clustersLeftOff(project);
    const steps = [...directorySteps(project), ...composeFileSteps(project), ...checks];
    if (commands.length > 0)
        steps.push(['Commit the changes, because an apply does not read the working tree:', ...commands]);
    if (switches !== null)
        steps.push([`Set ${switches} to true, and commit that.`]);
    if (leftOff.length > 0)
        steps.push([`To adopt ${(0,lists/* formatList */.ki)(leftOff)} too, set ${fleet_variables/* ENABLED */.ez} to true for those hosts, and commit that.`]);
    const mayBeAdopted = project.fleet.clusters.every(({ isEnabled, hosts }) => isEnabled && hosts[0]?.sources.has(fleet_variables/* ENABLED */.ez));
    const purpose = mayBeAdopted ? 'Apply these settings' : 'Adopt the cluster with its current roles';
    const restarts = adoptionRestarts(project);
    const effect = restarts === '' ? ':' : `.${restarts}`;
    const apply = applyCommand(project, options);
    steps.push([`${purpose}. This shows its plan and asks first${effect}`, apply]);
    steps.push(...rolloutSteps(project, 'Before', `${apply} --rollout all`));
    return steps;
}
function applyCommand({ inputs, checkout }, options) {
    const words = ['fleet-role', 'apply'];
    const addOption = (name, value) => {
        if (value)
            words.push(`--${name}`, value);
    };
    addOption('inventory', inputs.inventory);
    addOption('playbook-dir', inputs.playbookDir);
    addOption('cluster-groups', inputs.clusterGroups.join());
    addOption('ssh-user', options['ssh-user']);
    for (const name of environment_options/* PATH_OPTIONS */.bI) {
        const path = options[name];
        if (!path || !(0,environment_options/* isRepeatable */.su)(name, path))
            continue;
        addOption(name, path === 'none' || checkout.root === process.cwd() ? path : (0,external_node_path_.resolve)(path));
    }
    return (0,shlex/* join */.fj)([...words, ...(0,environment_options/* listPasswordPrompts */.T2)(options)]);
}

// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/fleet/inventory-search/candidates.js + 2 modules
var candidates = __webpack_require__(82028);
// EXTERNAL MODULE: ./lib/core/inventory/value.js
var value = __webpack_require__(19809);
// EXTERNAL MODULE: ./lib/core/inventory/yaml.js + 1 modules
var yaml = __webpack_require__(82529);
;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/version-search.js










const MAX_FILES = 200;
const MAX_FILE_BYTES = 256 * 1024;
const RELEASE = /^v?\d{1,3}\.\d{1,3}\.\d{1,3}(?:-rc\d{1,2})?(?<revision>[+-]k3s\d)?$/;
const REVISIONS = Array.from({ length: 9 }, (_, index) => `k3s${index + 1}`);
const OTHER_PURPOSE = /(?:^|_)(?:min|minimum|max|maximum|old|previous|kubectl|k3d)(?:_|$)/i;
const ANSIBLE_FILE = /\.(?:ya?ml|json)$|(?:^|\/)(?:group|host)_vars\//;
const HIDDEN_OR_INSTALLED = /(?:^|\/)(?:\.|node_modules\/)/;
const ROLE_FILE = /(?:^|\/)(?:[^/]*roles\/.+?\/(defaults|vars)\/|(defaults|vars)\/main(?:\.|\/))/;
function findVersionLines(project) {
    const nodeNames = namesOfNodes(project);
    const originOf = classifyVariablesFiles(project, nodeNames);
    const budget = new value/* Budget */.__();
    const lines = [...linesInInventory(project)];
    for (const [file, text] of readFilesWith(project, [...fleet_variables/* VERSION_VARIABLES */.jF, ...REVISIONS])) {
        try {
            lines.push(...selectLines(file, text, entriesIn(new yaml/* Yaml */.Y(text, budget), originOf(file), nodeNames)));
        }
        catch (error) {
            if (!(error instanceof value/* InventoryParseError */.sp || error instanceof RangeError))
                throw error;
        }
    }
    return [...new Map(lines.map((each) => [`${each.file}:${each.line}:${each.variable}`, each])).values()];
}
function namesOfNodes({ fleet, inventory }) {
    const hosts = (0,fleet_fleet/* allHosts */.FD)(fleet).map(({ name }) => name);
    return new Set(['all', ...hosts, ...hosts.flatMap((host) => inventory.groups.chainOf(host).map(({ name }) => name))]);
}
function linesInInventory({ fleet, inventory, checkout }) {
    const variables = (0,fleet_fleet/* allHosts */.FD)(fleet).flatMap(({ name: host }) => inventory.namesOf(host).flatMap((name) => inventory.valuesOf(host, name).slice(0, 1)));
    const byFile = Map.groupBy(variables.filter(({ isConfidential }) => !isConfidential), ({ file }) => file ?? '');
    return [...byFile].flatMap(([file, own]) => {
        const entries = own.flatMap(({ name, written, line }) => line === null ? [] : [{ key: name, variable: name, value: written, line, origin: 'inventory' }]);
        return selectLines(file, checkout.read(file) ?? '', entries);
    });
}
function readFilesWith({ checkout, files }, words) {
    const isWanted = (path) => ANSIBLE_FILE.test(path) &&
        !HIDDEN_OR_INSTALLED.test(path) &&
        !(0,inventory_paths/* isExample */.tG)(path) &&
        (files.entries.get(path)?.size ?? Infinity) <= MAX_FILE_BYTES;
    const paths = (0,search/* trackedFilesWith */.s)(checkout, words).filter(isWanted);
    return new Map(paths.slice(0, MAX_FILES).map((path) => [path, checkout.read(path) ?? '']));
}
function classifyVariablesFiles(project, nodeNames) {
    const { files, source, inputs } = project;
    const read = new Set((0,variables_files/* filesToRead */.lG)(files.entries, [source], (0,candidates/* playbookDirOf */.GK)(inputs)));
    const byTarget = (0,variables_files/* variablesFiles */.f3)(files.entries.keys());
    const targets = [...nodeNames].flatMap((name) => [`group_vars/${name}`, `host_vars/${name}`]);
    const unread = (0,variables_files/* otherVariablesFolders */.XO)(files.entries, source).flatMap((folder) => targets.flatMap((target) => byTarget.get((0,inventory_paths/* joinPath */.uJ)(folder, target)) ?? []));
    const loaders = [...readFilesWith(project, ['vars_files', 'include_vars']).values()];
    const loadedNames = new Set(loaders.flatMap((text) => text.split(/[^\w.-]+/)));
    return (file) => {
        if (read.has(file))
            return null;
        if (/(?:^|\/)(?:group|host)_vars\//.test(file))
            return unread.includes(file) ? 'vars' : null;
        const inRole = ROLE_FILE.exec(file);
        if (inRole !== null)
            return inRole.includes('defaults') ? 'defaults' : 'vars';
        return loadedNames.has((0,external_node_path_.basename)(file)) ? 'vars' : null;
    };
}
function entriesIn(yaml, origin, nodeNames) {
    if ((0,dist/* isSeq */.oP)(yaml.root))
        return entriesInPlaysOrTasks(yaml, yaml.root, 'task', nodeNames);
    return origin === null ? [] : entriesInMapping(yaml, yaml.root, origin, true);
}
function entriesInPlaysOrTasks(yaml, list, outer, nodeNames) {
    const items = (0,dist/* isSeq */.oP)(list) ? list.items : [];
    return items.flatMap((item) => {
        const pairs = pairsOf(yaml, item);
        const hosts = pairs.find(({ key }) => /^hosts$|import_playbook$/.test(key));
        if (hosts?.key === 'hosts' && !mayMatchNodes(String(yaml.value(hosts.node)), nodeNames))
            return [];
        const origin = hosts === undefined ? outer : 'vars';
        const isRole = pairs.some(({ key }) => key === 'role');
        return pairs.flatMap(({ key, line, node }) => {
            if (key === 'vars')
                return entriesInMapping(yaml, node, origin, true);
            if (/(?:^|\.)set_fact$/.test(key))
                return entriesInMapping(yaml, node, 'task', true);
            if (key === 'environment')
                return entriesInMapping(yaml, node, 'task', false);
            if (key === 'roles')
                return entriesInPlaysOrTasks(yaml, node, origin, nodeNames);
            if (/^(?:block|(?:pre_|post_)?tasks)$/.test(key))
                return entriesInPlaysOrTasks(yaml, node, 'task', nodeNames);
            if (!(0,dist/* isScalar */.jn)(node))
                return [];
            if (key === 'register')
                return [{ key, variable: String(node.value), value: null, line, origin: 'task' }];
            return isRole ? [{ key, variable: key, value: node.value, line, origin }] : [];
        });
    });
}
function mayMatchNodes(pattern, nodeNames) {
    return pattern.split(/\s*[,:]\s*/).some((name) => nodeNames.has(name) || !/^[\w.-]+$/.test(name));
}
function entriesInMapping(yaml, mapping, origin, areVariables) {
    return pairsOf(yaml, mapping).flatMap(({ key, line, node }) => {
        if ((0,dist/* isMap */.jh)(node))
            return entriesInMapping(yaml, node, origin, false);
        return [{ key, variable: areVariables ? key : null, value: (0,dist/* isScalar */.jn)(node) ? node.value : null, line, origin }];
    });
}
function pairsOf(yaml, node) {
    return (0,dist/* isMap */.jh)(node) ? yaml.pairs(node, () => { }) : [];
}
function selectLines(file, text, entries) {
    const lines = text.split('\n');
    return entries.flatMap(({ key, variable, value, line, origin }) => {
        const match = typeof value === 'string' ? RELEASE.exec(value) : null;
        const isVersionVariable = fleet_variables/* VERSION_VARIABLES */.jF.includes(variable ?? '');
        const isK3sRelease = match?.groups?.revision !== undefined && !OTHER_PURPOSE.test(key);
        if (!isVersionVariable && !isK3sRelease)
            return [];
        const hasRenovateComment = /^\s*[#;]\s*renovate:/.test(lines[line - 2] ?? '');
        return [{ file, line, origin, variable, release: match?.[0] ?? null, hasRenovateComment }];
    });
}

;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/upgrade-advice.js









const VENDORED = /roles\/[^/]+\.[^/]+\/|(?:^|\/)(?:(?:ansible_)?collections|vendor|galaxy[^/]*)\//;
const NEUTRAL_VARIABLES = ['k3s_version', 'install_k3s_version', 'k3s_release'];
async function upgradeBlocks(project) {
    const setsVersion = fleet_variables/* VERSION_VARIABLES */.jF.some((name) => isSetForNode(project, name));
    const blocks = setsVersion ? [] : [...(0,block/* textBlocks */.IH)(await adviseMovingVersion(project))];
    if ((setsVersion || blocks.length > 0) && !isSetForNode(project, fleet_variables/* UPGRADE */.XU)) {
        const mention = `With ${fleet_variables/* UPGRADE */.XU}, every apply installs the declared version. init leaves that off, because upgrades have not run on real k3s: ${(0,manual/* manualLink */.RV)('docs/guide/upgrade-k3s.md#upgrade-on-merge')}`;
        blocks.push(...(0,block/* textBlocks */.IH)([mention]));
    }
    return blocks.length === 0 ? [] : [{ kind: 'heading', text: 'k3s upgrades (optional)' }, ...blocks];
}
function isSetForNode({ fleet, inventory }, name) {
    return (0,fleet_fleet/* allHosts */.FD)(fleet).some((host) => inventory.valuesOf(host.name, name).length > 0);
}
async function adviseMovingVersion(project) {
    const found = findVersionLines(project);
    const lines = releasesInUse(found);
    const [first] = lines;
    if (first === undefined)
        return [];
    const variable = chooseVariable(lines, found);
    const target = await describeTarget(project, variable, first);
    const sentences = lines.every(({ release }) => release === first.release)
        ? adviseForOneRelease(lines, variable, target)
        : adviseForSeveralReleases(lines, variable, target);
    return [[...sentences, ...adviseOnOldLines(lines, variable)].join(' ')];
}
function releasesInUse(found) {
    const overriding = found.filter(({ origin }) => origin === 'inventory' || origin === 'vars');
    const isOverridden = ({ origin, variable }) => origin === 'defaults' && variable !== null && overriding.some((other) => other.variable === variable);
    const releases = found.filter((each) => each.release !== null && !isOverridden(each));
    const own = releases.filter(({ origin, file }) => origin !== 'defaults' || !VENDORED.test(file));
    return own.length > 0 ? own : releases;
}
function chooseVariable(lines, found) {
    const inUse = fleet_variables/* VERSION_VARIABLES */.jF.find((name) => lines.some(({ variable }) => variable === name));
    const free = NEUTRAL_VARIABLES.find((name) => !found.some(({ variable }) => variable === name));
    return inUse ?? free ?? NEUTRAL_VARIABLES[0];
}
async function describeTarget(project, variable, { release }) {
    const draft = await inventory_editor_draft/* Draft */.K.open(project);
    await (0,group_all/* setForAll */.Vq)(draft, { [variable]: release });
    const path = draft.edits[0]?.path;
    if (path === undefined)
        return "the inventory's variables for the group all";
    return project.source.files.includes(path) ? `the variables of the group all in ${path}` : path;
}
function adviseForOneRelease(lines, variable, target) {
    const release = lines[0]?.release;
    const problem = `fleet-role does not read the k3s version in ${listPlaces(lines)}.`;
    const named = lines.filter((each) => each.variable === variable);
    if (named.length === 0)
        return [problem, `Set ${variable} to ${release} in ${target}.`];
    if (named.some(({ origin }) => origin !== 'defaults'))
        return [problem, `Copy ${variable} (${release}) to ${target}.`];
    return [problem, `Copy ${variable} (${release}) to ${target}, which overrides a role's defaults.`];
}
function adviseForSeveralReleases(lines, variable, target) {
    const places = (0,lists/* formatList */.ki)(lines.map((each) => `${(0,problem/* locationOf */.hD)(each)} (${each.release})`));
    return [
        `fleet-role does not read the k3s versions in ${places}.`,
        `Choose the one that your nodes run, and set ${variable} to it in ${target}.`,
    ];
}
function adviseOnOldLines(lines, variable) {
    const overriding = lines.filter((each) => each.variable === variable && each.origin !== 'defaults');
    const others = lines.filter((each) => each.variable !== variable);
    const sentences = [];
    if (overriding.length > 0)
        sentences.push(`Remove it from ${listPlaces(overriding)}, where it would override the inventory.`);
    if (others.length > 0)
        sentences.push(`Replace the version in ${listPlaces(others)} with "{{ ${variable} }}".`);
    if (lines.some(({ hasRenovateComment }) => hasRenovateComment))
        sentences.push('Move the Renovate comment to the new line.');
    return sentences;
}
function listPlaces(lines) {
    return (0,lists/* formatList */.ki)(lines.map((each) => (0,problem/* locationOf */.hD)(each) ?? each.file));
}

// EXTERNAL MODULE: ./lib/workstation/terminal/prompt.js
var terminal_prompt = __webpack_require__(97860);
// EXTERNAL MODULE: external "node:net"
var external_node_net_ = __webpack_require__(77030);
;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/ssh-grant.js


const RUNNER_TAG = 'tag:ci';
function sshGrant(logins, substitute) {
    const direct = directConnections(logins);
    const hosts = [...new Set(direct.map(({ host }) => host))];
    const names = hosts.filter((host) => (0,external_node_net_.isIP)(host) === 0);
    const dst = [...hosts.filter((host) => (0,external_node_net_.isIP)(host) !== 0), ...(names.length === 0 ? [] : [substitute])];
    const ip = [...new Set(direct.map(({ port }) => `tcp:${port}`))];
    return { grant: JSON.stringify({ src: [RUNNER_TAG], dst, ip }), names };
}

;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/headscale-steps.js






const POLICY = `${fleet_variables/* PREFIX */.H3}headscale_policy`;
const CREATE_KEY = `headscale preauthkeys create --tags ${RUNNER_TAG} --reusable --ephemeral --expiration 365d`;
function findHeadscaleBootstrap({ fleet }) {
    return (0,fleet_fleet/* allHosts */.FD)(fleet).find(({ bootstrap, headscale }) => bootstrap && headscale !== null);
}
function headscaleKeyStep(project) {
    const bootstrap = findHeadscaleBootstrap(project);
    const purpose = 'create a key for the workflow. It expires in a year';
    if (bootstrap === undefined)
        return [`On the Headscale server, ${purpose}:`, CREATE_KEY];
    const name = bootstrap.headscale?.host ?? bootstrap.name;
    const setting = (host, short) => {
        const found = project.inventory.resolve(host, fleet_variables/* PREFIX */.H3 + short);
        return found?.kind === 'known' && typeof found.value === 'string' ? found.value : '';
    };
    const context = setting(name, 'docker_context');
    const docker = context ? ['docker', '--context', context] : ['docker'];
    const exec = (container) => (0,shlex/* join */.fj)([...docker, 'exec', container]);
    if (bootstrap.hostsHeadscale) {
        const inPod = `crictl exec "$(crictl ps -q --name "^headscale$")" ${CREATE_KEY}`;
        return [
            `No runner can join while k3s is down on ${name}, so keep a way to run the CLI. On ${name}, ${purpose}:`,
            `${exec(bootstrap.containers.k3s)} sh -c ${(0,shlex/* quote */.hD)(inPod)}`,
        ];
    }
    const container = [name, bootstrap.name].map((host) => setting(host, 'headscale_container_name')).find(Boolean);
    return [`On ${name}, ${purpose}:`, `${exec(container ?? 'github-runner-headscale')} ${CREATE_KEY}`];
}
function headscalePolicySteps(project, logins, base) {
    const { grant, names } = sshGrant(logins, '*');
    const narrowingAdvice = names.length === 0
        ? ''
        : ` In the grant for ${RUNNER_TAG}, "*" is every device: replace it with the mesh addresses of ${(0,lists/* formatList */.ki)(names)}.`;
    const entries = [`"tagOwners": {"${RUNNER_TAG}": []},`, `"grants": [${grant}],`];
    const bootstrap = findHeadscaleBootstrap(project);
    if (bootstrap === undefined)
        return [
            [
                `If Headscale has a policy, merge these entries into it. Grants need Headscale 0.29.${narrowingAdvice}`,
                ...entries,
            ],
        ];
    const [policy] = project.inventory.valuesOf(bootstrap.name, POLICY);
    const admitsRunner = policy !== undefined && /tag:ci(?![\w-])/.test(JSON.stringify(policy.written));
    if (admitsRunner)
        return [];
    const edit = policy === undefined
        ? "Add this to the group_vars of the cluster's group"
        : `Merge these entries into ${POLICY} (${(0,problem/* locationOf */.hD)(policy)})`;
    const step = [
        `Let the runner reach the hosts. ${edit}, push that to ${base} as a separate commit, and run your playbook. Leave init's variables out of that run: until they are applied, it could recreate containers without a drain.${narrowingAdvice}`,
        ...(policy === undefined ? wholePolicy(grant) : entries),
    ];
    return [step];
}
function wholePolicy(grant) {
    const tag = `${fleet_variables/* PREFIX */.H3}mesh_tag`;
    const pods = `${fleet_variables/* PREFIX */.H3}pod_cidr`;
    const owner = `${fleet_variables/* PREFIX */.H3}headscale_tag_owner`;
    return [
        `${POLICY}: >-`,
        '  {{ {',
        `  "tagOwners": {"${RUNNER_TAG}": [], ${tag}: [${owner}] | select | list},`,
        `  "autoApprovers": {"routes": {${pods}: [${tag}]} },`,
        `  "grants": [${grant},`,
        `    {"ip": ["*"], "src": [${tag}, ${pods}],`,
        `     "dst": [${tag}, ${pods}]}]`,
        '  } }}',
    ];
}

;// CONCATENATED MODULE: ./lib/workstation/init/workflow/decryption.js

function planGetsKey(hidden, areSecretsConfined) {
    return hidden === 'roles' || (hidden === 'addresses' && !areSecretsConfined);
}
function chooseDecryption(earlier, project, { vaultPassword, becomePassword }, { environment, isProtected }) {
    const { hiddenBy, sops } = project;
    const plansWith = (hidden, isKept = false) => planGetsKey(hidden, environment !== undefined) || (isKept && !isProtected);
    const passwords = new Set(earlier.passwords);
    if (vaultPassword !== null || earlier.plansWithVault || logsInWithVault(project))
        passwords.add('vault-password');
    if (becomePassword !== null)
        passwords.add('become-password');
    const sopsJobs = plansWith(hiddenBy.sops, sops.isLocked && earlier.sopsJobs?.includes('plan')) ? ['plan'] : [];
    const isKept = (sops.isLocked || earlier.hasCommand) && earlier.sopsJobs?.includes('hosts');
    if (sopsJobs.length > 0 || sops.connects || isKept)
        sopsJobs.push('hosts');
    const plansWithVault = plansWith(hiddenBy.vault, vaultPassword === null && earlier.plansWithVault);
    return { passwords: [...passwords].sort(), plansWithVault, sopsJobs };
}
function logsInWithVault({ fleet, inventory }) {
    const isVaulted = (host, name) => {
        const found = inventory.resolve(host, name);
        if (found?.kind !== 'unresolved' || !found.isLocked)
            return false;
        return found.code === 'unresolved-template' || inventory.inlineVaultOf(host, name) !== null;
    };
    const names = [...fleet_variables/* CONNECTION_VARIABLES */.TO, ...fleet_variables/* PASSWORD_VARIABLES */._J];
    return fleet.clusters.some(({ hosts }) => hosts.some((host) => names.some((name) => isVaulted(host.name, name))));
}

;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/sops-steps.js




function sopsSteps({ project, spec, names, text, isProtected }) {
    const { sops, hiddenBy } = project;
    if (!text.includes(SOPS_SECRET + names.suffix)) {
        const needsKey = spec.network === 'terminal' ? planGetsKey(hiddenBy.sops, isProtected) : sops.connects;
        const advice = `Your ${names.path} cannot decrypt the SOPS files. Add the lines for sops that are shown above, or replace it with --overwrite. Then run init again.`;
        return needsKey && !/sops/i.test(text) ? [[advice]] : [];
    }
    if (sops.files.length === 0 || sharedRecipients(project).length > 0)
        return [];
    const paths = sops.files.map(({ file }) => file);
    return [
        [
            `No single age key opens ${(0,lists/* formatList */.ki)(paths)}. Create one with age-keygen, add its public key to .sops.yaml, and run the following. Merge the result into ${spec.branch} first, as a separate commit, because a plan also reads its base:`,
            ...paths.map((path) => (0,shlex/* join */.fj)(['sops', 'updatekeys', '--yes', `./${path}`])),
        ],
    ];
}
function ageKeyStep(project) {
    return [
        `The workflow needs the age key for ${sharedRecipients(project).join(' or ') || 'your SOPS files'}: the line that starts with AGE-SECRET-KEY-. It can then read every file that this key decrypts.`,
    ];
}
function sharedRecipients({ sops }) {
    const [first = [], ...others] = sops.files.map(ageRecipients);
    return first.filter((recipient) => others.every((each) => each.includes(recipient)));
}
function ageRecipients({ text }) {
    return [...new Set(text.match(/(?<=recipient"?: *"?)age1[a-z\d]{58}\b/g))];
}

;// CONCATENATED MODULE: ./lib/workstation/init/access/credentials.js







function listCredentials(project, { suffix }) {
    const oauthClient = [
        `In Tailscale, create an OAuth client with ${RUNNER_TAG} and the writable auth_keys scope.`,
    ];
    return [
        {
            name: PASSWORD_SECRETS['vault-password'] + suffix,
            prompt: 'Vault password',
            setting: 'vaultPassword',
            hidesRoles: project.hiddenBy.vault === 'roles',
        },
        { name: PASSWORD_SECRETS['become-password'] + suffix, prompt: 'sudo password', setting: 'becomePassword' },
        {
            name: SOPS_SECRET + suffix,
            prompt: 'Age key',
            source: ageKeyStep(project),
            hidesRoles: project.hiddenBy.sops === 'roles',
        },
        { name: 'TS_OAUTH_CLIENT_ID', prompt: 'OAuth client ID', source: oauthClient },
        { name: 'TS_OAUTH_SECRET', prompt: 'OAuth client secret' },
        { name: `HEADSCALE_URL${suffix}`, prompt: "Headscale's URL", isVariable: true },
        { name: `HEADSCALE_AUTHKEY${suffix}`, prompt: 'Headscale key', source: headscaleKeyStep(project) },
    ];
}
async function askFor({ prompt, isVariable }) {
    for (;;) {
        const answer = await (0,terminal_prompt/* ask */.k)(`${prompt}${isVariable ? '' : ' (hidden)'}: `, { isSecret: !isVariable });
        if (answer === null)
            throw new errors/* UserError */.yo(CANCELLED);
        if (answer.trim() !== '')
            return answer.trim();
    }
}

;// CONCATENATED MODULE: ./lib/workstation/init/access/secret-store.js


function reads(workflow, name) {
    return new RegExp(`\\b(?:secrets|vars)\\.${name}\\b`, 'i').test(workflow);
}
function environmentOf(job) {
    return typeof job?.environment === 'string' ? job.environment : job?.environment?.name;
}
function jobsOf(workflow) {
    return Object.values((0,dist/* parseDocument */.Tp)(workflow).toJS()?.jobs ?? {});
}
const SECRETS = 'actions/secrets';
const VARIABLES = 'actions/variables';
const ORGANIZATION_SECRETS = 'actions/organization-secrets';
class SecretStore {
    environment;
    github;
    names;
    #otherJobs;
    #lists = new Map();
    constructor(github, workflow, names) {
        const jobs = jobsOf(workflow);
        this.environment = environmentOf(jobs.find((job) => reads(JSON.stringify(job), names.keys.privateKey))) ?? null;
        this.#otherJobs = JSON.stringify(jobs.filter((job) => !job?.environment));
        this.github = github;
        this.names = names;
    }
    async load(optional = null) {
        const paths = new Set([VARIABLES, SECRETS]);
        const absent = this.environment === null ? [403, 404] : [404];
        if (optional === null || (await this.github.find(environmentPath(optional), absent)) !== null)
            paths.add(secretsPath(optional ?? this.environment));
        if (this.github.isInOrganization)
            paths.add(ORGANIZATION_SECRETS);
        for (const path of paths)
            this.#lists.set(path, await this.github.list(path, path === VARIABLES ? 'variables' : 'secrets'));
        return this;
    }
    get updatedAt() {
        return Math.max(0, ...[...this.#lists.values()].flat().map((entry) => Date.parse(entry.updated_at)));
    }
    variable(name) {
        return this.#find(VARIABLES, name)?.value?.trim();
    }
    hasSecret(name) {
        return [secretsPath(this.environmentFor(name)), ORGANIZATION_SECRETS].some((path) => this.#find(path, name));
    }
    pathsOf(name) {
        const lists = [...this.#lists.keys()].filter((path) => path !== ORGANIZATION_SECRETS && this.#find(path, name));
        return lists.map((path) => `${path}/${name}`);
    }
    hasOpenCopy(name) {
        return this.#find(SECRETS, name) !== undefined;
    }
    isInEnvironment(name) {
        return this.environment !== null && this.#find(secretsPath(this.environment), name) !== undefined;
    }
    async deleteOpenCopy(name) {
        await this.github.send('DELETE', `${SECRETS}/${name}`).catch((0,github_cli/* ignoreStatus */.NK)([404], null));
    }
    setSecret(name, value) {
        return this.github.setSecret(name, value, this.environmentFor(name));
    }
    setVariable(name, value) {
        if (this.variable(name) === undefined)
            return this.github.send('POST', VARIABLES, { name, value });
        return this.github.send('PATCH', `${VARIABLES}/${name}`, { value });
    }
    async delete(name) {
        for (const path of this.pathsOf(name))
            await this.github.send('DELETE', path);
    }
    environmentFor(name) {
        return reads(this.#otherJobs, name) ? null : this.environment;
    }
    #find(path, name) {
        return this.#lists.get(path)?.find((entry) => entry.name === name);
    }
}
function environmentPath(environment) {
    return `environments/${encodeURIComponent(environment)}`;
}
function secretsPath(environment) {
    return environment === null ? SECRETS : `${environmentPath(environment)}/secrets`;
}

// EXTERNAL MODULE: ./lib/adapters/github/own-release.js
var own_release = __webpack_require__(15046);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/checkout.js
var inventory_editor_checkout = __webpack_require__(79216);
;// CONCATENATED MODULE: ./lib/workstation/init/workflow/action-reference.js




const PLACEHOLDER_ACTION = 'OWNER/fleet-role@SHA';
const ACTION_FORMS = 'Use the form OWNER/REPOSITORY@REF, or the git URL that you installed from, with its #SHA.';
function isActionReference(text) {
    return /^[\w.-]+\/[\w./-]+@[\w./-]+$/.test(text);
}
function parseActionReference(text) {
    const reference = text.trim().replace(/^(.*)#/, (url, repository) => {
        const name = (0,own_release/* gitHubName */.Z)(repository);
        return name === null ? url : `${name}@`;
    });
    return isActionReference(reference) ? reference : null;
}
function ownAction() {
    const clone = ownClone();
    const commit = clone?.checkout.git('rev-parse', 'HEAD');
    if (clone && commit)
        return `${clone.origin}@${commit}`;
    const release = (0,own_release/* ownRelease */.I)();
    return release && `${release.repository}@${release.ref}`;
}
function isUnpushed(repository, commit) {
    const clone = ownClone();
    if (clone?.origin !== repository || !/^[0-9a-f]{40}$/.test(commit))
        return false;
    return clone.checkout.git('for-each-ref', '--contains', commit, 'refs/remotes/origin') === '';
}
function ownClone() {
    const checkout = new inventory_editor_checkout/* Checkout */.R((0,external_node_path_.dirname)((0,external_node_path_.dirname)((0,external_node_fs_.realpathSync)(process.argv[1] ?? '.'))));
    if (!checkout.stat('.git') || !checkout.stat('action.yml'))
        return null;
    const origin = (0,own_release/* gitHubName */.Z)(checkout.git('remote', 'get-url', 'origin'));
    return origin === null ? null : { checkout, origin };
}

;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/network-steps.js






function routeDoubts(workflow, isPrivate) {
    const { project, names, spec, access, text, isProtected } = workflow;
    const { network, runsOn = HOSTED, branch } = spec;
    if (network === 'self-hosted' && !isPrivate)
        return [
            [
                "This repository is public, so anyone's pull request can target the runner that gets the key. Choose another route with --network.",
            ],
        ];
    const steps = [];
    if (isProtected && network !== 'terminal' && !isHosted(hostsLabels(spec)))
        steps.push([
            `A workflow on any branch can use your runner, and leave a program there that takes the key. Go on only if each job gets a fresh runner, or if its runner group admits only ${names.path} on ${branch}. Otherwise, choose another route with --network.`,
        ]);
    if (!joinsMesh(text))
        return steps;
    const url = `HEADSCALE_URL${names.suffix}`;
    if (isProtected && reads(text, url))
        steps.push([
            `Every writer can edit the variable ${url}, and so have the Headscale key sent to another server. To avoid that, run init again with the URL in ${fleet_variables/* PREFIX */.H3}headscale_url, in the group_vars of your hosts.`,
        ]);
    if (!isHosted(runsOn))
        steps.push([
            `Each job logs the runner's machine in to the mesh and out again. If ${runsOn} is on the mesh already, that would disconnect it: run init again with --runs-on, but without --network.`,
        ]);
    if (network === 'headscale' && findHeadscaleBootstrap(project))
        steps.push(...headscalePolicySteps(project, access.logins, branch));
    return steps;
}
function policySteps({ project, spec, access, text }) {
    if (!joinsMesh(text))
        return [];
    if (spec.network === 'tailscale')
        return [grantStep(access.logins)];
    const isExternal = spec.network === 'headscale' && !findHeadscaleBootstrap(project);
    return isExternal ? headscalePolicySteps(project, access.logins, spec.branch) : [];
}
function joinsMesh(workflow) {
    return workflow.includes('tailscale/github-action');
}
function registrationStep(labels) {
    return [
        `The workflow needs a runner labelled ${(0,lists/* formatList */.ki)(labels)}. If it has none, an administrator registers one under the repository's Settings > Actions > Runners, and adds "--labels ${labels}" to config.sh. It must reach the hosts, and may be on one of them, but not in a pod of this cluster.`,
    ];
}
function grantStep(logins) {
    const { grant, names } = sshGrant(logins, 'tag:HOSTS');
    const replace = names.length === 0 ? '' : ` Replace tag:HOSTS with the tag or the addresses of ${(0,lists/* formatList */.ki)(names)}.`;
    return [
        `Add these entries to your Tailscale policy, so that the runner may reach the hosts.${replace} LAN addresses also need a subnet router. Tailscale SSH needs a rule under "ssh", and admits the runner only to hosts that have a tag.`,
        `"tagOwners": {"${RUNNER_TAG}": ["autogroup:admin"]},`,
        `"grants": [${grant}],`,
    ];
}

;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/pin-actions.js



function pinSteps(workflow, path) {
    const movable = new Set();
    (0,dist/* visit */.YR)((0,dist/* parseDocument */.Tp)(workflow), {
        Pair(_, { key, value }) {
            const action = String(key) === 'uses' ? String(value) : '';
            if (isActionReference(action) && action !== PLACEHOLDER_ACTION && !/@[0-9a-f]{40}$/i.test(action))
                movable.add(action);
        },
    });
    if (movable.size === 0)
        return [];
    return [
        [
            `In ${path}, pin ${(0,lists/* formatList */.ki)([...movable], movable.size)} to a full commit SHA. Anyone who can move a tag or a branch can read the job's secrets.`,
        ],
    ];
}

;// CONCATENATED MODULE: ./lib/workstation/init/next-steps/workflow-steps.js















function listDoubts(workflow, options, isPrivate = true) {
    const { project, spec, access } = workflow;
    const steps = [...otherRemoteSteps(project, spec), ...sopsSteps(workflow)];
    if (spec.network === 'terminal')
        return steps;
    for (const warning of access.warnings)
        steps.push([`${warning} Then run init again.`]);
    if (!('ssh-user' in options))
        steps.push(...assumedUserSteps(project, access.sshUser));
    return [...steps, ...routeDoubts(workflow, isPrivate)];
}
function stepsAfterFiles({ options }, workflow, commit) {
    const { project, spec, names, text, isGenerated } = workflow;
    const steps = [
        ...listDoubts(workflow, options),
        ...actionSteps(workflow),
        ...pinSteps(text, names.path),
        ...composeFileSteps(project),
        ...commit.checks,
        ...policySteps(workflow),
    ];
    if (isGenerated && spec.network === 'self-hosted')
        steps.push(registrationStep(hostsLabels(spec)));
    const known = [...Object.values(names.keys), ...(0,lists/* namesOf */.eZ)(listCredentials(project, names))];
    const needed = known.filter((name) => reads(text, name));
    if (needed.length > 0) {
        const finish = [
            `The workflow needs ${(0,lists/* formatList */.ki)(needed, needed.length)}. To store what is missing and open the pull request, follow ${(0,manual/* manualLink */.RV)('docs/reference/workflow.md#set-up-by-hand')}, or run this on a terminal where gh is logged in:`,
            (0,option_names/* withGivenOptions */.Gw)('fleet-role init'),
        ];
        return [...steps, ...switchSteps(project), finish, ...laterRolloutSteps(workflow, options)];
    }
    if (commit.commands.length > 0)
        steps.push(...directorySteps(project), ['Commit the files, and open a pull request:', ...commit.commands]);
    return [...steps, ...mergeSteps(workflow, options, 'the pull request')];
}
function mergeSteps(workflow, options, pullRequest, isAdoption = false) {
    const { project, spec } = workflow;
    const [pull, apply] = [pullCommand(spec), applyCommand(project, options)];
    const adopts = isAdoption && describeSwitches(project) === null && !workflow.access.logins.some(({ isLost }) => isLost);
    const effect = `${adopts ? 'adopts the cluster with its current roles' : 'does what the check run shows'}.${adoptionRestarts(project)}`;
    const merge = spec.network === 'terminal'
        ? [...directorySteps(project), [`Merge ${pullRequest}, and then pull and apply. That ${effect}`, pull, apply]]
        : [[`Merge ${pullRequest} when you are ready. Its apply ${effect}`]];
    return [...switchSteps(project), ...merge, ...laterRolloutSteps(workflow, options)];
}
function laterRolloutSteps({ project, spec }, options) {
    const command = `${pullCommand(spec)} && ${applyCommand(project, options)} --rollout all`;
    return rolloutSteps(project, 'After the first apply and before', command);
}
function pullCommand({ branch }) {
    return `git switch ${(0,shlex/* quote */.hD)(branch)} && git pull`;
}
function switchSteps(project) {
    const switches = describeSwitches(project);
    const leftOff = clustersLeftOff(project);
    const steps = [];
    if (switches !== null)
        steps.push([`To adopt the cluster, set ${switches} to true.`]);
    if (leftOff.length > 0)
        steps.push([`To adopt ${(0,lists/* formatList */.ki)(leftOff)} too, set ${fleet_variables/* ENABLED */.ez} to true for those hosts.`]);
    return steps;
}
function otherRemoteSteps({ checkout }, { branch }) {
    const remote = checkout.git('config', '--get', `branch.${branch}.remote`) ?? 'origin';
    if (remote === 'origin')
        return [];
    const text = `init uses the remote origin (${checkout.originName() ?? 'not on GitHub'}), but ${branch} tracks ${remote}. If origin is not your own repository, rename your remotes so that it is, and run init again.`;
    return [[text]];
}
function actionAccessAdvice({ action }) {
    const repository = action === PLACEHOLDER_ACTION ? 'that repository' : action.split('@')[0];
    return `If ${repository} is private, allow access under its Settings > Actions > General > Access. Only its owner's private repositories can then use it.`;
}
function actionSteps({ spec, names, text }) {
    if (!text.includes(spec.action))
        return [];
    const [repository = '', ref = ''] = spec.action.split('@');
    let fix = '';
    if (spec.action === PLACEHOLDER_ACTION)
        fix = `Replace ${PLACEHOLDER_ACTION} in ${names.path} with fleet-role's repository on GitHub and the full SHA of any commit that has been pushed there, or run init again with --action. `;
    else if (isUnpushed(repository, ref))
        fix = `Push commit ${ref.slice(0, 12)} to ${repository}, or run init again with --action and any pushed commit. The workflow uses that commit, but your clone of fleet-role shows it on no branch of origin. `;
    return [[fix + actionAccessAdvice(spec)]];
}
function assumedUserSteps({ inventory }, sshUser) {
    const fixes = [];
    if (inventory.locked.size > 0)
        fixes.push(`If another user is set in ${(0,lists/* formatList */.ki)([...inventory.locked])}, run init again with -J.`);
    if (inventory.exports.size > 0)
        fixes.push('If your plugin or script sets another user, set ansible_user in group_vars and run init again.');
    if (sshUser === null || fixes.length === 0)
        return [];
    return [[`The SSH user ${sshUser} is assumed. ${fixes.join(' ')}`]];
}

;// CONCATENATED MODULE: ./lib/workstation/init/pull-request/commit.js









const COMMIT_SUBJECT = 'ci: set up fleet-role';
function planCommit(project, paths, workflow, edits) {
    const { checkout, source, files, inputs, inventory } = project;
    const changed = checkout.uncommitted();
    const composeLists = (0,fleet_fleet/* allHosts */.FD)(project.fleet).flatMap(({ name }) => inventory.valuesOf(name, collection_override/* COMPOSE_FILES */.Zz)[0]?.file ?? []);
    const changedAlready = [...paths, ...source.files, ...composeLists].filter((path) => changed.has(path));
    const changedByUserNext = listsToExtend(project).flatMap(({ location }) => location.file ?? []);
    const toCommit = [...new Set([...edits.map(({ path }) => path), ...changedAlready, ...changedByUserNext])];
    const read = (0,variables_files/* filesToRead */.lG)(files.entries, [source], (0,candidates/* playbookDirOf */.GK)(inputs));
    const otherFiles = (0,variables_files/* withoutIgnoredFiles */.Ym)(read, inventory.groups).filter((path) => changed.has(path) && !toCommit.includes(path));
    const checks = [];
    if (otherFiles.length > 0) {
        checks.push([
            `${workflow === null ? 'An apply' : 'The workflow'} reads only committed variables. Check ${otherFiles.join(', ')} for unencrypted secrets, and commit what the cluster needs.`,
        ]);
    }
    for (const warning of (0,unpublished/* plainSecretWarnings */.ST)(checkout, otherFiles))
        checks.push([warning]);
    const generated = workflow === null ? [] : [renderWorkflow(workflow.spec, workflow.names), renderNightly(workflow.names)];
    const own = [COMMIT_SUBJECT, ...generated, ...renderInitVariables(project)];
    const edited = toCommit.filter((path) => !(workflow?.isGenerated && path === workflow.names.path));
    const changes = [...(workflow === null ? [] : (0,unpublished/* listUnpushed */.lR)(checkout)), ...(0,unpublished/* listUncommitted */.CC)(checkout, edited)];
    const { refusal, diff } = (0,unpublished/* reviewChanges */.o2)(checkout, changes, (0,unpublished/* linesOf */.Dx)(...own));
    if (workflow !== null && diff.length > 0)
        checks.push([
            'The pull request also publishes these lines, which init did not write. Check them for secrets:',
            ...diff,
        ]);
    const reviewed = (0,unpublished/* linesOf */.Dx)(...own, ...[...changes, ...edits].map(({ after }) => after));
    const commands = [
        (0,shlex/* join */.fj)(['git', 'add', '--', ...toCommit]),
        (0,shlex/* join */.fj)(['git', 'commit', '-m', COMMIT_SUBJECT, '--', ...toCommit]),
    ];
    return { files: toCommit, refusal, checks, reviewed, commands: toCommit.length === 0 ? [] : commands };
}

// EXTERNAL MODULE: ./lib/workstation/init/workflow/network.js
var workflow_network = __webpack_require__(42500);
;// CONCATENATED MODULE: ./lib/workstation/init/questions.js



async function createQuestions() {
    const { confirm, select, text, updateSettings } = await __webpack_require__.e(/* import() */ 170).then(__webpack_require__.bind(__webpack_require__, 26170));
    updateSettings({ withGuide: false });
    const output = process.stderr;
    const options = Object.keys(workflow_network/* NETWORKS */.Of).map((value) => ({ value, label: workflow_network/* NETWORKS */.Of[value] }));
    return {
        confirm: (message, initialValue) => answerOf(confirm({ message, initialValue, output })),
        network: (initialValue) => answerOf(select({ message: 'Which runner reaches the hosts?', options, initialValue, output })),
        action: () => answerOf(text({
            message: 'Which copy of the Action should the workflow use? The git URL that you installed from works too.',
            placeholder: PLACEHOLDER_ACTION,
            validate: (value = '') => [null, PLACEHOLDER_ACTION].includes(parseActionReference(value)) ? ACTION_FORMS : undefined,
            output,
        })).then(parseActionReference),
    };
}
async function requireConfirmation({ options, questions }, question, suggested, verb) {
    if (options.yes || (await questions?.confirm(question, suggested)))
        return;
    throw new errors/* UserError */.yo(`Nothing was ${verb}.${questions === null ? ' To confirm without a terminal, add --yes.' : ''}`);
}
async function answerOf(prompt) {
    const answer = await prompt;
    if (typeof answer === 'symbol')
        throw new errors/* UserError */.yo('Cancelled. Nothing was written.');
    return answer;
}

// EXTERNAL MODULE: ./lib/adapters/github/merge-effect.js + 1 modules
var merge_effect = __webpack_require__(7897);
// EXTERNAL MODULE: ./lib/core/text/sentences.js
var sentences = __webpack_require__(84957);
// EXTERNAL MODULE: external "node:events"
var external_node_events_ = __webpack_require__(78474);
// EXTERNAL MODULE: ./lib/adapters/hosts/remote/output.js
var output = __webpack_require__(79730);
// EXTERNAL MODULE: ./lib/adapters/hosts/remote/script.js
var remote_script = __webpack_require__(19708);
// EXTERNAL MODULE: ./lib/adapters/hosts/ssh/connection.js + 3 modules
var connection = __webpack_require__(68282);
// EXTERNAL MODULE: ./lib/adapters/hosts/ssh/private-key.js
var private_key = __webpack_require__(84264);
;// CONCATENATED MODULE: ./lib/workstation/init/access/authorized-keys.js







const SCRIPT_SECONDS = 30;
const READ_KEYS = 'cat "$1/.ssh/authorized_keys" 2>/dev/null || true';
const TAGGED_LINE = /^(?![ \t]*#).*?(ssh-ed25519 \S+) (fleet-role[\w.-]*:[\w.-]+\/[\w.-]+)\s*?$/gm;
function keyTag({ name }, repository) {
    return `${name}:${repository.toLowerCase()}`;
}
function keyLine(publicKey, tag, logins) {
    return `restrict${logins.some(({ jumps }) => jumps.length > 0) ? ',port-forwarding' : ''} ${publicKey} ${tag}`;
}
function editAuthorizedKeys({ settings, io }, logins, edit) {
    const connector = (0,connection/* createConnector */.U)({
        ...io,
        privateKeys: (0,private_key/* readPrivateKeys */.C)(settings.sshPrivateKey ?? ''),
        knownHosts: settings.sshKnownHosts,
        sshUser: settings.sshUser,
        becomePassword: settings.becomePassword,
        useInventoryKeyFiles: true,
    });
    const run = ({ name, connection }, become) => {
        const constants = edit && {
            TAG: [edit.tag, ...edit.formerTags].join(' '),
            KEY: edit.publicKey,
            LINE: edit.line,
            MAY_CREATE: String(!become),
        };
        const script = constants === null ? READ_KEYS : (0,remote_script/* remoteScript */.m)('workstation/init/access/authorized-keys.sh', constants);
        return connector.connect(name, { ...connection, become }).run(script, '', SCRIPT_SECONDS);
    };
    const visit = async (login) => {
        const asUser = await run(login, false);
        const asRoot = asUser.kind === 'exited' && login.connection.become ? await run(login, true) : null;
        return toOutcome(login, asRoot?.kind === 'done' ? asRoot : asUser);
    };
    return cancelOnInterrupt((signal) => {
        const cancelled = (0,external_node_events_.once)(signal, 'abort').then(() => Promise.reject(signal.reason));
        return Promise.race([(0,p_limit/* default */.A)(settings.parallelism).map(logins, visit), cancelled]).finally(connector.close);
    });
}
function toOutcome(login, result) {
    const outcome = { login, isVerified: true, isChanged: false, tagged: [] };
    switch (result.kind) {
        case 'done': {
            const tagged = [...result.stdout.matchAll(TAGGED_LINE)].map(([, key = '', tag = '']) => ({ key, tag }));
            return { ...outcome, isChanged: /^changed$/m.test(result.stdout), problem: null, tagged };
        }
        case 'exited':
            return {
                ...outcome,
                problem: `${login.name}: ${(0,output/* firstLine */.TM)(result.stderr)}. Edit authorized_keys there yourself.`,
            };
        case 'timed-out':
            return { ...outcome, isVerified: false, problem: `${login.name} did not respond in ${result.seconds}s.` };
        case 'unreachable':
            return { ...outcome, isVerified: result.answersSsh === true && !result.login, problem: result.message };
    }
}

;// CONCATENATED MODULE: ./lib/workstation/init/access/installed-keys.js


function visitHosts(session, logins, edit) {
    const describe = (outcomes) => {
        const changed = outcomes.flatMap(({ login, isChanged }) => (isChanged ? login.name : []));
        if (edit === null || changed.length === 0)
            return undefined;
        return `${edit.line === '' ? 'Revoked' : 'Authorised'} the key on ${(0,lists/* formatList */.ki)(changed)}`;
    };
    return session.progress.during('Logging in to the hosts', () => editAuthorizedKeys(session, logins, edit), describe);
}
async function findInstalledKeys(session, logins, store) {
    const { names } = store;
    const outcomes = await visitHosts(session, logins, null);
    const prefix = keyTag(names, '');
    const lines = outcomes
        .flatMap(({ login, tagged }) => tagged.map((each) => ({ ...each, host: login.name })))
        .filter(({ tag }) => tag.startsWith(prefix));
    const currentTag = keyTag(names, store.github.name);
    const ownTags = new Set([currentTag]);
    for (const tag of new Set(lines.map((line) => line.tag)))
        if (tag !== currentTag && (await store.github.wasNamed(tag.slice(prefix.length))))
            ownTags.add(tag);
    const stored = store.variable(names.keys.publicKey);
    const own = lines.filter(({ tag }) => ownTags.has(tag));
    const hostsWithStoredKey = own.flatMap(({ host, key }) => (key === stored ? host : []));
    const hostsWithOtherKey = [...new Set(own.flatMap(({ host, key }) => (key === stored ? [] : host)))];
    const unconfirmed = lines.filter(({ key, tag }) => key === stored && !ownTags.has(tag) && hostsWithOtherKey.length === 0);
    const formerTags = [...new Set([...own, ...unconfirmed].map(({ tag }) => tag))].filter((tag) => tag !== currentTag);
    return { outcomes, hostsWithStoredKey, hostsWithOtherKey, formerTags, dependsOnStoredKey: unconfirmed.length > 0 };
}

// EXTERNAL MODULE: ./lib/workstation/environment/paths.js
var environment_paths = __webpack_require__(46013);
;// CONCATENATED MODULE: ./lib/workstation/init/access/known-hosts.js
var known_hosts_addDisposableResource = (undefined && undefined.__addDisposableResource) || function (env, value, async) {
    if (value !== null && value !== void 0) {
        if (typeof value !== "object" && typeof value !== "function") throw new TypeError("Object expected.");
        var dispose, inner;
        if (async) {
            if (!Symbol.asyncDispose) throw new TypeError("Symbol.asyncDispose is not defined.");
            dispose = value[Symbol.asyncDispose];
        }
        if (dispose === void 0) {
            if (!Symbol.dispose) throw new TypeError("Symbol.dispose is not defined.");
            dispose = value[Symbol.dispose];
            if (async) inner = dispose;
        }
        if (typeof dispose !== "function") throw new TypeError("Object not disposable.");
        if (inner) dispose = function() { try { inner.call(this); } catch (e) { return Promise.reject(e); } };
        env.stack.push({ value: value, dispose: dispose, async: async });
    }
    else if (async) {
        env.stack.push({ async: true });
    }
    return value;
};
var known_hosts_disposeResources = (undefined && undefined.__disposeResources) || (function (SuppressedError) {
    return function (env) {
        function fail(e) {
            env.error = env.hasError ? new SuppressedError(e, env.error, "An error was suppressed during disposal.") : e;
            env.hasError = true;
        }
        var r, s = 0;
        function next() {
            while (r = env.stack.pop()) {
                try {
                    if (!r.async && s === 1) return s = 0, env.stack.push(r), Promise.resolve().then(next);
                    if (r.dispose) {
                        var result = r.dispose.call(r.value);
                        if (r.async) return s |= 2, Promise.resolve(result).then(next, function(e) { fail(e); return next(); });
                    }
                    else s |= 1;
                }
                catch (e) {
                    fail(e);
                }
            }
            if (s === 1) return env.hasError ? Promise.reject(env.error) : Promise.resolve();
            if (env.hasError) throw env.error;
        }
        return next();
    };
})(typeof SuppressedError === "function" ? SuppressedError : function (error, suppressed, message) {
    var e = new Error(message);
    return e.name = "SuppressedError", e.error = error, e.suppressed = suppressed, e;
});





function knownHostName(host, port) {
    return (port === 22 ? host : `[${host}]:${port}`).toLowerCase();
}
async function updateKnownHosts({ io, settings }, logins, stored) {
    const env_1 = { stack: [], error: void 0, hasError: false };
    try {
        const effective = await effectiveSettings(logins, io);
        const lines = new Set(stored.split('\n').map((line) => line.trim()));
        const missing = [];
        const directory = known_hosts_addDisposableResource(env_1, (0,external_node_fs_.mkdtempDisposableSync)((0,external_node_path_.join)(io.temp, 'fleet-role-')), false);
        const [storedFile, givenFile] = [(0,external_node_path_.join)(directory.path, 'stored'), (0,external_node_path_.join)(directory.path, 'given')];
        (0,external_node_fs_.writeFileSync)(storedFile, stored);
        (0,external_node_fs_.writeFileSync)(givenFile, settings.sshKnownHosts ?? '');
        for (const [login, local] of effective) {
            const name = knownHostName(login.connection.host, login.connection.port);
            const trusted = findTrusted(local, settings.sshKnownHosts === null ? null : givenFile).map((line) => line.replace(/^(@\S+\s+)?\S+\s+(\S+)\s+(\S+).*/, (_, marker = '', type, key) => `${marker}${name} ${type} ${key}`));
            const earlier = findEntries(name, [storedFile]);
            if (trusted.length === 0 && earlier.length === 0)
                missing.push(login);
            if (trusted.length === 0)
                continue;
            for (const line of earlier)
                if (/^[^@,*?\s]+\s/.test(line) && !trusted.includes(line))
                    lines.delete(line);
            for (const line of trusted)
                lines.add(line);
        }
        return { text: [...lines].join('\n').trim(), missing };
    }
    catch (e_1) {
        env_1.error = e_1;
        env_1.hasError = true;
    }
    finally {
        known_hosts_disposeResources(env_1);
    }
}
function findTrusted(local, givenFile) {
    const paths = `${givenFile ?? local.get('userknownhostsfile')} ${local.get('globalknownhostsfile')}`;
    const files = paths.split(/ (?=[/~]|none$)/).map((path) => (0,environment_paths/* absolutePath */.Hi)(path));
    const alias = local.get('hostkeyalias');
    const host = local.get('hostname') ?? '';
    const entries = findEntries(alias ?? knownHostName(host, Number(local.get('port'))), files);
    return entries.length > 0 || alias !== undefined ? entries : findEntries(host, files);
}
function findEntries(name, files) {
    const outputs = files.map((file) => (0,external_node_child_process_.spawnSync)('ssh-keygen', ['-F', name, '-f', file], { encoding: 'utf8' }).stdout);
    return outputs.join('\n').match(/(?<=^[ \t]*)[^#\s].*\S/gm) ?? [];
}

// EXTERNAL MODULE: external "node:crypto"
var external_node_crypto_ = __webpack_require__(77598);
;// CONCATENATED MODULE: ./lib/workstation/init/access/workflow-key.js

const TYPE = 'ssh-ed25519';
function isBarePublicKey(text) {
    return /^ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI[A-Za-z\d+/]{43}$/.test(text);
}
function generateKey() {
    const { x = '', d = '' } = (0,external_node_crypto_.generateKeyPairSync)('ed25519').privateKey.export({ format: 'jwk' });
    const point = Buffer.from(x, 'base64url');
    const publicPart = strings(TYPE, point);
    const check = (0,external_node_crypto_.randomBytes)(4);
    const secret = Buffer.concat([Buffer.from(d, 'base64url'), point]);
    const privatePart = Buffer.concat([check, check, publicPart, strings(secret, ''), Buffer.from([1, 2, 3, 4, 5])]);
    const header = [Buffer.from('openssh-key-v1\0'), strings('none', 'none', ''), uint32(1)];
    const body = Buffer.concat([...header, strings(publicPart, privatePart)]).toString('base64');
    const marker = (word) => `-----${word} OPENSSH PRIVATE KEY-----\n`;
    return {
        publicKey: `${TYPE} ${publicPart.toString('base64')}`,
        privateKey: marker('BEGIN') + body.replace(/.{1,70}/g, '$&\n') + marker('END'),
    };
}
function strings(...values) {
    return Buffer.concat(values.flatMap((value) => [uint32(value.length), Buffer.from(value)]));
}
function uint32(value) {
    const bytes = Buffer.alloc(4);
    bytes.writeUInt32BE(value);
    return bytes;
}

;// CONCATENATED MODULE: ./lib/workstation/init/pull-request/open-pull-request.js







async function listPullRequests(github) {
    const all = await github.list('pulls?state=open');
    return all.filter(({ head }) => head.repo?.full_name === github.name);
}
function isInitBranch(branch, { name }) {
    return branch.replace(/-\d+$/, '') === `${name}-init`;
}
async function planProposal(github, workflow, paths, edits) {
    const { project, names } = workflow;
    const { checkout } = project;
    const base = workflow.spec.branch;
    const remote = fetchBase(checkout, github, base);
    const forkPoint = checkout.git('merge-base', 'HEAD', remote) ?? remote;
    const textAt = (commit, path) => checkout.readAt(commit, path).trim();
    const outdated = edits.find(({ path }) => textAt(forkPoint, path) !== textAt(remote, path));
    if (outdated !== undefined) {
        const update = `${checkout.gitCommand('switch', base)} && ${checkout.gitCommand('pull', 'origin', base)}`;
        throw new errors/* UserError */.yo(`${outdated.path} has changed on GitHub. Run "${update}", and then this again.`);
    }
    const isNew = (path, partOf = (text) => text) => {
        const text = edits.find((edit) => edit.path === path)?.after ?? checkout.read(path) ?? '';
        return [forkPoint, remote].every((commit) => partOf(textAt(commit, path)) !== partOf(text.trim()));
    };
    const setsNew = (variable) => paths.some((path) => isNew(path, (text) => String(text.match(new RegExp(`${variable}.*`, 'g')))));
    const current = checkout.topicBranch(base) ?? base;
    const open = await listPullRequests(github);
    const existing = open.find(({ head }) => head.ref === current && current !== base);
    const ownFiles = isInitBranch(current, names) ? paths : [names.path, names.nightlyPath];
    if (edits.length === 0 && !setsNew(fleet_variables/* ENABLED */.ez) && !setsNew(fleet_variables/* PINS */.$x) && !ownFiles.some((path) => isNew(path)))
        return null;
    const earlier = open.find(({ head }) => isInitBranch(head.ref, names));
    if (earlier !== undefined && existing === undefined) {
        const resume = `${checkout.gitCommand('fetch', 'origin')} && ${checkout.gitCommand('switch', earlier.head.ref)}`;
        throw new errors/* UserError */.yo(`${earlier.html_url} is open already. Run "${resume}", and then this again.`);
    }
    git(checkout, 'var', 'GIT_AUTHOR_IDENT');
    const hasWorkflow = textAt(remote, names.path) !== '';
    const isAdoption = !hasWorkflow && setsNew(fleet_variables/* ENABLED */.ez);
    const startsUpdate = hasWorkflow && !isInitBranch(current, names);
    const unpushed = Number(checkout.git('rev-list', '--count', 'HEAD', '--not', '--remotes=origin'));
    const head = current === base ? unusedBranch(checkout, names) : current;
    const commit = planCommit(project, paths, workflow, edits);
    return { base, head, existing, commit, unpushed, hasWorkflow, isAdoption, startsUpdate };
}
function fetchBase(checkout, { name, defaultBranch }, base) {
    git(checkout, 'fetch', '--quiet', '--prune', '--no-prune-tags', 'origin', '+refs/heads/*:refs/remotes/origin/*');
    git(checkout, 'symbolic-ref', 'refs/remotes/origin/HEAD', `refs/remotes/origin/${defaultBranch}`);
    const remote = `refs/remotes/origin/${base}`;
    if (checkout.git('rev-parse', '--verify', remote) !== null)
        return remote;
    const rename = base === defaultBranch ? '' : ` If ${defaultBranch} has replaced it, add --branch ${defaultBranch} instead.`;
    throw new errors/* UserError */.yo(`${name} has no branch ${base}. Push that branch, and run this again.${rename}`);
}
function unusedBranch(checkout, { name }) {
    for (let attempt = 1;; attempt++) {
        const branch = `${name}-init${attempt === 1 ? '' : `-${attempt}`}`;
        if (!checkout.git('branch', '--all', '--list', branch, `origin/${branch}`))
            return branch;
    }
}
function switchToHead(checkout, { head }) {
    if (checkout.currentBranch() !== head)
        git(checkout, 'switch', '--quiet', '--create', head);
}
async function propose(checkout, github, { base, head, existing, commit: { files, reviewed } }) {
    if (files.length > 0) {
        git(checkout, 'add', '--', ...files.filter((path) => checkout.stat(path)));
        git(checkout, 'commit', '--quiet', '--message', COMMIT_SUBJECT, '--', ...files);
    }
    rejectUnreviewedLines(checkout, reviewed, files.length > 0 ? checkout.git('rev-parse', 'HEAD') : null);
    git(checkout, 'push', '--quiet', '--no-follow-tags', '--set-upstream', 'origin', `HEAD:refs/heads/${head}`);
    if (existing && existing.base.ref !== base)
        await github.send('PATCH', `pulls/${existing.number}`, { base });
    const body = 'Written by `fleet-role init`. The check run `fleet-role plan` shows what an apply will change.';
    return (existing ?? (await github.send('POST', 'pulls', { title: COMMIT_SUBJECT, body, base, head })))
        .html_url;
}
function rejectUnreviewedLines(checkout, reviewed, ownCommit) {
    for (const { path, commit, before, after } of (0,unpublished/* listUnpushed */.lR)(checkout)) {
        if (path === null && commit === ownCommit)
            continue;
        const earlier = (0,unpublished/* linesOf */.Dx)(before);
        if ([...(0,unpublished/* linesOf */.Dx)(after)].some((line) => !earlier.has(line) && !reviewed.has(line)))
            throw new errors/* UserError */.yo(`${path ?? 'A commit message'} has changed since you agreed, so nothing was pushed. To review it, run this again.`);
    }
}
const GIT_FIXES = [
    [/without .?workflow.? scope/, 'Run "gh auth refresh -s workflow"'],
    [/fetch first|non-fast-forward/, 'Run "git pull --no-rebase"'],
];
function git({ root }, ...args) {
    const { status, signal, stdout, stderr } = (0,external_node_child_process_.spawnSync)('git', args, { cwd: root, encoding: 'utf8' });
    if (status === 0)
        return;
    if (signal === 'SIGINT')
        throw new errors/* UserError */.yo(CANCELLED);
    const otherwise = args[0] === 'commit' ? 'Fix that or commit the staged files yourself' : 'Fix that';
    const [, fix = otherwise] = GIT_FIXES.find(([pattern]) => pattern.test(stderr)) ?? [];
    const lines = (stderr || stdout)
        .split('\n')
        .map(output/* oneLine */.TN)
        .filter((line) => line !== '' && !line.startsWith('hint:'));
    throw new errors/* UserError */.yo(`"git ${args[0]}" failed: ${lines.join('\n')}\n${fix}, and run this again.`);
}

;// CONCATENATED MODULE: ./lib/workstation/init/remove.js




















const CREATED_BY_USER = {
    tailscale: "Tailscale's OAuth client",
    headscale: "Headscale's key",
    'self-hosted': 'the runner',
};
async function removeSetUp(session, project, github) {
    const removal = await planRemoval(session, project, github);
    const { names, logins, repository, pulls, toDelete } = removal;
    const tag = keyTag(names, repository);
    const intents = [`remove the line tagged ${tag} from authorized_keys on ${(0,sentences/* count */.U9)(logins.length, 'host')}`];
    if (toDelete.length > 0)
        intents.unshift(`delete ${(0,lists/* formatList */.ki)(toDelete, toDelete.length)} from ${repository}`);
    (0,print/* show */.W)(intentBlocks('init --remove will:', [...intents, ...pulls.map((pull) => `close ${pull.html_url}`)]));
    if (session.settings.dryRun)
        return (0,print/* say */.c)('This was a dry run. Nothing was changed.');
    await requireConfirmation(session, 'Continue? Without the key, no merge is applied.', false, 'changed');
    const lost = await revokeAccess(session, project, removal, tag);
    (0,print/* say */.c)(`The line tagged ${tag} is gone from ${(0,sentences/* count */.U9)(logins.length - lost.length, 'host')}. If your playbook has it, delete it there too.`, ...describeLeftovers(project, removal, lost));
}
async function planRemoval(session, project, github) {
    const { checkout, settings, io, progress } = session;
    const names = chooseNames(project, false);
    const { privateKey, publicKey, knownHosts } = names.keys;
    const workflow = checkout.read(names.path) ?? '';
    const others = workflow === '' ? await findOtherInventories(session, project) : [];
    if (others.some(({ location }) => !(0,inventory_paths/* isExample */.tG)(location.path)))
        throw new errors/* UserError */.yo(`This repository has several inventories, and no workflow here shows which key is that of ${project.source.path}. Nothing was changed. Check out a commit that has its workflow, and run this again.`);
    const { sshUser, network = 'terminal' } = choicesIn(workflow);
    const { logins } = await planAccess(project.fleet, io, settings.sshUser ?? sshUser ?? null);
    const repository = github?.name ?? (0,github_cli/* locateOrigin */.hY)(checkout).name;
    const store = github && new SecretStore(github, workflow, names);
    if (store !== null)
        await progress.during(`Reading ${repository}`, () => store.load(store.environment ?? names.environment));
    const pulls = (github ? await listPullRequests(github) : []).filter(({ head }) => isInitBranch(head.ref, names));
    const isStored = (name) => store !== null && store.pathsOf(name).length > 0;
    const isForeign = isStored(privateKey) && !isStored(publicKey);
    const credentials = (0,lists/* namesOf */.eZ)(listCredentials(project, names)).filter(isStored);
    const kept = credentials.filter((name) => isShared(project, names, name));
    const own = [privateKey, ...credentials, knownHosts, publicKey].filter((name) => !kept.includes(name));
    const toDelete = isForeign ? [] : own.filter(isStored);
    return { names, network, logins, repository, store, pulls, isForeign, toDelete, kept };
}
async function revokeAccess(session, { checkout, fleet }, { names, logins, repository, store, pulls, isForeign, toDelete }, tag) {
    const { progress } = session;
    const { privateKey, publicKey, knownHosts } = names.keys;
    const remove = (name) => progress.during(`Deleting ${name}`, async () => store?.delete(name), `Deleted ${name}`);
    for (const name of toDelete)
        if (name !== publicKey && name !== knownHosts)
            await remove(name);
    for (const { number, html_url: url } of pulls) {
        const close = async () => store?.github.send('PATCH', `pulls/${number}`, { state: 'closed' });
        await progress.during('Closing', close, `Closed ${url}`);
    }
    const key = store?.variable(publicKey) ?? '';
    const formerTags = store ? (await findInstalledKeys(session, logins, store)).formerTags : [];
    const edit = { tag, formerTags, publicKey: isBarePublicKey(key) ? key : '', line: '' };
    const outcomes = await visitHosts(session, logins, edit);
    const problems = outcomes.flatMap(({ problem, login }) => (login.isLost ? [] : (problem ?? [])));
    for (const { name, connectionProblem } of (0,fleet_fleet/* allHosts */.FD)(fleet))
        if (connectionProblem !== null)
            problems.push(`${name} was not contacted. ${connectionProblem.message}`);
    if (store === null)
        problems.push(`Any secrets of ${repository} remain.`);
    if (isForeign)
        problems.push(`init did not create the key in ${privateKey}. Delete its line from authorized_keys on every host, and run "gh secret delete ${privateKey} --repo ${checkout.originName()}".`);
    (0,print/* say */.c)(...problems);
    if (problems.length > 0)
        throw new errors/* UserError */.yo('The removal is unfinished. Fix that, and run this again.');
    for (const name of [knownHosts, publicKey])
        if (toDelete.includes(name))
            await remove(name);
    return outcomes.flatMap(({ problem, login }) => (problem === null ? [] : login.name));
}
function describeLeftovers({ checkout }, removal, lost) {
    const { names, network, logins, store, kept } = removal;
    const current = new Set(logins.map(({ connection }) => knownHostName(connection.host, connection.port)));
    const known = new Set(store?.variable(names.keys.knownHosts)?.match(/^[^#@|\s]\S*/gm));
    const former = [...lost, ...[...known].filter((name) => !current.has(name))];
    const files = [names.path, names.nightlyPath].filter((path) => checkout.stat(path));
    const leftovers = [...files, CREATED_BY_USER[network] ?? []].flat();
    const lines = [];
    if (former.length > 0)
        lines.push(`These lost or former hosts may still have that line: ${former.join(', ')}.`);
    if (kept.length > 0)
        lines.push(`Kept ${(0,lists/* formatList */.ki)(kept)}, which another workflow may need.`);
    if (leftovers.length > 0)
        lines.push(`To set up again, run init. Otherwise, delete ${(0,lists/* formatList */.ki)(leftovers)}.`);
    return lines;
}
function isShared({ files, checkout }, { path }, name) {
    const readers = [...files.entries.keys()].filter((each) => (0,merge_effect/* isWorkflowPath */.$)(each) && reads(checkout.read(each) ?? '', name));
    return readers.length === 0 ? !name.startsWith('FLEET_') : readers.some((each) => each !== path);
}

;// CONCATENATED MODULE: ./lib/workstation/init/access/environment.js





async function needsEnvironment(workflow, store) {
    const { names, spec } = workflow;
    const { github } = store;
    const { branch } = spec;
    const name = store.environmentFor(names.keys.privateKey);
    if (name === null)
        throw new errors/* UserError */.yo(`${branch} is protected, but with your ${names.path}, every branch can read the SSH key. Add "${environmentLine(workflow, store)}" to each job that uses the key, and run this again.`);
    const state = await readState(store, name, branch);
    if (state === 'open')
        throw openEnvironment(name, branch);
    if (state !== 'restricted' && !github.isAdministrator)
        throw new errors/* UserError */.yo(`${branch} is protected, so the SSH key belongs in an environment, which only an administrator of ${github.name} can create. Nothing was changed. Ask one to run init, or to create the environment ${name} and restrict it to the branch ${branch}.`);
    return state !== 'restricted';
}
function listReadersOutside({ files, checkout }, store, name) {
    return [...files.entries.keys()].filter(merge_effect/* isWorkflowPath */.$).filter((path) => {
        const text = checkout.read(path) ?? '';
        if (path === store.names.path || !reads(text, name))
            return false;
        const readers = jobsOf(text).filter((job) => reads(JSON.stringify(job), name));
        const hasOwnCopy = (environment = '') => environment === store.environment || /^fleet(?:-|$)/.test(environment);
        return readers.length === 0 || !readers.every((job) => hasOwnCopy(environmentOf(job)));
    });
}
function environmentLine({ names, spec }, { environment }) {
    return `environment: { name: ${environment ?? names.environment}${spec.recordsDeployments ? '' : ', deployment: false'} }`;
}
function exposureDoubts(workflow, store) {
    const { project, names, spec, text, isProtected } = workflow;
    if (!isProtected)
        return [];
    const steps = [];
    for (const { name, isVariable, hidesRoles } of listCredentials(project, names)) {
        if (isVariable || !reads(text, name) || store.environmentFor(name) !== null)
            continue;
        if (!hidesRoles)
            throw new errors/* UserError */.yo(`${spec.branch} is protected, but with your ${names.path}, every branch can read ${name}. Nothing was changed. Remove it from the job that plans pull requests, add "${environmentLine(workflow, store)}" to any other job that uses it, and run this again.`);
        steps.push([
            `Every writer can read ${name}, because the job plan cannot tell the hosts' roles without it. To avoid that, decrypt the inventory's groups and the variables that set roles or node names, merge that, and run init again.`,
        ]);
    }
    const readers = listReadersOutside(project, store, names.keys.privateKey);
    if (readers.length > 0)
        steps.push([
            `Only a job with this line gets the SSH key, so add it in ${(0,lists/* formatList */.ki)(readers)}:`,
            environmentLine(workflow, store),
        ]);
    return steps;
}
async function createEnvironment(store, name, branch) {
    const path = environmentPath(name);
    const policy = { protected_branches: false, custom_branch_policies: true };
    if ((await readState(store, name, branch)) === 'missing')
        await store.github.send('PUT', path, { deployment_branch_policy: policy });
    if ((await readState(store, name, branch)) === 'unfinished')
        await store.github.send('POST', `${path}/deployment-branch-policies`, { name: branch, type: 'branch' });
    if ((await readState(store, name, branch)) !== 'restricted')
        throw openEnvironment(name, branch);
}
async function readState({ github }, name, branch) {
    const path = environmentPath(name);
    const environment = await github.find(path);
    if (environment === null)
        return 'missing';
    if (!environment.deployment_branch_policy?.custom_branch_policies)
        return 'open';
    const policies = await github.list(`${path}/deployment-branch-policies`, 'branch_policies');
    if (policies.length === 0)
        return (await github.list(`${path}/secrets`, 'secrets')).length === 0 ? 'unfinished' : 'open';
    return policies.every((policy) => policy.name === branch && policy.type !== 'tag') ? 'restricted' : 'open';
}
function openEnvironment(name, branch) {
    return new errors/* UserError */.yo(`The environment ${name} is not restricted to ${branch}, so init stores no secret there. Under the repository's Settings > Environments, choose "Selected branches and tags" with only the branch ${branch}, and run this again.`);
}

;// CONCATENATED MODULE: ./lib/workstation/init/access/grant-access.js














async function planGrant(session, workflow, store) {
    const { project, names, text } = workflow;
    const { privateKey, publicKey } = names.keys;
    const known = listCredentials(project, names);
    const used = known.filter(({ name }) => reads(text, name));
    const credentials = used.filter(({ name, isVariable }) => !(isVariable ? store?.variable(name) : store?.hasSecret(name)));
    const confines = store !== null && workflow.isProtected;
    const newEnvironment = confines && reads(text, privateKey) && (await needsEnvironment(workflow, store)) ? store.environment : null;
    const isReplaced = (name) => confines &&
        store.hasOpenCopy(name) &&
        (reads(text, name) ? store.environmentFor(name) !== null : name.startsWith('FLEET_')) &&
        (name === privateKey || listReadersOutside(project, store, name).length === 0);
    const openCopies = [privateKey, ...(0,lists/* namesOf */.eZ)(known)].filter(isReplaced);
    const key = await planKey(session, workflow, store);
    const needsVaultPassword = (each) => each.setting === 'vaultPassword' &&
        (credentials.includes(each) ||
            (key === 'new' && used.includes(each)) ||
            (confines && store.hasOpenCopy(each.name)));
    const awaitsVaultPassword = session.settings.vaultPassword === null && known.some(needsVaultPassword);
    if (key === 'new' && store !== null && !awaitsVaultPassword)
        requireAllLogins(workflow);
    return {
        key,
        hasEarlierKey: store?.variable(publicKey) !== undefined,
        credentials,
        newEnvironment,
        openCopies,
        awaitsVaultPassword,
    };
}
function requireAllLogins({ access: { unread } }) {
    if (unread.length > 0)
        throw new errors/* UserError */.yo([...unread, 'The key needs the login of every host, so nothing was changed. Fix that, and run this again.'].join('\n'));
}
async function planKey(session, workflow, store) {
    const { privateKey, publicKey } = workflow.names.keys;
    if (!reads(workflow.text, privateKey))
        return 'unused';
    if (store === null || (!store.hasSecret(privateKey) && store.pathsOf(privateKey).length === 0))
        return 'new';
    const isOurs = isBarePublicKey(store.variable(publicKey) ?? '');
    const isExposed = workflow.isProtected && !store.isInEnvironment(privateKey);
    if (isOurs && isExposed)
        return 'new';
    if (!isOurs || !store.hasSecret(privateKey)) {
        const question = isOurs
            ? `Replace the repository's ${privateKey} with a new key in the environment ${store.environment}?`
            : `Replace the secret ${privateKey}? init did not create it, so it can neither authorise nor revoke that key.`;
        if (await session.questions?.confirm(question, false))
            return 'new';
    }
    if (isExposed)
        throw new errors/* UserError */.yo(`Every branch can read ${privateKey}, so nothing was changed. Run this again and agree to replace it, or move it to an environment: see ${(0,manual/* manualLink */.RV)('docs/reference/workflow.md#set-up-by-hand')}.`);
    return isOurs ? planStoredKey(session, workflow, store) : 'foreign';
}
async function planStoredKey(session, workflow, store) {
    const { names, access } = workflow;
    const { publicKey } = names.keys;
    const { outcomes, hostsWithStoredKey, hostsWithOtherKey } = await findInstalledKeys(session, access.logins, store);
    if (hostsWithOtherKey.length > 0) {
        (0,print/* say */.c)(`The workflow's key on ${(0,lists/* formatList */.ki)(hostsWithOtherKey)} is not the one in ${publicKey}.`);
        if (await session.questions?.confirm('Replace both with a new key?', false))
            return 'new';
        throw new errors/* UserError */.yo(`Nothing was changed. Find out who has edited ${publicKey}, or whether a host has missed a new key. Then run this again, and agree to replace the key.`);
    }
    if (hostsWithStoredKey.length > 0)
        return 'stored';
    requireAllLogins(workflow);
    requireAllHosts(outcomes, `No other host has the key in ${publicKey}, so nothing was changed.`);
    (0,print/* say */.c)(`No host has the key in ${publicKey} in its authorized_keys, so init cannot trust it.`);
    return (await session.questions?.confirm('Replace it with a new key?', true)) ? 'new' : 'foreign';
}
function requireAllHosts(outcomes, consequence) {
    const problems = outcomes.flatMap(({ login, isVerified, problem }) => (isVerified || login.isLost ? [] : problem));
    if (problems.length > 0)
        throw new errors/* UserError */.yo([...problems, `${consequence} Fix that, and run this again.`].join('\n'));
}
function describeGrant(grant, { access, names, spec, text }, placeOf) {
    const { privateKey } = names.keys;
    const secrets = [...(grant.key === 'new' ? [privateKey] : []), ...(0,lists/* namesOf */.eZ)(grant.credentials)];
    const named = [...new Set(access.logins.flatMap(({ connection }) => connection.user ?? []))];
    const isKnown = named.length > 0 && access.unread.length === 0 && !grant.awaitsVaultPassword;
    const users = isKnown ? (0,lists/* formatList */.ki)(named) : 'the SSH user';
    const hosts = isKnown ? (0,sentences/* count */.U9)(access.logins.length, 'host') : 'every host';
    const lines = [];
    if (grant.newEnvironment !== null)
        lines.push(`create the environment ${grant.newEnvironment}, which only workflows on ${spec.branch} can use`);
    for (const [place, group] of Map.groupBy(secrets, placeOf)) {
        const items = group.map((name) => (name === privateKey ? 'a new SSH key' : name));
        lines.push(`store ${(0,lists/* formatList */.ki)(items, items.length)} in ${place}`);
    }
    if (grant.openCopies.length > 0)
        lines.push(`delete the repository's own ${(0,lists/* formatList */.ki)(grant.openCopies, Infinity)}, which every branch can read`);
    if (grant.key === 'new')
        lines.push(`add the key to authorized_keys of ${users} on ${hosts}${grant.hasEarlierKey ? ', and revoke the earlier one' : ''}`);
    if (grant.key === 'stored')
        lines.push(`add the workflow's key to authorized_keys of ${users}, where it is missing`);
    if (reads(text, names.keys.knownHosts))
        lines.push('give the workflow the host keys that you already trust');
    return lines;
}
async function checkLogins(session, workflow, store, { key }) {
    if (key !== 'new')
        return;
    requireAllLogins(workflow);
    if (store.pathsOf(workflow.names.keys.privateKey).length === 0)
        return;
    const outcomes = await visitHosts(session, workflow.access.logins, null);
    requireAllHosts(outcomes, 'The key was not replaced, and nothing else was changed.');
}
async function grantAccess(session, workflow, store, grant) {
    const { progress } = session;
    const { newEnvironment: environment, openCopies } = grant;
    if (environment !== null) {
        const create = () => createEnvironment(store, environment, workflow.spec.branch);
        await progress.during('Creating the environment', create, `Created the environment ${environment}`);
    }
    const storedKey = grant.key === 'stored' ? store.variable(workflow.names.keys.publicKey) : undefined;
    const replacesOpenKey = openCopies.includes(workflow.names.keys.privateKey);
    if (replacesOpenKey)
        await storeCredentials(session, workflow, store, grant);
    const outcomes = await (grant.key === 'new'
        ? installNewKey(session, workflow, store)
        : connectHosts(session, workflow, store, storedKey));
    if (!replacesOpenKey)
        await storeCredentials(session, workflow, store, grant);
    for (const name of openCopies)
        await progress.during(`Deleting ${name}`, () => store.deleteOpenCopy(name), `Deleted the repository's own ${name}`);
    return outcomes;
}
async function installNewKey(session, workflow, store) {
    const { privateKey, publicKey } = workflow.names.keys;
    const installed = await findInstalledKeys(session, workflow.access.logins, store);
    const isInUse = store.pathsOf(privateKey).length > 0;
    if (isInUse || installed.dependsOnStoredKey)
        requireAllHosts(installed.outcomes, 'The key was not replaced.');
    await store.delete(privateKey);
    const key = generateKey();
    const outcomes = await connectHosts(session, workflow, store, key.publicKey, installed.formerTags);
    const storeKey = async () => {
        await store.setVariable(publicKey, key.publicKey);
        await store.setSecret(privateKey, key.privateKey);
    };
    await session.progress.during('Storing the key', storeKey, 'Stored the new SSH key');
    const missed = outcomes.flatMap(({ login, problem }) => (problem === null ? [] : login.name));
    if (missed.length > 0 && store.variable(publicKey) !== undefined)
        (0,print/* say */.c)(`${(0,lists/* formatList */.ki)(missed)} may still accept the earlier key.`);
    return outcomes;
}
async function connectHosts(session, { access: { logins }, names, text: workflow }, store, publicKey, formerTags = []) {
    const { progress } = session;
    const { knownHosts } = names.keys;
    const tag = keyTag(names, store.github.name);
    const edit = publicKey === undefined ? null : { tag, formerTags, publicKey, line: keyLine(publicKey, tag, logins) };
    if (edit === null && !reads(workflow, knownHosts))
        return [];
    let outcomes = await visitHosts(session, logins, edit);
    if (reads(workflow, knownHosts)) {
        const stored = store.variable(knownHosts) ?? '';
        const verified = outcomes.flatMap(({ login, isVerified }) => (isVerified ? login : []));
        const { text, missing } = await updateKnownHosts(session, verified, stored);
        if (text !== stored)
            await progress.during('Storing the host keys', () => store.setVariable(knownHosts, text), 'Stored the host keys');
        outcomes = outcomes.map((outcome) => {
            const problem = `No known_hosts file has the key of ${outcome.login.name}. Add it to ${knownHosts} yourself.`;
            return missing.includes(outcome.login) ? { ...outcome, problem } : outcome;
        });
    }
    if (edit !== null)
        (0,print/* show */.W)(stepBlocks([['If your playbook manages authorized_keys, give it this line:', edit.line]]));
    return outcomes;
}
async function storeCredentials({ progress, settings }, workflow, store, { key, hasEarlierKey, credentials }) {
    const moved = (0,lists/* namesOf */.eZ)(credentials).filter((name) => store.hasOpenCopy(name));
    const sourceOf = ({ name, source }) => (source && !moved.includes(name) ? [source] : []);
    if ((key === 'new' && !hasEarlierKey) || credentials.flatMap(sourceOf).length > 0)
        (0,print/* show */.W)(stepBlocks(policySteps(workflow)));
    if (moved.length > 0)
        (0,print/* say */.c)(`Every writer has been able to read ${(0,lists/* formatList */.ki)(moved, Infinity)}. To change a secret instead of entering it again, see ${(0,manual/* manualLink */.RV)('docs/guide/github.md#protect-the-ssh-key')}.`);
    for (const credential of credentials) {
        const { name, isVariable, setting } = credential;
        (0,print/* show */.W)(stepBlocks(sourceOf(credential)));
        const value = (setting && settings[setting]) ?? (await askFor(credential));
        const write = () => (isVariable ? store.setVariable(name, value) : store.setSecret(name, value));
        await progress.during(`Storing ${name}`, write, `Stored ${name}`);
    }
}

;// CONCATENATED MODULE: ./lib/workstation/init/access/vault-password.js








async function askForVaultPassword(initial, drafted) {
    const { spec, isGenerated } = drafted;
    const vaultPassword = await askFor({ prompt: 'Vault password' });
    const session = { ...initial, settings: { ...initial.settings, vaultPassword } };
    const decrypted = await (0,inventory_editor_workspace/* readWorkspaceProject */.Xg)(session);
    const chosen = (0,lists/* namesOf */.eZ)((0,fleet_fleet/* allHosts */.FD)(drafted.project.fleet));
    const others = (0,lists/* namesOf */.eZ)((0,fleet_fleet/* allHosts */.FD)(decrypted.fleet)).filter((name) => !chosen.includes(name));
    const hidesRoles = decrypted.hiddenBy.vault === 'roles';
    const project = (0,inventory_editor_project/* withoutHosts */.a9)(decrypted, hidesRoles ? [] : others);
    const access = await planAccess(project.fleet, session.io, spec.sshUser);
    if ((hidesRoles && !spec.plansWithVault) || (isGenerated && access.sshUser !== spec.sshUser))
        throw new errors/* UserError */.yo(`The workflow depends on encrypted ${hidesRoles ? 'roles' : 'logins'}, so nothing was changed. Run "${(0,option_names/* withGivenOptions */.Gw)('fleet-role init -J')}".`);
    return { session, workflow: { ...drafted, project, access } };
}

// EXTERNAL MODULE: ./lib/adapters/os/wait.js
var wait = __webpack_require__(95070);
;// CONCATENATED MODULE: ./lib/workstation/init/pull-request/workflow-runs.js




const PAUSE_SECONDS = 3;
const READ_ATTEMPTS = 20;
const START_MINUTES = 2;
const FINISH_MINUTES = 20;
async function awaitPlan(target, existing) {
    const isCurrent = (run) => run.head_sha === target.commit;
    if (existing?.head.sha !== target.commit)
        return awaitRun(target, 'pull_request', isCurrent);
    const earlier = (await listRuns(target, 'pull_request')).find(isCurrent);
    if (earlier !== undefined && !hasFailed(earlier))
        return awaitRun(target, 'pull_request', isCurrent);
    for (const state of ['closed', 'open'])
        await target.github.send('PATCH', `pulls/${existing.number}`, { state });
    return awaitRun(target, 'pull_request', (run) => isCurrent(run) && run.id > (earlier?.id ?? 0));
}
async function testAccess(target, mode, validSince) {
    const { github, path, branch, commit } = target;
    const [last] = await listRuns(target, 'workflow_dispatch');
    if (last?.head_sha === commit && !hasFailed(last) && Date.parse(last.run_started_at) >= validSince)
        return awaitRun(target, 'workflow_dispatch', ({ id }) => id === last.id);
    const dispatch = github.send('POST', `actions/workflows/${(0,external_node_path_.basename)(path)}/dispatches`, {
        ref: branch,
        inputs: { mode },
    });
    if (!(await dispatch.then(() => true, (0,github_cli/* ignoreStatus */.NK)([404], false))))
        return null;
    return awaitRun(target, 'workflow_dispatch', ({ id }) => id > (last?.id ?? 0));
}
function hasFailed({ conclusion }) {
    return conclusion !== null && conclusion !== 'success';
}
async function readFailure(github, run) {
    const checks = await github.list(`commits/${run.head_sha}/check-runs`, 'check_runs').catch(() => null);
    if (checks === null)
        return [];
    const report = checks.findLast(({ name, conclusion, started_at: startedAt }) => name.startsWith('fleet-role') && conclusion === 'failure' && startedAt >= run.run_started_at);
    const prose = (report?.output.summary?.match(/^(?!\*\*\w+\*\*$)[^|<#\s].*/gm) ?? [])
        .slice(0, 2)
        .map((line) => line.replace(/\*\*|`|^- /g, '').replace(/\[([^\]]*)\]\(\S*?\)|\\(\W)/g, '$1$2'));
    return report?.output.title ? [report.output.title, ...prose] : null;
}
async function listRuns({ github, path, branch }, event) {
    const query = new URLSearchParams({ branch, event, per_page: '100' });
    const read = () => github.send('GET', `actions/runs?${query}`);
    const retry = { sleep: (0,wait/* realSleep */.uk)(), pauseSeconds: PAUSE_SECONDS, attempts: READ_ATTEMPTS };
    const page = (await (0,wait/* waitFor */.fm)(() => read().catch((0,github_cli/* ignoreStatus */.NK)([500, 502, 503, 504], null)), retry)) ?? (await read());
    return page.workflow_runs.filter((run) => run.path.split('@')[0] === path);
}
async function awaitRun(target, event, isWanted) {
    const poll = (minutes, until) => (0,wait/* waitFor */.fm)(async () => (await listRuns(target, event)).find(isWanted), {
        sleep: (0,wait/* realSleep */.uk)(),
        pauseSeconds: (_, attempt) => Math.min(attempt / 2, PAUSE_SECONDS),
        attempts: (minutes * 60) / PAUSE_SECONDS,
        until,
    });
    const started = await poll(START_MINUTES, (run) => run !== undefined);
    if (started === undefined)
        throw new errors/* UserError */.yo(`GitHub has started no run of ${target.path}. Check that it is enabled in the repository's Actions tab, and that ${target.branch} has no conflict. Then run this again.`);
    const finished = started.conclusion ? started : await poll(FINISH_MINUTES, (run) => Boolean(run?.conclusion));
    if (finished?.conclusion)
        return finished;
    throw new errors/* UserError */.yo(`${started.html_url} has not finished. Check that its runner is online, and run this again.`);
}

;// CONCATENATED MODULE: ./lib/workstation/init/pull-request/test-workflow.js








function canTest({ isGenerated, spec }) {
    return isGenerated && spec.network !== 'terminal';
}
function isTestedByMerge({ spec }, proposal) {
    return proposal !== null && spec.environment !== undefined;
}
async function testWorkflow({ checkout, progress }, workflow, proposal, store, outcomes) {
    const { spec, names, access, project } = workflow;
    const { github } = store;
    const branch = proposal?.head ?? spec.branch;
    const target = { github, path: names.path, branch, commit: checkout.git('rev-parse', 'HEAD') ?? '' };
    const scope = `--repo ${checkout.originName()}${spec.environment === undefined ? '' : ` --env ${(0,shlex/* quote */.hD)(spec.environment)}`}`;
    const ifWrong = `init keeps the stored secrets. To correct one, run "gh secret set NAME ${scope}".`;
    const expectSuccess = async (what, start, ifNoReport) => {
        const passed = (run) => run === null || hasFailed(run) ? undefined : `The ${what} passed on ${branch}`;
        const run = await progress.during(`Waiting for the ${what} on GitHub`, start, passed);
        if (run === null)
            return (0,print/* say */.c)(`GitHub cannot run the ${what} until ${names.path} is on ${github.defaultBranch}. After that merge, pull and run init again to test it.`);
        if (!hasFailed(run))
            return;
        const reason = await readFailure(github, run);
        (0,print/* say */.c)(...(reason ?? [`The job left no report, so read its log. ${ifNoReport}`]));
        if (reason?.some((line) => /sudo|Vault|SOPS/.test(line)))
            (0,print/* say */.c)(ifWrong);
        throw new errors/* UserError */.yo(`The ${what} failed: ${run.html_url}\nFix that, and run this again.`);
    };
    if (proposal !== null)
        await expectSuccess('plan', () => awaitPlan(target, proposal.existing), actionAccessAdvice(spec));
    if (!canTest(workflow))
        return;
    const labels = hostsLabels(spec);
    if (spec.network === 'self-hosted' && !(await github.hasRunner(labels)))
        (0,print/* show */.W)(stepBlocks([registrationStep(labels)]));
    if (isTestedByMerge(workflow, proposal))
        return (0,print/* say */.c)(`Only ${spec.branch} can use the environment ${spec.environment}, so the merge tests the access to the hosts.`);
    const hasNewHost = outcomes.some(({ isChanged }) => isChanged);
    if (hasNewHost && proposal === null)
        (0,print/* show */.W)(stepBlocks(policySteps(workflow)));
    const validSince = proposal === null || hasNewHost ? Number.POSITIVE_INFINITY : (await store.load()).updatedAt;
    const mode = access.logins.some(({ isLost }) => isLost) ? 'dry-run' : 'status';
    await expectSuccess('access test', () => testAccess(target, mode, validSince), ifWrong);
    if (proposal === null && checkout.git('diff', '--name-only', `origin/${branch}`, '--', ...project.source.files))
        (0,print/* say */.c)(`Your inventory differs from that on ${branch}, so the test has not covered any host that you are adding.`);
}

;// CONCATENATED MODULE: ./lib/workstation/init/set-up.js















async function setUp(initial, github, drafted, paths, edits) {
    let [session, workflow] = [initial, drafted];
    const { checkout, settings, options, progress } = session;
    const { names, spec, text } = workflow;
    const proposal = await planProposal(github, workflow, paths, edits);
    const store = new SecretStore(github, text, names);
    await progress.during(`Reading ${github.name}`, async () => {
        if (workflow.isProtected || /\b(?:secrets|vars)\./.test(text))
            await store.load(workflow.isProtected ? store.environment : null);
        if (workflow.isGenerated && (await github.lacksAction(spec.action)))
            throw new errors/* UserError */.yo(`GitHub does not have ${spec.action}. Push that commit, or name another with --action.`);
    });
    const grant = await planGrant(session, workflow, store);
    if (proposal !== null)
        rejectUnfinishedFiles(workflow, proposal);
    const placeOf = (name) => store.environmentFor(name) === null
        ? `${github.name}, for use by anyone with write access`
        : `the environment ${store.environment} of ${github.name}`;
    const intents = [...describeGrant(grant, workflow, placeOf), ...describeProposal(proposal, github.name)];
    const merged = checkout.readAt(`refs/remotes/origin/${spec.branch}`, names.path);
    const readsOpenKey = reads(merged, names.keys.privateKey) && new SecretStore(github, merged, names).environment === null;
    const locksOutBase = workflow.isProtected && readsOpenKey && grant.key !== 'unused';
    if (locksOutBase)
        intents.push(`leave the workflow on ${spec.branch} without a key until you merge`);
    if (canTest(workflow) && !isTestedByMerge(workflow, proposal))
        intents.push(ACCESS_TEST);
    if (intents.length === 0)
        return (0,print/* say */.c)('Nothing is left to set up.');
    const findDoubts = () => [
        ...listDoubts(workflow, options, github.isPrivate),
        ...exposureDoubts(workflow, store),
        ...(proposal === null ? [] : [...baseDoubts(session, github, proposal), ...proposal.commit.checks]),
    ];
    const asksFirst = grant.awaitsVaultPassword && !settings.dryRun;
    const doubts = asksFirst ? [] : findDoubts();
    (0,print/* show */.W)([...stepBlocks([...pinSteps(text, names.path), ...doubts]), ...intentBlocks('init will:', intents)]);
    if (settings.dryRun)
        return;
    const question = 'Continue? --dry-run shows the files, and --remove revokes the access.';
    await requireConfirmation(session, question, doubts.length === 0, 'changed');
    if (asksFirst) {
        ({ session, workflow } = await askForVaultPassword(session, workflow));
        const remaining = findDoubts();
        (0,print/* show */.W)(stepBlocks(remaining));
        if (remaining.length > 0)
            await requireConfirmation(session, 'Continue?', false, 'changed');
    }
    await checkLogins(session, workflow, store, grant);
    if (proposal !== null)
        switchToHead(checkout, proposal);
    checkout.write(edits);
    const outcomes = await grantAccess(session, workflow, store, grant);
    let url = null;
    if (proposal !== null) {
        const work = () => propose(checkout, github, proposal);
        url = await progress.during('Pushing', work, (opened) => (proposal.existing ? undefined : `Opened ${opened}`));
    }
    reportHostProblems(workflow, outcomes);
    if (workflow.isGenerated)
        await testWorkflow(session, workflow, proposal, store, outcomes);
    else
        (0,print/* say */.c)(`${names.path} is your own, so init has not run it. Check that it reaches the hosts before you merge.`);
    if (locksOutBase)
        (0,print/* say */.c)(`The workflow on ${spec.branch} has no key until the merge.`);
    if (url !== null)
        (0,print/* show */.W)(stepBlocks(mergeSteps(workflow, options, url, proposal?.isAdoption)));
}
const ACCESS_TEST = "test the workflow's access to the hosts";
async function showSetUp(session, workflow, commit) {
    rejectSecrets(commit);
    const grant = await planGrant(session, workflow, null);
    const intents = [
        ...describeGrant(grant, workflow, () => session.checkout.originName() ?? 'your repository on GitHub'),
        `commit the files, and open a pull request into ${workflow.spec.branch}`,
    ];
    if (canTest(workflow))
        intents.push(ACCESS_TEST);
    (0,print/* show */.W)(stepBlocks([...listDoubts(workflow, session.options), ...composeFileSteps(workflow.project), ...commit.checks]));
    (0,print/* show */.W)(intentBlocks('On a terminal, init will also do whichever of these is missing:', intents));
}
function rejectUnfinishedFiles({ project }, { commit, startsUpdate }) {
    rejectSecrets(commit);
    const steps = composeFileSteps(project);
    (0,print/* show */.W)(stepBlocks(steps));
    if (steps.length > 0)
        throw new errors/* UserError */.yo('Nothing was changed. Make that edit, and run this again.');
    const uncommitted = project.checkout.uncommitted();
    const ownEdits = commit.files.filter((path) => uncommitted.has(path) && !(0,merge_effect/* isWorkflowPath */.$)(path));
    if (startsUpdate && ownEdits.length > 0)
        throw new errors/* UserError */.yo(`The pull request would also apply your uncommitted edits of ${(0,lists/* formatList */.ki)(ownEdits)}. Commit them to a branch if it should, or else stash them, and run this again.`);
}
function rejectSecrets({ refusal }) {
    if (refusal !== null)
        throw new errors/* UserError */.yo(`${refusal}\nNothing was changed. Correct that, and run this again.`);
}
function baseDoubts({ settings }, { defaultBranch }, { base, hasWorkflow }) {
    if (base === defaultBranch || hasWorkflow || settings.branch !== null)
        return [];
    return [
        [
            `The workflow applies ${base}, but the default branch is ${defaultBranch}. To apply that instead, run init again with --branch ${defaultBranch}.`,
        ],
    ];
}
function describeProposal(proposal, repository) {
    if (proposal === null)
        return [];
    const { base, head, existing, unpushed } = proposal;
    const { files } = proposal.commit;
    const lines = files.length === 0 ? [] : [`commit ${(0,lists/* formatList */.ki)(files, files.length)} to the branch ${head}`];
    if (unpushed > 0)
        lines.push(`push ${(0,sentences/* count */.U9)(unpushed, 'earlier commit')} that only this clone has`);
    if (existing && existing.base.ref !== base)
        lines.push(`change the pull request's base from ${existing.base.ref} to ${base}`);
    const pullRequest = existing ? `continue with ${existing.html_url}` : `open a pull request in ${repository}`;
    return [...lines, `${pullRequest}, from ${head} into ${base}`];
}
function reportHostProblems(workflow, outcomes) {
    const failed = outcomes.filter(({ login, problem }) => problem && !login.isLost);
    (0,print/* say */.c)(...failed.flatMap(({ problem }) => problem ?? []));
    const unfinished = failed.flatMap(({ login, isVerified }) => (isVerified && canTest(workflow) ? [] : login.name));
    if (unfinished.length > 0)
        throw new errors/* UserError */.yo(`The set-up is unfinished on ${(0,lists/* formatList */.ki)(unfinished)}. Fix that, and run this again.`);
}

// EXTERNAL MODULE: ./lib/adapters/git/refs.js
var refs = __webpack_require__(17949);
;// CONCATENATED MODULE: ./lib/workstation/init/workflow/choices.js








function readChoices(options, { branch, sshUser }) {
    const { network, comment, 'runs-on': runner, 'plan-runs-on': planRunner } = options;
    const action = options.action === undefined ? undefined : parseActionReference(options.action);
    if (action === null)
        throw new errors/* UserError */.yo(`The option --action is ${JSON.stringify(options.action)}. ${ACTION_FORMS}`);
    if (network !== undefined && !(0,workflow_network/* isNetwork */.tY)(network))
        throw new errors/* UserError */.yo(`The option --network is ${JSON.stringify(network)}. Use one of ${Object.keys(workflow_network/* NETWORKS */.Of).join(', ')}.`);
    if (network === 'terminal' && runner !== undefined)
        throw new errors/* UserError */.yo('With --network terminal, no job logs in. Remove --runs-on, or use --plan-runs-on.');
    const choices = {};
    if (runner !== undefined) {
        choices.runsOn = parseLabels('runs-on', runner);
        if (!isHosted(choices.runsOn))
            choices.network = 'self-hosted';
    }
    if (planRunner !== undefined)
        choices.planRunsOn = parseLabels('plan-runs-on', planRunner);
    if (action !== undefined)
        choices.action = action;
    if (network !== undefined)
        choices.network = network;
    if (comment !== undefined)
        choices.comment = comment === 'true';
    if (branch !== null)
        choices.branch = (0,refs/* branchName */.at)(branch);
    if (sshUser !== null)
        choices.sshUser = sshUser;
    return choices;
}
function withEarlierChoices(given, earlier) {
    const { network, runsOn, ...others } = earlier;
    const kept = others;
    const replacesOwnRunner = network === 'self-hosted' && given.runsOn !== undefined;
    if (network !== undefined && !replacesOwnRunner)
        kept.network = network;
    if (given.network === undefined || given.network === network)
        kept.runsOn = runsOn;
    return { ...kept, ...given };
}
async function completeChoices(chosen, project, access, { questions }, github, workflowPath) {
    const { checkout, inputs } = project;
    const branch = chosen.branch ?? github?.defaultBranch ?? checkout.defaultBranch();
    if (branch === null)
        throw new errors/* UserError */.yo('The default branch is unknown. Name the fleet branch with --branch.');
    const mesh = (0,workflow_network/* readMesh */.oH)(project);
    const directAddresses = directConnections(access.logins).map(({ host }) => host);
    const suggested = (0,workflow_network/* suggestNetwork */.N8)(directAddresses, mesh);
    const ownRunner = findOwnRunner(checkout.read(workflowPath) ?? '');
    const suggestOnTerminal = async () => {
        if (suggested !== 'self-hosted' || ownRunner !== undefined)
            return suggested;
        return github?.isPrivate && (await github.hasRunner(defaultLabels(suggested))) ? suggested : 'terminal';
    };
    const network = chosen.network ?? (await questions?.network(await suggestOnTerminal())) ?? suggested;
    const action = questions !== null && chosen.action === PLACEHOLDER_ACTION ? undefined : chosen.action;
    if (network === 'self-hosted' && chosen.runsOn !== undefined && isHosted(chosen.runsOn))
        throw new errors/* UserError */.yo(`${chosen.runsOn} is a GitHub-hosted runner. Name its route to the hosts with --network tailscale, headscale or public.`);
    const mayHideUsers = chosen.passwords?.includes('vault-password') && project.inventory.locked.size > 0;
    return {
        network,
        runsOn: chosen.runsOn ?? (network === 'self-hosted' ? ownRunner : undefined),
        planRunsOn: chosen.planRunsOn,
        action: action || ownAction() || (await questions?.action()) || PLACEHOLDER_ACTION,
        loginServer: mesh.loginServer,
        branch,
        paths: triggerPaths(project, workflowPath),
        inputs: {
            inventory: inputs.inventory ?? '',
            'playbook-dir': inputs.playbookDir ?? '',
            'cluster-groups': inputs.clusterGroups.join(','),
        },
        sshUser: mayHideUsers ? (chosen.sshUser ?? null) : access.sshUser,
        comment: chosen.comment ?? false,
    };
}

;// CONCATENATED MODULE: ./lib/workstation/init/workflow/draft-workflow.js














async function draftWorkflow(session, github, project, names, given) {
    const { io, checkout, options, questions } = session;
    const unwritable = [names.path, names.nightlyPath].find((path) => !checkout.isEditable(path));
    if (unwritable !== undefined)
        throw new errors/* UserError */.yo(`${unwritable} is ignored by git, or its path is not a regular one. Correct .gitignore or remove the link.`);
    const before = checkout.read(names.path);
    const earlierText = before ?? '';
    const earlier = choicesIn(earlierText);
    const chosen = withEarlierChoices(given, earlier);
    const access = await planAccess(project.fleet, io, chosen.sshUser ?? null);
    const choices = await completeChoices(chosen, project, access, session, github, names.path);
    const isProtected = github !== null && (await github.isProtected(choices.branch));
    const environment = earlier.environment ?? (isProtected ? names.environment : undefined);
    const spec = {
        ...choices,
        ...chooseDecryption({ ...earlier, hasCommand: hasCommand(earlierText) }, project, session.settings, {
            environment,
            isProtected,
        }),
        environment,
        recordsDeployments: Boolean(github?.isEnterpriseServer || earlier.recordsDeployments),
        earlierText,
    };
    const rendered = renderWorkflow(spec, names);
    const isCurrent = before !== null && withoutDigestLine(before) === withoutDigestLine(rendered);
    const edit = { path: names.path, before, after: isCurrent ? before : rendered };
    if (before !== null && !options.overwrite && !isReplaceable(before, spec, names)) {
        (0,print/* show */.W)((0,edit_diff/* editBlocks */.D)(edit, (lines) => (0,plain_secrets/* withoutPlainSecrets */.o)(lines, (0,unpublished/* linesOf */.Dx)(edit.after))));
        if (!(await questions?.confirm(`Replace your ${names.path}?`, false))) {
            (0,print/* say */.c)(`Your ${names.path} is kept. Check that it covers this inventory, or add --overwrite to replace it as shown.`);
            const kept = { ...spec, ...earlier };
            if ((await (0,merge_effect/* findMergeEffect */.p)(project.files, project.inputs.inventory)) === 'none')
                kept.network = 'terminal';
            else if (kept.network === 'terminal')
                kept.network = 'public';
            return { project, names, access, spec: kept, text: before, isGenerated: false, isProtected, edits: [] };
        }
    }
    const edits = [...(before === edit.after ? [] : [edit]), ...draftNightly(project, spec, names)];
    return { project, names, access, spec, text: edit.after, isGenerated: true, isProtected, edits };
}
function draftNightly({ checkout }, { network }, names) {
    const path = names.nightlyPath;
    const exists = checkout.read(path) !== null;
    if (network === 'terminal' && exists)
        throw new errors/* UserError */.yo(`A workflow that only plans needs no key, and cannot check for drift. Run "${(0,option_names/* withGivenOptions */.Gw)('fleet-role init --remove')}", delete ${path}, and run this again.`);
    return exists || network === 'terminal' ? [] : [{ path, before: null, after: renderNightly(names) }];
}

;// CONCATENATED MODULE: ./lib/workstation/init/init.js





































async function runInit(options, { readInput, operator }, logger) {
    rejectUnsupportedOptions(options);
    const settings = (0,settings_settings/* readSettings */.s)((name) => (name === 'mode' ? 'status' : readInput(name)));
    await (0,inventory_editor_workspace/* withWorkspace */.A2)('init', settings, operator, logger, async (workspace) => {
        const questions = workspace.io.isInteractive && !options.yes ? await createQuestions() : null;
        const progress = new progress_progress/* Progress */.k((0,live_progress/* phaseView */.T)(logger), settings);
        const session = await withPinnedGroups({ ...workspace, options, questions, progress });
        if (!options.remove)
            return setUpRepository(session);
        const project = await (0,inventory_editor_workspace/* readWorkspaceProject */.Xg)(session);
        const hasOrigin = session.checkout.originName() !== null;
        const github = hasOrigin ? await openGitHub(session, 'revoke the key on the hosts.') : null;
        await removeSetUp(withSshDefaults(session, project), project, github);
    });
    return 0;
}
async function setUpRepository(initial) {
    const { options, settings, questions } = initial;
    const givenChoices = readChoices(options, settings);
    const usesGitHub = questions !== null && options.workflow !== 'false';
    const github = usesGitHub
        ? await openGitHub(initial, 'write files. To apply from this terminal without GitHub, use --no-workflow.')
        : null;
    const discovered = await (0,inventory_editor_workspace/* readWorkspaceProject */.Xg)(initial);
    const others = await findOtherInventories(initial, discovered);
    const correction = await planCorrection(initial, discovered, others);
    const leftOut = await hostsToLeaveOut(discovered, questions);
    const project = (0,inventory_editor_project/* withoutHosts */.a9)(discovered, leftOut);
    const session = withSshDefaults(initial, project);
    const workflowNames = options.workflow === 'false' ? null : chooseNames(project, Boolean(options.overwrite), correction?.inventory);
    const sharedAddress = declarableAddress(project);
    const otherPaths = others.map(({ location }) => location.path);
    showDiscovery(session, project, workflowNames, discoveryBlocks(project, sharedAddress !== undefined, otherPaths));
    await protectCommittedPins(project, session.repository);
    let variablesEdit = await planVariables(project, leftOut);
    const isRepeated = github !== null && variablesEdit === null && !settings.observe;
    const editThatOmitsHosts = leftOut.length === 0 ? null : variablesEdit;
    const joinUrls = isRepeated
        ? null
        : await offerComparison(session, project, editThatOmitsHosts, sharedAddress?.address ?? null);
    if (sharedAddress !== undefined) {
        const endpoint = await offerEndpoint(sharedAddress, joinUrls, questions);
        if (endpoint !== null)
            variablesEdit = await planVariables(project, leftOut, endpoint);
    }
    const workflow = workflowNames && (await draftWorkflow(session, github, project, workflowNames, givenChoices));
    if (correction !== null && !workflow?.isGenerated)
        rejectStaleWorkflow(project, correction);
    if (correction !== null)
        (0,print/* say */.c)(`${correction.inventory} lists the same machines, so it no longer enables fleet-role.`);
    const inventoryEdits = [...(correction?.edits ?? []), variablesEdit].filter((edit) => edit !== null);
    const edits = [...(workflow?.edits ?? []), ...inventoryEdits];
    const workflowPaths = workflowNames === null ? [] : [workflowNames.path, workflowNames.nightlyPath];
    const paths = [...workflowPaths, ...(0,group_all/* filesWithVariables */.nH)(project), ...edits.map(({ path }) => path)];
    const showsDetails = !usesGitHub || settings.dryRun;
    const ownLines = (0,unpublished/* linesOf */.Dx)(...(workflow?.edits ?? []).map(({ after }) => after));
    if (showsDetails)
        (0,print/* show */.W)(edits.flatMap((edit) => (0,edit_diff/* editBlocks */.D)(edit, (lines) => (0,plain_secrets/* withoutPlainSecrets */.o)(lines, ownLines))));
    (0,print/* show */.W)(await selectionBlocks(project, others, inventoryEdits));
    const aboutUpgrades = showsDetails ? await upgradeBlocks(project) : [];
    if (workflow !== null && github !== null) {
        await setUp(session, github, workflow, paths, edits);
    }
    else if (!settings.dryRun) {
        const commit = planCommit(project, paths, workflow, edits);
        await confirmAndWrite(session, edits, usesGitHub);
        (0,print/* show */.W)([{ kind: 'heading', text: 'Next steps' }, ...stepBlocks(listNextSteps(session, project, workflow, commit))]);
    }
    else if (workflow !== null) {
        await showSetUp(session, workflow, planCommit(project, paths, workflow, edits));
    }
    (0,print/* show */.W)(aboutUpgrades);
    if (settings.dryRun)
        (0,print/* say */.c)('This was a dry run. Nothing was written.');
}
function listNextSteps(session, project, workflow, commit) {
    if (commit.refusal !== null)
        return [[`${commit.refusal} Then run "${(0,option_names/* withGivenOptions */.Gw)('fleet-role init')}" again.`]];
    return workflow ? stepsAfterFiles(session, workflow, commit) : terminalSteps(project, commit, session.options);
}
async function openGitHub({ checkout, progress }, fallback) {
    try {
        return await progress.during('Contacting GitHub', () => github_cli/* GitHubRepository */.so.open(checkout));
    }
    catch (error) {
        if (!(error instanceof errors/* UserError */.yo))
            throw error;
        (0,print/* say */.c)(`${error.message} Until then, init can only ${fallback}`);
        return null;
    }
}
function rejectUnsupportedOptions(options) {
    const unsupported = ['ref', 'base-ref', 'json'].find((name) => name in options);
    if (unsupported !== undefined)
        throw new errors/* UserError */.yo(`The init command does not accept --${unsupported}. Remove it.`);
    const workflowOptions = ['network', 'runs-on', 'plan-runs-on', 'action', 'comment', 'overwrite'];
    const workflowOption = workflowOptions.find((name) => name in options);
    if (options.remove && workflowOption !== undefined)
        throw new errors/* UserError */.yo(`init --remove writes no workflow. Remove --${workflowOption}.`);
    if (options.workflow === 'false' && workflowOption !== undefined)
        throw new errors/* UserError */.yo(`The option --${workflowOption} concerns the workflow. Remove it or --no-workflow.`);
}
function showDiscovery({ io, checkout }, project, workflowNames, blocks) {
    const confidential = new secrets_confidential/* Confidential */.F((0,invocation_io/* audienceOf */.O)(io)).add(project);
    (0,print/* show */.W)((0,code_reference/* withCodeReference */.T)(confidential.hide(blocks)));
    if (workflowNames === null || workflowNames === DEFAULT_NAMES)
        return;
    if (checkout.read(workflowNames.path) === null)
        (0,print/* say */.c)(`${DEFAULT_NAMES.path} serves another inventory, so this one gets its own workflow, key and secrets.`);
}
async function confirmAndWrite(session, edits, lacksGitHub) {
    if (edits.length === 0)
        return (0,print/* say */.c)('No file needs to be written.');
    const files = (0,lists/* formatList */.ki)(edits.map(({ path }) => path));
    const question = lacksGitHub ? `Write these files, without setting up GitHub: ${files}?` : 'Write these changes?';
    await requireConfirmation(session, question, !lacksGitHub, 'written');
    session.checkout.write(edits);
    (0,print/* say */.c)(`Wrote ${files}.`);
}


/***/ }),

/***/ 42500:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   N8: () => (/* binding */ suggestNetwork),
/* harmony export */   Of: () => (/* binding */ NETWORKS),
/* harmony export */   oH: () => (/* binding */ readMesh),
/* harmony export */   tY: () => (/* binding */ isNetwork)
/* harmony export */ });
/* harmony import */ var node_net__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77030);
/* harmony import */ var _core_fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(71185);


const NETWORKS = {
    headscale: 'A GitHub-hosted runner that joins your Headscale network',
    tailscale: 'A GitHub-hosted runner that joins your tailnet',
    'self-hosted': 'A self-hosted runner, not in a pod of this cluster',
    public: 'A GitHub-hosted runner, over the internet',
    terminal: 'None: GitHub only plans; I apply from this terminal',
};
function isNetwork(name) {
    return Object.hasOwn(NETWORKS, name);
}
const TAILNET = ['100.64.0.0/10', 'fd7a:115c:a1e0::/48'];
const PRIVATE = [
    '10.0.0.0/8',
    '172.16.0.0/12',
    '192.168.0.0/16',
    '127.0.0.0/8',
    '169.254.0.0/16',
    'fc00::/7',
    'fe80::/10',
    '::1/128',
];
function readMesh({ inventory, fleet }) {
    const textOf = (short) => {
        const found = inventory.resolve(fleet.clusters[0]?.servers[0] ?? '', _core_fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .PREFIX */ .H3 + short);
        return found?.kind === 'known' && typeof found.value === 'string' && !found.isConfidential ? found.value : null;
    };
    return {
        isHeadscale: textOf('mesh')?.startsWith('headscale') === true,
        loginServer: /^https?:\/\/[\w.:/[\]-]+$/.exec(textOf('headscale_url') ?? '')?.[0] ?? null,
        domain: textOf('tailnet_domain')?.replace(/^\.+/, '') || null,
    };
}
function suggestNetwork(addresses, mesh) {
    const domains = ['ts.net', ...(mesh.domain === null ? [] : [mesh.domain])];
    const isOnMesh = (address) => domains.some((each) => address.endsWith(`.${each}`)) || isWithin(TAILNET, address);
    if (addresses.some(isOnMesh))
        return mesh.isHeadscale ? 'headscale' : 'tailscale';
    const isPublic = (address) => (0,node_net__WEBPACK_IMPORTED_MODULE_0__.isIP)(address) !== 0 && !isWithin(PRIVATE, address);
    return addresses.length > 0 && addresses.every(isPublic) ? 'public' : 'self-hosted';
}
function isWithin(subnets, address) {
    const family = (text) => ((0,node_net__WEBPACK_IMPORTED_MODULE_0__.isIP)(text) === 6 ? 'ipv6' : 'ipv4');
    const list = new node_net__WEBPACK_IMPORTED_MODULE_0__.BlockList();
    for (const [start = '', bits] of subnets.map((subnet) => subnet.split('/')))
        list.addSubnet(start, Number(bits), family(start));
    return list.check(address, family(address));
}


/***/ })

};
