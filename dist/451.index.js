export const id = 451;
export const ids = [451];
export const modules = {

/***/ 63451:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  runMove: () => (/* binding */ runMove)
});

// EXTERNAL MODULE: ./node_modules/shlex/shlex.js
var shlex = __webpack_require__(95637);
// EXTERNAL MODULE: ./lib/adapters/github/events.js
var events = __webpack_require__(73841);
// EXTERNAL MODULE: ./lib/core/messages/errors.js
var errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/core/report/block.js
var block = __webpack_require__(35383);
// EXTERNAL MODULE: ./lib/core/report/document.js + 2 modules
var report_document = __webpack_require__(28075);
// EXTERNAL MODULE: ./lib/core/report/formats/code-reference.js
var code_reference = __webpack_require__(84616);
// EXTERNAL MODULE: ./lib/core/report/formats/legend.js
var legend = __webpack_require__(28576);
// EXTERNAL MODULE: ./lib/core/report/verdict.js
var report_verdict = __webpack_require__(8031);
// EXTERNAL MODULE: ./lib/core/settings/settings.js + 1 modules
var settings = __webpack_require__(19633);
// EXTERNAL MODULE: ./lib/engine/commands/invocation/context.js + 21 modules
var invocation_context = __webpack_require__(78856);
// EXTERNAL MODULE: ./lib/engine/commands/invocation/io.js
var invocation_io = __webpack_require__(84078);
// EXTERNAL MODULE: ./lib/engine/commands/merge-prediction/plan-merge.js + 2 modules
var plan_merge = __webpack_require__(61649);
// EXTERNAL MODULE: ./lib/engine/revisions/secrets/confidential.js + 4 modules
var secrets_confidential = __webpack_require__(83349);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/workspace.js
var workspace = __webpack_require__(5419);
// EXTERNAL MODULE: ./lib/workstation/terminal/print.js
var print = __webpack_require__(635);
// EXTERNAL MODULE: ./lib/core/inventory/credentials.js
var credentials = __webpack_require__(55870);
// EXTERNAL MODULE: ./lib/core/operations/remedy.js
var remedy = __webpack_require__(63412);
// EXTERNAL MODULE: ./lib/core/text/secret-names.js
var secret_names = __webpack_require__(37818);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/edit-diff.js + 2 modules
var edit_diff = __webpack_require__(68053);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/group-names.js
var group_names = __webpack_require__(759);
// EXTERNAL MODULE: ./lib/core/fleet/fleet.js
var fleet_fleet = __webpack_require__(50264);
// EXTERNAL MODULE: ./lib/core/fleet/diff/lost-hosts.js
var lost_hosts = __webpack_require__(43628);
// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/text/lists.js
var lists = __webpack_require__(35498);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/project.js + 1 modules
var inventory_editor_project = __webpack_require__(61047);
;// CONCATENATED MODULE: ./lib/workstation/move/request.js






async function resolveMove(project, request, history) {
    const { from, to, isLost } = request;
    const clusterOfFrom = (0,inventory_editor_project/* clusterOf */.es)(project, from);
    const cluster = (0,inventory_editor_project/* clusterOf */.es)(project, to);
    if (cluster === undefined)
        throw unknownHostError(project, to, 'agent', clusterOfFrom);
    if (clusterOfFrom !== undefined && clusterOfFrom !== cluster) {
        const choices = describeChoices([clusterOfFrom], 'agent');
        throw new errors/* UserError */.yo(`${from} is in ${clusterOfFrom.name}, but ${to} is in ${cluster.name}. ${choices}`);
    }
    const isFromServer = cluster.servers.includes(from);
    const isToServer = cluster.servers.includes(to);
    if (isFromServer && isToServer)
        throw new errors/* UserError */.yo(`${to} is already a server. ${describeChoices([cluster], 'agent')}`);
    let lastAsServer = cluster;
    if (!isFromServer) {
        if (!isToServer)
            throw notAServerError(project, request, cluster);
        lastAsServer = await history.lastAsServer(from);
        const wasServer = lastAsServer !== null || cluster.lostHosts?.includes(from) || history.isShallow;
        if (!wasServer)
            throw notAServerError(project, request, cluster);
    }
    const first = chooseFirstServer(cluster, from);
    if (isLost && first === undefined)
        throw new errors/* UserError */.yo(`${from} is the only server, so ${to} has no other server to join. See ${(0,manual/* manualLink */.RV)('docs/trouble/backups.md')}.`);
    const addsLostHost = isLost && !isListedForThisOutage(from, cluster, lastAsServer);
    return { ...request, cluster, isDeclared: isToServer, addsLostHost, first: first?.name ?? to };
}
function chooseFirstServer(cluster, oldServer) {
    const remaining = cluster.hosts.filter(({ name, role }) => role === 'server' && name !== oldServer);
    return (remaining.find(({ bootstrap }) => bootstrap) ??
        remaining.find(({ declaredBootstrap, serverUrl }) => declaredBootstrap !== false && serverUrl === null) ??
        remaining[0]);
}
function isListedForThisOutage(host, cluster, lastAsServer) {
    const earlierEntries = lastAsServer === null ? 0 : (0,lost_hosts/* countInLostHosts */.AH)(lastAsServer, host);
    return (0,lost_hosts/* countInLostHosts */.AH)(cluster, host) > earlierEntries;
}
function notAServerError(project, { from, to, isLost }, cluster) {
    if (hostIn(cluster, from) === undefined)
        return unknownHostError(project, from, 'server', cluster);
    if (!cluster.servers.includes(to)) {
        const ifReplaced = ` If a server has already replaced ${from}, move that server to ${to} instead, without --lost.`;
        return new errors/* UserError */.yo(`In the inventory, ${from} is an agent. ${describeChoices([cluster], 'server')}${isLost ? ifReplaced : ''}`);
    }
    const swapped = (0,remedy/* quoteCommands */.PH)({ kind: 'move', host: to, to: from, lost: isLost });
    const condition = isLost ? `A lost agent needs no move. Only if ${to} is the lost one` : `To replace ${to}`;
    return new errors/* UserError */.yo(`${from} is an agent and ${to} is a server. ${condition}, name it first: ${swapped}.`);
}
function unknownHostError({ fleet, inventory, source }, name, role, cluster) {
    const place = inventory.groups.hosts.has(name) ? 'a cluster group' : 'the inventory';
    const choices = describeChoices(cluster === undefined ? fleet.clusters : [cluster], role);
    return new errors/* UserError */.yo(`The host ${JSON.stringify(name)} is not in ${place}. ${choices} This run read ${source.path || '.'}.`);
}
function describeChoices(clusters, role) {
    const hosts = clusters.flatMap((cluster) => cluster.hosts).filter((host) => host.role === role);
    const names = hosts.map(({ name }) => name);
    if (names.length === 0)
        return `The cluster has no ${role}. See ${(0,manual/* manualLink */.RV)('docs/guide/add-or-remove-nodes.md#add-a-node')}.`;
    const rule = role === 'server' ? 'The first host must be a server' : 'The second host must be an agent';
    return `${rule}: ${(0,lists/* listNames */.Zv)(names, 20)}.`;
}
function hostIn(cluster, name) {
    return cluster?.hosts.find((host) => host.name === name);
}

// EXTERNAL MODULE: ./lib/core/fleet/discovery/find-clusters.js + 2 modules
var find_clusters = __webpack_require__(35631);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/pinned-clusters.js
var pinned_clusters = __webpack_require__(24839);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/pins.js
var pins = __webpack_require__(22577);
// EXTERNAL MODULE: ./lib/workstation/move/role-variables.js
var role_variables = __webpack_require__(20453);
;// CONCATENATED MODULE: ./lib/workstation/move/role-groups.js





