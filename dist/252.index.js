export const id = 252;
export const ids = [252];
export const modules = {

/***/ 52337:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F: () => (/* binding */ readAnsibleConfig),
/* harmony export */   f: () => (/* binding */ isFile)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var _paths_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(79866);



function readAnsibleConfig(starts, logger) {
    const personalFiles = [(0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)('~/.ansible.cfg'), '/etc/ansible/ansible.cfg'];
    const file = findConfigFile(starts, personalFiles, logger);
    const values = parseConfig(file === undefined ? '' : (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.readFileSync)(file, 'utf8'));
    return (key, section = 'defaults') => {
        const variable = `ANSIBLE_${key.toUpperCase()}`;
        const override = process.env[variable];
        if (override)
            return { value: override, path: (0,_paths_js__WEBPACK_IMPORTED_MODULE_2__/* .absolutePath */ .Hi)(override), source: variable, isTrusted: true };
        const value = values.get(`${section}.${key}`);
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
        if (!isFile(path))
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
function isFile(path) {
    return (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path) && (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.statSync)(path).isFile();
}
function parseConfig(text) {
    const values = new Map();
    let section = '';
    for (const line of text.split(/\r?\n/)) {
        section = /^\s*\[([^\]]+)\]/.exec(line)?.[1] ?? section;
        const [, key, value = ''] = /^\s*(\w+)\s*[=:](.*)$/.exec(line.replace(/\s;.*/, '')) ?? [];
        const unquoted = value.trim().replace(/^(["'])(.*)\1$/, '$2');
        if (key !== undefined)
            values.set(`${section}.${key.toLowerCase()}`, unquoted);
    }
    return values;
}


/***/ }),

/***/ 31252:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   printSuggestions: () => (/* binding */ printSuggestions)
/* harmony export */ });
/* harmony import */ var _bomb_sh_tab__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(35380);
/* harmony import */ var _preflight_check_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(43719);
/* harmony import */ var _settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(96955);
/* harmony import */ var _given_options_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(77064);
/* harmony import */ var _init_network_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(2895);
/* harmony import */ var _program_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(52080);
/* harmony import */ var _script_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(12890);







const PATHS = [..._given_options_js__WEBPACK_IMPORTED_MODULE_3__/* .PATH_OPTIONS */ .bI, 'inventory', 'playbook-dir', 'repository'];
const CHOICES = {
    drain: _settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .DRAIN_MODES */ .Mg,
    rollout: ['all', 'none'],
    network: Object.keys(_init_network_js__WEBPACK_IMPORTED_MODULE_4__/* .NETWORKS */ .Of),
    'ignore-preflight': _preflight_check_js__WEBPACK_IMPORTED_MODULE_1__/* .IGNORABLE_CHECKS */ .OO,
};
function printSuggestions(args) {
    const words = joinQuoted(args);
    const program = (0,_program_js__WEBPACK_IMPORTED_MODULE_5__/* .createProgram */ .rC)(() => { });
    const help = program.createHelp();
    const options = help.visibleOptions(program);
    const current = words.at(-1) ?? '';
    const earlier = words.slice(0, -1).filter((word) => !/^(?:=$|--[\w-]+=)/.test(word));
    const [, inlineFlag, typedValue = current] = /^(--[\w-]+)=(.*)$/s.exec(current) ?? [];
    const flag = current.startsWith('-') ? inlineFlag : earlier.at(-1);
    const pending = options.find(({ long, short }) => flag !== undefined && (flag === long || flag === short));
    if (/-.*=/s.test(current) && typedValue.includes('=')) {
        printDirective('ShellCompDirectiveError');
        return;
    }
    if (PATHS.includes(pending?.name() ?? '')) {
        printDirective('ShellCompDirectiveDefault');
        return;
    }
    const addOptions = (target, command, extraNames) => {
        const names = [...(0,_program_js__WEBPACK_IMPORTED_MODULE_5__/* .optionsOf */ .cz)(command), ...extraNames];
        for (const option of options.filter((each) => names.includes(each.name()))) {
            const name = option.name();
            const alias = option.short?.slice(1);
            const [firstSentence = ''] = (0,_program_js__WEBPACK_IMPORTED_MODULE_5__/* .describeOption */ .ti)(command, option).split(/\.(?: |$)/);
            const takesValue = option.required || (option === pending && name in CHOICES);
            if (takesValue)
                target.option(name, firstSentence, offer(listChoices(name, typedValue)), alias);
            else
                target.option(name, firstSentence, alias);
        }
    };
    const root = new _bomb_sh_tab__WEBPACK_IMPORTED_MODULE_0__/* .RootCommand */ .kk();
    addOptions(root, 'plan', ['help', 'version']);
    for (const command of help.visibleCommands(program))
        addOptions(root.command(command.name(), command.description()), command.name(), ['help']);
    root.commands.get('help')?.argument('command', offer([...root.commands.keys()].filter((name) => name !== 'help')));
    root.commands.get('completion')?.argument('shell', offer(_script_js__WEBPACK_IMPORTED_MODULE_6__/* .SHELLS */ .O));
    root.parse([...earlier, current]);
}
function joinQuoted(args) {
    const words = [];
    for (const arg of args) {
        const isUnfinished = /\\$|^(?:--[\w-]+=)?(["'])(?!.*\1)/s.test(words.at(-1) ?? '');
        words.push(isUnfinished ? `${words.pop()} ${arg}` : arg);
    }
    return words;
}
function listChoices(option, typedValue) {
    const choices = CHOICES[option] ?? [];
    if (option !== 'ignore-preflight')
        return choices;
    const listed = typedValue.split(',').slice(0, -1);
    return choices.filter((choice) => !listed.includes(choice)).map((choice) => [...listed, choice].join());
}
function offer(values) {
    return (complete) => {
        for (const value of values)
            complete(value, '');
    };
}
function printDirective(name) {
    process.stdout.write(`:${_bomb_sh_tab__WEBPACK_IMPORTED_MODULE_0__/* .ShellCompDirective */ .dL[name]}\n`);
}


/***/ }),

/***/ 77064:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   G0: () => (/* binding */ givenOptions),
/* harmony export */   T2: () => (/* binding */ listPasswordPrompts),
/* harmony export */   bI: () => (/* binding */ PATH_OPTIONS),
/* harmony export */   su: () => (/* binding */ isRepeatable)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);
/* harmony import */ var _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(18297);
/* harmony import */ var _report_formats_escape_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(98662);
/* harmony import */ var _ansible_config_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(52337);
/* harmony import */ var _command_help_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(89871);
/* harmony import */ var _paths_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(79866);
/* harmony import */ var _program_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(52080);







