export const id = 691;
export const ids = [691];
export const modules = {

/***/ 15046:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   I: () => (/* binding */ ownRelease),
/* harmony export */   Z: () => (/* binding */ gitHubName)
/* harmony export */ });
/* harmony import */ var _assets_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(90122);

function ownRelease() {
    const { version, repository, gitHead } = JSON.parse((0,_assets_js__WEBPACK_IMPORTED_MODULE_0__/* .asset */ .LY)('../package.json'));
    const name = gitHubName(typeof repository === 'object' ? repository.url : repository);
    return name === null ? null : { repository: name, ref: gitHead ?? `v${version}` };
}
function gitHubName(url) {
    return /(?:^github:|[/@]github\.com[:/])([\w.-]+\/[\w.-]+?)(?:\.git)?\/?$/.exec(url ?? '')?.[1] ?? null;
}


/***/ }),

/***/ 42670:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   AA: () => (/* binding */ releaseFilesUrl),
/* harmony export */   C1: () => (/* binding */ workflowUrls),
/* harmony export */   Ek: () => (/* binding */ repositoryUrl),
/* harmony export */   JJ: () => (/* binding */ actionFilesUrl),
/* harmony export */   Vp: () => (/* binding */ runUrl)
/* harmony export */ });
/* harmony import */ var _core_report_formats_markdown_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(49276);
/* harmony import */ var _own_release_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(15046);


function repositoryUrl({ GITHUB_SERVER_URL: server }, repository) {
    const name = repository.replace(`${server}/`, '').replace(/\.git$/, '');
    return server && /^\w[\w-]*\/[\w.-]+$/.test(name) ? `${server}/${name}` : null;
}
function runUrl(env) {
    const { GITHUB_SERVER_URL: server, GITHUB_REPOSITORY: repository, GITHUB_RUN_ID: id } = env;
    if (!server || !repository || !id)
        return null;
    return `${server}/${repository}/actions/runs/${id}/attempts/${env.GITHUB_RUN_ATTEMPT ?? '1'}`;
}
function workflowUrls(env) {
    const [, name, file] = /^(.+?)\/\.github\/workflows\/([^/]+?\.ya?ml)@/.exec(env.GITHUB_WORKFLOW_REF ?? '') ?? [];
    const repository = repositoryUrl(env, name ?? env.GITHUB_REPOSITORY ?? '');
    if (repository === null)
        return null;
    if (file === undefined)
        return { formUrl: `${repository}/actions`, fileUrl: `${repository}/tree/HEAD/.github/workflows` };
    const path = (0,_core_report_formats_markdown_js__WEBPACK_IMPORTED_MODULE_0__/* .encodePath */ .O0)(file.replace(/^(fleet-role[a-z\d-]*)\.nightly\./, '$1.'));
    return {
        formUrl: `${repository}/actions/workflows/${path}`,
        fileUrl: `${repository}/blob/HEAD/.github/workflows/${path}`,
    };
}
function actionFilesUrl(env) {
    const { GITHUB_SERVER_URL: server, GITHUB_ACTION_REPOSITORY: repository, GITHUB_ACTION_REF: ref } = env;
    return server && repository ? `${server}/${repository}/blob/${ref || 'HEAD'}/` : null;
}
function releaseFilesUrl() {
    const release = (0,_own_release_js__WEBPACK_IMPORTED_MODULE_1__/* .ownRelease */ .I)();
    return release && `https://github.com/${release.repository}/blob/${release.ref}/`;
}


/***/ }),

/***/ 90122:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   LY: () => (/* binding */ asset),
/* harmony export */   qW: () => (/* binding */ readOwnWords),
/* harmony export */   wF: () => (/* binding */ installationDirectory)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var node_url__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(73136);



function asset(path) {
    return (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(new URL(`./${path}`, import.meta.url), 'utf8');
}
function installationDirectory() {
    return `${(0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)((0,node_url__WEBPACK_IMPORTED_MODULE_2__.fileURLToPath)(import.meta.url)))}/`;
}
function readOwnWords() {
    return (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(`${installationDirectory()}dist/own-words.txt`, 'utf8');
}


/***/ }),

/***/ 89871:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   _: () => (/* binding */ HELP),
/* harmony export */   f: () => (/* binding */ GROUPS)
/* harmony export */ });
const GROUPS = {
    Inventory: 'inventory repository ref base-ref branch playbook-dir cluster-groups server-groups agent-groups vault-password-file ask-vault-pass',
    Connection: 'ssh-config ssh-user ssh-private-key ssh-known-hosts ask-become-pass become-password-file parallelism',
};
const CONNECTS = `${GROUPS.Inventory} ${GROUPS.Connection} json verbose detailed-exitcode`;
const PLANS = `${CONNECTS} drain runner-selector rollout force-unreachable allow-rollback ignore-preflight`;
const WRITES = `${PLANS} drain-timeout step-timeout lock-timeout`;
const MAINTAINS = without(WRITES, 'rollout force-unreachable');
function without(options, omitted) {
    const isKept = (name) => !omitted.split(' ').includes(name);
    return options.split(' ').filter(isKept).join(' ');
}
const HELP = {
    status: {
        group: 'Everyday',
        description: "Show the cluster's health, and how to fix each problem",
        page: 'docs/reference/status.md',
        common: 'inventory json',
        others: `${without(CONNECTS, 'base-ref branch')} drain runner-selector ignore-preflight`,
    },
    move: {
        group: 'Everyday',
        description: 'Edit the inventory so that NEW replaces the server OLD',
        page: 'docs/guide/change-roles.md#move-a-server',
        common: 'inventory lost dry-run',
        others: `${without(GROUPS.Inventory, 'ref base-ref')} verbose`,
    },
    plan: {
        group: 'Everyday',
        description: 'Preview inventory changes, including uncommitted ones',
        page: 'docs/guide/change-roles.md',
        common: 'inventory base-ref observe verbose json',
        others: `${PLANS} measure k3s-mirror`,
    },
    apply: {
        group: 'Everyday',
        description: 'Change the hosts to match the committed inventory',
        page: 'docs/guide/change-roles.md',
        common: 'inventory dry-run yes',
        others: `${WRITES} k3s-mirror`,
    },
    drift: {
        group: 'Everyday',
        description: 'Compare the hosts with the last applied commit',
        page: 'docs/reference/status.md#drift',
        common: 'inventory json',
        others: `${CONNECTS} measure`,
    },
    explain: {
        group: 'Everyday',
        description: 'Show why a host has its role',
        page: 'docs/reference/inventory.md',
        common: 'inventory json',
        others: GROUPS.Inventory,
    },
    drain: {
        group: 'Maintenance',
        description: 'Take HOST out of service once its runner jobs finish',
        page: 'docs/guide/reboot-or-restart.md#take-a-node-out',
        common: 'inventory drain-timeout dry-run yes',
        others: MAINTAINS,
    },
    uncordon: {
        group: 'Maintenance',
        description: 'Verify the drained HOST, and return it to service',
        page: 'docs/guide/reboot-or-restart.md#take-a-node-out',
        common: 'inventory dry-run yes',
        others: `${CONNECTS} allow-rollback ignore-preflight step-timeout lock-timeout`,
    },
    restart: {
        group: 'Maintenance',
        description: 'Drain and restart each node, or HOST (experimental)',
        page: 'docs/guide/reboot-or-restart.md',
        common: 'inventory command allow-unchanged only-outdated abandon dry-run yes',
        others: MAINTAINS,
    },
    upgrade: {
        group: 'Maintenance',
        description: "Bring nodes to the inventory's k3s version (experimental)",
        page: 'docs/guide/upgrade-k3s.md',
        common: 'inventory k3s-mirror command abandon dry-run yes',
        others: MAINTAINS,
    },
    'purge-keys': {
        group: 'Maintenance',
        description: 'Delete the CA keys from HOST, a former server',
        page: 'docs/reference/security.md#delete-a-former-servers-keys',
        common: 'inventory confirm dry-run',
        others: `${CONNECTS} step-timeout lock-timeout`,
    },
    rejoin: {
        group: 'Repair',
        description: 'Join a broken server again, as a new etcd member',
        page: 'docs/trouble/repair-server.md#rejoin-a-server',
        common: 'inventory dry-run yes',
        others: WRITES,
    },
    recover: {
        group: 'Repair',
        description: 'Restore quorum or a snapshot from HOST (experimental)',
        page: 'docs/trouble/recovery.md',
        common: 'inventory snapshot allow-rollback confirm force-unreachable abandon dry-run',
        others: `${CONNECTS} step-timeout lock-timeout`,
    },
    demo: {
        group: 'Setup',
        description: 'Plan a server move in an example inventory',
        page: 'docs/guide/tutorial.md',
        common: '',
        others: '',
    },
    init: {
        group: 'Setup',
        description: 'Set up this repository: variables, workflow and SSH key',
        page: 'docs/guide/tutorial.md',
        common: 'inventory observe network runs-on action no-workflow remove yes dry-run',
        others: `${without(GROUPS.Inventory, 'ref base-ref')} ${GROUPS.Connection} plan-runs-on comment overwrite`,
    },
    export: {
        group: 'Setup',
        description: 'Save the hosts of an inventory plugin or script',
        page: 'docs/reference/inventory.md#dynamic-inventories',
        common: 'inventory dry-run',
        others: without(GROUPS.Inventory, 'ref base-ref branch'),
    },
    completion: {
        group: 'Setup',
        description: 'Print the completion script for bash, zsh or fish',
        page: 'docs/reference/cli.md#shell-completion',
        common: '',
        others: '',
    },
};


/***/ }),

/***/ 12890:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   O: () => (/* binding */ SHELLS),
/* harmony export */   V: () => (/* binding */ printCompletionScript)
/* harmony export */ });
/* harmony import */ var _bomb_sh_tab__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(35380);
/* harmony import */ var _assets_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(90122);


const SHELLS = ['bash', 'zsh', 'fish'];
function printCompletionScript(shell) {
    if (shell === 'bash')
        process.stdout.write((0,_assets_js__WEBPACK_IMPORTED_MODULE_1__/* .asset */ .LY)('cli/completion/bash.sh'));
    else
        (0,_bomb_sh_tab__WEBPACK_IMPORTED_MODULE_0__/* .script */ .K$)(shell, 'fleet-role', 'fleet-role');
}


/***/ }),

/***/ 95670:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  a: () => (/* binding */ runCli)
});

// EXTERNAL MODULE: ./lib/adapters/github/logger.js
var github_logger = __webpack_require__(64800);
// EXTERNAL MODULE: ./lib/adapters/github/toolkit.js
var toolkit = __webpack_require__(69636);
// EXTERNAL MODULE: ./lib/adapters/github/urls.js
var urls = __webpack_require__(42670);
// EXTERNAL MODULE: ./lib/assets.js
var assets = __webpack_require__(90122);
// EXTERNAL MODULE: ./lib/core/messages/errors.js
var errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/messages/option-names.js
var option_names = __webpack_require__(38758);
// EXTERNAL MODULE: ./node_modules/commander/index.js + 6 modules
var commander = __webpack_require__(67375);
// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./lib/core/text/quoting.js
var quoting = __webpack_require__(19692);
// EXTERNAL MODULE: ./lib/cli/completion/script.js
var script = __webpack_require__(12890);
// EXTERNAL MODULE: ./lib/core/settings/input-names.js
var input_names = __webpack_require__(46348);
;// CONCATENATED MODULE: ./lib/cli/hints.js


