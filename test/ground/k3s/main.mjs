// Which of k3s's commands it is.

import { spawn } from 'node:child_process';
import { runAgent } from './agent.mjs';
import { runServer } from './server.mjs';
import { args, command, fatal, log, program, RELEASE } from './settings.mjs';
import { runSnapshotCommand } from './snapshot-command.mjs';

/** Tells systemd that a unit of `Type=notify` is up. */
function up() {
  log(`k3s ${command === 'agent' ? 'agent ' : ''}is up and running`);
  if (process.env.NOTIFY_SOCKET) spawn('systemd-notify', ['--ready'], { stdio: 'inherit' });
}

const commands = {
  version: async () => console.log(`k3s version ${RELEASE.version} (stand-in with a real etcd)`),
  'etcd-snapshot': runSnapshotCommand,
  server: runServer,
  agent: runAgent,
};
// As k3s shows itself to ps: its arguments are hidden.
process.title = `${program} ${command}`;
if (command === 'server' || command === 'agent')
  log(`starts: ${command} ${args.join(' ').replace(/(token[= ])\S+/g, '$1***')}`);
commands[command](up).catch((error) => fatal(error.message));
