export const id = 652;
export const ids = [652];
export const modules = {

/***/ 64800:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   $l: () => (/* binding */ maskSecret),
/* harmony export */   Z8: () => (/* binding */ terminalOptions),
/* harmony export */   k0: () => (/* binding */ processLogger),
/* harmony export */   qf: () => (/* binding */ isOnRunner)
/* harmony export */ });
/* unused harmony exports runnerLogger, terminalLogger */
/* harmony import */ var _core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(97526);
/* harmony import */ var _core_report_formats_paragraph_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(70702);
/* harmony import */ var _toolkit_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(69636);



const runnerLogger = {
    debug: (message) => (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().debug((0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message)),
    info: (message) => writeLine((0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message)),
    notice: (message, at) => (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().notice((0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message), propertiesOf(at)),
    warning: (message, at) => (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().warning((0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message), propertiesOf(at)),
    error: (message, at) => (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().error((0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message), propertiesOf(at)),
    group(name) {
        if (isGroupOpen)
            (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().endGroup();
        isGroupOpen = name !== null;
        if (name !== null)
            (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().startGroup(oneLine(name));
    },
};
let isGroupOpen = false;
const terminalLogger = {
    debug: (message) => {
        if (process.env.RUNNER_DEBUG === '1')
            process.stderr.write(`debug: ${(0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message)}\n`);
    },
    info: (message) => writeLine((0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(message)),
    notice: (message, at) => writeDiagnostic('notice', message, at),
    warning: (message, at) => writeDiagnostic('warning', message, at),
    error: (message, at) => writeDiagnostic('error', message, at),
    group(name) {
        if (name !== null)
            writeLine(oneLine(name));
    },
};
function writeLine(text) {
    process.stdout.write(`${text}\n`);
}
function writeDiagnostic(level, message, at) {
    const location = at === undefined ? '' : `${oneLine(at.file)}${at.line === null ? '' : `:${at.line}`}: `;
    const title = at?.title === undefined ? '' : `${oneLine(at.title)}: `;
    process.stderr.write(`${location}${level}: ${title}${(0,_core_report_formats_paragraph_js__WEBPACK_IMPORTED_MODULE_1__/* .layOutWithoutWrapping */ .xm)(message, terminalOptions().columns)}\n`);
}
function propertiesOf(at) {
    if (at === undefined)
        return {};
    return {
        file: at.file,
        ...(at.line === null ? {} : { startLine: at.line }),
        ...(at.title === undefined ? {} : { title: oneLine(at.title) }),
    };
}
function oneLine(text) {
    return (0,_core_report_formats_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB)(text.replace(/[\r\n]+/g, ' '));
}
function isOnRunner() {
    return process.env.GITHUB_ACTIONS === 'true';
}
function processLogger() {
    return isOnRunner() ? runnerLogger : terminalLogger;
}
function maskSecret(secret) {
    if (isOnRunner())
        (0,_toolkit_js__WEBPACK_IMPORTED_MODULE_2__/* .toolkit */ .VQ)().setSecret(secret);
}
function terminalOptions() {
    const { columns, isTTY } = process.stdout;
    return {
        columns: Math.min(columns || process.stderr.columns || 120, 120),
        colours: isTTY === true && !process.env.NO_COLOR,
    };
}


/***/ }),

/***/ 69636:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   VQ: () => (/* binding */ toolkit),
/* harmony export */   fl: () => (/* binding */ loadToolkit),
/* harmony export */   mk: () => (/* binding */ needsToolkit)
/* harmony export */ });
let loaded;
async function loadToolkit() {
    loaded ??= await Promise.all(/* import() */[__webpack_require__.e(119), __webpack_require__.e(260), __webpack_require__.e(317)]).then(__webpack_require__.bind(__webpack_require__, 54317));
}
function needsToolkit() {
    return ['GITHUB_ACTIONS', 'GITHUB_OUTPUT', 'GITHUB_STEP_SUMMARY'].some((name) => process.env[name]);
}
function toolkit() {
    if (loaded === undefined)
        throw new Error('loadToolkit has not been called');
    return loaded;
}


/***/ }),

/***/ 32789:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   bD: () => (/* binding */ messageOf),
/* harmony export */   xb: () => (/* binding */ assertNever),
/* harmony export */   yo: () => (/* binding */ UserError)
/* harmony export */ });
class UserError extends Error {
    name = 'UserError';
}
function messageOf(error) {
    return error instanceof Error ? error.message : String(error);
}
function assertNever(value) {
    throw new Error(`unexpected value: ${JSON.stringify(value)}`);
}


/***/ }),

/***/ 24604:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   RV: () => (/* binding */ manualLink),
/* harmony export */   V1: () => (/* binding */ manualRoot),
/* harmony export */   Zk: () => (/* binding */ setManualRoot),
/* harmony export */   _j: () => (/* binding */ messagesUrl),
/* harmony export */   uC: () => (/* binding */ pageAtUrl),
/* harmony export */   w: () => (/* binding */ describeCodeReference)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);

let root = '';
function setManualRoot(location) {
    root = location;
}
function manualRoot() {
    return root;
}
function manualLink(page) {
    if (!root.startsWith('/'))
        return root + page;
    const [file, section] = page.split('#');
    const path = (0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .quote */ .hD)(root + file);
    return section === undefined ? path : `${path} (section ${section})`;
}
function messagesUrl() {
    return isOnWeb() ? manualLink('docs/messages.md') : null;
}
function pageAtUrl(word) {
    if (!isOnWeb() || !word.startsWith(root))
        return null;
    return /^(?:docs|examples)\/[\w/-]+\.md(?:#[\w-]+)?$/.exec(word.slice(root.length))?.[0] ?? null;
}
function describeCodeReference() {
    return `Message codes are explained in ${manualLink('docs/messages.md')}`;
}
function isOnWeb() {
    return /^https?:/.test(root);
}


/***/ }),

/***/ 38758:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Be: () => (/* binding */ adviseOnVaultPassword),
/* harmony export */   Ev: () => (/* binding */ optionNoun),
/* harmony export */   Fw: () => (/* binding */ commandFor),
/* harmony export */   Gw: () => (/* binding */ withGivenOptions),
/* harmony export */   Mt: () => (/* binding */ withIgnoredChecks),
/* harmony export */   NK: () => (/* binding */ bareOptionValue),
/* harmony export */   Rl: () => (/* binding */ setFrontEnd),
/* harmony export */   TM: () => (/* binding */ OPTION_NAMES),
/* harmony export */   TN: () => (/* binding */ optionValue),
/* harmony export */   WN: () => (/* binding */ setIgnoredChecks),
/* harmony export */   Zp: () => (/* binding */ markAsUpgrading),
/* harmony export */   b7: () => (/* binding */ optionNamed),
/* harmony export */   bz: () => (/* binding */ formatIgnoreOption),
/* harmony export */   fN: () => (/* binding */ optionToChange),
/* harmony export */   iP: () => (/* binding */ flagOf),
/* harmony export */   kx: () => (/* binding */ bareOption),
/* harmony export */   uK: () => (/* binding */ option),
/* harmony export */   wh: () => (/* binding */ byFrontEnd)
/* harmony export */ });
/* unused harmony export SWITCH_NAMES */
/* harmony import */ var _core_text_quoting_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(19692);
/* harmony import */ var _workflow_form_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(70458);


const SWITCH_NAMES = [
    'abandon',
    'allow-rollback',
    'allow-unchanged',
    'check-run',
    'comment',
    'drift-issue',
    'dry-run',
    'force-unreachable',
    'measure',
    'observe',
    'only-outdated',
    'require-reviewed-plan',
    'rollout',
];
const OPTION_NAMES = [
    ...SWITCH_NAMES,
    'agent-groups',
    'base-ref',
    'become-password',
    'branch',
    'check-name',
    'cluster-groups',
    'command',
    'confirm',
    'drain',
    'drain-timeout',
    'host',
    'ignore-preflight',
    'inventory',
    'k3s-mirror',
    'lock-timeout',
    'mode',
    'parallelism',
    'playbook-dir',
    'ref',
    'repository',
    'runner-selector',
    'server-groups',
    'snapshot',
    'ssh-known-hosts',
    'ssh-private-key',
    'ssh-user',
    'step-timeout',
    'token',
    'vault-password',
];
const FLAGS = {
    inventory: '-i',
    'vault-password': '--vault-password-file',
    'become-password': '--become-password-file',
};
let frontEnd = 'action';
let givenOptions;
let ignoredChecks = [];
let isUpgradeOfApply = false;
function setFrontEnd(name, optionsFor) {
    frontEnd = name;
    givenOptions = optionsFor;
    ignoredChecks = [];
    isUpgradeOfApply = false;
    (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .setWorkflow */ .yX)(null);
}
function setIgnoredChecks(codes) {
    ignoredChecks = codes;
}
function markAsUpgrading() {
    isUpgradeOfApply = true;
    const workflow = (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .currentWorkflow */ .Tw)();
    (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .setWorkflow */ .yX)(workflow && { ...workflow, run: { mode: 'upgrade', host: '' } });
}
function withIgnoredChecks(...codes) {
    return [...new Set([...ignoredChecks, ...codes])];
}
function formatIgnoreOption(...codes) {
    const option = optionValue('ignore-preflight', withIgnoredChecks(...codes).join());
    return isUpgradeOfApply && frontEnd === 'cli' ? `${option} (with ${commandFor('upgrade')})` : option;
}
function withGivenOptions(command) {
    const [program, name = ''] = command.split(' ');
    const options = program === 'fleet-role' && givenOptions?.(name);
    return options ? `${command} ${options}` : command;
}
function byFrontEnd(texts) {
    return texts[frontEnd];
}
function optionNoun() {
    return byFrontEnd({ action: 'input', cli: 'option' });
}
function flagOf(name) {
    return FLAGS[name] ?? `--${name}`;
}
function bareOption(name) {
    return byFrontEnd({ action: name, cli: flagOf(name) });
}
function optionNamed(name) {
    return `${optionNoun()} ${bareOption(name)}`;
}
function option(...names) {
    const words = names.map(bareOption);
    const last = words.pop();
    return words.length === 0 ? `${last} ${optionNoun()}` : `${words.join(', ')} and ${last} ${optionNoun()}s`;
}
function bareOptionValue(name, value) {
    return byFrontEnd({ action: `${name}: ${value}`, cli: flagWithValue(name, value) });
}
function flagWithValue(name, value) {
    if (typeof value === 'string')
        return `${flagOf(name)} ${value}`;
    return value ? flagOf(name) : `--no-${name}`;
}
function optionValue(name, value) {
    const workflow = (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .currentWorkflow */ .Tw)();
    if (workflow?.onlyPlans && (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .hasField */ .RY)(name))
        return flagWithValue(name, value);
    return workflow === null ? bareOptionValue(name, value) : (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .describeInput */ .eG)(workflow, [name, String(value)]);
}
function optionToChange(name) {
    return (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .currentWorkflow */ .Tw)() === null ? bareOption(name) : `\`${name}\` ${_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .IN_WORKFLOW_FILE */ .rJ}`;
}
function adviseOnVaultPassword() {
    if ((0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .currentWorkflow */ .Tw)() === null)
        return `Set the ${option('vault-password')}`;
    return `To give the workflow the password, run ${commandFor('init', '-J')}`;
}
function commandFor(...args) {
    const words = ['fleet-role', ...args];
    return (0,_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .describeCommand */ .vL)(words, (0,_core_text_quoting_js__WEBPACK_IMPORTED_MODULE_0__/* .quoteWords */ .AD)(...words));
}