function hintFor(word) {
    const apply = 'commit, and run "fleet-role apply"';
    const hints = [
        [/^--limit$/, 'A cluster is always planned as a whole. Use --cluster-groups to select clusters.'],
        [/^--layout$/, (0,input_names/* adviseOnLayout */.q)()],
        [/^--check$/, 'Use --dry-run.'],
        [/^--auto-approve$/, 'Use --yes.'],
        [/^--private-key$/, 'Use --ssh-private-key.'],
        [/^--become-password$/, 'Use -K, --become-password-file or FLEET_ROLE_BECOME_PASSWORD.'],
        [/^-v+$/, 'Use --verbose.'],
        [/^version$/, 'Use --version.'],
        [/^cordon$/, 'Did you mean drain?'],
        [/^undrain$/, 'Did you mean uncordon?'],
        [/^update$/, 'Did you mean upgrade?'],
        [
            /^(?:promote|demote|swap)$/,
            `To change roles, edit the inventory, ${apply}. "fleet-role move OLD NEW" writes the edit that swaps a server with an agent.`,
        ],
        [
            /^(?:add|join)(?:-node)?$/,
            `Add the host to the inventory as an agent, install k3s on it, ${apply}. See ${(0,manual/* manualLink */.RV)('docs/guide/add-or-remove-nodes.md#add-a-node')}.`,
        ],
        [
            /^(?:remove|delete|rm)(?:-node)?$/,
            `Delete the host from the inventory, ${apply}. See ${(0,manual/* manualLink */.RV)('docs/guide/add-or-remove-nodes.md#remove-a-node')}.`,
        ],
        [/^replace$/, 'To replace a server with an agent, run "fleet-role move OLD NEW". Add --lost if OLD is dead.'],
        [/^reboot$/, 'Run "fleet-role drain HOST", reboot the machine, and run "fleet-role uncordon HOST".'],
        [/^restore$/, `To restore lost quorum or an etcd snapshot, see ${(0,manual/* manualLink */.RV)('docs/trouble/backups.md')}.`],
        [/^(?:rollback|revert|undo)$/, 'To undo a role change, revert its commit with git, and run "fleet-role apply".'],
    ];
    return hints.find(([guess]) => guess.test(word))?.[1] ?? null;
}

// EXTERNAL MODULE: ./lib/cli/program.js + 2 modules
var cli_program = __webpack_require__(52080);
;// CONCATENATED MODULE: ./lib/cli/arguments.js







function readCommandLine(args) {
    let operands = {};
    const program = (0,cli_program/* createProgram */.rC)((mode, words) => {
        operands = { mode, ...readOperands(mode, words) };
    }, args.includes('-h'));
    const { words, rollout, hasCommand } = normalize(args, program);
    const needsDefault = !hasCommand && !words.includes('--help') && !words.includes('-h');
    const spelledOut = words.map((word) => (word === '-v' && !hasCommand ? '--version' : word));
    try {
        program.parse(needsDefault ? ['plan', ...spelledOut] : spelledOut, { from: 'user' });
    }
    catch (error) {
        if (!(error instanceof commander/* CommanderError */.b7))
            throw error;
        if (error.exitCode === 0)
            return null;
        throw new errors/* UserError */.yo(explain(error, words.at(-1) ?? ''));
    }
    if (program.getOptionValue('lost') && operands.mode !== 'move')
        throw new errors/* UserError */.yo('Only the move command accepts --lost, which it writes to the inventory. Remove it.');
    if (program.getOptionValue('remove') && operands.mode !== 'init')
        throw new errors/* UserError */.yo('Only the init command accepts --remove. To remove a node, delete it from the inventory.');
    const options = readGivenOptions(program);
    if (options.rollout === 'false')
        options.rollout = 'none';
    if (rollout !== null)
        options.rollout = rollout;
    return { ...options, ...operands };
}
function readGivenOptions(program) {
    const given = {};
    for (const option of program.options) {
        if (program.getOptionValueSource(option.attributeName()) !== 'cli')
            continue;
        given[option.name().replace(/^no-/, '')] = String(program.getOptionValue(option.attributeName()));
    }
    return given;
}
function readOperands(mode, words) {
    if (mode === 'completion')
        return readShell(words);
    if (mode === 'move')
        return readMove(words);
    return readHost(mode, words);
}
function readShell([shell = '', ...more]) {
    if (script/* SHELLS */.O.includes(shell) && more.length === 0)
        return { shell };
    throw new errors/* UserError */.yo(`The completion command takes one of ${script/* SHELLS */.O.join(', ')}. Run ${(0,quoting/* quoteWords */.AD)('fleet-role', 'help', 'completion')} for the setup.`);
}
function readMove([host, to, ...more]) {
    if (host && to && more.length === 0)
        return { host, to };
    throw new errors/* UserError */.yo('The move command takes two hosts: the server, and then the agent that replaces it.');
}
function readHost(mode, [host, ...more]) {
    if (host === undefined)
        return {};
    if (((0,command_properties/* commandNamed */.v)(mode)?.host ?? 'none') === 'none') {
        throw new errors/* UserError */.yo(`The ${mode} command takes no argument. To select an inventory, use -i ${host}.`);
    }
    if (more.length > 0)
        throw new errors/* UserError */.yo(`The ${mode} command takes one host. Remove ${more.join(' ')}.`);
    return { host };
}
function takesNoHost([mode = '']) {
    return (0,command_properties/* commandNamed */.v)(mode)?.host === 'none';
}
function normalize(args, { options }) {
    const findOption = (flag) => options.find(({ long, short }) => flag === long || flag === short);
    const rest = [...args];
    const words = [];
    let rollout = null;
    let hasCommand = false;
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
        const [, flag = word, inlineValue] = /^(--[a-z-]+)=(.*)$/s.exec(word) ?? [];
        const isInline = inlineValue !== undefined;
        const value = inlineValue ?? rest[0] ?? '';
        if (findOption(word)?.required) {
            if (rest.length === 0 || /^--?[a-z]/i.test(value))
                throw new errors/* UserError */.yo(`The option ${word} requires a value.`);
            if (word === '-i' && words.includes(word)) {
                throw new errors/* UserError */.yo('The option -i was given twice. To merge inventories, pass their directory.');
            }
            words.push(word, ...rest.splice(0, 1));
            continue;
        }
        if (flag === '--rollout' && /^(?:all|none)$/.test(value)) {
            rollout = value;
            if (!isInline)
                rest.shift();
            continue;
        }
        const negated = `--no-${flag.slice(2)}`;
        if (flag.startsWith('--') && findOption(negated) && /^(?:true|false)$/.test(value)) {
            words.push(value === 'true' ? flag : negated);
            if (!isInline)
                rest.shift();
            continue;
        }
        if (flag === '--rollout' && (isInline || (takesNoHost(words) && /^\w/.test(value)))) {
            throw new errors/* UserError */.yo(`The option ${flag} does not accept the value ${JSON.stringify(value)}. Use all or none, or omit the value.`);
        }
        if (isInline && findOption(flag)?.required === false)
            throw new errors/* UserError */.yo(`The option ${flag} does not accept the value ${JSON.stringify(value)}. Omit the value.`);
        if (!word.startsWith('-'))
            hasCommand = true;
        words.push(findOption(flag) === undefined ? flag : word);
    }
    return { words, rollout, hasCommand };
}
function explain({ code, message }, lastWord) {
    if (code === 'commander.help')
        return `Unknown command. ${hintFor(lastWord) ?? 'Use one of those listed above.'}`;
    const [cause = '', suggestion] = message
        .replace(/^error: (.)/, (_, first) => first.toUpperCase())
        .split('\n');
    const ownHint = hintFor(/'([^']*)'/.exec(cause)?.[1] ?? '');
    const hint = ownHint ?? suggestion?.slice(1, -1) ?? 'Run "fleet-role --help" for usage.';
    return `${cause}. ${hint}`;
}

// EXTERNAL MODULE: ./node_modules/shlex/shlex.js
var shlex = __webpack_require__(95637);
// EXTERNAL MODULE: ./lib/workstation/environment/options.js
var environment_options = __webpack_require__(85327);
// EXTERNAL MODULE: ./lib/cli/command-help.js
var command_help = __webpack_require__(89871);
;// CONCATENATED MODULE: ./lib/cli/given-options.js





const UNLISTED = ['vault-password', 'token'];
const REACHING = [...command_help/* GROUPS */.f.Connection.split(' '), 'runner-selector'];
const SELECTING = [...command_help/* GROUPS */.f.Inventory.split(' '), ...REACHING].filter((name) => name !== 'base-ref');
const NEVER_REPEATED = ['host', 'to', 'yes', 'confirm'];
function givenOptions({ mode, ...options }, usesShortOption) {
    const switches = (0,cli_program/* switchNames */.tT)();
    const spell = (name, value) => {
        if (!(0,environment_options/* isRepeatable */.su)(name, value))
            return environment_options/* PASSWORD_PROMPTS */.Q1.filter(({ replaces }) => replaces.includes(name)).map(({ shortFlag }) => shortFlag);
        if (switches.includes(name) && value === 'true')
            return [`--${name}`];
        if (switches.includes(name) && value === 'false')
            return [`--no-${name}`];
        if (/^[-=]/.test(value))
            return [`--${name}=${value}`];
        if (name === 'inventory' && usesShortOption)
            return ['-i', value];
        return [`--${name}`, value];
    };
    const given = Object.entries(options)
        .filter(([name, value]) => value !== '' && !NEVER_REPEATED.includes(name))
        .map(([name, value]) => ({ name, words: spell(name, value) }));
    const isPlan = (0,command_properties/* commandNamed */.v)(mode)?.report === 'proposal';
    const selecting = isPlan ? SELECTING.filter((name) => name !== 'ref') : SELECTING;
    return {
        forCommand(command) {
            const accepted = [...(0,cli_program/* optionsOf */.cz)(command)];
            if (command === 'move')
                accepted.push(...REACHING);
            const used = accepted.filter((name) => selecting.includes(name));
            if (used.length === 0)
                return '';
            const repeated = given.filter(({ name }) => used.includes(name) || UNLISTED.includes(name));
            return (0,shlex/* join */.fj)(repeated.flatMap(({ words }) => words));
        },
        retry: {
            options: (0,shlex/* join */.fj)(given.flatMap(({ words }) => words)),
            withheld: given.filter(({ words }) => words.length === 0).map(({ name }) => `--${name}`),
        },
    };
}

// EXTERNAL MODULE: ./lib/cli/node-version.js
var node_version = __webpack_require__(35925);
;// CONCATENATED MODULE: ./lib/cli/main.js











async function runCli(args) {
    (0,option_names/* setFrontEnd */.Rl)('cli');
    (0,manual/* setManualRoot */.Zk)((0,urls/* releaseFilesUrl */.AA)() ?? (0,assets/* installationDirectory */.wF)());
    if ((0,toolkit/* needsToolkit */.mk)())
        await (0,toolkit/* loadToolkit */.fl)();
    const logger = (0,github_logger/* processLogger */.k0)();
    try {
        return await parseAndRun(args, logger);
    }
    catch (error) {
        logger.error((0,errors/* messageOf */.bD)(error));
        return 1;
    }
}
async function parseAndRun(args, logger) {
    if (args[0] === 'complete' && args[1] === '--') {
        const { printSuggestions } = await Promise.all(/* import() */[__webpack_require__.e(633), __webpack_require__.e(252)]).then(__webpack_require__.bind(__webpack_require__, 31252));
        printSuggestions(args.slice(2));
        return 0;
    }
    const options = readCommandLine(args);
    if (options === null)
        return 0;
    if (options.shell !== undefined) {
        (0,script/* printCompletionScript */.V)(options.shell);
        return 0;
    }
    const nodeVersionProblem = (0,node_version/* describeUnsupportedNodeJs */.S)();
    if (nodeVersionProblem !== null)
        throw new errors/* UserError */.yo(nodeVersionProblem);
    const usesShortOption = args.some((arg) => arg.startsWith('-i'));
    const given = givenOptions(options, usesShortOption);
    (0,option_names/* setFrontEnd */.Rl)('cli', given.forCommand);
    const { runCommand } = await Promise.all(/* import() */[__webpack_require__.e(260), __webpack_require__.e(288), __webpack_require__.e(814), __webpack_require__.e(633), __webpack_require__.e(985), __webpack_require__.e(146)]).then(__webpack_require__.bind(__webpack_require__, 51146));
    return runCommand(options, given, usesShortOption, logger);
}


