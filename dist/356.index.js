export const id = 356;
export const ids = [356,563];
export const modules = {

/***/ 65419:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F: () => (/* binding */ completeCheckRun),
/* harmony export */   _: () => (/* binding */ closeAbandonedCheckRun)
/* harmony export */ });
/* harmony import */ var _api_errors_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(12008);

async function closeAbandonedCheckRun(github, { owner, repo, id, outcome }, logger) {
    const { conclusion, title } = outcome ?? { conclusion: 'cancelled', title: 'The run was interrupted' };
    const summary = outcome === undefined
        ? 'The run ended without a report, and may have left a node cordoned or stopped. Check the job log, then run the workflow again. It observes every host and performs the remaining steps.'
        : 'The report could not be sent to this check run. See the job summary and log.';
    await completeCheckRun(github, { owner, repo, id }, conclusion, { title, summary }, logger);
}
async function completeCheckRun(github, { owner, repo, id }, conclusion, output, logger) {
    try {
        await github.rest.checks.update({ owner, repo, check_run_id: id, status: 'completed', conclusion, output });
    }
    catch (error) {
        logger.notice(`Cannot close check run ${id}. ${(0,_api_errors_js__WEBPACK_IMPORTED_MODULE_0__/* .describeApiError */ .gg)(error, 'checks: write')}`);
    }
}


/***/ }),

/***/ 22563:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   connectGitHub: () => (/* binding */ connectGitHub)
/* harmony export */ });
/* harmony import */ var _actions_github__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(11758);
/* harmony import */ var _octokit_plugin_retry__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(49735);
/* harmony import */ var _octokit_plugin_throttling__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(86856);
/* harmony import */ var _rate_limit_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(29860);




const REQUEST_TIMEOUT_MS = 30_000;
const NOT_TRANSIENT = [400, 401, 403, 404, 410, 422, 429, 451];
const GRAPHQL_STATUS = new Map([
    ['FORBIDDEN', 403],
    ['INSUFFICIENT_SCOPES', 403],
    ['NOT_FOUND', 404],
    ['RATE_LIMIT', 429],
    ['RATE_LIMITED', 429],
]);
function connectGitHub(token, { baseUrl, logger, signal, throttle = true } = {}) {
    const gate = new _rate_limit_js__WEBPACK_IMPORTED_MODULE_1__/* .RateLimitGate */ .F(logger, signal);
    const onLimit = (seconds) => gate.closeFor(seconds);
    return (0,_actions_github__WEBPACK_IMPORTED_MODULE_0__/* .getOctokit */ .Q)(token, {
        ...(baseUrl !== undefined && { baseUrl }),
        throttle: throttle ? { onRateLimit: onLimit, onSecondaryRateLimit: onLimit } : { enabled: false },
        retry: { doNotRetry: NOT_TRANSIENT },
    }, (octokit) => {
        octokit.hook.before('request', ({ request }) => {
            Object.assign(request, { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
        });
        octokit.hook.after('request', throwGraphqlError);
    }, _octokit_plugin_throttling__WEBPACK_IMPORTED_MODULE_2__/* .throttling */ .A, (octokit) => octokit.hook.wrap('request', (request, options) => gate.send(() => request(options))), _octokit_plugin_retry__WEBPACK_IMPORTED_MODULE_3__/* .retry */ .L);
}
function throwGraphqlError(response, request) {
    for (const { type, message } of response.data?.errors ?? []) {
        const status = GRAPHQL_STATUS.get(type);
        if (status !== undefined)
            throw Object.assign(new Error(message), { status, request, response });
    }
}


/***/ }),

/***/ 52356:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

// ESM COMPAT FLAG
__webpack_require__.r(__webpack_exports__);

// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  connectWorkflow: () => (/* binding */ connectWorkflow),
  readPayload: () => (/* binding */ readPayload)
});

