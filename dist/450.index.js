export const id = 450;
export const ids = [450];
export const modules = {

/***/ 45242:
/***/ ((__webpack_module__, __webpack_exports__, __webpack_require__) => {

__webpack_require__.a(__webpack_module__, async (__webpack_handle_async_dependencies__, __webpack_async_result__) => { try {
__webpack_require__.r(__webpack_exports__);
/* harmony import */ var _actions_core__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(54317);
/* harmony import */ var _adapters_github_abandoned_check_run_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(65419);
/* harmony import */ var _adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(64800);
/* harmony import */ var _adapters_github_toolkit_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(69636);
/* harmony import */ var _adapters_os_remove_directory_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(60469);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(32789);
/* harmony import */ var _core_settings_secret_inputs_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(38763);
/* harmony import */ var _state_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(62287);








async function cleanUp() {
    for (const secret of (0,_core_settings_secret_inputs_js__WEBPACK_IMPORTED_MODULE_5__/* .listSecretInputs */ .Q)(_actions_core__WEBPACK_IMPORTED_MODULE_0__.getInput))
        (0,_adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_2__/* .maskSecret */ .$l)(secret);
    const logger = (0,_adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_2__/* .processLogger */ .k0)();
    for (const path of JSON.parse(_actions_core__WEBPACK_IMPORTED_MODULE_0__.getState(_state_js__WEBPACK_IMPORTED_MODULE_4__/* .STATE */ .c.secretFiles) || '[]')) {
        try {
            await (0,_adapters_os_remove_directory_js__WEBPACK_IMPORTED_MODULE_3__/* .removeDirectory */ .q)(path);
        }
        catch (error) {
            logger.warning(`Cannot remove ${path}: ${(0,_core_messages_errors_js__WEBPACK_IMPORTED_MODULE_6__/* .messageOf */ .bD)(error)}. Delete it from the runner manually.`);
        }
    }
    const checkRun = _actions_core__WEBPACK_IMPORTED_MODULE_0__.getState(_state_js__WEBPACK_IMPORTED_MODULE_4__/* .STATE */ .c.checkRun);
    if (checkRun === '')
        return;
    const { connectGitHub } = await Promise.all(/* import() */[__webpack_require__.e(239), __webpack_require__.e(563)]).then(__webpack_require__.bind(__webpack_require__, 22563));
    await (0,_adapters_github_abandoned_check_run_js__WEBPACK_IMPORTED_MODULE_1__/* .closeAbandonedCheckRun */ ._)(connectGitHub(_actions_core__WEBPACK_IMPORTED_MODULE_0__.getInput('token'), { logger }), JSON.parse(checkRun), logger);
}
for (const stream of [process.stdout, process.stderr])
    stream.on('error', () => { });
await (0,_adapters_github_toolkit_js__WEBPACK_IMPORTED_MODULE_7__/* .loadToolkit */ .fl)();
await cleanUp();

__webpack_async_result__();
} catch(e) { __webpack_async_result__(e); } }, 1);

/***/ }),

/***/ 62287:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   L: () => (/* binding */ saveState),
/* harmony export */   c: () => (/* binding */ STATE)
/* harmony export */ });
/* harmony import */ var _actions_core__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(54317);

const STATE = { secretFiles: 'secret-files', checkRun: 'check-run' };
function saveState(name, value) {
    if (process.env.GITHUB_STATE)
        _actions_core__WEBPACK_IMPORTED_MODULE_0__.saveState(name, value);
}


/***/ }),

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

/***/ 12008:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   GZ: () => (/* binding */ isDenied),
/* harmony export */   gg: () => (/* binding */ describeApiError),
/* harmony export */   hB: () => (/* binding */ needing)
/* harmony export */ });
/* harmony import */ var _core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(38758);
/* harmony import */ var _rate_limit_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(29860);


function isDenied(error) {
    return [401, 403, 404].includes(error.status ?? 0) && !(0,_rate_limit_js__WEBPACK_IMPORTED_MODULE_1__/* .isRateLimit */ .a)(error);
}
function describeApiError(error, permission) {
    const detail = error.message ?? String(error);
    if ((0,_rate_limit_js__WEBPACK_IMPORTED_MODULE_1__/* .isRateLimit */ .a)(error))
        return `GitHub's rate limit was exceeded (${detail}). Retry later.`;
    if (isDenied(error)) {
        return `GitHub denied access (${detail}). Add "permissions: ${permission}" to the job and use github.token as the ${(0,_core_messages_option_names_js__WEBPACK_IMPORTED_MODULE_0__/* .option */ .uK)('token')}. Pull requests from a fork get a read-only token.`;
    }
    return `${detail}.`;
}
function needing(permission) {
    return (error) => {
        throw new Error(describeApiError(error, permission));
    };
}


/***/ }),

/***/ 29860:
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

