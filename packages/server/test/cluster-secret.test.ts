import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { loadConfiguration } from '../src/configuration/load-configuration.js';

const SECRET = 'ein Geheimnis für alle';
const directory = mkdtempSync(join(tmpdir(), 'grevy-secret-'));
const file = join(directory, 'secret');
afterAll(() => rmSync(directory, { recursive: true }));

function secretWith(variables: Readonly<Record<string, string>>): string | undefined {
  const environment = { ZEEBE_BROKER_CLUSTER_CLUSTERSIZE: '3', ...variables };
  return loadConfiguration({ file: undefined, environment, flags: {} }).server.cluster?.settings.secret;
}

test.each([
  ['a line end', Buffer.from(`${SECRET}\n`)],
  ['a byte order mark and CRLF', Buffer.from(`\uFEFF${SECRET}\r\n`)],
  ['UTF-16', Buffer.from(`\uFEFF${SECRET}\r\n`, 'utf16le')],
])('given the secret of the cluster in a file with %s, then it is the same as in a variable', (_, bytes) => {
  writeFileSync(file, bytes);

  expect(secretWith({ GREVY_CLUSTER_SECRETFILE: file })).toBe(SECRET);
});

test('given a file that is not there, or a secret besides, then the message says so', () => {
  expect(() => secretWith({ GREVY_CLUSTER_SECRETFILE: join(directory, 'missing') })).toThrow(
    /secretFile.*missing/,
  );
  expect(() => secretWith({ GREVY_CLUSTER_SECRETFILE: file, GREVY_CLUSTER_SECRET: SECRET })).toThrow(
    'Set either',
  );
});

test.each(['utf8', 'utf16le'] as const)(
  'given a key for nats-server in %s with a byte order mark, then the message says how to save it',
  (encoding) => {
    writeFileSync(file, '\uFEFF-----BEGIN PRIVATE KEY-----\r\n', encoding);

    expect(() =>
      secretWith({
        GREVY_CLUSTER_SECRET: SECRET,
        ZEEBE_BROKER_NETWORK_SECURITY_ENABLED: 'true',
        ZEEBE_BROKER_NETWORK_SECURITY_CERTIFICATECHAINPATH: file,
        ZEEBE_BROKER_NETWORK_SECURITY_PRIVATEKEYPATH: file,
      }),
    ).toThrow('Save it as UTF-8 without a byte order mark');
  },
);

test('given a CA file that is empty or missing, or a CA without TLS, then the message says so', () => {
  writeFileSync(file, '');
  const tls = {
    ZEEBE_BROKER_NETWORK_SECURITY_ENABLED: 'true',
    ZEEBE_BROKER_NETWORK_SECURITY_CERTIFICATECHAINPATH: file,
    ZEEBE_BROKER_NETWORK_SECURITY_PRIVATEKEYPATH: file,
  };

  for (const path of [file, join(directory, 'missing')])
    expect(() => secretWith({ ...tls, GREVY_CLUSTER_TLSCAPATH: path })).toThrow(
      `cannot read a PEM certificate from '${path}'`,
    );
  expect(() => secretWith({ GREVY_CLUSTER_TLSCAPATH: file })).toThrow('protects nothing without');
});
