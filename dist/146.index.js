export const id = 146;
export const ids = [146];
export const modules = {

/***/ 51146:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  runCommand: () => (/* binding */ runCommand)
});

// EXTERNAL MODULE: ./lib/core/report/formats/plan-json.js
var plan_json = __webpack_require__(87049);
// EXTERNAL MODULE: ./lib/engine/commands/invocation/invoke.js + 1 modules
var invoke = __webpack_require__(63985);
// EXTERNAL MODULE: ./lib/workstation/terminal/output.js + 1 modules
var output = __webpack_require__(84474);
// EXTERNAL MODULE: external "node:child_process"
var external_node_child_process_ = __webpack_require__(31421);
// EXTERNAL MODULE: external "node:fs"
var external_node_fs_ = __webpack_require__(73024);
// EXTERNAL MODULE: external "node:os"
var external_node_os_ = __webpack_require__(48161);
// EXTERNAL MODULE: external "node:path"
var external_node_path_ = __webpack_require__(76760);
// EXTERNAL MODULE: ./lib/adapters/os/remove-directory.js
var remove_directory = __webpack_require__(60469);
;// CONCATENATED MODULE: ./lib/cli/demo.js






const BEFORE = { servers: ['node1', 'node2', 'node3'], agents: ['node4', 'node5'] };
const AFTER = { servers: ['node1', 'node2', 'node4'], agents: ['node3', 'node5'] };
async function runDemo({ terminal, ...output }, logger) {
    const repository = (0,external_node_fs_.mkdtempSync)((0,external_node_path_.join)((0,external_node_os_.tmpdir)(), 'fleet-role-demo-'));
    try {
        git(repository, 'init', '--quiet');
        logger.info('This demo plans an edit of an example inventory. No host is contacted.');
        commitInventory(repository, BEFORE);
        logger.info(`- ${describeRoles(BEFORE)}`);
        commitInventory(repository, AFTER);
        logger.info(`+ ${describeRoles(AFTER)}`);
        const groups = { 'server-groups': 'server', 'agent-groups': 'agent' };
        const inputs = { mode: 'plan', repository, ref: 'HEAD', 'base-ref': 'HEAD~1', ...groups };
        const exitCode = await (0,invoke.invoke)({
            ...output,
            readInput: (name) => inputs[name] ?? '',
            terminal: terminal && { ...terminal, blocksOf: (report) => terminal.blocksOf({ ...report, isDraft: true }) },
        });
        logger.info("In your inventory's repository, try: fleet-role move SERVER AGENT --dry-run");
        return exitCode;
    }
    finally {
        await (0,remove_directory/* removeDirectory */.q)(repository);
    }
}
function commitInventory(repository, { servers, agents }) {
    const groups = ['[server]', ...servers, '[agent]', ...agents];
    const variables = ['[all:vars]', 'fleet_role_enabled=true', 'api_endpoint=node1'];
    (0,external_node_fs_.writeFileSync)((0,external_node_path_.join)(repository, 'hosts.ini'), `${[...groups, ...variables].join('\n')}\n`);
    git(repository, 'add', 'hosts.ini');
    git(repository, 'commit', '--quiet', '--message', 'Edit the inventory');
}
function describeRoles({ servers, agents }) {
    return `[server] ${servers.join(' ')}   [agent] ${agents.join(' ')}`;
}
function git(repository, ...args) {
    const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: external_node_os_.devNull, GIT_CONFIG_NOSYSTEM: '1' };
    const identity = ['-c', 'user.name=demo', '-c', 'user.email=demo@example.org'];
    (0,external_node_child_process_.execFileSync)('git', [...identity, ...args], { cwd: repository, env, encoding: 'utf8' });
}

// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./lib/workstation/environment/ansible-config.js
var ansible_config = __webpack_require__(29708);
// EXTERNAL MODULE: ./lib/adapters/git/location.js
var git_location = __webpack_require__(80972);
// EXTERNAL MODULE: ./lib/adapters/github/earlier-runs.js
var earlier_runs = __webpack_require__(86317);
// EXTERNAL MODULE: ./lib/core/cache/memoize.js
var memoize = __webpack_require__(94834);
// EXTERNAL MODULE: ./lib/core/messages/errors.js
var errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/checkout.js
var checkout = __webpack_require__(79216);
// EXTERNAL MODULE: ./lib/workstation/environment/github-cli.js
var github_cli = __webpack_require__(47525);
;// CONCATENATED MODULE: ./lib/workstation/environment/check-runs.js







const LIMIT_SECONDS = 5;
function listRunsWithGh(repository, logger) {
    let deadline;
    let origin;
    const listCheckRuns = (0,memoize/* memoizeByValue */.Z)(async (commit) => {
        deadline ??= AbortSignal.timeout(LIMIT_SECONDS * 1000);
        origin ??= (0,github_cli/* locateOrigin */.hY)(new checkout/* Checkout */.R((0,external_node_path_.dirname)((0,git_location/* locate */.x)(repository, process.env).at)));
        const path = `repos/${origin.name}/commits/${commit}/check-runs?filter=all&per_page=100`;
        return (0,github_cli/* api */.FH)(origin.server, path, ['--paginate'], '.check_runs[]', '', deadline);
    });
    return async (commit, inventory = null) => {
        try {
            return (0,earlier_runs/* readEarlierRuns */.bH)(await listCheckRuns(commit), [inventory, null]);
        }
        catch (error) {
            logger.debug(`Cannot read the check runs of ${commit}: ${(0,errors/* messageOf */.bD)(error)}`);
            return null;
        }
    };
}

// EXTERNAL MODULE: ./lib/workstation/environment/paths.js
var paths = __webpack_require__(46013);
// EXTERNAL MODULE: ./lib/workstation/environment/ssh-settings.js
var ssh_settings = __webpack_require__(79377);
;// CONCATENATED MODULE: ./lib/cli/inventory-path.js





