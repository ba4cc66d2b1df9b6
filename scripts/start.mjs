// Runs the command line from its sources, built anew if they have changed: `node scripts/start.mjs start --data ./grevy-data`.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { isServerBuilt } from './build/built-sources.mjs';

if (!isServerBuilt()) {
  const build = fileURLToPath(new URL('./build/build.mjs', import.meta.url));
  const { status } = spawnSync(process.execPath, [build, '--quiet'], { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
await import('../packages/grevy/dist/main.js');
