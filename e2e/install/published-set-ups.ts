// The containers of Camunda's compose files and Helm charts, written after the facts of spec 33 §9: their variables, their
// configuration file and their start script. Hosts and ports are parameters, so that they can run on this machine.

export interface Container {
  /** The directory below `/usr/local` into whose `config` the file is mounted. */
  readonly layout: 'zeebe' | 'camunda';
  readonly environment: Readonly<Record<string, string>>;
  readonly file?: string;
  /** In place of the image's `/usr/local/bin/startup.sh`. */
  readonly script?: string;
}

export interface Ports {
  readonly grpc: number;
  readonly rest: number;
  readonly management: number;
  readonly internal: number;
}

export interface Network {
  /** What stands for `0.0.0.0`. */
  readonly all: string;
  readonly issuer: string;
  readonly search: string;
  /** Of the container with this index. */
  ports(index: number): Ports;
  host(index: number): string;
  /** Variables that move the ports which a set-up leaves at their defaults. */
  moved(index: number): Readonly<Record<string, string>>;
}

export const CLIENT = 'order-service';
const JAVA = { JAVA_TOOL_OPTIONS: '-XX:+ExitOnOutOfMemoryError' };
const DOCUMENTS = {
  DOCUMENT_DEFAULT_STORE_ID: 'inmemory',
  DOCUMENT_STORE_INMEMORY_CLASS: 'io.camunda.document.store.inmemory.InMemoryDocumentStoreProvider',
};
const indexes = (count: number) => Array.from({ length: count }, (_, index) => index);

/** The small compose files of 8.6 and 8.7. */
export function composeCore(network: Network): Container[] {
  const environment = {
    ...JAVA,
    ...network.moved(0),
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_CLASSNAME: 'io.camunda.zeebe.exporter.ElasticsearchExporter',
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_URL: network.search,
    ZEEBE_BROKER_EXPORTERS_ELASTICSEARCH_ARGS_BULK_SIZE: '1',
    ZEEBE_BROKER_DATA_DISKUSAGECOMMANDWATERMARK: '0.998',
    ZEEBE_BROKER_DATA_DISKUSAGEREPLICATIONWATERMARK: '0.999',
    CAMUNDA_DATABASE_URL: network.search,
  };
  return [{ layout: 'zeebe', environment }];
}

/** The full ones of 8.6 and 8.7. Their `.env` has the mode, and is passed to the container whole. */
export function composeWithIdentity(network: Network, mode: 'none' | 'identity'): Container[] {
  const authentication = 'ZEEBE_BROKER_GATEWAY_SECURITY_AUTHENTICATION';
  const environment = {
    ...composeCore(network)[0].environment,
    [`${authentication}_MODE`]: mode,
    [`${authentication}_IDENTITY_ISSUERBACKENDURL`]: network.issuer,
    [`${authentication}_IDENTITY_AUDIENCE`]: 'zeebe-api',
    ZEEBE_BROKER_GATEWAY_MULTITENANCY_ENABLED: 'false',
    CAMUNDA_IDENTITY_ISSUERBACKENDURL: network.issuer,
    CAMUNDA_IDENTITY_BASEURL: network.issuer,
    CAMUNDA_IDENTITY_AUDIENCE: 'zeebe-api',
    SPRING_PROFILES_ACTIVE: 'identity-auth',
    'management.endpoints.web.exposure.include': 'health,info,metrics,prometheus,configprops',
    MANAGEMENT_ENDPOINT_CONFIGPROPS_SHOW_VALUES: 'ALWAYS',
    ZEEBE_AUTHENTICATION_MODE: mode,
    ZEEBE_CLIENT_ID: 'zeebe',
    CAMUNDA_ZEEBE_VERSION: '8.7.21',
    CAMUNDA_IDENTITY_VERSION: '8.7.11',
  };
  return [{ layout: 'zeebe', environment }];
}

/** The small ones of 8.8 (Elasticsearch) and 8.9 (a relational database), whose API is open. */
export function composeSmall(network: Network, storage: 'elasticsearch' | 'rdbms'): Container[] {
  const file = `
management.endpoints.configprops.show-values: always
camunda:
  backup.webapps.enabled: false
  system: { cpu-thread-count: '3', io-thread-count: '3' }
  database.index.numberOfReplicas: 0
  data.secondary-storage:
    type: ${storage}
    ${storage}.url: ${storage === 'rdbms' ? 'jdbc:h2:file:./camunda-data/h2db' : network.search}
  security:
    authentication: { method: basic, unprotectedApi: true }
    authorizations.enabled: false
    initialization:
      users: [{ username: demo, password: demo, name: Demo, email: demo@example.com }]
      defaultRoles.admin.users: [demo]
`;
  return [{ layout: 'camunda', environment: { ...JAVA, ...network.moved(0) }, file }];
}

