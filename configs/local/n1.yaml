# Node 1 of the local cluster that ./dev up starts. It bootstraps the cluster.
node:    { name: n1, data: run/n1 }
http:    { listen: "127.0.0.1:7801" }
peer:    { listen: "tcp://127.0.0.1:7901" }
cluster: { found: true }
