// What k3s does to a node's network.

import { execFileSync, spawnSync } from 'node:child_process';
import { ADDRESS, option } from './settings.mjs';

/** k3s does this first, even before a reset. */
export function startVpn() {
  if (option('vpn-auth') === '' && option('vpn-auth-file') === '') return;
  execFileSync('tailscale', ['up', '--timeout=30s', '--reset']);
}

/** Adds flannel's interfaces where the machine permits it. They carry no traffic, but outlive k3s as the real ones do. */
export function addPodInterfaces() {
  for (const [index, name] of ['flannel.1', 'cni0'].entries()) {
    if (spawnSync('ip', ['link', 'add', name, 'type', 'bridge']).status !== 0) return;
    spawnSync('ip', ['addr', 'add', `10.42.${ADDRESS.split('.').at(-1)}.${index}/32`, 'dev', name]);
  }
}
