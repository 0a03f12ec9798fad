import { UserError } from '#core/messages/errors.js';
import type { Options } from '#workstation/environment/options.js';
import { ACTION_FORMS, PLACEHOLDER_ACTION, parseActionReference } from './workflow/action-reference.js';
import { NETWORKS, type Network } from './workflow/network.js';

export interface Questions {
  confirm(message: string, suggested: boolean): Promise<boolean>;
  network(suggested: Network): Promise<Network>;
  action(): Promise<string | null>;
}

/** Prompts on standard error. Each throws a UserError after Ctrl-C. */
export async function createQuestions(): Promise<Questions> {
  const { confirm, select, text, updateSettings } = await import('@clack/prompts');
  updateSettings({ withGuide: false });
  const output = process.stderr;
  const options = (Object.keys(NETWORKS) as Network[]).map((value) => ({ value, label: NETWORKS[value] }));
  return {
    confirm: (message, initialValue) => answerOf<boolean>(confirm({ message, initialValue, output })),
    network: (initialValue) =>
      answerOf<Network>(select({ message: 'Which runner reaches the hosts?', options, initialValue, output })),
    action: () =>
      answerOf<string>(
        text({
          message: 'Which copy of the Action should the workflow use? The git URL that you installed from works too.',
          placeholder: PLACEHOLDER_ACTION,
          validate: (value = '') =>
            [null, PLACEHOLDER_ACTION].includes(parseActionReference(value)) ? ACTION_FORMS : undefined,
          output,
        }),
      ).then(parseActionReference),
  };
}

/** @throws UserError unless the user agrees, or has passed --yes. */
export async function requireConfirmation(
  { options, questions }: { readonly options: Options; readonly questions: Questions | null },
  question: string,
  suggested: boolean,
  verb: 'written' | 'changed',
): Promise<void> {
  if (options.yes || (await questions?.confirm(question, suggested))) return;
  throw new UserError(`Nothing was ${verb}.${questions === null ? ' To confirm without a terminal, add --yes.' : ''}`);
}

async function answerOf<T>(prompt: Promise<T | symbol>): Promise<T> {
  const answer = await prompt;
  if (typeof answer === 'symbol') throw new UserError('Cancelled. Nothing was written.');
  return answer;
}
