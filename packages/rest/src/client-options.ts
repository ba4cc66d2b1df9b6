/**
 * The JavaScript SDK 8.6 includes its client-side options in requests. They do not concern the server, so they are not rejected
 * as unknown.
 */

/** The names of the ignored options, by operation. */
const CLIENT_OPTIONS: Readonly<Record<string, readonly string[]>> = {
  'POST /jobs/activation': ['pollIntervalMs', 'maxBackoffTimeMs', 'autoStart', 'logger'],
  'POST /jobs/{jobKey}/failure': ['jobKey'],
};

export function clientOptionsOf(method: string, path: string): readonly string[] {
  return CLIENT_OPTIONS[`${method} ${path}`] ?? [];
}
