// An esbuild plugin that lets bpmn-js and dmn-js read ids outside ASCII, which XML allows and the engine accepts. Their
// parser, moddle-xml, drops such elements and has no option for it.
import { readFile } from 'node:fs/promises';

const ASCII_ID = String.raw`/^([a-z][\w-.]*:)?[a-z_][\w-.]*$/i`;
const ANY_ID = String.raw`/^([a-z][\w-.]*:)?[a-z_\u00c0-\uffff][\w-.\u00b7-\uffff]*$/i`;

export const unicodeIds = {
  name: 'unicode-ids',
  setup(build) {
    build.onLoad({ filter: /[\\/]moddle-xml[\\/]dist[\\/][^\\/]+\.js$/ }, async ({ path }) => {
      const source = await readFile(path, 'utf8');
      if (!source.includes(ASCII_ID))
        throw new Error(`${path} checks ids in another way: update scripts/build/unicode-ids.mjs`);
      return { contents: source.replace(ASCII_ID, () => ANY_ID) };
    });
  },
};