function listedIn({ groups }, group) {
    return [...(groups.get(group)?.hosts.keys() ?? [])];
}
function groupsOf({ groups }, host) {
    return groups.chainOf(host).map(({ name }) => name);
}
function pinnedGroups(inventory, cluster, role) {
    const pin = cluster.groups ?? {};
    if (role === 'server')
        return pin.servers ?? [];
    if (!(0,pins/* hasAutoAgents */.e5)(inventory, pin))
        return pin.agents ?? [];
    const discovered = (0,pinned_clusters/* findDiscoveredCounterpart */.Z2)(cluster.hosts, (0,find_clusters/* discoverWithoutPins */.Q)(inventory));
    return discovered?.pin?.agents ?? [];
}
function findServerGroups(inventory, { cluster, to }, server) {
    const candidates = listDistinctGroups(inventory, server, inventory.groups.directGroupsOf(to));
    return selectRoleGroups(inventory, cluster, server, 'server', candidates);
}
function findAgentGroups(inventory, { cluster, from, to }, serverGroups) {
    const keptByOldServer = inventory.groups.directGroupsOf(from).filter((group) => !serverGroups.includes(group));
    const candidates = listDistinctGroups(inventory, to, keptByOldServer);
    const found = selectRoleGroups(inventory, cluster, to, 'agent', candidates);
    if (found.length > 0)
        return found;
    return [...candidates.keys()].filter((group) => group === cluster.name);
}
function listDistinctGroups({ groups }, host, groupsOfOtherHost) {
    const withAncestors = (group) => [group, ...groups.ancestorsOf(group)];
    const shared = groupsOfOtherHost.flatMap(withAncestors);
    const isDistinct = (group) => !shared.includes(group);
    const direct = groups.directGroupsOf(host).filter(isDistinct);
    return new Map(direct.map((group) => [group, withAncestors(group).filter(isDistinct)]));
}
function selectRoleGroups(inventory, cluster, host, role, candidates) {
    const pinned = pinnedGroups(inventory, cluster, role);
    const hostsWithRole = new Set(cluster.hosts.filter((each) => each.role === role).map(({ name }) => name));
    const settingRoleVariable = role_variables/* ROLE_VARIABLES */.fK.flatMap((name) => inventory.valuesOf(host, name).map(({ group }) => group));
    const givesRole = (group) => {
        if (pinned.includes(group))
            return true;
        if (!settingRoleVariable.includes(group) && !repeatsRoleVariable(inventory, cluster, group, role))
            return false;
        return inventory.groups.namesOf(group).every((member) => hostsWithRole.has(member));
    };
    return [...candidates].filter(([, lineage]) => lineage.some(givesRole)).map(([group]) => group);
}
function repeatsRoleVariable({ groups }, cluster, group, role) {
    const { roles, hosts: pinnedHosts = [] } = cluster.groups ?? {};
    const usesRoleVariable = roles !== undefined && roles !== 'order';
    const isInCluster = !cluster.hasExplicitGroups || pinnedHosts.some((each) => groups.ancestorsOf(group).has(each));
    return usesRoleVariable && isInCluster && generalRoleOf(group) === role;
}
function generalRoleOf(group) {
    const name = (0,group_names/* parseRoleGroupName */.UL)(group.replace('etcd', 'server'));
    return name?.qualifier === '' ? name.role : null;
}
function groupOfFile(path) {
    return /(?:^|\/)group_vars\/([^/]+?)(?:(?:\.sops)?\.(?:ya?ml|json))?(?:\/|$)/.exec(path)?.[1];
}

;// CONCATENATED MODULE: ./lib/workstation/move/group-warnings.js




function groupWarnings(draft, move) {
    return move.isDeclared ? [] : [...uneditedRoleGroups(draft, move), ...otherAgentGroups(draft, move)];
}
function uneditedRoleGroups({ before, after }, { from, to, cluster }) {
    const looksLikeRoleGroup = (group, role) => {
        const members = before.inventory.groups.namesOf(group);
        const nodes = members.flatMap((host) => hostIn(cluster, host) ?? []);
        if (nodes.some((node) => node.role !== role))
            return false;
        const isForFirstServer = (0,group_names/* isK3sName */.zS)(group) && members.join() === from && cluster.servers[0] === from;
        const roleInName = generalRoleOf(group) ?? (0,group_names/* parseRoleGroupName */.UL)(group)?.role;
        return isForFirstServer || roleInName === role;
    };
    const stillListed = (host, oldRole, newRole) => groupsOf(before.inventory, host)
        .filter((group) => groupsOf(after.inventory, host).includes(group) && looksLikeRoleGroup(group, oldRole))
        .map((group) => `The group ${group} still has ${host}, which becomes ${(0,fleet_fleet/* withArticle */.vJ)(newRole)}. fleet-role takes no role from that group. If your playbook does, edit it too.`);
    return [...stillListed(from, 'server', 'agent'), ...stillListed(to, 'agent', 'server')];
}
function otherAgentGroups({ before, after }, { from, to, cluster }) {
    if (!cluster.hasExplicitGroups)
        return [];
    const pinned = pinnedGroups(before.inventory, cluster, 'agent');
    const joined = pinned.filter((group) => groupsOf(after.inventory, from).includes(group));
    const isWithinJoined = (group) => joined.some((each) => each === group || before.inventory.groups.ancestorsOf(group).has(each));
    const others = pinned.filter((group) => !isWithinJoined(group));
    if (joined.length === 0 || others.length === 0)
        return [];
    return [
        `${from} takes the place of ${to} in ${joined.join(' and ')}. If it belongs in ${others.join(' or ')} instead, move it there.`,
    ];
}

// EXTERNAL MODULE: external "node:util"
var external_node_util_ = __webpack_require__(57975);
// EXTERNAL MODULE: ./lib/core/fleet/variables.js
var variables = __webpack_require__(71185);
// EXTERNAL MODULE: ./lib/core/inventory/inventory.js + 2 modules
var inventory_inventory = __webpack_require__(98695);
// EXTERNAL MODULE: ./lib/core/inventory/templates.js + 1 modules
var inventory_templates = __webpack_require__(90105);
// EXTERNAL MODULE: ./lib/core/inventory/value.js
var value = __webpack_require__(19809);
// EXTERNAL MODULE: ./lib/core/messages/problem.js
var problem = __webpack_require__(64887);
;// CONCATENATED MODULE: ./lib/workstation/move/unread-files.js





function requireDecrypted({ before, after }, moved) {
    const onlyIn = (one, other, host) => one.lockedFilesOf(host).filter(({ file }) => !other.lockedFilesOf(host).some((each) => each.file === file));
    const locked = moved.flatMap((host) => [
        ...onlyIn(before.inventory, after.inventory, host),
        ...onlyIn(after.inventory, before.inventory, host),
    ]);
    if (locked[0] === undefined)
        return;
    const files = (0,lists/* formatList */.ki)([...new Set(locked.map(({ file }) => file))]);
    const cause = `Nothing was written. This move changes which hosts get the variables in ${files}, which may include a login.`;
    const sops = locked.find(({ names }) => names !== null);
    if (sops !== undefined)
        throw new errors/* UserError */.yo(`${cause} ${sops.file} ${sops.why}.`);
    throw new MissingVaultPassword(cause);
}
function requireJoinAddress({ inventory, inputs }, { from, first }) {
    for (const name of variables/* ENDPOINT_VARIABLES */.ci) {
        const variable = inventory.resolve(first, name);
        if (variable?.kind !== 'unresolved' || variable.code !== 'vault-locked')
            continue;
        const cause = `Nothing was written. ${name} (${(0,problem/* locationOf */.hD)(variable)}) may name ${from}, but it`;
        const lacksPassword = inputs.vaultPassword === null && inventory.inlineVaultOf(first, name) !== null;
        throw lacksPassword
            ? new MissingVaultPassword(`${cause} is encrypted.`)
            : new errors/* UserError */.yo(`${cause} ${variable.why}.`);
    }
}
class MissingVaultPassword extends errors/* UserError */.yo {
}
function changedIgnoredFiles({ before, after }, host) {
    const [earlier, later] = [groupsOf(before.inventory, host), groupsOf(after.inventory, host)];
    return before.ignored.filter((file) => {
        const group = groupOfFile(file) ?? '';
        return earlier.includes(group) !== later.includes(group);
    });
}

;// CONCATENATED MODULE: ./lib/workstation/move/keep-settings.js











