import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { SYSTEM_RUNTIME } from '@grevy/runtime';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { createGatewayDirectory } from '../src/nats/gateway-directory.js';

let parent: string;
beforeEach(() => {
  parent = mkdtempSync(join(tmpdir(), 'grevy temporary '));
});
afterEach(() => rmSync(parent, { recursive: true }));

test('given a gateway that is killed, then its server ends and its directory is removed', async () => {
  const server = spawn('sleep', ['600']);
  const program = `
    import { writeFileSync } from 'node:fs';
    import { createGatewayDirectory } from '${new URL('../dist/nats/gateway-directory.js', import.meta.url)}';
    const { path } = await createGatewayDirectory(undefined, process.argv[1]);
    writeFileSync(path + '/server.pid', '${server.pid}');
    process.kill(process.pid, 'SIGKILL');`;
  const gateway = spawn(process.execPath, ['--input-type=module', '-e', program, parent], {
    stdio: 'inherit',
  });

  expect(await Promise.all([once(gateway, 'exit'), once(server, 'exit')])).toEqual([
    [null, 'SIGKILL'],
    [null, 'SIGKILL'],
  ]);
  await expect.poll(() => readdirSync(parent)).toEqual([]);
});

test('a gateway removes abandoned directories, but not those of running gateways or those without a lock file', async () => {
  const running = await createGatewayDirectory(SYSTEM_RUNTIME, parent);
  for (const name of ['grevy-gateway-killed', 'grevy-gateway-older']) mkdirSync(join(parent, name));
  writeFileSync(join(parent, 'grevy-gateway-killed', 'owner.lock'), '');

  await (await createGatewayDirectory(SYSTEM_RUNTIME, parent)).remove();

  expect(new Set(readdirSync(parent))).toEqual(new Set([basename(running.path), 'grevy-gateway-older']));
  await running.remove();
});
