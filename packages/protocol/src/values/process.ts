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
    /** MD5 of the resource; as `resource`, empty in DELETING and DELETED. */
    checksum: field.bytes(NO_BYTES),
    /** BPMN XML. */
    resource: field.bytes(NO_BYTES),
    tenantId: field.identifier(DEFAULT_TENANT_ID),
    /** What the XML means (ADR 119). */
    semanticsLevel: field.int(1, STORED_ONLY_SINCE_8_9),
    /** Empty if it has none (spec 30 §6.1). */
    versionTag: field.identifier('', SINCE_8_9),
    /** The deployment that created this version; none if an older release did. */
    deploymentKey: field.key(NO_KEY, SINCE_8_9),
    /** Whether its elements with `zeebe:userTask` run as jobs although its semantics level has native ones (spec 31 §9). */
    runsUserTasksAsJobs: field.boolean(false, STORED_ONLY_SINCE_8_9),
    /** Whether the times in its results have seconds even if these are zero (ADR 119). */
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
