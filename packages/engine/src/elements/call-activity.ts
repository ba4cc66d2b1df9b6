/** Call activity: starts another process and waits for it (spec 11 §11.9). */
import type { CallActivity } from '@grevy/bpmn';
import { terminateOrActivateBoundaryEvent } from '../behaviours/events/boundary-events.js';
import { evaluateCall, startCalledProcess, type Call } from '../behaviours/activities/called-processes.js';
import { canTerminate } from '../state/element-instance.js';
import type { ElementProcessor } from './element.js';
import { requestTermination } from './transitions.js';

export const callActivity: ElementProcessor<CallActivity, Call> = {
  evaluate: evaluateCall,
  subscribes: 'onActivation',

  afterActivated(context, call) {
    startCalledProcess(context, call);
    return 'wait';
  },

  /**
   * Terminates the called process first. When that has ended, the call activity's own termination continues
   * (behaviours/activities/called-processes.ts).
   */
  terminate(context) {
    const { state } = context.processing;
    const called = state.elementInstances.get(state.instanceOf(context.key).calledChildInstanceKey);
    if (called === undefined) terminateOrActivateBoundaryEvent(context);
    else if (canTerminate(called)) requestTermination(context.processing, called);
  },
};
