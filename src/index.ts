import { processLogger } from '#adapters/github/logger.js';
import { loadToolkit } from '#adapters/github/toolkit.js';
import { runCli } from '#cli/main.js';
import { describeUnsupportedNodeJs } from '#cli/node-version.js';

// A lost runner closes these pipes. Ignore the write errors so that a step in progress on a host can finish.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});

/** Some runners, such as act, give the Action a terminal. A script that sets the mode also means the Action. */
function isAtTerminal(): boolean {
  const isAction = Object.entries(process.env).some(
    ([name, value]) => value && (/^GITHUB_(?:ACTIONS|EVENT_NAME)$/.test(name) || name === 'INPUT_MODE'),
  );
  return process.stdout.isTTY === true && !isAction;
}

const args = process.argv.slice(2);
const unsupported = describeUnsupportedNodeJs();
if (args.length > 0) {
  process.exitCode = await runCli(args);
} else if (isAtTerminal()) {
  process.exitCode = await runCli(['--help']);
} else if (unsupported === null) {
  const { runAction } = await import('#action/main.js');
  process.exitCode = await runAction();
} else {
  await loadToolkit();
  processLogger().error(unsupported);
  process.exitCode = 1;
}
