// A worker's schemas, failures and warning, with real validation libraries and the test engine.
import { GrevyClient } from '@grevy/client';
import { TestEngine } from '@grevy/testing';
import * as v from 'valibot';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { z } from 'zod';
import { modelToXml } from '@grevy/test-support/models/model-language';

const MODEL = modelToXml(`process order
  start: startEvent
  charge: serviceTask type=charge
  f1: start -> charge`);

let engine: TestEngine;
beforeEach(async () => {
  engine = await TestEngine.start();
  await engine.deploy({ name: 'order.bpmn', content: MODEL });
});
afterEach(async () => {
  vi.restoreAllMocks();
  await engine.close();
});

function handled(options: object, variables = {}) {
  engine.client.openWorker({ type: 'charge', pollIntervalMs: 1, onError: () => undefined, ...options });
  return engine.start('order', variables);
}

const retriesOfFailures = () =>
  engine.records.filter(({ intent }) => intent === 'FAILED').map(({ value }) => value.retries);
const double = (n: number) => n * 2;

describe.each([
  ['Zod', z.object({ total: z.number().transform(double) })],
  ['asynchronous Zod', z.object({ total: z.number().transform(async (n) => double(n)) })],
  ['Valibot', v.object({ total: v.pipe(v.number(), v.transform(double)) })],
  [
    'asynchronous Valibot',
    v.objectAsync({
      total: v.pipeAsync(
        v.number(),
        v.transformAsync(async (n) => double(n)),
      ),
    }),
  ],
])('a schema of %s', (_, schema) => {
  it('converts the input and the output', async () => {
    const handler = async (_job, { variables }) => ({ total: variables.total + 1 });
    const order = await handled({ input: schema, output: schema, autoComplete: true, handler }, { total: 5 });

    expect(order).toMatchObject({ state: 'completed', variables: { total: 22 } });
  });

  it('raises an incident for invalid input, without calling the handler', async () => {
    const handler = vi.fn();
    const order = await handled({ input: schema, handler }, { total: '5' });

    expect(order.incidents[0].errorMessage).toMatch(/^The input of the job is invalid: total: .*number.*$/);
    expect(retriesOfFailures()).toEqual([0]);
    expect(handler).not.toHaveBeenCalled();
  });

  it.each([
    ['returned', { autoComplete: true, handler: async () => ({ total: '5' }) }],
    ['missing', { autoComplete: true, handler: async () => undefined }],
    ['JSON text', { handler: (_job, { complete }) => complete('{"total":"5"}') }],
  ])('raises an incident for invalid output that is %s', async (_, options) => {
    const order = await handled({ output: schema, ...options });

    expect(order.incidents[0].errorMessage).toMatch(/^The output of the job is invalid: total: .+$/);
    expect(retriesOfFailures()).toEqual([0]);
  });
});

it.each(['input', 'output'])('retries a job whose %s validator throws', async (side) => {
  const schema = v.pipeAsync(
    v.any(),
    v.checkAsync(() => Promise.reject(new Error('database down'))),
  );
  const order = await handled({ [side]: schema, autoComplete: true, handler: async () => ({}) });

  expect(order.incidents[0].errorMessage).toContain('database down');
  expect(retriesOfFailures()).toEqual([2, 1, 0]);
});

it('rejects a function in place of a schema', () => {
  expect(() => handled({ input: z.object({}).parse })).toThrow('Expected input to be a Standard Schema');
});

it('has a context that can be destructured, and an instance result that is an object', async () => {
  await handled({
    handler: (_job, { variablesAs, complete }) => complete({ paid: variablesAs(({ total }) => total) }),
  });

  const response = await engine.client.createProcessInstanceWithResult({
    bpmnProcessId: 'order',
    variables: { total: 2n ** 60n },
  });

  expect(response.result).toEqual({ total: 2n ** 60n, paid: 2n ** 60n });
  expect(Object.keys(response)).not.toContain('result');
});

it('gives the value of a decision, or throws its failure', async () => {
  const content = `<definitions xmlns="https://www.omg.org/spec/DMN/20191111/MODEL/" id="d" name="d" namespace="n">
    <decision id="list" name="list"><literalExpression><text>[assert(n, n > 0)]</text></literalExpression></decision></definitions>`;
  await engine.deploy({ name: 'list.dmn', content });
  const evaluate = (n: number) => engine.client.evaluateDecision({ decisionId: 'list', variables: { n } });

  const failed = await evaluate(0);

  expect((await evaluate(1)).result).toEqual([1]);
  expect(() => failed.result).toThrow("decision 'list'");
});

const circular = new Error('again');
circular.cause = circular;
const zodError = z.object({ items: z.array(z.number('no number')) }).safeParse({ items: [''] }).error;

it.each([
  [
    new Error('outer', { cause: new TypeError('inner', { cause: 'root' }) }),
    'Error: outer\nCaused by: TypeError: inner\nCaused by: root',
  ],
  [
    new AggregateError([new Error('v6'), { v: 4 }], 'all'),
    'AggregateError: all\nCaused by: Error: v6\nCaused by: { v: 4 }',
  ],
  [circular, 'Error: again'],
  [{ code: 402, request: { apiKey: 's3cret' } }, '{ code: 402, request: { apiKey: *** } }'],
  [[Object.assign(Object.create(null), { a: 'b' })], '[{ a: "b" }]'],
  [new Response('', { status: 503 }), 'HTTP status 503'],
  [zodError, 'ZodError: items.0: no number'],
  [new Error('bad', { cause: zodError }), 'Error: bad\nCaused by: ZodError: items.0: no number'],
  [
    new v.ValiError(v.safeParse(v.object({ a: v.string('no string') }), { a: 1 }).issues),
    'ValiError: a: no string',
  ],
])('describes thrown value %# in the incident and in the error output', async (thrown, text) => {
  const printed = vi.spyOn(console, 'error').mockReturnValue();
  const withoutFrames = (message: string) => message.replace(/\n +at .*/g, '');

  const order = await handled({ handler: () => Promise.reject(thrown), onError: undefined });

  expect(withoutFrames(order.incidents[0].errorMessage)).toBe(text);
  expect(withoutFrames(printed.mock.calls[0][0])).toContain(text);
});

it.each([
  ['leaves its jobs open', 1, { handler: async () => ({ paid: true }) }],
  ['does so on purpose', 0, { handler: async () => undefined, warnIfUnreported: false }],
  ['does not await its report', 0, { handler: async (_job, { complete }) => void complete() }],
  [
    'uses another client',
    0,
    { handler: ({ key }) => new GrevyClient(engine.connection).completeJob({ jobKey: BigInt(key) }) },
  ],
])('a handler that %s gets %i warnings', async (_, count, options) => {
  const warn = vi.spyOn(console, 'warn').mockReturnValue();

  await handled(options);
  await engine.start('order');

  expect(warn.mock.calls).toEqual(
    Array(count).fill([expect.stringContaining("'charge' returned without ending job")]),
  );
});
