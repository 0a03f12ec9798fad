import { rm } from 'node:fs/promises';
import { expect } from 'vitest';
import { GitRepository } from './git-server.js';
import type { PlanJson } from './plan-schema.js';
import { temporaryFolder } from './temporary.js';

export type Files = Readonly<Record<string, string>>;

/** An inventory edit and the plan that it must produce. */
export interface Edit {
  readonly name: string;
  readonly base: Files;
  /** The files that the edit adds or changes. */
  readonly head: Files;
  readonly exitCode: 0 | 1;
  /** `SERVERS | AGENTS`. */
  readonly roles?: string;
  readonly says?: readonly string[];
  readonly omits?: readonly string[];
}

/** Commits both sides of an edit to a new repository, and passes the inputs that plan it to `run`. */
export async function withEdit<T>(
  { base, head }: Pick<Edit, 'base' | 'head'>,
  run: (inputs: Record<'mode' | 'repository' | 'ref' | 'base-ref', string>) => Promise<T>,
): Promise<T> {
  const folder = await temporaryFolder('edit');
  try {
    const repository = await GitRepository.create(folder);
    const before = await repository.commit(base);
    return await run({ mode: 'plan', repository: folder, 'base-ref': before, ref: await repository.commit(head) });
  } finally {
    await rm(folder, { recursive: true });
  }
}

export function expectPlan(edit: Edit, exitCode: number | null, plan: PlanJson, report: string): void {
  const text = report.replace(/\s+/g, ' ');
  const names = (role: string) =>
    plan.clusters.flatMap(({ hosts }) => hosts.filter((host) => host.role === role)).map(({ name }) => name);
  expect(exitCode, text).toBe(edit.exitCode);
  if (edit.roles !== undefined) expect([...names('server'), '|', ...names('agent')].join(' ')).toBe(edit.roles);
  for (const phrase of edit.says ?? []) expect(text).toContain(phrase);
  for (const phrase of edit.omits ?? []) expect(text).not.toContain(phrase);
}
