# Three brokers, two gateways and the connectors: GREVY_CLUSTER_SECRET=… docker compose -f compose.cluster.yaml up --build
#
# On one machine it is for trying out; docs/guides/cluster.md says how to spread it over several. Ports are open to this machine
# only, because nobody is asked for a password. docs/guides/security.md says how to change both.
x-secret: &secret # Whoever knows it can join. Keep it: every later start needs the same one.
  GREVY_CLUSTER_SECRET: ${GREVY_CLUSTER_SECRET:?Set it to a text of at least 16 characters, such as that of openssl rand -hex 16}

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
  # The image of a volume is often small; the default of 2 GB is for production.
  ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: 512MB
  ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION: 256MB

x-gateway: &gateway
  image: grevy
  depends_on: [broker-0]
  environment:
    <<: *secret
    ZEEBE_STANDALONE_GATEWAY: 'true'
    ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS: broker-0:26502,broker-1:26502,broker-2:26502
    # Inside of its container the gateway must listen on all addresses to be reached from outside of it.
    GREVY_REST_HOST: 0.0.0.0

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
      - 127.0.0.1:8080:8080 # API /v2 and the monitor
  gateway-1:
    <<: *gateway
    ports:
      - 127.0.0.1:26510:26500
      - 127.0.0.1:8081:8080
  connectors:
    image: grevy
    entrypoint: [grevy, connectors]
    # The image's health check calls the management port.
    command: [--webhook-host=0.0.0.0, --management-port=9600]
    depends_on: [gateway-0]
    environment:
      ZEEBE_ADDRESS: gateway-0:26500
      ZEEBE_INSECURE_CONNECTION: 'true'
      # Add a variable SECRET_NAME for each secret that models name.
    ports:
      - 127.0.0.1:8086:8086 # webhooks
    stop_grace_period: 15s

volumes:
  data-0:
  data-1:
  data-2:
