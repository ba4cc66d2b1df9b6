// Tests name the modules of a package by their source, and run what the build has made of it. Transforming the source again
// for each test file would take a third of the time of the tests.
import { readFileSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';

/**
 * The pages and the installed package are bundled, so they have no module for each source file. The model language is read as
 * source, so that the tests of the engine need no build of the simulator.
 */
const SOURCE =
  /^(packages\/(?!monitor\/|grevy\/|simulator\/src\/model-language)(?:exporters\/)?[^/]+)\/src\/(.+\.js)$/;
const TEST_CODE = /(^|\/)(test|test-support|e2e|check)\//;

const ROOT = fileURLToPath(new URL('../../..', import.meta.url));
/** The folders above the checkout may have any name, `test` included. */
const inCheckout = (path: string): string => relative(ROOT, path).replaceAll(sep, '/');

export function builtModules(): Plugin {
  return {
    name: 'built-modules',
    enforce: 'pre',
    resolveId(specifier, importer) {
      if (!specifier.startsWith('.') || importer === undefined) return undefined;
      if (!TEST_CODE.test(inCheckout(importer))) return undefined;
      const [, root, module] = SOURCE.exec(inCheckout(resolve(dirname(importer), specifier))) ?? [];
      // Vitest can replace only the imports of modules that it transforms.
      if (root === undefined || readFileSync(importer, 'utf8').includes('vi.mock(')) return undefined;
      return resolve(ROOT, `${root}/dist/${module}`).replaceAll(sep, '/');
    },
  };
}
