import { declaredInputs, isSwitch } from './inputs.js';

/** Inputs whose usual option has another name. */
const FLAGS: Readonly<Record<string, string>> = {
  inventory: '-i',
  'vault-password': '--vault-password-file',
  'become-password': '--become-password-file',
};

function flagOf(input: string): string {
  return FLAGS[input] ?? `--${input}`;
}

let namer: ((message: string) => string) | undefined;

/** Rewords a message that names the Action's inputs, for display on the command line. */
export function withFlagNames(message: string): string {
  namer ??= createNamer();
  return namer(message);
}

function createNamer(): (message: string) => string {
  const inputs = Object.entries(declaredInputs()).filter(([name]) => name !== 'mode' && name !== 'host');
  const anyOf = (entries: typeof inputs): string =>
    `(?<![\\w./-])(?:${entries.map(([name]) => name).join('|')})(?![\\w-])`;
  const name = anyOf(inputs);
  const list = `${name}(?:(?:, | and | or )${name})*`;
  const flags = (names: string): string => names.replace(new RegExp(name, 'g'), flagOf);
  const rules: readonly (readonly [pattern: string, replace: (...groups: string[]) => string])[] = [
    [' \\(the input [\\w-]+: true\\)| or the host input|, or with the input confirm: \\S*[^\\s.]', () => ''],
    ['(?:fleet-role with )?mode: (\\w+) and host: (\\S*[^\\s.,)])', (mode, host) => `"fleet-role ${mode} ${host}"`],
    ['\\bmode: (rejoin|recover)\\b', (mode) => `"fleet-role ${mode} HOST"`],
    [`(?:the input )?"(${name}): ([^"]+)"`, (input, value) => `"${flagOf(input)} ${value}"`],
    [`\\b([Tt]he) input(s?) (${list})`, (the, plural, names) => `${the} option${plural} ${flags(names)}`],
    [`(${list}) input(s?)\\b`, (names, plural) => `${flags(names)} option${plural}`],
    [`(${anyOf(inputs.filter(([, input]) => isSwitch(input)))}): true\\b`, flagOf],
    ['\\b(set|with|Set|Use) (ignore-preflight|drain|rollout): ', (verb, input) => `${verb} ${flagOf(input)} `],
    ['\\bwith (force-unreachable|allow-rollback)\\b', (input) => `with ${flagOf(input)}`],
    ['\\b(that|correct the) input\\b', (words) => `${words} option`],
  ];
  const compiled = rules.map(([pattern, replace]) => [new RegExp(pattern, 'g'), replace] as const);
  return (message) =>
    compiled.reduce(
      (text, [pattern, replace]) => text.replace(pattern, (_, ...groups: string[]) => replace(...groups)),
      message,
    );
}
