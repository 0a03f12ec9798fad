// `k3s agent`: presents its node password, and reaches the API through a local load balancer.

import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { dirname } from 'node:path';
import { pipeline } from 'node:stream';
import { writeAgentCa } from './bootstrap.mjs';
import { issueAgentCertificate } from './certificates.mjs';
import { callSupervisor, trustCluster } from './client.mjs';
import { useApiToken } from './kubernetes.mjs';
import { every, retry } from './loops.mjs';
import { nodePassword } from './node-password.mjs';
import { DATA, fatal, fullToken, LOCAL_API_PORT, NODE, option, TIMES, token } from './settings.mjs';

/** The server addresses that the agent has learned. They apply only while its join URL stays the same. */
const STATE = `${DATA}/agent/etc/k3s-agent-load-balancer.json`;
/** An agent connects to its own load balancer, so it verifies a loopback name and not the one in its join URL. */
const VERIFIED_NAME = { servername: 'localhost' };
export const forgetServers = () => rmSync(STATE, { force: true });

/** Resolves once the agent is up. Even a rejected node password is retried indefinitely. */
export async function runAgent(startNode) {
  if (option('server') === '') fatal('--server is required');
  if (token() === '') fatal('--token is required');
  const balancer = new LoadBalancer(option('server'));
  const node = { name: NODE, password: nodePassword() };
  const { apiToken, serverCa } = await retry('a server', () => balancer.call('/v1-k3s/node', node, true));
  writeAgentCa(serverCa);
  useApiToken(apiToken);
  issueAgentCertificate(() => useApiToken('expired'));
  balancer.listen();
  void every(TIMES.heartbeat, () => balancer.refresh());
  await startNode();
}

class LoadBalancer {
  #url;
  #addresses = [];
  /** The URL of the server that responded last. */
  #current;
  #connections = new Set();

  constructor(url) {
    this.#url = url;
    this.#current = url;
    const state = existsSync(STATE) ? JSON.parse(readFileSync(STATE, 'utf8')) : {};
    if (state.ServerURL === url) this.#addresses = state.ServerAddresses;
  }

  /** Forwards local API connections to the current server. */
  listen() {
    createServer({ noDelay: true }, (client) => {
      const { hostname, port } = new URL(this.#current);
      const server = connect({ host: hostname, port: Number(port || 443), noDelay: true });
      this.#connections.add(client);
      pipeline(client, server, client, () => this.#connections.delete(client));
    }).listen(LOCAL_API_PORT, '127.0.0.1');
  }

  /** Calls the current server, and fails over to the others. Only a starting agent accepts another authority. */
  async call(path, body, isStarting = false) {
    let failure;
    for (const url of new Set([this.#current, ...this.#addresses.map((each) => `https://${each}`), this.#url])) {
      try {
        if (isStarting) await trustCluster(url, fullToken(), VERIFIED_NAME);
        const text = await callSupervisor(url, path, {
          ...VERIFIED_NAME,
          auth: `node:${token()}`,
          body,
          timeout: 6000,
        });
        if (url !== this.#current) for (const connection of this.#connections) connection.destroy();
        this.#current = url;
        return JSON.parse(text);
      } catch (error) {
        if (error.status === 401 || error.status === 403) throw error;
        failure = error;
      }
    }
    throw failure;
  }

  /** Fetches and stores the addresses of the API servers. */
  async refresh() {
    const addresses = await this.call('/v1-k3s/apiservers');
    if (addresses.length === 0 || String(addresses) === String(this.#addresses)) return;
    this.#addresses = addresses;
    mkdirSync(dirname(STATE), { recursive: true });
    writeFileSync(`${STATE}.new`, JSON.stringify({ ServerURL: this.#url, ServerAddresses: addresses }));
    renameSync(`${STATE}.new`, STATE);
  }
}
