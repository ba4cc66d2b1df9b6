/** The schemas of the published API for deployments and their resources. */
import { listOf, object } from '../schema/composites.js';
import type { Result } from '../schema/result.js';
import { flag, int64, integer, key, text } from '../schema/scalars.js';
import { named, nullable, optional } from '../schema/schema.js';
import { batchOperationCreatedResult } from './batch-operations.js';
import { deploymentDecisionRequirementsResult } from './decisions.js';

export const deleteResourceRequest = named(
  'DeleteResourceRequest',
  object({
    operationReference: optional(int64),
    deleteHistory: optional(flag, false),
  }),
);

export const deleteResourceResponse = named(
  'DeleteResourceResponse',
  object({
    resourceKey: key,
    batchOperation: nullable(batchOperationCreatedResult),
  }),
);

export const deploymentDecisionResult = named(
  'DeploymentDecisionResult',
  object({
    decisionDefinitionId: text,
    version: integer,
    name: text,
    tenantId: text,
    decisionRequirementsId: text,
    decisionDefinitionKey: key,
    decisionRequirementsKey: key,
  }),
);

export const deploymentFormResult = named(
  'DeploymentFormResult',
  object({
    formId: text,
    version: integer,
    resourceName: text,
    tenantId: text,
    formKey: key,
  }),
);

export const deploymentProcessResult = named(
  'DeploymentProcessResult',
  object({
    processDefinitionId: text,
    processDefinitionVersion: integer,
    resourceName: text,
    tenantId: text,
    processDefinitionKey: key,
  }),
);

export const deploymentResourceResult = named(
  'DeploymentResourceResult',
  object({
    resourceId: text,
    resourceName: text,
    version: integer,
    tenantId: text,
    resourceKey: key,
  }),
);

/** A Grevy extension: a warning about a part of a deployed file that is not executed. */
const modelWarning = named(
  'ModelWarning',
  object({ resourceName: text, elementId: optional(text), line: optional(integer), message: text }),
);

export const deploymentMetadataResult = named(
  'DeploymentMetadataResult',
  object({
    processDefinition: nullable(deploymentProcessResult),
    decisionDefinition: nullable(deploymentDecisionResult),
    decisionRequirements: nullable(deploymentDecisionRequirementsResult),
    form: nullable(deploymentFormResult),
    resource: nullable(deploymentResourceResult),
    warnings: optional(listOf(modelWarning)),
  }),
);

export const deploymentResult = named(
  'DeploymentResult',
  object({
    deploymentKey: key,
    tenantId: text,
    deployments: listOf(deploymentMetadataResult),
  }),
);

export type Deployment = Result<typeof deploymentResult>;
