/** What a gateway and its clients agree on, so that no job stays locked between them (spec 01 §4.5). */

/** Why an activated job is failed although no handler has seen it. The indexes of these names are stored, so only append. */
export const YIELD_REASONS = ['NONE', 'CLIENT_GONE', 'RESPONSE_TOO_LARGE', 'SECRETS_NOT_LOADED'] as const;
export type YieldReason = Exclude<(typeof YIELD_REASONS)[number], 'NONE'>;

/** How the error message of such a failure begins. The first two are Zeebe's (spec 01 §4.1). */
export const YIELD_MESSAGES: Readonly<Record<YieldReason, string>> = {
  CLIENT_GONE: 'Failed to send activated jobs to client',
  RESPONSE_TOO_LARGE: 'the response is bigger than the maximum allowed message size',
  SECRETS_NOT_LOADED: 'The secrets of the job are not loaded yet',
};

/** The request header in which a client gives a poll or a job stream a random ID. */
export const CALL_ID_HEADER = 'grevy-call-id';

/**
 * The path of the unary call that ends a poll or a job stream after the responses that it has sent. A reset of the HTTP/2 stream
 * would discard the responses that are on their way. The request message is the ID of the call, as text.
 */
export const END_CALL_PATH = '/grevy.Calls/End';
