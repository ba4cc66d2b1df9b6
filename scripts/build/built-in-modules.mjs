// Lets the CommonJS bundles load the modules of Node.js after an application has bundled them once more, as an ES module.
// There is no `require` then. It is still tried first, because test runners and tracing libraries hook into it.
import { isBuiltin } from 'node:module';

const namespace = 'built-in';

export const builtInModules = {
  name: 'built-in-modules',
  setup(bundler) {
    bundler.onResolve({ filter: /./, namespace }, ({ path }) => ({ path, external: true }));
    bundler.onResolve({ filter: /^[a-z]/ }, ({ path, kind }) =>
      isBuiltin(path) && kind !== 'dynamic-import' ? { namespace, path } : undefined,
    );
    bundler.onLoad({ filter: /./, namespace }, ({ path }) => ({
      contents: `
        try {
          module.exports = require('${path}');
        } catch {
          module.exports = process.getBuiltinModule('${path}');
        }`,
    }));
  },
};
