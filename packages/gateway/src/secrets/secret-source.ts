/** Where a gateway finds the values of secrets (spec 36 §7). */

export interface SecretSettings {
  /** Has a file for each secret of the default tenant, and a directory for each other tenant. */
  readonly directory?: string | undefined;
  /** Whether the variables `SECRET_NAME` count too, which the connectors read. They win over files. */
  readonly readsEnvironment?: boolean | undefined;
  /** How long a value is used before it is read again; 20 s by default. */
  readonly cacheTtlMs?: number | undefined;
  /** Whether secrets are resolved although the API is open to everybody. */
  readonly allowsUnprotectedApi?: boolean | undefined;
}

/** A `reason` completes the sentence "Failed to resolve secret …: ", and never has a value. */
export type SecretOutcome =
  | { readonly kind: 'value'; readonly value: string }
  | { readonly kind: 'NOT_FOUND' | 'UNREADABLE' | 'ACCESS_DENIED'; readonly reason: string };

export type NamedValue = readonly [name: string, value: string];

export interface SecretSource {
  /** True if it can never have a secret, as when no directory is configured. */
  readonly isEmpty?: boolean;
  /** Never rejects. */
  read(name: string, tenantId: string): Promise<SecretOutcome>;
  /** It may include names that no reference can have. @throws Error if they cannot be listed */
  names(tenantId: string): Promise<readonly string[]>;
}
