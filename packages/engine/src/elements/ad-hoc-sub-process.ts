/**
 * Ad-hoc sub-process (spec 30 §4): a scope whose elements are activated by an expression, a job worker or a client. Each
 * activation runs in an inner instance of its own. What workers and clients ask for is in
 * commands/ad-hoc-sub-process-instruction/.
 */
import type { AdHocInnerInstance, AdHocSubProcess } from '@grevy/bpmn';
import type { AdHocActivation } from '@grevy/protocol';
import {
  activateElements,
  completeAdHocSubProcess,
  evaluateActiveElements,
} from '../behaviours/activities/ad-hoc-instructions.js';
import {
  createAdHocVariables,
  nextOutput,
  type NextOutput,
} from '../behaviours/activities/ad-hoc-variables.js';
import { terminateOrActivateBoundaryEvent } from '../behaviours/events/boundary-events.js';
import { evaluateBoolean } from '../behaviours/variables/expressions.js';
import { createJob, evaluateJob, type EvaluatedJob } from '../behaviours/jobs/job-creation.js';
import { cancelJobOf } from '../behaviours/jobs/jobs.js';
import { propagateOutputCollection } from '../behaviours/activities/loop-output.js';
import { InvariantError, isFailure, type Failure } from '../failure.js';
import { isActive } from '../state/element-instance.js';
import { scopeHooks } from './container.js';
import type { ContainerProcessor, ElementContext } from './element.js';
import { requestCompletion } from './transitions.js';

type Context = ElementContext<AdHocSubProcess>;

/** The next action of an ad-hoc sub-process, after its activation or after a flow in it has ended. */
type Step =
  | { readonly kind: 'activate'; readonly elements: readonly AdHocActivation[] }
  | { readonly kind: 'askWorker'; readonly job: EvaluatedJob }
  | { readonly kind: 'complete'; readonly cancelRemainingInstances: boolean }
  | { readonly kind: 'completeWhenIdle' | 'wait' };

const asScope = scopeHooks<AdHocSubProcess>(terminateOrActivateBoundaryEvent);

export const adHocSubProcess: ContainerProcessor<AdHocSubProcess, Step, Step> = {
  ...asScope,
  subscribes: 'onActivation',

  evaluate(context) {
    // Create the local variables first, because the expressions below may read them.
    createAdHocVariables(context);
    const { element } = context;
    if (element.implementation === 'job') return askWorker(evaluateJob(context, element.job));
    const elements = evaluateActiveElements(context, element.activeElementsCollection);
    return isFailure(elements) ? elements : { kind: 'activate', elements };
  },

  afterActivated(context, step) {
    takeStep(context, step);
    return 'wait';
  },

  /**
   * Appends to the output collection only after the next step has been evaluated without failure. Otherwise, resolving an
   * incident of that step would run this again and append the output twice.
   */
  beforePathCompletes(context, child) {
    const output = nextOutput(context, child);
    if (isFailure(output)) return output;
    const step = stepAfterFlow(context, output);
    if (!isFailure(step)) output.write();
    return step;
  },

  afterPathCompleted: takeStep,

  afterChildTerminated(context, child) {
    const instance = context.processing.state.instanceOf(context.key);
    const isCancellingRest =
      instance.completionConditionFulfilled && isActive(instance) && instance.interruptingElementId === '';
    if (isCancellingRest) completeWhenIdle(context);
    else asScope.afterChildTerminated(context, child);
  },

  beforeOutputMappings: (context) => propagateOutputCollection(context, context.element.output),
};

export const adHocInnerInstance: ContainerProcessor<AdHocInnerInstance> = {
  afterActivated({ element }) {
    throw new InvariantError(`Expected '${element.id}' to be activated together with an element`);
  },

  ...scopeHooks(terminateOrActivateBoundaryEvent),
};

function stepAfterFlow(context: Context, { evaluationContext }: NextOutput): Step | Failure {
  const { processing, element, key } = context;
  const { completionConditionFulfilled, interruptingElementId } = processing.state.instanceOf(key);
  if (completionConditionFulfilled || interruptingElementId !== '') return { kind: 'completeWhenIdle' };
  if (element.implementation === 'job')
    return askWorker(evaluateJob(context, element.job, evaluationContext));
  const { completionCondition, cancelRemainingInstances } = element;
  if (completionCondition === undefined) return { kind: 'completeWhenIdle' };
  const isFulfilled = evaluateBoolean(processing, completionCondition, key, evaluationContext);
  if (isFailure(isFulfilled)) return isFulfilled;
  return isFulfilled ? { kind: 'complete', cancelRemainingInstances } : { kind: 'wait' };
}

function askWorker(job: EvaluatedJob | Failure): Step | Failure {
  return isFailure(job) ? job : { kind: 'askWorker', job };
}

function takeStep(context: Context, step: Step): void {
  switch (step.kind) {
    case 'activate':
      activateElements(context, step.elements);
      break;
    case 'askWorker':
      // Cancel the earlier job, because its worker would decide on outdated variables.
      cancelJobOf(context);
      createJob(context, step.job, 'AD_HOC_SUB_PROCESS');
      break;
    case 'complete':
      completeAdHocSubProcess(context, step.cancelRemainingInstances);
      break;
    case 'completeWhenIdle':
      completeWhenIdle(context);
      break;
    case 'wait':
  }
}

function completeWhenIdle(context: Context): void {
  if (context.processing.state.instanceOf(context.key).childCount === 0) requestCompletion(context);
}
