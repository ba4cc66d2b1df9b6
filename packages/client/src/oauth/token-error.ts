/** The error for a call that was not sent because no access token could be obtained. */
export class TokenError extends Error {
  override readonly name = 'TokenError';
}
