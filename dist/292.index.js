export const id = 292;
export const ids = [292];
export const modules = {

/***/ 74189:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   AC: () => (/* binding */ deleteNode),
/* harmony export */   B_: () => (/* binding */ startServers),
/* harmony export */   Gs: () => (/* binding */ kubectlOn),
/* harmony export */   Gx: () => (/* binding */ setHostname),
/* harmony export */   JE: () => (/* binding */ adviseLog),
/* harmony export */   Os: () => (/* binding */ saveSnapshot),
/* harmony export */   PE: () => (/* binding */ restartService),
/* harmony export */   Sy: () => (/* binding */ stopService),
/* harmony export */   Yy: () => (/* binding */ chooseActionForMissingContainer),
/* harmony export */   ZZ: () => (/* binding */ restartWithoutWaiting),
/* harmony export */   c1: () => (/* binding */ createDirectory),
/* harmony export */   eq: () => (/* binding */ releaseGuards),
/* harmony export */   gG: () => (/* binding */ stopServer),
/* harmony export */   h7: () => (/* binding */ removeIdentity),
/* harmony export */   iL: () => (/* binding */ startService),
/* harmony export */   jC: () => (/* binding */ recreateContainer),
/* harmony export */   jF: () => (/* binding */ removeRecoveryFiles),
/* harmony export */   x6: () => (/* binding */ readLog)
/* harmony export */ });
/* harmony import */ var _fleet_fleet_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(54248);
/* harmony import */ var _operations_advice_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(62719);
/* harmony import */ var _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(26884);



function onService(kind, host, role, words) {
    const { unit, container } = words(host.service(role)?.name ?? '');
    const command = (0,_operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .shellWords */ .CH)(host.runsUnderSystemd ? unit : [...(0,_fleet_fleet_js__WEBPACK_IMPORTED_MODULE_2__/* .dockerCommand */ .Q2)(host.host), ...container]);
    return { kind, host: host.name, role, command };
}
function startService(host, role) {
    const service = host.service(role);
    const isRoleAllowed = (host.current?.roleFile ?? role) === role;
    if (!service?.name || service.state === 'absent' || !isRoleAllowed)
        return _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .APPLY */ .pJ;
    return onService('start', host, role, (name) => ({
        unit: ['systemctl', 'start', '--no-block', name],
        container: [service.state === 'held' ? 'restart' : 'start', name],
    }));
}
function stopServer(host) {
    return stopService(host, 'server');
}
function stopService(host, role) {
    return onService('stop', host, role, (name) => ({
        unit: ['systemctl', 'stop', name],
        container: ['stop', name],
    }));
}
function restartService(host, role) {
    return onService('restart', host, role, (name) => ({
        unit: ['systemctl', 'restart', name],
        container: ['restart', name],
    }));
}
function restartWithoutWaiting(host, role) {
    return onService('restart', host, role, (name) => ({
        unit: ['systemctl', 'restart', '--no-block', name],
        container: ['restart', name],
    }));
}
function setHostname(host, hostname, restartsAgent) {
    const rename = (0,_operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .shellWords */ .CH)(['hostnamectl', 'set-hostname', hostname]);
    const command = restartsAgent ? `${rename} && ${restartWithoutWaiting(host, 'agent').command}` : rename;
    return { kind: 'set-hostname', host: host.name, role: host.runningRole ?? host.host.role, command };
}
function recreateContainer({ name, host, current, runningRole }) {
    const role = runningRole ?? host.role;
    if (role === 'server' && runningRole === null)
        return null;
    const command = current?.recreateCommands?.[role];
    return command === undefined ? null : { kind: 'restart', host: name, role, command };
}
function readLog(host) {
    return onService('read-log', host, host.runningRole ?? host.host.role, (name) => ({
        unit: ['journalctl', '--lines=50', `--unit=${name}`],
        container: ['logs', '--tail=50', name],
    }));
}
function adviseLog(host) {
    return (0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .advise */ .TH)(`Fix the error in the log of ${host.name}:`, readLog(host));
}
function chooseActionForMissingContainer(host) {
    const project = host.current?.takenDown;
    if (project === undefined)
        return null;
    const { role, start, create } = project;
    const wouldStartAgent = role === 'agent' && host.current?.roleFile === null && host.desiredRole === 'agent';
    const mayBeServer = (host.hasEtcdDatastore || host.isOnSqlite) && !host.cannotBeMember;
    if (wouldStartAgent && mayBeServer)
        return { kind: 'declare', host: host.name, role: 'server' };
    const isSafe = role === 'agent' || host.hasRecordedDatastore;
    if (isSafe && host.desiredRole !== 'nobody')
        return { kind: 'start', host: host.name, role, command: start };
    return { kind: 'create-container', host: host.name, role, command: create };
}
function saveSnapshot(host, declaredPort = 6443) {
    const port = host.current?.apiPort ?? declaredPort;
    const save = ['etcd-snapshot', 'save'];
    if (port !== 6443)
        save.push(`--etcd-server=https://127.0.0.1:${port}`);
    return onService('save-snapshot', host, 'server', (name) => ({
        unit: [host.service('server')?.program ?? 'k3s', ...save, `--data-dir=${host.current?.dataDir}`],
        container: ['exec', name, 'k3s', ...save],
    }));
}
function kubectlOn(kind, server, args) {
    return onService(kind, server, 'server', (name) => ({
        unit: [server.service('server')?.program ?? 'k3s', 'kubectl', ...args],
        container: ['exec', name, 'kubectl', ...args],
    }));
}
function deleteNode(server, node, hasEtcdLabel) {
    const kubectl = (...args) => kubectlOn('delete-node', server, args);
    const deletion = kubectl('delete', 'node', node);
    const unlabel = kubectl('label', 'node', node, 'node-role.kubernetes.io/etcd-');
    return hasEtcdLabel ? { ...deletion, command: `${unlabel.command} && ${deletion.command}` } : deletion;
}
function createDirectory(host, path) {
    const unit = ['mkdir', '-p', '-m', '700', path];
    return onService('create-directory', host, 'server', (name) => ({ unit, container: ['exec', name, ...unit] }));
}
function releaseGuards(host) {
    const { current, runsUnderSystemd } = host;
    const roleFiles = current?.keepsRoleFile ? [] : ['role'];
    const joinFiles = runsUnderSystemd ? ['join.env', 'agent-backup.json'] : ['join-url'];
    const files = [...roleFiles, ...joinFiles, 'applied-role', 'cluster', 'recovering', 'recovered'];
    return removeFiles('remove-guards', host, files);
}
function removeIdentity(host) {
    return removeFiles('remove-files', host, ['cluster', 'recovered']);
}
function removeRecoveryFiles(host) {
    const { marker, record } = host.recovery;
    const files = [];
    if (marker)
        files.push('recovering');
    if (record)
        files.push('recovered');
    return removeFiles('remove-files', host, files);
}
function removeFiles(kind, { host, runsUnderSystemd }, files) {
    const directory = runsUnderSystemd ? '/etc/github-runner' : `${host.directory}/fleet-role.d`;
    const command = `cd ${(0,_operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .shellWords */ .CH)([directory]).replace(/^\\~/, '~')} && rm -f ${(0,_operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .shellWords */ .CH)(files)}`;
    return { kind, host: host.name, role: host.role, command };
}
function startServers(hosts) {
    const starts = hosts.map((host) => chooseActionForMissingContainer(host) ?? startService(host, 'server'));
    const direct = starts.filter((action) => action !== _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .APPLY */ .pJ);
    return starts.includes(_operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .APPLY */ .pJ) ? [...direct, _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .APPLY */ .pJ] : direct;
}


/***/ }),

/***/ 52834:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Ge: () => (/* binding */ nodesUnknown),
/* harmony export */   P7: () => (/* binding */ splitServers),
/* harmony export */   kT: () => (/* binding */ kubectlFailed),
/* harmony export */   lZ: () => (/* binding */ describeSlowApi),
/* harmony export */   un: () => (/* binding */ membersUntrusted),
/* harmony export */   wB: () => (/* binding */ slowApi)
/* harmony export */ });
/* harmony import */ var _operations_advice_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(62719);
/* harmony import */ var _text_lists_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(80314);
/* harmony import */ var _advice_host_commands_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(74189);
/* harmony import */ var _finding_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(988);
/* harmony import */ var _node_names_conflicts_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(18992);





const SPLIT_SERVERS = {
    'disable-etcd': 'a control-plane-only server',
    'disable-apiserver': 'an etcd-only server',
    'disable-agent': 'an agentless server',
};
const splitServers = ({ hosts }) => hosts.flatMap((host) => {
    const flag = host.service('server')?.splitFlag;
    if (flag === undefined || (host.desiredRole !== 'server' && !host.isUp('server')))
        return [];
    return { ...explainSplitServer(host, flag), hosts: [host.name] };
});
function explainSplitServer(host, flag) {
    if (host.service('server')?.regradeLevel === 'etcd-only')
        return (0,_finding_js__WEBPACK_IMPORTED_MODULE_2__/* .finding */ .gk)(`${host.name} was made an etcd-only server by exadev.github_runner to save memory. It keeps its etcd vote ` +
            'but has no API server, so its health cannot be checked.', 'Run "fleet-regrade up" there (under Compose, in the regrade container), then run this again.');
    return (0,_finding_js__WEBPACK_IMPORTED_MODULE_2__/* .finding */ .gk)(`${host.name} is ${SPLIT_SERVERS[flag]} (${flag}). ` +
        'fleet-role manages only clusters whose servers all run etcd, the control plane and a kubelet.', `Remove ${flag} there, or change roles without fleet-role.`);
}
const kubectlFailed = ({ members, state, hosts }) => {
    const needsKubectl = (host) => !members.isApiUp || (host.member === 'voter' && host.hasEtcdDatastore && !host.needsRejoin);
    return hosts.filter(needsKubectl).flatMap(({ name }) => {
        const error = state.observed.servers.get(name)?.kubectlError;
        if (error === undefined)
            return [];
        const cause = `The kubectl command could not be run on ${name} (${error}), so that server's health is unknown.`;
        const fix = 'Fix its k3s binary or its kubeconfig (/etc/rancher/k3s/k3s.yaml), then run this again.';
        return { ...(0,_finding_js__WEBPACK_IMPORTED_MODULE_2__/* .finding */ .gk)(cause, fix), hosts: [name] };
    });
};
function describeSlowApi(why) {
    return `The Kubernetes API is too slow or failing, so the cluster could not be checked (${why}).`;
}
const slowApi = ({ hosts, state }) => {
    const slow = hosts.filter((host) => host.unknownReadiness !== null && !state.intent.rollsBack?.includes(host.name));
    const [first] = slow;
    if (first === undefined)
        return [];
    const fix = (0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .withFallback */ .hv)(_finding_js__WEBPACK_IMPORTED_MODULE_2__/* .RETRY_LATER */ .C, (0,_advice_host_commands_js__WEBPACK_IMPORTED_MODULE_1__/* .readLog */ .x6)(first));
    return [{ cause: describeSlowApi(first.unknownReadiness ?? ''), fix, hosts: (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_4__/* .namesOf */ .eZ)(slow) }];
};
const membersUntrusted = (facts) => {
    const { members, state, hosts } = facts;
    if (members.untrustedReason === null)
        return [];
    const renamed = (0,_node_names_conflicts_js__WEBPACK_IMPORTED_MODULE_3__/* .describeRenamedServer */ .F0)(facts);
    if (renamed !== null)
        return [{ ...renamed, hosts: (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_4__/* .namesOf */ .eZ)(hosts) }];
    const cause = `The etcd member list of ${state.desired.cluster.name} cannot be trusted: ${members.untrustedReason}.`;
    const fix = members.all.length === 0
        ? 'Check the k3s logs on the servers'
        : "If a server's hostname changed, restore it or set node-name in its k3s configuration to the old name";
    return [{ ...(0,_finding_js__WEBPACK_IMPORTED_MODULE_2__/* .finding */ .gk)(cause, `${fix}, then run this again.`), hosts: (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_4__/* .namesOf */ .eZ)(hosts) }];
};
const nodesUnknown = ({ members, state, hosts }) => {
    if (!members.isApiUp || members.nodes !== null)
        return [];
    const failed = [...state.observed.servers.values()].map(({ nodes }) => nodes).find((each) => each.kind === 'unknown');
    const cause = `No server of ${state.desired.cluster.name} returned the list of Nodes (${failed?.why}).`;
    const fix = 'If k3s has just started, wait a minute. ' +
        'Otherwise, check that "kubectl get nodes" works on a server. Then run this again.';
    return [{ ...(0,_finding_js__WEBPACK_IMPORTED_MODULE_2__/* .finding */ .gk)(cause, fix), hosts: (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_4__/* .namesOf */ .eZ)(hosts) }];
};


/***/ }),

/***/ 988:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   C: () => (/* binding */ RETRY_LATER),
/* harmony export */   gk: () => (/* binding */ finding),
/* harmony export */   hr: () => (/* binding */ findingToAdvice),
/* harmony export */   jO: () => (/* binding */ findingToNotice)
/* harmony export */ });
/* harmony import */ var _operations_advice_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(62719);

function finding(cause, fix, ...actions) {
    return { cause, fix: (0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .advise */ .TH)(fix, ...actions) };
}
const RETRY_LATER = (0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .adviseInWords */ .Xs)('Run this again in a minute.', { kind: 'wait' });
function findingToAdvice({ cause, fix }) {
    return (0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .withCause */ .wD)(cause, fix);
}
function findingToNotice(code, found) {
    return { code, hosts: found.hosts, ...(0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .inlineCommands */ .i5)(findingToAdvice(found)) };
}


/***/ }),

/***/ 85547:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Bs: () => (/* binding */ adviseRenameInWords),
/* harmony export */   iP: () => (/* binding */ describeRename),
/* harmony export */   so: () => (/* binding */ findSecondNode),
/* harmony export */   zw: () => (/* binding */ adviseRename)
/* harmony export */ });
/* harmony import */ var _operations_advice_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(62719);
/* harmony import */ var _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(26884);
/* harmony import */ var _advice_host_commands_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(74189);
/* harmony import */ var _finding_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(988);




function adviseRename(facts, host, cause, expected) {
    const newName = expected ?? findUnusedName(facts, host);
    const nameInWords = newName ?? 'a name of its own';
    const isNamedByHostname = host.current?.isNamedByHostname === true;
    if (isNamedByHostname && newName !== null) {
        const text = `To ${expected === null ? 'give it a name of its own' : 'give it its name back'}, run:`;
        const runsUnderNewName = host.isSteady && facts.members.nodes?.get(newName)?.ready === true;
        const rename = (0,_advice_host_commands_js__WEBPACK_IMPORTED_MODULE_2__/* .setHostname */ .Gx)(host, newName, host.isUp('agent') && !runsUnderNewName);
        const servesUnderWrongName = findSecondNode(facts, newName) !== undefined && host.isApiReady;
        if (servesUnderWrongName)
            return (0,_finding_js__WEBPACK_IMPORTED_MODULE_3__/* .finding */ .gk)(cause, text, rename, (0,_advice_host_commands_js__WEBPACK_IMPORTED_MODULE_2__/* .restartService */ .PE)(host, 'server'), _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .STATUS */ .XQ);
        return (0,_finding_js__WEBPACK_IMPORTED_MODULE_3__/* .finding */ .gk)(cause, text, rename, _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .STATUS */ .XQ);
    }
    const recreate = isNamedByHostname ? null : (0,_advice_host_commands_js__WEBPACK_IMPORTED_MODULE_2__/* .recreateContainer */ .jC)(host);
    if (recreate !== null) {
        const edit = `set ${nodeNameVariable(host)} to ${nameInWords} in ${host.host.directory}/.env on ${host.name}`;
        const text = `To correct the name, ${edit}, then recreate the container:`;
        return (0,_finding_js__WEBPACK_IMPORTED_MODULE_3__/* .finding */ .gk)(cause, text, { kind: 'manual' }, recreate, _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .STATUS */ .XQ);
    }
    const restart = host.runsUnderSystemd && host.runningRole !== null ? ', and restart k3s there' : '';
    return adviseRenameInWords(host, cause, `To correct the name, ${describeRename(host, newName)}${restart}.`);
}
function adviseRenameInWords(host, cause, fix) {
    const { runningRole, current } = host;
    const described = runningRole === null || current?.isNamedByHostname ? [] : [(0,_advice_host_commands_js__WEBPACK_IMPORTED_MODULE_2__/* .restartService */ .PE)(host, runningRole)];
    return { cause, fix: { ...(0,_operations_advice_js__WEBPACK_IMPORTED_MODULE_0__/* .advise */ .TH)(fix), described } };
}
function describeRename(host, newName) {
    const value = newName ?? 'a name of its own';
    if (host.current?.isNamedByHostname)
        return `set the hostname of ${host.name} to ${value}`;
    if (host.runsUnderSystemd)
        return `set node-name in the k3s configuration of ${host.name} to ${value}`;
    const variable = `${nodeNameVariable(host)} in ${host.host.directory}/.env`;
    return `recreate the k3s container on ${host.name}, with ${variable} set to ${value}`;
}
function nodeNameVariable({ host, runningRole }) {
    return (runningRole ?? host.role) === 'agent' ? 'K3S_AGENT_NODE_NAME' : 'K3S_NODE_NAME';
}
function findUnusedName({ members, hosts }, { name }) {
    const candidate = name.toLowerCase();
    const isUsed = members.nodes?.has(candidate) || hosts.some(({ current }) => current?.nodeName === candidate);
    return /^[a-z][a-z0-9.-]{0,62}$/.test(candidate) && !isUsed ? candidate : null;
}
function findSecondNode({ members }, rightName) {
    const others = [...(members.nodes ?? [])].filter(([name, { ready }]) => ready && name !== rightName);
    if (!members.isSqlite)
        return others.find(([name]) => members.findMemberUnderOtherName(name)?.nodeName === rightName)?.[0];
    const address = members.nodes?.get(rightName ?? '')?.address;
    return address && others.find(([, node]) => node.hasServerMetadata && node.address === address)?.[0];
}


/***/ }),

/***/ 18992:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F0: () => (/* binding */ describeRenamedServer),
/* harmony export */   FL: () => (/* binding */ wrongMachine),
/* harmony export */   jA: () => (/* binding */ formerName),
/* harmony export */   o$: () => (/* binding */ explainRenamedHost)
/* harmony export */ });
/* harmony import */ var _fleet_variables_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(89441);
/* harmony import */ var _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(26884);
/* harmony import */ var _state_node_names_host_to_node_mapping_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(42826);
/* harmony import */ var _advice_host_commands_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(74189);
/* harmony import */ var _finding_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(988);
/* harmony import */ var _advice_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(85547);






const IF_EXCHANGED = 'If their addresses were exchanged, correct ansible_host for both, or your SSH configuration.';
const wrongMachine = (facts, host) => {
    if (host.current === null)
        return null;
    const conflict = facts.nodeMapping.conflicts.get(host.name);
    const duplicate = facts.sameMachineAs(host.host);
    if (duplicate !== undefined && conflict?.kind !== 'declared') {
        const cause = `${host.name} and ${duplicate.name} are the same machine.`;
        const fix = 'Correct the wrong ansible_host, or remove the duplicate host.';
        return { ...(0,_finding_js__WEBPACK_IMPORTED_MODULE_4__/* .finding */ .gk)(cause, fix), others: [duplicate.name] };
    }
    if (conflict === undefined)
        return null;
    const shortened = { ...conflict, reported: conflict.reported.slice(0, _state_node_names_host_to_node_mapping_js__WEBPACK_IMPORTED_MODULE_2__/* .MAX_NAME_LENGTH */ .EM) };
    return { ...explainConflict(facts, host, shortened), others: conflict.other === null ? [] : [conflict.other] };
};
function explainConflict(facts, host, conflict) {
    const { name } = host;
    const { kind, reported, other, expected } = conflict;
    const rename = (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .describeRename */ .iP)(host, expected);
    switch (kind) {
        case 'declared':
            return explainUndeclaredName(facts, host, conflict);
        case 'renamed':
            return explainChangedName(facts, host, conflict);
        case 'duplicate': {
            const cause = `${name} reports the node name ${reported}, which belongs to ${other}.`;
            if (isDistinctFromOwner(facts, host, conflict))
                return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRename */ .zw)(facts, host, cause, expected);
            const fix = `If both addresses lead to one machine, correct ansible_host. Otherwise, ${rename}.`;
            return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRenameInWords */ .Bs)(host, cause, fix);
        }
        case 'undecided':
            return (0,_finding_js__WEBPACK_IMPORTED_MODULE_4__/* .finding */ .gk)(`${name} and ${other} both report the node name ${reported}.`, 'Check their ansible_host, and give the machine with the wrong name a name of its own.');
        case 'taken':
            return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRenameInWords */ .Bs)(host, `The machine at the address of ${name} reports the node name ${reported}, which seems to belong to ${other}.`, `${IF_EXCHANGED} If the machine is ${name}, ${rename}. ${describeDeclaring(host, reported)}`);
        case 'borrowed': {
            const cause = `${name} reports the node name ${reported}, but its k3s still runs under the node name of ${other}.`;
            return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRename */ .zw)(facts, host, cause, null);
        }
        case 'unconfirmed': {
            const ofMember = isMemberName(facts, reported) ? "which is an etcd member's, " : '';
            const cause = `${name} reports the node name ${reported}, ${ofMember}but nothing else confirms that.`;
            return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRenameInWords */ .Bs)(host, cause, `${describeDeclaring(host, reported)} Otherwise, ${rename}.`);
        }
    }
}
function explainUndeclaredName(facts, host, conflict) {
    const { reported, other, expected } = conflict;
    const owner = other === null ? '' : `, which belongs to the host ${other}`;
    const cause = `The inventory declares ${host.name} as node ${expected}, ` +
        `but the machine at its address reports the node name ${reported}${owner}.`;
    if (isExpectedServer(facts, host, conflict) || isDistinctFromOwner(facts, host, conflict))
        return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRename */ .zw)(facts, host, cause, expected);
    const rename = (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .describeRename */ .iP)(host, expected);
    const reportEachOthersNames = facts.nodeMapping.conflicts.get(other ?? '')?.other === host.name;
    const fix = reportEachOthersNames
        ? `${IF_EXCHANGED} If the machine is ${host.name}, ${rename}.`
        : `Correct its ansible_host or ${_fleet_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .NODE_NAME */ .BM}. If both are right, ${rename}.`;
    return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRenameInWords */ .Bs)(host, cause, fix);
}
function explainChangedName(facts, host, conflict) {
    const { reported, expected } = conflict;
    const { nodes } = facts.members;
    const withCommands = explainRenamedHost(facts, host, reported, expected);
    const runsElsewhere = host.runningRole === null && nodes?.get(expected ?? '')?.ready === true;
    const mayBeOtherNode = nodes?.has(reported) === true && !isExpectedServer(facts, host, conflict);
    if (!runsElsewhere && !mayBeOtherNode)
        return withCommands;
    const check = `Check its ansible_host. If that is right, ${(0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .describeRename */ .iP)(host, expected)}.`;
    const mustKeepName = host.hasServerData && isMemberName(facts, expected) && !isMemberName(facts, reported);
    const fix = mustKeepName ? check : `${check} ${describeDeclaring(host, reported)}`;
    return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRenameInWords */ .Bs)(host, withCommands.cause, fix);
}
function explainRenamedHost(facts, host, reported, expected) {
    const cause = `${host.name} reports the node name ${reported}, but the cluster has it as ${expected}.`;
    return (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .adviseRename */ .zw)(facts, host, cause, expected);
}
function describeDeclaring({ name }, reported) {
    return `If ${name} really is node ${reported}, set ${_fleet_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .NODE_NAME */ .BM}: ${reported} for it.`;
}
function isMemberName({ members }, name) {
    return members.all.some(({ nodeName }) => nodeName === name);
}
function isExpectedServer(facts, host, { reported, expected }) {
    if (facts.members.findMemberUnderOtherName(reported)?.nodeName === expected)
        return true;
    return host.isOnSqlite && (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .findSecondNode */ .so)(facts, expected) === reported;
}
function isDistinctFromOwner(facts, host, { other, reported }) {
    const owner = facts.host(other ?? '');
    const role = owner?.runningRole ?? host.runningRole;
    if (owner?.current?.nodeName !== reported || role === null)
        return false;
    if (host.isSteady && !owner.isSteady && owner.node?.ready)
        return false;
    const ownerService = owner.service(role);
    const hostService = host.service(role);
    return ownerService?.state !== hostService?.state || ownerService?.instance !== hostService?.instance;
}
function describeRenamedServer(facts) {
    const { misnamedServers, unmatched } = facts.members;
    if (misnamedServers.length > 1 || unmatched.length > 1)
        return null;
    const host = facts.host(misnamedServers[0]?.name ?? '');
    const memberName = unmatched[0]?.nodeName;
    if (host === undefined || !memberName)
        return null;
    const { name, nodeName, sources } = host.host;
    const isNameDeclared = sources.has(_fleet_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .NODE_NAME */ .BM);
    if (!isNameDeclared)
        return explainRenamedHost(facts, host, (nodeName ?? '').slice(0, _state_node_names_host_to_node_mapping_js__WEBPACK_IMPORTED_MODULE_2__/* .MAX_NAME_LENGTH */ .EM), memberName);
    const cause = `The inventory declares ${name} as node ${nodeName}, ` +
        `but its etcd member has the name ${memberName}, and cannot be renamed.`;
    return (0,_finding_js__WEBPACK_IMPORTED_MODULE_4__/* .finding */ .gk)(cause, `Set ${_fleet_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .NODE_NAME */ .BM}: ${memberName} for it, then run this again.`);
}
const formerName = (facts, host) => {
    if (!host.isApiReady || host.node?.ready !== false)
        return null;
    const node = (0,_advice_js__WEBPACK_IMPORTED_MODULE_5__/* .findSecondNode */ .so)(facts, host.host.nodeName);
    if (node === undefined)
        return null;
    const cause = `k3s on ${host.name} still runs as node ${node}.`;
    return (0,_finding_js__WEBPACK_IMPORTED_MODULE_4__/* .finding */ .gk)(cause, 'To restore its own node name, run:', (0,_advice_host_commands_js__WEBPACK_IMPORTED_MODULE_3__/* .restartService */ .PE)(host, 'server'), _operations_remedy_js__WEBPACK_IMPORTED_MODULE_1__/* .STATUS */ .XQ);
};


/***/ }),

/***/ 59060:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   L: () => (/* binding */ hasOnlySshAddress),
/* harmony export */   TE: () => (/* binding */ isAddressAssumed),
/* harmony export */   eG: () => (/* binding */ isMeshAddress),
/* harmony export */   z$: () => (/* binding */ hasNewSshAddress)
/* harmony export */ });
/* harmony import */ var _variables_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(89441);

const MESH_ADDRESS = /^(?:100\.(?:6[4-9]|[7-9]\d|1[01]\d|12[0-7])\.|fd7a:115c:a1e0:)/;
function isMeshAddress(address) {
    return MESH_ADDRESS.test(address);
}
function hasOnlySshAddress({ sources }) {
    return sources.has(_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ROLE_SOURCE */ .Zh) && !sources.has(`${_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3}node_address`) && !sources.has(`${_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3}tailnet_domain`);
}
function isAddressAssumed(host) {
    const isEndpoint = _variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ENDPOINT_VARIABLES */ .ci.some((name) => host.sources.get(name)?.value === host.address);
    return hasOnlySshAddress(host) && !isEndpoint;
}
function hasNewSshAddress(before, host) {
    return (before.address !== host.address &&
        before.connection.host !== host.connection.host &&
        before.role === 'server' &&
        host.role === 'server' &&
        isAddressAssumed(host));
}


/***/ }),

/***/ 89998:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Ep: () => (/* binding */ pairHosts),
/* harmony export */   NR: () => (/* binding */ hasSameKnownNodeName),
/* harmony export */   Qc: () => (/* binding */ keepsNodeName),
/* harmony export */   q5: () => (/* binding */ removedHosts),
/* harmony export */   v8: () => (/* binding */ projectOf),
/* harmony export */   wj: () => (/* binding */ effectivePreviousName)
/* harmony export */ });
/* harmony import */ var _topology_connection_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(16010);
/* harmony import */ var _lost_hosts_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(45212);


function pairHosts(base, head) {
    const pairs = new Map();
    const paired = new Set();
    for (const { key, keyAtHead = key, isCoincidence } of listPairingRules(base, head)) {
        const unpaired = new Map(base.hosts.filter((host) => !paired.has(host)).map((host) => [key(host), host]));
        for (const host of head.hosts) {
            if (pairs.has(host.name))
                continue;
            const wanted = keyAtHead(host);
            const former = wanted === null ? undefined : unpaired.get(wanted);
            if (former === undefined || paired.has(former) || isCoincidence?.(former, host))
                continue;
            pairs.set(host.name, former);
            paired.add(former);
        }
    }
    return pairs;
}
function listPairingRules(base, head) {
    const nameOf = ({ name }) => name;
    const baseNames = new Set(base.hosts.map(nameOf));
    const headNames = new Set(head.hosts.map(nameOf));
    const hasTakenAddress = (former, host) => {
        if (headNames.has(former.name))
            return false;
        const wasAnotherHost = baseNames.has(host.name) && !hasSameKnownNodeName(former, host);
        return (0,_lost_hosts_js__WEBPACK_IMPORTED_MODULE_1__/* .addsLostHost */ .XD)(base, head, former.name) || wasAnotherHost;
    };
    return [
        { key: (host) => `${host.name} ${projectOf(host)}` },
        { key: nameOf, keyAtHead: (host) => effectivePreviousName(base, host) },
        { key: projectOf, isCoincidence: hasTakenAddress },
        { key: nameOf },
        { key: ({ nodeName }) => nodeName },
    ];
}
function effectivePreviousName(base, host) {
    const { name, previousName } = host;
    if (previousName === undefined)
        return null;
    if (previousName === name)
        return previousName;
    const isThisHost = (old) => old.name === name || (old.name !== previousName && projectOf(old) === projectOf(host));
    const isLeftOver = base.hosts.some((old) => old.previousName === previousName && isThisHost(old));
    return isLeftOver ? null : previousName;
}
function hasSameKnownNodeName(former, host) {
    return host.nodeName !== null && host.nodeName === former.nodeName;
}
function removedHosts(base, pairs) {
    if (pairs.size === base.hosts.length)
        return [];
    const kept = new Set(pairs.values());
    return base.hosts.filter((host) => !kept.has(host));
}
function keepsNodeName(before, after) {
    return before.nodeName === null || after.nodeName === null || before.nodeName === after.nodeName;
}
function projectOf({ connection, directory }) {
    return JSON.stringify([(0,_topology_connection_js__WEBPACK_IMPORTED_MODULE_0__/* .machineOf */ .VT)(connection), directory]);
}


/***/ }),

/***/ 45212:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   AH: () => (/* binding */ countInLostHosts),
/* harmony export */   M5: () => (/* binding */ lostServerProblems),
/* harmony export */   XD: () => (/* binding */ addsLostHost),
/* harmony export */   kK: () => (/* binding */ unknownLostHosts),
/* harmony export */   vf: () => (/* binding */ lostHostsLocation)
/* harmony export */ });
/* harmony import */ var _inventory_value_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(17969);
/* harmony import */ var _variables_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(89441);


function countInLostHosts({ lostHosts = [] }, name) {
    return lostHosts.filter((each) => each === name).length;
}
function addsLostHost(base, head, name) {
    if (!head.lostHosts?.includes(name))
        return false;
    return !(base.valid && countInLostHosts(base, name) >= countInLostHosts(head, name));
}
function lostServerProblems(base, head) {
    return head.servers
        .filter((name) => countInLostHosts(head, name) > countInLostHosts(base, name))
        .map((name) => ({
        code: 'lost-server',
        message: `${name} is in ${_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .LOST_HOSTS */ .jA}, but would be a server. If it is lost, make another host a server in its place. If it is back, remove it from that list.`,
        ...lostHostsLocation(head),
        hosts: [name],
    }));
}
function unknownLostHosts({ before, after }) {
    const known = [...before.hosts, ...after.hosts].map(({ name }) => name).concat(before.lostHosts ?? []);
    return (after.lostHosts ?? [])
        .filter((name) => !known.includes(name))
        .map((name) => ({
        code: 'lost-host',
        message: `${_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .LOST_HOSTS */ .jA} names ${(0,_inventory_value_js__WEBPACK_IMPORTED_MODULE_0__/* .show */ .WU)(name)}, which is not a host of ${after.name} in either commit. Unless it was deleted earlier or belongs to another cluster, use the inventory name.`,
        ...lostHostsLocation(after),
        hosts: [],
    }));
}
function lostHostsLocation({ hosts }) {
    const source = hosts.map(({ sources }) => sources.get(_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .LOST_HOSTS */ .jA)).find((each) => each !== undefined);
    return { file: source?.file ?? null, line: source?.line ?? null };
}


/***/ }),

/***/ 40417:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F3: () => (/* binding */ readOtherAddresses),
/* harmony export */   XV: () => (/* binding */ listHostAliases),
/* harmony export */   jF: () => (/* binding */ findHostAt),
/* harmony export */   oX: () => (/* binding */ isIpAddress),
/* harmony export */   wy: () => (/* binding */ mentions)
/* harmony export */ });
/* harmony import */ var _inventory_inventory_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(25532);
/* harmony import */ var _join_urls_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(88721);