/***/ }),

/***/ 70458:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   $0: () => (/* binding */ IN_TERMINAL),
/* harmony export */   RY: () => (/* binding */ hasField),
/* harmony export */   Tw: () => (/* binding */ currentWorkflow),
/* harmony export */   UW: () => (/* binding */ FORM_MENTION),
/* harmony export */   VO: () => (/* binding */ describeFields),
/* harmony export */   eG: () => (/* binding */ describeInput),
/* harmony export */   nE: () => (/* binding */ markAsOnlyPlanning),
/* harmony export */   qk: () => (/* binding */ isManualRun),
/* harmony export */   rJ: () => (/* binding */ IN_WORKFLOW_FILE),
/* harmony export */   t8: () => (/* binding */ APPLY_RUN),
/* harmony export */   vL: () => (/* binding */ describeCommand),
/* harmony export */   yX: () => (/* binding */ setWorkflow)
/* harmony export */ });
const APPLY_RUN = { mode: 'apply', host: '' };
const FORM_MODES = [
    'status',
    'drift',
    'apply',
    'rejoin',
    'restart',
    'upgrade',
    'drain',
    'uncordon',
    'purge-keys',
];
const OWN_FORM_MODES = ['recover'];
const FIELDS = new Map([
    ['dry-run', 'dry-run'],
    ['ignore-preflight', 'ignore-preflight'],
    ['confirm', 'confirm'],
    ['rollout', 'rollout'],
    ['force-unreachable', 'force'],
    ['only-outdated', 'only-outdated'],
    ['abandon', 'abandon'],
]);
const ONE_RUN_FLAGS = ['--allow-rollback', '--measure'];
const IN_TERMINAL = 'in a terminal, in a clone of the fleet repository';
const IN_WORKFLOW_FILE = 'under `with:` in the workflow file';
let workflow = null;
function setWorkflow(current) {
    workflow = current;
}
function markAsOnlyPlanning() {
    workflow &&= { ...workflow, onlyPlans: true };
}
function currentWorkflow() {
    return workflow;
}
function hasField(input) {
    return FIELDS.has(input);
}
function isManualRun([program, mode = '', ...rest]) {
    if (rest.some((word) => ONE_RUN_FLAGS.includes(word)))
        return false;
    return workflow !== null && !workflow.onlyPlans && program === 'fleet-role' && FORM_MODES.includes(mode);
}
function describeCommand(words, quoted) {
    if (workflow === null)
        return quoted;
    if (!isManualRun(words))
        return `${quoted} (${IN_TERMINAL})`;
    const [, mode = '', ...rest] = words;
    const host = rest[0]?.startsWith('--') ? '' : (rest[0] ?? '');
    const inputs = listInputs(rest);
    const fields = [...selectRun({ mode, host }), ...inputs.flatMap(toField)];
    const others = inputs.filter((input) => toField(input).length === 0);
    const run = `the workflow (${format(fields)})`;
    return others.length === 0 ? run : `${run} with ${format(others)} ${IN_WORKFLOW_FILE}`;
}
function describeInput({ run }, input) {
    const field = toField(input);
    if (OWN_FORM_MODES.includes(run.mode))
        return `${format([input])}, for one run only`;
    if (ONE_RUN_FLAGS.includes(`--${input[0]}`))
        return `\`--${input[0]}\` (${IN_TERMINAL})`;
    if (field.length === 0 || !FORM_MODES.includes(run.mode))
        return `${format([input])} ${IN_WORKFLOW_FILE}`;
    const selection = selectRun(input[0] === 'rollout' ? APPLY_RUN : run);
    return `${format(field)} in the workflow's form (${format(selection)})`;
}
const FORM_MENTION = /[Tt]he workflow(?:'s form)?(?= \(`mode: )/;
function describeFields(text) {
    const sentences = [];
    if (text.includes('`force: true`'))
        sentences.push("The form's box `force` is the input `force-unreachable`.");
    if (text.includes('`rollout: true`'))
        sentences.push("The form's box `rollout` is `rollout: all`, which also restarts agents whose guards are not active.");
    return sentences;
}
function selectRun({ mode, host }) {
    const run = [['mode', mode]];
    if (host !== '')
        run.push(['host', host]);
    return run;
}
function listInputs(words) {
    return words.flatMap((word, index) => {
        if (!word.startsWith('--'))
            return [];
        const next = words[index + 1];
        return [[word.slice(2), next === undefined || next.startsWith('--') ? 'true' : next]];
    });
}
function toField([name, value]) {
    const field = FIELDS.get(name);
    if (field === undefined)
        return [];
    if (name !== 'rollout')
        return [[field, value]];
    return value === 'none' ? [] : [[field, 'true']];
}
function format(settings) {
    return settings.map(([name, value]) => `\`${name}: ${value}\``).join(', ');
}


/***/ }),

