import { remoteScript } from '../remote/script.js';

/** Defines shell functions, such as `set_aside`, that move files out of use without deleting or overwriting any. */
export const DIRECTORY_FUNCTIONS = remoteScript('adapters/hosts/data-directory/directories.sh');

/** Moves the datastore in `$1`, the k3s server directory, out of use. */
export const SET_DATASTORE_ASIDE =
  DIRECTORY_FUNCTIONS + remoteScript('adapters/hosts/data-directory/set-datastore-aside.sh');
