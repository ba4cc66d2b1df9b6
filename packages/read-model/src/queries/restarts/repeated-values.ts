/**
 * Keeps masking effective after a restart. Masking hides a text if it repeats a value that a masked variable of the instance has
 * had (ADR 149), but a restarted instance lacks the earlier values of the original. So it is given the strings and numbers that
 * occur again in its own variables. This is done for all variables, because masks can differ and change.
 */
import { append, groupBy } from '@grevy/protocol/group-by';
import { type WrittenValue, writtenValuesOf } from '../../entities/variables/written-values.js';
import { isStructure, scalarsIn, STRUCTURE_TOKEN } from '../../masking/json-tokens.js';
import { prefixOf, TextFinder } from '../../masking/text-finder.js';
import type { Database } from '../../storage/sqlite.js';
import { TERMINATED } from '../../storage/states.js';

type Copy = Pick<WrittenValue, 'name' | 'value'>;

/**
 * For a restart, returns the earlier variable values of the original instance that occur again in the new instance, so that
 * masking still recognizes them. The result is a JSON list of `WrittenValue`.
 * @param texts the texts that the new instance gets besides its variables
 */
export function repeatedValuesOf(
  database: Database,
  source: number,
  copies: readonly Copy[],
  texts: readonly string[],
): string {
  const copied = groupBy(copies, ({ value }) => value);
  // Terminated called instances are included, because their errors may have carried their values to the source.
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
    // A copied object or list is also kept as a whole, because masking can recognize the whole even if each value in it is too
    // short to be masked.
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
 * Yields each wanted string or number as its own JSON text, inside the objects and lists that lead to it. For example,
 * `{"a":1,"b":[2]}` gives `{"a":1}` and `{"b":[2]}`. The versions of a variable have most of these texts in common.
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
