export const id = 501;
export const ids = [501];
export const modules = {

/***/ 68053:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  D: () => (/* binding */ editBlocks)
});

// EXTERNAL MODULE: ./node_modules/diff/libesm/diff/base.js + 1 modules
var base = __webpack_require__(86311);
;// CONCATENATED MODULE: ./node_modules/diff/libesm/diff/line.js


class LineDiff extends base/* default */.A {
    constructor() {
        super(...arguments);
        this.tokenize = tokenize;
    }
    normalizeToken(token, options) {
        // Casing is normalized in super
        token = super.normalizeToken(token, options);
        // If we're ignoring whitespace, we need to normalise lines by stripping
        // whitespace before checking equality. (This has an annoying interaction
        // with newlineIsToken that requires special handling: if newlines get their
        // own token, then we DON'T want to trim the *newline* tokens down to empty
        // strings, since this would cause us to treat whitespace-only line content
        // as equal to a separator between lines, which would be weird and
        // inconsistent with the documented behavior of the options.)
        if (options.ignoreWhitespace) {
            if (!options.newlineIsToken || !token.includes('\n')) {
                token = token.trim();
            }
        }
        else if (options.ignoreNewlineAtEof && !options.newlineIsToken) {
            if (token.endsWith('\n')) {
                token = token.slice(0, -1);
            }
        }
        return token;
    }
}
const lineDiff = new LineDiff();
function diffLines(oldStr, newStr, options) {
    return lineDiff.diff(oldStr, newStr, options);
}
function diffTrimmedLines(oldStr, newStr, options) {
    options = generateOptions(options, { ignoreWhitespace: true });
    return lineDiff.diff(oldStr, newStr, options);
}
// Exported standalone so it can be used from jsonDiff too.
function tokenize(value, options) {
    if (options.stripTrailingCr) {
        // remove one \r before \n to match GNU diff's --strip-trailing-cr behavior
        value = value.replace(/\r\n/g, '\n');
    }
    if (options.newlineIsToken) {
        const tokens = value.split(/(\n|\r\n)/);
        // Ignore the final empty token that occurs if the string ends with a new line
        if (!tokens[tokens.length - 1]) {
            tokens.pop();
        }
        return tokens;
    }
    return value.match(/.*?\n|.+$/gs) || [];
}
//# sourceMappingURL=line.js.map
;// CONCATENATED MODULE: ./node_modules/diff/libesm/patch/create.js

/**
 * Returns true if the filename contains characters that require C-style
 * quoting (as used by Git and GNU diffutils in diff output), or if it
 * contains leading or trailing spaces (in which case GNU `diff -u`, though
 * not Git, will also quote the filename).
 */
function needsQuoting(s) {
    if (s.startsWith(' ') || s.endsWith(' ')) {
        return true;
    }
    for (let i = 0; i < s.length; i++) {
        if (s[i] < '\x20' || s[i] > '\x7e' || s[i] === '"' || s[i] === '\\') {
            return true;
        }
    }
    return false;
}
/**
 * C-style quotes a filename, encoding special characters as escape sequences
 * and non-ASCII bytes as octal escapes. This is the inverse of
 * `parseQuotedFileName` in parse.ts.
 *
 * Non-ASCII bytes are encoded as UTF-8 before being emitted as octal escapes.
 * This matches the behaviour of both Git and GNU diffutils, which always emit
 * UTF-8 octal escapes regardless of the underlying filesystem encoding (e.g.
 * Git for Windows converts from NTFS's UTF-16 to UTF-8 internally).
 *
 * If the filename doesn't need quoting, returns it as-is.
 */
