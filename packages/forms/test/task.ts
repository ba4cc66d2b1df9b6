// A task with a form, as the page opens it and as the server checks and stores it.
import { withMasks } from '@grevy/test-support/models/random-forms';
import { checkSubmission, FilledForm, withKeptValues } from '../src/index.js';

const runtime = { nowMs: Date.parse('2026-06-15T23:00:00Z'), zone: 'UTC', random: () => 0 };

export const textsOf = (variables) =>
  variables instanceof Map
    ? variables
    : new Map(Object.entries(variables).map(([name, value]) => [name, JSON.stringify(value)]));

export const formatted = (violations) =>
  violations.map(({ field, message }) => `${field} ${message}`.trim()).join('; ');

/** @param variables an object, or a map of JSON texts */
export function task(components, variables = {}, maskedNames = []) {
  const [form, stored] = [JSON.stringify({ components }), textsOf(variables)];
  const submission = (submitted, keptValues = {}) => ({
    form,
    runtime,
    shown: (name) => stored.get(name),
    isMasked: (name) => maskedNames.includes(name),
    submitted: typeof submitted === 'string' ? submitted : JSON.stringify(submitted),
    keptValues: JSON.stringify(keptValues),
  });
  return {
    open: () =>
      new FilledForm(
        form,
        maskedNames.length === 0 ? stored : textsOf(withMasks(variables, maskedNames)),
        runtime,
      ),
    check: (submitted, keptValues) => formatted(checkSubmission(submission(submitted, keptValues))),
    store: (submitted, keptValues) => withKeptValues(submission(submitted, keptValues)),
  };
}
