export const id = 228;
export const ids = [228];
export const modules = {

/***/ 41228:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  runInit: () => (/* binding */ runInit)
});

// EXTERNAL MODULE: external "node:path"
var external_node_path_ = __webpack_require__(76760);
// EXTERNAL MODULE: ./lib/commands/shared/io.js
var shared_io = __webpack_require__(37436);
// EXTERNAL MODULE: ./lib/loading/secrets/confidential.js + 2 modules
var secrets_confidential = __webpack_require__(86608);
// EXTERNAL MODULE: ./lib/messages/errors.js
var errors = __webpack_require__(14853);
// EXTERNAL MODULE: ./lib/report/formats/code-reference.js
var code_reference = __webpack_require__(81624);
// EXTERNAL MODULE: ./lib/settings/settings.js + 1 modules
var settings_settings = __webpack_require__(96955);
// EXTERNAL MODULE: ./lib/text/lists.js
var lists = __webpack_require__(80314);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/edit-diff.js + 2 modules
var edit_diff = __webpack_require__(76172);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/group-all.js
var group_all = __webpack_require__(31012);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/project.js + 1 modules
var inventory_editor_project = __webpack_require__(26006);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/workspace.js
var workspace = __webpack_require__(44636);
// EXTERNAL MODULE: ./lib/cli/print.js
var print = __webpack_require__(17721);
// EXTERNAL MODULE: ./lib/fleet/variables.js
var fleet_variables = __webpack_require__(89441);
// EXTERNAL MODULE: ./lib/git/refs.js
var refs = __webpack_require__(78816);
// EXTERNAL MODULE: ./lib/cli/init/network.js
var init_network = __webpack_require__(2895);
// EXTERNAL MODULE: external "node:fs"
var external_node_fs_ = __webpack_require__(73024);
// EXTERNAL MODULE: ./lib/github/own-release.js
var own_release = __webpack_require__(69051);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/checkout.js
var inventory_editor_checkout = __webpack_require__(77957);
;// CONCATENATED MODULE: ./lib/cli/init/own-action.js




