/** Limits the work of checking a form. Values, fields, expressions and patterns all draw on one budget of steps. */
import { type Budget, LimitExceeded } from '@grevy/feel';
import { FORM_CHECK_STEPS } from './limits.js';

export class FormBudget implements Budget {
  steps: number = FORM_CHECK_STEPS.total;

  constructor(readonly onSpent?: Budget['onSpent']) {}

  /**
   * Charges work to the budget.
   * @throws LimitExceeded when the budget is spent
   */
  spend(work: Exclude<keyof typeof FORM_CHECK_STEPS, 'total'>, count = 1): void {
    this.steps -= Math.ceil(FORM_CHECK_STEPS[work] * count);
    if (this.steps < 0) throw new LimitExceeded('The form takes too many steps');
  }
}
