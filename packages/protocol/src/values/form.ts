/** FORM (spec 03 §8.5): a deployed form. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { NO_BYTES } from '../schema/no-bytes.js';
import { SINCE_8_9 } from '../schema/since.js';

export const form = object(
  (field) => ({
    formId: field.identifier(),
    version: field.int(),
    formKey: field.key(),
    resourceName: field.identifier(),
    /** MD5 of the resource. */
    checksum: field.bytes(NO_BYTES),
    /** Form JSON. */
    resource: field.bytes(NO_BYTES),
    tenantId: field.identifier(DEFAULT_TENANT_ID),
    /** The version tag; empty if the form has none (spec 30 §6.1). */
    versionTag: field.identifier('', SINCE_8_9),
    /** The deployment that created this version; `NO_KEY` if the version is stored without one. */
    deploymentKey: field.key(NO_KEY, SINCE_8_9),
  }),
  { duplicate: 'false' },
);
export type FormValue = Infer<typeof form>;

export const formIntents = {
  CREATED: event(0),
  /** A client has deleted the form. Zeebe added this intent after 8.3 (spec 03 §12). */
  DELETED: event(1),
} as const;
