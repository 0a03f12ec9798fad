import type { Logger } from '../../log.js';

export interface ConnectorOptions {
  /** The runner's temporary directory; it must exist. */
  readonly temp: string;
  /** As `readPrivateKeys` gives them. Empty: the agent, the inventory's key files where allowed, ssh's own defaults. */
  readonly privateKeys: readonly string[];
  /** The text of ssh-known-hosts; null means that no host key is known, so that no ssh host is reached. */
  readonly knownHosts: string | null;
  /** The user where the inventory names none. */
  readonly sshUser: string | null;
  /** Whether `ansible_ssh_private_key_file` counts. Never for an inventory that is not trusted. */
  readonly useInventoryKeyFiles: boolean;
  readonly logger: Logger;
  /** Told the directory of the secret files before it is made, so that it can be removed whatever happens. */
  readonly onSecretFiles?: (paths: readonly string[]) => void;
}
