# Three nodes, of which any one may fail. docs/operating/containers.md says how to start them.
name: ozone

x-node: &node
  image: ${OZONE_IMAGE:-ozone}
  command: [node, --peers, "node1,node2,node3", --data-dir, /data]
  environment:
    OZONE_CLUSTER_SECRET: ${OZONE_CLUSTER_SECRET:?put it into the file .env; see docs/operating/containers.md}
    OZONE_S3_ACCESS_KEY: ${OZONE_S3_ACCESS_KEY:-admin}
    OZONE_S3_SECRET_KEY: ${OZONE_S3_SECRET_KEY:?put it into the file .env; see docs/operating/containers.md}
  read_only: true
  mem_limit: 2g
  restart: unless-stopped
  stop_grace_period: 1m

# To use a host's disk, bind a directory below its mount point like this. The container then needs the disk to start.
#   volumes: [{type: bind, source: /disk1/ozone, target: /data, bind: {create_host_path: false}}]
services:
  node1:
    <<: *node
    volumes: ["node1:/data"]
    # S3, the console, and Recon.
    ports: ["127.0.0.1:9878:9878", "127.0.0.1:19878:19878", "127.0.0.1:9888:9888"]
  node2:
    <<: *node
    volumes: ["node2:/data"]
    ports: ["127.0.0.1:9978:9878", "127.0.0.1:19978:19878"]
  node3:
    <<: *node
    volumes: ["node3:/data"]
    ports: ["127.0.0.1:10078:9878", "127.0.0.1:20078:19878"]

volumes:
  node1:
  node2:
  node3:
