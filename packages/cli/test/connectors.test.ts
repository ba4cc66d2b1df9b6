// The options with which `grevy connectors` and `grevy start --connectors` start the connectors.
import { startConnectors } from '@grevy/connectors';
import { put } from '@grevy/test-support/mocks/temporary-files';
import v8 from 'node:v8';
import { beforeEach, expect, it, vi } from 'vitest';
import { connectors } from '../src/commands/server/connectors.js';
import { prepareConnectors } from '../src/connectors/beside-server.js';
import { addConnectorOptions, addManagementOptions } from '../src/connectors/connector-options.js';
import { FlagValues } from '../src/terminal/flag-options.js';
import { addServerFlags } from '../src/terminal/help-layout.js';
import { inFolderWith, mockTerminal, signals, stub } from './mock-process.js';
import { expectTranscript, programWith, record, takeTranscript } from './transcript.js';

vi.mock('@grevy/connectors', () => ({ startConnectors: vi.fn() }));

const grevy = programWith((program) => {
  addServerFlags(addManagementOptions(addConnectorOptions(program)).option('--json'));
  program.action((options) => connectors(options, FlagValues.of(program)));
});

mockTerminal();
beforeEach(() => {
  inFolderWith();
  stub(v8, 'setFlagsFromString', () => undefined);
  startConnectors.mockReset().mockImplementation(async ({ webhookPublicUrl, managementHost }) => {
    signals.emit('SIGINT', 'SIGINT');
    return {
      types: ['a\nb'],
      webhookUrl: () => webhookPublicUrl,
      managementUrl: managementHost,
      stop: () => record('> stop'),
    };
  });
});

it.each([
  ['--listed-only', 'nothing (--allow)'],
  [
    '--allow erp --webhook-url hooks --management-host probes',
    'public addresses, erp (--allow)\n…: hooks/inbound/\n…: probes/actuator/',
  ],
])('with %s says what may be called, and runs until Ctrl-C', async (flags, expected) => {
  await grevy(flags);
  expectTranscript(`
    …Z INFO Connectors: a b
    … Connectors may call: ${expected}
    … Connectors are ready!
    … SIGINT: stopping…
    > stop
    … Stopped`);
});

it.each([
  [
    '--secret-host A=a,b --secret-host B=c --secret-host A=d',
    { secretHosts: { A: ['a', 'b', 'd'], B: ['c'] } },
  ],
  ['--webhook-tenant a=b --webhook-tenant c=d', { webhookTenants: { a: 'b', c: 'd' } }],
  ['--tenant a,b --tenant c --secrets .', { tenantIds: ['a', 'b', 'c'], secretsDirectory: '.' }],
  ['--concurrency 2 --webhook-port 65535', { concurrency: 2, webhookPort: 65_535 }],
  [
    '--address a --rest-address b --insecure=false',
    { client: { address: 'a', restAddress: 'b', tls: true } },
  ],
])('passes on %s', async (flags, options) => {
  await grevy(`${flags} --json`);
  expect(startConnectors.mock.calls).toMatchObject([[options]]);
  expect(JSON.parse(takeTranscript()[0])).toMatchObject({ level: 'INFO', message: 'Connectors: a\nb' });
});

it('takes the connectors that modules export, and nothing else', async () => {
  put('.', {
    'a.mjs': `export const all = [{ type: 'a', inputs: {}, execute() {} }, null, 'text',
      { inputs: {}, execute() {} }, { type: 'x', execute() {} }];`,
    'b.mjs': `export default { b: { type: 'b', inputs: {}, listen() {} } };`,
    'c.mjs': `export const c = { type: 'c', inputs: {} };`,
  });
  await grevy('--module c.mjs');
  expectTranscript('exit 2 --module c.mjs exports no connector…');
  await grevy('--module a.mjs --module b.mjs');
  expect(startConnectors.mock.calls).toMatchObject([
    [{ connectors: [{ type: 'a' }], inboundConnectors: [{ type: 'b' }] }],
  ]);
});

it.each([
  ['--secrets none', 'needs a directory'],
  ['--secret-host A', 'needs NAME=HOST'],
  ['--webhook-tenant a', 'Expected ID=TENANT'],
  ['--concurrency 0', 'Expected a number'],
  ['--webhook-port 65536', 'Expected a port'],
  ['--management-port=-1', 'Expected a port'],
  ['--type x', 'exit 2 Unknown type'],
])('refuses %s', async (flags, message) => {
  startConnectors.mockRejectedValue(new TypeError('Unknown type'));
  await grevy(flags);
  expect(takeTranscript().at(-1)).toContain(message);
});

const SERVER = { rest: {}, readModel: {} };
const PROTECTED = { settings: { authentication: { mode: 'identity' } } };
const SECURE = {
  rest: { tls: {}, contextPath: '/shop' },
  gateway: { ...PROTECTED, tls: {} },
  cluster: { settings: { internalApi: 'internal' } },
};

it.each([
  ['0.0.0.0', {}, 'http://127.0.0.1:6', []],
  ['::', {}, 'http://127.0.0.1:6', []],
  ['::1', SECURE, 'https://[::1]:6/shop', ['internal']],
])(
  'calls its own server at %s, and keeps connectors from its other ports',
  async (host, settings, restAddress, others) => {
    const tls = settings === SECURE;
    if (tls) vi.stubEnv('CAMUNDA_BASIC_AUTH_USERNAME', 'a').stubEnv('CAMUNDA_BASIC_AUTH_PASSWORD', 'b');
    const start = await prepareConnectors({ listedOnly: true }, { ...SERVER, ...settings }, { info: record });
    await start({
      gatewayAddress: { host, port: 5 },
      restAddress: { host, port: 6 },
      managementAddress: 'management',
    });
    expect(startConnectors.mock.calls).toMatchObject([
      [
        {
          isListedOnly: true,
          client: { port: 5, tls, restAddress },
          ownEndpoints: ['management', ...others],
        },
      ],
    ]);
  },
);

it.each([
  [{ rest: undefined }, 'the REST API and the read model'],
  [{ readModel: undefined }, 'the REST API and the read model'],
  [{ gateway: { tls: { clientCa: 'ca' } } }, 'a gateway that asks for no client certificate'],
  [{ gateway: PROTECTED }, 'credentials'],
])('beside a server with %j needs %s', async (settings, missing) => {
  await expect(prepareConnectors({}, { ...SERVER, ...settings })).rejects.toThrow(`needs ${missing}`);
});
