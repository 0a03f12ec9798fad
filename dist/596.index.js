export const id = 596;
export const ids = [596];
export const modules = {

/***/ 99596:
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
;// CONCATENATED MODULE: ./lib/action/state.js

const STATE = { secretFiles: 'secret-files', checkRun: 'check-run' };
function saveState(name, value) {
    if (process.env.GITHUB_STATE)
        core.saveState(name, value);
}

;// CONCATENATED MODULE: ./lib/action/main.js







async function runAction() {
    await (0,toolkit/* loadToolkit */.fl)();
    (0,manual/* setManualRoot */.Zk)((0,github_urls/* actionFilesUrl */.JJ)(process.env) ?? (0,github_urls/* releaseFilesUrl */.AA)() ?? '');
    (0,workflow_form/* setWorkflow */.yX)(readWorkflow());
    const secretFiles = [];
    const { invoke } = await Promise.all(/* import() */[__webpack_require__.e(288), __webpack_require__.e(955), __webpack_require__.e(97)]).then(__webpack_require__.bind(__webpack_require__, 69097));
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


/***/ })

};
