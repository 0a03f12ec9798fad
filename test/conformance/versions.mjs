import { existsSync } from 'node:fs';
import { delimiter } from 'node:path';

/**
 * The directories that have Ansible's programs and their `python3`, oldest first: Debian's, and the one that
 * .ci/install.sh takes from conda-forge. FLEET_ROLE_ANSIBLE lists others, in the form of PATH.
 */
export const ANSIBLE_DIRECTORIES =
  process.env.FLEET_ROLE_ANSIBLE?.split(delimiter) ??
  ['/usr/bin', '/opt/fleet-role-ansible/bin'].filter((directory) => existsSync(`${directory}/ansible-inventory`));
