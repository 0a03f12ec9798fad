import type { ErrorCode } from 'yaml';
import { ownWords, type Quoting } from './quoting.js';

const QUOTE_IT = 'Put the value in single quotes';
const TAG = `a value that starts with '!' is a YAML tag, and only !vault and !unsafe before text are supported. ${QUOTE_IT}`;
const ANCHOR = `a value that starts with '&' or '*' is a YAML anchor or alias, which is not valid here. ${QUOTE_IT}`;

/** The parser's own messages quote the input, and the value that breaks a file is often a generated password. */
const CAUSES: Readonly<Record<ErrorCode, string>> = {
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
  NON_STRING_KEY:
    'a key must be a string. A template needs quotes, as in "{{ name }}", and so does text with a comma or a brace',
  RESOURCE_EXHAUSTION: 'the file is nested too deeply. Reduce the nesting',
  TAB_AS_INDENT: 'YAML does not allow tabs for indentation. Indent with spaces',
  TAG_RESOLVE_FAILED: TAG,
  UNEXPECTED_TOKEN:
    "YAML does not expect this text here. Check the indentation, and put a value that starts with punctuation, such as '|' or '{', in quotes",
};

/** The cause and the fix of a syntax error. */
export function describeYamlError({
  code,
  message = '',
}: {
  readonly code: ErrorCode;
  readonly message?: string;
}): Quoting {
  const bracket = code === 'BAD_INDENT' ? /end with a ([\]}])$/.exec(message)?.[1] : undefined;
  if (bracket !== undefined)
    return ownWords(
      `a value that starts with a bracket must be indented and end with a ${bracket}. If it is text, put it in quotes`,
    );
  return ownWords(CAUSES[code]);
}
