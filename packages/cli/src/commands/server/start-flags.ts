/** Converts the flags of `grevy start` to the names that the configuration uses. */
import type { Flags } from '@grevy/configuration';
import { type ConnectorFlags, connectorOptions } from '../../connectors/connector-options.js';
import { UsageFailure } from '../../terminal/failure.js';

export interface StartOptions extends ConnectorFlags {
  readonly connectors?: boolean;
  readonly config?: readonly string[];
  readonly data?: string;
  readonly ephemeral?: boolean;
  readonly controlledClock?: boolean;
  readonly host?: string;
  readonly port?: string;
  readonly managementPort?: string;
  readonly restPort?: string;
  readonly readOnly?: boolean;
  readonly mcp?: boolean;
  /** Whether the read model is enabled. `--no-read-model` sets it to false. */
  readonly readModel?: boolean;
  /** Whether the monitor is enabled. `--no-monitor` sets it to false. */
  readonly monitor?: boolean;
  readonly records?: string;
  readonly postgresql?: string;
  readonly json?: boolean;
  /** Whether to start a standalone gateway, without a broker. */
  readonly isGatewayAlone?: boolean;
  readonly contactPoints?: string;
  readonly natsUrl?: string;
}

/**
 * Converts the options of `grevy start` to configuration flags.
 * @throws UsageFailure for flags that contradict each other
 */
export function startFlags(options: StartOptions): Flags {
  if (options.ephemeral === true && options.data !== undefined) {
    throw new UsageFailure('--ephemeral stores nothing on disk, so it cannot be used with --data');
  }
  const unused = connectorOptions().find((option) => option.attributeName() in options);
  if (unused !== undefined && options.connectors !== true) {
    throw new UsageFailure(`--${unused.name()} has no effect without --connectors`);
  }
  return {
    '--data': options.data,
    '--ephemeral': options.ephemeral === true ? 'true' : undefined,
    '--controlled-clock': options.controlledClock === true ? 'true' : undefined,
    '--host': options.host,
    '--port': options.port,
    '--management-port': options.managementPort,
    '--rest-port': options.restPort,
    '--read-only': options.readOnly === true ? 'true' : undefined,
    '--mcp': options.mcp === true ? 'true' : undefined,
    '--no-read-model': options.readModel === false ? 'false' : undefined,
    '--no-monitor': options.monitor === false ? 'false' : undefined,
    '--records': options.records,
    '--postgresql': options.postgresql,
    '--json': options.json === true ? 'JSON' : undefined,
    '--standalone-gateway': options.isGatewayAlone === true ? 'true' : undefined,
    '--contact-points': options.contactPoints,
    '--nats-url': options.natsUrl,
  };
}
