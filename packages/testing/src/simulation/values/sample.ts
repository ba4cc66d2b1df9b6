/** Generates sample variables for display, with one plausible value for each name that a form or a decision reads. */
import type { JsonObject, JsonValue } from '@grevy/client';
import { seededRandom } from '@grevy/runtime';
import { pick, type Domain, type Random, type ValueType } from './domain.js';

/** The number of candidate sets of sample variables that are generated. The set with the best score is used. */
const CANDIDATES = 60;
const MAX_DEPTH = 8;

export interface SampleRules {
  /** Today's date, such as `2026-12-31`. */
  readonly today: string;
  /**
   * The allowed values for these variables, which override what expressions suggest. A variable with an empty list is omitted.
   */
  readonly allowed: ReadonlyMap<Domain, readonly JsonValue[]>;
  /** The names that are not variables, and so get no value. */
  readonly omittedNames: ReadonlySet<string>;
  /** Rates a candidate set of variables. The first candidate with the highest score is used. */
  score(variables: JsonObject): number;
}

export function sampleOf(variables: Domain, rules: SampleRules): JsonObject {
  let best = { sample: {}, score: -Infinity };
  for (let seed = 0; seed < CANDIDATES; seed++) {
    const sample = objectOf(variables, rules, seed === 0 ? () => 0 : seededRandom(seed), 0);
    const score = rules.score(sample);
    if (score > best.score) best = { sample, score };
  }
  return best.sample;
}

/** Returns a sample string for a name, such as `Sample customer name` for `customerName`. */
export function sampleText(name: string): string {
  const words = name.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2').replace(/[_-]+/g, ' ');
  return `Sample ${words.toLowerCase()}`;
}

function objectOf(domain: Domain, rules: SampleRules, random: Random, depth: number): JsonObject {
  const entries = domain.fieldNames
    .filter((name) => !rules.omittedNames.has(name))
    .flatMap((name) => {
      const value = valueOf(domain.field(name), name, rules, random, depth + 1);
      return value === undefined ? [] : [[name, value] as const];
    });
  return Object.fromEntries(entries);
}

function valueOf(
  domain: Domain,
  name: string,
  rules: SampleRules,
  random: Random,
  depth: number,
): JsonValue | undefined {
  if (depth > MAX_DEPTH) return null;
  const allowed = rules.allowed.get(domain);
  if (allowed !== undefined) return pick(allowed, random);
  if (domain.isList) {
    // Deeply nested lists get only one item, because the number of items would otherwise double with each level.
    const items = depth <= 2 ? [0, 1] : [0];
    return items.map(() => valueOf(domain.item, name, rules, random, depth + 1) ?? null);
  }
  if (domain.fieldNames.some((field) => !rules.omittedNames.has(field)))
    return objectOf(domain, rules, random, depth);
  const compared = domain.values.filter((value) => value !== null);
  return pick(compared, random) ?? typicalValue(domain.expectedType ?? typeOfName(name), name, rules.today);
}

function typeOfName(name: string): ValueType {
  if (/(amount|total|price|quantity|number|score|^count)$/i.test(name)) return 'number';
  return /^(date|day$)|(Date|Day|_date)$/.test(name) ? 'date' : 'string';
}

function typicalValue(type: ValueType, name: string, today: string): JsonValue {
  const values: Record<ValueType, JsonValue> = {
    boolean: true,
    number: 42,
    string: /e-?mail$/i.test(name) ? 'ana@example.com' : sampleText(name),
    digits: '42',
    duration: 'PT1H',
    date: today,
    'date and time': `${today}T12:00:00Z`,
    cycle: 'R2/PT1H',
  };
  return values[type];
}
