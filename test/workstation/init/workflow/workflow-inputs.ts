import { data, Evaluator, Lexer, Parser } from '@actions/expressions';
import { parse } from 'yaml';

/** The fields that a user fills in for a manual run. */
export type Form = Readonly<Record<string, string | boolean>>;

type Job = { readonly steps: readonly { readonly with?: object }[] };

interface Field {
  readonly description: string;
  readonly type?: string;
  readonly default?: string;
  readonly options?: readonly string[];
}

export function fieldsOf(workflow: string): Readonly<Record<string, Field>> {
  return parse(workflow).on.workflow_dispatch.inputs;
}

/**
 * Returns a function that computes the Action's inputs in the last job, with GitHub's own evaluator. Its argument is
 * null for an event without a form, such as a push. Secrets and variables are empty.
 */
export function inputsOf(workflow: string): (form: Form | null) => Readonly<Record<string, string>> {
  const given = Object.entries(Object.values<Job>(parse(workflow).jobs).at(-1)?.steps.at(-1)?.with ?? {});
  const defaults = Object.fromEntries(
    Object.entries(fieldsOf(workflow)).map(([name, field]) => [name, field.type === 'boolean' ? false : field.default]),
  );
  return (form) => {
    const unknown = Object.keys(form ?? {}).find((name) => !(name in defaults));
    if (unknown !== undefined) throw new Error(`GitHub would reject the field ${unknown}.`);
    const contexts = { inputs: form === null ? {} : { ...defaults, ...form }, secrets: {}, vars: {} };
    return Object.fromEntries(given.map(([name, value]) => [name, evaluate(String(value), contexts)]));
  };
}

/** Replaces each expression in the text, as GitHub does. */
export function evaluate(text: string, contexts: object): string {
  return text.replace(/\$\{\{(.*?)\}\}/g, (_, source) => {
    const expression = new Parser(new Lexer(source).lex().tokens, Object.keys(contexts), []).parse();
    return new Evaluator(expression, JSON.parse(JSON.stringify(contexts), data.reviver)).evaluate().coerceString();
  });
}
