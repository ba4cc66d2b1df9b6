/** A gateway's copy of the identity data. Authentication reads it for every call, so it is held in memory (spec 32 §6). */
import type { IdentityData } from '@grevy/identity';
import type { Key } from '@grevy/protocol';

export interface IdentityDirectory {
  /** The identity data; undefined while the gateway has no trustworthy copy. Calls that need the data are then refused. */
  readonly data: IdentityData | undefined;
  /**
   * Returns the creation key of a stored user, which distinguishes the user from an earlier one with the same name. Undefined if
   * the user is not stored.
   * @param id the user's id as `qualifiedId` returns it
   */
  creationKeyOf(id: string): Key | undefined;
  /** Calls the listener after `data` has been replaced. Returns a function that removes the listener. */
  onChange(listener: () => void): () => void;
  /**
   * Fetches the newest data, and falls back to `data` if partition 1 does not respond. If neither is available, as right after
   * the start, it waits.
   * @throws GrpcError (UNAVAILABLE) after the request timeout
   */
  current(): Promise<IdentityData>;
  /**
   * Resolves when `data` has every change that was acknowledged before the call. After a purge that includes the initial data.
   * @throws GrpcError (UNAVAILABLE) after the request timeout
   */
  refresh(): Promise<IdentityData>;
}