/***/ }),

/***/ 35925:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   S: () => (/* binding */ describeUnsupportedNodeJs)
/* harmony export */ });
function describeUnsupportedNodeJs() {
    if ('escape' in RegExp)
        return null;
    return `fleet-role requires Node.js 26 or newer, but found ${process.version}. Upgrade Node.js.`;
}


/***/ }),

/***/ 52080:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  rC: () => (/* binding */ createProgram),
  ti: () => (/* binding */ describeOption),
  cz: () => (/* binding */ optionsOf),
  tT: () => (/* binding */ switchNames)
});

// EXTERNAL MODULE: ./node_modules/commander/index.js + 6 modules
var commander = __webpack_require__(67375);
// EXTERNAL MODULE: ./lib/assets.js
var assets = __webpack_require__(90122);
// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./node_modules/yaml/dist/index.js
var dist = __webpack_require__(38815);
;// CONCATENATED MODULE: ./lib/cli/action-inputs.js


let inputs;
function declaredInputs() {
    inputs ??= (0,dist/* parse */.qg)((0,assets/* asset */.LY)('../action.yml')).inputs;
    return inputs;
}
function isSwitch(input) {
    return input.default === 'true' || input.default === 'false';
}

// EXTERNAL MODULE: ./lib/cli/command-help.js
var command_help = __webpack_require__(89871);
;// CONCATENATED MODULE: ./lib/cli/examples.js
const EXAMPLES = {
    init: {
        'To set up plans for pull requests and applies for merges': '',
        'To check the hosts, and set up for applying from this terminal': '--observe --no-workflow',
        'To log in from your own runner, which may be on a fleet host': '--runs-on self-hosted,fleet-role',
        'To preview the setup of one inventory': '-i inventories/production --network tailscale --dry-run',
    },
    export: {
        'To export the plugins and scripts that ansible.cfg names': '',
        'To preview the export of one plugin': '-i inventory/lab.proxmox.yml --dry-run',
    },
    move: {
        'To write the edit that makes node3 an agent and node4 a server': 'node3 node4',
        'To write the edit that replaces the dead server node3 with node4': 'node3 node4 --lost',
    },
    plan: {
        'To preview your edit without contacting a host': '',
        'To preview it on the real hosts, with the preflight checks': '--observe',
        'To include the last commit, and list every step': '--base-ref HEAD~1 --verbose',
    },
    apply: {
        'To show what is left to apply': '--dry-run',
        'To add, remove, promote or demote nodes, after you commit the inventory edit': '',
        'To also restart the nodes on which a change needs a restart to take effect': '--rollout',
    },
    rejoin: {
        'To show the steps and run the preflight checks': 'node2 --dry-run',
        'To archive the damaged datastore of node2, and join the server again': 'node2',
    },
    recover: {
        'To preview a recovery without the servers that are off': 'node2 --force-unreachable --dry-run',
        'To rebuild the cluster from the datastore of node2': 'node2 --force-unreachable',
        'To rewind a working cluster, which loses every later write': 'node2 --snapshot daily-node2-1772366400 --allow-rollback',
    },
    restart: {
        'To show the order of the nodes and run the preflight checks': '--dry-run',
        'To restart k3s on one node': 'node4',
        'To reboot each Linux machine in turn': `\\\n      --command 'ansible "$FLEET_ROLE_HOST" -i inventory.yml -b -m reboot'`,
    },
    upgrade: {
        'To preview the upgrade to the k3s version that you have committed': '--dry-run',
        'To upgrade one server first': 'node1',
        'To upgrade the other nodes': '',
    },
    drain: {
        'To take node4 out of service until you uncordon it': 'node4',
        'To give its jobs up to three hours': 'node4 --drain-timeout 3h',
        'To interrupt its jobs': 'node4 --drain evict',
    },
    uncordon: { 'To return node4 to service after a drain': 'node4' },
    'purge-keys': {
        'To list what would be deleted from the former server node3': 'node3 --dry-run',
        'To delete it, after you type the name of the cluster': 'node3',
    },
    drift: {
        'To show what has changed on the hosts since the last apply': '',
        'To tell drift (exit code 2) from an error (1) in a script': '--json --detailed-exitcode',
    },
    status: {
        'To show each problem and its fix': '',
        'To check one inventory, and ask for the sudo password': '-i inventories/production -K',
    },
    explain: {
        'To show the lines that give node4 its role': 'node4',
        'To show them as they were before the last commit': 'node4 --ref HEAD~1',
    },
    demo: { 'To see a plan without a repository or a cluster': '' },
    completion: {
        'For zsh, with "autoload -Uz compinit && compinit" and then\n  "source ~/.fleet-role.zsh" in ~/.zshrc': 'zsh > ~/.fleet-role.zsh',
        'For bash, with "source ~/.fleet-role.bash" in ~/.bashrc,\n  or on macOS in ~/.bash_profile': 'bash > ~/.fleet-role.bash',
        'For fish, after "mkdir -p ~/.config/fish/completions"': 'fish > ~/.config/fish/completions/fleet-role.fish',
    },
};
const OVERVIEW = `To start, set up the repository:
  fleet-role init

To add, remove, promote or demote a node, edit the inventory and apply it.
For example, to swap the server node3 with the agent node4:
  fleet-role move node3 node4
  fleet-role plan
  git commit -a
  fleet-role apply`;
function examplesOf(command) {
    const examples = Object.entries(EXAMPLES[command]).map(([purpose, args]) => `  ${purpose}:\n    fleet-role ${command} ${args}`.trimEnd());
    return `Examples:\n${examples.join('\n\n')}`;
}

;// CONCATENATED MODULE: ./lib/cli/program.js







const OPERANDS = {
    required: 'HOST ',
    optional: '[HOST] ',
    none: '',
};
const OWN_OPERANDS = { move: 'OLD NEW ', completion: 'SHELL ' };
const maintenanceHelp = (mode) => ({
    command: `Shell command that ${mode}s the drained host $FLEET_ROLE_HOST. It runs on this machine, in a clean checkout.`,
    abandon: `Give up an unfinished ${mode}.`,
});
const REF_FOR_WORKING_TREE = 'Commit to read instead of the working tree.';
const OWN_HELP = {
    init: {
        observe: 'Compare the inventory with the running cluster, and test SSH and sudo.',
        'dry-run': 'Show the files and the steps, and change nothing.',
        yes: 'Ask nothing, and only write the files. With --remove, confirm the removal.',
        branch: 'Branch whose pushes the workflow applies. Defaults to the default branch.',
        comment: 'Make the workflow post each plan as a pull request comment.',
    },
    export: { 'dry-run': 'Show the changes without writing them.' },
    move: { 'dry-run': 'Show the edit and its plan without writing it.' },
    plan: {
        ref: REF_FOR_WORKING_TREE,
        'base-ref': 'Commit to compare with. An offline plan defaults to the merge base with the fleet branch.',
        observe: 'Plan from the state of the hosts, and run the preflight checks.',
    },
    status: {
        ref: REF_FOR_WORKING_TREE,
        drain: 'status checks whether each agent could be drained and promoted. This is the kind of drain that it assumes. Default: wait.',
    },
    explain: { ref: REF_FOR_WORKING_TREE },
    recover: {
        snapshot: 'The etcd snapshot to restore, as an absolute path on HOST or a name in its server/db/snapshots.',
        'allow-rollback': 'Restore the snapshot even if the cluster has quorum. Every change since the snapshot is lost.',
        abandon: 'Give up an unfinished recovery. HOST gets its previous datastore back if k3s has not started there since.',
        'force-unreachable': 'Confirm that the hosts that cannot be reached are powered off, and recover without them.',
    },
    restart: maintenanceHelp('restart'),
    upgrade: maintenanceHelp('upgrade'),
};
const VALUES = {
    drain: 'wait|evict|none',
    'drain-timeout': 'duration',
    'step-timeout': 'duration',
    'lock-timeout': 'duration',
    'ignore-preflight': 'codes',
    'k3s-mirror': 'url',
    parallelism: 'number',
    confirm: 'cluster',
};
const SHARED_HELP = {
    'allow-rollback': 'Allow applying a commit whose history lacks the last applied commit. A revert does not need this.',
    'allow-unchanged': 'Accept a node on which the command succeeds without restarting k3s.',
    'only-outdated': 'Select only the nodes that do not run a declared k3s setting, and confirm that it arrives.',
    confirm: 'Confirm with the name of the cluster, instead of typing the name at the prompt.',
    'dry-run': 'Observe the hosts and show the plan without changing anything.',
    'force-unreachable': 'Confirm that every unreachable host is powered off. An apply can then remove such a server from etcd, and forgets such hosts if you have deleted them from the inventory. Do not start k3s there again until fleet-role has reconfigured the host.',
    'k3s-mirror': "Base URL of k3s releases, with each file at URL/VERSION/FILE. Defaults to k3s's releases on GitHub.",
    branch: 'Branch whose newest commit is applied. By default, the commit that you have checked out is applied.',
    rollout: 'Include the restarts that new guards, settings or join URLs need. Use all to activate the guards of agents too, and none, or --no-rollout, to override fleet_role_rollout and fleet_role_upgrade.',
};
const OPTIONS = {
    '-i, --inventory <path>': 'Inventory file or directory. By default, it is taken from ansible.cfg or searched for.',
    '--ref <commit>': 'Commit to read instead of HEAD.',
    '--base-ref <commit>': 'Earlier commit to compare the inventory with.',
    '--vault-password-file <path>': 'File that contains the Ansible Vault password, or a program that prints it.',
    '-J, --ask-vault-pass': 'Ask for the Ansible Vault password.',
    '--ssh-config <path>': 'SSH configuration to read instead of ~/.ssh/config, or none.',
    '-u, --ssh-user <name>': 'SSH user for hosts that have none in the inventory.',
    '--ssh-private-key <path>': 'SSH private key file.',
    '--ssh-known-hosts <path>': 'Host keys to trust instead of ~/.ssh/known_hosts.',
    '-K, --ask-become-pass': 'Ask for the sudo password.',
    '--become-password-file <path>': 'File that contains the sudo password, or a program that prints it.',
    '--network <route>': 'How the workflow reaches the hosts: tailscale, headscale, self-hosted or public. With terminal, it only plans. By default, init suggests one from their addresses.',
    '--runs-on <labels>': 'Comma-separated labels of the runner that logs in to the hosts. The runner must not be in a pod of this cluster.',
    '--plan-runs-on <labels>': 'Comma-separated labels of the runner that plans pull requests. Default: ubuntu-latest.',
    '--action <reference>': 'OWNER/REPOSITORY@REF of the Action, or its git URL with #SHA. Defaults to the origin of this copy.',
    '--no-workflow': 'Write no workflow, and print the steps for applying from this terminal.',
    '--overwrite': "Replace an existing workflow file, including your edits other than a playbook's lines.",
    '--remove': "Revoke the workflow's key on the hosts, and delete its secrets.",
    '--lost': 'Declare that OLD is dead, so that the apply removes it from etcd even if it cannot be reached or changed.',
    '-y, --yes': 'Do not ask for confirmation.',
    '--verbose': 'Print every step and check.',
    '--json': 'Print the result as JSON, and everything else to standard error.',
    '--detailed-exitcode': 'Exit with 0 for no changes, 1 for an error or a refusal, and 2 for changes, drift or an unhealthy status.',
};
function createProgram(onCommand, isHelpShort = false) {
    const { version } = JSON.parse((0,assets/* asset */.LY)('../package.json'));
    const program = new commander/* Command */.uB('fleet-role')
        .description('Manage k3s server and agent roles from an Ansible inventory.')
        .usage('COMMAND [options] | --version')
        .version(version, '--version', 'Print the version.')
        .helpOption('-h, --help', 'Show this help. --help lists more options than -h.')
        .commandsGroup('Setup commands:')
        .helpCommand('help [COMMAND]', 'Show the examples and options of a command')
        .configureOutput({ outputError: () => { }, getOutHelpWidth: () => Math.min(process.stdout.columns || 80, 120) })
        .allowExcessArguments()
        .exitOverride();
    for (const option of allOptions())
        program.addOption(option);
    const run = (_options, command) => onCommand(command.name(), command.args);
    for (const [name, { group, description, page, common, others }] of Object.entries(command_help/* HELP */._)) {
        const operands = OWN_OPERANDS[name] ?? OPERANDS[(0,command_properties/* commandNamed */.v)(name)?.host ?? 'none'];
        program
            .command(name)
            .usage(`${operands}[options]`)
            .description(description)
            .helpGroup(`${group} commands:`)
            .configureHelp(createHelpLayout(program, examplesOf(name), `${common} help`, isHelpShort ? '' : others))
            .addHelpText('after', `\nManual: ${(0,manual/* manualLink */.RV)(page)}`)
            .action(run);
    }
    return program
        .configureHelp(createHelpLayout(program, OVERVIEW, '', ''))
        .addHelpText('after', `\nManual: ${(0,manual/* manualLink */.RV)('docs/README.md')}`);
}
function createHelpLayout(program, examples, common, others) {
    return {
        subcommandTerm: (command) => `${command.name()} ${command.usage().replace('[options]', '').trim()}`.trim(),
        optionTerm: ({ flags }) => (flags === '--rollout' ? '--rollout [all|none]' : flags),
        formatHelp(command, helper) {
            const all = new commander/* Help */._V().visibleOptions(program);
            const commonNames = common.split(' ');
            const names = [...new Set([...commonNames, ...others.split(' ')])];
            const listed = names.flatMap((name) => all.filter((each) => each.name() === name));
            for (const option of listed) {
                const name = option.name();
                option.helpGroup(commonNames.includes(name) ? 'Options:' : headingOf(name));
                option.description = describeOption(command.name(), option);
            }
            helper.visibleOptions = () => listed;
            const [usage, description, ...lists] = commander/* Help */._V.prototype.formatHelp.call(helper, command, helper).split('\n\n');
            return [usage, description, examples, ...lists].join('\n\n');
        },
    };
}
function optionsOf(command) {
    if (!Object.hasOwn(command_help/* HELP */._, command))
        return [];
    const { common, others } = command_help/* HELP */._[command];
    return `${common} ${others}`.split(' ');
}
function describeOption(command, option) {
    return OWN_HELP[command]?.[option.name()] ?? SHARED_HELP[option.name()] ?? option.description;
}
function switchNames() {
    return allOptions().flatMap((option) => (option.required ? [] : option.name()));
}
function allOptions() {
    const options = Object.entries(OPTIONS).map(([flags, description]) => new commander/* Option */.c$(flags, description));
    for (const [name, input] of Object.entries(declaredInputs())) {
        if (name === 'become-password' || options.some((option) => option.name() === name))
            continue;
        if (isSwitch(input)) {
            options.push(new commander/* Option */.c$(`--${name}`, input.description), new commander/* Option */.c$(`--no-${name}`).hideHelp());
        }
        else {
            const suffix = input.default === '' ? '' : ` Default: ${input.default}.`;
            options.push(new commander/* Option */.c$(`--${name} <${VALUES[name] ?? 'value'}>`, input.description + suffix));
        }
    }
    return options;
}
function headingOf(option) {
    const [group = 'Advanced'] = Object.entries(command_help/* GROUPS */.f).find(([, names]) => names.split(' ').includes(option)) ?? [];
    return `${group}:`;
}


