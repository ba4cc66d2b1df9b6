// A simulation draws variables and errors from the contract.
import assert from 'node:assert';
import { join } from 'node:path';
import { seededRandom } from '@grevy/runtime';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { Ajv2020 } from 'ajv/dist/2020.js';
import addFormats from 'ajv-formats';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { drawVariables } from '../src/contract/draw-variables.js';
import { loadContract, repeatPath, simulate } from '../src/simulation/index.js';
import { folderWith } from './support/folder.js';

const objectOf = (properties, required = Object.keys(properties)) => ({
  type: 'object',
  properties,
  required,
});
const $defs = { tree: objectOf({ children: { type: 'array', items: { $ref: '#/$defs/tree' } } }) };
const { schema: anySchema } = fc.letrec((tie) => ({
  schema: fc.oneof(
    { maxDepth: 3 },
    fc.constantFrom(
      {},
      { type: ['boolean', 'null'] },
      { enum: ['a', 1, null] },
      { type: 'string', minLength: 30 },
      { type: 'string', pattern: '^[A-Z]{2}-\\d{4}$' },
      { type: 'string', pattern: '^(?=.*7)(?=.*_)\\w{3}$', examples: ['a_7'] },
      { type: 'number', multipleOf: 0.25, exclusiveMinimum: 0 },
      { type: 'array', uniqueItems: true, minItems: 3, items: { type: 'integer' } },
      { $ref: '#/$defs/tree' },
      ...['date', 'date-time', 'duration', 'email', 'uuid', 'uri'].map((format) => ({
        type: 'string',
        format,
      })),
    ),
    fc
      .tuple(
        fc.constantFrom('number', 'integer'),
        fc.constantFrom('minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum'),
        fc.integer(),
      )
      .map(([type, keyword, bound]) => ({ type, [keyword]: bound })),
    fc.record({ type: fc.constant('array'), items: tie('schema'), minItems: fc.nat(4) }),
    fc.record({ anyOf: fc.tuple(tie('schema'), tie('schema')) }),
    fc
      .record({ a: tie('schema'), 'b/c': tie('schema') })
      .map((properties) => ({ ...objectOf(properties, ['a']), additionalProperties: false })),
  ),
}));

it(
  'draws valid values whatever the model suggests, and the same ones for the same seed',
  { tags: 'long' },
  async () => {
    const ajv = addFormats(new Ajv2020({ strict: false }));
    await fc.assert(
      fc.property(
        anySchema,
        fc.nat(),
        fc.constantFrom(undefined, 7, 'a', null, [1]),
        (value, seed, suggested) => {
          const schema = { ...objectOf({ value }), $defs };
          const draw = () => drawVariables(schema, seededRandom(seed), () => suggested);

          const variables = draw();

          assert.ok(ajv.validate(schema, variables), ajv.errorsText());
          assert.deepStrictEqual(draw(), variables);
        },
      ),
      { numRuns: 150 },
    );
  },
);

/** No flow takes a total of exactly 100. */
const GAP = modelToXml(`process order
  start: startEvent
  charge: serviceTask type=charge-card
  size: exclusiveGateway
  end: endEvent
  f1: start -> charge
  f2: charge -> size
  f3: size -> end if "=total > 100"
  f4: size -> end if "=total < 100"`);
const FILES = [{ name: 'order.bpmn', content: Buffer.from(GAP) }];

async function contractWith(start, jobs = {}) {
  const folder = await folderWith({
    'contract.json': JSON.stringify({ processes: { order: { start } }, jobs }),
  });
  return loadContract([join(folder, 'order.bpmn')]);
}

const LARGE = { total: { type: 'number', minimum: 101 } };

tableTest([
  ['a boundary that the contract allows', objectOf({ total: { type: 'number' } }), {}, [/no flow to take/]],
  ['nothing that the contract excludes', objectOf(LARGE), {}, []],
  ['an optional variable', objectOf(LARGE, []), {}, [/'size'/]],
  [
    'a declared error that nothing catches',
    objectOf(LARGE),
    { 'charge-card': { throws: { LOST: {} } } },
    [/LOST/],
  ],
  [
    'a schema without values',
    objectOf({ total: { type: 'string', enum: [1] } }),
    {},
    [/contract.json:1: .*'total'/],
  ],
])('finds %s', async (_, start, jobs, messages) => {
  const { findings } = simulate(FILES, { paths: 40, contract: await contractWith(start, jobs) });

  expect(findings.map(({ message }) => message)).toEqual(messages.map((each) => expect.stringMatching(each)));
});

it('lets each writer send only its own variables', async () => {
  const contract = await contractWith(objectOf({ total: { const: 5 } }), {
    'charge-card': { returns: objectOf({ receipt: { const: 'R' } }) },
  });

  const { steps } = repeatPath(FILES, 1, { contract });

  expect(steps.map(({ variables }) => variables)).toEqual(['{"total":5}', '{"receipt":"R"}']);
});
