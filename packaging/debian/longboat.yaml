# The settings of longboat.service. lbserver(1) lists them all. After a change:
#   sudo -u longboat lbserver config check --config /etc/longboat/longboat.yaml
#   sudo systemctl restart longboat

data: /var/lib/longboat

# As it is, the server listens on this machine only, and every local user may do everything.
#port: 50051
#http-port: 8080

# Open to the network, with TLS and users. Without the file, the server makes a password for root, in the data directory.
#secure: true
#listen: 0.0.0.0
#root-password-file: /etc/longboat/root-password

# A node of a cluster. Set these before the first start.
#node: n1
#cluster: [n1=db1:7001, n2=db2:7001, n3=db3:7001]
#cluster-secret-file: /etc/longboat/cluster-secret

# Undo for Kubernetes, on a machine of its control plane. It also needs secure, and follow.conf: see kubernetes.md.
#follow: etcd://127.0.0.1
#follow-certs: /etc/kubernetes/pki/etcd
#follow-write: true

# How much of the past is kept. A new store keeps all of it.
#retention: 30d

# For a new destination, run this once: sudo systemctl start longboat-init-backups
#backup-to: /var/backups/longboat
#backup-every: 1h
#backup-keep: 24

#etcd-port: 2379
#memory: 1GiB
#log-format: json
