/** Provides AWS credentials from the same sources that AWS's own tools use (ADR 210). */
import { messageOf } from '@grevy/protocol/message-of';
import { AWS_CREDENTIALS_TIMEOUT_MS, AWS_KEYS_MAX_AGE_MS } from '../limits.js';

export interface AwsCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** The session token, which only temporary credentials have. */
  readonly sessionToken?: string;
}

export interface AwsCredentialProvider {
  /**
   * Returns the credentials. Temporary credentials are cached, and renewed before they expire.
   * @throws {AwsCredentialsError}
   */
  get(): Promise<AwsCredentials>;
  /** Drops the cached credentials, because the service has said that they have expired. */
  invalidate(): void;
}

export class AwsCredentialsError extends Error {
  override readonly name = 'AwsCredentialsError';
}

type Chain = () => Promise<AwsCredentials & { readonly expiration?: Date }>;

/**
 * Returns a provider that looks for credentials in the environment variables, the profile, the web identity token, the
 * container's credentials and the instance's role, in this order. The AWS library is loaded on first use.
 * @param region the region in which roles are assumed
 */
export function defaultAwsCredentials(region: string): AwsCredentialProvider {
  let chain: Promise<Chain> | undefined;
  let rereadMs = Infinity;
  const invalidate = (): void => {
    chain = undefined;
    rereadMs = Infinity;
  };
  return {
    async get() {
      if (performance.now() >= rereadMs) invalidate();
      chain ??= openChain(region);
      try {
        const provide = await chain;
        const { accessKeyId, secretAccessKey, sessionToken, expiration } = await provide();
        if (expiration === undefined) rereadMs = Math.min(rereadMs, performance.now() + AWS_KEYS_MAX_AGE_MS);
        return { accessKeyId, secretAccessKey, ...(sessionToken === undefined ? {} : { sessionToken }) };
      } catch (cause) {
        invalidate();
        throw new AwsCredentialsError(
          `No AWS credentials were found: ${messageOf(cause)}. ` +
            'Set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the pod, task or instance a role.',
          { cause },
        );
      }
    },
    invalidate,
  };
}

async function openChain(region: string): Promise<Chain> {
  const { defaultProvider } = await import('@aws-sdk/credential-provider-node');
  const { agentOf } = await import('../outgoing/agents.js');
  // These agents, which may use a proxy, apply only to calls of the AWS token service. The metadata services are always called
  // directly.
  const requestHandler = {
    httpAgent: agentOf('http:'),
    httpsAgent: agentOf('https:'),
    connectionTimeout: AWS_CREDENTIALS_TIMEOUT_MS,
    socketTimeout: AWS_CREDENTIALS_TIMEOUT_MS,
  };
  // Without `ignoreCache`, the library reads a profile's file once for the whole process, and never sees renewed keys.
  return defaultProvider({ ignoreCache: true, clientConfig: { region, requestHandler } });
}
