/** HTTP Basic authentication, which sends a username and a password with every call (RFC 7617). */
import type { CredentialsProvider } from './credentials-provider.js';

export interface BasicAuthOptions {
  readonly username: string;
  readonly password: string;
}

/** The environment variable prefixes of Camunda's Java and JavaScript clients, of its Spring starter, and of Zeebe. */
const VARIABLE_PREFIXES = ['CAMUNDA_BASIC_AUTH', 'CAMUNDA_CLIENT_AUTH', 'ZEEBE_BASIC_AUTH'];

/**
 * Returns a credentials provider that sends the username and password with every call.
 * @throws TypeError for a username that cannot be sent
 */
export function basicCredentials({ username, password }: BasicAuthOptions): CredentialsProvider {
  if (username === '' || username.includes(':')) {
    throw new TypeError(`Expected a username without a colon, but was '${username}'`);
  }
  const authorization = `Basic ${Buffer.from(`${username}:${password}`).toString('base64')}`;
  return {
    applyCredentials(headers) {
      headers.set('authorization', authorization);
      return Promise.resolve();
    },
    shouldRetry: () => Promise.resolve(false),
  };
}

/**
 * Reads Basic credentials from the environment, or returns undefined if no username is set.
 * @throws TypeError if the password is missing
 */
export function basicCredentialsOfEnvironment(
  environment: Readonly<Record<string, string | undefined>>,
): CredentialsProvider | undefined {
  for (const prefix of VARIABLE_PREFIXES) {
    const username = environment[`${prefix}_USERNAME`]?.trim() ?? '';
    if (username === '') continue;
    // Spaces are part of a password, but a secret that was read from a file may end in a line break, which is removed.
    const password = environment[`${prefix}_PASSWORD`]?.replace(/[\r\n]+$/, '') ?? '';
    if (password === '') throw new TypeError(`Expected ${prefix}_PASSWORD beside ${prefix}_USERNAME`);
    return basicCredentials({ username, password });
  }
  return undefined;
}
