/** Where a gateway finds the values of secrets (spec 36 §7). */

export interface SecretSettings {
  /** The directory with one file for each secret of the default tenant, and a subdirectory for each other tenant. */
  readonly directory?: string | undefined;
  /**
   * Whether secrets are also read from the environment variables `SECRET_<NAME>`, as in the connectors. They take precedence over
   * files.
   */
  readonly readsEnvironment?: boolean | undefined;
  /** How long a value is used before it is read again; 20 s by default. */
  readonly cacheTtlMs?: number | undefined;
  /** Whether secrets are resolved although the API is open to everybody. */
  readonly allowsUnprotectedApi?: boolean | undefined;
}

/**
 * The result of reading a secret. A `reason` completes the sentence "Failed to resolve secret …: ", and never contains a secret's
 * value.
 */
export type SecretOutcome =
  | { readonly kind: 'value'; readonly value: string }
  | { readonly kind: 'NOT_FOUND' | 'UNREADABLE' | 'ACCESS_DENIED'; readonly reason: string };

export type NamedValue = readonly [name: string, value: string];

export interface SecretSource {
  /** Whether the source can never have a secret, as when no directory is configured. */
  readonly isEmpty?: boolean;
  /** Reads one secret. Never rejects. */
  read(name: string, tenantId: string): Promise<SecretOutcome>;
  /**
   * Lists the names of a tenant's secrets, possibly including names that are not valid in a reference.
   * @throws Error if the secrets cannot be listed
   */
  names(tenantId: string): Promise<readonly string[]>;
}
