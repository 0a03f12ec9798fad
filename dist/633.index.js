export const id = 633;
export const ids = [633];
export const modules = {

/***/ 11457:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   U9: () => (/* binding */ isLoopback),
/* harmony export */   aU: () => (/* binding */ sameJoinUrl),
/* harmony export */   bc: () => (/* binding */ formatJoinUrl),
/* harmony export */   f5: () => (/* binding */ isJoinable),
/* harmony export */   lg: () => (/* binding */ parseJoinUrl),
/* harmony export */   pb: () => (/* binding */ isMalformedIp)
/* harmony export */ });
const IPV4 = /^(?:0*(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$/;
const JOIN_URL = /^https:\/\/(\[[0-9A-Fa-f:.]+\]|[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_])?\.?)(?::(\d{1,5}))?\/?$/;
function parseJoinUrl(text) {
    const match = JOIN_URL.exec(text);
    if (match === null)
        return null;
    const port = match[2] === undefined ? 443 : Number(match[2]);
    if (port < 1 || port > 65_535)
        return null;
    const host = match[1].toLowerCase().replace(/^\[|\]$/g, '');
    return { host, port };
}
function isJoinable(address) {
    return JOIN_URL.test(formatJoinUrl(address, 443)) && !isMalformedIp(address);
}
function isMalformedIp(address) {
    if (address.includes(':'))
        return !URL.canParse(`https://[${address.replace(/%.*/, '')}]`);
    return /^[\d.]+$/.test(address) && !IPV4.test(address);
}
function isLoopback(address) {
    return /^(?:localhost|127\.[\d.]+|::1)$/i.test(address);
}
function formatJoinUrl(address, port) {
    return `https://${address.includes(':') ? `[${address}]` : address}:${port}`;
}
function sameJoinUrl(one, other) {
    const [a, b] = [parseJoinUrl(one), parseJoinUrl(other)];
    return a !== null && b !== null && a.host === b.host && a.port === b.port;
}


/***/ }),

/***/ 20442:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   RO: () => (/* binding */ isUserName),
/* harmony export */   VT: () => (/* binding */ machineOf),
/* harmony export */   dC: () => (/* binding */ readConnection),
/* harmony export */   o4: () => (/* binding */ withoutBrackets)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);
/* harmony import */ var _join_urls_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(11457);
/* harmony import */ var _variables_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(71185);



