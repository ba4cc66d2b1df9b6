/** A mirror of the releases of `nats-server` on loopback, laid out as the makers' release configuration describes. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { PINNED_VERSION } from '../../cluster/src/nats/server-program.js';

export { PINNED_VERSION };
const FOLDER = `nats-server-v${PINNED_VERSION}-${process.platform}-${process.arch === 'x64' ? 'amd64' : process.arch}`;
export const ARCHIVE = `${FOLDER}.tar.gz`;

/** A program that reports this version, and otherwise runs `real`. */
export const programOf = (version: string, real = 'false'): string =>
  `#!/bin/sh\n[ "$1" = --version ] && echo nats-server: v${version} || exec '${real}' "$@"\n`;

function testDirectory(): string {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-mirror-'));
  onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
  return directory;
}

export function archiveOf(program: string, name = 'nats-server'): Buffer {
  const cwd = testDirectory();
  mkdirSync(join(cwd, FOLDER));
  writeFileSync(join(cwd, FOLDER, 'LICENSE'), 'Apache License');
  writeFileSync(join(cwd, FOLDER, name), program, { mode: 0o755 });
  return execFileSync('tar', ['-czf', '-', FOLDER], { cwd });
}

export const sumsOf = (archive: Buffer): string =>
  `${'0'.repeat(64)}  ${ARCHIVE}.sbom.json\n${createHash('sha256').update(archive).digest('hex')}  ${ARCHIVE}\n`;

type Content = Buffer | string | ((response: ServerResponse) => void);

/**
 * Starts a mirror for this test. Like the makers' site, it redirects each download.
 * @returns the mirror's files, its requests, and the variables of a user who has neither `nats-server` nor Go
 */
export async function mockMirror(archive = archiveOf(programOf(PINNED_VERSION))) {
  const files = new Map<string, Content>([
    [ARCHIVE, archive],
    ['SHA256SUMS', sumsOf(archive)],
  ]);
  const requests: string[] = [];
  const release = `/download/v${PINNED_VERSION}/`;
  const server = createServer(({ url = '' }, response) => {
    if (url.startsWith(release)) {
      requests.push(url.slice(release.length));
      response.writeHead(302, { location: `/assets/${url.slice(release.length)}` }).end();
      return;
    }
    const content = files.get(url.replace('/assets/', ''));
    if (content === undefined) response.writeHead(404).end();
    else if (typeof content === 'function') content(response);
    else response.end(content);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const home = testDirectory();
  const [bin, temporary] = [join(home, 'bin'), join(home, 'temporary')];
  for (const directory of [bin, temporary]) mkdirSync(directory);
  for (const tool of ['cat', 'rm']) symlinkSync(`/bin/${tool}`, join(bin, tool));
  const GREVY_NATS_MIRROR = `http://127.0.0.1:${(server.address() as AddressInfo).port}/download`;
  const env = { GREVY_NATS_MIRROR, HOME: home, PATH: bin, TMPDIR: temporary };
  return { files, requests, env, cache: join(home, '.cache', 'grevy', `nats-server-${PINNED_VERSION}`) };
}
