/** The types of 64-bit integers in the gateway's messages. None of them loses precision. */

/** What a client may send: decimal text, a bigint, or a number that is a safe integer. */
export type Int64Input = string | bigint | number;

/** A 64-bit integer as the gateway reads it, in two signed 32-bit halves. */
export interface Int64 {
  readonly low: number;
  readonly high: number;
}
