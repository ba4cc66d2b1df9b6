// `node scripts/release/pack.mjs FOLDER`, in a built clone: puts the archive of every package that users install into the folder,
// with the SBOM of `grevy` and the changelog.
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { build } from 'esbuild';
import { OLDEST_NODE } from '../workspace.mjs';
import { bundledPackages } from '../build/bundled-packages.mjs';
import { LICENCE_FILES, SEPARATE_PACKAGES } from '../build/copy-licence.mjs';
import { GREVY_DIST, LIBRARIES, ROOT } from '../build/libraries.mjs';
import { SBOM_FILE, sbomErrors, writeSbom } from '../build/sbom.mjs';
import { writeLicences } from '../build/third-party-licences.mjs';
import { run } from './programs.mjs';

const target = resolve(process.argv[2]);
const manifestOf = (folder) => JSON.parse(readFileSync(join(ROOT, folder, 'package.json'), 'utf8'));
const pack = (cwd, ...args) =>
  run('npm', ['pack', '--loglevel=error', '--pack-destination', target, ...args], { cwd });

await validateSboms(GREVY_DIST);
const libraries = LIBRARIES.filter(({ name }) => name !== 'connectors').map(({ manifest }) => manifest.name);
pack(ROOT, ...['packages/grevy', ...libraries].map((name) => `--workspace=${name}`));
for (const name of SEPARATE_PACKAGES) await packSeparatePackage(`packages/${name}`);
copyFileSync(join(GREVY_DIST, SBOM_FILE), join(target, `grevy-${manifestOf('.').version}.cdx.json`));
copyFileSync(join(ROOT, 'CHANGELOG.md'), join(target, 'CHANGELOG.md'));

/**
 * In the workspace these packages depend on others of Grevy, which no registry has. So the archive has a bundle that contains
 * them, and only third-party dependencies. The connectors come from the `grevy` beside it, whose runtime tests for its own classes.
 */
async function packSeparatePackage(folder) {
  const { name, version, description, license, type, engines, ...source } = manifestOf(folder);
  const dependencies = Object.fromEntries(
    Object.entries(source.dependencies).filter(([dependency]) => !dependency.startsWith('@grevy/')),
  );
  const exports = Object.fromEntries(Object.entries(source.exports).map(([path, to]) => [path, to.default]));
  const manifest = { name, version, description, license, type, engines, exports, dependencies };
  const staged = mkdtempSync(join(tmpdir(), 'grevy-package-'));
  try {
    const { metafile } = await build({
      entryPoints: Object.values(exports).map((file) => join(ROOT, folder, file)),
      outdir: join(staged, 'dist'),
      absWorkingDir: ROOT,
      bundle: true,
      splitting: true,
      format: 'esm',
      platform: 'node',
      target: `node${OLDEST_NODE}`,
      alias: { '@grevy/connectors': 'grevy/connectors' },
      external: ['grevy', ...Object.keys(dependencies)],
      metafile: true,
      logLevel: 'warning',
    });
    const bundled = bundledPackages(metafile);
    writeLicences(join(staged, 'dist'), bundled);
    writeSbom(join(staged, 'dist'), { manifest, bundled, folder });
    await validateSboms(staged);
    writeFileSync(join(staged, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
    for (const file of LICENCE_FILES) copyFileSync(join(ROOT, file), join(staged, file));
    pack(staged);
  } finally {
    rmSync(staged, { recursive: true });
  }
}

async function validateSboms(folder) {
  for (const file of readdirSync(folder, { recursive: true }).filter((path) => path.endsWith(SBOM_FILE))) {
    const errors = await sbomErrors(readFileSync(join(folder, file), 'utf8'));
    if (errors !== null) throw new Error(`${file} is no valid CycloneDX: ${JSON.stringify(errors)}`);
  }
}
