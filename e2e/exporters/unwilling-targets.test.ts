// Exporters whose targets cannot be used as configured: the log of the server says what is wrong, where, and what to do.
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startServer, type RunningServer } from '@grevy/test-support/server/running-server';
import { hasOpenssl, makeCertificate, type Certificate } from '@grevy/test-support/network/certificates';
import { GatewayCalls } from '@grevy/test-support/gateway/gateway-calls';

const HERE = 'IP:127.0.0.1';

describe.skipIf(!hasOpenssl)('exporters to Elasticsearch', () => {
  const directory = mkdtempSync(join(tmpdir(), 'grevy-unwilling-'));
  const ending: (() => unknown)[] = [() => rmSync(directory, { recursive: true })];
  const ports: Record<string, number> = {};
  let indexed = '';
  let server: RunningServer;

  async function listen(name: string, listener: RequestListener, certificate?: Certificate): Promise<string> {
    const target =
      certificate === undefined ? createHttpServer(listener) : createHttpsServer(certificate, listener);
    target.listen(0, '127.0.0.1');
    await once(target, 'listening');
    ending.push(() => target.close());
    const { port } = target.address() as AddressInfo;
    ports[name] = port;
    return `${certificate === undefined ? 'http' : 'https'}://127.0.0.1:${port}`;
  }

  beforeAll(async () => {
    const healthy: RequestListener = (request, response) => {
      request.setEncoding('utf8').on('data', (text: string) => (indexed += text));
      request.on('end', () => response.end('{"acknowledged":true,"errors":false}'));
    };
    const certificate = (name: string, host: string, validUntil?: string) =>
      makeCertificate(join(directory, name), { host, ...(validUntil === undefined ? {} : { validUntil }) });
    const good = certificate('good', HERE);
    const expired = certificate('expired', HERE, '20200101000000Z');
    const ofAnother = certificate('another', 'DNS:search.example');
    const authorities = join(directory, 'authorities.pem');
    writeFileSync(authorities, Buffer.concat([good.cert, expired.cert, ofAnother.cert]));

    const urls = {
      trusted: await listen('trusted', healthy, good),
      unknown: await listen('unknown', healthy, certificate('unknown', HERE)),
      expired: await listen('expired', healthy, expired),
      another: await listen('another', healthy, ofAnother),
      plain: (await listen('plain', healthy)).replace('http:', 'https:'),
      encrypted: (await listen('encrypted', healthy, good)).replace('https:', 'http:'),
      password: await listen('password', (_, response) => {
        response
          .writeHead(401)
          .end('{"error":{"type":"security_exception","reason":"unable to authenticate"}}');
      }),
      website: await listen('website', (_, response) => response.end('<html>Welcome</html>')),
      elsewhere: await listen('elsewhere', (_, response) => response.writeHead(404).end('Not Found')),
    };
    const exporters = Object.entries(urls).flatMap(([id, url]) => [
      [`ZEEBE_BROKER_EXPORTERS_${id}_CLASSNAME`, 'io.camunda.zeebe.exporter.ElasticsearchExporter'],
      [`ZEEBE_BROKER_EXPORTERS_${id}_ARGS_URL`, url],
      [`ZEEBE_BROKER_EXPORTERS_${id}_ARGS_BULK_SIZE`, '1'],
    ]);
    server = await startServer(['--ephemeral'], {
      ...Object.fromEntries(exporters.map(([name = '', value]) => [name.toUpperCase(), value])),
      NODE_EXTRA_CA_CERTS: authorities,
    });
    ending.push(() => server.stop());
    const calls = new GatewayCalls(server.address);
    await calls.call('PublishMessage', { name: 'paid', correlationKey: '1', timeToLive: 1000 });
    calls.close();
  });
  afterAll(async () => {
    for (const end of ending.reverse()) await end();
  });

  it.each([
    [
      'unknown',
      /self-signed certificate\b.*Name the file of its certificate authority in .*NODE_EXTRA_CA_CERTS/,
    ],
    ['expired', /certificate has expired .*Renew the certificate/],
    [
      'another',
      /does not match certificate's altnames.*Address the server by a name that its certificate has/,
    ],
    ['plain', /Perhaps the server expects http, not https/],
    ['encrypted', /Perhaps the server expects https/],
    ['password', /answered 401: .*unable to authenticate\. Check user, password/],
    [
      'website',
      /is not a search server; it responded with '<html>Welcome<\/html>'\. Check the argument 'url'/,
    ],
    ['elsewhere', /answered 404: Not Found\. Check the address/],
  ])('given the target %s, then the log names it, the reason and what to do', async (name, reason) => {
    const lines = () =>
      server
        .output()
        .split('\n')
        .filter((line) => line.includes(`127.0.0.1:${ports[name]}`));
    await expect.poll(lines).toContainEqual(expect.stringMatching(reason));
  });

  it('exports to a target whose authority is named', async () => {
    await expect.poll(() => indexed).toContain('"name":"paid"');
  });
});