const PLACEHOLDER_ACTION = 'OWNER/fleet-role@SHA';
function isActionReference(text) {
    return /^[\w.-]+\/[\w./-]+@[\w./-]+$/.test(text);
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

;// CONCATENATED MODULE: ./lib/cli/init/runners.js

const HOSTED = ['ubuntu-latest'];
function defaultLabels(network) {
    return network === 'self-hosted' ? ['self-hosted'] : HOSTED;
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

// EXTERNAL MODULE: ./lib/inventory/paths.js
var inventory_paths = __webpack_require__(15360);
// EXTERNAL MODULE: ./lib/inventory/search-rounds.js
var search_rounds = __webpack_require__(71170);
;// CONCATENATED MODULE: ./lib/cli/init/workflow-names.js
function namesFor(inventory) {
    const stem = inventory?.replace(/\.(?:ini|ya?ml|json)$/, '');
    const tail = stem === undefined ? '' : `-${stem.replace(/[^a-z\d]/gi, '-').toLowerCase()}`;
    const name = `fleet-role${tail}`;
    return { name, path: `.github/workflows/${name}.yml`, suffix: tail.replaceAll('-', '_').toUpperCase() };
}
const DEFAULT_NAMES = namesFor(null);

;// CONCATENATED MODULE: ./lib/cli/init/trigger-paths.js



function triggerPaths(project, workflow = DEFAULT_NAMES.path) {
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
    const inventoryFolders = source.files.map(inventory_paths/* folderOf */.yS);
    const playbookFolders = inputs.playbookDir == null
        ? inventoryFolders.flatMap(listAncestors).flatMap((folder) => [folder, (0,inventory_paths/* joinPath */.uJ)(folder, 'playbooks')])
        : [(0,inventory_paths/* normalizePath */.Fd)(inputs.playbookDir) ?? ''];
    return [...inventoryFolders, ...playbookFolders].flatMap((folder) => [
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

;// CONCATENATED MODULE: ./lib/cli/init/choices.js







function readChoices(options, { branch, sshUser }) {
    const { action, network, comment, 'runs-on': runner, 'plan-runs-on': planRunner } = options;
    if (action !== undefined && !isActionReference(action))
        throw new errors/* UserError */.yo(`The option --action is ${JSON.stringify(action)}. Use the form OWNER/REPOSITORY@REF.`);
    if (network !== undefined && !(0,init_network/* isNetwork */.tY)(network))
        throw new errors/* UserError */.yo(`The option --network is ${JSON.stringify(network)}. Use one of ${Object.keys(init_network/* NETWORKS */.Of).join(', ')}.`);
    const choices = {};
    if (runner !== undefined) {
        choices.runsOn = parseLabels('runs-on', runner);
        if (!isHosted(choices.runsOn))
            choices.network = 'self-hosted';
    }
    if (planRunner !== undefined)
        choices.planRunsOn = parseLabels('plan-runs-on', planRunner);
    if (action !== undefined)
        Object.assign(choices, { action, requiresReview: true });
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
async function completeChoices(chosen, project, access, settings, questions, workflowPath) {
    const { checkout, inputs } = project;
    const branch = chosen.branch ?? checkout.defaultBranch();
    if (branch === null)
        throw new errors/* UserError */.yo('The default branch is unknown. Name the fleet branch with --branch.');
    const mesh = (0,init_network/* readMesh */.oH)(project);
    const directAddresses = access.logins.filter(({ jumps }) => jumps.length === 0).map(({ host }) => host);
    const suggested = (0,init_network/* suggestNetwork */.N8)(directAddresses, mesh);
    const passwords = choosePasswords(chosen, project, settings);
    const network = chosen.network ?? (await questions?.network(suggested)) ?? suggested;
    if (network === 'self-hosted' && chosen.runsOn !== undefined && isHosted(chosen.runsOn))
        throw new errors/* UserError */.yo(`${chosen.runsOn} is a GitHub-hosted runner. Name its route to the hosts with --network tailscale, headscale or public.`);
    const plansWithVault = settings.vaultPassword === null ? (chosen.plansWithVault ?? false) : project.needsVault;
    return {
        network,
        runsOn: chosen.runsOn,
        planRunsOn: chosen.planRunsOn,
        sopsJobs: chooseSopsJobs(chosen, project),
        action: chosen.action || ownAction() || (await questions?.action()) || PLACEHOLDER_ACTION,
        loginServer: mesh.loginServer,
        branch,
        paths: triggerPaths(project, workflowPath),
        inputs: {
            inventory: inputs.inventory ?? '',
            'playbook-dir': inputs.playbookDir ?? '',
            'cluster-groups': inputs.clusterGroups.join(','),
        },
        sshUser: access.sshUser,
        comment: chosen.comment ?? false,
        requiresReview: chosen.requiresReview !== false || chosen.action === ownAction(),
        passwords,
        plansWithVault,
    };
}
function choosePasswords(chosen, project, settings) {
    const passwords = new Set(chosen.passwords);
    if (settings.vaultPassword !== null || logsInWithVault(project))
        passwords.add('vault-password');
    if (settings.becomePassword !== null)
        passwords.add('become-password');
    return [...passwords].sort();
}
function chooseSopsJobs(chosen, { sops }) {
    const keptJobs = sops.isLocked ? (chosen.sopsJobs ?? []) : [];
    if (sops.plans || keptJobs.includes('plan'))
        return ['plan', 'hosts'];
    if (sops.connects || keptJobs.includes('hosts'))
        return ['hosts'];
    return [];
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

// EXTERNAL MODULE: external "node:crypto"
var external_node_crypto_ = __webpack_require__(77598);
// EXTERNAL MODULE: ./node_modules/yaml/dist/index.js
var dist = __webpack_require__(38815);
// EXTERNAL MODULE: ./lib/assets.js
var assets = __webpack_require__(90122);
;// CONCATENATED MODULE: ./lib/cli/init/workflow.js






const WORKFLOW_PATH = DEFAULT_NAMES.path;
const PASSWORD_SECRETS = {
    'vault-password': 'FLEET_VAULT_PASSWORD',
    'become-password': 'FLEET_BECOME_PASSWORD',
};
const SOPS_SECRET = 'FLEET_SOPS_AGE_KEY';
function renderWorkflow(spec, names = DEFAULT_NAMES) {
    const { network, branch, sshUser, comment } = spec;
    const expression = [branch, sshUser, ...Object.values(spec.inputs)].find((text) => text?.includes('${{'));
    if (expression)
        throw new errors/* UserError */.yo(`GitHub would evaluate ${expression} as an expression. Rename it.`);
    const document = loadTemplate(names);
    document.addIn(['on', 'push', 'branches'], escapePattern(branch));
    document.setIn(['on', 'push', 'paths'], spec.paths);
    if (comment)
        document.setIn(['jobs', 'plan', 'permissions'], { contents: 'read', checks: 'write', 'pull-requests': 'write' });
    if (spec.requiresReview === false) {
        document.deleteIn(['jobs', 'hosts', 'permissions', 'pull-requests']);
        document.deleteIn(['jobs', 'hosts', 'steps', 1, 'with', 'require-reviewed-plan']);
    }
    fillNetworkStep(document, spec, names);
    fillJob(document, spec, names, {
        job: 'plan',
        labels: spec.planRunsOn ?? HOSTED,
        inputs: { comment },
        passwords: spec.plansWithVault ? ['vault-password'] : [],
    });
    fillJob(document, spec, names, {
        job: 'hosts',
        labels: spec.runsOn ?? defaultLabels(network),
        inputs: { branch, 'ssh-user': sshUser },
        passwords: spec.passwords,
    });
    return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}
function loadTemplate({ name, suffix }) {
    const header = /^(?:#.*\s+)+/;
    const text = (0,assets/* asset */.L)('cli/init/workflow.yml')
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
        const run = (0,assets/* asset */.L)('cli/init/install-sops.sh').replace(/^#!.*\n/, '');
        steps.unshift(document.createNode({ name: 'Install sops', shell: 'bash', run }));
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

;// CONCATENATED MODULE: ./lib/cli/init/existing-workflow.js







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
const DRIFT_ISSUE_LINES = /^ {4}permissions:\n(?: {6}.*\n){2} {6}issues: write\n|^ +drift-issue: true\n/gm;
const FORM_LINES = /^ {2}workflow_dispatch:\n(?: {4}.*\n)+|^ {10}[\w-]+: \$\{\{.*\binputs\..*\n/gm;
const RELEASED_FORMS = [
    '1d9915c02c61f86f',
    '37d640c860653f9f',
    '20fedef8c3b53660',
    'aa4ce1c3709e6846',
];
function formDigest(text, { name }) {
    const form = (text.match(FORM_LINES) ?? []).join('').replace(`'${name} `, `'${DEFAULT_NAMES.name} `);
    return (0,external_node_crypto_.createHash)('sha256').update(form).digest('hex').slice(0, 16);
}
function isGenerated(text, spec, names) {
    const generated = renderWorkflow({ ...spec, ...choicesIn(text) }, names);
    const withoutDriftIssue = generated.replace(DRIFT_ISSUE_LINES, '');
    const withTag = (each) => each.replace(/(?<=tailscale\/github-action@).*/, 'v4');
    const candidates = [generated, withoutDriftIssue].flatMap((each) => [each, withTag(each)]);
    if (!RELEASED_FORMS.includes(formDigest(text, names)))
        return candidates.includes(text);
    const withoutForm = (each) => each.replace(FORM_LINES, '');
    return candidates.map(withoutForm).includes(withoutForm(text));
}
function withEarlierSelection(spec, text, project, names) {
    const { ownStep } = readJob(text, 'plan');
    const inputs = Object.fromEntries(Object.keys(spec.inputs).map((name) => [name, ownStep('with', name)]));
    const source = inputs.inventory ? (0,inventory_paths/* inventoryAt */.oW)(project.files.entries, inputs.inventory) : null;
    if (source === null || Object.keys(inputs).some((name) => inputs[name] && !spec.inputs[name]))
        return spec;
    const earlier = { ...project, source, inputs: { ...project.inputs, playbookDir: inputs['playbook-dir'] || null } };
    return { ...spec, inputs, paths: triggerPaths(earlier, names.path) };
}
function choicesIn(text) {
    const jobs = { plan: readJob(text, 'plan'), hosts: readJob(text, 'hosts') };
    const { plan, hosts } = jobs;
    const hostsInput = (name) => hosts.ownStep('with', name);
    if (hostsInput('branch') === '')
        return {};
    const loginServer = /^--login-server=(.*)$/.exec(hosts.tailscaleStep('with', 'args'))?.[1];
    const network = inferNetwork(hosts, loginServer);
    const hasSopsKey = (job) => jobs[job].ownStep('env', 'SOPS_AGE_KEY').includes(SOPS_SECRET);
    const choices = {
        action: plan.ownStep('uses'),
        network,
        runsOn: unlessDefault(hosts.labels, defaultLabels(network)),
        planRunsOn: unlessDefault(plan.labels, HOSTED),
        branch: hostsInput('branch'),
        sshUser: hostsInput('ssh-user') || null,
        comment: plan.ownStep('with', 'comment') === 'true',
        requiresReview: hostsInput('require-reviewed-plan') === 'merges',
        passwords: Object.keys(PASSWORD_SECRETS).filter((name) => hostsInput(name) !== '').sort(),
        plansWithVault: plan.ownStep('with', 'vault-password') !== '',
        sopsJobs: ['plan', 'hosts'].filter(hasSopsKey),
    };
    if (loginServer === undefined || loginServer.includes('${{'))
        return choices;
    return { ...choices, loginServer };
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
    const stepCount = (0,dist/* isSeq */.oP)(steps) ? steps.items.length : 0;
    const findStep = (action) => {
        for (let index = 0; index < stepCount; index++) {
            const read = (...path) => String(document.getIn(['jobs', job, 'steps', index, ...path]) ?? '');
            if (action.test(read('uses')))
                return read;
        }
        return () => '';
    };
    return {
        labels: readLabels(document.getIn(['jobs', job, 'runs-on'])),
        ownStep: findStep(/^(?!tailscale\/)./),
        tailscaleStep: findStep(/^tailscale\//),
    };
}
function readLabels(runsOn) {
    if (typeof runsOn === 'string')
        return [runsOn];
    return (0,dist/* isSeq */.oP)(runsOn) ? runsOn.items.map(String) : undefined;
}

// EXTERNAL MODULE: external "node:child_process"
var external_node_child_process_ = __webpack_require__(31421);
// EXTERNAL MODULE: external "node:os"
var external_node_os_ = __webpack_require__(48161);
// EXTERNAL MODULE: external "node:util"
var external_node_util_ = __webpack_require__(57975);
// EXTERNAL MODULE: ./node_modules/p-limit/index.js + 1 modules
var p_limit = __webpack_require__(70370);
// EXTERNAL MODULE: ./lib/fleet/topology/connection-warnings.js
var connection_warnings = __webpack_require__(37706);
// EXTERNAL MODULE: ./lib/hosts/ssh/client.js + 1 modules
var client = __webpack_require__(9873);
// EXTERNAL MODULE: ./lib/messages/problem.js
var problem = __webpack_require__(14215);
// EXTERNAL MODULE: ./lib/cli/ansible-config.js
var ansible_config = __webpack_require__(52337);
// EXTERNAL MODULE: ./lib/cli/ssh-settings.js
var ssh_settings = __webpack_require__(57200);
;// CONCATENATED MODULE: ./lib/cli/init/logins.js













function withInventoryConfig(io, inventory, sshUser) {
    if (io.workstation === undefined)
        return io;
    const config = (0,ansible_config/* readAnsibleConfig */.F)([process.cwd(), inventory], io.logger);
    const readInput = (name) => (name === 'ssh-user' ? (sshUser ?? '') : '');
    const workstation = (0,ssh_settings/* readSshSettings */.u)(readInput, config).workstation ?? io.workstation;
    const { defaultUser, defaultUserError, defaultPort, defaultKeyFile } = workstation;
    return { ...io, workstation: { ...io.workstation, defaultUser, defaultUserError, defaultPort, defaultKeyFile } };
}
async function planAccess(hosts, io, chosenUser) {
    const sshHosts = hosts.filter(({ connection, connectionProblem }) => connection.type === 'ssh' && connectionProblem === null);
    const effective = await effectiveSettings(sshHosts, io);
    const localSetting = (host, keyword) => effective.get(host)?.get(keyword) ?? null;
    const hostWithoutUser = sshHosts.find(({ connection }) => connection.user === null);
    const localUser = hostWithoutUser === undefined ? null : localSetting(hostWithoutUser, 'user');
    const sshUser = chosenUser ?? localUser;
    const logins = sshHosts.flatMap((host) => listLogins(host, sshUser, io));
    const warnings = [
        ...warnOfLocalSettings(sshHosts, localSetting),
        ...warnOfLocalConnections(hosts),
        ...connectionProblems(hosts),
        ...warnOfMissingUsers(logins),
    ];
    return { logins, sshUser, warnings };
}
function listLogins(host, sshUser, { workstation }) {
    const { connection } = host;
    const keyFile = workstation?.keyFile ?? connection.keyFile ?? workstation?.defaultKeyFile ?? null;
    const jumps = jumpsOf(host);
    const hops = jumps.map((hop, index) => jumpLogin(hop, jumps.slice(0, index), sshUser));
    return [...hops, { host: connection.host, port: connection.port, user: connection.user ?? sshUser, jumps, keyFile }];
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
    const hosts = new Set(logins.filter(({ user }) => user === null).map(({ host }) => host));
    return [...hosts].map((host) => `The jump host ${host} has no user. Write it as USER@${host} in the inventory.`);
}
function connectionProblems(hosts) {
    return (0,connection_warnings/* mergeByVariable */.E)(hosts.flatMap(({ connectionProblem }) => connectionProblem ?? [])).map(problem/* withLocation */.w4);
}
function jumpsOf({ connection }) {
    const value = connection.options.find(({ keyword }) => keyword === 'ProxyJump')?.value ?? 'none';
    return value === 'none' ? [] : value.split(',');
}
function jumpLogin(hop, jumps, defaultUser) {
    const [, user = defaultUser, address = hop] = /^(.*)@(.*)$/.exec(hop) ?? [];
    const [, host = address, port = '22'] = /^\[(.*)\](?::(\d+))?$/.exec(address) ?? /^([^:]*):(\d+)$/.exec(address) ?? [];
    return { host, port: Number(port), user, jumps, keyFile: null };
}
async function effectiveSettings(hosts, { temp, logger, workstation }) {
    const options = {
        temp,
        logger,
        workstation,
        privateKeys: [],
        knownHosts: null,
        sshUser: null,
        useInventoryKeyFiles: false,
    };
    const directory = (0,external_node_fs_.mkdtempSync)((0,external_node_path_.join)(temp, 'fleet-role-'));
    const cwd = (0,external_node_path_.join)(directory, 'ssh');
    const read = async ({ name, connection }) => {
        const args = ['-G', ...(0,client/* sshArguments */.dP)(name, connection, options)];
        const { stdout } = await (0,external_node_util_.promisify)(external_node_child_process_.execFile)('ssh', args, { cwd }).catch((error) => {
            throw new errors/* UserError */.yo(`Cannot read the SSH settings for ${name}: ${error.stderr?.trim() || error.message}. Check the OpenSSH client and its configuration.`);
        });
        return new Map([...stdout.matchAll(/^(\w+) (.*)$/gm)].map(([, key = '', value = '']) => [key, value]));
    };
    const limit = (0,p_limit/* default */.A)(2 * (0,external_node_os_.availableParallelism)());
    try {
        (0,client/* writeSshFiles */.RO)(cwd, options);
        return new Map(await limit.map(hosts, async (host) => [host, await read(host)]));
    }
    finally {
        limit.clearQueue();
        (0,external_node_fs_.rmSync)(directory, { recursive: true, force: true });
    }
}

// EXTERNAL MODULE: ./node_modules/shlex/shlex.js
var shlex = __webpack_require__(95637);
// EXTERNAL MODULE: ./lib/fleet/tools/collection-override.js
var collection_override = __webpack_require__(83115);
// EXTERNAL MODULE: ./lib/inventory/variables-files.js
var variables_files = __webpack_require__(59531);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/plain-tokens.js
var plain_tokens = __webpack_require__(52544);
// EXTERNAL MODULE: ./lib/fleet/deprecated.js
var deprecated = __webpack_require__(6599);
// EXTERNAL MODULE: ./lib/messages/option-names.js
var option_names = __webpack_require__(96278);
// EXTERNAL MODULE: ./lib/fleet/discovery/discovered-cluster.js
var discovered_cluster = __webpack_require__(33912);
// EXTERNAL MODULE: ./lib/fleet/discovery/doubts.js
var doubts = __webpack_require__(47610);
// EXTERNAL MODULE: ./lib/fleet/discovery/find-clusters.js + 2 modules
var find_clusters = __webpack_require__(6604);
// EXTERNAL MODULE: ./lib/fleet/discovery/group-names.js
var group_names = __webpack_require__(35143);
// EXTERNAL MODULE: ./lib/fleet/discovery/pinned-clusters.js
var pinned_clusters = __webpack_require__(9975);
// EXTERNAL MODULE: ./lib/fleet/discovery/pins.js
var pins = __webpack_require__(82785);
;// CONCATENATED MODULE: ./lib/fleet/discovery/propose-pins.js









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

// EXTERNAL MODULE: ./lib/fleet/fleet.js
var fleet_fleet = __webpack_require__(54248);
// EXTERNAL MODULE: ./lib/fleet/inventory-search/export-warnings.js
var export_warnings = __webpack_require__(64630);
// EXTERNAL MODULE: ./lib/fleet/read-fleet.js
var read_fleet = __webpack_require__(72287);
// EXTERNAL MODULE: ./lib/fleet/tools/collection-settings.js
var collection_settings = __webpack_require__(46618);
// EXTERNAL MODULE: ./lib/inventory/dumps.js
var dumps = __webpack_require__(21223);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/draft.js + 4 modules
var inventory_editor_draft = __webpack_require__(1833);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/text/yaml-values.js
var yaml_values = __webpack_require__(25121);
// EXTERNAL MODULE: ./lib/fleet/join-urls.js
var join_urls = __webpack_require__(88721);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/search.js
var search = __webpack_require__(74097);
;// CONCATENATED MODULE: ./lib/cli/init/endpoint.js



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
        (0,print/* say */.cv)(`${reason}To keep plans from warning about ${variable}, set ${ENDPOINT}: "" for the group all.`);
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
    (0,print/* say */.cv)(`It is unknown whether the nodes join through ${address} (${variable}), so ${ENDPOINT} stays unset, and plans will warn about that. To find out, run init again with --observe.`);
    return null;
}

;// CONCATENATED MODULE: ./lib/cli/init/variables.js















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
function chooseVariables(project, leftOut, endpoint) {
    const pins = proposePins(project.inventory, project.inputs, leftOut);
    if (pins.kind === 'impossible')
        throw new errors/* UserError */.yo(`${pins.reason} Nothing was written.`);
    const variables = {};
    if (!hasChosenWhatToEnable(project))
        variables[fleet_variables/* ENABLED */.ez] = true;
    if (pins.kind === 'proposed')
        variables[fleet_variables/* PINS */.$x] = pins.value;
    const composeHost = (0,fleet_fleet/* allHosts */.FD)(project.fleet).find(lacksComposeFiles);
    if (composeHost !== undefined)
        variables[collection_override/* COMPOSE_FILES */.Zz] = (0,collection_override/* composeFilesTemplate */.ct)(composeHost);
    Object.assign(variables, rolloutVariables(project));
    if (endpoint !== null)
        variables[ENDPOINT] = endpoint;
    return variables;
}
function listInitVariables({ inventory }, host) {
    const values = {
        [fleet_variables/* ENABLED */.ez]: true,
        [fleet_variables/* ROLLOUT */.Of]: true,
        [collection_override/* COMPOSE_FILES */.Zz]: (0,collection_override/* composeFilesTemplate */.ct)(host),
        [collection_settings/* TLS_SANS */.Iv]: [collection_settings/* OWN_ADDRESS */.GO],
    };
    return [fleet_variables/* PINS */.$x, ...Object.keys(values)]
        .flatMap((name) => inventory.valuesOf(host.name, name).slice(0, 1))
        .filter(({ name, written }) => name === fleet_variables/* PINS */.$x || String(written) === String(values[name]));
}
function hasChosenWhatToEnable(project) {
    const { inventory, fleet } = project;
    return ((0,deprecated/* usesDeprecatedController */.aA)(inventory) ||
        clustersLeftOff(project).length > 0 ||
        (0,fleet_fleet/* allHosts */.FD)(fleet).every(({ name }) => inventory.valuesOf(name, fleet_variables/* ENABLED */.ez).length > 0));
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
async function refuseNewSecrets({ files, source, inventory, checkout }) {
    for (const dump of await (0,dumps/* findDumps */.F)(files, source)) {
        const [secrets] = (0,export_warnings/* describeSecretsInDump */.sB)(dump.file, inventory);
        if (secrets !== undefined && checkout.uncommitted().has(dump.file))
            throw new errors/* UserError */.yo(`Nothing was written. Do not commit ${dump.file}, which holds secrets. ${(0,export_warnings/* adviseReplacingDump */.MU)(dump)}`);
    }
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
function clustersLeftOff({ fleet: { clusters }, inventory }) {
    if (!clusters.some(({ isEnabled }) => isEnabled))
        return [];
    return clusters
        .filter(({ isEnabled, servers: [host = ''] }) => !isEnabled && inventory.valuesOf(host, fleet_variables/* ENABLED */.ez).length === 0)
        .map(({ name }) => name);
}
function disablingVariables({ fleet, inventory }) {
    const names = [fleet_variables/* ENABLED */.ez, deprecated/* DEPRECATED_NAMES */.dn.get(fleet_variables/* ENABLED */.ez) ?? fleet_variables/* ENABLED */.ez];
    return fleet.clusters.flatMap(({ isEnabled, servers: [host = ''] }) => isEnabled ? [] : names.flatMap((name) => inventory.valuesOf(host, name).slice(0, 1)));
}
async function keepsTopology(project, { files }, withJoinUrls) {
    const inputs = (0,inventory_editor_project/* withoutGroupOptions */.o9)(project.inputs);
    const { fleet, inventory } = await (0,read_fleet/* readFleet */.p)(files, inputs, null);
    return (inventory !== null &&
        (0,inventory_editor_project/* topologyOf */.dA)(fleet, withJoinUrls) === (0,inventory_editor_project/* topologyOf */.dA)(project.fleet, withJoinUrls) &&
        proposePins(inventory, inputs).kind === 'pinned' &&
        disablingVariables({ ...project, fleet, inventory }).length === disablingVariables(project).length);
}

;// CONCATENATED MODULE: ./lib/cli/init/common-steps.js








function numbered(steps) {
    const blocks = [{ kind: 'heading', text: 'Next steps' }];
    for (const [index, [text, ...commands]] of steps.entries()) {
        blocks.push({ kind: 'text', lines: [`${index + 1}. ${text}`] });
        if (commands.length > 0)
            blocks.push({ kind: 'preformatted', lines: commands });
    }
    return blocks;
}
function directorySteps({ checkout: { root } }) {
    return root === process.cwd() ? [] : [['Go to the repository:', `cd ${(0,shlex/* quote */.hD)(root)}`]];
}
function listsToExtend({ fleet }) {
    return (0,collection_override/* overrideEdits */.W3)(fleet.clusters.flatMap(({ hosts }) => hosts)).filter(({ kind }) => kind === 'extend');
}
function composeFileSteps(project) {
    return listsToExtend(project).map(({ location, instruction, line = '' }) => [
        `So that the playbook keeps the guards, edit ${collection_override/* COMPOSE_FILES */.Zz} (${(0,problem/* locationOf */.hD)(location)}). ${instruction}`,
        line,
    ]);
}
function planCommit(project, paths, reader) {
    const { checkout, source, files, inputs, inventory } = project;
    const changed = checkout.uncommitted();
    const changedAlready = [...paths, ...source.files].filter((path) => changed.has(path));
    const changedByUserNext = listsToExtend(project).flatMap(({ location }) => location.file ?? []);
    const toCommit = [...new Set([...changedAlready, ...changedByUserNext])];
    const playbookDir = inputs.playbookDir == null ? null : (0,inventory_paths/* normalizePath */.Fd)(inputs.playbookDir);
    const otherFiles = (0,variables_files/* withoutIgnoredFiles */.Ym)((0,variables_files/* filesToRead */.lG)(files.entries, [source], playbookDir), inventory.groups).filter((path) => changed.has(path) && !toCommit.includes(path));
    const checks = [];
    if (otherFiles.length > 0) {
        checks.push([
            `${reader} reads only committed variables. Check ${otherFiles.join(', ')} for unencrypted secrets, and commit what the cluster needs.`,
        ]);
    }
    for (const warning of (0,plain_tokens/* plainTokenWarnings */.L)(checkout, [...toCommit, ...otherFiles]))
        checks.push([warning]);
    if (toCommit.length === 0)
        return { checks, commands: [] };
    const commands = [
        (0,shlex/* join */.fj)(['git', 'add', '--', ...toCommit]),
        (0,shlex/* join */.fj)(['git', 'commit', '-m', 'Set up fleet-role', '--', ...toCommit]),
    ];
    return { checks, commands };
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
            `${when} your next playbook run, activate the guards. This drains and recreates one k3s container at a time.${outageIn(affected)}`,
            command,
        ],
    ];
}
function adoptionRestarts(project) {
    const affected = project.fleet.clusters.filter((cluster) => willRollOut(project, cluster) && cluster.hosts.some(({ runtime }) => runtime === 'compose'));
    return affected.length === 0
        ? ''
        : ` It drains and recreates the outdated k3s containers, one at a time.${outageIn(affected)}`;
}
function outageIn(clusters) {
    return clusters.some(({ servers }) => servers.length < 3) ? ' Restarting a server interrupts the API.' : '';
}

// EXTERNAL MODULE: external "node:net"
var external_node_net_ = __webpack_require__(77030);
;// CONCATENATED MODULE: ./lib/cli/init/ssh-grant.js

const RUNNER_TAG = 'tag:ci';
function sshGrant(logins, substitute) {
    const direct = logins.filter(({ jumps }) => jumps.length === 0);
    const hosts = [...new Set(direct.map(({ host }) => host))];
    const names = hosts.filter((host) => (0,external_node_net_.isIP)(host) === 0);
    const dst = [...hosts.filter((host) => (0,external_node_net_.isIP)(host) !== 0), ...(names.length === 0 ? [] : [substitute])];
    const ip = [...new Set(direct.map(({ port }) => `tcp:${port}`))];
    return { grant: JSON.stringify({ src: [RUNNER_TAG], dst, ip }), names };
}

;// CONCATENATED MODULE: ./lib/cli/init/headscale-steps.js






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
        `Let the runner reach the hosts. ${edit}, commit and push it, and run your playbook.${narrowingAdvice}`,
        ...(policy === undefined ? wholePolicy(grant) : entries),
    ];
    if (base === null)
        return [step];
    const switchToBase = `Headscale's policy needs a separate commit on ${base}, before the pull request is merged. A playbook run with variables that have not been applied can recreate containers without a drain:`;
    return [[switchToBase, `git switch ${(0,shlex/* quote */.hD)(base)}`], step];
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

// EXTERNAL MODULE: ./lib/cli/paths.js
var paths = __webpack_require__(79866);
;// CONCATENATED MODULE: ./lib/cli/init/key-commands.js


function keyCommands(repository, { name, suffix }, logins, options) {
    const key = `~/.ssh/${name}-${repository.replace(/[^\w.-]/g, '_')}`;
    const knownHosts = `${key}.known_hosts`;
    const configOptions = sshConfigOptions(options['ssh-config']);
    const copies = logins.map((login) => copyKeyCommand(key, login, configOptions));
    const routes = [...Map.groupBy(logins, ({ port, jumps }) => `${port} ${jumps}`).values()];
    const scans = routes.map((route, index) => `${scanCommand(route, configOptions)} ${index === 0 ? '>' : '>>'} ${knownHosts}`);
    return {
        authorise: [
            'mkdir -p -m 700 ~/.ssh',
            `test -f ${key} || ssh-keygen -q -t ed25519 -N '' -C fleet-role -f ${key}`,
            ...new Set(copies),
        ],
        scan: [...scans, `ssh-keygen -l -f ${knownHosts}`],
        store: [
            `gh secret set FLEET_SSH_KEY${suffix} < ${key}`,
            `gh variable set FLEET_KNOWN_HOSTS${suffix} < ${knownHosts}`,
        ],
    };
}
function copyKeyCommand(key, login, configOptions) {
    const { host, port, user, jumps, keyFile } = login;
    const words = [...configOptions, ...jumpOptions(jumps)];
    if (keyFile !== null && /^[\w~./-]+$/.test(keyFile))
        words.push('-o', `IdentityFile=${keyFile}`);
    words.push(...portOptions(port), user === null ? host : `${user}@${host}`);
    return `ssh-copy-id -f -i ${key}.pub ${(0,shlex/* join */.fj)(words)}`;
}
function scanCommand(logins, configOptions) {
    const { port, jumps } = logins[0];
    const hosts = new Set(logins.map(({ host }) => host));
    const scan = (0,shlex/* join */.fj)(['ssh-keyscan', ...portOptions(port), ...hosts]);
    const lastJump = jumps.at(-1);
    if (lastJump === undefined)
        return scan;
    return (0,shlex/* join */.fj)(['ssh', '-n', ...configOptions, ...jumpOptions(jumps.slice(0, -1)), `ssh://${lastJump}`, scan]);
}
function sshConfigOptions(config) {
    if (config === undefined)
        return [];
    return ['-F', config === 'none' ? config : (0,paths/* absolutePath */.Hi)(config)];
}
function jumpOptions(jumps) {
    return jumps.length === 0 ? [] : ['-o', `ProxyJump=${jumps.join(',')}`];
}
function portOptions(port) {
    return port === 22 ? [] : ['-p', String(port)];
}

;// CONCATENATED MODULE: ./lib/cli/init/network-steps.js




function networkSteps(project, { network, loginServer, runsOn }, { suffix }, logins) {
    switch (network) {
        case 'tailscale':
            return [
                ...ownRunnerSteps(runsOn),
                grantStep(logins),
                [
                    `Create an OAuth client with ${RUNNER_TAG} and the writable auth_keys scope. Enter its ID:`,
                    'gh secret set TS_OAUTH_CLIENT_ID',
                ],
                ['Enter the client secret:', 'gh secret set TS_OAUTH_SECRET'],
            ];
        case 'headscale':
            return [
                ...ownRunnerSteps(runsOn),
                ...(loginServer ? [] : [["Enter Headscale's URL:", `gh variable set HEADSCALE_URL${suffix}`]]),
                headscaleKeyStep(project),
                ['Back on this machine, enter that key:', `gh secret set HEADSCALE_AUTHKEY${suffix}`],
            ];
        case 'self-hosted':
            return [registrationStep(runsOn)];
        case 'public':
            return [];
    }
}
function registrationStep(labels) {
    const runner = labels === undefined ? 'a self-hosted runner' : `a runner labelled ${(0,lists/* formatList */.ki)(labels)}`;
    return [
        `Register ${runner} under Settings > Actions > Runners, for this repository only. It must reach the hosts, and may be on one of them, but not in a pod of this cluster. In a public repository, run init with --network tailscale or headscale instead.`,
    ];
}
function ownRunnerSteps(labels = HOSTED) {
    const text = `Each job logs the runner's machine in to the mesh and out again. If ${labels} is on the mesh already, that would disconnect it: run init again with --runs-on, but without --network.`;
    return isHosted(labels) ? [] : [[text]];
}
function grantStep(logins) {
    const { grant, names } = sshGrant(logins, 'tag:HOSTS');
    const replace = names.length === 0 ? '' : ` Replace tag:HOSTS with the tag or the addresses of ${(0,lists/* formatList */.ki)(names)}.`;
    return [
        `Add these entries to your Tailscale policy, so that the runner may reach the hosts.${replace} LAN addresses also need a subnet router, and Tailscale SSH needs a rule under "ssh".`,
        `"tagOwners": {"${RUNNER_TAG}": ["autogroup:admin"]},`,
        `"grants": [${grant}],`,
    ];
}

// EXTERNAL MODULE: ./lib/messages/manual.js
var manual = __webpack_require__(16812);
;// CONCATENATED MODULE: ./lib/cli/init/security-steps.js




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
            `In ${path}, pin ${listAll(movable)} to a full commit SHA. Anyone who can move a tag or a branch can read the job's secrets.`,
        ],
    ];
}
function protectionSteps(workflow, branch) {
    const document = (0,dist/* parseDocument */.Tp)(workflow);
    const secretsOf = (job) => new Set(String(document.getIn(['jobs', job])).match(/(?<=\bsecrets\.)(?!GITHUB_TOKEN\b)\w+/g));
    const hostsSecrets = secretsOf('hosts');
    const planSecrets = secretsOf('plan');
    if (hostsSecrets.size === 0 || document.hasIn(['jobs', 'hosts', 'environment']))
        return [];
    const exception = planSecrets.size === 0
        ? ''
        : ` The plan job needs ${listAll(planSecrets)} on other branches too. First store roles and addresses unencrypted, and remove ${listAll(planSecrets)} from that job.`;
    return [
        [
            `Anyone with write access can read ${listAll(hostsSecrets)}. If your GitHub plan has environments, move every such secret into one that only ${branch} may use.${exception} See ${(0,manual/* manualLink */.RV)('docs/github.md#protect-the-ssh-key')}.`,
        ],
    ];
}
function listAll(names) {
    return (0,lists/* formatList */.ki)([...names], names.size);
}

;// CONCATENATED MODULE: ./lib/cli/init/sops-steps.js



function sopsSteps({ sops, checkout }, { sopsJobs, branch }, names) {
    const secret = SOPS_SECRET + names.suffix;
    const workflow = checkout.read(names.path) ?? '';
    if (sopsJobs.length === 0 || !workflow.includes(secret)) {
        const text = `Your ${names.path} cannot decrypt the SOPS files. Add the lines for sops that are shown above, or replace it with --overwrite. Then run init again.`;
        return sops.connects && !/sops/i.test(workflow) ? [[text]] : [];
    }
    const store = (key) => [
        `Enter ${key}: the line that starts with AGE-SECRET-KEY-. The workflow can then read every file that this key decrypts:`,
        `gh secret set ${secret}`,
    ];
    const [first = [], ...others] = sops.files.map(ageRecipients);
    const shared = first.filter((recipient) => others.every((each) => each.includes(recipient)));
    if (shared.length > 0)
        return [store(`the age key for ${shared.join(' or ')}`)];
    const paths = sops.files.map(({ file }) => file);
    return [
        [
            `No single age key opens ${(0,lists/* formatList */.ki)(paths)}. Create one with age-keygen, add its public key to .sops.yaml, and run the following. Merge the result into ${branch} first, as a separate commit, because a plan also reads its base:`,
            ...paths.map((path) => (0,shlex/* join */.fj)(['sops', 'updatekeys', '--yes', `./${path}`])),
        ],
        store('that age key'),
    ];
}
function ageRecipients({ text }) {
    return [...new Set(text.match(/(?<=recipient"?: *"?)age1[a-z\d]{58}\b/g))];
}

// EXTERNAL MODULE: ./lib/cli/given-options.js
var given_options = __webpack_require__(77064);
;// CONCATENATED MODULE: ./lib/cli/init/terminal-steps.js







function terminalSteps(project, paths, options) {
    const { checks, commands } = planCommit(project, paths, 'An apply');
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
    const effect = restarts === '' ? ', and restarts nothing:' : `.${restarts}`;
    const apply = applyCommand(project, options);
    steps.push([`${purpose}. This asks first${effect}`, apply]);
    steps.push(...rolloutSteps(project, 'Before', `${apply} --rollout all`));
    return numbered(steps);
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
    for (const name of given_options/* PATH_OPTIONS */.bI) {
        const path = options[name];
        if (!path || !(0,given_options/* isRepeatable */.su)(name, path))
            continue;
        addOption(name, path === 'none' || checkout.root === process.cwd() ? path : (0,external_node_path_.resolve)(path));
    }
    return (0,shlex/* join */.fj)([...words, ...(0,given_options/* listPasswordPrompts */.T2)(options)]);
}

;// CONCATENATED MODULE: ./lib/cli/init/next-steps.js














function nextSteps(project, spec, names, access, paths, options) {
    const { checkout } = project;
    const repository = checkout.originName();
    const workflow = checkout.read(names.path) ?? '';
    const steps = access.warnings.map((warning) => [`${warning} Then run init again.`]);
    if (!('ssh-user' in options))
        steps.push(...assumedUserSteps(project, spec));
    steps.push(...otherRemoteSteps(project, spec, repository), ...directorySteps(project), actionStep(spec, names), ...pinSteps(workflow, names.path), ...sopsSteps(project, spec, names), ...composeFileSteps(project));
    const connecting = accessSteps(project, spec, names, access, options);
    if (connecting.length > 0 && checkout.git('ls-tree', spec.branch, '--', names.path)) {
        const thisStep = steps.length + 1;
        const stepAfterConnecting = thisStep + connecting.length + 1;
        steps.push([
            `The workflow is on ${spec.branch} already. If it reaches the hosts, go on to step ${stepAfterConnecting}.`,
        ]);
    }
    const rollOut = rolloutCommand(project, spec, names, applyCommand(project, options));
    steps.push(...connecting, ...mergeSteps(project, spec, names, access, paths), ...rolloutSteps(project, "After the merge's apply and before", rollOut), ...protectionSteps(workflow, spec.branch));
    return numbered(steps.map(([text, ...lines]) => [text, ...lines.map((line) => forRepository(line, repository))]));
}
function otherRemoteSteps({ checkout }, { branch }, repository) {
    const remote = checkout.git('config', '--get', `branch.${branch}.remote`) ?? 'origin';
    if (remote === 'origin')
        return [];
    const text = `The commands below use the remote origin (${repository ?? 'not on GitHub'}), but ${branch} tracks ${remote}. If origin is not your own repository, rename your remotes so that it is, and run init again.`;
    return [[text]];
}
function actionStep({ action }, { path }) {
    const allowAccess = (repository) => `If ${repository} is private, allow access under its Settings > Actions > General > Access. Only its owner's private repositories can then use it.`;
    if (action === PLACEHOLDER_ACTION) {
        return [
            `Replace ${PLACEHOLDER_ACTION} in ${path} with fleet-role's repository on GitHub and the full SHA of any commit that has been pushed there, or run init again with --action. ${allowAccess('that repository')}`,
        ];
    }
    const [repository = '', ref = ''] = action.split('@');
    if (!isUnpushed(repository, ref))
        return [allowAccess(repository)];
    return [
        `Push commit ${ref.slice(0, 12)} to ${repository}, or run init again with --action and any pushed commit. The workflow uses that commit, but your clone of fleet-role shows it on no branch of origin. ${allowAccess(repository)}`,
    ];
}
function assumedUserSteps({ inventory }, { sshUser }) {
    const fixes = [];
    if (inventory.locked.size > 0)
        fixes.push(`If another user is set in ${(0,lists/* formatList */.ki)([...inventory.locked])}, run init again with -J.`);
    if (inventory.exports.size > 0)
        fixes.push('If your plugin or script sets another user, set ansible_user in group_vars and run init again.');
    if (sshUser === null || fixes.length === 0)
        return [];
    return [[`The SSH user ${sshUser} is assumed. ${fixes.join(' ')}`]];
}
function forRepository(command, repository) {
    return repository === null ? command : command.replace(/^gh .*?(?= <|$)/, (words) => `${words} --repo ${repository}`);
}
function accessSteps(project, spec, names, { logins }, options) {
    const steps = [];
    if (logins.length > 0) {
        const keys = keyCommands((0,external_node_path_.basename)(project.checkout.root), names, logins, options);
        steps.push(['Create a key for the workflow and authorise it on the hosts:', ...keys.authorise], ['Collect the host keys. Check that every host is listed, with its true fingerprint:', ...keys.scan], [
            'Store the private key and the host keys on GitHub. Anyone with write access to the repository can then use the private key:',
            ...keys.store,
        ]);
    }
    for (const name of spec.passwords)
        steps.push([`Enter the ${name.replace('-', ' ')}:`, `gh secret set ${PASSWORD_SECRETS[name]}${names.suffix}`]);
    return [...steps, ...networkSteps(project, spec, names, logins)];
}
function mergeSteps(project, { branch, network }, names, { logins }, paths) {
    const { checks, commands } = planCommit(project, paths, 'The workflow');
    const currentBranch = project.checkout.currentBranch() ?? branch;
    const needsNewBranch = currentBranch === branch && commands.length > 0;
    const head = needsNewBranch ? unusedBranch(project) : currentBranch;
    const hasPullRequest = head !== branch;
    const steps = [...checks];
    if (hasPullRequest) {
        const lines = [...commands, 'git push -u origin HEAD', `gh pr create --fill --base ${(0,shlex/* quote */.hD)(branch)}`];
        if (needsNewBranch)
            lines.unshift(`git switch -c ${head}`);
        steps.push(['Open a pull request:', ...lines]);
    }
    if (network === 'headscale')
        steps.push(...headscalePolicySteps(project, logins, hasPullRequest ? branch : null));
    steps.push([
        `${hasPullRequest ? "Once the pull request's plan has run, test" : 'Test'} the runner's access. The result is in the Actions tab:`,
        `gh workflow run ${(0,external_node_path_.basename)(names.path)} --ref ${(0,shlex/* quote */.hD)(head)} -f mode=status`,
    ]);
    return [...steps, ...adoptionSteps(project, hasPullRequest)];
}
function adoptionSteps(project, hasPullRequest) {
    const switches = describeSwitches(project);
    const leftOff = clustersLeftOff(project);
    const steps = [];
    if (switches !== null)
        steps.push([`To adopt the cluster, set ${switches} to true, and merge.`]);
    if (leftOff.length > 0)
        steps.push([`Merge. To adopt ${(0,lists/* formatList */.ki)(leftOff)} too, set ${fleet_variables/* ENABLED */.ez} to true for those hosts.`]);
    if (steps.length === 0 && hasPullRequest)
        steps.push([
            `Merge the pull request. Its apply adopts the cluster with its current roles.${adoptionRestarts(project)}`,
        ]);
    return steps;
}
function rolloutCommand({ checkout }, { branch }, names, apply) {
    const coversAgents = checkout.read(names.path)?.includes("inputs.rollout && 'all'") === true;
    return coversAgents
        ? `gh workflow run ${(0,external_node_path_.basename)(names.path)} --ref ${(0,shlex/* quote */.hD)(branch)} -f mode=apply -f rollout=true`
        : `git switch ${(0,shlex/* quote */.hD)(branch)} && git pull && ${apply} --rollout all`;
}
function unusedBranch({ checkout }) {
    for (let attempt = 1;; attempt++) {
        const name = `fleet-role-init${attempt === 1 ? '' : `-${attempt}`}`;
        if (!checkout.git('branch', '--all', '--list', name, `origin/${name}`))
            return name;
    }
}

;// CONCATENATED MODULE: ./lib/cli/init/apply-method.js










function applyFromTerminal({ options }, project) {
    return { workflowEdit: null, nextSteps: (paths) => terminalSteps(project, paths, options) };
}
async function applyThroughWorkflow(session, project, names, given) {
    const { options, settings, io, questions, checkout } = session;
    const readChoicesOnDisk = () => choicesIn(checkout.read(names.path) ?? '');
    const chosen = withEarlierChoices(given, readChoicesOnDisk());
    const hosts = project.fleet.clusters.flatMap((cluster) => cluster.hosts);
    const access = await planAccess(hosts, io, chosen.sshUser ?? null);
    const spec = await completeChoices(chosen, project, access, settings, questions, names.path);
    if (!spec.requiresReview)
        (0,print/* say */.cv)(`The workflow keeps ${spec.action}, which may be too old to stop a merge whose role changes no pull request showed. ` +
            `To add that check, run init again with --action ${ownAction() ?? PLACEHOLDER_ACTION}.`);
    return {
        workflowEdit: await planWorkflowEdit(session, project, spec, names),
        nextSteps(paths) {
            const actual = { ...spec, ...readChoicesOnDisk() };
            return nextSteps(project, actual, names, access, [names.path, ...paths], options);
        },
    };
}
async function planWorkflowEdit({ checkout, options, questions }, project, spec, names) {
    if (!checkout.isEditable(names.path))
        throw new errors/* UserError */.yo(`${names.path} is ignored by git, or its path is not a regular one. Correct .gitignore or remove the link.`);
    const edit = { path: names.path, before: checkout.read(names.path), after: renderWorkflow(spec, names) };
    if (edit.before === edit.after)
        return null;
    (0,print/* show */.WU)((0,edit_diff/* editBlocks */.D)(edit));
    const isOurs = edit.before === null || isGenerated(edit.before, withEarlierSelection(spec, edit.before, project, names), names);
    if (isOurs || options.overwrite || (await questions?.confirm(`Replace your ${names.path}?`, false)))
        return edit;
    (0,print/* say */.cv)(`Your ${names.path} is kept. Check that it covers this inventory, or add --overwrite to replace it as shown.`);
    return null;
}

// EXTERNAL MODULE: ./lib/commands/shared/confidential-output.js
var confidential_output = __webpack_require__(47142);
// EXTERNAL MODULE: ./lib/commands/shared/context.js + 16 modules
var shared_context = __webpack_require__(20354);
// EXTERNAL MODULE: ./lib/commands/shared/progress.js + 1 modules
var shared_progress = __webpack_require__(26716);
// EXTERNAL MODULE: ./lib/commands/status.js
var commands_status = __webpack_require__(16558);
// EXTERNAL MODULE: ./lib/github/events.js
var events = __webpack_require__(76322);
// EXTERNAL MODULE: ./lib/github/logger.js
var logger = __webpack_require__(16067);
// EXTERNAL MODULE: ./lib/report/document.js + 2 modules
var report_document = __webpack_require__(4173);
// EXTERNAL MODULE: ./lib/report/formats/terminal.js + 1 modules
var terminal = __webpack_require__(40254);
// EXTERNAL MODULE: ./lib/report/sections/topology.js
var topology = __webpack_require__(5690);
// EXTERNAL MODULE: ./lib/cli/inventory-editor/ignored-files.js
var ignored_files = __webpack_require__(48781);
// EXTERNAL MODULE: ./lib/cli/live-progress.js
var live_progress = __webpack_require__(28256);
;// CONCATENATED MODULE: ./lib/cli/init/compare-with-cluster.js





















async function offerComparison(session, project, pendingEdit, offeredAddress) {
    if (!(await wantsComparison(session))) {
        (0,print/* say */.cv)('The hosts were not contacted. To check them, add --observe.');
        await warnAboutEditedRoles(session, project);
        return null;
    }
    const settings = { ...session.settings, inventory: project.inputs.inventory };
    let { repository } = session;
    if (pendingEdit !== null)
        repository = (0,workspace/* withWorkTree */.yU)(repository, (0,ignored_files/* withFile */.D4)(project.files, pendingEdit.path, pendingEdit.after));
    return cancelOnInterrupt(async (signal) => {
        const context = await (0,shared_context/* createContext */.q6)(settings, (0,events/* localRun */.p)(settings), { ...session.io, signal }, repository);
        return compareWithCluster(context, offeredAddress);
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
    (0,print/* say */.cv)(`Warning: an uncommitted edit changes the role of ${(0,lists/* listOf */.c3)(edited)}. An adoption needs the roles that run now, so undo a planned move before you commit.`);
}
async function wantsComparison({ options, settings, questions }) {
    if ('observe' in options)
        return settings.observe;
    if (questions === null)
        return false;
    return questions.confirm('Log in to the hosts to check this? Nothing is changed.', true);
}
async function cancelOnInterrupt(work) {
    const cancel = new AbortController();
    const abort = () => cancel.abort();
    for (const signal of shared_io/* INTERRUPTS */.P)
        process.on(signal, abort);
    try {
        return await work(cancel.signal);
    }
    finally {
        for (const signal of shared_io/* INTERRUPTS */.P)
            process.off(signal, abort);
    }
}
async function compareWithCluster(context, offeredAddress) {
    const progress = new shared_progress/* Progress */.k((0,live_progress/* phaseView */.T)(context.io.logger), context.settings);
    const io = { ...context.io, during: (...args) => progress.during(...args) };
    const assessments = [];
    const report = await (0,confidential_output/* withConfidentialOutput */.G)({ ...context, io }, (hiding) => (0,commands_status/* status */.h)(hiding, (each) => assessments.push(each)));
    (0,print/* print */.yy)((0,terminal/* toTerminal */.y)((0,code_reference/* withCodeReference */.T)((0,report_document/* buildDocument */.a7)(report)), (0,logger/* terminalOptions */.Z8)()));
    if (report.status?.healthy !== true) {
        throw new errors/* UserError */.yo('The hosts could not be confirmed to match the inventory, so nothing was written. Fix the problems above, or run init with --no-observe.');
    }
    const lines = ['SSH and any required sudo work on every host, and each runs in its declared role.'];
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
    (0,print/* show */.WU)([{ kind: 'text', lines: context.fleets.confidential.hide(lines) }]);
    return joinUrls;
}
function findUndeclaredUrls(cluster, urls, offeredAddress) {
    const declared = ['', ...(0,topology/* listJoinUrls */.pX)(cluster), ...cluster.hosts.map(({ joinUrlFile }) => joinUrlFile)];
    return [...new Set(urls)].filter((url) => !declared.includes(url) && (0,join_urls/* parseJoinUrl */.lg)(url)?.host !== offeredAddress);
}

// EXTERNAL MODULE: ./lib/fleet/diff/version-edits.js
var version_edits = __webpack_require__(66318);
// EXTERNAL MODULE: ./lib/fleet/topology/assumptions.js
var assumptions = __webpack_require__(79072);
// EXTERNAL MODULE: ./lib/report/group-findings.js
var group_findings = __webpack_require__(69120);
;// CONCATENATED MODULE: ./lib/cli/init/discovery-report.js




function discoveryBlocks(project, offersEndpoint = false, others = []) {
    const paragraphs = [
        describeInventory(project, others),
        ...project.fleet.clusters.map((cluster) => describeCluster(cluster, offersEndpoint)),
    ];
    return paragraphs.map((lines) => ({ kind: 'text', lines }));
}
function describeInventory({ fleet, inventory, source, inputs, ignored }, others) {
    const nodes = new Set(fleet.clusters.flatMap(({ hosts }) => hosts.map(({ name }) => name)));
    const otherHosts = inventory.groups.namesOf('all').filter((name) => !nodes.has(name));
    const lines = [`Inventory: ${discovery_report_listAll(source.files)}`, `Ignored hosts: ${discovery_report_listAll(otherHosts)}`];
    if (others.length > 0)
        lines.push(`Other inventories with a k3s cluster (select one with -i): ${discovery_report_listAll(others)}`);
    const unused = inputs.agentGroups.filter((group) => inventory.groups.namesOf(group).some((host) => !nodes.has(host)));
    if (unused.length > 0)
        lines.push(`Warning: --agent-groups has hosts outside the cluster's parent group, which are ignored. To include them, add ${discovery_report_listAll(unused)} to that group's children, and run this init again.`);
    if (ignored.length > 0) {
        lines.push(`Warning: git ignores ${discovery_report_listAll(ignored)}. Ansible reads such files, but fleet-role does not. Commit any roles, addresses, SSH users and versions that they set, without the secrets, and run init again.`);
    }
    return lines;
}
function describeCluster(cluster, offersEndpoint) {
    const lines = [
        `Cluster: ${cluster.name}`,
        `Servers: ${discovery_report_listAll(cluster.servers)}`,
        `Agents: ${discovery_report_listAll((0,topology/* listAgentNames */.IO)(cluster))}`,
        `Join address: ${discovery_report_listAll((0,topology/* describeJoinUrls */._z)(cluster))}`,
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
function discovery_report_listAll(names) {
    return names.join(', ') || 'none';
}

;// CONCATENATED MODULE: ./lib/cli/init/doubted-hosts.js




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
    (0,print/* say */.cv)(`fleet_role_clusters leaves out ${names}, because no agent group lists ${it}. To manage a host that runs k3s, list it in an agent group.`);
    return doubted;
}

// EXTERNAL MODULE: ./lib/fleet/inventory-search/not-found.js
var not_found = __webpack_require__(21442);
// EXTERNAL MODULE: ./lib/fleet/inventory-search/search.js + 2 modules
var inventory_search_search = __webpack_require__(51263);
// EXTERNAL MODULE: ./lib/fleet/topology/connection.js
var topology_connection = __webpack_require__(16010);
// EXTERNAL MODULE: ./lib/report/block.js
var block = __webpack_require__(67015);
;// CONCATENATED MODULE: ./lib/cli/init/other-inventories.js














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
    const edited = edits.reduce((all, { path, after }) => (0,ignored_files/* withFile */.D4)(all, path, after), files);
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

;// CONCATENATED MODULE: ./lib/cli/init/questions.js



async function createQuestions() {
    const { confirm, select, text } = await __webpack_require__.e(/* import() */ 170).then(__webpack_require__.bind(__webpack_require__, 26170));
    const output = process.stderr;
    const options = Object.keys(init_network/* NETWORKS */.Of).map((value) => ({ value, label: init_network/* NETWORKS */.Of[value] }));
    return {
        confirm: (message, initialValue) => answerOf(confirm({ message, initialValue, output })),
        network: (initialValue) => answerOf(select({ message: 'Which runner reaches the hosts?', options, initialValue, output })),
        action: () => answerOf(text({
            message: 'Which copy of the Action should the workflow use?',
            placeholder: 'OWNER/fleet-role@SHA, or Enter to decide later',
            defaultValue: '',
            validate: (value) => (!value || isActionReference(value) ? undefined : 'Use the form OWNER/REPOSITORY@REF.'),
            output,
        })),
    };
}
async function answerOf(prompt) {
    const answer = await prompt;
    if (typeof answer === 'symbol')
        throw new errors/* UserError */.yo('Cancelled. Nothing was written.');
    return answer;
}

;// CONCATENATED MODULE: ./lib/cli/init/second-init.js
















async function withPinnedGroups(session) {
    const { settings, repository } = session;
    const namesServers = settings.serverGroups.length > 0;
    const namesAgents = settings.agentGroups.length > 0;
    if (namesServers === namesAgents)
        return session;
    const { fleet, inventory } = await (0,read_fleet/* readFleet */.p)(await repository.workTree(), (0,inventory_editor_project/* withoutGroupOptions */.o9)((0,workspace/* inventoryInputs */.Q_)(session)), null);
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

// EXTERNAL MODULE: ./lib/inventory/value.js
var value = __webpack_require__(17969);
// EXTERNAL MODULE: ./lib/inventory/yaml.js + 1 modules
var yaml = __webpack_require__(5364);
;// CONCATENATED MODULE: ./lib/cli/init/version-search.js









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
    const paths = (0,search/* trackedFilesWith */.s)(checkout, words)
        .filter(isWanted)
        .toSorted((a, b) => a.split('/').length - b.split('/').length);
    return new Map(paths.slice(0, MAX_FILES).map((path) => [path, checkout.read(path) ?? '']));
}
function classifyVariablesFiles(project, nodeNames) {
    const { files, source, inputs } = project;
    const playbookDir = inputs.playbookDir == null ? null : (0,inventory_paths/* normalizePath */.Fd)(inputs.playbookDir);
    const read = new Set((0,variables_files/* filesToRead */.lG)(files.entries, [source], playbookDir));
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

;// CONCATENATED MODULE: ./lib/cli/init/upgrade-advice.js









const VENDORED = /roles\/[^/]+\.[^/]+\/|(?:^|\/)(?:(?:ansible_)?collections|vendor|galaxy[^/]*)\//;
const NEUTRAL_VARIABLES = ['k3s_version', 'install_k3s_version', 'k3s_release'];
async function upgradeBlocks(project) {
    const setsVersion = fleet_variables/* VERSION_VARIABLES */.jF.some((name) => isSetForNode(project, name));
    const blocks = setsVersion ? [] : [...(0,block/* textBlocks */.IH)(await adviseMovingVersion(project))];
    if (!isSetForNode(project, fleet_variables/* UPGRADE */.XU)) {
        const mention = `init leaves ${fleet_variables/* UPGRADE */.XU} off, because upgrades have not run on real k3s. It makes every apply install the declared version: ${(0,manual/* manualLink */.RV)('docs/upgrade-k3s.md#upgrade-on-merge')}`;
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

;// CONCATENATED MODULE: ./lib/cli/init/init.js


























async function runInit(options, { readInput, operator }, logger) {
    rejectUnsupportedOptions(options);
    const settings = (0,settings_settings/* readSettings */.sb)((name) => (name === 'mode' ? 'status' : readInput(name)));
    await (0,workspace/* withWorkspace */.A2)('init', settings, operator, logger, async (workspace) => {
        const questions = workspace.io.isInteractive && !options.yes ? await createQuestions() : null;
        await setUpRepository(await withPinnedGroups({ ...workspace, options, questions }));
    });
    return 0;
}
async function setUpRepository(initial) {
    const { options, settings, questions } = initial;
    const givenChoices = readChoices(options, settings);
    const discovered = await (0,workspace/* readWorkspaceProject */.Xg)(initial);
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
    const editThatOmitsHosts = leftOut.length === 0 ? null : variablesEdit;
    const joinUrls = await offerComparison(session, project, editThatOmitsHosts, sharedAddress?.address ?? null);
    if (sharedAddress !== undefined) {
        const endpoint = await offerEndpoint(sharedAddress, joinUrls, questions);
        if (endpoint !== null)
            variablesEdit = await planVariables(project, leftOut, endpoint);
    }
    const method = workflowNames === null
        ? applyFromTerminal(session, project)
        : await applyThroughWorkflow(session, project, workflowNames, givenChoices);
    if (correction !== null && method.workflowEdit === null)
        rejectStaleWorkflow(project, correction);
    if (correction !== null)
        (0,print/* say */.cv)(`${correction.inventory} lists the same machines, so it no longer enables fleet-role.`);
    const inventoryEdits = [...(correction?.edits ?? []), variablesEdit].filter((edit) => edit !== null);
    for (const edit of inventoryEdits)
        (0,print/* show */.WU)((0,edit_diff/* editBlocks */.D)(edit));
    (0,print/* show */.WU)(await selectionBlocks(project, others, inventoryEdits));
    if (settings.dryRun)
        return (0,print/* say */.cv)('This was a dry run. Nothing was written.');
    const aboutUpgrades = await upgradeBlocks(project);
    const edits = [method.workflowEdit, ...inventoryEdits].filter((edit) => edit !== null);
    await confirmAndWrite(session, edits);
    (0,print/* show */.WU)(method.nextSteps([...(0,group_all/* filesWithVariables */.nH)(project), ...edits.map(({ path }) => path)]));
    (0,print/* show */.WU)(aboutUpgrades);
}
function rejectUnsupportedOptions(options) {
    const unsupported = ['ref', 'base-ref', 'json'].find((name) => name in options);
    if (unsupported !== undefined)
        throw new errors/* UserError */.yo(`The init command does not accept --${unsupported}. Remove it.`);
    const workflowOptions = ['network', 'runs-on', 'plan-runs-on', 'action', 'comment', 'overwrite'];
    const workflowOption = workflowOptions.find((name) => name in options);
    if (options.workflow === 'false' && workflowOption !== undefined)
        throw new errors/* UserError */.yo(`The option --${workflowOption} concerns the workflow. Remove it or --no-workflow.`);
}
function withSshDefaults(session, project) {
    const inventoryPath = (0,external_node_path_.join)(session.checkout.root, project.source.path);
    return { ...session, io: withInventoryConfig(session.io, inventoryPath, session.settings.sshUser) };
}
function showDiscovery({ io, checkout }, project, workflowNames, blocks) {
    const confidential = new secrets_confidential/* Confidential */.F((0,shared_io/* audienceOf */.O)(io)).add(project);
    (0,print/* show */.WU)((0,code_reference/* withCodeReference */.T)(confidential.hide(blocks)));
    if (workflowNames === null || workflowNames === DEFAULT_NAMES)
        return;
    if (checkout.read(workflowNames.path) === null)
        (0,print/* say */.cv)(`${DEFAULT_NAMES.path} serves another inventory, so this one gets its own workflow, key and secrets.`);
}
async function confirmAndWrite({ checkout, options, questions }, edits) {
    if (edits.length === 0)
        return (0,print/* say */.cv)('No file needs to be written.');
    const isConfirmed = options.yes || (await questions?.confirm('Write these changes?', true));
    if (!isConfirmed) {
        const hint = questions === null ? ' To confirm without a terminal, add --yes.' : '';
        throw new errors/* UserError */.yo(`Nothing was written.${hint}`);
    }
    checkout.write(edits);
    (0,print/* say */.cv)(`Wrote ${(0,lists/* formatList */.ki)(edits.map(({ path }) => path))}.`);
}


/***/ }),

/***/ 2895:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   N8: () => (/* binding */ suggestNetwork),
/* harmony export */   Of: () => (/* binding */ NETWORKS),
/* harmony export */   oH: () => (/* binding */ readMesh),
/* harmony export */   tY: () => (/* binding */ isNetwork)
/* harmony export */ });
/* harmony import */ var node_net__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77030);
/* harmony import */ var _fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(89441);


const NETWORKS = {
    headscale: 'A GitHub-hosted runner that joins your Headscale network',
    tailscale: 'A GitHub-hosted runner that joins your tailnet',
    'self-hosted': 'A self-hosted runner, not in a pod of this cluster',
    public: 'A GitHub-hosted runner, over the internet',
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
const NO_MESH = { isHeadscale: false, loginServer: null, domain: null };
function readMesh({ inventory, fleet }) {
    const textOf = (short) => {
        const found = inventory.resolve(fleet.clusters[0]?.servers[0] ?? '', _fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .PREFIX */ .H3 + short);
        return found?.kind === 'known' && typeof found.value === 'string' && !found.isConfidential ? found.value : null;
    };
    return {
        isHeadscale: textOf('mesh')?.startsWith('headscale') === true,
        loginServer: /^https?:\/\/[\w.:/[\]-]+$/.exec(textOf('headscale_url') ?? '')?.[0] ?? null,
        domain: textOf('tailnet_domain')?.replace(/^\.+/, '') || null,
    };
}
function suggestNetwork(addresses, mesh = NO_MESH) {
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
