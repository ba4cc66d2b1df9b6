/**
 * Keeps masking effective in a restarted process instance. Masking also hides any text that repeats an earlier value of a masked
 * variable (ADR 149). The new instance lacks the original's earlier values, so those that still occur in its variables are copied
 * to it. This is done for all variables, because the masking settings can change later.
 */
import { append } from '@grevy/protocol/grouping';
import { type WrittenValue, writtenValuesOf } from '../../entities/variables/written-values.js';
import { isStructure, scalarsIn, STRUCTURE_TOKEN } from '../../masking/json-tokens.js';
import { prefixOf, TextFinder } from '../../masking/text-finder.js';
import type { Database } from '../../storage/sqlite.js';
import { TERMINATED } from '../../storage/states.js';

type Copy = Pick<WrittenValue, 'name' | 'value'>;

/**
 * Returns the earlier variable values of the original instance that also occur in the restarted instance. Masking needs them to
 * keep hiding those occurrences. The result is a JSON list of `WrittenValue`.
 * @param texts further strings of the new instance, besides its variables, that may contain such values
 */
export function repeatedValuesOf(
  database: Database,
  source: number,
  copies: readonly Copy[],
  texts: readonly string[],
): string {
  const copied = Map.groupBy(copies, ({ value }) => value);
  // The values of terminated called instances are included, because a BPMN error may have passed them to the instance that is
  // being restarted.
  const written = database
    .prepare<{ key: number }>(
      `SELECT key FROM processInstances WHERE key = ?1 OR root = ?1 AND +state = ${TERMINATED}`,
    )
    .all(source)
    .flatMap(({ key }) => writtenValuesOf(database, key))
    .filter(({ name, value }) => copied.get(value)?.some((copy) => copy.name === name) !== true);
  if (written.length === 0) return '[]';
  const finder = new TextFinder(written.flatMap(({ value }) => scalarsIn(value)));
  const repeated = new Set<string>();
  for (const text of new Set([...texts, ...copies.flatMap(({ value }) => [value, ...scalarsIn(value)])]))
    for (const prefix of finder.prefixesIn(text)) repeated.add(prefix);

  const partsOf = ({ value }: Copy) => [
    // If the restart copies an object or a list, its whole JSON text is stored too. The values inside it may be too short for
    // masking to search for, but masking can still recognize the whole text.
    ...(isStructure(value) && copied.has(value) ? [value] : []),
    ...leavesOf(value, (scalar) => repeated.has(prefixOf(scalar))),
  ];
  const known = new Set(copies.flatMap((copy) => partsOf(copy).map((part) => `${copy.name} ${part}`)));
  const wholes: Copy[] = [];
  const leavesByName = new Map<string, string[]>();
  for (const { name, value } of written) {
    for (const part of partsOf({ name, value })) {
      if (known.has(`${name} ${part}`)) continue;
      known.add(`${name} ${part}`);
      if (part === value) wholes.push({ name, value });
      else append(leavesByName, name, part);
    }
  }
  const lists = [...leavesByName].map(([name, leaves]) => ({ name, value: `[${leaves.join()}]` }));
  return JSON.stringify(
    [...wholes, ...lists].map((each): WrittenValue => ({ ...each, origin: 'restart', isInitial: 0 })),
  );
}

/**
 * Yields one JSON text for each string or number that `isWanted` accepts, wrapped in the objects and lists that lead to it. For
 * example, `{"a":1,"b":[2]}` gives `{"a":1}` and `{"b":[2]}`.
 */
function* leavesOf(json: string, isWanted: (scalar: string) => boolean): Generator<string> {
  const fields: (string | undefined)[] = [];
  for (const { 0: token, 1: escaped, 2: colon } of json.matchAll(STRUCTURE_TOKEN)) {
    if (isStructure(token)) fields.push(undefined);
    else if (token === '}' || token === ']') fields.pop();
    else if (colon !== undefined) fields[fields.length - 1] = escaped;
    else if (scalarsIn(token).some(isWanted))
      yield fields.reduceRight<string>(
        (inner, field) => (field === undefined ? `[${inner}]` : `{"${field}":${inner}}`),
        escaped === undefined ? token : `"${escaped}"`,
      );
  }
}