function quoteFileNameIfNeeded(s) {
    if (!needsQuoting(s)) {
        return s;
    }
    let result = '"';
    const bytes = new TextEncoder().encode(s);
    let i = 0;
    while (i < bytes.length) {
        const b = bytes[i];
        // See https://en.wikipedia.org/wiki/Escape_sequences_in_C#Escape_sequences
        if (b === 0x07) {
            result += '\\a';
        }
        else if (b === 0x08) {
            result += '\\b';
        }
        else if (b === 0x09) {
            result += '\\t';
        }
        else if (b === 0x0a) {
            result += '\\n';
        }
        else if (b === 0x0b) {
            result += '\\v';
        }
        else if (b === 0x0c) {
            result += '\\f';
        }
        else if (b === 0x0d) {
            result += '\\r';
        }
        else if (b === 0x22) {
            result += '\\"';
        }
        else if (b === 0x5c) {
            result += '\\\\';
        }
        else if (b >= 0x20 && b <= 0x7e) {
            // Just a printable ASCII character that is neither a double quote nor a
            // backslash; no need to escape it.
            result += String.fromCharCode(b);
        }
        else {
            // Either part of a non-ASCII character or a control character without a
            // special escape sequence; needs escaping as a 3-digit octal escape
            result += '\\' + b.toString(8).padStart(3, '0');
        }
        i++;
    }
    result += '"';
    return result;
}
const INCLUDE_HEADERS = {
    includeIndex: true,
    includeUnderline: true,
    includeFileHeaders: true
};
const FILE_HEADERS_ONLY = {
    includeIndex: false,
    includeUnderline: false,
    includeFileHeaders: true
};
const OMIT_HEADERS = {
    includeIndex: false,
    includeUnderline: false,
    includeFileHeaders: false
};
function structuredPatch(oldFileName, newFileName, oldStr, newStr, oldHeader, newHeader, options) {
    let optionsObj;
    if (!options) {
        optionsObj = {};
    }
    else if (typeof options === 'function') {
        optionsObj = { callback: options };
    }
    else {
        optionsObj = options;
    }
    const { context = 4 } = optionsObj;
    // @ts-expect-error (runtime check for something that is correctly a static type error)
    if (optionsObj.newlineIsToken) {
        throw new Error('newlineIsToken may not be used with patch-generation functions, only with diffing functions');
    }
    if (!optionsObj.callback) {
        return diffLinesResultToPatch(diffLines(oldStr, newStr, optionsObj));
    }
    else {
        const { callback } = optionsObj;
        diffLines(oldStr, newStr, {
            ...optionsObj,
            callback: (diff) => {
                const patch = diffLinesResultToPatch(diff);
                // TypeScript is unhappy without the cast because it does not understand that `patch` may
                // be undefined here only if `callback` is StructuredPatchCallbackAbortable:
                callback(patch);
            }
        });
    }
    function diffLinesResultToPatch(diff) {
        // STEP 1: Build up the patch with no "\ No newline at end of file" lines and with the arrays
        //         of lines containing trailing newline characters. We'll tidy up later...
        if (!diff) {
            return;
        }
        diff.push({ value: '', lines: [] }); // Append an empty value to make cleanup easier
        function contextLines(lines) {
            return lines.map(function (entry) { return ' ' + entry; });
        }
        const hunks = [];
        let oldRangeStart = 0, newRangeStart = 0, curRange = [], oldLine = 1, newLine = 1;
        for (let i = 0; i < diff.length; i++) {
            const current = diff[i], lines = current.lines || splitLines(current.value);
            current.lines = lines;
            if (current.added || current.removed) {
                // If we have previous context, start with that
                if (!oldRangeStart) {
                    const prev = diff[i - 1];
                    oldRangeStart = oldLine;
                    newRangeStart = newLine;
                    if (prev) {
                        curRange = context > 0 ? contextLines(prev.lines.slice(-context)) : [];
                        oldRangeStart -= curRange.length;
                        newRangeStart -= curRange.length;
                    }
                }
                // Output our changes
                for (const line of lines) {
                    curRange.push((current.added ? '+' : '-') + line);
                }
                // Track the updated file position
                if (current.added) {
                    newLine += lines.length;
                }
                else {
                    oldLine += lines.length;
                }
            }
            else {
                // Identical context lines. Track line changes
                if (oldRangeStart) {
                    // Close out any changes that have been output (or join overlapping)
                    if (lines.length <= context * 2 && i < diff.length - 2) {
                        // Overlapping
                        for (const line of contextLines(lines)) {
                            curRange.push(line);
                        }
                    }
                    else {
                        // end the range and output
                        const contextSize = Math.min(lines.length, context);
                        for (const line of contextLines(lines.slice(0, contextSize))) {
                            curRange.push(line);
                        }
                        const hunk = {
                            oldStart: oldRangeStart,
                            oldLines: (oldLine - oldRangeStart + contextSize),
                            newStart: newRangeStart,
                            newLines: (newLine - newRangeStart + contextSize),
                            lines: curRange
                        };
                        hunks.push(hunk);
                        oldRangeStart = 0;
                        newRangeStart = 0;
                        curRange = [];
                    }
                }
                oldLine += lines.length;
                newLine += lines.length;
            }
        }
        // Step 2: eliminate the trailing `\n` from each line of each hunk, and, where needed, add
        //         "\ No newline at end of file".
        for (const hunk of hunks) {
            for (let i = 0; i < hunk.lines.length; i++) {
                if (hunk.lines[i].endsWith('\n')) {
                    hunk.lines[i] = hunk.lines[i].slice(0, -1);
                }
                else {
                    hunk.lines.splice(i + 1, 0, '\\ No newline at end of file');
                    i++; // Skip the line we just added, then continue iterating
                }
            }
        }
        return {
            oldFileName: oldFileName, newFileName: newFileName,
            oldHeader: oldHeader, newHeader: newHeader,
            hunks: hunks
        };
    }
}
/**
 * creates a unified diff patch.
 *
 * @param patch either a single structured patch object (as returned by `structuredPatch`) or an
 *   array of them (as returned by `parsePatch`).
 * @param headerOptions behaves the same as the `headerOptions` option of `createTwoFilesPatch`.
 *   Ignored for patches where `isGit` is `true`.
 *
 * When a patch has `isGit: true`, `formatPatch` output is changed to more closely match Git's
 * output: it emits a `diff --git` header, emits Git extended headers as appropriate based on
 * properties like `isRename`, `isCreate`, `newMode`, etc, and will omit `---`/`+++` file
 * headers for patches with no hunks (e.g. renames without content changes).
 */
