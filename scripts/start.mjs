// Runs the command line from its sources, built anew if they have changed: `node scripts/start.mjs start --data ./grevy-data`.
// A server that is started in this way listens on loopback, unless a flag or a setting names another address.
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { writeBuildVersion } from './build/build-version.mjs';
import { isServerBuilt } from './build/built-sources.mjs';

const LOOPBACK = '127.0.0.1';

if (isServerBuilt()) {
  writeBuildVersion();
} else {
  const build = fileURLToPath(new URL('./build/build.mjs', import.meta.url));
  const { status } = spawnSync(process.execPath, [build], { stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}
// A later `--host` of the user wins over this one.
if (process.argv[2] === 'start' && !(await namesOtherHost())) process.argv.splice(3, 0, '--host', LOOPBACK);
await import('../packages/grevy/dist/main.js');

/** Whether the environment or the configuration file names an address, which the flag would override. */
async function namesOtherHost() {
  const { ConfigurationError, readConfiguration, SETTINGS } = await import('@grevy/configuration');
  const { configurationFiles } = await import('../packages/server/dist/configuration/configuration-file.js');
  const { values } = parseArgs({ options: { config: { type: 'string', multiple: true } }, strict: false });
  const file = configurationFiles(values.config?.map(String), process.env);
  try {
    const { configuration } = readConfiguration({ file, environment: process.env });
    return ['zeebe.broker.gateway.network.host', 'zeebe.broker.network.host']
      .map((name) => SETTINGS[name])
      .some((host) => configuration.given(host) !== undefined && configuration.value(host) !== LOOPBACK);
  } catch (error) {
    // The server reads the same sources, and reports what is wrong with them.
    if (error instanceof ConfigurationError) return false;
    throw error;
  }
}
