/**
 * Reads a server's settings from its file, the environment and the flags. This entry point does not import the server, so it
 * loads quickly.
 */
export { checkExporters } from '../exporters/check-exporters.js';
export { sharesLogs } from './cluster-options.js';
export { configurationFiles, configurationSources } from './configuration-file.js';
export { loadConfiguration, type LoadedConfiguration } from './load-configuration.js';