const IP_ADDRESS = /^\d+(?:\.\d+){3}$|^[\da-f]*:[\da-f]*:[\da-f:]*$/i;
const ADDRESS_VARIABLE = /(?:^|_)(?:ip(?:v?[46])?|addr(?:ess)?)$/;
const OTHER_MACHINE = /(?:^|_)(?:(?:kube)?vip|virtual|floating|keepalived|lb|load_?balancer|registration|endpoint|gateway)_/;
const isIpAddress = (text) => IP_ADDRESS.test(text);
function listHostAliases(host, others = []) {
    const { name, nodeName, address, connection, otherAddresses = {} } = host;
    const shortName = IP_ADDRESS.test(name) ? name : name.replace(/\..*/, '');
    const all = [name, shortName, nodeName ?? name, address, connection.host, ...Object.values(otherAddresses)];
    const shared = new Set(others.flatMap((other) => listHostAliases(other)));
    return [...new Set(all.map((alias) => alias.toLowerCase()))].filter((alias) => !shared.has(alias) && !(0,_join_urls_js__WEBPACK_IMPORTED_MODULE_1__/* .isLoopback */ .U9)(alias) && alias !== '0.0.0.0');
}
function findHostAt(hosts, address) {
    const wanted = address.toLowerCase();
    const atNodeAddress = hosts.find((host) => host.address.toLowerCase() === wanted);
    if (atNodeAddress !== undefined)
        return atNodeAddress;
    const [owner, ...others] = hosts.filter((host) => listHostAliases(host).includes(wanted));
    return others.length === 0 ? owner : undefined;
}
function readOtherAddresses(inventory, host) {
    const names = [...inventory.ownNamesOf(host)].filter((name) => ADDRESS_VARIABLE.test(name) && !OTHER_MACHINE.test(name));
    const entries = names.flatMap((name) => {
        const [variable] = inventory.valuesOf(host, name);
        if (variable === undefined || !(0,_inventory_inventory_js__WEBPACK_IMPORTED_MODULE_0__/* .isOwn */ .N)(variable) || typeof variable.written !== 'string')
            return [];
        const address = variable.written.replace(/\/\d+$/, '');
        return IP_ADDRESS.test(address) ? [[name, address.toLowerCase()]] : [];
    });
    return Object.fromEntries(entries);
}
function mentions(text, aliases) {
    const words = text.toLowerCase().match(/(?:[\da-f]{0,4}:){2,7}[\da-f]{1,4}(?![\w.])|\w[\w.-]*/g) ?? [];
    return words.some((word) => aliases.some((alias) => `${word}.`.startsWith(`${alias}.`) || word.includes(`.${alias}.`)));
}


/***/ }),

/***/ 79072:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B8: () => (/* binding */ isSqliteAssumed),
/* harmony export */   SL: () => (/* binding */ DATASTORE),
/* harmony export */   T0: () => (/* binding */ isJoinAddressAssumed),
/* harmony export */   dG: () => (/* binding */ setsEndpoint),
/* harmony export */   hg: () => (/* binding */ setsDatastore)
/* harmony export */ });
/* harmony import */ var _variables_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(89441);

const DATASTORE = `${_variables_js__WEBPACK_IMPORTED_MODULE_0__/* .PREFIX */ .H3}datastore`;
function setsEndpoint({ sources }) {
    return _variables_js__WEBPACK_IMPORTED_MODULE_0__/* .ENDPOINT_VARIABLES */ .ci.some((name) => !['', 'null'].includes(sources.get(name)?.value ?? ''));
}
function isJoinAddressAssumed({ hosts }, host) {
    const isDeclared = (each) => Boolean(each.joinAddressVariable) ||
        each.serverUrl !== null ||
        (each.connectionProblem === null && setsEndpoint(each));
    return !(host.bootstrap ? hosts.some(isDeclared) : isDeclared(host));
}
function setsDatastore({ hosts }) {
    return hosts.some(({ sources }) => sources.has(DATASTORE));
}
function isSqliteAssumed(cluster) {
    return cluster.datastore === 'sqlite' && !setsDatastore(cluster);
}


/***/ }),

/***/ 95291:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   G: () => (/* binding */ isDenied),
/* harmony export */   g: () => (/* binding */ describeApiError)
/* harmony export */ });
/* harmony import */ var _messages_option_names_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(96278);
/* harmony import */ var _rate_limit_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(88435);


function isDenied(error) {
    return [401, 403, 404].includes(error.status ?? 0) && !(0,_rate_limit_js__WEBPACK_IMPORTED_MODULE_1__/* .isRateLimit */ .a)(error);
}
function describeApiError(error, permission) {
    const detail = error.message ?? String(error);
    if ((0,_rate_limit_js__WEBPACK_IMPORTED_MODULE_1__/* .isRateLimit */ .a)(error))
        return `GitHub's rate limit was exceeded (${detail}). Retry later.`;
    if (isDenied(error)) {
        return `GitHub denied access (${detail}). Add "permissions: ${permission}" to the job and use github.token as the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_0__/* .option */ .uK)('token')}. Pull requests from a fork get a read-only token.`;
    }
    return `${detail}.`;
}


/***/ }),

/***/ 23619:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B: () => (/* binding */ shortHash),
/* harmony export */   b: () => (/* binding */ digest)
/* harmony export */ });
/* harmony import */ var node_crypto__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(77598);

function shortHash(text) {
    return sha256(text).slice(0, 16);
}
function digest(...parts) {
    return sha256(JSON.stringify(parts)).slice(0, 32);
}
function sha256(text) {
    return (0,node_crypto__WEBPACK_IMPORTED_MODULE_0__.createHash)('sha256').update(text).digest('hex');
}


/***/ }),

/***/ 73996:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Jj: () => (/* binding */ markProgress),
/* harmony export */   Lc: () => (/* binding */ listMarkedRuns),
/* harmony export */   NL: () => (/* binding */ markChangedClusters)
/* harmony export */ });
/* harmony import */ var _plan_plan_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(41729);
/* harmony import */ var _api_errors_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(95291);
/* harmony import */ var _hashes_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(23619);



const MARK_START = '<!-- fleet-role changes ';
function markProgress(report) {
    return report.isFinished ? null : (markChangedClusters(report).at(-1) ?? null);
}
function markChangedClusters({ plan }) {
    return plan.clusters.filter(_plan_plan_js__WEBPACK_IMPORTED_MODULE_0__/* .hasBegunSteps */ .XS).map(markOf);
}
function markOf({ cluster }) {
    return `${MARK_START}${(0,_hashes_js__WEBPACK_IMPORTED_MODULE_2__/* .shortHash */ .B)(cluster.name)} -->`;
}
async function listMarkedRuns(github, { owner, repo, name, headSha, appId }, logger) {
    try {
        const query = { owner, repo, ref: headSha, check_name: name, status: 'in_progress', filter: 'all' };
        const { data } = await github.rest.checks.listForRef(query);
        return data.check_runs
            .filter((run) => run.name === name && run.status === 'in_progress' && run.app?.id === appId)
            .map(({ id, output }) => ({ id, mark: output.text ?? '', summary: output.summary ?? '' }))
            .filter(({ mark }) => mark.startsWith(MARK_START));
    }
    catch (error) {
        logger.debug(`Cannot list the earlier check runs. ${(0,_api_errors_js__WEBPACK_IMPORTED_MODULE_1__/* .describeApiError */ .g)(error, 'checks: write')}`);
        return [];
    }
}


/***/ }),

/***/ 88435:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F: () => (/* binding */ RateLimitGate),
/* harmony export */   a: () => (/* binding */ isRateLimit)
/* harmony export */ });
/* harmony import */ var node_timers_promises__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(58500);

const MAX_WAIT_SECONDS = 120;
const MAX_RETRIES = 2;
const DEFAULT_WAIT_SECONDS = 60;
function isRateLimit({ status, message = '', response }) {
    if (status !== 403)
        return status === 429;
    return /rate limit/i.test(message) || response?.headers['retry-after'] !== undefined;
}
class RateLimitGate {
    #logger;
    #signal;
    #opensAt = 0;
    #lastError;
    constructor(logger, signal) {
        this.#logger = logger;
        this.#signal = signal;
    }
    closeFor(seconds) {
        this.#opensAt = Math.max(this.#opensAt, Date.now() + seconds * 1000);
    }
    async send(request) {
        for (let retries = 0;; retries++) {
            await this.#wait();
            const opensAt = this.#opensAt;
            try {
                return await request();
            }
            catch (error) {
                this.#lastError = error;
                const isLimited = isRateLimit(error);
                const retryAfter = Number(error.response?.headers['retry-after']);
                if (retryAfter >= 0)
                    this.closeFor(retryAfter);
                else if (isLimited && this.#opensAt === opensAt)
                    this.closeFor(DEFAULT_WAIT_SECONDS);
                if (!isLimited || retries === MAX_RETRIES)
                    throw error;
            }
        }
    }
    async #wait() {
        const seconds = Math.ceil((this.#opensAt - Date.now()) / 1000);
        if (seconds <= 0)
            return;
        if (seconds > MAX_WAIT_SECONDS || this.#signal?.aborted)
            throw this.#lastError;
        this.#logger?.info(`Waiting ${seconds} s for GitHub's rate limit.`);
        await (0,node_timers_promises__WEBPACK_IMPORTED_MODULE_0__.setTimeout)(seconds * 1000, undefined, { signal: this.#signal }).catch(() => Promise.reject(this.#lastError));
    }
}


/***/ }),

/***/ 55383:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   f: () => (/* binding */ CommitReader),
/* harmony export */   p: () => (/* binding */ isEncrypted)
/* harmony export */ });
/* harmony import */ var ansible_vault__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(39138);
/* harmony import */ var yaml__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(38815);
/* harmony import */ var _messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(96278);
/* harmony import */ var _credentials_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(18062);
/* harmony import */ var _inventory_files_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(68486);
/* harmony import */ var _line_endings_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(68321);
/* harmony import */ var _quoting_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(24851);
/* harmony import */ var _sops_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(25401);
/* harmony import */ var _value_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(17969);
/* harmony import */ var _yaml_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(5364);










const NO_SOPS = () => ({ failure: 'sops is not available. Store the value unencrypted' });
const MAX_TOTAL_BYTES = 4 * 1024 * 1024;
class CommitReader {
    locked = new Map();
    secrets = new Set();
    credentials = new Set();
    paths;
    #files;
    #password;
    #sops;
    #layers = new Map();
    #decrypted = new Map();
    #lines = new Map();
    #budget = new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .Budget */ .__();
    #bytes = 0;
    constructor(files, password, paths = [...files.keys()], sops = NO_SOPS) {
        this.#sops = sops;
        this.#files = files;
        this.#password = password === '' ? null : password;
        this.paths = paths;
    }
    read(path, read) {
        try {
            const bytes = this.#files.get(path);
            if (bytes === undefined)
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('unreadable-file', 'symbolic links are not followed. Replace the link with a regular file', null);
            this.#bytes += bytes.length;
            if (this.#bytes > MAX_TOTAL_BYTES) {
                const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(`the inventory and variables files exceed 4 MiB in total. Select a smaller inventory with the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .option */ .uK)('inventory')}`);
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('too-big', message, null);
            }
            read(decodeText(bytes), this.#budget);
            return null;
        }
        catch (error) {
            const known = error instanceof RangeError
                ? new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('too-big', 'the file is nested too deeply. Reduce the nesting', null)
                : error;
            if (!(known instanceof _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp))
                throw error;
            return this.problemIn(path, known);
        }
    }
    problemIn(path, { code, line, wording }) {
        const message = wording.text((quotation) => this.#decrypted.has(path) || this.#mayBeCredential(quotation, path, line));
        const hint = code === 'bad-syntax' || code === 'bad-structure' ? noBreakSpaceHint(this.#files.get(path)) : '';
        return {
            code,
            message: `${path}${line === null ? '' : `, line ${line}`}: ${message}.${hint}`,
            namesFile: true,
            file: path,
            line,
            hosts: [],
        };
    }
    #mayBeCredential(quotation, path, line) {
        if ((0,_credentials_js__WEBPACK_IMPORTED_MODULE_3__/* .credentialIn */ .Lq)(quotation) !== '')
            return true;
        const lines = this.#lines.get(path) ?? (0,_line_endings_js__WEBPACK_IMPORTED_MODULE_9__/* .withLineFeeds */ .g)(new TextDecoder().decode(this.#files.get(path))).split('\n');
        this.#lines.set(path, lines);
        const credential = (0,_credentials_js__WEBPACK_IMPORTED_MODULE_3__/* .credentialIn */ .Lq)(lines.slice(Math.max((line ?? 0) - 2, 0), line ?? 0).join('\n'));
        const words = quotation.match(/[\p{L}\p{N}]+/gu) ?? [''];
        return credential !== '' && words.some((word) => credential.includes(word));
    }
    variablesIn(path) {
        const known = this.#layers.get(path);
        if (known !== undefined)
            return known;
        const variables = new Map();
        const problem = this.read(path, (written, budget) => {
            const isLocked = isEncrypted(written);
            if (isLocked && this.#password === null) {
                const why = `is encrypted with Ansible Vault and was not read. Set the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .option */ .uK)('vault-password')}`;
                this.locked.set(path, { file: path, text: written, why, names: null });
                return;
            }
            const yaml = new _yaml_js__WEBPACK_IMPORTED_MODULE_8__/* .Yaml */ .Y(isLocked ? this.decryptedFile(path, written) : written, budget);
            if (yaml.root === null)
                return;
            if (!(0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(yaml.root))
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-structure', 'variables must be a mapping. Use `name: value` lines', 1);
            (0,_inventory_files_js__WEBPACK_IMPORTED_MODULE_4__/* .addVariables */ .zv)(variables, yaml, yaml.root, path);
            if ((0,_sops_js__WEBPACK_IMPORTED_MODULE_6__/* .isSopsFile */ .aI)(variables))
                this.#openSops(path, written, variables);
        });
        this.keepSecrets(variables);
        const layer = { source: path, variables, problem };
        this.#layers.set(path, layer);
        return layer;
    }
    #openSops(file, text, variables) {
        variables.delete('sops');
        const encrypted = [...variables].filter(([, { value }]) => (0,_sops_js__WEBPACK_IMPORTED_MODULE_6__/* .hasCiphertext */ .LS)(value));
        const result = this.#sops(text);
        if ('failure' in result) {
            const why = `is encrypted with SOPS, and ${result.failure}`;
            this.locked.set(file, { file, text, why, names: encrypted.map(([name]) => name) });
            for (const [name, entry] of encrypted)
                variables.set(name, { ...entry, value: (0,_sops_js__WEBPACK_IMPORTED_MODULE_6__/* .lockValues */ .SA)(entry.value, why) });
            return;
        }
        this.#decrypted.set(file, 'sops');
        const yaml = new _yaml_js__WEBPACK_IMPORTED_MODULE_8__/* .Yaml */ .Y(result.text, this.#budget);
        const decrypted = new Map();
        if ((0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(yaml.root))
            (0,_inventory_files_js__WEBPACK_IMPORTED_MODULE_4__/* .addVariables */ .zv)(decrypted, yaml, yaml.root, file);
        for (const [name, entry] of encrypted) {
            const value = decrypted.get(name)?.value ?? null;
            this.#keepSecret(value);
            this.keepCredentials(name, value);
            variables.set(name, { ...entry, value, isDecrypted: true });
        }
    }
    decrypted(envelope) {
        const text = this.#open(envelope);
        this.secrets.add(text);
        return text;
    }
    decryptedFile(path, envelope) {
        this.#decrypted.set(path, 'vault');
        return (0,_line_endings_js__WEBPACK_IMPORTED_MODULE_9__/* .withLineFeeds */ .g)(this.#open(envelope));
    }
    #open(envelope) {
        if (this.#password === null) {
            const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(`is encrypted with Ansible Vault. Set the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .option */ .uK)('vault-password')}, or store the value unencrypted`);
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('vault-locked', message, null);
        }
        try {
            return new ansible_vault__WEBPACK_IMPORTED_MODULE_0__/* .Vault */ .nq({ password: this.#password }).decryptSync(envelope, undefined) ?? '';
        }
        catch {
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('vault-locked', (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(`cannot be decrypted. Check the ${(0,_messages_option_names_js__WEBPACK_IMPORTED_MODULE_2__/* .option */ .uK)('vault-password')}`), null);
        }
    }
    keepSecrets(variables) {
        for (const [name, entry] of variables) {
            if (this.#decrypted.get(entry.file ?? '') !== 'vault')
                continue;
            variables.set(name, { ...entry, isDecrypted: true });
            this.#keepSecret(entry.value);
            this.keepCredentials(name, entry.value);
        }
    }
    keepCredentials(name, value) {
        for (const text of (0,_credentials_js__WEBPACK_IMPORTED_MODULE_3__/* .credentialsIn */ .Wr)(name, value))
            this.credentials.add(text);
    }
    #keepSecret(value) {
        if (typeof value === 'string')
            this.secrets.add(value);
        else if (typeof value === 'object' && value !== null)
            for (const item of Object.values(value))
                this.#keepSecret(item);
    }
}
function isEncrypted(text) {
    return text.startsWith('$ANSIBLE_VAULT');
}
const FORBIDDEN_PATTERNS = [
    [
        /[\v\f\u0085\u2028\u2029]/,
        'the line contains an invisible character that Ansible treats as a line break. Remove it',
    ],
    [/^<{7} /m, 'the line contains a merge conflict marker. Resolve the conflict'],
];
function decodeText(bytes) {
    let text;
    try {
        text = (0,_line_endings_js__WEBPACK_IMPORTED_MODULE_9__/* .withLineFeeds */ .g)(new TextDecoder('utf-8', { fatal: true }).decode(bytes));
    }
    catch {
        throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', 'the file is not valid UTF-8. Save it as UTF-8', null);
    }
    for (const [pattern, message] of FORBIDDEN_PATTERNS) {
        const found = pattern.exec(text);
        if (found === null)
            continue;
        throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(message), text.slice(0, found.index).split('\n').length);
    }
    return text;
}
function noBreakSpaceHint(bytes) {
    const index = new TextDecoder()
        .decode(bytes)
        .split('\n')
        .findIndex((line) => line.includes('\u00a0'));
    return index < 0 ? '' : ` Line ${index + 1} contains a no-break space. Replace it with an ordinary space.`;
}


/***/ }),

/***/ 18062:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   FX: () => (/* binding */ awaitsCredential),
/* harmony export */   Lq: () => (/* binding */ credentialIn),
/* harmony export */   Wm: () => (/* binding */ withoutAssignedValue),
/* harmony export */   Wr: () => (/* binding */ credentialsIn),
/* harmony export */   mB: () => (/* binding */ hasCredential)
/* harmony export */ });
/* harmony import */ var _text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(76938);
/* harmony import */ var _value_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(17969);


const LEAD = new RegExp(`${_text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__/* .CREDENTIAL_ENDING */ .sW}["']?[\\s=:]|K10(?=\\w{1,64}::)|://[^\\s/:@]{1,64}:(?=[^\\s/@]{1,256}@)`, 'i');
const ASSIGNED = new RegExp(`(=|${_text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__/* .CREDENTIAL_ENDING */ .sW}["']?[:\\s]).+`, 'is');
function awaitsCredential(line) {
    return line.endsWith('=') && _text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__/* .ENDS_LIKE_CREDENTIAL */ .Z.test(line.slice(0, -1));
}
function credentialIn(text) {
    const lead = LEAD.exec(text);
    return lead === null ? '' : text.slice(lead.index + lead[0].length).trim();
}
function hasCredential(value) {
    if (typeof value === 'string')
        return credentialIn(value.replace(/\{\{[\w\s.|()]*\}\}/g, '')) !== '';
    if (typeof value !== 'object' || value === null)
        return false;
    return Object.entries(value).some(([key, item]) => (0,_text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__/* .isCredentialName */ .hN)(key) || hasCredential(key) || hasCredential(item));
}
function credentialsIn(name, value) {
    if ((0,_text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__/* .isSecretName */ .eh)(name))
        return (0,_value_js__WEBPACK_IMPORTED_MODULE_1__/* .textsIn */ .Ej)(value);
    if (typeof value === 'string')
        return hasCredential(value) ? (0,_value_js__WEBPACK_IMPORTED_MODULE_1__/* .textsIn */ .Ej)(value) : [];
    if (typeof value !== 'object' || value === null || value instanceof _value_js__WEBPACK_IMPORTED_MODULE_1__/* .Vaulted */ .CT)
        return [];
    return Object.entries(value).flatMap(([key, item]) => credentialsIn(key, item));
}
function withoutAssignedValue(name) {
    return name.replace(ASSIGNED, '$1…');
}


/***/ }),

/***/ 28771:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   HL: () => (/* binding */ exportPathOf),
/* harmony export */   Kh: () => (/* binding */ isScript),
/* harmony export */   Q: () => (/* binding */ isDynamic),
/* harmony export */   Vt: () => (/* binding */ computeExportChecksum),
/* harmony export */   c1: () => (/* binding */ exportCommand),
/* harmony export */   gG: () => (/* binding */ quoteExportCommand),
/* harmony export */   jg: () => (/* binding */ exportedSource)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);
/* harmony import */ var _messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(40906);
/* harmony import */ var _line_endings_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(68321);



function exportPathOf(source) {
    return source.replace(/[^/]*$/, '.$&.export.json');
}
function exportedSource(path) {
    const [, folder, name] = /^((?:.*\/)?)\.([^/]+)\.export\.json$/.exec(path) ?? [];
    return name === undefined ? null : folder + name;
}
function exportCommand(source) {
    return `fleet-role export -i ${(0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .quote */ .hD)(source)}`;
}
function quoteExportCommand(source) {
    return (0,_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_1__/* .describeCommand */ .vL)(['fleet-role', 'export'], `"${exportCommand(source)}"`);
}
function isScript(text) {
    return text.startsWith('#!');
}
function isDynamic(text) {
    const topLevelIndent = /^( *)[^\s#%-]/m.exec(text)?.[1] ?? '';
    const isJson = /^\s*\{/.test(text);
    const start = isJson ? String.raw `^\s*\{(?:[^{}]*,)?\s*` : `(?:^|\n) {${topLevelIndent.length}}`;
    return isScript(text) || new RegExp(String.raw `${start}["']?plugin["']? *:(?: +["']?|")\w`).test(text);
}
function computeExportChecksum(sources) {
    const text = sources.map((each) => (0,_line_endings_js__WEBPACK_IMPORTED_MODULE_2__/* .withLineFeeds */ .g)(each).trim()).join('\0');
    let hash = 0x811c9dc5;
    for (const byte of new TextEncoder().encode(text))
        hash = Math.imul(hash ^ byte, 0x01000193);
    return (hash >>> 0).toString(16).padStart(8, '0');
}


/***/ }),

/***/ 66233:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   L: () => (/* binding */ expandHostPattern)
/* harmony export */ });
/* harmony import */ var _credentials_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(18062);
/* harmony import */ var _quoting_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(24851);
/* harmony import */ var _value_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(17969);



const MAX_HOSTS = 10_000;
const RANGE = /\[([0-9]+|[A-Za-z]):([0-9]+|[A-Za-z])(?::([0-9]+))?\]/;
function expandHostPattern(pattern, line) {
    const { name, port } = splitPort(pattern);
    const names = expand(name, line);
    const invalid = names.find((each) => each.length > 253 || /[\p{Cc}\p{Cf}\s{}[\],/]|^-|^\.*$/u.test(each));
    if (invalid !== undefined) {
        const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .quoting */ .yu) `${(0,_value_js__WEBPACK_IMPORTED_MODULE_2__/* .show */ .WU)(invalid)} is not a valid host name. Write one name or address per line, without spaces, braces or slashes`;
        throw new _value_js__WEBPACK_IMPORTED_MODULE_2__/* .InventoryParseError */ .sp('bad-host-name', message, line);
    }
    return { names: names.map(_credentials_js__WEBPACK_IMPORTED_MODULE_0__/* .withoutAssignedValue */ .Wm), port };
}
function splitPort(pattern) {
    const bracketed = /^\[([0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)\](?::([0-9]{1,5}))?$/.exec(pattern);
    if (bracketed !== null && !RANGE.test(pattern))
        return { name: bracketed[1] ?? '', port: toPort(bracketed[2]) };
    const plain = /^((?:[^:[\]]|\[[^\]]*\])+):([0-9]{1,5})$/.exec(pattern);
    return plain === null ? { name: pattern, port: null } : { name: plain[1] ?? '', port: toPort(plain[2]) };
}
function toPort(text) {
    return text === undefined ? null : Number(text);
}
function expand(name, line) {
    const range = RANGE.exec(name);
    if (range === null)
        return [name];
    const [written, from = '', to = '', step = '1'] = range;
    const items = expandRange(from, to, Number(step));
    if (items === null) {
        throw new _value_js__WEBPACK_IMPORTED_MODULE_2__/* .InventoryParseError */ .sp('bad-range', (0,_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .quoting */ .yu) `${written} is not a valid range. Use a form such as [1:9], [01:12] or [a:f]`, line);
    }
    const before = name.slice(0, range.index);
    const rest = expand(name.slice(range.index + written.length), line);
    if (items.length * rest.length > MAX_HOSTS) {
        throw new _value_js__WEBPACK_IMPORTED_MODULE_2__/* .InventoryParseError */ .sp('too-big', (0,_quoting_js__WEBPACK_IMPORTED_MODULE_1__/* .quoting */ .yu) `${(0,_value_js__WEBPACK_IMPORTED_MODULE_2__/* .show */ .WU)(name)} expands to more than 10,000 hosts. Use a smaller range`, line);
    }
    return items.flatMap((item) => rest.map((end) => before + item + end));
}
function expandRange(from, to, step) {
    const isNumber = /^[0-9]/.test(from);
    if (isNumber !== /^[0-9]/.test(to) || step < 1)
        return null;
    const [first, last] = isNumber ? [Number(from), Number(to)] : [from.charCodeAt(0), to.charCodeAt(0)];
    if (first > last || last - first > MAX_HOSTS * step)
        return null;
    const item = (at) => (isNumber ? String(at).padStart(from.length, '0') : String.fromCharCode(at));
    return Array.from({ length: Math.floor((last - first) / step) + 1 }, (_, index) => item(first + index * step));
}


/***/ }),

/***/ 68486:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Ff: () => (/* binding */ INI_HEADER),
/* harmony export */   uF: () => (/* binding */ isYamlInventory),
/* harmony export */   w6: () => (/* binding */ addInventoryFile),
/* harmony export */   zv: () => (/* binding */ addVariables)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);
/* harmony import */ var yaml__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(38815);
/* harmony import */ var _credentials_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(18062);
/* harmony import */ var _exports_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(28771);
/* harmony import */ var _host_names_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(66233);
/* harmony import */ var _quoting_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(24851);
/* harmony import */ var _sops_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(25401);
/* harmony import */ var _value_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(17969);
/* harmony import */ var _yaml_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(5364);









