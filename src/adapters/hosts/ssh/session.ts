import { randomUUID } from 'node:crypto';
import type { Process, ProcessResult } from './process.js';
import { frameSession } from './script-frame.js';

/** If the host does not notice that the client is gone, as after a power failure, the session ends after this long. */
const LIFETIME_SECONDS = 600;

/** A question for a script that keeps running between questions. */
export interface Question {
  /** Whole lines. */
  readonly input: string;
  readonly isAnswered: (stdout: string) => boolean;
  readonly seconds: number;
}

/** A script on a host that answers one question after another, without a new shell for each. */
export class Session {
  readonly mark = `fleet-role-${randomUUID()}`;
  readonly #process: Process;
  readonly #script: string;
  readonly #endsAt = Date.now() + LIFETIME_SECONDS * 1000;
  /** After a sleep, the host may have dropped the connection without this machine's knowledge. */
  readonly #hasSlept: () => boolean;

  /** `process` is the host's shell. */
  constructor(process: Process, script: string, hasSlept: () => boolean) {
    this.#hasSlept = hasSlept;
    this.#process = process;
    this.#script = script;
  }

  /** Starts the script and asks the first question. `prefix` is the input for sudo. */
  async open(prefix: string, question: Question): Promise<ProcessResult> {
    const startedAt = performance.now();
    const input = prefix + frameSession(this.#script, LIFETIME_SECONDS, this.mark);
    const opened = await this.#process.exchange(input, question.seconds, (text) => text.includes(this.#header));
    if (!this.#process.isRunning) return opened;
    return this.ask({ ...question, seconds: question.seconds - (performance.now() - startedAt) / 1000 });
  }

  /** The output begins with the mark, as that of any other script does. */
  async ask({ input, seconds, isAnswered }: Question): Promise<ProcessResult> {
    const result = await this.#process.exchange(input, Math.max(0, seconds), isAnswered);
    return { ...result, stdout: this.#header + result.stdout };
  }

  canAnswer(script: string, { seconds }: Question): boolean {
    if (this.#hasSlept()) return false;
    return this.#process.isRunning && script === this.#script && Date.now() + seconds * 1000 < this.#endsAt;
  }

  close(): void {
    this.#process.kill();
  }

  get #header(): string {
    return `\n${this.mark}\n`;
  }
}
