// A virtual API address, like kube-vip's: forwards each connection to a server that is listening.

import { connect, createServer } from 'node:net';

const addresses = process.argv.slice(2);

/** A connection to the first address that accepts one, or null. */
async function reach() {
  for (const host of addresses) {
    const socket = connect({ host, port: 6443, timeout: 1000 });
    const taken = await new Promise((resolve) => {
      socket.once('connect', () => resolve(true));
      for (const event of ['error', 'timeout']) socket.once(event, () => resolve(false));
    });
    if (taken) return socket.setTimeout(0);
    socket.destroy();
  }
  return null;
}

createServer({ pauseOnConnect: true }, async (client) => {
  const server = await reach();
  if (server === null) return client.destroy();
  for (const [from, to] of [
    [client, server],
    [server, client],
  ]) {
    from
      .on('error', () => to.destroy())
      .on('close', () => to.destroy())
      .pipe(to);
  }
  client.resume();
}).listen(6443);
