/** One process instance in a file of records, with those that it has called. */
import type { RecordLine } from './record-lines.js';

const PROCESS_STARTED = 'EVENT PROCESS_INSTANCE ELEMENT_ACTIVATING';
const NONE = '-1';

export interface RecordedInstance {
  readonly key: string;
  readonly processId: string;
  readonly partitionId: number;
  readonly startedMs: number;
  /** Its own key, and those of all instances that it has called, directly or not. */
  readonly keys: ReadonlySet<string>;
}

/** Instances that no other one has called, in the order of their start. */
export function recordedInstances(records: readonly RecordLine[]): readonly RecordedInstance[] {
  const starts = records.filter(
    (record) => record.kind === PROCESS_STARTED && record.text('bpmnElementType') === 'PROCESS',
  );
  const rootOf = new Map<string, string>();
  const keysOf = new Map<string, Set<string>>();
  for (const start of starts) {
    const parent = start.text('parentProcessInstanceKey');
    const root = rootOf.get(parent) ?? start.key;
    rootOf.set(start.key, root);
    keysOf.set(root, (keysOf.get(root) ?? new Set()).add(start.key));
  }
  return starts
    .filter((start) => [NONE, ''].includes(start.text('parentProcessInstanceKey')))
    .map((start) => ({
      key: start.key,
      processId: start.text('bpmnProcessId'),
      partitionId: start.partitionId,
      startedMs: start.timestamp,
      keys: keysOf.get(start.key) ?? new Set([start.key]),
    }));
}
