/** The shadow run: repeats every complete instance of a source in memory, and reports where Grevy differs (spec 37 §6). */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { AnyRecord } from '@grevy/protocol';
import { ShadowRun, type ShadowReport, type ShadowRunSettings } from '@grevy/testing/replay';
import type { RecordSource } from './records/record-source.js';
import { recordedHierarchies } from './records/recorded-hierarchies.js';

export interface ShadowRunOptions extends ShadowRunSettings {
  /** Repeats only the root instances of these processes. */
  readonly processIds?: readonly string[] | undefined;
  /** Repeats only the instances that started at or after this time and before `untilMs`, in epoch milliseconds. */
  readonly sinceMs?: number | undefined;
  readonly untilMs?: number | undefined;
  readonly onProgress?: ((text: string) => void) | undefined;
}

const PROGRESS_INSTANCES = 100;

/**
 * Replays the complete instances of a source, and returns the report.
 * @throws UnreadableSource if the source cannot be read, or NotRepeatable if Grevy rejects one of the given models
 */
export async function shadowRun(source: RecordSource, options: ShadowRunOptions = {}): Promise<ShadowReport> {
  const { processIds, sinceMs = -Infinity, untilMs = Infinity, onProgress = () => undefined } = options;
  const run = new ShadowRun(options);
  const isWanted = (processId: string, { timestamp }: AnyRecord): boolean =>
    processIds?.includes(processId) !== false && timestamp >= sinceMs && timestamp < untilMs;
  let starts = 0;
  const hierarchies = recordedHierarchies(source, {
    keep: (event) => run.read(event),
    includes: (start) => isWanted(start.value.bpmnProcessId, start) && ++starts > 0,
    onProgress,
  });
  let repeated = 0;
  for await (const hierarchy of hierarchies) {
    const { events, start } = hierarchy;
    const first = start ?? events.find((event) => event.valueType === 'PROCESS_INSTANCE');
    // An instance whose start is missing from the records is assumed to be older than `sinceMs`. It is therefore skipped if
    // `sinceMs` is set.
    if (
      first === undefined ||
      (start === undefined && (sinceMs > -Infinity || !isWanted(first.value.bpmnProcessId, first)))
    )
      continue;
    run.add(hierarchy, first.value);
    if (start === undefined || ++repeated % PROGRESS_INSTANCES > 0) continue;
    onProgress(`Repeating: ${repeated} of ${starts} instances, ${run.total.different} differ`);
    await nextTurn();
  }
  return run.report(source.findings());
}