function addInventoryFile(file) {
    const { path, text } = file;
    if ((0,_exports_js__WEBPACK_IMPORTED_MODULE_3__/* .isDynamic */ .Q)(text))
        throw notExported(file);
    const extension = extensionOf(path);
    const isYaml = isYamlInventory(path, text);
    if (isYaml && !YAML_EXTENSIONS.includes(extension) && extension !== '') {
        const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `Ansible does not read YAML from a file with the extension ${(0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(extension)}. Rename it to end in .yml`;
        throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', message, null);
    }
    if (isYaml)
        new YamlInventory(file).read();
    else
        new IniInventory(file).read();
}
function notExported({ path, text }) {
    const message = `a plan does not run inventory ${(0,_exports_js__WEBPACK_IMPORTED_MODULE_3__/* .isScript */ .Kh)(text) ? 'scripts' : 'plugins'}. To save this one's hosts, groups and addresses, run ${(0,_exports_js__WEBPACK_IMPORTED_MODULE_3__/* .quoteExportCommand */ .gG)(path)}`;
    return new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('not-read', (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(message), 1);
}
function isYamlInventory(path, text) {
    const first = /^[ \t]*[^\s#;].*/m.exec(text)?.[0] ?? '';
    return YAML_EXTENSIONS.includes(extensionOf(path)) ? !INI_START.test(first) : YAML_START.test(first);
}
function extensionOf(path) {
    return /(?<=[^/])\.[^./]*$/.exec(path)?.[0] ?? '';
}
const YAML_EXTENSIONS = ['.yml', '.yaml', '.json'];
const YAML_START = /^(?:---|\s*\{|[^[\s][^=\s]*:\s*(?:#.*)?$)/;
const INI_START = /^\s*(?:\[[\w.:-]+\]\s*(?:#.*)?$|[\w.-]+\s+\w+=)/;
const EXPORT_ROOT = /"children":\s*\[[^[\]]*"ungrouped"/;
class YamlInventory {
    #file;
    #yaml;
    #isExport = false;
    constructor(file) {
        this.#file = file;
        this.#yaml = new _yaml_js__WEBPACK_IMPORTED_MODULE_8__/* .Yaml */ .Y(file.text, file.budget);
    }
    read() {
        const root = this.#yaml.root;
        if (root === null)
            return;
        if (!(0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(root))
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-structure', 'an inventory must be a mapping with groups as keys', 1);
        const pairs = this.#yaml.pairs(root);
        const plugin = pairs.find(({ key }) => key === 'plugin');
        if (plugin !== undefined && (0,_exports_js__WEBPACK_IMPORTED_MODULE_3__/* .exportedSource */ .jg)(this.#file.path) === null) {
            const message = 'the key plugin makes this the configuration of a plugin. Write it first, as `plugin: NAME`';
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('not-read', message, plugin.line);
        }
        if (pairs.some(({ key, node }) => key === 'sops' && (0,_sops_js__WEBPACK_IMPORTED_MODULE_6__/* .hasCiphertext */ .LS)(this.#yaml.value(node)))) {
            const message = 'Ansible cannot read an inventory that is encrypted with SOPS. Encrypt only files in group_vars and host_vars';
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('not-read', message, null);
        }
        const meta = pairs.find(({ key }) => key === '_meta');
        this.#isExport = meta !== undefined || EXPORT_ROOT.test(this.#file.text);
        for (const pair of pairs)
            if (pair !== meta)
                this.#group(pair);
        if (meta !== undefined)
            this.#hostVariables(meta);
    }
    #place(line) {
        return { file: this.#file.path, line };
    }
    #group({ key, line, node }) {
        const group = this.#file.groups.add((0,_credentials_js__WEBPACK_IMPORTED_MODULE_2__/* .withoutAssignedValue */ .Wm)(key), this.#place(line));
        if ((0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isSeq */ .oP)(node) && this.#isExport)
            this.#hosts(group, node, line);
        else if ((0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(node)) {
            for (const section of this.#yaml.pairs(node))
                this.#section(group, section);
        }
        else if (this.#yaml.value(node) !== null) {
            const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `the group ${key} ${(0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)((0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isSeq */ .oP)(node) ? 'is a list, which Ansible ignores' : 'has a scalar value')}. Use a mapping with the key hosts, children or vars`;
            this.#skip(group, { key, line, node }, message);
        }
        return group;
    }
    #skip(group, { key, line, node }, message) {
        const entry = {
            group: group.name,
            names: [key, ...this.#yaml.namesIn(node)],
            isScalar: (0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isScalar */ .jn)(node) && node.value !== null,
        };
        this.#file.report(new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-structure', message, line), entry);
    }
    #section(group, { key, line, node }) {
        if ((key === 'hosts' || key === 'children') && (0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isSeq */ .oP)(node) && !this.#isExport) {
            const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `the group ${group.name} has a list under ${(0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .ownWords */ .I1)(key)}, so Ansible rejects the file. Write each entry as \`name:\` without a dash`;
            this.#file.report(new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-structure', message, line));
            if (node.items.some(yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh))
                return;
        }
        if (key === 'vars')
            this.#variables(group.variables, node, line);
        else if (key === 'hosts')
            this.#hosts(group, node, line);
        else if (key === 'children') {
            for (const child of this.#entries(group, node, line)) {
                this.#file.groups.addChild(group, (0,_credentials_js__WEBPACK_IMPORTED_MODULE_2__/* .withoutAssignedValue */ .Wm)(child.key), this.#place(child.line));
                this.#group(child);
            }
        }
        else {
            const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `the group ${group.name} has the key ${key}, which Ansible ignores. Correct its indentation, or use hosts, children or vars`;
            this.#skip(group, { key, line, node }, message);
        }
    }
    #hosts(group, node, line) {
        for (const host of this.#entries(group, node, line)) {
            if (host.node !== null && !(0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(host.node) && this.#yaml.value(host.node) !== null) {
                const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `${host.key} is listed as a host but has a value. If it is a variable, indent it below its host`;
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-structure', message, host.line);
            }
            const { names, port } = (0,_host_names_js__WEBPACK_IMPORTED_MODULE_4__/* .expandHostPattern */ .L)(host.key, host.line);
            this.#file.budget.spend(names.length, host.line);
            for (const name of names) {
                const location = this.#place(host.line);
                const variables = this.#file.groups.addHost(group, name, location);
                if (port !== null)
                    variables.set('ansible_port', { value: port, ...location });
                this.#variables(variables, host.node, host.line);
            }
        }
    }
    #entries(group, node, line) {
        const onRepeat = (error, ...pairs) => {
            const names = pairs.flatMap((pair) => [pair.key, ...this.#yaml.namesIn(pair.node)]);
            this.#file.report(error, { group: group.name, names, isScalar: false });
        };
        if ((0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(node))
            return this.#yaml.pairs(node, onRepeat);
        const value = this.#yaml.value(node);
        if (value === null)
            return [];
        const names = Array.isArray(value) ? value : [value];
        return names.map((name) => ({
            key: typeof name === 'object' ? (0,_value_js__WEBPACK_IMPORTED_MODULE_7__/* .show */ .WU)(name) : String(name),
            line: (0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isSeq */ .oP)(node) ? line : this.#yaml.lineOf(node),
            node: null,
        }));
    }
    #variables(into, node, line) {
        if ((0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(node))
            addVariables(into, this.#yaml, node, this.#file.path);
        else if (this.#yaml.value(node) !== null) {
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-structure', 'variables must be a mapping. Use `name: value` lines', line);
        }
    }
    #hostVariables({ node }) {
        const hosts = (0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(node) ? this.#yaml.pairs(node).find(({ key }) => key === 'hostvars') : undefined;
        for (const host of (0,yaml__WEBPACK_IMPORTED_MODULE_1__/* .isMap */ .jh)(hosts?.node) ? this.#yaml.pairs(hosts.node) : []) {
            const known = this.#file.groups.hosts.get(host.key);
            if (known !== undefined)
                this.#variables(known, host.node, host.line);
        }
    }
}
function addVariables(into, yaml, node, file) {
    const repetitions = new Map();
    for (const { key, line, node: written } of yaml.pairs(node, (error, { key }) => repetitions.set(key, error))) {
        const value = yaml.value(written, (error) => repetitions.set(key, error));
        const repetition = repetitions.get(key);
        into.set(key, repetition === undefined ? { value, file, line } : { value, file, line, repetition });
    }
}
const INI_HEADER = /^\[([^:\]\s]+)(?::(hosts|children|vars))?\]\s*(?:#.*)?$/;
const MAX_LINE_LENGTH = 65_536;
class IniInventory {
    #file;
    constructor(file) {
        this.#file = file;
    }
    read() {
        const { groups, path, text, budget } = this.#file;
        let group = null;
        let section = 'hosts';
        const declared = new Set();
        const referenced = new Map();
        const lines = text.split('\n');
        for (const [index, written] of lines.entries()) {
            const line = index + 1;
            const content = written.trim();
            if (content === '' || /^[#;]/.test(content))
                continue;
            budget.spend(1, line);
            if (content.length > MAX_LINE_LENGTH) {
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('too-big', 'the line has more than 65,536 characters. Use a variables file', line);
            }
            if (continuesCredential(lines[index - 1] ?? '', written))
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', 'the line seems to be the value that the previous line lacks. Join the two lines', line);
            const location = { file: path, line };
            const header = INI_HEADER.exec(content);
            if (header !== null) {
                const name = header[1];
                section = header[2] ?? 'hosts';
                if (section !== 'vars')
                    declared.add(name);
                else if (groups.get(name) === undefined)
                    referenced.set(name, line);
                group = groups.add(name, location);
            }
            else if (content.startsWith('[') && content.endsWith(']')) {
                const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `${(0,_value_js__WEBPACK_IMPORTED_MODULE_7__/* .show */ .WU)(content)} is not a valid section header. Use [group], [group:children] or [group:vars]`;
                throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', message, line);
            }
            else if (section === 'children' && group !== null) {
                const child = (0,_credentials_js__WEBPACK_IMPORTED_MODULE_2__/* .withoutAssignedValue */ .Wm)(content.replace(/\s*#.*$/, ''));
                if (groups.get(child) === undefined)
                    referenced.set(child, line);
                groups.addChild(group, child, location);
                groups.add(child, location);
            }
            else if (section === 'vars' && group !== null) {
                const [name, value] = this.#assignment(content, line);
                group.variables.set(name, { value: literal(value), ...location });
            }
            else
                this.#host(group ?? groups.add('ungrouped', location), content, location);
        }
        const undeclared = [...referenced].find(([name]) => !declared.has(name) && name !== 'all' && name !== 'ungrouped');
        if (undeclared !== undefined) {
            const [name, line] = undeclared;
            const message = name.includes('=')
                ? (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `a variable is listed as a child group. Move it to a [group:vars] section`
                : (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `the group ${name} is referenced but never declared. Add [${name}] or correct the name`;
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('undefined-group', message, line);
        }
    }
    #host(group, content, location) {
        const line = location.line ?? 0;
        const [pattern = '', ...rest] = this.#words(content, line);
        const { names, port } = (0,_host_names_js__WEBPACK_IMPORTED_MODULE_4__/* .expandHostPattern */ .L)(pattern, line);
        const assignments = rest.map((word) => this.#assignment(word, line));
        this.#file.budget.spend(names.length * (1 + rest.length), line);
        for (const name of names) {
            const variables = this.#file.groups.addHost(group, name, location);
            if (port !== null)
                variables.set('ansible_port', { value: port, ...location });
            for (const [variable, value] of assignments)
                variables.set(variable, { value: literal(value), ...location });
        }
    }
    #words(content, line) {
        const code = /^(?:[^#'"\\]|\\.|'[^']*'|"(?:[^"\\]|\\.)*")*/s.exec(content)?.[0] ?? '';
        try {
            return (0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .split */ .lD)(content[code.length] === '#' ? code : content);
        }
        catch {
            throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', 'the line has an unclosed quote or a trailing backslash. Close the quote or remove the backslash', line);
        }
    }
    #assignment(word, line) {
        const equals = word.indexOf('=');
        if (equals > 0)
            return [word.slice(0, equals).trim(), word.slice(equals + 1).trim()];
        const message = (0,_quoting_js__WEBPACK_IMPORTED_MODULE_5__/* .quoting */ .yu) `${(0,_value_js__WEBPACK_IMPORTED_MODULE_7__/* .show */ .WU)(word)} is not a variable assignment. Use name=value, and quote values that contain spaces`;
        throw new _value_js__WEBPACK_IMPORTED_MODULE_7__/* .InventoryParseError */ .sp('bad-syntax', message, line);
    }
}
function continuesCredential(previous, line) {
    return !/^\s*[#;]/.test(previous) && (0,_credentials_js__WEBPACK_IMPORTED_MODULE_2__/* .awaitsCredential */ .FX)(previous.trim()) && line.search(/\S/) > previous.search(/\S/);
}
function literal(written) {
    const text = /^(True|False|None|0|[1-9]\d*|'[^']*'|"[^"]*"|\[[^#]*\])\s*#/.exec(written)?.[1] ?? written;
    if (/^[+-]?(?:0|[1-9][0-9]{0,14})$/.test(text))
        return Number(text);
    if (text === 'True' || text === 'False')
        return text === 'True';
    if (text === 'None')
        return null;
    const quoted = /^(['"])(.*)\1$/s.exec(text);
    if (quoted !== null && !quoted[2]?.includes(quoted[1]))
        return quoted[2];
    if (!/^\[.*\]$/s.test(text))
        return text;
    const items = text.slice(1, -1).match(/\s*(?:"[^"]*"|'[^']*')?[^,]*/g) ?? [];
    return items.map((item) => item.trim()).flatMap((item) => (item === '' ? [] : [literal(item)]));
}


/***/ }),

/***/ 25532:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  r: () => (/* binding */ Inventory),
  N: () => (/* binding */ isOwn)
});

// EXTERNAL MODULE: ./lib/messages/option-names.js
var option_names = __webpack_require__(96278);
// EXTERNAL MODULE: ./lib/text/secret-names.js
var secret_names = __webpack_require__(76938);
// EXTERNAL MODULE: ./lib/inventory/commit-reader.js
var commit_reader = __webpack_require__(55383);
// EXTERNAL MODULE: ./lib/inventory/credentials.js
var credentials = __webpack_require__(18062);
// EXTERNAL MODULE: ./lib/inventory/exports.js
var inventory_exports = __webpack_require__(28771);
// EXTERNAL MODULE: ./lib/inventory/quoting.js
var quoting = __webpack_require__(24851);
// EXTERNAL MODULE: ./lib/inventory/value.js
var inventory_value = __webpack_require__(17969);
;// CONCATENATED MODULE: ./lib/inventory/groups.js


const MAX_GROUPS = 2000;
const MAX_LINKS = 10_000;
const MAX_HOSTS = 10_000;
const MAX_DEPTH = 50;
const MAX_CACHED_GROUPS = 16;
class Groups {
    #groups = new Map();
    #parents = new Map();
    #groupsByHost = new Map();
    #namesCache = new Map();
    #hostsCache = new Map();
    #links = 0;
    #depths = new Map();
    hosts = new Map();
    constructor() {
        for (const name of ['all', 'ungrouped'])
            this.add(name, { file: null, line: null });
    }
    add(name, location) {
        const known = this.#groups.get(name);
        if (known !== undefined)
            return known;
        checkLimit(MAX_GROUPS, this.#groups.size, 'groups', location);
        const group = { name, location, hosts: new Map(), children: new Map(), variables: new Map() };
        this.#groups.set(name, group);
        return group;
    }
    addChild(group, child, location) {
        if (child === 'all')
            throw new inventory_value/* InventoryParseError */.sp('group-loop', 'the group "all" cannot be a child group. Remove this entry', location.line);
        checkLimit(MAX_LINKS, this.#links++, 'child group entries', location);
        if (!group.children.has(child))
            group.children.set(child, location);
        if (group.name !== 'all')
            addTo(this.#parents, child, group.name);
    }
    addHost(group, name, location) {
        if (!group.hosts.has(name))
            group.hosts.set(name, location);
        addTo(this.#groupsByHost, name, group.name);
        const known = this.hosts.get(name);
        if (known !== undefined)
            return known;
        checkLimit(MAX_HOSTS, this.hosts.size, 'hosts', location);
        const variables = new Map();
        this.hosts.set(name, variables);
        return variables;
    }
    get(name) {
        return this.#groups.get(name);
    }
    get named() {
        return [...this.#groups.values()].slice(2);
    }
    directGroupsOf(host) {
        return [...(this.#groupsByHost.get(host) ?? [])];
    }
    hostsOf(name) {
        const known = this.#hostsCache.get(name);
        if (known !== undefined)
            return known;
        const hosts = new Map();
        for (const member of this.#traverse(name, (each) => this.#childrenOf(each))) {
            for (const [host, location] of this.#groups.get(member)?.hosts ?? [])
                if (!hosts.has(host))
                    hosts.set(host, location);
        }
        if (this.#hostsCache.size >= MAX_CACHED_GROUPS)
            this.#hostsCache.clear();
        this.#hostsCache.set(name, hosts);
        return hosts;
    }
    namesOf(name) {
        const names = this.#namesCache.get(name) ?? [...this.hostsOf(name).keys()];
        this.#namesCache.set(name, names);
        return names;
    }
    ancestorsOf(name) {
        return new Set(this.#traverse(name, (each) => this.#parents.get(each) ?? []).slice(1));
    }
    chainOf(host) {
        const names = new Set(this.directGroupsOf(host).flatMap((direct) => [direct, ...this.ancestorsOf(direct)]));
        names.delete('all');
        const ranked = [...names].map((name) => {
            const group = this.#groups.get(name);
            const priority = Number(group.variables.get('ansible_group_priority')?.value ?? 1);
            return { group, depth: this.#depths.get(name) ?? 0, priority };
        });
        ranked.sort((a, b) => a.depth - b.depth || a.priority - b.priority || (a.group.name < b.group.name ? -1 : 1));
        return ranked.map(({ group }) => group);
    }
    finish() {
        const depths = new Map();
        const pendingParents = new Map([...this.#parents].map(([name, parents]) => [name, parents.size]));
        const releaseChild = (name) => {
            pendingParents.set(name, (pendingParents.get(name) ?? 0) - 1);
            return pendingParents.get(name) === 0;
        };
        let level = [...this.#groups.keys()].filter((name) => !pendingParents.has(name));
        for (let depth = 0; level.length > 0 && depth <= MAX_DEPTH; depth++) {
            for (const name of level)
                depths.set(name, depth);
            level = level.flatMap((name) => [...(this.#groups.get(name)?.children.keys() ?? [])].filter(releaseChild));
        }
        this.#depths = depths;
        const [deep] = level;
        if (deep !== undefined) {
            const message = `The group ${deep} is nested more than ${MAX_DEPTH} levels deep. Reduce the nesting.`;
            return [{ code: 'too-big', message, ...this.#groups.get(deep).location, hosts: [] }];
        }
        return depths.size === this.#groups.size ? [] : [this.#cycleProblem(depths)];
    }
    #cycleProblem(depths) {
        const above = (name) => [...(this.#parents.get(name) ?? [])].find((parent) => !depths.has(parent));
        let child = [...this.#groups.keys()].find((name) => !depths.has(name));
        for (const _ of this.#groups)
            child = above(child);
        const parent = above(child);
        const location = this.#groups.get(parent)?.children.get(child);
        const message = child === parent
            ? `The group ${child} is its own child. Remove it from its children.`
            : `The groups ${parent} and ${child} contain each other. Remove one of the two links.`;
        return { code: 'group-loop', message, ...location, hosts: [] };
    }
    #childrenOf(name) {
        const own = this.#groups.get(name)?.children.keys() ?? [];
        if (name !== 'all')
            return own;
        return ['ungrouped', ...own, ...[...this.#groups.keys()].filter((each) => !this.#parents.has(each))];
    }
    #traverse(name, next) {
        const found = new Set([name]);
        for (const group of found)
            for (const each of next(group))
                found.add(each);
        return [...found];
    }
}
function checkLimit(limit, count, what, { line }) {
    if (count < limit)
        return;
    throw new inventory_value/* InventoryParseError */.sp('too-big', (0,quoting/* ownWords */.I1)(`the inventory has more than ${limit.toLocaleString('en')} ${what}. Split it into smaller inventories`), line);
}
function addTo(map, key, value) {
    const values = map.get(key);
    if (values === undefined)
        map.set(key, new Set([value]));
    else
        values.add(value);
}

// EXTERNAL MODULE: ./lib/inventory/inventory-files.js
var inventory_files = __webpack_require__(68486);
// EXTERNAL MODULE: ./lib/inventory/sops.js
var sops = __webpack_require__(25401);
// EXTERNAL MODULE: ./lib/inventory/templates.js + 1 modules
var templates = __webpack_require__(34554);
// EXTERNAL MODULE: ./lib/inventory/paths.js
var inventory_paths = __webpack_require__(15360);
// EXTERNAL MODULE: ./lib/inventory/variables-files.js
var variables_files = __webpack_require__(59531);
;// CONCATENATED MODULE: ./lib/inventory/variable-layers.js


class VariableLayers {
    #groups;
    #reader;
    #folders;
    #variablesFiles;
    #byHost = new Map();
    #byGroups = new Map();
    constructor(groups, reader, folders) {
        this.#groups = groups;
        this.#reader = reader;
        this.#folders = folders;
        this.#variablesFiles = (0,variables_files/* variablesFiles */.f3)(reader.paths);
    }
    of(host) {
        const known = this.#byHost.get(host);
        if (known !== undefined)
            return known;
        const inherited = this.#inheritedBy(host);
        const layers = [...this.ownOf(host), ...inherited];
        this.#byHost.set(host, layers);
        return layers;
    }
    ownOf(host) {
        const variables = this.#groups.hosts.get(host) ?? new Map();
        return [...this.#readFiles('host_vars', [host]), { source: `host ${host}`, group: null, variables, problem: null }];
    }
    #inheritedBy(host) {
        const key = JSON.stringify(this.#groups.directGroupsOf(host));
        const known = this.#byGroups.get(key);
        if (known !== undefined)
            return known;
        const chain = this.#groups.chainOf(host);
        const names = chain.map(({ name }) => name);
        const inline = [this.#groups.get('all'), ...chain]
            .reverse()
            .map(({ name, variables }) => ({ source: `group ${name}`, group: name, variables, problem: null }));
        const layers = [...this.#readFiles('group_vars', names), ...this.#readFiles('group_vars', ['all']), ...inline];
        this.#byGroups.set(key, layers);
        return layers;
    }
    #readFiles(kind, names) {
        if (this.#variablesFiles.size === 0)
            return [];
        const paths = this.#folders.flatMap((folder) => {
            const within = (0,inventory_paths/* joinPath */.uJ)(folder, kind);
            const files = names.flatMap((name) => (this.#variablesFiles.get((0,inventory_paths/* joinPath */.uJ)(within, name)) ?? []).map((path) => ({ name, path })));
            return files.sort((a, b) => Number((0,variables_files/* hasSopsName */.Tu)(a.path)) - Number((0,variables_files/* hasSopsName */.Tu)(b.path)));
        });
        return paths
            .reverse()
            .map(({ name, path }) => ({ ...this.#reader.variablesIn(path), group: kind === 'group_vars' ? name : null }));
    }
}

;// CONCATENATED MODULE: ./lib/inventory/inventory.js













function isOwn({ group }) {
    return group === null;
}
const MAX_ERRORS = 50;
const MAX_LOOKUPS = 20;
const NO_VALUES = [];
class Inventory {
    groups = new Groups();
    problems;
    skipped = [];
    exports = new Set();
    confidential = new Map();
    #sensitivities = new Set();
    #reader;
    #layers;
    #values = new Map();
    #repeated = new Map();
    #isConfidential = new Map();
    #defined;
    #scope = {
        variable: (host, name) => this.#resolveForTemplate(host, name),
        group: (name) => (this.groups.get(name) === undefined ? undefined : this.groups.namesOf(name)),
        decrypt: (value) => this.#evaluate(value, ''),
        hasHost: (name) => this.groups.hosts.has(name),
        selected: (key) => {
            if ((0,secret_names/* isCredentialName */.hN)(key))
                this.#sensitivities.add('credential');
        },
        converted: (from, to) => {
            const { secrets } = this.#reader;
            const isSecret = [...secrets].some((secret) => secret !== '' && String(from).includes(secret));
            if (isSecret && typeof to === 'string')
                secrets.add(to);
        },
    };
    constructor(paths, reader, playbookDir = null, tree = reader.paths) {
        this.#reader = reader;
        this.#layers = new VariableLayers(this.groups, reader, (0,variables_files/* variablesFolders */.Hy)(paths, tree, playbookDir));
        this.problems = [...paths.flatMap((path) => this.#addFile(path, paths)), ...this.groups.finish()];
        this.#keepSecrets();
    }
    #addFile(path, paths) {
        const origin = (0,inventory_exports/* exportedSource */.jg)(path);
        const isObsoleteExport = origin !== null && paths.includes(origin) && !this.exports.has(path);
        if (isObsoleteExport)
            return [];
        const problems = [];
        const report = (error, entry) => {
            if (problems.length >= MAX_ERRORS)
                throw error;
            const problem = this.#reader.problemIn(path, error);
            problems.push(problem);
            if (entry !== undefined)
                this.skipped.push({ ...entry, problem });
        };
        const fatal = this.#reader.read(path, (written, budget) => {
            const text = (0,commit_reader/* isEncrypted */.p)(written) ? this.#reader.decryptedFile(path, written) : written;
            if ((0,inventory_exports/* isDynamic */.Q)(text) && paths.includes((0,inventory_exports/* exportPathOf */.HL)(path)))
                this.exports.add((0,inventory_exports/* exportPathOf */.HL)(path));
            else
                (0,inventory_files/* addInventoryFile */.w6)({ path, text, groups: this.groups, budget, report });
        });
        return fatal === null ? problems : [...problems, fatal];
    }
    #keepSecrets() {
        const groupVariables = [this.groups.get('all'), this.groups.get('ungrouped'), ...this.groups.named].map((group) => group?.variables ?? new Map());
        for (const variables of [...groupVariables, ...this.groups.hosts.values()])
            this.#reader.keepSecrets(variables);
    }
    problemsOf(host) {
        const layers = this.#layers.of(host);
        const repeated = [...this.#repeated].filter(([, { layer }]) => layers.some(({ variables }) => variables === layer));
        return [...layers.flatMap(({ problem }) => problem ?? []), ...repeated.map(([, { problem }]) => problem)];
    }
    get secrets() {
        return this.#reader.secrets;
    }
    get credentials() {
        return this.#reader.credentials;
    }
    get locked() {
        return new Set([...this.#reader.locked.values()].filter(({ names }) => names === null).map(({ file }) => file));
    }
    lockedFilesOf(host) {
        const layers = this.#layers.of(host);
        const { locked } = this.#reader;
        return locked.size === 0 ? [] : layers.flatMap(({ source }) => locked.get(source) ?? []);
    }
    namesOf(host) {
        const names = new Set();
        for (const { variables } of this.#layers.of(host))
            for (const name of variables.keys())
                names.add(name);
        return [...names];
    }
    ownNamesOf(host) {
        return new Set(this.#layers.ownOf(host).flatMap(({ variables }) => [...variables.keys()]));
    }
    defines(name) {
        this.#defined ??= this.#allNames();
        return this.#defined.has(name);
    }
    #allNames() {
        const layers = new Set([...this.groups.hosts.keys()].flatMap((host) => this.#layers.of(host)));
        return new Set([...layers].flatMap(({ variables }) => [...variables.keys()]));
    }
    valuesOf(host, name) {
        if (!this.defines(name))
            return NO_VALUES;
        const values = [];
        for (const { source, group, variables } of this.#layers.of(host)) {
            const found = variables.get(name);
            if (found === undefined)
                continue;
            const { value: written, file, line } = found;
            values.push({ name, written, source, group, file, line, isConfidential: this.#checkConfidential(found) });
            this.#recordRepetition(found, variables);
        }
        return values;
    }
    #checkConfidential(assignment) {
        const known = this.#isConfidential.get(assignment);
        if (known !== undefined)
            return known;
        const isConfidential = assignment.isDecrypted === true || (0,credentials/* hasCredential */.mB)(assignment.value);
        this.#isConfidential.set(assignment, isConfidential);
        return isConfidential;
    }
    #recordRepetition(assignment, layer) {
        const { file, repetition } = assignment;
        if (repetition === undefined || this.#repeated.has(assignment))
            return;
        this.#repeated.set(assignment, { layer, problem: this.#reader.problemIn(file ?? '', repetition) });
    }
    resolve(host, name) {
        const variable = this.valuesOf(host, name)[0];
        if (variable === undefined)
            return null;
        this.#sensitivities = new Set(variable.isConfidential ? ['confidential'] : []);
        try {
            const value = this.#evaluate(variable.written, host);
            const isConfidential = this.#sensitivities.size > 0;
            if (isConfidential)
                this.#keepConfidential(name, value);
            return { ...variable, kind: 'known', value, isConfidential };
        }
        catch (error) {
            return { ...variable, kind: 'unresolved', ...this.#explainFailure(error) };
        }
    }
    #explainFailure(error) {
        if (error instanceof inventory_value/* InventoryParseError */.sp)
            return { why: error.message, code: error.code, isLocked: error.code === 'vault-locked' };
        const code = 'unresolved-template';
        if (error instanceof RangeError)
            return { why: 'is nested too deeply', code, isLocked: false };
        if (!(error instanceof templates/* Unresolved */.UG))
            throw error;
        const why = error.wording.text(() => this.#sensitivities.size > 0);
        const [lockedFile] = error instanceof templates/* Missing */.JR ? this.locked : [];
        if (lockedFile === undefined)
            return { why, code, isLocked: false };
        const hint = `(it may be in ${lockedFile}, which requires the ${(0,option_names/* option */.uK)('vault-password')})`;
        return { why: `${why} ${hint}`, code, isLocked: true };
    }
    #keepConfidential(variable, value) {
        this.#reader.keepCredentials(variable, value);
        if ((0,secret_names/* isCredentialName */.hN)(variable))
            return;
        const isCredential = this.#sensitivities.has('credential');
        for (const text of (0,inventory_value/* textsIn */.Ej)(value))
            if (isCredential || !this.confidential.has(text))
                this.confidential.set(text, { text, variable, isCredential });
    }
    render(host, value) {
        try {
            return this.#evaluate(value, host);
        }
        catch (error) {
            if (error instanceof inventory_value/* InventoryParseError */.sp || error instanceof templates/* Unresolved */.UG || error instanceof RangeError)
                return undefined;
            throw error;
        }
    }
    renderPublic(host, value) {
        this.#sensitivities = new Set();
        const rendered = this.render(host, value);
        return this.#sensitivities.size === 0 ? rendered : undefined;
    }
    inlineVaultOf(host, name) {
        const origins = new Map();
        let lookups = 0;
        const scope = {
            group: this.#scope.group,
            hasHost: this.#scope.hasHost,
            decrypt: (value) => value,
            variable: (owner, variableName) => {
                if (++lookups > MAX_LOOKUPS)
                    throw new templates/* Unresolved */.UG('refers to too many variables');
                const variable = this.valuesOf(owner, variableName)[0];
                const written = variable?.written;
                if (typeof written !== 'string' || !(0,templates/* isTemplate */.Fl)(written)) {
                    if (variable !== undefined)
                        origins.set(written, variable);
                    return written;
                }
                return (0,templates/* resolveTemplate */.XZ)(written.replace(/\|\s*string\b/g, ''), owner, scope);
            },
        };
        try {
            const value = scope.variable(host, name);
            if (!(value instanceof inventory_value/* Vaulted */.CT) || value instanceof sops/* SopsValue */.f6)
                return null;
            return origins.get(value) ?? [...origins.values()].at(-1) ?? null;
        }
        catch (error) {
            if (error instanceof templates/* Unresolved */.UG || error instanceof RangeError)
                return null;
            throw error;
        }
    }
    #resolveForTemplate(host, name) {
        const variable = this.valuesOf(host, name)[0];
        if (variable === undefined)
            return undefined;
        const key = `${host} ${name}`;
        const known = this.#values.get(key);
        if (known !== undefined) {
            for (const each of known.sensitivities)
                this.#sensitivities.add(each);
            return known.value;
        }
        if (this.#values.has(key))
            throw new templates/* Unresolved */.UG((0,quoting/* quoting */.yu) `uses ${name}, which refers to itself`);
        this.#values.set(key, undefined);
        const outer = this.#sensitivities;
        this.#sensitivities = new Set();
        if ((0,secret_names/* isCredentialName */.hN)(name))
            this.#sensitivities.add('credential');
        else if (variable.isConfidential)
            this.#sensitivities.add('confidential');
        try {
            const value = this.#evaluate(variable.written, host);
            this.#values.set(key, { value, sensitivities: this.#sensitivities });
            return value;
        }
        catch (error) {
            this.#values.delete(key);
            throw error;
        }
        finally {
            this.#sensitivities = new Set([...outer, ...this.#sensitivities]);
        }
    }
    #evaluate(value, host) {
        if (value instanceof sops/* SopsValue */.f6)
            throw new inventory_value/* InventoryParseError */.sp('vault-locked', (0,quoting/* ownWords */.I1)(value.why), null);
        if (value instanceof inventory_value/* Vaulted */.CT) {
            this.#sensitivities.add('confidential');
            return this.#reader.decrypted(value.envelope);
        }
        if (Array.isArray(value))
            return value.map((item) => this.#evaluate(item, host));
        return typeof value === 'string' && (0,templates/* isTemplate */.Fl)(value) ? (0,templates/* resolveTemplate */.XZ)(value, host, this.#scope) : value;
    }
}


/***/ }),

/***/ 68321:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   g: () => (/* binding */ withLineFeeds)
/* harmony export */ });
function withLineFeeds(text) {
    return text.replace(/\r\n?/g, '\n');
}


/***/ }),

/***/ 15360:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   EY: () => (/* binding */ hasInventoryName),
/* harmony export */   Fd: () => (/* binding */ normalizePath),
/* harmony export */   I0: () => (/* binding */ HAS_INVENTORY_NAME),
/* harmony export */   II: () => (/* binding */ isSmallFile),
/* harmony export */   Le: () => (/* binding */ iniFilesIn),
/* harmony export */   Q7: () => (/* binding */ withExports),
/* harmony export */   iZ: () => (/* binding */ NOT_SEARCHED),
/* harmony export */   nn: () => (/* binding */ hasExport),
/* harmony export */   oW: () => (/* binding */ inventoryAt),
/* harmony export */   tG: () => (/* binding */ isExample),
/* harmony export */   uJ: () => (/* binding */ joinPath),
/* harmony export */   yS: () => (/* binding */ folderOf)
/* harmony export */ });
/* harmony import */ var _exports_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(28771);

const MAX_FILE_BYTES = 1024 * 1024;
const NOT_SEARCHED = /(?:^|\/)(?:\.[^/]*|node_modules|roles|collections|group_vars|host_vars|vendor|charts?)\//;
const EXAMPLE = /(?:^|[/._-])(?:samples?|examples?|templates?|tests|molecule|vagrant|old|backup|bak|copy)(?:[/._-]|$)/i;
const HAS_INVENTORY_NAME = /(?:^|\/)inventor(?:y|ies)\/|(?<!known_)(?:hosts|inventory)[^/]*$/i;
const IGNORED_BY_ANSIBLE = /(?:^|\/)(?:\.[^/]*|(?:group|host)_vars\/.*|[^/]*(?:\.(?:pyc|pyo|swp|bak|rpm|md|txt|rst|orig|ini|cfg|retry)|~))$/;
function isExample(path) {
    return EXAMPLE.test(path);
}
function hasInventoryName(path) {
    return HAS_INVENTORY_NAME.test(path) && !NOT_SEARCHED.test(path);
}
function hasExport(entries, path) {
    return entries.has((0,_exports_js__WEBPACK_IMPORTED_MODULE_0__/* .exportPathOf */ .HL)(path));
}
function withExports(entries, paths) {
    return paths.flatMap((path) => (hasExport(entries, path) ? [path, (0,_exports_js__WEBPACK_IMPORTED_MODULE_0__/* .exportPathOf */ .HL)(path)] : path));
}
function inventoryAt(entries, path) {
    const normal = normalizePath(path);
    if (normal === null)
        return null;
    if (entries.has(normal))
        return { path: normal, files: withExports(entries, [normal]) };
    const within = normal === '' ? '' : `${normal}/`;
    const files = [...entries.keys()].filter((each) => each.startsWith(within)).sort();
    const read = files.filter((file) => !IGNORED_BY_ANSIBLE.test(file.slice(within.length)) && entries.get(file)?.type === 'file');
    return read.length === 0 ? null : { path: normal, files: withExports(entries, read) };
}
function iniFilesIn(entries, { path, files }) {
    if (entries.has(path))
        return [];
    const within = joinPath(path, '');
    const isRead = (name) => !IGNORED_BY_ANSIBLE.test(name) && !/(?:^|\/)\./.test(name);
    return [...entries.keys()].filter((file) => file.startsWith(within) &&
        file.endsWith('.ini') &&
        !files.includes(file) &&
        isRead(file.slice(within.length, -4)));
}
function isSmallFile(entries, path) {
    const entry = entries.get(path);
    return entry?.type === 'file' && entry.size <= MAX_FILE_BYTES;
}
function joinPath(folder, name) {
    return folder === '' ? name : `${folder}/${name}`;
}
function folderOf(path) {
    return path.slice(0, Math.max(0, path.lastIndexOf('/')));
}
function normalizePath(path) {
    if (/^[/~$]/.test(path))
        return null;
    const names = [];
    for (const name of path.split('/')) {
        if (name === '' || name === '.')
            continue;
        if (name !== '..')
            names.push(name);
        else if (names.pop() === undefined)
            return null;
    }
    return names.join('/');
}


/***/ }),

/***/ 25401:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   LS: () => (/* binding */ hasCiphertext),
/* harmony export */   SA: () => (/* binding */ lockValues),
/* harmony export */   aI: () => (/* binding */ isSopsFile),
/* harmony export */   f6: () => (/* binding */ SopsValue)
/* harmony export */ });
/* harmony import */ var _value_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(17969);

class SopsValue extends _value_js__WEBPACK_IMPORTED_MODULE_0__/* .Vaulted */ .CT {
    why;
    constructor(envelope, why) {
        super(envelope);
        this.why = why;
    }
}
function isCiphertext(value) {
    return typeof value === 'string' && value.startsWith('ENC[AES256_GCM,');
}
function hasCiphertext(value) {
    return typeof value === 'object' && value !== null ? Object.values(value).some(hasCiphertext) : isCiphertext(value);
}
function isSopsFile(variables) {
    return variables.has('sops') && [...variables.values()].some(({ value }) => hasCiphertext(value));
}
function lockValues(value, why) {
    if (Array.isArray(value))
        return value.map((item) => lockValues(item, why));
    if ((0,_value_js__WEBPACK_IMPORTED_MODULE_0__/* .isValueMap */ .wj)(value))
        return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, lockValues(item, why)]));
    return isCiphertext(value) ? new SopsValue(value, why) : value;
}


/***/ }),

/***/ 34554:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  JR: () => (/* binding */ Missing),
  UG: () => (/* binding */ Unresolved),
  Fl: () => (/* binding */ isTemplate),
  XZ: () => (/* binding */ resolveTemplate)
});

;// CONCATENATED MODULE: ./lib/inventory/filters.js
const CONVERSIONS = new Map(Object.entries({
    string: toText,
    lower: (value) => toText(value).toLowerCase(),
    upper: (value) => toText(value).toUpperCase(),
    bool: (value) => (value === null ? null : /^(?:yes|on|1|true)$/i.test(String(value))),
    int: toInteger,
}));
function toText(value) {
    if (typeof value === 'boolean')
        return value ? 'True' : 'False';
    return value === null ? 'None' : String(value);
}
function toInteger(value, fallback = 0) {
    if (typeof value === 'boolean')
        return Number(value);
    const text = String(value)
        .trim()
        .replace(/(?<=\d)_(?=\d)/g, '');
    return /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i.test(text) ? Math.trunc(Number(text)) : fallback;
}

// EXTERNAL MODULE: ./lib/inventory/quoting.js
var quoting = __webpack_require__(24851);
// EXTERNAL MODULE: ./lib/inventory/value.js
var value = __webpack_require__(17969);
;// CONCATENATED MODULE: ./lib/inventory/templates.js



class Unresolved extends quoting/* InputError */.dz {
}
function isTemplate(text) {
    return /\{[{%#]/.test(text);
}
function resolveTemplate(text, host, scope) {
    if (text.length > MAX_LENGTH)
        throw new Unresolved(TOO_LONG);
    if (/\{[%#]/.test(text))
        throw new Unresolved('contains a Jinja statement or comment');
    const parts = text.split(/\{\{(.*?)\}\}/s);
    const results = parts.map((part, index) => index % 2 === 0 ? part : requireDefined(new Expression(part, host, scope).evaluate()));
    const [before, only, after] = results;
    const isSingleExpression = parts.length === 3 && before === '' && /^\n?$/.test(String(after));
    if (isSingleExpression)
        return only;
    const rendered = results.map(stringify).join('');
    if (rendered.length > MAX_LENGTH)
        throw new Unresolved(TOO_LONG);
    return rendered;
}
const MAX_LENGTH = 10_000;
const TOO_LONG = 'is longer than 10,000 characters';
function stringify(value) {
    if (value === null)
        return '';
    if (typeof value === 'boolean')
        return value ? 'True' : 'False';
    return typeof value === 'object' ? JSON.stringify(value) : String(value);
}
class Missing extends Unresolved {
    constructor(what) {
        super((0,quoting/* quoting */.yu) `uses ${what}, which is not set`);
    }
}
class Lookup {
    item;
    constructor(item) {
        this.item = item;
    }
}
function requireDefined(result) {
    if (result instanceof Missing)
        throw result;
    if (result instanceof Lookup)
        throw new Unresolved('uses groups or hostvars without selecting an item');
    return result;
}
const TOKEN = /\s*(?:(?<name>[A-Za-z_]\w*)|(?<number>-?\d+)|'(?<singleQuoted>(?:[^'\\]|\\.)*)'|"(?<doubleQuoted>(?:[^"\\]|\\.)*)"|(?<symbol>[[\]().|,{}+~]))/y;
class Expression {
    #text;
    #host;
    #scope;
    #position = 0;
    constructor(text, host, scope) {
        this.#text = text.trim();
        this.#host = host;
        this.#scope = scope;
    }
    evaluate() {
        const result = this.#parseConditional();
        if (this.#position < this.#text.length)
            throw this.#unsupported();
        return result;
    }
    #unsupported() {
        return new Unresolved((0,quoting/* quoting */.yu) `uses ${(0,value/* show */.WU)(this.#text.slice(this.#position).trim())}, which only Ansible can evaluate`);
    }
    #peek() {
        TOKEN.lastIndex = this.#position;
        const match = TOKEN.exec(this.#text);
        return match === null ? null : { ...match.groups, length: match[0].length };
    }
    #accept(text) {
        const token = this.#peek();
        if (token === null || (token.symbol ?? token.name) !== text)
            return false;
        this.#position += token.length;
        return true;
    }
    #expect(symbol) {
        if (!this.#accept(symbol))
            throw this.#unsupported();
    }
    #parseConditional() {
        const result = this.#parseListSum();
        if (!this.#accept('if'))
            return result;
        const condition = this.#parseListSum();
        this.#expect('else');
        const otherwise = this.#parseConditional();
        return isTruthy(requireDefined(condition)) ? result : otherwise;
    }
    #parseListSum() {
        let result = this.#parseTextJoin();
        while (this.#accept('+')) {
            const [left, right] = [requireDefined(result), requireDefined(this.#parseTextJoin())];
            if (!Array.isArray(left) || !Array.isArray(right))
                throw new Unresolved('applies + to something other than lists');
            result = [...left, ...right];
        }
        return result;
    }
    #parseTextJoin() {
        const operands = [this.#parseFilters()];
        while (this.#accept('~'))
            operands.push(this.#parseFilters());
        if (operands.length === 1)
            return operands[0];
        const missing = operands.find((each) => each instanceof Missing);
        if (missing !== undefined)
            return missing;
        const values = operands.map(requireDefined);
        if (values.some((each) => typeof each === 'object' && each !== null))
            throw new Unresolved('applies ~ to a list or a mapping');
        const text = values.map((each) => (each === null ? 'None' : stringify(each))).join('');
        if (text.length > MAX_LENGTH)
            throw new Unresolved(TOO_LONG);
        return text;
    }
    #parseFilters() {
        let result = this.#parseItemAccess();
        for (;;) {
            const start = this.#position;
            if (!this.#accept('|'))
                return result;
            const name = this.#peek()?.name ?? '';
            const convert = CONVERSIONS.get(name);
            if (name !== 'default' && name !== 'd' && convert === undefined) {
                this.#position = start;
                throw this.#unsupported();
            }
            this.#expect(name);
            result = convert === undefined ? this.#applyDefault(result) : this.#applyConversion(result, name, convert);
        }
    }
    #applyDefault(input) {
        const [fallback, replacesEmpty] = this.#parseArguments(['default_value', 'boolean']);
        const isReplaced = input instanceof Missing || (replacesEmpty === true && !isTruthy(input));
        return isReplaced ? (fallback ?? '') : input;
    }
    #applyConversion(input, name, convert) {
        const [fallback] = this.#parseArguments(name === 'int' ? ['default'] : []);
        const value = requireDefined(input);
        if (typeof value === 'object' && value !== null)
            throw new Unresolved((0,quoting/* quoting */.yu) `applies ${name} to a list or a mapping`);
        const converted = convert(value, fallback === undefined ? undefined : requireDefined(fallback));
        this.#scope.converted?.(value, converted);
        return converted;
    }
    #parseArguments(names) {
        const results = [];
        if (!this.#accept('('))
            return results;
        while (!this.#accept(')')) {
            if (results.length > 0)
                this.#expect(',');
            const [prefix = '', keyword] = /^\s*(\w+)\s*=/.exec(this.#text.slice(this.#position)) ?? [];
            const index = keyword === undefined ? results.length : names.indexOf(keyword);
            if (names[index] === undefined)
                throw this.#unsupported();
            this.#position += prefix.length;
            results[index] = this.#parseTextJoin();
        }
        return results;
    }
    #parseList(end) {
        const results = [];
        while (!this.#accept(end)) {
            if (results.length > 0)
                this.#expect(',');
            results.push(this.#parseTextJoin());
        }
        return results;
    }
    #parseItemAccess() {
        let result = this.#parsePrimary();
        for (;;) {
            if (this.#accept('[')) {
                const key = requireDefined(this.#parseFilters());
                this.#expect(']');
                result = this.#selectItem(result, key);
            }
            else if (this.#accept('.')) {
                const token = this.#peek();
                if (token === null || (token.name ?? token.number) === undefined)
                    throw this.#unsupported();
                this.#position += token.length;
                result = this.#selectItem(result, token.name ?? Number(token.number));
            }
            else
                return result instanceof value/* Vaulted */.CT ? this.#scope.decrypt(result) : result;
        }
    }
    #parsePrimary() {
        if (this.#accept('(')) {
            const result = this.#parseConditional();
            this.#expect(')');
            return result;
        }
        if (this.#accept('['))
            return this.#parseList(']').map(requireDefined);
        if (this.#accept('{')) {
            this.#expect('}');
            return {};
        }
        const token = this.#peek();
        if (token === null || token.symbol !== undefined)
            throw this.#unsupported();
        this.#position += token.length;
        const { name, number, singleQuoted, doubleQuoted } = token;
        if (number !== undefined)
            return Number(number);
        if (name === undefined)
            return (singleQuoted ?? doubleQuoted ?? '').replace(/\\(.)/g, '$1');
        if (/^[Tt]rue$|^[Ff]alse$/.test(name))
            return /^t/i.test(name);
        return /^[Nn]one$/.test(name) ? null : this.#lookUpName(name);
    }
    #lookUpName(name) {
        const scope = this.#scope;
        if (name === 'groups')
            return new Lookup((group) => scope.group(group) ?? new Missing((0,quoting/* quoting */.yu) `the group ${group}`));
        if (name === 'hostvars') {
            return new Lookup((host) => scope.hasHost(host)
                ? new Lookup((key) => this.#lookUpVariable(host, key))
                : new Missing((0,quoting/* quoting */.yu) `the host ${host}`));
        }
        if (name === 'inventory_hostname')
            return this.#host;
        if (name === 'inventory_hostname_short')
            return this.#host.replace(/\..*/, '');
        const result = this.#lookUpVariable(this.#host, name);
        if (result instanceof Missing && RUNTIME.test(name)) {
            throw new Unresolved((0,quoting/* quoting */.yu) `uses ${name}, which has a value only while Ansible runs`);
        }
        return result;
    }
    #lookUpVariable(host, name) {
        try {
            const value = this.#scope.variable(host, name);
            return value === undefined ? new Missing(host === this.#host ? name : `${name} of ${host}`) : value;
        }
        catch (error) {
            if (error instanceof Missing)
                return error;
            throw error;
        }
    }
    #selectItem(container, key) {
        if (container instanceof Missing)
            return container;
        if (container instanceof Lookup)
            return container.item(String(key));
        if (Array.isArray(container) && typeof key === 'number')
            return container.at(key) ?? new Missing((0,quoting/* quoting */.yu) `list item ${String(key)}`);
        if ((0,value/* isValueMap */.wj)(container) && Object.hasOwn(container, String(key))) {
            this.#scope.selected?.(String(key));
            return container[String(key)];
        }
        return new Missing((0,quoting/* quoting */.yu) `the item ${(0,value/* show */.WU)(key)}`);
    }
}
const RUNTIME = /^(?:ansible_(?!(?:host|port|user|connection|become|password|private_key_file|ssh_\w+)$)\w+|playbook_dir|inventory_(?:dir|file)|lookup|query|role_path)$/;
function isTruthy(result) {
    if (result instanceof value/* Vaulted */.CT || result instanceof Lookup)
        return true;
    if (typeof result === 'object' && result !== null)
        return Object.keys(result).length > 0;
    return Boolean(result);
}


/***/ }),

/***/ 59531:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   E$: () => (/* binding */ hostsOfTarget),
/* harmony export */   Hy: () => (/* binding */ variablesFolders),
/* harmony export */   Lp: () => (/* binding */ findHiddenFiles),
/* harmony export */   Tu: () => (/* binding */ hasSopsName),
/* harmony export */   XO: () => (/* binding */ otherVariablesFolders),
/* harmony export */   Ym: () => (/* binding */ withoutIgnoredFiles),
/* harmony export */   Z1: () => (/* binding */ EXTENSIONS),
/* harmony export */   ap: () => (/* binding */ hasUpperCaseExtension),
/* harmony export */   f3: () => (/* binding */ variablesFiles),
/* harmony export */   fX: () => (/* binding */ linkedVariables),
/* harmony export */   lG: () => (/* binding */ filesToRead)
/* harmony export */ });
/* harmony import */ var _paths_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(15360);

const HAS_INVENTORY_FILE_NAME = /(?:^|\/)[^/]*(?:(?<!known_)hosts|inventory)[^/]*$|\.ini$/i;
function filesToRead(entries, places, playbookDir = null) {
    const paths = places.flatMap(({ files }) => files);
    const all = [...entries.keys()];
    const folders = new Set(places.flatMap(({ files }) => variablesFolders(files, all, playbookDir)));
    const isVariables = (path) => {
        const parts = /^(.*?)(?:^|\/)(?:group|host)_vars\//.exec(path);
        return parts !== null && folders.has(parts[1] ?? '');
    };
    return [...new Set([...paths, ...all.filter(isVariables)])];
}
function otherVariablesFolders(entries, source) {
    const all = [...entries.keys()];
    const read = variablesFolders(source.files, all, null);
    const besideInventories = new Set(all.filter((path) => HAS_INVENTORY_FILE_NAME.test(path)).map(_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .folderOf */ .yS));
    return [...foldersWithVariables(all)].filter((folder) => !read.includes(folder) &&
        !besideInventories.has(folder) &&
        !(0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .isExample */ .tG)(folder) &&
        !_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .NOT_SEARCHED */ .iZ.test(`${folder}/`));
}
function foldersWithVariables(all) {
    return new Set(all.flatMap((path) => /^(.*?)(?:^|\/)(?:group|host)_vars\//.exec(path)?.[1] ?? []));
}
function linkedVariables(entries, inventory, playbookDir = null) {
    const folders = new Set([...inventory.map(_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .folderOf */ .yS), playbookDir]);
    return [...entries.keys()].filter((path) => /(?:^|\/)(?:group|host)_vars$/.test(path) && folders.has((0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .folderOf */ .yS)(path)));
}
const NOT_PLAYBOOK = /(?:^|\/)(?:inventor(?:y|ies)\/|\.|requirements|galaxy|hosts|inventory)[^/]*$/;
function containsPlaybook(folder, all, inventory) {
    return all.some((path) => (0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .folderOf */ .yS)(path) === folder && /\.ya?ml$/.test(path) && !inventory.includes(path) && !NOT_PLAYBOOK.test(path));
}
function playbookFoldersAbove(folder) {
    const names = folder === '' ? [] : folder.split('/');
    const parents = names.map((_, depth) => names.slice(0, depth).join('/')).reverse();
    return parents.flatMap((parent) => [(0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .joinPath */ .uJ)(parent, 'playbooks'), parent]);
}
function variablesFolders(inventory, all, playbookDir) {
    const own = [...new Set(inventory.map(_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .folderOf */ .yS))];
    if (playbookDir !== null)
        return [...own.filter((folder) => folder !== playbookDir), playbookDir];
    const withVariables = foldersWithVariables(all);
    const detected = own.flatMap((folder) => detectPlaybookFolder(folder, withVariables, all, inventory) ?? []);
    return [...new Set([...own, ...detected])];
}
function detectPlaybookFolder(folder, withVariables, all, inventory) {
    const hasPlaybook = (each) => containsPlaybook(each, all, inventory);
    const hasPlaybooksFolder = (each) => all.some((path) => path.startsWith(`${(0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .joinPath */ .uJ)(each, 'playbooks')}/`));
    const hasOtherYaml = (each) => all.some((path) => (0,_paths_js__WEBPACK_IMPORTED_MODULE_0__/* .folderOf */ .yS)(path) === each && /\.ya?ml$/.test(path) && !inventory.includes(path));
    const candidates = playbookFoldersAbove(folder);
    return candidates.find((candidate, index) => {
        if (!withVariables.has(candidate))
            return false;
        if (hasPlaybooksFolder(candidate) && !hasOtherYaml(candidate))
            return false;
        return hasPlaybook(candidate) || !candidates.slice(index + 1).some(hasPlaybook);
    });
}
function variablesFiles(paths) {
    return new Map([...groupByTarget(paths)].map(([target, own]) => [target, selectReadFiles(own)]));
}
function findHiddenFiles(paths) {
    return [...groupByTarget(paths)].flatMap(([target, own]) => {
        const [first, ...others] = EXTENSIONS.flatMap((each) => own.find(({ extension }) => extension === each) ?? []);
        if (first === undefined)
            return [];
        const hiddenBy = first.within === '' ? first.path : `${target}${first.extension}/`;
        return others.map(({ path }) => ({ file: path, target, hiddenBy }));
    });
}
function hostsOfTarget(target, groups) {
    const [kind, name = ''] = target.split('/').slice(-2);
    if (kind === 'host_vars')
        return groups.hosts.has(name) ? [name] : [];
    return groups.get(name) === undefined ? [] : groups.namesOf(name);
}
function withoutIgnoredFiles(paths, groups) {
    const applying = [...variablesFiles(paths)].filter(([target]) => hostsOfTarget(target, groups).length > 0);
    const read = new Set(applying.flatMap(([, files]) => files));
    const contested = new Set(findHiddenFiles(paths).map(({ target }) => target));
    return paths.filter((path) => {
        const target = VARIABLES_FILE.exec(path)?.[1];
        return target === undefined || read.has(path) || contested.has(target);
    });
}
function groupByTarget(paths) {
    const files = [...paths].sort().flatMap((path) => {
        const [, target, extension = '', within = ''] = VARIABLES_FILE.exec(path) ?? [];
        return target === undefined || path.endsWith('~') ? [] : [{ path, target, extension, within }];
    });
    return Map.groupBy(files, ({ target }) => target);
}
function selectReadFiles(files) {
    const withFirstExtension = (extensions) => {
        const first = extensions.find((each) => files.some(({ extension }) => extension === each));
        return files
            .filter(({ extension, within }) => extension === first && READ_IN_DIRECTORY.test(within))
            .map(({ path }) => path);
    };
    const builtIn = withFirstExtension(EXTENSIONS);
    return [
        ...builtIn.filter((path) => !hasSopsName(path)),
        ...withFirstExtension(SOPS_EXTENSIONS),
        ...builtIn.filter(hasSopsName),
    ];
}
const VARIABLES_FILE = /^((?:.*?\/)?(?:group|host)_vars\/[^/]+?)((?:\.sops)?\.(?:ya?ml|json))?(\/.*)?$/;
const READ_IN_DIRECTORY = /^(?:\/[^/.]+)*(?:\/[^/.][^/]*\.(?:ya?ml|json))?$/;
const EXTENSIONS = ['', '.yml', '.yaml', '.json'];
const SOPS_EXTENSIONS = ['.sops.yaml', '.sops.yml', '.sops.json'];
function hasSopsName(path) {
    return SOPS_EXTENSIONS.some((extension) => path.endsWith(extension));
}
function hasUpperCaseExtension(path) {
    return VARIABLES_FILE.test(path) && /\.(?:ya?ml|json)$/i.test(path) && !/\.(?:ya?ml|json)$/.test(path);
}


/***/ }),

/***/ 5364:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  Y: () => (/* binding */ Yaml),
  $: () => (/* binding */ parseValue)
});

// EXTERNAL MODULE: ./node_modules/yaml/dist/index.js
var dist = __webpack_require__(38815);
// EXTERNAL MODULE: ./lib/inventory/quoting.js
var quoting = __webpack_require__(24851);
// EXTERNAL MODULE: ./lib/inventory/value.js
var value = __webpack_require__(17969);
;// CONCATENATED MODULE: ./lib/inventory/yaml-errors.js

const QUOTE_IT = 'Put the value in single quotes';
const TAG = `a value that starts with '!' is a YAML tag, and only !vault and !unsafe before text are supported. ${QUOTE_IT}`;
const ANCHOR = `a value that starts with '&' or '*' is a YAML anchor or alias, which is not valid here. ${QUOTE_IT}`;
const CAUSES = {
    ALIAS_PROPS: ANCHOR,
    BAD_ALIAS: ANCHOR,
    BAD_COLLECTION_TYPE: TAG,
    BAD_DIRECTIVE: "a line that starts with '%' is a YAML directive, and this one is not supported. Remove it",
    BAD_DQ_ESCAPE: `a backslash in double quotes starts an escape sequence, and this one is not valid. ${QUOTE_IT}`,
    BAD_INDENT: 'the indentation is wrong. Items of one mapping or list must start at the same column',
    BAD_PROP_ORDER: "an anchor or a tag precedes a '-' or '?'. Move it after that character",
    BAD_SCALAR_START: `a value starts with a character that YAML reserves. ${QUOTE_IT}`,
    BLOCK_AS_IMPLICIT_KEY: "a second ':' is not allowed here. Put a value that contains ': ' in quotes",
    BLOCK_IN_FLOW: 'an indented mapping or list is inside brackets. Close the bracket, or add the missing comma',
    DUPLICATE_KEY: 'a key is defined twice. Remove one definition',
    IMPOSSIBLE: 'the YAML cannot be parsed. Check the quotes and brackets',
    KEY_OVER_1024_CHARS: 'a key is longer than 1,024 characters. Check for a missing line break',
    MISSING_CHAR: "a ':', a comma, a closing bracket or a closing quote is missing",
    MULTILINE_IMPLICIT_KEY: "this line has no ':' where a key is expected. Use `key: value` or `name:`",
    MULTIPLE_ANCHORS: ANCHOR,
    MULTIPLE_DOCS: "the file contains more than one YAML document. Remove this '---'",
    MULTIPLE_TAGS: TAG,
    NON_STRING_KEY: 'a key must be a string. A template needs quotes, as in "{{ name }}", and so does text with a comma or a brace',
    RESOURCE_EXHAUSTION: 'the file is nested too deeply. Reduce the nesting',
    TAB_AS_INDENT: 'YAML does not allow tabs for indentation. Indent with spaces',
    TAG_RESOLVE_FAILED: TAG,
    UNEXPECTED_TOKEN: "YAML does not expect this text here. Check the indentation, and put a value that starts with punctuation, such as '|' or '{', in quotes",
};
function describeYamlError({ code, message = '', }) {
    const bracket = code === 'BAD_INDENT' ? /end with a ([\]}])$/.exec(message)?.[1] : undefined;
    if (bracket !== undefined)
        return (0,quoting/* ownWords */.I1)(`a value that starts with a bracket must be indented and end with a ${bracket}. If it is text, put it in quotes`);
    return (0,quoting/* ownWords */.I1)(CAUSES[code]);
}

;// CONCATENATED MODULE: ./lib/inventory/yaml.js




function reject(error) {
    throw error;
}
function unwrap(map) {
    const { __ansible_unsafe: unsafe, __ansible_vault: vault } = map;
    if (typeof unsafe === 'string')
        return unsafe;
    return typeof vault === 'string' ? new value/* Vaulted */.CT(vault) : map;
}
const YES_AND_NO = {
    tag: 'tag:yaml.org,2002:bool',
    default: true,
    test: /^(?:yes|Yes|YES|on|On|ON|no|No|NO|off|Off|OFF)$/,
    resolve: (text) => /^(?:yes|on)$/i.test(text),
};
const VAULT = { tag: '!vault', resolve: (text) => new value/* Vaulted */.CT(text) };
const UNSAFE = { tag: '!unsafe', resolve: (text) => text };
class Yaml {
    root;
    #lines = new dist/* LineCounter */.HN();
    #targets = new Map();
    #budget;
    constructor(text, budget) {
        this.#budget = budget;
        const composer = new dist/* Composer */.Dk({
            schema: 'core',
            customTags: (tags) => [YES_AND_NO, VAULT, UNSAFE, ...tags],
            stringKeys: true,
            uniqueKeys: false,
        });
        const [first, second] = composer.compose(this.#parse(text), true, text.length);
        const document = first;
        const error = [...document.errors, ...document.warnings][0];
        if (error !== undefined) {
            if (/call stack/.test(error.message))
                throw new RangeError(error.message);
            const [begin, end] = error.pos;
            const { line } = this.#lines.linePos(error.code === 'BAD_INDENT' ? end : begin);
            throw new value/* InventoryParseError */.sp('bad-syntax', describeYamlError(error), line);
        }
        if (second !== undefined) {
            const message = describeYamlError({ code: 'MULTIPLE_DOCS' });
            throw new value/* InventoryParseError */.sp('bad-syntax', message, this.#lines.linePos(second.range[0]).line);
        }
        if (text.includes('*'))
            this.#resolveAliases(document);
        const root = this.#follow(document.contents);
        this.root = (0,dist/* isScalar */.jn)(root) && root.value === null ? null : root;
    }
    *#parse(text) {
        const parser = new dist/* Parser */.iX(this.#lines.addNewLine);
        this.#lines.addNewLine(0);
        for (const token of new dist/* Lexer */.JG().lex(text)) {
            this.#budget.spend(1, null);
            yield* parser.next(token);
        }
        yield* parser.end();
    }
    #resolveAliases(document) {
        const anchors = new Map();
        (0,dist/* visit */.YR)(document, {
            Value: (_, node) => {
                if (node.anchor !== undefined)
                    anchors.set(node.anchor, node);
            },
            Alias: (_, alias) => {
                const target = anchors.get(alias.source);
                if (target === undefined)
                    throw new value/* InventoryParseError */.sp('bad-syntax', describeYamlError({ code: 'BAD_ALIAS' }), this.lineOf(alias));
                this.#targets.set(alias, target);
            },
        });
    }
    pairs(mapping, onRepeat = reject) {
        const merged = new Map();
        const own = new Map();
        this.#budget.spend(mapping.items.length, this.lineOf(mapping));
        for (const item of mapping.items) {
            const written = this.#follow(item.key);
            const line = this.lineOf(item.key);
            if (!(0,dist/* isScalar */.jn)(written))
                throw new value/* InventoryParseError */.sp('bad-syntax', 'a key must be a string. Put it in quotes', line);
            const key = String(written.value);
            const node = this.#follow(item.value);
            const first = own.get(key);
            if (first !== undefined) {
                const message = (0,quoting/* quoting */.yu) `the key ${(0,value/* show */.WU)(key)} is already defined on line ${first.line}. Remove one definition or merge the two`;
                onRepeat(new value/* InventoryParseError */.sp('duplicate-key', message, line), first, { key, line, node });
            }
            if (key !== '<<')
                own.set(key, { key, line, node });
            else
                for (const pair of this.#mergedFrom(node))
                    if (!merged.has(pair.key))
                        merged.set(pair.key, pair);
        }
        return [...(merged.size === 0 ? own : new Map([...merged, ...own])).values()];
    }
    #mergedFrom(node) {
        const from = (0,dist/* isSeq */.oP)(node) ? node.items.map((item) => this.#follow(item)) : [node];
        return from.flatMap((each) => ((0,dist/* isMap */.jh)(each) ? this.pairs(each) : []));
    }
    value(node, onRepeat = reject) {
        if ((0,dist/* isMap */.jh)(node))
            return unwrap(Object.fromEntries(this.pairs(node, onRepeat).map((pair) => [pair.key, this.value(pair.node, onRepeat)])));
        if ((0,dist/* isSeq */.oP)(node)) {
            this.#budget.spend(node.items.length, this.lineOf(node));
            return node.items.map((item) => this.value(this.#follow(item), onRepeat));
        }
        return (0,dist/* isScalar */.jn)(node) ? (node.value ?? null) : null;
    }
    namesIn(root) {
        const names = [];
        const nodes = new Set([root]);
        for (const node of nodes) {
            for (const pair of (0,dist/* isMap */.jh)(node) ? this.pairs(node, () => { }) : []) {
                names.push(pair.key);
                nodes.add(pair.node);
            }
            for (const item of (0,dist/* isSeq */.oP)(node) ? node.items.map((each) => this.#follow(each)) : []) {
                this.#budget.spend(1, null);
                if ((0,dist/* isScalar */.jn)(item))
                    names.push(String(item.value));
                else
                    nodes.add(item);
            }
        }
        return names;
    }
    lineOf(node) {
        return this.#lines.linePos(node?.range?.[0] ?? 0).line;
    }
    #follow(node) {
        return (this.#targets.get(node) ?? node);
    }
}
function parseValue(text) {
    try {
        const yaml = new Yaml(text, new value/* Budget */.__());
        return yaml.value(yaml.root);
    }
    catch (error) {
        if (error instanceof value/* InventoryParseError */.sp || error instanceof RangeError)
            return undefined;
        throw error;
    }
}


/***/ }),

/***/ 33378:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   By: () => (/* binding */ interruptsJobs),
/* harmony export */   Fm: () => (/* binding */ isHostStep),
/* harmony export */   G_: () => (/* binding */ changesMemberList),
/* harmony export */   Js: () => (/* binding */ startsOrStopsService),
/* harmony export */   Oy: () => (/* binding */ isDisruptive),
/* harmony export */   Qq: () => (/* binding */ endsK3s),
/* harmony export */   Tk: () => (/* binding */ isPrerequisite),
/* harmony export */   X6: () => (/* binding */ joinsOrLeaves),
/* harmony export */   XJ: () => (/* binding */ showsRoleChange),
/* harmony export */   Zm: () => (/* binding */ stopsService),
/* harmony export */   _I: () => (/* binding */ matchesAny),
/* harmony export */   bK: () => (/* binding */ confirmationKey),
/* harmony export */   cz: () => (/* binding */ isPreparatory),
/* harmony export */   dv: () => (/* binding */ listHostsOfSelectedSteps),
/* harmony export */   fk: () => (/* binding */ expectsRunningService),
/* harmony export */   n4: () => (/* binding */ displacesPods),
/* harmony export */   qM: () => (/* binding */ restartsService),
/* harmony export */   r8: () => (/* binding */ isRoutine),
/* harmony export */   xv: () => (/* binding */ startsService),
/* harmony export */   yH: () => (/* binding */ changesRole),
/* harmony export */   zZ: () => (/* binding */ isRunnerStep)
/* harmony export */ });
/* harmony import */ var _step_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(98474);

const STEP_PROPERTIES = {
    'install-guards': { runsOn: 'host', phase: 'files', disrupts: null, membership: null, service: null },
    'write-join-url': { runsOn: 'host', phase: 'files', disrupts: null, membership: null, service: null },
    'write-tls-sans': { runsOn: 'host', phase: 'cleanup', disrupts: null, membership: null, service: null },
    'protect-secrets': { runsOn: 'host', phase: 'files', disrupts: null, membership: null, service: null },
    'clean-agent': { runsOn: 'host', phase: 'cleanup', disrupts: null, membership: null, service: null },
    'write-role': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    'write-identity': { runsOn: 'host', phase: 'cleanup', disrupts: null, membership: null, service: null },
    'prepare-service': { runsOn: 'host', phase: 'change', disrupts: null, membership: 'prepares', service: null },
    'start-service': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: 'starts' },
    'stop-service': { runsOn: 'host', phase: 'change', disrupts: 'service', membership: null, service: 'stops' },
    'restart-service': { runsOn: 'host', phase: 'change', disrupts: 'service', membership: null, service: 'restarts' },
    'set-datastore-aside': { runsOn: 'host', phase: 'change', disrupts: null, membership: 'discards', service: null },
    'carry-volumes': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    'purge-keys': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    'remove-guards': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    'mark-recovery': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    'unmark-recovery': { runsOn: 'host', phase: 'records', disrupts: null, membership: null, service: null },
    'record-recovery': { runsOn: 'host', phase: 'records', disrupts: null, membership: null, service: null },
    'back-up-datastore': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    'reset-cluster': { runsOn: 'host', phase: 'change', disrupts: null, membership: 'resets', service: null },
    'undo-reset': { runsOn: 'host', phase: 'change', disrupts: null, membership: null, service: null },
    snapshot: { runsOn: 'cluster', phase: 'records', disrupts: null, membership: null, service: null },
    drain: { runsOn: 'cluster', phase: 'drain', disrupts: 'pods', membership: null, service: null },
    'record-node': { runsOn: 'cluster', phase: 'drain', disrupts: null, membership: null, service: null },
    'take-out': { runsOn: 'cluster', phase: 'change', disrupts: 'pods', membership: null, service: null },
    'take-back': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    uncordon: { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'await-workloads': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'remove-member': { runsOn: 'cluster', phase: 'change', disrupts: 'member', membership: 'removes', service: null },
    'confirm-removed': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: 'confirms', service: null },
    'cancel-removal': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'delete-node': { runsOn: 'cluster', phase: 'change', disrupts: 'node', membership: 'removes', service: null },
    'await-voter': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: 'joins', service: 'awaits' },
    'await-ready': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: 'awaits' },
    settle: { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'sync-labels': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'sync-taints': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'reset-node-password': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'clean-node': { runsOn: 'cluster', phase: 'change', disrupts: null, membership: null, service: null },
    'run-command': { runsOn: 'runner', phase: 'change', disrupts: 'service', membership: null, service: 'restarts' },
    'await-deadline': { runsOn: 'runner', phase: 'change', disrupts: null, membership: null, service: null },
    'record-maintenance': { runsOn: 'runner', phase: 'records', disrupts: null, membership: null, service: null },
    'end-maintenance': { runsOn: 'runner', phase: 'records', disrupts: null, membership: null, service: null },
};
function where(key, ...values) {
    return ({ action }) => values.includes(STEP_PROPERTIES[action][key]);
}
function isHostStep(step) {
    return STEP_PROPERTIES[step.action].runsOn === 'host';
}
function isRunnerStep(step) {
    return STEP_PROPERTIES[step.action].runsOn === 'runner';
}
const isPrerequisite = where('phase', 'files', 'cleanup', 'records');
const isRoutine = where('phase', 'files', 'records');
const isPreparatory = where('phase', 'files', 'cleanup', 'drain');
const isDisruptive = where('disrupts', 'pods', 'service', 'member', 'node');
const displacesPods = where('disrupts', 'pods', 'service', 'node');
const endsK3s = where('disrupts', 'service', 'member');
function interruptsJobs(step) {
    return where('disrupts', 'pods', 'service', 'member')(step) && !(0,_step_js__WEBPACK_IMPORTED_MODULE_0__/* .stopsIdleService */ .B)(step);
}
const changesRole = where('membership', 'prepares', 'removes', 'discards');
const showsRoleChange = where('membership', 'prepares', 'joins', 'removes');
const joinsOrLeaves = where('membership', 'joins', 'removes');
const changesMemberList = (step) => where('membership', 'joins', 'confirms', 'resets')(step) || where('disrupts', 'member')(step);
const startsService = where('service', 'starts', 'restarts');
const stopsService = where('service', 'stops', 'restarts');
const restartsService = where('service', 'restarts');
const startsOrStopsService = where('service', 'starts', 'stops');
const expectsRunningService = where('service', 'starts', 'restarts', 'awaits');
const SHOWN_FIELDS = [
    'host',
    'action',
    'role',
    'url',
    'like',
    'paths',
    'version',
    'snapshot',
    'waits',
    'keepsPods',
    'stopsPods',
    'isIdle',
    'ifUnready',
    'of',
    'add',
    'remove',
];
function confirmationKey(step) {
    const fields = step;
    return JSON.stringify(SHOWN_FIELDS.map((field) => fields[field] ?? null));
}
function matchesAny(step, selectors) {
    return selectors.some((each) => (typeof each === 'string' ? each === step.action : each(step)));
}
function listHostsOfSelectedSteps(steps, selectors) {
    const selected = steps.filter((step) => matchesAny(step, selectors) && !(0,_step_js__WEBPACK_IMPORTED_MODULE_0__/* .stopsIdleService */ .B)(step));
    return [...new Set(selected.map(({ host }) => host))];
}


/***/ }),

/***/ 98474:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B: () => (/* binding */ stopsIdleService)
/* harmony export */ });
function stopsIdleService(step) {
    return step.action === 'stop-service' && step.isIdle === true;
}


/***/ }),

/***/ 74848:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   gK: () => (/* binding */ assumedJoinNotes),
/* harmony export */   iZ: () => (/* binding */ mayKeepEndpoint),
/* harmony export */   ll: () => (/* binding */ joinUrlNotes),
/* harmony export */   oZ: () => (/* binding */ isJoinUrlAssumed)
/* harmony export */ });
/* harmony import */ var _fleet_topology_assumptions_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(79072);
/* harmony import */ var _fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(89441);
/* harmony import */ var _operations_remedy_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(26884);
/* harmony import */ var _text_lists_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(80314);




function joinUrlNotes(facts) {
    const { desired, observed } = facts.state;
    const [first] = desired.cluster.hosts;
    if (first === undefined || !desired.cluster.valid || desired.cluster.isEnabled !== true)
        return [];
    const variable = (0,_fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .joinVariablesOf */ .p5)(first).address;
    if (observed.isLive)
        return [...staleEndpointNotes(facts), ...observedUrlNotes(facts, variable)];
    const isAdoption = desired.base?.isEnabled === false;
    if (!isAdoption)
        return droppedEndpointNotes(facts);
    const message = `Adoption can change join URLs. A working URL that names no inventory host is kept, unless ${variable} declares another. All others follow the inventory. A dry run lists each change.`;
    return [{ code: 'join-url', message, hosts: [] }];
}
function staleEndpointNotes({ state, joinUrls }) {
    const { hosts, warnings } = state.desired.cluster;
    const user = hosts.find(({ joinAddressVariable, serverUrl }) => joinAddressVariable && serverUrl === null);
    const owner = joinUrls.targetOf(user?.joinUrl ?? '');
    if (owner === undefined || owner.desiredRole === 'server' || warnings.some(({ code }) => code === 'endpoint'))
        return [];
    const message = `${user?.joinAddressVariable} leads to ${owner.name}, which is not declared as a server. Before your playbook runs, set it to a server's address or to an address that all servers share.`;
    return [{ code: 'join-url', message, hosts: [owner.name], remedy: _operations_remedy_js__WEBPACK_IMPORTED_MODULE_2__/* .MANUAL */ .vE }];
}
function observedUrlNotes(facts, variable) {
    if (!facts.members.isApiUp)
        return [];
    const notes = [];
    for (const [outcome, group] of Map.groupBy(facts.hosts, (host) => describeOutcome(facts, host, variable))) {
        if (outcome === null)
            continue;
        notes.push({ code: 'join-url', message: `The join URL of ${(0,_text_lists_js__WEBPACK_IMPORTED_MODULE_3__/* .listOf */ .c3)(group)} ${outcome}`, hosts: (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_3__/* .namesOf */ .eZ)(group) });
    }
    return notes;
}
function describeOutcome({ joinUrls }, host, variable) {
    const url = host.current?.joinUrl ?? '';
    if (url === '' || host.desiredRole === 'nobody' || joinUrls.targetOf(url) !== undefined)
        return null;
    const next = joinUrls.desiredFor(host);
    if (next !== url) {
        const reason = joinUrls.isDead(url) ? ', which does not answer,' : '';
        return `changes from ${url}${reason} to ${next || 'none'}.`;
    }
    if (joinUrls.undeclaredFor(host) === null)
        return null;
    return `stays ${url}, which the inventory does not declare. Set ${variable} to declare or replace it.`;
}
function mayKeepEndpoint(facts, { host, entry, current }) {
    const declaresEndpoint = (each) => Boolean(each.joinAddressVariable) || each.serverUrl !== null;
    if (facts.state.observed.isLive || entry.leaving)
        return false;
    if (entry.before === null || !declaresEndpoint(entry.before))
        return false;
    const relevantHosts = host.bootstrap ? facts.state.desired.cluster.hosts : [host];
    if (relevantHosts.some(declaresEndpoint))
        return false;
    const url = current?.joinUrl ?? '';
    return url !== '' && url !== host.joinUrlFile && facts.joinUrls.targetOf(url) === undefined;
}
function droppedEndpointNotes(facts) {
    const affected = facts.hosts.filter((host) => mayKeepEndpoint(facts, host));
    return [...Map.groupBy(affected, ({ current }) => current?.joinUrl)].map(([url, group]) => {
        const hosts = group.map(({ name }) => name);
        const message = `The committed inventory no longer declares ${url}, and this plan assumes that it is gone. If it still answers, it is kept as the join URL of ${hosts.join(', ')}. A dry run shows which applies.`;
        return { code: 'join-url', message, hosts };
    });
}
function isJoinUrlAssumed({ state }, { host }) {
    return !state.observed.isLive && (0,_fleet_topology_assumptions_js__WEBPACK_IMPORTED_MODULE_0__/* .isJoinAddressAssumed */ .T0)(state.desired.cluster, host);
}
function assumedJoinNotes(facts, steps) {
    const writesAssumedUrl = (step) => {
        const host = 'url' in step || 'joinUrl' in step ? facts.host(step.host) : undefined;
        return host !== undefined && isJoinUrlAssumed(facts, host) && !mayKeepEndpoint(facts, host);
    };
    if (!steps.some(writesAssumedUrl))
        return [];
    const { cluster, base } = facts.state.desired;
    const host = cluster.hosts.find((each) => each.joinUrl !== null && (0,_fleet_topology_assumptions_js__WEBPACK_IMPORTED_MODULE_0__/* .isJoinAddressAssumed */ .T0)(cluster, each));
    if (host === undefined)
        return [];
    const cause = `${(0,_fleet_variables_js__WEBPACK_IMPORTED_MODULE_1__/* .joinVariablesOf */ .p5)(host).address} ${(0,_fleet_topology_assumptions_js__WEBPACK_IMPORTED_MODULE_0__/* .setsEndpoint */ .dG)(host) ? 'cannot be read' : 'is not in the inventory'}`;
    const outcome = base?.isEnabled === false ? '' : ' If nodes use a working virtual address, it is kept.';
    const message = `The join address ${host.joinUrl} is assumed, because ${cause}.${outcome}`;
    return [{ code: 'join-url', message, hosts: [] }];
}


/***/ }),

/***/ 46238:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   TZ: () => (/* binding */ NO_IMPACT),
/* harmony export */   YP: () => (/* binding */ joinImpacts),
/* harmony export */   cT: () => (/* binding */ computeImpact)
/* harmony export */ });
/* harmony import */ var _operations_step_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(98474);
/* harmony import */ var _operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(33378);
/* harmony import */ var _state_etcd_members_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(82304);
/* harmony import */ var _notes_join_urls_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(74848);
/* harmony import */ var _restart_maintenance_outcome_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(6899);





const NO_IMPACT = {
    drained: [],
    restarted: [],
    stopped: [],
    started: [],
    interrupted: [],
    joinUrls: [],
    availability: null,
};
function computeImpact(facts, planned) {
    const { unchanged } = (0,_restart_maintenance_outcome_js__WEBPACK_IMPORTED_MODULE_3__/* .computeOutcome */ .S)(facts, planned);
    const steps = planned.filter(({ action, host }) => action !== 'run-command' || !unchanged.includes(host));
    const disruptiveSteps = steps.filter((step) => step.action === 'drain' || (0,_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .stopsService */ .Zm)(step) || (0,_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .startsService */ .xv)(step));
    const disruptions = groupByHost(facts, disruptiveSteps).map(({ host, own }) => computeDisruption(host, own));
    const hostsWhere = (test) => disruptions.filter(test).map(({ host }) => host);
    return {
        drained: hostsWhere(({ drains }) => drains),
        restarted: hostsWhere(({ stops, starts }) => stops && starts),
        stopped: hostsWhere(({ stops, starts }) => stops && !starts),
        started: hostsWhere(({ stops, starts }) => !stops && starts),
        interrupted: hostsWhere(({ interrupts }) => interrupts),
        joinUrls: groupByHost(facts, steps).flatMap(({ host, own }) => findNewJoinUrl(facts, host, own)),
        availability: computeAvailability(facts, steps),
    };
}
function joinImpacts(first, second, offset) {
    const union = (key) => [
        ...new Set([...first[key], ...second[key]]),
    ];
    return {
        drained: union('drained'),
        restarted: union('restarted'),
        stopped: union('stopped'),
        started: union('started'),
        interrupted: union('interrupted'),
        joinUrls: [...first.joinUrls, ...second.joinUrls],
        availability: joinAvailability(first.availability, second.availability, offset),
    };
}
function joinAvailability(first, second, offset) {
    if (second === null)
        return first;
    const stepsWithoutTolerance = second.stepsWithoutTolerance.map((number) => offset + number);
    if (first === null)
        return { ...second, stepsWithoutTolerance };
    return {
        sizes: [...first.sizes, ...second.sizes.slice(1)],
        restartedVoters: [...new Set([...first.restartedVoters, ...second.restartedVoters])],
        outages: [...new Set([...first.outages, ...second.outages])],
        lowestTolerance: Math.min(first.lowestTolerance, second.lowestTolerance),
        finalTolerance: second.finalTolerance,
        stepsWithoutTolerance: [...first.stepsWithoutTolerance, ...stepsWithoutTolerance],
    };
}
function groupByHost(facts, steps) {
    const groups = Map.groupBy(steps, (step) => facts.host(step.host));
    return [...groups].flatMap(([host, own]) => (host === undefined ? [] : { host, own }));
}
function computeDisruption(host, steps) {
    const stops = steps.some((step, index) => stopsSomething(host, step, steps.slice(0, index)));
    const starts = steps.some(_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .startsService */ .xv);
    const wasDrainedEarlier = host.isCordonedByUs && host.hasFenceFile;
    const drain = steps.find((step) => step.action === 'drain');
    const drains = drain === undefined ? wasDrainedEarlier && stops : drain.keepsPods !== true;
    const endsRunningJobs = drain === undefined ? stops : !drain.waits;
    return { host: host.name, drains, stops, starts, interrupts: endsRunningJobs && !wasDrainedEarlier };
}
function stopsSomething(host, step, earlier) {
    if (!(0,_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .stopsService */ .Zm)(step) || (0,_operations_step_js__WEBPACK_IMPORTED_MODULE_4__/* .stopsIdleService */ .B)(step))
        return false;
    const endsPods = 'stopsPods' in step || (step.action === 'run-command' && host.current?.hasPods === true);
    const isUnobserved = host.service('server') === null;
    const mayBeUp = isUnobserved || host.isUp(isServerStep(step) ? 'server' : 'agent');
    return endsPods || mayBeUp || earlier.some(_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .startsService */ .xv);
}
function isServerStep(step) {
    return 'role' in step && step.role === 'server';
}
function findNewJoinUrl(facts, host, steps) {
    if (host.node === null || (0,_notes_join_urls_js__WEBPACK_IMPORTED_MODULE_2__/* .mayKeepEndpoint */ .iZ)(facts, host))
        return [];
    let url = '';
    for (const step of steps) {
        if ('url' in step)
            url = step.url;
        else if ('joinUrl' in step)
            url = step.joinUrl;
    }
    if (url === '' || url === host.current?.joinUrl)
        return [];
    return [{ host: host.name, url, isAssumed: (0,_notes_join_urls_js__WEBPACK_IMPORTED_MODULE_2__/* .isJoinUrlAssumed */ .oZ)(facts, host) }];
}
function computeAvailability(facts, steps) {
    const moments = [];
    const sizes = [];
    let healthyBefore = Math.max(1, facts.members.healthyVoters.length);
    for (const step of steps) {
        if (step.voters === null)
            continue;
        moments.push(assessStep(facts, step, step.voters, healthyBefore));
        sizes.push(step.voters.before.length, step.voters.after.length);
        healthyBefore = step.voters.healthy;
    }
    const last = moments.at(-1);
    if (last === undefined)
        return null;
    const stops = moments.filter(({ stopsVoter }) => stopsVoter);
    return {
        sizes: sizes.filter((size, index) => size !== sizes[index - 1]),
        restartedVoters: [...new Set(stops.map(({ host }) => host))],
        outages: [...new Set(stops.filter(({ tolerance }) => tolerance < 0).map(({ host }) => host))],
        lowestTolerance: Math.min(...moments.map(({ tolerance }) => tolerance)),
        finalTolerance: last.tolerance,
        stepsWithoutTolerance: moments.filter(({ tolerance }) => tolerance < 1).map(({ number }) => number),
    };
}
function assessStep(facts, step, voters, healthyBefore) {
    const { host, number } = step;
    const stopsVoter = (0,_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .stopsService */ .Zm)(step) && !(0,_operations_step_js__WEBPACK_IMPORTED_MODULE_4__/* .stopsIdleService */ .B)(step) && isServerStep(step) && voters.before.includes(host);
    const wasHealthy = facts.members.isSqlite || facts.host(host)?.isHealthyVoter === true;
    const fewestHealthy = stopsVoter && wasHealthy ? Math.min(voters.healthy, healthyBefore - 1) : voters.healthy;
    return { host, number, stopsVoter, tolerance: fewestHealthy - (0,_state_etcd_members_js__WEBPACK_IMPORTED_MODULE_1__/* .quorumOf */ .N)(voters.after.length) };
}


/***/ }),

/***/ 41729:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  n7: () => (/* binding */ emptyPlan),
  XS: () => (/* binding */ hasBegunSteps),
  Lz: () => (/* binding */ toleranceOf),
  Qs: () => (/* binding */ unguardedServers),
  yi: () => (/* binding */ withPreflight)
});

// EXTERNAL MODULE: ./lib/preflight/check.js
var check = __webpack_require__(43719);
// EXTERNAL MODULE: ./lib/state/etcd/members.js + 3 modules
var members = __webpack_require__(82304);
// EXTERNAL MODULE: ./lib/state/facts.js + 4 modules
var facts = __webpack_require__(51077);
// EXTERNAL MODULE: ./lib/state/observed/known.js
var known = __webpack_require__(88313);
// EXTERNAL MODULE: ./lib/plan/outline/impact.js
var impact = __webpack_require__(46238);
// EXTERNAL MODULE: ./lib/diagnosis/cluster/unknown-state.js
var unknown_state = __webpack_require__(52834);
// EXTERNAL MODULE: ./lib/messages/option-names.js
var option_names = __webpack_require__(96278);
// EXTERNAL MODULE: ./lib/operations/advice.js + 1 modules
var operations_advice = __webpack_require__(62719);
;// CONCATENATED MODULE: ./lib/plan/rules/preflight.js




function preflightRefusals(preflight) {
    const blocking = preflight.results.filter(({ effect, code }) => effect === 'blocks' && code !== 'membership');
    const unread = blocking.filter(({ apiError }) => apiError !== undefined);
    return [
        ...refuseUnread(preflight, unread),
        ...blocking.filter((result) => !unread.includes(result)).map((result) => refuse(preflight, result)),
    ];
}
function refuse(preflight, result) {
    const { code, status, hosts, evidence, fix, actions = [{ kind: 'manual' }], namesOverride } = result;
    const cause = `The preflight check ${code} ${status === 'failure' ? 'failed' : 'is inconclusive'}. ${evidence}`;
    const isIgnorable = check/* IGNORABLE_CHECKS */.OO.includes(code);
    const override = isIgnorable && !namesOverride ? ` To proceed anyway, set ${(0,option_names/* optionValue */.TN)('ignore-preflight', code)}.` : '';
    const remedy = remedyFor(preflight, actions, isIgnorable ? [code] : []);
    return {
        code: 'preflight',
        hosts,
        ...(0,operations_advice/* inlineCommands */.i5)((0,operations_advice/* withCause */.wD)(cause, { text: `${fix}${override}`, remedy, shown: [] })),
    };
}
function refuseUnread(preflight, results) {
    const why = results[0]?.apiError;
    if (why === undefined)
        return [];
    const codes = [...new Set(results.map(({ code }) => code))];
    const text = `Run this again in a minute. Only if the error persists, skip the checks with ${(0,option_names/* optionValue */.TN)('ignore-preflight', codes.join())}.`;
    const advice = (0,operations_advice/* withCause */.wD)((0,unknown_state/* describeSlowApi */.lZ)(why), {
        text,
        remedy: remedyFor(preflight, [{ kind: 'wait' }], codes),
        shown: [],
    });
    const hosts = [...new Set(results.flatMap((result) => result.hosts))];
    return [{ code: 'preflight', hosts, situation: 'slow-api', ...(0,operations_advice/* inlineCommands */.i5)(advice) }];
}
function remedyFor({ command }, fix, ignorable) {
    if (command === undefined || command.kind === 'status')
        return { actions: fix };
    const actions = [...fix, command];
    if (ignorable.length === 0)
        return { actions };
    return { actions, fallback: [{ ...command, ignorePreflight: [...(command.ignorePreflight ?? []), ...ignorable] }] };
}

;// CONCATENATED MODULE: ./lib/plan/plan.js






function hasBegunSteps({ steps }) {
    return steps.some(({ state }) => state !== 'to-come');
}
function toleranceOf({ after, healthy }) {
    return healthy - (0,members/* quorumOf */.N)(after.length);
}
function unguardedServers(state) {
    const { hosts } = new facts/* Facts */.A(state);
    return hosts.filter(isUnguardedServer).map(({ name }) => name);
}
function isUnguardedServer({ desiredRole, current }) {
    if (desiredRole !== 'server' || current === null)
        return false;
    const services = (0,known/* valueOr */.dd)(current.services, null);
    return services?.server.guarded === false;
}
function withPreflight(plan, preflight) {
    const notes = (0,check/* isBlocked */.lT)(preflight) ? plan.notes.filter(({ code }) => code !== 'leftover-keys') : plan.notes;
    return { ...plan, preflight, notes, refusals: [...plan.refusals, ...preflightRefusals(preflight)] };
}
function emptyPlan(cluster) {
    return {
        cluster,
        preview: false,
        base: null,
        purpose: [],
        impact: impact/* NO_IMPACT */.TZ,
        changes: [],
        steps: [],
        refusals: [],
        notes: [],
        preflight: check/* NOT_RUN */.OG,
    };
}


/***/ }),

/***/ 6899:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   S: () => (/* binding */ computeOutcome)
/* harmony export */ });
/* harmony import */ var _state_restart_maintenance_progress_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(24136);

function computeOutcome(facts, steps) {
    const written = steps.flatMap((step) => step.action === 'record-maintenance' && step.state === 'done' ? step.record : []);
    const latest = written.at(-1) ?? (0,_state_restart_maintenance_progress_js__WEBPACK_IMPORTED_MODULE_0__/* .currentMaintenance */ .hy)(facts);
    const finished = latest?.finished ?? [];
    const unchanged = latest?.unchanged ?? [];
    return { restarted: finished.filter((name) => !unchanged.includes(name)), unchanged };
}


/***/ }),

/***/ 54335:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   C: () => (/* binding */ isRotationOf),
/* harmony export */   X: () => (/* binding */ haveDifferentCas)
/* harmony export */ });
function isRotationOf(later, earlier) {
    if (later === undefined || earlier === undefined)
        return false;
    return later.issuedAt > earlier.issuedAt && later.keys.some((key) => earlier.keys.includes(key));
}
function haveDifferentCas(one, other) {
    if (one?.serverCa === undefined || other?.serverCa === undefined || one.serverCa === other.serverCa)
        return false;
    return !isRotationOf(one.serverBundle, other.serverBundle) && !isRotationOf(other.serverBundle, one.serverBundle);
}


/***/ }),

/***/ 82635:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Fs: () => (/* binding */ declaredServers),
/* harmony export */   Iq: () => (/* binding */ desiredState),
/* harmony export */   Sr: () => (/* binding */ isOrWasServer),
/* harmony export */   b: () => (/* binding */ hostsToContact),
/* harmony export */   lO: () => (/* binding */ observationIfAddressTaken),
/* harmony export */   p2: () => (/* binding */ hostsNamed)
/* harmony export */ });
/* harmony import */ var _fleet_diff_host_pairs_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(89998);
/* harmony import */ var _memoize_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(88545);


function desiredState(head, base, pairs, leaving, elsewhere) {
    const declared = head.hosts.map((host) => {
        const before = pairs.get(host.name) ?? null;
        return { host, leaving: false, before, movedAcross: before === null ? elsewhere(host) : null };
    });
    const hostAt = new Map(leaving.length === 0 ? [] : head.hosts.map((host) => [(0,_fleet_diff_host_pairs_js__WEBPACK_IMPORTED_MODULE_0__/* .projectOf */ .v8)(host), host.name]));
    const removed = leaving.map((host) => {
        const entry = { host, leaving: true, before: host, movedAcross: elsewhere(host) };
        const addressTakenBy = hostAt.get((0,_fleet_diff_host_pairs_js__WEBPACK_IMPORTED_MODULE_0__/* .projectOf */ .v8)(host));
        return addressTakenBy ? { ...entry, addressTakenBy } : entry;
    });
    return { cluster: head, base, hosts: [...declared, ...removed] };
}
const positionsOf = (0,_memoize_js__WEBPACK_IMPORTED_MODULE_1__/* .memoize */ .B)((hosts) => new Map(hosts.map(({ host }, at) => [host.name, at])));
function hostsNamed(hosts, names) {
    const positions = positionsOf(hosts);
    return [...names]
        .map((name) => positions.get(name))
        .filter((at) => at !== undefined)
        .sort((a, b) => a - b)
        .map((at) => hosts[at]);
}
const declaredServers = (0,_memoize_js__WEBPACK_IMPORTED_MODULE_1__/* .memoize */ .B)((hosts) => hosts.filter(({ host, leaving }) => host.role === 'server' && !leaving));
function isOrWasServer({ host, before }) {
    return host.role === 'server' || before?.role === 'server';
}
function hostsToContact({ cluster, base, hosts }) {
    const wasEnabled = base?.isEnabled === true;
    const isEnabled = cluster.isEnabled === true;
    if (!cluster.valid || !(wasEnabled || isEnabled))
        return [];
    return hosts.filter(({ leaving, listedAt }) => {
        if (!leaving)
            return true;
        return isEnabled && (wasEnabled || listedAt !== undefined);
    });
}
function observationIfAddressTaken({ addressTakenBy }) {
    if (addressTakenBy === undefined)
        return null;
    return { kind: 'unreachable', message: `${addressTakenBy} has its address now.` };
}


/***/ }),

/***/ 31477:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Jv: () => (/* binding */ findMixedDatastoresInOutage),
/* harmony export */   O4: () => (/* binding */ findOtherClusterDatastores),
/* harmony export */   jh: () => (/* binding */ isDisplacedServer),
/* harmony export */   s0: () => (/* binding */ hasSplitOff)
/* harmony export */ });
/* harmony import */ var _text_lists_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(80314);
/* harmony import */ var _certificates_ca_rotation_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(54335);
/* harmony import */ var _observed_known_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(88313);
/* harmony import */ var _datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(15295);




