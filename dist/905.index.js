export const id = 905;
export const ids = [905];
export const modules = {

/***/ 64905:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   runAction: () => (/* binding */ runAction)
/* harmony export */ });
/* harmony import */ var _actions_core__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(54317);
/* harmony import */ var _adapters_github_toolkit_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(69636);
/* harmony import */ var _adapters_github_urls_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(42670);
/* harmony import */ var _core_messages_manual_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(24604);
/* harmony import */ var _core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(70458);
/* harmony import */ var _core_operations_command_properties_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(79785);
/* harmony import */ var _state_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(62287);







async function runAction() {
    await (0,_adapters_github_toolkit_js__WEBPACK_IMPORTED_MODULE_6__/* .loadToolkit */ .fl)();
    (0,_core_messages_manual_js__WEBPACK_IMPORTED_MODULE_2__/* .setManualRoot */ .Zk)((0,_adapters_github_urls_js__WEBPACK_IMPORTED_MODULE_1__/* .actionFilesUrl */ .JJ)(process.env) ?? (0,_adapters_github_urls_js__WEBPACK_IMPORTED_MODULE_1__/* .releaseFilesUrl */ .AA)() ?? '');
    (0,_core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_3__/* .setWorkflow */ .yX)(readWorkflow());
    const secretFiles = [];
    const { invoke } = await Promise.all(/* import() */[__webpack_require__.e(288), __webpack_require__.e(633), __webpack_require__.e(985)]).then(__webpack_require__.bind(__webpack_require__, 63985));
    return invoke({
        readInput: _actions_core__WEBPACK_IMPORTED_MODULE_0__.getInput,
        givenInputs: Object.keys(process.env).flatMap((name) => /^INPUT_(.+)/.exec(name)?.[1]?.toLowerCase() ?? []),
        onSecretFiles(paths) {
            secretFiles.push(...paths);
            (0,_state_js__WEBPACK_IMPORTED_MODULE_5__/* .saveState */ .L)(_state_js__WEBPACK_IMPORTED_MODULE_5__/* .STATE */ .c.secretFiles, JSON.stringify(secretFiles));
        },
        onCheckRun: (open) => (0,_state_js__WEBPACK_IMPORTED_MODULE_5__/* .saveState */ .L)(_state_js__WEBPACK_IMPORTED_MODULE_5__/* .STATE */ .c.checkRun, open === null ? '' : JSON.stringify(open)),
    });
}
function readWorkflow() {
    const urls = (0,_adapters_github_urls_js__WEBPACK_IMPORTED_MODULE_1__/* .workflowUrls */ .C1)(process.env);
    const mode = _core_operations_command_properties_js__WEBPACK_IMPORTED_MODULE_4__/* .MODES */ .FN.find((each) => each === _actions_core__WEBPACK_IMPORTED_MODULE_0__.getInput('mode'));
    const run = mode !== undefined && (0,_core_operations_command_properties_js__WEBPACK_IMPORTED_MODULE_4__/* .changesHosts */ .HL)(mode) ? { mode, host: _actions_core__WEBPACK_IMPORTED_MODULE_0__.getInput('host') } : _core_messages_workflow_form_js__WEBPACK_IMPORTED_MODULE_3__/* .APPLY_RUN */ .t8;
    return urls && { ...urls, run };
}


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


/***/ })

};
