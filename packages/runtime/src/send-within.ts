/**
 * Sends a command and returns a promise of its outcome. After the timeout, the outcome is TIMEOUT and the request is forgotten.
 */
import type {
  CommandOutcome,
  CommandRequest,
  CommandTarget,
  Runtime,
  Timer,
  ValueType,
} from '@grevy/protocol';

/** Sends a command with a timeout. The promise never rejects, because every failure is returned as an outcome. */
export function sendWithin<V extends ValueType>(
  target: CommandTarget,
  request: CommandRequest<V>,
  timeoutMs: number,
  runtime: Pick<Runtime, 'after'>,
): Promise<CommandOutcome> {
  return new Promise((resolve) => {
    const waiting: { timer?: Timer } = {};
    const requestId = target.submit(request, (outcome) => {
      waiting.timer?.cancel();
      resolve(outcome);
    });
    if (requestId === undefined) return;
    waiting.timer = runtime.after(timeoutMs, () => {
      target.forget(requestId);
      resolve({ kind: 'failed', code: 'TIMEOUT', message: `No answer within ${timeoutMs} ms.` });
    });
  });
}
