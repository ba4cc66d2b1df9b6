// Builds every package with the native TypeScript compiler (project references, incremental), then bundles `grevy`.
// `--quiet` prints nothing unless the build fails; arguments name packages to build alone.
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { writeBuildVersion } from './build-version.mjs';
import { currentSources, isServerBuilt, noteBuilt } from './built-sources.mjs';
import { copyLicence } from './copy-licence.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const require = createRequire(import.meta.url);
const tsc = join(dirname(require.resolve('tsc-native/package.json')), 'bin', 'tsc');
const targets = process.argv.slice(2).filter((argument) => !argument.startsWith('--'));

if (isServerBuilt()) {
  writeBuildVersion();
  process.exit(0);
}

const sources = currentSources();
const result = spawnSync(process.execPath, [tsc, '-b', ...(targets.length > 0 ? targets : ['.'])], {
  cwd: root,
  stdio: 'inherit',
});
if (result.status !== 0) process.exit(result.status ?? 1);
// After the compiler: it reads what that has written.
if (targets.length === 0) {
  const { bundleGrevy } = await import('./bundle-grevy.mjs');
  await bundleGrevy();
  writeBuildVersion();
  copyLicence();
  noteBuilt(sources);
}
