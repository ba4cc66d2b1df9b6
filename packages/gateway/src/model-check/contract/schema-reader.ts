/**
 * Validates the JSON schemas in a contract file, and makes each of them self-contained. A `$ref` is looked up in the enclosing
 * schemas first, because Zod and Pydantic generate references relative to their own schema. It is then looked up from the root of
 * the file, as people write it by hand.
 */
import { similarNames, type JsonSchema, type Payload } from '@grevy/bpmn/data-flow';
import { messageOf } from '@grevy/protocol/message-of';
import { unescape } from 'node:querystring';
import { MAX_CONTRACT_DEPTH, MAX_CONTRACT_SCHEMAS } from '../../limits.js';
import { choice, isMapping, keyOf, type ContractSource, type Mapping, type Path } from './contract-source.js';

const TYPES = ['string', 'number', 'integer', 'boolean', 'null', 'object', 'array'];

/** The keywords of JSON Schema by the kind of their value. */
const KEYWORDS_BY_KIND = [
  ['schema', 'additionalProperties unevaluatedProperties propertyNames not if then else'],
  ['schema', 'items unevaluatedItems contains contentSchema'],
  ['schemas', 'anyOf oneOf allOf prefixItems'],
  ['named schemas', 'properties patternProperties dependentSchemas'],
  ['definitions', '$defs definitions'],
  ['reference', '$ref'],
  ['types', 'type'],
  ['names', 'required'],
  ['values', 'enum'],
  ['pattern', 'pattern'],
  ['number', 'minimum maximum exclusiveMinimum exclusiveMaximum multipleOf minLength maxLength'],
  ['number', 'minItems maxItems minContains maxContains minProperties maxProperties'],
  ['string', 'format title description $comment contentEncoding contentMediaType'],
  ['boolean', 'uniqueItems deprecated readOnly writeOnly nullable'],
  ['any', 'const default examples dependentRequired'],
  ['dropped', '$schema $id discriminator example'],
] as const;
const KEYWORDS = new Map(
  KEYWORDS_BY_KIND.flatMap(([kind, names]) => names.split(' ').map((name) => [name, kind] as const)),
);
/** Maps keywords of other schema languages, which JSON Schema would silently ignore, to the keywords to suggest instead. */
const FOREIGN_RULES = new Map(
  Object.entries({
    'min ge gte': "'minimum', 'minLength' or 'minItems'",
    'max le lte': "'maximum', 'maxLength' or 'maxItems'",
    'gt positive': "'exclusiveMinimum'",
    lt: "'exclusiveMaximum'",
    length: "'minLength' and 'maxLength'",
    'regex regexp matches': "'pattern'",
    'values choices': "'enum'",
    unique: "'uniqueItems'",
    mandatory: "'required'",
    dependencies: "'dependentRequired' or 'dependentSchemas'",
  }).flatMap(([names, meant]) => names.split(' ').map((name) => [name, meant] as const)),
);
/** The keywords for the lower and upper limit of each type. JSON Schema ignores a limit keyword that belongs to another type. */
const LIMITS_BY_TYPE = new Map<unknown, readonly string[]>([
  ['number', ['minimum', 'maximum']],
  ['integer', ['minimum', 'maximum']],
  ['string', ['minLength', 'maxLength']],
  ['array', ['minItems', 'maxItems']],
]);

export class SchemaReader {
  /** The targets of all `$ref`s. Every payload schema with references uses this object as its `$defs`. */
  readonly #definitions: Record<string, JsonSchema> = {};
  readonly #names = new Map<string, string>();
  readonly #unread: (readonly [name: string, path: Path])[] = [];
  #count = 0;

  constructor(private readonly source: ContractSource) {}

