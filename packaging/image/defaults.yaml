# The image's defaults: a single node that serves HTTP on all interfaces, and listens for peers on loopback only.
# The name and the directory must never change: existing volumes have them.
node:    { name: n1, data: /var/lib/cairn/n1 }
http:    { listen: "0.0.0.0:7801" }
cluster: { found: true }