const UNLISTED = ['layout', 'server-group', 'agent-group', 'vault-password', 'token'];
const REACHING = [..._command_help_js__WEBPACK_IMPORTED_MODULE_4__/* .GROUPS */ .f.Connection.split(' '), 'runner-selector'];
const SELECTING = [..._command_help_js__WEBPACK_IMPORTED_MODULE_4__/* .GROUPS */ .f.Inventory.split(' '), ...REACHING].filter((name) => name !== 'base-ref');
const NEVER_REPEATED = ['host', 'to', 'yes', 'confirm'];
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
function givenOptions({ mode, ...options }, usesShortOption) {
    const switches = (0,_program_js__WEBPACK_IMPORTED_MODULE_6__/* .switchNames */ .tT)();
    const spell = (name, value) => {
        if (!isRepeatable(name, value))
            return PASSWORD_PROMPTS.filter(({ replaces }) => replaces.includes(name)).map(({ shortFlag }) => shortFlag);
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
    const isPlan = (0,_operations_command_properties_js__WEBPACK_IMPORTED_MODULE_1__/* .commandNamed */ .v)(mode)?.report === 'proposal';
    const selecting = isPlan ? SELECTING.filter((name) => name !== 'ref') : SELECTING;
    return {
        forCommand(command) {
            const accepted = [...(0,_program_js__WEBPACK_IMPORTED_MODULE_6__/* .optionsOf */ .cz)(command)];
            if (command === 'move')
                accepted.push(...REACHING);
            const used = accepted.filter((name) => selecting.includes(name));
            if (used.length === 0)
                return '';
            const repeated = given.filter(({ name }) => used.includes(name) || UNLISTED.includes(name));
            return (0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .join */ .fj)(repeated.flatMap(({ words }) => words));
        },
        retry: {
            options: (0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .join */ .fj)(given.flatMap(({ words }) => words)),
            withheld: given.filter(({ words }) => words.length === 0).map(({ name }) => `--${name}`),
        },
    };
}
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
    if (SECRETS.includes(name) || URL_WITH_CREDENTIALS.test(value.trim()) || (0,_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_2__/* .escapeInvisible */ .ts)(value) !== value)
        return false;
    if (!PATH_OPTIONS.includes(name))
        return true;
    if (value === '/dev/null' || (name === 'ssh-config' && value === 'none'))
        return true;
    return !PIPE.test(value) && (0,_ansible_config_js__WEBPACK_IMPORTED_MODULE_3__/* .isFile */ .f)((0,_paths_js__WEBPACK_IMPORTED_MODULE_5__/* .absolutePath */ .Hi)(value));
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


/***/ }),

