/** Describes an endless process, which keeps writing records while no time passes. */
import type { AnyRecord } from '@grevy/protocol';

/** The number of most recent records that are inspected to find the loop. */
const RECORDS_OF_A_CIRCLE = 2_000;

export class EndlessProcess extends Error {
  override readonly name = 'EndlessProcess';
  /** The elements of the loop, in the order in which they are passed. */
  readonly elementIds: readonly string[];

  constructor(records: readonly AnyRecord[]) {
    const ids = elementsOf(records.slice(-RECORDS_OF_A_CIRCLE));
    super(
      `The process never comes to rest: it passes ${ids.map((id) => `'${id}'`).join(', ')} again and again, and nothing in this circle waits.`,
    );
    this.elementIds = ids;
  }
}

function elementsOf(records: readonly AnyRecord[]): readonly string[] {
  const ids = records.flatMap((record) =>
    record.valueType === 'PROCESS_INSTANCE' && record.intent === 'ELEMENT_ACTIVATED'
      ? [record.value.elementId]
      : [],
  );
  return [...new Set(ids)];
}
