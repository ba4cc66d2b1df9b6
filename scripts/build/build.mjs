// Builds the modules of every package, their declarations, and the bundle `grevy`. It prints nothing unless it fails.
// `--modules` stops after the modules, which are all that a unit test needs. `--check` also checks the types.
// With folders of packages as arguments, it builds only their declarations, and no bundle.
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { parseArgs } from 'node:util';
import { ROOT } from '../workspace.mjs';
import { writeBuildVersion } from './build-version.mjs';
import { currentSources, isServerBuilt, noteBuilt } from './built-sources.mjs';
import { compileModules } from './compile-modules.mjs';
import { copyLicence } from './copy-licence.mjs';

const { values, positionals: packages } = parseArgs({
  options: { modules: { type: 'boolean' }, check: { type: 'boolean' } },
  strict: false,
});

/** The packages are built side by side, so several checkers for each would only repeat each other's work. */
function compileDeclarations(projects) {
  const tsc = join(dirname(createRequire(import.meta.url).resolve('tsc-native/package.json')), 'bin', 'tsc');
  const args = [tsc, '-b', ...projects, '--checkers', '1', ...(values.check ? [] : ['--noCheck'])];
  const { status } = spawnSync(process.execPath, args, { cwd: ROOT, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

async function buildAll() {
  const sources = currentSources();
  if (!(await compileModules())) process.exit(1);
  compileDeclarations(['.']);
  const { bundleGrevy } = await import('./bundle-grevy.mjs');
  await bundleGrevy();
  copyLicence();
  noteBuilt(sources);
}

// The compiler and esbuild are Go programs, which by default spend much of their time on garbage collection.
process.env.GOGC ??= '400';
process.env.GOMEMLIMIT ??= '1500MiB';

if (values.modules || packages.length > 0) {
  if (!(await compileModules())) process.exit(1);
  if (packages.length > 0) compileDeclarations(packages);
} else {
  if (!isServerBuilt()) await buildAll();
  else if (values.check) compileDeclarations(['.']);
  writeBuildVersion();
}
