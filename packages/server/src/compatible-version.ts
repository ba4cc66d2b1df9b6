/** What the topology says of a broker that clients of the reference expect. */
import { VERSION_8_9, VERSION_8_10 } from '@grevy/gateway';

/** The release of the reference whose protocol and behaviour Grevy has; clients check it. */
export const COMPATIBLE_VERSION = '8.3.13';

/** What a server reports with each value of `grevy.compatibility`. */
export const REPORTED_VERSIONS = {
  '8.3': COMPATIBLE_VERSION,
  '8.9': VERSION_8_9,
  '8.10': VERSION_8_10,
} as const;

/** Where brokers of the reference take commands. */
export const COMMAND_API_PORT = 26501;