function resolvePaths(options, repository, isShortOption, logger) {
    const { isLocal, at } = (0,git_location/* locate */.x)(repository || null, process.env);
    if (!isLocal)
        return {};
    let root = (0,external_node_path_.basename)(at) === '.git' ? (0,external_node_fs_.realpathSync)((0,external_node_path_.dirname)(at)) : undefined;
    const resolved = {};
    for (const name of ['inventory', 'playbook-dir']) {
        const given = options[name];
        if (!given)
            continue;
        const path = withRealParent((0,paths/* absolutePath */.Hi)(given));
        if (isPlainRelative(given)) {
            if (!(0,external_node_fs_.existsSync)(path))
                continue;
            const isOutsideNamedRepository = repository !== '' && pathWithin(root, path) === null;
            if (isOutsideNamedRepository)
                continue;
            const fromRoot = root === undefined ? path : (0,external_node_path_.resolve)(root, given);
            const isAmbiguous = fromRoot !== path && (0,external_node_fs_.existsSync)(fromRoot);
            const prefersCurrentDirectory = isShortOption && name === 'inventory';
            if (isAmbiguous && !prefersCurrentDirectory) {
                logger.warning(`--${name} ${given} selects ${fromRoot}. To select ${path}, pass its absolute path.`);
                continue;
            }
        }
        const rootOfPath = (0,paths/* pathToRoot */.Zd)(path).at(-1);
        const isInOtherRepository = rootOfPath !== undefined && rootOfPath !== root;
        if (isInOtherRepository && name === 'inventory' && repository === '') {
            root = rootOfPath;
            resolved.repository = rootOfPath;
        }
        const inRepository = pathWithin(root, path);
        if (inRepository === null) {
            throw new errors/* UserError */.yo(`${path} is not in ${root ?? 'a git repository'}. fleet-role compares commits, so --${name} must be in the fleet repository.`);
        }
        resolved[name] = inRepository;
    }
    return resolved;
}
function isPlainRelative(path) {
    return !(0,external_node_path_.isAbsolute)(path) && !/^(?:~|\.\.)(?:\/|$)/.test(path);
}
function withRealParent(path) {
    return (0,external_node_fs_.existsSync)((0,external_node_path_.dirname)(path)) ? (0,external_node_path_.join)((0,external_node_fs_.realpathSync)((0,external_node_path_.dirname)(path)), (0,external_node_path_.basename)(path)) : path;
}
function pathWithin(root, path) {
    if (root === undefined)
        return null;
    const names = (0,external_node_path_.relative)(root, path).split(external_node_path_.sep);
    return names[0] === '..' ? null : names.join('/') || '.';
}

// EXTERNAL MODULE: ./lib/workstation/terminal/prompt.js
var terminal_prompt = __webpack_require__(97860);
;// CONCATENATED MODULE: ./lib/cli/passwords.js





const KINDS = {
    vault: { label: 'Vault password', askKey: 'ask_vault_pass', askSection: 'defaults' },
    become: { label: 'sudo password', askKey: 'become_ask_pass', askSection: 'privilege_escalation' },
};
async function readPassword(kind, options, readInput, config, logger) {
    const { label, askKey, askSection } = KINDS[kind];
    const fileOption = `--${kind}-password-file`;
    if (options[`ask-${kind}-pass`])
        return { text: await (0,terminal_prompt/* askPassword */.T)(label, fileOption) };
    const file = options[`${kind}-password-file`];
    if (file !== undefined)
        return readPasswordFile((0,paths/* absolutePath */.Hi)(file), fileOption);
    const given = readInput(`${kind}-password`);
    if (given !== '')
        return { text: given };
    const configured = config(`${kind}_password_file`);
    if (configured !== null) {
        const { path, source, isTrusted } = configured;
        const isHarmless = () => kind === 'vault' && !isProgram(path);
        if ((0,paths/* isFile */.fo)(path) && (isTrusted || isHarmless()))
            return readPasswordFile(path, source);
        const reason = (0,paths/* isFile */.fo)(path) ? `If you trust it, pass ${fileOption} ${path}` : `There is no file ${path}`;
        logger.warning(`${source} is ignored. ${reason}.`);
    }
    const asks = /^(?:true|yes|on|1)$/i.test(config(askKey, askSection)?.value ?? '');
    return { text: asks && process.stdin.isTTY ? await (0,terminal_prompt/* askPassword */.T)(label, fileOption) : '' };
}
function isProgram(path) {
    return (0,paths/* isFile */.fo)(path) && ((0,external_node_fs_.statSync)(path).mode & 0o111) !== 0;
}
function readPasswordFile(path, source) {
    let text;
    try {
        const content = (0,external_node_fs_.readFileSync)(path, 'utf8');
        const isRunnable = isProgram(path) && (content.startsWith('#!') || content.includes('\0'));
        text = isRunnable ? (0,external_node_child_process_.execFileSync)(path, { encoding: 'utf8', stdio: ['inherit', 'pipe', 'inherit'] }) : content;
    }
    catch (error) {
        throw new errors/* UserError */.yo(`Cannot read a password from ${path}: ${(0,errors/* messageOf */.bD)(error)}. Check ${source}.`);
    }
    if (text.trim() === '')
        throw new errors/* UserError */.yo(`The password from ${path} is empty. Check ${source}.`);
    return { text: text.trim(), file: path };
}

;// CONCATENATED MODULE: ./lib/cli/front-end.js







const SECRET_VARIABLES = {
    token: 'FLEET_ROLE_TOKEN',
    'vault-password': 'FLEET_ROLE_VAULT_PASSWORD',
    'become-password': 'FLEET_ROLE_BECOME_PASSWORD',
};
async function prepareFrontEnd(options, usesShortOption, confirm, logger) {
    const inputs = { ...takeSecretsFromEnvironment(), ...options };
    const readInput = (name) => (inputs[name] ?? process.env[`INPUT_${name.toUpperCase()}`] ?? '').trim();
    Object.assign(inputs, resolvePaths(options, readInput('repository'), usesShortOption, logger));
    const isWorkflow = Boolean(process.env.GITHUB_EVENT_NAME);
    const searchFrom = ['.', options.inventory ?? '.', readInput('repository')].map((path) => (0,paths/* absolutePath */.Hi)(path));
    const config = isWorkflow ? () => null : (0,ansible_config/* readAnsibleConfig */.F)(searchFrom, logger);
    const logsIn = mayLogIn(options, readInput);
    const ssh = logsIn ? (0,ssh_settings/* readSshSettings */.u)(readInput, config) : { inputs: {} };
    Object.assign(inputs, ssh.inputs);
    const vault = await readPassword('vault', options, readInput, config, logger);
    inputs['vault-password'] = vault.text;
    if (logsIn) {
        const become = await readPassword('become', options, readInput, config, logger);
        inputs['become-password'] = become.text;
    }
    const isInteractive = !isWorkflow && process.stdin.isTTY === true;
    let operator = { isInteractive, vaultPasswordFile: vault.file };
    if (ssh.workstation !== undefined)
        operator = { ...operator, workstation: ssh.workstation };
    if (isInteractive)
        operator = { ...operator, listEarlierRuns: listRunsWithGh(readInput('repository') || null, logger) };
    const asksToConfirm = !options.yes || (0,command_properties/* commandNamed */.v)(options.mode)?.isDestructive;
    if (isInteractive && asksToConfirm)
        operator = { ...operator, confirm };
    return { readInput, operator };
}
function takeSecretsFromEnvironment() {
    const secrets = {};
    for (const [name, variable] of Object.entries(SECRET_VARIABLES)) {
        const value = process.env[variable];
        if (value)
            secrets[name] = value;
        delete process.env[variable];
    }
    return secrets;
}
function mayLogIn(options, readInput) {
    if (options.mode === 'move' || options.mode === 'export')
        return false;
    const command = (0,command_properties/* commandNamed */.v)(options.mode);
    if (command === undefined)
        return true;
    return (0,command_properties/* needsHosts */.TB)(command, /^true$/i.test(readInput('observe')));
}