/** The full ones of 8.8 and 8.9, with OpenID Connect. */
export function composeFull(network: Network): Container[] {
  const { all, issuer, search } = network;
  const { grpc, rest, management, internal } = network.ports(0);
  const oidc = 'CAMUNDA_SECURITY_AUTHENTICATION_OIDC';
  const environment = {
    ...JAVA,
    SERVER_PORT: String(rest),
    [`${oidc}_CLIENTID`]: 'orchestration',
    [`${oidc}_CLIENTSECRET`]: 'secret',
    [`${oidc}_AUDIENCES_0`]: 'orchestration',
    [`${oidc}_AUDIENCES_1`]: 'orchestration-api',
    [`${oidc}_AUTHORIZATIONURI`]: `${issuer}/auth`,
    [`${oidc}_TOKENURI`]: `${issuer}/token`,
    [`${oidc}_JWKSETURI`]: `${issuer}/jwks`,
    [`${oidc}_REDIRECTURI`]: `http://localhost:${rest}/sso-callback`,
    [`${oidc}_USERNAMECLAIM`]: 'preferred_username',
    [`${oidc}_CLIENTIDCLAIM`]: 'client_id',
    ZEEBE_BROKER_GATEWAY_SECURITY_AUTHENTICATION_IDENTITY_ISSUERBACKENDURL: issuer,
    CAMUNDA_IDENTITY_ISSUERBACKENDURL: issuer,
    CAMUNDA_IDENTITY_BASEURL: issuer,
    CAMUNDA_IDENTITY_AUDIENCE: 'orchestration-api',
    CAMUNDA_VERSION: '8.9.0',
    CAMUNDA_WEB_MODELER_VERSION: '8.9.0',
  };
  const file = `
spring.profiles.active: identity,operate,tasklist,broker,consolidated-auth
server: { address: ${all}, forward-headers-strategy: none }
management:
  server.port: ${management}
  endpoints.web.exposure.include: health,info,metrics,prometheus,configprops
  endpoint.configprops.show-values: ALWAYS
zeebe:
  host: ${all}
  log.level: info
  broker:
    gateway: { enable: true, network: { host: ${all}, port: ${grpc} } }
    network: { host: ${all}, commandApi.port: 26501, internalApi.port: ${internal} }
    threads: { cpuThreadCount: '3', ioThreadCount: '3' }
    data:
      snapshotPeriod: 5m
      diskUsageCommandWatermark: 0.998
      diskUsageReplicationWatermark: 0.999
      freeSpace: { processing: 2GB, replication: 3GB }
    exporters:
      elasticsearch:
        className: io.camunda.zeebe.exporter.ElasticsearchExporter
        args: { url: '${search}', bulk.size: 1, index.prefix: zeebe-record }
      CamundaExporter:
        className: io.camunda.exporter.CamundaExporter
        args: { connect: { type: elasticsearch, url: '${search}' }, createSchema: true }
camunda:
  persistent.sessions.enabled: true
  rest.query.enabled: true
  data.secondary-storage: { type: elasticsearch, elasticsearch.url: '${search}' }
  operate: { persistentSessionsEnabled: true, identity.redirectRootUrl: 'http://localhost:${rest}/operate' }
  tasklist.zeebe.gatewayAddress: localhost:${grpc}
  security:
    authentication: { method: oidc, unprotectedApi: false }
    authorizations.enabled: true
    initialization.defaultRoles:
      admin: { users: [demo], clients: [${CLIENT}] }
      connectors: { users: [connectors], clients: [connectors] }
`;
  return [{ layout: 'camunda', environment, file }];
}

/** Charts 11 and 12: brokers without gateways, and last a standalone gateway that asks for tokens. */
export function chartWithGateway(network: Network, size: number): Container[] {
  const { all, issuer, search } = network;
  const database = `camunda.database: { type: elasticsearch, clusterName: elasticsearch, url: '${search}' }`;
  const contactPoint = (index: number) => `${network.host(index)}:${network.ports(index).internal}`;
  const common = (index: number) => ({
    ...JAVA,
    ...DOCUMENTS,
    ...network.moved(index),
    CAMUNDA_LICENSE_KEY: 'a licence',
    ZEEBE_LOG_LEVEL: 'info',
  });
  const brokers = indexes(size).map((index): Container => ({
    layout: 'zeebe',
    environment: {
      ...common(index),
      K8S_NAME: `camunda-zeebe-${index}`,
      ZEEBE_BROKER_NETWORK_ADVERTISEDHOST: network.host(index),
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: indexes(size)
        .map((each) => `${contactPoint(each)},`)
        .join(' '),
      ZEEBE_BROKER_GATEWAY_ENABLE: 'false',
    },
    script: `set -eu -o pipefail
export ZEEBE_BROKER_CLUSTER_NODEID=\${K8S_NAME##*-}
[ "$ZEEBE_RESTORE" != true ] || exec /usr/local/zeebe/bin/restore --backupId=$ZEEBE_RESTORE_FROM_BACKUP_ID
exec /usr/local/zeebe/bin/broker
`,
    file: `
${database}
zeebe.broker:
  exporters.elasticsearch:
    className: io.camunda.zeebe.exporter.ElasticsearchExporter
    args: { url: '${search}', index.prefix: zeebe-record }
  gateway: { enable: true, security: { enabled: false, authentication.mode: none } }
  network: { host: ${all}, internalApi.port: ${network.ports(index).internal}, monitoringApi.port: '9600' }
  cluster: { clusterName: camunda-zeebe, clusterSize: '${size}', replicationFactor: '${size}', partitionsCount: '3' }
  threads: { cpuThreadCount: '3', ioThreadCount: '3' }
  data: { snapshotPeriod: 5m, disk.freeSpace: { processing: 2GB, replication: 1GB } }
`,
  }));
  const { grpc, rest, internal } = network.ports(size);
  const gateway: Container = {
    layout: 'zeebe',
    environment: {
      ...common(size),
      ZEEBE_STANDALONE_GATEWAY: 'true',
      ZEEBE_GATEWAY_CLUSTER_MEMBERID: 'camunda-zeebe-gateway-x2x9z',
      ZEEBE_GATEWAY_CLUSTER_INITIALCONTACTPOINTS: contactPoint(0),
      ZEEBE_GATEWAY_CLUSTER_HOST: network.host(size),
    },
    file: `
${database}
spring: { profiles.active: identity-auth, servlet.multipart: { max-file-size: 10MB, max-request-size: 10MB } }
server: { address: ${all}, port: '${rest}' }
camunda.identity: { type: KEYCLOAK, issuerBackendUrl: '${issuer}', audience: zeebe-api, baseUrl: '${issuer}' }
zeebe.gateway:
  enable: true
  security.authentication.mode: identity
  monitoring: { host: ${all}, port: '9600' }
  cluster: { clusterName: camunda-zeebe, port: '${internal}' }
  network: { host: ${all}, port: '${grpc}' }
`,
  };
  return [...brokers, gateway];
}