/***/ }),

/***/ 50264:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   FD: () => (/* binding */ allHosts),
/* harmony export */   Q2: () => (/* binding */ dockerCommand),
/* harmony export */   Ui: () => (/* binding */ hasEnabledCluster),
/* harmony export */   gg: () => (/* binding */ ROLES),
/* harmony export */   vJ: () => (/* binding */ withArticle)
/* harmony export */ });
const ROLES = ['server', 'agent'];
function withArticle(role) {
    return role === 'server' ? 'a server' : 'an agent';
}
function dockerCommand({ dockerContext }) {
    return ['docker', ...(dockerContext ? ['--context', dockerContext] : [])];
}
function allHosts({ clusters }) {
    return clusters.flatMap(({ hosts }) => hosts);
}
function hasEnabledCluster({ clusters }) {
    return clusters.some(({ isEnabled }) => isEnabled === true);
}


/***/ }),

/***/ 31891:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   It: () => (/* binding */ TOOLS),
/* harmony export */   TJ: () => (/* binding */ limited),
/* harmony export */   dV: () => (/* binding */ UPGRADE_PLAYBOOK),
/* harmony export */   n: () => (/* binding */ ONE_AT_A_TIME),
/* harmony export */   wS: () => (/* binding */ toolOf),
/* harmony export */   xV: () => (/* binding */ GUIDE)
/* harmony export */ });
/* harmony import */ var _core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(24604);
/* harmony import */ var _core_text_quoting_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(19692);


const GUIDE = 'docs/reference/playbooks.md';
const ONE_AT_A_TIME = 'docs/guide/run-your-playbook.md#one-node-at-a-time';
const BY_HAND = `${GUIDE}#without-fleet-role`;
const UPGRADE_PLAYBOOK = 'upgrade-node.yml';
const limited = (playbook) => `ansible-playbook ${playbook} -i INVENTORY --limit "$FLEET_ROLE_HOST"`;
const runSite = (hosts) => `Run k3s-ansible's site.yml with --limit ${hosts}.`;
const runAddNode = (hosts) => `Run add-node.yml from ${(0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__/* .manualLink */ .RV)(GUIDE)} with --limit ${hosts}. Do not run techno-tim's site.yml.`;
const runCollection = (hosts) => `Run your playbook with --limit ${hosts}.`;
const limitWith = (host, variables) => (0,_core_text_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .quoteWords */ .AD)('--limit', host, ...Object.entries(variables).flatMap(([name, value]) => ['-e', `${name}=${value}`]));
const RESET = { run: 'reset.yml', effect: 'uninstalls k3s and deletes its data' };
const TOOLS = {
    'k3s-ansible': {
        title: 'k3s-ansible',
        guide: `${GUIDE}#k3s-ansible`,
        settingSteps: BY_HAND,
        signs: ['api_endpoint', 'server_config_yaml', 'agent_config_yaml'],
        requires: ({ has, isServerGroup }) => has('api_endpoint') && has('k3s_version') && (isServerGroup('server') || has('server_group')),
        endpointVariable: 'api_endpoint',
        versionVariable: 'k3s_version',
        bootstrapVariable: null,
        isRerunnable: true,
        addsWithFullRun: false,
        addAgent: runSite,
        addAgentThrough: (host, { address }) => `Run k3s-ansible's site.yml with ${limitWith(host, { api_endpoint: address })}.`,
        reinstallServer: runSite,
        upgradeCommand: limited('k3s.orchestration.upgrade'),
        limitedPlaybook: 'k3s.orchestration.site',
        harmfulRuns: [
            { run: 'site.yml without --limit', effect: 'can restart every node without a drain, and interrupt quorum' },
            { run: 'upgrade.yml without --limit', effect: 'restarts every node without a drain' },
            {
                ...RESET,
                matches: ({ playbooks }, isRecognised) => playbooks.includes('k3s.orchestration.reset') || (isRecognised && playbooks.includes(RESET.run)),
            },
        ],
    },
    'techno-tim': {
        title: 'techno-tim',
        guide: `${GUIDE}#techno-tim`,
        settingSteps: `${GUIDE}#change-a-setting-with-techno-tim`,
        signs: ['apiserver_endpoint', 'kube_vip_tag_version', 'k3s_master_taint'],
        requires: ({ has, isServerGroup }) => has('apiserver_endpoint') && (isServerGroup('master') || has('group_name_master')),
        endpointVariable: 'apiserver_endpoint',
        versionVariable: 'k3s_version',
        bootstrapVariable: null,
        isRerunnable: false,
        addsWithFullRun: false,
        addAgent: runAddNode,
        addAgentThrough: (host, { address }) => `Run add-node.yml from ${(0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__/* .manualLink */ .RV)(GUIDE)} with ${limitWith(host, { apiserver_endpoint: address })}. Do not run techno-tim's site.yml.`,
        reinstallServer: runAddNode,
        upgradeCommand: limited(UPGRADE_PLAYBOOK),
        limitedPlaybook: null,
        harmfulRuns: [
            {
                run: 'site.yml',
                effect: 'stops every server of an HA cluster, and fails with --limit',
                matches: ({ roles, unread }, isRecognised) => roles.some((role) => /^techno_tim\.k3s_ansible\.k3s_server$|\bk3s_server_post$/.test(role)) ||
                    (isRecognised &&
                        (roles.some((role) => /\bk3s(?:_server|\/master)$/.test(role)) || unread.includes('site.yml'))),
            },
            { ...RESET, matches: ({ playbooks }, isRecognised) => isRecognised && playbooks.includes(RESET.run) },
        ],
    },
    pyratlabs: {
        title: 'PyratLabs',
        guide: `${GUIDE}#pyratlabs`,
        settingSteps: `${GUIDE}#change-a-setting-with-pyratlabs`,
        signs: [
            'k3s_control_node',
            'k3s_control_node_address',
            'k3s_control_token',
            'k3s_registration_address',
            'k3s_release_version',
            'k3s_etcd_datastore',
            'k3s_become',
        ],
        requires: ({ has }) => has('k3s_control_node'),
        endpointVariable: 'k3s_registration_address',
        versionVariable: 'k3s_release_version',
        bootstrapVariable: null,
        isRerunnable: true,
        addsWithFullRun: true,
        addAgent: () => 'With every role change applied and k3s_release_version set to the running release, run the PyratLabs role on the whole cluster. Do not use --limit, which starts a separate cluster.',
        addAgentThrough(host, { address, server }) {
            const options = limitWith(host, {
                k3s_controller_list: server,
                k3s_control_delegate: server,
                k3s_registration_address: address.includes(':') ? `[${address}]` : address,
            });
            return `With k3s_release_version set to the running release, run the PyratLabs role with ${options}. Without these variables, it starts a separate cluster.`;
        },
        reinstallServer: (host) => `Run the PyratLabs role with --limit ${host} -e k3s_skip_validation=true, and with k3s_control_token set to the cluster's token.`,
        upgradeCommand: limited(UPGRADE_PLAYBOOK),
        limitedPlaybook: null,
        harmfulRuns: [
            {
                run: 'role with --limit',
                effect: 'configures the host as the only server of a separate cluster',
                matches: ({ roles, hasOtherK3sState }, isRecognised) => roles.some((role) => /(?:xanmanning\.|pyratlabs\.|ansible-role-)k3s$/i.test(role) || (isRecognised && role === 'k3s')) && !hasOtherK3sState,
            },
            {
                run: 'role with a new or unpinned k3s_release_version',
                effect: 'upgrades and restarts every node without a drain, and interrupts quorum',
            },
            {
                run: 'role while the first server is down',
                effect: 'points every node at another server and restarts it without a drain',
            },
        ],
    },
    collection: {
        title: 'exadev.github_runner',
        guide: `${GUIDE}#exadevgithub_runner`,
        settingSteps: BY_HAND,
        signs: [],
        requires: ({ isCollectionLayout }) => isCollectionLayout(),
        endpointVariable: 'github_runner_cluster_server_url',
        versionVariable: 'github_runner_cluster_k3s_version',
        bootstrapVariable: 'github_runner_cluster_bootstrap',
        isRerunnable: true,
        addsWithFullRun: false,
        addAgent: runCollection,
        addAgentThrough(host, { url, hasDeclaredBootstrap }) {
            const variables = { github_runner_cluster_server_url: url };
            if (hasDeclaredBootstrap) {
                variables.github_runner_cluster_bootstrap = 'false';
                variables.github_runner_cluster_node_role = 'agent';
            }
            return `Run your playbook with ${limitWith(host, variables)}.`;
        },
        reinstallServer: runCollection,
        upgradeCommand: null,
        limitedPlaybook: 'exadev.github_runner.site',
        restartOptions: '-e github_runner_cluster_server_stability_window=1',
        harmfulRuns: [
            { run: 'playbook on hosts that await a rollout', effect: 'recreates k3s containers without a drain' },
        ],
    },
    unknown: {
        title: 'Other tools',
        guide: `${GUIDE}#other-tools`,
        settingSteps: `${GUIDE}#other-tools`,
        signs: [],
        requires: () => false,
        endpointVariable: 'api_endpoint',
        versionVariable: 'k3s_version',
        bootstrapVariable: null,
        isRerunnable: false,
        addsWithFullRun: false,
        addAgent: (hosts) => `Set up ${hosts} as ${hosts.includes(',') ? 'agents' : 'an agent'} without changing another host. Not every playbook can: read ${(0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__/* .manualLink */ .RV)(GUIDE)} first.`,
        addAgentThrough: (host, { url }) => `Set up ${host} as an agent that joins ${url}, without changing another host. Not every playbook can: read ${(0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__/* .manualLink */ .RV)(GUIDE)} first.`,
        reinstallServer: (host) => `Set up ${host} without changing another host. Not every playbook can: read ${(0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__/* .manualLink */ .RV)(GUIDE)} first.`,
        upgradeCommand: null,
        limitedPlaybook: null,
        harmfulRuns: [],
    },
};
function toolOf(host) {
    return TOOLS[host?.tool ?? 'unknown'];
}


