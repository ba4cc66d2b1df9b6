/**
 * Writes the decision requirements graph of a DMN resource and its decisions: DECISION_REQUIREMENTS CREATED and
 * DECISION CREATED for each new version (spec 14 §2.2, §3).
 */
import type { DecisionRequirementsMetadata, DecisionValue } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { latestDecision, latestDecisionRequirements } from '../../state/latest-versions.js';
import { isSameFile, type DmnResource, type NewVersions } from './deployed-resource.js';
import { keepsZeroSeconds } from './zero-seconds.js';

export interface DeployedDecisions {
  readonly requirements: DecisionRequirementsMetadata;
  /** The decisions of the file, in document order. */
  readonly decisions: readonly DecisionValue[];
}

export function createDecisions(
  processing: Processing,
  resource: DmnResource,
  { tenantId, deploymentKey }: NewVersions,
): DeployedDecisions {
  const requirements = createRequirements(processing, resource, tenantId);
  const decisions = resource.model.decisions.map(({ id, name, versionTag }) => {
    const latest = latestDecision(processing.state, id, tenantId);
    const decisionKey = processing.newKey();
    const decision: DecisionValue = {
      decisionId: id,
      decisionName: name,
      version: (latest?.value.version ?? 0) + 1,
      decisionKey,
      decisionRequirementsId: requirements.decisionRequirementsId,
      decisionRequirementsKey: requirements.decisionRequirementsKey,
      duplicate: false,
      tenantId,
      versionTag,
      deploymentKey,
    };
    processing.event('DECISION', 'CREATED', decisionKey, decision);
    return decision;
  });
  return { requirements, decisions };
}

function createRequirements(
  processing: Processing,
  file: DmnResource,
  tenantId: string,
): DecisionRequirementsMetadata {
  const { model, resourceName, resource, checksum } = file;
  const latest = latestDecisionRequirements(processing.state, model.id, tenantId);
  const decisionRequirementsKey = processing.newKey();
  const requirements = {
    decisionRequirementsId: model.id,
    decisionRequirementsName: model.name,
    decisionRequirementsVersion: (latest?.value.decisionRequirementsVersion ?? 0) + 1,
    decisionRequirementsKey,
    namespace: model.namespace,
    resourceName,
    checksum,
    tenantId,
    keepsZeroSeconds: keepsZeroSeconds(file),
  };
  processing.state.decisionModels.remember(decisionRequirementsKey, model);
  const created = { ...requirements, resource };
  processing.event('DECISION_REQUIREMENTS', 'CREATED', decisionRequirementsKey, created);
  return { ...requirements, duplicate: false };
}

/**
 * Returns the latest deployed version of a DMN file's decisions if deploying the file again would change nothing: it is the same
 * file, and none of its decisions has a newer version from another file.
 */
export function findDuplicateDecisions(
  processing: Processing,
  file: DmnResource,
  tenantId: string,
): DeployedDecisions | undefined {
  const { state } = processing;
  const latest = latestDecisionRequirements(state, file.model.id, tenantId);
  if (latest === undefined || !isSameFile(file, latest.value.resourceName, latest.value.checksum)) {
    return undefined;
  }
  if (!latest.value.keepsZeroSeconds && keepsZeroSeconds(file)) return undefined;
  const { resource: _, ...requirements } = latest.value;
  const decisions: DecisionValue[] = [];
  for (const { id, versionTag } of file.model.decisions) {
    const decision = latestDecision(state, id, tenantId);
    if (decision?.value.decisionRequirementsKey !== requirements.decisionRequirementsKey) return undefined;
    // A stored version may lack the tag of its file. Deploying the same file again then creates a version that has it.
    if (decision.value.versionTag !== versionTag) return undefined;
    decisions.push({ ...decision.value, duplicate: true });
  }
  return { requirements: { ...requirements, resourceName: file.resourceName, duplicate: true }, decisions };
}
