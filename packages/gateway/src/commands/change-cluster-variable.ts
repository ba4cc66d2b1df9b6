/** Creates, updates or deletes a cluster variable (spec 30 §10). */
import {
  type Access,
  canonicalJson,
  DEFAULT_TENANT_ID,
  documentFromEntries,
  hasAccessToTenant,
  type JsonDocument,
  type JsonText,
  narrowedToTenant,
  NO_KEY,
  perResource,
  VALUE_TYPES,
  type ValueOf,
  MAX_NUMBER_LENGTH,
  missingPermission,
  secretNamesIn,
} from '@grevy/protocol';
import { withAccess } from '../caller.js';
import type { UnaryCommand } from '../command.js';
import { ForeignTenantError, invalidArgument, permissionDenied } from '../errors.js';
import type { IdentityDirectory } from '../identity/identity-directory.js';
import { MAX_CLUSTER_VARIABLE_NAME_LENGTH, MAX_METADATA_ENTRIES, MAX_METADATA_LENGTH } from '../limits.js';
import { FIRST_PARTITION } from '../routing/round-robin.js';
import { authorize } from '../authorize.js';
import { rejectMaskedPlaceholder } from '../variables.js';

type Metadata = ReadonlyMap<string, string | number>;

interface Content {
  readonly intent: 'CREATE' | 'UPDATE';
  readonly value: string;
  /** The kind of the variable. Only CREATE uses it. */
  readonly kind?: ValueOf<'CLUSTER_VARIABLE'>['kind'] | undefined;
  /** The variable's metadata. An update that omits this field keeps the stored metadata. */
  readonly metadata?: Metadata | undefined;
}

export type ChangeClusterVariable = {
  readonly name: string;
  /** The tenant of the variable; undefined for a global variable. */
  readonly tenantId: string | undefined;
} & (Content | { readonly intent: 'DELETE' });

const LEGAL_NAME = /^[a-zA-Z0-9_~@.+-]+$/;

export const changeClusterVariable: UnaryCommand<ChangeClusterVariable, ValueOf<'CLUSTER_VARIABLE'>> = {
  permission: perResource('CLUSTER_VARIABLE.CREATE', 'CLUSTER_VARIABLE.UPDATE', 'CLUSTER_VARIABLE.DELETE'),
  execute: async (request, caller, { commands, identity, settings }) => {
    const { intent, name, tenantId } = request;
    authorize(caller.access, `CLUSTER_VARIABLE.${intent}`, name);
    if (name.length > MAX_CLUSTER_VARIABLE_NAME_LENGTH || !LEGAL_NAME.test(name)) {
      throw invalidArgument(
        `Expected the name of a cluster variable to have 1 to ${MAX_CLUSTER_VARIABLE_NAME_LENGTH} characters and to match '${LEGAL_NAME.source}'`,
      );
    }
    // A tenant that the caller cannot access must be indistinguishable from a tenant that does not exist.
    if (tenantId !== undefined && !(await isTenantOf(caller.access, tenantId, identity))) {
      const reason = `Expected to change the cluster variable '${name}' of a tenant, but no such tenant was found`;
      throw new ForeignTenantError(intent, reason);
    }
    // Every tenant can read a global variable, so being the administrator of a single tenant is not enough to change it.
    if (tenantId === undefined && !hasAccessToTenant(caller.access, DEFAULT_TENANT_ID)) {
      throw permissionDenied(
        `Expected to change the global cluster variable '${name}', but that needs access to the tenant '${DEFAULT_TENANT_ID}'`,
      );
    }
    const variable = VALUE_TYPES.CLUSTER_VARIABLE.value.create({
      name,
      ...(request.intent !== 'DELETE' && contentOf(request, caller.access)),
      ...(tenantId !== undefined && { scope: 'TENANT', tenantId }),
    });
    rejectMaskedPlaceholder([[name, variable.value]], caller.access, settings);
    const command = { valueType: 'CLUSTER_VARIABLE', intent, key: NO_KEY, value: variable } as const;
    // A partition accepts a command only for the tenants that the command lists.
    const sender =
      tenantId === undefined ? caller : withAccess(caller, narrowedToTenant(caller.access, tenantId));
    return (await commands.sendTo(FIRST_PARTITION, command, sender)).value;
  },
};

/** Whether the caller may access a tenant. If the caller's tenants are not restricted, the tenant only has to exist. */
async function isTenantOf(access: Access, tenantId: string, identity: IdentityDirectory): Promise<boolean> {
  if (access.tenants.kind === 'listed' || tenantId === DEFAULT_TENANT_ID)
    return hasAccessToTenant(access, tenantId);
  return (await identity.current()).tenants.some(({ id }) => id === tenantId);
}

function contentOf({ intent, value: text, metadata, kind = 'JSON' }: Content, access: Access) {
  const value = parseValue(text);
  const forbidden = forbiddenSecretIn(value, access);
  if (kind === 'SECRET_REFERENCE' && forbidden !== undefined) authorize(access, 'SECRET.REVEAL', forbidden);
  return {
    value,
    kind,
    namesForbiddenSecret: intent === 'UPDATE' && forbidden !== undefined,
    metadata: metadataDocument(metadata ?? new Map()),
    clearsMetadata: intent === 'UPDATE' && metadata?.size === 0,
  };
}

/**
 * Returns the name of the first secret that the variable's value refers to without the caller being permitted to reveal it. That
 * permission is required because a caller could use the reference to send the secret anywhere. A caller who may deploy models is
 * exempt, because a model could leak the secret anyway.
 */
function forbiddenSecretIn(value: JsonText, { permissions }: Access): string | undefined {
  if (missingPermission(permissions, 'RESOURCE.CREATE') === undefined) return undefined;
  return secretNamesIn(value).find(
    (name) => missingPermission(permissions, 'SECRET.REVEAL', name) !== undefined,
  );
}

function metadataDocument(metadata: Metadata): JsonDocument {
  const document = documentFromEntries(
    [...metadata].map(([name, value]) => [name, parseValue(JSON.stringify(value))]),
  );
  if (metadata.size <= MAX_METADATA_ENTRIES && document.length <= MAX_METADATA_LENGTH) return document;
  throw invalidArgument(
    `Expected the metadata of a cluster variable to have at most ${MAX_METADATA_ENTRIES} entries and ${MAX_METADATA_LENGTH} characters, but they have ${metadata.size} and ${document.length}`,
  );
}

function parseValue(text: string): JsonText {
  const parsed = canonicalJson(text);
  if (parsed.kind === 'value') return parsed.text;
  throw invalidArgument(
    parsed.kind === 'integerOutOfRange'
      ? `Expected the integers in the value of a cluster variable to have at most ${MAX_NUMBER_LENGTH} characters`
      : 'Expected the value of a cluster variable to be JSON',
  );
}