/***/ }),

/***/ 16579:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   L: () => (/* binding */ assignRoles)
/* harmony export */ });
function assignRoles(hosts, settings) {
    const forced = new Map();
    for (const host of hosts) {
        const defaultRole = host.runtime === 'native' ? 'agent' : null;
        const role = host.nodeRole ?? (host.declaredBootstrap === true ? 'server' : defaultRole);
        if (role !== null)
            forced.set(host.name, role);
    }
    const free = hosts.filter((host) => !forced.has(host.name));
    const forcedServers = [...forced.values()].filter((role) => role === 'server').length;
    const limit = Math.min(forcedServers + free.length, settings.datastore === 'sqlite' ? 1 : settings.maxServers);
    const target = Math.max(0, limit % 2 === 0 ? limit - 1 : limit);
    const chosen = new Set(free.slice(0, Math.max(0, target - forcedServers)).map((host) => host.name));
    const roles = new Map();
    for (const { name } of hosts)
        roles.set(name, forced.get(name) ?? (chosen.has(name) ? 'server' : 'agent'));
    const mayBootstrap = (host) => roles.get(host.name) === 'server' && host.serverUrl === null && host.declaredBootstrap !== false;
    const bootstrap = hosts.find((host) => host.declaredBootstrap === true) ?? hosts.find(mayBootstrap) ?? null;
    return { roles, bootstrap, forced, target };
}


/***/ }),

/***/ 97590:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   I: () => (/* binding */ intendedVariable),
/* harmony export */   j: () => (/* binding */ isOneTypo)
/* harmony export */ });
/* harmony import */ var _variables_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(71185);

const PREFIXED = /^(?:ansible|github_runner|k3s|apiserver)_/;
const ABBREVIATIONS = {
    role: 'node_role',
    eligible: 'voter_eligible',
    pinned: 'voter_pinned',
};
function intendedVariable(name) {
    if ((0,_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .isKnownVariable */ .m)(name))
        return null;
    const lowerCase = name.toLowerCase();
    if (/^(?:fleet_role|github_runner|ansible)_/i.test(name) && (0,_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .isKnownVariable */ .m)(lowerCase))
        return lowerCase;
    return completeMissingWord(name) ?? correctOneTypo(name);
}
function completeMissingWord(name) {
    if (/^(?:role_controller|voter_eligible|voter_pinned)$/.test(name))
        return _variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3 + name;
    if (/^(?:fleet[_-]?role[_-](?:enabled|controller)|github_runner_controller)$/.test(name))
        return _variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ENABLED */ .ez;
    if (!name.startsWith('github_runner_'))
        return null;
    const written = name.replace(/^github_runner_(?:cluster_)?/, '');
    const short = ABBREVIATIONS[written] ?? written;
    return _variables_js__WEBPACK_IMPORTED_MODULE_0__/* .COLLECTION_VARIABLES */ .VP.includes(short) ? _variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3 + short : null;
}
function correctOneTypo(name) {
    const firstWord = (text) => text.slice(0, text.indexOf('_'));
    const isIntended = (known) => {
        if (!PREFIXED.test(known) && firstWord(known) !== firstWord(name))
            return false;
        if (name === `${known}s` && !name.startsWith('github_runner_'))
            return false;
        return isOneTypo(name, known);
    };
    return [..._variables_js__WEBPACK_IMPORTED_MODULE_0__/* .KNOWN_VARIABLES */ .MA].find(isIntended) ?? null;
}
function isOneTypo(written, intended) {
    let start = 0;
    while (start < written.length && written[start] === intended[start])
        start++;
    let end = 0;
    const limit = Math.min(written.length, intended.length) - start;
    while (end < limit && written.at(-1 - end) === intended.at(-1 - end))
        end++;
    const left = written.slice(start, written.length - end);
    const right = intended.slice(start, intended.length - end);
    return (left.length <= 1 && right.length <= 1) || (left.length === 2 && left === [...right].reverse().join(''));
}


/***/ }),

/***/ 77799:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   C: () => (/* binding */ roleVariableFor),
/* harmony export */   JU: () => (/* binding */ roleEdit),
/* harmony export */   Pg: () => (/* binding */ describeSideEffects),
/* harmony export */   lO: () => (/* binding */ predictRoleSideEffects)
/* harmony export */ });
/* harmony import */ var _fleet_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(50264);
/* harmony import */ var _variables_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(71185);
/* harmony import */ var _assign_roles_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(16579);



function roleEdit({ hosts }, host, role) {
    const variable = roleVariableFor(host, role);
    if (variable !== null)
        return variableEdit(host, variable.name, variable.value);
    const targetGroup = hosts.find((each) => each.role === role)?.sources.get(_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ROLE_SOURCE */ .Zh)?.value;
    return { host: host.name, ...host.location, text: `belongs in ${targetGroup ?? `a group of ${role}s`}` };
}
function roleVariableFor(host, role) {
    const origin = host.sources.get(_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ROLE_SOURCE */ .Zh)?.value;
    if (origin === undefined || host.sources.has(`${_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3}node_role`))
        return { name: `${_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3}node_role`, value: role };
    if (origin === 'k3s_control_node')
        return { name: origin, value: role === 'server' };
    return origin.startsWith('the group ') ? null : { name: origin, value: role };
}
function variableEdit(host, name, value) {
    const current = host.sources.get(name);
    const { file, line } = current?.source === `host ${host.name}` ? current : host.location;
    const separator = /\.(?:ya?ml|json)$/.test(file ?? '') ? ': ' : '=';
    return { host: host.name, file, line, text: `${name}${separator}${value}` };
}
function predictRoleSideEffects({ hosts, settings }, edits) {
    const edited = hosts.map((host) => ({ ...host, nodeRole: edits.get(host.name) ?? host.nodeRole }));
    const assigned = settings === null ? undefined : (0,_assign_roles_js__WEBPACK_IMPORTED_MODULE_1__/* .assignRoles */ .L)(edited, settings).roles;
    const roleOf = ({ name, role }) => assigned?.get(name) ?? role;
    return {
        moved: hosts.flatMap((host) => edits.has(host.name) || roleOf(host) === host.role ? [] : { name: host.name, role: roleOf(host) }),
        servers: hosts.filter((host) => roleOf(host) === 'server').length,
    };
}
function describeSideEffects({ moved }) {
    return moved.length === 0
        ? ''
        : `makes ${moved.map(({ name, role }) => `${name} ${(0,_fleet_js__WEBPACK_IMPORTED_MODULE_2__/* .withArticle */ .vJ)(role)}`).join(' and ')}`;
}


/***/ }),

/***/ 71185:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   $V: () => (/* binding */ isReadVariable),
/* harmony export */   $x: () => (/* binding */ PINS),
/* harmony export */   BM: () => (/* binding */ NODE_NAME),
/* harmony export */   Ct: () => (/* binding */ HOST_ROLE_VARIABLES),
/* harmony export */   GD: () => (/* binding */ K3S_SHA256),
/* harmony export */   H3: () => (/* binding */ PREFIX),
/* harmony export */   MA: () => (/* binding */ KNOWN_VARIABLES),
/* harmony export */   Of: () => (/* binding */ ROLLOUT),
/* harmony export */   P1: () => (/* binding */ ADDRESS_VARIABLES),
/* harmony export */   TO: () => (/* binding */ CONNECTION_VARIABLES),
/* harmony export */   VP: () => (/* binding */ COLLECTION_VARIABLES),
/* harmony export */   WN: () => (/* binding */ isGlobal),
/* harmony export */   WZ: () => (/* binding */ PREVIOUS_NAME),
/* harmony export */   XU: () => (/* binding */ UPGRADE),
/* harmony export */   Zh: () => (/* binding */ ROLE_SOURCE),
/* harmony export */   _J: () => (/* binding */ PASSWORD_VARIABLES),
/* harmony export */   b7: () => (/* binding */ FLAG_VARIABLES),
/* harmony export */   ci: () => (/* binding */ ENDPOINT_VARIABLES),
/* harmony export */   ez: () => (/* binding */ ENABLED),
/* harmony export */   jA: () => (/* binding */ LOST_HOSTS),
/* harmony export */   jF: () => (/* binding */ VERSION_VARIABLES),
/* harmony export */   m: () => (/* binding */ isKnownVariable),
/* harmony export */   nq: () => (/* binding */ COMPOSE_PROJECT_VARIABLES),
/* harmony export */   p5: () => (/* binding */ joinVariablesOf),
/* harmony export */   pQ: () => (/* binding */ isFreeForm),
/* harmony export */   s4: () => (/* binding */ isLoginVariable),
/* harmony export */   vz: () => (/* binding */ sourceOf)
/* harmony export */ });
/* harmony import */ var _core_inventory_value_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(19809);
/* harmony import */ var _tools_tools_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(31891);


