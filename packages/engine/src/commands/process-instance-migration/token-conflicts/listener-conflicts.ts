/**
 * Finds the listeners that a migration would repeat or skip (spec 30 §8.9). An element counts its started listeners, so it goes
 * on at the same index of the target's list. A listener is known by its job type.
 */
import type { JobDefinition } from '@grevy/bpmn';
import { type TokenConflictValue, tokenConflict } from '@grevy/protocol';
import { textOf } from '../declared-properties.js';
import type { ElementPlan } from '../element-plan.js';
import { runningListener, targetDefinitionOf } from '../job-differences.js';
import { isSameText } from '../same-declaration.js';

export function listenerConflictsOf(plan: ElementPlan): readonly TokenConflictValue[] {
  const { instance, context, newJob } = plan;
  const job = context.processing.state.jobs.get(instance.jobKey)?.value;
  const running = job && runningListener(job, plan, context);
  const current = running?.sources[running.position];
  // While a global listener runs, the model's own listeners are either all ahead or all behind.
  if (job === undefined || running === undefined || current === undefined) return [];
  const { sources, targets, position } = running;
  const started = [
    ...sources.slice(0, position),
    (newJob && targetDefinitionOf(job, plan, context)) ?? current,
  ];
  const remaining = targets.slice(position + 1);
  return targets.flatMap(({ type }) => {
    const otherElementId = textOf(type);
    const countIn = (listeners: readonly JobDefinition[]) =>
      listeners.filter((each) => isSameText(textOf(each.type), otherElementId)).length;
    const surplus = countIn(started) + countIn(remaining) - countIn(targets);
    const conflict = { elementId: context.element.id, otherElementId };
    if (surplus > 0 && countIn(remaining) > 0)
      return tokenConflict.create({ kind: 'REPEATED_LISTENER', ...conflict });
    const isSkipped = surplus < 0 && countIn(sources.slice(position + 1)) > countIn(remaining);
    return isSkipped ? tokenConflict.create({ kind: 'SKIPPED_LISTENER', ...conflict }) : [];
  });
}
