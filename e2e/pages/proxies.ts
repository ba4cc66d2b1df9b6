// nginx and HAProxy on loopback, with the configurations that the manual gives. `GREVY_NGINX` and `GREVY_HAPROXY` name the programs;
// otherwise they are looked for on the PATH.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startListener } from '@grevy/test-support/processes/listener';

const NGINX = process.env['GREVY_NGINX'] ?? 'nginx';
const HAPROXY = process.env['GREVY_HAPROXY'] ?? 'haproxy';
const isInstalled = (program) => spawnSync(program, ['-v']).status === 0;

/** `start` takes the directory with the certificate and its key, and returns the function that stops the proxy. */
export const PROXIES = {
  nginx: { isInstalled: isInstalled(NGINX), start: startNginx },
  HAProxy: { isInstalled: isInstalled(HAPROXY), start: startHaproxy },
};

const GUIDE = readFileSync(new URL('../../docs/guides/reverse-proxy.md', import.meta.url), 'utf8');

/** The code block of the guide that begins so. */
export function blockOfGuide(beginning) {
  const block = GUIDE.split('```').find((each) => each.startsWith(beginning));
  return block.slice(block.indexOf('\n') + 1);
}

function startNginx(directory, port, server, { stripsPrefix }) {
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
  return startListener(NGINX, ['-e', 'stderr', '-c', file], port);
}

function startHaproxy(directory, port, server) {
  const parts = ['certificate.pem', 'key.pem'].map((name) => readFileSync(join(directory, name)));
  writeFileSync(join(directory, 'certificate-and-key.pem'), Buffer.concat(parts));
  const file = join(directory, 'haproxy.cfg');
  writeFileSync(
    file,
    blockOfGuide('haproxy')
      .replace('bind :443', `bind 127.0.0.1:${port}`)
      .replaceAll('/etc/grevy', directory)
      .replace('127.0.0.1:26500', server.address)
      .replace('127.0.0.1:8080', server.restAddress),
  );
  // Without -n, HAProxy reserves memory for as many connections as the process may open files.
  return startListener(HAPROXY, ['-db', '-n', '1000', '-f', file], port);
}
