# Grevy's server and command line, built from this folder: docker build --tag grevy .
# The engine for tests in Java (docs/guides/testing.md): docker build --target test-engine --tag grevy-test-engine .
#
# The server's image has the directories of both Zeebe's and Camunda's images, so that volumes and configuration files
# can be mounted at the same paths as in either of them.

ARG NODE_IMAGE=docker.io/library/node:26-bookworm-slim
ARG NATS_IMAGE=docker.io/library/nats:2.15.4

FROM ${NATS_IMAGE} AS nats

FROM ${NODE_IMAGE} AS package
# The file name of a packed npm archive of grevy in this folder. If it is given, it is installed instead of building the sources.
ARG ARCHIVE
# The commit that `grevy --version` prints. The build cannot find it out, because the folder .git is not copied.
ARG COMMIT
WORKDIR /source
COPY . .
RUN if [ -n "$ARCHIVE" ]; then cp "$ARCHIVE" /tmp/grevy-release.tgz; else \
      GREVY_COMMIT=$COMMIT npm ci --no-audit --no-fund && npm pack --workspace packages/grevy --pack-destination /tmp; \
    fi \
 && npm install --global --prefix /usr/local/zeebe --ignore-scripts --no-audit --no-fund /tmp/grevy-*.tgz

FROM ${NODE_IMAGE} AS test-engine
COPY --from=package /usr/local/zeebe /usr/local/zeebe
COPY LICENSE NOTICE /usr/share/doc/grevy/
USER node
EXPOSE 26500 26501
ENTRYPOINT ["/usr/local/zeebe/bin/grevy", "test-engine", "--host", "0.0.0.0"]

FROM ${NODE_IMAGE}
ARG NODE_IMAGE
ARG VERSION
ARG COMMIT
ARG CREATED
LABEL org.opencontainers.image.title=Grevy \
      org.opencontainers.image.description="A BPMN engine that is compatible with Camunda 8" \
      org.opencontainers.image.licenses=Apache-2.0 \
      org.opencontainers.image.version=$VERSION \
      org.opencontainers.image.revision=$COMMIT \
      org.opencontainers.image.created=$CREATED \
      org.opencontainers.image.base.name=$NODE_IMAGE
COPY --from=package /usr/local/zeebe /usr/local/zeebe
COPY LICENSE NOTICE /usr/share/doc/grevy/
# The brokers of a cluster replicate their logs through nats-server. Its official image has no licence file, so one is added here.
COPY --from=nats /nats-server /usr/local/bin/nats-server
COPY container/nats-server.LICENSE /usr/share/doc/nats-server/LICENSE
COPY container/broker container/gateway container/restore /usr/local/zeebe/bin/
COPY container/camunda container/restore /usr/local/camunda/bin/
COPY container/startup.sh /usr/local/bin/startup.sh
# The link grevy-data puts the default data directory on the volume. The server writes only to the data directories and /tmp.
# Every user may write there, because Camunda's charts run as user 1001, and the volumes of earlier images belong to user 1000.
RUN mkdir -p /usr/local/zeebe/data /usr/local/zeebe/config /usr/local/camunda/data /usr/local/camunda/config \
 && ln -s data /usr/local/zeebe/grevy-data \
 && chmod 1777 /usr/local/zeebe/data /usr/local/camunda/data
RUN useradd --uid 1001 --user-group --no-create-home --home-dir /usr/local/camunda camunda
# The start scripts of Camunda's Helm charts 11 and 12 fail if ZEEBE_RESTORE is not defined.
ENV PATH=/usr/local/camunda/bin:/usr/local/zeebe/bin:$PATH ZEEBE_RESTORE=false container=oci
# Fixed thresholds make glibc return freed memory to the system. By default, it raises both whenever a large buffer is freed,
# and then each of its arenas keeps tens of megabytes.
ENV MALLOC_MMAP_THRESHOLD_=1048576 MALLOC_TRIM_THRESHOLD_=2097152
WORKDIR /usr/local/zeebe
# The user is given as a number, because Kubernetes cannot check runAsNonRoot for a name.
USER 1000
VOLUME /usr/local/zeebe/data
EXPOSE 26500 26502 9600 8080 8086
HEALTHCHECK --start-period=60s --interval=10s \
  CMD ["node", "-e", "fetch('http://127.0.0.1:9600/ready').then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))"]
ENTRYPOINT ["/usr/local/bin/startup.sh"]