/***/ 60469:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   q: () => (/* binding */ removeDirectory)
/* harmony export */ });
/* harmony import */ var node_fs_promises__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(51455);

function removeDirectory(path) {
    return (0,node_fs_promises__WEBPACK_IMPORTED_MODULE_0__.rm)(path, { recursive: true, force: true, maxRetries: 3 });
}


/***/ }),

/***/ 38763:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   Q: () => (/* binding */ listSecretInputs)
/* harmony export */ });
function listSecretInputs(read) {
    const secrets = ['token', 'vault-password', 'become-password', 'ssh-private-key']
        .map(read)
        .filter((secret) => secret.trim() !== '');
    const lines = secrets.flatMap((secret) => secret.split(/\r?\n/)).map((line) => line.trim());
    return [...new Set([...secrets, ...lines.filter((line) => line.length >= 8 && !line.startsWith('-----'))])];
}


/***/ }),

/***/ 95637:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   fj: () => (/* binding */ join),
/* harmony export */   hD: () => (/* binding */ quote),
/* harmony export */   lD: () => (/* binding */ split)
/* harmony export */ });


/*
  Port of a subset of the features of CPython's shlex module, which provides a
  shell-like lexer. Original code by Eric S. Raymond and other contributors.
*/

class Shlexer {
  constructor (string) {
    this.i = 0
    this.string = string

    /**
     * Characters that will be considered whitespace and skipped. Whitespace
     * bounds tokens. By default, includes space, tab, linefeed and carriage
     * return.
     */
    this.whitespace = ' \t\r\n'

    /**
     * Characters that will be considered string quotes. The token accumulates
     * until the same quote is encountered again (thus, different quote types
     * protect each other as in the shell.) By default, includes ASCII single
     * and double quotes.
     */
    this.quotes = `'"`

    /**
     * Characters that will be considered as escape. Just `\` by default.
     */
    this.escapes = '\\'

    /**
     * The subset of quote types that allow escaped characters. Just `"` by default.
     */
    this.escapedQuotes = '"'

    /**
     * Whether to support ANSI C-style $'' quotes
     * https://www.gnu.org/software/bash/manual/html_node/ANSI_002dC-Quoting.html
     */
    this.ansiCQuotes = true

    /**
     * Whether to support localized $"" quotes
     * https://www.gnu.org/software/bash/manual/html_node/Locale-Translation.html
     *
     * The behavior is as if the current locale is set to C or POSIX, i.e., the
     * contents are not translated.
     */
    this.localeQuotes = true

    this.debug = false
  }

  readChar () {
    return this.string.charAt(this.i++)
  }

  processEscapes (string, quote, isAnsiCQuote) {
    if (!isAnsiCQuote && !this.escapedQuotes.includes(quote)) {
      // This quote type doesn't support escape sequences
      return string
    }

    // We need to form a regex that matches any of the escape characters,
    // without interpreting any of the characters as a regex special character.
    const anyEscape = '[' + this.escapes.replace(/(.)/g, '\\$1') + ']'

    // In regular quoted strings, we can only escape an escape character, and
    // the quote character itself.
    if (!isAnsiCQuote && this.escapedQuotes.includes(quote)) {
      const re = new RegExp(
        anyEscape + '(' + anyEscape + '|\\' + quote + ')', 'g')
      return string.replace(re, '$1')
    }

    // ANSI C quoted strings support a wide variety of escape sequences
    if (isAnsiCQuote) {
      const patterns = {
        // Literal characters
        '([\\\\\'"?])': (x) => x,

        // Non-printable ASCII characters
        'a': () => '\x07',
        'b': () => '\x08',
        '[eE]': () => '\x1b',
        'f': () => '\x0c',
        'n': () => '\x0a',
        'r': () => '\x0d',
        't': () => '\x09',
        'v': () => '\x0b',

        // Octal bytes
        '([0-7]{1,3})': (x) => String.fromCharCode(parseInt(x, 8) & 0xff),

        // Hexadecimal bytes
        'x([0-9a-fA-F]{1,2})': (x) => String.fromCharCode(parseInt(x, 16)),

        // Unicode escapes
        'u([0-9a-fA-F]{1,4})': (x) => String.fromCharCode(parseInt(x, 16)),
        'U([0-9a-fA-F]{1,8})': (x) => {
          const codePoint = parseInt(x, 16)
          if (codePoint > 0x10ffff) { return String.fromCharCode(codePoint) }
          return String.fromCodePoint(codePoint)
        },

        // Control characters
        // https://en.wikipedia.org/wiki/Control_character#How_control_characters_map_to_keyboards
        'c(.)': (x) => {
          if (x === '?') {
            return '\x7f'
          } else if (x === '@') {
            return '\x00'
          } else {
            return String.fromCharCode(x.charCodeAt(0) & 31)
          }
        }
      }

      // Construct an uber-RegEx that catches all of the above pattern
      const re = new RegExp(
        anyEscape + '(' + Object.keys(patterns).join('|') + ')', 'g')

      // For each match, figure out which subpattern matched, and apply the
      // corresponding function
      return string.replace(re, function (m, p1) {
        for (const matched in patterns) {
          const mm = new RegExp('^' + matched + '$').exec(p1)
          if (mm === null) {
            continue
          }

          return patterns[matched].apply(null, mm.slice(1))
        }
      })
    }

    // Should not get here
    return undefined
  }

