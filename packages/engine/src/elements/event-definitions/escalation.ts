/**
 * Throws an escalation (spec 11 §11.12). The throw event normally completes. If the matching catch event is interrupting, the
 * throw event instead stays active until its scope is terminated. That is so even if the catch event can no longer be triggered.
 */
import type { EscalationThrowDefinition } from '@grevy/bpmn';
import { EMPTY_DOCUMENT, type ValueOf } from '@grevy/protocol';
import { findEscalationCatchEvent } from '../../behaviours/events/catch-event-search.js';
import { canTriggerElement, triggerCatchEvent } from '../../behaviours/events/event-triggers.js';
import { evaluateString } from '../../behaviours/variables/expressions.js';
import type { ElementProcessor } from '../element.js';
import { contextOfInstance } from '../transitions.js';
import type { ThrowEvent } from './throw-event.js';

export const throwEscalation: ElementProcessor<ThrowEvent<EscalationThrowDefinition>, string> = {
  evaluate: ({ processing, element, key }) => evaluateString(processing, element.event.escalationCode, key),

  /** Triggers the catch event, and then writes the ESCALATION record. */
  afterActivated(context, escalationCode) {
    const { processing, value } = context;
    const found = findEscalationCatchEvent(processing.state, escalationCode, value.flowScopeKey);
    const record: ValueOf<'ESCALATION'> = {
      processInstanceKey: value.processInstanceKey,
      escalationCode,
      throwElementId: value.elementId,
      catchElementId: found?.event.id ?? '',
    };
    const escalationKey = processing.newKey();
    if (found !== undefined && canTriggerElement(processing, found.instance, found.event.id)) {
      triggerCatchEvent(contextOfInstance(context, found.instance), found.event, EMPTY_DOCUMENT);
      processing.event('ESCALATION', 'ESCALATED', escalationKey, record);
    } else {
      processing.event('ESCALATION', 'NOT_ESCALATED', escalationKey, record);
    }
    return found?.event.interrupting === true ? 'wait' : 'complete';
  },
};
