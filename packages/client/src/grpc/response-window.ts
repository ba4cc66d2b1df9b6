/** Computes the flow-control window of a call, which is how many response bytes may be in flight (ADR 28). */
import { MAX_RESPONSE_WINDOW_BYTES } from '../limits.js';

/**
 * The responses of these calls may be large, because they contain variables. Other calls skip the frame that enlarges the window,
 * unless they have a `readAhead` function.
 */
const CALLS_WITH_LARGE_RESPONSES: ReadonlySet<string> = new Set([
  'ActivateJobs',
  'CreateProcessInstanceWithResult',
  'EvaluateDecision',
]);

/**
 * The largest factor by which the estimated message size rises in one step. It rises slowly but drops immediately, because a
 * flow-control window cannot be revoked once it is granted.
 */
const SIZE_GROWTH = 1.25;

export class ResponseWindow {
  #messageBytes = 0;

  constructor(
    private readonly call: string,
    private readonly readAhead: (() => number) | undefined,
  ) {}

  /** The window size in bytes. A value below the HTTP/2 default leaves that default in place. */
  get bytes(): number {
    if (this.readAhead === undefined)
      return CALLS_WITH_LARGE_RESPONSES.has(this.call) ? MAX_RESPONSE_WINDOW_BYTES : 0;
    return Math.min(Math.floor(this.readAhead() * this.#messageBytes) || 0, MAX_RESPONSE_WINDOW_BYTES);
  }

  received(messageBytes: number): void {
    this.#messageBytes = Math.min(messageBytes, this.#messageBytes * SIZE_GROWTH || Infinity);
  }
}