const HOST = /^[A-Za-z0-9_:][A-Za-z0-9._:%-]*$/;
const USER = /^[A-Za-z0-9._][A-Za-z0-9._@+-]*\$?$/;
const SECONDS = /^[1-9][0-9]{0,3}$/;
const OPTIONS = {
    ProxyJump: (value) => value.split(',').every(isJumpHost),
    ConnectTimeout: (value) => SECONDS.test(value),
    ServerAliveInterval: (value) => SECONDS.test(value),
    ServerAliveCountMax: (value) => SECONDS.test(value),
    Compression: (value) => /^(?:yes|no)$/.test(value),
    AddressFamily: (value) => /^(?:any|inet|inet6)$/.test(value),
    IPQoS: (value) => /^[A-Za-z0-9]{1,12}(?: [A-Za-z0-9]{1,12})?$/.test(value),
};
const REFUSED = /^(?:ProxyCommand|LocalCommand|PermitLocalCommand|KnownHostsCommand|PKCS11Provider|Include|Match)$/i;
function isJumpHost(text) {
    const form = /^(?:ssh:\/\/)?(?:([^@]+)@)?(\[[^\]]+\]|[^:[\]]+|[^[\]]*:[^[\]]*:[^[\]]*)(?::[0-9]{1,5})?\/?$/;
    const [, user, host = ''] = form.exec(text.trim()) ?? [];
    return HOST.test(withoutBrackets(host)) && (user === undefined || USER.test(user));
}
function isUserName(text) {
    return USER.test(text);
}
function readConnection(reader) {
    const name = (...names) => reader.nameOf(...names);
    const hostVariable = name('ansible_ssh_host', 'ansible_host');
    const address = reader.matching(hostVariable, (text) => HOST.test(withoutBrackets(text)) && !(0,_join_urls_js__WEBPACK_IMPORTED_MODULE_2__/* .isMalformedIp */ .pb)(withoutBrackets(text)), 'a hostname or an IP address');
    const user = reader.matching(name('ansible_ssh_user', 'ansible_user'), isUserName, 'a plain user name');
    const parsed = readArguments(reader);
    const portVariable = name('ansible_ssh_port', 'ansible_port');
    const port = reader.integer(portVariable, parsed.port ?? 22, 1, 65_535);
    const password = name(..._variables_js__WEBPACK_IMPORTED_MODULE_1__/* .PASSWORD_VARIABLES */ ._J);
    const connection = {
        type: reader.text('ansible_connection') === 'local' ? 'local' : 'ssh',
        host: withoutBrackets(address ?? reader.host),
        port,
        user: user ?? parsed.user,
        become: reader.boolean('ansible_become', false),
        keyFile: reader.textIfKnown(name('ansible_ssh_private_key_file', 'ansible_private_key_file')),
        options: parsed.options,
    };
    if (reader.isLocked(hostVariable))
        connection.isHostLocked = true;
    if (reader.isSet(portVariable) || parsed.port !== null)
        connection.hasExplicitPort = true;
    if (reader.isSet(password))
        connection.becomePassword = () => readPassword(reader, password);
    return connection;
}
function readPassword(reader, name) {
    const value = reader.value(name);
    if (typeof value !== 'string' && typeof value !== 'number')
        return null;
    return /^([^\r\n]+)\r?\n?$/.exec(String(value))?.[1] ?? null;
}
function machineOf({ type, host, port, options }) {
    if (type === 'local')
        return 'local';
    const jumps = options.filter(({ keyword }) => keyword === 'ProxyJump').map(({ value }) => value);
    return JSON.stringify([host.toLowerCase(), port, jumps]);
}
function withoutBrackets(address) {
    return address.replace(/^\[(.*)\]$/, '$1');
}
function readArguments(reader) {
    const parsed = { port: null, user: null, options: [] };
    for (const name of ['ansible_ssh_common_args', 'ansible_ssh_extra_args']) {
        const text = reader.text(name);
        if (text === undefined)
            continue;
        try {
            for (const [keyword, value] of parseOptions((0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .split */ .lD)(text)))
                applyOption(parsed, keyword, value, reader, name);
            for (const { value } of parsed.options)
                for (const user of value.match(/[^,/@]+(?=@)/g) ?? [])
                    reader.part(name, user);
        }
        catch {
            refuse(reader, name, 'has an unclosed quote. Add the closing quote');
        }
    }
    return parsed;
}
function refuse(reader, name, reason) {
    reader.problem('bad-value', name, `${name} of ${reader.host} ${reason}.`);
}
const FLAGS = { J: 'ProxyJump', p: 'Port', l: 'User' };
function parseOptions(words) {
    const pairs = [];
    for (let at = 0; at < words.length; at++) {
        const [, flag = '', attached = ''] = /^-([A-Za-z0-9])(.*)$/s.exec(words[at] ?? '') ?? [];
        if (flag === 'C')
            pairs.push(['Compression', 'yes']);
        else if (flag === '4' || flag === '6')
            pairs.push(['AddressFamily', flag === '4' ? 'inet' : 'inet6']);
        else if (flag === 'o' || FLAGS[flag] !== undefined) {
            const value = attached === '' ? (words[++at] ?? '') : attached;
            const [, keyword = value, setting = ''] = /^\s*(\w+)(?:\s*=\s*|\s+)(.*)$/s.exec(value) ?? [];
            pairs.push(flag === 'o' ? [keyword, setting.trim()] : [FLAGS[flag], value]);
        }
    }
    return pairs;
}
function applyOption(parsed, keyword, value, reader, variable) {
    if (value.toLowerCase() === 'none')
        return;
    const jump = /^ProxyCommand$/i.test(keyword) ? proxyCommandAsJump(value) : null;
    const passedThrough = Object.entries(OPTIONS).find(([name]) => name.toLowerCase() === keyword.toLowerCase());
    if (jump !== null) {
        parsed.options.push({ keyword: 'ProxyJump', value: jump });
    }
    else if (REFUSED.test(keyword)) {
        const reason = `contains ${keyword}, which is not allowed because it could run a local command. Remove it, or use ProxyJump to connect through another host`;
        refuse(reader, variable, reason);
    }
    else if (/^Port$/i.test(keyword) && /^\d{1,5}$/.test(value)) {
        parsed.port = Number(value);
    }
    else if (/^User$/i.test(keyword) && isUserName(value)) {
        parsed.user = reader.part(variable, value);
    }
    else if (passedThrough !== undefined) {
        const [name, isValid] = passedThrough;
        if (isValid(value)) {
            parsed.options.push({ keyword: name, value });
        }
        else {
            const reason = `sets ${keyword} to the invalid value ${reader.quote(variable, value)}. Correct or remove the option`;
            refuse(reader, variable, reason);
        }
    }
}
function proxyCommandAsJump(command) {
    const words = (0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .split */ .lD)(command.replace(/^(["'])(.*)\1$/s, '$2'));
    if (words.shift() !== 'ssh')
        return null;
    const hop = {};
    for (let word = words.shift(); word !== undefined; word = words.shift()) {
        if (word === '-q')
            continue;
        if (word === '-W' && words.shift() === '%h:%p')
            hop.forwards = true;
        else if (word === '-p')
            hop.port = words.shift() ?? '';
        else if (word === '-l')
            hop.user = words.shift() ?? '';
        else if (!word.startsWith('-') && hop.host === undefined)
            hop.host = word;
        else
            return null;
    }
    if (hop.forwards === undefined || hop.host === undefined)
        return null;
    const user = hop.user === undefined ? '' : `${hop.user}@`;
    const port = hop.port === undefined ? '' : `:${hop.port}`;
    const jump = user + hop.host + port;
    return isJumpHost(jump) ? jump : null;
}


/***/ }),

/***/ 22524:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Fd: () => (/* binding */ hasControlCharacter),
/* harmony export */   Wd: () => (/* binding */ VariableReader),
/* harmony export */   Zf: () => (/* binding */ quoteFrom)
/* harmony export */ });
/* harmony import */ var _core_inventory_quoting_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(40931);
/* harmony import */ var _core_inventory_value_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(19809);


