/** Something that makes the configuration of a host's new role incomplete or wrong. */
export interface ConfigProblem {
  readonly reason:
    | 'no-template'
    | 'no-token'
    | 'missing-file'
    | 'relative-path'
    | 'unexpanded-variable'
    | 'peer-identity'
    | 'critical-flag'
    | 'port-taken'
    | 'agent-path'
    | 'agent-command'
    | 'unsupported-setting';
  readonly severity: 'failure' | 'warning';
  /** Whole sentences without secrets. */
  readonly evidence: string;
  readonly fix: string;
  /** For `agent-command`: its entry in `ReachedHost.agentCommands`. */
  readonly command?: string;
}

export function configFailure(reason: ConfigProblem['reason'], evidence: string, fix: string): ConfigProblem {
  return { reason, severity: 'failure', evidence, fix };
}
