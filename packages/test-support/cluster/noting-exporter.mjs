// Notes which records it was given: one line for each batch. It is what the records of all leaders are compared with.
import { appendFileSync } from 'node:fs';

export default class NotingExporter {
  /** Otherwise the records that add partitions are left out, and look like gaps. */
  readsWholeLog = true;

  configure({ configuration }) {
    this.file = configuration.instantiate({ file: '' }).file;
  }

  exportBatch({ records }) {
    const [{ record: first }] = records;
    const positions = records.map(({ record }) => record.position);
    const ended = records
      .filter(
        ({ record }) => record.valueType === 'PROCESS_INSTANCE' && record.intent === 'ELEMENT_COMPLETED',
      )
      .map(({ readable }) => readable)
      .filter(({ value }) => value.bpmnElementType === 'PROCESS')
      .map(({ key, position }) => [key, position]);
    const gap = positions.find((position, index) => position !== first.position + index);
    const note = {
      partitionId: first.partitionId,
      first: first.position,
      last: positions.at(-1),
      gap,
      ended,
      deliveries: records.flatMap(deliveryOf),
    };
    appendFileSync(this.file, `${JSON.stringify(note)}\n`);
  }
}

/** A message or a signal that takes effect, with the place of the record that says so. */
function deliveryOf(exported) {
  const { valueType, intent, partitionId, position } = exported.record;
  const place = `${partitionId}:${position}`;
  if (valueType === 'PROCESS_MESSAGE_SUBSCRIPTION' && intent === 'CORRELATED') {
    return [[`message ${exported.readable.value.messageKey}`, place]];
  }
  if (valueType === 'SIGNAL' && intent === 'BROADCASTED') {
    return [[`signal ${exported.readable.key} on partition ${partitionId}`, place]];
  }
  return [];
}
