# Separate daemons with three Ozone Managers. docs/operating/containers.md says how to start them.
name: ozone-om-ha

x-daemon: &daemon
  image: ${OZONE_IMAGE:-ozone}
  read_only: true
  restart: unless-stopped
  stop_grace_period: 1m

x-om: &om
  <<: *daemon
  entrypoint: [bash, -c, "ozone om --init && exec ozone om"]

x-settings: &settings
  OZONE_CLUSTER_SECRET: ${OZONE_CLUSTER_SECRET:?put it into the file .env; see docs/operating/containers.md}
  OZONE-SITE.XML_ozone.security.enabled: "true"
  OZONE-SITE.XML_ozone.administrators: admin
  OZONE-SITE.XML_ozone.bind.host: 0.0.0.0
  OZONE-SITE.XML_ozone.metadata.dirs: /data/metadata
  OZONE-SITE.XML_hdds.datanode.dir: /data
  OZONE-SITE.XML_ozone.scm.names: scm
  OZONE-SITE.XML_ozone.recon.address: recon
  OZONE-SITE.XML_ozone.om.service.ids: omservice
  OZONE-SITE.XML_ozone.om.nodes.omservice: om1,om2,om3
  OZONE-SITE.XML_ozone.om.address.omservice.om1: om1
  OZONE-SITE.XML_ozone.om.address.omservice.om2: om2
  OZONE-SITE.XML_ozone.om.address.omservice.om3: om3

# To use a host's disk, bind a directory below its mount point like this. The container then needs the disk to start.
#   volumes: [{type: bind, source: /disk1/ozone, target: /data, bind: {create_host_path: false}}]
services:
  scm:
    <<: *daemon
    entrypoint: [bash, -c, "ozone scm --init && exec ozone scm"]
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9876"
    volumes: ["scm:/data"]
  om1:
    <<: *om
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9874"
    volumes: ["om1:/data"]
  om2:
    <<: *om
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9874"
    volumes: ["om2:/data"]
  om3:
    <<: *om
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9874"
    volumes: ["om3:/data"]
  datanode1:
    <<: *daemon
    command: [datanode]
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9882"
      OZONE-SITE.XML_hdds.datanode.hostname: datanode1
    volumes: ["datanode1:/data"]
  datanode2:
    <<: *daemon
    command: [datanode]
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9882"
      OZONE-SITE.XML_hdds.datanode.hostname: datanode2
    volumes: ["datanode2:/data"]
  datanode3:
    <<: *daemon
    command: [datanode]
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9882"
      OZONE-SITE.XML_hdds.datanode.hostname: datanode3
    volumes: ["datanode3:/data"]
  s3g:
    <<: *daemon
    command: [s3g]
    environment:
      <<: *settings
      OZONE-SITE.XML_ozone.s3g.http-address: s3g
    volumes: ["s3g:/data"]
    # S3, and the console.
    ports: ["127.0.0.1:9878:9878", "127.0.0.1:19878:19878"]
  recon:
    <<: *daemon
    command: [recon]
    environment:
      <<: *settings
      OZONE_HEALTH_PORT: "9888"
    volumes: ["recon:/data"]
    ports: ["127.0.0.1:9888:9888"]

volumes:
  scm:
  om1:
  om2:
  om3:
  datanode1:
  datanode2:
  datanode3:
  s3g:
  recon:
