// The owner may have added the lines of examples/workflow, with which a manual run starts their playbook. They name the
// owner's releases and secrets, so init copies them from the earlier workflow instead of writing its own.

import { type Document, isSeq, parseDocument, type YAMLSeq } from 'yaml';

type Values = Readonly<Record<string, unknown>>;
type Step = { readonly uses?: string; readonly name?: string; readonly with?: Values; readonly env?: Values };

export const INSTALL_SOPS = 'Install sops';

const STEPS = ['jobs', 'hosts', 'steps'];
const FIELD = ['on', 'workflow_dispatch', 'inputs', 'playbook'];
const INPUTS = ['command', 'allow-unchanged', 'step-timeout'];

/** Adds them to `document`, in which fleet-role's step is the last one. `text` is the earlier workflow. */
export function keepPlaybookLines(document: Document, text: string): void {
  const earlier = parseDocument(text);
  const node = earlier.getIn(STEPS);
  const steps: readonly Step[] = isSeq(node) ? node.toJS(earlier).filter(Boolean) : [];
  const own = steps.find((step) => step.with?.['ssh-known-hosts'] !== undefined);
  if (own?.with?.command === undefined) return;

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
