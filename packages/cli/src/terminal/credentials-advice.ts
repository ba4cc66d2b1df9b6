/** Returns advice for rejected credentials. The server's message shows whether it wants a password or an OAuth client. */
export function credentialsAdvice(message: string): string {
  return message.includes('password')
    ? 'Set CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD.'
    : 'Pass --client-id and --client-secret (or ZEEBE_CLIENT_ID and ZEEBE_CLIENT_SECRET).';
}
