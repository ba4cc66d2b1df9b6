/**
 * Derives a tool's input schema from its operation. A language model reads every schema in every conversation, so repeated parts
 * are left out. The schemas have no references and no top-level alternatives, which model providers reject.
 */
import { type Components, object } from '@grevy/api';
import { DEFAULT_TOOL_PAGE_ITEMS } from '../limits.js';
import type { Operation } from '../operation.js';

/** The keywords that the schemas of the API use for their structure. */
interface Structure {
  readonly [keyword: string]: unknown;
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Structure>>;
  readonly required?: readonly string[];
  readonly items?: Structure;
  readonly oneOf?: readonly Structure[];
}

const OMITTED_KEYWORDS = [
  'description',
  'pattern',
  'minLength',
  'maxLength',
  'maxItems',
  'additionalProperties',
];

/** Short schemas for the properties that all searches share. */
const SHORT_FORMS: Readonly<Record<string, Structure>> = {
  $or: { type: 'array', items: { type: 'object' }, description: 'Filters of which one must match' },
  page: {
    type: 'object',
    properties: {
      limit: { type: 'integer', default: DEFAULT_TOOL_PAGE_ITEMS },
      after: { type: 'string', description: 'endCursor of the previous page' },
    },
  },
};

export function inputSchemaOf(
  { pathParameters, queryParameters, body }: Operation,
  moreProperties?: Structure['properties'],
): Readonly<Record<string, unknown>> {
  const components: Components = new Map();
  const parameters: Structure = object({ ...pathParameters, ...queryParameters }).shape(components);
  const { properties, required = [] } = merged(body.shape(components), components);
  const allRequired = [...(parameters.required ?? []), ...required];
  return shortened(
    {
      type: 'object',
      properties: { ...parameters.properties, ...properties, ...moreProperties },
      ...(allRequired.length === 0 ? {} : { required: allRequired }),
    },
    components,
  );
}

/**
 * If a request body has alternative schemas (`oneOf`), merges them into one object schema with all their properties. The REST
 * operation still checks whether the given properties may be combined.
 */
function merged(body: Structure, components: Components): Structure {
  const shape = resolved(body, components);
  if (shape.oneOf === undefined) return shape;
  const properties = shape.oneOf.flatMap((each) =>
    Object.entries(resolved(each, components).properties ?? {}),
  );
  return { properties: Object.fromEntries(properties) };
}

function shortened(given: Structure, components: Components): Structure {
  const { properties, items, oneOf, ...keywords } = resolved(given, components);
  const shorten = (shape: Structure): Structure => shortened(shape, components);
  // The schema of a filter's comparison (`$eq`, `$in` and so on) is shortened to `{ type: 'object' }`. The description of each
  // search tool already lists these operators once for all fields.
  if (oneOf !== undefined) {
    return {
      anyOf: oneOf.map((each) =>
        each.properties?.['$eq'] === undefined ? shorten(each) : { type: 'object' },
      ),
    };
  }
  const kept = Object.entries(keywords).filter(
    ([keyword]) =>
      !OMITTED_KEYWORDS.includes(keyword) && !(keyword === 'format' && keywords['type'] === 'integer'),
  );
  const members = Object.entries(properties ?? {}).map(
    ([name, shape]) => [name, SHORT_FORMS[name] ?? shorten(shape)] as const,
  );
  return {
    ...Object.fromEntries(kept),
    ...(properties === undefined ? {} : { properties: Object.fromEntries(members) }),
    ...(items === undefined ? {} : { items: shorten(items) }),
  };
}

function resolved({ $ref, ...rest }: Structure, components: Components): Structure {
  if ($ref === undefined) return rest;
  return { ...resolved(components.get($ref.slice($ref.lastIndexOf('/') + 1)) ?? {}, components), ...rest };
}
