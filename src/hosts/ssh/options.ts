import type { Logger } from '../../log.js';

export interface ConnectorOptions {
  /** The runner's temporary directory; it must exist. */
  readonly temp: string;
  /** Keys from `readPrivateKeys`. If empty, ssh uses the agent, permitted inventory key files and its defaults. */
  readonly privateKeys: readonly string[];
  /** The content of ssh-known-hosts. If null, no host key is trusted and SSH connections fail. */
  readonly knownHosts: string | null;
  /** The default user for hosts without one in the inventory. */
  readonly sshUser: string | null;
  /** Whether to use `ansible_ssh_private_key_file`. Must be false for an untrusted inventory. */
  readonly useInventoryKeyFiles: boolean;
  readonly logger: Logger;
  /** Called before the directory of secret files is created, so that it can be removed even after a crash. */
  readonly onSecretFiles?: (paths: readonly string[]) => void;
}
