import { type Block, type Line, lineText } from '#core/report/block.js';
import { buildDocument, formatTitle } from '#core/report/document.js';
import type { RunReport } from '#core/report/run-report.js';
import { findContradiction } from '../core/report/contradictions.js';
import type { Inventory } from './events.js';
import { hasKubelet, isActive, machineOf } from './fleet.js';
import { type Effect, Violation } from './oracles.js';

// Judgements about what a report says, from its text alone.

function listLines(block: Block): readonly Line[] {
  if (block.kind === 'list') return [block.title, ...block.items];
  return block.kind === 'text' ? block.lines : [];
}

/** The title and the full report, without its tables and charts. */
export function wordsOf(report: RunReport): string {
  return [formatTitle(report), ...buildDocument(report).flatMap(listLines).map(lineText)].join('\n');
}

export function checkWording(text: string): void {
  const contradiction = findContradiction(text);
  if (contradiction !== null) throw new Violation('false report', contradiction);
}

/** Throws if an apply restarts a working node of which the report before it did not warn. */
export function checkRestartsNamed(advice: string, effects: readonly Effect[], { servers, agents }: Inventory): void {
  const warnings = advice.split(/\n|(?<=\.) (?=[A-Z])/).filter((each) => /may restart|drained|restarts on/.test(each));
  // "Both nodes are drained" refers to the line before it, and a skipped agent's warning names it only once.
  const named = [...warnings, ...(advice.match(/.*\nBoth nodes are drained|.*that reaches it restarts it/g) ?? [])];
  const hosts = named.join(' ').split(/[\s,.:]+/);
  const hidden = effects.find(({ step, machine }) => {
    const start = effects[0].before;
    const stops = step.action === 'stop-service' || step.action === 'restart-service';
    // A server that has started but never joined runs no pods, and a rollback may stop it.
    const isWorking = stops && isActive(machineOf(start, machine)[step.role]) && hasKubelet(start, machine);
    return isWorking && [...servers, ...agents].includes(step.host) && !hosts.includes(step.host);
  });
  if (hidden !== undefined)
    throw new Violation('unannounced step', `${hidden.step.action} ${hidden.step.host} after this advice: ${advice}`);
}
