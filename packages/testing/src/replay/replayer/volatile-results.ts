/**
 * Some results may differ in a replay, because their element reads the clock, a random number, a key or the acting user (ADR
 * 219). If a field of such a result differs, the instance is replayed again with other random numbers and a shifted clock. If the
 * field does not change with these, the difference is real, and is reported.
 */
import { elementsOf, membersOf, type AnyRecord } from '@grevy/protocol';
import { DUE_DATE_TOLERANCE_MS } from '../../limits.js';
import { clipped, comparedValueOf, isSameJson, jsonTypeOf, subjectOf } from './compared-events.js';
import { NotRepeatable, type Difference, type NotCompared } from './outcome.js';
import type { VolatileElement } from './volatile-elements.js';

export interface Probe {
  readonly clockShiftMs?: number;
  readonly random?: number;
}

export interface VolatileResult {
  readonly element: VolatileElement;
  /** The JSON that the replay has computed. */
  readonly own: string;
  /**
   * The difference between the replayed and the recorded value, or undefined if they match. It is not reported if the clock or
   * random numbers turn out to explain it.
   */
  readonly difference: Difference | undefined;
}

/** The replay's nondeterministic results, keyed by the recorded event. */
export type VolatileResults = ReadonlyMap<AnyRecord, VolatileResult>;

/**
 * How far the clock is shifted in the extra replays that find clock-dependent results. The shift is not a whole number of
 * seconds, so that the milliseconds change too.
 */
const CLOCK_SHIFT_MS = DUE_DATE_TOLERANCE_MS - 623;
const CLOCK_PROBES: readonly Probe[] = [{ clockShiftMs: -CLOCK_SHIFT_MS }, { clockShiftMs: CLOCK_SHIFT_MS }];
const RANDOM_PROBES: readonly Probe[] = [0, 1 - Number.EPSILON, 0.25, 0.5, 0.75].map((random) => ({
  random,
}));

/** Stands for the value of a field that does not exist. */
const ABSENT = '';

/**
 * Compares the results that depend on the clock or on random numbers with the recorded ones. Returns the first real difference,
 * or else the fields that could not be compared.
 * @throws NotRepeatable if a replay with another clock or other random numbers does not get as far as a differing result
 */
export function compareResults(
  results: VolatileResults,
  replayWith: (probe: Probe) => VolatileResults,
  hasActors: boolean,
): Difference | NotCompared[] {
  const probedResults = memoized(replayWith);
  const notCompared: NotCompared[] = [];
  for (const [event, { element, own, difference }] of results) {
    if (difference === undefined) continue;
    const { place } = difference;
    const [recordedFields, ownFields] = [fieldsOf(comparedValueOf(event) ?? ABSENT), fieldsOf(own)];
    const probedFields = memoized((probe) => {
      const result = probedResults(probe).get(event);
      return result && fieldsOf(result.own);
    });
    const mayNamePerson =
      !hasActors &&
      element.reads.has('actor') &&
      (event.valueType !== 'VARIABLE' || element.variables.has(event.value.name));
    for (const path of new Set([...recordedFields.keys(), ...ownFields.keys()])) {
      const field: Field = {
        recorded: recordedFields.get(path) ?? ABSENT,
        own: ownFields.get(path) ?? ABSENT,
        probed(probe) {
          const fields = probedFields(probe);
          return fields && (fields.get(path) ?? ABSENT);
        },
      };
      const verdict = verdictOf(field, element, mayNamePerson);
      if (verdict === 'same') continue;
      const subject = subjectOf(event, path.replaceAll(/\[\d+\]/g, '[]'));
      if (verdict === 'unknown')
        throw new NotRepeatable(
          `At '${place.elementId}', ${subject} differs, which the clock or a random number may explain.`,
        );
      if (verdict !== 'different') notCompared.push({ place, subject, reason: REASONS[verdict] });
      else if (path === '' || event.valueType !== 'VARIABLE') return difference;
      else {
        const name = clipped(event.value.name + path);
        const words = (value: string) =>
          value === ABSENT ? `has no ${name}` : `sets ${name} to ${clipped(value)}`;
        return { ...difference, recorded: words(field.recorded), replayed: words(field.own) };
      }
    }
  }
  return notCompared;
}

export const REASONS = {
  chance: 'it depends on a random number',
  clock: 'it depends on the exact time',
  actor: 'the records do not say who has acted',
  key: 'it contains the key of a called instance',
} as const;

type FieldVerdict = 'same' | 'different' | 'unknown' | keyof typeof REASONS;