// EXTERNAL MODULE: ./node_modules/@actions/github/lib/github.js + 21 modules
var lib_github = __webpack_require__(11758);
// EXTERNAL MODULE: ./lib/adapters/git/refs.js
var refs = __webpack_require__(17949);
// EXTERNAL MODULE: ./lib/core/cache/memoize.js
var memoize = __webpack_require__(94834);
// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/messages/option-names.js
var option_names = __webpack_require__(38758);
// EXTERNAL MODULE: ./lib/core/operations/command-properties.js
var command_properties = __webpack_require__(79785);
// EXTERNAL MODULE: ./lib/core/report/commands/drift.js
var drift = __webpack_require__(20198);
// EXTERNAL MODULE: ./lib/core/report/formats/escape.js
var formats_escape = __webpack_require__(97526);
// EXTERNAL MODULE: ./lib/core/report/select-findings.js
var select_findings = __webpack_require__(81091);
// EXTERNAL MODULE: ./lib/adapters/github/api-errors.js
var api_errors = __webpack_require__(12008);
// EXTERNAL MODULE: ./lib/adapters/github/abandoned-check-run.js
var abandoned_check_run = __webpack_require__(65419);
// EXTERNAL MODULE: ./lib/adapters/github/lost-runs.js
var lost_runs = __webpack_require__(12609);
;// CONCATENATED MODULE: ./lib/adapters/github/check-run.js