function hasSplitOff(state, later, earlier) {
    return (later.every((name) => hasNodeFor(state, earlier, name) === true) &&
        earlier.every((name) => hasNodeFor(state, later, name) === false));
}
function hasNodeFor({ desired, observed }, servers, name) {
    const nodeName = desired.hosts.find(({ host }) => host.name === name)?.host.nodeName ?? name;
    const nodes = servers.map((each) => observed.servers.get(each)?.nodes).find((each) => each?.kind === 'known');
    return nodes?.value.has(nodeName) ?? null;
}
function findOtherClusterDatastores(state, servers) {
    const reached = (0,_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .listReachedHosts */ .on)(state);
    const responding = reached.filter(({ name }) => servers.includes(name));
    const casTrustedByAgents = new Set(reached.filter(_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .runsAgent */ .wB).flatMap(({ trustedCa }) => trustedCa ?? []));
    const conflicting = reached
        .filter((host) => !servers.includes(host.name) && !sharesCa(host, responding))
        .filter((host) => mayBeDisplacedOriginal(host, responding) ||
        isServerWithoutNode(state, host, servers) ||
        isPreferredByAgents(state, host, responding, casTrustedByAgents));
    return (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_1__/* .namesOf */ .eZ)(conflicting);
}
function sharesCa(host, responding) {
    if (host.serverCa === undefined)
        return false;
    return responding.some((server) => server.serverCa !== undefined && !(0,_certificates_ca_rotation_js__WEBPACK_IMPORTED_MODULE_2__/* .haveDifferentCas */ .X)(server, host));
}
function mayBeDisplacedOriginal(host, responding) {
    if (!isDisplacedServer(host))
        return false;
    const isFromInstallationSlip = responding.some((server) => hasNewerCa(host, server));
    return !isFromInstallationSlip;
}
function isDisplacedServer(host) {
    const services = (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_3__/* .valueOr */ .dd)(host.services, null);
    if (services === null || services.server.state === 'absent')
        return false;
    const isAgentUp = services.agent.state === 'running' || services.agent.state === 'starting';
    const isBeforeAdoption = host.roleFile === null;
    return isAgentUp && (0,_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .hasUsableDatastore */ .mg)(host) && isBeforeAdoption;
}
function hasNewerCa(host, other) {
    if (host.serverBundle === undefined || other.serverBundle === undefined)
        return false;
    return host.serverBundle.issuedAt > other.serverBundle.issuedAt;
}
function isServerWithoutNode(state, host, servers) {
    return (0,_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .isServerWithDatastore */ .H6)(host) && hasNodeFor(state, servers, host.name) === false;
}
function isPreferredByAgents({ observed }, host, responding, casTrustedByAgents) {
    const servesSecondCluster = observed.servers.get(host.name)?.identity.kind === 'known';
    if (servesSecondCluster || !(0,_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .isServerWithDatastore */ .H6)(host))
        return false;
    const isTrusted = ({ serverCa }) => serverCa !== undefined && casTrustedByAgents.has(serverCa);
    const isDistrusted = (server) => server.serverCa !== undefined && !isTrusted(server);
    return isTrusted(host) && responding.every(isDistrusted);
}
function findMixedDatastoresInOutage(state) {
    const hosts = (0,_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .listReachedHosts */ .on)(state).filter(_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .isServerWithDatastore */ .H6);
    if (wasChosenByRecovery(hosts) || wasChosenBySqliteAdoption(hosts))
        return [];
    const areMixed = hosts.some((one) => hosts.some((other) => (0,_certificates_ca_rotation_js__WEBPACK_IMPORTED_MODULE_2__/* .haveDifferentCas */ .X)(one, other)));
    return areMixed ? (0,_text_lists_js__WEBPACK_IMPORTED_MODULE_1__/* .namesOf */ .eZ)(hosts) : [];
}
function wasChosenByRecovery(hosts) {
    return hosts.some(_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .hasRecoveryRecord */ .TV);
}
function wasChosenBySqliteAdoption(hosts) {
    return hosts.every(_datastore_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .hasSqlite */ .NT) && hosts.some(({ roleFile }) => roleFile === 'server');
}