  * [Symbol.iterator] () {
    let inQuote = false
    let inDollarQuote = false
    let escaped = false
    let afterDollar = false
    let quoteStart = 0 // where the current quoted string starts in the token
    let token

    if (this.debug) {
      console.log('full input:', '>' + this.string + '<')
    }

    while (true) {
      const pos = this.i
      const char = this.readChar()

      if (this.debug) {
        console.log(
          'position:', pos,
          'input:', '>' + char + '<',
          'accumulated:', token,
          'inQuote:', inQuote,
          'inDollarQuote:', inDollarQuote,
          'afterDollar:', afterDollar,
          'escaped:', escaped
        )
      }

      // Ran out of characters, we're done
      if (char === '') {
        if (inQuote) { throw new Error('Got EOF while in a quoted string') }
        if (escaped) { throw new Error('Got EOF while in an escape sequence') }
        if (token !== undefined) { yield token }
        return
      }

      // We were in an escape sequence, complete it
      if (escaped) {
        if (char === '\n') {
          // An escaped newline just means to continue the command on the next
          // line. We just need to ignore it.
        } else if (inQuote) {
          // If we are in a quote, just accumulate the whole escape sequence,
          // as we will interpret escape sequences later.
          token = (token || '') + escaped + char
        } else {
          // Just use the literal character
          afterDollar = false
          token = (token || '') + char
        }

        escaped = false
        continue
      }

      if (this.escapes.includes(char)) {
        if (!inQuote || inDollarQuote !== false || this.escapedQuotes.includes(inQuote)) {
          // We encountered an escape character, which is going to affect how
          // we treat the next character.
          escaped = char
          continue
        } else {
          // This string type doesn't use escape characters. Ignore for now.
        }
      }

      // We were in a string
      if (inQuote !== false) {
        // String is finished. Don't grab the quote character.
        if (char === inQuote) {
          // Only interpret escapes inside this quoted string. The text before
          // it in the same token has already been processed.
          token = token.slice(0, quoteStart) + this.processEscapes(
            token.slice(quoteStart), inQuote, inDollarQuote === '\'')
          inQuote = false
          inDollarQuote = false
          continue
        }

        // String isn't finished yet, accumulate the character
        token = (token || '') + char
        continue
      }

      // This is the start of a new string, don't accumulate the quotation mark
      if (this.quotes.includes(char)) {
        inQuote = char
        if (afterDollar) {
          afterDollar = false
          if (char === '\'' && !this.ansiCQuotes) {
            // Feature not enabled
          } else if (char === '"' && !this.localeQuotes) {
            // Feature not enabled
          } else {
            inDollarQuote = char
          }
        }

        token = (token || '') // fixes blank string

        if (inDollarQuote !== false) {
          // Drop the opening $ we captured before
          token = token.slice(0, -1)
        }

        quoteStart = token.length
        continue
      }

      // An unescaped dollar sign can introduce an ANSI C or localized string
      afterDollar = char === '$'

      // This is whitespace, so yield the token if we have one
      if (this.whitespace.includes(char)) {
        if (token !== undefined) { yield token }
        token = undefined
        continue
      }

      // Otherwise, accumulate the character
      token = (token || '') + char
    }
  }
}


/**
 * Splits a given string using shell-like syntax. This function is the inverse
 * of shlex.join().
 *
 * @param {String} s String to split.
 * @returns {String[]}
 */
function split (s) {
  return Array.from(new Shlexer(s))
}

/**
 * Escapes a potentially shell-unsafe string using quotes.
 *
 * @param {String} s String to quote
 * @returns {String}
 */
function quote (s) {
  if (s === '') { return '\'\'' }

  const unsafeRe = /[^\w@%\-+=:,./]/
  if (!unsafeRe.test(s)) { return s }

  return ('\'' + s.replace(/('+)/g, '\'"$1"\'') + '\'').replace(/^''|''$/g, '')
}


/**
 * Concatenate the tokens of the list args and return a string. This function
 * is the inverse of shlex.split().
 *
 * The returned value is shell-escaped to protect against injection
 * vulnerabilities (see shlex.quote()).
 *
 * @param {String[]} args List of args to join
 * @returns {String}
 */
function join (args) {
  if (!Array.isArray(args)) {
    throw new TypeError("args should be an array")
  }
  return args.map(quote).join(" ")
}


/***/ })

};
