/** The flags of `grevy dev`. */
import type { StartOptions } from '../commands/server/start-flags.js';
import type { ConnectorFlags } from '../connectors/connector-options.js';

export interface DevOptions
  extends
    ConnectorFlags,
    Pick<StartOptions, 'config' | 'connectors' | 'port' | 'restPort' | 'managementPort'> {
  readonly models?: readonly string[];
  readonly watch?: readonly string[];
}
