/** Defines the recorded data from which one call hierarchy is replayed. */
import type { AnyRecord, RecordOf } from '@grevy/protocol';
import type { RecordedBatch } from './recorded-batches.js';
import type { SourceFacts } from './source-facts.js';
import type { UsedDefinitions } from './used-definitions.js';

export interface Recording {
  readonly start: RecordOf<'PROCESS_INSTANCE'>;
  readonly events: readonly AnyRecord[];
  readonly batches: readonly RecordedBatch[];
  readonly definitions: UsedDefinitions;
  readonly facts: SourceFacts;
}