/** Charts 13 and 14: brokers with their own gateways, and passwords. They differ in where the contact points stand. */
export function unifiedChart(network: Network, chart: 13 | 14, size = 3): Container[] {
  const { all, search } = network;
  const points = JSON.stringify(
    indexes(size).map((each) => `${network.host(each)}:${network.ports(each).internal}`),
  );
  return indexes(size).map((index) => {
    const { grpc, rest, management, internal } = network.ports(index);
    const script = `export VALUES_ORCHESTRATION_NODE_ID=\${K8S_NAME##*-}
[ "$ZEEBE_RESTORE" != true ] || exec restore --backupId="$ZEEBE_RESTORE_FROM_BACKUP_ID"
exec ${chart === 13 ? 'camunda' : '/usr/local/camunda/bin/camunda'}
`;
    const file = `
spring.profiles.active: ${chart === 13 ? 'identity' : 'admin'},broker,operate,tasklist,consolidated-auth
server: { address: ${all}, port: ${rest} }
management.server: { address: ${all}, port: ${management}, base-path: /orchestration }
camunda:
  license.key: \${VALUES_ORCHESTRATION_LICENSE_KEY}
  persistent.sessions.enabled: true
  api.grpc: { address: ${all}, port: ${grpc} }
  system:
    { cpu-thread-count: 3, clock-controlled: false, validate-restore-config: true, upgrade.enable-version-check: true }
  cluster:
    node-id: '\${VALUES_ORCHESTRATION_NODE_ID:}'
    size: '${size}'
    replication-factor: '${size}'
    partition-count: '3'
    initial-contact-points: ${chart === 14 ? points : '[]'}
  data:
    snapshot-period: 5m
    primary-storage.disk.free-space: { processing: 2GB, replication: 1GB }
    secondary-storage:
      autoconfigure-camunda-exporter: true
      type: elasticsearch
      elasticsearch: { url: '${search}', username: '', password: '\${VALUES_ELASTICSEARCH_PASSWORD:}' }
  security:
    authentication: { method: basic, unprotectedApi: false }
    authorizations.enabled: true
    multiTenancy: { checksEnabled: false, apiEnabled: true }
    initialization:
      default-roles:
        admin: { users: [demo], mappingRules: [] }
        connectors: { users: [connectors], clients: [connectors] }
      users:
        - { username: connectors, password: connector, name: Connectors, email: connectors@example.com }
        - { username: demo, password: demo, name: Demo, email: demo@example.com }
  operate: { multiTenancy.enabled: false, zeebe.gatewayAddress: 'localhost:${grpc}' }
  tasklist: { multiTenancy.enabled: false, zeebe.restAddress: 'http://localhost:${rest}' }
zeebe:
  host: ${all}
  log.level: info
  broker:
    gateway: { enable: true, multitenancy.enabled: false }
    network: { host: ${all}, advertisedHost: '${network.host(index)}', commandApi.port: 26501, internalApi.port: ${internal} }
    cluster: { clusterName: camunda-zeebe, initialContactPoints: ${chart === 13 ? points : '[]'} }
    exporters.camundaexporter:
      className: io.camunda.exporter.CamundaExporter
      args: { connect.type: elasticsearch, history.rolloverInterval: 1d }
`;
    const environment = { ...JAVA, ...DOCUMENTS, K8S_NAME: `camunda-zeebe-${index}` };
    return { layout: 'camunda', environment, script, file };
  });
}