/***/ }),

/***/ 15295:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   H6: () => (/* binding */ isServerWithDatastore),
/* harmony export */   NT: () => (/* binding */ hasSqlite),
/* harmony export */   TV: () => (/* binding */ hasRecoveryRecord),
/* harmony export */   mg: () => (/* binding */ hasUsableDatastore),
/* harmony export */   on: () => (/* binding */ listReachedHosts),
/* harmony export */   wB: () => (/* binding */ runsAgent)
/* harmony export */ });
/* harmony import */ var _observed_host_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(39162);
/* harmony import */ var _observed_known_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(88313);


function listReachedHosts({ observed }) {
    return [...observed.hosts].flatMap(([name, host]) => (host.kind === 'reached' ? { name, ...host } : []));
}
function runsAgent({ services }) {
    return (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_1__/* .valueOr */ .dd)(services, null)?.agent.state === 'running';
}
function hasUsableDatastore({ datastore, tombstone }) {
    return (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_1__/* .valueOr */ .dd)(datastore, 'none') !== 'none' && !(0,_observed_known_js__WEBPACK_IMPORTED_MODULE_1__/* .valueOr */ .dd)(tombstone, false);
}
function isServerWithDatastore(host) {
    return hasUsableDatastore(host) && !runsAgent(host);
}
function hasSqlite({ datastore }) {
    return (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_1__/* .valueOr */ .dd)(datastore, null) === 'sqlite';
}
function hasRecoveryRecord(host) {
    return (0,_observed_host_js__WEBPACK_IMPORTED_MODULE_0__/* .recoveryFilesOf */ .S0)(host).record !== null;
}


/***/ }),

/***/ 82304:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  O: () => (/* binding */ Members),
  N: () => (/* binding */ quorumOf)
});

// EXTERNAL MODULE: ./lib/state/desired.js
var state_desired = __webpack_require__(82635);
// EXTERNAL MODULE: ./lib/state/observed/known.js
var known = __webpack_require__(88313);
// EXTERNAL MODULE: ./lib/state/observed/host.js
var observed_host = __webpack_require__(39162);
;// CONCATENATED MODULE: ./lib/state/recovery/history.js