  payload(path: Path): Payload {
    const read = this.schema(path);
    const schema = typeof read === 'boolean' ? { additionalProperties: read } : read;
    if (![schema.type ?? 'object'].flat().includes('object'))
      this.source.report([...path, 'type'], "must be 'object', because its properties are the variables.");
    const hasReferences = JSON.stringify(schema).includes('"$ref"');
    return {
      line: this.source.lineOf(path),
      schema: hasReferences ? { ...schema, $defs: this.#definitions } : schema,
    };
  }

  schema(path: Path): JsonSchema {
    const schema = this.#schema(path);
    for (let next = this.#unread.pop(); next !== undefined; next = this.#unread.pop())
      this.#definitions[next[0]] = this.#schema(next[1]);
    return schema;
  }

  #schema(path: Path): JsonSchema {
    if (path.length > MAX_CONTRACT_DEPTH || ++this.#count > MAX_CONTRACT_SCHEMAS)
      throw new RangeError(
        `it has more than ${MAX_CONTRACT_DEPTH} levels or ${MAX_CONTRACT_SCHEMAS} schemas`,
      );
    const value = this.source.valueAt(path) ?? {};
    if (typeof value === 'boolean') return value;
    if (!isMapping(value)) {
      const type = TYPES.find((each) => each === value) ?? 'string';
      this.source.report(path, `must be a schema, such as { type: ${type} }.`);
      return true;
    }
    const entries = Object.keys(value).map((key) => [key, this.#keyword(key, value, path)] as const);
    const { nullable, ...schema } = Object.fromEntries(entries.filter(([, read]) => read !== undefined));
    // Convert OpenAPI 3.0's `nullable: true` to an alternative with the type `null`. This is skipped for the top-level schema of
    // a job's or message's variables, which as a whole are never null.
    const isPayload = path.length === rootLength(path) && KEYWORDS.get(path[0] ?? '') !== 'definitions';
    return nullable === true && !isPayload ? { anyOf: [schema, { type: 'null' }] } : schema;
  }

  /** Checks one keyword of a schema, and returns its normalized value, or undefined if the keyword is to be dropped. */
  #keyword(keyword: string, schema: Mapping, owner: Path): unknown {
    const { source } = this;
    const path = [...owner, keyword];
    const value = schema[keyword];
    const list: readonly unknown[] = Array.isArray(value) ? value : [];
    const kind = KEYWORDS.get(keyword);
    switch (kind) {
      case 'schema':
        return this.#schema(path);
      case 'schemas':
        if (!Array.isArray(value)) source.report(path, 'must be a list of schemas.');
        return list.length === 0 ? undefined : list.map((_, at) => this.#schema([...path, String(at)]));
      case 'named schemas':
        return Object.fromEntries(source.keysAt(path).map((name) => [name, this.#schema([...path, name])]));
      case 'definitions':
        return source.keysAt(path).forEach((name) => this.#define([...path, name]));
      case 'reference':
        return this.#reference(value, owner);
      case 'types': {
        // In `type: [string, null]`, YAML parses `null` as the null value and not as a string, so convert it back to the type's
        // name.
        const types = [value].flat().map((type) => (typeof type === 'string' ? type : JSON.stringify(type)));
        for (const type of types.filter((each) => !TYPES.includes(each)))
          source.report(path, `is '${type}', which is no type. ${choice(type, TYPES)}`);
        return Array.isArray(value) ? types : types[0];
      }
      case 'names':
        if (!Array.isArray(value)) source.report(path, "must be a list of names, beside 'properties'.");
        return this.#required(list.map(String), schema, path);
      case 'values':
        if (list.length === 0) source.report(path, 'must be a list of at least one value.');
        this.#checkOptions(list, schema, path);
        return value;
      case 'pattern':
        try {
          RegExp(String(value));
        } catch (error) {
          source.report(path, `cannot be read: ${messageOf(error)}.`);
        }
        return String(value);
      case 'number':
      case 'string':
      case 'boolean':
        if (value === null && kind === 'string') return undefined;
        if (keyword === 'format' && /^date_?time$/i.test(String(value)))
          source.report(path, "is unknown, so nothing would check it. Did you mean 'date-time'?");
        if (typeof value !== kind) source.report(path, `must be a ${kind}.`);
        else this.#checkLimit(keyword, schema, path);
        return value;
      case 'any':
        if (keyword === 'const') this.#checkOptions([value], schema, path);
        return value;
      case 'dropped':
        return undefined;
      case undefined:
        return this.#checkUnknown(keyword, value, path);
    }
  }

  /**
   * Warns if an `enum` or `const` value does not match `type`, as when YAML reads an unquoted `404` as a number. Null is allowed,
   * because generators list it along with `nullable`.
   */
  #checkOptions(options: readonly unknown[], { type }: Mapping, path: Path): void {
    if (type === undefined) return;
    const types: readonly unknown[] = [type].flat();
    const fits = (option: unknown): boolean =>
      typeof option === 'object' ||
      types.includes(typeof option) ||
      (types.includes('integer') && Number.isInteger(option));
    const wrong = options.find((option) => !fits(option));
    if (wrong === undefined) return;
    const advice = types.includes('string') ? 'Put it in quotes' : 'Correct it';
    this.source.warn(
      path,
      `has the ${typeof wrong} ${JSON.stringify(wrong)}, which its 'type' does not allow. ${advice}, or change the type.`,
    );
  }

  #checkLimit(keyword: string, schema: Mapping, path: Path): void {
    // Schema generators describe an `int64` as a string with a `format`, and give it numeric limits. Do not warn about those
    // limits.
    if (schema['type'] === 'string' && 'format' in schema) return;
    const limits = [schema['type']].flat().flatMap((type) => LIMITS_BY_TYPE.get(type) ?? []);
    const side = [...LIMITS_BY_TYPE.values()].find((pair) => pair.includes(keyword))?.indexOf(keyword);
    if (side !== undefined && limits.length > 0 && !limits.includes(keyword))
      this.source.report(path, `has no effect on this type. Did you mean '${limits[side]}'?`);
  }

  /**
   * Reports an unknown key only if it looks like a mistaken keyword or a misplaced property, because generators add metadata
   * under arbitrary keys.
   */
  #checkUnknown(key: string, value: unknown, path: Path): void {
    if (key.startsWith('x-')) return;
    const [meant] = similarNames(key, KEYWORDS);
    const report = (advice: string): void =>
      this.source.report(path, `is no keyword of JSON Schema. ${advice}`);
    if (FOREIGN_RULES.has(key)) report(`Did you mean ${FOREIGN_RULES.get(key)}?`);
    else if (meant !== undefined) report(`Did you mean '${meant.name}'?`);
    else if (
      isMapping(value) ? Object.keys(value).some((each) => KEYWORDS.has(each)) : TYPES.includes(String(value))
    )
      report("Variables and fields belong under 'properties'.");
  }

  #required(names: readonly string[], { properties, allOf, $ref }: Mapping, path: Path): readonly string[] {
    const declared = new Set(isMapping(properties) && !allOf && !$ref ? Object.keys(properties) : []);
    for (const name of names.filter((each) => !declared.has(each))) {
      const [meant] = similarNames(name, declared);
      if (meant !== undefined)
        this.source.report(path, `has '${name}', which is no property. Did you mean '${meant.name}'?`);
    }
    return [...new Set(names)];
  }

  #reference(reference: unknown, owner: Path): string | undefined {
    const path = [...owner, '$ref'];
    if (typeof reference !== 'string' || !/^#(?:\/|$)/.test(reference)) {
      this.source.report(path, "must point into this file and be in quotes, as in '#/$defs/Order'.");
      return undefined;
    }
    const target = this.#targetOf(reference, owner);
    if (target === undefined) this.source.report(path, `points to '${reference}', which does not exist.`);
    else if (keyOf(target) === keyOf(owner)) this.source.report(path, 'points to itself.');
    return target && `#/$defs/${this.#define(target)}`;
  }

  #targetOf(reference: string, owner: Path): Path | undefined {
    const exists = (path: Path): boolean => this.source.valueAt(path) !== undefined;
    const around = [...owner.map((_, outer) => owner.slice(0, owner.length - outer)), []];
    const pointer = unescape(reference)
      .split('/')
      .slice(1)
      .map((key) => key.replaceAll('~1', '/').replaceAll('~0', '~'));
    const root =
      around.find((path) => path.length === rootLength(owner) || exists([...path, '$schema'])) ?? [];
    const bases = KEYWORDS.get(pointer[0] ?? '') === 'definitions' ? around : [root, []];
    return bases.map((base) => [...base, ...pointer]).find(exists);
  }

  #define(path: Path): string {
    const known = this.#names.get(keyOf(path));
    if (known !== undefined) return known;
    const name = `${path.at(-1)?.replace(/\W/g, '')}-${this.#names.size}`;
    this.#names.set(keyOf(path), name);
    this.#unread.push([name, path]);
    return name;
  }
}

/** Returns how many leading segments of a path in the contract lead to the top-level schema, such as 2 for `messages.NAME`. */
function rootLength([section, , part]: Path): number {
  if (section === 'jobs') return part === 'throws' ? 4 : 3;
  return section === 'processes' ? 3 : 2;
}
