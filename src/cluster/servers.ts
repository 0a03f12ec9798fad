import type { Kubectl, KubectlCall, KubectlResult } from './kubectl.js';

/** Several servers of one cluster, for what any of them can do. */
export class Servers implements Kubectl {
  readonly host = 'any server';
  readonly #all: () => readonly Kubectl[];
  /** Hosts that gave no answer when they were last asked: they are asked last. */
  readonly #silent = new Set<string>();

  /** `all` is asked each time, in order of preference: a lock outlives the server that it was taken through. */
  constructor(all: () => readonly Kubectl[]) {
    this.#all = all;
  }

  /**
   * Asks the first server that can be connected to. What it says is final, and so is a time limit that ran out: only
   * where nobody could be asked the next one is. So each question must bear to be asked twice.
   */
  async run(questions: readonly KubectlCall[], seconds?: number): Promise<readonly KubectlResult[]> {
    const reasons: string[] = [];
    const isSilent = (server: Kubectl): boolean => this.#silent.has(server.host);
    const all = this.#all();
    for (const server of [...all.filter((each) => !isSilent(each)), ...all.filter(isSilent)]) {
      const answers = await server.run(questions, seconds);
      const no = answers.find((answer) => answer.kind !== 'answered');
      this.#silent.delete(server.host);
      if (no === undefined || (no.kind === 'refused' && (await serves(server)))) return answers;
      this.#silent.add(server.host);
      if (no.kind === 'timed-out') return answers;
      reasons.push(no.why);
    }
    const why = reasons.length === 0 ? 'no server of the cluster answers' : reasons.join('; ');
    return questions.map(() => ({ kind: 'unreachable', why }));
  }

  /** Asks one question of which only matters whether it was done: null, or why not. */
  async execute(args: readonly string[], seconds?: number): Promise<string | null> {
    const [answer] = await this.run([{ args }], seconds);
    return answer === undefined || answer.kind === 'answered' ? null : answer.why;
  }
}

async function serves(server: Kubectl): Promise<boolean> {
  const [answer] = await server.run([{ args: ['get', '--raw', '/livez'] }]);
  return answer?.kind === 'answered';
}
