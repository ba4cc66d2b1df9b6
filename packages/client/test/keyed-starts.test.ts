// Which starts the client retries, and to which servers it sends an idempotency key.
import { markAcceptsIdempotencyKeys } from '@grevy/protocol/idempotency-header';
import { expect, it } from 'vitest';
import { GatewayError } from '../src/gateway-error.js';
import { GrevyClient } from '../src/grevy-client.js';

const ORDER = { bpmnProcessId: 'order', idempotencyKey: 'order-1' };

/** A client whose first start fails. `sent` has the name of each call, and its key. */
function clientOf(
  code,
  { description = 'Lost', topology = async () => markAcceptsIdempotencyKeys({}) } = {},
) {
  const sent = [];
  let starts = 0;
  const unary =
    (name) =>
    async ({ headers }) => {
      sent.push(`${name} ${headers.get('idempotency-key') ?? ''}`.trim());
      if (name === 'Topology') return topology();
      if (++starts === 1) throw new GatewayError(name, code, description);
      return { processInstanceKey: '1', variables: '{}' };
    };
  const retry = { maxAttempts: 2, backoff: () => 0 };
  return {
    sent,
    client: new GrevyClient({ transport: { unary, close: () => undefined }, environment: {}, retry }),
  };
}

it.each(['ABORTED', 'UNAVAILABLE', 'DEADLINE_EXCEEDED'])(
  'retries a start after %s only if it has a key',
  async (code) => {
    const keyed = clientOf(code);
    await keyed.client.createProcessInstance(ORDER);
    await keyed.client.createProcessInstance({ ...ORDER, idempotencyKey: 'a,b' });
    expect(keyed.sent).toEqual([
      'Topology',
      'CreateProcessInstance order-1',
      'CreateProcessInstance order-1',
      'CreateProcessInstance "a,b"',
    ]);

    const { client, sent } = clientOf(code);
    await expect(client.createProcessInstance({ bpmnProcessId: 'order' })).rejects.toMatchObject({ code });
    expect(sent).toEqual(['CreateProcessInstance']);
  },
);

it.each([
  ['ABORTED, unsent, unsent', 'UNAVAILABLE', false],
  ['unsent, UNAVAILABLE, unsent', 'UNAVAILABLE', false],
  ['DEADLINE_EXCEEDED, RESOURCE_EXHAUSTED, RESOURCE_EXHAUSTED', 'DEADLINE_EXCEEDED', false],
  ['ABORTED, UNAUTHENTICATED', 'UNAUTHENTICATED', false],
  ['unsent, unsent, unsent', 'UNAVAILABLE', true],
  ['RESOURCE_EXHAUSTED, unsent, unsent', 'UNAVAILABLE', true],
])('after the attempts %s, fails with %s and isUnsent: %s', async (attempts, code, isUnsent) => {
  const outcomes = attempts.split(', ');
  const unary = (name) => async () => {
    if (name === 'Topology') return markAcceptsIdempotencyKeys({});
    const outcome = outcomes.shift();
    throw new GatewayError(
      name,
      outcome === 'unsent' ? 'UNAVAILABLE' : outcome,
      'No',
      [],
      outcome === 'unsent',
    );
  };
  const retry = { maxAttempts: 3, backoff: () => 0 };
  const client = new GrevyClient({ transport: { unary, close: () => undefined }, environment: {}, retry });

  const error = await client.createProcessInstance(ORDER).catch((thrown) => thrown);

  expect(error).toMatchObject({ code, isUnsent });
  expect(error.message.includes('an earlier attempt may have taken effect')).toBe(!isUnsent);
});

it('retries a wait whose response is lost, but not one whose time is over', async () => {
  expect(await clientOf('ABORTED').client.createProcessInstanceWithResult(ORDER)).toMatchObject({
    processInstanceKey: '1',
  });
  const { client } = clientOf('DEADLINE_EXCEEDED', {
    description: 'Time out between gateway and broker: 5 ms',
  });
  await expect(client.createProcessInstanceWithResult(ORDER)).rejects.toMatchObject({
    code: 'DEADLINE_EXCEEDED',
  });
});

it.each([
  ['FAILED_PRECONDITION', async () => ({ grevyVersion: '1.5.0' })],
  ['INTERNAL', () => Promise.reject(new GatewayError('Topology', 'INTERNAL', 'Broken'))],
])('fails with %s, and sends no start, unless the server accepts keys', async (code, topology) => {
  const { client, sent } = clientOf('ABORTED', { topology });
  await expect(client.createProcessInstance(ORDER)).rejects.toMatchObject({
    call: 'CreateProcessInstance',
    code,
    isUnsent: true,
  });
  expect(sent).toEqual(['Topology']);
});

it('passes on an error of the application that ends the check of the server', async () => {
  const error = new TypeError('No token');
  const { client, sent } = clientOf('ABORTED', { topology: () => Promise.reject(error) });
  await expect(client.createProcessInstance(ORDER)).rejects.toBe(error);
  expect(sent).toEqual(['Topology']);
});

it.each(['', 'für', 'a\nb', 7])('rejects the key %j before it sends anything', async (idempotencyKey) => {
  const { client, sent } = clientOf('ABORTED');
  await expect(client.createProcessInstance({ ...ORDER, idempotencyKey })).rejects.toThrow(RangeError);
  expect(sent).toEqual([]);
});
