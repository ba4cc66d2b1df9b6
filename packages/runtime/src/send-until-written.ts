/** Sends a command of the gateway's own, which no client would repeat, through a failover or an overload. */
import type { Bus, CommandFailureCode, CommandOutcome, CommandRequest, Runtime } from '@grevy/protocol';
import { RESEND_PAUSE_MS } from './limits.js';
import { sleep } from './sleep.js';

const UNWRITTEN: readonly CommandFailureCode[] = [
  'NOT_SENT',
  'PARTITION_LEADER_MISMATCH',
  'RESOURCE_EXHAUSTED',
];

/** Sends a command again for as long as its outcome proves that no log has it, until the time is up or the signal aborts. */
export async function sendUntilWritten(
  bus: Pick<Bus, 'send'>,
  request: CommandRequest,
  timeoutMs: number,
  runtime: Runtime,
  stopped: AbortSignal,
): Promise<CommandOutcome> {
  const deadlineMs = runtime.monotonicMs() + timeoutMs;
  for (;;) {
    const outcome = await bus.send(request, timeoutMs);
    if (outcome.kind !== 'failed' || !UNWRITTEN.includes(outcome.code)) return outcome;
    if (stopped.aborted || runtime.monotonicMs() >= deadlineMs) return outcome;
    await sleep(runtime, RESEND_PAUSE_MS);
  }
}
