// The base of every type that describes something wrong. Each layer finds its own kind of problem, and knows only some
// of these fields, so its type picks those and adds what only that kind has.
//
//   Type            Describes                                    Has
//   Problem         an inventory that is invalid                 code, hosts, message
//   Warning         a valid inventory that deserves a look       code, hosts, message
//   Refusal         a change that the planner will not make      code, hosts, message
//   Note            information that affects no step             code, hosts, message
//   StatusProblem   an entry of the status JSON                  code, hosts, message
//   CheckResult     the result of a preflight check              code, hosts, fix
//   Finding         a condition that a detector has observed     cause, fix
//   Diagnosis       a finding with the code that a status gives  code, hosts
//   Failure         a step or a run that has failed              cause, fix
//   Item            any of these as an entry of a report         code
//
// For example, a detector finds that k3s is stopped on n2, and returns a Finding. An apply that depends on n2 turns it
// into a Refusal, and a status turns it into a Diagnosis and then a StatusProblem.

export interface Diagnostic<Code = string, Fix = string | null> {
  /** A stable identifier, under which the manual explains the problem. */
  readonly code: Code;
  /** The affected hosts, by inventory name. Empty if the problem concerns no particular host. */
  readonly hosts: readonly string[];
  /** What was observed, or what went wrong. */
  readonly cause: string;
  /** What the operator can do. Null or empty if there is nothing to do, or if the cause already says it. */
  readonly fix: Fix;
  /** The cause and then the fix, in whole sentences. */
  readonly message: string;
}

/** A diagnostic whose cause and fix have been joined into the message that users read. */
export type WordedDiagnostic<Code = string> = Pick<Diagnostic<Code>, 'code' | 'hosts' | 'message'>;
