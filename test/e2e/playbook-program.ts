import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { onTestFinished } from 'vitest';
import { runCollectionPlaybook } from '../test-fleet/collection-playbook.js';
import type { Fleet } from '../test-fleet/fleet.js';

const OPTIONS = {
  inventory: { type: 'string', short: 'i' },
  limit: { type: 'string' },
  'extra-vars': { type: 'string', short: 'e', multiple: true },
} as const;

/** Returns a script that stands in for `ansible-playbook`. It has this test run the collection's stand-in. */
export async function collectionProgram(fleet: Fleet): Promise<string> {
  const server = createServer(async (request, response) => {
    try {
      const [directory, ...args] = (await text(request)).trimEnd().split('\n');
      const { values } = parseArgs({ args, options: OPTIONS, allowPositionals: true });
      const inventory = resolve(directory, values.inventory ?? '');
      await runCollectionPlaybook(fleet, inventory, values.limit?.split(','), values['extra-vars']);
      response.end();
    } catch (error) {
      response.writeHead(500).end(String(error));
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  return `#!/bin/sh\nprintf '%s\\n' "$PWD" "$@" | curl --silent --fail-with-body --data-binary @- ${url}\n`;
}