/***/ 79866:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Hi: () => (/* binding */ absolutePath),
/* harmony export */   LN: () => (/* binding */ resolvePaths),
/* harmony export */   Zd: () => (/* binding */ pathToRoot)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_os__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(48161);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(76760);
/* harmony import */ var _git_location_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(9185);
/* harmony import */ var _messages_errors_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(14853);





function absolutePath(path, directory = process.cwd()) {
    return (0,node_path__WEBPACK_IMPORTED_MODULE_2__.resolve)(directory, path.replace(/^~(?=\/|$)/, node_os__WEBPACK_IMPORTED_MODULE_1__.homedir));
}
function pathToRoot(path) {
    if ((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)(path, '.git')))
        return [path];
    const parents = path === (0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path) ? [] : pathToRoot((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path));
    return parents.length === 0 ? [] : [path, ...parents];
}
function resolvePaths(options, repository, isShortOption, logger) {
    const { isLocal, at } = (0,_git_location_js__WEBPACK_IMPORTED_MODULE_3__/* .locate */ .x)(repository || null, process.env);
    if (!isLocal)
        return {};
    let root = (0,node_path__WEBPACK_IMPORTED_MODULE_2__.basename)(at) === '.git' ? (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.realpathSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(at)) : undefined;
    const resolved = {};
    for (const name of ['inventory', 'playbook-dir']) {
        const given = options[name];
        if (!given)
            continue;
        const path = withRealParent(absolutePath(given));
        if (isPlainRelative(given)) {
            if (!(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(path))
                continue;
            const isOutsideNamedRepository = repository !== '' && pathWithin(root, path) === null;
            if (isOutsideNamedRepository)
                continue;
            const fromRoot = root === undefined ? path : (0,node_path__WEBPACK_IMPORTED_MODULE_2__.resolve)(root, given);
            const isAmbiguous = fromRoot !== path && (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(fromRoot);
            const prefersCurrentDirectory = isShortOption && name === 'inventory';
            if (isAmbiguous && !prefersCurrentDirectory) {
                logger.warning(`--${name} ${given} selects ${fromRoot}. To select ${path}, pass its absolute path.`);
                continue;
            }
        }
        const rootOfPath = pathToRoot(path).at(-1);
        const isInOtherRepository = rootOfPath !== undefined && rootOfPath !== root;
        if (isInOtherRepository && name === 'inventory' && repository === '') {
            root = rootOfPath;
            resolved.repository = rootOfPath;
        }
        const inRepository = pathWithin(root, path);
        if (inRepository === null) {
            throw new _messages_errors_js__WEBPACK_IMPORTED_MODULE_4__/* .UserError */ .yo(`${path} is not in ${root ?? 'a git repository'}. fleet-role compares commits, so --${name} must be in the fleet repository.`);
        }
        resolved[name] = inRepository;
    }
    return resolved;
}
function isPlainRelative(path) {
    return !(0,node_path__WEBPACK_IMPORTED_MODULE_2__.isAbsolute)(path) && !/^(?:~|\.\.)(?:\/|$)/.test(path);
}
function withRealParent(path) {
    return (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path)) ? (0,node_path__WEBPACK_IMPORTED_MODULE_2__.join)((0,node_fs__WEBPACK_IMPORTED_MODULE_0__.realpathSync)((0,node_path__WEBPACK_IMPORTED_MODULE_2__.dirname)(path)), (0,node_path__WEBPACK_IMPORTED_MODULE_2__.basename)(path)) : path;
}
function pathWithin(root, path) {
    if (root === undefined)
        return null;
    const names = (0,node_path__WEBPACK_IMPORTED_MODULE_2__.relative)(root, path).split(node_path__WEBPACK_IMPORTED_MODULE_2__.sep);
    return names[0] === '..' ? null : names.join('/') || '.';
}


/***/ }),

