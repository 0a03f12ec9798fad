/** Abstracts over the GitHub Actions log and a terminal. */
export interface Logger {
  debug(message: string): void;
  info(message: string): void;
  /** Highlights a non-fatal message. `at` attaches it to a line in the fleet repository. */
  notice(message: string, at?: LogLocation): void;
  warning(message: string, at?: LogLocation): void;
  error(message: string, at?: LogLocation): void;
  /** Ends the current log group and starts a new one, unless `name` is null. */
  group(name: string | null): void;
}

export interface LogLocation {
  readonly file: string;
  /** One-based. */
  readonly line: number | null;
  readonly title?: string;
}