/***/ 79785:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   FN: () => (/* binding */ MODES),
/* harmony export */   GP: () => (/* binding */ COMMAND_INPUTS),
/* harmony export */   HL: () => (/* binding */ changesHosts),
/* harmony export */   Lo: () => (/* binding */ COMMANDS),
/* harmony export */   TB: () => (/* binding */ needsHosts),
/* harmony export */   sI: () => (/* binding */ modesWhere),
/* harmony export */   v: () => (/* binding */ commandNamed)
/* harmony export */ });
const MODES = [
    'plan',
    'apply',
    'rejoin',
    'recover',
    'restart',
    'upgrade',
    'drain',
    'uncordon',
    'purge-keys',
    'drift',
    'status',
    'explain',
];
const COMMAND_INPUTS = ['snapshot', 'confirm', 'abandon', 'command'];
const RESTART = {
    access: 'writes',
    inventory: 'head',
    run: 'maintenance',
    report: 'repair',
    host: 'optional',
    isDestructive: false,
    upgrades: false,
    includesFormerHosts: true,
    inputs: ['command', 'abandon'],
};
const COMMANDS = {
    plan: {
        access: 'optional',
        inventory: 'edit',
        run: 'apply',
        report: 'proposal',
        host: 'none',
        isDestructive: false,
        upgrades: false,
        includesFormerHosts: true,
        inputs: [],
    },
    apply: {
        access: 'writes',
        inventory: 'head',
        run: 'apply',
        report: 'change',
        host: 'none',
        isDestructive: false,
        upgrades: false,
        includesFormerHosts: true,
        inputs: [],
    },
    rejoin: {
        access: 'writes',
        inventory: 'head',
        run: 'rejoin',
        report: 'repair',
        host: 'required',
        isDestructive: false,
        upgrades: false,
        includesFormerHosts: true,
        inputs: [],
    },
    recover: {
        access: 'writes',
        inventory: 'head',
        run: 'recovery',
        report: 'change',
        host: 'required',
        isDestructive: true,
        upgrades: false,
        includesFormerHosts: false,
        inputs: ['snapshot', 'confirm', 'abandon'],
    },
    restart: RESTART,
    upgrade: { ...RESTART, upgrades: true },
    drain: { ...RESTART, run: 'drain', host: 'required', inputs: [] },
    uncordon: { ...RESTART, run: 'uncordon', host: 'required', inputs: [] },
    'purge-keys': {
        access: 'writes',
        inventory: 'head',
        run: 'apply',
        report: 'repair',
        host: 'required',
        isDestructive: true,
        upgrades: false,
        includesFormerHosts: false,
        inputs: ['confirm'],
    },
    drift: {
        access: 'reads',
        inventory: 'applied',
        run: 'drift',
        report: 'drift',
        host: 'none',
        isDestructive: false,
        upgrades: false,
        includesFormerHosts: true,
        inputs: [],
    },
    status: {
        access: 'reads',
        inventory: 'present',
        run: 'apply',
        report: 'status',
        host: 'none',
        isDestructive: false,
        upgrades: false,
        includesFormerHosts: true,
        inputs: [],
    },
    explain: {
        access: 'none',
        inventory: 'edit',
        run: 'apply',
        report: 'explanation',
        host: 'required',
        isDestructive: false,
        upgrades: false,
        includesFormerHosts: false,
        inputs: [],
    },
};
function commandNamed(name) {
    const mode = MODES.find((each) => each === name);
    return mode && COMMANDS[mode];
}
function changesHosts(mode) {
    return COMMANDS[mode].access === 'writes';
}
function needsHosts({ access }, observe) {
    return access === 'optional' ? observe : access !== 'none';
}
function modesWhere(test) {
    return MODES.filter((mode) => test(COMMANDS[mode]));
}


/***/ }),

/***/ 63412:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   $Y: () => (/* binding */ git),
/* harmony export */   AH: () => (/* binding */ rejoin),
/* harmony export */   CH: () => (/* binding */ shellWords),
/* harmony export */   G2: () => (/* binding */ isWritingCommand),
/* harmony export */   IT: () => (/* binding */ purgeKeys),
/* harmony export */   Jz: () => (/* binding */ uncordon),
/* harmony export */   PH: () => (/* binding */ quoteCommands),
/* harmony export */   SM: () => (/* binding */ remedyOf),
/* harmony export */   Sc: () => (/* binding */ canRunFromForm),
/* harmony export */   XQ: () => (/* binding */ STATUS),
/* harmony export */   _5: () => (/* binding */ formatActionCommands),
/* harmony export */   ns: () => (/* binding */ FORCED_APPLY),
/* harmony export */   od: () => (/* binding */ quoteFixCommands),
/* harmony export */   pJ: () => (/* binding */ APPLY),
/* harmony export */   t$: () => (/* binding */ isSameRemedy),
/* harmony export */   vE: () => (/* binding */ MANUAL),
/* harmony export */   y9: () => (/* binding */ isCommand)
/* harmony export */ });
/* unused harmony export formatActionCommand */
/* harmony import */ var _core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(70458);
/* harmony import */ var _core_text_quoting_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(19692);