function formatPatch(patch, headerOptions) {
    var _a, _b, _c, _d, _e, _f;
    if (!headerOptions) {
        headerOptions = INCLUDE_HEADERS;
    }
    if (Array.isArray(patch)) {
        if (patch.length > 1 && !headerOptions.includeFileHeaders && !patch.every(p => p.isGit)) {
            throw new Error('Cannot omit file headers on a multi-file patch. '
                + '(The result would be unparseable; how would a tool trying to apply '
                + 'the patch know which changes are to which file?)');
        }
        return patch.map(p => formatPatch(p, headerOptions)).join('\n');
    }
    const ret = [];
    // Git patches have a fixed header format (diff --git, extended headers,
    // and ---/+++ when hunks are present), so headerOptions is ignored.
    if (patch.isGit) {
        headerOptions = INCLUDE_HEADERS;
        // Emit Git-style diff --git header and extended headers.
        // Git never puts /dev/null in the "diff --git" line; for file
        // creations/deletions it uses the real filename on both sides.
        if (!patch.oldFileName) {
            throw new Error('oldFileName must be specified for Git patches');
        }
        if (!patch.newFileName) {
            throw new Error('newFileName must be specified for Git patches');
        }
        let gitOldName = patch.oldFileName;
        let gitNewName = patch.newFileName;
        if (patch.isCreate && gitOldName === '/dev/null') {
            gitOldName = gitNewName.replace(/^b\//, 'a/');
        }
        else if (patch.isDelete && gitNewName === '/dev/null') {
            gitNewName = gitOldName.replace(/^a\//, 'b/');
        }
        ret.push('diff --git ' + quoteFileNameIfNeeded(gitOldName) + ' ' + quoteFileNameIfNeeded(gitNewName));
        if (patch.isDelete) {
            ret.push('deleted file mode ' + ((_a = patch.oldMode) !== null && _a !== void 0 ? _a : '100644'));
        }
        if (patch.isCreate) {
            ret.push('new file mode ' + ((_b = patch.newMode) !== null && _b !== void 0 ? _b : '100644'));
        }
        if (patch.oldMode && patch.newMode && !patch.isDelete && !patch.isCreate) {
            ret.push('old mode ' + patch.oldMode);
            ret.push('new mode ' + patch.newMode);
        }
        if (patch.isRename) {
            ret.push('rename from ' + quoteFileNameIfNeeded(((_c = patch.oldFileName) !== null && _c !== void 0 ? _c : '').replace(/^a\//, '')));
            ret.push('rename to ' + quoteFileNameIfNeeded(((_d = patch.newFileName) !== null && _d !== void 0 ? _d : '').replace(/^b\//, '')));
        }
        if (patch.isCopy) {
            ret.push('copy from ' + quoteFileNameIfNeeded(((_e = patch.oldFileName) !== null && _e !== void 0 ? _e : '').replace(/^a\//, '')));
            ret.push('copy to ' + quoteFileNameIfNeeded(((_f = patch.newFileName) !== null && _f !== void 0 ? _f : '').replace(/^b\//, '')));
        }
        if (patch.isBinary) {
            const oldName = patch.isCreate ? '/dev/null' : patch.oldFileName;
            const newName = patch.isDelete ? '/dev/null' : patch.newFileName;
            ret.push('Binary files ' + quoteFileNameIfNeeded(oldName) + ' and ' + quoteFileNameIfNeeded(newName) + ' differ');
        }
    }
    else {
        if (headerOptions.includeIndex && patch.oldFileName == patch.newFileName && patch.oldFileName !== undefined) {
            ret.push('Index: ' + quoteFileNameIfNeeded(patch.oldFileName));
        }
        if (headerOptions.includeUnderline) {
            ret.push('===================================================================');
        }
    }
    // Emit --- / +++ file headers. For Git patches with no hunks (e.g.
    // pure renames, mode-only changes), Git omits these, so we do too.
    const hasHunks = patch.hunks.length > 0;
    if (headerOptions.includeFileHeaders && patch.oldFileName !== undefined && patch.newFileName !== undefined
        && (!patch.isGit || hasHunks)) {
        ret.push('--- ' + quoteFileNameIfNeeded(patch.oldFileName) + (patch.oldHeader ? '\t' + patch.oldHeader : ''));
        ret.push('+++ ' + quoteFileNameIfNeeded(patch.newFileName) + (patch.newHeader ? '\t' + patch.newHeader : ''));
    }
    for (let i = 0; i < patch.hunks.length; i++) {
        const hunk = patch.hunks[i];
        // Unified Diff Format quirk: If the chunk size is 0,
        // the first number is one lower than one would expect.
        // https://www.artima.com/weblogs/viewpost.jsp?thread=164293
        const oldStart = hunk.oldLines === 0 ? hunk.oldStart - 1 : hunk.oldStart;
        const newStart = hunk.newLines === 0 ? hunk.newStart - 1 : hunk.newStart;
        ret.push('@@ -' + oldStart + ',' + hunk.oldLines
            + ' +' + newStart + ',' + hunk.newLines
            + ' @@');
        for (const line of hunk.lines) {
            ret.push(line);
        }
    }
    return ret.join('\n') + '\n';
}
function createTwoFilesPatch(oldFileName, newFileName, oldStr, newStr, oldHeader, newHeader, options) {
    if (typeof options === 'function') {
        options = { callback: options };
    }
    if (!(options === null || options === void 0 ? void 0 : options.callback)) {
        const patchObj = structuredPatch(oldFileName, newFileName, oldStr, newStr, oldHeader, newHeader, options);
        if (!patchObj) {
            return;
        }
        return formatPatch(patchObj, options === null || options === void 0 ? void 0 : options.headerOptions);
    }
    else {
        const { callback } = options;
        structuredPatch(oldFileName, newFileName, oldStr, newStr, oldHeader, newHeader, {
            ...options,
            callback: patchObj => {
                if (!patchObj) {
                    callback(undefined);
                }
                else {
                    callback(formatPatch(patchObj, options.headerOptions));
                }
            }
        });
    }
}
function createPatch(fileName, oldStr, newStr, oldHeader, newHeader, options) {
    return createTwoFilesPatch(fileName, fileName, oldStr, newStr, oldHeader, newHeader, options);
}
/**
 * Split `text` into an array of lines, including the trailing newline character (where present)
 */
function splitLines(text) {
    const hasTrailingNl = text.endsWith('\n');
    const result = text.split('\n').map(line => line + '\n');
    if (hasTrailingNl) {
        result.pop();
    }
    else {
        result.push(result.pop().slice(0, -1));
    }
    return result;
}
//# sourceMappingURL=create.js.map
;// CONCATENATED MODULE: ./lib/workstation/inventory-editor/edit-diff.js

function editBlocks({ path, before, after }, mask = (lines) => lines) {
    const old = readSide(before ?? '', mask);
    const current = readSide(after, mask);
    const { hunks } = structuredPatch(path, path, old.compared, current.compared, '', '', { context: 0 });
    const lines = [];
    for (const { oldStart, oldLines, newStart, newLines } of hunks) {
        const sections = newLines > 0 ? current.sections[newStart - 1] : old.sections[oldStart - 1];
        if (before !== null)
            lines.push(`@@ line ${newStart} @@ ${sections?.at(-1) ?? ''}`.trimEnd());
        for (const line of old.shown.slice(oldStart - 1, oldStart - 1 + oldLines))
            lines.push(`-${line}`);
        for (const line of current.shown.slice(newStart - 1, newStart - 1 + newLines))
            lines.push(`+${line}`);
    }
    return [
        { kind: 'heading', text: `${before === null ? 'Create' : 'Edit'} ${path}` },
        { kind: 'preformatted', isDiff: true, lines },
    ];
}
function readSide(text, mask) {
    const withFinalBreak = text.replaceAll('\r\n', '\n').replace(/[^\n]$/, '$&\n');
    const lines = withFinalBreak.split('\n');
    const sections = listSections(lines);
    const compared = lines.map((line, index) => {
        const isCommentHeaderOrBlank = /^\s*([#;[]|$)/.test(line);
        return isCommentHeaderOrBlank ? line : `${sections[index]} ${line}`;
    });
    return { shown: mask(lines), sections, compared: compared.join('\n') };
}
const INI_SECTION = /^\[[\w.:-]+\]/;
const YAML_KEY = /^ *["']?([\w.-]+)["']?:(?:\s|$)/;
function listSections(lines) {
    let open = [];
    return lines.map((line) => {
        const indent = line.search(/\S/);
        const enclosing = open.filter((each) => each.indent < indent);
        const header = INI_SECTION.exec(line)?.[0];
        const key = YAML_KEY.exec(line)?.[1];
        if (header !== undefined)
            open = [{ name: header, indent: -1 }];
        else if (key !== undefined)
            open = [...enclosing, { name: key, indent }];
        else if (/^\s*[^\s#-]/.test(line))
            open = enclosing;
        return enclosing.map(({ name }) => name).filter((name) => name !== 'hosts' && name !== 'vars');
    });
}


/***/ }),

/***/ 88142:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   M3: () => (/* binding */ readIgnoredFiles),
/* harmony export */   QU: () => (/* binding */ withEdits),
/* harmony export */   Yg: () => (/* binding */ ignoredVariables)
/* harmony export */ });
/* harmony import */ var shlex__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(95637);
/* harmony import */ var _core_inventory_paths_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(99600);
/* harmony import */ var _core_inventory_search_rounds_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(57554);
/* harmony import */ var _core_inventory_variables_files_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(8763);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(32789);
/* harmony import */ var _unpublished_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(66885);






function withEdits(files, edits) {
    const edited = new Map(edits.map(({ path, after }) => [path, Buffer.from(after)]));
    const entries = new Map(files.entries);
    for (const [path, bytes] of edited) {
        const entry = { type: 'file', size: bytes.length, oid: `edited ${path}` };
        entries.set(path, entry);
    }
    return {
        commit: files.commit,
        entries,
        async read(paths) {
            const unedited = await files.read(paths.filter((path) => !edited.has(path)));
            return new Map([...unedited, ...[...edited].filter(([path]) => paths.includes(path))]);
        },
    };
}
function entriesOf(paths) {
    return new Map(paths.map((path) => [path, { type: 'file', size: 0 }]));
}
function ignoredVariables({ entries }, source, playbookDir, ignored) {
    const applying = (0,_core_inventory_variables_files_js__WEBPACK_IMPORTED_MODULE_3__/* .filesToRead */ .lG)(new Map([...entriesOf(ignored), ...entries]), [source], playbookDir);
    const isHiddenOrBackup = (path) => /\/\.[^/]*$|~$/.test(path);
    return ignored.filter((path) => applying.includes(path) && !entries.has(path) && !isHiddenOrBackup(path));
}
async function readIgnoredFiles(checkout, visible, named) {
    const patterns = ['**/ansible.cfg', '**/group_vars/**', '**/host_vars/**'].map((each) => `:(glob)${each}`);
    const ignored = checkout.listPaths('ls-files', '--others', '--ignored', '--exclude-standard', '--', ...patterns);
    const configs = (0,_core_inventory_search_rounds_js__WEBPACK_IMPORTED_MODULE_2__/* .configPaths */ .hg)(entriesOf(ignored)).map((path) => ({ path, after: checkout.read(path) ?? '' }));
    const files = withEdits(visible, configs);
    const path = await findIgnoredInventory(checkout, files, named);
    if (path === undefined)
        return { files, ignored };
    const source = { path, files: [checkout.stat(path)?.isDirectory() ? `${path}/hosts` : path] };
    const paths = [path, ...ignoredVariables(files, source, null, ignored)];
    const withoutSecrets = paths.filter((each) => (0,_unpublished_js__WEBPACK_IMPORTED_MODULE_4__/* .plainSecretWarnings */ .ST)(checkout, [each]).length === 0);
    const lines = [
        `Your inventory is ${path}, but git ignores it, and fleet-role applies only commits. Nothing was written.`,
        `If it must stay out of this repository, keep it with its group_vars and host_vars in a private or local git repository, and run ${checkout.command} there.`,
        ...(0,_unpublished_js__WEBPACK_IMPORTED_MODULE_4__/* .plainSecretWarnings */ .ST)(checkout, paths),
    ];
    if (withoutSecrets.includes(path)) {
        const what = withoutSecrets.length < paths.length ? 'the files without a secret' : 'it';
        lines.push(`Otherwise add ${what}, and run ${checkout.command} again:`);
        lines.push(`  ${(0,shlex__WEBPACK_IMPORTED_MODULE_0__/* .join */ .fj)(['git', '-C', checkout.root, 'add', '--force', '--', ...withoutSecrets])}`);
    }
    else {
        lines.push(`Then run ${checkout.command} again.`);
    }
    throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_5__/* .UserError */ .yo(lines.join('\n'));
}
async function findIgnoredInventory(checkout, files, named) {
    const { configured, missing } = (0,_core_inventory_search_rounds_js__WEBPACK_IMPORTED_MODULE_2__/* .searchRounds */ .me)(files.entries, await files.read((0,_core_inventory_search_rounds_js__WEBPACK_IMPORTED_MODULE_2__/* .configPaths */ .hg)(files.entries)));
    if (named === null && configured.length > 0)
        return undefined;
    const candidates = named === null ? missing : [named];
    const isTracked = (path) => [...files.entries.keys()].some((each) => `${each}/`.startsWith(`${path}/`));
    return candidates
        .flatMap((each) => (0,_core_inventory_paths_js__WEBPACK_IMPORTED_MODULE_1__/* .normalizePath */ .Fd)(each) || [])
        .find((each) => !isTracked(each) && checkout.stat(each) !== undefined && checkout.isIgnored(each));
}


/***/ }),

/***/ 43498:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   F: () => (/* binding */ findPlainSecrets),
/* harmony export */   o: () => (/* binding */ withoutPlainSecrets)
/* harmony export */ });
/* harmony import */ var _core_text_patterns_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(66520);
/* harmony import */ var _core_text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(37818);


const PUBLISHABLE = new RegExp((0,_core_text_patterns_js__WEBPACK_IMPORTED_MODULE_1__/* .anyOf */ .E)(/(?:!vault[ |>-]*\s+)?\$ANSIBLE_VAULT;.*(?:\r?\n[ \t]*[\da-f]+$)*/, /ENC\[.*?\]|\bage1\w+/, /-----BEGIN (?:AGE ENCRYPTED FILE|PGP MESSAGE|CERTIFICATE)-----[\w\s+/=]*/, /(?:ssh|ecdsa)-\S+ AAAA[\w+/=]+(?: [\w@.-]+(?=["']|$))?/, /(?:@|\bcommit |\bsha\d+[:-])[\da-f]{40,}/, /_k3s_sha256["']?[:=] *["']?[\da-f]{64}/, /(?<=^# .*\. )Digest: [\da-f]{16}$/), 'gm');
const SECRET_FORMAT = new RegExp((0,_core_text_patterns_js__WEBPACK_IMPORTED_MODULE_1__/* .anyOf */ .E)(/\bK10\w+::|\b[th]skey-\w/, /\b[a-z\d]{6}\.(?=[a-z]*\d)[a-z\d]{16}\b/, /:\/\/[^\s/:@[]*:(?!\d+\/)[^\s@{$]+@/, /PRIVATE KEY-----/));
const NAME = /(?<![\w-])(?:([\w-]+)["']?[ \t]*[:=]|(--[\w-]+) (?!-))[ \t]*/g;
const FURTHER_NAME = /(?:passwords|tokens|_pat|psk)$/i;
const DESCRIBING_NAME = /(?:_ttl|length|_name|timeout|lifetime|pull_?secret|existing_?secret|pub(?:lic)?_?key)$/i;
const HARMLESS_VALUE = new RegExp((0,_core_text_patterns_js__WEBPACK_IMPORTED_MODULE_1__/* .anyOf */ .E)(/^(?:["']{2})?(?:\s*# |[\s,}]*$)/, /^["']?\$?\{[{%](?!.*\bdefault\(["']\w)/, /^["']?~?\/\w*[./]/, /^(?:true|false|yes|no|null|write)\s*$/), 'i');
const PROSE = /^\s*[#;] *\w+ .*: \w+ \w+/;
function findPlainSecrets(text) {
    let open = null;
    const lines = text.replace(PUBLISHABLE, (match) => match.replace(/[^\n]/g, '')).split('\n');
    return lines.map((line) => {
        const indent = line.search(/\S/);
        if (indent < 0)
            return null;
        if (open !== null && indent <= open.indent)
            open = null;
        if (open !== null && !HARMLESS_VALUE.test(line.replace(/^\s*(?:- |[\w-]+:\s)?\s*/, '')))
            return open.name;
        for (const match of PROSE.test(line) ? [] : line.matchAll(NAME)) {
            const name = match[1] ?? match[2] ?? '';
            if (!((0,_core_text_secret_names_js__WEBPACK_IMPORTED_MODULE_0__/* .isSecretName */ .eh)(name) || FURTHER_NAME.test(name)) || DESCRIBING_NAME.test(name))
                continue;
            const value = line.slice(match.index + match[0].length);
            if (/^(?:[|>][+-]?)?\s*$/.test(value))
                open = { name, indent: match.index };
            else if (!HARMLESS_VALUE.test(value))
                return name;
        }
        return SECRET_FORMAT.test(line) || line.match(/[a-z\d]{16,}/gi)?.some(looksRandom) ? '' : null;
    });
}
function looksRandom(word) {
    return (word.match(/\d+|[A-Z]?[a-z]+|[A-Z]+/g) ?? []).length > word.length / 4;
}
function withoutPlainSecrets(lines, own) {
    const secrets = findPlainSecrets(lines.join('\n'));
    return lines.map((line, index) => (secrets[index] === null || own.has(line.trim()) ? line : '(a secret, not shown)'));
}


/***/ }),

/***/ 61047:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {


// EXPORTS
__webpack_require__.d(__webpack_exports__, {
  es: () => (/* binding */ clusterOf),
  r3: () => (/* binding */ readCommitted),
  Wh: () => (/* binding */ readProject),
  dA: () => (/* binding */ topologyOf),
  o9: () => (/* binding */ withoutGroupOptions),
  a9: () => (/* binding */ withoutHosts)
});

// EXTERNAL MODULE: ./lib/core/fleet/inventory-search/candidates.js + 2 modules
var candidates = __webpack_require__(82028);
// EXTERNAL MODULE: ./lib/core/fleet/read-fleet.js
var read_fleet = __webpack_require__(77263);
// EXTERNAL MODULE: ./lib/core/inventory/paths.js
var paths = __webpack_require__(99600);
// EXTERNAL MODULE: ./lib/core/inventory/search-rounds.js
var search_rounds = __webpack_require__(57554);
// EXTERNAL MODULE: ./lib/core/messages/errors.js
var messages_errors = __webpack_require__(32789);
// EXTERNAL MODULE: ./lib/core/messages/manual.js
var manual = __webpack_require__(24604);
// EXTERNAL MODULE: ./lib/core/messages/problem.js
var problem = __webpack_require__(64887);
// EXTERNAL MODULE: ./lib/engine/revisions/secrets/confidential.js + 4 modules
var secrets_confidential = __webpack_require__(83349);
// EXTERNAL MODULE: ./lib/workstation/inventory-editor/ignored-files.js
var ignored_files = __webpack_require__(88142);
// EXTERNAL MODULE: ./lib/core/fleet/fleet.js
var fleet = __webpack_require__(50264);
// EXTERNAL MODULE: ./lib/core/fleet/variables.js
var variables = __webpack_require__(71185);
;// CONCATENATED MODULE: ./lib/workstation/inventory-editor/sops-use.js


function sopsUse(local, keyless) {
    const hosts = (0,fleet/* allHosts */.FD)(local.fleet);
    const lockedIn = ({ inventory }) => {
        const locked = new Set(hosts.flatMap(({ name }) => inventory?.lockedFilesOf(name) ?? []));
        return [...locked].filter(({ names }) => names !== null);
    };
    const files = lockedIn(keyless);
    const connects = files.some(({ names }) => names?.some(variables/* isReadVariable */.$V)) ||
        (files.length > 0 && settingsOf(local) !== settingsOf(keyless));
    return { connects, isLocked: lockedIn(local).length > 0, files };
}
function settingsOf(reading) {
    return JSON.stringify((0,fleet/* allHosts */.FD)(reading.fleet).map((host) => [host, host.connection.becomePassword?.()]));
}

;// CONCATENATED MODULE: ./lib/workstation/inventory-editor/project.js










async function readProject(checkout, visible, inputs, audience = 'others') {
    const { files, ignored } = await (0,ignored_files/* readIgnoredFiles */.M3)(checkout, visible, inputs.inventory);
    const { reading, usedSops } = await readAndWatchSops(files, inputs);
    const { fleet } = reading;
    const { inventory, source: named } = requireValid(reading, files, audience);
    const merged = await findMergedSource(files, inputs, named);
    const source = merged ?? named;
    const readWithout = (key) => (0,read_fleet/* readFleet */.p)(files, { ...inputs, isKeylessByDesign: true, ...key }, null);
    const withoutVault = inputs.vaultPassword === null ? reading : await readWithout({ vaultPassword: null });
    const withoutSops = usedSops ? await readWithout({ sops: undefined }) : reading;
    const hiddenBy = { vault: findHidden(fleet, withoutVault.fleet), sops: findHidden(fleet, withoutSops.fleet) };
    const ignoredConfigs = merged === undefined ? [] : (0,search_rounds/* configPaths */.hg)(files.entries).filter((each) => ignored.includes(each));
    return {
        checkout,
        files,
        inputs: { ...inputs, inventory: merged === undefined ? named.path || '.' : null },
        source,
        inventory,
        fleet,
        hiddenBy,
        sops: sopsUse(reading, withoutSops),
        ignored: [...ignoredConfigs, ...(0,ignored_files/* ignoredVariables */.Yg)(files, source, (0,candidates/* playbookDirOf */.GK)(inputs), ignored)],
    };
}
function findHidden(whole, keyless) {
    const rolesOf = ({ clusters }) => JSON.stringify(clusters.map(({ valid, hosts }) => [valid, hosts.map(({ name, role }) => [name, role]).sort()]));
    if (rolesOf(keyless) !== rolesOf(whole))
        return 'roles';
    return topologyOf(keyless) === topologyOf(whole) ? 'nothing' : 'addresses';
}
async function readAndWatchSops(files, inputs) {
    const { sops } = inputs;
    if (sops === undefined)
        return { reading: await (0,read_fleet/* readFleet */.p)(files, inputs, null), usedSops: false };
    let usedSops = false;
    const watched = (text) => {
        usedSops = true;
        return sops(text);
    };
    const reading = await (0,read_fleet/* readFleet */.p)(files, { ...inputs, sops: watched }, null);
    return { reading, usedSops };
}
function requireValid({ fleet, inventory }, files, audience) {
    const errors = new Set(fleet.clusters.flatMap(({ problems }) => problems.map((each) => `${(0,problem/* withLocation */.w4)(each)} [${each.code}]`)));
    const source = (0,paths/* inventoryAt */.oW)(files.entries, fleet.inventory ?? '');
    if (errors.size === 0 && inventory !== null && source !== null)
        return { inventory, source };
    if (errors.size > 0)
        errors.add((0,manual/* describeCodeReference */.w)());
    else if (source === null)
        errors.add(`A workflow cannot name the inventory ${fleet.inventory}. Rename it, so that it starts with neither $ nor ~.`);
    const confidential = new secrets_confidential/* Confidential */.F(audience).add({ fleet, inventory, files });
    throw new messages_errors/* UserError */.yo(confidential.hide([...errors, 'Nothing was written.'].join('\n')));
}
async function findMergedSource(files, inputs, first) {
    const { configured } = (0,search_rounds/* searchRounds */.me)(files.entries, await files.read((0,search_rounds/* configPaths */.hg)(files.entries)));
    if (inputs.inventory !== null)
        return undefined;
    return configured.find((each) => each.path === first.path && each.files.length > first.files.length);
}
function clusterOf({ fleet }, host) {
    return fleet.clusters.find(({ hosts }) => hosts.some(({ name }) => name === host));
}
function withoutGroupOptions(inputs) {
    return { ...inputs, serverGroups: [], agentGroups: [] };
}
async function readCommitted({ files, inputs }, repository) {
    return (0,read_fleet/* readFleet */.p)(await repository.files(files.commit), { ...withoutGroupOptions(inputs), clusterGroups: [] }, null);
}
function withoutHosts(project, names) {
    if (names.length === 0)
        return project;
    const clusters = project.fleet.clusters.map((cluster) => ({
        ...cluster,
        discoverySummary: '',
        hosts: cluster.hosts.filter(({ name }) => !names.includes(name)),
    }));
    return { ...project, fleet: { ...project.fleet, clusters } };
}
function topologyOf({ clusters }, withJoinUrls = true) {
    return JSON.stringify(clusters.map(({ valid, hosts }) => [
        valid,
        hosts.map(({ name, role, address, joinUrl }) => [name, role, address, withJoinUrls && joinUrl]),
    ]));
}


/***/ }),

/***/ 66885:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   CC: () => (/* binding */ listUncommitted),
/* harmony export */   Dx: () => (/* binding */ linesOf),
/* harmony export */   ST: () => (/* binding */ plainSecretWarnings),
/* harmony export */   lR: () => (/* binding */ listUnpushed),
/* harmony export */   o2: () => (/* binding */ reviewChanges)
/* harmony export */ });
/* harmony import */ var diff__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(61318);
/* harmony import */ var _core_text_lists_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(35498);
/* harmony import */ var _plain_secrets_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(43498);



const UNPUSHED = ['HEAD', '--not', '--remotes=origin'];
function listUncommitted(checkout, paths) {
    return [...new Set(paths)].map((path) => ({
        path,
        commit: null,
        before: checkout.readAt('HEAD', path),
        after: checkout.read(path) ?? '',
    }));
}
function listUnpushed(checkout) {
    if (!checkout.git('rev-parse', '--remotes=origin'))
        return [];
    const commits = checkout.git('rev-list', '--reverse', ...UNPUSHED)?.match(/\w+/g) ?? [];
    return commits.flatMap((commit) => {
        const message = checkout.git('log', '-1', '--no-show-signature', '--format=%B', commit) ?? '';
        const paths = checkout.listPaths('diff-tree', '-r', '-c', '--root', '--no-commit-id', '--name-only', commit);
        const files = paths.map((path) => ({
            path,
            commit,
            before: checkout.readAt(`${commit}^`, path),
            after: checkout.readAt(commit, path),
        }));
        return [{ path: null, commit, before: '', after: message }, ...files];
    });
}
function linesOf(...texts) {
    return new Set(['', ...texts.flatMap((text) => text.split('\n').map((line) => line.trim()))]);
}
function reviewChanges(checkout, changes, own = linesOf()) {
    const secrets = changes.flatMap((change) => listNewSecrets(change, own).map((place) => ({ ...change, place })));
    if (secrets.length === 0)
        return { refusal: null, diff: changes.flatMap((change) => diffLines(change, own)) };
    const places = (0,_core_text_lists_js__WEBPACK_IMPORTED_MODULE_1__/* .formatList */ .ki)([...new Set(secrets.map(({ place }) => place))]);
    const fix = 'encrypt it with ansible-vault, or keep it in a variables file of its own that git ignores.';
    if (secrets.every(({ commit }) => commit === null))
        return {
            refusal: `Do not commit ${places} unchecked: it may be a secret. If it is no secret, commit and push it yourself. If it is one, ${fix}`,
            diff: [],
        };
    const pushed = /^-(\w{12})/m.exec(checkout.git('rev-list', '--boundary', ...UNPUSHED) ?? '')?.[1];
    const reset = checkout.gitCommand('reset', '--soft', pushed ?? 'origin/HEAD');
    return {
        refusal: `Do not push ${places} unchecked: it may be a secret. If it is no secret, push your commits yourself. If it is one, a later commit cannot hide it, so turn your unpushed commits back into edits with "${reset}". Then ${fix}`,
        diff: [],
    };
}
function nameOf({ path, commit }) {
    return `${path ?? 'the message'}${commit === null ? '' : ` of commit ${commit.slice(0, 7)}`}`;
}
function listNewSecrets(change, own) {
    const { before, after } = change;
    if (after.includes('\0'))
        return after === before ? [] : [`the binary file ${nameOf(change)}`];
    const [earlier, names] = [linesOf(before), (0,_plain_secrets_js__WEBPACK_IMPORTED_MODULE_0__/* .findPlainSecrets */ .F)(after)];
    return after.split('\n').flatMap((line, index) => {
        const name = names[index] ?? null;
        if (name === null || earlier.has(line.trim()) || own.has(line.trim()))
            return [];
        return `${name || `line ${index + 1}`} in ${nameOf(change)}`;
    });
}
function diffLines(change, own) {
    const split = (text) => (text.includes('\0') ? ['(binary)'] : text.split(/[ \t\r]*\n/));
    const [before, after] = [split(change.before), split(change.after)];
    const [shownBefore, shownAfter] = [[...(0,_plain_secrets_js__WEBPACK_IMPORTED_MODULE_0__/* .withoutPlainSecrets */ .o)(before, own)], [...(0,_plain_secrets_js__WEBPACK_IMPORTED_MODULE_0__/* .withoutPlainSecrets */ .o)(after, own)]];
    const lines = (0,diff__WEBPACK_IMPORTED_MODULE_2__/* .diffArrays */ .E)(before, after).flatMap(({ added, removed, count }) => {
        const [old, current] = [shownBefore.splice(0, added ? 0 : count), shownAfter.splice(0, removed ? 0 : count)];
        if (added)
            return current.map((line) => `+${line}`);
        return removed ? old.map((line) => `-${line}`) : [];
    });
    if (lines.every((line) => own.has(line.slice(1).trim())))
        return [];
    return [`@@ ${nameOf(change)}`, ...lines.filter((line) => line.length > 1)];
}
function plainSecretWarnings(checkout, paths) {
    const { refusal } = reviewChanges(checkout, listUncommitted(checkout, paths));
    return refusal === null ? [] : [refusal];
}


/***/ }),

/***/ 5419:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   A2: () => (/* binding */ withWorkspace),
/* harmony export */   Q_: () => (/* binding */ inventoryInputs),
/* harmony export */   Xg: () => (/* binding */ readWorkspaceProject),
/* harmony export */   yU: () => (/* binding */ withWorkTree)
/* harmony export */ });
/* harmony import */ var node_os__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(48161);
/* harmony import */ var node_path__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(76760);
/* harmony import */ var _adapters_git_location_js__WEBPACK_IMPORTED_MODULE_2__ = __webpack_require__(80972);
/* harmony import */ var _adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_3__ = __webpack_require__(64800);
/* harmony import */ var _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_9__ = __webpack_require__(32789);
/* harmony import */ var _engine_commands_invocation_dispatch_js__WEBPACK_IMPORTED_MODULE_4__ = __webpack_require__(80842);
/* harmony import */ var _engine_commands_invocation_io_js__WEBPACK_IMPORTED_MODULE_8__ = __webpack_require__(84078);
/* harmony import */ var _engine_revisions_secrets_decrypt_sops_js__WEBPACK_IMPORTED_MODULE_5__ = __webpack_require__(43014);
/* harmony import */ var _checkout_js__WEBPACK_IMPORTED_MODULE_6__ = __webpack_require__(79216);
/* harmony import */ var _project_js__WEBPACK_IMPORTED_MODULE_7__ = __webpack_require__(61047);










async function withWorkspace(command, settings, operator, logger, work) {
    const checkout = openCheckout(settings, command);
    const io = createQuietIo(operator, logger);
    return (0,_engine_commands_invocation_dispatch_js__WEBPACK_IMPORTED_MODULE_4__/* .withRepository */ .B)(settings, io, (repository) => work({ settings, io, checkout, repository }));
}
function inventoryInputs({ settings, io }) {
    return { ...settings, sops: (0,_engine_revisions_secrets_decrypt_sops_js__WEBPACK_IMPORTED_MODULE_5__/* .createSops */ .s)({ env: io.env, temp: io.temp, isTrusted: true }) };
}
async function readWorkspaceProject(workspace) {
    const { checkout, repository, io } = workspace;
    return (0,_project_js__WEBPACK_IMPORTED_MODULE_7__/* .readProject */ .Wh)(checkout, await repository.workTree(), inventoryInputs(workspace), (0,_engine_commands_invocation_io_js__WEBPACK_IMPORTED_MODULE_8__/* .audienceOf */ .O)(io));
}
function openCheckout({ repository }, command) {
    const { isLocal, at } = (0,_adapters_git_location_js__WEBPACK_IMPORTED_MODULE_2__/* .locate */ .x)(repository, process.env);
    if (isLocal && (0,node_path__WEBPACK_IMPORTED_MODULE_1__.basename)(at) === '.git')
        return new _checkout_js__WEBPACK_IMPORTED_MODULE_6__/* .Checkout */ .R((0,node_path__WEBPACK_IMPORTED_MODULE_1__.dirname)(at), command);
    throw new _core_messages_errors_js__WEBPACK_IMPORTED_MODULE_9__/* .UserError */ .yo(`The ${command} command edits a git working tree. Run it in a clone of the repository that holds your inventory.`);
}
function createQuietIo(operator, logger) {
    return {
        ...operator,
        env: process.env,
        logger,
        signal: new AbortController().signal,
        temp: (0,node_os__WEBPACK_IMPORTED_MODULE_0__.tmpdir)(),
        mask: _adapters_github_logger_js__WEBPACK_IMPORTED_MODULE_3__/* .maskSecret */ .$l,
        onSecretFiles: () => { },
        during: (_text, work) => work(),
        progress: () => { },
    };
}
function withWorkTree(repository, files) {
    const workTree = async () => files;
    return new Proxy(repository, {
        get(target, key) {
            const value = key === 'workTree' ? workTree : Reflect.get(target, key);
            return typeof value === 'function' ? value.bind(target) : value;
        },
    });
}


/***/ }),

/***/ 635:
/***/ ((__unused_webpack___webpack_module__, __webpack_exports__, __webpack_require__) => {

/* harmony export */ __webpack_require__.d(__webpack_exports__, {
/* harmony export */   W: () => (/* binding */ show),
/* harmony export */   c: () => (/* binding */ say)
/* harmony export */ });
/* harmony import */ var _core_report_block_js__WEBPACK_IMPORTED_MODULE_0__ = __webpack_require__(35383);
/* harmony import */ var _output_js__WEBPACK_IMPORTED_MODULE_1__ = __webpack_require__(84474);


function show(blocks) {
    if (blocks.length > 0)
        process.stdout.write(`${(0,_output_js__WEBPACK_IMPORTED_MODULE_1__/* .render */ .XX)(blocks)}\n\n`);
}
function say(...lines) {
    show((0,_core_report_block_js__WEBPACK_IMPORTED_MODULE_0__/* .textBlocks */ .IH)(lines));
}


/***/ })

};
