// Bundles the server and the command line into packages/grevy/dist: one folder without other packages of this workspace,
// which starts faster and is what people install. What every start loads from outside is in it as well (ADR 99).
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { markAsCommonJs } from './generated-files.mjs';
import { AI_SDK, onlyWorkspace } from './workspace-bundling.mjs';
import { licencesOf } from './third-party-licences.mjs';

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
  'gateway/dist/reader/reader-thread-main.js',
  'store/dist/checkpoint-worker.js',
  'store/dist/verify-checkpoint.js',
  'read-model/dist/exporter/read-model-exporter.js',
  'read-model/dist/thread/query-thread-main.js',
  ...readdirSync(join(packages, 'server/dist/exporters'))
    .filter((file) => file.endsWith('-exporter.js'))
    .map((file) => `server/dist/exporters/${file}`),
];

/** Packages from outside that every start loads, and that have no native parts. */
const LOADED_AT_START = [
  '@fastify/busboy',
  '@noble/hashes',
  'commander',
  'crc-32',
  'fastest-levenshtein',
  'lossless-json',
  'pino',
  'pino-pretty',
  'prom-client',
  'protobufjs',
  'saxes',
];

/** A package that it needs names only Node.js 22 in `engines`, so installing it would warn on Node.js 20, where it works. */
const NATS_CLIENT = '@nats-io/transport-node';

/** Installed, it would be 23 packages and 16 MB for everybody. In the bundle it is a chunk that is loaded on demand (ADR 155). */
const AWS_CREDENTIAL_PROVIDER = '@aws-sdk/credential-provider-node';

/** Installed, it takes more than 20 MB with what it needs. The part that is used is loaded at the first MCP request (ADR 159). */
const MCP_SDK = ['@modelcontextprotocol/server', '@modelcontextprotocol/client'];

/** Installed, they take more than 25 MB. Only the exporter of traces loads the part that is in the bundle (ADR 167). */
const OPENTELEMETRY = [
  'api',
  'core',
  'resources',
  'exporter-trace-otlp-http',
  'exporter-trace-otlp-proto',
].map((name) => `@opentelemetry/${name}`);

/** Some bundled packages are CommonJS, which has `require` for the modules of Node.js. */
const WITH_REQUIRE =
  "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);";

/** The AWS packages import each other dynamically, and a chunk that is made of CommonJS has no named exports. */
const awsAsModules = {
  name: 'aws-as-modules',
  setup(bundler) {
    bundler.onResolve({ filter: /^@(aws-sdk|smithy)\// }, async ({ path, kind, resolveDir, pluginData }) => {
      if (pluginData === awsAsModules) return undefined;
      const importer = join(resolveDir, 'index.js');
      const found = await bundler.resolve(path, { kind, resolveDir, importer, pluginData: awsAsModules });
      return { ...found, path: found.path.replace(/([\\/])dist-cjs([\\/])/, '$1dist-es$2') };
    });
  },
};

/** Nothing pushes metrics, and the class for it would load HTTP and TLS into every thread that has a metric. */
const withoutPushgateway = {
  name: 'without-pushgateway',
  setup(bundler) {
    bundler.onLoad({ filter: /prom-client[\\/]lib[\\/]pushgateway\.js$/ }, () => ({ contents: '' }));
  },
};

export async function bundleServer() {
  rmSync(target, { recursive: true, force: true });
  const { dependencies } = JSON.parse(readFileSync(join(packages, 'grevy/package.json'), 'utf8'));
  const options = {
    entryNames: '[name]',
    bundle: true,
    platform: 'node',
    target: 'node20.15',
    sourcemap: 'linked',
    sourcesContent: false,
    logLevel: 'warning',
  };
  const entryPoints = ENTRIES.map((entry) => join(packages, entry));
  const chunkNames = '[name]-[hash]';
  const { metafile } = await build({
    ...options,
    entryPoints,
    chunkNames,
    outdir: target,
    splitting: true,
    format: 'esm',
    banner: { js: WITH_REQUIRE },
    metafile: true,
    plugins: [
      awsAsModules,
      withoutPushgateway,
      onlyWorkspace(dependencies, [
        ...LOADED_AT_START,
        NATS_CLIENT,
        AWS_CREDENTIAL_PROVIDER,
        ...AI_SDK,
        ...MCP_SDK,
        ...OPENTELEMETRY,
      ]),
    ],
  });
  writeFileSync(join(target, 'third-party-licences.txt'), licencesOf(Object.keys(metafile.inputs)));
  const cjs = join(target, 'cjs');
  await build({
    ...options,
    entryPoints: [join(packages, 'grevy/src/cjs/index.ts')],
    outdir: cjs,
    format: 'cjs',
    external: ['../index.js'],
  });
  markAsCommonJs(cjs);
}