/***/ 9185:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   V: () => (/* binding */ serverUrl),
/* harmony export */   x: () => (/* binding */ locate)
/* harmony export */ });
/* harmony import */ var node_fs__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(73024);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var _messages_errors_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(14853);
/* harmony import */ var _messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(96278);




function locate(input, environment) {
    const workspace = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.resolve)(environment.GITHUB_WORKSPACE ?? '');
    const name = input ?? (environment.GITHUB_REPOSITORY || null);
    if (name === null) {
        let root = workspace;
        while (!(0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(root, '.git')) && root !== (0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(root))
            root = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(root);
        return local(root, workspace);
    }
    if (/^\w[\w-]*\/[\w.-]+$/.test(name))
        return remote(name, `${serverUrl(environment)}/${name}`);
    if (!/^[^/]+:/.test(name))
        return local((0,node_path__WEBPACK_IMPORTED_MODULE_1__.resolve)(workspace, name), name);
    const url = URL.canParse(name) ? new URL(name) : null;
    if (url !== null && hasCredentials(url)) {
        throw new _messages_errors_js__WEBPACK_IMPORTED_MODULE_3__/* .UserError */ .yo(`The ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .optionNamed */ .b7)('repository')} has credentials in its URL. Remove them. Use the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .option */ .uK)('token')} for GitHub, and an SSH key or a git credential helper for other servers.`);
    }
    return remote(name, name);
}
function hasCredentials({ username, password, protocol }) {
    return password !== '' || (username !== '' && protocol.startsWith('http'));
}
function serverUrl(environment) {
    return (environment.GITHUB_SERVER_URL || 'https://github.com').replace(/\/+$/, '');
}
function remote(name, at) {
    const advice = `Check the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .optionNamed */ .b7)('repository')} and your read access. GitHub requires a token with "permissions: contents: read". Other servers require an SSH key or a git credential helper`;
    return { name, isLocal: false, at, advice };
}
function local(folder, name) {
    const dotGit = (0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(folder, '.git');
    const at = (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)(dotGit) ? dotGit : folder;
    const advice = (0,node_fs__WEBPACK_IMPORTED_MODULE_0__.existsSync)((0,node_path__WEBPACK_IMPORTED_MODULE_1__.join)(at, 'HEAD'))
        ? 'Check the ref. If the clone is shallow, run "git fetch --unshallow" or set "fetch-depth: 0" on actions/checkout'
        : 'Run fleet-role inside the fleet repository';
    return { name, isLocal: true, at, advice };
}


/***/ })

};
