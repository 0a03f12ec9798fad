import { renderWorkflow } from '#workstation/init/workflow/render-workflow.js';
import { blocks, read } from '../docs/markdown.js';
import { SPEC } from '../workstation/init/workflow/spec.js';

type Tool = 'k3s-ansible' | 'collection';

// Edits a workflow as an owner does who follows examples/workflow.

const PAGE = read('examples/workflow/README.md');
const [FIELD, STEP, INPUTS, COLLECTION, COLLECTION_COMMAND] = blocks('yaml', PAGE);

/** The table's lines for the inputs that the job has. */
function optionalLines(job: string): string {
  const rows = [...PAGE.matchAll(/^\| `([a-z-]+)` \| `(.*?)`/gm)].flatMap(([, input, line]) => {
    const value = new RegExp(`^ +${input}: (.*)`, 'm').exec(job)?.[1];
    return value === undefined ? [] : `          ${line.replace(/\bUSER$/, value)}\n`;
  });
  return rows.join('');
}

export function withPlaybookLines(workflow: string, tool: Tool = 'k3s-ansible'): string {
  const start = workflow.lastIndexOf('      - uses: ');
  const [own, env = ''] = workflow.slice(start).split('        env:\n');
  const inventory = /^ +inventory: (.*)/m.exec(own)[1];
  const text = [
    workflow.slice(0, start).replace(/\n(?=permissions:)/, () => `${FIELD}\n`),
    STEP,
    own,
    INPUTS.replace(/(?<=env:\n)/, () => env),
    optionalLines(own),
  ].join('');
  const forTool =
    tool === 'collection'
      ? text.replace(/^ +playbook=.*\n/m, () => COLLECTION).replace(/^ +command: .*\n/m, () => COLLECTION_COMMAND)
      : text;
  return forTool.replace('INVENTORY', inventory);
}

/** The workflow for the simulated hosts of `OnGitHub`. */
export function generatedWithLines(tool: Tool): string {
  return withPlaybookLines(renderWorkflow({ ...SPEC, branch: 'main', inputs: { inventory: 'inventory.yml' } }), tool);
}