const ANNOTATIONS_PER_REQUEST = 50;
const PROGRESS_INTERVAL = 5_000;
class CheckRun {
    url = null;
    appId = null;
    #github;
    #target;
    #logger;
    #saveState;
    #id = null;
    #earlierRuns = [];
    #creationDenied = false;
    #shown = '';
    #latest = null;
    #timer = null;
    #sending = Promise.resolve();
    constructor(github, target, logger, saveState = () => { }) {
        this.#github = github;
        this.#target = target;
        this.#logger = logger;
        this.#saveState = saveState;
    }
    async open(output) {
        await this.#send({ status: 'in_progress', output: toApiOutput(output) });
        const { owner, repo } = this.#target;
        if (this.#id === null)
            return;
        this.#saveState({ owner, repo, id: this.#id });
        this.#earlierRuns = await this.#listMarkedRuns();
    }
    async closeLostRuns(marks) {
        const suspects = this.#earlierRuns.filter(({ mark }) => marks.includes(mark));
        if (suspects.length === 0)
            return;
        const { owner, repo } = this.#target;
        const output = {
            title: 'The run was lost, and a later run has finished its work.',
            summary: `The job ended without a report, as when its runner is lost. See [the later run](${this.url}).`,
        };
        for (const { id, summary } of await this.#listMarkedRuns()) {
            const isSilent = suspects.some((earlier) => earlier.id === id && earlier.summary === summary);
            if (isSilent)
                await (0,abandoned_check_run/* completeCheckRun */.F)(this.#github, { owner, repo, id }, 'cancelled', output, this.#logger);
        }
    }
    #listMarkedRuns() {
        return (0,lost_runs/* listMarkedRuns */.Lc)(this.#github, { ...this.#target, appId: this.appId }, this.#logger);
    }
    progress(render) {
        if (this.#id === null)
            return;
        this.#latest = render;
        this.#timer ??= setTimeout(() => {
            this.#timer = null;
            this.#sending = this.#sending.then(() => this.#sendProgress());
        }, PROGRESS_INTERVAL);
    }
    async #sendProgress() {
        const output = this.#latest?.();
        this.#latest = null;
        const text = JSON.stringify(output);
        if (output === undefined || text === this.#shown)
            return;
        if (await this.#send({ output: toApiOutput(output) }))
            this.#shown = text;
    }
    async close({ output, annotations, conclusion }) {
        if (this.#timer !== null)
            clearTimeout(this.#timer);
        this.#latest = null;
        const { owner, repo } = this.#target;
        if (this.#id !== null)
            this.#saveState({ owner, repo, id: this.#id, outcome: { conclusion, title: output.title } });
        await this.#sending;
        let offset = 0;
        do {
            const batch = annotations.slice(offset, offset + ANNOTATIONS_PER_REQUEST);
            const body = { status: 'completed', conclusion, output: toApiOutput(output, batch) };
            if (!(await this.#send(body)))
                return;
            offset += ANNOTATIONS_PER_REQUEST;
        } while (offset < annotations.length);
        this.#saveState(null);
    }
    async #send(body) {
        if (this.#creationDenied)
            return false;
        const { owner, repo, name, headSha, externalId, detailsUrl } = this.#target;
        const { checks } = this.#github.rest;
        try {
            const { data } = this.#id === null
                ? await checks.create({
                    owner,
                    repo,
                    name,
                    head_sha: headSha,
                    ...(externalId === undefined ? {} : { external_id: externalId }),
                    ...body,
                    ...(detailsUrl === null ? {} : { details_url: detailsUrl }),
                })
                : await checks.update({ owner, repo, check_run_id: this.#id, ...body });
            this.#id = data.id;
            this.url = data.html_url;
            this.appId = data.app?.id ?? null;
            return true;
        }
        catch (error) {
            this.#creationDenied = this.#id === null && (0,api_errors/* isDenied */.GZ)(error);
            const problem = this.#id === null ? 'Cannot create the check run' : 'Cannot update the check run';
            this.#logger.notice(`${problem}. See the job summary for the report. ${(0,api_errors/* describeApiError */.gg)(error, 'checks: write')}`);
            return false;
        }
    }
}
function createCheckRunReader(github, { owner, repo }) {
    return (0,memoize/* memoizeByValue */.Z)((ref) => github.paginate(github.rest.checks.listForRef, { owner, repo, ref, filter: 'all', per_page: 100 }));
}
function toApiOutput(output, annotations = []) {
    return {
        ...output,
        annotations: annotations.map(({ path, line, level, title, message }) => {
            return { path, start_line: line, end_line: line, annotation_level: level, title, message };
        }),
    };
}

// EXTERNAL MODULE: ./lib/adapters/github/client.js
var client = __webpack_require__(22563);
// EXTERNAL MODULE: ./lib/core/diagnosis/views/drift.js
var views_drift = __webpack_require__(41831);
// EXTERNAL MODULE: ./lib/core/messages/errors.js
var errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/adapters/github/hashes.js
var hashes = __webpack_require__(61640);
;// CONCATENATED MODULE: ./lib/adapters/github/drift-issue.js






const LABEL = 'fleet-role-drift';
const STATE_LINE = /^<!-- fleet-role state (\S+) -->$/;
function stateLine({ severity, servers, isUnchecked }, { source, groups }) {
    const fields = new URLSearchParams({ severity, unchecked: String(isUnchecked) });
    for (const name of servers)
        fields.append('server', name);
    fields.set('source', source);
    for (const name of groups)
        fields.append('group', name);
    return `<!-- fleet-role state ${fields} -->`;
}
function readIssue(title, body) {
    const [, ...lines] = body.split(/\r?\n/);
    const stored = STATE_LINE.exec(lines[0] ?? '')?.[1];
    const fields = new URLSearchParams(stored);
    const severityFromTitle = title === 'fleet-role could not check for drift' ? 'unknown' : 'error';
    const severity = (fields.get('severity') ?? severityFromTitle);
    return {
        severity,
        servers: fields.getAll('server'),
        isUnchecked: severity === 'unknown' || fields.get('unchecked') === 'true',
        report: lines.slice(stored === undefined ? 0 : 1).join('\n'),
    };
}
function readScope({ body }) {
    const fields = new URLSearchParams(STATE_LINE.exec(body?.split(/\r?\n/)[1] ?? '')?.[1]);
    const source = fields.get('source');
    return source === null ? null : { source, groups: fields.getAll('group') };
}
function coversClusters({ groups }, ofIssue) {
    if (groups.length === 0)
        return true;
    return ofIssue !== null && ofIssue.groups.length > 0 && ofIssue.groups.every((name) => groups.includes(name));
}
function hasWorsened(before, now) {
    if (now.isUnchecked)
        return !before.isUnchecked;
    return (0,views_drift/* isWorse */.Bx)(now.severity, before.severity) || now.servers.some((name) => !before.servers.includes(name));
}
async function syncDriftIssue(options) {
    const { logger, drift, fleet, scope } = options;
    try {
        const openIssues = (await listOpenIssues(options)).filter((issue) => {
            const ofIssue = readScope(issue);
            return hasMarker(options, issue) && (ofIssue === null || coversClusters(scope, ofIssue));
        });
        if (drift === null) {
            for (const issue of openIssues)
                await closeIssue(options, issue);
        }
        else if (openIssues.length === 0) {
            await createIssue(options, drift);
        }
        else {
            for (const issue of openIssues)
                await updateIssue(options, issue, drift, markerOf(fleet));
        }
    }
    catch (error) {
        logFailure(logger, error);
        if (drift?.severity === 'pending')
            logger.warning(drift.title);
    }
}
async function reviewDriftIssues(options, check) {
    const { logger, scope } = options;
    try {
        for (const issue of await listOpenIssues(options)) {
            const ofIssue = readScope(issue);
            const isSameFleet = hasMarker(options, issue) || ofIssue?.source === scope.source;
            if (!isSameFleet || !coversClusters(scope, ofIssue))
                continue;
            const drift = await check(ofIssue?.groups ?? []).catch((error) => {
                logger.notice(`The drift issue stays open, because the hosts could not be checked again. ${(0,errors/* messageOf */.bD)(error)}`);
                return 'keep';
            });
            const [marker = ''] = (issue.body ?? '').split(/\r?\n/);
            if (drift === null)
                await closeIssue(options, issue);
            else if (drift !== 'keep')
                await updateIssue({ ...options, scope: ofIssue ?? scope }, issue, drift, marker);
        }
    }
    catch (error) {
        logFailure(logger, error);
    }
}
function logFailure(logger, error) {
    const reason = error.status === 410
        ? `Issues are disabled in this repository. Enable them, or set ${(0,option_names/* optionValue */.TN)('drift-issue', false)}.`
        : (0,api_errors/* describeApiError */.gg)(error, 'issues: write');
    logger.notice(`Cannot update the drift issue. ${reason}`);
}
function listOpenIssues({ github, owner, repo }) {
    return github.paginate(github.rest.issues.listForRepo, { owner, repo, labels: LABEL, state: 'open', per_page: 100 });
}
function hasMarker({ fleet, legacyKey }, { body }) {
    const markers = [markerOf(fleet), `<!-- fleet-role drift ${(0,hashes/* shortHash */.B)(legacyKey ?? fleet)} -->`];
    return markers.some((marker) => body?.startsWith(marker));
}
async function createIssue(options, drift) {
    const { github, owner, repo, fleet, scope, runUrl } = options;
    const body = formatBody(markerOf(fleet), stateOf(drift), scope, formatReport(drift, runUrl));
    await github.rest.issues.create({ owner, repo, title: drift.title, body, labels: [LABEL] });
}
async function updateIssue(options, issue, drift, marker) {
    const { github, owner, repo, scope, runUrl } = options;
    const { issues } = github.rest;
    const target = { owner, repo, issue_number: issue.number };
    const before = readIssue(issue.title, issue.body ?? '');
    const now = stateOf(drift);
    const report = formatReport(drift, runUrl);
    if (hasWorsened(before, now))
        await issues.createComment({ ...target, body: `**${(0,formats_escape/* outsideTable */.WC)((0,formats_escape/* escapeProse */.fd)(drift.title))}**\n\n${report}` });
    if (now.isUnchecked && (0,views_drift/* isWorse */.Bx)(before.severity, 'unknown')) {
        await issues.update({
            ...target,
            body: formatBody(marker, { ...before, isUnchecked: true }, scope, before.report),
        });
    }
    else {
        await issues.update({ ...target, title: drift.title, body: formatBody(marker, now, scope, report) });
    }
}
async function closeIssue({ github, owner, repo, runUrl }, { number }) {
    const target = { owner, repo, issue_number: number };
    await github.rest.issues.createComment({ ...target, body: `The drift is resolved.${formatRunLink(runUrl)}` });
    await github.rest.issues.update({ ...target, state: 'closed' });
}
function stateOf({ severity, servers }) {
    return { severity, servers, isUnchecked: severity === 'unknown' };
}
function markerOf(fleet) {
    return `<!-- fleet-role drift of ${encodeURIComponent(fleet)} -->`;
}
function formatBody(marker, state, scope, report) {
    return `${marker}\n${stateLine(state, scope)}\n${report}`;
}
function formatReport({ body }, runUrl) {
    return body.trim() + formatRunLink(runUrl);
}
function formatRunLink(runUrl) {
    return runUrl === null ? '' : `\n\n[Workflow run](${runUrl}).`;
}

// EXTERNAL MODULE: ./lib/adapters/github/earlier-runs.js
var earlier_runs = __webpack_require__(86317);
;// CONCATENATED MODULE: ./lib/adapters/github/plan-comment.js

async function syncPlanComment(options) {
    const { github, logger, owner, repo, pullRequest, key, markdown, isRelevant } = options;
    const { issues } = github.rest;
    const marker = `<!-- fleet-role plan of ${encodeURIComponent(key)} -->`;
    const body = `${marker}\n${markdown}`;
    const thread = { owner, repo, issue_number: pullRequest };
    try {
        const comments = await github.paginate(issues.listComments, { ...thread, per_page: 100 });
        const marked = comments.filter((comment) => comment.body?.startsWith(marker));
        const login = marked.length === 0 ? null : await ownLogin(github);
        const own = marked.find(({ user }) => user?.login === login);
        if (own === undefined) {
            if (isRelevant)
                await issues.createComment({ ...thread, body });
        }
        else if (own.body !== body) {
            await issues.updateComment({ owner, repo, comment_id: own.id, body });
        }
    }
    catch (error) {
        logger.warning(`Cannot comment on the pull request. ${(0,api_errors/* describeApiError */.gg)(error, 'pull-requests: write')} The plan is in the job summary.`);
    }
}
async function ownLogin(github) {
    const lookups = [
        async () => (await github.rest.users.getAuthenticated()).data.login,
        async () => (await github.graphql('{ viewer { login } }')).viewer.login,
    ];
    for (const lookup of lookups) {
        try {
            return await lookup();
        }
        catch (error) {
            if (!(0,api_errors/* isDenied */.GZ)(error))
                throw error;
        }
    }
    return 'github-actions[bot]';
}

// EXTERNAL MODULE: ./lib/adapters/github/publish.js + 5 modules
var publish = __webpack_require__(84721);
// EXTERNAL MODULE: ./lib/adapters/github/reviewed-plan.js + 1 modules
var reviewed_plan = __webpack_require__(67874);
// EXTERNAL MODULE: ./lib/adapters/github/urls.js
var urls = __webpack_require__(42670);
;// CONCATENATED MODULE: ./lib/adapters/github/workflow.js



















function readPayload() {
    return lib_github/* context */._.payload;
}
function connectWorkflow(settings, event, logger, signal, onCheckRun) {
    const { token, checkName, repository } = settings;
    if (token === null || event.checkCommit === null)
        return null;
    const github = (0,client.connectGitHub)(token, { logger, signal });
    const name = checkName ?? (0,earlier_runs/* defaultCheckName */.LJ)(event.mode, settings);
    const externalId = (0,earlier_runs/* checkRunId */.np)(event.mode, settings);
    const target = { name, headSha: event.checkCommit, externalId, detailsUrl: (0,urls/* runUrl */.Vp)(process.env) };
    const checkRun = settings.checkRun ? new CheckRun(github, { ...lib_github/* context */._.repo, ...target }, logger, onCheckRun) : null;
    const comment = async (render, isRelevant) => {
        const pullRequest = lib_github/* context */._.payload.pull_request?.number;
        if (!settings.comment || command_properties/* COMMANDS */.Lo[event.mode].report !== 'proposal' || pullRequest === undefined)
            return;
        const key = [name, repository, settings.inventory, ...settings.clusterGroups].join(' ').trim();
        const link = target.detailsUrl === null ? '' : `\n\n[Workflow run](${target.detailsUrl})`;
        const markdown = `### ${(0,formats_escape/* escapeProse */.fd)(name)}\n\n${render()}${link}`;
        await syncPlanComment({ github, logger, ...lib_github/* context */._.repo, pullRequest, key, markdown, isRelevant });
    };
    const reviews = new Map();
    const listCheckRuns = createCheckRunReader(github, lib_github/* context */._.repo);
    return {
        checkRun,
        commentPlan(report) {
            const { sameInventory, plan } = report;
            const isEdited = !sameInventory && (event.isOwnRepository || plan.base !== null);
            return comment(() => (0,publish/* renderComment */.wQ)(report, (0,manual/* messagesUrl */._j)()), isEdited && !plan.clusters.every(select_findings/* isUnchanged */._5));
        },
        commentFailure: ({ cause }) => comment(() => (0,formats_escape/* escapeProse */.fd)(`The latest commit could not be planned. ${cause}`), false),
        findReview(commits, inventory) {
            const query = { ...lib_github/* context */._.repo, commits, branch: (0,refs/* branchName */.at)(lib_github/* context */._.ref), inventory, logger, signal };
            const review = reviews.get(commits[0]) ?? (0,reviewed_plan/* findReview */.IE)(github, { ...query, appId: checkRun?.appId ?? null }, listCheckRuns);
            reviews.set(commits[0], review);
            return review;
        },
        listEarlierRuns: (0,memoize/* memoizeByValue */.Z)(async (ref) => {
            try {
                return (0,earlier_runs/* readEarlierRuns */.bH)(await listCheckRuns(ref), [settings.inventory]);
            }
            catch (error) {
                logger.notice(`Cannot tell whether commit ${ref.slice(0, 12)} has been applied. ${(0,api_errors/* describeApiError */.gg)(error, 'checks: write')}`);
                return null;
            }
        }),
        async updateDriftIssue(report) {
            if (isTrialCheck(settings, event))
                return;
            await syncDriftIssue({ github, logger, ...locateDriftIssue(settings, report), drift: describeDrift(report) });
        },
        reviewDriftIssues: (report, mayClose, check) => reviewDriftIssues({ github, logger, ...locateDriftIssue(settings, report) }, async (groups) => {
            const checked = await check(groups);
            if (checked === null)
                return 'keep';
            return describeDrift(checked) ?? (mayClose ? null : 'keep');
        }),
    };
}
function isTrialCheck({ dryRun }, { isOnOtherBranch = false }) {
    return isOnOtherBranch || (dryRun && process.env.GITHUB_EVENT_NAME === 'workflow_dispatch');
}
function locateDriftIssue(settings, { plan }) {
    const { repository, ref, branch, serverGroups, agentGroups, clusterGroups: groups } = settings;
    const source = (0,hashes/* shortHash */.B)(JSON.stringify([repository, ref, branch, plan.inventory, serverGroups, agentGroups]));
    const keys = driftIssueKeys(settings, plan.inventory ?? '');
    return { ...lib_github/* context */._.repo, ...keys, scope: { source, groups }, runUrl: (0,urls/* runUrl */.Vp)(process.env) };
}
function driftIssueKeys({ repository, checkName }, inventory) {
    const nameSuffix = checkName === null ? '' : ` ${checkName}`;
    return {
        fleet: `${repository ?? ''} ${inventory}${nameSuffix}`,
        legacyKey: `${checkName ?? 'fleet-role drift'} ${repository ?? process.env.GITHUB_REPOSITORY} ${inventory}`,
    };
}
function describeDrift(report) {
    const severity = (0,drift/* findWorstCluster */.b)(report.plan)?.drift?.severity;
    if (severity === undefined)
        return null;
    const servers = report.plan.clusters.flatMap((cluster) => cluster.drift?.servers ?? []);
    const closing = `After a repair by hand, run ${(0,option_names/* commandFor */.Fw)('drift')} to check again and close this issue.`;
    return { ...(0,publish/* renderIssue */.yi)({ ...report, fitness: new Map() }, (0,manual/* messagesUrl */._j)(), [closing]), severity, servers };
}


/***/ })

};