;// CONCATENATED MODULE: ./lib/cli/run-command.js





const RESULTS_WITH_EXIT_CODE_2 = ['planned', 'applied', 'drifted', 'unhealthy'];
async function runCommand(options, given, usesShortOption, logger) {
    const finish = createFinish(options);
    const { confirm, terminal } = (0,output/* createOutput */.qw)(options, logger, given.retry);
    if (options.mode === 'demo')
        return runDemo({ finish, terminal }, logger);
    const context = await prepareFrontEnd(options, usesShortOption, confirm, logger);
    switch (options.mode) {
        case 'init': {
            const { runInit } = await Promise.all(/* import() */[__webpack_require__.e(501), __webpack_require__.e(100), __webpack_require__.e(336)]).then(__webpack_require__.bind(__webpack_require__, 16336));
            return runInit(options, context, logger);
        }
        case 'export': {
            const { runExport } = await Promise.all(/* import() */[__webpack_require__.e(501), __webpack_require__.e(623)]).then(__webpack_require__.bind(__webpack_require__, 85623));
            return runExport(options, context, logger);
        }
        case 'move': {
            const { runMove } = await Promise.all(/* import() */[__webpack_require__.e(501), __webpack_require__.e(100), __webpack_require__.e(451)]).then(__webpack_require__.bind(__webpack_require__, 63451));
            return runMove(options, { ...context, terminal }, given, logger);
        }
        default:
            return (0,invoke.invoke)({ ...context, finish, terminal });
    }
}
function createFinish(options) {
    const writeJson = options.json ? (0,output/* reserveStdout */.S)() : null;
    return (report, { result, exitCode }) => {
        writeJson?.(`${JSON.stringify(report.status ?? (0,plan_json/* planToJson */.$)(report.plan), null, 2)}\n`);
        if (options['detailed-exitcode'] && RESULTS_WITH_EXIT_CODE_2.includes(result))
            return 2;
        return exitCode;
    };
}


/***/ }),

/***/ 29708:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F: () => (/* binding */ readAnsibleConfig)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var _core_inventory_ansible_cfg_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(27939);
/* harmony import */ var _paths_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(46013);




