// If the download of `nats-server` fails, the real Go builds the makers' module.
import { execFileSync } from 'node:child_process';
import { readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isInstalled } from '@grevy/test-support/clients/toolchains';
import { mockMirror, PINNED_VERSION } from '@grevy/test-support/nats/mock-mirror';
import { run } from '@grevy/test-support/processes/run-program';

const hasGo = await isInstalled('go');

it.skipIf(!hasGo)('builds nats-server with Go if the mirror lacks it', { timeout: 900_000 }, async () => {
  const { env, cache, files } = await mockMirror();
  files.clear();
  const names = ['GOROOT', 'GOPATH', 'GOMODCACHE', 'GOCACHE', 'GOPROXY', 'GOSUMDB'];
  const go = JSON.parse(execFileSync('go', ['env', '-json', ...names], { encoding: 'utf8' }));
  symlinkSync(join(go.GOROOT, 'bin/go'), join(env.PATH, 'go'));
  // Without `direct`, Go asks only the module proxy, and never the makers' repository.
  const GOPROXY = go.GOPROXY.replace(/[,|]direct$/, '');

  const { exitCode, stderr } = await run('grevy', ['nats', 'install'], {
    env: { ...process.env, ...go, GOPROXY, ...env, XDG_CACHE_HOME: '' },
  });

  expect(exitCode, stderr).toBe(0);
  expect(stderr).toMatch(/status 404\nBuilding it with "go install github.com\/nats-io\/nats-server\/v2@v/);
  expect(readdirSync(cache)).toEqual(['nats-server']);
  expect(String(execFileSync(join(cache, 'nats-server'), ['--version']))).toBe(
    `nats-server: v${PINNED_VERSION}\n`,
  );
});
