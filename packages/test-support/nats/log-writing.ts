/** Writes to a log as its leader. */
import type { LogWriter, PartitionLog } from '@grevy/log';

/** @param log is empty */
export async function leadEmptyLog(log: PartitionLog): Promise<LogWriter> {
  const start = await log.find('start');
  for (;;) {
    const leadership = await log.lead(start, { nodeId: 0, member: 'test', version: '1.0.0' }, 5000);
    if (leadership.kind === 'leading') return leadership.writer;
  }
}

/** One record at a position. */
export function appendAt(writer: LogWriter, position: number, bytes = 100): Promise<string> {
  return writer.append({ firstPosition: position, recordCount: 1, payload: new Uint8Array(bytes).fill(1) });
}