const PREFIX = 'github_runner_cluster_';
const NODE_NAME = `${PREFIX}node_name`;
const K3S_SHA256 = `${PREFIX}native_k3s_sha256`;
const ENABLED = 'fleet_role_enabled';
const ROLLOUT = 'fleet_role_rollout';
const UPGRADE = 'fleet_role_upgrade';
const LOST_HOSTS = 'fleet_role_lost_hosts';
const PINS = 'fleet_role_clusters';
const PREVIOUS_NAME = 'fleet_role_previous_name';
const ROLE_SOURCE = 'the group';
const COMPOSE_PROJECT_VARIABLES = [
    'dir',
    'compose_project',
    'compose_files',
    'container_name',
    'agent_container_name',
    'docker_context',
];
const COLLECTION_VARIABLES = [
    'group',
    'role_controller',
    'max_servers',
    'api_port',
    'datastore',
    'tailnet_domain',
    'node_role',
    'node_mode',
    'bootstrap',
    'server_url',
    'tls_sans',
    'node_name',
    'node_address',
    'voter_eligible',
    'voter_pinned',
    ...COMPOSE_PROJECT_VARIABLES,
];
const PASSWORD_VARIABLES = [
    'ansible_sudo_pass',
    'ansible_become_pass',
    'ansible_become_password',
];
const CONNECTION_VARIABLES = [
    'ansible_host',
    'ansible_port',
    'ansible_user',
    'ansible_connection',
    'ansible_become',
    'ansible_ssh_private_key_file',
    'ansible_ssh_common_args',
    'ansible_ssh_extra_args',
    'ansible_ssh_host',
    'ansible_ssh_port',
    'ansible_ssh_user',
    'ansible_private_key_file',
];
const ENDPOINT_VARIABLES = [
    'api_endpoint',
    'apiserver_endpoint',
    'k3s_registration_address',
    'k3s_control_node_address',
];
const ADDRESS_VARIABLES = [
    ...['node_address', 'tailnet_domain', 'server_url', 'tls_sans', 'api_port'].map((short) => PREFIX + short),
    ...ENDPOINT_VARIABLES,
    'ansible_host',
    'api_port',
];
const FLAG_VARIABLES = ['extra_server_args', 'extra_server_init_args', 'server_config_yaml', 'k3s_server'];
const HOST_ROLE_VARIABLES = ['k3s_control_node', 'k3s_role', 'k3s_node_type'];
const VERSION_VARIABLES = [
    `${PREFIX}k3s_version`,
    'k3s_version',
    'k3s_release_version',
    'k3s_release',
    'install_k3s_version',
    'k3sVersion',
];
const KNOWN_VARIABLES = new Set([
    PINS,
    ENABLED,
    ROLLOUT,
    UPGRADE,
    LOST_HOSTS,
    PREVIOUS_NAME,
    ...COLLECTION_VARIABLES.map((short) => PREFIX + short),
    ...CONNECTION_VARIABLES,
    ...ENDPOINT_VARIABLES,
    ...FLAG_VARIABLES,
    ...HOST_ROLE_VARIABLES,
    'api_port',
    'k3s_server_location',
    'k3s_etcd_datastore',
]);
function isKnownVariable(name) {
    return KNOWN_VARIABLES.has(name);
}
function isReadVariable(name) {
    return isKnownVariable(name) || PASSWORD_VARIABLES.includes(name);
}
const LOGIN_VARIABLES = new Set([...CONNECTION_VARIABLES, ...PASSWORD_VARIABLES].filter((name) => !name.endsWith('_host')));
function isLoginVariable(name) {
    return LOGIN_VARIABLES.has(name);
}
const SENSITIVE = new Set([...FLAG_VARIABLES, 'ansible_ssh_common_args', 'ansible_ssh_extra_args']);
function isFreeForm(name) {
    return SENSITIVE.has(name);
}
function sourceOf({ name, written, source, file, line, isConfidential }) {
    const value = typeof written === 'string' ? written : (0,_core_inventory_value_js__WEBPACK_IMPORTED_MODULE_0__/* .show */ .WU)(written);
    const isSecret = isFreeForm(name) || isConfidential;
    return { file, line, source, value, shown: isSecret ? null : value };
}
function joinVariablesOf({ sources, tool }) {
    if (!sources.has(ROLE_SOURCE))
        return { address: `${PREFIX}server_url`, port: `${PREFIX}api_port` };
    return {
        address: ENDPOINT_VARIABLES.find((name) => sources.has(name)) ?? _tools_tools_js__WEBPACK_IMPORTED_MODULE_1__/* .TOOLS */ .It[tool].endpointVariable,
        port: 'api_port',
    };
}
function isGlobal(variable) {
    return variable?.group === 'all';
}


/***/ }),

/***/ 40931:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   I1: () => (/* binding */ ownWords),
/* harmony export */   a6: () => (/* binding */ NOT_SHOWN),
/* harmony export */   dz: () => (/* binding */ InputError),
/* harmony export */   yu: () => (/* binding */ quoting)
/* harmony export */ });
/* unused harmony export Quoting */
const NOT_SHOWN = '(not shown)';
class Quoting {
    #words;
    #inserts;
    constructor(words, inserts) {
        this.#words = words;
        this.#inserts = inserts;
    }
    text(isSecret = () => true) {
        const inserts = this.#inserts.map((insert) => {
            if (insert instanceof Quoting)
                return insert.text(isSecret);
            return typeof insert === 'string' && isSecret(insert) ? NOT_SHOWN : insert;
        });
        return String.raw({ raw: this.#words }, ...inserts);
    }
}
function quoting(words, ...inserts) {
    return new Quoting(words, inserts);
}
function ownWords(text) {
    return new Quoting([text], []);
}
class InputError extends Error {
    wording;
    constructor(wording) {
        const message = wording instanceof Quoting ? wording : ownWords(wording);
        super(message.text());
        this.wording = message;
    }
}


/***/ }),

/***/ 19809:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   CT: () => (/* binding */ Vaulted),
/* harmony export */   Ej: () => (/* binding */ textsIn),
/* harmony export */   WU: () => (/* binding */ show),
/* harmony export */   __: () => (/* binding */ Budget),
/* harmony export */   sp: () => (/* binding */ InventoryParseError),
/* harmony export */   wj: () => (/* binding */ isValueMap)
/* harmony export */ });
/* harmony import */ var _core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(38758);
/* harmony import */ var _quoting_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(40931);


class Vaulted {
    envelope;
    constructor(envelope) {
        this.envelope = envelope;
    }
    toJSON() {
        return '<encrypted>';
    }
}
function isValueMap(value) {
    return typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Vaulted);
}
function textsIn(value) {
    if (typeof value === 'string' || typeof value === 'number')
        return [String(value).trim()];
    return Array.isArray(value) || isValueMap(value) ? Object.values(value).flatMap(textsIn) : [];
}
const MAX_SHOWN_LENGTH = 300;
function show(value) {
    const text = JSON.stringify(value);
    return text.length > MAX_SHOWN_LENGTH ? `${text.slice(0, MAX_SHOWN_LENGTH)}…` : text;
}
class InventoryParseError extends _quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .InputError */ .dz {
    code;
    line;
    constructor(code, message, line) {
        super(message);
        this.code = code;
        this.line = line;
    }
}
class Budget {
    #remaining = 600_000;
    get isSpent() {
        return this.#remaining < 0;
    }
    spend(tokens, line) {
        this.#remaining -= tokens;
        if (this.#remaining >= 0)
            return;
        throw new InventoryParseError('too-big', (0,_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .quoting */ .yu) `the inventory and variables files together exceed 600,000 YAML or INI tokens after expanding aliases and ranges. Move what hosts share to group_vars, or select a smaller inventory with the ${(0,_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .ownWords */ .I1)((0,_core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_0__/* .option */ .uK)('inventory'))}`, line);
    }
}


/***/ }),

/***/ 64887:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Fw: () => (/* binding */ withoutNames),
/* harmony export */   _4: () => (/* binding */ warnAboutFile),
/* harmony export */   hD: () => (/* binding */ locationOf),
/* harmony export */   w4: () => (/* binding */ withLocation)
/* harmony export */ });
/* unused harmony export PROBLEM_CODES */
const PROBLEM_CODES = (/* unused pure expression or super */ null && ([
    'no-inventory',
    'several-inventories',
    'no-cluster',
    'unclear-roles',
    'no-such-group',
    'no-hosts',
    'unreadable-file',
    'not-read',
    'unread-inventory',
    'unread-variables',
    'bad-syntax',
    'bad-structure',
    'duplicate-key',
    'bad-range',
    'bad-host-name',
    'group-loop',
    'group-as-host',
    'undefined-group',
    'vault-locked',
    'too-big',
    'bad-value',
    'bad-join-url',
    'unresolved-template',
    'misspelt-variable',
    'setting-differs',
    'unknown-role',
    'many-bootstraps',
    'agent-bootstraps',
    'bootstrap-joins-elsewhere',
    'pinned-agent',
    'lost-server',
    'other-groups',
    'no-servers',
    'even-servers',
    'sqlite-servers',
    'external-database',
    'new-first-server',
    'other-runtime',
    'servers-stay',
    'etcd-lan-address',
    'nothing-to-join',
    'joins-itself',
    'duplicate-node-name',
    'bad-node-name',
    'host-in-two-clusters',
    'same-machine',
    'address-reused',
]));
function warnAboutFile(file, { code, message }) {
    return { code, message, namesFile: true, file, line: null, hosts: [] };
}
function locationOf({ file, line }) {
    return file === null || line === null ? file : `${file}:${line}`;
}
function withLocation(problem) {
    const location = problem.namesFile ? null : locationOf(problem);
    return location === null ? problem.message : `${location}: ${problem.message}`;
}
const NAME = /\w+(?:[.-]\w+)*/g;
function withoutNames(message, names) {
    return message.replace(NAME, (word) => (names.includes(word) ? '\0' : word));
}


/***/ }),

/***/ 85881:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  TH: () => (/* binding */ advise),
  Xs: () => (/* binding */ adviseInWords),
  td: () => (/* binding */ appendCommands),
  $H: () => (/* binding */ hasCommands),
  i5: () => (/* binding */ inlineCommands),
  TQ: () => (/* binding */ introduceMove),
  wD: () => (/* binding */ withCause),
  hv: () => (/* binding */ withFallback)
});

// EXTERNAL MODULE: ./lib/core/fleet/variables.js
var variables = __webpack_require__(71185);
// EXTERNAL MODULE: ./lib/core/fleet/topology/assign-roles.js
var assign_roles = __webpack_require__(16579);
// EXTERNAL MODULE: ./lib/core/fleet/topology/role-edit.js
var role_edit = __webpack_require__(77799);
;// CONCATENATED MODULE: ./lib/core/fleet/topology/move-edit.js



const BOOTSTRAP = `${variables/* PREFIX */.H3}bootstrap`;
function describeMoveEdit(cluster, { host, to, lost }, allLost = []) {
    const leaving = [...new Set([...allLost, host])];
    const oldServer = cluster.hosts.find(({ name, role }) => name === host && role === 'server');
    const newServer = cluster.hosts.find(({ name, role }) => name === to && role === 'agent');
    const edits = [];
    if (oldServer !== undefined)
        edits.push(giveRole(cluster, oldServer, 'agent'));
    if (newServer !== undefined)
        edits.push(giveRole(cluster, newServer, 'server'));
    if (oldServer !== undefined && newServer !== undefined)
        edits.push(...keepBootstrap(cluster, oldServer, newServer, leaving));
    if (lost)
        edits.push(declareLost(cluster, leaving));
    return [...Map.groupBy(edits, ({ file }) => file)]
        .map(([file, group]) => `in ${file ?? 'the inventory'}, ${group.map((edit) => edit.instruction).join(', and ')}`)
        .join('; ');
}
function giveRole({ hosts }, host, role) {
    const variable = (0,role_edit/* roleVariableFor */.C)(host, role);
    if (variable !== null)
        return setOnHost(host, variable.name, variable.value);
    const groupOf = (each) => each?.sources.get(variables/* ROLE_SOURCE */.Zh)?.value;
    const target = groupOf(hosts.find((each) => each.role === role)) ?? `a group of ${role}s`;
    return { file: host.location.file, instruction: `move ${host.name} from ${groupOf(host)} to the end of ${target}` };
}
function keepBootstrap({ hosts, settings }, oldServer, newServer, leaving) {
    const survivor = hosts.find((host) => host.role === 'server' && !leaving.includes(host.name));
    if (survivor === undefined || settings === null)
        return [];
    if (oldServer.declaredBootstrap === true)
        return [setOnHost(oldServer, BOOTSTRAP, false), setOnHost(survivor, BOOTSTRAP, true)];
    if (newServer.sources.has(variables/* ROLE_SOURCE */.Zh))
        return [];
    const roles = new Map([
        [oldServer, 'agent'],
        [newServer, 'server'],
    ]);
    const edited = hosts.map((host) => ({ ...host, nodeRole: roles.get(host) ?? host.nodeRole }));
    return (0,assign_roles/* assignRoles */.L)(edited, settings).bootstrap?.name === newServer.name ? [setOnHost(survivor, BOOTSTRAP, true)] : [];
}
function setOnHost(host, name, value) {
    const current = host.sources.get(name);
    const isOwn = current?.source === `host ${host.name}` || current?.source.includes('host_vars/') === true;
    const file = (isOwn ? current?.file : null) ?? host.location.file;
    if (!isIni(file))
        return { file, instruction: `set \`${name}: ${value}\` on ${host.name}` };
    const written = typeof value === 'string' ? value : value ? 'True' : 'False';
    return { file, instruction: `set \`${name}=${written}\` on ${host.name}` };
}
function declareLost({ hosts, lostHosts = [] }, added) {
    const findSource = (variable) => hosts.flatMap(({ sources }) => sources.get(variable) ?? [])[0];
    const list = findSource(variables/* LOST_HOSTS */.jA);
    const file = (list ?? findSource(variables/* ENABLED */.ez))?.file ?? null;
    const names = JSON.stringify([...lostHosts, ...added]);
    const line = isIni(file) ? `${variables/* LOST_HOSTS */.jA}=${names}` : `${variables/* LOST_HOSTS */.jA}: ${names}`;
    return { file, instruction: list === undefined ? `add \`${line}\` next to ${variables/* ENABLED */.ez}` : `set \`${line}\`` };
}
function isIni(file) {
    return file !== null && !/\.(?:ya?ml|json)$|(?:^|\/)(?:group|host)_vars\//.test(file);
}

