export const id = 255;
export const ids = [255];
export const modules = {

/***/ 39255:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   download: () => (/* binding */ download)
/* harmony export */ });
/* harmony import */ var node_events__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(78474);
/* harmony import */ var node_http__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(37067);
/* harmony import */ var node_https__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(44708);
/* harmony import */ var _actions_http_client_lib_proxy__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(19783);
/* harmony import */ var _adapters_os_running_time_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(92432);
/* harmony import */ var _adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(95070);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(32789);
/* harmony import */ var _core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(19209);
/* harmony import */ var _core_text_sizes_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(81513);
/* harmony import */ var _remote_redact_secrets_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(53306);
var __addDisposableResource = (undefined && undefined.__addDisposableResource) || function (env, value, async) {
    if (value !== null && value !== void 0) {
        if (typeof value !== "object" && typeof value !== "function") throw new TypeError("Object expected.");
        var dispose, inner;
        if (async) {
            if (!Symbol.asyncDispose) throw new TypeError("Symbol.asyncDispose is not defined.");
            dispose = value[Symbol.asyncDispose];
        }
        if (dispose === void 0) {
            if (!Symbol.dispose) throw new TypeError("Symbol.dispose is not defined.");
            dispose = value[Symbol.dispose];
            if (async) inner = dispose;
        }
        if (typeof dispose !== "function") throw new TypeError("Object not disposable.");
        if (inner) dispose = function() { try { inner.call(this); } catch (e) { return Promise.reject(e); } };
        env.stack.push({ value: value, dispose: dispose, async: async });
    }
    else if (async) {
        env.stack.push({ async: true });
    }
    return value;
};
var __disposeResources = (undefined && undefined.__disposeResources) || (function (SuppressedError) {
    return function (env) {
        function fail(e) {
            env.error = env.hasError ? new SuppressedError(e, env.error, "An error was suppressed during disposal.") : e;
            env.hasError = true;
        }
        var r, s = 0;
        function next() {
            while (r = env.stack.pop()) {
                try {
                    if (!r.async && s === 1) return s = 0, env.stack.push(r), Promise.resolve().then(next);
                    if (r.dispose) {
                        var result = r.dispose.call(r.value);
                        if (r.async) return s |= 2, Promise.resolve(result).then(next, function(e) { fail(e); return next(); });
                    }
                    else s |= 1;
                }
                catch (e) {
                    fail(e);
                }
            }
            if (s === 1) return env.hasError ? Promise.reject(env.error) : Promise.resolve();
            if (env.hasError) throw env.error;
        }
        return next();
    };
})(typeof SuppressedError === "function" ? SuppressedError : function (error, suppressed, message) {
    var e = new Error(message);
    return e.name = "SuppressedError", e.error = error, e.suppressed = suppressed, e;
});










const IDLE_SECONDS = 60;
const TOTAL_SECONDS = 1800;
const MAX_PAUSE_SECONDS = 60;
const MAX_REDIRECTS = 20;
const REDIRECTS = new Set([301, 302, 303, 307, 308]);
async function download(url, options) {
    const { totalSeconds = TOTAL_SECONDS } = options;
    const { signal: deadline, cancel } = (0,_adapters_os_running_time_js__WEBPACK_IMPORTED_MODULE_6__/* .runningTimeout */ .X2)(totalSeconds);
    const signal = options.signal === undefined ? deadline : AbortSignal.any([deadline, options.signal]);
    const attempt = async () => signal.aborted ? { why: 'was not requested' } : followRedirects(new URL(url), options, signal);
    const schedule = (0,_adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_4__/* .retryForAMinute */ .vq)({ sleep: options.sleep ?? (0,_adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_4__/* .realSleep */ .uk)(signal), signal });
    const result = await (0,_adapters_os_wait_js__WEBPACK_IMPORTED_MODULE_4__/* .waitFor */ .fm)(attempt, {
        ...schedule,
        pauseSeconds: (last, count) => Math.max(schedule.pauseSeconds(last, count), readRequestedPause(last)),
        until: (last) => Buffer.isBuffer(last) || !last.isTransient,
    }).finally(cancel);
    if (Buffer.isBuffer(result))
        return (0,_core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .known */ .eO)(result);
    if (!signal.aborted)
        return (result.isTransient ? _core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .outage */ .Qe : _core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .unknown */ .L5)(`${url} ${result.why}`);
    const cause = deadline.aborted ? `it took more than ${totalSeconds} seconds` : 'the run was cancelled';
    return (0,_core_state_observed_known_js__WEBPACK_IMPORTED_MODULE_7__/* .unknown */ .L5)(`${url} could not be downloaded: ${cause}`);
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
        return { why: `could not be downloaded: ${(0,_remote_redact_secrets_js__WEBPACK_IMPORTED_MODULE_5__/* .redactSecrets */ .fp)((0,_core_messages_errors_js__WEBPACK_IMPORTED_MODULE_8__/* .messageOf */ .bD)(cause))}`, isTransient: true };
    }
}
async function get(url, { maxBytes, idleSeconds = IDLE_SECONDS }, signal) {
    const env_1 = { stack: [], error: void 0, hasError: false };
    try {
        const client = url.protocol === 'https:' ? node_https__WEBPACK_IMPORTED_MODULE_2__ : node_http__WEBPACK_IMPORTED_MODULE_1__;
        const proxy = (0,_actions_http_client_lib_proxy__WEBPACK_IMPORTED_MODULE_3__/* .getProxyUrl */ .s)(url)?.href;
        const agent = new client.Agent({ proxyEnv: { HTTP_PROXY: proxy, HTTPS_PROXY: proxy }, timeout: idleSeconds * 1000 });
        const request = client.get(url, { agent, headers: { 'user-agent': 'fleet-role' } });
        const { promise: ended, reject: end } = Promise.withResolvers();
        request.on('error', end);
        const _listener = __addDisposableResource(env_1, (0,node_events__WEBPACK_IMPORTED_MODULE_0__.addAbortListener)(signal, () => end(signal.reason)), false);
        const idle = __addDisposableResource(env_1, setTimeout(() => end(new Error(`nothing arrived for ${idleSeconds} seconds`)), idleSeconds * 1000), false);
        const receive = async () => {
            const [response] = (await (0,node_events__WEBPACK_IMPORTED_MODULE_0__.once)(request, 'response'));
            const { statusCode = 0, headers } = response;
            if (REDIRECTS.has(statusCode) && headers.location)
                return new URL(headers.location, url);
            if (statusCode !== 200) {
                const isTransient = statusCode === 429 || statusCode >= 500;
                return { why: `returned HTTP ${statusCode}`, isTransient, retryAfter: headers['retry-after'] ?? '' };
            }
            const chunks = [];
            let size = 0;
            for await (const chunk of response) {
                idle.refresh();
                size += chunk.length;
                if (size > maxBytes)
                    return { why: `is larger than ${(0,_core_text_sizes_js__WEBPACK_IMPORTED_MODULE_9__/* .formatBytes */ .z)(maxBytes)}` };
                chunks.push(chunk);
            }
            return Buffer.concat(chunks);
        };
        return await Promise.race([receive(), ended]).finally(() => request.destroy());
    }
    catch (e_1) {
        env_1.error = e_1;
        env_1.hasError = true;
    }
    finally {
        __disposeResources(env_1);
    }
}


