// Given a file, variables and flags: which value holds, what is refused, and what the user is told.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readConfiguration } from '../src/read-configuration.js';
import { effectiveSettings } from '../src/report/effective-settings.js';
import { SETTINGS } from '../src/settings/settings.js';
import { settingsOfEnvironment, variableOf } from '../src/sources/environment-variables.js';

const directory = mkdtempSync(join(tmpdir(), 'grevy-configuration-'));
afterAll(() => rmSync(directory, { recursive: true, force: true }));

function yaml(text: string): string {
  const file = join(directory, 'application.yaml');
  writeFileSync(file, text);
  return file;
}

const PORT = SETTINGS['zeebe.broker.gateway.network.port'];
const SNAPSHOT_PERIOD = SETTINGS['zeebe.broker.data.snapshotPeriod'];
const SEGMENT_SIZE = SETTINGS['zeebe.broker.data.logSegmentSize'];

describe('which source wins', () => {
  const file = yaml('zeebe:\n  broker:\n    gateway:\n      network:\n        port: 1\n');

  it('is the default when nobody says anything', () => {
    const { configuration, notices } = readConfiguration({});
    expect(configuration.value(PORT)).toBe(26500);
    expect(notices).toEqual([]);
  });

  it('is the file before the default, the environment before the file, the flag before all', () => {
    const environment = { ZEEBE_BROKER_GATEWAY_NETWORK_PORT: '2' };
    const flags = { '--port': '3' };
    expect(readConfiguration({ file }).configuration.value(PORT)).toBe(1);
    expect(readConfiguration({ file, environment }).configuration.value(PORT)).toBe(2);
    expect(readConfiguration({ file, environment, flags }).configuration.value(PORT)).toBe(3);
  });

  it('shows where each value comes from', () => {
    const { configuration } = readConfiguration({ file, environment: { SERVER_PORT: '9700' } });
    const shown = new Map(effectiveSettings(configuration).map((setting) => [setting.path, setting]));
    expect(shown.get('zeebe.broker.gateway.network.port')).toMatchObject({ value: '1', origin: `${file}:5` });
    expect(shown.get('server.port')).toMatchObject({ value: '9700', origin: 'SERVER_PORT' });
    expect(shown.get('zeebe.broker.cluster.partitionsCount')).toMatchObject({
      value: '1',
      origin: 'default',
    });
  });

  it('is no address that Kubernetes tells of a service named `server`', () => {
    const environment = { SERVER_PORT: 'tcp://10.96.0.12:80' };

    expect(readConfiguration({ environment }).configuration.given(SETTINGS['server.port'])).toBeUndefined();
  });
});

