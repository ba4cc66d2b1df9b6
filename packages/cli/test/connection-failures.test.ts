// When a command encrypts, and what it advises if a connection fails. Nothing here connects.
import { afterEach, expect, it, vi } from 'vitest';
import { failureWithoutResponse } from '../src/rest/rest-client.js';
import { reportOf } from '../src/terminal/failure.js';
import { clientOptionsOf } from '../src/terminal/gateway-options.js';
import { rpcErrorText } from '../src/zbctl/rpc-error-text.js';

afterEach(() => void vi.unstubAllEnvs());

it.each([
  [{}, undefined, undefined, true],
  [{}, 'true', undefined, false],
  [{ isInsecure: true }, undefined, false, false],
  [{ isInsecure: false }, 'true', true, true],
  [{ caCertificateFile: 'ca.pem' }, 'false', true, true],
  [{ caCertificateFile: 'ca.pem' }, 'true', undefined, false],
])(
  'with %j and ZEEBE_INSECURE_CONNECTION=%s, TLS is %s for grevy and %s for zbctl',
  (options, variable, ...tls) => {
    vi.stubEnv('ZEEBE_INSECURE_CONNECTION', variable);
    expect([true, false].map((trustsLoopback) => clientOptionsOf(options, { trustsLoopback }).tls)).toEqual(
      tls,
    );
  },
);

it.each([
  ['CANCELLED', 'wrong version number', '(CANCELLED)', 'code = Canceled desc = wrong version number'],
  [
    'DEADLINE_EXCEEDED',
    'Deadline exceeded after 1s',
    '--request-timeout',
    'DeadlineExceeded desc = context deadline exceeded',
  ],
  ['DEADLINE_EXCEEDED', 'No result', 'timed out: No result', 'desc = No result'],
  ['INTERNAL', 'Deadline exceeded', '(INTERNAL)', 'desc = Deadline exceeded'],
  ['UNAUTHENTICATED', 'No token \n', 'Authentication failed: No token\n', 'code = Unauthenticated'],
  [
    'UNAVAILABLE',
    'Expected to execute command on partition 9, but either it does not exist, or the gateway is not yet aware of it',
    'Check the key',
    'desc = Expected to',
  ],
  ['UNAVAILABLE', 'wrong version number', 'does not use TLS', 'does not look like a TLS handshake'],
  [
    'UNAVAILABLE',
    'Error: certificate has expired. More',
    'not trusted: certificate has expired\n',
    'verify certificate: certificate has expired"',
  ],
  [
    'UNAVAILABLE',
    'Name resolution failed for target dns:shop:1',
    'Check --address',
    'dial tcp: lookup shop: no such host',
  ],
  [
    'UNAVAILABLE',
    'ECONNREFUSED shop:1. Resolution note: ',
    'reachable: ECONNREFUSED shop:1.\n',
    'dial tcp shop:1: connect: connection refused',
  ],
  ['UNAVAILABLE', 'ECONNREFUSED shop', 'grevy start', 'dial tcp shop:0: connect'],
  ['UNAVAILABLE', 'Failed to parse DNS address dns:shop:x', 'not reachable', 'lookup tcp/x: unknown port'],
  [
    'UNAVAILABLE',
    'Port should be >= 0 and < 65536. Received type number (70000)',
    'not reachable',
    'address 70000: invalid port',
  ],
])('grevy and zbctl explain %s %j', (code, description, ofGrevy, ofZbctl) => {
  const error = Object.assign(new Error(), { name: 'GatewayError', code, description });
  expect(reportOf(error)).toEqual({ code, exitCode: 1, message: expect.stringContaining(ofGrevy) });
  expect(rpcErrorText(error)).toContain(ofZbctl);
});

it.each([
  [{ code: 'DEADLINE_EXCEEDED' }, '--request-timeout'],
  [{ code: 'OUT_OF_RANGE' }, 'fewer rows with --limit'],
  [{ cause: Object.assign(new Error('Closed'), { code: 'ECONNRESET' }) }, 'at /v2 (ECONNRESET)'],
  [{ cause: new Error('Closed') }, 'at /v2 (Closed)'],
  [{ description: 'Gone' }, 'at /v2 (Gone)'],
])('explains a REST request without a response (%#)', (error, text) => {
  expect(failureWithoutResponse('/v2', error).message).toContain(text);
});