function readAnsibleConfig(starts, logger) {
    const personalFiles = [(0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)('~/.ansible.cfg'), '/etc/ansible/ansible.cfg'];
    const file = findConfigFile(starts, personalFiles, logger);
    const lookUp = (0,_core_inventory_ansible_cfg_js__WEBPACK_IMPORTED_MODULE_3__/* .parseAnsibleCfg */ .E)(file === undefined ? '' : (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(file, 'utf8'));
    return (key, section = 'defaults') => {
        const variable = `ANSIBLE_${key.toUpperCase()}`;
        const override = process.env[variable];
        if (override)
            return { value: override, path: (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)(override), source: variable, isTrusted: true };
        const value = lookUp(section, key)?.replace(/^(["'])(.*)\1$/, '$2');
        if (!value || file === undefined)
            return null;
        const path = (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)(value.replace(/^\$(?:HOME|\{HOME\})(?=\/)/, '~'), (0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(file));
        return { value, path, source: `${key} in ${file}`, isTrusted: personalFiles.includes(file) };
    };
}
function findConfigFile(starts, personalFiles, logger) {
    const named = process.env.ANSIBLE_CONFIG ? (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)(process.env.ANSIBLE_CONFIG) : null;
    const namedFiles = named === null ? [] : [named, configIn(named)];
    const projectFiles = new Set(starts.flatMap((start) => [start, ...(0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .pathToRoot */ .Zd)(start)]).map(configIn));
    for (const path of [...namedFiles, ...projectFiles, ...personalFiles]) {
        if (!(0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .isFile */ .fo)(path))
            continue;
        const isUnsafe = path !== named && projectFiles.has(path) && isWorldWritable((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(path));
        if (!isUnsafe)
            return path;
        logger.warning(`The credentials in ${path} are ignored because its directory is world-writable.`);
    }
    return undefined;
}
function isWorldWritable(directory) {
    return ((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(directory).mode & 0o002) !== 0;
}
function configIn(directory) {
    return (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(directory, 'ansible.cfg');
}


/***/ }),

/***/ 47525:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   FH: () => (/* binding */ api),
/* harmony export */   NK: () => (/* binding */ ignoreStatus),
/* harmony export */   hY: () => (/* binding */ locateOrigin),
/* harmony export */   so: () => (/* binding */ GitHubRepository)
/* harmony export */ });
/* harmony import */ var _adapters_hosts_remote_output_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(79730);
/* harmony import */ var _adapters_hosts_ssh_process_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(19460);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(32789);



const TIMEOUT_SECONDS = 60;
const NOT_LOGGED_IN = 4;
const LETS_WRITERS_PUSH = /^(?:creation|deletion|non_fast_forward|required_(?:linear_history|signatures)|copilot_code_review|max_file_\w+|\w+_pattern)$/;
class GitHubRepository {
    server;
    name;
    defaultBranch;
    isPrivate;
    isInOrganization;
    isAdministrator;
    constructor(server, details) {
        this.server = server;
        this.name = details.full_name;
        this.defaultBranch = details.default_branch;
        this.isPrivate = details.private;
        this.isInOrganization = details.owner?.type === 'Organization';
        this.isAdministrator = details.permissions?.admin === true;
    }
    static async open(checkout) {
        const origin = locateOrigin(checkout);
        const path = `repos/${origin.name}`;
        const [details] = await api(origin.server, path).catch(ignoreStatus([404], []));
        if (details?.permissions?.push)
            return new GitHubRepository(origin.server, details);
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_2__/* .UserError */ .yo(`Your gh login cannot write to ${origin.name}. Ask for write access, or change the account with "gh auth login".`);
    }
    async wasNamed(name) {
        const [details] = await api(this.server, `repos/${name}`).catch(ignoreStatus([403, 404], []));
        return details?.full_name === this.name;
    }
    list(path, key = '') {
        return api(this.server, `repos/${this.name}/${path}`, ['--paginate'], `.${key}[]`);
    }
    find(path, statuses = [404]) {
        return this.send('GET', path).catch(ignoreStatus(statuses, null));
    }
    async send(method, path, body) {
        const flags = ['--method', method, ...(body === undefined ? [] : ['--input', '-'])];
        const [response] = await api(this.server, `repos/${this.name}/${path}`, flags, '.', JSON.stringify(body));
        return response;
    }
    async setSecret(name, value, environment) {
        const scope = environment === null ? [] : [`--env=${environment}`];
        await gh(this.server, ['secret', 'set', name, '--repo', `${this.server}/${this.name}`, ...scope], value);
    }
    get isEnterpriseServer() {
        return this.server !== 'github.com' && !this.server.endsWith('.ghe.com');
    }
    async isProtected(branch) {
        const path = `branches/${encodeURIComponent(branch)}`;
        const details = await this.find(path);
        if (!details?.protected)
            return false;
        const rules = await this.find(`rules/${path}?per_page=100`).catch((error) => {
            if (error.message.includes('Upgrade to GitHub'))
                return 'ignored';
            throw error;
        });
        if (rules === 'ignored')
            return false;
        return details.protection?.enabled !== false || (rules ?? []).some(({ type }) => !LETS_WRITERS_PUSH.test(type));
    }
    async lacksAction(action) {
        if (this.server !== 'github.com')
            return false;
        const [path = '', ref] = action.split('@');
        const commit = `repos/${path.split('/', 2).join('/')}/commits/${ref}`;
        return api(this.server, commit, [], '.sha').then(() => false, ignoreStatus([404, 409, 422], true));
    }
    async hasRunner(wanted) {
        const runners = await this.list('actions/runners', 'runners').catch(ignoreStatus([403, 404], []));
        const hasLabels = ({ labels }) => wanted.every((label) => labels.some(({ name }) => name.toLowerCase() === label.toLowerCase()));
        return runners.some((runner) => runner.status === 'online' && hasLabels(runner));
    }
}
function locateOrigin(checkout) {
    const parts = checkout.originName()?.split('/');
    if (parts === undefined)
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_2__/* .UserError */ .yo('This clone has no remote origin on GitHub. Add one, and push to it.');
    return { server: parts.at(-3) ?? 'github.com', name: parts.slice(-2).join('/') };
}
function ignoreStatus(statuses, fallback) {
    return (error) => {
        if (statuses.some((status) => error.message.includes(`HTTP ${status}`)))
            return fallback;
        throw error;
    };
}
async function api(server, path, flags = [], select = '.', body = '', signal) {
    const output = await gh(server, ['api', path, '--hostname', server, ...flags, '--jq', `${select} | @json`], body, signal);
    return output.split('\n').flatMap((line) => (line === '' ? [] : [JSON.parse(line)]));
}
async function gh(server, args, input, signal = new AbortController().signal) {
    const { code, stdout, stderr, timedOut } = await (0,_adapters_hosts_ssh_process_js__WEBPACK_IMPORTED_MODULE_1__/* .execute */ .g)(['gh', ...args], {
        input: Buffer.from(input),
        seconds: TIMEOUT_SECONDS,
        signal,
        cwd: undefined,
        inheritsEnvironment: true,
    });
    if (code === 0)
        return stdout;
    const logIn = server === 'github.com' ? '"gh auth login"' : `"gh auth login --hostname ${server}"`;
    if (code === null && !timedOut)
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_2__/* .UserError */ .yo(`The GitHub CLI gh could not be run. Install it from https://cli.github.com, and run ${logIn}.`);
    if (code === NOT_LOGGED_IN || stderr.includes('HTTP 401'))
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_2__/* .UserError */ .yo(`gh is not logged in. Run ${logIn}.`);
    const fix = stderr.includes('HTTP 403') ? "Check the permissions of gh's token, and run" : 'Run';
    const cause = timedOut ? 'GitHub did not answer' : (0,_adapters_hosts_remote_output_js__WEBPACK_IMPORTED_MODULE_0__/* .oneLine */ .TN)(stderr).replace(/^gh: |\.$/g, '');
    throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_2__/* .UserError */ .yo(`"gh ${args.slice(0, 2).join(' ')}" failed: ${cause}. ${fix} this again.`);
}


/***/ }),

/***/ 79377:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   u: () => (/* binding */ readSshSettings)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var _core_fleet_topology_connection_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(20442);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(32789);
/* harmony import */ var _paths_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(46013);




function readSshSettings(readInput, config) {
    const keyPath = readPathInput(readInput, 'ssh-private-key', /PRIVATE KEY/);
    const knownHostsPath = readPathInput(readInput, 'ssh-known-hosts', /\s/);
    const knownHostsFile = (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)('~/.ssh/known_hosts');
    const isWorkflow = Boolean(process.env.GITHUB_EVENT_NAME);
    const inputs = {};
    const keyFile = keyPath !== null && !isWorkflow && (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .isFile */ .fo)(keyPath) ? keyPath : null;
    if (keyPath !== null)
        inputs['ssh-private-key'] = keyFile === null ? (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(keyPath, 'utf8') : '';
    if (knownHostsPath !== null)
        inputs['ssh-known-hosts'] = `#\n${(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(knownHostsPath, 'utf8')}`;
    const usesConfig = readInput('ssh-config') !== 'none';
    const configFile = usesConfig ? readPathInput(readInput, 'ssh-config') : null;
    if (isWorkflow) {
        if (configFile !== null)
            throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_3__/* .UserError */ .yo('A workflow cannot use --ssh-config. Set the values in the inventory.');
        if (readInput('ssh-known-hosts') === '' && (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .isFile */ .fo)(knownHostsFile)) {
            inputs['ssh-known-hosts'] = (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(knownHostsFile, 'utf8');
        }
        return { inputs };
    }
    const defaultConfigFiles = usesConfig ? [(0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)('~/.ssh/config'), '/etc/ssh/ssh_config'] : [];
    return {
        inputs,
        workstation: {
            configFiles: configFile === null ? defaultConfigFiles : [configFile],
            knownHostsFile,
            keyFile,
            defaultKeyFile: config('private_key_file')?.path ?? null,
            ...readDefaultUser(readInput, config),
            defaultPort: readDefaultPort(config),
        },
    };
}
function readPathInput(readInput, name, content) {
    const value = readInput(name);
    if (value === '')
        return null;
    const path = (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)(value);
    if ((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path) && !(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(path).isDirectory())
        return path;
    if (content?.test(value))
        return null;
    throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_3__/* .UserError */ .yo(`The file given as --${name} does not exist. Check the path.`);
}
function readDefaultUser(readInput, config) {
    const given = readInput('ssh-user');
    if (given !== '')
        return { defaultUser: given, defaultUserError: undefined };
    const user = config('remote_user');
    if (user === null || (0,_core_fleet_topology_connection_js__WEBPACK_IMPORTED_MODULE_1__/* .isUserName */ .RO)(user.value))
        return { defaultUser: user?.value ?? null, defaultUserError: undefined };
    return { defaultUser: null, defaultUserError: describeInvalid(user, 'a plain user name') };
}
function readDefaultPort(config) {
    const port = config('remote_port');
    if (port === null)
        return null;
    if (/^[1-9]\d*$/.test(port.value) && Number(port.value) < 65_536)
        return Number(port.value);
    throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_3__/* .UserError */ .yo(describeInvalid(port, 'a port number'));
}
function describeInvalid({ source, value }, accepted) {
    return `${source} is ${JSON.stringify(value)}. Set it to ${accepted}.`;
}


/***/ }),

/***/ 79216:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   R: () => (/* binding */ Checkout)
/* harmony export */ });
/* harmony import */ var node_child_process__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(31421);
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(73024);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(76760);
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(95637);
/* harmony import */ var _core_inventory_commit_reader_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(61351);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(32789);






const REMOTE_URL = /^(?:\w+:\/\/)?(?:[^@/]*@)?(\w[\w.-]*)(?::\d+\/|:\/?|(?<=:\/\/.*)\/)([\w.-]+\/[\w.-]+?)(?:\.git)?\/?$/;
class Checkout {
    root;
    command;
    constructor(root, command = 'init') {
        this.command = command;
        this.root = root;
    }
    git(...args) {
        return this.#output(args)?.trim() ?? null;
    }
    listPaths(command, ...args) {
        return this.git(command, '-z', ...args)?.match(/[^\0]+/g) ?? [];
    }
    readAt(commit, path) {
        return this.#output(['cat-file', 'blob', `${commit}:${path}`]) ?? '';
    }
    #output(args) {
        const { status, stdout } = (0,node_child_process__WEBPACK_IMPORTED_MODULE_0__.spawnSync)('git', ['-c', 'core.fsmonitor=false', ...args], {
            cwd: this.root,
            encoding: 'utf8',
            maxBuffer: Number.POSITIVE_INFINITY,
        });
        return status === 0 ? stdout : null;
    }
    get containsWorkingDirectory() {
        return !(0,node_path__WEBPACK_IMPORTED_MODULE_2__.relative)(this.root, process.cwd()).startsWith('..');
    }
    gitCommand(...args) {
        return (0,shlex__WEBPACK_IMPORTED_MODULE_3__/* .join */ .fj)(['git', ...(this.containsWorkingDirectory ? [] : ['-C', this.root]), ...args]);
    }
    defaultBranch() {
        const remote = this.git('symbolic-ref', '--short', 'refs/remotes/origin/HEAD');
        const usual = ['origin/main', 'origin/master', 'main', 'master'];
        const name = remote ?? usual.find((each) => this.git('rev-parse', '--verify', each) !== null);
        return name?.replace(/^origin\//, '') ?? this.currentBranch();
    }
    topicBranch(fleetBranch) {
        const current = this.currentBranch();
        return [fleetBranch, this.defaultBranch(), 'main', 'master'].includes(current) ? null : current;
    }
    currentBranch() {
        return this.git('symbolic-ref', '--short', 'HEAD');
    }
    isIgnored(path) {
        return this.git('check-ignore', '--', path) !== null;
    }
    originName() {
        const url = this.git('config', '--get', 'remote.origin.url') ?? '';
        const [, host = '', name] = REMOTE_URL.exec(url) ?? [];
        if (name === undefined)
            return null;
        const isGitHub = !host.includes('.') || /(?:^|\.)github\.com(?:$|-)/.test(host);
        return isGitHub ? name : `${host}/${name}`;
    }
    uncommitted() {
        const edited = this.listPaths('diff', '--name-only', 'HEAD', '--');
        return new Set([...edited, ...this.listPaths('ls-files', '--others', '--exclude-standard')]);
    }
    stat(path) {
        const isReachable = (0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path) === '.' || this.stat((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path))?.isDirectory();
        return isReachable ? (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.lstatSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)(this.root, path), { throwIfNoEntry: false }) : undefined;
    }
    isEditable(path) {
        for (let parent = (0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path); parent !== '.'; parent = (0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(parent)) {
            if (this.stat(parent)?.isDirectory() === false)
                return false;
        }
        return this.stat(path)?.isFile() !== false && !this.isIgnored(path);
    }
    isPlainText(path) {
        const text = this.read(path) ?? '';
        return this.isEditable(path) && !(0,_core_inventory_commit_reader_js__WEBPACK_IMPORTED_MODULE_4__/* .isEncrypted */ .p)(text) && !text.includes('\uFFFD');
    }
    read(path) {
        return this.stat(path)?.isFile() ? (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.readFileSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)(this.root, path), 'utf8') : null;
    }
    write(edits) {
        const stale = edits.find(({ path, before }) => this.read(path) !== before);
        if (stale !== undefined)
            throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_5__/* .UserError */ .yo(`${stale.path} has changed in the meantime. Nothing was written. Run ${this.command} again.`);
        const staged = [];
        try {
            this.#forEach(edits, ({ path, after }, temporary) => {
                const mode = this.stat(path)?.mode;
                (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.mkdirSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(temporary), { recursive: true });
                staged.push(temporary);
                (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.writeFileSync)(temporary, after, { flag: 'wx', mode });
                if (mode !== undefined)
                    (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.chmodSync)(temporary, mode);
            });
            this.#forEach(edits, ({ path }, temporary) => (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.renameSync)(temporary, (0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)(this.root, path)));
        }
        finally {
            for (const temporary of staged)
                (0,node_fs__WEBPACK_IMPORTED_MODULE_1__.rmSync)(temporary, { force: true });
        }
    }
    #forEach(edits, work) {
        for (const edit of edits) {
            try {
                work(edit, (0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)(this.root, (0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(edit.path), `.${(0,node_path__WEBPACK_IMPORTED_MODULE_2__.basename)(edit.path)}.${process.pid}`));
            }
            catch (error) {
                throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_5__/* .UserError */ .yo(`Cannot write ${edit.path}: ${(0,_core_messages_errors_js__WEBPACK_IMPORTED_MODULE_5__/* .messageOf */ .bD)(error)}. Fix that and run ${this.command} again.`);
            }
        }
    }
}