const MACHINE_VARIABLE = new RegExp(`^(?:ansible_(?!group_priority)\\w+|k3s_server_location|${variables/* PREFIX */.H3}(?:node_(?:mode|name|address)|runtime|(?:data_)?dir|compose_(?:project|files)|(?:agent_)?container_name|docker_context|tailnet_domain))$`);
const HARMLESS_TO_INHERIT = /^ansible_(?:become|become_pass(?:word)?|python_interpreter)$/;
async function keepSettings(draft, host) {
    const names = new Set([...draft.before.inventory.namesOf(host), ...draft.after.inventory.namesOf(host)]);
    for (const name of names) {
        const wasOwn = draft.before.inventory.valuesOf(host, name).some(inventory_inventory/* isOwn */.N);
        if (wasOwn || MACHINE_VARIABLE.test(name))
            await keepVariable(draft, host, name);
    }
}
async function keepVariable(draft, host, name) {
    const before = draft.before.inventory.resolve(host, name);
    const after = draft.after.inventory.resolve(host, name);
    const changed = findChangedSources(draft, host, name);
    const isKept = MACHINE_VARIABLE.test(name) ? hasSameValue(before, after, changed) : !changed.includes(name);
    if (isKept)
        return;
    if (before === null) {
        if (after === null || HARMLESS_TO_INHERIT.test(name))
            return;
        draft.blockers.add(`${host} would inherit ${name} from ${after.group}, which may be wrong for this machine.`);
        draft.instructions.push(`Set ${name} for ${host} to the value that it uses now.`);
        return;
    }
    const value = copyableValue(draft, host, before, changed);
    if (value !== undefined)
        return draft.set(host, name, value);
    draft.blockers.add(`${host} would lose its ${name}, which is not copied because it may be a secret.`);
    draft.instructions.push(...copyInstructions(draft, host, changed));
}
function findChangedSources({ before, after }, host, name) {
    const writtenIn = ({ inventory }, each) => inventory.valuesOf(host, each)[0]?.written;
    const sources = new Set([name]);
    for (const each of sources) {
        const templates = (0,value/* textsIn */.Ej)(writtenIn(before, each) ?? null).filter(inventory_templates/* isTemplate */.Fl);
        const expressions = templates.flatMap((text) => text.match(/\{[{%].*?[}%]\}/gs) ?? []);
        for (const word of expressions.join().match(/\w+/g) ?? [])
            sources.add(word);
    }
    return [...sources].filter((each) => !(0,external_node_util_.isDeepStrictEqual)(writtenIn(before, each), writtenIn(after, each)));
}
function hasSameValue(before, after, changed) {
    if (before?.kind === 'known' && after?.kind === 'known')
        return (0,external_node_util_.isDeepStrictEqual)(before.value, after.value);
    return changed.length === 0;
}
function copyableValue(draft, host, variable, changed) {
    const { name, written, isConfidential } = variable;
    if (isConfidential || written instanceof value/* Vaulted */.CT)
        return undefined;
    const isReference = typeof written === 'string' && (0,inventory_templates/* isTemplate */.Fl)(written);
    if (variable.kind === 'unresolved') {
        const keepsSources = changed.every((each) => each === name) && changedIgnoredFiles(draft, host).length === 0;
        return keepsSources ? written : undefined;
    }
    if (isReference && (0,external_node_util_.isDeepStrictEqual)(draft.after.inventory.render(host, written), variable.value))
        return written;
    return (0,secret_names/* isCredentialName */.hN)(name) ? undefined : variable.value;
}
function copyInstructions(draft, host, names) {
    const variables = names.flatMap((name) => draft.before.inventory.valuesOf(host, name).slice(0, 1));
    const instructions = variables.map((variable) => {
        const encryption = variable.isConfidential ? ', and keep it encrypted' : '';
        return `Copy ${variable.name} from ${(0,problem/* locationOf */.hD)(variable)} to the variables of ${host}${encryption}.`;
    });
    const ignored = changedIgnoredFiles(draft, host);
    if (ignored.length > 0)
        instructions.push(`Give ${host} the variables that it needs from ${(0,lists/* formatList */.ki)(ignored)}.`);
    return instructions;
}
function inheritanceWarnings(draft, host) {
    const warn = (when, names) => names.length === 0 ? [] : [`${host} ${when} inherits ${(0,lists/* formatList */.ki)(names)}. Check that this suits the machine.`];
    const lost = listInheritedOnlyIn(draft.before.inventory, draft.after.inventory, draft, host);
    const gained = listInheritedOnlyIn(draft.after.inventory, draft.before.inventory, draft, host);
    return [...warn('no longer', lost), ...warn('now', gained)];
}
function listInheritedOnlyIn(inventory, other, draft, host) {
    const groupsInOther = new Set(['all', ...groupsOf(other, host)]);
    const inherited = [];
    for (const name of inventory.namesOf(host)) {
        if (MACHINE_VARIABLE.test(name) || (0,role_variables/* isRoleVariable */.rd)(name))
            continue;
        const group = inventory.valuesOf(host, name)[0]?.group ?? 'all';
        if (!groupsInOther.has(group) && generalRoleOf(group) === null)
            inherited.push(`${name} of ${group}`);
    }
    for (const file of changedIgnoredFiles(draft, host)) {
        const group = groupOfFile(file) ?? 'all';
        if (!groupsInOther.has(group))
            inherited.push(`${file}, which git ignores and fleet-role does not read`);
    }
    return inherited;
}

;// CONCATENATED MODULE: ./lib/workstation/move/display.js








