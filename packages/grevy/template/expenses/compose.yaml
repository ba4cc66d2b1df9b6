# The server and the application: docker compose up --build
# The three passwords come from your environment or from a file .env.
services:
  server:
    build: .
    command: grevy start
    environment:
      ADMIN_PASSWORD: ${ADMIN_PASSWORD:?}
      APPLICATION_PASSWORD: ${APPLICATION_PASSWORD:?}
      PEOPLE_PASSWORD: ${PEOPLE_PASSWORD:?}
      GREVY_REST_HOST: 0.0.0.0
    ports:
      # Passwords travel in clear text, so put a proxy with TLS in front before you open this port to others.
      - 127.0.0.1:8080:8080
    volumes:
      - data:/app/grevy-data
    restart: unless-stopped
    stop_grace_period: 60s

  application:
    build: .
    environment:
      ZEEBE_ADDRESS: server:26500
      ZEEBE_INSECURE_CONNECTION: 'true'
      CAMUNDA_BASIC_AUTH_USERNAME: application
      CAMUNDA_BASIC_AUTH_PASSWORD: ${APPLICATION_PASSWORD:?}
    depends_on: [server]
    restart: unless-stopped

  # Deploys the models and ends. It tries again while the server is starting.
  deploy:
    build: .
    command: grevy deploy models
    environment:
      ZEEBE_ADDRESS: server:26500
      ZEEBE_INSECURE_CONNECTION: 'true'
      CAMUNDA_BASIC_AUTH_USERNAME: admin
      CAMUNDA_BASIC_AUTH_PASSWORD: ${ADMIN_PASSWORD:?}
    depends_on: [application]
    restart: on-failure:10

volumes:
  data:
