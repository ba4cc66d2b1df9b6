/**
 * The process itself: management endpoints, logs, clock, and what Grevy has beyond the reference (spec 15 §10, §11).
 */
import { DEFAULT_ORGANIZATION_ID } from '@grevy/broker/default-settings';
import { MAX_PORT } from '../limits.js';
import { choice, integer, lowestKey, list, optionalText, text, toggle } from '../values/setting-types.js';
import { tree } from '../values/setting-tree.js';
import { NO_BROKER_TRAFFIC, START_SCRIPT } from './effects.js';

export const SERVER_SETTINGS = {
  'grevy.compatibility': choice(['8.3', '8.9', '8.10'], {
    default: '8.3',
    documentation:
      'The version that the topology and records report, the default record format, and the meaning of `server.port` and `server.address`. It is `8.9` if the server is started as `camunda` or has a setting that came after 8.3, and `8.10` only if it is set so.',
  }),
  'grevy.camundaHome': optionalText({
    documentation:
      'The directory `/usr/local/camunda` of the image. Its start commands `camunda` and `restore` set it.',
  }),
  'server.address': optionalText({
    documentation:
      'Default of `management.server.address`, and from compatibility 8.9 on also of `grevy.rest.host`.',
  }),
  'server.port': integer({
    default: 9600,
    min: 0,
    max: MAX_PORT,
    documentation:
      'With compatibility 8.3 the management port; from 8.9 on the REST port, which defaults to 8080.',
  }),
  'management.server.address': optionalText({
    documentation:
      'Address of the management endpoints. Defaults to `server.address`, `--host`, or else 0.0.0.0.',
  }),
  'management.server.port': integer({
    field: 'server.managementPort',
    default: 9600,
    min: 0,
    max: MAX_PORT,
    alias: '--management-port',
    documentation: 'Port of the management endpoints; 0 picks a free one.',
  }),
  'management.server.basePath': optionalText({
    documentation: 'A path such as `/orchestration`, below which the management endpoints respond as well.',
  }),
  'management.endpoints.enabledByDefault': toggle({
    default: false,
    alias: 'MANAGEMENT_ENDPOINTS_ENABLED_BY_DEFAULT',
    documentation:
      'Whether all endpoints below `/actuator` are enabled. Otherwise only `health`, `prometheus`, `loggers` and `cluster` are, and `clock` if the clock is controlled.',
  }),
  'management.endpoints.web.exposure.include': list({
    documentation:
      'IDs of the only endpoints below `/actuator` that are exposed, besides health. `*` or no value exposes all.',
  }),
  'management.endpoints.web.exposure.exclude': list({
    documentation: 'IDs of endpoints that are never exposed. `*` excludes all but health.',
  }),
  'management.endpoint': tree({
    documentation: 'Single endpoints: `<id>.enabled`, such as `management.endpoint.clock.enabled`.',
  }),
  'logging.level': tree({
    documentation: 'Levels of loggers by name: `root`, `grevy.broker`, `grevy.gateway` and others.',
  }),
  'zeebe.log.level': choice(['trace', 'debug', 'info', 'warn', 'error', 'off'], {
    default: 'info',
    documentation: 'Log level.',
  }),
  'atomix.log.level': text({
    default: 'warn',
    documentation: 'Level of the log of the traffic between brokers.',
    effect: NO_BROKER_TRAFFIC,
  }),
  'zeebe.log.appender': text({
    default: 'Console',
    alias: '--json',
    documentation: 'Format of the log: `Console` for readable lines, `Stackdriver` or `JSON` for JSON.',
  }),
  'zeebe.log.stackdriver.serviceName': text({
    field: 'log.service.name',
    default: 'zeebe',
    documentation: 'Name of the service in JSON logs.',
  }),
  'zeebe.log.stackdriver.serviceVersion': text({
    field: 'log.service.version',
    default: 'development',
    documentation: 'Version of the service in JSON logs.',
  }),
  'zeebe.debug': toggle({
    default: false,
    documentation:
      'Whether every record is written to the log of the server, by the exporter `DebugLogExporter`.',
  }),
  'camunda.cloud.organization.id': text({
    field: 'partitions.metrics.organizationId',
    default: DEFAULT_ORGANIZATION_ID,
    documentation: 'Value of the label `organizationId` of metrics.',
  }),
  'zeebe.standalone.gateway': toggle({
    default: false,
    alias: '--standalone-gateway',
    documentation: 'Whether to run a standalone gateway, as `grevy gateway` does.',
  }),
  'zeebe.restore.from.backup.id': optionalText({
    documentation: 'The backup to restore.',
    effect: START_SCRIPT,
  }),
  'zeebe.restore': toggle({
    default: false,
    documentation: 'Whether to restore a backup instead of starting.',
    effect: {
      kind: 'refused',
      reason: '`grevy restore` does it, and the start script of the image calls it',
    },
  }),
  'zeebe.clock.controlled': toggle({
    field: 'broker.isClockAdjustable',
    default: false,
    alias: '--controlled-clock',
    documentation:
      'Whether `/actuator/clock` may move the time of the server, and `/actuator/cluster/purge` may delete all its data. For tests only.',
  }),
  'grevy.data.allowPurge': toggle({
    field: 'partitions.engine.allowsPurge',
    default: false,
    documentation:
      'Whether `/actuator/cluster/purge` may delete all data although the clock is not controlled. The management port has no authentication.',
  }),
  'grevy.data.keysAbove': lowestKey({
    field: 'partitions.engine.lowestKeyCounter',
    documentation:
      'Sets the lowest key. Give it the highest key of another engine, from any of its partitions. Every partition then continues 2^36 keys above the counter of that key, so the two engines issue different keys. It cannot be undone.',
  }),
  'grevy.data.ephemeral': toggle({
    default: false,
    alias: '--ephemeral',
    documentation: 'Whether all data is kept in memory and lost when the server stops.',
  }),
  'grevy.records.file': optionalText({
    field: 'server.recordsFile',
    alias: '--records',
    documentation: 'File to which every record is written as a line of JSON.',
  }),
};
