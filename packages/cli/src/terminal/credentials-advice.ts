/** Advises on rejected credentials. */
import { errorReasonOf } from '@grevy/protocol/error-reason';

/** Returns advice for rejected credentials. The server's message shows whether it wants a password or an OAuth client. */
export function credentialsAdvice(message: string): string {
  const kind = errorReasonOf(message)?.kind;
  if (kind === 'TOKEN_INVALID')
    return 'Check ZEEBE_TOKEN_AUDIENCE and the issuer. The server’s log names the cause.';
  return kind === 'CREDENTIALS_MISSING' || kind === 'CREDENTIALS_INVALID'
    ? 'Set CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD.'
    : 'Pass --client-id and --client-secret (or ZEEBE_CLIENT_ID and ZEEBE_CLIENT_SECRET).';
}
