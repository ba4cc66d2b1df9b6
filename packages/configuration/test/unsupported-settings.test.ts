// A setting about security, the shape of the cluster or where data is stored either applies or stops the start.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { requiresCredentials } from '../src/authentication-mode.js';
import { readConfiguration } from '../src/read-configuration.js';
import { effectiveSettings } from '../src/report/effective-settings.js';
import { SETTINGS } from '../src/settings/settings.js';
import { checkEmbeddedEnvironment } from '../src/unsupported/embedded-environment.js';

const root = mkdtempSync(join(tmpdir(), 'grevy-unsupported-'));
afterAll(() => rmSync(root, { recursive: true, force: true }));

const MODE = 'zeebe.broker.gateway.security.authentication.mode';
const WITH_TOKENS = { ZEEBE_GATEWAY_SECURITY_AUTHENTICATION_MODE: 'identity' };
const SECRET = 'hunter2';

/** A new directory with these files. */
function directoryWith(files: Record<string, string>): string {
  const directory = mkdtempSync(join(root, 'case-'));
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(directory, name)), { recursive: true });
    writeFileSync(join(directory, name), text);
  }
  return directory;
}

const yaml = (text: string) => join(directoryWith({ 'application.yaml': text }), 'application.yaml');

function problemsOf(sources: Parameters<typeof readConfiguration>[0]): string {
  try {
    readConfiguration(sources);
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}

/** Every way of giving one setting. */
function sourcesOf(name: string, value: string) {
  const variable = name.replaceAll('.', '_').toUpperCase();
  const camelCase = name.replaceAll(/-(.)/g, (_dash, letter: string) => letter.toUpperCase());
  const nested = name.split('.').map((part, depth) => `${'  '.repeat(depth)}${part}:`);
  const line = `${name}: ${value}\n`;
  const beside = (file: string, text: string) =>
    join(directoryWith({ 'application.yaml': '', [file]: text }), 'application.yaml');
  return {
    'a variable': { environment: { [variable.replaceAll('-', '')]: value } },
    'a variable with underscores': { environment: { [variable.replaceAll('-', '_')]: value } },
    'a variable with dashes': { environment: { [variable]: value } },
    'a variable in lower case': { environment: { [variable.toLowerCase()]: value } },
    'a variable with dots': { environment: { [name]: value } },
    'dotted YAML': { file: yaml(`${camelCase}: ${value}\n`) },
    'nested YAML': { file: yaml(`${nested.join('\n')} ${value}\n`) },
    'a profile that the file activates': {
      file: yaml(
        `spring.profiles.active: live\n---\nspring.config.activate.on-profile: live & !test\n${line}`,
      ),
    },
    'the file of a profile': {
      file: beside('application-live.yml', line),
      environment: { SPRING_PROFILES_ACTIVE: 'live' },
    },
    'an additional location': {
      environment: { SPRING_CONFIG_ADDITIONALLOCATION: `optional:file:${yaml(line)}` },
    },
    'an import': { file: yaml(`spring.config.import: ${yaml(line)}\n`) },
    'properties in a usual directory': {
      directories: [directoryWith({ 'application.properties': `${name}=${value}\n` })],
    },
    'Java options': { environment: { JAVA_TOOL_OPTIONS: `-Xmx1g -D${name}=${value}` } },
    SPRING_APPLICATION_JSON: { environment: { SPRING_APPLICATION_JSON: JSON.stringify({ [name]: value }) } },
  };
}

const flat = (text: string) => text.toLowerCase().replaceAll(/[^a-z0-9]/g, '');

describe('a setting that is not supported', () => {
  it.each([
    ['camunda.security.authentication.providers.oidc.second.client-secret', SECRET, 'one provider'],
    ['camunda.security.authentication.oidc.assertion.keystore.password', SECRET, 'client assertions'],
    ['camunda.security.authentication.oidc.organization-id', 'acme', 'is about security'],
    ['camunda.api.grpc.ssl.key-store.file-path', 'keys.p12', 'PEM files'],
    ['camunda.cluster.partitions-count', '3', 'camunda.cluster.partition-count'],
    ['camunda.data.primary-storage.directroy', '/srv/data', 'camunda.data.primary-storage.directory'],
    ['camunda.securty.authentication.method', 'basic', 'is about security'],
    ['zeebe.gateway.security.authentication.mdoe', 'identity', MODE],
    ['zeebe.gateway.authentication.mode', 'identity', 'is about security'],
    ['zeebe.gateway.multi-tenancy.enable', 'true', 'zeebe.broker.gateway.multiTenancy.enabled'],
    ['zeebe.gateway.filters.0.class-name', 'Guard', 'is about security'],
    ['zeebe.borker.gateway.security.enabled', 'true', 'zeebe.broker.gateway.security.enabled'],
    ['zeebe.broker.cluster.partition-count', '3', 'zeebe.broker.cluster.partitionsCount'],
    ['zeebe.broker.experimental.partitioning.scheme', 'FIXED', 'round-robin'],
    ['zeebe.broker.data.directroy', '/srv/data', 'zeebe.broker.data.directory'],
    ['spring.security.user.password', SECRET, MODE],
    ['server.ssl.key-store', 'keys.p12', 'server.ssl.certificate'],
    ['server.ssl.bundle', 'web', 'server.ssl.certificate'],
    ['management.server.ssl.enabled', 'true', 'server.address'],
    ['management.endpoints.access.default', 'none', 'management.endpoint.<id>.enabled'],
    ['grevy.rest.masked-variable', 'iban', 'grevy.rest.maskedVariables'],
    ['grevy.cluster.secrte', SECRET, 'grevy.cluster.secret'],
  ])('%s=%s stops the start from every source, and the message names %s', (name, value, advice) => {
    for (const [source, sources] of Object.entries(sourcesOf(name, value))) {
      const problems = problemsOf(sources);
      expect(flat(problems), source).toContain(flat(name));
      expect(problems, source).toContain(advice);
      expect(problems, source).not.toContain(SECRET);
    }
  });

  it.each([
    ['camunda.data.secondary-storage.elasticsearch.password', SECRET],
    ['camunda.database.security.enabled', 'true'],
    ['camunda.license.key', SECRET],
    ['camunda.system.cpu-thread-count', '3'],
    ['zeebe.broker.experimental.partitioning.scheme', 'ROUND_ROBIN'],
    ['zeebe.broker.data.snapshot-perido', '5m'],
  ])('%s=%s gets a warning from every source', (name, value) => {
    for (const [source, sources] of Object.entries(sourcesOf(name, value))) {
      const notices = readConfiguration(sources).notices.join('\n');
      expect(flat(notices), source).toContain(flat(name));
      expect(notices, source).not.toContain(SECRET);
    }
  });

  it('passes when the supported setting says the same, or a later source takes it back', () => {
    const environment = {
      ...WITH_TOKENS,
      CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTEDAPI: 'false',
      CAMUNDA_CLUSTER_PARTITIONCOUNT: '3',
      ZEEBE_BROKER_CLUSTER_PARTITIONSCOUNT: '3',
      CAMUNDA_SECURITY_AUTHORIZATIONS_ENABLED: 'false',
    };
    expect(problemsOf({ file: yaml('camunda.security.authorizations.enabled: true'), environment })).toBe('');
  });

  it('passes in the published set-up whose API is open, with its demo user', () => {
    const file = yaml(`
spring.profiles.active: broker,consolidated-auth
camunda:
  security:
    authentication: { method: basic, unprotectedApi: true }
    authorizations.enabled: false
    initialization:
      users: [{ username: demo, password: demo }]
      defaultRoles.admin.users: [demo]
`);
    expect(problemsOf({ file })).toBe('');
    const locked = { CAMUNDA_SECURITY_AUTHENTICATION_UNPROTECTED_API: 'false' };
    expect(requiresCredentials(readConfiguration({ file, environment: locked }).configuration)).toBe(true);
  });
});

describe('a supported setting', () => {
  it.each([
    [MODE, MODE, 'identity'],
    ['camunda.security.authentication.method', 'camunda.security.authentication.method', 'basic'],
    [
      'camunda.security.authentication.unprotected-api',
      'camunda.security.authentication.unprotectedApi',
      false,
    ],
    ['camunda.security.authorizations.enabled', 'camunda.security.authorizations.enabled', true],
    ['camunda.security.multi-tenancy.checks-enabled', 'camunda.security.multiTenancy.checksEnabled', true],
    ['camunda.cluster.partition-count', 'zeebe.broker.cluster.partitionsCount', 3],
    ['camunda.api.grpc.ssl.enabled', 'zeebe.broker.gateway.security.enabled', true],
    ['camunda.data.primary-storage.directory', 'zeebe.broker.data.directory', '/srv/data'],
    ['camunda.data.primary-storage.backup.s3.secret-key', 'zeebe.broker.data.backup.s3.secretKey', SECRET],
    ['management.server.address', 'management.server.address', '127.0.0.1'],
  ] as const)('applies or stops the start, whatever its source: %s', (name, path, value) => {
    for (const [source, sources] of Object.entries(sourcesOf(name, String(value)))) {
      const problems = problemsOf(sources);
      if (problems !== '') expect(problems, source).toContain('Grevy does not read settings from there');
      else {
        const { configuration } = readConfiguration(sources);
        expect(configuration.given(SETTINGS[path]), source).toBeDefined();
        expect(configuration.value(SETTINGS[path]), source).toBe(value);
      }
    }
  });

  it.each([
    [{ ZEEBE_GATEWAY_SECURITY_CLIENTCAPATH: 'ca.pem' }, 'zeebe.broker.gateway.security.enabled'],
    [{ SERVER_SSL_CLIENTAUTH: 'need' }, 'server.ssl.certificate'],
    [{ GREVY_REST_ROLES_CLAIM: 'roles' }, MODE],
    [{ CAMUNDA_IDENTITY_ISSUERBACKENDURL: 'http://issuer' }, MODE],
  ])('stops the start when it protects nothing by itself: %o', (environment, needed) => {
    expect(problemsOf({ environment })).toContain(`protects nothing without ${needed}`);
  });
});

describe('profiles and locations', () => {
  it.each([
    [{ SPRING_PROFILES_ACTIVE: 'broker,identity-auth' }, 'The profile identity-auth'],
    [{ SPRING_PROFILES_INCLUDE: 'consolidated-auth' }, 'The profile consolidated-auth'],
    [{ SPRING_CONFIG_IMPORT: 'optional:configtree:/run/secrets/' }, 'SPRING_CONFIG_IMPORT names settings'],
    [{ SPRING_CONFIG_LOCATION: join(root, 'missing.yaml') }, 'SPRING_CONFIG_LOCATION names settings'],
  ])('stop the start: %o', (environment, problem) => {
    expect(problemsOf({ environment })).toContain(problem);
  });

  it('pass when they add nothing', () => {
    const file = yaml('zeebe.broker.cluster.partitionsCount: 2');
    const environment = {
      ...WITH_TOKENS,
      SPRING_PROFILES_ACTIVE: 'broker,identity-auth',
      SPRING_CONFIG_LOCATION: `classpath:/,file:${dirname(file)}/,optional:${join(root, 'missing.yaml')}`,
    };
    expect(readConfiguration({ file, environment }).notices).toEqual([]);
  });
});

describe('variables of other programs', () => {
  it('neither stop the start nor get a warning', () => {
    const names = `
      CAMUNDA_CLIENT_ID CAMUNDA_CLIENT_AUTH_METHOD CAMUNDA_OAUTH_URL CAMUNDA_AUTH_STRATEGY CAMUNDA_BASIC_AUTH_PASSWORD
      CAMUNDA_CLUSTER_ID CAMUNDA_CLUSTER_REGION CAMUNDA_SECURE_CONNECTION CAMUNDA_TENANT_ID CAMUNDA_REST_ADDRESS
      CAMUNDA_AUTHORIZATION_SERVER_URL CAMUNDA_SSL_CLIENT_KEYSTORE_PATH CAMUNDA_IDENTITY_VERSION CAMUNDA_VERSION
      ZEEBE_AUTHORIZATION_SERVER_URL ZEEBE_CLIENT_SECURITY_PLAINTEXT ZEEBE_GATEWAY_ADDRESS ZEEBE_REDIS_NAME
      CAMUNDA_SECURITY_SERVICE_HOST CAMUNDA_CLUSTER_PORT_26502_TCP_ADDR GREVY_NATS_SERVICE_PORT_CLIENT
      GREVY_SEED SPRING_DATASOURCE_URL SERVER_NAME DOCUMENT_ROOT`;
    const environment = {
      ...Object.fromEntries(
        names
          .trim()
          .split(/\s+/)
          .map((name) => [name, 'x']),
      ),
      CAMUNDA_DATA_PORT: 'tcp://10.0.0.1:26500',
      JAVA_TOOL_OPTIONS: '-Xmx1g -Djavax.net.ssl.trustStore=ca.jks',
    };
    expect(readConfiguration({ environment }).notices).toEqual([]);
  });
});

describe('secrets', () => {
  it.each([
    ['YAML that is not valid', `grevy.nats.password: [${SECRET}\nother: {`],
    ['a value that is not valid', `grevy.nats.password: “${SECRET}”`],
  ])('are not quoted in the error about %s', (_, text) => {
    const problems = problemsOf({ file: yaml(text) });
    expect(problems).toContain('application.yaml');
    expect(problems).not.toContain(SECRET);
  });

  it('are masked within values', () => {
    const environment = {
      GREVY_NATS_URL: `nats://${SECRET}@host:4222`,
      ZEEBE_BROKER_EXPORTERS_ALARM_ARGS_AUTHORIZATION: `Bearer ${SECRET}`,
      ZEEBE_BROKER_EXPORTERS_KAFKA_ARGS_PRODUCER_CONFIG: `sasl.jaas.config=Login password="${SECRET}";`,
    };
    expect(JSON.stringify(effectiveSettings(readConfiguration({ environment }).configuration))).not.toContain(
      SECRET,
    );
  });
});

describe('the environment of an embedded server', () => {
  it.each([{ CAMUNDA_SECURITY_AUTHENTICATION_METHOD: 'basic' }, WITH_TOKENS])(
    'stops an open one: %o',
    (environment) => {
      expect(() => checkEmbeddedEnvironment(environment, { [MODE]: 'none' })).toThrow(
        Object.keys(environment)[0],
      );
    },
  );

  it('may repeat its options, and hold the settings of the application', () => {
    const environment = {
      ...WITH_TOKENS,
      SERVER_SSL_KEYSTORE: 'app.p12',
      ZEEBE_BROKER_DATA_DIRECTORY: 'data',
    };
    expect(() => checkEmbeddedEnvironment(environment, { [MODE]: 'identity' })).not.toThrow();
  });
});

it.each([
  ['CAMUNDA_PHYSICALTENANTS_RISK_CLUSTER_PARTITIONCOUNT', 'Start a server for each physical tenant'],
  ['CAMUNDA_CLUSTER_ZONE', 'round-robin'],
  ['CAMUNDA_SECRETS_STORES_AWS_DEFAULT_REGION', 'Mount the secrets as files'],
  ['CAMUNDA_SECRETS_STORES_GCP_DEFAULT_PROJECTID', 'Mount the secrets as files'],
  ['CAMUNDA_HUB_PING_ENABLED', 'does not report to Camunda Hub'],
])('stops the start on %s of Camunda 8.10, and says what to do', (variable, advice) => {
  expect(problemsOf({ environment: { [variable]: 'true' } })).toContain(advice);
});

it('starts with the variables that published files of 8.10 have for other programs', () => {
  const environment = {
    CAMUNDA_HUB_VERSION: '8.10.0',
    CAMUNDA_HUB_PING_ENABLED: 'false',
    CAMUNDA_PHYSICAL_TENANT_ID: 'default',
  };
  expect(problemsOf({ environment })).toBe('');
});
