// What k3s writes to its Node at every start (configureNode in pkg/agent/run.go).

import * as api from './kubernetes.mjs';
import { retry } from './loops.mjs';
import { CRITICAL_FLAGS, command, NODE, option, optionList } from './settings.mjs';

/** k3s publishes all its arguments. */
const PUBLISHED = ['node-label', 'node-taint', 'kubelet-arg', 'node-ip', 'vpn-auth-file', ...CRITICAL_FLAGS];

/** Labels are added and overwritten, but never removed. */
export function publishNodeConfig() {
  const words = PUBLISHED.flatMap((flag) => optionList(flag).flatMap((value) => [`--${flag}`, value]));
  if (option('vpn-auth') !== '') words.push('--vpn-auth', '********');
  const labels = Object.fromEntries(optionList('node-label').map((each) => each.split('=')));
  const metadata = { labels, annotations: { 'k3s.io/node-args': JSON.stringify([command, ...words]) } };
  return retry('the Node', async () => {
    if ((await api.patch(`${api.NODES}/${NODE}`, { metadata })) === null) throw new Error('it is not registered');
  });
}
