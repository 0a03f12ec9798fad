/**
 * An error that the user can fix, such as an invalid input or an unreadable commit. Its message gives the cause, the
 * location and the fix, and is shown without a stack trace. Any other exception is a bug.
 */
export class UserError extends Error {
  override readonly name = 'UserError';
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/** Checks at compile time that a branch is unreachable, and throws if it is reached. */
export function assertNever(value: never): never {
  throw new Error(`unexpected value: ${JSON.stringify(value)}`);
}
