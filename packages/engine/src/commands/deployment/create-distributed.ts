/**
 * Applies a DEPLOYMENT CREATE that another partition has distributed, with the same definitions and keys (spec 14 §4). It is not
 * validated again. A repeated command writes the same events again, except that definitions deleted in the meantime stay deleted.
 */
import { md5 } from '@noble/hashes/legacy.js';
import { NO_BYTES, type ProcessMetadata, type RecordOf, type ValueOf } from '@grevy/protocol';
import { acknowledgeDistribution } from '../../behaviours/partitions/command-distribution.js';
import type { Processing } from '../../kernel/processing.js';
import { newDefinitionKeys, replaceStartEventSubscriptions } from './start-events.js';

type File = Pick<ProcessMetadata, 'resourceName' | 'checksum'>;

export function createDistributedDeployment(processing: Processing, command: RecordOf<'DEPLOYMENT'>): void {
  const { key, value } = command;
  const { deletedResources } = processing.state;
  const resourceOf = resourceFinder(value);
  for (const { duplicate, ...metadata } of value.processesMetadata) {
    if (duplicate || deletedResources.has(metadata.processDefinitionKey)) continue;
    const resource = resourceOf(metadata);
    processing.event('PROCESS', 'CREATED', metadata.processDefinitionKey, { ...metadata, resource });
  }
  for (const { duplicate, ...metadata } of value.decisionRequirementsMetadata) {
    const { decisionRequirementsKey } = metadata;
    if (duplicate || deletedResources.has(decisionRequirementsKey)) continue;
    const resource = resourceOf(metadata);
    processing.event('DECISION_REQUIREMENTS', 'CREATED', decisionRequirementsKey, { ...metadata, resource });
  }
  for (const decision of value.decisionsMetadata) {
    if (decision.duplicate || deletedResources.has(decision.decisionRequirementsKey)) continue;
    processing.event('DECISION', 'CREATED', decision.decisionKey, decision);
  }
  for (const { duplicate, ...metadata } of value.formMetadata) {
    if (duplicate || deletedResources.has(metadata.formKey)) continue;
    const resource = resourceOf(metadata);
    processing.event('FORM', 'CREATED', metadata.formKey, { ...metadata, resource });
  }
  for (const { duplicate, ...metadata } of value.resourceMetadata) {
    if (duplicate || deletedResources.has(metadata.resourceKey)) continue;
    const resource = resourceOf(metadata);
    processing.event('RESOURCE', 'CREATED', metadata.resourceKey, { ...metadata, resource });
  }
  processing.event('DEPLOYMENT', 'CREATED', key, { ...value, resources: [] });
  for (const definitionKey of newDefinitionKeys(value.processesMetadata)) {
    if (deletedResources.has(definitionKey)) continue;
    replaceStartEventSubscriptions(processing, definitionKey);
  }
  acknowledgeDistribution(processing, command);
}

/** Returns a function that finds the bytes of a file by its name, or by its checksum if several files share the name. */
function resourceFinder({ resources }: ValueOf<'DEPLOYMENT'>): (file: File) => Uint8Array {
  const byName = new Map<string, Uint8Array | 'several'>();
  for (const { resourceName, resource } of resources) {
    byName.set(resourceName, byName.has(resourceName) ? 'several' : resource);
  }
  const byChecksum = new Map<string, Uint8Array>();
  for (const { resourceName, resource } of resources.toReversed()) {
    if (byName.get(resourceName) === 'several')
      byChecksum.set(`${md5(resource).join()} ${resourceName}`, resource);
  }
  return ({ resourceName, checksum }) => {
    const named = byName.get(resourceName);
    return (named === 'several' ? byChecksum.get(`${checksum.join()} ${resourceName}`) : named) ?? NO_BYTES;
  };
}
