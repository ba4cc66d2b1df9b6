// Tests name the modules of a package by their source, and run what the build has made of it. Transforming the source again
// for each test file would take a third of the time of the tests.
import { readFileSync } from 'node:fs';
import { dirname, resolve, sep } from 'node:path';
import type { Plugin } from 'vite';

/**
 * The pages and the installed package are bundled, so they have no module for each source file. The model language is read as
 * source, so that the tests of the engine need no build of the simulator.
 */
const SOURCE =
  /^(.*\/packages\/(?!monitor\/|grevy\/|simulator\/src\/model-language)(?:exporters\/)?[^/]+)\/src\/(.+\.js)$/;
const TEST_CODE = /\/(test|test-support|e2e|check)\//;

export function builtModules(): Plugin {
  return {
    name: 'built-modules',
    enforce: 'pre',
    resolveId(specifier, importer) {
      if (!specifier.startsWith('.') || importer === undefined || !TEST_CODE.test(importer)) return undefined;
      const [, root, module] = SOURCE.exec(resolve(dirname(importer), specifier).replaceAll(sep, '/')) ?? [];
      // Vitest can replace only the imports of modules that it transforms.
      if (root === undefined || readFileSync(importer, 'utf8').includes('vi.mock(')) return undefined;
      return `${root}/dist/${module}`;
    },
  };
}
