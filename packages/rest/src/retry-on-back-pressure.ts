/** Work in the background goes on when the server has room again, or the partition a leader: nobody else would repeat it. */
import { GrpcError, StatusCode } from '@grevy/gateway';
import type { Runtime } from '@grevy/protocol';
import { BACKGROUND_RETRY_PAUSE_MS } from './limits.js';

/**
 * Sends a command until it is taken. Undefined when it was stopped before.
 * @throws GrpcError with the reason why it is refused
 */
export async function retryOnBackPressure<Result>(
  send: () => Promise<Result>,
  runtime: Runtime,
  isStopped: () => boolean,
): Promise<Result | undefined> {
  while (!isStopped()) {
    try {
      return await send();
    } catch (error) {
      if (!isTemporary(error)) throw error;
      await new Promise<void>((resolve) => runtime.after(BACKGROUND_RETRY_PAUSE_MS, resolve));
    }
  }
  return undefined;
}

/** Nothing has happened: with these codes the gateway says that no engine has had the command. */
function isTemporary(error: unknown): boolean {
  return (
    error instanceof GrpcError &&
    (error.code === StatusCode.RESOURCE_EXHAUSTED || error.code === StatusCode.UNAVAILABLE)
  );
}