const TRUE_WORDS = new Set(['y', 'yes', 'on', '1', 'true', 't', '1.0']);
const FALSE_WORDS = new Set(['n', 'no', 'off', '0', 'false', 'f', '0.0']);
class VariableReader {
    host;
    problems = [];
    locked = [];
    #inventory;
    #fallback;
    #ignored;
    constructor(inventory, host, fallback, ignored = []) {
        this.#inventory = inventory;
        this.host = host;
        this.#fallback = fallback;
        this.#ignored = ignored;
    }
    nameOf(...names) {
        return names.find((name) => this.isSet(name)) ?? names[0] ?? '';
    }
    isSet(name) {
        const written = this.#inventory.valuesOf(this.host, name)[0]?.written;
        return written !== undefined && written !== null && written !== '';
    }
    isLocked(name) {
        return this.locked.length > 0 && this.#inventory.isLocked(this.host, name);
    }
    location(name) {
        const variable = this.#inventory.valuesOf(this.host, name)[0];
        return variable === undefined ? this.#fallback : { file: variable.file, line: variable.line };
    }
    value(name) {
        if (this.#ignored.includes(name))
            return undefined;
        const resolved = this.#inventory.resolve(this.host, name);
        if (resolved?.kind === 'unresolved')
            this.#unresolved(resolved);
        if (resolved?.kind !== 'known' || resolved.value === null || resolved.value === '')
            return undefined;
        return resolved.value;
    }
    text(name) {
        const value = this.value(name);
        if (value === undefined)
            return undefined;
        const text = typeof value === 'object' ? '' : String(value).trim();
        if (text !== '' && !hasControlCharacter(text))
            return text;
        this.#reportInvalid(name, value, 'one line of text');
        return undefined;
    }
    textIfKnown(name) {
        const resolved = this.#inventory.resolve(this.host, name);
        return resolved?.kind === 'known' && typeof resolved.value === 'string' ? resolved.value : null;
    }
    boolean(name, fallback) {
        const value = this.value(name);
        if (value === undefined)
            return fallback;
        const word = typeof value === 'object' ? '' : String(value).trim().toLowerCase();
        if (TRUE_WORDS.has(word))
            return true;
        if (FALSE_WORDS.has(word))
            return false;
        this.#reportInvalid(name, value, 'true or false (yes, no, on, off, 1 and 0 are also accepted)');
        return fallback;
    }
    integer(name, fallback, min, max) {
        const value = this.value(name);
        if (value === undefined)
            return fallback;
        const number = /^\s*\+?\d+\s*$/.test(String(value)) ? Number(value) : Number.NaN;
        if (number >= min && number <= max)
            return number;
        this.#reportInvalid(name, value, `an integer from ${min} to ${max}`);
        return fallback;
    }
    choice(name, choices, code = 'bad-value') {
        const text = this.text(name);
        if (text === undefined)
            return null;
        const found = choices.find((choice) => choice === text.toLowerCase());
        if (found === undefined)
            this.#reportInvalid(name, text, choices.join(' or '), code);
        return found ?? null;
    }
    matching(name, accepts, accepted, code) {
        const text = this.text(name);
        if (text === undefined)
            return null;
        if (accepts(text))
            return text;
        this.#reportInvalid(name, text, accepted, code);
        return null;
    }
    texts(name) {
        const value = this.value(name);
        if (value === undefined)
            return null;
        const items = Array.isArray(value) ? value : [value];
        const texts = items.map((item) => (typeof item === 'object' ? '' : String(item).trim()));
        if (texts.every((text) => text !== '' && !hasControlCharacter(text)))
            return texts;
        this.#reportInvalid(name, value, 'a list of strings');
        return null;
    }
    quote(name, part) {
        return quoteFrom(this.#inventory.resolve(this.host, name), part);
    }
    part(name, part) {
        if (this.#inventory.resolve(this.host, name)?.isConfidential)
            this.#inventory.confidential.set(part, { text: part, variable: name, isCredential: false });
        return part;
    }
    problem(code, name, message) {
        this.problems.push({ code, message, ...this.location(name), hosts: [this.host], variable: name });
    }
    #reportInvalid(name, value, accepted, code = 'bad-value') {
        const fault = this.#inventory.resolve(this.host, name)?.isConfidential
            ? 'has an invalid value, which is not shown because it may be a secret'
            : `is ${(0,_core_inventory_value_js__WEBPACK_IMPORTED_MODULE_1__/* .show */ .WU)(value)}`;
        this.problem(code, name, `${name} of ${this.host} ${fault}. Set it to ${accepted}.`);
    }
    #unresolved({ name, why, code, isLocked }) {
        const message = code === 'unresolved-template'
            ? `${name} of ${this.host} is a template that ${why}.${isLocked ? '' : ' Replace it with a literal value.'}`
            : `${name} of ${this.host} ${why}.`;
        if (this.problems.some((known) => known.message === message))
            return;
        this.problem(code, name, message);
        if (isLocked)
            this.locked.push(...this.problems.slice(-1));
    }
}
function hasControlCharacter(text) {
    return /[\p{Cc}\u2028\u2029]/u.test(text);
}
function quoteFrom(variable, part) {
    return variable?.isConfidential ? _core_inventory_quoting_js__WEBPACK_IMPORTED_MODULE_0__/* .NOT_SHOWN */ .a6 : (0,_core_inventory_value_js__WEBPACK_IMPORTED_MODULE_1__/* .show */ .WU)(part);
}


/***/ }),

