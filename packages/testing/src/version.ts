/** The version number that a test engine reports. */
import { DEFAULT_SETTINGS } from '@grevy/gateway';

/** The version that the test engine's records and topology report. */
export const VERSION = DEFAULT_SETTINGS.gatewayVersion;
