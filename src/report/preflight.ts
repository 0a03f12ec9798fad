import { CHECKS, type CheckOutcome, isBlocked, type Preflight } from '../preflight/check.js';
import { formatList } from '../text/lists.js';
import { count } from '../text/sentences.js';
import { type Block, type Item, type Line, without } from './block.js';

const SUFFIXES: Readonly<Record<CheckOutcome['effect'], string>> = {
  none: '',
  blocks: '',
  ignored: ', ignored',
  waived: ', waived for a repair',
};

function describe({ code, status, effect, evidence, fix }: CheckOutcome): string {
  return `${status === 'warning' ? '' : `${code} (${status}${SUFFIXES[effect]}): `}${evidence} ${fix ?? ''}`.trim();
}

/** The summary's lines about checks that do not block the plan. */
export function preflightSummary(preflight: Preflight): readonly Line[] {
  const [first, ...others] = preflightWarnings(preflight);
  if (first === undefined) return preflight.ran && !isBlocked(preflight) ? ['All preflight checks passed.'] : [];
  return [
    { ...first, label: 'Warning' },
    ...(others.length === 0 ? [] : [`See ${count(others.length, 'more preflight warning')} below.`]),
  ];
}

/** The results that need attention. Those that block are refusals instead, and a failure of the API is reported once. */
export function preflightWarnings({ results }: Preflight): readonly Item[] {
  const warnings = results.filter(({ status, effect }) => status !== 'pass' && effect !== 'blocks');
  const texts = warnings.filter(({ apiError }) => apiError === undefined).map(describe);
  const unread = warnings.filter(({ apiError }) => apiError !== undefined);
  const isRefused = results.some(({ effect, apiError }) => effect === 'blocks' && apiError !== undefined);
  const why = unread[0]?.apiError;
  if (why !== undefined && !isRefused) {
    const codes = formatList([...new Set(unread.map(({ code }) => code))]);
    texts.push(`The Kubernetes API did not answer (${why}), so the plan goes ahead without these checks: ${codes}.`);
  }
  return texts.map((text) => ({ code: null, text }));
}

/** The warnings that `summary` does not show, and a table of all results. */
export function preflightBlocks(preflight: Preflight, summary: readonly Line[]): readonly Block[] {
  const items = without(preflightWarnings(preflight), summary);
  const rows = preflight.results.map(({ code, status, effect, evidence }) => [
    CHECKS[code].title,
    `${status}${SUFFIXES[effect]}`,
    evidence,
  ]);
  const table: Block = { kind: 'table', title: 'Preflight checks', head: ['check', 'result', 'evidence'], rows };
  return [
    ...(items.length === 0 ? [] : [{ kind: 'list', title: 'Preflight warnings', items } as const]),
    ...(preflight.ran ? [table] : []),
  ];
}