interface Field {
  readonly recorded: string;
  readonly own: string;
  /**
   * Returns the field's value in a further replay with another clock or other random numbers (a probe). Returns undefined if that
   * replay left the recorded path before it reached the field.
   */
  probed(probe: Probe): string | undefined;
}

function verdictOf(field: Field, { reads }: VolatileElement, mayNamePerson: boolean): FieldVerdict {
  const { recorded, own } = field;
  if (isSameJson(recorded, own)) return 'same';
  const withoutKeys = (json: string): string => json.replaceAll(/\d{16,}/g, '0');
  if (reads.has('key') && withoutKeys(recorded) === withoutKeys(own)) return 'key';
  if (mayNamePerson && jsonTypeOf(own) !== 'number') return 'actor';
  const values: (string | undefined)[] = [];
  for (const probe of reads.has('chance') ? RANDOM_PROBES : []) {
    const value = field.probed(probe);
    // A random number explains the difference only if the recorded value has the same JSON type as a replayed one. A different
    // type means that the expression failed, either in the recording or in the replay.
    if (value !== undefined && value !== own && [value, own].map(jsonTypeOf).includes(jsonTypeOf(recorded)))
      return 'chance';
    values.push(value);
  }
  const [early, late] = reads.has('clock') ? CLOCK_PROBES.map(field.probed) : [own, own];
  if (early === undefined || late === undefined) return 'unknown';
  if (early !== own || late !== own) return verdictByClock(field, early, late);
  return values.includes(undefined) ? 'unknown' : 'different';
}

/** Matches a date and time, and captures its offset separately. The zone's name is ignored, because its spelling varies. */
const DATE_TIME =
  /(\d{4}-\d\d-\d\dT\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(Z|[+-]\d\d:\d\d)?(?:\[[\w/+-]+\]|@[\w/+-]+)?/g;

/**
 * Compares a recorded field whose value depends on the clock. The field was replayed twice more: `early` is its value with the
 * clock shifted back, and `late` with the clock shifted forward. The recorded value must lie between these two values.
 */
function verdictByClock({ recorded, own }: Field, early: string, late: string): FieldVerdict {
  if (isSameJson(recorded, early) || isSameJson(recorded, late)) return 'same';
  if (jsonTypeOf(recorded) !== jsonTypeOf(own)) return 'different';
  if (jsonTypeOf(own) === 'number') {
    const isBetween = (value: string): boolean =>
      (Number(value) - Number(early)) * (Number(value) - Number(late)) <= 0;
    // The value in the normal replay should lie between those for the earlier and the later clock. If it does not, the number has
    // wrapped around, as `now().second` does, and cannot be compared.
    if (!isBetween(own)) return 'clock';
    return isBetween(recorded) ? 'same' : 'different';
  }
  const rest = (text: string): string => text.replaceAll(DATE_TIME, '<time>$2');
  if (rest(early) === rest(own) && rest(late) === rest(own)) {
    const timesOf = (text: string) =>
      Array.from(text.matchAll(DATE_TIME), ([, time]) => Date.parse(`${time}Z`));
    const times = timesOf(own);
    const isOnTime = timesOf(recorded).every(
      (ms, index) => Math.abs(ms - (times[index] ?? 0)) <= DUE_DATE_TOLERANCE_MS,
    );
    return isOnTime && rest(recorded) === rest(own) ? 'same' : 'different';
  }
  let fixed = 0;
  while (fixed < own.length && own[fixed] === early[fixed] && own[fixed] === late[fixed]) fixed++;
  return recorded.startsWith(own.slice(0, fixed)) ? 'clock' : 'different';
}

/** Flattens JSON into its leaf values, keyed by paths such as `.items[1].price`. */
function fieldsOf(json: string, path = '', fields = new Map<string, string>()): ReadonlyMap<string, string> {
  const { size } = fields;
  if (jsonTypeOf(json) === 'list')
    for (const [index, item] of elementsOf(json).entries()) fieldsOf(item, `${path}[${index + 1}]`, fields);
  if (jsonTypeOf(json) === 'object')
    for (const [name, value] of membersOf(json))
      fieldsOf(value, `${path}.${/^\w+$/.test(name) ? name : JSON.stringify(name)}`, fields);
  return fields.size === size ? fields.set(path, json) : fields;
}

function memoized<T>(compute: (probe: Probe) => T): (probe: Probe) => T {
  const known = new Map<Probe, T>();
  return (probe) => {
    const value = known.get(probe) ?? compute(probe);
    known.set(probe, value);
    return value;
  };
}
