/** Authentication mode `identity`: every call carries a JWT of the configured issuer (spec 01 §7.3). */
import type { Runtime } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { JWTPayload } from 'jose';
import type { Authenticate } from '../caller.js';
import { bearerTokenMissing, tenantsNotProvided } from '../errors.js';
import type { Logger } from '../logger.js';
import { RefusalLog } from '../refusal-log.js';
import type { IdentitySettings } from './authentication-settings.js';
import { bearerTokenOf, senderOf } from './claims.js';
import { IdentityTenants } from './identity-tenants.js';
import { IssuerKeys } from './issuer-keys.js';
import { tenantsOfToken } from './token-tenants.js';
import { TokenVerifier } from './token-verifier.js';
import { lifetimeOf } from './verified-tokens.js';

/** Returns a function that verifies the token of a call and, with multi-tenancy, looks up the caller's tenants. */
export function identityAuthentication(
  settings: IdentitySettings,
  multiTenancyEnabled: boolean,
  logger: Logger,
  runtime: Runtime,
): Authenticate {
  const { audience, clockSkewMs } = settings;
  const keySets = [new IssuerKeys(settings, logger, runtime)];
  const verifier = new TokenVerifier({ keySets, audiences: [audience], clockSkewMs }, logger, runtime);

  const identity =
    settings.baseUrl === undefined
      ? undefined
      : new IdentityTenants(settings.baseUrl, settings.tenantLookupTimeoutMs, runtime);
  const lookupLog = new RefusalLog(logger, 'Identity did not return the tenants of a caller', runtime);

  const tenantsOf = async (token: string, claims: JWTPayload): Promise<readonly string[] | undefined> => {
    if (identity === undefined) return tenantsOfToken(claims, settings.tenants);
    try {
      return await identity.ofBearer(token);
    } catch (error) {
      lookupLog.refused({ cause: messageOf(error) });
      return undefined;
    }
  };

  return async (authorization) => {
    if (authorization === undefined || authorization === '') throw bearerTokenMissing();
    const token = bearerTokenOf(authorization);
    const verified = await verifier.verify(token);
    const identified = { sender: senderOf(verified.claims), ...lifetimeOf(verified) };
    if (!multiTenancyEnabled) return identified;
    const tenants = await tenantsOf(token, verified.claims);
    if (tenants === undefined) throw tenantsNotProvided();
    return { ...identified, tenants };
  };
}
