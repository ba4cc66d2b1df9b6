// Goes through every string and list of every operation. Each is rejected above its maximum, and is served at its maximum.
import assert from 'node:assert';
import {
  MAX_CONTENT_LENGTH,
  MAX_LIST_ITEMS,
  MAX_TEXT_LENGTH,
  MAX_VALIDATION_ERRORS,
  Place,
} from '@grevy/api';
import { seededRandom } from '@grevy/runtime';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { bodyOfText } from '../src/http/request-body.js';
import { CHECK_MODELS_OPERATION } from '../src/mcp/tools/check-models.js';
import { OPERATIONS } from '../src/operations/operations.js';
import { orderScene } from './order-scene.js';
import { send } from '@grevy/test-support/rest/rest-calls';

const SEED = fc.readConfigureGlobal().seed ?? Date.now();
const KEY = '2251799813685251';
const FILLERS = ['a', 'a.', '*a', '*?', 'a ', '9', '\\', '[', '\ufdfa'];
const components = new Map();

interface Field {
  readonly path: string;
  readonly max: number;
  /** The smallest request in which the field has this length. */
  filled(length: number, filler: string): unknown;
}

const resolved = (shape) => (shape.$ref ? resolved(components.get(shape.$ref.split('/').at(-1))) : shape);

function smallest(given): unknown {
  const { type, properties, required = [], anyOf, oneOf = anyOf, ...shape } = resolved(given);
  if (oneOf) return smallest(oneOf[0]);
  if (type === 'object')
    return Object.fromEntries(required.map((name) => [name, smallest(properties[name])]));
  if (shape.format === 'date-time') return '2026-01-01T00:00:00Z';
  return shape.enum?.[0] ?? { string: shape.pattern ? KEY : 'order', array: [], boolean: true }[type] ?? 1;
}

function fieldsOf(given, path: string, around: (value: unknown) => unknown): Field[] {
  const { type, properties = {}, items, anyOf, oneOf = anyOf, ...shape } = resolved(given);
  if (oneOf) return oneOf.flatMap((each) => fieldsOf(each, path, around));
  if (type === 'string' && !shape.enum && !shape.format && !shape.pattern)
    return [
      {
        path,
        max: shape.maxLength ?? MAX_TEXT_LENGTH,
        filled: (length, filler) => around(''.padEnd(length, filler)),
      },
    ];
  if (type === 'array') {
    const filled = (length) => around(Array(length).fill(smallest(items)));
    return [
      { path, max: shape.maxItems ?? MAX_LIST_ITEMS, filled },
      ...fieldsOf(items, `${path}[0]`, (item) => around([item])),
    ];
  }
  return Object.entries(properties).flatMap(([name, each]) =>
    fieldsOf(each, path === '' ? name : `${path}.${name}`, (value) =>
      around({ ...smallest(given), [name]: value }),
    ),
  );
}

const fieldsIn = (operations) =>
  operations
    .filter(({ body }) => body.contentType === 'application/json')
    .flatMap((operation) =>
      fieldsOf(operation.body.shape(components), '', (body) => body).map((field) => ({
        operation,
        ...field,
      })),
    );

it('rejects each string and list by name above its maximum', async () => {
  // All filters share the schemas of their operators, so one field stands for the others.
  const nameOf = ({ operation, path, max }) => `${/\$(?!or).*/.exec(path) ?? operation.path + path} ${max}`;
  const fields = new Map(
    fieldsIn([...OPERATIONS, CHECK_MODELS_OPERATION]).map((each) => [nameOf(each), each]),
  );
  expect(fields.size).toBeGreaterThan(500);

  for (const { operation, path, max, filled } of fields.values()) {
    // The message size rejects such a body first.
    if (max === MAX_CONTENT_LENGTH) continue;
    const place = new Place('');
    await operation.body.read(bodyOfText(JSON.stringify(filled(max + 1, 'a'))), place);
    assert.ok(
      place.validationErrors.some(({ text }) => text?.startsWith(`${path} has ${max + 1} `)),
      `${operation.path}: ${path}`,
    );
  }
});

it(`serves fields at their maximum without a server error (seed ${SEED})`, async () => {
  const scene = await orderScene({ partitionCount: 2, maskedVariables: ['secret'] });
  await scene.start('order', JSON.stringify({ order: 'a'.repeat(1_000), secret: 'hunter2' }));
  const random = seededRandom(SEED);
  const pick = (list) => list[Math.floor(random() * list.length)];
  // The start of an import would put the server on hold.
  const byOperation = OPERATIONS.filter(({ path }) => !path.endsWith('/import/begin')).map((each) =>
    fieldsIn([each]),
  );

  for (const fields of byOperation.filter(({ length }) => length > 0)) {
    const { operation, path, max, filled } = pick(fields);
    const body = filled(Math.min(max, 1_000_000), pick(FILLERS));
    if (/^\/jobs\/activation$|\/next-step$|reply$/.test(operation.path)) body.requestTimeout = -1;
    const reply = await send(scene.server, operation.method, operation.path.replaceAll(/\{\w+\}/g, KEY), {
      body,
    });
    const detail = String(reply.body.detail).slice(0, 300);
    assert.ok(
      reply.status < 500 && !detail.includes(`at most ${max} are`),
      `${operation.path}: ${path}: ${detail}`,
    );
  }
}, 300_000);

it('limits nested lists together, the dots of a path, and the errors of one response', async () => {
  const { post } = await orderScene();
  const detailOf = async (filter: object) =>
    (await post('/process-instances/search', { filter })).body.detail;

  expect(await detailOf({ $or: Array(6).fill({ tags: Array(2_000).fill('a') }) })).toBe(
    'filter has 12000 comparisons, but at most 10000 are allowed.',
  );
  expect(await detailOf({ $or: Array(60).fill({ businessId: { $in: Array(2_000).fill('a') } }) })).toBe(
    'The lists of a request may have at most 100000 items together.',
  );
  expect(await detailOf({ values: [{ path: 'a.'.repeat(33), value: '1' }] })).toBe(
    'filter.values[0].path has 33 dots, but at most 32 are allowed.',
  );
  expect((await detailOf({ tags: Array(2_000).fill({}) })).split('. ')).toHaveLength(MAX_VALIDATION_ERRORS);
});
