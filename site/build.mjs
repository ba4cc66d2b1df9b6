// `npm run site -- [--base /PATH/]`: builds the manual as a static site (ADR 250).
import { execFileSync } from 'node:child_process';
import { copyFileSync, cpSync, existsSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { deadLinks } from './dead-links.mjs';
import { PAGES, SITE, stagePages, writeLlmsText } from './pages.mjs';

const OUTPUT = join(SITE, 'dist');

const { values } = parseArgs({ options: { base: { type: 'string', default: '/' } } });
const base = `/${values.base}/`.replace(/\/+/g, '/');

installGenerator();
try {
  stagePages();
  const { build } = await import('vitepress');
  await build(SITE, { base, outDir: OUTPUT });
  cpSync(join(PAGES, 'files'), join(OUTPUT, 'files'), { recursive: true });
  writeLlmsText(OUTPUT, base);
  // Mermaid comes bundled already, and bundling it again would take longer than all the rest.
  copyFileSync(join(SITE, 'node_modules/mermaid/dist/mermaid.min.js'), join(OUTPUT, 'assets/mermaid.js'));
  const dead = deadLinks(OUTPUT, base);
  if (dead.length > 0) throw new Error(`These links lead nowhere:\n${dead.join('\n')}`);
  console.log(`The site is in ${OUTPUT}. Serve that folder under ${base}`);
} catch (error) {
  rmSync(OUTPUT, { recursive: true, force: true });
  console.error(error.message);
  process.exitCode = 1;
} finally {
  rmSync(PAGES, { recursive: true, force: true });
}

/** The generator is no dependency of the workspace, so only those who build the site install it. */
function installGenerator() {
  const installed = join(SITE, 'node_modules/.package-lock.json');
  const lockedMs = statSync(join(SITE, 'package-lock.json')).mtimeMs;
  if (existsSync(installed) && statSync(installed).mtimeMs >= lockedMs) return;
  execFileSync('npm', ['ci', '--ignore-scripts', '--no-audit', '--no-fund', '--prefer-offline'], {
    cwd: SITE,
    stdio: 'inherit',
    shell: process.platform === 'win32',
  });
}