/***/ 7063:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Jr: () => (/* binding */ mergeByEvidence),
/* harmony export */   OG: () => (/* binding */ NOT_RUN),
/* harmony export */   OO: () => (/* binding */ IGNORABLE_CHECKS),
/* harmony export */   Vt: () => (/* binding */ createResultBuilder),
/* harmony export */   lT: () => (/* binding */ isBlocked),
/* harmony export */   uF: () => (/* binding */ CHECK_CODES),
/* harmony export */   ui: () => (/* binding */ CHECKS)
/* harmony export */ });
/* harmony import */ var _core_state_restart_overridable_checks_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(53412);

const CHECKS = {
    membership: { title: 'etcd membership rules', level: 'mandatory' },
    'etcd-alarms': { title: 'etcd alarms', level: 'blocking' },
    'upgrade-running': { title: 'Upgrade in progress', level: 'blocking' },
    'upgrade-path': { title: 'Upgrade path', level: 'blocking' },
    'known-issues': { title: 'Known issues of the release', level: 'blocking' },
    workloads: { title: 'Workloads on the new release', level: 'blocking' },
    'api-outage': { title: 'API availability', level: 'blocking' },
    command: { title: 'Command', level: 'blocking' },
    'runner-selector': { title: 'Runner selector', level: 'blocking' },
    ports: { title: 'API and etcd ports', level: 'blocking' },
    'tls-san': { title: 'Name in the join URL', level: 'blocking' },
    'disk-space': { title: 'Free disk space', level: 'blocking' },
    image: { title: 'Container image', level: 'blocking' },
    binary: { title: 'k3s binary', level: 'mandatory' },
    'air-gap-images': { title: 'Air-gap images', level: 'blocking' },
    token: { title: 'Join token', level: 'blocking' },
    'version-skew': { title: 'k3s version skew', level: 'blocking' },
    'clock-skew': { title: 'Clock skew', level: 'blocking' },
    configuration: { title: 'Configuration of the new role', level: 'blocking' },
    'disruption-budgets': { title: 'PodDisruptionBudgets', level: 'blocking' },
    'bare-pods': { title: 'Pods without a controller', level: 'blocking' },
    jobs: { title: 'Kubernetes Jobs', level: 'blocking' },
    'pod-placement': { title: 'Pods with no other node', level: 'blocking' },
    'cluster-dns': { title: 'Cluster DNS', level: 'advisory' },
    'local-volumes': { title: 'Local volumes', level: 'blocking' },
    'client-endpoints': { title: 'Kubeconfigs and load balancers', level: 'advisory' },
};
const CHECK_CODES = Object.keys(CHECKS);
const IGNORABLE_CHECKS = [
    ...CHECK_CODES.filter((code) => CHECKS[code].level !== 'mandatory'),
    ..._core_state_restart_overridable_checks_js__WEBPACK_IMPORTED_MODULE_0__/* .RESTART_CHECKS */ .Q,
];
const NOT_RUN = { ran: false, results: [] };
function isBlocked({ results }) {
    return results.some(({ effect }) => effect === 'blocks');
}
function createResultBuilder(code) {
    return (status, hosts, evidence, fix) => ({ code, status, hosts, evidence, fix: fix ?? null });
}
function mergeByEvidence(results) {
    const merged = [];
    for (const group of Map.groupBy(results, ({ evidence }) => evidence).values()) {
        const [first] = group;
        if (first !== undefined)
            merged.push({ ...first, hosts: [...new Set(group.flatMap(({ hosts }) => hosts))] });
    }
    return merged;
}


