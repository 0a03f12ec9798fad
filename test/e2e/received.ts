import type { Machine } from '../test-fleet/machine.js';
import { file } from '../test-fleet/tools/tool.js';

const DIRECTORY = '/var/tmp/received';
/** The input of a command stays open until it exits, so the session must not wait for tee. */
const RECORDER = `#!/bin/bash
log=$(mktemp -p ${DIRECTORY})
printf '%s\\n' "$SSH_ORIGINAL_COMMAND" >"$log"
exec sh -c "$SSH_ORIGINAL_COMMAND" < <(exec tee -p -a "$log" 2>/dev/null)
`;

/** Makes the machine's sshd record the command and the input of every later session. */
export async function recordSessions(machine: Machine): Promise<void> {
  await machine.put({
    '/usr/local/bin/record-session': file(RECORDER, 0o755),
    '/etc/ssh/sshd_config.d/record.conf': file('ForceCommand /usr/local/bin/record-session\n'),
  });
  await machine.run(`mkdir -m 1777 ${DIRECTORY} && systemctl restart ssh`);
}

/** Whether a recorded session contains the text: as it is, in hexadecimal, or anywhere in base64 data. */
export async function hasReceived(machine: Machine, text: string): Promise<boolean> {
  const received = (await machine.run(`cat ${DIRECTORY}/*`)).replaceAll('\n', '');
  // base64 encodes groups of three bytes, and the text may start at any position in a group.
  const encoded = [0, 1, 2].map((skipped) => btoa(text.slice(skipped)).slice(0, -4));
  return [text, Buffer.from(text).toString('hex'), ...encoded].some((form) => received.includes(form));
}
