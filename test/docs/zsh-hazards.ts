// Finds the parts of a shell command that do not survive a paste into a Mac's terminal.
//
// The shell there is an interactive zsh without INTERACTIVE_COMMENTS, so `npm test # quick` passes two arguments to npm.
// Unlike bash, it also refuses a pattern that matches no file, and does not split a variable into words.

type Rules = Readonly<Record<string, RegExp>>;

const QUOTED = /\\.|'[^']*'|"(?:\\.|\$\([^()]*\)|[^"\\])*"/gs;

const OUTSIDE_QUOTES: Rules = {
  comment: /(?:^|\s)#/,
  'open quote': /['"]/,
  pattern: /(?<!\$)[*?]|\[[^\s[]|\w\((?!\))/,
  'word that starts with =': /(?:^|\s)=\S/,
  'placeholder in angle brackets': /<\w[\w ./-]*\w>/,
  'unquoted variable': /\$\{?[a-z_]/i,
  'GNU program': /(?:^|[|&;(])\s*(?:timeout|setsid|flock|sha256sum|nproc|tac|shuf)\s/m,
  'GNU option':
    /(?:^|[|&;(])\s*(?:sed -i\s|base64 -w|date -d|stat -c|grep -\w*P|readlink -[em]|install -D|(?:cp|mv|rm|ln|mkdir|sed) --\w)/m,
};

const OUTSIDE_SINGLE_QUOTES: Rules = {
  'history expansion': /![^\s=(]/,
  'modifier or subscript': /\$\w+(?::[a-z&]|\[)/i,
};

function brokenRules(rules: Rules, text: string): readonly string[] {
  return Object.keys(rules).filter((name) => rules[name]?.test(text));
}

export function zshHazards(commands: string): readonly string[] {
  const unquoted = commands.replace(QUOTED, '_');
  const expanded = commands.replace(QUOTED, (part) => (part.startsWith('"') ? part.replace(/\\./g, '_') : '_'));
  return [...brokenRules(OUTSIDE_QUOTES, unquoted), ...brokenRules(OUTSIDE_SINGLE_QUOTES, expanded)];
}
