// The settings of Camunda 8.6 to 8.9: which name wins, what `grevy.compatibility` decides, and where the data is.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const root = mkdtempSync(join(tmpdir(), 'grevy-unified-'));
afterAll(() => rmSync(root, { recursive: true }));

const load = (environment, more = {}) => loadConfiguration({ environment, ...more });
const NEWER = { CAMUNDA_DATABASE_TYPE: 'elasticsearch' };
const FEATURE = { CAMUNDA_MCP_ENABLED: 'true' };

function yaml(text: string): string {
  const file = join(mkdtempSync(join(root, 'file-')), 'application.yaml');
  writeFileSync(file, text);
  return file;
}

describe('a unified name', () => {
  it('wins over the older name from any source, which is named, and a flag wins over it', () => {
    const file = yaml('camunda.api.grpc.port: 1');
    const older = { ZEEBE_BROKER_GATEWAY_NETWORK_PORT: '2' };

    const { server, notices } = load(older, { file });

    expect(server.port).toBe(1);
    expect(notices).toEqual([expect.stringContaining(`camunda.api.grpc.port (${file}:1) wins`)]);
    expect(load(older, { file, flags: { '--port': '3' } }).server.port).toBe(3);
  });

  it('counts as missing while it is empty', () => {
    const file = yaml('camunda.cluster.partition-count: ${COUNT:}');
    expect(load({ ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '2' }, { file }).server.partitionCount).toBe(2);
  });

  it('is named in the error about its value', () => {
    const file = yaml('camunda.cluster.size: three');
    expect(() => load({}, { file })).toThrow(`camunda.cluster.size (${file}:1): expected an integer`);
  });

  it('means the setting of a standalone gateway under the profile gateway', () => {
    const { standaloneGateway } = load({
      SPRING_PROFILES_ACTIVE: 'gateway',
      CAMUNDA_CLUSTER_NAME: 'orders',
      CAMUNDA_CLUSTER_GATEWAY_ID: 'door',
      CAMUNDA_CLUSTER_INITIALCONTACTPOINTS_0: 'one:26502',
      CAMUNDA_CLUSTER_INITIALCONTACTPOINTS_1: 'two:26502',
      CAMUNDA_CLUSTER_NETWORK_INTERNALAPI_PORT: '26512',
    });
    expect(standaloneGateway).toMatchObject({
      clusterName: 'orders',
      memberId: 'door',
      initialContactPoints: ['one:26502', 'two:26502'],
      internalApi: { port: 26512 },
    });
  });

  it('adds to an exporter of the older name', () => {
    const { server } = load({
      ZEEBE_BROKER_EXPORTERS_FILE_ARGS_PATH: 'older.jsonl',
      CAMUNDA_DATA_EXPORTERS_FILE_ARGS_PATH: 'newer.jsonl',
      CAMUNDA_DATA_EXPORTERS_FILE_CLASS_NAME: 'io.grevy.exporter.JsonlExporter',
    });
    expect(server.exporters).toMatchObject([
      { id: 'file', args: { path: 'newer.jsonl' }, recordFormat: '8.9' },
    ]);
  });

  it('gives the cluster its id', () => {
    expect(load({ CAMUNDA_CLUSTER_ID: 'c-1' }).server.gateway.settings.clusterId).toBe('c-1');
  });
});

describe('the compatibility', () => {
  it.each([
    [{}, '8.3'],
    [
      { CAMUNDA_CLUSTER_ID: 'of a client', CAMUNDA_OPERATE_ELASTICSEARCH_URL: 'x', CAMUNDA_VERSION: '8' },
      '8.3',
    ],
    [{ ...NEWER, GREVY_COMPATIBILITY: '8.3' }, '8.3'],
    [{ GREVY_CAMUNDAHOME: root, GREVY_COMPATIBILITY: '8.3' }, '8.3'],
    [NEWER, '8.9'],
    [{ GREVY_COMPATIBILITY: '8.9' }, '8.9'],
    [{ GREVY_CAMUNDAHOME: root }, '8.9'],
    [{ ZEEBE_BROKER_EXPORTERS_DB_CLASSNAME: 'io.camunda.exporter.rdbms.RdbmsExporter' }, '8.9'],
  ])('given %o is %s, and decides the labels and the record format', (environment, version) => {
    const { compatibility, server } = load(environment, { flags: { '--management-port': '0' } });
    const label = version === '8.3' ? '8.3.13' : '8.9.0';

    expect(compatibility.version).toBe(version);
    expect(server).toMatchObject({
      brokerVersion: label,
      gateway: { settings: { gatewayVersion: label } },
      recordsFileFormat: version,
    });
  });

  it.each([
    [{ SERVER_PORT: '1' }, 8080, 1],
    [{ SERVER_PORT: '1', ...NEWER }, 1, 9600],
    [{ SERVER_PORT: '1', MANAGEMENT_SERVER_PORT: '2' }, 1, 2],
    [{ SERVER_PORT: '1', ...NEWER, GREVY_COMPATIBILITY: '8.3' }, 8080, 1],
    [{ SERVER_PORT: '9600', ...NEWER }, 8080, 9600],
    [{ SERVER_PORT: '1', GREVY_REST_PORT: '2', ...NEWER }, 2, 1],
    [{ SERVER_PORT: '1', ...FEATURE, ...NEWER }, 1, 9600],
    [{ SERVER_PORT: '1', ...FEATURE, GREVY_COMPATIBILITY: '8.9' }, 1, 9600],
    [{ SERVER_PORT: '1', ...FEATURE, GREVY_CAMUNDAHOME: root }, 1, 9600],
    [{ SERVER_PORT: '8080', ...FEATURE }, 8080, 9600],
    [{ SERVER_PORT: '9600', ...FEATURE }, 8080, 9600],
  ])('given %o puts REST on %d and management on %d', (environment, port, managementPort) => {
    expect(load(environment).server).toMatchObject({ rest: { port }, managementPort });
  });

  it('does not guess the meaning of server.port from the settings of a feature', () => {
    expect(() => load({ SERVER_PORT: '1', ...FEATURE })).toThrow(
      /CAMUNDA_MCP_ENABLED.*management\.server\.port: 1 or by grevy\.rest\.port: 1\./,
    );
  });
});

describe("a standalone gateway with the brokers' file", () => {
  const tls = { certificateChainPath: yaml('chain'), privateKeyPath: yaml('key') };
  const file = yaml(`
zeebe.broker:
  cluster: { clusterName: shop, clusterSize: 3, initialContactPoints: ['a:1', 'b:2'] }
  network:
    advertisedHost: a
    internalApi.port: 1
    security: ${JSON.stringify({ enabled: true, ...tls })}
  gateway.enable: false`);
  const loadGateway = (environment = {}) =>
    load({ ZEEBE_STANDALONE_GATEWAY: 'true', ...environment }, { file });

  it("joins their cluster with TLS, and serves clients, but takes no broker's address", () => {
    const { standaloneGateway, server } = loadGateway();

    expect(standaloneGateway).toMatchObject({
      clusterName: 'shop',
      initialContactPoints: ['a:1', 'b:2'],
      tls,
    });
    expect(standaloneGateway.internalApi).toEqual({ host: '0.0.0.0', port: 26502 });
    expect(server).toMatchObject({ host: '0.0.0.0', port: 26500 });
  });

  it.each(['INITIALCONTACTPOINTS', 'CONTACTPOINT'])('prefers its own %s', (name) => {
    const { standaloneGateway } = loadGateway({ [`ZEEBE_GATEWAY_CLUSTER_${name}`]: 'c:3' });

    expect(standaloneGateway.initialContactPoints).toEqual(['c:3']);
  });
});

describe('the REST API of a container', () => {
  const OPEN = { CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'true' };
  const TOKENS = {
    ZEEBE_GATEWAY_SECURITY_AUTHENTICATION_MODE: 'identity',
    ZEEBE_GATEWAY_SECURITY_AUTHENTICATION_IDENTITY_ISSUERBACKENDURL: 'http://127.0.0.1:1',
  };

  it.each([
    [NEWER, '127.0.0.1', false],
    [TOKENS, '127.0.0.1', false],
    [{ SERVER_ADDRESS: '0.0.0.0' }, '127.0.0.1', false],
    [{ ...NEWER, SERVER_ADDRESS: '0.0.0.0', ZEEBE_BROKER_GATEWAY_ENABLE: 'false' }, '127.0.0.1', false],
    [{ ...NEWER, ...TOKENS }, '0.0.0.0', false],
    [{ ...NEWER, SERVER_ADDRESS: '0.0.0.0' }, '0.0.0.0', true],
    [OPEN, '0.0.0.0', true],
  ])('given %o listens on %s', (environment, host, acceptsPrivateNames) => {
    expect(load(environment, { isContainer: true }).server.rest).toMatchObject({ host, acceptsPrivateNames });
  });

  it('stays on loopback outside of a container, and with --host', () => {
    const flags = { '--host': '127.0.0.1' };
    expect(load(OPEN).server.rest.host).toBe('127.0.0.1');
    expect(load({ ...OPEN, SERVER_ADDRESS: '::' }, { flags, isContainer: true }).server.rest.host).toBe(
      '127.0.0.1',
    );
  });
});

