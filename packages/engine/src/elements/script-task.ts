/**
 * Script task with a FEEL script, which is evaluated on activation; the result is propagated on completion (spec 10 §4.2, S10). A
 * script task with a task definition is a job task.
 */
import type { FeelScriptTask } from '@grevy/bpmn';
import { documentFromEntries, type JsonText } from '@grevy/protocol';
import { storeResult } from '../behaviours/events/event-triggers.js';
import { evaluate } from '../behaviours/variables/expressions.js';
import { resultText } from '../behaviours/variables/result-text.js';
import { isFailure } from '../failure.js';
import type { ElementProcessor } from './element.js';

export const scriptTask: ElementProcessor<FeelScriptTask, JsonText> = {
  evaluate(context) {
    const { processing, element, key } = context;
    const result = evaluate(processing, element.script.expression, key);
    return isFailure(result) ? result : resultText(context, result.value, 'EXTRACT_VALUE_ERROR');
  },

  beforeActivated(context, result) {
    storeResult(context, documentFromEntries([[context.element.script.resultVariable, result]]));
  },

  afterActivated: () => 'complete',
};
