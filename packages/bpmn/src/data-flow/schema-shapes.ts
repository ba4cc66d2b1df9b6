/**
 * Converts the JSON schemas of a contract to shapes, the static types of the data-flow analysis. Constraints such as `minimum`
 * and `pattern` are ignored.
 */
import type { Budget } from './budget.js';
import {
  referencedSchema,
  type JsonSchema,
  type Payload,
  type SchemaObject,
  type SchemaType,
} from './contract.js';
import type { JsonValue } from './literals.js';
import {
  listOf,
  measured,
  NEVER,
  NO_VARIABLES,
  NULL,
  NUMBER,
  scalar,
  stringLiteral,
  UNKNOWN,
  type Field,
  type ObjectShape,
  type Shape,
} from './shape.js';

/**
 * The shape of an object schema without properties. As the schema of a variable, it allows any fields. As the schema of a whole
 * payload, it declares no variables.
 */
const ANY_OBJECT: ObjectShape = { fields: new Map(), extent: 'partial', others: UNKNOWN };

export class SchemaShapes {
  readonly #shapes = new Map<SchemaObject, Shape>();

  constructor(private readonly budget: Budget) {}

  variablesOf(payload: Payload): ObjectShape {
    const { object } = this.#shapeOf(payload.schema, payload, 'object');
    return object === ANY_OBJECT ? NO_VARIABLES : (object ?? ANY_OBJECT);
  }

  /**
   * Converts a JSON schema to a shape (a static type). Where the schema refers to itself, the inner occurrence is unknown at
   * first. The schema is therefore converted twice, which resolves one level of the recursion.
   */
  #shapeOf(schema: JsonSchema, payload: Payload, defaultType?: SchemaType): Shape {
    if (typeof schema === 'boolean') return schema ? UNKNOWN : NEVER;
    if (!this.#shapes.has(schema)) {
      this.#shapes.set(schema, UNKNOWN);
      for (let round = 0; round < 2; round++)
        this.#shapes.set(schema, this.#convert(schema, payload, defaultType));
    }
    return this.#shapes.get(schema) ?? UNKNOWN;
  }

  #convert(schema: JsonSchema, payload: Payload, defaultType?: SchemaType): Shape {
    if (typeof schema === 'boolean') return this.#shapeOf(schema, payload);
    const convert = (inner: JsonSchema): Shape => this.#convert(inner, payload);
    const { $ref, anyOf, oneOf, allOf = [] } = schema;
    const values = schema.const === undefined ? schema.enum : [schema.const];
    const types = [schema.type ?? impliedType(schema) ?? defaultType ?? []].flat();
    return this.budget.nested(() =>
      [
        values?.map(shapeOfValue) ?? types.map((type) => this.#ofType(type, schema, convert)),
        $ref === undefined ? [] : [this.#shapeOf(referencedSchema(payload, $ref), payload)],
        anyOf?.map(convert) ?? [],
        oneOf?.map(convert) ?? [],
        ...allOf.map((part) => [convert(part)]),
      ]
        .filter((alternatives) => alternatives.length > 0)
        .map((alternatives) => this.#either(alternatives))
        .reduce(intersection, UNKNOWN),
    );
  }

  #ofType(type: SchemaType, schema: SchemaObject, convert: (schema: JsonSchema) => Shape): Shape {
    if (type === 'integer') return { ...NUMBER, isInteger: true };
    if (type === 'array') {
      const { prefixItems = [], items = prefixItems.length === 0 } = schema;
      return listOf(this.#either([...prefixItems, ...(items === false ? [] : [items])].map(convert)));
    }
    if (type === 'string') return { ...scalar(type), format: schema['format'] };
    if (type !== 'object') return scalar(type);
    if (impliedType(schema) !== 'object') return { ...NEVER, object: ANY_OBJECT };
    const { properties = {}, additionalProperties = false, patternProperties = {} } = schema;
    const further = [additionalProperties, ...Object.values(patternProperties)].filter(Boolean);
    const others = further.length === 0 ? undefined : this.#either(further.map(convert));
    const fields = new Map<string, Field>(
      schema.required?.map((name) => [name, { shape: others ?? UNKNOWN }]),
    );
    for (const [name, property] of Object.entries(properties)) {
      const isOptional = !fields.has(name);
      fields.set(name, { shape: convert(property), isOptional, isDeclaredOptional: isOptional });
    }
    return measured({ ...NEVER, object: { fields, extent: others ? 'partial' : 'whole', others } });
  }

  #either(alternatives: readonly Shape[]): Shape {
    const shape = this.budget.union(alternatives);
    const variants = alternatives.flatMap(({ object }) => object?.variants ?? object ?? []);
    return shape.object && variants.length > 1
      ? measured({ ...shape, object: { ...shape.object, variants } })
      : shape;
  }
}

function impliedType(schema: SchemaObject): SchemaType | undefined {
  const { properties, required, additionalProperties, patternProperties, items, prefixItems } = schema;
  if ((properties ?? required ?? additionalProperties ?? patternProperties) !== undefined) return 'object';
  return (items ?? prefixItems) === undefined ? undefined : 'array';
}

function shapeOfValue(value: JsonValue): Shape {
  if (typeof value === 'string') return stringLiteral(value);
  if (typeof value === 'object') return value === null ? NULL : UNKNOWN;
  return {
    ...scalar(typeof value === 'number' ? 'number' : 'boolean'),
    constants: new Set([value]),
    isInteger: Number.isInteger(value),
  };
}

/** Intersects two shapes. For two objects, the result has the fields of both. Otherwise, it is the more detailed shape. */
function intersection(one: Shape, other: Shape): Shape {
  if (one.scalars.has('unknown') || one.object === ANY_OBJECT) return other;
  if (other.scalars.has('unknown') || other.object === ANY_OBJECT) return one;
  if (!one.object || !other.object) return other.strings.size > 0 || other.size > one.size ? other : one;
  const fields = new Map(one.object.fields);
  for (const [name, field] of other.object.fields) {
    const known = fields.get(name);
    const stricter = known === undefined || known.isOptional === true ? field : known;
    fields.set(name, { ...stricter, shape: intersection(known?.shape ?? UNKNOWN, field.shape) });
  }
  const others = one.object.others ?? other.object.others;
  return measured({ ...NEVER, object: { fields, extent: others ? 'partial' : 'whole', others } });
}
