/** DEPLOYMENT (spec 03 §8.1): the uploaded files, and the metadata of the processes, decisions and forms that they contain. */
import { DEFAULT_TENANT_ID } from '../enums.js';
import { NO_KEY } from '../key.js';
import type { Infer } from '../schema/description.js';
import { command, event } from '../schema/intents.js';
import { object } from '../schema/object.js';
import { decision } from './decision.js';
import { NO_BYTES } from '../schema/no-bytes.js';
import { SINCE_8_9, STORED_ONLY_SINCE_1_2, STORED_ONLY_SINCE_8_9 } from '../schema/since.js';

/** An uploaded file. */
export const deploymentResource = object((field) => ({
  resource: field.bytes(),
  resourceName: field.string('resource'),
}));

/** An executable process of a deployment. */
export const processMetadata = object((field) => ({
  bpmnProcessId: field.identifier(),
  version: field.int(),
  processDefinitionKey: field.key(),
  resourceName: field.identifier(),
  /** MD5 of the resource. */
  checksum: field.bytes(),
  /** Whether the process is identical to its latest deployed version, so that no new version was created. */
  duplicate: field.boolean(false),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** The Camunda version whose semantics the model follows: 1 for 8.3, 2 for 8.9 and 3 for 8.10 (ADR 119). */
  semanticsLevel: field.int(1, STORED_ONLY_SINCE_8_9),
  versionTag: field.identifier('', SINCE_8_9),
  deploymentKey: field.key(NO_KEY, SINCE_8_9),
  /**
   * Whether elements with `zeebe:userTask` run as jobs even though the semantics level supports native user tasks (spec 31 §9).
   */
  runsUserTasksAsJobs: field.boolean(false, STORED_ONLY_SINCE_8_9),
  /**
   * Whether time values that the process's expressions produce are written with seconds even if the seconds are zero (ADR 119).
   */
  keepsZeroSeconds: field.boolean(false, STORED_ONLY_SINCE_1_2),
}));
export type ProcessMetadata = Infer<typeof processMetadata>;

/** The DMN definitions of a resource. */
export const decisionRequirementsMetadata = object((field) => ({
  decisionRequirementsId: field.identifier(''),
  decisionRequirementsName: field.identifier(''),
  decisionRequirementsVersion: field.int(-1),
  decisionRequirementsKey: field.key(NO_KEY),
  /** DMN namespace. */
  namespace: field.string(''),
  resourceName: field.identifier(''),
  /** MD5 of the resource. */
  checksum: field.bytes(NO_BYTES),
  duplicate: field.boolean(false),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  /** Whether time values in the decisions' results are written with seconds even if the seconds are zero (ADR 119). */
  keepsZeroSeconds: field.boolean(false, STORED_ONLY_SINCE_1_2),
}));
export type DecisionRequirementsMetadata = Infer<typeof decisionRequirementsMetadata>;

/** A form of a deployment. */
export const formMetadata = object((field) => ({
  formId: field.identifier(),
  version: field.int(),
  formKey: field.key(),
  resourceName: field.identifier(),
  /** MD5 of the resource. */
  checksum: field.bytes(),
  duplicate: field.boolean(false),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  versionTag: field.identifier('', SINCE_8_9),
  deploymentKey: field.key(NO_KEY, SINCE_8_9),
}));
export type FormMetadata = Infer<typeof formMetadata>;

/** An RPA script or a generic file of a deployment. */
export const resourceMetadata = object((field) => ({
  resourceId: field.identifier(),
  version: field.int(),
  resourceKey: field.key(),
  resourceName: field.identifier(),
  /** MD5 of the resource. */
  checksum: field.bytes(),
  duplicate: field.boolean(false),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  versionTag: field.identifier(''),
  deploymentKey: field.key(NO_KEY),
}));
export type ResourceMetadata = Infer<typeof resourceMetadata>;

export const deployment = object((field) => ({
  /** The uploaded files in commands; always empty in CREATED. */
  resources: field.listOf(deploymentResource),
  processesMetadata: field.listOf(processMetadata),
  decisionsMetadata: field.listOf(decision),
  decisionRequirementsMetadata: field.listOf(decisionRequirementsMetadata),
  formMetadata: field.listOf(formMetadata),
  tenantId: field.identifier(DEFAULT_TENANT_ID),
  resourceMetadata: field.listOf(resourceMetadata, SINCE_8_9),
  /** The key of the deployment's CREATED event; `NO_KEY` in a client's command. */
  deploymentKey: field.key(NO_KEY, SINCE_8_9),
}));
export type DeploymentValue = Infer<typeof deployment>;

export const deploymentIntents = {
  CREATE: command(0),
  CREATED: event(1),
  /** This intent and the next two are legacy intents. */
  DISTRIBUTE: command(2),
  DISTRIBUTED: event(3),
  FULLY_DISTRIBUTED: event(4),
} as const;
