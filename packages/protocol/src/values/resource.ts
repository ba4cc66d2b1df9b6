/** RESOURCE (spec 30 §6.4): a deployed file that the engine does not execute and that tasks link to, such as an RPA script. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { NO_BYTES } from '../schema/no-bytes.js';
import { object } from '../schema/object.js';

export const resource = object(
  (field) => ({
    resourceId: field.identifier(),
    version: field.int(),
    resourceKey: field.key(),
    resourceName: field.identifier(),
    /** The MD5 of the resource. Both `checksum` and `resource` are empty in DELETED. */
    checksum: field.bytes(NO_BYTES),
    resource: field.bytes(NO_BYTES),
    tenantId: field.identifier(DEFAULT_TENANT_ID),
    /** The version tag; empty if the resource has none. */
    versionTag: field.identifier(''),
    /** The deployment that created this version. */
    deploymentKey: field.key(NO_KEY),
  }),
  { duplicate: 'false' },
);
export type ResourceValue = Infer<typeof resource>;

export const resourceIntents = {
  CREATED: event(0),
  DELETED: event(1),
} as const;
