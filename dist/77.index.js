export const id = 77;
export const ids = [77];
export const modules = {

/***/ 31448:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  runAction: () => (/* binding */ runAction)
});

// EXTERNAL MODULE: ./node_modules/@actions/core/lib/core.js + 9 modules
var core = __webpack_require__(54317);
// EXTERNAL MODULE: ./lib/github/toolkit.js
var toolkit = __webpack_require__(27785);
// EXTERNAL MODULE: ./lib/github/urls.js
var github_urls = __webpack_require__(72401);
// EXTERNAL MODULE: ./lib/messages/manual.js
var manual = __webpack_require__(16812);
// EXTERNAL MODULE: ./lib/messages/workflow-form.js
var workflow_form = __webpack_require__(40906);
// EXTERNAL MODULE: ./lib/operations/command-properties.js
var command_properties = __webpack_require__(18297);
// EXTERNAL MODULE: ./lib/github/check-run.js
var check_run = __webpack_require__(56255);
// EXTERNAL MODULE: ./lib/github/logger.js
var github_logger = __webpack_require__(16067);
// EXTERNAL MODULE: ./lib/messages/errors.js
var errors = __webpack_require__(14853);
// EXTERNAL MODULE: ./lib/settings/settings.js + 1 modules
var settings = __webpack_require__(96955);
// EXTERNAL MODULE: ./lib/system/remove-directory.js
var remove_directory = __webpack_require__(26555);
;// CONCATENATED MODULE: ./lib/action/state.js

const STATE = { mainRan: 'main-ran', secretFiles: 'secret-files', checkRun: 'check-run' };
function saveState(name, value) {
    if (process.env.GITHUB_STATE)
        core.saveState(name, value);
}

;// CONCATENATED MODULE: ./lib/action/post.js







async function cleanUp() {
    for (const secret of (0,settings/* listSecretInputs */.Q1)(core.getInput))
        (0,github_logger/* maskSecret */.$l)(secret);
    const logger = (0,github_logger/* processLogger */.k0)();
    for (const path of JSON.parse(core.getState(STATE.secretFiles) || '[]')) {
        try {
            await (0,remove_directory/* removeDirectory */.q)(path);
        }
        catch (error) {
            logger.warning(`Cannot remove ${path}: ${(0,errors/* messageOf */.bD)(error)}. Delete it from the runner manually.`);
        }
    }
    const checkRun = core.getState(STATE.checkRun);
    if (checkRun === '')
        return;
    const { connectGitHub } = await Promise.all(/* import() */[__webpack_require__.e(239), __webpack_require__.e(636)]).then(__webpack_require__.bind(__webpack_require__, 70636));
    await (0,check_run/* closeAbandonedCheckRun */._)(connectGitHub(core.getInput('token'), { logger }), JSON.parse(checkRun), logger);
}

;// CONCATENATED MODULE: ./lib/action/main.js








async function runAction() {
    await (0,toolkit/* loadToolkit */.fl)();
    if (core.getState(STATE.mainRan) !== '') {
        await cleanUp();
        return 0;
    }
    saveState(STATE.mainRan, 'true');
    (0,manual/* setManualRoot */.Zk)((0,github_urls/* actionFilesUrl */.JJ)(process.env) ?? (0,github_urls/* releaseFilesUrl */.AA)() ?? '');
    (0,workflow_form/* setWorkflow */.yX)(readWorkflow());
    const secretFiles = [];
    const { invoke } = await Promise.all(/* import() */[__webpack_require__.e(543), __webpack_require__.e(97)]).then(__webpack_require__.bind(__webpack_require__, 69097));
    return invoke({
        readInput: core.getInput,
        onSecretFiles(paths) {
            secretFiles.push(...paths);
            saveState(STATE.secretFiles, JSON.stringify(secretFiles));
        },
        onCheckRun: (open) => saveState(STATE.checkRun, open === null ? '' : JSON.stringify(open)),
    });
}
function readWorkflow() {
    const urls = (0,github_urls/* workflowUrls */.C1)(process.env);
    const mode = command_properties/* MODES */.FN.find((each) => each === core.getInput('mode'));
    const run = mode !== undefined && (0,command_properties/* changesHosts */.HL)(mode) ? { mode, host: core.getInput('host') } : workflow_form/* APPLY_RUN */.t8;
    return urls && { ...urls, run };
}


