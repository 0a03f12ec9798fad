// Dispatches k3s's subcommands.

import { spawn } from 'node:child_process';
import { runAgent } from './agent.mjs';
import { startHollowNode } from './hollow-node.mjs';
import { startKubelet } from './kubelet.mjs';
import { addPodInterfaces, startVpn } from './network.mjs';
import { publishNodeConfig } from './node-config.mjs';
import { shutDown } from './processes.mjs';
import { runServer } from './server.mjs';
import { args, command, fatal, HAS_WORKLOADS, log, program } from './settings.mjs';
import { runSnapshotCommand } from './snapshot-command.mjs';
import { runTokenCommand } from './token-command.mjs';

async function runNode(run) {
  log(`starts: ${command} ${args.join(' ').replace(/(token[= ])\S+/g, '$1***')}`);
  startVpn();
  for (const signal of ['SIGTERM', 'SIGINT']) process.once(signal, shutDown);
  await run(HAS_WORKLOADS ? startKubelet : startHollowNode);
  void publishNodeConfig();
  if (!HAS_WORKLOADS) addPodInterfaces();
  log(`k3s ${command === 'agent' ? 'agent ' : ''}is up and running`);
  if (process.env.NOTIFY_SOCKET) spawn('systemd-notify', ['--ready'], { stdio: 'inherit' });
}

const commands = {
  'etcd-snapshot': runSnapshotCommand,
  token: runTokenCommand,
  server: () => runNode(runServer),
  agent: () => runNode(runAgent),
};
// k3s hides its arguments from ps.
process.title = `${program} ${command}`;
commands[command]().catch((error) => fatal(error.message));
