/** VARIABLE_DOCUMENT CORRECT: sets variables so that the steps with incidents read them when they are retried (spec 13 §9.7). */
import { type IncidentValue, type Key, keyToText } from '@grevy/protocol';
import { findEditedVariables } from '../../corrections/edit-targets.js';
import { type FailedStep, failedStepOf } from '../../corrections/failed-step.js';
import { planCorrection } from '../../corrections/plan-correction.js';
import { CorrectionRejection } from '../../corrections/rejection.js';
import { reportOn } from '../../corrections/report/report.js';
import { allWritesOf, finishWrites, updateOf, writeVariables } from '../../corrections/plan/write-plan.js';
import type { Processing } from '../../kernel/processing.js';
import { notFound, Rejection } from '../../kernel/rejection.js';
import { guarded, toUpdateInstance } from '../../permissions/guarded.js';
import { redirectionIn } from '../../permissions/support-repairs.js';
import { reject, rejectIfBudgetSpent, rejectTooLarge } from './typed-rejections.js';

export const correctVariables = guarded<'VARIABLE_DOCUMENT', ReadonlyMap<Key, IncidentValue>>({
  find(processing, command) {
    const incidents = new Map<Key, IncidentValue>();
    for (const key of [command.key, ...command.value.otherIncidentKeys]) {
      const incident = processing.state.incidents.get(key)?.value;
      if (incident === undefined || !processing.isAuthorizedFor(incident.tenantId))
        return notFound(
          `Expected to correct variables for incident with key '${keyToText(key)}', but no such incident was found`,
        );
      incidents.set(key, incident);
    }
    return incidents;
  },
  needs: (incidents) => [...incidents.values()].flatMap((value) => toUpdateInstance({ value })),
  process(processing, incidents, { value }) {
    const steps = failedStepsOf(processing, incidents);
    if (steps instanceof Rejection) return reject(processing, value, steps);
    const edits = findEditedVariables(steps, value);
    if (edits instanceof Rejection) return reject(processing, value, edits);
    const plan = planCorrection(processing, steps, edits.given, value);
    if (plan instanceof Rejection) return reject(processing, value, plan);
    const redirection = redirectionIn(processing, allWritesOf(plan));
    if (redirection !== undefined) return reject(processing, value, redirection);
    // Planning has used up part of the budget for evaluating expressions. The report gets a fresh budget, and so do the writes,
    // which make conditions and loops evaluate the new values.
    processing.expressionBudget.renew();
    const report = reportOn(processing, plan, edits.compared);
    processing.expressionBudget.renew();
    const updates = writeVariables(processing, plan.writes);
    finishWrites(processing, plan);
    // A correction that changes no variable still writes one empty UPDATED event.
    const empty = steps.slice(0, 1).map(({ incident }) => updateOf(incident.processInstanceKey, []));
    for (const [index, update] of (updates.length > 0 ? updates : empty).entries()) {
      const key = processing.newEvent('VARIABLE_DOCUMENT', 'UPDATED', update);
      if (index === 0)
        processing.respond('VARIABLE_DOCUMENT', 'UPDATED', key, { ...updateOf(update.scopeKey, []), report });
    }
  },
  onError: rejectIfBudgetSpent,
  onTooLarge: rejectTooLarge,
});

function failedStepsOf(
  processing: Processing,
  incidents: ReadonlyMap<Key, IncidentValue>,
): readonly FailedStep[] | Rejection {
  const instanceKeys = new Set([...incidents.values()].map(({ processInstanceKey }) => processInstanceKey));
  if (new Set([...instanceKeys].map((key) => processing.state.rootOf(key))).size > 1)
    return new CorrectionRejection({ kind: 'SEVERAL_HIERARCHIES' });
  const steps: FailedStep[] = [];
  for (const [key, incident] of incidents) {
    const step = failedStepOf(processing, key, incident);
    if (step === undefined)
      return new CorrectionRejection({ kind: 'MISSING_STEP', stepId: incident.elementId });
    steps.push(step);
  }
  return steps;
}
