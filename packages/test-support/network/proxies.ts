// nginx and HAProxy on loopback, with the configurations that the manual gives. `GREVY_NGINX` and `GREVY_HAPROXY` name the programs;
// otherwise they are looked for on the PATH.
import { spawnSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect } from 'vitest';
import { startListener } from '../processes/listener.js';

const NGINX = process.env['GREVY_NGINX'] ?? 'nginx';
const HAPROXY = process.env['GREVY_HAPROXY'] ?? 'haproxy';
const isInstalled = (program) => spawnSync(program, ['-v']).status === 0;

/**
 * `start` takes the directory with the certificate and its key, and one or two gateways. It returns `stop`, and `drain`, which takes a
 * gateway out or puts it back as the guide says.
 */
export const PROXIES = {
  nginx: { isInstalled: isInstalled(NGINX), start: startNginx },
  HAProxy: { isInstalled: isInstalled(HAPROXY), start: startHaproxy },
};

const GUIDE = readFileSync(new URL('../../../docs/guides/reverse-proxy.md', import.meta.url), 'utf8');

/** The code block of the guide that begins so. */
export function blockOfGuide(beginning) {
  const block = GUIDE.split('```').find((each) => each.startsWith(beginning));
  return block.slice(block.indexOf('\n') + 1);
}

/** Gives each `server` line the address of its gateway, and removes those for which there is none. */
function withGateways(configuration, gateways, optionsOf = (_gateway) => '') {
  return configuration.replaceAll(
    /^(.*)10\.0\.0\.1([12]):(\d+)([^;\n]*)(;?)\n/gm,
    (_, before, number, port, after, end) => {
      const gateway = gateways[number - 1];
      if (gateway === undefined) return '';
      return `${before}${{ 26500: gateway.address, 8080: gateway.restAddress }[port]}${after}${optionsOf(gateway)}${end}\n`;
    },
  );
}

async function startNginx(directory, port, gateways, { stripsPrefix = false } = {}) {
  const [file, log] = ['nginx.conf', 'nginx.log'].map((name) => join(directory, name));
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${directory}/${name};`,
  );
  const configure = (down = undefined) => {
    const site = withGateways(blockOfGuide('nginx'), gateways, (gateway) => (gateway === down ? ' down' : ''))
      .replace('listen 443', `listen 127.0.0.1:${port}`)
      .replaceAll('/etc/grevy', directory)
      .replace('http://grevy_rest', stripsPrefix ? '$&/' : '$&');
    // The workers of root would otherwise run as a user who cannot enter the directory.
    const user = userInfo().uid === 0 ? 'user root;' : '';
    writeFileSync(
      file,
      `daemon off; ${user} pid ${directory}/nginx.pid; error_log ${log} notice; error_log stderr; events {}
      http { access_log off; ${temporary.join(' ')}\n${site} }`,
    );
  };
  const reloads = () => readFileSync(log, 'utf8').split('gracefully shutting down').length;
  configure();
  return {
    stop: await startListener(NGINX, ['-e', 'stderr', '-c', file], port),
    async drain(index, isDrained) {
      const before = reloads();
      configure(isDrained ? gateways[index] : undefined);
      expect(spawnSync(NGINX, ['-e', 'stderr', '-c', file, '-s', 'reload']).status).toBe(0);
      await expect.poll(reloads, { timeout: 30_000 }).toBeGreaterThan(before);
    },
  };
}

async function startHaproxy(directory, port, gateways) {
  const parts = ['certificate.pem', 'key.pem'].map((name) => readFileSync(join(directory, name)));
  writeFileSync(join(directory, 'certificate-and-key.pem'), Buffer.concat(parts));
  // On one machine, each gateway has another management port.
  const checkOf = ({ managementAddress }) => ` port ${managementAddress.split(':')[1]}`;
  const file = join(directory, 'haproxy.cfg');
  writeFileSync(
    file,
    withGateways(blockOfGuide('haproxy'), gateways, checkOf)
      .replace('bind :443', `bind 127.0.0.1:${port}`)
      .replaceAll(/\/etc\/grevy|\/run\/haproxy/g, directory),
  );
  // Without -n, HAProxy reserves memory for as many connections as the process may open files.
  const stop = await startListener(HAPROXY, ['-db', '-n', '1000', '-f', file], port);
  return {
    stop,
    async drain(index, isDrained) {
      const command = /`(set server .*?)`/
        .exec(GUIDE)[1]
        .replaceAll('gateway-0', `gateway-${index}`)
        .replaceAll('drain', isDrained ? 'drain' : 'ready');
      const socket = connect(join(directory, 'admin.sock'));
      socket.write(`${command}\n`);
      expect((await text(socket)).trim()).toBe('');
    },
  };
}
