# Three nodes with TLS and an archive, on one machine. docs/operations/CONTAINERS.md shows how to prepare the directory "cluster"
# beside this file, and how to found the cluster.
#
# Applications that you add as services connect to
#   jdbc:lockstep://db1:7400,db2:7400,db3:7400/shop?sslrootcert=ca.crt
name: lockstep

x-settings: &settings
  LOCKSTEP_CLUSTER: shop
  LOCKSTEP_DATABASE: shop
  # A node with an empty volume waits for these nodes, and joins them. It never founds a cluster.
  LOCKSTEP_JOIN: db1:7400,db2:7400,db3:7400
  # The image would found a single node.
  LOCKSTEP_MEMBERS: ""
  LOCKSTEP_ADMIN_PASSWORD_FILE: /secrets/admin-password
  LOCKSTEP_TLS_CA: /secrets/ca.crt
  LOCKSTEP_TLS_CERT: /secrets/node.crt
  LOCKSTEP_TLS_KEY: /secrets/node.key
  LOCKSTEP_ARCHIVE: /archive
  LOCKSTEP_NODE_BIND: 0.0.0.0
  LOCKSTEP_WEB_PORT: "7490"
  LOCKSTEP_WEB_BIND: 0.0.0.0
  LOCKSTEP_HTTP_PORT: "7480"
  LOCKSTEP_HTTP_BIND: 0.0.0.0

x-node: &node
  image: lockstep:0.5.0
  # Only the owner of the directory "cluster" can read the keys. The volumes belong to the group 0.
  user: "${OWNER:?set OWNER to the user id that owns the directory cluster}:0"
  restart: unless-stopped
  # A node transfers leadership and finishes its requests before it stops.
  stop_grace_period: 60s
  # The heap gets 40 % of the memory.
  mem_limit: 2g
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  healthcheck:
    # Bash asks by itself, because the image need not have curl.
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/$$LOCKSTEP_HTTP_BIND/$$LOCKSTEP_HTTP_PORT
        && printf 'GET /health/caught-up HTTP/1.0\r\n\r\n' >&3
        && grep -q '^HTTP/1.. 200' <&3
    interval: 5s
    start_period: 5m

# Commands such as "restore" put whole databases into /tmp. So it is a volume on disk, not in memory.
services:
  db1:
    <<: *node
    environment: {<<: *settings, LOCKSTEP_NODE: n1, LOCKSTEP_ADDRESS: "db1:7410:7400"}
    volumes: ["./cluster/db1:/secrets:ro", "db1:/data", "tmp1:/tmp", "archive:/archive"]
    # The console.
    ports: ["127.0.0.1:7490:7490"]
  db2:
    <<: *node
    environment: {<<: *settings, LOCKSTEP_NODE: n2, LOCKSTEP_ADDRESS: "db2:7410:7400"}
    volumes: ["./cluster/db2:/secrets:ro", "db2:/data", "tmp2:/tmp", "archive:/archive"]
  db3:
    <<: *node
    environment: {<<: *settings, LOCKSTEP_NODE: n3, LOCKSTEP_ADDRESS: "db3:7410:7400"}
    volumes: ["./cluster/db3:/secrets:ro", "db3:/data", "tmp3:/tmp", "archive:/archive"]

volumes:
  db1:
  db2:
  db3:
  tmp1:
  tmp2:
  tmp3:
  archive:
