export const id = 255;
export const ids = [255];
export const modules = {

/***/ 39255:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   download: () => (/* binding */ download)
/* harmony export */ });
/* harmony import */ var node_events__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(78474);
/* harmony import */ var _actions_http_client_lib_proxy__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(19783);
/* harmony import */ var undici8__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(72560);
/* harmony import */ var _adapters_os_running_time_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(92432);
/* harmony import */ var _adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(95070);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(32789);
/* harmony import */ var _core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(19209);
/* harmony import */ var _core_text_sizes_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(81513);








const IDLE_SECONDS = 60;
const TOTAL_SECONDS = 1800;
const MAX_PAUSE_SECONDS = 60;
const MAX_REDIRECTS = 20;
const REDIRECTS = new Set([301, 302, 303, 307, 308]);
async function download(url, options) {
    const { totalSeconds = TOTAL_SECONDS } = options;
    const { signal: deadline, cancel } = (0,_adapters_os_running_time_js__WEBPACK_IMPORTED_MODULE_4__/* .runningTimeout */ .X2)(totalSeconds);
    const signal = options.signal === undefined ? deadline : AbortSignal.any([deadline, options.signal]);
    const attempt = async () => signal.aborted ? { why: 'was not requested' } : followRedirects(new URL(url), options, signal);
    const schedule = (0,_adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_3__/* .retryForAMinute */ .vq)({ sleep: options.sleep ?? (0,_adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_3__/* .realSleep */ .uk)(signal), signal });
    const result = await (0,_adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_3__/* .waitFor */ .fm)(attempt, {
        ...schedule,
        pauseSeconds: (last, count) => Math.max(schedule.pauseSeconds(last, count), readRequestedPause(last)),
        until: (last) => Buffer.isBuffer(last) || !last.isTransient,
    }).finally(cancel);
    if (Buffer.isBuffer(result))
        return (0,_core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_5__/* .known */ .eO)(result);
    if (!signal.aborted)
        return (result.isTransient ? _core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_5__/* .outage */ .Qe : _core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_5__/* .unknown */ .L5)(`${url} ${result.why}`);
    const cause = deadline.aborted ? `it took more than ${totalSeconds} seconds` : 'the run was cancelled';
    return (0,_core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_5__/* .unknown */ .L5)(`${url} could not be downloaded: ${cause}`);
}
function readRequestedPause(result) {
    const { retryAfter = '' } = Buffer.isBuffer(result) ? {} : result;
    const requested = /^\d+$/.test(retryAfter) ? Number(retryAfter) : (Date.parse(retryAfter) - Date.now()) / 1000;
    return Math.min(requested || 0, MAX_PAUSE_SECONDS);
}
async function followRedirects(first, options, signal) {
    try {
        for (let url = first, redirects = 0; redirects <= MAX_REDIRECTS; redirects++) {
            const result = await get(url, options, signal);
            if (!(result instanceof URL))
                return result;
            if (result.protocol !== 'https:' && result.protocol !== url.protocol)
                return { why: 'redirects to a URL that is not https' };
            url = result;
        }
        return { why: `redirects more than ${MAX_REDIRECTS} times` };
    }
    catch (error) {
        const cause = error instanceof AggregateError ? error.errors[0] : error;
        return { why: `could not be downloaded: ${(0,_core_messages_errors_js__WEBPACK_IMPORTED_MODULE_6__/* .messageOf */ .bD)(cause)}`, isTransient: true };
    }
}
async function get(url, { maxBytes, idleSeconds = IDLE_SECONDS }, signal) {
    const { promise: ended, reject: end } = Promise.withResolvers();
    const dispatcher = dispatcherFor(url, end);
    const listener = (0,node_events__WEBPACK_IMPORTED_MODULE_0__.addAbortListener)(signal, () => end(signal.reason));
    const idle = setTimeout(() => end(new Error(`nothing arrived for ${idleSeconds} seconds`)), idleSeconds * 1000);
    const receive = async () => {
        const { statusCode, headers, body } = await (0,undici8__WEBPACK_IMPORTED_MODULE_2__/* .request */ .Em)(url, { dispatcher, headers: { 'user-agent': 'fleet-role' } });
        body.on('error', () => { });
        if (REDIRECTS.has(statusCode) && typeof headers.location === 'string')
            return new URL(headers.location, url);
        if (statusCode !== 200) {
            const isTransient = statusCode === 429 || statusCode >= 500;
            return { why: `returned HTTP ${statusCode}`, isTransient, retryAfter: String(headers['retry-after'] ?? '') };
        }
        const chunks = [];
        let size = 0;
        for await (const chunk of body) {
            idle.refresh();
            size += chunk.length;
            if (size > maxBytes)
                return { why: `is larger than ${(0,_core_text_sizes_js__WEBPACK_IMPORTED_MODULE_7__/* .formatBytes */ .z)(maxBytes)}` };
            chunks.push(chunk);
        }
        return Buffer.concat(chunks);
    };
    try {
        return await Promise.race([receive(), ended]);
    }
    finally {
        clearTimeout(idle);
        listener[Symbol.dispose]();
        await dispatcher.destroy();
    }
}
function dispatcherFor(url, onFailure) {
    const proxy = (0,_actions_http_client_lib_proxy__WEBPACK_IMPORTED_MODULE_1__/* .getProxyUrl */ .s)(url);
    if (!proxy?.hostname)
        return new undici8__WEBPACK_IMPORTED_MODULE_2__/* .Agent */ .g6({ allowH2: false });
    const login = `${proxy.username}:${proxy.password}`;
    return new undici8__WEBPACK_IMPORTED_MODULE_2__/* .ProxyAgent */ .kT({
        uri: proxy.origin,
        allowH2: false,
        proxyTunnel: true,
        ...(login !== ':' && { token: `Basic ${Buffer.from(login).toString('base64')}` }),
        clientFactory: (origin, options) => new undici8__WEBPACK_IMPORTED_MODULE_2__/* .Pool */ .bC(origin, options).on('disconnect', (_origin, _targets, error) => {
            if (error.code === 'UND_ERR_SOCKET')
                onFailure(new Error('the proxy closed the connection'));
        }),
    });
}


/***/ })

};
