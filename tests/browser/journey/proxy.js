/** The browser's only route to the nodes: an HTTPS proxy that resolves their names, and that the test can cut. */
import { once } from "node:events";
import { createServer } from "node:http";
import { connect } from "node:net";

const PORT = 3128;

export class NodeProxy {
  /** @param {{ host: string, port: number }[]} nodes */
  constructor(nodes) {
    this.address = `127.0.0.1:${PORT}`;
    /** @type {Set<import("node:net").Socket>} */
    this.clients = new Set();
    this.server = createServer();
    this.server.on("connection", (client) => {
      this.clients.add(client);
      client.on("close", () => this.clients.delete(client));
    });
    this.server.on("connect", (request, client) => {
      client.on("error", () => client.destroy());
      const node = nodes.find(({ host, port }) => request.url === `${host}:${port}`);
      if (node === undefined) client.end("HTTP/1.1 403 Forbidden\r\n\r\n");
      else tunnel(client, node.port);
    });
  }

  async start() {
    await once(this.server.listen(PORT, "127.0.0.1"), "listening");
  }

  /** Breaks the open connections and refuses new ones. As with a weak signal, the page gets no `offline` event. */
  async stop() {
    const closed = once(this.server.close(), "close");
    for (const client of this.clients) client.destroy();
    await closed;
  }
}

/**
 * @param {import("node:stream").Duplex} client
 * @param {number} port
 */
function tunnel(client, port) {
  const upstream = connect(port, "127.0.0.1", () => {
    client.write("HTTP/1.1 200 OK\r\n\r\n");
    client.pipe(upstream).pipe(client);
  });
  upstream.on("error", () => client.destroy());
  client.on("close", () => upstream.destroy());
}