// EXTERNAL MODULE: ./lib/core/messages/workflow-form.js
var workflow_form = __webpack_require__(70458);
// EXTERNAL MODULE: ./lib/core/operations/remedy.js
var operations_remedy = __webpack_require__(63412);
;// CONCATENATED MODULE: ./lib/core/operations/advice.js



function advise(text, ...actions) {
    return { text, remedy: actions.length === 0 ? operations_remedy/* MANUAL */.vE : { actions }, shown: actions };
}
function adviseInWords(text, ...actions) {
    return { ...advise(text, ...actions), shown: [], described: actions };
}
function withFallback(advice, ...fallback) {
    return { ...advice, remedy: { ...advice.remedy, fallback } };
}
function withCause(cause, advice) {
    const prependCause = (rest = '') => (rest === '' ? cause : `${cause} ${rest}`);
    return { ...advice, cause: prependCause(advice.cause), text: prependCause(advice.text) };
}
function hasCommands({ shown }) {
    return shown.some(operations_remedy/* isCommand */.y9);
}
function inlineCommands(advice) {
    const { text, remedy, shown } = advice;
    if (!hasCommands(advice))
        return { message: text, remedy, advice };
    return { message: appendCommands(text, (0,operations_remedy/* formatActionCommands */._5)(shown)), remedy, advice };
}
function appendCommands(text, commands) {
    return `${dropColonAfterRun(text)} ${(0,operations_remedy/* quoteFixCommands */.od)(commands)}.`;
}
function introduceMove(cluster, move, lead, allLost = []) {
    if ((0,workflow_form/* currentWorkflow */.Tw)() === null)
        return lead;
    const edit = `merge a pull request in which ${move.to} replaces ${move.host}: ${describeMoveEdit(cluster, move, allLost)}.`;
    return `${edit} To have that edit written for you, run${lead.endsWith(':') ? ':' : ''}`;
}
function dropColonAfterRun(text) {
    return text.endsWith('run:') ? text.slice(0, -1) : text;
}


/***/ }),

/***/ 35383:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   AU: () => (/* binding */ fold),
/* harmony export */   Fb: () => (/* binding */ describeWhereToRun),
/* harmony export */   IH: () => (/* binding */ textBlocks),
/* harmony export */   L: () => (/* binding */ commandBlock),
/* harmony export */   NP: () => (/* binding */ backgroundLine),
/* harmony export */   TE: () => (/* binding */ omitShownItems),
/* harmony export */   ZV: () => (/* binding */ listBlocks),
/* harmony export */   c0: () => (/* binding */ retryBlock),
/* harmony export */   jC: () => (/* binding */ FOLDS),
/* harmony export */   oZ: () => (/* binding */ lineText),
/* harmony export */   xY: () => (/* binding */ prefixLabel)
/* harmony export */ });
/* harmony import */ var _core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(70458);

const FOLDS = ['The plan', 'Background'];
function textBlocks(lines) {
    return lines.length === 0 ? [] : [{ kind: 'text', lines }];
}
function listBlocks(title, items) {
    return items.length === 0 ? [] : [{ kind: 'list', title, items }];
}
function fold(blocks, title = 'Background') {
    return blocks.map((block) => ({ fold: title, ...block }));
}
function backgroundLine(text) {
    return { code: null, text, isBackground: true };
}
function commandBlock(title, lines) {
    return { kind: 'preformatted', isCommand: true, title, lines };
}
function retryBlock(lead, command, retry = { options: '', withheld: [] }) {
    const { options, withheld } = retry;
    const title = withheld.length === 0 ? `${lead} run:` : `${lead} run this with your ${withheld.join(' and ')}:`;
    return commandBlock(title, [`${command} ${options}`.trimEnd()]);
}
function describeWhereToRun(commands, index) {
    const host = commands[index]?.host ?? null;
    if (host !== null)
        return [`# on ${host}`];
    if ((0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .currentWorkflow */ .Tw)() !== null)
        return index > 0 && commands[index - 1]?.host === null ? [] : [`# ${_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .IN_TERMINAL */ .$0}`];
    const previousHost = commands[index - 1]?.host ?? null;
    return previousHost === null ? [] : ['# in the fleet repository'];
}
function lineText(line) {
    if (typeof line === 'string')
        return line;
    return prefixLabel(line, line.code === null ? line.text : `${line.text} [${line.code}]`);
}
function prefixLabel({ label }, text) {
    return label === undefined ? text : `${label}: ${text}`;
}
function omitShownItems(items, shownLines) {
    const shown = shownLines.filter((line) => typeof line !== 'string');
    return items.filter(({ code, text }) => !shown.some((line) => line.code === code && line.text === text));
}


/***/ }),

/***/ 49276:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   O0: () => (/* binding */ encodePath),
/* harmony export */   b1: () => (/* binding */ LIMITS),
/* harmony export */   l6: () => (/* binding */ toMarkdown),
/* harmony export */   xv: () => (/* binding */ truncate)
/* harmony export */ });
/* harmony import */ var _core_messages_problem_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(64887);
/* harmony import */ var _block_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(35383);
/* harmony import */ var _escape_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(97526);
/* harmony import */ var _workflow_advice_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(62433);




const LIMITS = {
    checkRun: 60_000,
    issue: 60_000,
    jobSummary: 1_000_000,
};
const ROW_LIMITS = [10_000, 1_000, 200, 50, 10, 3, 0];
function toMarkdown(blocks, bytes, docs, source = null) {
    const shown = (0,_workflow_advice_js__WEBPACK_IMPORTED_MODULE_2__/* .withWorkflowAdvice */ .C)(blocks, { linksForm: true });
    const byFold = Map.groupBy(shown, ({ fold }) => fold);
    let text = '';
    for (const maxRows of ROW_LIMITS) {
        const parts = [undefined, ..._block_js__WEBPACK_IMPORTED_MODULE_0__/* .FOLDS */ .jC].flatMap((title) => {
            const content = byFold
                .get(title)
                ?.map((block) => renderBlock(block, maxRows, { docs, source }))
                .join('\n\n');
            if (content === undefined)
                return [];
            return title === undefined ? content : `<details>\n<summary>${title}</summary>\n\n${content}\n\n</details>`;
        });
        text = parts.join('\n\n');
        if (Buffer.byteLength(text) <= bytes)
            return text;
    }
    return truncate(text, bytes);
}
function truncate(text, bytes) {
    if (Buffer.byteLength(text) <= bytes)
        return text;
    const start = Buffer.from(text).subarray(0, bytes - Buffer.byteLength(' …'));
    const whole = start.toString().replace(/\uFFFD+$/, '');
    const words = whole.replace(/\s+\S*$/, '');
    return words.length > whole.length / 2 ? `${words} …` : `${whole}…`;
}
function renderBlock(block, maxRows, targets) {
    switch (block.kind) {
        case 'heading':
            return `### ${(0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .code */ .aY)(block.text)}`;
        case 'text':
            return renderText(block, targets);
        case 'preformatted':
            return renderPreformatted(block, maxRows);
        case 'list':
            return renderList(block, maxRows, targets);
        case 'table':
            return renderTable(block, maxRows);
    }
}
function renderText(block, targets) {
    const isChoice = (line) => typeof line !== 'string' && line.isChoice === true;
    const lines = block.lines.flatMap((line) => (isChoice(line) ? [] : renderSummaryLine(line, targets)));
    const choices = block.lines.filter(isChoice).map((item) => renderListItem(item, targets));
    if (!block.hasHeadline)
        return [lines.join('  \n'), '', ...choices].join('\n').trimEnd();
    const [headline, ...others] = lines;
    const body = others.length > 1 ? others.map((line) => `- ${line}`) : others;
    return [headline ? `**${headline}**` : '', '', ...body].join('\n').trim();
}
function renderSummaryLine(line, { docs, source }) {
    if (typeof line === 'string')
        return (0,_workflow_advice_js__WEBPACK_IMPORTED_MODULE_2__/* .linkForm */ .n)((0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .outsideTable */ .WC)((0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .escapeProse */ .fd)(line)));
    const text = (0,_workflow_advice_js__WEBPACK_IMPORTED_MODULE_2__/* .linkForm */ .n)(renderWithLocationLinks(line, (0,_block_js__WEBPACK_IMPORTED_MODULE_0__/* .prefixLabel */ .xY)(line, line.text), source));
    return (line.code === null ? text : `${text} (${renderMessageCode(line.code, docs)})`).trim();
}
function renderPreformatted({ lines, isDiff }, maxRows) {
    const shown = isDiff ? lines.slice(0, maxRows + 1) : lines;
    const escaped = shown.map((line) => line.replaceAll('`', "'"));
    const openingFence = isDiff ? '```diff' : '```text';
    return [openingFence, ...escaped, '```', ...describeOmittedRows(lines.length - shown.length)].join('\n');
}
function renderListItem(item, { docs, source }) {
    const prefix = item.code === null ? '' : `${renderMessageCode(item.code, docs)}: `;
    const text = (0,_workflow_advice_js__WEBPACK_IMPORTED_MODULE_2__/* .linkForm */ .n)(renderWithLocationLinks(item, item.lead ?? item.text, source));
    return `- ${prefix}${text}${renderCommands(item)}`;
}
function renderList({ title, items }, maxRows, targets) {
    const lines = items.slice(0, maxRows).map((item) => renderListItem(item, targets));
    return [`**${title}**`, '', ...lines, ...describeOmittedRows(items.length - maxRows)].join('\n');
}
function renderTable({ title, isExpanded, head, rows, keyRows = [] }, maxRows) {
    const indexesByPriority = [...new Set([...keyRows, ...rows.keys()])];
    const keptIndexes = new Set(indexesByPriority.slice(0, maxRows));
    const keptRows = rows.filter((_, index) => keptIndexes.has(index));
    return [
        isExpanded ? '<details open>' : '<details>',
        `<summary>${title}</summary>`,
        '',
        renderRow(head),
        renderRow(head.map(() => '---')),
        ...keptRows.map((cells) => renderRow(cells.map(_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .escapeProse */ .fd))),
        '',
        ...describeOmittedRows(rows.length - maxRows),
        '</details>',
    ].join('\n');
}
function renderRow(cells) {
    return `| ${cells.join(' | ')} |`;
}
function renderCommands({ commands = [] }) {
    if (commands.length === 0)
        return '';
    const lines = commands.flatMap(({ command }, index) => [...(0,_block_js__WEBPACK_IMPORTED_MODULE_0__/* .describeWhereToRun */ .Fb)(commands, index), command]);
    return ['', '```sh', ...lines.map((line) => (0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .escapeInvisible */ .ts)(line)), '```'].join('\n  ');
}
function describeOmittedRows(rows) {
    return rows > 0 ? [`_and ${rows} more_`] : [];
}
function renderMessageCode(messageCode, docs) {
    return docs === null ? `**${messageCode}**` : `[**${messageCode}**](${docs}#${messageCode})`;
}
function renderWithLocationLinks({ locations = [], url }, text, source) {
    if (url !== undefined) {
        const label = url.slice(url.lastIndexOf('/') + 1);
        return (0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .escapeProseWithLinks */ .Y2)(text.replace(url, label), new Map([[label, url]]));
    }
    const links = locations.flatMap((location) => buildLink(location, text, source) ?? []);
    const urlsByLabel = new Map(links.map(({ label, url }) => [label, url]));
    const markdown = (0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .outsideTable */ .WC)((0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .escapeProseWithLinks */ .Y2)(text, urlsByLabel));
    const [first] = links;
    if (first === undefined || markdown.includes(first.url))
        return markdown;
    return `${markdown} [${(0,_escape_js__WEBPACK_IMPORTED_MODULE_1__/* .code */ .aY)(first.label)}](${first.url})`;
}
function buildLink(location, text, source) {
    const { file, line, commit } = location;
    if (source === null || file === null)
        return null;
    const fragment = line === null ? '' : `#L${line}`;
    const url = `${source.repositoryUrl}/blob/${commit ?? source.commit}/${encodePath(file)}${fragment}`;
    const fileAndLine = (0,_core_messages_problem_js__WEBPACK_IMPORTED_MODULE_3__/* .locationOf */ .hD)(location) ?? file;
    return { label: text.includes(fileAndLine) ? fileAndLine : file, url };
}
function encodePath(path) {
    return encodeURIComponent(path.toWellFormed()).replaceAll('%2F', '/').replaceAll('(', '%28').replaceAll(')', '%29');
}