const CHANGES_HOSTS = {
    status: false,
    apply: true,
    rejoin: true,
    recover: true,
    'purge-keys': true,
    drain: true,
    uncordon: true,
    maintenance: true,
    move: false,
};
function isWritingCommand({ kind }) {
    return CHANGES_HOSTS[kind] === true;
}
const SWITCHES = {
    rollout: '--rollout',
    rolloutAgents: 'all',
    noRollout: ['--rollout', 'none'],
    forceUnreachable: '--force-unreachable',
    allowRollback: '--allow-rollback',
    onlyOutdated: '--only-outdated',
    abandon: '--abandon',
    lost: '--lost',
};
const APPLY = { kind: 'apply' };
const FORCED_APPLY = { ...APPLY, forceUnreachable: true };
const STATUS = { kind: 'status' };
const MANUAL = { actions: [{ kind: 'manual' }] };
function remedyOf(...actions) {
    return { actions };
}
function isSameRemedy(one = MANUAL, other = MANUAL) {
    return JSON.stringify(one.actions) === JSON.stringify(other.actions);
}
function rejoin(host) {
    return { kind: 'rejoin', host };
}
function uncordon(host) {
    return { kind: 'uncordon', host };
}
function purgeKeys(host) {
    return { kind: 'purge-keys', host };
}
function git(...args) {
    return { kind: 'git', args };
}
function shellWords(words) {
    return words.map(_core_text_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .shellWord */ .r7).join(' ');
}
function formatActionCommand(action) {
    if (action.kind === 'git')
        return { host: null, command: shellWords(['git', ...action.args]) };
    if ('command' in action)
        return { host: action.host, command: action.command };
    return { host: null, command: shellWords(['fleet-role', ...listArguments(action)]) };
}
function listArguments(action) {
    if (action.kind === 'status')
        return [action.kind];
    const words = [action.kind === 'maintenance' ? action.mode : action.kind];
    if ('host' in action)
        words.push(action.host);
    if (action.kind === 'move')
        words.push(action.to);
    if (action.kind === 'recover' && action.snapshot !== undefined)
        words.push('--snapshot', action.snapshot);
    for (const [name, added] of Object.entries(SWITCHES)) {
        if (action[name])
            words.push(...[added].flat());
    }
    if (action.ignorePreflight !== undefined)
        words.push('--ignore-preflight', action.ignorePreflight.join());
    return words;
}
function formatActionCommands(actions) {
    return actions.filter(isCommand).map(formatActionCommand);
}
function isCommand(action) {
    return 'command' in action || action.kind === 'git' || action.kind in CHANGES_HOSTS;
}
function quoteCommands(...actions) {
    return quoteFixCommands(formatActionCommands(actions));
}
function quoteFixCommands(commands) {
    return commands
        .map(({ host, command }) => host === null ? (0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .describeCommand */ .vL)(splitWords(command), `"${command}"`) : `"${command}" on ${host}`)
        .join(', then ');
}
function canRunFromForm({ host, command }) {
    return host === null && (0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_0__/* .isManualRun */ .qk)(splitWords(command));
}
function splitWords(command) {
    return (command.match(/(?:\\.|[^ \\])+/gsu) ?? []).map((word) => word.replace(/\\(.)/gsu, '$1'));
}


/***/ }),

/***/ 35098:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   M: () => (/* binding */ wrapCommand)
/* harmony export */ });
/* harmony import */ var _escape_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(97526);

const WORD = String.raw `(?:\\.|'[^']*'|"(?:\\.|[^"\\])*"|[^ ])+ *`;
const OPTION_BEFORE_VALUE = String.raw `-[\w-]+ (?![-&|])`;
const WORDS = new RegExp(WORD, 'gu');
const WORDS_WITH_THEIR_OPTIONS = new RegExp(`(?:${OPTION_BEFORE_VALUE})?${WORD}`, 'gu');
function wrapCommand(command, columns, indent) {
    const fits = (line) => line.length < columns;
    const groups = (0,_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeInvisible */ .ts)(command, Number.POSITIVE_INFINITY).match(WORDS_WITH_THEIR_OPTIONS) ?? [];
    const pieces = groups.flatMap((group) => (fits(indent + group) ? group : (group.match(WORDS) ?? [])));
    const lines = [];
    let line = indent;
    for (const piece of pieces) {
        if (line !== indent && !fits(line + piece)) {
            lines.push(`${line}\\`);
            line = indent;
        }
        line += piece;
    }
    return [...lines, line].map(_escape_js__WEBPACK_IMPORTED_MODULE_0__/* .escapeForLog */ .zB);
}


/***/ }),

/***/ 97526:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   DL: () => (/* binding */ escapePlainText),
/* harmony export */   WC: () => (/* binding */ outsideTable),
/* harmony export */   Y2: () => (/* binding */ escapeProseWithLinks),
/* harmony export */   aY: () => (/* binding */ code),
/* harmony export */   fd: () => (/* binding */ escapeProse),
/* harmony export */   ts: () => (/* binding */ escapeInvisible),
/* harmony export */   zB: () => (/* binding */ escapeForLog)
/* harmony export */ });
/* harmony import */ var _core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(24604);
/* harmony import */ var _core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(50954);
/* harmony import */ var _unbreakable_text_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(31491);



