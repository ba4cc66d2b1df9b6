/**
 * Reveals and lists secrets for inbound connectors, which cannot receive secrets with a job because they have no jobs (spec 36
 * §7).
 */
import {
  type Access,
  DEFAULT_TENANT_ID,
  insufficientPermissionsReason,
  isPermitted,
  nameInSecretReference,
  type Permission,
  perResource,
  secretReferenceOf,
} from '@grevy/protocol';
import type { Caller } from '../caller.js';
import type { CommandServices, UnaryCommand } from '../command.js';
import { invalidArgument, permissionDenied, unavailable } from '../errors.js';
import { MAX_RESOLVED_SECRETS } from '../limits.js';
import type { SecretOutcome } from '../secrets/secret-source.js';

interface OfTenant {
  /** The tenant of the secrets. Defaults to the default tenant. */
  readonly tenantId?: string | undefined;
}

export interface ResolveSecrets extends OfTenant {
  readonly references: readonly string[];
}

type Resolution = SecretOutcome | { readonly kind: 'INVALID_REFERENCE'; readonly reason: string };

export interface ResolvedSecrets {
  readonly resolved: readonly { readonly reference: string; readonly value: string }[];
  readonly errors: readonly {
    readonly reference: string;
    readonly code: Exclude<Resolution['kind'], 'value'>;
    readonly message: string;
  }[];
}

const INVALID: Resolution = {
  kind: 'INVALID_REFERENCE',
  reason: "a reference is 'camunda.secrets.' and a name of letters, digits, '_' and '-'",
};

/** Resolves secret references to their values. Each reference succeeds or fails independently. */
export const resolveSecrets: UnaryCommand<ResolveSecrets, ResolvedSecrets> = {
  permission: perResource('SECRET.REVEAL'),
  execute: async (request, caller, services) => {
    if (request.references.length > MAX_RESOLVED_SECRETS) {
      throw invalidArgument(
        `Expected at most ${MAX_RESOLVED_SECRETS} references (MAX_RESOLVED_SECRETS), but were ${request.references.length}.`,
      );
    }
    const tenantId = tenantOf('ResolveSecrets', request, caller, services);
    const outcomes = await Promise.all(
      [...new Set(request.references)].map(async (reference) => ({
        reference,
        ...(await resolve(reference, tenantId, caller, services)),
      })),
    );
    return {
      resolved: outcomes.flatMap((each) =>
        each.kind === 'value' ? { reference: each.reference, value: each.value } : [],
      ),
      errors: outcomes.flatMap((each) =>
        each.kind === 'value'
          ? []
          : {
              reference: each.reference,
              code: each.kind,
              message: `Failed to resolve secret: ${each.reason}.`,
            },
      ),
    };
  },
};

/** Lists the secret references that the caller may read, without their values. */
export const listSecrets: UnaryCommand<OfTenant, readonly string[]> = {
  permission: perResource('SECRET.READ'),
  execute: async (request, caller, services) => {
    const { secrets, logger } = services;
    const tenantId = tenantOf('ListSecrets', request, caller, services);
    if (secrets.denial !== undefined) throw permissionDenied(`No secret is listed: ${secrets.denial}.`);
    const names = await secrets.names(tenantId).catch((error: unknown) => {
      logger.warn({ error }, 'The secret store cannot be listed');
      throw unavailable('The secret store cannot be listed. The log of the server has the cause.');
    });
    return names
      .filter((name) => isPermittedOn(caller.access, 'SECRET.READ', name))
      .map(secretReferenceOf)
      .filter((reference) => nameInSecretReference(reference) !== undefined);
  },
};

function tenantOf(
  operation: string,
  { tenantId }: OfTenant,
  { access }: Caller,
  { tenants }: CommandServices,
): string {
  return tenants.ofRequest(operation, tenantId || DEFAULT_TENANT_ID, access);
}

/**
 * Whether the caller has a permission on a secret. An authorization may use the full reference, as in Camunda, or just the name.
 */
function isPermittedOn({ permissions }: Access, permission: Permission, name: string): boolean {
  return (
    isPermitted(permissions, permission, secretReferenceOf(name)) ||
    isPermitted(permissions, permission, name)
  );
}

async function resolve(
  reference: string,
  tenantId: string,
  caller: Caller,
  { secrets, audit }: CommandServices,
): Promise<Resolution> {
  const name = nameInSecretReference(reference);
  if (name === undefined) return INVALID;
  const outcome: Resolution = isPermittedOn(caller.access, 'SECRET.REVEAL', name)
    ? await secrets.resolve(name, tenantId)
    : { kind: 'ACCESS_DENIED', reason: insufficientPermissionsReason('SECRET.REVEAL', reference) };
  const change = {
    entityType: 'RESOURCE',
    operationType: 'EVALUATE',
    kind: 'Secret',
    entityKey: reference,
    tenantId,
  } as const;
  if (outcome.kind === 'value') await audit.revealed(change, caller);
  else if (outcome.kind === 'ACCESS_DENIED') await audit.refused(change, outcome.reason, caller);
  return outcome;
}
