// Bundles the libraries into packages/grevy/dist, so that a process has one copy of each class (ADR 117):
//
//   cjs/<library>/bundle.js     all its code, as CommonJS; it requires the other libraries
//   cjs/<library>/<entry>.js    for `require`: one entry of the bundle
//   <library>/<entry>.js        for `import`: the same objects under the same names
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { build, transform } from 'esbuild';
import { specifierOf, writeGenerated } from './generated-files.mjs';
import { GREVY_DIST, LIBRARIES, librariesNeededBy, libraryEntryOf, ROOT } from './libraries.mjs';
import { licencesOf } from './third-party-licences.mjs';
import { AI_SDK, onlyWorkspace } from './workspace-bundling.mjs';

/** They have no CommonJS, and older versions of Node cannot require ES modules. */
const ES_MODULES_ALONE = ['@noble/hashes', 'jose'];
/** The server's bundle contains it too, so it is no dependency of `grevy`. */
const FORM_PARSER = '@fastify/busboy';

/** Installed, it would take more than 20 MB. The connectors run its code at the first job of the MCP client (ADR 161). */
const MCP_CLIENT = '@modelcontextprotocol/client';

/** Node.js parses all of a file that it loads, so the libraries of the AI agent are a file beside the bundle (ADR 231). */
const AGENT_LIBRARIES = {
  source: join(ROOT, 'packages/connectors/dist/agent/providers/libraries.js'),
  file: 'agent-libraries.js',
  inlined: [...AI_SDK, '@aws-sdk/credential-provider-node'],
};

const CJS = join(GREVY_DIST, 'cjs');
const require = createRequire(import.meta.url);

export async function bundleLibraries() {
  await Promise.all(LIBRARIES.map(writeBundle));
  for (const library of LIBRARIES) writeCommonJsEntries(library);
  for (const library of LIBRARIES) {
    writeModuleEntries(library);
    await writeSetupEntries(library);
  }
}

async function writeBundle({ name, directory, manifest, entries }) {
  const options = {
    absWorkingDir: ROOT,
    bundle: true,
    format: 'cjs',
    platform: 'node',
    target: 'node20.15',
    banner: { js: "'use strict';" },
    metafile: true,
    logLevel: 'warning',
  };
  const dependencies = manifest.dependencies ?? {};
  const builds = await Promise.all([
    build({
      ...options,
      stdin: {
        contents: entries.map((entry) => `export * as '${entry}' from './${entry}.js';`).join('\n'),
        resolveDir: join(directory, 'dist'),
      },
      outfile: join(CJS, name, 'bundle.js'),
      plugins: [
        OTHER_LIBRARIES,
        WITHOUT_AGENT_LIBRARIES,
        onlyWorkspace(dependencies, [...ES_MODULES_ALONE, FORM_PARSER, MCP_CLIENT]),
      ],
    }),
    ...(name === 'connectors'
      ? [
          build({
            ...options,
            entryPoints: [AGENT_LIBRARIES.source],
            outfile: join(CJS, name, AGENT_LIBRARIES.file),
            plugins: [onlyWorkspace(dependencies, AGENT_LIBRARIES.inlined)],
          }),
        ]
      : []),
  ]);
  const inputs = builds.flatMap(({ metafile }) => Object.keys(metafile.inputs));
  const licences = licencesOf(inputs.map((input) => join(ROOT, input)));
  if (licences !== '') writeGenerated(join(CJS, name, 'third-party-licences.txt'), licences);
}

/** A library requires the others from their folders beside its own. */
const OTHER_LIBRARIES = {
  name: 'other-libraries',
  setup(build) {
    build.onResolve({ filter: /^@grevy\// }, ({ path }) => {
      const entry = libraryEntryOf(path);
      return entry === undefined ? undefined : { path: `../${entry}.js`, external: true };
    });
  },
};

const WITHOUT_AGENT_LIBRARIES = {
  name: 'without-agent-libraries',
  setup(build) {
    build.onResolve({ filter: /^\.\/libraries\.js$/ }, ({ path, resolveDir }) =>
      join(resolveDir, path) === AGENT_LIBRARIES.source
        ? { path: `./${AGENT_LIBRARIES.file}`, external: true }
        : undefined,
    );
  },
};

function writeCommonJsEntries(library) {
  const { name, manifest, entries } = library;
  const hash = createHash('sha256');
  for (const needed of librariesNeededBy(library))
    hash.update(readFileSync(join(CJS, needed.name, 'bundle.js')));
  const shared = join(CJS, name, 'shared');
  writeGenerated(
    `${shared}.js`,
    '// Several installed packages may contain this same build. All use the copy that was loaded first.',
    `const build = Symbol.for('${manifest.name} ${hash.digest('hex').slice(0, 16)}');`,
    "if (!(build in globalThis)) Object.defineProperty(globalThis, build, { value: { ...require('./bundle.js') } });",
    'module.exports = globalThis[build];',
  );
  for (const entry of entries) {
    const module = join(CJS, name, entry);
    writeGenerated(
      `${module}.js`,
      `const entry = require('${specifierOf(module, shared)}')['${entry}'];`,
      "module.exports = Object.defineProperty({ ...entry }, '__esModule', { value: true });",
    );
  }
}

function writeModuleEntries({ name, entries }) {
  const bundle = require(join(CJS, name, 'bundle.js'));
  for (const entry of entries) {
    const module = join(GREVY_DIST, name, entry);
    writeGenerated(
      `${module}.js`,
      `import library from '${specifierOf(module, join(CJS, name, 'shared'))}';`,
      `export const { ${Object.keys(bundle[entry]).join(', ')} } = library['${entry}'];`,
    );
    writeGenerated(`${module}.d.ts`, `export * from '${specifierOf(module, join(CJS, name, entry))}';`);
  }
}

/** These import only the test runner and `./index.js`, so they stay as the compiler wrote them. */
async function writeSetupEntries({ name, directory, setupEntries }) {
  for (const entry of setupEntries) {
    const source = join(directory, 'dist', entry);
    const declarations = readFileSync(`${source}.d.ts`, 'utf8').replace(
      /\n\/\/# sourceMappingURL=.*\s*$/,
      '',
    );
    for (const [format, dist] of Object.entries({ esm: GREVY_DIST, cjs: CJS })) {
      const { code } = await transform(readFileSync(`${source}.js`, 'utf8'), { format });
      writeGenerated(join(dist, name, `${entry}.js`), code.trimEnd());
      writeGenerated(join(dist, name, `${entry}.d.ts`), declarations);
    }
  }
}
