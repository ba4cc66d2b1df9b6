// nginx on loopback, with the configuration that the manual gives. `GREVY_NGINX` names it; else it is looked for on the PATH.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { vi } from 'vitest';

const NGINX = process.env['GREVY_NGINX'] ?? 'nginx';
export const hasNginx = spawnSync(NGINX, ['-v']).status === 0;

const GUIDE = readFileSync(new URL('../../docs/guides/reverse-proxy.md', import.meta.url), 'utf8');

/** The code block of the guide that begins so. */
export function blockOfGuide(beginning) {
  const block = GUIDE.split('```').find((each) => each.startsWith(beginning));
  return block.slice(block.indexOf('\n') + 1);
}

/** @param directory has the certificate and its key. @returns what stops it */
export async function startNginx(directory, port, server, { stripsPrefix }) {
  const site = blockOfGuide('nginx')
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replaceAll('/etc/grevy', directory)
    .replace('127.0.0.1:26500', server.address)
    .replace('127.0.0.1:8080', server.restAddress + (stripsPrefix ? '/' : ''));
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${directory}/${name};`,
  );
  const file = join(directory, 'nginx.conf');
  writeFileSync(
    file,
    `daemon off; master_process off; pid ${directory}/nginx.pid; events {}
    http { access_log off; ${temporary.join(' ')}\n${site} }`,
  );
  const nginx = spawn(NGINX, ['-e', 'stderr', '-c', file], { stdio: ['ignore', 'ignore', 'inherit'] });
  const ended = once(nginx, 'close');
  await vi.waitFor(
    async () => {
      const socket = connect(port, '127.0.0.1');
      await once(socket, 'connect');
      socket.destroy();
    },
    { timeout: 30_000 },
  );
  return async () => {
    nginx.kill();
    await ended;
  };
}
