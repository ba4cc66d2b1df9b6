// Bundles the monitor, the task list, the admin page and the preview, with everything that they need: a browser that shows them asks no other host.
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { bundledPackages } from './bundled-packages.mjs';
import { formJsTexts } from './form-js-texts.mjs';
import { writeLicences } from './third-party-licences.mjs';
import { unicodeIds } from './unicode-ids.mjs';

const root = fileURLToPath(new URL('../../', import.meta.url));
const source = join(root, 'packages/monitor/src');
/** Where the server looks for them: beside its own code, which is in a package or in the bundle. */
const TARGETS = ['packages/server/dist/monitor', 'packages/grevy/dist/monitor'].map((path) =>
  join(root, path),
);
const FILES = '/operate/files/';
/** Each page with the sources that it names, its script first. The styles of forms are loaded when a form opens. */
const PAGES = {
  'index.html': ['main.tsx', 'style/style.css', 'style/form.css'],
  'tasklist.html': ['tasklist/main.tsx', 'style/tasklist.css', 'style/form.css'],
  'admin.html': ['admin/main.tsx', 'style/admin.css'],
  'preview.html': ['preview/main.tsx', 'style/preview.css', 'style/form.css'],
  'welcome.html': ['sign-in/welcome.tsx', 'style/welcome.css'],
};

const FORM_JS = join(root, 'node_modules/@bpmn-io/form-js-viewer');

/**
 * form-js and its templates each import a FEEL of their own, and templates have no hook for another one. Both get
 * `forms/form-feel.ts` instead. form-js needs the two parsers only for `getSchemaVariables`, which the pages do not call,
 * and `unaryTest` only for conditions, which `@grevy/forms` decides.
 */
const FORM_FEEL = {
  name: 'form-feel',
  setup(bundler) {
    bundler.onResolve({ filter: /^@bpmn-io\/feelin$/ }, ({ importer }) =>
      /form-js-viewer|feelers/.test(importer) ? { namespace: 'form-feel', path: 'feelin' } : undefined,
    );
    bundler.onLoad({ filter: /./, namespace: 'form-feel' }, () => ({
      resolveDir: source,
      contents: `
        export { evaluate } from './forms/form-feel.ts';
        export let unaryTest, parseExpression, parseUnaryTests;`,
    }));
  },
};

/** Hooks work only with the Preact that draws their component, and form-js has another version than the pages. */
const FORM_PREACT = {
  name: 'form-preact',
  setup(bundler) {
    bundler.onResolve({ filter: /^preact(\/|$)/ }, ({ path, kind, resolveDir }) =>
      resolveDir === join(source, 'forms/fields')
        ? bundler.resolve(path, { kind, resolveDir: FORM_JS })
        : undefined,
    );
  },
};

export const FORM_PLUGINS = [FORM_FEEL, FORM_PREACT, formJsTexts];

/** @returns the folders of the third-party packages in the bundle */
export async function bundleMonitor() {
  const [target, ...copies] = TARGETS;
  rmSync(target, { recursive: true, force: true });
  mkdirSync(target, { recursive: true });
  const { metafile } = await build({
    entryPoints: [...new Set(Object.values(PAGES).flat())].map((file) => join(source, file)),
    entryNames: '[name]-[hash]',
    chunkNames: '[name]-[hash]',
    assetNames: '[name]-[hash]',
    outdir: target,
    absWorkingDir: root,
    bundle: true,
    splitting: true,
    format: 'esm',
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    minify: true,
    charset: 'utf8',
    // The licences of all that is in the bundle stand in a file of their own.
    legalComments: 'none',
    plugins: [...FORM_PLUGINS, unicodeIds],
    metafile: true,
    logLevel: 'warning',
  });
  const outputOf = (file) =>
    Object.entries(metafile.outputs).find(
      ([, { entryPoint }]) => entryPoint === `packages/monitor/src/${file}`,
    );
  for (const [name, files] of Object.entries(PAGES)) {
    const [, { imports }] = outputOf(files[0]);
    // Else the browser learns of them only when it has read the script.
    const preloads = imports
      .filter(({ kind }) => kind === 'import-statement')
      .map(({ path }) => `<link rel="modulepreload" href="${FILES}${basename(path)}" />`);
    const page = files.reduce(
      (html, file) => html.replace(`./${file}`, FILES + basename(outputOf(file)[0])),
      readFileSync(join(source, name), 'utf8'),
    );
    writeFileSync(join(target, name), page.replace('</head>', `${preloads.join('')}</head>`));
  }
  const packages = bundledPackages(metafile);
  writeLicences(target, packages, 'licences.txt');
  const { ORDER_PROCESS } = await import('../../packages/cli/dist/example/order-process.js');
  writeFileSync(join(target, 'order.bpmn'), ORDER_PROCESS);
  for (const copy of copies) cpSync(target, copy, { recursive: true });
  return packages;
}