/***/ }),

/***/ 23302:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   T: () => (/* binding */ phaseView)
/* harmony export */ });
/* unused harmony export formatLiveText */
/* harmony import */ var ora__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(69814);
/* harmony import */ var _core_report_formats_paragraph_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(70702);
/* harmony import */ var _core_text_time_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(82850);
/* harmony import */ var _engine_commands_progress_progress_log_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(36213);




const MAX_COLUMNS = 72;
const MAX_LIVE_LINES = 3;
function phaseView(logger, stream = process.stderr) {
    const isLive = stream.isTTY && stream.columns > 0 && process.env.TERM !== 'dumb' && !process.env.CI;
    const { print, ...waits } = (0,_engine_commands_progress_progress_log_js__WEBPACK_IMPORTED_MODULE_2__/* .createWaitLog */ .a)(logger, stream.columns);
    let spinner;
    const start = () => (0,ora__WEBPACK_IMPORTED_MODULE_3__/* ["default"] */ .Ay)({ stream, isEnabled: true, discardStdin: false, color: process.env.NO_COLOR ? false : 'cyan' });
    const phaseEnd = (text, seconds, ok) => {
        const duration = (0,_core_text_time_js__WEBPACK_IMPORTED_MODULE_1__/* .formatDuration */ .a3)(seconds);
        const width = Math.min(MAX_COLUMNS, stream.columns || MAX_COLUMNS) - duration.length - 2;
        spinner?.stop();
        const label = `${ok ? '✔' : '✖'} ${text}`;
        print(() => logger.info(`${label.padEnd(width)}  ${duration}`));
    };
    if (!isLive)
        return { ...waits, phaseEnd };
    return {
        phaseEnd,
        tick(activity) {
            if (activity === null)
                return void spinner?.stop();
            spinner ??= start();
            spinner.text = formatLiveText(activity, stream.columns);
            if (!spinner.isSpinning)
                spinner.start();
        },
    };
}
function formatLiveText({ text, time }, columns) {
    const lines = (0,_core_report_formats_paragraph_js__WEBPACK_IMPORTED_MODULE_0__/* .wrap */ .LV)(text, columns - `⠋  …  ${time} `.length, '  ');
    return `${lines.slice(0, MAX_LIVE_LINES).join('\n')}${lines.length > MAX_LIVE_LINES ? ' …' : ''}  ${time}`;
}


