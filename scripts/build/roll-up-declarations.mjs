// Rolls the compiler's declarations up to the public surface: a few files for each library and one for the server, with
// nothing in them that an entry does not lead to. That takes seconds, so the result is kept until its sources change.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { specifierOf, writeGenerated } from './generated-files.mjs';
import { GREVY_DIST, LIBRARIES, libraryEntryOf, ROOT } from './libraries.mjs';

const CJS = join(GREVY_DIST, 'cjs');
const CACHE = join(ROOT, '.cache/declarations');
/** A change in any of these may change every result. */
const TOOLS = ['scripts/build/roll-up-declarations.mjs', 'scripts/build/libraries.mjs', 'package-lock.json'];

const RE_EXPORT = /^export (?:type )?[*{](?!\};)/m;
const PRIVATE_MEMBER =
  /^ +(?:\/\*\*(?:(?!\*\/)[^])*\*\/\s+)?(?:#private|(?:private|protected) (?!constructor)[^\n]*);\n/gm;
const BRAND = /^(declare const (\w+Brand)): unique symbol;/gm;

export async function rollUpDeclarations() {
  for (const { name, directory, entries } of LIBRARIES) {
    const inputs = entries.map((entry) => [`${name}/${entry}`, join(directory, 'dist', `${entry}.d.ts`)]);
    await writeDeclarations(name, Object.fromEntries(inputs));
  }
  await writeDeclarations('server', { index: join(ROOT, 'packages/grevy/types/index.d.ts') });
  writeGenerated(join(GREVY_DIST, 'index.d.ts'), "export * from './cjs/index.js';");
}

/** @param inputs the declaration file of each entry, by the entry's path below `cjs` */
async function writeDeclarations(name, inputs) {
  const cacheFile = join(CACHE, `${name}.json`);
  let result = existsSync(cacheFile) ? JSON.parse(readFileSync(cacheFile, 'utf8')) : undefined;
  if (result === undefined || result.hash !== hashOf(inputs, result.sources)) {
    const { files, sources } = await rollUp(name, inputs);
    result = { files, sources, hash: hashOf(inputs, sources) };
    writeGenerated(cacheFile, JSON.stringify(result));
  }
  for (const [file, text] of Object.entries(result.files)) writeGenerated(join(CJS, file), text);
}

function hashOf(inputs, sources) {
  const hash = createHash('sha256').update(JSON.stringify(inputs));
  for (const file of [...TOOLS.map((tool) => join(ROOT, tool)), ...sources]) {
    hash.update(existsSync(file) ? readFileSync(file) : 'missing');
  }
  return hash.digest('hex');
}

/** @returns the text of each file, and the sources that decide it: those that it quotes, and those that pass names on */
async function rollUp(name, inputs) {
  const [{ rollup }, { dts }] = await Promise.all([import('rollup'), import('rollup-plugin-dts')]);
  const bundle = await rollup({
    input: inputs,
    treeshake: { moduleSideEffects: false },
    plugins: [WORKSPACE_DECLARATIONS, dts()],
    onwarn({ code, message }) {
      // Entries may share types that neither exports: these are not public by name.
      const isExpected = code === 'UNUSED_EXTERNAL_IMPORT' || message.includes('private shared type exports');
      if (!isExpected) throw new Error(`Declarations of ${name}: ${message}`);
    },
  });
  const { output } = await bundle.generate({
    entryFileNames: '[name].d.ts',
    chunkFileNames: ({ name: chunk }) => `${name}/shared-${chunk.replace(/\.d$/, '')}.d.ts`,
    hoistTransitiveImports: false,
    minifyInternalExports: false,
  });
  const quoted = output.flatMap(({ moduleIds }) => moduleIds);
  const passingOn = bundle.watchFiles.filter((file) => RE_EXPORT.test(readFileSync(file, 'utf8')));
  return {
    files: Object.fromEntries(output.map((chunk) => [chunk.fileName, finishedText(chunk)])),
    sources: [...new Set([...Object.values(inputs), ...quoted, ...passingOn])],
  };
}

const WORKSPACE_DECLARATIONS = {
  name: 'workspace-declarations',
  resolveId(specifier, importer) {
    if (importer === undefined) return null;
    if (specifier.startsWith('.')) return join(dirname(importer), specifier).replace(/\.js$/, '.d.ts');
    if (!specifier.startsWith('@grevy/') || libraryEntryOf(specifier) !== undefined) return false;
    return fileURLToPath(import.meta.resolve(specifier)).replace(/\.js$/, '.d.ts');
  },
  // Private members and unique symbols would make the same type from two installed packages two different types.
  load(file) {
    return readFileSync(file, 'utf8')
      .replace(/^\/\/# sourceMappingURL=.*/m, '')
      .replace(PRIVATE_MEMBER, '')
      .replace(BRAND, "$1: 'grevy.$2';");
  },
};

function finishedText({ fileName, code, imports, isEntry, facadeModuleId }) {
  // Connectors hand out sockets and buffers, so their authors need the types of Node.js in any case.
  const isKnown = (path) =>
    libraryEntryOf(path) !== undefined || (fileName.startsWith('connectors/') && path.startsWith('node:'));
  const foreign = imports.filter((path) => !path.endsWith('.d.ts') && !isKnown(path));
  if (foreign.length > 0) {
    throw new Error(
      `The public types in ${fileName} use ${foreign.join(', ')}, whose types users may not have.`,
    );
  }
  const text = (isEntry ? withTypeOnlyExports(code, facadeModuleId) : code).replace(
    /(?<=from '|import\(["'])@grevy\/[^'"]+/g,
    (specifier) => specifierOf(fileName, libraryEntryOf(specifier)),
  );
  const reference = /Symbol\.(?:asyncD|d)ispose/.test(text)
    ? '/// <reference lib="esnext.disposable" />\n'
    : '';
  return reference + text.trimEnd();
}

/** The plugin declares a class as a value even where the entry exports only its type, so that it is missing at run time. */
function withTypeOnlyExports(code, entry) {
  const exportedName = (specifier) => specifier.trim().split(' ').at(-1);
  const typeOnly = [...readFileSync(entry, 'utf8').matchAll(/^export (type )?\{([^}]*)\}/gm)]
    .flatMap(([, isType, list]) =>
      list.split(',').filter((each) => isType || each.trim().startsWith('type ')),
    )
    .map(exportedName);
  return code.replace(/(?<=^export \{ ).*(?= \})/gm, (list) =>
    list
      .split(', ')
      .map((specifier) => (typeOnly.includes(exportedName(specifier)) ? `type ${specifier}` : specifier))
      .join(', '),
  );
}
