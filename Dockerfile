# Grevy's server and command line, built from this folder: docker build --tag grevy .
# The engine for tests in Java (docs/guides/testing.md): docker build --target test-engine --tag grevy-test-engine .
#
# The directories are those of Zeebe's image, so that volumes and mounted settings made for it fit.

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
COPY container/broker container/gateway /usr/local/zeebe/bin/
COPY container/startup.sh /usr/local/bin/startup.sh
# Unless a setting names another directory, data is on the volume.
RUN mkdir /usr/local/zeebe/data /usr/local/zeebe/config \
 && ln -s data /usr/local/zeebe/grevy-data \
 && chown node /usr/local/zeebe/data
ENV PATH=/usr/local/zeebe/bin:$PATH
WORKDIR /usr/local/zeebe
USER node
VOLUME /usr/local/zeebe/data
EXPOSE 26500 26502 9600 8080
HEALTHCHECK --start-period=60s --interval=10s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:9600/ready').then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["/usr/local/bin/startup.sh"]