/***/ }),

/***/ 84474:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  qw: () => (/* binding */ createOutput),
  XX: () => (/* binding */ render),
  S: () => (/* binding */ reserveStdout)
});

// EXTERNAL MODULE: ./lib/adapters/github/logger.js
var github_logger = __webpack_require__(64800);
// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./lib/core/plan/notes/former-servers.js
var former_servers = __webpack_require__(40973);
// EXTERNAL MODULE: ./lib/core/report/document.js + 2 modules
var report_document = __webpack_require__(28075);
// EXTERNAL MODULE: ./lib/core/report/formats/code-reference.js
var code_reference = __webpack_require__(84616);
// EXTERNAL MODULE: ./lib/core/report/formats/escape.js
var formats_escape = __webpack_require__(97526);
// EXTERNAL MODULE: ./lib/core/report/formats/paragraph.js + 1 modules
var paragraph = __webpack_require__(70702);
// EXTERNAL MODULE: ./lib/core/report/formats/terminal.js + 1 modules
var terminal = __webpack_require__(7056);
// EXTERNAL MODULE: ./lib/core/plan/outline/goals.js
var goals = __webpack_require__(2186);
// EXTERNAL MODULE: ./lib/core/preflight/check.js
var check = __webpack_require__(7063);
// EXTERNAL MODULE: ./lib/core/text/lists.js
var lists = __webpack_require__(35498);
// EXTERNAL MODULE: ./lib/core/text/sentences.js
var sentences = __webpack_require__(84957);
// EXTERNAL MODULE: ./lib/core/report/block.js
var block = __webpack_require__(35383);
// EXTERNAL MODULE: ./lib/core/report/commands/purge-keys.js
var purge_keys = __webpack_require__(67367);
// EXTERNAL MODULE: ./lib/core/report/commands/status.js
var commands_status = __webpack_require__(82503);
// EXTERNAL MODULE: ./lib/core/report/formats/legend.js
var legend = __webpack_require__(28576);
// EXTERNAL MODULE: ./lib/core/report/sections/causes.js
var causes = __webpack_require__(5243);
// EXTERNAL MODULE: ./lib/core/report/sections/node-diff.js
var node_diff = __webpack_require__(13251);
// EXTERNAL MODULE: ./lib/core/report/sections/preflight.js
var preflight = __webpack_require__(5544);
// EXTERNAL MODULE: ./lib/core/report/sections/timeline.js
var sections_timeline = __webpack_require__(94556);
// EXTERNAL MODULE: ./lib/core/report/select-findings.js
var select_findings = __webpack_require__(81091);
// EXTERNAL MODULE: ./lib/core/report/summary/impact.js
var impact = __webpack_require__(52759);
// EXTERNAL MODULE: ./lib/core/report/summary/interruption.js + 1 modules
var summary_interruption = __webpack_require__(90837);
// EXTERNAL MODULE: ./lib/core/report/summary/merge-notices.js
var merge_notices = __webpack_require__(33441);
// EXTERNAL MODULE: ./lib/core/report/summary/no-steps.js
var no_steps = __webpack_require__(14948);
// EXTERNAL MODULE: ./lib/core/report/summary/node-states.js
var node_states = __webpack_require__(59272);
// EXTERNAL MODULE: ./lib/core/report/summary/parts.js
var parts = __webpack_require__(19615);
// EXTERNAL MODULE: ./lib/core/report/summary/state-record.js
var state_record = __webpack_require__(12488);
// EXTERNAL MODULE: ./lib/core/report/summary/summary.js + 1 modules
var summary_summary = __webpack_require__(89235);
// EXTERNAL MODULE: ./lib/core/report/summary/unfinished-run.js
var unfinished_run = __webpack_require__(89492);
// EXTERNAL MODULE: ./lib/core/report/verdict.js
var verdict = __webpack_require__(8031);
;// CONCATENATED MODULE: ./lib/core/report/terminal-report.js

























const MAX_NAMED_HOSTS = 10;
const UNKNOWN_BASE = 'This plan assumes that the last merge was applied, because gh could not read its check run.';
function buildTerminalReport(report, options) {
    if (report.status !== undefined)
        return (0,legend/* withLegend */.m)((0,commands_status/* statusBlocks */.Vc)(report.status, false, report.mayRestart), report.legend);
    if (report.explanation !== null || report.plan.clusters.length === 0)
        return (0,report_document/* buildDocument */.a7)(report);
    const interruption = (0,unfinished_run/* isInterrupted */.fT)(report) ? (0,summary_interruption/* describeInterruption */.N)(report, options) : undefined;
    const { summary = [], details = [], clusters = report.plan.clusters } = interruption ?? {};
    const { sections, unchanged } = (0,report_document/* buildClusterSections */.FH)(clusters, (plan) => buildSection(report, plan, options));
    const recordedAt = (0,state_record/* formatRecordTimes */.d$)(clusters);
    const introduction = (0,block/* textBlocks */.IH)([
        ...(0,merge_notices/* listMergeNotices */.Q)(report).flat(),
        ...(report.unapplied === 'unknown' ? [UNKNOWN_BASE] : []),
        ...(recordedAt === null ? [] : [`This plan starts from the state that a run on GitHub recorded at ${recordedAt}.`]),
        ...(0,no_steps/* describeUnchangedClusters */.GZ)(report, unchanged),
    ]);
    return (0,legend/* withLegend */.m)([...introduction, ...sections, ...details, ...summary], report.legend);
}
function buildSection(report, plan, options) {
    if (!plan.cluster.valid) {
        return [...(0,block/* textBlocks */.IH)([(0,summary_summary/* describeInvalidInventory */.z9)(plan)]), ...(0,block/* listBlocks */.ZV)('Errors', (0,select_findings/* selectFindings */.RN)(plan).errors)];
    }
    if ((0,unfinished_run/* isInterrupted */.fT)(report)) {
        const { warningsAndNotes, refusals } = takeFindingBlocks(report, plan, [], options);
        return [...warningsAndNotes, ...refusals];
    }
    const summary = (0,summary_summary/* summarizeWithoutFindings */.g$)(report, plan);
    const lines = (0,parts/* joinSummary */.$)(summary);
    const findings = takeFindingBlocks(report, plan, lines, options);
    if (plan.situation !== undefined)
        return layOutSituation(plan, plan.situation, lines, findings);
    const hasStepsAhead = !(0,verdict/* executesSteps */.gl)(report) && plan.steps.length > 0;
    if (hasStepsAhead && presentsSteps(summary))
        return layOutPlan(report, plan, summary, findings, options);
    return layOutResult(report, plan, lines, findings, options);
}
function presentsSteps(summary) {
    return (0,parts/* joinSummary */.$)({ ...summary, despiteRefusals: [] }).length > 1;
}
function takeFindingBlocks(report, plan, summary, options) {
    const findings = (0,select_findings/* selectFindings */.RN)(plan);
    const risks = (0,block/* omitShownItems */.TE)(takeUnshownItems(findings.risks, options), summary);
    const warnings = takeUnshownItems([...findings.warnings, ...(0,preflight/* listPreflightWarnings */.Bc)(plan.preflight)], options);
    const informativeNotes = [
        ...takeUnshownItems([...findings.background, ...findings.remarks], options),
        ...((0,unfinished_run/* isInterrupted */.fT)(report) ? findings.remedies : []),
    ];
    const toDoTitle = (0,verdict/* executesSteps */.gl)(report) ? 'Next' : 'To do';
    return {
        warningsAndNotes: [...(0,block/* listBlocks */.ZV)('Warnings', [...risks, ...warnings]), ...(0,block/* listBlocks */.ZV)('Notes', informativeNotes)],
        toDo: options.precedesRun ? [] : (0,block/* listBlocks */.ZV)(toDoTitle, findings.remedies),
        refusals: (0,block/* listBlocks */.ZV)(findings.refusalLabel, findings.refusals),
    };
}
function takeUnshownItems(items, options) {
    return items.filter(({ text }) => !options.checkAndMarkShown(text));
}
function takeLeftoverKeyLines(plan, options) {
    return takeUnshownItems((0,select_findings/* selectFindings */.RN)(plan).leftoverKeys, options).map(({ text }) => text);
}
function layOutSituation(plan, situation, summary, { warningsAndNotes, toDo, refusals }) {
    const differences = listUnexplainedDifferences(plan, situation);
    return [...(0,block/* listBlocks */.ZV)('Differences', differences), ...refusals, ...warningsAndNotes, ...toDo, ...(0,block/* textBlocks */.IH)(summary)];
}
function listUnexplainedDifferences({ base, changes }, situation) {
    if (base === null)
        return [];
    if (situation.kind === 'interrupted')
        return [];
    const unexplained = changes.filter(({ kind, host }) => kind !== 'join-url' && !situation.hosts.includes(host));
    return (0,causes/* listCauses */.N)(unexplained, base);
}
function layOutPlan(report, plan, summary, { warningsAndNotes, toDo, refusals }, options) {
    const { closing = [], ...opening } = summary;
    const overview = [...(0,parts/* joinSummary */.$)(opening), ...describeNewJoinUrls(plan), ...takeLeftoverKeyLines(plan, options)];
    const timeline = isProposal(report) ? (0,sections_timeline/* timelineBlocks */.C)(plan) : [];
    const repairs = plan.changes.filter(({ kind }) => kind === 'repaired');
    const differences = plan.base === null ? [] : (0,causes/* listCauses */.N)(repairs, plan.base);
    const preflightNotices = new Set(plan.preflight.results.flatMap(({ notice }) => notice ?? []));
    const stepCount = [...preflightNotices, describeStepCount(plan, options)].join(' ');
    const lastLines = options.precedesRun ? [stepCount] : [...describeGuessedGroups(report, plan), stepCount, ...closing];
    return [
        ...(0,block/* textBlocks */.IH)(overview),
        ...(0,node_diff/* nodeDiffBlocks */.c)(plan, { withCounts: false }),
        ...(0,purge_keys/* purgedPathBlocks */.T)(plan),
        ...timeline,
        ...(0,block/* listBlocks */.ZV)('Differences', differences),
        ...warningsAndNotes,
        ...toDo,
        ...(0,block/* textBlocks */.IH)(lastLines),
        ...refusals,
    ];
}
function layOutResult(report, plan, summary, { warningsAndNotes, toDo, refusals }, options) {
    const leftoverKeys = takeLeftoverKeyLines(plan, options);
    const introduction = (0,verdict/* executesSteps */.gl)(report) ? leftoverKeys : describeGuessedGroups(report, plan);
    const lines = [...introduction, ...summary];
    if (options.precedesRun && plan.steps.length > 0)
        lines.push(describeStepCount(plan, options));
    lines.push(...(0,node_states/* describeNodesOutOfService */.xg)(plan));
    const actions = (0,goals/* hasGoal */.st)(plan, 'restart') ? [...refusals, ...toDo] : [...toDo, ...refusals];
    return [...warningsAndNotes, ...(0,block/* textBlocks */.IH)(lines), ...actions];
}
function describeStepCount(plan, { precedesRun }) {
    const stepCount = (0,sentences/* count */.U9)(plan.steps.length, 'step');
    if (!precedesRun)
        return `${stepCount}. --verbose lists them.`;
    const lead = (0,check/* isBlocked */.lT)(plan.preflight) ? 'The whole plan has ' : '';
    const duration = (0,impact/* formatTypicalDuration */.Eo)(plan.steps);
    return `${lead}${stepCount} on ${formatHostsWithSteps(plan)}, about ${duration}. --verbose lists them.`;
}
function formatHostsWithSteps({ cluster, steps }) {
    const hosts = new Set(steps.map(({ host }) => host));
    const declared = cluster.hosts.map(({ name }) => name).filter((name) => hosts.has(name));
    const isWholeCluster = hosts.size === cluster.hosts.length && declared.length === cluster.hosts.length;
    if (isWholeCluster && hosts.size > MAX_NAMED_HOSTS)
        return `all ${hosts.size} hosts`;
    return (0,lists/* formatList */.ki)([...new Set([...declared, ...hosts])], hosts.size);
}
function describeNewJoinUrls({ impact }) {
    if (impact.joinUrls.length === 0)
        return [];
    const byUrl = Map.groupBy(impact.joinUrls, ({ url, isAssumed }) => (isAssumed ? `${url} (assumed)` : url));
    const phrases = [...byUrl].map(([url, group]) => `on ${(0,lists/* formatList */.ki)(group.map(({ host }) => host))} to ${url}`);
    return [`Join URLs change ${phrases.join(', and ')}.`];
}
function isProposal({ plan }) {
    return command_properties/* COMMANDS */.Lo[plan.mode].report === 'proposal';
}
function describeGuessedGroups(report, { cluster }) {
    if (!isProposal(report) || cluster.hasExplicitGroups)
        return [];
    if (report.outside.length === 0)
        return [cluster.discoverySummary];
    return [`${cluster.discoverySummary} Other hosts: ${(0,lists/* formatList */.ki)(report.outside)}.`];
}

// EXTERNAL MODULE: ./lib/workstation/terminal/live-progress.js
var live_progress = __webpack_require__(23302);
// EXTERNAL MODULE: ./lib/workstation/terminal/prompt.js
var terminal_prompt = __webpack_require__(97860);
;// CONCATENATED MODULE: ./lib/workstation/terminal/output.js











function reserveStdout() {
    const write = process.stdout.write.bind(process.stdout);
    process.stdout.write = (...args) => Reflect.apply(process.stderr.write, process.stderr, args);
    return write;
}
function render(blocks) {
    return (0,terminal/* toTerminal */.y)(blocks, (0,github_logger/* terminalOptions */.Z8)());
}
function createOutput(options, logger, retry) {
    const isVerbose = options.verbose === 'true' || options.measure === 'true' || (0,github_logger/* isOnRunner */.qf)();
    const reportOptions = { host: options.host ?? null, retry, checkAndMarkShown: createRepeatDetector() };
    let prelude;
    const renderPrelude = (report) => {
        prelude = report;
        const plan = { ...report, dryRun: true, isFinished: true };
        const blocks = isVerbose ? (0,report_document/* buildDocument */.a7)(plan) : buildTerminalReport(plan, { ...reportOptions, precedesRun: true });
        return `\n${render((0,code_reference/* withCodeReference */.T)(blocks, reportOptions.checkAndMarkShown))}\n`;
    };
    const confirm = async (report, question, signal, phrase) => {
        process.stderr.write(renderPrelude(report));
        return askToContinue(question, signal, phrase);
    };
    if (isVerbose)
        return { confirm };
    const view = (0,live_progress/* phaseView */.T)(logger);
    let hasShownPhase = false;
    const progress = {
        ...view,
        phaseEnd(...args) {
            hasShownPhase = true;
            view.phaseEnd?.(...args);
        },
        step(step) {
            const [warning] = (0,former_servers/* deletedKeysNotes */.XC)([step]);
            const isSame = ({ action, host }) => action === step.action && host === step.host;
            if (warning === undefined || prelude?.plan.clusters.some(({ steps }) => steps.some(isSame)))
                return;
            view.tick(null);
            logger.warning(warning.message);
        },
        begin(report) {
            if (prelude !== undefined || command_properties/* COMMANDS */.Lo[report.plan.mode].run === 'recovery')
                return;
            view.tick(null);
            process.stdout.write(`${renderPrelude(report)}\n`);
        },
    };
    const blocksOf = (report) => {
        if (hasShownPhase)
            logger.info('');
        return (0,code_reference/* withCodeReference */.T)(buildTerminalReport(report, reportOptions), reportOptions.checkAndMarkShown);
    };
    return { confirm, terminal: { progress, blocksOf } };
}
function createRepeatDetector() {
    const seen = new Set();
    return (text) => {
        const isRepeat = seen.has(text);
        seen.add(text);
        return isRepeat;
    };
}
async function askToContinue(question, signal, phrase) {
    const lines = (0,paragraph/* layOutParagraph */.To)(question, (0,github_logger/* terminalOptions */.Z8)().columns, '');
    const answer = await (0,terminal_prompt/* ask */.k)(`\n${lines.join('\n')}\nType ${(0,formats_escape/* escapeInvisible */.ts)(phrase ?? 'yes')} to continue: `, { signal });
    if (phrase === undefined)
        return answer?.trim().toLowerCase() === 'yes';
    return answer?.trim() === phrase;
}


/***/ }),

/***/ 97860:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   T: () => (/* binding */ askPassword),
/* harmony export */   k: () => (/* binding */ ask)
/* harmony export */ });
/* harmony import */ var node_readline__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(80481);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(32789);


function ask(prompt, options) {
    const { isSecret = false, signal } = options;
    const lines = (0,node_readline__WEBPACK_IMPORTED_MODULE_0__.createInterface)({ input: process.stdin, terminal: isSecret, signal });
    process.stderr.write(prompt);
    return new Promise((resolve) => {
        let answer = null;
        lines.once('line', (line) => {
            answer = line;
            lines.close();
        });
        lines.on('error', () => lines.close());
        lines.once('close', () => {
            process.stderr.write('\n');
            resolve(answer);
        });
    });
}
async function askPassword(label, fileOption) {
    if (!process.stdin.isTTY)
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_1__/* .UserError */ .yo(`Cannot ask for the ${label} without a terminal. Use ${fileOption}.`);
    const password = await ask(`${label}: `, { isSecret: true });
    if (password === null)
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_1__/* .UserError */ .yo(`No ${label} was entered. Nothing was changed.`);
    return password;
}


/***/ })

};
