// Words advice for the reader of a workflow run, who has GitHub but may have no terminal. The form is that of the
// workflow which `init` writes (workstation/init/workflow/workflow.yml). Its fields stand for inputs of the Action, so
// the same words help with a workflow that has another form, or none.
//
//   fleet-role rejoin n2                the workflow (`mode: rejoin`, `host: n2`)
//   fleet-role recover n1               "fleet-role recover n1" (in a terminal, in a clone of the fleet repository)
//
// Each of these is a noun phrase, so it fits wherever a sentence would quote the command. The words are chosen while
// the message is built. No finished message is rewritten, so a command in a host's log never becomes our advice.

/** The workflow in which the Action runs. */
export interface CurrentWorkflow {
  /** The page with the button "Run workflow". */
  readonly formUrl: string;
  readonly fileUrl: string;
  readonly run: Run;
  /** No workflow applies a merge, so the reader runs every command in a terminal. */
  readonly onlyPlans?: true;
}

/** The run that advice on an input refers to. `host` is empty if it has none. */
interface Run {
  readonly mode: string;
  readonly host: string;
}

export const APPLY_RUN: Run = { mode: 'apply', host: '' };

/** An input of the Action, or a field of the form, with its value. */
type Setting = readonly [name: string, value: string];

const FORM_MODES: readonly string[] = [
  'status',
  'drift',
  'apply',
  'rejoin',
  'restart',
  'upgrade',
  'drain',
  'uncordon',
  'purge-keys',
];

/** These modes run only by hand, from a workflow of the user's own, which has its own form. */
const OWN_FORM_MODES: readonly string[] = ['recover'];

/** The form's field for each input that has one, apart from `mode` and `host`. */
const FIELDS: ReadonlyMap<string, string> = new Map([
  ['dry-run', 'dry-run'],
  ['ignore-preflight', 'ignore-preflight'],
  ['confirm', 'confirm'],
  ['rollout', 'rollout'],
  ['force-unreachable', 'force'],
  ['only-outdated', 'only-outdated'],
  ['abandon', 'abandon'],
]);

/** The form lacks these, and a value in the workflow file would affect every later run. So they need a terminal. */
const ONE_RUN_FLAGS: readonly string[] = ['--allow-rollback', '--measure'];

export const IN_TERMINAL = 'in a terminal, in a clone of the fleet repository';
export const IN_WORKFLOW_FILE = 'under `with:` in the workflow file';

let workflow: CurrentWorkflow | null = null;

/** Only the entry point calls this. Null means that the process is not a step of a workflow. */
export function setWorkflow(current: CurrentWorkflow | null): void {
  workflow = current;
}

/** This is known only once the repository has been fetched. */
export function markAsOnlyPlanning(): void {
  workflow &&= { ...workflow, onlyPlans: true };
}

export function currentWorkflow(): CurrentWorkflow | null {
  return workflow;
}

export function hasField(input: string): boolean {
  return FIELDS.has(input);
}

/** Whether the reader has a form that runs this command, which is given as its program and arguments. */
export function isManualRun([program, mode = '', ...rest]: readonly string[]): boolean {
  if (rest.some((word) => ONE_RUN_FLAGS.includes(word))) return false;
  return workflow !== null && !workflow.onlyPlans && program === 'fleet-role' && FORM_MODES.includes(mode);
}

/**
 * Names a command of the fleet repository in a sentence.
 * @param words the program and its arguments.
 * @param quoted the command as a terminal's messages quote it.
 */
export function describeCommand(words: readonly string[], quoted: string): string {
  if (workflow === null) return quoted;
  if (!isManualRun(words)) return `${quoted} (${IN_TERMINAL})`;
  const [, mode = '', ...rest] = words;
  const host = rest[0]?.startsWith('--') ? '' : (rest[0] ?? '');
  const inputs = listInputs(rest);
  const fields = [...selectRun({ mode, host }), ...inputs.flatMap(toField)];
  const others = inputs.filter((input) => toField(input).length === 0);
  const run = `the workflow (${format(fields)})`;
  return others.length === 0 ? run : `${run} with ${format(others)} ${IN_WORKFLOW_FILE}`;
}

/** Names an input's value, and where the reader enters it in order to repeat this run with it. */
export function describeInput({ run }: CurrentWorkflow, input: Setting): string {
  const field = toField(input);
  // A value in the workflow file would confirm or force every later recovery too.
  if (OWN_FORM_MODES.includes(run.mode)) return `${format([input])}, for one run only`;
  if (ONE_RUN_FLAGS.includes(`--${input[0]}`)) return `\`--${input[0]}\` (${IN_TERMINAL})`;
  // A mode that the form lacks was started by a workflow of the user's own, whose fields are not known.
  if (field.length === 0 || !FORM_MODES.includes(run.mode)) return `${format([input])} ${IN_WORKFLOW_FILE}`;
  // The form starts at the mode `status`, so the advice has to name the mode too. Only an apply has a rollout.
  const selection = selectRun(input[0] === 'rollout' ? APPLY_RUN : run);
  return `${format(field)} in the workflow's form (${format(selection)})`;
}

/** The words with which this file refers to the form. */
export const FORM_MENTION = /[Tt]he workflow(?:'s form)?(?= \(`mode: )/;

/** Explains those of the form's fields in a message that differ from their inputs. */
export function describeFields(text: string): readonly string[] {
  const sentences: string[] = [];
  if (text.includes('`force: true`')) sentences.push("The form's box `force` is the input `force-unreachable`.");
  if (text.includes('`rollout: true`'))
    sentences.push(
      "The form's box `rollout` is `rollout: all`, which also restarts agents whose guards are not active.",
    );
  return sentences;
}

function selectRun({ mode, host }: Run): readonly Setting[] {
  const run: Setting[] = [['mode', mode]];
  if (host !== '') run.push(['host', host]);
  return run;
}

/** Each flag is an input of the same name. Its value is the next word, unless that is another flag. */
function listInputs(words: readonly string[]): readonly Setting[] {
  return words.flatMap((word, index): readonly Setting[] => {
    if (!word.startsWith('--')) return [];
    const next = words[index + 1];
    return [[word.slice(2), next === undefined || next.startsWith('--') ? 'true' : next]];
  });
}

/** Empty if the form has no field for the input. */
function toField([name, value]: Setting): readonly Setting[] {
  const field = FIELDS.get(name);
  if (field === undefined) return [];
  if (name !== 'rollout') return [[field, value]];
  // `rollout` is a box, which stands for the value `all`.
  return value === 'none' ? [] : [[field, 'true']];
}

function format(settings: readonly Setting[]): string {
  return settings.map(([name, value]) => `\`${name}: ${value}\``).join(', ');
}
