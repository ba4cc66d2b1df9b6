/**
 * DEPLOYMENT CREATE: turns resources into process definitions, decisions, forms and linked resources (spec 14 §2). A rejected
 * deployment is rolled back as a whole; the metadata of its valid resources appears only in the rejection.
 */
import { clusterVariablesOf } from '../../behaviours/variables/camunda-variable.js';
import { distribute, isDistributed } from '../../behaviours/partitions/command-distribution.js';
import { StartTimerError } from '../../behaviours/events/start-timers.js';
import { invariant } from '../../failure.js';
import type { CommandHandler } from '../handler.js';
import { createDistributedDeployment } from './create-distributed.js';
import { deployResources, forgetModels, type DeploymentMetadata } from './deploy-resources.js';
import { readResources } from './read-resources.js';
import { newDefinitionKeys, replaceStartEventSubscriptions, replaceStartTimers } from './start-events.js';

/** Thrown to roll back a deployment with invalid resources. The rejection keeps the metadata of the valid ones (spec 03 §6.1). */
class RejectedDeploymentError extends Error {
  override readonly name = 'RejectedDeploymentError';

  constructor(
    reason: string,
    readonly metadata: DeploymentMetadata,
  ) {
    super(reason);
  }
}

export const createDeployment: CommandHandler<'DEPLOYMENT'> = {
  process(processing, command) {
    if (isDistributed(processing, command)) {
      createDistributedDeployment(processing, command);
      return;
    }
    const { value } = command;
    const variables = clusterVariablesOf(processing.state, value.tenantId);
    const read = readResources(value, { runtime: processing.feelRuntime, variables }, processing.environment);
    if (!read.ok) {
      throw new RejectedDeploymentError(
        read.reason,
        deployResources(processing, read.accepted, value.tenantId),
      );
    }
    const metadata = deployResources(processing, read.resources, value.tenantId);
    const newDefinitions = newDefinitionKeys(metadata.processesMetadata);
    for (const definitionKey of newDefinitions) replaceStartTimers(processing, definitionKey);
    const deployed = { ...value, ...metadata, resources: [] };
    const key = processing.newEvent('DEPLOYMENT', 'CREATED', deployed);
    invariant(
      metadata.deploymentKey === key,
      'Expected the deployment to get the key that its versions record',
    );
    processing.respond('DEPLOYMENT', 'CREATED', key, deployed);
    distribute(processing, key, {
      valueType: 'DEPLOYMENT',
      intent: 'CREATE',
      commandValue: { type: 'DEPLOYMENT', value: { ...deployed, resources: value.resources } },
    });
    for (const definitionKey of newDefinitions) replaceStartEventSubscriptions(processing, definitionKey);
  },

  onError(processing, { value }, error) {
    if (error instanceof RejectedDeploymentError) {
      forgetModels(processing.state, error.metadata);
      processing.rejectWithValue({ ...value, ...error.metadata }, 'INVALID_ARGUMENT', error.message);
      return true;
    }
    if (!(error instanceof StartTimerError)) return false;
    processing.rejectWithValue({ ...value, resources: [] }, 'PROCESSING_ERROR', error.message);
    return true;
  },
};
