/** Reads the cluster variable of a stored credential and its secrets from the server (spec 34 §3.5). */
import { secretNamesIn } from '@grevy/protocol';
import { mayHaveHiddenPart } from '@grevy/protocol/masked-placeholder';
import type { CredentialReference } from '@grevy/protocol/stored-credentials';
import { hasMasks } from '../frame/masked-values.js';
import type { RestGateway } from '../gateway/rest-gateway.js';
import type { ServerSecrets } from '../secrets/server-secrets.js';

/** The error code for a credential that cannot be used. The error's message contains only names, and no values. */
export const INVALID_CREDENTIAL = 'INVALID_CREDENTIAL';

export interface CredentialVariable {
  /** The variable's value as JSON, with its secret references unresolved. */
  readonly value: string;
  /**
   * A function that returns a secret's value, and throws if the secret does not exist. The field is undefined unless the cluster
   * variable has the kind SECRET_REFERENCE.
   */
  readonly secretOf: ((name: string) => string) | undefined;
}

/** Reads a stored credential. It rejects with the reason if the tenant has no such credential, or if that cannot be read. */
export type CredentialSource = (
  reference: CredentialReference,
  tenantId: string,
) => Promise<CredentialVariable>;

export interface ClusterVariable {
  readonly kind: string;
  readonly value: string;
}

/**
 * Returns the cluster variable that an expression of the tenant would read.
 * @param find looks up the variable of a tenant, or the global one for null
 * @param advice is added to the error that is thrown if there is no such variable
 */
export function visibleVariable(
  { scope }: CredentialReference,
  tenantId: string,
  find: (tenantId: string | null) => ClusterVariable | undefined,
  advice: string,
): ClusterVariable {
  const own = scope === 'cluster' ? undefined : find(tenantId);
  const variable = own ?? (scope === 'tenant' ? undefined : find(null));
  if (variable !== undefined) return variable;
  throw new Error(
    `The tenant '${tenantId}' has no cluster variable of that name in camunda.vars.${scope}. ${advice}`,
  );
}

export function credentialsOfServer(rest: RestGateway, secrets: ServerSecrets): CredentialSource {
  return async (reference, tenantId) => {
    const found = new Map<string | null, ClusterVariable>();
    const query = { filter: { name: reference.name } };
    type Found = ClusterVariable & { readonly tenantId: string | null };
    for await (const each of rest.search<Found>('/cluster-variables/search?truncateValues=false', query))
      found.set(each.tenantId, each);
    // The advice mentions the permission, because without that permission the search does not fail but finds nothing, just as if
    // the variable did not exist.
    const advice = 'Create it, or give the connectors the permission READ on that CLUSTER_VARIABLE.';
    const { kind, value } = visibleVariable(reference, tenantId, (owner) => found.get(owner), advice);
    if (mayHaveHiddenPart(value) && (await hasMasks(rest)))
      throw new Error('It has a masked value, which connectors cannot read (grevy.rest.maskedVariables).');
    if (kind !== 'SECRET_REFERENCE') return { value, secretOf: undefined };
    await secrets.load(secretNamesIn(value), tenantId, rest);
    return { value, secretOf: (name) => secrets.valueOf(name, tenantId) };
  };
}
