#!/usr/bin/env node
import { runAction } from './action/main.js';
import { runCli } from './cli/main.js';
import { processLogger } from './github/logger.js';

// A lost runner closes these pipes. Ignore the write errors so that a step in progress on a host can finish.
for (const stream of [process.stdout, process.stderr]) stream.on('error', () => {});

if ('groupBy' in Map) {
  const args = process.argv.slice(2);
  process.exitCode = await (args.length === 0 ? runAction() : runCli(args));
} else {
  processLogger().error(`fleet-role requires Node.js 22 or newer, but found ${process.version}.`);
  process.exitCode = 1;
}
