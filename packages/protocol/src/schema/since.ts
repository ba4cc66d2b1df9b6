/**
 * When a value type, an intent or a field was added. That decides two things: whether a cluster may write it yet, and
 * whether an exporter sees it.
 */
import { FEATURE_LEVELS } from '../feature-level.js';

/** The record formats that exporters can get, oldest first. Each is that of a version of Zeebe (spec 03 §13). */
export const RECORD_FORMATS = ['8.3', '8.9', '8.10'] as const;
export type RecordFormat = (typeof RECORD_FORMATS)[number];

export const DEFAULT_RECORD_FORMAT: RecordFormat = '8.3';
export const LATEST_RECORD_FORMAT: RecordFormat = '8.10';

/** The record format that a setting names. YAML and JSON read `8.9` as a number, and `8.10` as the number 8.1. */
export function parseRecordFormat(setting: unknown): RecordFormat | undefined {
  if (typeof setting === 'number') return RECORD_FORMATS.find((format) => Number(format) === setting);
  return typeof setting === 'string' ? RECORD_FORMATS.find((format) => format === setting.trim()) : undefined;
}

/** One of something for each record format. */
export function forEachFormat<T>(make: (format: RecordFormat) => T): Readonly<Record<RecordFormat, T>> {
  let of8_3: T | undefined;
  let of8_9: T | undefined;
  let of8_10: T | undefined;
  // Most threads need no format at all, so each is made when it is first read.
  return {
    get '8.3'() {
      return (of8_3 ??= make('8.3'));
    },
    get '8.9'() {
      return (of8_9 ??= make('8.9'));
    },
    get '8.10'() {
      return (of8_10 ??= make('8.10'));
    },
  };
}

/** Pass one of the constants below: a description runs for every value that is read. */
export interface Since {
  /** The lowest feature level at which it may be on a log (ADR 107). */
  readonly featureLevel: number;
  /** The oldest record format that shows it; undefined if none does. */
  readonly recordFormat: RecordFormat | undefined;
  /** Marks a field of bounded size that ordinary records have gained. Counting its size would split batches that have fitted so far. */
  readonly isUncounted?: true;
}

export const SINCE_8_3: Since = { featureLevel: FEATURE_LEVELS.INITIAL, recordFormat: '8.3' };
export const SINCE_8_9: Since = { featureLevel: FEATURE_LEVELS.ENGINE_OF_8_9, recordFormat: '8.9' };

/** Marks a field of 8.9 that the first release with that record format did not store. */
export const SINCE_HARDENING: Since = { featureLevel: FEATURE_LEVELS.HARDENING, recordFormat: '8.9' };

export const SINCE_8_10: Since = { featureLevel: FEATURE_LEVELS.ENGINE_OF_8_10, recordFormat: '8.10' };

/** Marks a field that every release has stored, and that the records of 8.3 do not have. */
export const SHOWN_SINCE_8_9: Since = { featureLevel: FEATURE_LEVELS.INITIAL, recordFormat: '8.9' };

/** Marks the records and fields that only the engine reads. */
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
export const STORED_ONLY_SINCE_1_1: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_1,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_1_2: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_2,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_1_3: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_3,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_1_4: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_4,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_1_5: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_5,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_1_6: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_6,
  recordFormat: undefined,
};
export const STORED_ONLY_SINCE_1_7: Since = {
  featureLevel: FEATURE_LEVELS.GREVY_1_7,
  recordFormat: undefined,
};

export function isShownIn(format: RecordFormat, { recordFormat }: Since): boolean {
  return recordFormat !== undefined && RECORD_FORMATS.indexOf(recordFormat) <= RECORD_FORMATS.indexOf(format);
}

/** The feature level of the last release whose newest record format was this one. */
const LAST_FEATURE_LEVELS: Readonly<Record<RecordFormat, number>> = {
  '8.3': FEATURE_LEVELS.INITIAL,
  '8.9': FEATURE_LEVELS.HARDENING,
  // The read model gets its records in the newest format, and needs the fields that later levels only store.
  '8.10': Number.POSITIVE_INFINITY,
};

/** Whether the releases whose newest record format was `format` neither stored nor showed what has this mark. */
export function isNewerThan(format: RecordFormat, since: Since): boolean {
  return since.featureLevel > LAST_FEATURE_LEVELS[format] && !isShownIn(format, since);
}