const NAME_LIMIT = 200;
const SENTENCE_LIMIT = 2_000;
const INVISIBLE = /[\p{Cc}\p{Cf}\p{Cs}\p{Co}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]|(?! )\p{Zs}/gu;
function escapeInvisible(text, limit = SENTENCE_LIMIT) {
    return clip(text, limit)
        .replace(/[\t\n\r]+/g, ' ')
        .replace(INVISIBLE, (character) => {
        const point = character.codePointAt(0) ?? 0;
        const digits = point.toString(16);
        if (point < 0x100)
            return `\\x${digits.padStart(2, '0')}`;
        return point < 0x10000 ? `\\u${digits.padStart(4, '0')}` : `\\u{${digits}}`;
    });
}
function code(text, limit = NAME_LIMIT) {
    const shown = escapeInvisible(text, limit)
        .replace(/\\\|/g, '\\\\x7c')
        .replace(/\|/g, '\\|');
    return (0,_core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_2__/* .codeSpan */ .SS)(shown.trim() === '' ? '""' : shown);
}
function escapeProse(text) {
    return escapeProseWithLinks(text, new Map());
}
function escapeProseWithLinks(text, links) {
    const parts = escapeInvisible(text).split(new RegExp(_core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_2__/* .CODE_SPAN */ .$p));
    let markdown = '';
    for (const [index, part] of parts.entries()) {
        let piece = '';
        if (index % 3 === 0)
            piece = escapeWords(part, markdown === '', links);
        else if (index % 3 === 2 && part.trim() !== '')
            piece = code(part.replace(/^ (.*) $/, '$1'), SENTENCE_LIMIT);
        markdown += markdown.endsWith('`') && piece.startsWith('`') ? ` ${piece}` : piece;
    }
    return markdown.trim();
}
function outsideTable(markdown) {
    return markdown.replaceAll('\\|', '|');
}
function escapePlainText(text) {
    return clip(text, SENTENCE_LIMIT)
        .split(/\r?\n/)
        .map((line) => escapeInvisible(line, SENTENCE_LIMIT))
        .join('\n');
}
function escapeForLog(text) {
    return text
        .split(/\r?\n/)
        .map((line) => escapeInvisible(line.replace(/\t/g, '  '), Number.POSITIVE_INFINITY)
        .replace(/^(\s*):(?=:)/, '$1\\x3a')
        .replace(/##(?=\[)/g, '#\\x23'))
        .join('\n');
}
const SETTING = String.raw `[a-z][a-z\d]*(?:_[a-z\d]+)+: (?:server|agent|true|false)\b`;
const PLAYBOOK_OPTIONS = String.raw `--limit [\w.,-]*\w(?: -e \w+=\S*\w)*(?=[.,](?!\S))`;
const QUOTATION = String.raw `\(?"[^"\s]+ [^"]*[^"\s]"`;
const WORD_END = String.raw `(?<after>[.,;:!?)]*)(?!\S)`;
const PIECES = new RegExp(String.raw `(?:(?<command>${_unbreakable_text_js__WEBPACK_IMPORTED_MODULE_1__/* .QUOTED_COMMAND */ .NJ})|(?<setting>\(?(?:${_unbreakable_text_js__WEBPACK_IMPORTED_MODULE_1__/* .TEMPLATE_SETTING */ .u_}|${SETTING}|${PLAYBOOK_OPTIONS}))|(?<quotation>${QUOTATION}))${WORD_END}|\S+`, 'g');
function escapeWords(text, startsLine, links) {
    let markdown = '';
    let end = 0;
    for (const match of text.matchAll(PIECES)) {
        markdown += text.slice(end, match.index) + escapePiece(match, startsLine && end === 0, links);
        end = match.index + match[0].length;
    }
    return markdown + text.slice(end);
}
function escapePiece(match, startsLine, links) {
    const { command, setting, quotation, after } = match.groups ?? {};
    const piece = command ?? setting ?? quotation;
    if (piece === undefined)
        return escapeWord(match[0], startsLine, links);
    const isProse = quotation?.split(' ').every((word) => escapeWord(word, false, links) === word);
    if (isProse)
        return match[0];
    const before = piece.startsWith('(') ? '(' : '';
    const content = piece.slice(before.length);
    return `${before}${code(setting === undefined ? content.slice(1, -1) : content, SENTENCE_LIMIT)}${after}`;
}
const LEADING_PUNCTUATION = new Set('("\'“‘„«');
const TRAILING_PUNCTUATION = new Set('.,;:!?)"\'”’»…');
const SIGNS = new Set(['', '–', '—', '→', '←', '≥', '≤', '×', '·']);
const PLAIN_WORD = /^\p{L}[\p{L}\p{M}\p{Nd}]*(?:['\u2019-]\p{L}[\p{L}\p{M}\p{Nd}]*)*$/u;
const PLAIN_NUMBER = /^\d{1,6}(?:,\d{3})*(?:[./–]\d{1,6})?(?:[a-z]{1,2}|%)?$/;
const LIKE_A_COMMIT = /^[0-9a-f]{7,}$/i;
function escapeWord(token, startsLine, links) {
    let start = 0;
    while (start < token.length && LEADING_PUNCTUATION.has(token.charAt(start)))
        start++;
    let end = token.length;
    while (end > start && TRAILING_PUNCTUATION.has(token.charAt(end - 1)))
        end--;
    const before = token.slice(0, start);
    const word = token.slice(start, end);
    const after = token.slice(end);
    const url = links.get(word);
    if (url !== undefined)
        return `${before}[${code(word)}](${url})${after}`;
    const page = (0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_0__/* .pageAtUrl */ .uC)(word);
    if (page !== null)
        return `${before}[${code(page)}](${word})${after}`;
    const isListMarker = startsLine && before === '' && (word === '-' || (/^\d+$/.test(word) && /^[.)]/.test(after)));
    return isPlain(word) && !isListMarker ? token : `${before}${code(word)}${after}`;
}
function isPlain(word) {
    if (SIGNS.has(word) || word === '-')
        return true;
    return (PLAIN_WORD.test(word) || PLAIN_NUMBER.test(word)) && !LIKE_A_COMMIT.test(word);
}
function clip(text, limit) {
    if (text.length <= limit)
        return text;
    const ending = limit === SENTENCE_LIMIT ? /\. (.+)/s.exec(text.slice(-limit / 4))?.[1] : undefined;
    if (ending !== undefined)
        return `${clip(text, limit - ending.length - 2)} ${ending}`;
    const end = /[\ud800-\udbff]/.test(text.charAt(limit - 1)) ? limit - 1 : limit;
    return `${text.slice(0, end)}…`;
}


/***/ }),

/***/ 70702:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  To: () => (/* binding */ layOutParagraph),
  xm: () => (/* binding */ layOutWithoutWrapping),
  LV: () => (/* binding */ wrap)
});

