/** Reverse proxies in front of the nodes. */
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer as createPlainServer } from "node:http";
import { createServer, request } from "node:https";

function forward(incoming, outgoing, node, path = incoming.url) {
  const target = { host: "127.0.0.1", port: node.port, servername: node.host, ca: readFileSync(node.certificate.cert) };
  const upstream = request({ ...target, method: incoming.method, path, headers: incoming.headers }, (response) =>
    response.on("error", () => outgoing.destroy()).pipe(outgoing.writeHead(response.statusCode, response.headers)),
  );
  upstream.on("error", () => outgoing.destroy());
  outgoing.on("close", () => upstream.destroy());
  incoming.pipe(upstream);
}

/** Serves a node over plain HTTP. */
export async function servePlain(node) {
  const server = createPlainServer((incoming, outgoing) => forward(incoming, outgoing, node));
  await once(server.listen(0, "127.0.0.1"), "listening");
  return server;
}

/**
 * Runs `work` with a proxy that strips prefixes. `mounts` maps each prefix to a node, or to a function that picks one
 * for a path; the first match applies. While `proxy.down` is set, it drops every request, as a lost network does.
 */
export async function withProxy(stage, mounts, work) {
  const [cert, key] = [stage.cluster.certificate.cert, stage.cluster.certificate.key].map((file) => readFileSync(file));
  const proxy = { down: false, strays: [] };
  const server = createServer({ cert, key }, (incoming, outgoing) => {
    if (proxy.down) return incoming.socket.destroy();
    const [prefix, node] = Object.entries(mounts).find(([path]) => incoming.url.startsWith(`${path}/`)) ?? [];
    if (node === undefined) {
      proxy.strays.push(incoming.url);
      return outgoing.writeHead(404).end();
    }
    const path = incoming.url.slice(prefix.length);
    forward(incoming, outgoing, typeof node === "function" ? node(path) : node, path);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  proxy.url = `https://${stage.cluster.nodes[0].host}:${server.address().port}`;
  stage.origins.push(proxy.url);
  try {
    await work(proxy);
  } finally {
    server.close();
    server.closeAllConnections();
  }
}
