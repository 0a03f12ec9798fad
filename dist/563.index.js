export const id = 563;
export const ids = [563];
export const modules = {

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


/***/ })

};
