/** Finds the words of `contains:` in the variables, business IDs and tags of many process instances at a time. */
import type { ValueMatch } from '@grevy/api';
import { DISPLAY_NAME, type SearchWord } from '@grevy/api/search';
import { isNotDropped } from '../../entities/variables/row.js';
import type { InstanceMasks } from '../../masking/instance-masks.js';
import { IS_CURRENT_VARIABLE } from '../../search/current-variables.js';
import { WHOLE_VALUE } from '../../search/variable-value.js';
import { hasWord, matchIn } from '../../search/word-match.js';
import { isReadFrom } from '../../storage/long-search.js';
import { manyRows } from '../../storage/many-rows.js';
import type { NameRow } from '../../storage/shared-rows.js';
import type { Database } from '../../storage/sqlite.js';
import {
  MEMBERS,
  rowsByInstance,
  unionOf,
  variablesOf,
  variableWithKey,
} from '../../storage/variables/relations.js';

/**
 * Where a searched word occurs in an instance: in its business ID or a tag (`label`), or in a variable. The occurrence may still
 * turn out to be masked.
 */
type Source = { readonly label: ValueMatch } | { readonly variable: number };

export interface Candidate {
  readonly instance: number;
  /** For each search word, the places where the instance contains it. */
  readonly sources: readonly (readonly Source[])[];
}

interface LabelRow {
  readonly key: number;
  readonly businessId: string | null;
  readonly tags: string | null;
}

/**
 * Returns the SQL condition that a variable's value can serve as an instance's display name, which requires an integer or a
 * non-blank string. It mirrors `namingText`.
 */
const namesCase = (row: string) => `NOT ${row}.isTruncated
  AND (${row}.value NOT GLOB '*[^0-9-]*' OR ${row}.value GLOB '"*' AND trim(${row}.value, '" ') <> '')`;

const OF_SAME_NAME = `FROM ${variablesOf('= variables.instance', 'other')}
  WHERE other.name = variables.name AND ${isNotDropped('other')}`;

/**
 * The SQL condition for the variables that are searched: all current variables, and the variable that provides the instance's
 * display name. If the process scope has no such variable, the name may come from a local variable, even one of an element that
 * has ended.
 */
const IS_SEARCHED = `(${IS_CURRENT_VARIABLE} OR variables.name IN (SELECT id FROM names WHERE name = '${DISPLAY_NAME}')
  AND ${namesCase('variables')} AND ${isNotDropped('variables')} AND NOT EXISTS (
    SELECT 1 ${OF_SAME_NAME} AND iif(other.scope IS NULL, ${namesCase('other')}, other.key < variables.key)))`;

const VARIABLE = `SELECT n.name, ${WHOLE_VALUE} AS json FROM ${variableWithKey('?')} CROSS JOIN names n ON n.id = variables.name`;

export class ValueMatches {
  readonly #words: readonly SearchWord[];
  readonly #maskedIds: readonly number[];
  /**
   * For each search word, the share of instances that contained it in the previous page. The rarest word is searched first, which
   * leaves few candidates for the other words.
   */
  readonly #shares = new Map<SearchWord, number>();

  constructor(
    private readonly database: Database,
    words: readonly SearchWord[],
    private readonly masks: InstanceMasks | undefined,
  ) {
    this.#words = words;
    const names = masks === undefined ? [] : database.prepare<NameRow>('SELECT id, name FROM names').all();
    this.#maskedIds = names.filter(({ name }) => masks?.names.has(name)).map(({ id }) => id);
  }

  /**
   * Returns those of the given process instances that contain all search words, in the given order. Matches in masked variables
   * and fields do not count.
   */
  candidatesAmong(keys: readonly number[]): readonly Candidate[] {
    const found = new Map<SearchWord, ReadonlyMap<number, readonly Source[]>>();
    // The keys are sorted, because SQLite looks up rows faster in ascending key order.
    let remaining = keys.toSorted((one, other) => one - other);
    const shareOf = (word: SearchWord) => this.#shares.get(word) ?? 0;
    for (const word of this.#words.toSorted((one, other) => shareOf(one) - shareOf(other))) {
      const sources = this.#sourcesOf(word, JSON.stringify(remaining));
      this.#shares.set(word, sources.size / Math.max(1, remaining.length));
      if (sources.size === 0) return [];
      found.set(word, sources);
      remaining = [...sources.keys()];
    }
    const hasAll = new Set(remaining);
    return keys
      .filter((instance) => hasAll.has(instance))
      .map((instance) => ({
        instance,
        sources: this.#words.map((word) => found.get(word)?.get(instance) ?? []),
      }));
  }

