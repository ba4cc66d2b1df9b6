/** The schemas of the published API for deployments and their resources. */
import { listOf, namedObject } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { flag, int64, integer, key, text } from '../schema/scalars.js';
import { nullable, optional } from '../schema/schema.js';
import { batchOperationCreatedResult } from './batch-operations.js';
import { deploymentDecisionRequirementsResult } from './decisions.js';

export const deleteResourceRequest = namedObject('DeleteResourceRequest', {
  operationReference: optional(int64),
  deleteHistory: optional(flag, false),
});

export const deleteResourceResponse = namedObject('DeleteResourceResponse', {
  resourceKey: key,
  batchOperation: nullable(batchOperationCreatedResult),
});

export const deploymentDecisionResult = namedObject('DeploymentDecisionResult', {
  decisionDefinitionId: text,
  version: integer,
  name: text,
  tenantId: text,
  decisionRequirementsId: text,
  decisionDefinitionKey: key,
  decisionRequirementsKey: key,
});

export const deploymentFormResult = namedObject('DeploymentFormResult', {
  formId: text,
  version: integer,
  resourceName: text,
  tenantId: text,
  formKey: key,
});

export const deploymentProcessResult = namedObject('DeploymentProcessResult', {
  processDefinitionId: text,
  processDefinitionVersion: integer,
  resourceName: text,
  tenantId: text,
  processDefinitionKey: key,
});

export const deploymentResourceResult = namedObject('DeploymentResourceResult', {
  resourceId: text,
  resourceName: text,
  version: integer,
  tenantId: text,
  resourceKey: key,
});

/** A Grevy extension: a warning about a part of a deployed file that is not executed. */
const modelWarning = namedObject('ModelWarning', {
  resourceName: text,
  elementId: optional(text),
  line: optional(integer),
  message: text,
});

export const deploymentMetadataResult = namedObject('DeploymentMetadataResult', {
  processDefinition: nullable(deploymentProcessResult),
  decisionDefinition: nullable(deploymentDecisionResult),
  decisionRequirements: nullable(deploymentDecisionRequirementsResult),
  form: nullable(deploymentFormResult),
  resource: nullable(deploymentResourceResult),
  warnings: optional(listOf(modelWarning)),
});

export const deploymentResult = namedObject('DeploymentResult', {
  deploymentKey: key,
  tenantId: text,
  deployments: listOf(deploymentMetadataResult),
});

export type Deployment = Result<typeof deploymentResult>;
