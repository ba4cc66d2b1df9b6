/** The schemas of the published API for controlling an ad-hoc sub-process. */
import { listOf, namedObject, object } from '../schema/composites.js';
import { document, flag, text } from '../schema/scalars.js';
import { named, optional } from '../schema/schema.js';

const activation = object({ elementId: text, variables: optional(document) });

export const adHocActivationRequest = namedObject('AdHocSubProcessActivateActivitiesInstruction', {
  elements: listOf(named('AdHocSubProcessActivateActivityReference', activation)),
  cancelRemainingInstances: optional(flag, false),
});

/** The part of a job's result that the worker of an ad-hoc sub-process gives. */
export const AD_HOC_RESULT = {
  activateElements: optional(listOf(named('JobResultActivateElement', activation))),
  isCompletionConditionFulfilled: optional(flag, false),
  isCancelRemainingInstances: optional(flag, false),
};
