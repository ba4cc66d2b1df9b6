/** The defaults of the export. Reading the configuration loads this file, and nothing else of the package. */

export const DEFAULT_SCHEMA = 'grevy';

export const DEFAULT_MAX_OUTAGE_MS = 7 * 86_400_000;
