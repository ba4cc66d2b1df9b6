# Grevy's server and command line, built from this folder: docker build --tag grevy .
# The engine for tests in Java (docs/guides/testing.md): docker build --target test-engine --tag grevy-test-engine .
#
# It has the directories of both Zeebe's and Camunda's image, so that volumes and mounted settings made for either fit.

FROM node:22-bookworm-slim AS package
WORKDIR /source
COPY . .
RUN npm ci --no-audit --no-fund \
 && npm pack --workspace packages/grevy --pack-destination /tmp \
 && npm install --global --prefix /usr/local/zeebe --no-audit --no-fund /tmp/grevy-*.tgz

FROM node:22-bookworm-slim AS test-engine
COPY --from=package /usr/local/zeebe /usr/local/zeebe
COPY LICENSE NOTICE /usr/share/doc/grevy/
USER node
EXPOSE 26500 26501
ENTRYPOINT ["/usr/local/zeebe/bin/grevy", "test-engine", "--host", "0.0.0.0"]

FROM node:22-bookworm-slim
COPY --from=package /usr/local/zeebe /usr/local/zeebe
COPY LICENSE NOTICE /usr/share/doc/grevy/
# Brokers of a cluster share their logs through it. Its official image has no copy of its licence.
COPY --from=nats:2.15.3 /nats-server /usr/local/bin/nats-server
COPY container/nats-server.LICENSE /usr/share/doc/nats-server/LICENSE
COPY container/broker container/gateway container/restore /usr/local/zeebe/bin/
COPY container/camunda container/restore /usr/local/camunda/bin/
COPY container/startup.sh /usr/local/bin/startup.sh
# Unless a setting names another directory, data is on the volume. Only the data directories and /tmp are written to,
# and any user may do so: Camunda's charts run as 1001, and volumes of earlier images belong to 1000.
RUN mkdir -p /usr/local/zeebe/data /usr/local/zeebe/config /usr/local/camunda/data /usr/local/camunda/config \
 && ln -s data /usr/local/zeebe/grevy-data \
 && chmod 1777 /usr/local/zeebe/data /usr/local/camunda/data
RUN useradd --uid 1001 --user-group --no-create-home --home-dir /usr/local/camunda camunda
# The start scripts of charts 11 and 12 fail if ZEEBE_RESTORE is not defined.
ENV PATH=/usr/local/camunda/bin:/usr/local/zeebe/bin:$PATH ZEEBE_RESTORE=false container=oci
WORKDIR /usr/local/zeebe
# A number, so that Kubernetes can check runAsNonRoot.
USER 1000
VOLUME /usr/local/zeebe/data
EXPOSE 26500 26502 9600 8080 8086
HEALTHCHECK --start-period=60s --interval=10s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:9600/ready').then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["/usr/local/bin/startup.sh"]
