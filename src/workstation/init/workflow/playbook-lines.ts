// The owner may have added the lines of examples/workflow, with which a manual run starts their playbook. They name the
// owner's releases and secrets, so init copies them from the earlier workflow instead of writing its own.

import { type Document, isSeq, parseDocument, type YAMLSeq } from 'yaml';

type Values = Readonly<Record<string, unknown>>;
type Step = { readonly uses?: string; readonly name?: string; readonly with?: Values; readonly env?: Values };

export const INSTALL_SOPS = 'Install sops';

const STEPS = ['jobs', 'hosts', 'steps'];
const FIELD = ['on', 'workflow_dispatch', 'inputs', 'playbook'];
const INPUTS = ['command', 'allow-unchanged', 'step-timeout'];

function readSteps(workflow: Document): readonly Step[] {
  const node = workflow.getIn(STEPS);
  return isSeq(node) ? node.toJS(workflow).filter(Boolean) : [];
}

/** Whether this is fleet-role's step, and the owner has given it a command. */
function runsCommand(step: Step): step is Step & { readonly with: Values } {
  return step.with?.['ssh-known-hosts'] !== undefined && step.with.command !== undefined;
}

export function hasCommand(text: string): boolean {
  return readSteps(parseDocument(text)).some(runsCommand);
}

/** Copies the lines from `text`, the earlier workflow, to `document`, in which fleet-role's step is the last one. */
export function keepPlaybookLines(document: Document, text: string): void {
  const earlier = parseDocument(text);
  const steps = readSteps(earlier);
  const own = steps.find(runsCommand);
  if (own === undefined) return;

  if (earlier.hasIn(FIELD)) document.setIn(FIELD, earlier.getIn(FIELD));
  const { items } = document.getIn(STEPS) as YAMLSeq;
  const path = [...STEPS, items.length - 1];
  for (const name of INPUTS) if (name in own.with) document.setIn([...path, 'with', name], own.with[name]);
  for (const [name, value] of Object.entries(own.env ?? {})) document.setIn([...path, 'env', name], value);
  const isGenerated = ({ name, uses }: Step): boolean => name === INSTALL_SOPS || String(uses).startsWith('tailscale/');
  const copy = (part: readonly Step[]): unknown[] =>
    part.filter((step) => !isGenerated(step)).map((step) => document.createNode(step));
  const index = steps.indexOf(own);
  items.splice(-1, 0, ...copy(steps.slice(0, index)));
  items.push(...copy(steps.slice(index + 1)));
}