/***/ }),

/***/ 19633:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  M: () => (/* binding */ DRAIN_MODES),
  s: () => (/* binding */ readSettings)
});

// EXTERNAL MODULE: ./lib/core/messages/errors.js
var errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/messages/option-names.js
var option_names = __webpack_require__(38758);
// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./lib/core/text/lists.js
var lists = __webpack_require__(35498);
// EXTERNAL MODULE: ./lib/core/fleet/topology/connection.js
var connection = __webpack_require__(20442);
// EXTERNAL MODULE: ./lib/core/fleet/variable-reader.js
var variable_reader = __webpack_require__(22524);
// EXTERNAL MODULE: ./lib/core/preflight/check.js
var check = __webpack_require__(7063);
;// CONCATENATED MODULE: ./lib/core/settings/input-values.js





function createInputReader(readInput) {
    const text = (name) => {
        const value = readInput(name).trim();
        return value === '' ? null : value;
    };
    const line = (name) => {
        const value = text(name);
        if (value === null || !(0,variable_reader/* hasControlCharacter */.Fd)(value))
            return value;
        throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)(name)} is ${quote(value)}. Use one line without control characters.`);
    };
    const choice = (name, choices, fallback) => {
        const value = text(name);
        if (value === null)
            return fallback;
        const found = choices.find((candidate) => candidate === value);
        if (found === undefined)
            throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)(name)} is ${quote(value)}. Use one of ${choices.join(', ')}.`);
        return found;
    };
    const boolean = (name, fallback, accepted = 'true or false') => {
        const value = text(name);
        if (value === null)
            return fallback;
        if (/^(?:true|True|TRUE)$/.test(value))
            return true;
        if (/^(?:false|False|FALSE)$/.test(value))
            return false;
        throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)(name)} is ${quote(value)}. Use ${accepted}.`);
    };
    return { text, line, choice, boolean };
}
function parseSnapshotPath(value, host) {
    const local = value?.startsWith(`${host}:/`) ? value.slice(`${host}:`.length) : value;
    const path = local?.replace(/^file:\/\/(?=\/)/, '') ?? null;
    if (path === null || path.startsWith('/') || !path.includes('/'))
        return path;
    throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)('snapshot')} is ${quote(path)}. The file must be on the host to recover from: copy it there, and use its absolute path or its name in server/db/snapshots.`);
}
function parseMirrorUrl(value) {
    if (value === null)
        return null;
    const url = URL.parse(value);
    if (url !== null && /^https?:$/.test(url.protocol) && !(url.username || url.password || url.search || url.hash))
        return url.href.replace(/\/+$/, '');
    throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)('k3s-mirror')} must be an http or https URL without credentials or a query, such as https://mirror.example.org/k3s. fleet-role appends /VERSION/FILE to it.`);
}
function parseParallelism(value) {
    if (/^\d+$/.test(value) && Number(value) >= 1 && Number(value) <= 200)
        return Number(value);
    throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)('parallelism')} is ${quote(value)}. Use a whole number from 1 to 200.`);
}
function parseBecomePassword(value) {
    if (value === null || !/[\r\n]/.test(value))
        return value;
    throw new errors/* UserError */.yo(`The sudo password${(0,option_names/* byFrontEnd */.wh)({ action: ` (${(0,option_names/* bareOption */.kx)('become-password')})`, cli: '' })} has several lines. Provide only the password.`);
}
function parseUserName(value) {
    if (value === null || (0,connection/* isUserName */.RO)(value))
        return value;
    throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)('ssh-user')} is ${quote(value)}. Use a user name of letters, digits, "_", ".", "-".`);
}
function parseList(input, value) {
    const names = (value ?? '')
        .split(/[,\r\n]+/)
        .map((name) => name.trim())
        .filter((name) => name !== '');
    const duplicate = names.find((name, index) => names.indexOf(name) !== index);
    if (duplicate !== undefined)
        throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)(input)} lists ${quote(duplicate)} twice. Remove the duplicate.`);
    return names;
}
function parseIgnoredChecks(value) {
    const codes = parseList('ignore-preflight', value);
    const invalid = codes.find((code) => !check/* IGNORABLE_CHECKS */.OO.some((each) => each === code));
    if (invalid === undefined)
        return codes;
    throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)('ignore-preflight')} lists ${quote(invalid)}, which is not a check that can be ignored. Quorum and fencing rules always apply. Use any of ${check/* IGNORABLE_CHECKS */.OO.join(', ')}.`);
}
const SECONDS_PER_UNIT = { s: 1, m: 60, h: 3600 };
const MAX_DURATION_SECONDS = 2_000_000;
function parseDuration(name, value, { fallback, min }) {
    if (value === null)
        return fallback;
    const [, amount, unit = ''] = /^(\d{1,9})([smh]?)$/.exec(value) ?? [];
    const seconds = Number(amount) * (SECONDS_PER_UNIT[unit] ?? 1);
    if (amount !== undefined && seconds >= min && seconds <= MAX_DURATION_SECONDS)
        return seconds;
    throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)(name)} is ${quote(value)}. Use a duration such as 600, 10m or 1h, of at least ${min}s and at most 23 days.`);
}
function quote(value) {
    const text = JSON.stringify(value);
    return text.length > 60 ? `${text.slice(0, 57)}…` : text;
}

;// CONCATENATED MODULE: ./lib/core/settings/settings.js






const DRAIN_MODES = ['wait', 'evict', 'none'];
function readSettings(readInput) {
    const { text, line, choice, boolean } = createInputReader(readInput);
    const readRollout = () => {
        const value = text('rollout');
        if (value === 'all' || value === 'none')
            return value;
        return boolean('rollout', false, 'true, false, all or none') ? 'servers' : 'declared';
    };
    const readReviewRequirement = () => text('require-reviewed-plan') === 'merges'
        ? 'merges'
        : boolean('require-reviewed-plan', false, 'true, false or merges');
    const settings = {
        mode: choice('mode', ['auto', ...command_properties/* MODES */.FN], 'auto'),
        host: line('host'),
        snapshot: parseSnapshotPath(line('snapshot'), line('host')),
        confirm: line('confirm'),
        abandon: boolean('abandon', false),
        command: text('command'),
        allowUnchanged: boolean('allow-unchanged', false),
        onlyOutdated: boolean('only-outdated', false),
        k3sMirror: parseMirrorUrl(line('k3s-mirror')),
        repository: line('repository'),
        ref: line('ref'),
        baseRef: line('base-ref'),
        branch: line('branch'),
        token: text('token'),
        inventory: line('inventory'),
        playbookDir: line('playbook-dir'),
        clusterGroups: parseList('cluster-groups', text('cluster-groups')),
        serverGroups: parseList('server-groups', text('server-groups')),
        agentGroups: parseList('agent-groups', text('agent-groups')),
        vaultPassword: text('vault-password'),
        observe: boolean('observe', false),
        measure: boolean('measure', false),
        sshPrivateKey: text('ssh-private-key'),
        sshKnownHosts: text('ssh-known-hosts'),
        sshUser: parseUserName(line('ssh-user')),
        becomePassword: parseBecomePassword(text('become-password')),
        checkRun: boolean('check-run', true),
        checkName: line('check-name'),
        comment: boolean('comment', false),
        rollout: readRollout(),
        drain: choice('drain', DRAIN_MODES, 'wait'),
        runnerSelector: line('runner-selector') ?? 'actions-ephemeral-runner=True',
        drainTimeout: parseDuration('drain-timeout', text('drain-timeout'), { fallback: 3600, min: 1 }),
        stepTimeout: parseDuration('step-timeout', text('step-timeout'), { fallback: 600, min: 300 }),
        lockTimeout: parseDuration('lock-timeout', text('lock-timeout'), { fallback: 1800, min: 1 }),
        parallelism: parseParallelism(text('parallelism') ?? '20'),
        requireReviewedPlan: readReviewRequirement(),
        forceUnreachable: boolean('force-unreachable', false),
        allowRollback: boolean('allow-rollback', false),
        ignorePreflight: parseIgnoredChecks(text('ignore-preflight')),
        driftIssue: boolean('drift-issue', false),
        dryRun: boolean('dry-run', false),
    };
    checkHost(settings);
    checkCommandInputs(settings);
    return settings;
}
function checkHost(settings) {
    const command = (0,command_properties/* commandNamed */.v)(settings.mode);
    if (command?.host === 'required' && settings.host === null) {
        throw new errors/* UserError */.yo(`The ${settings.mode} command requires a host. Pass its inventory name as the ${hostSource()}.`);
    }
    if (settings.host !== null && (command?.host ?? 'none') === 'none') {
        const modes = (0,lists/* formatList */.ki)((0,command_properties/* modesWhere */.sI)(({ host }) => host !== 'none'), command_properties/* MODES */.FN.length);
        throw new errors/* UserError */.yo(`Only ${modes} accept a host. Remove the ${hostSource()}.`);
    }
}
function checkCommandInputs(settings) {
    const command = (0,command_properties/* commandNamed */.v)(settings.mode);
    const misplaced = command_properties/* COMMAND_INPUTS */.GP.find((name) => settings[name] && !command?.inputs.includes(name));
    if (misplaced !== undefined) {
        const modes = (0,command_properties/* modesWhere */.sI)(({ inputs }) => inputs.includes(misplaced))
            .join(', ')
            .replace(/, (?=\w+$)/, ' or ');
        const fix = (0,option_names/* byFrontEnd */.wh)({
            action: 'Leave it out, or choose such a mode.',
            cli: `Remove it, or use the ${modes} command.`,
        });
        throw new errors/* UserError */.yo(`Only ${modes} accepts the ${(0,option_names/* optionNamed */.b7)(misplaced)}. ${fix}`);
    }
    if (settings.command !== null && !settings.command.includes('FLEET_ROLE_HOST')) {
        throw new errors/* UserError */.yo(`The ${(0,option_names/* optionNamed */.b7)('command')} does not mention FLEET_ROLE_HOST, so it would not be limited to the drained host. For a command that suits your playbook, see ${(0,manual/* manualLink */.RV)('docs/reference/playbooks.md#the-command')}. In a shell, put the whole command in single quotes.`);
    }
    const isRestart = command?.inputs.includes('command') === true && !command.upgrades;
    if (settings.onlyOutdated && !isRestart)
        throw new errors/* UserError */.yo(`Only restart accepts the ${(0,option_names/* optionNamed */.b7)('only-outdated')}. Leave it out.`);
    const mayLeaveUnchanged = isRestart && (settings.command !== null || settings.abandon);
    if (settings.allowUnchanged && !mayLeaveUnchanged) {
        throw new errors/* UserError */.yo(`Only a restart with the ${(0,option_names/* optionNamed */.b7)('command')} can leave a node unchanged. Remove the ${(0,option_names/* optionNamed */.b7)('allow-unchanged')}, or see ${(0,manual/* manualLink */.RV)('docs/guide/run-your-playbook.md#one-node-at-a-time')}.`);
    }
}
function hostSource() {
    return (0,option_names/* byFrontEnd */.wh)({ action: (0,option_names/* option */.uK)('host'), cli: 'HOST argument' });
}


/***/ }),

/***/ 53412:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Q: () => (/* binding */ RESTART_CHECKS),
/* harmony export */   Y: () => (/* binding */ ignoresCheck)
/* harmony export */ });
const RESTART_CHECKS = ['cordoned-server', 'node-address'];
function ignoresCheck({ ignorePreflight }, check) {
    return ignorePreflight?.includes(check) === true;
}


/***/ }),

/***/ 35498:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Zv: () => (/* binding */ listNames),
/* harmony export */   c3: () => (/* binding */ listOf),
/* harmony export */   eZ: () => (/* binding */ namesOf),
/* harmony export */   ki: () => (/* binding */ formatList)
/* harmony export */ });
function formatList(names, limit = 5) {
    if (names.length > limit + 1)
        return listNames(names, limit);
    const last = names.at(-1) ?? 'none';
    return names.length < 2 ? last : `${names.slice(0, -1).join(', ')} and ${last}`;
}
function listNames(names, limit = 10, describe = (name) => name) {
    const more = names.length - limit;
    return names.slice(0, limit).map(describe).join(', ') + (more > 0 ? ` and ${more} more` : '');
}
function namesOf(hosts) {
    return hosts.map(({ name }) => name);
}
function listOf(hosts) {
    return namesOf(hosts).join(', ');
}


/***/ })

};
