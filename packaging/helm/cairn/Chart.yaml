apiVersion: v2
name: cairn
description: A treasure-hunt engine that runs as a cluster of equal nodes
type: application
version: 0.7.0-dev
appVersion: 0.7.0-dev
kubeVersion: ">=1.27.0-0"
keywords: [game, leaderboard, raft]