/***/ }),

/***/ 56255:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   E: () => (/* binding */ CheckRun),
/* harmony export */   _: () => (/* binding */ closeAbandonedCheckRun)
/* harmony export */ });
/* harmony import */ var _api_errors_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95291);
/* harmony import */ var _lost_runs_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(73996);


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
                await completeCheckRun(this.#github, { owner, repo, id }, 'cancelled', output, this.#logger);
        }
    }
    #listMarkedRuns() {
        return (0,_lost_runs_js__WEBPACK_IMPORTED_MODULE_1__/* .listMarkedRuns */ .Lc)(this.#github, { ...this.#target, appId: this.appId }, this.#logger);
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
            this.#creationDenied = this.#id === null && (0,_api_errors_js__WEBPACK_IMPORTED_MODULE_0__/* .isDenied */ .G)(error);
            const problem = this.#id === null ? 'Cannot create the check run' : 'Cannot update the check run';
            this.#logger.notice(`${problem}. See the job summary for the report. ${(0,_api_errors_js__WEBPACK_IMPORTED_MODULE_0__/* .describeApiError */ .g)(error, 'checks: write')}`);
            return false;
        }
    }
}
async function closeAbandonedCheckRun(github, { owner, repo, id, outcome }, logger) {
    const { conclusion, title } = outcome ?? { conclusion: 'cancelled', title: 'The run was interrupted' };
    const summary = outcome === undefined
        ? 'The run ended without a report, and may have left a node cordoned or stopped. Check the job log, then run the workflow again. It observes every host and performs the remaining steps.'
        : 'The report could not be sent to this check run. See the job summary and log.';
    await completeCheckRun(github, { owner, repo, id }, conclusion, { title, summary }, logger);
}
async function completeCheckRun(github, { owner, repo, id }, conclusion, output, logger) {
    try {
        const body = { status: 'completed', conclusion, output: toApiOutput(output) };
        await github.rest.checks.update({ owner, repo, check_run_id: id, ...body });
    }
    catch (error) {
        logger.notice(`Cannot close check run ${id}. ${(0,_api_errors_js__WEBPACK_IMPORTED_MODULE_0__/* .describeApiError */ .g)(error, 'checks: write')}`);
    }
}
function toApiOutput(output, annotations = []) {
    return {
        ...output,
        annotations: annotations.map(({ path, line, level, title, message }) => {
            return { path, start_line: line, end_line: line, annotation_level: level, title, message };
        }),
    };
}


/***/ }),

/***/ 39138:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  nq: () => (/* binding */ Vault)
});

// UNUSED EXPORTS: hexlify, pkcs7, unhexlify

// EXTERNAL MODULE: external "util"
var external_util_ = __webpack_require__(39023);
// EXTERNAL MODULE: external "crypto"
var external_crypto_ = __webpack_require__(76982);
;// CONCATENATED MODULE: ./node_modules/ansible-vault/src/binascii.js
/**
 * @license MIT
 * @copyright Copyright (c) 2014 Michał Budzyński (@michalbe)
 * @see https://github.com/michalbe/binascii
 * @see https://docs.python.org/2/library/binascii.html
 */

/**
 * @param {string} str
 * @returns {string}
 */
function hexlify(str) {
  let result = ''
  for (let i = 0, l = str.length; i < l; i++) {
    const digit = str.charCodeAt(i).toString(16)
    const padded = ('00' + digit).slice(-2)
    result += padded
  }
  return result
}

/**
 * @param {string} str
 * @returns {string}
 */
function unhexlify(str) {
  let result = ''
  for (var i = 0, l = str.length; i < l; i += 2) {
    result += String.fromCharCode(parseInt(str.slice(i, i + 2), 16))
  }
  return result
}

