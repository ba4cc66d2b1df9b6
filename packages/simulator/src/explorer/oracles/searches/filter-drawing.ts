/**
 * Generates random filters from the schema of a search. Most operands come from the items, so that a filter matches some of them.
 */
import { adviceOnBound } from '@grevy/api';
import type { Json } from '../../product.js';
import { type JsonSchema, propertyOf, resolved } from '../../request-schema.js';
import { isList, type Item, itemIn, itemsIn, textIn } from './item.js';
import { pathsOf } from './variable-filters.js';

/** The filter fields that are never drawn, each with its reason. */
export const EXCUSED_FILTERS: Readonly<Record<string, string>> = {
  causeId: 'A cause is a heuristic over the message, and has no specification to compare with.',
  incidentCauseId: 'As causeId.',
  resolution: 'It is the length of the intervals in a time series, and no condition.',
};

const VARIABLE_FILTERS = ['variables', 'processInstanceVariables', 'localVariables'];
/** A fallback operand for filters, used when no real value is at hand. It is valid as a string, as a key and as JSON. */
const UNKNOWN = '7';
const ANY_DATE = '2026-01-01T00:00:00.000Z';

export class FilterDrawing {
  readonly #items: readonly Item[];
  readonly #random: () => number;

  /**
   * @param items the entities from which the random filters take their operands. An entity's `knownVariables`, if present, has
   * both current and outdated variable values.
   */
  constructor(items: readonly Item[], random: () => number) {
    this.#items = items;
    this.#random = random;
  }

