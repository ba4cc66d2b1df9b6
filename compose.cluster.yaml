# Three brokers, two gateways and the connectors: GREVY_CLUSTER_SECRET=… docker compose -f compose.cluster.yaml up --build
#
# This file runs the whole cluster on one machine, for trying it out. docs/guides/cluster.md says how to use several machines.
# Authentication is off, so the ports are published to this machine only. docs/guides/security.md says how to turn it on.

# Anyone who knows this secret can join the cluster. Save it, because every later start needs the same secret.
x-secret: &secret
  GREVY_CLUSTER_SECRET: ${GREVY_CLUSTER_SECRET:?Set it to a string of at least 16 characters, such as the output of openssl rand -hex 16}

x-broker: &broker
  build: .
  image: grevy
  stop_grace_period: 60s

x-broker-settings: &broker-settings
  <<: *secret
  ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: 3
  ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: 3
  ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: 3
  ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: broker-0:26502,broker-1:26502,broker-2:26502
  ZEEBE_BROKER_GATEWAY_ENABLE: 'false'
  # By default, a broker rejects commands when less than 2 GB of its disk is free. Docker's virtual disk on a laptop
  # often has little free space, so these two thresholds are lowered. Remove both lines in production.
  ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: 512MB
  ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION: 256MB

x-gateway: &gateway
  image: grevy
  depends_on: [broker-0]
  stop_grace_period: 60s
  # Containers call the name `gateway`, which leads to both gateways, so they keep working while one of them restarts.
  networks: { default: { aliases: [gateway] } }
  environment:
    <<: *secret
    ZEEBE_STANDALONE_GATEWAY: 'true'
    ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS: broker-0:26502,broker-1:26502,broker-2:26502
    # The REST API listens on 127.0.0.1 by default, where nothing outside the container could reach it.
    GREVY_REST_HOST: 0.0.0.0
    GREVY_REST_HOSTNAMES: gateway

services:
  broker-0:
    <<: *broker
    hostname: broker-0
    environment: { <<: *broker-settings, ZEEBE_BROKER_CLUSTER_NODEID: 0 }
    volumes: [data-0:/usr/local/zeebe/data]
  broker-1:
    <<: *broker
    hostname: broker-1
    environment: { <<: *broker-settings, ZEEBE_BROKER_CLUSTER_NODEID: 1 }
    volumes: [data-1:/usr/local/zeebe/data]
  broker-2:
    <<: *broker
    hostname: broker-2
    environment: { <<: *broker-settings, ZEEBE_BROKER_CLUSTER_NODEID: 2 }
    volumes: [data-2:/usr/local/zeebe/data]
  gateway-0:
    <<: *gateway
    ports:
      - 127.0.0.1:26500:26500 # clients (gRPC)
      - 127.0.0.1:8080:8080 # REST API and web pages
  gateway-1:
    <<: *gateway
    ports:
      - 127.0.0.1:26510:26500
      - 127.0.0.1:8081:8080
  connectors:
    image: grevy
    entrypoint: [grevy, connectors]
    # The image's health check calls port 9600, so the connectors have to open their management port there.
    command: [--webhook-host=0.0.0.0, --management-port=9600]
    depends_on: [gateway-0, gateway-1]
    environment:
      ZEEBE_ADDRESS: gateway:26500
      ZEEBE_INSECURE_CONNECTION: 'true'
      # For each {{secrets.NAME}} in your models, add a variable SECRET_NAME with the secret's value.
    ports:
      - 127.0.0.1:8086:8086 # webhooks
    stop_grace_period: 15s

volumes:
  data-0:
  data-1:
  data-2:
