// Keycloak's own distribution from Maven Central, on loopback, with the realm file of the guide to OpenID Connect.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cp, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, vi } from 'vitest';
import { freePort } from '../network/free-port.js';
import { cachedTool, execute, maven } from '../processes/tool-cache.js';

const VERSION = '26.7.3';
export const REALM_FILE = fileURLToPath(
  new URL('../../../examples/keycloak/grevy-realm.json', import.meta.url),
);

const environmentIn = (home: string) => ({
  JAVA_OPTS: '-Xmx768m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dfile.encoding=UTF-8',
  // Keycloak would otherwise connect to the D-Bus of the system.
  DBUS_SYSTEM_BUS_ADDRESS: `unix:path=${join(home, 'no-dbus')}`,
});

async function install(home: string): Promise<void> {
  const artifact = `org.keycloak:keycloak-quarkus-dist:${VERSION}:tar.gz`;
  await maven(['dependency:copy', `-Dartifact=${artifact}`, `-DoutputDirectory=${home}`], home);
  const archive = join(home, `keycloak-quarkus-dist-${VERSION}.tar.gz`);
  await execute('tar', ['-xzf', archive, '--strip-components=1'], home);
  await rm(archive);
  await execute(join(home, 'bin/kc.sh'), ['build', '--db=dev-file'], home, environmentIn(home));
}

/** @param placeholders the values of those in the realm file */
export async function startKeycloak(placeholders: Readonly<Record<string, string>>) {
  const home = await mkdtemp(join(tmpdir(), 'grevy-keycloak-'));
  await cp(await cachedTool(`keycloak-${VERSION}`, install), home, {
    recursive: true,
    preserveTimestamps: true,
  });
  await cp(REALM_FILE, join(home, 'data/import/grevy-realm.json'));
  const port = await freePort();
  const network = [
    '--http-enabled=true',
    '--http-host=127.0.0.1',
    `--http-port=${port}`,
    '--hostname-strict=false',
  ];
  const child = spawn(
    join(home, 'bin/kc.sh'),
    ['start', '--optimized', '--import-realm', '--cache=local', ...network],
    {
      env: { ...process.env, ...environmentIn(home), ...placeholders },
      stdio: ['ignore', 'pipe', 'inherit'],
    },
  );
  const closed = once(child, 'close');
  const stop = async (): Promise<void> => {
    child.kill();
    await closed;
    await rm(home, { recursive: true, force: true });
  };
  let log = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (log += text));
  const url = `http://127.0.0.1:${port}/realms/grevy`;
  const isReady = () =>
    fetch(url).then(
      ({ ok }) => ok,
      () => false,
    );
  try {
    await vi.waitUntil(() => child.exitCode !== null || isReady(), { timeout: 500_000, interval: 1_000 });
    expect(child.exitCode, log).toBeNull();
  } catch (error) {
    await stop();
    throw error;
  }
  return { url, stop };
}
