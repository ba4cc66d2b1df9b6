/** PROCESS (spec 03 §8.2): a process definition. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { NO_BYTES } from '../schema/no-bytes.js';
import { SINCE_8_9, STORED_ONLY_SINCE_1_2, STORED_ONLY_SINCE_8_9 } from '../schema/since.js';

export const process = object(
  (field) => ({
    bpmnProcessId: field.identifier(),
    version: field.int(),
    processDefinitionKey: field.key(),
    resourceName: field.identifier(),
    /** The MD5 of the resource. Both `checksum` and `resource` are empty in DELETING and DELETED. */
    checksum: field.bytes(NO_BYTES),
    /** BPMN XML. */
    resource: field.bytes(NO_BYTES),
    tenantId: field.identifier(DEFAULT_TENANT_ID),
    /** The Camunda version whose semantics the model follows: 1 for 8.3, 2 for 8.9 and 3 for 8.10 (ADR 119). */
    semanticsLevel: field.int(1, STORED_ONLY_SINCE_8_9),
    /** The version tag; empty if the process has none (spec 30 §6.1). */
    versionTag: field.identifier('', SINCE_8_9),
    /** The deployment that created this version; `NO_KEY` if the version is stored without one. */
    deploymentKey: field.key(NO_KEY, SINCE_8_9),
    /**
     * Whether elements with `zeebe:userTask` run as jobs even though the semantics level supports native user tasks (spec 31 §9).
     */
    runsUserTasksAsJobs: field.boolean(false, STORED_ONLY_SINCE_8_9),
    /**
     * Whether time values that the process's expressions produce are written with seconds even if the seconds are zero (ADR 119).
     */
    keepsZeroSeconds: field.boolean(false, STORED_ONLY_SINCE_1_2),
  }),
  { duplicate: 'false' },
);
export type ProcessValue = Infer<typeof process>;

export const processIntents = {
  CREATED: event(0),
  DELETING: event(1),
  DELETED: event(2),
} as const;
