// Rewrites the chunks of an ES module bundle as scripts, because Node.js 20 takes compiled code only for those (ADR 176).
// Every line keeps its number, so the source maps stay valid.
import { isBuiltin } from 'node:module';
import { init, parse } from 'es-module-lexer';
import { transform } from 'esbuild';

export const LOADER = 'chunk-loader.js';

/** Dependencies that every start loads and that `require` can load on every supported Node.js. */
const REQUIRED_PACKAGES = ['aws4fetch', 'fs-native-extensions', 'lmdb'];

/** Both fill the first line, which the bundler leaves free. */
const SCRIPT_HEAD =
  "module.exports = function (require, $loadChunk, $importChunk, $import, $meta) { 'use strict';";
const MODULE_HEAD = `import { require, loadChunk as $loadChunk, importChunk as $importChunk } from './${LOADER}';`;
export const FIRST_LINE = '/* imports */';

const EXPORT_LIST = /^export \{([^}]*)\};$/m;
const IMPORT_CLAUSE = /^import\s*(?:([\w$]+),?\s*)?(?:\* as ([\w$]+)|\{([^}]*)\})?\s*(?:from\s*)?["']/;
/** How the lexer marks what is no `import()`. */
const STATIC_IMPORT = -1;
const IMPORT_META = -2;

/**
 * @param sources the text of each file of the bundle by its specifier, such as `./main.js`
 * @param entries the specifiers of the files that others load by their place, which stay ES modules
 * @returns the text of each file by its name
 */
export async function chunksAsScripts(sources, entries) {
  await init;
  const chunks = new Map([...sources].map(([specifier, text]) => [specifier, parseChunk(text)]));
  const scripts = new Set();
  await Promise.all(
    [...chunks].map(async ([specifier, chunk]) => {
      if (!entries.includes(specifier) && (await worksAsScript(chunk))) scripts.add(specifier);
    }),
  );
  const canLoad = ({ n: specifier, d: kind }) =>
    kind !== STATIC_IMPORT || scripts.has(specifier) || isRequired(specifier);
  // A script cannot wait for an ES module, so whatever imports one stays one.
  for (let count; count !== scripts.size;) {
    count = scripts.size;
    for (const specifier of scripts)
      if (!chunks.get(specifier).imports.every(canLoad)) scripts.delete(specifier);
  }
  return new Map(
    [...chunks].map(([specifier, chunk]) =>
      scripts.has(specifier)
        ? [scriptName(specifier), asScript(chunk, scripts)]
        : [specifier.slice(2), asModule(chunk, scripts)],
    ),
  );
}

function parseChunk(text) {
  const [imports, exports] = parse(text);
  return { text, imports, exports };
}

const isRequired = (specifier) => isBuiltin(specifier) || REQUIRED_PACKAGES.includes(specifier);
const scriptName = (specifier) => specifier.slice(2).replace(/\.js$/, '.cjs');
const lineBreaksOf = (text) => text.replaceAll(/[^\n]/g, '');

/**
 * Importers of a script copy its exports once, so none of them may be assigned later. The bundler finds that out when they
 * are declared as constants, and also rejects a top-level `await`.
 */
async function worksAsScript({ text, exports }) {
  const list = EXPORT_LIST.exec(text);
  if (exports.some(({ s: start }) => list === null || start < list.index)) return false;
  const exported = new Set(exports.map(({ ln: local }) => local));
  const withConstants = text.replaceAll(/^(?:var|let) ([\w$]+(?:, [\w$]+)*)/gm, (declaration, names) =>
    names.split(', ').some((name) => exported.has(name)) ? `const ${names}` : declaration,
  );
  const options = { supported: { 'top-level-await': false }, logOverride: { 'assign-to-constant': 'error' } };
  return transform(withConstants, { ...options, logLevel: 'silent' }).then(
    () => true,
    () => false,
  );
}

function asScript(chunk, scripts) {
  const { loads, body } = withoutImports(chunk, scripts, { call: '$import', meta: '$meta' });
  const members = chunk.exports.map(({ n: name, ln: local }) => `${JSON.stringify(name)}: ${local}`);
  const code = body.replace(EXPORT_LIST, (list) => `return { ${members.join(', ')} };${lineBreaksOf(list)}`);
  return `${SCRIPT_HEAD} ${loads}${code}};\n`;
}

function asModule(chunk, scripts) {
  const { loads, body } = withoutImports(chunk, scripts, { call: 'import', meta: 'import.meta' });
  return body.replace(FIRST_LINE, () => `${MODULE_HEAD} ${loads}`);
}

/** Imports are hoisted, so the statements that replace them are returned apart from the rest. */
function withoutImports({ text, imports }, scripts, names) {
  const loads = [];
  let body = '';
  let copied = 0;
  const replace = (start, end, replacement) => {
    body += text.slice(copied, start) + replacement + lineBreaksOf(text.slice(start, end));
    copied = end;
  };
  for (const { n: specifier, d: kind, ss: start, se: end } of imports.toSorted((a, b) => a.ss - b.ss)) {
    const name = scripts.has(specifier) ? JSON.stringify(scriptName(specifier)) : undefined;
    if (kind === IMPORT_META) replace(start, end, names.meta);
    else if (kind !== STATIC_IMPORT && name !== undefined) replace(start, end, `$importChunk(${name})`);
    else if (kind !== STATIC_IMPORT && REQUIRED_PACKAGES.includes(specifier))
      replace(start, end, `Promise.resolve("${specifier}").then(require)`);
    else if (kind !== STATIC_IMPORT) replace(start, start + 'import'.length, names.call);
    else if (name !== undefined || isRequired(specifier)) {
      const load = name === undefined ? `require("${specifier}")` : `$loadChunk(${name})`;
      loads.push(declarationOf(text.slice(start, end), load));
      replace(start, end, '');
    }
  }
  return { loads: loads.join(' '), body: body + text.slice(copied) };
}

function declarationOf(statement, load) {
  const clause = IMPORT_CLAUSE.exec(statement);
  if (clause === null) throw new Error(`This statement of the bundle cannot be rewritten: ${statement}`);
  const [, byDefault, namespace, named] = clause;
  const pattern = named && `{${named.replaceAll(' as ', ': ').replaceAll(/\s+/g, ' ')}}`;
  const targets = [byDefault, namespace, pattern].filter(Boolean);
  return targets.length === 0 ? `${load};` : targets.map((target) => `const ${target} = ${load};`).join(' ');
}
