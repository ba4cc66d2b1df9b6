/** Under which URL and which path browsers and clients reach the REST port. */
import { type Configuration, ConfigurationError, SETTINGS } from '@grevy/configuration';
import type { PublicAddressSettings } from '@grevy/rest';
import { isPathPrefix } from '@grevy/runtime';

/**
 * Reads the public URL and the context path of the REST port.
 * @throws ConfigurationError if the URL or the path is invalid
 */
export function publicAddressOptions(configuration: Configuration): PublicAddressSettings {
  return { serverAddress: serverAddress(configuration), contextPath: contextPath(configuration) };
}

function serverAddress(configuration: Configuration): string | undefined {
  const given = configuration.value(SETTINGS['grevy.monitor.signIn.serverAddress']);
  if (given === undefined) return undefined;
  const isUrl = /^https?:\/\/[^?#]+$/i.test(given) && URL.canParse(given);
  if (isUrl && isPathPrefix(withoutLastSlash(new URL(given).pathname))) return given;
  throw new ConfigurationError([
    `grevy.monitor.signIn.serverAddress: expected a URL such as https://example.com/grevy, but found '${given}'.`,
  ]);
}

function contextPath(configuration: Configuration): string {
  const given = configuration.value(SETTINGS['server.servlet.contextPath']) ?? '';
  const path = withoutLastSlash(given);
  if (isPathPrefix(path)) return path;
  throw new ConfigurationError([
    `server.servlet.context-path: expected a path such as /orchestration, of letters, digits and - . _ ~, but found '${given}'.`,
  ]);
}

function withoutLastSlash(path: string): string {
  return path.replace(/\/+$/, '');
}
