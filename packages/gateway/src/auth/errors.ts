/** The errors of authentication with passwords, signing keys, sessions and stored identity data (spec 32 §2). */
import { errorMessageOf } from '@grevy/protocol/error-reason';
import { permissionDenied, unauthenticated, unavailable } from '../errors.js';
import { GrpcError, StatusCode } from '../grpc/status.js';

export function credentialsMissing(): GrpcError {
  return unauthenticated(errorMessageOf('CREDENTIALS_MISSING'));
}

/** The error for a failed password check. It does not reveal whether the username or the password is wrong. */
export function credentialsInvalid(): GrpcError {
  return unauthenticated(errorMessageOf('CREDENTIALS_INVALID'));
}

export function tokenNamesNobody(claims: readonly string[]): GrpcError {
  return unauthenticated(errorMessageOf('TOKEN_NAMES_NOBODY', claims.join(' or ')));
}

export function usernameUnverified(claim: string): GrpcError {
  return unauthenticated(errorMessageOf('USERNAME_UNVERIFIED', claim));
}

/** The error for a client address that has sent too many wrong passwords. The REST API responds to it with status 429. */
export class TooManyAttemptsError extends GrpcError {
  constructor(readonly retryAfterS: number) {
    super(
      StatusCode.RESOURCE_EXHAUSTED,
      `Too many wrong passwords have come from this address. Try again in ${retryAfterS} s.`,
    );
  }
}

export function identityUnavailable(): GrpcError {
  return unavailable(errorMessageOf('IDENTITY_UNAVAILABLE'));
}

/**
 * The error for a token that cannot be checked. It is UNAVAILABLE because the token may be valid, so the client should retry with
 * it.
 */
export function signingKeysUnavailable(): GrpcError {
  return unavailable(errorMessageOf('SIGNING_KEYS_UNAVAILABLE'));
}

export function signingKeyWithdrawn(): GrpcError {
  return unauthenticated('The issuer has withdrawn the key that signed the bearer token of this call');
}

export function sessionEnded(): GrpcError {
  return unauthenticated('The session of this call has signed out');
}

export function signOutsUnavailable(): GrpcError {
  return unavailable(errorMessageOf('SIGN_OUTS_UNAVAILABLE'));
}

export function accessRevoked(): GrpcError {
  return permissionDenied('The caller has lost a permission, a group or a tenant since this call was made');
}

/** The error that ends a stream whose caller has gained permissions, so that the client reopens the stream with them. */
export function accessExtended(): GrpcError {
  return unavailable('The permissions of the caller have changed. Please call again.');
}
