// Writes the chunks of the server's bundle without needless imports: Node.js resolves each one at every start.
import { writeFileSync } from 'node:fs';
import { basename } from 'node:path';

/** Some bundled packages are CommonJS. esbuild's helper for them, which has this text, needs a `require`. */
const NEEDS_REQUIRE = 'Dynamic require of';
const WITH_REQUIRE =
  "import { createRequire as requireFrom } from 'node:module'; const require = requireFrom(import.meta.url);\n";
const BARE_IMPORT = /import"\.\/(chunk-\w+\.js)";/g;

export function writeChunks({ outputFiles, metafile }) {
  const importsOf = new Map(
    Object.entries(metafile.outputs).map(([file, { imports }]) => [
      basename(file),
      imports
        .filter(({ kind, external }) => kind === 'import-statement' && !external)
        .map(({ path }) => basename(path)),
    ]),
  );
  for (const { path, text } of outputFiles) {
    // esbuild lets an entry import every chunk below it. One that an earlier import has loaded changes nothing.
    const loaded = new Set();
    const load = (name) => {
      if (loaded.has(name)) return;
      loaded.add(name);
      importsOf.get(name).forEach(load);
    };
    const needless = new Set();
    for (const name of importsOf.get(basename(path))) {
      if (loaded.has(name)) needless.add(name);
      load(name);
    }
    const code = text.replace(BARE_IMPORT, (statement, name) => (needless.has(name) ? '' : statement));
    const mode = code.startsWith('#!') ? 0o777 : 0o666;
    writeFileSync(path, code.includes(NEEDS_REQUIRE) ? WITH_REQUIRE + code : code, { mode });
  }
}
