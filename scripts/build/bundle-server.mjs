// Bundles the server and the command line into packages/grevy/dist: one folder without other packages of this workspace,
// which starts faster and is what people install. Third-party packages are in it as well, unless they are native (ADR 117).
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { OLDEST_NODE } from '../workspace.mjs';
import { importSharedPackages } from './bundle-shared-packages.mjs';
import { bundledPackages } from './bundled-packages.mjs';
import { deferredModules } from './deferred-modules.mjs';
import { markAsCommonJs } from './generated-files.mjs';
import { ROOT } from './libraries.mjs';
import { writeChunks } from './write-chunks.mjs';

const packages = fileURLToPath(new URL('../../packages/', import.meta.url));
const target = join(packages, 'grevy/dist');

/** Programs, and modules that others load by their place beside them: threads, processes, exporters. */
const ENTRIES = [
  'grevy/src/main.ts',
  'grevy/src/zbctl-main.ts',
  'grevy/src/index.ts',
  'broker/dist/threads/partition-thread-main.js',
  'server/dist/cluster/replica-thread-main.js',
  'server/dist/gateways/gateway-process-main.js',
  'broker/dist/exporting/exporter-thread-main.js',
  'server/dist/exporters/check-thread-main.js',
  'gateway/dist/reader/reader-thread-main.js',
  'store/dist/checkpoint-worker.js',
  'store/dist/verify-checkpoint.js',
  'read-model/dist/exporter/read-model-exporter.js',
  'read-model/dist/thread/query-thread-main.js',
  'exporters/postgresql/dist/thread/postgresql-thread-main.js',
  ...readdirSync(join(packages, 'server/dist/exporters'))
    .filter((file) => file.endsWith('-exporter.js'))
    .map((file) => `server/dist/exporters/${file}`),
];

/** Grevy neither pushes metrics nor adds exemplars to them, which would load HTTP, TLS and OpenTelemetry into every thread. */
const withoutUnusedMetricsCode = {
  name: 'without-unused-metrics-code',
  setup(bundler) {
    const namespace = 'unused';
    bundler.onResolve({ filter: /\/pushgateway$|^@opentelemetry\/api$/ }, ({ path, importer }) =>
      /@prometheus-io[\\/]client/.test(importer) ? { namespace, path } : undefined,
    );
    bundler.onLoad({ filter: /./, namespace }, () => ({ contents: '' }));
  },
};

/**
 * @param installed the packages that npm installs beside the bundle
 * @returns the folders of the third-party packages in the bundle
 */
export async function bundleServer(installed) {
  const options = {
    entryNames: '[name]',
    bundle: true,
    platform: 'node',
    target: `node${OLDEST_NODE}`,
    absWorkingDir: ROOT,
    logLevel: 'warning',
  };
  const entryPoints = ENTRIES.map((entry) => join(packages, entry));
  const chunkNames = '[name]-[hash]';
  const { metafile, outputFiles } = await build({
    ...options,
    entryPoints,
    chunkNames,
    outdir: target,
    splitting: true,
    format: 'esm',
    write: false,
    // Every thread keeps the source in memory. Names stay, and lines are short, so that stack traces can be read.
    minifyWhitespace: true,
    lineLimit: 160,
    metafile: true,
    external: installed,
    plugins: [withoutUnusedMetricsCode, deferredModules, importSharedPackages],
  });
  writeChunks({ metafile, outputFiles });
  const cjs = join(target, 'cjs');
  await build({
    ...options,
    entryPoints: [join(packages, 'grevy/src/cjs/index.ts')],
    outdir: cjs,
    format: 'cjs',
    external: ['../index.js'],
  });
  markAsCommonJs(cjs);
  return bundledPackages(metafile);
}