// EXTERNAL MODULE: ./lib/core/messages/option-names.js
var option_names = __webpack_require__(38758);
// EXTERNAL MODULE: ./lib/core/report/formats/command-lines.js
var command_lines = __webpack_require__(35098);
// EXTERNAL MODULE: ./lib/core/report/formats/escape.js
var formats_escape = __webpack_require__(97526);
// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./lib/core/operations/remedy.js
var remedy = __webpack_require__(63412);
// EXTERNAL MODULE: ./lib/core/text/code-spans.js
var code_spans = __webpack_require__(50954);
;// CONCATENATED MODULE: ./lib/core/report/formats/find-commands.js



const WORD_PART = String.raw `[\w@%+=:,./-]|\\.|'[^'\n]*'|"'+"`;
const NOT_A_FLAG = String.raw `(?!['\\]*-)`;
const OPERAND = `${NOT_A_FLAG}(?:${WORD_PART})+`;
const SUBCOMMAND = `(?:init|explain|move ${OPERAND}|${command_properties/* MODES */.FN.join('|')})`;
const SWITCHES = 'abandon|allow-rollback|dry-run|force-unreachable|lost|observe|only-outdated|verbose';
const FLAG = `--(?:${SWITCHES}|rollout(?: all)?|snapshot ${OPERAND})`;
const QUOTED_CALL = new RegExp(String.raw `(["\x60])fleet-role ${SUBCOMMAND}(?: ${OPERAND})?(?: ${FLAG})*\1`, 'u');
function findCommand(text, { actions, fallback = [] } = remedy/* MANUAL */.vE) {
    const candidates = (0,remedy/* formatActionCommands */._5)([...actions, ...fallback]).map(({ command }) => `"${command}"`);
    const searched = text.replace(new RegExp(code_spans/* CODE_SPAN */.$p, 'g'), (span) => span.replace(/(?!^)["`](?!$)/g, ' '));
    const call = QUOTED_CALL.exec(searched);
    if (call !== null)
        candidates.push(call[0]);
    const [first] = candidates
        .map((quoted) => ({ quoted, start: searched.indexOf(quoted) }))
        .filter(({ start }) => start >= 0)
        .sort((a, b) => a.start - b.start || b.quoted.length - a.quoted.length);
    if (first === undefined)
        return null;
    const { quoted, start } = first;
    return { before: text.slice(0, start), command: quoted.slice(1, -1), after: text.slice(start + quoted.length) };
}

// EXTERNAL MODULE: ./lib/core/report/formats/unbreakable-text.js
var unbreakable_text = __webpack_require__(31491);
;// CONCATENATED MODULE: ./lib/core/report/formats/paragraph.js





const MAX_INLINE_COMMAND_LENGTH = 50;
const PUNCTUATION_WIDTH = '("").'.length;
function wrap(text, columns, indent) {
    const lines = [];
    let line = '';
    for (const word of (0,unbreakable_text/* splitIntoWords */.ce)((0,formats_escape/* escapeForLog */.zB)(text))) {
        const hasWords = line.trim() !== '';
        const isTooLong = `${line} ${word}`.length > columns;
        if (hasWords && isTooLong) {
            lines.push(line);
            line = indent + word;
        }
        else {
            line = line === '' ? word : `${line} ${word}`;
        }
    }
    return [...lines, line];
}
function layOutParagraph(text, columns, indent, remedy, margin = '') {
    const continuation = margin + indent;
    const columnsAfterMargin = columns - margin.length;
    const columnsAfterIndent = columns - continuation.length;
    return splitAtLongCommands(text, columnsAfterIndent, remedy).flatMap((part, index) => {
        if (typeof part !== 'string')
            return (0,command_lines/* wrapCommand */.M)(part.command, columns, `${continuation}  `);
        const opensParagraph = index === 0;
        if (opensParagraph)
            return wrap(part, columnsAfterMargin, indent).map((line) => margin + line);
        return wrap(part, columnsAfterIndent, '').map((line) => continuation + line);
    });
}
function layOutWithoutWrapping(text, columns) {
    return splitAtLongCommands(text, columns)
        .flatMap((part) => (typeof part === 'string' ? (0,formats_escape/* escapeForLog */.zB)(part) : (0,command_lines/* wrapCommand */.M)(part.command, columns, '  ')))
        .join('\n');
}
function splitAtLongCommands(text, columns, remedy) {
    const parts = [];
    let prose = '';
    let rest = text;
    for (let found = findCommand(rest, remedy); found !== null; found = findCommand(rest, remedy)) {
        const command = (0,option_names/* withGivenOptions */.Gw)(found.command);
        if (staysInSentence(command, columns)) {
            prose += `${found.before}"${command}"`;
            rest = found.after;
        }
        else {
            const { before, after } = detachCommand(prose + found.before, found.after);
            parts.push(before, { command });
            prose = '';
            rest = after;
        }
    }
    if (parts.length === 0)
        return [prose + rest];
    return [...parts, prose + rest].filter((part) => part !== '');
}
function staysInSentence(command, columns) {
    const isShort = command.length <= Math.min(MAX_INLINE_COMMAND_LENGTH, columns - PUNCTUATION_WIDTH);
    return isShort && !command.includes('"') && (0,unbreakable_text/* hasUnbreakableText */.Gm)(`"${command}"`);
}
function detachCommand(before, after) {
    const isInParentheses = before.endsWith('(') && after.startsWith(')');
    const lead = (isInParentheses ? before.slice(0, -1) : before).trimEnd();
    const rest = isInParentheses ? after.slice(1) : after;
    const needsColon = /\w$/.test(lead) && rest.startsWith('.');
    return { before: needsColon ? `${lead}:` : lead, after: rest.replace(/^[.,;]? */, '') };
}


/***/ }),

/***/ 31491:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Gm: () => (/* binding */ hasUnbreakableText),
/* harmony export */   NJ: () => (/* binding */ QUOTED_COMMAND),
/* harmony export */   ce: () => (/* binding */ splitIntoWords),
/* harmony export */   u_: () => (/* binding */ TEMPLATE_SETTING)
/* harmony export */ });
/* harmony import */ var _core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(50954);

