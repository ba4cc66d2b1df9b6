// Loads the chunks of the server's bundle with the code that the build has compiled for them (ADR 176).
// The build copies this file into the bundle's folder, so `import.meta` and `require` are those of every chunk.
import { createRequire } from 'node:module';

// An import of a built-in module evaluates all its exports, also those that Node.js loads on demand.
export const require = createRequire(import.meta.url);
const { readFileSync } = require('node:fs');
const { fileURLToPath } = require('node:url');
const { Script } = require('node:vm');
const { crc32 } = require('node:zlib');

const FOLDER = fileURLToPath(new URL('./', import.meta.url));
const CHECKSUM_BYTES = 4;
const PLATFORM = `${process.version} ${process.versions.v8} ${process.platform} ${process.arch}`;

/** What a chunk has instead of the syntax of modules: code from a cache cannot use `import()`. */
const host = [require, loadChunk, importChunk, importModule, import.meta];

/** The chunks of this thread by their names, each with its exports and its `Script`. */
export const loadedChunks = new Map();

/** Runs the chunk if this thread has not done so yet, and returns its exports. */
export function loadChunk(name) {
  if (!loadedChunks.has(name)) {
    // Node.js applies source maps only to what it has loaded itself.
    const { run, script } = process.sourceMapsEnabled ? { run: require(FOLDER + name) } : compile(name);
    loadedChunks.set(name, { exports: run(...host), script });
  }
  return loadedChunks.get(name).exports;
}

export async function importChunk(name) {
  // As with `import()`, the caller goes on before the chunk runs.
  await undefined;
  return loadChunk(name);
}

function importModule(specifier, options) {
  return import(specifier, options);
}

function compile(name) {
  const filename = FOLDER + name;
  const source = readFileSync(filename);
  const cachedData = compiledCodeOf(name, source);
  const script = new Script(`(function (module) {${source}\n})`, { filename, cachedData });
  const module = {};
  script.runInThisContext()(module);
  return { run: module.exports, script };
}

export function cacheFileOf(name) {
  return `${FOLDER}code-cache/${name}.bin`;
}

/** The content of the cache file for a chunk that this thread has loaded, with the functions that have run so far. */
export function cacheOf(name) {
  const code = loadedChunks.get(name).script.createCachedData();
  const trailer = Buffer.alloc(CHECKSUM_BYTES);
  trailer.writeUInt32LE(checksumOf(readFileSync(FOLDER + name), code));
  return Buffer.concat([code, trailer]);
}

/** Undefined if the cache is missing, damaged, or made for another source or Node.js. */
function compiledCodeOf(name, source) {
  try {
    const cache = readFileSync(cacheFileOf(name));
    const code = cache.subarray(0, -CHECKSUM_BYTES);
    return cache.readUInt32LE(code.length) === checksumOf(source, code) ? code : undefined;
  } catch {
    return undefined;
  }
}

/** V8 itself compares only its version, its flags and the length of the source, and crashes on damaged code. */
function checksumOf(source, code) {
  return crc32(code, crc32(source, crc32(PLATFORM)));
}
