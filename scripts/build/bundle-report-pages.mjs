// Bundles the pages of `grevy coverage` and `grevy replay --all`, each into one HTML file beside the command, which only adds
// the data. They work without a network and without a server.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { bundledPackages } from './bundled-packages.mjs';
import { unicodeIds } from './unicode-ids.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
/** Beside the module that reads them, which is in a package or in the bundle. */
const TARGETS = ['packages/cli/dist/terminal', 'packages/grevy/dist'];

/** @returns the folders of the third-party packages in the pages */
export async function bundleReportPages() {
  return (await Promise.all(['coverage', 'shadow-run'].map(bundlePage))).flat();
}

async function bundlePage(name) {
  const source = join(root, 'packages/monitor/src', name);
  const { outputFiles, metafile } = await build({
    entryPoints: [join(source, 'main.tsx'), join(source, `${name}.css`)],
    outdir: join(root, 'packages/monitor/dist', name),
    absWorkingDir: root,
    bundle: true,
    write: false,
    metafile: true,
    format: 'iife',
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    plugins: [unicodeIds],
    minify: true,
    charset: 'utf8',
    // Pages are passed on: licences stay with the code.
    legalComments: 'inline',
    loader: { '.woff': 'empty', '.woff2': 'empty', '.ttf': 'empty', '.eot': 'empty', '.svg': 'empty' },
    logLevel: 'warning',
  });
  const text = (ending) => outputFiles.find(({ path }) => path.endsWith(ending)).text;
  const page = readFileSync(join(source, `${name}.html`), 'utf8')
    .replace('<style></style>', () => `<style>${text('.css')}</style>`)
    // Inside a script only its end tag has a meaning for HTML.
    .replace(
      '<script></script>',
      () => `<script>${text('.js').replaceAll('</script', '<\\/script')}</script>`,
    );
  for (const target of TARGETS) {
    mkdirSync(join(root, target), { recursive: true });
    writeFileSync(join(root, target, `${name}.html`), page);
  }
  return bundledPackages(metafile);
}
