// Each way to give certificates, against a TLS server that demands one of its clients.
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { connect, createServer } from 'node:tls';
import { beforeAll, describe, expect, test } from 'vitest';
import { hasOpenssl, makeCertificate } from '@grevy/test-support/network/certificates';
import { readClientProperties } from '../src/client-properties.js';

describe.runIf(hasOpenssl)('certificates', () => {
  let directory, server, old, renewed;
  const read = (...lines: string[]) =>
    readClientProperties(
      ['security.protocol=SSL', 'ssl.truststore.location=old/certificate.pem', ...lines].join('\n'),
      undefined,
      (path) => readFileSync(join(directory, path)),
    );
  const shownName = ({ createTlsContext }) =>
    text(connect(server.address().port, '127.0.0.1', { secureContext: createTlsContext() }));

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'grevy-kafka-tls-'));
    [old, renewed] = ['old', 'renewed'].map((name) =>
      makeCertificate(join(directory, name), { host: 'IP:127.0.0.1' }),
    );
    server = createServer({ ...old, ca: [old.cert, renewed.cert], requestCert: true }, (socket) =>
      socket.end(socket.getPeerCertificate().subject.CN),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return () => (server.close(), rmSync(directory, { recursive: true }));
  });

  test('are read again for each connection, also with a BOM and CRLF', async () => {
    const security = read('ssl.keystore.type=PEM', 'ssl.keystore.location=own');
    for (const [name, { key, cert }] of Object.entries({ old, renewed })) {
      writeFileSync(join(directory, 'own'), `\uFEFF${key}${cert}`.replaceAll('\n', '\r\n'));
      expect(await shownName(security)).toBe(name);
    }
  });

  test('may be continued lines, a PKCS12 store, or two files with an encrypted key', async () => {
    const openssl = (command: string) =>
      execFileSync('openssl', `${command} -passout pass:hush`.split(' '), { cwd: directory });
    openssl('pkcs12 -export -in old/certificate.pem -inkey old/key.pem -out own.p12');
    openssl('pkcs8 -topk8 -in old/key.pem -out tls.key');
    const continued = (pem: Buffer) => String(pem).trim().replaceAll('\n', ' \\\n');
    for (const security of [
      read(`ssl.keystore.key=${continued(old.key)}`, `ssl.keystore.certificate.chain=${continued(old.cert)}`),
      read('ssl.keystore.location=own.p12', 'ssl.keystore.password=hush'),
      read(
        'ssl.certificate.location=old/certificate.pem',
        'ssl.key.location=tls.key',
        'ssl.key.password=hush',
      ),
    ])
      expect([await shownName(security), security.ignored]).toEqual(['old', []]);
  });

  test.each([
    ['ssl.key.location=old/key.pem', 'both a certificate and its key'],
    ['ssl.keystore.key=hush', "'ssl.keystore.key' is not in the PEM format"],
    ['ssl.keystore.location=missing.pem', 'missing.pem'],
  ])('name what is wrong with %s', (line, message) => {
    expect(read(line).createTlsContext).toThrow(message);
  });

  test('have no effect in a JKS store', () => {
    expect(read('ssl.truststore.location=trust.jks')).toEqual({
      ssl: true,
      ignored: ['ssl.truststore.location'],
    });
  });
});