class RecoveryHistory {
    lastReset;
    pending;
    oldServers;
    unconfirmedFiles;
    #desired;
    #observed;
    constructor({ desired, observed }) {
        this.#desired = desired;
        this.#observed = observed;
        const markers = this.#listFiles('marker');
        const records = this.#listFiles('record');
        this.lastReset = records.find((held) => this.#isRecordConfirmed(held, [...markers, ...records]))?.file ?? null;
        this.oldServers = new Set(this.lastReset === null ? [] : this.#findOldServers(this.lastReset));
        const lastId = this.lastReset?.id ?? 0;
        const hasEnded = records.some(({ file, current }) => file.id === lastId && (0,observed_host/* recoveryFilesOf */.S0)(current).marker?.id !== lastId);
        const openMarkers = markers.filter(({ file: { id } }) => id > lastId || (id === lastId && !hasEnded));
        const confirmedIds = openMarkers.filter((held) => this.#isMarkerConfirmed(held)).map(({ file }) => file.id);
        const isBelieved = ({ file }) => file.id === lastId || confirmedIds.includes(file.id);
        this.pending = openMarkers.filter(isBelieved).map(({ file }) => file);
        const ignoredRecords = records.filter(({ file }) => file.id > lastId && !this.#describesServers(file));
        const ignoredMarkers = openMarkers.filter((held) => !isBelieved(held));
        this.unconfirmedFiles = [...ignoredRecords, ...ignoredMarkers].map(({ file, entry }) => ({
            holder: entry.host.name,
            record: file,
        }));
    }
    get isRestoreUnfinished() {
        return this.pending.some(({ id, snapshot }) => id === this.lastReset?.id && snapshot !== null);
    }
    isCurrent(name) {
        return this.lastReset === null || this.#hasRecord(name, this.lastReset);
    }
    #hasRecord(name, { id }) {
        return (0,observed_host/* recoveryFilesOf */.S0)(this.#observed.hosts.get(name)).record?.id === id;
    }
    #listFiles(kind) {
        const { isLive, hosts } = this.#observed;
        if (!isLive)
            return [];
        const holders = [];
        for (const [name, host] of hosts)
            if ((0,observed_host/* recoveryFilesOf */.S0)(host)[kind] !== null)
                holders.push(name);
        return (0,state_desired/* hostsNamed */.p2)(this.#desired.hosts, holders)
            .flatMap((entry) => {
            const current = hosts.get(entry.host.name);
            const file = (0,observed_host/* recoveryFilesOf */.S0)(current)[kind];
            return current?.kind === 'reached' && file !== null ? [{ file, entry, current }] : [];
        })
            .filter(({ file }) => this.#isOfCluster(file))
            .toSorted((a, b) => newestFirst(a.file, b.file));
    }
    #isOfCluster(record) {
        if (record.identity === null)
            return true;
        const { hosts, servers } = this.#observed;
        const recorded = [...hosts.values()].flatMap((host) => (host.kind === 'reached' && host.clusterId ? host : []));
        const served = [...servers.values()].flatMap(({ identity }) => (0,known/* valueOr */.dd)(identity, []));
        if (served.includes(record.identity))
            return true;
        const identities = [
            ...served,
            ...recorded.filter((host) => (0,observed_host/* holdsServerData */.Ug)(host, true)).map(({ clusterId }) => clusterId),
        ];
        const agreeing = identities.filter((identity) => identity === record.identity).length;
        if (!this.#isListed(record.host))
            return agreeing * 2 > identities.length;
        return agreeing > 0 || identities.length === 0;
    }
    #isListed(name) {
        return (0,state_desired/* hostsNamed */.p2)(this.#desired.hosts, [name]).length > 0;
    }
    #isMarkerConfirmed(held) {
        return isOnServer(held) || (0,observed_host/* holdsServerData */.Ug)(held.current, true) || this.#isSurvivorAway(held.file);
    }
    #isRecordConfirmed(held, all) {
        const { file, entry, current } = held;
        const wouldStop = this.#findOldServers(file);
        if (file.identity === null && !this.#isListed(file.host))
            return false;
        const isOnOtherHost = all.some((other) => other.entry !== entry && other.file.id === file.id && other.file.host === file.host);
        if (!isOnOtherHost && this.#mayBePromotedDrill(held))
            return false;
        if (wouldStop.length === 0)
            return isOnServer(held) || this.#isSurvivorAway(file);
        if (!isOnServer(held) || (0,known/* valueOr */.dd)(current.datastore, null) !== 'etcd')
            return false;
        const stopsSurvivor = wouldStop.includes(file.host);
        const stopsDeclaredServer = (0,state_desired/* hostsNamed */.p2)(this.#desired.hosts, wouldStop).some(state_desired/* isOrWasServer */.Sr);
        if (!stopsSurvivor && !stopsDeclaredServer)
            return true;
        const oldMembers = wouldStop.flatMap((name) => this.#membersOn(name));
        const wasMember = oldMembers.some(({ name, nodeName }) => name === file.formerMember || nodeName === current.nodeName);
        return wasMember || isOnOtherHost;
    }
    #mayBePromotedDrill({ file, entry }) {
        if (file.formerMember !== null || file.host !== entry.host.name || entry.before?.role !== 'agent')
            return false;
        return [...this.#observed.hosts].some(([name, host]) => name !== file.host &&
            host.kind === 'reached' &&
            (0,known/* valueOr */.dd)(host.datastore, null) === 'etcd' &&
            !(0,observed_host/* isSetUpAsAgent */.lh)(host));
    }
    #isSurvivorAway({ host }) {
        const observation = this.#observed.hosts.get(host);
        const isAway = observation?.kind !== 'reached' || observation.services.kind === 'unknown';
        return isAway && (0,state_desired/* hostsNamed */.p2)(this.#desired.hosts, [host]).some(state_desired/* isOrWasServer */.Sr);
    }
    #describesServers(record) {
        const { member } = record;
        if (this.#findOldServers(record).length > 0)
            return false;
        const lists = (0,state_desired/* declaredServers */.Fs)(this.#desired.hosts).map(({ host }) => this.#memberNamesOn(host.name));
        return member !== null && lists.some((names) => names.includes(member));
    }
    #memberNamesOn(name) {
        return this.#membersOn(name).flatMap((member) => member.name || []);
    }
    #membersOn(name) {
        const server = this.#observed.servers.get(name);
        return server === undefined ? [] : (0,known/* valueOr */.dd)(server.members, []);
    }
    #findOldServers(record) {
        const { identity, formerMember, member } = record;
        const servers = [...this.#observed.servers].flatMap(([name, server]) => server.identity.kind === 'known' && (identity === null || server.identity.value === identity) ? name : []);
        const recovered = servers.filter((name) => this.#hasRecord(name, record) && !this.#memberNamesOn(name).includes(formerMember ?? ''));
        const members = new Set([member, ...recovered.flatMap((name) => this.#memberNamesOn(name))]);
        return servers.filter((name) => !recovered.includes(name) && !this.#memberNamesOn(name).some((each) => members.has(each)));
    }
}
function isOnServer({ entry, current }) {
    return (0,state_desired/* isOrWasServer */.Sr)(entry) && !(0,observed_host/* isSetUpAsAgent */.lh)(current);
}
function newestFirst(a, b) {
    return b.id - a.id || Number(a.member === null) - Number(b.member === null);
}

// EXTERNAL MODULE: ./lib/state/run-kind.js
var run_kind = __webpack_require__(35855);
// EXTERNAL MODULE: ./lib/state/etcd/conflicting-datastores.js
var conflicting_datastores = __webpack_require__(31477);
// EXTERNAL MODULE: ./lib/text/lists.js
var lists = __webpack_require__(80314);
// EXTERNAL MODULE: ./lib/state/etcd/datastore-hosts.js
var datastore_hosts = __webpack_require__(15295);
;// CONCATENATED MODULE: ./lib/state/etcd/restored-copies.js




function findServersMissingFromCopy(state, servers, isDiscarded) {
    const cluster = readRespondingCluster(state, servers);
    const { members } = cluster;
    if (members.length === 0 && !cluster.hosts.some(datastore_hosts/* hasSqlite */.NT))
        return [];
    const selectUnlisted = (entries) => entries
        .map(({ host }) => host)
        .filter((host) => !isListed(host, members) && !servers.includes(host.name) && !isDiscarded(host.name));
    const hasData = (host) => hasDatastoreOfCluster(state, host, cluster);
    const declared = (0,state_desired/* declaredServers */.Fs)(state.desired.hosts);
    if (declared.some(({ host }) => servers.includes(host.name))) {
        const unlisted = selectUnlisted(declared).filter(hasData);
        return unlisted.length >= members.length ? (0,lists/* namesOf */.eZ)(unlisted) : [];
    }
    if (members.length !== 1)
        return (0,lists/* namesOf */.eZ)(selectUnlisted(declared).filter(hasData));
    const unlisted = selectUnlisted(state.desired.hosts).filter(hasData);
    if (unlisted.length > 0)
        return (0,lists/* namesOf */.eZ)(unlisted);
    return findServersKnownFromNodes(selectUnlisted(declared), cluster);
}
function readRespondingCluster({ observed }, servers) {
    const responses = servers.flatMap((name) => observed.servers.get(name) ?? []);
    const hosts = servers.flatMap((name) => observed.hosts.get(name) ?? []).filter((host) => host.kind === 'reached');
    const memberLists = responses.map(({ members }) => (0,known/* valueOr */.dd)(members, []));
    return { responses, hosts, members: memberLists.find((list) => list.length > 0) ?? [] };
}
function isListed({ nodeName, address }, members) {
    return members.some((member) => member.nodeName === nodeName || member.addresses.includes(address));
}
function hasDatastoreOfCluster({ observed }, { name }, cluster) {
    const host = observed.hosts.get(name);
    if (host?.kind !== 'reached' || !mayStartAsServer(host))
        return false;
    const { clusterId, serverCa } = host;
    if (clusterId !== null)
        return cluster.responses.some(({ identity }) => (0,known/* valueOr */.dd)(identity, null) === clusterId);
    return serverCa !== undefined && cluster.hosts.some((server) => server.serverCa === serverCa);
}
function mayStartAsServer(host) {
    const allowsServer = host.roleFile === null || host.roleFile === 'server';
    return allowsServer && (0,datastore_hosts/* isServerWithDatastore */.H6)(host);
}
function findServersKnownFromNodes(unlisted, cluster) {
    if (cluster.hosts.some(datastore_hosts/* hasRecoveryRecord */.TV))
        return [];
    const nodes = cluster.responses.map((each) => (0,known/* valueOr */.dd)(each.nodes, null)).find((each) => each !== null);
    const withServerNode = unlisted.filter(({ name, nodeName }) => nodes?.get(nodeName ?? name)?.hasServerMetadata);
    return withServerNode.length > 1 ? (0,lists/* namesOf */.eZ)(withServerNode) : [];
}
function findConflictsWithStoppedCopy(state, isDiscarded) {
    const hosts = (0,datastore_hosts/* listReachedHosts */.on)(state).filter((host) => mayStartAsServer(host) && !isDiscarded(host.name));
    const copy = hosts.find(({ isOnlyMember }) => isOnlyMember);
    if (copy === undefined || copy.clusterId === null)
        return [];
    const declared = (0,state_desired/* declaredServers */.Fs)(state.desired.hosts).map(({ host }) => host.name);
    const wasRemoved = ({ name, isOnlyMember }) => declared.includes(copy.name) && !declared.includes(name) && !isOnlyMember;
    const others = hosts.filter((host) => host !== copy && host.clusterId === copy.clusterId && !wasRemoved(host));
    return others.length === 0 ? [] : (0,lists/* namesOf */.eZ)([copy, ...others]);
}

;// CONCATENATED MODULE: ./lib/state/etcd/managed-cluster.js






function chooseManagedCluster(state, recoveries) {
    const { desired, observed, intent } = state;
    const rejoined = (0,run_kind/* rejoinTarget */.zt)(intent);
    const servers = new Map([...observed.servers].filter(([name]) => !recoveries.oldServers.has(name)));
    const groups = groupServers(state, servers);
    const votes = countRecordedIdentities(desired.hosts, observed, rejoined);
    const isIdentityRecorded = votes.size > 0 || [...servers.values()].some(hasApplyRecord);
    const ruledOut = groups.filter((group) => isRuledOut(group, votes, observed));
    const remaining = groups.filter((group) => !ruledOut.includes(group));
    const isOffshoot = ({ hosts }) => !isIdentityRecorded && remaining.some((other) => (0,conflicting_datastores/* hasSplitOff */.s0)(state, hosts, other.hosts));
    const candidates = remaining.filter((group) => !isOffshoot(group));
    const likeliest = findClearWinner(candidates, votes, rejoined);
    const isDiscarded = (name) => !recoveries.isCurrent(name) || recoveries.oldServers.has(name) || (name === rejoined && servers.has(name));
    const findConflicts = () => {
        if (!observed.isLive)
            return [];
        const withCopy = likeliest === null
            ? findConflictsWithStoppedCopy(state, isDiscarded)
            : findServersMissingFromCopy(state, likeliest.hosts, isDiscarded);
        if (withCopy.length > 0 || isIdentityRecorded)
            return withCopy;
        if (groups.length === 0)
            return (0,conflicting_datastores/* findMixedDatastoresInOutage */.Jv)(state);
        return likeliest === null ? [] : (0,conflicting_datastores/* findOtherClusterDatastores */.O4)(state, likeliest.hosts);
    };
    const conflictingDatastores = findConflicts();
    const managed = conflictingDatastores.length > 0 ? null : likeliest;
    const foreign = groups.filter((group) => group !== managed);
    return { managed, foreign, ruledOut, isIdentityRecorded, conflictingDatastores };
}
function groupServers({ desired, observed }, servers) {
    const groups = new Map();
    for (const { host } of (0,state_desired/* hostsNamed */.p2)(desired.hosts, servers.keys())) {
        const server = servers.get(host.name);
        if (server?.identity.kind !== 'known')
            continue;
        const identity = server.identity.value;
        const listing = [server, ...servers.values()].find((other) => other.members.kind === 'known' && (0,known/* valueOr */.dd)(other.identity, null) === identity);
        const members = listing === undefined ? [] : (0,known/* valueOr */.dd)(listing.members, []);
        const memberNames = members.map(({ name, addresses }) => name || addresses.join());
        const isOnSqlite = hasDatastore(observed, host.name, 'sqlite');
        const key = `${identity} ${isOnSqlite ? 'sqlite' : memberNames.sort().join()}`;
        const group = groups.get(key) ?? { identity, hosts: [] };
        group.hosts.push(host.name);
        groups.set(key, group);
    }
    return [...groups.values()];
}
function countRecordedIdentities(hosts, observed, rejoined) {
    const credibleAmong = (entries) => entries.flatMap(({ host: { name } }) => {
        const current = observed.hosts.get(name);
        return current?.kind === 'reached' && name !== rejoined && !hasOutdatedIdentity(observed, name) ? current : [];
    });
    let counted = credibleAmong((0,state_desired/* declaredServers */.Fs)(hosts)).filter((host) => !(0,observed_host/* isSetUpAsAgent */.lh)(host));
    const hasManagedServer = counted.some(({ clusterId, roleFile }) => clusterId !== null || roleFile === 'server');
    if (observed.isLive && !hasManagedServer) {
        counted = credibleAmong(hosts).filter(({ datastore, tombstone, roleFile }) => (0,known/* valueOr */.dd)(datastore, null) === 'etcd' && !(0,known/* valueOr */.dd)(tombstone, true) && roleFile !== 'agent');
    }
    const votes = new Map();
    for (const { clusterId } of counted)
        if (clusterId !== null)
            votes.set(clusterId, (votes.get(clusterId) ?? 0) + 1);
    return votes;
}
function hasOutdatedIdentity({ hosts, servers }, name) {
    const recordedOn = (each) => {
        const current = hosts.get(each);
        return current?.kind === 'reached' ? current.clusterId : null;
    };
    const servedOn = (each) => {
        const server = servers.get(each);
        return server === undefined ? null : (0,known/* valueOr */.dd)(server.identity, null);
    };
    const served = servedOn(name);
    const recorded = recordedOn(name);
    if (served === null || recorded === null || recorded === served)
        return false;
    return [...servers.keys()].some((other) => servedOn(other) === served && recordedOn(other) === served);
}
function hasApplyRecord({ record }) {
    return (0,known/* valueOr */.dd)(record, null) !== null;
}
function isRuledOut({ identity, hosts }, votes, observed) {
    if (votes.size > 0)
        return !votes.has(identity);
    const mayHaveApplyRecord = hosts.some((name) => {
        const record = observed.servers.get(name)?.record;
        return record?.kind !== 'known' || record.value !== null;
    });
    if (mayHaveApplyRecord)
        return false;
    if ([...observed.servers.values()].some(hasApplyRecord))
        return true;
    const adoptedServers = [...observed.hosts]
        .filter(([, host]) => host.kind === 'reached' && host.roleFile === 'server')
        .map(([name]) => name)
        .filter((name) => hasDatastore(observed, name, 'sqlite'));
    return adoptedServers.length > 0 && !adoptedServers.some((name) => hosts.includes(name));
}
function findClearWinner(groups, votes, rejoined) {
    const votesFor = (group) => votes.get(group.identity) ?? 0;
    const sizeOf = (group) => group.hosts.filter((name) => name !== rejoined).length;
    const [first, second] = groups.toSorted((a, b) => votesFor(b) - votesFor(a) || sizeOf(b) - sizeOf(a));
    if (first === undefined || sizeOf(first) === 0)
        return null;
    const hasMostVotes = [...votes.values()].every((count) => count <= votesFor(first));
    const isUnambiguous = second === undefined || votesFor(first) > votesFor(second) || sizeOf(first) > sizeOf(second);
    return hasMostVotes && isUnambiguous ? first : null;
}
function inferDatastore({ desired, observed }, managed) {
    const anyHas = (names, datastore) => names.some((name) => hasDatastore(observed, name, datastore));
    if (managed !== null)
        return anyHas(managed.hosts, 'sqlite') ? 'sqlite' : 'etcd';
    const possibleServers = [...observed.hosts]
        .filter(([, host]) => host.kind === 'reached' && (0,known/* valueOr */.dd)(host.services, null)?.agent.state !== 'running')
        .map(([name]) => name);
    if (anyHas(possibleServers, 'etcd'))
        return 'etcd';
    const hasUninspectedHost = [...observed.hosts.values()].some((host) => host.kind !== 'reached' || (host.datastore.kind !== 'known' && !(0,observed_host/* isSetUpAsAgent */.lh)(host)));
    const mayHavePeers = (0,state_desired/* declaredServers */.Fs)(desired.hosts).length > 1 || hasUninspectedHost;
    if (mayHavePeers && countRecordedIdentities(desired.hosts, observed, null).size > 0)
        return 'etcd';
    return anyHas(possibleServers, 'sqlite') ? 'sqlite' : null;
}
function hasDatastore({ hosts }, name, datastore) {
    const current = hosts.get(name);
    return current?.kind === 'reached' && (0,known/* valueOr */.dd)(current.datastore, null) === datastore;
}

;// CONCATENATED MODULE: ./lib/state/etcd/members.js




class Members {
    identity;
    untrustedReason;
    foreignClusters;
    ruledOutServers;
    isIdentityRecorded;
    conflictingDatastores;
    apiServers;
    all;
    nodes;
    record;
    datastore;
    recoveries;
    #hosts;
    #servers;
    constructor(state) {
        const { desired, observed } = state;
        this.#hosts = desired.hosts;
        this.recoveries = new RecoveryHistory(state);
        const choice = chooseManagedCluster(state, this.recoveries);
        const { managed } = choice;
        this.identity = managed?.identity ?? null;
        this.foreignClusters = choice.foreign;
        this.ruledOutServers = choice.ruledOut.flatMap(({ hosts }) => hosts);
        this.isIdentityRecorded = choice.isIdentityRecorded;
        this.conflictingDatastores = choice.conflictingDatastores;
        this.datastore = inferDatastore(state, managed);
        this.#servers = new Map([...observed.servers].filter(([name]) => managed?.hosts.includes(name)));
        this.apiServers = declaredServersFirst((0,state_desired/* hostsNamed */.p2)(desired.hosts, this.#servers.keys()));
        const responses = this.apiServers.flatMap(({ name }) => this.#servers.get(name) ?? []);
        this.all = firstKnown(responses.map(({ members }) => members)) ?? [];
        this.nodes = firstKnown(responses.map(({ nodes }) => nodes));
        this.record = firstKnown(responses.map(({ record }) => record));
        this.untrustedReason = this.isSqlite || managed === null ? null : this.#checkMemberList(responses);
    }
    #checkMemberList(responses) {
        if (this.all.length === 0) {
            const failure = responses.map(({ members }) => members).find((members) => members.kind === 'unknown');
            return failure?.why ?? 'no server returned the member list';
        }
        const names = this.all.flatMap(({ nodeName }) => nodeName ?? []);
        const duplicate = names.find((name, index) => names.indexOf(name) !== index);
        if (duplicate !== undefined)
            return `two members belong to node ${duplicate}`;
        const [missing] = this.misnamedServers;
        if (missing === undefined)
            return null;
        return `${missing.name} serves the API as node ${missing.nodeName}, but the members are ${names.join(', ')}`;
    }
    get isApiUp() {
        return this.identity !== null;
    }
    get misnamedServers() {
        const isListed = ({ nodeName }) => this.all.some((member) => member.nodeName === nodeName);
        return this.all.length === 0 ? [] : this.apiServers.filter((host) => host.nodeName !== null && !isListed(host));
    }
    findMemberUnderOtherName(node) {
        const name = this.nodes?.get(node)?.member;
        return this.all.find((member) => member.name === name && member.nodeName !== node);
    }
    get hasUnfinishedApply() {
        return (this.record?.pending?.commits.length ?? 0) > 0;
    }
    get isSqlite() {
        return this.datastore === 'sqlite';
    }
    get voters() {
        return this.all.filter((member) => member.name !== '' && !member.learner);
    }
    get healthyVoters() {
        return this.voters.filter((member) => this.isHealthy(member));
    }
    get hasQuorum() {
        return this.voters.length > 0 && this.healthyVoters.length >= quorumOf(this.voters.length);
    }
    servesForeignCluster(name) {
        return this.foreignClusters.some(({ hosts }) => hosts.includes(name));
    }
    memberOf(host) {
        return this.all.find((member) => isMemberOf(member, host)) ?? null;
    }
    stateOf(host) {
        if (!this.isApiUp || this.untrustedReason !== null || this.isSqlite)
            return 'unknown';
        const member = this.memberOf(host);
        if (member === null)
            return host.nodeName === null ? 'unknown' : 'none';
        if (member.name === '')
            return 'unstarted';
        return member.learner ? 'learner' : 'voter';
    }
    hostOf(member) {
        const entry = this.#hosts.find(({ host }) => isMemberOf(member, host));
        return entry?.host.name ?? null;
    }
    get unmatched() {
        return this.all.filter((member) => this.hostOf(member) === null);
    }
    get areAllMatched() {
        return this.unmatched.length === 0;
    }
    isHealthy(member) {
        const server = this.#servers.get(this.hostOf(member) ?? '');
        return server !== undefined && (0,known/* valueOr */.dd)(server.ready, false);
    }
}
function declaredServersFirst(entries) {
    const isDeclared = ({ host, leaving }) => host.role === 'server' && !leaving;
    return [...entries.filter(isDeclared), ...entries.filter((entry) => !isDeclared(entry))].map(({ host }) => host);
}
function firstKnown(answers) {
    return answers.find((answer) => answer.kind === 'known')?.value ?? null;
}
function isMemberOf({ nodeName, addresses }, host) {
    return nodeName === null || host.nodeName === null ? addresses.includes(host.address) : nodeName === host.nodeName;
}
function quorumOf(voters) {
    return Math.floor(voters / 2) + 1;
}


/***/ }),

/***/ 51077:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  A: () => (/* binding */ Facts)
});

// EXTERNAL MODULE: ./lib/fleet/fleet.js
var fleet = __webpack_require__(54248);
// EXTERNAL MODULE: ./lib/state/desired.js
var desired = __webpack_require__(82635);
// EXTERNAL MODULE: ./lib/state/etcd/members.js + 3 modules
var etcd_members = __webpack_require__(82304);
// EXTERNAL MODULE: ./lib/state/host-facts.js
var host_facts = __webpack_require__(80921);
// EXTERNAL MODULE: ./lib/fleet/addresses.js
var addresses = __webpack_require__(59060);
// EXTERNAL MODULE: ./lib/fleet/host-aliases.js
var host_aliases = __webpack_require__(40417);
// EXTERNAL MODULE: ./lib/fleet/join-urls.js
var join_urls = __webpack_require__(88721);
// EXTERNAL MODULE: ./lib/state/run-kind.js
var run_kind = __webpack_require__(35855);
// EXTERNAL MODULE: ./lib/state/join-urls/api-port.js
var api_port = __webpack_require__(18663);
// EXTERNAL MODULE: ./lib/state/observed/known.js
var known = __webpack_require__(88313);
;// CONCATENATED MODULE: ./lib/state/join-urls/certificate-names.js


function mustJoinAsServer(host) {
    if (host.desiredRole !== 'server' || host.current === null || host.unknownState !== null)
        return false;
    if (host.member === 'voter')
        return host.needsRejoin || !host.hasEtcdDatastore;
    return host.member !== 'unknown' && !host.isOnSqlite;
}
class CertificateNames {
    #facts;
    constructor(facts) {
        this.#facts = facts;
    }
    nodeAddressOf({ host, node }) {
        const { members, state } = this.#facts;
        return state.observed.isLive ? (node?.address ?? members.memberOf(host)?.addresses[0]) : undefined;
    }
    has(url, server) {
        const name = (0,join_urls/* parseJoinUrl */.lg)(url)?.host;
        if (name === undefined)
            return null;
        if (server !== undefined && [server.host.nodeName, this.nodeAddressOf(server)].includes(name))
            return true;
        const verified = this.#facts.state.observed.certificateNames?.get(name);
        return verified === undefined ? null : (0,known/* valueOr */.dd)(verified, null);
    }
}

;// CONCATENATED MODULE: ./lib/state/join-urls/choose-url.js
function chooseJoinUrl(situation) {
    const { host, members, declared, written, declaredTarget, currentTarget } = situation;
    if (hasUsableFixedUrl(situation))
        return declared;
    if (isDeclaredAddressUnreadable(situation))
        return written;
    if (members.isSqlite)
        return chooseOnSqlite(situation);
    if (isMembershipUnknown(situation))
        return written;
    if (isOnlyMember(situation))
        return '';
    if (declaredTarget !== undefined && staysJoinable(situation, declaredTarget))
        return declaredTarget;
    if (currentTarget !== undefined && staysJoinable(situation, currentTarget))
        return written;
    if (startsFromDatastore(host) && (declaredTarget?.desiredRole ?? 'server') === 'server')
        return written;
    return findInterimServer(situation) ?? written;
}
function hasUsableFixedUrl(situation) {
    const { host, members, declared, declaredTarget: target } = situation;
    const isEndpoint = declared !== '' && target === undefined;
    if (host.host.serverUrl === null && !isEndpoint)
        return false;
    const isRecovering = members.recoveries.pending.length > 0;
    if (situation.isNameRejected && (isRecovering || !host.host.joinAddressVariable))
        return false;
    if (target === undefined) {
        const isJoiningServer = host.desiredRole === 'server' && !host.isMember;
        return !(isRecovering && isJoiningServer) && !bypassesEndpoint(situation);
    }
    if (isRecovering && !target.isMember)
        return false;
    return target.desiredRole !== 'server' || !isDown(situation, target);
}
function bypassesEndpoint(situation) {
    const { hosts, host, isEndpointDead, currentTarget } = situation;
    if (!isEndpointDead || !hosts.some((each) => each.isMember && staysDown(each)))
        return false;
    return dependsOnJoinUrl(situation) || (host.desiredRole === 'agent' && currentTarget?.isHealthyVoter === true);
}
function isDeclaredAddressUnreadable({ declaredTarget: target, written }) {
    return target?.current === null && target.host.connectionProblem !== null && written !== '';
}
function chooseOnSqlite({ declaredTarget: target, written }) {
    if (target === undefined)
        return '';
    return target.isUp('server') && target.isOnSqlite ? target : written;
}
function isMembershipUnknown({ currentTarget, declaredTarget }) {
    return currentTarget?.member === 'unknown' || declaredTarget?.member === 'unknown';
}
function isOnlyMember({ host, members, declared }) {
    return declared === '' && host.member === 'voter' && host.desiredRole === 'server' && members.all.length === 1;
}
function staysJoinable(situation, server) {
    const staysVoter = server.member === 'voter' && server.desiredRole === 'server' && !server.needsRejoin;
    return server !== situation.host && staysVoter && !isDown(situation, server);
}
function isDown(situation, server) {
    const { isObserved, members, currentTarget } = situation;
    if (!isObserved || members.isSqlite || server.isHealthyVoter)
        return false;
    if (server !== currentTarget)
        return true;
    return dependsOnJoinUrl(situation) && staysDown(server);
}
function dependsOnJoinUrl({ host, members }) {
    const isAgent = host.desiredRole === 'agent' && !host.isMember;
    return isAgent && members.nodes !== null && members.recoveries.pending.length === 0 && !host.isInService;
}
function staysDown(server) {
    return !(server.isHealthyVoter || server.isStoppedVoter || server.needsRejoin || server.wasStarted);
}
function startsFromDatastore(host) {
    return host.member === 'voter' && host.hasEtcdDatastore && !host.needsMemberRemoval;
}
function findInterimServer(situation) {
    const { hosts, host, currentTarget: target } = situation;
    const staying = hosts.find((other) => staysJoinable(situation, other));
    if (staying !== undefined)
        return staying;
    const leavesFirst = target?.needsMemberRemoval === true && !target.isHealthyVoter;
    if (target !== host && target?.member === 'voter' && !leavesFirst)
        return target;
    return hosts.find((other) => other !== host && other.isHealthyVoter);
}

;// CONCATENATED MODULE: ./lib/state/join-urls/endpoints.js



class Endpoints {
    #facts;
    #lasting = new Map();
    constructor(facts) {
        this.#facts = facts;
    }
    answers(url) {
        const probe = this.#facts.state.observed.endpoints?.get(url);
        return probe === undefined ? null : (0,known/* valueOr */.dd)(probe.answers, null);
    }
    isUsable(url, host) {
        if (!this.#lasting.has(url))
            this.#lasting.set(url, this.#outlastsChange(url));
        if (!this.#lasting.get(url))
            return false;
        return this.answers(url) !== false || this.#canWaitForEndpoint(host);
    }
    #canWaitForEndpoint(host) {
        const { hosts, state } = this.#facts;
        if (state.intent.recovery !== undefined)
            return true;
        const isControlPlaneDisturbed = hosts.some((each) => each.isMember && (!each.isHealthyVoter || each.did('start-service')));
        return (isControlPlaneDisturbed && host.runningRole === host.desiredRole && !host.needsRejoin && host.node?.ready === true);
    }
    #outlastsChange(url) {
        const { hosts, members, state } = this.#facts;
        const name = (0,join_urls/* parseJoinUrl */.lg)(url)?.host;
        if (name === undefined)
            return false;
        const namedHost = this.#findHostCalled(name);
        if (namedHost !== undefined)
            return staysServer(namedHost) && this.answers(url) === true;
        if (state.desired.cluster.lostHosts?.some((lost) => `${name}.`.startsWith(`${lost}.`)))
            return false;
        const [namedNode, ...otherNodes] = [...(members.nodes ?? [])]
            .filter(([node, { addresses }]) => `${name}.`.startsWith(`${node}.`) || addresses?.includes(name))
            .map(([node]) => node);
        if (namedNode !== undefined && otherNodes.length === 0) {
            return hosts.some((host) => host.host.nodeName === namedNode && staysServer(host));
        }
        const hostAt = (address) => this.#findHostCalled(address) ?? this.#findOnlyHostReporting(address);
        return this.#findDepartingServerAt(url, hostAt) === undefined;
    }
    #findDepartingServerAt(url, hostAt) {
        const hosts = (this.#facts.state.observed.endpoints?.get(url)?.addresses ?? []).map(hostAt);
        return hosts.every((host) => host && !staysServer(host) && isOrWasMember(host)) ? hosts[0] : undefined;
    }
    findOwner(url, named) {
        const { hosts, state } = this.#facts;
        const name = (0,join_urls/* parseJoinUrl */.lg)(url)?.host ?? '';
        const hostAt = (address) => this.#findMemberAt(address) ??
            this.#findHostCalled(address) ??
            hosts.find((host) => !host.isMember && host.node?.address === address);
        const server = this.#findMemberAt(name) ?? ((0,host_aliases/* isIpAddress */.oX)(name) ? undefined : this.#findDepartingServerAt(url, hostAt));
        if (server !== undefined || this.answers(url) === true)
            return server;
        const owner = hostAt(name) ?? named;
        const mayBeProxy = !state.observed.isLive && owner?.desiredRole === 'agent' && !isOrWasMember(owner);
        return mayBeProxy ? undefined : owner;
    }
    #findMemberAt(address) {
        const { hosts, members } = this.#facts;
        const [member, ...others] = members.all.filter(({ addresses }) => addresses.includes(address));
        return member && others.length === 0 ? hosts.find(({ name }) => name === members.hostOf(member)) : undefined;
    }
    #findHostCalled(name) {
        const { hosts } = this.#facts;
        const owner = (0,host_aliases/* findHostAt */.jF)(hosts.map(({ host }) => host), name);
        return hosts.find(({ host, entry }) => (owner ? host === owner : entry.before?.address.toLowerCase() === name));
    }
    #findOnlyHostReporting(address) {
        const reporting = this.#facts.hosts.filter(({ node }) => node?.addresses?.includes(address));
        return reporting.length === 1 ? reporting[0] : undefined;
    }
}
function isOrWasMember({ isMember, entry }) {
    return isMember || entry.before?.role === 'server';
}
function staysServer(host) {
    return host.desiredRole === 'server' && !host.needsRejoin;
}

;// CONCATENATED MODULE: ./lib/state/join-urls/current-urls.js








class JoinUrls {
    #hosts;
    #members;
    #apiPort;
    #endpoints;
    #certificate;
    #isObserved;
    #isDriftCheck;
    #byAddress = new Map();
    #byAlias = new Map();
    #knownDomain;
    constructor(hosts, members, state) {
        this.#hosts = hosts;
        this.#members = members;
        this.#apiPort = (0,api_port/* inferApiPort */.m)({ hosts, members, state });
        this.#endpoints = new Endpoints({ hosts, members, state });
        this.#certificate = new CertificateNames({ hosts, members, state });
        this.#isObserved = state.observed.isLive;
        this.#isDriftCheck = (0,run_kind/* isDriftCheck */.Ub)(state.intent);
    }
    #urlOf({ address, nodeName }) {
        if (nodeName === null)
            return this.#urlAt(address);
        const domain = this.#domain;
        if (domain === null)
            return this.#urlAt(address);
        return this.#urlAt(nodeName.includes('.') ? nodeName : `${nodeName}${domain}`);
    }
    get #domain() {
        if (this.#knownDomain === undefined)
            this.#knownDomain = this.#findDomain();
        return this.#knownDomain;
    }
    #findDomain() {
        const urlsOn = (hosts) => [
            ...new Set(hosts.map(({ current }) => current?.joinUrl ?? '')),
        ];
        if (urlsOn(this.#hosts).some((url) => this.#hostAt(url) !== undefined))
            return null;
        const domainsOn = (hosts) => urlsOn(hosts).flatMap((url) => this.#hosts.flatMap((host) => this.#domainSuffix(host, url) ?? []));
        const [onServer] = domainsOn(this.#hosts.filter(({ runningRole }) => runningRole !== 'agent'));
        if (onServer !== undefined)
            return onServer;
        const [onAgents = null, ...otherDomains] = new Set(domainsOn(this.#hosts));
        return otherDomains.length === 0 ? onAgents : null;
    }
    #urlAt(address) {
        return (0,join_urls/* formatJoinUrl */.bc)(address, this.#apiPort);
    }
    #hostAt(url) {
        if (!this.#byAddress.has(url)) {
            const address = this.#addressIn(url);
            this.#byAddress.set(url, this.#hosts.find(({ host }) => host.address.toLowerCase() === address));
        }
        return this.#byAddress.get(url);
    }
    #addressIn(url) {
        const target = (0,join_urls/* parseJoinUrl */.lg)(url);
        return target?.port === this.#apiPort ? target.host : null;
    }
    #hostByAlias(url) {
        if (!this.#byAlias.has(url))
            this.#byAlias.set(url, this.#resolveAlias(url));
        return this.#byAlias.get(url);
    }
    #resolveAlias(url) {
        const address = this.#addressIn(url);
        if (address === null)
            return undefined;
        const named = this.#hosts.find((host) => this.#domainSuffix(host, url) !== null);
        if (this.#isDeclared(address))
            return this.#endpoints.findOwner(url, named);
        const owners = this.#hosts.filter((host) => this.#hasAddress(host, address));
        return named ?? (owners.length === 1 ? owners[0] : undefined);
    }
    #isDeclared(address) {
        const declares = (host) => Boolean(host?.joinAddressVariable) && (0,join_urls/* parseJoinUrl */.lg)(host?.joinUrl ?? '')?.host === address;
        return this.#hosts.some(({ host, entry }) => declares(host) || declares(entry.before));
    }
    needsProbe(url) {
        const target = this.targetOf(url);
        if (target === undefined)
            return true;
        const isAgent = target.desiredRole === 'agent' && target.entry.before?.role !== 'server' && !target.isMember;
        return isAgent && this.#hostAt(url) === undefined && this.#isDeclared(this.#addressIn(url) ?? '');
    }
    #hasAddress({ host, node, entry: { before } }, address) {
        if (!(0,addresses/* isAddressAssumed */.TE)(host))
            return false;
        const reported = [...(node?.addresses ?? []), ...(this.#members.memberOf(host)?.addresses ?? [])];
        if (reported.includes(address))
            return true;
        const isGone = (0,host_aliases/* isIpAddress */.oX)(address) && reported.length > 0;
        return before?.address.toLowerCase() === address && (0,addresses/* hasNewSshAddress */.z$)(before, host) && !isGone;
    }
    #joinTarget({ current }) {
        return this.targetOf(current?.joinUrl ?? '');
    }
    #domainSuffix({ host, entry }, url) {
        const name = (0,join_urls/* parseJoinUrl */.lg)(url)?.host ?? '';
        const isQualified = name.startsWith(`${host.nodeName}.`) && !host.address.startsWith(`${host.nodeName}.`);
        const isAddress = [host.address, entry.before?.address].includes(name);
        const isNamed = (name === host.nodeName || isQualified) && !isAddress && (0,join_urls/* sameJoinUrl */.aU)(this.#urlAt(name), url);
        return isNamed ? name.slice(host.nodeName?.length) : null;
    }
    targetOf(url) {
        return this.#hostAt(url) ?? this.#hostByAlias(url);
    }
    #declaredFor(facts) {
        const { host } = facts;
        const declared = host.joinUrlFile ?? '';
        const target = (0,join_urls/* parseJoinUrl */.lg)(declared);
        if (target === null || host.serverUrl !== null || !this.#isObserved)
            return declared;
        const onApiPort = target.port === this.#apiPort ? declared : this.#urlAt(target.host);
        if (this.#hostAt(onApiPort) !== undefined)
            return onApiPort;
        if (host.joinPortVariable)
            return declared;
        const usesEndpoint = ({ current }) => current !== null &&
            (0,join_urls/* parseJoinUrl */.lg)(current.joinUrl)?.host === target.host &&
            this.#endpoints.isUsable(current.joinUrl, facts);
        const example = usesEndpoint(facts) ? facts : this.#hosts.find(usesEndpoint);
        return example?.current?.joinUrl ?? onApiPort;
    }
    undeclaredFor(facts) {
        if (!this.#isObserved || !this.#hasDefaultUrl(facts))
            return null;
        const isWorkingEndpoint = (url) => this.targetOf(url) === undefined && this.#endpoints.isUsable(url, facts);
        const written = facts.current?.joinUrl ?? '';
        if (isWorkingEndpoint(written))
            return written;
        const isDemoted = facts.desiredRole === 'agent' && facts.isMember;
        const followsOthers = !facts.host.bootstrap && (written === '' || isDemoted);
        if (!followsOthers)
            return null;
        const others = this.#hosts.filter((other) => other !== facts && !(other.entry.before ?? other.host).bootstrap);
        const [shared = '', ...otherUrls] = new Set(others.flatMap((other) => other.current?.joinUrl || []));
        if (otherUrls.length > 0)
            return null;
        return isWorkingEndpoint(shared) && this.#endpoints.answers(shared) === true ? shared : null;
    }
    #hasDefaultUrl(facts) {
        const { host } = facts;
        if (host.serverUrl !== null)
            return false;
        const declared = this.#declaredFor(facts);
        const mustJoin = facts.member === 'none' || facts.isLearner || facts.runningRole === 'agent';
        const isDerived = declared === '' ? mustJoin : this.#hostAt(declared) !== undefined;
        if (!isDerived)
            return false;
        const peers = host.bootstrap ? this.#hosts : [facts];
        return !peers.some((each) => each.host.joinAddressVariable && each.host.serverUrl === null);
    }
    isDead(url) {
        return this.#endpoints.answers(url) === false;
    }
    joiningThrough(host) {
        return this.#hosts.filter((other) => other !== host && this.#joinTarget(other) === host);
    }
    desiredFor(host) {
        const declared = this.undeclaredFor(host) ?? this.#declaredFor(host);
        const written = host.current?.joinUrl ?? '';
        const currentTarget = this.#joinTarget(host);
        const declaredTarget = this.targetOf(declared);
        const isNameRejected = mustJoinAsServer(host) && this.#certificate.has(declared) === false;
        const isRejectedInRecovery = isNameRejected && this.#members.recoveries.pending.length > 0;
        const choice = chooseJoinUrl({
            hosts: this.#hosts,
            members: this.#members,
            isObserved: this.#isObserved,
            host,
            declared,
            written,
            declaredTarget,
            currentTarget,
            isEndpointDead: this.isDead(declared),
            isNameRejected,
        });
        if (typeof choice === 'string')
            return choice;
        if (choice === declaredTarget && this.#hostAt(declared) === undefined && !isRejectedInRecovery)
            return declared;
        const usual = choice === currentTarget ? written : this.#urlOf(choice.host);
        return this.#needsNodeAddress(host, choice, usual) ? (this.atNodeAddress(choice) ?? usual) : usual;
    }
    atNodeAddress(server) {
        const address = this.#certificate.nodeAddressOf(server);
        return address === undefined ? undefined : this.#urlAt(address);
    }
    #needsNodeAddress(host, server, usual) {
        const isDeclared = Boolean(host.host.joinAddressVariable) && server === this.#hostAt(this.#declaredFor(host));
        const isAssumed = (0,addresses/* isAddressAssumed */.TE)(server.host) && !isDeclared;
        const isNew = usual !== host.current?.joinUrl;
        if (isAssumed && isNew && this.#joinsByNodeAddress(host))
            return true;
        if (host.desiredRole !== 'server')
            return false;
        const isInCertificate = this.#certificate.has(usual, server);
        if (isInCertificate === true)
            return false;
        if (mustJoinAsServer(host)) {
            const isRecovering = this.#members.recoveries.pending.length > 0;
            return (0,addresses/* hasOnlySshAddress */.L)(server.host) || (isRecovering && isInCertificate === false);
        }
        if (!isAssumed)
            return false;
        if (isNew)
            return true;
        return isInCertificate === false && !this.#isDriftCheck && !host.current?.containerJoinUrl;
    }
    #joinsByNodeAddress(host) {
        const examples = host.current?.joinUrl ? [host] : this.#hosts;
        return examples.some((each) => {
            const url = each.current?.joinUrl ?? '';
            const target = this.#joinTarget(each);
            return target !== undefined && this.#hostAt(url) === undefined && url === this.atNodeAddress(target);
        });
    }
    listUnverified() {
        const isRecovering = this.#members.recoveries.pending.length > 0;
        const servers = this.#hosts.filter(({ desiredRole, current }) => desiredRole === 'server' && current !== null);
        const urls = servers.flatMap((host) => [host.current?.joinUrl ?? '', this.#declaredFor(host)]);
        return [...new Set(urls)].filter((url) => {
            const target = this.targetOf(url);
            const isReplaceable = isRecovering || target === undefined || (0,addresses/* hasOnlySshAddress */.L)(target.host);
            return url !== '' && isReplaceable && this.#certificate.has(url, target) === null;
        });
    }
}

// EXTERNAL MODULE: ./lib/state/lost-hosts/unusable-hosts.js
var unusable_hosts = __webpack_require__(93981);
// EXTERNAL MODULE: ./lib/state/memoize.js
var memoize = __webpack_require__(88545);
// EXTERNAL MODULE: ./lib/state/node-names/host-to-node-mapping.js + 7 modules
var host_to_node_mapping = __webpack_require__(42826);
;// CONCATENATED MODULE: ./lib/state/facts.js








class Facts {
    state;
    members;
    nodeMapping;
    rules;
    #byName = new Map();
    #hosts;
    #joinUrls;
    constructor(state, rules) {
        this.rules = rules;
        const resolved = resolveOnce(state);
        this.nodeMapping = resolved.mapping;
        this.state = resolved.state;
        this.members = resolved.members;
    }
    get hosts() {
        this.#hosts ??= this.state.desired.hosts.map((entry) => this.#factsOf(entry));
        return this.#hosts;
    }
    host(name) {
        const built = this.#byName.get(name);
        if (built !== undefined)
            return built;
        const [entry] = (0,desired/* hostsNamed */.p2)(this.state.desired.hosts, [name]);
        return entry === undefined ? undefined : this.#factsOf(entry);
    }
    #factsOf(entry) {
        const facts = this.#byName.get(entry.host.name) ?? new host_facts/* HostFacts */.U(this.state, this.members, entry);
        this.#byName.set(entry.host.name, facts);
        return facts;
    }
    get joinUrls() {
        this.#joinUrls ??= new JoinUrls(this.hosts, this.members, this.state);
        return this.#joinUrls;
    }
    get sqliteServer() {
        return findSqliteServer(this.hosts);
    }
    sameMachineAs(host) {
        const byInstance = indexInstances(this.hosts);
        if (byInstance.size === 0)
            return undefined;
        for (const role of fleet/* ROLES */.gg) {
            const service = this.host(host.name)?.service(role);
            if (service?.state !== 'running')
                continue;
            const other = byInstance.get(service.instance)?.find(({ name }) => name !== host.name);
            if (other !== undefined)
                return other;
        }
        return undefined;
    }
    get isAdopted() {
        return this.members.record !== null;
    }
    get isKnownUnadopted() {
        const { servers } = this.state.observed;
        return !this.isAdopted && this.members.apiServers.some(({ name }) => servers.get(name)?.record.kind === 'known');
    }
}
const resolveOnce = (0,memoize/* memoize */.B)(resolveState);
function resolveState(state) {
    if (!state.observed.isLive)
        return applyMapping(state, (0,host_to_node_mapping/* assumeMapping */.xt)(state.desired));
    if (state.observed.nodeMapping !== undefined)
        return applyMapping(state, state.observed.nodeMapping);
    return inferOnce(state.observed)(state.desired)(state.intent);
}
const inferOnce = (0,memoize/* memoize */.B)((observed) => (0,memoize/* memoize */.B)((desired) => (0,memoize/* memoize */.B)((intent) => inferMapping(markUnusableLostHostsUnreachable({ desired, intent, observed })))));
function markUnusableLostHostsUnreachable(state) {
    return (0,unusable_hosts/* withoutUnusableHosts */.$)(state, inferMapping);
}
function inferMapping(state) {
    const uncheckedNames = (0,host_to_node_mapping/* listUncheckedNames */.HL)(state);
    const uncheckedState = (0,host_to_node_mapping/* withNodeNames */.JL)(state, uncheckedNames);
    const members = new etcd_members/* Members */.O(uncheckedState);
    const mapping = (0,host_to_node_mapping/* mapHostsToNodes */.GN)(state, members);
    const hasChangedName = [...mapping.names].some(([host, name]) => uncheckedNames.get(host) !== name);
    return hasChangedName ? applyMapping(state, mapping) : { mapping, state: uncheckedState, members };
}
function applyMapping(state, mapping) {
    const namedState = (0,host_to_node_mapping/* withNodeNames */.JL)(state, mapping.names);
    return { mapping, state: namedState, members: new etcd_members/* Members */.O(namedState) };
}
const findSqliteServer = (0,memoize/* memoize */.B)((hosts) => hosts.find((host) => host.isOnSqlite && host.isUp('server')));
const indexInstances = (0,memoize/* memoize */.B)((hosts) => {
    const index = new Map();
    for (const host of hosts) {
        for (const role of fleet/* ROLES */.gg) {
            const instance = host.service(role)?.instance ?? '';
            if (instance !== '')
                index.set(instance, [...(index.get(instance) ?? []), host]);
        }
    }
    return index;
});


/***/ }),

/***/ 80921:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B: () => (/* binding */ isUnprovisionedServer),
/* harmony export */   U: () => (/* binding */ HostFacts)
/* harmony export */ });
/* harmony import */ var _fleet_fleet_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(54248);
/* harmony import */ var _operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(33378);
/* harmony import */ var _lost_hosts_declared_lost_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(30001);
/* harmony import */ var _memoize_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(88545);
/* harmony import */ var _observed_host_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(39162);
/* harmony import */ var _observed_known_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(88313);
/* harmony import */ var _restart_overridable_checks_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(36084);
/* harmony import */ var _restart_rollout_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(17916);
/* harmony import */ var _run_kind_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(35855);









const stepsByHost = (0,_memoize_js__WEBPACK_IMPORTED_MODULE_6__/* .memoize */ .B)((done) => Map.groupBy(done, ({ host }) => host));
class HostFacts {
    entry;
    host;
    desiredRole;
    observation;
    current;
    member;
    node;
    #state;
    #members;
    constructor(state, members, entry) {
        this.#state = state;
        this.#members = members;
        this.entry = entry;
        this.host = entry.host;
        this.desiredRole = entry.leaving ? 'nobody' : entry.host.role;
        this.observation = state.observed.hosts.get(entry.host.name) ?? null;
        this.current = this.observation?.kind === 'reached' ? this.observation : null;
        this.member = members.stateOf(entry.host);
        this.node = members.nodes?.get(entry.host.nodeName ?? '') ?? null;
    }
    get name() {
        return this.host.name;
    }
    get answersSsh() {
        return this.observation?.kind === 'reached' || this.observation?.answersSsh === true;
    }
    get unknownState() {
        const facts = [this.current?.services, this.current?.datastore, this.current?.tombstone];
        return facts.find((fact) => fact?.kind === 'unknown')?.why ?? null;
    }
    get isDeclaredLost() {
        return (0,_lost_hosts_declared_lost_js__WEBPACK_IMPORTED_MODULE_1__/* .isDeclaredLost */ .H)(this.#state.desired, this.entry);
    }
    service(role) {
        return this.current === null ? null : ((0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(this.current.services, null)?.[role] ?? null);
    }
    isUp(role) {
        const state = this.service(role)?.state;
        return state === 'running' || state === 'starting';
    }
    get runningRole() {
        if (this.isUp('server'))
            return 'server';
        return this.isUp('agent') ? 'agent' : null;
    }
    get isProvisioned() {
        if (this.current?.services.kind === 'unknown')
            return true;
        return _fleet_fleet_js__WEBPACK_IMPORTED_MODULE_8__/* .ROLES */ .gg.some((role) => (this.service(role)?.state ?? 'absent') !== 'absent');
    }
    get runsUnderSystemd() {
        const isObserved = this.#state.observed.isLive && this.service('server') !== null && this.isProvisioned;
        if (!isObserved)
            return this.host.runtime === 'native';
        return _fleet_fleet_js__WEBPACK_IMPORTED_MODULE_8__/* .ROLES */ .gg.some((role) => this.service(role)?.program !== undefined);
    }
    get hasFenceFile() {
        return this.current?.roleFile === 'nobody';
    }
    get isFenceEnforced() {
        if (this.current === null)
            return false;
        const { roleFile, containerAllowsServer } = this.current;
        if (roleFile === null || roleFile === 'server' || containerAllowsServer)
            return false;
        const server = this.service('server');
        if (server === null)
            return true;
        return server.guarded || server.state === 'absent';
    }
    get hasEtcdDatastore() {
        if (this.current === null)
            return false;
        const { datastore, tombstone } = this.current;
        return (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(datastore, null) === 'etcd' && (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(tombstone, null) === false;
    }
    get hasServerData() {
        if (this.current === null)
            return false;
        const { datastore, tombstone } = this.current;
        return (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(datastore, 'none') !== 'none' || (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(tombstone, null) === true;
    }
    get isOnSqlite() {
        if (this.current === null || (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(this.current.datastore, 'none') !== 'sqlite')
            return false;
        const { isSqlite, identity } = this.#members;
        if (identity === null)
            return this.runningRole !== 'agent';
        return isSqlite && this.#servesApi;
    }
    get hasRecordedDatastore() {
        if (this.current === null || this.isSuperseded)
            return false;
        if (this.#members.isSqlite)
            return this.isOnSqlite && this.current.roleFile === 'server';
        return this.hasEtcdDatastore && this.current.clusterId !== null;
    }
    get isSuperseded() {
        if (!this.#predatesRecovery || !this.hasServerData)
            return false;
        return !this.isMember && this.runningRole !== 'agent' && !this.#members.servesForeignCluster(this.name);
    }
    get #predatesRecovery() {
        const { recoveries } = this.#members;
        const lacksRecoveryRecord = !recoveries.isCurrent(this.name);
        const servesOldCluster = recoveries.oldServers.has(this.name);
        return lacksRecoveryRecord || servesOldCluster;
    }
    get recovery() {
        return (0,_observed_host_js__WEBPACK_IMPORTED_MODULE_2__/* .recoveryFilesOf */ .S0)(this.current);
    }
    get isMember() {
        return this.member === 'voter' || this.isLearner;
    }
    get isLearner() {
        return this.member === 'learner' || this.member === 'unstarted';
    }
    get cannotBeMember() {
        if (this.member === 'none')
            return true;
        if (this.isMember)
            return false;
        const hasTrustedMemberList = this.#members.all.length > 0 && this.#members.untrustedReason === null;
        return hasTrustedMemberList && this.#members.areAllMatched;
    }
    get isHealthyVoter() {
        const member = this.#members.memberOf(this.host);
        return this.member === 'voter' && member !== null && this.#members.isHealthy(member);
    }
    get isStoppedVoter() {
        return this.member === 'voter' && !this.needsMemberRemoval && this.hasEtcdDatastore && !this.isUp('server');
    }
    get memberActivity() {
        const member = this.#members.memberOf(this.host);
        return (member && this.#state.observed.activity?.get(member.name)) ?? 'unknown';
    }
    get isSteady() {
        const service = this.runningRole === null ? null : this.service(this.runningRole);
        return service?.state === 'running' && !service.isCrashLooping;
    }
    get isInService() {
        return this.isSteady && this.node?.ready === true && (this.runningRole === 'agent' || this.isApiReady);
    }
    get isApiReady() {
        const server = this.#state.observed.servers.get(this.name);
        return server !== undefined && this.#servesApi && (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .valueOr */ .dd)(server.ready, false);
    }
    get #servesApi() {
        return this.#members.apiServers.some(({ name }) => name === this.name);
    }
    get unknownReadiness() {
        const server = this.#state.observed.servers.get(this.name);
        if (server?.ready.kind !== 'unknown')
            return null;
        if (server.kubectlError !== undefined || !this.isSteady)
            return null;
        const mayBeWorking = this.#members.isApiUp ? this.#looksLikeWorkingServer : server.hasEtcdLeader;
        return mayBeWorking ? server.ready.why : null;
    }
    get #looksLikeWorkingServer() {
        const holdsData = this.isOnSqlite || (this.member === 'voter' && this.hasEtcdDatastore);
        if (!holdsData || this.#members.servesForeignCluster(this.name))
            return false;
        return this.node === null || this.node.ready;
    }
    get isTakenOut() {
        return this.node?.unschedulable === true && this.node.takenOut !== undefined;
    }
    get isCordonedByUs() {
        return this.node?.unschedulable === true && this.node.cordonedBy !== null && !this.isTakenOut;
    }
    get isPasswordRejected() {
        const accepts = this.node?.acceptsPassword;
        const passwords = this.current?.nodePasswords;
        if (this.desiredRole === 'nobody' || accepts === undefined || passwords === undefined)
            return false;
        return !passwords.some(accepts);
    }
    get hasStaleNodePassword() {
        const { node } = this;
        if (node === null || !this.isPasswordRejected)
            return false;
        const isRemovedServer = node.hasServerMetadata && this.member === 'none' && !this.isOnSqlite;
        const isNodeAbandoned = !node.ready || isRemovedServer;
        return isNodeAbandoned;
    }
    get needsJoin() {
        return this.desiredRole === 'server' && !this.isMember && !this.isOnSqlite;
    }
    get needsMemberRemoval() {
        return this.isMember && (this.desiredRole !== 'server' || this.needsRejoin);
    }
    get changesMembership() {
        return this.needsMemberRemoval || this.needsJoin;
    }
    get needsRejoin() {
        if ((0,_run_kind_js__WEBPACK_IMPORTED_MODULE_5__/* .rejoinTarget */ .zt)(this.#state.intent) !== this.name || this.did('start-service'))
            return false;
        const isJoining = this.isUp('server') && this.isLearner;
        return !this.isHealthyVoter && !isJoining;
    }
    get staleSettings() {
        if (this.desiredRole !== 'server')
            return [];
        return this.current?.staleSettings ?? [];
    }
    get pendingActivation() {
        const role = this.desiredRole;
        if (role === 'nobody' || !this.isUp(role) || this.isTakenOut)
            return null;
        return (0,_restart_rollout_js__WEBPACK_IMPORTED_MODULE_4__/* .pendingActivation */ .C)(this.#state, role, this.current);
    }
    get reasonForSteps() {
        if (this.#state.intent.rollsBack?.includes(this.name))
            return 'The role change failed, so the node returns to service.';
        if (this.needsRejoin)
            return 'The server rejoins with an empty datastore.';
        if (this.desiredRole === 'nobody')
            return 'The inventory no longer lists the host in this cluster.';
        return `The inventory declares the host as ${(0,_fleet_fleet_js__WEBPACK_IMPORTED_MODULE_8__/* .withArticle */ .vJ)(this.desiredRole)}.`;
    }
    get drainAction() {
        const { intent } = this.#state;
        const waitsForJobs = intent.drain === 'wait';
        const action = { action: 'drain', waits: waitsForJobs };
        if (waitsForJobs && this.isApiReady)
            action.stopsApi = true;
        const isShortOfMemory = this.service('server')?.regradeLevel !== undefined;
        if (isShortOfMemory && this.needsMemberRemoval && !this.isTakenOut)
            action.takesCordon = true;
        if ((0,_restart_overridable_checks_js__WEBPACK_IMPORTED_MODULE_3__/* .ignoresCheck */ .YH)(intent, 'cluster-dns'))
            action.keepsDns = true;
        const isBeingPromoted = this.desiredRole === 'server' && this.node?.hasServerMetadata === false;
        if (isBeingPromoted)
            action.becomesServer = true;
        return action;
    }
    get doneSteps() {
        return stepsByHost(this.#state.observed.done).get(this.name) ?? [];
    }
    did(action, undoneBy) {
        const done = this.doneSteps.map((step) => step.action);
        if (undoneBy === undefined)
            return done.includes(action);
        return done.lastIndexOf(action) > done.lastIndexOf(undoneBy);
    }
    get keepsExiting() {
        return this.service(this.host.role)?.isCrashLooping === true;
    }
    get wasStarted() {
        return this.doneSteps.some(_operations_step_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .startsService */ .xv);
    }
    get isDrained() {
        const { drain } = this.#state.intent;
        if (drain === 'none' || this.node === null || !this.node.ready)
            return true;
        return this.node.unschedulable && this.did('drain', 'uncordon');
    }
    get isUnverified() {
        return this.#members.record?.pending?.unverified.includes(this.name) === true && !this.did('await-ready');
    }
    get isAffected() {
        const hasChangeBegun = this.wasStarted || this.did('await-ready') || this.isUnverified || this.isCordonedByUs;
        return this.getsNewRole || hasChangeBegun || this.#state.intent.host === this.name;
    }
    get getsNewRole() {
        return this.#state.desired.base !== null && this.entry.before?.role !== this.desiredRole;
    }
}
function isUnprovisionedServer(host) {
    return host.desiredRole === 'server' && host.current !== null && !host.isProvisioned;
}


/***/ }),

/***/ 18663:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   m: () => (/* binding */ inferApiPort)
/* harmony export */ });
/* harmony import */ var _fleet_join_urls_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(88721);
/* harmony import */ var _observed_known_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(88313);


function inferApiPort({ hosts, members, state: { desired, observed } }) {
    const declared = desired.cluster.settings?.apiPort ?? 6443;
    if (!observed.isLive)
        return declared;
    const portsIn = (urls) => urls
        .flatMap((url) => (0,_fleet_join_urls_js__WEBPACK_IMPORTED_MODULE_0__/* .parseJoinUrl */ .lg)(url) ?? [])
        .filter((target) => hosts.some(({ host }) => host.address.toLowerCase() === target.host))
        .map(({ port }) => port);
    const answering = [...(observed.endpoints ?? [])].filter(([, { answers }]) => (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_1__/* .valueOr */ .dd)(answers, false));
    if (portsIn(answering.map(([url]) => url)).includes(declared))
        return declared;
    const serving = hosts.filter(({ name }) => members.apiServers.some((server) => server.name === name));
    const servers = serving.length > 0 ? serving : hosts.filter((host) => host.hasServerData);
    const [listening] = servers.flatMap(({ current }) => current?.apiPort ?? []);
    if (listening !== undefined)
        return listening;
    if (hosts.some(({ host }) => host.joinPortVariable))
        return declared;
    const joinUrls = new Set(hosts.map(({ current }) => current?.joinUrl ?? ''));
    return portsIn([...joinUrls])[0] ?? declared;
}


/***/ }),

/***/ 30001:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   H: () => (/* binding */ isDeclaredLost),
/* harmony export */   _: () => (/* binding */ isLostAndSilent)
/* harmony export */ });
/* harmony import */ var _fleet_diff_lost_hosts_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(45212);

function isDeclaredLost({ cluster, base, isFirstApply }, { host }) {
    if (isFirstApply && host.role === 'agent' && cluster.lostHosts?.includes(host.name))
        return true;
    return base !== null && (0,_fleet_diff_lost_hosts_js__WEBPACK_IMPORTED_MODULE_0__/* .addsLostHost */ .XD)(base, cluster, host.name);
}
function isLostAndSilent({ desired, observed }, entry, member) {
    return isDeclaredLost(desired, entry) && observed.activity?.get(member.name) === 'silent';
}


/***/ }),

/***/ 93981:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   $: () => (/* binding */ withoutUnusableHosts),
/* harmony export */   b: () => (/* binding */ withUnreachable)
/* harmony export */ });
/* harmony import */ var _node_names_host_to_node_mapping_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(42826);
/* harmony import */ var _observed_known_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(88313);
/* harmony import */ var _declared_lost_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(30001);



const NOT_ASKED = { kind: 'unreachable', message: '' };
function withoutUnusableHosts(state, resolve) {
    if (state.intent.recovery !== undefined)
        return state;
    const answering = listAnsweringLostHosts(state);
    if (answering.length === 0)
        return state;
    const notAsked = new Map(answering.map(({ entry }) => [entry.host.name, NOT_ASKED]));
    const withoutAnswers = withUnreachable(state, notAsked);
    let resolved = resolve(withoutAnswers);
    const unnamed = [...notAsked.keys()].filter((name) => !hasNode(resolved, name));
    const reportedNames = unnamed.length === 0 ? new Map() : findNamesOfFormerServers(resolve(state), unnamed);
    if (reportedNames.size > 0)
        resolved = resolve(withDeclaredNames(withoutAnswers, reportedNames));
    const unusable = new Map();
    for (const { entry, machine } of answering) {
        const observation = findSubstituteObservation({ ...resolved, entry, machine });
        if (observation !== null)
            unusable.set(entry.host.name, observation);
    }
    if (unusable.size === 0)
        return state;
    const keptNames = new Map([...reportedNames].filter(([name]) => unusable.has(name)));
    return withDeclaredNames(withUnreachable(state, unusable), keptNames);
}
function hasNode({ members, mapping }, host) {
    const name = mapping.names.get(host) ?? '';
    return members.nodes?.has(name) === true || members.all.some(({ nodeName }) => nodeName === name);
}
function findNamesOfFormerServers({ members, mapping }, hosts) {
    const names = new Map();
    for (const host of hosts) {
        const name = mapping.names.get(host);
        const isMember = members.all.some(({ nodeName }) => nodeName === name);
        if (name && !isMember && members.nodes?.get(name)?.hasServerMetadata)
            names.set(host, name);
    }
    return names;
}
function withDeclaredNames(state, names) {
    if (names.size === 0)
        return state;
    const declared = state.desired.hosts.map(({ host }) => [host.name, host.nodeName]);
    return (0,_node_names_host_to_node_mapping_js__WEBPACK_IMPORTED_MODULE_0__/* .withNodeNames */ .JL)(state, new Map([...declared, ...names]));
}
function listAnsweringLostHosts({ desired, observed }) {
    const records = [...observed.servers.values()].map(({ record }) => (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_2__/* .valueOr */ .dd)(record, null));
    const deferred = new Set(records.flatMap((record) => record?.pending?.deferred ?? []));
    return desired.hosts.flatMap((entry) => {
        const { name, role } = entry.host;
        const isListedAsLost = desired.cluster.lostHosts?.includes(name) && role !== 'server';
        const mayBeGivenUp = (0,_declared_lost_js__WEBPACK_IMPORTED_MODULE_1__/* .isDeclaredLost */ .H)(desired, entry) || isListedAsLost || deferred.has(name) || entry.listedAt !== undefined;
        const machine = observed.hosts.get(name);
        return machine?.kind === 'reached' && mayBeGivenUp ? { entry, machine } : [];
    });
}
function withUnreachable(state, replaced) {
    const { observed } = state;
    const hosts = new Map([...observed.hosts, ...replaced]);
    const servers = new Map([...observed.servers].filter(([name]) => !replaced.has(name)));
    return { ...state, observed: { ...observed, hosts, servers } };
}
function findSubstituteObservation(candidate) {
    const { state, entry, machine } = candidate;
    const { name } = entry.host;
    const isFormerHost = entry.listedAt !== undefined;
    if (!isFormerHost && !isFailedServer(candidate))
        return null;
    if (!isFormerHost && isOtherMachine(candidate)) {
        const reported = machine.nodeName?.slice(0, _node_names_host_to_node_mapping_js__WEBPACK_IMPORTED_MODULE_0__/* .MAX_NAME_LENGTH */ .EM);
        const message = `The machine at the address of ${name} reports the node name ${reported}.`;
        return { kind: 'unreachable', answersSsh: true, message };
    }
    const message = whyUnusable(name, machine, state.observed.stepFailures?.get(name));
    if (message === null)
        return null;
    return { kind: 'unreachable', answersSsh: true, message, inspected: machine };
}
function isFailedServer({ state, members, mapping, entry, machine }) {
    if (members.nodes === null || members.untrustedReason !== null)
        return false;
    const nodeName = mapping.names.get(entry.host.name) ?? null;
    const member = members.memberOf({ ...entry.host, nodeName });
    if (member !== null)
        return (0,_declared_lost_js__WEBPACK_IMPORTED_MODULE_1__/* .isLostAndSilent */ ._)(state, entry, member);
    if (nodeName === null && !members.areAllMatched)
        return false;
    const node = members.nodes.get(nodeName ?? '');
    if (node !== undefined)
        return node.hasServerMetadata;
    const wasServer = entry.host.role === 'server' || (machine.roleFile ?? 'agent') !== 'agent';
    const isLostAgent = (0,_declared_lost_js__WEBPACK_IMPORTED_MODULE_1__/* .isDeclaredLost */ .H)(state.desired, entry) && !wasServer;
    return entry.leaving && !isLostAgent;
}
function isOtherMachine({ state, members, mapping, entry, machine }) {
    const nodeName = mapping.names.get(entry.host.name) ?? null;
    const reported = machine.nodeName;
    if (nodeName === null || reported === null || reported === nodeName)
        return false;
    const hasMember = members.memberOf({ ...entry.host, nodeName }) !== null;
    const isOtherHostsName = [...mapping.names.values()].includes(reported);
    if (hasMember || isOtherHostsName)
        return true;
    if (machine.clusterId === members.identity || machine.roleFile === 'nobody')
        return false;
    return (0,_declared_lost_js__WEBPACK_IMPORTED_MODULE_1__/* .isDeclaredLost */ .H)(state.desired, entry) || !members.nodes?.has(reported);
}
function whyUnusable(name, machine, stepFailure) {
    if (machine.engine !== undefined)
        return `The Docker engine on ${name} is ${machine.engine.state}.`;
    const unread = [machine.services, machine.datastore, machine.tombstone].find(({ kind }) => kind === 'unknown');
    if (unread?.kind === 'unknown')
        return `${name} could not be inspected: ${unread.why.replace(/\.$/, '')}.`;
    const obstacle = machine.obstacle ?? stepFailure;
    return obstacle === undefined ? null : `${name} cannot be changed. ${obstacle}`;
}


/***/ }),

/***/ 88545:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   B: () => (/* binding */ memoize)
/* harmony export */ });
function memoize(compute) {
    const results = new WeakMap();
    return (key) => {
        if (!results.has(key))
            results.set(key, compute(key));
        return results.get(key);
    };
}


/***/ }),

