# One broker and the connectors on this machine: docker compose up --build
#
# Authentication is off, so the ports are published to this machine only. docs/guides/security.md says how to turn
# authentication on before you publish them to other machines.
services:
  grevy:
    build: .
    ports:
      - 127.0.0.1:26500:26500 # clients (gRPC)
      - 127.0.0.1:8080:8080 # REST API and web pages
      - 127.0.0.1:9600:9600 # probes and metrics
    environment:
      # The REST API listens on 127.0.0.1 by default, where nothing outside the container could reach it.
      GREVY_REST_HOST: 0.0.0.0
      # By default, the broker rejects commands when less than 2 GB of its disk is free. Docker's virtual disk on a laptop
      # often has little free space, so these two thresholds are lowered. Remove both lines in production.
      ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: 512MB
      ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION: 256MB
    volumes:
      - data:/usr/local/zeebe/data
    stop_grace_period: 60s

  connectors:
    build: .
    entrypoint: [grevy, connectors]
    # The image's health check calls port 9600, so the connectors have to open their management port there.
    command: [--webhook-host=0.0.0.0, --management-port=9600]
    depends_on: [grevy]
    environment:
      ZEEBE_ADDRESS: grevy:26500
      ZEEBE_INSECURE_CONNECTION: 'true'
      # For each {{secrets.NAME}} in your models, add a variable SECRET_NAME with the secret's value.
    ports:
      - 127.0.0.1:8086:8086 # webhooks
    stop_grace_period: 15s

volumes:
  data:
