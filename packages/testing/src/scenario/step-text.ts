/** Describes steps in words, for the trace of a path. */
import type { ActorOption } from '../actor.js';
import type { AdHocDecision, Step } from './step.js';

/** The maximum length of the text that shows a step's variables in a trace. */
const MAX_VARIABLES = 160;

export function stepText(step: Step): string {
  switch (step.kind) {
    case 'start':
      return `'${step.processId}' starts${startPlace(step.at)}${byActor(step, 'for')}${withVariables(step)}`;
    case 'complete':
      if (step.result !== undefined)
        return `the worker of '${step.elementId}' ${decisionText(step.result)}${withVariables(step)}`;
      return `'${step.elementId}' is done${byActor(step, 'by')}${withVariables(step)}`;
    case 'deny':
      return `a listener of '${step.elementId}' denies the change`;
    case 'activateElements':
      return `in '${step.elementId}', a client ${decisionText({ ...step, isCompletionConditionFulfilled: false })}`;
    case 'fail':
      return `the worker of '${step.elementId}' fails, and may try again`;
    case 'throwError':
      return `the worker of '${step.elementId}' throws the error '${step.errorCode}'`;
    case 'publish':
      return `the message '${step.name}' comes${withVariables(step)}`;
    case 'broadcast':
      return `the signal '${step.signalName}' is sent${withVariables(step)}`;
    case 'evaluateConditional':
      return `conditional start events are evaluated${withVariables(step)}`;
    case 'advance':
      return `${formatDuration(step.durationMs)} pass${withPauses(step.pausedSchedules)}`;
    case 'updateRetries':
      return `the job of '${step.elementId}' gets ${step.retries} retries`;
    case 'resolveIncident':
      return `the incident of '${step.elementId}' is resolved`;
    case 'setVariables':
      return `variables are set at '${step.elementId}'${withVariables(step)}`;
    case 'modify': {
      const activated = step.activate.map(({ elementId, movedFrom }) =>
        movedFrom === undefined
          ? `'${elementId}' is activated`
          : `'${movedFrom.elementId}' is moved to '${elementId}'`,
      );
      const terminated = step.terminate.map(({ elementId }) => `'${elementId}' is terminated`);
      return `by hand, ${[...activated, ...terminated].join(', ')}`;
    }
    case 'assignBusinessId':
      return `the instance gets the business id '${step.businessId}'`;
    case 'cancel':
      return 'the instance is cancelled';
  }
}

function decisionText(decision: AdHocDecision): string {
  const actions = [
    ...(decision.isCancelRemainingInstances ? ['terminates what is running'] : []),
    ...decision.activateElements.map(({ elementId }) => `activates '${elementId}'`),
    ...(decision.isCompletionConditionFulfilled ? ['completes it'] : []),
  ];
  return actions.length === 0 ? 'activates nothing' : actions.join(' and ');
}

function startPlace(at: readonly string[] = []): string {
  return at.length === 0 ? '' : ` at ${at.map((id) => `'${id}'`).join(', ')}`;
}

function withPauses(schedules: readonly { readonly elementId: string }[] = []): string {
  if (schedules.length === 0) return '';
  const ids = schedules.map(({ elementId }) => `'${elementId}'`).join(', ');
  return `, with the ${schedules.length === 1 ? 'schedule' : 'schedules'} ${ids} paused`;
}

function byActor({ as }: ActorOption, preposition: string): string {
  return as === undefined ? '' : ` ${preposition} ${as ?? 'a program'}`;
}

function withVariables({ variables }: { readonly variables: string }): string {
  if (variables === '{}') return '';
  return ` with ${variables.length <= MAX_VARIABLES ? variables : `${variables.slice(0, MAX_VARIABLES)}…`}`;
}

const UNITS = [
  [86_400_000, 'days'],
  [3_600_000, 'hours'],
  [60_000, 'minutes'],
  [1_000, 'seconds'],
] as const;

/** Formats a duration, such as `3 days`, `90 minutes` or `1500 ms`. */
function formatDuration(durationMs: number): string {
  const unit = UNITS.find(([length]) => durationMs >= length && durationMs % length === 0);
  return unit === undefined ? `${durationMs} ms` : `${durationMs / unit[0]} ${unit[1]}`;
}