/***/ 1629:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  a_: () => (/* binding */ NodeEvidence),
  NU: () => (/* binding */ compareEvidence),
  $f: () => (/* binding */ hasAnyAddress),
  LR: () => (/* binding */ isNamedLike)
});

;// CONCATENATED MODULE: ./lib/state/node-names/addresses.js
const currentAddressOf = ({ host }) => host.address.toLowerCase();
const formerAddressOf = ({ host, before }) => (before ?? host).address.toLowerCase();
const hasLostAddress = ({ addressTakenBy }) => addressTakenBy !== undefined;
class AddressIndex {
    #lists;
    #hostsByCurrentAddress;
    #hostsByFormerAddress;
    #nodeByAddress;
    constructor(hosts, lists) {
        this.#lists = lists;
        const hostsWithAddress = hosts.filter((entry) => !hasLostAddress(entry));
        this.#hostsByCurrentAddress = Map.groupBy(hostsWithAddress, currentAddressOf);
        this.#hostsByFormerAddress = Map.groupBy(hosts, formerAddressOf);
        this.#nodeByAddress = indexNodesByAddress(lists.nodes);
    }
    listMembersAt(entry) {
        const belongedToOtherHost = (address) => address !== formerAddressOf(entry) && this.#hostsByFormerAddress.has(address);
        const addresses = this.#listUnsharedAddresses(entry).filter((address) => !belongedToOtherHost(address));
        const members = this.#lists.members.filter((member) => member.addresses.some((each) => addresses.includes(each)));
        return members.flatMap(({ nodeName }) => nodeName ?? []);
    }
    listNodesAt(entry) {
        const nodes = this.#listUnsharedAddresses(entry).flatMap((address) => this.#nodeByAddress.get(address) ?? []);
        if (!hasLostAddress(entry))
            return nodes;
        return nodes.filter((node) => !this.#lists.nodes?.get(node)?.ready);
    }
    #listUnsharedAddresses(entry) {
        const current = currentAddressOf(entry);
        const former = formerAddressOf(entry);
        const addresses = [];
        if (!hasLostAddress(entry) && this.#hostsByCurrentAddress.get(current)?.length === 1)
            addresses.push(current);
        if (this.#hostsByFormerAddress.get(former)?.length === 1)
            addresses.push(former);
        return addresses;
    }
}
function indexNodesByAddress(nodes) {
    const nodeAddresses = [...(nodes ?? [])].flatMap(([name, { addresses, ready }]) => [...new Set(addresses)].map((address) => ({ name, address, ready })));
    const nodeByAddress = new Map();
    for (const [address, nodesThere] of Map.groupBy(nodeAddresses, (each) => each.address.toLowerCase())) {
        const candidates = nodesThere.length === 1 ? nodesThere : nodesThere.filter(({ ready }) => ready);
        const [node] = candidates;
        if (node !== undefined && candidates.length === 1)
            nodeByAddress.set(address, node.name);
    }
    return nodeByAddress;
}

;// CONCATENATED MODULE: ./lib/state/node-names/evidence.js

const NO_EVIDENCE = { hasMemberAddress: false, hasNodeAddress: false, matchesInventoryName: false };
const STRONGEST_FIRST = ['hasMemberAddress', 'hasNodeAddress', 'matchesInventoryName'];
function compareEvidence(one, other) {
    const decisive = STRONGEST_FIRST.find((kind) => one[kind] !== other[kind]);
    if (decisive === undefined)
        return 0;
    return one[decisive] ? 1 : -1;
}
function hasAnyAddress({ hasMemberAddress, hasNodeAddress }) {
    return hasMemberAddress || hasNodeAddress;
}
const shortName = (name) => name.toLowerCase().split('.')[0] ?? '';
function isNamedLike({ host, before }, node) {
    const inventoryNames = [host.name, (before ?? host).name].map((name) => name.toLowerCase());
    return inventoryNames.some((name) => name === node || shortName(name) === node || name === shortName(node));
}
class NodeEvidence {
    registered;
    #byHost = new Map();
    #hostsByNode = new Map();
    constructor(hosts, lists) {
        const memberNames = lists.members.flatMap(({ nodeName }) => nodeName ?? []);
        this.registered = new Set([...memberNames, ...(lists.nodes?.keys() ?? [])]);
        const index = {
            addresses: new AddressIndex(hosts, lists),
            nodesByShortName: Map.groupBy(this.registered, shortName),
        };
        for (const entry of hosts) {
            const byNode = collectEvidence(entry, index);
            this.#byHost.set(entry.host.name, byNode);
            for (const node of byNode.keys())
                this.#hostsByNode.set(node, [...this.hostsFor(node), entry]);
        }
    }
    between({ host }, node) {
        return this.#byHost.get(host.name)?.get(node) ?? NO_EVIDENCE;
    }
    nodesFor({ host }) {
        const candidates = [...(this.#byHost.get(host.name) ?? [])];
        return candidates.toSorted(([, a], [, b]) => compareEvidence(b, a)).map(([node]) => node);
    }
    hostsFor(node) {
        return this.#hostsByNode.get(node) ?? [];
    }
}
function collectEvidence(entry, index) {
    const byNode = new Map();
    const add = (kind, nodes) => {
        for (const node of nodes) {
            if (node !== '')
                byNode.set(node, { ...(byNode.get(node) ?? NO_EVIDENCE), [kind]: true });
        }
    };
    add('hasMemberAddress', index.addresses.listMembersAt(entry));
    add('hasNodeAddress', index.addresses.listNodesAt(entry));
    add('matchesInventoryName', listNodesNamedLike(entry, index));
    return byNode;
}
function listNodesNamedLike(entry, { nodesByShortName }) {
    const inventoryNames = [entry.host.name, (entry.before ?? entry.host).name];
    const similarNodes = inventoryNames.flatMap((name) => nodesByShortName.get(shortName(name)) ?? []);
    return similarNodes.filter((node) => isNamedLike(entry, node));
}


/***/ }),

/***/ 42826:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  EM: () => (/* binding */ MAX_NAME_LENGTH),
  xt: () => (/* binding */ assumeMapping),
  kk: () => (/* binding */ assumedNodeName),
  HL: () => (/* binding */ listUncheckedNames),
  GN: () => (/* binding */ mapHostsToNodes),
  JL: () => (/* binding */ withNodeNames)
});

