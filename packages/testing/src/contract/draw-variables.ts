/**
 * Generates random variables from a contract's schema. The generator does not meet every constraint, so its results are
 * validated.
 */
import type { SchemaObject } from '@grevy/bpmn/data-flow';
import type { JsonObject, JsonValue } from '@grevy/client';
import { pathOfPointer } from '@grevy/forms';
import { messageOf } from '@grevy/protocol/message-of';
import type { GenerateSyncOptions, JsonSchema } from 'json-schema-faker';
import { MAX_DRAW_ATTEMPTS, MAX_DRAWN_DEPTH } from '../limits.js';
import { pick, type Random } from '../simulation/values/domain.js';
import { generateSync } from './schema-libraries.js';
import { violationOf } from './validation.js';

/**
 * The JSON Schema keywords that list the allowed values or describe nested values. If a schema has one of them, its value is
 * always generated from the schema. A value suggested by the caller would override those keywords.
 */
const STRUCTURE = ['enum', 'const', 'properties', 'items', 'prefixItems', 'anyOf', 'oneOf', 'allOf', '$ref'];

/**
 * The maximum lengths, picked at random, for lists whose schema sets no limit. The occasional long list satisfies conditions that
 * count items.
 */
const LIST_LENGTHS = [2, 2, 3, 12];

type Suggest = (path: readonly string[]) => JsonValue | undefined;

export function drawVariables(schema: SchemaObject, random: Random, suggest: Suggest): JsonObject {
  let violation: string | undefined;
  for (let attempt = 0; attempt < MAX_DRAW_ATTEMPTS; attempt++) {
    try {
      // Later attempts use no suggestions, because values that are valid alone may be invalid together, as with `uniqueItems`.
      const variables = drawOnce(schema, random, attempt < MAX_DRAW_ATTEMPTS / 2 ? suggest : () => undefined);
      violation = violationOf(schema, variables);
      if (violation === undefined) return variables as JsonObject;
    } catch (error) {
      violation = messageOf(error);
    }
  }
  throw new RangeError(
    `No valid values were found: ${violation}. Check the field's schema, or give it 'examples'.`,
  );
}

function drawOnce(schema: SchemaObject, random: Random, suggest: Suggest): unknown {
  return generate({ ...schema, type: 'object' }, random, {
    maxDepth: MAX_DRAWN_DEPTH,
    maxDefaultItems: pick(LIST_LENGTHS, random) ?? 0,
    outputTransform: (drawn, given, pointer) => {
      if (pointer === '' || pointer === '/') return drawn;
      const field = { ...(typeof given === 'object' && given), $defs: schema.$defs ?? {} } as SchemaObject;
      for (const candidate of candidates(field, drawn, suggest(pathOfPointer(pointer)), random))
        if (candidate !== undefined && violationOf(field, candidate) === undefined) return candidate;
      return drawn;
    },
  });
}

/** Yields the candidate values for one field, in order of preference. */
function* candidates(
  field: SchemaObject,
  drawn: unknown,
  suggested: unknown,
  random: Random,
): Iterable<unknown> {
  const hasStructure = STRUCTURE.some((keyword) => keyword in field);
  const isDeclaredNull = drawn === null && field.type !== undefined;
  if (!hasStructure && !isDeclaredNull) yield suggested;
  if (!hasStructure && typeof drawn === 'number') yield Math.round(drawn);
  yield drawn;
  yield* [field['examples']].flat();
  // Also try values near the schema's minimum or maximum. The random generator ignores a lone minimum or maximum that lies
  // outside its default range.
  const bound =
    field['minimum'] ?? field['exclusiveMinimum'] ?? field['maximum'] ?? field['exclusiveMaximum'];
  const step = Number(field['multipleOf'] ?? 1);
  if (typeof bound === 'number') yield* [0, 1, -1].map((steps) => (Math.round(bound / step) + steps) * step);
  // If a field has both a format and a pattern, the generator follows only the format, so also try without the format.
  if ('pattern' in field) yield generate({ ...field, format: undefined }, random);
}

function generate(schema: SchemaObject, random: Random, options?: GenerateSyncOptions): unknown {
  return generateSync(schema as JsonSchema, { seed: Math.floor(random() * 2 ** 31), ...options });
}
