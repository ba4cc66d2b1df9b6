// Bundles the third-party packages that both the server and the libraries load, so that an installation has each once (ADR 117):
//
//   third-party/<name>/index.cjs    all its code, for the libraries
//   third-party/<name>/index.js     for the server, which is made of ES modules: the same objects under the same names
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build } from 'esbuild';
import { OLDEST_NODE } from '../workspace.mjs';
import { builtInModules } from './built-in-modules.mjs';
import { bundledPackages } from './bundled-packages.mjs';
import { writeGenerated } from './generated-files.mjs';
import { ROOT } from './libraries.mjs';
import { SHARED_DIST, SHARED_PACKAGES } from './shared-packages.mjs';
import { writeLicences } from './third-party-licences.mjs';

const require = createRequire(import.meta.url);

/** @returns the folders of the third-party packages in each bundle, by its name */
export async function bundleSharedPackages() {
  const names = Object.keys(SHARED_PACKAGES);
  const bundled = await Promise.all(names.map(async (name) => [name, await bundleSharedPackage(name)]));
  for (const name of names) writeModuleEntry(name);
  return new Map(bundled);
}

async function bundleSharedPackage(name) {
  const directory = join(SHARED_DIST, name);
  const { metafile } = await build({
    stdin: { contents: entryOf(name), resolveDir: ROOT },
    outfile: join(directory, 'index.cjs'),
    absWorkingDir: ROOT,
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: `node${OLDEST_NODE}`,
    banner: { js: "'use strict';" },
    // Names stay, and lines are short, so that stack traces can be read.
    minifyWhitespace: true,
    lineLimit: 160,
    metafile: true,
    logLevel: 'warning',
    plugins: [requireSharedPackages('..', name), builtInModules],
  });
  const packages = bundledPackages(metafile);
  writeLicences(directory, packages);
  return packages;
}

/** Only from ES modules can esbuild drop unused code, of which the MCP client's `zod` has much. */
function entryOf(name) {
  const specifier = JSON.stringify(SHARED_PACKAGES[name]);
  return name === 'mcp-client' ? `export * from ${specifier};` : `module.exports = require(${specifier});`;
}

/**
 * For CommonJS bundles.
 * @param prefix the path of the folder `third-party` from the bundle
 * @param own the shared package that is being bundled
 */
export function requireSharedPackages(prefix, own) {
  const namespace = 'shared-package';
  return {
    name: 'require-shared-packages',
    setup(bundler) {
      bundler.onResolve({ filter: /./, namespace }, ({ path }) => ({ path, external: true }));
      bundler.onResolve({ filter: /./ }, (imported) => {
        const name = sharedPackageOf(imported);
        return name === undefined || name === own ? undefined : { namespace, path: name };
      });
      // With a module in between, a dynamic import becomes a `require` as well, which Jest can run.
      bundler.onLoad({ filter: /./, namespace }, ({ path }) => ({
        contents: `module.exports = require('${prefix}/${path}/index.cjs');`,
      }));
      // CommonJS has no `import.meta`, and esbuild follows a plain `require`.
      bundler.onLoad({ filter: /[\\/]yaml-parser\.js$/ }, ({ path }) => ({
        contents: readFileSync(path, 'utf8').replace('createRequire(import.meta.url)', 'require'),
      }));
    },
  };
}

/** For the server, whose files lie beside the folder `third-party`. */
export const importSharedPackages = {
  name: 'import-shared-packages',
  setup(bundler) {
    bundler.onResolve({ filter: /./ }, (imported) => {
      const name = sharedPackageOf(imported);
      return name === undefined ? undefined : { path: `./third-party/${name}/index.js`, external: true };
    });
    // esbuild does not follow a `require` that a module has made itself, and the installation has no `yaml` to find.
    bundler.onLoad({ filter: /[\\/]yaml-parser\.js$/ }, ({ path }) => ({
      contents: readFileSync(path, 'utf8').replace(/\(["']yaml["']\)/, "('./third-party/yaml/index.cjs')"),
    }));
  },
};

/** What third-party packages import stays in their bundle, because they may need another version. */
function sharedPackageOf({ path, importer, resolveDir }) {
  if (/[\\/]node_modules[\\/]/.test(importer.slice(ROOT.length - 1))) return undefined;
  const source = path.startsWith('.') ? join(resolveDir, path) : path.replace(/\/minimal\.js$/, '');
  return Object.keys(SHARED_PACKAGES).find((name) => SHARED_PACKAGES[name] === source);
}

function writeModuleEntry(name) {
  const directory = join(SHARED_DIST, name);
  const names = Object.keys(require(join(directory, 'index.cjs'))).filter((each) => each !== 'default');
  writeGenerated(
    join(directory, 'index.js'),
    // An import would make Node.js search the whole bundle for its exports.
    "import { createRequire } from 'node:module';",
    "const bundle = createRequire(import.meta.url)('./index.cjs');",
    'export default bundle;',
    `export const { ${names.join(', ')} } = bundle;`,
  );
}