// EXTERNAL MODULE: ./lib/state/memoize.js
var memoize = __webpack_require__(88545);
// EXTERNAL MODULE: ./lib/state/observed/host.js
var host = __webpack_require__(39162);
// EXTERNAL MODULE: ./lib/state/node-names/evidence.js + 1 modules
var node_names_evidence = __webpack_require__(1629);
// EXTERNAL MODULE: ./lib/state/restart/rollout.js
var rollout = __webpack_require__(17916);
// EXTERNAL MODULE: ./lib/state/run-kind.js
var run_kind = __webpack_require__(35855);
;// CONCATENATED MODULE: ./lib/state/node-names/may-act-on-node.js


function mayActOnNode(sources, entry, node) {
    const { role } = entry.host;
    const works = sources.servicesOf(entry)?.[role].state === 'running' && sources.isReady(node);
    const declaresServer = role === 'server';
    const changesRole = declaresServer !== sources.isMember(node);
    return entry.leaving || changesRole || !works || mayRestartInRollout(sources, entry) || isSelected(sources, entry);
}
function mayRestartInRollout(sources, entry) {
    const { state } = sources;
    return state.intent.rollout || (0,rollout/* pendingActivation */.C)(state, entry.host.role, sources.observationOf(entry)) !== null;
}
function isSelected({ state: { intent } }, { host }) {
    return (0,run_kind/* isNodeOperation */.os)(intent) && (intent.host ?? host.name) === host.name;
}

;// CONCATENATED MODULE: ./lib/state/node-names/confirmation.js


const RULES = [
    acceptByInventoryNameOrMemberAddress,
    decideForWorkingServer,
    rejectAgentWithNameOfMember,
    acceptByNodeAddress,
    rejectHostWithEarlierName,
    acceptIfNoStepUsesName,
    acceptByPassword,
    acceptByElimination,
];
function isNameConfirmed(sources, entry, node) {
    for (const rule of RULES) {
        const isConfirmed = rule(sources, entry, node);
        if (isConfirmed !== null)
            return isConfirmed;
    }
    return false;
}
function acceptByInventoryNameOrMemberAddress(sources, entry, node) {
    return (0,node_names_evidence/* isNamedLike */.LR)(entry, node) || sources.evidence.between(entry, node).hasMemberAddress ? true : null;
}
function decideForWorkingServer(sources, entry, node) {
    const isWorkingServer = sources.isMember(node) && sources.servesApi(entry);
    if (!isWorkingServer)
        return null;
    return !seemsToBeOtherMember(sources, entry, node);
}
function seemsToBeOtherMember(sources, entry, node) {
    const earlierName = sources.findEarlierName(entry);
    if (earlierName === undefined)
        return false;
    if (sources.evidence.between(entry, earlierName).hasMemberAddress)
        return true;
    const isPasswordRejected = sources.canTestPassword(node) && !sources.hasPassword(entry, node);
    return isPasswordRejected && sources.isMember(earlierName) && sources.hasPassword(entry, earlierName);
}
function rejectAgentWithNameOfMember(sources, entry, node) {
    return sources.isMember(node) && !sources.mayBeServer(entry) ? false : null;
}
function acceptByNodeAddress(sources, entry, node) {
    return sources.evidence.between(entry, node).hasNodeAddress ? true : null;
}
function rejectHostWithEarlierName(sources, entry) {
    return sources.findEarlierName(entry) === undefined ? null : false;
}
function acceptIfNoStepUsesName(sources, entry, node) {
    return mayActOnNode(sources, entry, node) ? null : true;
}
function acceptByPassword(sources, entry, node) {
    return sources.hasPassword(entry, node) ? true : null;
}
function acceptByElimination(sources, _entry, node) {
    const presumedNodes = sources.hostsWithoutName().map((each) => sources.likeliestNodeOf(each));
    if (presumedNodes.includes(undefined))
        return null;
    if (!sources.isReady(node))
        return true;
    const belongsToHost = (name) => sources.isUsedByAnyHost(name) || presumedNodes.includes(name);
    return [...sources.evidence.registered].every(belongsToHost) ? true : null;
}

;// CONCATENATED MODULE: ./lib/state/node-names/duplicates.js

const TIE_BREAKERS = {
    declaresTheName: (_sources, entry, node) => entry.host.nodeName === node,
    isInCurrentEdit: (_sources, entry) => entry.listedAt === undefined,
    hasMemberAddress: (sources, entry, node) => sources.evidence.between(entry, node).hasMemberAddress,
    servesApi: (sources, entry) => sources.servesApi(entry),
    hasNoEarlierName: (sources, entry) => sources.findEarlierName(entry) === undefined,
    isNamedLikeNode: (_sources, entry, node) => (0,node_names_evidence/* isNamedLike */.LR)(entry, node),
    hasAnyAddress: (sources, entry, node) => (0,node_names_evidence/* hasAnyAddress */.$f)(sources.evidence.between(entry, node)),
    hasPassword: (sources, entry, node) => sources.hasPassword(entry, node),
};
function findStrongestContender(sources, entry, node) {
    const strongestFirst = (one, other) => {
        for (const passes of Object.values(TIE_BREAKERS)) {
            const doesOnePass = passes(sources, one, node);
            const doesOtherPass = passes(sources, other, node);
            if (doesOnePass !== doesOtherPass)
                return doesOnePass ? -1 : 1;
        }
        return 0;
    };
    const [strongest] = listContenders(sources, entry, node).toSorted(strongestFirst);
    if (strongest === undefined)
        return undefined;
    const order = strongestFirst(strongest, entry);
    if (order === 0)
        return { entry: strongest, winner: 'neither' };
    return { entry: strongest, winner: order < 0 ? 'contender' : 'host' };
}
function listContenders(sources, entry, node) {
    const others = sources.hostsUsing(node).filter((other) => other !== entry);
    if (sources.isRegistered(node))
        return others;
    if (!sources.hasK3s(entry))
        return [];
    return others.filter((other) => sources.hasK3s(other) || (0,node_names_evidence/* isNamedLike */.LR)(other, node));
}

;// CONCATENATED MODULE: ./lib/state/node-names/ownership.js


const ownership_RULES = [
    decideForRemovedHost,
    unreachableHostKeepsItsNode,
    reporterWinsByInventoryName,
    reporterWinsWithEqualOrBetterEvidence,
    otherWinsWithAddress,
    otherWinsIfNodeMayChange,
    otherWinsIfRolesSeemSwapped,
];
function findLikelierOwner(sources, reporter, node) {
    const hostsWithEvidence = sources.evidence.hostsFor(node);
    const others = hostsWithEvidence.filter((other) => other !== reporter && sources.uncheckedNameOf(other) !== node);
    return others.find((other) => chooseOwner(sources, { node, reporter, other }) === other);
}
function chooseOwner(sources, dispute) {
    for (const rule of ownership_RULES) {
        const owner = rule(sources, dispute);
        if (owner !== null)
            return owner;
    }
    return dispute.reporter;
}
function decideForRemovedHost(sources, dispute) {
    const { node, reporter, other } = dispute;
    const isRemovedHost = other.leaving && isNodeNameUnknown(sources, other);
    if (!isRemovedHost)
        return null;
    const evidenceFavoursOther = hasOtherStrongerEvidence(sources, dispute) && isBestMatchOfOther(sources, dispute);
    return evidenceFavoursOther && sources.isReady(node) ? other : reporter;
}
function unreachableHostKeepsItsNode(sources, dispute) {
    const { node, reporter, other } = dispute;
    const isPresumedOwner = isNodeNameUnknown(sources, other) && isBestMatchOfOther(sources, dispute);
    if (!isPresumedOwner)
        return null;
    return sources.evidence.between(reporter, node).hasMemberAddress ? reporter : other;
}
function reporterWinsByInventoryName(_sources, { node, reporter }) {
    return (0,node_names_evidence/* isNamedLike */.LR)(reporter, node) ? reporter : null;
}
function reporterWinsWithEqualOrBetterEvidence(sources, dispute) {
    return hasOtherStrongerEvidence(sources, dispute) ? null : dispute.reporter;
}
function otherWinsWithAddress(sources, { node, other }) {
    return (0,node_names_evidence/* hasAnyAddress */.$f)(sources.evidence.between(other, node)) ? other : null;
}
function otherWinsIfNodeMayChange(sources, { node, reporter, other }) {
    return mayActOnNode(sources, reporter, node) ? other : null;
}
function otherWinsIfRolesSeemSwapped(sources, { reporter, other }) {
    const haveDifferentRoles = reporter.host.role !== other.host.role;
    return haveDifferentRoles && isInCycleOfNames(sources, reporter) ? other : null;
}
function isNodeNameUnknown(sources, entry) {
    return !sources.declaresOrReportsName(entry);
}
function isBestMatchOfOther(sources, { node, other }) {
    return sources.likeliestNodeOf(other) === node;
}
function hasOtherStrongerEvidence({ evidence }, { node, reporter, other }) {
    return (0,node_names_evidence/* compareEvidence */.NU)(evidence.between(other, node), evidence.between(reporter, node)) > 0;
}
function isInCycleOfNames(sources, first) {
    const seen = new Set();
    let entry = first;
    while (entry !== undefined && !seen.has(entry)) {
        seen.add(entry);
        const node = sources.uncheckedNameOf(entry) ?? '';
        entry = sources.hosts.find((each) => (0,node_names_evidence/* isNamedLike */.LR)(each, node));
    }
    return entry === first;
}

;// CONCATENATED MODULE: ./lib/state/node-names/conflict-rules.js





function selectRules(sources, { entry, reported }) {
    const hasDeclaredName = entry.host.nodeName !== null;
    if (hasDeclaredName)
        return [checkAgainstDeclaredName];
    const isOutage = sources.cluster.nodes === null;
    if (isOutage)
        return [checkDuplicate, checkSwapInOutage];
    if (!sources.isRegistered(reported))
        return [checkDuplicate, checkChangedHostname, checkBorrowedNode];
    return [checkDuplicate, checkOtherOwner, checkRecoveryRecord, checkMemberName, checkConfirmation];
}
function findNameConflict(sources, entry) {
    const reported = sources.observationOf(entry)?.nodeName ?? null;
    const declared = entry.host.nodeName;
    if (reported === null || reported === declared)
        return null;
    const report = { entry, reported };
    for (const rule of selectRules(sources, report)) {
        const objection = rule(sources, report);
        if (objection === null)
            continue;
        return {
            kind: objection.kind,
            reported,
            other: objection.other?.host.name ?? null,
            expected: objection.expected ?? declared ?? sources.findEarlierName(entry) ?? null,
        };
    }
    return null;
}
function checkAgainstDeclaredName(sources, { entry, reported }) {
    const other = sources.hostsUsing(reported).find((each) => each !== entry);
    const isInUse = sources.isRegistered(reported) || other !== undefined;
    return isInUse ? { kind: 'declared', other } : null;
}
function checkDuplicate(sources, { entry, reported }) {
    const contender = findStrongestContender(sources, entry, reported);
    if (contender === undefined || contender.winner === 'host')
        return null;
    return { kind: contender.winner === 'contender' ? 'duplicate' : 'undecided', other: contender.entry };
}
function checkSwapInOutage(sources, { entry, reported }) {
    if ((0,node_names_evidence/* isNamedLike */.LR)(entry, reported))
        return null;
    const other = sources.hosts.find((each) => (0,node_names_evidence/* isNamedLike */.LR)(each, reported) && sources.declaresOrReportsName(each));
    if (other === undefined)
        return null;
    const withDatastore = [entry, other].find((each) => sources.hasDatastore(each));
    const withoutDatastore = [entry, other].find((each) => !sources.hasDatastore(each));
    if (withDatastore === undefined || withoutDatastore === undefined)
        return null;
    const agentHasDatastore = withDatastore.host.role === 'agent';
    const serverLacksDatastore = withoutDatastore.host.role === 'server';
    const seemsSwapped = agentHasDatastore || serverLacksDatastore;
    return seemsSwapped ? { kind: 'taken', other } : null;
}
function checkChangedHostname(sources, { entry, reported }) {
    const earlierName = sources.findEarlierName(entry);
    if (earlierName === undefined)
        return null;
    const isRenamed = sources.isMember(earlierName)
        ? isRenamedServer(sources, entry, earlierName)
        : isRenamedAgent(sources, entry, earlierName);
    if (!isRenamed)
        return null;
    const other = sources.hosts.find((each) => each !== entry && (0,node_names_evidence/* isNamedLike */.LR)(each, reported));
    if (other !== undefined && sources.uncheckedNameOf(other) !== reported)
        return { kind: 'taken', other };
    return { kind: 'renamed' };
}
function isRenamedAgent(sources, entry, earlierName) {
    return sources.hasK3s(entry) && sources.isReady(earlierName);
}
function isRenamedServer(sources, entry, earlierName) {
    if (sources.servesApi(entry))
        return false;
    if (sources.hasDatastore(entry))
        return true;
    const evidence = sources.evidence.between(entry, earlierName);
    const isLinkedByPasswordOnly = !(0,node_names_evidence/* hasAnyAddress */.$f)(evidence) && !evidence.matchesInventoryName;
    return evidence.hasMemberAddress || evidence.matchesInventoryName || isLinkedByPasswordOnly;
}
function checkBorrowedNode(sources, { entry }) {
    const node = sources.likeliestNodeOf(entry);
    if (node === undefined)
        return null;
    const isAtHostsAddress = (0,node_names_evidence/* hasAnyAddress */.$f)(sources.evidence.between(entry, node));
    const runsOnThisHost = isAtHostsAddress && sources.isReady(node) && sources.runsK3s(entry) === true;
    if (!runsOnThisHost)
        return null;
    const [other] = sources.hostsUsing(node);
    const isOtherStopped = other !== undefined && sources.runsK3s(other) === false;
    return isOtherStopped ? { kind: 'borrowed', other } : null;
}
function checkOtherOwner(sources, { entry, reported }) {
    const other = findLikelierOwner(sources, entry, reported);
    return other === undefined ? null : { kind: 'taken', other };
}
function checkRecoveryRecord(sources, { entry, reported }) {
    const { record } = (0,host/* recoveryFilesOf */.S0)(sources.observationOf(entry));
    if (record === null || record.host === entry.host.name)
        return null;
    const hasCopy = (each) => (0,host/* recoveryFilesOf */.S0)(sources.observationOf(each)).record?.id === record.id;
    const isOnlyCopy = sources.hosts.filter(hasCopy).length === 1;
    const reportsMember = sources.members.some(({ name, nodeName }) => name === record.member && nodeName === reported);
    if (!isOnlyCopy || !reportsMember)
        return null;
    const recoveredHost = sources.hosts.find(({ host }) => host.name === record.host);
    return recoveredHost === undefined ? null : { kind: 'taken', other: recoveredHost };
}
function checkMemberName(sources, { entry, reported }) {
    if (!sources.hasDatastore(entry))
        return null;
    const member = sources.cluster.findMemberUnderOtherName(reported);
    const oldName = member?.nodeName;
    if (!oldName)
        return null;
    if (sources.isUsedByAnyHost(oldName))
        return null;
    return { kind: 'renamed', expected: oldName };
}
function checkConfirmation(sources, { entry, reported }) {
    if (isNameConfirmed(sources, entry, reported))
        return null;
    return { kind: sources.findEarlierName(entry) === undefined ? 'unconfirmed' : 'renamed' };
}

// EXTERNAL MODULE: ./lib/state/desired.js
var desired = __webpack_require__(82635);
;// CONCATENATED MODULE: ./lib/state/node-names/dead-server.js

function findDeadServerByElimination(sources) {
    const listsWholeCluster = sources.state.desired.cluster.bootstrap !== null;
    if (sources.cluster.nodes === null || !listsWholeCluster)
        return null;
    const node = findOnlyServerNodeWithoutHost(sources);
    if (node === undefined || sources.isReady(node))
        return null;
    const entry = findOnlyServerHostWithoutNode(sources, node);
    return entry === undefined ? null : { entry, node };
}
function findOnlyServerNodeWithoutHost(sources) {
    const nodesWithHost = new Set(sources.hosts.map((entry) => findNodeOf(sources, entry)));
    const lacksHost = (node) => !nodesWithHost.has(node);
    const memberNames = sources.members.flatMap(({ nodeName }) => nodeName ?? []);
    if (memberNames.some(lacksHost))
        return onlyItem(memberNames.filter(lacksHost));
    const serverNodes = [...(sources.cluster.nodes ?? [])].filter(([, node]) => node.hasServerMetadata);
    return onlyItem(serverNodes.map(([name]) => name).filter(lacksHost));
}
function findOnlyServerHostWithoutNode(sources, node) {
    const isMemberRemoved = !sources.isMember(node);
    const deferredHosts = sources.cluster.record?.pending?.deferred ?? [];
    const awaitsDemotion = ({ host }) => isMemberRemoved && deferredHosts.includes(host.name);
    const mayHaveBeenServer = (entry) => entry.before === null || (0,desired/* isOrWasServer */.Sr)(entry) || awaitsDemotion(entry);
    const hostsWithoutNode = sources.hosts.filter((entry) => findNodeOf(sources, entry) === undefined);
    const candidate = onlyItem(hostsWithoutNode.filter(mayHaveBeenServer));
    if (candidate === undefined)
        return undefined;
    const earlierRole = (candidate.before ?? candidate.host).role;
    return earlierRole === 'server' || awaitsDemotion(candidate) ? candidate : undefined;
}
function findNodeOf(sources, entry) {
    return sources.uncheckedNameOf(entry) ?? sources.likeliestNodeOf(entry);
}
function onlyItem(items) {
    return items.length === 1 ? items[0] : undefined;
}

// EXTERNAL MODULE: ./lib/state/observed/known.js
var known = __webpack_require__(88313);
;// CONCATENATED MODULE: ./lib/state/node-names/sources.js




class NameSources {
    state;
    cluster;
    hosts;
    members;
    evidence;
    #uncheckedNames;
    #hostsByUncheckedName;
    constructor(state, cluster, uncheckedNames) {
        this.state = state;
        this.cluster = cluster;
        this.hosts = state.desired.hosts;
        this.members = cluster.all;
        this.evidence = new node_names_evidence/* NodeEvidence */.a_(this.hosts, { members: this.members, nodes: cluster.nodes });
        this.#uncheckedNames = uncheckedNames;
        this.#hostsByUncheckedName = Map.groupBy(this.hosts, (entry) => this.uncheckedNameOf(entry));
    }
    uncheckedNameOf({ host }) {
        return this.#uncheckedNames.get(host.name) ?? null;
    }
    declaresOrReportsName(entry) {
        return this.uncheckedNameOf(entry) !== null;
    }
    hostsWithoutName() {
        return this.#hostsByUncheckedName.get(null) ?? [];
    }
    hostsUsing(node) {
        return this.#hostsByUncheckedName.get(node) ?? [];
    }
    isUsedByAnyHost(node) {
        return this.#hostsByUncheckedName.has(node);
    }
    observationOf({ host }) {
        const observation = this.state.observed.hosts.get(host.name);
        return observation?.kind === 'reached' ? observation : null;
    }
    servicesOf(entry) {
        const observation = this.observationOf(entry);
        return observation === null ? null : (0,known/* valueOr */.dd)(observation.services, null);
    }
    hasK3s(entry) {
        const services = this.servicesOf(entry);
        return services === null || Object.values(services).some(({ state }) => state !== 'absent');
    }
    runsK3s(entry) {
        const services = this.servicesOf(entry);
        return services === null ? null : Object.values(services).some(({ state }) => state === 'running');
    }
    hasDatastore(entry) {
        const current = this.observationOf(entry);
        return current !== null && (0,host/* holdsServerData */.Ug)(current, false);
    }
    mayBeServer(entry) {
        return (0,desired/* isOrWasServer */.Sr)(entry) || this.hasDatastore(entry);
    }
    servesApi({ host }) {
        return this.cluster.apiServers.some(({ name }) => name === host.name);
    }
    isRegistered(node) {
        return this.evidence.registered.has(node);
    }
    isMember(node) {
        return this.members.some(({ nodeName }) => nodeName === node);
    }
    isReady(node) {
        return this.cluster.nodes?.get(node)?.ready === true;
    }
    canTestPassword(node) {
        return this.cluster.nodes?.get(node)?.acceptsPassword !== undefined;
    }
    hasPassword(entry, node) {
        const accepts = this.cluster.nodes?.get(node)?.acceptsPassword;
        const passwords = this.observationOf(entry)?.nodePasswords ?? [];
        return accepts !== undefined && passwords.some(accepts);
    }
    likeliestNodeOf(entry) {
        return this.evidence.nodesFor(entry)[0];
    }
    findEarlierName(entry) {
        const byEvidence = this.evidence.nodesFor(entry).find((node) => this.#isAvailableTo(entry, node));
        return byEvidence ?? this.#findEarlierNameByPassword(entry);
    }
    #findEarlierNameByPassword(entry) {
        const available = [...this.evidence.registered].filter((node) => this.#isAvailableTo(entry, node));
        if (available.length === 0)
            return undefined;
        const passwordFitsCurrentName = this.hasPassword(entry, this.uncheckedNameOf(entry) ?? '');
        if (passwordFitsCurrentName)
            return undefined;
        const candidates = this.mayBeServer(entry) ? available : available.filter((node) => !this.isMember(node));
        return candidates.find((node) => this.hasPassword(entry, node));
    }
    #isAvailableTo(entry, node) {
        if (this.isUsedByAnyHost(node))
            return false;
        const others = this.evidence.hostsFor(node).filter((other) => other !== entry);
        return !others.some((other) => this.#isPresumedOwner(other, node));
    }
    #isPresumedOwner(entry, node) {
        return !this.declaresOrReportsName(entry) && this.likeliestNodeOf(entry) === node;
    }
}

;// CONCATENATED MODULE: ./lib/state/node-names/host-to-node-mapping.js




const MAX_NAME_LENGTH = 253;
function listUncheckedNames({ desired, observed }) {
    return new Map(desired.hosts.map(({ host }) => {
        const observation = observed.hosts.get(host.name);
        const reported = observation?.kind === 'reached' ? observation.nodeName : null;
        return [host.name, host.nodeName ?? reported];
    }));
}
function mapHostsToNodes(state, cluster) {
    const sources = new NameSources(state, cluster, listUncheckedNames(state));
    const conflicts = new Map();
    for (const entry of state.desired.hosts) {
        const conflict = findNameConflict(sources, entry);
        if (conflict !== null)
            conflicts.set(entry.host.name, conflict);
    }
    const checked = new Map();
    for (const entry of state.desired.hosts) {
        const { name, nodeName: declared } = entry.host;
        checked.set(name, conflicts.has(name) ? declared : sources.uncheckedNameOf(entry));
    }
    const inferred = inferMissingNames(sources, { names: checked, conflicts });
    return { names: new Map([...checked, ...inferred]), conflicts };
}
function inferMissingNames(sources, checked) {
    const unasked = sources.hostsWithoutName().filter((entry) => isUnavailable(sources.state, entry));
    if (unasked.length === 0)
        return new Map();
    const usedNames = new Set(checked.names.values());
    const areAllMembersMapped = sources.members.every(({ nodeName }) => usedNames.has(nodeName));
    const deadServer = checked.conflicts.size === 0 ? findDeadServerByElimination(sources) : null;
    const guessName = (entry) => {
        if (entry === deadServer?.entry)
            return deadServer.node;
        const matchingNode = sources.likeliestNodeOf(entry);
        if (matchingNode !== undefined)
            return matchingNode;
        if (!areAllMembersMapped)
            return null;
        return assumeMapping(sources.state.desired).names.get(entry.host.name) ?? null;
    };
    const inferred = new Map();
    for (const [guess, hosts] of Map.groupBy(unasked, guessName)) {
        const isContested = hosts.length > 1 || usedNames.has(guess);
        if (guess === null || isContested)
            continue;
        for (const { host } of hosts)
            inferred.set(host.name, guess);
    }
    return inferred;
}
function isUnavailable({ observed }, { host }) {
    const observation = observed.hosts.get(host.name);
    const isEngineDown = observation?.kind === 'reached' && observation.engine !== undefined;
    return observation?.kind === 'unreachable' || isEngineDown;
}
function assumedNodeName(host) {
    return host.nodeName ?? host.name;
}
const assumeMapping = (0,memoize/* memoize */.B)(({ hosts }) => {
    const namesBeforeEdit = new Set(hosts.flatMap(({ before }) => (before === null ? [] : assumedNodeName(before))));
    const assumeName = ({ host, before }) => {
        if (host.nodeName !== null)
            return host.nodeName;
        if (before !== null)
            return assumedNodeName(before);
        return namesBeforeEdit.has(host.name) ? `${host.name} (new)` : host.name;
    };
    return { names: new Map(hosts.map((entry) => [entry.host.name, assumeName(entry)])), conflicts: new Map() };
});
function withNodeNames(state, names) {
    return { ...state, desired: applyNames(names)(state.desired) };
}
const applyNames = (0,memoize/* memoize */.B)((names) => (0,memoize/* memoize */.B)((desired) => {
    const hosts = desired.hosts.map((entry) => {
        const nodeName = names.get(entry.host.name) ?? null;
        return { ...entry, host: { ...entry.host, nodeName } };
    });
    return { ...desired, hosts };
}));


/***/ }),

/***/ 39162:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   S0: () => (/* binding */ recoveryFilesOf),
/* harmony export */   Ug: () => (/* binding */ holdsServerData),
/* harmony export */   YE: () => (/* binding */ parseRegradeLevel),
/* harmony export */   lh: () => (/* binding */ isSetUpAsAgent),
/* harmony export */   td: () => (/* binding */ SPLIT_FLAGS)
/* harmony export */ });
/* harmony import */ var _known_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(88313);

const SPLIT_FLAGS = ['disable-etcd', 'disable-apiserver', 'disable-agent'];
const REGRADE_LEVELS = ['control-plane', 'etcd-only'];
function parseRegradeLevel(text) {
    return REGRADE_LEVELS.find((level) => level === text?.trim());
}
function isSetUpAsAgent({ services, roleFile }) {
    if (roleFile === 'agent')
        return true;
    if (services.kind === 'unknown')
        return false;
    const { agent, server } = services.value;
    const isAgentUp = agent.state === 'running' || agent.state === 'starting';
    return isAgentUp && server.state !== 'running';
}
function holdsServerData(host, ifUnknown) {
    const hasData = host.datastore.kind === 'known' ? host.datastore.value !== 'none' : ifUnknown;
    return hasData && !isSetUpAsAgent(host);
}
const NO_FILES = { marker: null, record: null };
function recoveryFilesOf(host) {
    if (host?.kind !== 'reached' || host.recovery === undefined)
        return NO_FILES;
    return (0,_known_js__WEBPACK_IMPORTED_MODULE_0__/* .valueOr */ .dd)(host.recovery, NO_FILES);
}


/***/ }),

/***/ 88313:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   D9: () => (/* binding */ isNotRunning),
/* harmony export */   L5: () => (/* binding */ unknown),
/* harmony export */   dd: () => (/* binding */ valueOr),
/* harmony export */   eO: () => (/* binding */ known),
/* harmony export */   pQ: () => (/* binding */ notRunning)
/* harmony export */ });
function known(value) {
    return { kind: 'known', value };
}
function unknown(why) {
    return { kind: 'unknown', why };
}
function valueOr(fact, fallback) {
    return fact.kind === 'known' ? fact.value : fallback;
}
function notRunning(why) {
    return { ...unknown(why), cause: 'not-running' };
}
function isNotRunning(fact) {
    return 'cause' in fact && fact.cause === 'not-running';
}


/***/ }),

/***/ 24136:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   LH: () => (/* binding */ openDeadline),
/* harmony export */   Lb: () => (/* binding */ nodeBeforeRestart),
/* harmony export */   OG: () => (/* binding */ stateBeforeRestart),
/* harmony export */   hy: () => (/* binding */ currentMaintenance),
/* harmony export */   xH: () => (/* binding */ hasActiveGuards)
/* harmony export */ });
function currentMaintenance({ members, state }) {
    const record = members.record?.maintenance ?? null;
    const request = state.intent.maintenance;
    if (record === null || request === undefined)
        return record;
    const continuesRecord = record.mode === request.mode && record.host === request.host;
    if (continuesRecord && record.usesCommand && request.allowsUnchanged)
        return { ...record, allowsUnchanged: true };
    return record;
}
function openDeadline(facts) {
    const deadline = currentMaintenance(facts)?.active?.deadline ?? null;
    return deadline !== null && deadline > (facts.state.observed.time ?? 0) ? deadline : null;
}
function hasActiveGuards(host) {
    const isInstalled = host.current?.hasGuards === true || host.current?.hasEarlierGuards === true;
    return isInstalled && host.service(host.host.role)?.guarded === true;
}
function stateBeforeRestart(facts, host) {
    const instance = host.service(host.host.role)?.instance ?? '';
    const found = {
        host: host.name,
        member: facts.members.memberOf(host.host)?.name ?? null,
        guarded: hasActiveGuards(host),
        ...nodeBeforeRestart(host),
    };
    const newAttempt = { instance, deadline: null, failed: false, isLate: false };
    const earlier = currentMaintenance(facts)?.active;
    if (earlier?.host !== host.name)
        return { ...found, ...newAttempt };
    if (earlier.instance === instance)
        return { ...found, ...earlier, ...newAttempt };
    return { ...found, ...earlier, hasRestarted: true, ...newAttempt };
}
function nodeBeforeRestart({ node }) {
    return node?.beforeRestart ?? { version: node?.version ?? undefined, address: node?.address };
}


/***/ }),

/***/ 17916:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   C: () => (/* binding */ pendingActivation),
/* harmony export */   w: () => (/* binding */ rolloutScope)
/* harmony export */ });
/* harmony import */ var _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(18297);
/* harmony import */ var _observed_known_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(88313);


function rolloutScope({ desired, intent }) {
    if (intent.skipsRollout)
        return 'none';
    const { run, report } = _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .COMMANDS */ .Lo[intent.mode];
    const isDeclared = desired.cluster.settings?.rollsOut === true && run === 'apply' && ['proposal', 'change'].includes(report);
    if (isDeclared || intent.rolloutAgents)
        return 'all';
    return intent.rollout ? 'servers' : 'none';
}
function pendingActivation(run, role, host) {
    const rollout = rolloutScope(run);
    if (rollout === 'none' || host === null)
        return null;
    const lacksGuards = (0,_observed_known_js__WEBPACK_IMPORTED_MODULE_1__/* .valueOr */ .dd)(host.services, null)?.[role].guarded === false;
    if (role === 'agent') {
        if (host.hasStaleJoinUrl)
            return 'new join URL';
        return lacksGuards && rollout === 'all' ? 'guards' : null;
    }
    if (lacksGuards)
        return 'guards';
    return host.staleSettings?.length ? `new ${host.staleSettings.join(' and ')}` : null;
}


/***/ }),

/***/ 35855:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Ub: () => (/* binding */ isDriftCheck),
/* harmony export */   ng: () => (/* binding */ runOf),
/* harmony export */   os: () => (/* binding */ isNodeOperation),
/* harmony export */   zt: () => (/* binding */ rejoinTarget)
/* harmony export */ });
/* harmony import */ var _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(18297);

function runOf({ desired, intent }) {
    if (intent.recovery !== undefined)
        return { kind: 'recovery', request: intent.recovery };
    if (intent.maintenance !== undefined)
        return { kind: 'maintenance', request: intent.maintenance };
    if (desired.cluster.isEnabled !== true)
        return { kind: 'disable' };
    if (intent.rollsBack !== undefined)
        return { kind: 'rollback', hosts: intent.rollsBack };
    const kind = _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .COMMANDS */ .Lo[intent.mode].run;
    if (kind === 'maintenance')
        throw new Error(`The ${intent.mode} has no request.`);
    if (kind === 'rejoin' || kind === 'drain' || kind === 'uncordon')
        return { kind, host: intent.host };
    if (kind === 'recovery')
        return { kind: 'apply' };
    return { kind };
}
function rejoinTarget({ mode, host }) {
    return _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .COMMANDS */ .Lo[mode].run === 'rejoin' ? host : null;
}
function isNodeOperation({ mode }) {
    return ['maintenance', 'drain', 'uncordon'].includes(_operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .COMMANDS */ .Lo[mode].run);
}
function isDriftCheck({ mode }) {
    return _operations_command_properties_js__WEBPACK_IMPORTED_MODULE_0__/* .COMMANDS */ .Lo[mode].run === 'drift';
}


/***/ }),

/***/ 26555:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   q: () => (/* binding */ removeDirectory)
/* harmony export */ });
/* harmony import */ var node_fs_promises__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(51455);

function removeDirectory(path) {
    return (0,node_fs_promises__WEBPACK_IMPORTED_MODULE_0__.rm)(path, { recursive: true, force: true, maxRetries: 3 });
}


/***/ }),

/***/ 76938:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Z: () => (/* binding */ ENDS_LIKE_CREDENTIAL),
/* harmony export */   eh: () => (/* binding */ isSecretName),
/* harmony export */   hN: () => (/* binding */ isCredentialName),
/* harmony export */   sW: () => (/* binding */ CREDENTIAL_ENDING),
/* harmony export */   vb: () => (/* binding */ MIN_SECRET_LENGTH)
/* harmony export */ });
const MIN_SECRET_LENGTH = 6;
const CREDENTIAL_ENDING = '(?:token|pass(?:word|wd|phrase)?|secret|(?:auth|api|secret|access|join)[_-]?key)';
const ENDS_LIKE_CREDENTIAL = new RegExp(`(?<!by|com)${CREDENTIAL_ENDING}$`, 'i');
const CREDENTIAL_WITH_SUFFIX = /(?:^|_)(?:token|password|passwd)_(?!file|path|dir|location|host|address|url|port|user|auth)/i;
const ENDS_IN_ABBREVIATION = /_pwd?$/i;
const ENDS_IN_KEY_OR_AUTH = /.(?:key|auth)$/i;
function isCredentialName(name) {
    return ENDS_LIKE_CREDENTIAL.test(name) || CREDENTIAL_WITH_SUFFIX.test(name) || ENDS_IN_ABBREVIATION.test(name);
}
function isSecretName(name) {
    return isCredentialName(name) || ENDS_IN_KEY_OR_AUTH.test(name);
}


/***/ })

};
