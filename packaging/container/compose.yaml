# A secure cluster of three nodes on one machine. Build the image first, as docs/containers.md says. Then:
#
#   docker compose up --detach --wait
#   docker compose exec n1 lbclient login --password-file /secrets/root-password
#   docker compose exec n1 lbclient cluster status
name: longboat

x-container: &container
  image: longboat:2.0.0
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: [no-new-privileges:true]

x-node: &node
  <<: *container
  depends_on:
    secrets: {condition: service_completed_successfully}
  environment:
    LB_CLUSTER: n1=n1:7001,n2=n2:7001,n3=n3:7001
    LB_CLUSTER_SECRET_FILE: /secrets/cluster-secret
    LB_ROOT_PASSWORD_FILE: /secrets/root-password
  # Native libraries are unpacked into /tmp, and run from there.
  tmpfs: ["/tmp:exec,mode=1777"]
  mem_limit: 1g
  restart: unless-stopped
  stop_grace_period: 30s

services:
  # Makes the cluster's secret and the password of root, unless they exist.
  secrets:
    <<: *container
    entrypoint:
      - sh
      - -ec
      - |
        umask 077
        for file in /secrets/cluster-secret /secrets/root-password; do
          [ -s "$$file" ] || head -c 30 /dev/urandom | base64 >"$$file"
        done
        sync /secrets/* /secrets
    healthcheck: {disable: true}
    network_mode: none
    volumes: [secrets:/secrets]

  n1:
    <<: *node
    hostname: n1
    command: [--node, n1]
    ports: ["127.0.0.1:50051:50051", "127.0.0.1:8081:8080"]
    volumes: [n1:/data, secrets:/secrets:ro]

  n2:
    <<: *node
    hostname: n2
    command: [--node, n2]
    ports: ["127.0.0.1:50052:50051", "127.0.0.1:8082:8080"]
    volumes: [n2:/data, secrets:/secrets:ro]

  n3:
    <<: *node
    hostname: n3
    command: [--node, n3]
    ports: ["127.0.0.1:50053:50051", "127.0.0.1:8083:8080"]
    volumes: [n3:/data, secrets:/secrets:ro]

volumes:
  secrets:
  n1:
  n2:
  n3:
