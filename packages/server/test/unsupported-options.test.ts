// Nothing that protects a server or places its data is silently dropped, whoever starts it.
import { describe, expect, it } from 'vitest';
import { checkOptions } from '../src/check-options.js';
import { loadConfiguration } from '../src/configuration/index.js';
import { startServer } from '../src/index.js';

describe('startServer', () => {
  const listening = { host: '127.0.0.1', port: 0, managementPort: 0, dataDirectory: undefined };

  it.each([
    [{ dataDir: 'data' }, 'The option dataDir'],
    [{ dataDirectory: 'data', cluster: {} }, 'The option cluster'],
    [{ ...listening, security: { method: 'basic' } }, 'The option security'],
    [
      { ...listening, gateway: { authentication: { mode: 'identity' } } },
      'The option gateway.authentication',
    ],
    [
      { ...listening, gateway: { settings: { authentication: { mode: 'ldap' } } } },
      'none, identity, basic or oidc',
    ],
    [
      { ...listening, environment: { CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' } },
      'CAMUNDA_SECURITY_AUTHENTICATION_METHOD is about security',
    ],
  ])('does not start with %j', async (options, problem) => {
    await expect(startServer(options as never)).rejects.toThrow(problem);
  });
});

describe('the settings of a server', () => {
  it('become options that startServer accepts', () => {
    const environment = { ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3', ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3' };
    expect(() => checkOptions(loadConfiguration({ environment }).server as never)).not.toThrow();
  });

  it('expose only the management endpoints that they include', () => {
    const environment = {
      MANAGEMENT_ENDPOINTS_ENABLEDBYDEFAULT: 'true',
      MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE: 'prometheus,backups',
      MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_EXCLUDE: 'backups',
    };
    const { isEndpointEnabled } = loadConfiguration({ environment }).server;
    expect(['health', 'prometheus', 'backups', 'loggers'].filter((id) => isEndpointEnabled?.(id))).toEqual([
      'health',
      'prometheus',
    ]);
  });

  it.each([
    [{}, ['local-cluster-changes']],
    [{ CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' }, []],
    [{ MANAGEMENT_ENDPOINT_CLUSTER_ENABLED: 'false' }, []],
    [{ MANAGEMENT_ENDPOINT_CLUSTER_ENABLED: 'true' }, ['local-cluster-changes', 'cluster-changes']],
  ])('decide who may change the cluster: %j', (environment, expected) => {
    const { isEndpointEnabled } = loadConfiguration({ environment }).server;
    expect(['local-cluster-changes', 'cluster-changes'].filter(isEndpointEnabled)).toEqual(expected);
  });

  it('warn about an argument of an exporter that stands outside of args', () => {
    const environment = {
      ZEEBE_BROKER_EXPORTERS_FILE_CLASSNAME: 'io.grevy.exporter.JsonlExporter',
      ZEEBE_BROKER_EXPORTERS_FILE_PATH: 'records.jsonl',
    };
    expect(loadConfiguration({ environment }).notices).toEqual([
      'Unknown setting zeebe.broker.exporters.file.path is ignored.',
    ]);
  });
});
