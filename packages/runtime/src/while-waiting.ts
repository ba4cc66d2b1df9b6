/** Reports progress periodically during a long wait. */
import type { Runtime } from '@grevy/protocol';

/** The interval between two reports during a wait. */
const WAITING_REPORT_PERIOD_MS = 10_000;

/** Calls `report` periodically, with the whole seconds so far, until the work has ended. */
export async function whileWaiting<T>(
  work: Promise<T>,
  runtime: Pick<Runtime, 'after' | 'monotonicMs'>,
  report: (seconds: number) => void,
): Promise<T> {
  const startMs = runtime.monotonicMs();
  const reportAndRepeat = (): void => {
    timer = runtime.after(WAITING_REPORT_PERIOD_MS, reportAndRepeat);
    report(Math.round((runtime.monotonicMs() - startMs) / 1_000));
  };
  let timer = runtime.after(WAITING_REPORT_PERIOD_MS, reportAndRepeat);
  try {
    return await work;
  } finally {
    timer.cancel();
  }
}
