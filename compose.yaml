# One broker and the connectors on this machine: docker compose up --build
#
# Ports are open to this machine only, because nobody is asked for a password. docs/guides/security.md says how to change both.
services:
  grevy:
    build: .
    ports:
      - 127.0.0.1:26500:26500 # clients (gRPC)
      - 127.0.0.1:8080:8080 # API /v2
      - 127.0.0.1:9600:9600 # probes and metrics
    environment:
      # Inside of its container the server must listen on all addresses to be reached from outside of it.
      GREVY_REST_HOST: 0.0.0.0
      # The image of a volume is often small; the default of 2 GB is for production.
      ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: 512MB
      ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION: 256MB
    volumes:
      - data:/usr/local/zeebe/data
    stop_grace_period: 60s

  connectors:
    build: .
    entrypoint: [grevy, connectors]
    # The image's health check calls the management port.
    command: [--webhook-host=0.0.0.0, --management-port=9600]
    depends_on: [grevy]
    environment:
      ZEEBE_ADDRESS: grevy:26500
      ZEEBE_INSECURE_CONNECTION: 'true'
      # Add a variable SECRET_NAME for each secret that models name.
    ports:
      - 127.0.0.1:8086:8086 # webhooks
    stop_grace_period: 15s

volumes:
  data:
