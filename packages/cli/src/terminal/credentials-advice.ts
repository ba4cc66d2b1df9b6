/** What to do when a server has rejected the credentials, by what its message asks for. */
export function credentialsAdvice(message: string): string {
  return message.includes('password')
    ? 'Set CAMUNDA_BASIC_AUTH_USERNAME and CAMUNDA_BASIC_AUTH_PASSWORD.'
    : 'Pass --client-id and --client-secret (or ZEEBE_CLIENT_ID and ZEEBE_CLIENT_SECRET).';
}