describe('relaxed binding', () => {
  it.each(['snapshotPeriod', 'snapshot-period', 'SNAPSHOTPERIOD', 'snapshot_period'])('takes %s', (name) => {
    const file = yaml(`zeebe.broker.data.${name}: 5m\n`);
    expect(readConfiguration({ file }).configuration.value(SNAPSHOT_PERIOD)).toBe(300_000);
  });

  it('takes the prefix of a gateway that runs alone, the proper one first', () => {
    const alone = { ZEEBE_GATEWAY_NETWORK_PORT: '1' };
    expect(readConfiguration({ environment: alone }).configuration.value(PORT)).toBe(1);
    const both = { ZEEBE_BROKER_GATEWAY_NETWORK_PORT: '2', ...alone };
    expect(readConfiguration({ environment: both }).configuration.value(PORT)).toBe(2);
  });

  it('takes lists with commas and item by item', () => {
    const points = SETTINGS['zeebe.broker.cluster.initialContactPoints'];
    const commas = { ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS: 'a:1, b:2' };
    const items = {
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS_1: 'b:2',
      ZEEBE_BROKER_CLUSTER_INITIALCONTACTPOINTS_0_: 'a:1',
    };
    for (const environment of [commas, items]) {
      expect(readConfiguration({ environment }).configuration.value(points)).toEqual(['a:1', 'b:2']);
    }
  });

  it('takes the items of a list with their indexes in brackets', () => {
    const name = 'zeebe.broker.cluster.initialContactPoints';
    const file = yaml(`${name}[1]: b:2\n${name}[0]: a:1\n`);
    expect(readConfiguration({ file }).configuration.value(SETTINGS[name])).toEqual(['a:1', 'b:2']);
    const environment = { [`${name}[0]`]: 'c:3' };
    expect(readConfiguration({ file, environment }).configuration.value(SETTINGS[name])).toEqual(['c:3']);
  });

  it.each([
    'CAMUNDA_PROCESSINSTANCECREATION_BUSINESS_ID_UNIQUENESS_ENABLED',
    'CAMUNDA_PROCESS_INSTANCE_CREATION_BUSINESSID-UNIQUENESS-ENABLED',
    'camunda_processinstancecreation_businessiduniquenessenabled',
  ])('takes any spelling below camunda: %s', (variable) => {
    const { configuration } = readConfiguration({ environment: { [variable]: 'true' } });
    const setting = SETTINGS['camunda.process-instance-creation.business-id-uniqueness-enabled'];
    expect(configuration.value(setting)).toBe(true);
  });

  it('lays exporter arguments of variables over those of the file, whatever the case', () => {
    const file = yaml(
      'zeebe:\n  broker:\n    exporters:\n      search:\n        className: A\n        args:\n' +
        '          url: http://one\n          bulk: {size: 5, delay: 1}\n',
    );
    const environment = {
      ZEEBE_BROKER_EXPORTERS_SEARCH_ARGS_URL: 'http://two',
      ZEEBE_BROKER_EXPORTERS_OTHER_CLASSNAME: 'B',
    };
    const { configuration } = readConfiguration({ file, environment });
    expect(configuration.tree(SETTINGS['zeebe.broker.exporters'])).toEqual({
      search: { className: 'A', args: { url: 'http://two', bulk: { size: '5', delay: '1' } } },
      other: { classname: 'B' },
    });
  });

  it('fills placeholders of the file from the environment', () => {
    const file = yaml('zeebe.broker.data.snapshotPeriod: ${PERIOD:2m}\n');
    expect(readConfiguration({ file }).configuration.value(SNAPSHOT_PERIOD)).toBe(120_000);
    const environment = { PERIOD: '3m' };
    expect(readConfiguration({ file, environment }).configuration.value(SNAPSHOT_PERIOD)).toBe(180_000);
    const missing = yaml('zeebe.broker.data.snapshotPeriod: ${PERIOD}\n');
    expect(() => readConfiguration({ file: missing })).toThrow(/needs the environment variable PERIOD/);
  });
});

describe('files as Spring reads them', () => {
  const PARTITIONS = SETTINGS['zeebe.broker.cluster.partitionsCount'];
  const DIRECTORY = SETTINGS['zeebe.broker.data.directory'];

  it('may have the line ends of every system', () => {
    for (const lineEnd of ['\n', '\r\n', '\r']) {
      const file = yaml(['zeebe:', '  broker:', '    data:', '      directory: here', ''].join(lineEnd));
      expect(readConfiguration({ file }).configuration.value(DIRECTORY)).toBe('here');
    }
  });

  it('may have several documents: later ones win, and those of a profile count while it is active', () => {
    const file = yaml(
      'zeebe.broker.cluster.partitionsCount: 1\nzeebe.broker.data.directory: first\n---\n' +
        'zeebe.broker.cluster.partitionsCount: 2\n---\n' +
        'spring.config.activate.on-profile: test\nzeebe.broker.cluster.partitionsCount: 3\n',
    );
    const { configuration, notices } = readConfiguration({ file });
    expect([configuration.value(PARTITIONS), configuration.value(DIRECTORY)]).toEqual([2, 'first']);
    expect(notices).toEqual([]);
    const environment = { SPRING_PROFILES_ACTIVE: 'dev, test' };
    expect(readConfiguration({ file, environment }).configuration.value(PARTITIONS)).toBe(3);
  });

  it('may merge maps: own entries win, then the map that is named first', () => {
    const file = yaml(
      'first: &first {directory: a, snapshotPeriod: 2m}\nsecond: &second {directory: b, logSegmentSize: 1GB}\n' +
        'zeebe:\n  broker:\n    data:\n      snapshotPeriod: 3m\n      <<: [*first, *second]\n',
    );
    const { configuration } = readConfiguration({ file });
    expect(configuration.value(DIRECTORY)).toBe('a');
    expect(configuration.value(SNAPSHOT_PERIOD)).toBe(180_000);
    expect(configuration.value(SEGMENT_SIZE)).toBe(1_073_741_824);
  });

  it('may group the digits of integers, but not of texts', () => {
    const file = yaml("zeebe.broker.gateway.network.port: 26_501\nzeebe.broker.data.directory: '26_501'\n");
    const { configuration } = readConfiguration({ file });
    expect([configuration.value(PORT), configuration.value(DIRECTORY)]).toEqual([26501, '26_501']);
  });

  it.each([
    [{}, '/data/broker'],
    [{ ROOT: '/srv' }, '/srv/broker'],
    [{ PLACE: '/tmp' }, '/tmp'],
  ])('may have placeholders within placeholders: %o', (environment, directory) => {
    const file = yaml('zeebe.broker.data.directory: ${PLACE:${ROOT:/data}/broker}\n');
    expect(readConfiguration({ file, environment }).configuration.value(DIRECTORY)).toBe(directory);
  });

  it('refuses placeholders without end', () => {
    const file = yaml(`zeebe.broker.data.directory: ${'${A:'.repeat(100)}${'}'.repeat(100)}\n`);
    expect(() => readConfiguration({ file })).toThrow(/MAX_FILE_DEPTH/);
  });

  it('takes variables with an underscore between the words; the proper name wins', () => {
    const spaced = { ZEEBE_BROKER_DATA_SNAPSHOT_PERIOD: '2m' };
    expect(readConfiguration({ environment: spaced }).configuration.value(SNAPSHOT_PERIOD)).toBe(120_000);
    const both = { ...spaced, ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: '3m' };
    expect(readConfiguration({ environment: both }).configuration.value(SNAPSHOT_PERIOD)).toBe(180_000);
  });
});

describe('the encoding of a file', () => {
  const text = 'zeebe.broker.data.directory: Büro\n';
  const DIRECTORY = SETTINGS['zeebe.broker.data.directory'];
  const file = join(directory, 'encoded.yaml');

  it.each([
    ['UTF-8', Buffer.from(text)],
    ['UTF-8 with a mark', Buffer.from(`\ufeff${text}`)],
    ['UTF-16 as PowerShell writes it', Buffer.from(`\ufeff${text}`, 'utf16le')],
    ['UTF-16, the high byte first', Buffer.from(`\ufeff${text}`, 'utf16le').swap16()],
  ])('may be %s', (_, bytes) => {
    writeFileSync(file, bytes);
    expect(readConfiguration({ file }).configuration.value(DIRECTORY)).toBe('Büro');
  });

  it('is never guessed: a Windows code page is refused, with the place', () => {
    writeFileSync(file, Buffer.from(`# data\n${text}`, 'latin1'));
    expect(() => readConfiguration({ file })).toThrow(
      /not saved as UTF-8.*line 2, column 31 .*Save it as UTF-8/,
    );
    writeFileSync(file, Buffer.from(`\ufeff${text}`, 'utf16le').subarray(0, -1));
    expect(() => readConfiguration({ file })).toThrow(/not saved as UTF-16LE/);
    writeFileSync(file, Buffer.from(text, 'utf16le'));
    expect(() => readConfiguration({ file })).toThrow(/encoded\.yaml cannot be read: .*Save it as UTF-8/);
  });
});

describe('notations', () => {
  it.each([
    ['90s', 90_000],
    ['5m', 300_000],
    ['1h', 3_600_000],
    ['120000', 120_000],
    ['PT1M30S', 90_000],
    ['P1DT1H', 90_000_000],
  ])('reads the duration %s', (text, durationMs) => {
    const environment = { ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: text };
    expect(readConfiguration({ environment }).configuration.value(SNAPSHOT_PERIOD)).toBe(durationMs);
  });

  it.each([
    ['2097152', 2_097_152],
    ['2048KB', 2_097_152],
    ['128MB', 134_217_728],
    ['1GB', 1_073_741_824],
  ])('reads the size %s', (text, bytes) => {
    const environment = { ZEEBE_BROKER_DATA_LOGSEGMENTSIZE: text };
    expect(readConfiguration({ environment }).configuration.value(SEGMENT_SIZE)).toBe(bytes);
  });
});

describe('the algorithm of back-pressure', () => {
  it.each([
    ['FIXED', 'fixed'],
    ['gradient2', 'gradient2'],
    ['reno', 'vegas'],
  ])('named %s is %s', (given, algorithm) => {
    const environment = { ZEEBE_BROKER_BACKPRESSURE_ALGORITHM: given };
    const setting = SETTINGS['zeebe.broker.backpressure.algorithm'];
    expect(readConfiguration({ environment }).configuration.value(setting)).toBe(algorithm);
  });
});

describe('what stops the start', () => {
  it.each([
    [
      { ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: '10s' },
      'Snapshot period PT10S needs to be larger then or equals to one minute.',
    ],
    [{ ZEEBE_BROKER_DATA_SNAPSHOTPERIOD: 'soon' }, 'expected a duration'],
    [
      { ZEEBE_BROKER_CLUSTER_NODEID: '1' },
      'Node id 1 needs to be non negative and smaller then cluster size 1.',
    ],
    [
      { ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '3' },
      'Replication factor 3 needs to be larger then zero and not larger then cluster size 1.',
    ],
    [
      {
        ZEEBE_BROKER_DATA_DISK_FREESPACE_PROCESSING: '1MB',
        ZEEBE_BROKER_DATA_DISK_FREESPACE_REPLICATION: '2MB',
      },
      'Minimum free space for processing (1048576) must be greater than minimum free space for replication (2097152).',
    ],
    [
      { ZEEBE_BROKER_GATEWAY_NETWORK_MINKEEPALIVEINTERVAL: '0s' },
      'Minimum keep alive interval must be positive.',
    ],
    [{ ZEEBE_BROKER_NETWORK_MAXMESSAGESIZE: '0' }, 'maxMessageSize must be positive'],
    [
      { ZEEBE_GATEWAY_INTERCEPTORS_0_ID: 'audit', ZEEBE_GATEWAY_INTERCEPTORS_0_JARPATH: 'audit.jar' },
      'Cannot load interceptor [audit]: this server has none, and calls would not be intercepted.',
    ],
    [{ ZEEBE_BROKER_NETWORK_PORTOFFSET: '4000' }, 'is 66500, but must not be above 65535'],
    [{ ZEEBE_BROKER_CLUSTER_REPLICATIONFACTOR: '3' }, 'not larger then cluster size 1'],
    [{ ZEEBE_BROKER_PROCESSING_SKIPPOSITIONS: '5,x' }, 'expected positions, but got "x"'],
  ])('%o', (environment, message) => {
    expect(() => readConfiguration({ environment })).toThrow(message);
  });

  it('names every problem with its place', () => {
    const environment = { ZEEBE_BROKER_GATEWAY_NETWORK_PORT: 'x', SERVER_PORT: '70000' };
    expect(() => readConfiguration({ environment })).toThrow(
      /network\.port \(ZEEBE_BROKER_GATEWAY_NETWORK_PORT\): expected an integer[\s\S]*server\.port \(SERVER_PORT\)/,
    );
  });

  it('is a file that is no YAML, or misses', () => {
    const file = yaml('zeebe: [1, {');
    expect(() => readConfiguration({ file })).toThrow(/is not valid YAML/);
    expect(() => readConfiguration({ file: join(directory, 'missing.yaml') })).toThrow(/cannot be read/);
  });

  it('is a file whose aliases explode or that nests without end', { tags: 'long' }, () => {
    const bomb = ['a: &a [x]', ...Array.from({ length: 200 }, (_, index) => `b${index}: *a`)].join('\n');
    expect(() => readConfiguration({ file: yaml(bomb) })).toThrow(/MAX_YAML_ALIASES/);
    const deep = Array.from({ length: 80 }, (_, index) => `${' '.repeat(index)}a:`).join('\n');
    expect(() => readConfiguration({ file: yaml(deep) })).toThrow(/MAX_FILE_DEPTH/);
  });
});

