/** Describes the fields of a search index, and converts them to the `properties` of an Elasticsearch mapping. */

/**
 * How a field is indexed. A `disabled` field is stored but not searchable. `longKeyword` is for free text: a value above 8,191
 * characters is stored but not indexed, whereas with `keyword` the server would reject the document.
 */
export type IndexKind =
  | 'keyword'
  | 'longKeyword'
  | 'text'
  | 'long'
  | 'integer'
  | 'date'
  | 'boolean'
  | 'disabled'
  | 'object'
  | 'nested';

/** Maps the path of each field, such as `jobs.type`, to the way in which that field is indexed. */
export type IndexFields = ReadonlyMap<string, IndexKind>;

interface Property {
  type?: string;
  ignore_above?: number;
  enabled?: false;
  dynamic?: 'strict';
  properties?: Record<string, Property>;
}

const PROPERTIES: Readonly<Record<IndexKind, Property>> = {
  keyword: { type: 'keyword' },
  longKeyword: { type: 'keyword', ignore_above: 8191 },
  text: { type: 'text' },
  long: { type: 'long' },
  integer: { type: 'integer' },
  date: { type: 'date' },
  boolean: { type: 'boolean' },
  disabled: { enabled: false },
  object: {},
  nested: { type: 'nested', dynamic: 'strict' },
};

/**
 * Builds the map from field paths to their index kinds.
 * @param lists the space-separated field paths for each kind
 */
export function listedFields(lists: Readonly<Partial<Record<IndexKind, string>>>): IndexFields {
  return new Map(
    (Object.entries(lists) as [IndexKind, string][]).flatMap(([kind, paths]) =>
      paths
        .trim()
        .split(/\s+/)
        .map((path) => [path, kind] as const),
    ),
  );
}

/** Converts fields into mapping properties. Dotted paths become nested properties. */
export function propertiesOf(fields: IndexFields): Record<string, Property> {
  const root: Property = {};
  for (const [path, kind] of fields) {
    let property = root;
    for (const name of path.split('.')) property = (property.properties ??= {})[name] ??= {};
    Object.assign(property, PROPERTIES[kind]);
  }
  return root.properties ?? {};
}
