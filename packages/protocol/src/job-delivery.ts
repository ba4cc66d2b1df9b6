/** What a gateway and its clients agree on, so that no job stays locked between them (spec 01 §4.5). */

/**
 * The prefixes of the error messages with which a gateway or a client fails jobs that have reached no handler. A policy adds no
 * backoff to such failures.
 */
export const UNDELIVERED_JOB_MESSAGES = {
  clientGone: 'Failed to send activated jobs to client',
  tooLarge: 'the response is bigger than the maximum allowed message size',
} as const;

/** The request header in which a client gives a poll or a job stream a random ID. */
export const CALL_ID_HEADER = 'grevy-call-id';

/**
 * The path of the unary call that ends a poll or a job stream after the responses that it has sent. A reset of the HTTP/2 stream
 * would discard the responses that are on their way. The request message is the ID of the call, as text.
 */
export const END_CALL_PATH = '/grevy.Calls/End';
