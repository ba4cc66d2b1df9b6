/** The version that a test engine says it has. */
import { DEFAULT_SETTINGS } from '@grevy/gateway';

/** The version that the test engine's records and topology report. */
export const VERSION = DEFAULT_SETTINGS.gatewayVersion;