describe('what the user is told', () => {
  it('names an unknown setting, where it is, and what was meant', () => {
    const file = yaml('zeebe:\n  broker:\n    netwrok:\n      maxMessageSize: 1MB\n');
    const { notices } = readConfiguration({ file, environment: { ZEEBE_BROKER_DATA_SNAPSHOTPERIDO: '5m' } });
    expect(notices).toEqual([
      `Unknown setting zeebe.broker.netwrok.maxMessageSize (${file}:4) is ignored. Did you mean zeebe.broker.network.maxMessageSize?`,
      'Unknown setting ZEEBE_BROKER_DATA_SNAPSHOTPERIDO is ignored. Did you mean zeebe.broker.data.snapshotPeriod?',
    ]);
  });

  it(
    'ignores the link variables of a Kubernetes Service that is named like any part of a setting',
    { tags: 'long' },
    () => {
      const links = Object.entries({
        PORT: 'tcp://10.0.0.1:80',
        PORT_80_TCP: 'tcp://[fd00::1]:80',
        PORT_80_TCP_ADDR: 'fd00::1',
        PORT_80_TCP_PORT: '80',
        PORT_80_TCP_PROTO: 'tcp',
        SERVICE_HOST: '10.0.0.1',
        SERVICE_PORT: '80',
        SERVICE_PORT_HTTP: '80',
      });
      const services = ['zeebe.gateway', ...Object.keys(SETTINGS)].flatMap((path) =>
        `${variableOf(path)}_API`.split('_').map((_, index, names) => names.slice(0, index + 1).join('_')),
      );
      const variables = services.flatMap((name) => links.map(([link, value]) => [`${name}_${link}`, value]));

      expect(settingsOfEnvironment(Object.fromEntries(variables))).toEqual([]);
      expect(readConfiguration({ environment: Object.fromEntries(variables) }).notices).toEqual([]);
    },
  );

  it.each([
    ['ZEEBE_BROKER_EXPORTERS_AUDIT_ARGS_SERVICE_PORT', '80'],
    ['GREVY_READMODEL_RETENTIONOFPROCESS_ORDER_SERVICE_HOST', '30d'],
  ])('reads %s, which only resembles a link variable', (variable, raw) => {
    expect(settingsOfEnvironment({ [variable]: raw })).toMatchObject([{ raw }]);
  });

  it('names settings without effect once for each reason', () => {
    const environment = {
      ZEEBE_BROKER_EXPERIMENTAL_ROCKSDB_MEMORYLIMIT: '1GB',
      ZEEBE_BROKER_THREADS_CPUTHREADCOUNT: '4',
      ZEEBE_BROKER_THREADS_IOTHREADCOUNT: '4',
    };
    const { notices } = readConfiguration({ environment });
    expect(notices).toEqual([
      expect.stringContaining('zeebe.broker.threads.cpuThreadCount, zeebe.broker.threads.ioThreadCount'),
      expect.stringContaining('zeebe.broker.experimental.rocksdb.memorylimit'),
    ]);
  });

  it.each([
    ['ATOMIX_LOG_LEVEL', 'INFO', 'atomix.log.level'],
    ['ZEEBE_RESTORE_FROM_BACKUP_ID', '5', 'zeebe.restore.from.backup.id'],
    ['ZEEBE_BP_APPENDER', 'false', 'zeebe.bp.appender'],
    ['ZEEBE_BP_APPENDER_ALGORITHM', 'gradient2', 'zeebe.bp.appender.algorithm'],
    ['ZEEBE_BROKER_CLUSTER_MEMBERSHIP_PROBEINTERVAL', '1s', 'zeebe.broker.cluster.membership.probeinterval'],
  ])('names %s, which has no effect', (variable, value, name) => {
    const { notices } = readConfiguration({ environment: { [variable]: value } });
    expect(notices).toEqual([expect.stringContaining(`Settings without effect here: ${name} (`)]);
  });

  it('takes a variable of the table with the underscores that its name has elsewhere', () => {
    const environment = { MANAGEMENT_ENDPOINTS_ENABLED_BY_DEFAULT: 'true' };
    const { configuration, notices } = readConfiguration({ environment });
    expect(configuration.value(SETTINGS['management.endpoints.enabledByDefault'])).toBe(true);
    expect(notices).toEqual([]);
  });

  it('says nothing about lists and mappings without content', () => {
    const file = yaml(
      'zeebe:\n  gateway:\n    interceptors: []\n  broker:\n    exporters:\n    cluster:\n      initialContactPoints: []\n      raft: {}\n',
    );
    expect(readConfiguration({ file }).notices).toEqual([]);
  });

  it('leaves the variables of other programs alone', () => {
    const environment = { PATH: '/bin', ZEEBE_ADDRESS: 'localhost:26500', ZEEBE_CLIENT_ID: 'x' };
    expect(readConfiguration({ environment }).notices).toEqual([]);
  });

  it('never shows a secret', () => {
    const environment = {
      ZEEBE_BROKER_DATA_BACKUP_S3_SECRETKEY: 'hidden',
      ZEEBE_BROKER_EXPORTERS_SEARCH_ARGS_AUTHENTICATION_PASSWORD: 'hidden',
      ZEEBE_BROKER_EXPORTERS_SEARCH_ARGS_URL: 'https://me:hidden@host',
    };
    const shown = effectiveSettings(readConfiguration({ environment }).configuration);
    expect(JSON.stringify(shown)).not.toContain('hidden');
    expect(shown.filter(({ value }) => value === '***')).toHaveLength(2);
  });
});
