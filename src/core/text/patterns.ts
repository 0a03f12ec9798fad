/** The source of a regular expression that matches any of these. It has no group around it, and no flags. */
export function anyOf(...patterns: readonly (string | RegExp)[]): string {
  return patterns.map((pattern) => (typeof pattern === 'string' ? pattern : pattern.source)).join('|');
}
