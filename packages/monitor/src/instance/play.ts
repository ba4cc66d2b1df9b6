/**
 * Play mode, in which the user advances an instance without workers. Each click completes the job or triggers the event that the
 * instance waits for.
 */
import type { WaitingReason, WaitState } from '@grevy/api';
import { openTask } from '../dialogs/complete-task.js';
import { post } from '../server/request.js';
import { tell } from '../parts/stage.js';
import { formatRejection } from '../format/rejections.js';

interface Step {
  readonly text: string;
  readonly run: () => Promise<void>;
}

/** Returns the one-click step that ends a wait state, or undefined if there is none, as for a conditional event. */
export function stepOf({ reason, elementName }: WaitState, tenantId: string): Step | undefined {
  if (reason.kind === 'USER_TASK') {
    return { text: 'Complete', run: () => openTask(reason.jobKey, elementName, 'complete') };
  }
  if (reason.kind === 'JOB') {
    const body = { result: resultOfCompletion(reason), ignoreLease: reason.isLeased };
    return { text: 'Complete', run: () => post(`/jobs/${reason.jobKey}/completion`, body) };
  }
  if (reason.kind === 'TIMER')
    return { text: 'Fire', run: () => post(`/grevy/timers/${reason.timerKey}/firing`) };
  if (reason.kind === 'MESSAGE') {
    const { messageName: name, correlationKey } = reason;
    return { text: 'Publish', run: () => post('/messages/publication', { name, correlationKey, tenantId }) };
  }
  return undefined;
}

/**
 * Returns the job result for completing a job by hand. Only an ad-hoc sub-process needs one: without it, the sub-process would
 * not complete.
 */
export function resultOfCompletion(reason: WaitingReason): object | undefined {
  if (reason.kind !== 'JOB' || reason.jobKind !== 'AD_HOC_SUB_PROCESS') return undefined;
  return { type: 'adHocSubProcess', isCompletionConditionFulfilled: true };
}

export async function play({ run }: Step): Promise<void> {
  try {
    await run();
  } catch (error) {
    tell({ text: formatRejection(error) });
  }
}
