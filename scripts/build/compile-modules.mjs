// Compiles each changed source file to a module in its package's `dist`. This needs no types, so an edit takes milliseconds.
import { existsSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { build, version } from 'esbuild';
import { OLDEST_NODE, ROOT } from '../workspace.mjs';
import { writeGenerated } from './generated-files.mjs';

/** These packages are only bundled, straight from their source. */
const BUNDLED = ['packages/grevy', 'packages/monitor'];
const OPTIONS = { target: `node${OLDEST_NODE}`, sourcemap: true, sourcesContent: false, charset: 'utf8' };
const COMPILER = JSON.stringify([version, OPTIONS]);

/** @returns whether every file has compiled; esbuild prints the errors */
export async function compileModules() {
  const { references } = JSON.parse(readFileSync(join(ROOT, 'tsconfig.json'), 'utf8'));
  const folders = references.map(({ path }) => path).filter((path) => !BUNDLED.includes(path));
  return (await Promise.all(folders.map(compilePackage))).every(Boolean);
}

async function compilePackage(folder) {
  const [outbase, outdir] = [join(ROOT, folder, 'src'), join(ROOT, folder, 'dist')];
  const stampFile = join(outdir, '.compiled');
  const last = existsSync(stampFile) ? JSON.parse(readFileSync(stampFile, 'utf8')) : { stamps: {} };
  const stamps = stampsOf(outbase);
  const changed = Object.keys(stamps).filter(
    (file) => last.compiler !== COMPILER || last.stamps[file] !== stamps[file],
  );
  const removed = Object.keys(last.stamps).filter((file) => !(file in stamps));
  if (changed.length + removed.length === 0) return true;
  // A module without a source would let an outdated import pass the tests.
  for (const file of removed) rmSync(join(outdir, file.replace(/\.ts$/, '.js')), { force: true });
  try {
    await build({ ...OPTIONS, entryPoints: changed.map((file) => join(outbase, file)), outbase, outdir });
  } catch (error) {
    if (error.errors === undefined) throw error;
    return false;
  }
  writeGenerated(stampFile, JSON.stringify({ compiler: COMPILER, stamps }));
  return true;
}

/** The size and the time of each source file below a folder. */
function stampsOf(folder) {
  const files = readdirSync(folder, { recursive: true }).filter((file) => /(?<!\.d)\.ts$/.test(file));
  return Object.fromEntries(
    files.map((file) => {
      const { size, mtimeMs } = statSync(join(folder, file));
      return [file, `${size} ${mtimeMs}`];
    }),
  );
}