/***/ }),

/***/ 62433:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   C: () => (/* binding */ withWorkflowAdvice),
/* harmony export */   n: () => (/* binding */ linkForm)
/* harmony export */ });
/* harmony import */ var _core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(70458);
/* harmony import */ var _core_operations_advice_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(85881);
/* harmony import */ var _core_operations_remedy_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(63412);
/* harmony import */ var _core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(50954);
/* harmony import */ var _block_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(35383);





const HOW_TO_REVERT = 'To revert an edit, press "Revert" on its merged pull request, and merge that.';
function withWorkflowAdvice(blocks, { linksForm = false } = {}) {
    const workflow = (0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .currentWorkflow */ .Tw)();
    if (workflow === null)
        return blocks;
    const worded = blocks.map(wordCommands);
    const texts = worded.map(textOf);
    const text = texts.join('\n');
    const first = texts.findIndex((each) => listDirections(workflow, each, linksForm).length > 0);
    const directions = (0,_block_js__WEBPACK_IMPORTED_MODULE_3__/* .textBlocks */ .IH)(listDirections(workflow, text, linksForm));
    const reverts = /\brevert (?:its?|that|the)\b/.test(text) ? (0,_block_js__WEBPACK_IMPORTED_MODULE_3__/* .fold */ .AU)((0,_block_js__WEBPACK_IMPORTED_MODULE_3__/* .textBlocks */ .IH)([HOW_TO_REVERT])) : [];
    return [...worded.toSpliced(first + 1, 0, ...directions), ...(linksForm ? reverts : [])];
}
function linkForm(markdown) {
    const formUrl = (0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .currentWorkflow */ .Tw)()?.formUrl;
    const pieces = markdown.matchAll(new RegExp(`${_core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_4__/* .CODE_SPAN */ .$p}|${_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .FORM_MENTION */ .UW.source}`, 'g'));
    const mention = [...pieces].find(({ groups }) => groups?.fence === undefined);
    if (formUrl === undefined || mention === undefined)
        return markdown;
    const { index, 0: words } = mention;
    return `${markdown.slice(0, index)}[${words}](${formUrl})${markdown.slice(index + words.length)}`;
}
function wordCommands(block) {
    if (block.kind === 'list')
        return { ...block, items: block.items.map(wordItem) };
    if (block.kind !== 'text')
        return block;
    return { ...block, lines: block.lines.map((line) => (typeof line === 'string' ? line : wordItem(line))) };
}
function wordItem(item) {
    const { commands = [], lead, ...rest } = item;
    if (!commands.some(_core_operations_remedy_js__WEBPACK_IMPORTED_MODULE_2__/* .canRunFromForm */ .Sc))
        return item;
    return lead === undefined ? { ...rest, text: (0,_core_operations_advice_js__WEBPACK_IMPORTED_MODULE_1__/* .appendCommands */ .td)(item.text, commands) } : rest;
}
function textOf(block) {
    const lineToText = (line) => (typeof line === 'string' ? line : line.text);
    if (block.kind === 'list')
        return block.items.map(lineToText).join('\n');
    if (block.kind === 'text')
        return block.lines.map(lineToText).join('\n');
    return block.kind === 'table' ? block.rows.flat().join('\n') : '';
}
function listDirections({ formUrl, fileUrl }, text, linksForm) {
    const lines = [];
    if (_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .FORM_MENTION */ .UW.test(text)) {
        if (!linksForm)
            lines.push(`The workflow's form is under "Run workflow" at ${formUrl}.`);
        lines.push(...(0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .describeFields */ .VO)(text));
    }
    if (text.includes(_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .IN_WORKFLOW_FILE */ .rJ)) {
        const how = `The workflow file is ${fileUrl}. After an edit, start a new run, because a re-run uses the old file.`;
        lines.push({ code: null, text: how, url: fileUrl });
    }
    return lines;
}


/***/ }),

/***/ 46348:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   q: () => (/* binding */ adviseOnLayout),
/* harmony export */   z: () => (/* binding */ checkInputNames)
/* harmony export */ });
/* harmony import */ var _core_fleet_topology_intended_variable_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(97590);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(32789);
/* harmony import */ var _core_messages_manual_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(24604);
/* harmony import */ var _core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(38758);




function checkInputNames(names, read) {
    const lettersOf = (name) => name.replace(/[-_]/g, '');
    const errors = names.flatMap((name) => {
        if (read(name) === '' || _core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .OPTION_NAMES */ .TM.some((each) => each === name))
            return [];
        const cause = `There is no ${(0,_core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .optionNoun */ .Ev)()} ${name}.`;
        if (name === 'layout')
            return `${cause} ${adviseOnLayout()}`;
        const intended = _core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .OPTION_NAMES */ .TM.find((each) => (0,_core_fleet_topology_intended_variable_js__WEBPACK_IMPORTED_MODULE_0__/* .isOneTypo */ .j)(lettersOf(name), lettersOf(each)));
        if (name.includes('-'))
            return `${cause} ${intended ? `Did you mean ${intended}?` : `See ${(0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_1__/* .manualLink */ .RV)('docs/reference/inputs.md')}.`}`;
        if (intended === undefined || read(intended) === read(name))
            return [];
        return `${cause} Did you mean ${intended}? If INPUT_${name.toUpperCase()} is a variable of your job, rename it.`;
    });
    if (errors.length > 0)
        throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_3__/* .UserError */ .yo(errors.join(' '));
}
function adviseOnLayout() {
    return `To keep the roles, replace the value groups with ${(0,_core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .bareOption */ .kx)('server-groups')} and ${(0,_core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .bareOption */ .kx)('agent-groups')}, or ordered with the variable github_runner_cluster_group. Remove the value auto.`;
}


/***/ }),

/***/ 75691:
/***/ ((__webpack_module__, __webpack_exports__, __webpack_require__) => {

__webpack_require__.a(__webpack_module__, async (__webpack_handle_async_dependencies__, __webpack_async_result__) => { try {
__webpack_require__.r(__webpack_exports__);
/* harmony import */ var _adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(64800);
/* harmony import */ var _adapters_github_toolkit_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(69636);
/* harmony import */ var _cli_main_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(95670);
/* harmony import */ var _cli_node_version_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(35925);




for (const stream of [process.stdout, process.stderr])
    stream.on('error', () => { });
function isAtTerminal() {
    const isAction = Object.entries(process.env).some(([name, value]) => value && (/^GITHUB_(?:ACTIONS|EVENT_NAME)$/.test(name) || name === 'INPUT_MODE'));
    return process.stdout.isTTY === true && !isAction;
}
const args = process.argv.slice(2);
const unsupported = (0,_cli_node_version_js__WEBPACK_IMPORTED_MODULE_2__/* .describeUnsupportedNodeJs */ .S)();
if (args.length > 0) {
    process.exitCode = await (0,_cli_main_js__WEBPACK_IMPORTED_MODULE_1__/* .runCli */ .a)(args);
}
else if (isAtTerminal()) {
    process.exitCode = await (0,_cli_main_js__WEBPACK_IMPORTED_MODULE_1__/* .runCli */ .a)(['--help']);
}
else if (unsupported === null) {
    const { runAction } = await Promise.all(/* import() */[__webpack_require__.e(119), __webpack_require__.e(260), __webpack_require__.e(317), __webpack_require__.e(905)]).then(__webpack_require__.bind(__webpack_require__, 64905));
    process.exitCode = await runAction();
}
else {
    await (0,_adapters_github_toolkit_js__WEBPACK_IMPORTED_MODULE_3__/* .loadToolkit */ .fl)();
    (0,_adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_0__/* .processLogger */ .k0)().error(unsupported);
    process.exitCode = 1;
}

__webpack_async_result__();
} catch(e) { __webpack_async_result__(e); } }, 1);

/***/ }),

/***/ 85327:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Q1: () => (/* binding */ PASSWORD_PROMPTS),
/* harmony export */   T2: () => (/* binding */ listPasswordPrompts),
/* harmony export */   bI: () => (/* binding */ PATH_OPTIONS),
/* harmony export */   su: () => (/* binding */ isRepeatable)
/* harmony export */ });
/* harmony import */ var _core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(97526);
/* harmony import */ var _paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(46013);


const PATH_OPTIONS = [
    'ssh-config',
    'ssh-private-key',
    'ssh-known-hosts',
    'vault-password-file',
    'become-password-file',
];
const SECRETS = ['token', 'vault-password', 'command'];
const PASSWORD_PROMPTS = [
    { kind: 'vault', shortFlag: '-J', replaces: ['vault-password', 'vault-password-file'] },
    { kind: 'become', shortFlag: '-K', replaces: ['become-password-file'] },
];
function listPasswordPrompts(options) {
    const isWithheld = (name) => Boolean(options[name] && !isRepeatable(name, options[name]));
    const flags = [];
    for (const { kind, replaces } of PASSWORD_PROMPTS) {
        const prompt = `ask-${kind}-pass`;
        if (replaces.some(isWithheld) || options[prompt] === 'true')
            flags.push(`--${prompt}`);
    }
    return flags;
}
const URL_WITH_CREDENTIALS = /^https?:\/\/(?:[^/]*@|.*\?)|:\/\/[^/]*:[^/]*@/i;
const PIPE = /^\/(?:dev\/(?:fd\/|stdin)|proc\/)/;
function isRepeatable(name, value) {
    if (SECRETS.includes(name) || URL_WITH_CREDENTIALS.test(value.trim()) || (0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeInvisible */ .ts)(value) !== value)
        return false;
    if (!PATH_OPTIONS.includes(name))
        return true;
    if (value === '/dev/null' || (name === 'ssh-config' && value === 'none'))
        return true;
    return !PIPE.test(value) && (0,_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .isFile */ .fo)((0,_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .absolutePath */ .Hi)(value));
}


/***/ }),

/***/ 46013:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Hi: () => (/* binding */ absolutePath),
/* harmony export */   Zd: () => (/* binding */ pathToRoot),
/* harmony export */   fo: () => (/* binding */ isFile)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_os__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48161);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(76760);



function absolutePath(path, directory = process.cwd()) {
    return (0,node_path__WEBPACK_IMPORTED_MODULE_2__.resolve)(directory, path.replace(/^~(?=\/|$)/, node_os__WEBPACK_IMPORTED_MODULE_1__.homedir));
}
function isFile(path) {
    return (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path) && (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(path).isFile();
}
function pathToRoot(path) {
    if ((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)(path, '.git')))
        return [path];
    const parents = path === (0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path) ? [] : pathToRoot((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path));
    return parents.length === 0 ? [] : [path, ...parents];
}


/***/ })

};
