# Node 3 of the local cluster that ./dev up starts. It joins through node 1.
node:    { name: n3, data: run/n3 }
http:    { listen: "127.0.0.1:7803" }
peer:    { listen: "tcp://127.0.0.1:7903" }
cluster: { join: ["tcp://127.0.0.1:7901"] }
