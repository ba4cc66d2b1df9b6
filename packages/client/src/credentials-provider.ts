/** The interface through which a client authenticates its calls. */
import type { GatewayError } from './gateway-error.js';

export interface CredentialsProvider {
  /** Adds the caller's credentials to the headers of a call. */
  applyCredentials(headers: Map<string, string>): Promise<void>;
  /** Whether a failed call should be retried once, for example because the token has been renewed. */
  shouldRetry(error: GatewayError): Promise<boolean>;
}
