/** The rule of `zeebe:jobPriorityDefinition` (spec 36 §3). */
import { isFeel, numeric, staticExpression } from '../../expression/expression-compiler.js';
import { JOB_PRIORITY_RANGE, jobPriorityOf } from '../../model/job-priority.js';
import type { Rule } from '../rule.js';

export const jobPriorityRule: Rule = function* (definition) {
  const priority = definition.attribute('priority')?.trim() ?? '';
  if (priority === '' || isFeel(priority)) return;
  const expression = numeric(staticExpression(priority));
  if (expression.kind === 'static' && jobPriorityOf(expression.value) === undefined)
    yield `Expected the job priority to be ${JOB_PRIORITY_RANGE} or an expression, but was '${priority}'.`;
};
