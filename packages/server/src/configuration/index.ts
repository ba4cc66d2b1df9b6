/** The settings of a server, read from file, environment and flags; without the server itself, so that it loads quickly. */
export { sharesLogs } from './cluster-options.js';
export { configurationFile, configurationSources } from './configuration-file.js';
export { loadConfiguration, type LoadedConfiguration } from './load-configuration.js';
