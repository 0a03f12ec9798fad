interface Check {
  readonly title: string;
  readonly summary: string;
}

/** Advice on the workflow's form links to it. */
export const withoutFormLinks = (markdown: string): string =>
  markdown.replace(/\[([Tt]he workflow(?:'s form)?)\]\([^)]+\)/g, '$1');

/** A check run from its title on, in Markdown. Its summary does not repeat the title, which has the verdict. */
export const markdownOf = ({ title, summary }: Check): string => `${title}\n${withoutFormLinks(summary)}`;

export const plainTextOf = (check: Check): string => markdownOf(check).replaceAll('`', '');
