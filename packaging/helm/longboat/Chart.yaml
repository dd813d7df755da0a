apiVersion: v2
name: longboat
description: A durable multi-version key-value store, as a Raft cluster with TLS and users
type: application
version: 2.0.0
appVersion: 2.0.0
kubeVersion: ">=1.25.0-0"
keywords: [database, key-value, raft, etcd]