  /** Generates a filter, which has at least one condition if the schema has any field. */
  filter(schema: JsonSchema): Item {
    const sample = this.#pick(this.#items) ?? {};
    const fields = Object.keys(schema.properties ?? {}).filter(
      (field) => !(field in EXCUSED_FILTERS) && !schema.required?.includes(field),
    );
    // Variable filters have the most complex rules, so they are chosen more often than other fields.
    const favored = fields.filter((field) => field === 'values' || VARIABLE_FILTERS.includes(field));
    const drawn = this.#some(3, () => this.#pick(favored.length > 0 && this.#chance(0.3) ? favored : fields));
    return Object.fromEntries(
      drawn.flatMap((field) =>
        field === undefined ? [] : [[field, this.#field(field, propertyOf(schema, field), sample)]],
      ),
    );
  }

  #field(field: string, schema: JsonSchema, sample: Item): Json {
    const ofList = resolved(schema.items);
    if (field === '$or') return this.#some(3, () => this.filter(ofList));
    if (field === 'metadata') return this.#metadata(schema, sample);
    if (field === 'values') return this.#some(2, () => this.#businessValue(ofList, sample));
    if (VARIABLE_FILTERS.includes(field)) return this.#some(2, () => this.#variable(ofList, sample));
    const known = () => this.#pick(valuesOf(this.#chance(0.7) ? sample : this.#pick(this.#items), field));
    if (schema.type === 'array') return this.#some(2, () => this.#condition(ofList, known));
    return this.#condition(schema, known);
  }

  #variable(schema: JsonSchema, sample: Item): Item {
    const { name = 'unknown', value = '1' } = this.#pick(itemsIn(sample['knownVariables'])) ?? {};
    const spelled = () => (/^-?\d+$/.test(textIn(value)) && this.#chance(0.2) ? `${textIn(value)}.0` : value);
    const unquoted = () => textIn(value).replace(/^"([a-z][\w-]*)"$/i, '$1');
    const operands = propertyOf(schema, 'value');
    if (this.#chance(0.2)) return { name, value: this.#condition(operands, unquoted, /^(?!\$like)/) };
    return { name, value: this.#condition(operands, spelled) };
  }

  #metadata({ additionalProperties }: JsonSchema, sample: Item): Item {
    const [name, value] = this.#pick(Object.entries(itemIn(sample['metadata']))) ?? ['unknown', 1];
    const operand = this.#chance(0.8) ? value : textIn(value);
    // Range operators are only used with numbers, because the oracle cannot order other metadata.
    const operators = typeof operand === 'number' ? /./ : /^(?!\$[gl]t)/;
    const schema = typeof additionalProperties === 'object' ? additionalProperties : {};
    return { [name]: this.#condition(schema, () => operand, operators) };
  }

  #businessValue(schema: JsonSchema, sample: Item): Item {
    const [path, text] = this.#pick(itemsIn(sample['knownVariables']).flatMap(pathsOf)) ?? ['unknown', '1'];
    const value = propertyOf(schema, 'value');
    // The API rejects some operators, so they are not generated: `$exists: false`, ranges whose bound is a value such as `true`,
    // and, in a filter without a path, everything except `$eq`, `$in` and `$like`.
    const operators = adviceOnBound(text) === undefined ? /^(?!\$exists)/ : /^(?!\$exists|\$[gl]t)/;
    if (this.#chance(0.7)) return { path, value: this.#condition(value, () => text, operators) };
    const label = this.#pick([...valuesOf(sample, 'tags'), ...valuesOf(sample, 'businessId'), text, text]);
    return { isDeep: this.#chance(0.5), value: this.#condition(value, () => label, /^\$(eq|in|like)$/) };
  }

  #condition(schema: JsonSchema, known: () => Json | undefined, allowed = /./): Json {
    const [plain = schema, withOperators] = schema.oneOf ?? [];
    const operand = () => this.#operand(resolved(plain), known());
    const operators = Object.keys(withOperators?.properties ?? {}).filter((name) => allowed.test(name));
    if (operators.length === 0 || this.#chance(0.3)) return operand();
    const entries = this.#some(2, (): [string, Json] => {
      const operator = this.#pick(operators) ?? '$eq';
      if (operator === '$exists') return [operator, this.#chance(0.5)];
      if (operator === '$like') return [operator, this.#pattern(textIn(operand()))];
      return [operator, operator === '$in' || operator === '$notIn' ? this.#some(3, operand) : operand()];
    });
    return Object.fromEntries(entries);
  }

  #operand(schema: JsonSchema, known: Json | undefined): Json {
    if (schema.type === 'boolean') return this.#chance(0.5);
    const step = this.#pick([0, 0, 0, -1, 1]) ?? 0;
    if (schema.enum !== undefined) {
      return (
        (step === 0 ? schema.enum.find((each) => each === known) : undefined) ?? this.#pick(schema.enum) ?? ''
      );
    }
    if (schema.type === 'integer') return (Number(known ?? 1) + step) | 0;
    if (schema.format === 'date-time')
      return new Date(Date.parse(textIn(known ?? ANY_DATE)) + step).toISOString();
    return known === undefined || this.#chance(0.05) ? UNKNOWN : known;
  }

  #pattern(text: string): string {
    const characters = Array.from(text.slice(0, 200), (character) => character.replace(/[*?\\]/, '\\$&'));
    const index = Math.floor(this.#random() * characters.length);
    const [before, after] = [characters.slice(0, index).join(''), characters.slice(index + 1).join('')];
    return (
      this.#pick([`${before}*`, `*${after}`, `${before}?${after}`, `*${characters[index] ?? ''}*`]) ?? '*'
    );
  }

  /** Generates between one and `most` values, usually just one. */
  #some<Value>(most: number, draw: () => Value): readonly Value[] {
    return Array.from({ length: 1 + Math.floor(this.#random() ** 2 * most) }, draw);
  }

  #pick<Value>(values: readonly Value[]): Value | undefined {
    return values[Math.floor(this.#random() * values.length)];
  }

  #chance(probability: number): boolean {
    return this.#random() < probability;
  }
}

/** The values of a field of the item, or of the related entities in its lists. */
function valuesOf(item: Item | undefined, field: string): readonly Json[] {
  const own = item?.[field];
  if (own !== undefined) return (isList(own) ? own : [own]).filter((value) => value !== null);
  return Object.values(item ?? {}).flatMap((each) =>
    itemsIn(each).flatMap((inner) => valuesOf(inner, field)),
  );
}
