/**
 * When a value type, an intent or a field was added. That decides two things: whether a cluster may write it yet, and
 * whether an exporter sees it.
 */
import { FEATURE_LEVELS } from '../feature-level.js';

/** What exporters can be given, oldest first: the records of these versions of Zeebe (spec 03 §13). */
export const RECORD_FORMATS = ['8.3', '8.9'] as const;
export type RecordFormat = (typeof RECORD_FORMATS)[number];

export const DEFAULT_RECORD_FORMAT: RecordFormat = '8.3';
export const LATEST_RECORD_FORMAT: RecordFormat = '8.9';

/** The record format that a setting names. YAML reads `8.9` as a number. */
export function parseRecordFormat(setting: unknown): RecordFormat | undefined {
  const text =
    typeof setting === 'string' || typeof setting === 'number' ? String(setting).trim() : undefined;
  return RECORD_FORMATS.find((format) => format === text);
}

/** One of something for each record format. */
export function forEachFormat<T>(make: (format: RecordFormat) => T): Readonly<Record<RecordFormat, T>> {
  let older: T | undefined;
  let newer: T | undefined;
  // Most threads need no format at all, so each is made when it is first read.
  return {
    get '8.3'() {
      return (older ??= make('8.3'));
    },
    get '8.9'() {
      return (newer ??= make('8.9'));
    },
  };
}

/** Pass one of the constants below: a description runs for every value that is read. */
export interface Since {
  /** The lowest feature level at which it may be on a log (ADR 107). */
  readonly featureLevel: number;
  /** The oldest record format that shows it; undefined if none does. */
  readonly recordFormat: RecordFormat | undefined;
  /** For a field of bounded size that ordinary records have gained. Counting it would split batches that have fitted so far. */
  readonly isUncounted?: true;
}

export const SINCE_8_3: Since = { featureLevel: FEATURE_LEVELS.INITIAL, recordFormat: '8.3' };
export const SINCE_8_9: Since = { featureLevel: FEATURE_LEVELS.ENGINE_OF_8_9, recordFormat: '8.9' };

/** For a field of 8.9 that the first release with that record format did not store. */
export const SINCE_HARDENING: Since = { featureLevel: FEATURE_LEVELS.HARDENING, recordFormat: '8.9' };

export const SINCE_8_10: Since = { featureLevel: FEATURE_LEVELS.ENGINE_OF_8_10, recordFormat: undefined };

/** For a field that every release has stored, and that the records of 8.3 do not have. */
export const SHOWN_SINCE_8_9: Since = { featureLevel: FEATURE_LEVELS.INITIAL, recordFormat: '8.9' };

/** For what only the engine reads. */
export const STORED_ONLY: Since = { featureLevel: FEATURE_LEVELS.INITIAL, recordFormat: undefined };
export const STORED_ONLY_SINCE_8_9: Since = {
  featureLevel: FEATURE_LEVELS.ENGINE_OF_8_9,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_HARDENING: Since = {
  featureLevel: FEATURE_LEVELS.HARDENING,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_8_10: Since = {
  featureLevel: FEATURE_LEVELS.ENGINE_OF_8_10,
  recordFormat: undefined,
};

export function isShownIn(format: RecordFormat, { recordFormat }: Since): boolean {
  return recordFormat !== undefined && RECORD_FORMATS.indexOf(recordFormat) <= RECORD_FORMATS.indexOf(format);
}

/** Whether the releases that had only the records of 8.3 neither stored nor showed it. */
export function isNewerThan8_3({ featureLevel, recordFormat }: Since): boolean {
  return featureLevel > FEATURE_LEVELS.INITIAL && recordFormat !== '8.3';
}
