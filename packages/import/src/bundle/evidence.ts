/**
 * The file `evidence.json`, which records for which data the reader has verified that the source is complete (ADR 217). It is a
 * separate file because no fields may be added to the manifest.
 */
import { type Key, keyToText } from '@grevy/protocol';
import { JsonFields } from './json-fields.js';

export interface Evidence {
  /** The value types whose entities the source shows. For any other type, the source may have entities that the bundle lacks. */
  readonly valueTypes: readonly string[];
  /**
   * For each partition, the key from which on no records are missing. A key with the counter 0 means the partition's beginning. A
   * partition without a key here may lack records up to its end.
   */
  readonly completeFrom: readonly Key[];
  /**
   * The keys of the resources that `--models` added without a checksum to compare, and of the instances that changed while being
   * read.
   */
  readonly unverifiedKeys: readonly Key[];
}

export function evidenceToJson({ valueTypes, completeFrom, unverifiedKeys }: Evidence): string {
  const json = {
    valueTypes,
    completeFrom: completeFrom.map(keyToText),
    unverifiedKeys: unverifiedKeys.map(keyToText),
  };
  return `${JSON.stringify(json)}\n`;
}

/**
 * Parses the content of `evidence.json`.
 * @throws TypeError if it is invalid
 */
export function evidenceFromJson(json: unknown): Evidence {
  const fields = new JsonFields(json, ['valueTypes', 'completeFrom', 'unverifiedKeys']);
  const keys = (name: string): readonly Key[] =>
    fields.list(name).map((item) => new JsonFields({ [name]: item }, [name]).key(name));
  return {
    valueTypes: fields.list('valueTypes').map(String),
    completeFrom: keys('completeFrom'),
    unverifiedKeys: keys('unverifiedKeys'),
  };
}
