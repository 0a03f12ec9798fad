import type { VariableProblem, Warning } from '#core/messages/problem.js';
import { listNames } from '#core/text/lists.js';
import type { DeclaredHost } from './declared-host.js';

/**
 * Invalid connection settings are only warnings here, because an offline plan does not need them. Encrypted ones are
 * not invalid: a pull request's job lacks the key on purpose.
 */
export function connectionWarnings(declared: readonly DeclaredHost[]): readonly Warning[] {
  const invalid = declared.flatMap(({ read }) => {
    const { problems, locked } = read.connectionReader;
    return problems.find((each) => !locked.includes(each)) ?? [];
  });
  return mergeByVariable(invalid).map((problem) => {
    const message = `An apply cannot reach ${listNames(problem.hosts)}: ${problem.message}`;
    return { ...problem, code: 'cannot-connect', message };
  });
}

/**
 * Merges the problems with the same code and variable. For example, if each host takes its address from a file that git
 * ignores, all of them have the same problem on different lines.
 */
export function mergeByVariable(problems: readonly VariableProblem[]): readonly VariableProblem[] {
  const groups = Map.groupBy(problems, ({ code, variable }) => `${code} ${variable}`);
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (first === undefined) return [];
    const elsewhere = others.filter(({ file, line }) => file !== first.file || line !== first.line);
    const names = listNames(elsewhere.flatMap(({ hosts }) => hosts));
    const more = elsewhere.length === 0 ? '' : ` Check ${first.variable} of ${names} too.`;
    return { ...first, message: first.message + more, hosts: [first, ...others].flatMap(({ hosts }) => hosts) };
  });
}