  /**
   * Returns the values in which an instance has the searched words. A value with several of the words is returned once. Returns
   * undefined if a word occurs only in text that is masked for the caller.
   */
  of({ instance, sources }: Candidate): readonly ValueMatch[] | undefined {
    const matches: ValueMatch[] = [];
    for (const [index, word] of this.#words.entries()) {
      if (matches.some(({ text }) => word.isIn(text))) continue;
      const match = this.#firstShown(instance, word, sources[index] ?? []);
      if (match === undefined) return undefined;
      matches.push(match);
    }
    return matches;
  }

  #firstShown(instance: number, word: SearchWord, sources: readonly Source[]): ValueMatch | undefined {
    for (const source of sources) {
      if ('label' in source) return source.label;
      const row = this.database.prepare<{ name: string; json: string }>(VARIABLE).get(source.variable);
      if (row === undefined) continue;
      const shown = this.masks?.valuesOf(instance).hideInJson(row.json, this.masks.names) ?? row.json;
      const match = matchIn(row.name, shown, word, this.masks !== undefined);
      if (match !== undefined) return match;
    }
    return undefined;
  }

  /**
   * Returns the places where each process instance contains the word: first its business ID or tags, then its process variables,
   * then its local variables.
   */
  #sourcesOf(word: SearchWord, keys: string): ReadonlyMap<number, readonly Source[]> {
    const found = new Map<number, Source[]>();
    const add = (instance: number, source: Source) => {
      if (found.get(instance)?.push(source) === undefined) found.set(instance, [source]);
    };
    for (const { key, businessId, tags } of this.#labelsWith(word, keys)) {
      const label =
        matchIn('business ID', JSON.stringify(businessId), word) ?? matchIn('tag', tags ?? '', word);
      if (label !== undefined) add(key, { label });
    }
    const has = hasWord(
      { value: 'variables.value', whole: WHOLE_VALUE, isCut: 'isTruncated' },
      word,
      this.masks?.names,
    );
    const isUnmasked = this.#maskedIds.length === 0 ? 'true' : `+name NOT IN (${this.#maskedIds.join(', ')})`;
    const select = (from: string) => ({
      sql: `SELECT instance, scope, variables.key FROM (SELECT value AS key FROM json_each(?)) listed
        CROSS JOIN ${from} ON instance = listed.key
        WHERE ${isReadFrom('listed')} AND CASE WHEN ${has.sql} THEN ${isUnmasked} AND ${IS_SEARCHED} END`,
      parameters: [keys, ...has.parameters],
    });
    const { sql, parameters } = unionOf(select(rowsByInstance()), select(`${MEMBERS} variables`));
    const variables = manyRows<{ instance: number; key: number }>(
      this.database,
      { instance: 'instance', key: 'key' },
      `FROM (${sql}) ORDER BY scope IS NOT NULL, key`,
      parameters,
    );
    for (const { instance, key } of variables) add(instance, { variable: key });
    return found;
  }

  #labelsWith(word: SearchWord, keys: string): readonly LabelRow[] {
    const labels = 'json_array(businessId, json(tags))';
    const has = hasWord({ value: labels, whole: labels, isCut: 'false' }, word, undefined);
    return manyRows<LabelRow>(
      this.database,
      { key: 'i.key', businessId: 'businessId', tags: 'tags' },
      `FROM json_each(?) listed CROSS JOIN processInstances i ON i.key = listed.value
       WHERE CASE WHEN coalesce(businessId, tags) IS NOT NULL THEN ${has.sql} END`,
      [keys, ...has.parameters],
    );
  }
}
