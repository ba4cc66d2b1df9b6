/** The latest versions of decisions and forms, and the start events of a process's latest version. */
import type { DecisionRequirements } from './decision-requirements.js';
import type { Decision } from './decision.js';
import type { EngineState } from './engine-state.js';
import type { Form } from './form.js';
import type { MessageStartEventSubscription } from './message-start-event-subscriptions.js';
import { tenantScoped } from './process-definition.js';

export function latestDecision(
  state: EngineState,
  decisionId: string,
  tenantId: string,
): Decision | undefined {
  return state.decisions.find(state.decisionVersions.get(tenantScoped(tenantId, decisionId))?.keys.at(-1));
}

export function latestDecisionRequirements(
  state: EngineState,
  id: string,
  tenantId: string,
): DecisionRequirements | undefined {
  return state.decisionRequirements.find(
    state.decisionRequirementsVersions.get(tenantScoped(tenantId, id))?.keys.at(-1),
  );
}

export function latestForm(state: EngineState, formId: string, tenantId: string): Form | undefined {
  const versions = state.formVersions.get(tenantScoped(tenantId, formId));
  return versions === undefined ? undefined : state.forms.get(versions.latestKey);
}

/** Highest version that the form ever had, 0 if none. */
export function latestFormVersion(state: EngineState, formId: string, tenantId: string): number {
  return state.formVersions.get(tenantScoped(tenantId, formId))?.latestVersion ?? 0;
}

/** The message start events of a process, which are those of its latest version. */
export function messageStartsOf(
  state: EngineState,
  bpmnProcessId: string,
  tenantId: string,
): readonly MessageStartEventSubscription[] {
  const key = state.latestProcess(bpmnProcessId, tenantId)?.value.processDefinitionKey;
  return key === undefined ? [] : state.messageStartEventSubscriptions.ofDefinition(key);
}
