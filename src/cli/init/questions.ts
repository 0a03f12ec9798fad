import { UserError } from '../../messages/errors.js';
import { NETWORKS, type Network } from './network.js';
import { isActionReference } from './own-action.js';

export interface Questions {
  confirm(message: string, suggested: boolean): Promise<boolean>;
  network(suggested: Network): Promise<Network>;
  /** Empty if the user skips the question. */
  action(): Promise<string>;
}

/** Prompts on standard error. Each throws a UserError after Ctrl-C. */
export async function createQuestions(): Promise<Questions> {
  const { confirm, select, text } = await import('@clack/prompts');
  const output = process.stderr;
  const options = (Object.keys(NETWORKS) as Network[]).map((value) => ({ value, label: NETWORKS[value] }));
  return {
    confirm: (message, initialValue) => answerOf<boolean>(confirm({ message, initialValue, output })),
    network: (initialValue) =>
      answerOf<Network>(select({ message: 'Which runner reaches the hosts?', options, initialValue, output })),
    action: () =>
      answerOf<string>(
        text({
          message: 'Which copy of the Action should the workflow use?',
          placeholder: 'OWNER/fleet-role@SHA, or Enter to decide later',
          defaultValue: '',
          validate: (value) => (!value || isActionReference(value) ? undefined : 'Use the form OWNER/REPOSITORY@REF.'),
          output,
        }),
      ),
  };
}

async function answerOf<T>(prompt: Promise<T | symbol>): Promise<T> {
  const answer = await prompt;
  if (typeof answer === 'symbol') throw new UserError('Cancelled. Nothing was written.');
  return answer;
}
