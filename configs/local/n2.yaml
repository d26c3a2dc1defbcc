# Node 2 of the local cluster that ./dev up starts. It joins through node 1.
node:    { name: n2, data: run/n2 }
http:    { listen: "127.0.0.1:7802" }
peer:    { listen: "tcp://127.0.0.1:7902" }
cluster: { join: ["tcp://127.0.0.1:7901"] }
