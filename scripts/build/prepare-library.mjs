// `prepare` of a library that an application installs from its folder in a clone: `npm install CLONE/packages/client`.
// npm only links that folder, so the clone must be installed and built. Its own installation does that by itself.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = resolve(fileURLToPath(import.meta.url), '../../..');
const isOwnInstallation = process.env['npm_config_local_prefix'] === root;

if (!isOwnInstallation) {
  if (!existsSync(join(root, 'packages/grevy/dist/main.js'))) installClone();
  // In this folder, the ordinary build has ES modules alone.
  run(process.execPath, [join(root, 'scripts/build/pack-library.mjs'), 'commonjs'], {});
}

function installClone() {
  // What npm hands down describes the application's installation, not the clone's.
  const environment = Object.entries(process.env).filter(([name]) => !name.startsWith('npm_'));
  run('npm', ['ci', '--no-audit', '--no-fund'], {
    cwd: root,
    env: Object.fromEntries(environment),
    shell: process.platform === 'win32',
  });
}

function run(command, args, options) {
  const { status } = spawnSync(command, args, { ...options, stdio: 'inherit' });
  if (status === 0) return;
  console.error(`This library is not built. Run "npm ci" in ${root}, then install it again.`);
  process.exit(1);
}