function display_text(...lines) {
    return (0,block/* textBlocks */.IH)(lines);
}
function diffBlocks({ edits }) {
    return edits.flatMap((edit) => (0,edit_diff/* editBlocks */.D)(edit, withoutCredentials));
}
function withoutCredentials(lines) {
    let credentialIndent = null;
    return lines.map((line) => {
        const indent = line.search(/\S/);
        const isBlank = indent < 0;
        if (isBlank)
            return line;
        if (credentialIndent !== null && indent > credentialIndent)
            return `${line.slice(0, indent)}…`;
        const key = [...line.matchAll(/(\w+)["']?[=:] ?/g)].find(([, name = '']) => (0,secret_names/* isCredentialName */.hN)(name));
        credentialIndent = key?.index === indent ? indent : null;
        const { length } = line.trimEnd();
        let shownLength = length - (0,credentials/* credentialIn */.Lq)(line).length;
        if (key !== undefined)
            shownLength = Math.min(shownLength, key.index + key[0].length);
        return shownLength < length ? `${line.slice(0, shownLength)}…` : line;
    });
}
function warningBlocks(draft, move) {
    const inherited = move.cluster.hosts.flatMap(({ name }) => inheritanceWarnings(draft, name));
    return display_text(...[...groupWarnings(draft, move), ...inherited].map((warning) => `Warning: ${warning}`));
}
function manualEdit({ blockers, instructions }) {
    const items = [...new Set(instructions)].map((each) => ({ code: null, text: each }));
    return [
        ...display_text('Nothing was written.', ...blockers),
        { kind: 'list', title: 'To make the edit by hand', items },
        ...display_text('Then check it with "fleet-role plan".'),
    ];
}
function nothingToEdit(move) {
    const { from, to, cluster } = move;
    const isLost = cluster.lostHosts?.includes(from);
    const canReturn = !isLost && hostIn(cluster, from) !== undefined;
    return display_text(`Nothing to edit: ${to} already replaces ${isLost ? 'the lost server ' : ''}${from} in the inventory.`, cluster.isEnabled
        ? 'If that is not applied yet, commit it, then merge it or run "fleet-role apply".'
        : adviseAdoption(move), ...(canReturn ? [`For the opposite move, run ${(0,remedy/* quoteCommands */.PH)({ kind: 'move', host: to, to: from })}.`] : []));
}
function adviseAdoption({ cluster: { name }, isLost }) {
    if (isLost)
        return `fleet-role does not manage ${name} yet. "fleet-role init" must come first.`;
    return `fleet-role does not manage ${name} yet. "fleet-role init" and an adoption with the current roles must come first.`;
}

// EXTERNAL MODULE: ./lib/workstation/inventory-editor/draft.js + 3 modules
var inventory_editor_draft = __webpack_require__(38399);
// EXTERNAL MODULE: ./lib/core/fleet/discovery/discovered-cluster.js
var discovered_cluster = __webpack_require__(99432);
// EXTERNAL MODULE: ./lib/core/text/patterns.js
var patterns = __webpack_require__(66520);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/text/entries.js
var entries = __webpack_require__(89400);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/text/lines.js
var lines = __webpack_require__(11723);
;// CONCATENATED MODULE: ./lib/workstation/inventory-editor/text/comments.js



const COMMENTED_OUT = (0,patterns/* anyOf */.E)(/[\w.-]*\d[\w.-]*/, /\S+:/, /\w+_\w+: .*/, /\S+\s+\w+=.*/);
const PROSE_COMMENT = new RegExp(String.raw `^\s*[#;](?!\s*(?:${COMMENTED_OUT})\s*$)`);
function withComment(text, entry, list) {
    if (entry.style === 'flow')
        return entry;
    const laterEntryHasComment = list.slice(1).some(({ start }) => findCommentStart(text, start) < start);
    return laterEntryHasComment ? { ...entry, start: findCommentStart(text, entry.start) } : entry;
}
function findCommentStart(text, start) {
    const lineAbove = (0,lines/* lineStart */.PT)(text, Math.max(0, start - 1));
    const isComment = PROSE_COMMENT.test(text.slice(lineAbove, start));
    if (isComment && (0,lines/* indentAt */.oY)(text, lineAbove) === (0,lines/* indentAt */.oY)(text, start))
        return findCommentStart(text, lineAbove);
    return start;
}
function reduceToComments(text, entry) {
    if (entry.style === 'flow')
        return (0,entries/* removeEntry */.b4)(text, entry);
    const comments = (0,entries/* copyOf */.zP)(text, entry).flatMap((line) => findComment(line) ?? []);
    return (0,entries/* removeEntry */.b4)((0,entries/* insertAfter */.WH)(text, entry, comments), entry);
}
const THROUGH_QUOTED_STRINGS = /^(?!;)(?:[^#"']*(?:"[^"]*"|'[^']*'))+/;
const COMMENT = /^;.*|(?<=^|\s)#.*/;
function findComment(line) {
    return COMMENT.exec(line.replace(THROUGH_QUOTED_STRINGS, ''))?.[0];
}

// EXTERNAL MODULE: ./lib/workstation/inventory-editor/text/host-ranges.js
var host_ranges = __webpack_require__(92335);
;// CONCATENATED MODULE: ./lib/workstation/move/edit-groups.js






async function relocate(draft, relocations) {
    const oldEntries = copyOldEntries(draft, relocations);
    const reused = insertNewEntries(draft, relocations, oldEntries);
    removeOldEntries(draft, oldEntries, reused);
    for (const relocation of relocations)
        draft.instructions.push(describeRelocation(draft, relocation, relocations));
    await draft.reread();
    if (draft.blockers.size === 0)
        for (const relocation of relocations)
            blockRepeats(draft, relocation);
}
function blockRepeats(draft, { host, leaves, joins }) {
    for (const group of leaves.filter((name) => !joins.some((each) => each.group === name))) {
        const repeat = draft.after.inventory.groups.get(group)?.hosts.get(host);
        if (repeat === undefined)
            continue;
        draft.blockers.add(`The group ${group} lists ${host} a second time, in ${repeat.file}.`);
        draft.instructions.push(`Also remove ${host} from ${group} in ${repeat.file}, and move its variables to the new entry.`);
    }
}
function copyOldEntries(draft, relocations) {
    const oldEntries = [];
    for (const { host, leaves } of relocations) {
        for (const group of leaves) {
            editEntry(draft, group, host, (text, entry) => (0,host_ranges/* splitRange */._)(text, entry, host));
            editEntry(draft, group, host, (text, entry, groupEntries) => {
                const commented = withComment(text, entry, groupEntries);
                const commentLength = entry.start - commented.start;
                oldEntries.push({ host, group, style: entry.style, lines: (0,entries/* copyOf */.zP)(text, commented), commentLength });
                return text;
            });
        }
    }
    return oldEntries;
}
function insertNewEntries(draft, relocations, oldEntries) {
    const reused = new Set();
    for (const { host, joins } of relocations) {
        for (const { group, after } of joins) {
            editEntry(draft, group, after, (text, neighbour) => {
                const old = oldEntries.find((each) => each.host === host && each.style === neighbour.style && !reused.has(each));
                if (old === undefined)
                    return (0,entries/* insertAfter */.WH)(text, neighbour, [(0,entries/* bareEntry */.T_)(text, neighbour, host)]);
                reused.add(old);
                return (0,entries/* insertAfter */.WH)(text, neighbour, old.lines);
            });
        }
    }
    return reused;
}
function removeOldEntries(draft, oldEntries, reused) {
    for (const old of oldEntries) {
        editEntry(draft, old.group, old.host, (text, entry) => {
            const commented = { ...entry, start: entry.start - old.commentLength };
            return reused.has(old) ? (0,entries/* removeEntry */.b4)(text, commented) : reduceToComments(text, commented);
        });
    }
}
function editEntry(draft, group, host, change) {
    draft.edit(locateEntry(draft, group, host).file, (text, format) => {
        const groupEntries = format.hostEntries(text).filter((each) => each.group === group);
        const entry = groupEntries.find((each) => (0,entries/* isEntryOf */.IG)(each, host));
        return entry === undefined ? null : change(text, entry, groupEntries);
    });
}
function locateEntry(draft, group, host) {
    return draft.after.inventory.groups.get(group)?.hosts.get(host) ?? discovered_cluster/* NO_LOCATION */.Yj;
}
function describeRelocation(draft, { host, leaves, joins }, all) {
    const describeOldPlace = (group) => {
        const location = locateEntry(draft, group, host);
        const isGenerated = draft.whyGenerated(location.file ?? '') !== null;
        return isGenerated ? group : `${group} (${(0,problem/* locationOf */.hD)(location)})`;
    };
    const describeNewPlace = ({ group, after }) => {
        const neighbourLeaves = all.some((each) => each.host === after && each.leaves.includes(group));
        return `${group}, ${neighbourLeaves ? 'in place of' : 'after'} ${after}`;
    };
    const oldPlaces = (0,lists/* formatList */.ki)(leaves.map(describeOldPlace));
    const newPlaces = (0,lists/* formatList */.ki)(joins.map(describeNewPlace));
    if (joins.length === 0)
        return `Remove ${host} from ${oldPlaces}, but keep its variables.`;
    if (leaves.length === 0)
        return `Add ${host} to ${newPlaces}.`;
    return `Move ${host} with its variables from ${oldPlaces} to ${newPlaces}.`;
}

// EXTERNAL MODULE: ./lib/core/fleet/host-aliases.js
var host_aliases = __webpack_require__(4049);
// EXTERNAL MODULE: ./lib/core/fleet/join-urls.js
var join_urls = __webpack_require__(11457);
// EXTERNAL MODULE: ./lib/core/fleet/tools/tools.js
var tools = __webpack_require__(31891);
;// CONCATENATED MODULE: ./lib/workstation/move/first-server.js











const BOOTSTRAP = `${variables/* PREFIX */.H3}bootstrap`;
function isFirstServerFlag(name) {
    return name === BOOTSTRAP || (0,group_names/* meansFirstServer */.MA)(name);
}
async function handOverFlags(draft, { from, to, first, cluster }) {
    const before = draft.before.inventory;
    const names = new Set(cluster.servers.flatMap((server) => before.namesOf(server)).filter(isFirstServerFlag));
    for (const name of names) {
        const flagged = cluster.servers.filter((server) => isTrue(before, server, name));
        if (flagged.length !== 1)
            continue;
        const isOnOldServer = flagged[0] === from;
        if (isOnOldServer) {
            await clearFlagOfOldServer(draft, name, from, to);
            await setFlagOfFirstServer(draft, name, from, first);
        }
        if (first !== to)
            await clearFlagOfNewServer(draft, name, to, isOnOldServer ? first : from);
    }
}
async function clearFlagOfOldServer(draft, name, oldServer, agent) {
    const before = draft.before.inventory;
    const [current] = draft.after.inventory.valuesOf(oldServer, name);
    const valueOfAgent = isTrue(before, agent, name) ? undefined : ownValueOf(before, agent, name);
    if (current !== undefined && (0,inventory_inventory/* isOwn */.N)(current)) {
        if (valueOfAgent === undefined)
            await draft.remove(oldServer, current);
        else
            await draft.replace(oldServer, current, valueOfAgent);
    }
    const [remaining] = draft.after.inventory.valuesOf(oldServer, name);
    const isInherited = remaining !== undefined && !(0,inventory_inventory/* isOwn */.N)(remaining);
    if (isInherited && isTrue(draft.after.inventory, oldServer, name))
        await draft.set(oldServer, name, false);
}
async function setFlagOfFirstServer(draft, name, oldServer, first) {
    const spelling = name === BOOTSTRAP ? undefined : ownValueOf(draft.before.inventory, oldServer, name);
    if (!isTrue(draft.after.inventory, first, name))
        await draft.set(first, name, spelling ?? true);
}
async function clearFlagOfNewServer(draft, name, newServer, joiningServer) {
    if (isTrue(draft.after.inventory, newServer, name))
        return draft.set(newServer, name, false);
    const valueOfJoiningServer = ownValueOf(draft.before.inventory, joiningServer, name);
    const isUndefined = draft.after.inventory.valuesOf(newServer, name).length === 0;
    if (valueOfJoiningServer !== undefined && isUndefined)
        await draft.set(newServer, name, valueOfJoiningServer);
}
function isTrue(inventory, host, name) {
    return (0,role_variables/* readerOf */.TC)(inventory, host).boolean(name, false);
}
function ownValueOf(inventory, host, name) {
    return inventory.valuesOf(host, name).find(inventory_inventory/* isOwn */.N)?.written;
}
async function keepSurvivorFirst(draft, { to, first, cluster }) {
    const survivor = hostIn(cluster, first);
    if (first === to || survivor === undefined || (0,inventory_editor_project/* clusterOf */.es)(draft.after, to)?.bootstrap !== to)
        return;
    if ((0,tools/* toolOf */.wS)(survivor).bootstrapVariable !== null)
        return draft.set(first, BOOTSTRAP, true);
    const { inventory } = draft.after;
    const misordered = inventory.groups.directGroupsOf(to).filter((group) => {
        const listed = listedIn(inventory, group);
        return listed.indexOf(to) < listed.indexOf(first);
    });
    if (misordered.length === 0) {
        draft.instructions.push(`List ${first} before ${to}.`);
        return;
    }
    const joins = misordered.map((group) => ({ group, after: first }));
    await relocate(draft, [{ host: to, leaves: misordered, joins }]);
}
async function repointEndpoint(draft, move) {
    const { from, first, cluster } = move;
    const oldServer = hostIn(cluster, from);
    if (oldServer === undefined)
        return;
    const aliases = (0,host_aliases/* listHostAliases */.XV)(oldServer).filter((alias) => (0,host_aliases/* findHostAt */.jF)(cluster.hosts, alias) === oldServer);
    const names = new Set(cluster.hosts.flatMap(({ joinAddressVariable }) => joinAddressVariable ?? []));
    for (const name of names) {
        for (const { name: host } of cluster.hosts) {
            const variable = draft.after.inventory.resolve(host, name);
            if (variable?.kind !== 'known' || typeof variable.value !== 'string')
                continue;
            const url = (0,join_urls/* parseJoinUrl */.lg)(variable.value);
            const oldAddress = url?.host ?? variable.value.toLowerCase();
            if (!aliases.includes(oldAddress))
                continue;
            const newAddress = findMatchingAddress(draft, move, oldAddress);
            const isLiteral = variable.written === variable.value;
            const isHostAddress = url === null && name !== 'apiserver_endpoint';
            if (isLiteral && isHostAddress && !variable.isConfidential && newAddress !== undefined) {
                await draft.replace(host, variable, newAddress);
                continue;
            }
            if (!isLiteral && draft.blockers.size > 0)
                continue;
            draft.blockers.add(`Nodes would still join through ${from}, because of ${name}.`);
            draft.instructions.push(`Point ${name} in ${variable.file} to ${first}, or to an address that all servers share.`);
        }
    }
}
function findMatchingAddress(draft, { from, first, cluster }, address) {
    const [oldServer, survivor] = [hostIn(cluster, from), hostIn((0,inventory_editor_project/* clusterOf */.es)(draft.after, first), first)];
    const [variable] = Object.entries(oldServer?.otherAddresses ?? {}).find(([, each]) => each === address) ?? [];
    if (variable === undefined || oldServer?.address === address)
        return survivor?.address ?? first;
    return draft.after.inventory.resolve(first, variable)?.isConfidential
        ? undefined
        : survivor?.otherAddresses?.[variable];
}

;// CONCATENATED MODULE: ./lib/workstation/move/group-changes.js


function planRelocations(inventory, move) {
    const { from, to, first: survivor, cluster } = move;
    const atEnd = (group) => ({ group, after: listedIn(inventory, group).at(-1) ?? '' });
    const inPlaceOf = (host, groups) => groups.map((group) => (listedIn(inventory, group).includes(host) ? { group, after: host } : atEnd(group)));
    const serverGroups = findServerGroups(inventory, move, from);
    const firstGroups = findFirstServerGroups(inventory, move, serverGroups);
    const leftByOldServer = [...new Set([...serverGroups, ...firstGroups])];
    if (leftByOldServer.length === 0)
        return [];
    const agentGroups = serverGroups.length === 0 ? [] : findAgentGroups(inventory, move, serverGroups);
    const joinedByOldServer = chooseGroupsForOldServer(inventory, move, agentGroups);
    const demotion = { host: from, leaves: leftByOldServer, joins: inPlaceOf(to, joinedByOldServer) };
    const isFirstServer = firstGroups.length > 0 || cluster.servers[0] === from;
    if (!isFirstServer || survivor === to)
        return [demotion, { host: to, leaves: agentGroups, joins: inPlaceOf(from, leftByOldServer) }];
    const survivorGroups = findServerGroups(inventory, move, survivor).filter((group) => !serverGroups.includes(group));
    const firstGroupGivesRole = firstGroups.some((group) => serverGroups.includes(group));
    const leftBySurvivor = firstGroupGivesRole ? survivorGroups : [];
    const handover = { host: survivor, leaves: leftBySurvivor, joins: inPlaceOf(from, firstGroups) };
    const sharedGroups = serverGroups.filter((group) => listedIn(inventory, group).length > 1);
    const joinedByNewServer = sharedGroups.length > 0 ? [...sharedGroups, ...leftBySurvivor] : survivorGroups;
    const promotion = { host: to, leaves: agentGroups, joins: joinedByNewServer.map(atEnd) };
    return [demotion, promotion, handover].filter(({ leaves, joins }) => leaves.length + joins.length > 0);
}
function findFirstServerGroups(inventory, { from, cluster }, serverGroups) {
    const pinned = pinnedGroups(inventory, cluster, 'server');
    const qualifiers = pinned.flatMap((group) => (0,group_names/* parseRoleGroupName */.UL)(group)?.qualifier ?? []);
    return inventory.groups.directGroupsOf(from).filter((group) => {
        const hasOnlyOldServer = listedIn(inventory, group).join() === from;
        if (group === 'all' || !hasOnlyOldServer)
            return false;
        if (!serverGroups.includes(group))
            return (0,group_names/* meansFirstServer */.MA)(group, qualifiers);
        const isRoleGroup = pinned.includes(group) || (0,group_names/* parseRoleGroupName */.UL)(group) !== null;
        return (0,group_names/* marksFirst */.d_)(group) || (cluster.servers[0] === from && isRoleGroup);
    });
}
function chooseGroupsForOldServer(inventory, { from, cluster }, agentGroups) {
    const { groups } = inventory;
    const pinned = pinnedGroups(inventory, cluster, 'agent').filter((group) => listedIn(inventory, group).length > 0);
    const pinnedParents = pinned.filter((parent) => agentGroups.some((group) => groups.ancestorsOf(group).has(parent)));
    const candidates = [...new Set([...agentGroups, ...pinnedParents])].filter((group) => !listedIn(inventory, group).includes(from));
    const isSubsetOf = (group, other) => groups.namesOf(group).length < groups.namesOf(other).length &&
        groups.namesOf(group).every((host) => groups.hostsOf(other).has(host));
    const widest = candidates.filter((group) => !candidates.some((other) => isSubsetOf(group, other)));
    if (cluster.hasExplicitGroups || widest.length === 0)
        return widest;
    const isGeneral = (group) => generalRoleOf(group) !== null;
    if (widest.some(isGeneral))
        return widest.filter(isGeneral);
    const lastGeneral = pinned.findLast(isGeneral);
    return lastGeneral === undefined ? widest : [lastGeneral];
}

// EXTERNAL MODULE: ./lib/workstation/inventory-editor/group-all.js
var group_all = __webpack_require__(92847);
;// CONCATENATED MODULE: ./lib/workstation/move/lost-hosts.js



async function editLostHosts(draft, move) {
    if (move.addsLostHost)
        await addLostHost(draft, move);
    for (const { name } of move.cluster.hosts)
        await removeFromListsOf(draft, name, move.to);
}
async function addLostHost(draft, { from, cluster }) {
    const effectiveLists = cluster.hosts.flatMap(({ name: host }) => {
        const [list] = listsOf(draft, host);
        return list === undefined ? [] : { host, list };
    });
    const chosen = effectiveLists.find(({ list }) => namesIn(list).includes(from)) ?? effectiveLists[0];
    if (chosen === undefined)
        await createList(draft, from);
    else
        await draft.replace(chosen.host, chosen.list, [...namesIn(chosen.list), from]);
}
async function removeFromListsOf(draft, host, name) {
    for (let position = listsOf(draft, host).length - 1; position >= 0; position--) {
        const lists = listsOf(draft, host);
        const list = lists[position];
        if (list === undefined || !namesIn(list).includes(name))
            continue;
        const remaining = namesIn(list).filter((each) => each !== name);
        const overridesAnother = position < lists.length - 1;
        if (remaining.length === 0 && !overridesAnother)
            await draft.remove(host, list);
        else
            await draft.replace(host, list, remaining);
    }
}
async function createList(draft, host) {
    const { source } = draft.before;
    draft.instructions.push(`Set ${variables/* LOST_HOSTS */.jA} to ${JSON.stringify([host])} for the group all.`);
    if (!(await (0,group_all/* setForAll */.Vq)(draft, { [variables/* LOST_HOSTS */.jA]: [host] })))
        draft.blockers.add(`${variables/* LOST_HOSTS */.jA} cannot be added safely to ${source.path} or its group_vars. The files may be encrypted, generated or shared with another inventory.`);
}
function listsOf(draft, host) {
    return draft.after.inventory.valuesOf(host, variables/* LOST_HOSTS */.jA);
}
function namesIn({ written }) {
    return (0,value/* textsIn */.Ej)(written).filter((name) => name !== '');
}

// EXTERNAL MODULE: ./lib/core/fleet/diff/compare-clusters.js + 1 modules
var compare_clusters = __webpack_require__(82479);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/changed-variables.js
var changed_variables = __webpack_require__(61994);
;// CONCATENATED MODULE: ./lib/workstation/move/verify.js









function unwantedEffects(draft, move, moved) {
    const { from, to, first, addsLostHost, isDeclared } = move;
    const cluster = (0,inventory_editor_project/* clusterOf */.es)(draft.after, to);
    const isRejection = ({ code }) => code === 'collection-rejects';
    const wasRejected = move.cluster.warnings.some(isRejection);
    const newRejections = wasRejected ? [] : (cluster?.warnings.filter(isRejection) ?? []);
    const problems = [...draft.after.fleet.clusters.flatMap((each) => each.problems), ...newRejections];
    if (problems.length > 0)
        return problems.map(({ message, code }) => `${message} [${code}]`);
    const effects = [...hostEffects(draft, move), ...variableEffects(draft, move, moved)];
    if (!isDeclared && first !== to && cluster?.bootstrap === to)
        effects.push(`${to} would be the first server, on which a playbook bootstraps the cluster.`);
    const expectedLost = (move.cluster.lostHosts ?? []).filter((name) => name !== to);
    if (addsLostHost)
        expectedLost.push(from);
    if (!(0,external_node_util_.isDeepStrictEqual)((cluster?.lostHosts ?? []).toSorted(), expectedLost.toSorted()))
        effects.push(`${variables/* LOST_HOSTS */.jA} would not be [${expectedLost.join(', ')}].`);
    return effects;
}
function hostEffects({ before, after }, { from, to }) {
    const hostsBefore = hostsOf(before.fleet);
    const hostsAfter = hostsOf(after.fleet);
    const expectedRole = ({ name, role }) => {
        if (name === from)
            return 'agent';
        return name === to ? 'server' : role;
    };
    const effects = [];
    for (const name of new Set([...hostsBefore.keys(), ...hostsAfter.keys()])) {
        const old = hostsBefore.get(name);
        const host = hostsAfter.get(name);
        if (old === undefined)
            effects.push(`${name} would join the cluster.`);
        else if (host === undefined)
            effects.push(`${name} would leave the cluster.`);
        else if (host.role !== expectedRole(old))
            effects.push(`${name} would be ${(0,fleet_fleet/* withArticle */.vJ)(host.role)}.`);
        else if (!(0,compare_clusters/* hasSameAccess */.f)(old, host) || old.nodeName !== host.nodeName)
            effects.push(`The connection settings or the node name of ${name} would change.`);
    }
    return effects;
}
function hostsOf(fleet) {
    return new Map((0,fleet_fleet/* allHosts */.FD)(fleet).map((host) => [host.name, host]));
}
function variableEffects({ before, after }, { from, to, first }, moved) {
    const edited = [variables/* LOST_HOSTS */.jA, ...variables/* ENDPOINT_VARIABLES */.ci];
    const isIntended = ({ host, name, old }) => {
        if (edited.includes(name) || ([from, to].includes(host) && (0,role_variables/* isRoleVariable */.rd)(name)))
            return true;
        if ([from, to, first].includes(host) && isFirstServerFlag(name))
            return true;
        return moved.includes(host) && (old === undefined || !(0,inventory_inventory/* isOwn */.N)(old));
    };
    return (0,changed_variables/* changedVariables */.W)(before.inventory, after.inventory)
        .filter((change) => !isIntended(change))
        .map(({ host, name }) => `${name} of ${host} would change.`);
}

;// CONCATENATED MODULE: ./lib/workstation/move/draft-move.js









async function draftMove(project, move) {
    if (!move.isDeclared)
        requireJoinAddress(project, move);
    const relocations = move.isDeclared ? [] : planRelocations(project.inventory, move);
    const draft = await draftWith(project, move, relocations);
    if (draft.blockers.size === 0)
        return draft;
    const canOverride = relocations.length > 0 && move.cluster.groups?.roles !== undefined;
    if (!canOverride)
        return draft;
    const overriding = await draftWith(project, move, []);
    return overriding.blockers.size === 0 ? overriding : draft;
}
async function draftWith(project, move, relocations) {
    const draft = await inventory_editor_draft/* Draft */.K.open(project);
    const moved = relocations.map(({ host }) => host);
    if (!move.isDeclared) {
        await relocate(draft, relocations);
        requireDecrypted(draft, moved);
        for (const host of moved)
            await keepSettings(draft, host);
        await (0,role_variables/* setRoleVariables */.au)(draft, move);
        await handOverFlags(draft, move);
        await keepSurvivorFirst(draft, move);
        await repointEndpoint(draft, move);
    }
    await editLostHosts(draft, move);
    if (draft.blockers.size === 0)
        for (const effect of unwantedEffects(draft, move, moved))
            draft.blockers.add(effect);
    return draft;
}

// EXTERNAL MODULE: ./lib/core/fleet/read-fleet.js
var read_fleet = __webpack_require__(77263);
;// CONCATENATED MODULE: ./lib/workstation/move/history.js

const MAX_VERSIONS = 30;
function readHistory({ checkout, source, inputs }, repository) {
    const paths = [...source.files, ':(glob)**/group_vars/**', ':(glob)**/host_vars/**'];
    return {
        isShallow: checkout.git('rev-parse', '--is-shallow-repository') === 'true',
        async lastAsServer(host) {
            const commits = checkout.git('rev-list', `--max-count=${MAX_VERSIONS}`, 'HEAD', '--', ...paths)?.match(/\w+/g);
            for (const commit of commits ?? []) {
                const { fleet } = await (0,read_fleet/* readFleet */.p)(await repository.files(commit), inputs, null);
                const cluster = fleet.clusters.find(({ servers }) => servers.includes(host));
                if (cluster !== undefined)
                    return cluster;
            }
            return null;
        },
    };
}

// EXTERNAL MODULE: external "node:path"
var external_node_path_ = __webpack_require__(76760);
// EXTERNAL MODULE: ./lib/adapters/github/merge-effect.js + 1 modules
var merge_effect = __webpack_require__(7897);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/unpublished.js
var unpublished = __webpack_require__(66885);
;// CONCATENATED MODULE: ./lib/workstation/move/next-commands.js







async function reviewCommit({ before, edits }, move) {
    const { checkout } = before;
    const written = edits.map(({ path }) => path);
    const editedEarlier = findUncommittedInventoryFiles(before, move, written);
    const files = [...new Set([...written, ...editedEarlier])];
    const mergeEffect = await (0,merge_effect/* findMergeEffect */.p)(before.files, before.inputs.inventory);
    const pushes = mergeEffect !== null || checkout.git('rev-parse', '--verify', '--quiet', '@{upstream}') !== null;
    const changes = [...(pushes ? (0,unpublished/* listUnpushed */.lR)(checkout) : []), ...(0,unpublished/* listUncommitted */.CC)(checkout, files)];
    const { refusal, diff } = (0,unpublished/* reviewChanges */.o2)(checkout, changes);
    const review = refusal === null ? [] : [...display_text(refusal)];
    const title = 'The push also publishes these lines, which this move did not write. Check them for secrets:';
    if (pushes && diff.length > 0)
        review.push({ kind: 'preformatted', isDiff: true, title, lines: diff });
    return { files, editedEarlier, mergeEffect, pushes, isRefused: refusal !== null, review };
}
async function nextCommands(draft, move, fleetBranch, applyCommand) {
    const { checkout } = draft.before;
    const { files, editedEarlier, mergeEffect, pushes, isRefused, review } = await reviewCommit(draft, move);
    const written = draft.edits.map(({ path }) => path);
    const notes = [...display_text(...describeEdit(move, written, editedEarlier)), ...review];
    if (isRefused) {
        const next = mergeEffect === null ? `run "${applyCommand}"` : 'open a pull request';
        return [...notes, ...display_text(`Then commit ${(0,lists/* formatList */.ki)(files, files.length)}, and ${next}.`)];
    }
    const commit = commitCommands(checkout, files, commitSubject(move, editedEarlier));
    if (mergeEffect !== null) {
        const lines = pullRequestCommands(draft.before, move, fleetBranch, commit);
        const blocks = [...notes, (0,block/* commandBlock */.L)('Open a pull request, and merge it:', lines)];
        if (mergeEffect === 'applies')
            return blocks;
        const toBase = checkout.gitCommand('switch', fleetBranch ?? checkout.defaultBranch() ?? '-');
        return [
            ...blocks,
            (0,block/* commandBlock */.L)('After the merge, pull and apply:', [toBase, checkout.gitCommand('pull'), applyCommand]),
        ];
    }
    const lines = [...commit];
    if (pushes)
        lines.push(checkout.gitCommand('push'));
    lines.push(applyCommand);
    return [...notes, (0,block/* commandBlock */.L)('Commit and apply:', lines)];
}
function adoptionCommands({ before, edits }, move, init) {
    const { checkout } = before;
    const written = edits.map(({ path }) => path);
    const notes = display_text(`Wrote ${(0,lists/* formatList */.ki)(written)}. Do not commit this edit or run your playbook with it.`, adviseAdoption(move));
    const initCommand = move.isLost ? `${init} --no-observe` : init;
    const afterwards = display_text(`${move.isLost ? 'Before you merge or apply' : 'After the adoption'}, run this move again.`);
    const uncommitted = checkout.uncommitted();
    if (written.some((path) => uncommitted.has(path)))
        return [...notes, (0,block/* commandBlock */.L)('Undo the edit by hand, and run init:', [initCommand]), ...afterwards];
    const stash = checkout.gitCommand('stash', 'push', '--include-untracked', '--', ...asArguments(checkout, written));
    return [...notes, (0,block/* commandBlock */.L)('Set the edit aside, and run init:', [stash, initCommand]), ...afterwards];
}
function findUncommittedInventoryFiles({ checkout, source }, { cluster }, written) {
    const variablesFiles = cluster.hosts.flatMap(({ sources }) => [...sources.values()].map(({ file }) => file));
    const inventoryFiles = [...written, ...source.files, ...variablesFiles];
    return [...checkout.uncommitted()].filter((path) => inventoryFiles.includes(path));
}
function describeEdit({ from, to, isLost, isDeclared, cluster }, written, editedEarlier) {
    const lines = [`Wrote ${(0,lists/* formatList */.ki)(written)}.`];
    if (isLost && isDeclared)
        lines.push(`If ${from} is off, keep it off until the apply has finished.`);
    if (cluster.lostHosts?.includes(to))
        lines.push(`${to} is no longer declared lost. The apply needs it to be up.`);
    if (editedEarlier.length > 0)
        lines.push(`The commit will include your earlier edits of ${(0,lists/* formatList */.ki)(editedEarlier)}.`);
    return lines;
}
function commitSubject({ from, to, isLost, isDeclared }, editedEarlier) {
    if (isDeclared && editedEarlier.length === 0)
        return `Declare ${from} lost`;
    return `Replace the ${isLost ? 'lost ' : ''}server ${from} with ${to}`;
}
function asArguments(checkout, paths) {
    const fromCurrentDirectory = (path) => checkout.containsWorkingDirectory ? (0,external_node_path_.relative)('.', (0,external_node_path_.resolve)(checkout.root, path)) : path;
    return paths.map(fromCurrentDirectory);
}
function commitCommands(checkout, paths, subject) {
    const files = asArguments(checkout, paths);
    const isConventional = /^[a-z]+(?:\(.*\))?!?: /.test(checkout.git('log', '-1', '--no-merges', '--format=%s') ?? '');
    const message = isConventional ? `chore: ${subject.replace(/^./, (first) => first.toLowerCase())}` : subject;
    return [checkout.gitCommand('add', '--', ...files), checkout.gitCommand('commit', '-m', message, '--', ...files)];
}
function pullRequestCommands({ checkout, files }, { from, to }, fleetBranch, commit) {
    const lines = [];
    if (checkout.topicBranch(fleetBranch) === null) {
        const topic = `move-${from}-${to}-${files.commit.slice(0, 7)}`.replace(/[^\w-]/g, '-');
        lines.push(checkout.gitCommand('switch', '-c', topic));
    }
    lines.push(...commit, checkout.gitCommand('push', '-u', 'origin', 'HEAD'));
    const repository = checkout.originName();
    const words = ['gh', 'pr', 'create', '--fill'];
    if (repository !== null)
        words.push('--repo', repository);
    if (fleetBranch !== null)
        words.push('--base', fleetBranch);
    const create = (0,shlex/* join */.fj)(words);
    lines.push(checkout.containsWorkingDirectory ? create : `(${(0,shlex/* join */.fj)(['cd', checkout.root])} && ${create})`);
    return lines;
}

// EXTERNAL MODULE: ./lib/core/text/sentences.js
var sentences = __webpack_require__(84957);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/search.js
var inventory_editor_search = __webpack_require__(43268);
;// CONCATENATED MODULE: ./lib/workstation/move/references.js






const MAX_FILES = 10;
const MAX_LINES = 3;
const references_COMMENT = /(?:^\s*(?:;|\/\/|\{#|\/\*)|(?:^|\s)#).*/;
const LOST_LIST = new RegExp(String.raw `${variables/* LOST_HOSTS */.jA}.*(?:\r?\n\s*[-#].*)*`, 'g');
function referenceBlocks(draft, { from, cluster }, reported) {
    const { checkout, source } = draft.before;
    const host = hostIn(cluster, from);
    const otherHosts = cluster.hosts.filter((each) => each !== host);
    const aliases = host === undefined ? [from.toLowerCase()] : (0,host_aliases/* listHostAliases */.XV)(host, otherHosts);
    const found = (0,inventory_editor_search/* trackedFilesWith */.s)(checkout, aliases)
        .filter((path) => !source.files.includes(path) && !reported.includes(path) && !isInHostVarsOf(from, path))
        .flatMap((path) => describeMentions(draft, path, aliases) ?? []);
    if (found.length === 0)
        return [];
    const items = found.slice(0, MAX_FILES).map((text) => ({ code: null, text }));
    const title = `These files still name ${from} or its address. Change any line that must name a server before your playbook runs`;
    const list = { kind: 'list', title, items };
    if (found.length <= MAX_FILES)
        return [list];
    const search = checkout.gitCommand('grep', '-inwF', ...aliases.flatMap((alias) => ['-e', alias]), '--', ':/');
    const more = `The list omits ${(0,sentences/* count */.U9)(found.length - MAX_FILES, 'more file')}. To see every line, run:`;
    return [list, (0,block/* commandBlock */.L)(more, [search])];
}
function isInHostVarsOf(host, path) {
    const withoutEnding = path.replace(/(?:\.sops)?\.(?:ya?ml|json)$/, '');
    return `/${withoutEnding}/`.includes(`/host_vars/${host}/`);
}
function describeMentions({ before, edits }, path, aliases) {
    const text = edits.find((edit) => edit.path === path)?.after ?? before.checkout.read(path) ?? '';
    const lines = linesNaming(text, aliases);
    if (lines.length === 0)
        return null;
    const more = lines.length > MAX_LINES ? ', …' : '';
    return `${path}:${lines.slice(0, MAX_LINES).join(', ')}${more}`;
}
function linesNaming(text, aliases) {
    const lines = text.replace(LOST_LIST, (list) => list.replace(/[^\n]/g, '')).split('\n');
    return lines.flatMap((line, index) => ((0,host_aliases/* mentions */.wy)(line.replace(references_COMMENT, ''), aliases) ? index + 1 : []));
}

;// CONCATENATED MODULE: ./lib/workstation/move/move.js






















const ADOPT_FIRST = [
    'Nothing was written. The last commit does not enable fleet-role, and the first apply cannot change roles. [adoption]',
    'Commit and apply the changes of "fleet-role init" first. Then run this move again.',
    'Only if the old server is dead, add --lost instead, so that the first apply replaces it.',
];
async function runMove(options, frontEnd, given, logger) {
    rejectUnsupportedOptions(options);
    const settings = readSettingsForOfflinePlan(frontEnd);
    const request = { from: options.host ?? '', to: options.to ?? '', isLost: options.lost === 'true' };
    try {
        return await (0,workspace/* withWorkspace */.A2)('move', settings, frontEnd.operator, logger, (workspace) => editInventory({ ...workspace, frontEnd, given }, request));
    }
    catch (error) {
        if (!(error instanceof MissingVaultPassword))
            throw error;
        const command = (0,shlex/* join */.fj)(['fleet-role', 'move', request.from, request.to, '-J']);
        (0,print/* show */.W)([...display_text(error.message), (0,block/* retryBlock */.c0)('To enter the Vault password,', command, given.retry)]);
        return 1;
    }
}
async function editInventory(session, request) {
    const { settings, checkout, repository, frontEnd, given } = session;
    const project = await (0,workspace/* readWorkspaceProject */.Xg)(session);
    const move = await resolveMove(project, request, readHistory(project, repository));
    const draft = await draftMove(project, move);
    const showMasked = createMaskedOutput(session, draft);
    if (draft.blockers.size > 0) {
        showMasked((0,code_reference/* withCodeReference */.T)(manualEdit(draft)));
        return 1;
    }
    if (draft.edits.length === 0) {
        showMasked(nothingToEdit(move));
        return 0;
    }
    const report = await planDraft(session, draft);
    const verdict = (0,report_verdict/* computeVerdict */.zG)(report);
    const planBlocks = frontEnd.terminal?.blocksOf(report) ?? (0,code_reference/* withCodeReference */.T)((0,report_document/* buildDocument */.a7)(report));
    if (isRefusedAsAdoption(report) && settings.baseRef === null && !report.skippedBase) {
        showMasked((0,code_reference/* withCodeReference */.T)(display_text(...ADOPT_FIRST)));
        return 1;
    }
    if (verdict.exitCode !== 0) {
        showMasked(diffBlocks(draft), planBlocks, display_text('Nothing was written, because this edit could not be applied.'));
        return 1;
    }
    const showsPlan = verdict.changed || !move.isDeclared;
    const preview = [
        ...diffBlocks(draft),
        ...(showsPlan ? planBlocks : []),
        ...warningBlocks(draft, move),
        ...referenceBlocks(draft, move, showsPlan ? listFilesNamingFormerServer(report) : []),
    ];
    if (/^true$/i.test(frontEnd.readInput('dry-run'))) {
        const prerequisite = move.cluster.isEnabled ? [] : [adviseAdoption(move)];
        const { review } = await reviewCommit(draft, move);
        showMasked(preview, review, display_text('This was a dry run. Nothing was written.', ...prerequisite));
        return 0;
    }
    const commandLine = (name) => `fleet-role ${name} ${given.forCommand(name)}`.trimEnd();
    const commands = move.cluster.isEnabled
        ? await nextCommands(draft, move, settings.branch, commandLine('apply'))
        : adoptionCommands(draft, move, commandLine('init'));
    checkout.write(draft.edits);
    showMasked(preview);
    (0,print/* show */.W)(commands);
    return 0;
}
function rejectUnsupportedOptions(options) {
    const planOptions = ['ref', 'json', 'observe', 'measure', 'detailed-exitcode'];
    const unsupported = planOptions.find((name) => options[name] !== undefined && options[name] !== 'false');
    if (unsupported === undefined)
        return;
    throw new errors/* UserError */.yo(`The move command does not accept --${unsupported}. Remove it, and pass it to "fleet-role plan" afterwards.`);
}
function readSettingsForOfflinePlan({ readInput }) {
    const overrides = { mode: 'plan', host: '', ref: '', observe: 'false', 'dry-run': 'false' };
    return (0,settings/* readSettings */.s)((name) => overrides[name] ?? readInput(name));
}
function createMaskedOutput({ io }, draft) {
    const confidential = new secrets_confidential/* Confidential */.F((0,invocation_io/* audienceOf */.O)(io)).add(draft.before).add(draft.after);
    return (...parts) => (0,print/* show */.W)((0,legend/* withLegend */.m)(confidential.hide(parts.flat()), confidential.legend));
}
async function planDraft({ settings, io, repository }, draft) {
    const run = (0,events/* localRun */.p)({ ...settings, baseRef: settings.baseRef ?? 'HEAD' });
    const edited = (0,workspace/* withWorkTree */.yU)(repository, draft.after.files);
    const context = await (0,invocation_context/* createContext */.q6)({ ...settings, inventory: draft.before.inputs.inventory }, run, io, edited);
    return context.fleets.confidential.hide({ ...(await (0,plan_merge/* planMerge */.Y)(context)), isDraft: true });
}
function isRefusedAsAdoption({ plan }) {
    return plan.clusters.some(({ refusals }) => refusals.some(({ code }) => code === 'adoption'));
}
function listFilesNamingFormerServer({ plan }) {
    return plan.clusters
        .flatMap(({ cluster }) => cluster.warnings)
        .filter(({ code }) => code === 'former-server')
        .flatMap(({ file }) => file ?? []);
}


/***/ }),

/***/ 20453:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   TC: () => (/* binding */ readerOf),
/* harmony export */   au: () => (/* binding */ setRoleVariables),
/* harmony export */   fK: () => (/* binding */ ROLE_VARIABLES),
/* harmony export */   rd: () => (/* binding */ isRoleVariable)
/* harmony export */ });
/* harmony import */ var _core_fleet_discovery_by_role_variables_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(437);
/* harmony import */ var _core_fleet_discovery_discovered_cluster_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(99432);
/* harmony import */ var _core_fleet_variable_reader_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(22524);
/* harmony import */ var _core_fleet_variables_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(71185);




const NODE_ROLE = `${_core_fleet_variables_js__WEBPACK_IMPORTED_MODULE_3__/* .PREFIX */ .H3}node_role`;
const ROLE_VARIABLES = [NODE_ROLE, ..._core_fleet_variables_js__WEBPACK_IMPORTED_MODULE_3__/* .HOST_ROLE_VARIABLES */ .Ct];
function isRoleVariable(name) {
    return ROLE_VARIABLES.includes(name) || _core_fleet_discovery_by_role_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ROLE_FLAG */ .aE.test(name);
}
async function setRoleVariables(draft, { from, to, cluster }) {
    const { inventory } = draft.before;
    const names = new Set([from, to].flatMap((host) => inventory.namesOf(host)).filter(isRoleVariable));
    names.delete(NODE_ROLE);
    const giveRole = async (host, role, previousHost) => {
        if (needsNodeRole(draft.after.inventory, cluster, host, role))
            await draft.set(host, NODE_ROLE, role);
        for (const name of names) {
            const value = chooseValue(readerOf(draft.after.inventory, host), readerOf(inventory, previousHost), name, role);
            if (value !== null)
                await draft.set(host, name, value);
        }
    };
    await giveRole(to, 'server', from);
    await giveRole(from, 'agent', to);
}
function needsNodeRole(inventory, cluster, host, role) {
    const declared = readerOf(inventory, host).text(NODE_ROLE);
    if (declared !== undefined)
        return declared !== role;
    return cluster.groups?.roles === 'order';
}
function readerOf(inventory, host) {
    return new _core_fleet_variable_reader_js__WEBPACK_IMPORTED_MODULE_2__/* .VariableReader */ .Wd(inventory, host, _core_fleet_discovery_discovered_cluster_js__WEBPACK_IMPORTED_MODULE_1__/* .NO_LOCATION */ .Yj);
}
function chooseValue(host, previous, name, role) {
    if (_core_fleet_discovery_by_role_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ROLE_FLAG */ .aE.test(name)) {
        const wanted = previous.boolean(name, false);
        return host.boolean(name, false) === wanted ? null : wanted;
    }
    const current = host.textIfKnown(name);
    let wanted = previous.textIfKnown(name);
    if (wanted === null && current !== null && (0,_core_fleet_discovery_by_role_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .roleFromVariable */ .Rq)(host) !== null)
        wanted = role;
    return wanted === current ? null : wanted;
}


/***/ })

};
