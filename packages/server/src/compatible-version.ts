/** The values that the topology reports for a broker, so that Zeebe's clients accept it. */
import { VERSION_8_9, VERSION_8_10 } from '@grevy/gateway';

/** The Zeebe release whose protocol and behaviour Grevy implements. Clients check this version. */
export const COMPATIBLE_VERSION = '8.3.13';

/** The version that a server reports for each value of `grevy.compatibility`. */
export const REPORTED_VERSIONS = {
  '8.3': COMPATIBLE_VERSION,
  '8.9': VERSION_8_9,
  '8.10': VERSION_8_10,
} as const;

/** The port on which Zeebe's brokers receive commands. */
export const COMMAND_API_PORT = 26501;
