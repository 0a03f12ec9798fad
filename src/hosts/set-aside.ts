import { remoteScript } from './remote-script.js';

export const DIRECTORY_FUNCTIONS = remoteScript('hosts/directories.sh');

/** Moves the datastore in `$1`, the k3s server directory, out of use. */
export const SET_DATASTORE_ASIDE = DIRECTORY_FUNCTIONS + remoteScript('hosts/set-datastore-aside.sh');
