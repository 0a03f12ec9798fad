// What k3s writes to its Node at every start (configureNode in pkg/agent/run.go).

import * as api from './kubernetes.mjs';
import { retry } from './loops.mjs';
import { MERGED_ARGUMENTS, NODE, optionList } from './settings.mjs';

/** The word after one of these is masked (isSecret in pkg/nodeconfig). */
const SECRET = /^(?:-t|--(?:token|agent-token|datastore-endpoint|etcd-s3-(?:access|secret)-key|vpn-auth))$/;

/** Any word that starts with a hyphen is split at its first "=", even if it is another flag's value (k3s v1.37.4). */
function listPublishedWords() {
  const words = MERGED_ARGUMENTS.flatMap((word) => /^(-[^=]*)=(.*)$/s.exec(word)?.slice(1) ?? word);
  return words.map((word, index) => (SECRET.test(words[index - 1]) ? '********' : word));
}

/** Labels are added and overwritten, but never removed. */
export function publishNodeConfig() {
  const labels = Object.fromEntries(optionList('node-label').map((each) => each.split('=')));
  const metadata = { labels, annotations: { 'k3s.io/node-args': JSON.stringify(listPublishedWords()) } };
  return retry('the Node', async () => {
    if ((await api.patch(`${api.NODES}/${NODE}`, { metadata })) === null) throw new Error('it is not registered');
  });
}
