// Says in one line what keeps a program from starting. Exists before the build, so that installing links the commands, and
// is written for every Node that knows modules: the programs themselves need a newer one.
import { existsSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';

/** As `engines` in package.json says. */
const OLDEST_NODE = [26, 2];

/** @param {string} program a file of `dist` */
export function launch(program) {
  const [major, minor] = process.versions.node.split('.').map(Number);
  const location = new URL(`../dist/${program}`, import.meta.url);
  if (major < OLDEST_NODE[0] || (major === OLDEST_NODE[0] && minor < OLDEST_NODE[1])) {
    refuse(
      `Grevy needs Node.js ${OLDEST_NODE.join('.')} or newer, and this is ${process.versions.node}: see https://nodejs.org.`,
    );
  } else if (existsSync(location)) {
    cacheCompiledCode();
    import(location.href);
  } else {
    refuse('Grevy is not built yet: run "npm ci && npm run build" in its folder.');
  }
}

/** The default directory of Node.js is a temporary one, where another user could put code first (ADR 117). */
function cacheCompiledCode() {
  const { XDG_CACHE_HOME, LOCALAPPDATA, HOME } = process.env;
  const directory = XDG_CACHE_HOME || LOCALAPPDATA || (HOME && join(HOME, '.cache'));
  if (directory) module.enableCompileCache(join(directory, 'grevy', 'compile-cache'));
}

function refuse(reason) {
  console.error(reason);
  process.exitCode = 1;
}