;// CONCATENATED MODULE: ./node_modules/ansible-vault/src/pkcs7.js
/**
 * pkcs7 pad
 * @param {number} messageLength
 * @param {number} blocksize
 * @returns {Buffer}
 */
function pad(messageLength, blocksize) {
  if (blocksize > 256) throw new Error("can't pad blocks larger 256 bytes")
  const padLength = blocksize - (messageLength % blocksize)
  return Buffer.alloc(padLength, Buffer.from([padLength]))
}

/**
 * pkcs7 unpad
 * @param {Buffer} padded
 * @param {number} blocksize
 * @returns {Buffer}
 */
function unpad(padded, blocksize) {
  let len = padded.length
  const byte = padded[len - 1]
  if (byte > blocksize) return padded
  for (let i = len - byte; i < len; i++) {
    if (padded[i] !== byte) {
      return padded
    }
  }
  return padded.subarray(0, len - byte)
}

;// CONCATENATED MODULE: ./node_modules/ansible-vault/src/index.js





const pbkdf2 = (0,external_util_.promisify)(external_crypto_.pbkdf2)

const HEADER = '$ANSIBLE_VAULT'
const AES256 = 'AES256'
const CIPHER = 'aes-256-ctr'
const DIGEST = 'sha256'

const PASSWORD = Symbol()

/**
 * @typedef DerivedKey
 * @property {Buffer} key
 * @property {Buffer} hmacKey
 * @property {Buffer} iv
 */

/**
 * @typedef Unpacked
 * @property {Buffer} salt
 * @property {Buffer} hmac
 * @property {Buffer} ciphertext
 */

class Vault {
  /**
   * @param {object} param0
   * @param {string} param0.password vault password
   */
  constructor({ password }) {
    this[PASSWORD] = password
  }

  /**
   * @private
   * @param {string} header
   * @returns {boolean|string} for 1.2 "id" and for 1.1 `true` if header is ok, otherwise false
   */
  _checkHeader(header) {
    if (!header) {
      return false
    }
    const [_header, version, cipher, id = true] = header.split(';')

    if (_header === HEADER && /^1\.[12]$/.test(version) && cipher === AES256) {
      return id
    }
    return false
  }

  /**
   * @private
   * @param {Buffer} key
   * @param {Buffer} ciphertext
   * @returns {Buffer}
   */
  _hmac(key, ciphertext) {
    const hmac = external_crypto_.createHmac(DIGEST, key)
    hmac.update(ciphertext)
    return hmac.digest()
  }

  /**
   * @private
   * @param {Buffer} salt
   * @returns {Promise<DerivedKey>}
   */
  async _derivedKey(salt) {
    if (!this[PASSWORD]) throw new Error('No password')

    const derivedKey = await pbkdf2(this[PASSWORD], salt, 10000, 80, DIGEST)
    return this._deriveKey(derivedKey)
  }

  /**
   * @private
   * @param {Buffer} salt
   * @returns {DerivedKey}
   */
  _derivedKeySync(salt) {
    if (!this[PASSWORD]) throw new Error('No password')

    const derivedKey = external_crypto_.pbkdf2Sync(
      this[PASSWORD],
      salt,
      10000,
      80,
      DIGEST
    )
    return this._deriveKey(derivedKey)
  }

  /**
   * @private
   * @param {Buffer} derivedKey
   * @returns {DerivedKey}
   */
  _deriveKey(derivedKey) {
    const key = derivedKey.subarray(0, 32)
    const hmacKey = derivedKey.subarray(32, 64)
    const iv = derivedKey.subarray(64, 80)
    return {
      key,
      hmacKey,
      iv
    }
  }

  /**
   * Encrypt `secret` text
   * @param {string} secret
   * @param {string} id
   * @returns {Promise<string>} encrypted string
   */
  async encrypt(secret, id) {
    const salt = external_crypto_.randomBytes(32)
    const derivedKey = await this._derivedKey(salt)
    return this._cipher(secret, id, salt, derivedKey)
  }