/***/ }),

/***/ 19783:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   s: () => (/* binding */ getProxyUrl)
/* harmony export */ });
/* unused harmony export checkBypass */
function getProxyUrl(reqUrl) {
    const usingSsl = reqUrl.protocol === 'https:';
    if (checkBypass(reqUrl)) {
        return undefined;
    }
    const proxyVar = (() => {
        if (usingSsl) {
            return process.env['https_proxy'] || process.env['HTTPS_PROXY'];
        }
        else {
            return process.env['http_proxy'] || process.env['HTTP_PROXY'];
        }
    })();
    if (proxyVar) {
        try {
            return new DecodedURL(proxyVar);
        }
        catch (_a) {
            if (!proxyVar.startsWith('http://') && !proxyVar.startsWith('https://'))
                return new DecodedURL(`http://${proxyVar}`);
        }
    }
    else {
        return undefined;
    }
}
function checkBypass(reqUrl) {
    if (!reqUrl.hostname) {
        return false;
    }
    const reqHost = reqUrl.hostname;
    if (isLoopbackAddress(reqHost)) {
        return true;
    }
    const noProxy = process.env['no_proxy'] || process.env['NO_PROXY'] || '';
    if (!noProxy) {
        return false;
    }
    // Determine the request port
    let reqPort;
    if (reqUrl.port) {
        reqPort = Number(reqUrl.port);
    }
    else if (reqUrl.protocol === 'http:') {
        reqPort = 80;
    }
    else if (reqUrl.protocol === 'https:') {
        reqPort = 443;
    }
    // Format the request hostname and hostname with port
    const upperReqHosts = [reqUrl.hostname.toUpperCase()];
    if (typeof reqPort === 'number') {
        upperReqHosts.push(`${upperReqHosts[0]}:${reqPort}`);
    }
    // Compare request host against noproxy
    for (const upperNoProxyItem of noProxy
        .split(',')
        .map(x => x.trim().toUpperCase())
        .filter(x => x)) {
        if (upperNoProxyItem === '*' ||
            upperReqHosts.some(x => x === upperNoProxyItem ||
                x.endsWith(`.${upperNoProxyItem}`) ||
                (upperNoProxyItem.startsWith('.') &&
                    x.endsWith(`${upperNoProxyItem}`)))) {
            return true;
        }
    }
    return false;
}
function isLoopbackAddress(host) {
    const hostLower = host.toLowerCase();
    return (hostLower === 'localhost' ||
        hostLower.startsWith('127.') ||
        hostLower.startsWith('[::1]') ||
        hostLower.startsWith('[0:0:0:0:0:0:0:1]'));
}
class DecodedURL extends URL {
    constructor(url, base) {
        super(url, base);
        this._decodedUsername = decodeURIComponent(super.username);
        this._decodedPassword = decodeURIComponent(super.password);
    }
    get username() {
        return this._decodedUsername;
    }
    get password() {
        return this._decodedPassword;
    }
}
//# sourceMappingURL=proxy.js.map

/***/ })

};
