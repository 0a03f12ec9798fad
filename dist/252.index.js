export const id = 252;
export const ids = [252];
export const modules = {

/***/ 31252:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   printSuggestions: () => (/* binding */ printSuggestions)
/* harmony export */ });
/* harmony import */ var _bomb_sh_tab__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(35380);
/* harmony import */ var _core_preflight_check_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(7063);
/* harmony import */ var _core_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(19633);
/* harmony import */ var _workstation_environment_options_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(85327);
/* harmony import */ var _workstation_init_workflow_network_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(42500);
/* harmony import */ var _program_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(52080);
/* harmony import */ var _script_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(12890);







const PATHS = [..._workstation_environment_options_js__WEBPACK_IMPORTED_MODULE_3__/* .PATH_OPTIONS */ .bI, 'inventory', 'playbook-dir', 'repository'];
const CHOICES = {
    drain: _core_settings_settings_js__WEBPACK_IMPORTED_MODULE_2__/* .DRAIN_MODES */ .M,
    rollout: ['all', 'none'],
    network: Object.keys(_workstation_init_workflow_network_js__WEBPACK_IMPORTED_MODULE_4__/* .NETWORKS */ .Of),
    'ignore-preflight': _core_preflight_check_js__WEBPACK_IMPORTED_MODULE_1__/* .IGNORABLE_CHECKS */ .OO,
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