describe('what the read model replaces', () => {
  it('is left out and named once', () => {
    const { server, notices } = load({
      ZEEBE_BROKER_EXPORTERS_CAMUNDAEXPORTER_ARGS_CONNECT_URL: 'http://search',
      CAMUNDA_DATA_EXPORTERS_DB_CLASSNAME: 'io.camunda.exporter.rdbms.RdbmsExporter',
    });
    expect(server.exporters).toEqual([]);
    expect(notices).toEqual([
      expect.stringMatching(/camundaexporter, db .*nothing is written to that database/),
    ]);
  });

  it('switches the read model off if there is to be no secondary storage', () => {
    expect(load({ CAMUNDA_DATA_SECONDARYSTORAGE_TYPE: 'NONE' }).server.readModel).toBeUndefined();
  });
});

it.each(['CAMUNDA_NO_SUCH_THING', 'DOCUMENT_NO_SUCH_THING'])('warns of the unknown variable %s', (name) => {
  expect(load({ [name]: 'x' }).notices).toEqual([expect.stringContaining(name)]);
});

it('warns that a profile for a web application alone starts a broker', () => {
  expect(load({ SPRING_PROFILES_ACTIVE: 'operate' }).notices).toEqual([
    expect.stringContaining('starts a broker'),
  ]);
  expect(load({ SPRING_PROFILES_ACTIVE: 'operate,broker' }).notices).toEqual([]);
});

describe('data of an earlier start', () => {
  /** A new directory in which these data directories have data. */
  function withData(...directories: string[]): string {
    const parent = mkdtempSync(join(root, 'data-'));
    for (const directory of directories)
      mkdirSync(join(parent, directory, 'partitions'), { recursive: true });
    return parent;
  }

  it.each([
    [[], 'camunda/data'],
    [['zeebe/data'], 'zeebe/data'],
    [['zeebe/data', 'camunda/data'], 'camunda/data'],
  ])('in %o makes the command camunda use %s', (directories, used) => {
    const image = withData(...directories);
    expect(load({ GREVY_CAMUNDAHOME: join(image, 'camunda') }).server.dataDirectory).toBe(join(image, used));
  });

  it('stops the start while the unified name says another directory, which has none', () => {
    const parent = withData('older', 'moved');
    const named = (directory: string) => ({
      ZEEBE_BROKER_DATA_DIRECTORY: join(parent, 'older'),
      CAMUNDA_DATA_PRIMARYSTORAGE_DIRECTORY: join(parent, directory),
    });
    expect(() => load(named('empty'))).toThrow(`${join(parent, 'older')} has the data of an earlier start`);
    expect(load(named('moved')).server.dataDirectory).toBe(join(parent, 'moved'));
  });

  it('of a cluster stops the start under another name', () => {
    const directory = withData('.');
    mkdirSync(join(directory, 'nats/jetstream/$G/streams/grevy_zeebe-cluster_log_1'), { recursive: true });
    const named = (name: string) => ({ ZEEBE_BROKER_DATA_DIRECTORY: directory, CAMUNDA_CLUSTER_NAME: name });
    expect(() => load(named('orders'))).toThrow('has the data of the cluster zeebe-cluster');
    expect(load(named('zeebe-cluster')).server.dataDirectory).toBe(directory);
  });

  it('of a single broker stops the start of a cluster without contact points', () => {
    const directory = withData('.');
    const environment = { ZEEBE_BROKER_DATA_DIRECTORY: directory, CAMUNDA_CLUSTER_SIZE: '3' };
    expect(() => load(environment)).toThrow('has the data of a single broker');
    const converting = { ...environment, ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: 'grevy-1:26502' };
    expect(load(converting).server.cluster.settings.clusterSize).toBe(3);
    mkdirSync(join(directory, 'nats'));
    expect(load(environment).server.cluster.settings.clusterSize).toBe(3);
  });
});
