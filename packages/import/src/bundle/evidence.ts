/**
 * The file `evidence.json`, which records for which data the reader has verified that the source is complete (ADR 217). It is a
 * separate file because no fields may be added to the manifest.
 */
import { type Key, keyToText } from '@grevy/protocol';
import { JsonFields } from './json-fields.js';

export interface Evidence {
  /**
   * The value types that the import's source system makes visible. The source system may also have entities of other types, but
   * the bundle would lack them.
   */
  readonly valueTypes: readonly string[];
  /**
   * For each partition, the first key from which the source's records are complete. A key whose counter part is 0 means that they
   * are complete from the partition's beginning. If a partition has no key in this list, any of its records may be missing.
   */
  readonly completeFrom: readonly Key[];
  /**
   * The keys whose data could not be verified: resources from the option `--models` for which the source has no checksum, and
   * process instances that changed while they were being read.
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
