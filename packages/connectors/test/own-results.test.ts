import { expect, it } from 'vitest';
import { ConnectorError, defineConnector, input } from '../src/index.js';
import { testConnector } from '../src/testing/index.js';

it.each([
  ['Map', new Map([['a', 1]])],
  ['Promise', Promise.resolve(1)],
])("raises an incident for a %s in the result of one's own connector", async (kind, stock) => {
  const connector = defineConnector({ type: 'acme:stock:1', inputs: {}, execute: async () => ({ stock }) });

  expect(await testConnector(connector, { headers: { resultVariable: 'result' } })).toMatchObject({
    kind: 'failed',
    retries: 0,
    errorMessage: expect.stringContaining(kind),
  });
});

it.each([
  [{ status: 503, echo: 'sesame-1234' }, '{ status: 503, echo: "***" }', ''],
  [new Error('No stock', { cause: new Error('bad sesame-1234') }), 'No stock', '\nCaused by: bad ***'],
  [new ConnectorError('No stock', { cause: { status: 503 } }), 'No stock', '\nCaused by: { status: 503 }'],
  [new Error('No stock: down', { cause: new Error('down') }), 'No stock: down', ''],
  [Object.assign(new Error('['), { issues: [{ path: ['sku'], message: 'Required' }] }), 'sku: Required', ''],
])(
  "describes error %# of one's own connector, with its causes in the incident",
  async (thrown, message, causes) => {
    const connector = defineConnector({
      type: 'acme:stock:1',
      inputs: { key: input.text },
      execute: () => Promise.reject(thrown),
    });

    const report = await testConnector(connector, {
      inputs: { key: '{{secrets.KEY}}' },
      secrets: { KEY: 'sesame-1234' },
    });

    expect(report).toMatchObject({ errorMessage: message + causes, variables: { error: { message } } });
  },
);