  /**
   * Synchronously encrypt `secret` text
   * @param {string} secret
   * @param {string} id
   * @returns {string} encrypted string
   */
  encryptSync(secret, id) {
    const salt = external_crypto_.randomBytes(32)
    const derivedKey = this._derivedKeySync(salt)
    return this._cipher(secret, id, salt, derivedKey)
  }

  /**
   * @private
   * @param {string} secret
   * @param {string} id
   * @param {Buffer} salt
   * @param {DerivedKey} derivedKey
   * @returns
   */
  _cipher(secret, id, salt, derivedKey) {
    const { key, hmacKey, iv } = derivedKey
    const cipherF = external_crypto_.createCipheriv(CIPHER, key, iv)
    const padded = Buffer.concat([
      Buffer.from(secret, 'utf-8'),
      pad(Buffer.from(secret, 'utf-8').length, 16)
    ])
    const ciphertext = Buffer.concat([cipherF.update(padded), cipherF.final()])

    const hmac = this._hmac(hmacKey, ciphertext)
    const hex = [salt, hmac, ciphertext]
      .map((buf) => buf.toString('hex'))
      .join('\n')
    return this._pack(id, hex)
  }

  /**
   * @private
   * @param {Unpacked} unpacked
   * @param {DerivedKey} derivedKey
   * @returns
   */
  _decipher(unpacked, derivedKey) {
    const { hmac, ciphertext } = unpacked
    const { key, hmacKey, iv } = derivedKey
    const hmacComp = this._hmac(hmacKey, ciphertext)

    if (Buffer.compare(hmacComp, hmac) !== 0)
      throw new Error('Integrity check failed')

    const cipherF = external_crypto_.createDecipheriv(CIPHER, key, iv)
    const buffer = unpad(
      Buffer.concat([cipherF.update(ciphertext), cipherF.final()]),
      16
    )

    return buffer.toString()
  }

  /**
   * @private
   * @param {string|undefined} id optional id
   * @param {string} hex hex encoded
   * @returns {string} ansible encoded secret
   */
  _pack(id, hex) {
    const header = id
      ? `${HEADER};1.2;${AES256};${id}\n`
      : `${HEADER};1.1;${AES256}\n`

    return (
      header +
      // @ts-expect-error
      hexlify(hex)
        .match(/.{1,80}/g)
        .join('\n')
    )
  }

  /**
   * @private
   * @param {string} vault
   * @param {string|undefined} id optional id
   * @returns {Unpacked|undefined}
   */
  _unpack(vault, id) {
    const [header, ...hexValues] = vault.split(/\r?\n/)

    const _id = this._checkHeader(header)
    if (!_id) throw new Error('Bad vault header')
    if (id && id !== _id) return // only decrypt if `id` is matching id in header

    const [salt, hmac, ciphertext] = unhexlify(hexValues.join(''))
      .split(/\r?\n/)
      .map((hex) => Buffer.from(hex, 'hex'))

    if (!salt || !hmac || !ciphertext) throw new Error('Invalid vault')

    return { salt, hmac, ciphertext }
  }

  /**
   * Decrypt vault
   * @param {string} vault
   * @param {string|undefined} id optional id
   * @returns {Promise<string|undefined>}
   */
  async decrypt(vault, id) {
    const unpacked = this._unpack(vault, id)
    if (!unpacked) return
    const { salt } = unpacked

    const derivedKey = await this._derivedKey(salt)
    return this._decipher(unpacked, derivedKey)
  }

  /**
   * Synchronously decrypt vault
   * @param {string} vault
   * @param {string|undefined} id optional id
   * @returns {string|undefined}
   */
  decryptSync(vault, id) {
    const unpacked = this._unpack(vault, id)
    if (!unpacked) return
    const { salt } = unpacked

    const derivedKey = this._derivedKeySync(salt)
    return this._decipher(unpacked, derivedKey)
  }
}




/***/ })

};
