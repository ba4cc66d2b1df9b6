// Loads some modules of the server's bundle with `require`, when one of their exports is first used (ADR 117).
import { createRequire } from 'node:module';

const require = createRequire(import.meta.url);
const namespace = 'deferred';

/**
 * An ES import evaluates every export, which for `node:http` loads all of `fetch`. Servers without TLS or a terminal never use
 * the next three, and `lmdb` is one file as CommonJS instead of twenty.
 */
const DEFERRED = /^(node:http|node:https|node:tls|pino-pretty|lmdb)$/;

export const deferredModules = {
  name: 'deferred-modules',
  setup(bundler) {
    bundler.onResolve({ filter: DEFERRED }, ({ path, kind, importer }) =>
      kind === 'import-statement' && !importer.includes('node_modules') ? { namespace, path } : undefined,
    );
    bundler.onLoad({ filter: /./, namespace }, ({ path }) => ({
      resolveDir: import.meta.dirname,
      contents: `
        let loaded;
        for (const name of ${JSON.stringify(Object.keys(require(path)))})
          Object.defineProperty(exports, name, { enumerable: true, get: () => (loaded ??= require('${path}'))[name] });`,
    }));
  },
};