const PROGRAMS = [
    'ansible-[a-z]+',
    'cd',
    'colima',
    'docker',
    'etcdctl',
    'fleet-regrade',
    'fleet-role',
    'git',
    'headscale',
    'hostnamectl',
    'journalctl',
    'k3s',
    'kubectl',
    'mkdir',
    'ssh-[a-z]+',
    'sudo',
    'systemctl',
].join('|');
const FIRST_WORD = String.raw `(?:[\w./~-]*/)?(?:${PROGRAMS}|--command|--limit)`;
const QUOTED_ARGUMENT = String.raw `(?<=[ =])"[^"\n]*"`;
const OTHER_DOUBLE_QUOTE = '(?<![ =])"';
const ORDINARY_CHARACTER = String.raw `[^"\n]`;
const ARGUMENTS = `(?:${QUOTED_ARGUMENT}|${OTHER_DOUBLE_QUOTE}|${ORDINARY_CHARACTER})*?`;
const OPENING_QUOTE = String.raw `\(?(?<quote>["\x60])`;
const CLOSING_QUOTE = String.raw `(?<![ =])\k<quote>(?!')`;
const QUOTED_COMMAND = `${OPENING_QUOTE}${FIRST_WORD} ${ARGUMENTS}${CLOSING_QUOTE}`;
const TEMPLATE_SETTING = String.raw `\w+(?:: |=)"\{\{ [^\n]*? \}\}"`;
const KNOWN_HOSTS_LINE = String.raw `"\S+ (?:ssh|ecdsa|sk)-\S+ [\w+/=]+"`;
const LOG_LINE = `(?<=logged: )${_core_text_code_spans_js__WEBPACK_IMPORTED_MODULE_0__/* .CODE_SPAN */ .$p}`;
const MANUAL_PAGE = String.raw `(?<!\S)(?:'/[^'\n]*|\S*)/docs/[\w/-]+\.md\S*`;
const UNBREAKABLE = new RegExp(String.raw `(?:${LOG_LINE}|${QUOTED_COMMAND}|${TEMPLATE_SETTING})\S*|${KNOWN_HOSTS_LINE}|${MANUAL_PAGE}`);
const WORDS = new RegExp(String.raw `${UNBREAKABLE.source}|\S+`, 'g');
function hasUnbreakableText(line) {
    return UNBREAKABLE.test(line);
}
function splitIntoWords(text) {
    return text.match(WORDS) ?? [];
}


/***/ }),

/***/ 50954:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   $p: () => (/* binding */ CODE_SPAN),
/* harmony export */   SS: () => (/* binding */ codeSpan),
/* harmony export */   zH: () => (/* binding */ quoteLogLine)
/* harmony export */ });
const CODE_SPAN = String.raw `(?<!\x60)(?<fence>\x60+)(?!\x60)(?<content>[^\n]+?)(?<!\x60)\k<fence>(?!\x60)`;
function codeSpan(text) {
    const longest = Math.max(0, ...(text.match(/`+/g) ?? []).map((run) => run.length));
    const fence = '`'.repeat(longest + 1);
    const space = longest > 0 ? ' ' : '';
    return `${fence}${space}${text}${space}${fence}`;
}
function quoteLogLine(line) {
    return `logged: ${codeSpan(line)}`;
}


/***/ }),

/***/ 19692:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   AD: () => (/* binding */ quoteWords),
/* harmony export */   _Y: () => (/* binding */ enterDirectory),
/* harmony export */   hD: () => (/* binding */ quote),
/* harmony export */   r7: () => (/* binding */ shellWord)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);

function quote(text) {
    return `'${text.replaceAll("'", `'\\''`)}'`;
}
function shellWord(word) {
    return word.replace(/[^\w@%+=:,./-]/gu, '\\$&');
}
function quoteWords(...words) {
    return `"${(0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .join */ .fj)(words)}"`;
}
function enterDirectory(directory) {
    return `cd ${shellWord(directory).replace(/^\\~(?=\/|$)/, '~')}`;
}


/***/ })

};
