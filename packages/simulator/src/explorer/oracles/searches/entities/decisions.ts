/** Decision definitions, decision requirements graphs and decision instances. */
import { keyToText, type RecordOf } from '@grevy/protocol';
import { type Entity, itemsOf } from '../entity.js';
import type { History } from '../history.js';
import { dateOf, groupsOf, type Item, keyOrNull } from '../item.js';
import { isLatestVersion } from './process-definitions.js';
import { businessIdAt, instanceFields } from './scopes.js';

export const DECISION_REQUIREMENTS: Entity = {
  id: ['decisionRequirementsKey'],
  key: 'decisionRequirementsKey',
  itemsOf: (history) =>
    groupsOf(history.eventsOf('DECISION_REQUIREMENTS'), ({ value }) => value.decisionRequirementsKey)
      .filter((events) => events.every(({ intent }) => intent !== 'DELETED'))
      .map(([{ value }]) => ({
        decisionRequirementsKey: keyToText(value.decisionRequirementsKey),
        decisionRequirementsId: value.decisionRequirementsId,
        decisionRequirementsName: value.decisionRequirementsName,
        version: value.decisionRequirementsVersion,
        resourceName: value.resourceName,
        tenantId: value.tenantId,
      })),
};

export const DECISION_DEFINITIONS: Entity = {
  id: ['decisionDefinitionKey'],
  key: 'decisionDefinitionKey',
  itemsOf: (history) => {
    const items = groupsOf(history.eventsOf('DECISION'), ({ value }) => value.decisionKey)
      .filter((events) => events.every(({ intent }) => intent !== 'DELETED'))
      .map(([{ value }]) => {
        const graph = itemsOf(DECISION_REQUIREMENTS, history).find(
          ({ decisionRequirementsKey }) =>
            decisionRequirementsKey === keyToText(value.decisionRequirementsKey),
        );
        return {
          ...graph,
          decisionRequirementsVersion: graph?.['version'] ?? null,
          decisionDefinitionKey: keyToText(value.decisionKey),
          decisionDefinitionId: value.decisionId,
          name: value.decisionName,
          version: value.version,
        };
      });
    return items.map((item) => ({
      ...item,
      isLatestVersion: isLatestVersion(item, items, 'decisionDefinitionId'),
    }));
  },
};

export const DECISION_INSTANCES: Entity = {
  id: ['decisionEvaluationInstanceKey'],
  itemsOf: (history) =>
    history
      .eventsOf('DECISION_EVALUATION')
      .filter(({ value }) => !history.isDeleted(value.processInstanceKey))
      .flatMap((event) =>
        decisionsOf(history, event).filter((_, index) => !isDeleted(history, event, index + 1)),
      ),
};

type Evaluation = RecordOf<'DECISION_EVALUATION'>;

/**
 * Whether the decision at position `number` (from 1) of an evaluation was deleted from the history. A deletion record with the
 * number 0 deletes all decisions of the evaluation.
 */
function isDeleted(history: History, { key }: Evaluation, number: number): boolean {
  return history
    .eventsOf('HISTORY_DELETION')
    .some(({ value }) => value.resourceKey === key && [0, number].includes(value.decisionNumber));
}

function decisionsOf(
  history: History,
  { key, intent, value, timestamp, position }: Evaluation,
): readonly Item[] {
  return value.evaluatedDecisions.map((decision, index) => {
    const hasFailed = intent === 'FAILED' && decision.decisionId === value.failedDecisionId;
    const isKnownType = ['DECISION_TABLE', 'LITERAL_EXPRESSION'].includes(decision.decisionType);
    return {
      ...instanceFields(history, value.processInstanceKey),
      businessId: businessIdAt(history, value.processInstanceKey, position),
      decisionEvaluationInstanceKey: `${keyToText(key)}-${index + 1}`,
      decisionEvaluationKey: keyToText(key),
      decisionDefinitionKey: keyToText(decision.decisionKey),
      decisionDefinitionId: decision.decisionId,
      decisionDefinitionName: decision.decisionName,
      decisionDefinitionVersion: decision.decisionVersion,
      decisionDefinitionType: isKnownType ? decision.decisionType : 'UNKNOWN',
      rootDecisionDefinitionKey: keyToText(value.decisionKey),
      decisionRequirementsKey: keyToText(value.decisionRequirementsKey),
      processDefinitionKey: keyOrNull(value.processDefinitionKey),
      elementInstanceKey: keyOrNull(value.elementInstanceKey),
      tenantId: value.tenantId,
      state: hasFailed ? 'FAILED' : 'EVALUATED',
      evaluationFailure: hasFailed ? value.evaluationFailureMessage : null,
      evaluationDate: dateOf(timestamp),
      result: decision.decisionOutput,
      evaluatedInputs: decision.evaluatedInputs.map((input) => ({ ...input })),
      matchedRules: decision.matchedRules.map(({ ruleId, ruleIndex, evaluatedOutputs }) => ({
        ruleId,
        ruleIndex,
        evaluatedOutputs: evaluatedOutputs.map((output) => ({ ...output, ruleId, ruleIndex })),
      })),
    };
  });
}
