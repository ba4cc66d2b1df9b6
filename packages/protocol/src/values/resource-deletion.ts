/**
 * RESOURCE_DELETION (spec 03 §8.6): deletion of a process definition, a decision requirements graph, a form or another deployed
 * file.
 */
import { DEFAULT_TENANT_JSON } from '../enums.js';
import { NO_KEY } from '../key.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { STORED_ONLY_SINCE_1_1, STORED_ONLY_SINCE_8_10 } from '../schema/since.js';

export const resourceDeletion = object(
  (field) => ({
    /** The key of the resource to delete. */
    resourceKey: field.key(),
    /**
     * Whether a process definition may be deleted while its running instances finish (drain). Otherwise running instances cause a
     * rejection (ADR 119).
     */
    mayDrain: field.boolean(false, STORED_ONLY_SINCE_8_10),
    /** Whether the history of each instance that still runs at the deletion is deleted when that instance ends. */
    deletesHistory: field.boolean(false, STORED_ONLY_SINCE_8_10),
    /**
     * A key below which all distributed commands have been acknowledged by every partition. It is set when the deletion is
     * distributed to the other partitions.
     */
    oldestPendingKey: field.key(NO_KEY, STORED_ONLY_SINCE_1_1),
  }),
  { tenantId: DEFAULT_TENANT_JSON },
);

export const resourceDeletionIntents = {
  DELETE: command(0),
  DELETING: event(1),
  DELETED: event(2),
} as const;
