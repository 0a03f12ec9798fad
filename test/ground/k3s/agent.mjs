// An agent: registers its Node through any server that it knows, and says that it lives.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { callSupervisor } from './client.mjs';
import { kubeletMarks, nodePassword } from './nodes.mjs';
import { ADDRESS, DATA, fatal, log, NODE, option, sleep, TIMES, token } from './settings.mjs';

/** What k3s remembers of the servers, for the URL that it was told of. */
const BALANCER = `${DATA}/agent/etc/k3s-agent-load-balancer.json`;

/** Runs an agent until the process ends; `up` is called once a server has taken it. */
export async function runAgent(up) {
  const url = option('server');
  if (url === '') fatal('--server is required');
  if (token() === '') fatal('--token is required');
  process.once('SIGTERM', () => process.exit(0));
  const servers = new Servers(url);
  const node = { name: NODE, address: ADDRESS, password: nodePassword(), ...kubeletMarks() };
  // For ever, a refused password included.
  while (!(await servers.tell('/v1-k3s/node', node))) await sleep(TIMES.retry);
  up();
  for (;;) {
    await sleep(TIMES.heartbeat);
    await servers.tell('/v1-k3s/node/heartbeat', { name: NODE });
  }
}

/** The agent's own list of servers: that of its URL, and those that it has been told of. */
class Servers {
  #url;
  #addresses = [];
  /** Who answered last is asked first: one that is gone costs its whole timeout. */
  #last = null;

  constructor(url) {
    this.#url = url;
    try {
      const { ServerURL, ServerAddresses } = JSON.parse(readFileSync(BALANCER, 'utf8'));
      if (ServerURL === url) this.#addresses = ServerAddresses;
    } catch {
      // The first start.
    }
  }

  /** Asks one after the other; whether one of them took it. */
  async tell(path, body) {
    const all = [this.#url, ...this.#addresses.map((address) => `https://${address}`)];
    for (const each of new Set(all.includes(this.#last) ? [this.#last, ...all] : all)) {
      try {
        this.#learn(JSON.parse(await callSupervisor(each, path, { auth: `node:${token()}`, body, timeout: 6000 })));
        this.#last = each;
        return true;
      } catch (error) {
        log(error.message);
        // A refusal is an answer.
        if (error.status === 401 || error.status === 403) return false;
      }
    }
    return false;
  }

  /** Keeps the servers' own list, on disk too. An empty one tells nothing. */
  #learn(found) {
    const addresses = found.map((address) => `${address}:${new URL(this.#url).port || 6443}`);
    if (found.length === 0 || JSON.stringify(addresses) === JSON.stringify(this.#addresses)) return;
    this.#addresses = addresses;
    mkdirSync(`${DATA}/agent/etc`, { recursive: true });
    writeFileSync(BALANCER, JSON.stringify({ ServerURL: this.#url, ServerAddresses: addresses }));
  }
}
