/**
 * The CommonJS entry point for `require('grevy')`. The server consists of ES modules, which test runners with their own
 * `require` can load only with `import()`.
 */
import type * as Modules from '../index.js';

// Loads the ES module and calls its `startServer`. The cast gives this wrapper the same overloads.
export const startServer = (async (options: Modules.ServerOptions) =>
  (await import('../index.js')).startServer(options)) as typeof Modules.startServer;
