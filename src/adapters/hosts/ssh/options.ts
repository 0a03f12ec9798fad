import type { Logger } from '#core/messages/logger.js';

/** The SSH and Ansible settings of a user who runs the CLI outside a workflow. All paths are absolute. */
export interface Workstation {
  /** SSH configuration files, highest precedence first. Missing files are skipped. */
  readonly configFiles: readonly string[];
  /** Used unless ssh-known-hosts or the SSH configuration sets other host keys. */
  readonly knownHostsFile: string;
  readonly keyFile: string | null;
  /** The defaults rank below the inventory and above the SSH configuration. They do not apply to jump hosts. */
  readonly defaultKeyFile: string | null;
  readonly defaultUser: string | null;
  /** Why the configured default user is unusable. That matters only for a host without a user of its own. */
  readonly defaultUserError?: string | undefined;
  readonly defaultPort: number | null;
}

export interface ConnectorOptions {
  /** The runner's temporary directory; it must exist. */
  readonly temp: string;
  /** Keys from `readPrivateKeys`. If empty, ssh uses the agent, permitted inventory key files and its defaults. */
  readonly privateKeys: readonly string[];
  /** The content of ssh-known-hosts. If null, only the workstation's host keys are trusted. */
  readonly knownHosts: string | null;
  /** The default user for hosts without one in the inventory. */
  readonly sshUser: string | null;
  /** Whether to use `ansible_ssh_private_key_file`. Must be false for an untrusted inventory. */
  readonly useInventoryKeyFiles: boolean;
  /** Set if the CLI runs outside a workflow. The user's own SSH configuration and environment then apply. */
  readonly workstation?: Workstation | undefined;
  /** The sudo password for hosts without one in the inventory. */
  readonly becomePassword?: string | null;
  /** Receives each password before it is used. */
  readonly mask?: (secret: string) => void;
  /** For how long after the connector's creation a host's first login is repeated if the host cannot be found. */
  readonly propagationSeconds?: number;
  /** As in `Clocks`. After a sleep of this machine, every host gets a new login. */
  readonly timeAsleep?: (() => number) | undefined;
  readonly logger: Logger;
  /** Called before the directory of secret files is created, so that it can be removed even after a crash. */
  readonly onSecretFiles?: (paths: readonly string[]) => void;
}
