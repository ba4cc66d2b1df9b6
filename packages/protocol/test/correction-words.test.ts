// The sentences for a rejected correction, and for what keeps an old value after an edit (spec 13 §9.7).
import { expect, it } from 'vitest';
import { formatCorrectionReason, formatKeptValue } from '../src/correction-words.js';

const FIELD = {
  kind: 'FIELD_OF_INPUT',
  stepId: 'pay',
  name: 'iban',
  variable: 'payee',
  sources: [],
  scopeId: 'order',
};
const SYNTAX = { refresh: (names) => `--refresh ${names}`, scope: (id) => `--scope ${id}`, force: '--force' };

it('names the options of a client only if the client gives their syntax', () => {
  const advice = (syntax?) =>
    formatCorrectionReason(FIELD, syntax).split('If you do need a new variable, ')[1];
  expect(advice()).toBe('name its scope. To apply it as it is, force the correction');
  expect(advice(SYNTAX)).toBe(
    'name its scope with --scope order. To apply it as it is, force the correction with --force',
  );
});

it.each([
  [{ kind: 'MISSING_STEP', stepId: 'pay' }, "The element 'pay' or its definition is gone"],
  [
    { kind: 'TOO_MANY_SCOPES' },
    'Too many elements are running to refresh all their copies. Edit the variables of a smaller scope, or leave the copies as they are',
  ],
  [
    { kind: 'RECOMPUTED_COPY', stepId: 'pay', name: 'page', sources: [] },
    "The correction would not reach 'pay', because the retry would compute 'page' again. Correct its source instead: the model",
  ],
])('explains %o without offering force', (reason, text) => {
  expect(formatCorrectionReason(reason, SYNTAX)).toBe(`Nothing was changed. ${text}`);
});

it.each([
  ['COPY', 2, "'e' (2 instances) keeps the old value in its copy 'v'"],
  ['CALLED_PROCESS', 1, "The called process 'e' keeps the old value in 'v'"],
  ['SOURCE', 1, "'e' keeps the old value in 'v', of which only a copy is changed"],
  ['CALLER', 1, "The process that has called 'e' keeps the old value of 'v', because you may not update it"],
  ['JOB', 1, "A worker has already activated the job of 'e', with the old value of 'v'"],
  ['SUBSCRIPTION', 1, "'e' still waits with the old v. A modification that restarts its step renews it"],
  ['PROPERTY', 1, "'e' keeps the old v. A modification that restarts the step renews it"],
  ['LOOP', 1, "The loop 'e' keeps the old values of the items that it has read from 'v'"],
  ['RESULT', 1, "'e' may have computed 'v' from the old value, and does not compute it again"],
])('says what a kept %s means', (kind, count, text) => {
  expect(formatKeptValue({ kind, name: 'v', elementId: 'e', count })).toBe(text);
});

it('says that a called process may write a value back only if its caller takes it', () => {
  const kept = { kind: 'CALLED_PROCESS', name: 'v', elementId: 'e', count: 1, isReturned: true };
  expect(formatKeptValue(kept)).toMatch(/, and may write it back when it ends$/);
});

it('advises skipping a row, and offers no force that the loop would not follow', () => {
  const fault = { kind: 'KEPT_LOOP_ITEM', stepId: 'e', name: 'item', problem: 'LENGTH', list: 'v' };
  expect(formatCorrectionReason(fault)).toMatch(/To leave a row out, skip it$/);
  expect(formatCorrectionReason(fault, undefined, false)).toMatch(/ask an operator to skip it$/);
});

it('sends a person who may not modify the instance to an operator', () => {
  const obstacles = ['RESTORED_RESULT', 'KEPT_JOB_TYPE', 'SUBMITTED_VARIABLE'].map((kind) =>
    formatCorrectionReason({ kind, stepId: 'e', name: 'v' }, undefined, false),
  );
  const kept = ['SUBSCRIPTION', 'PROPERTY'].map((kind) =>
    formatKeptValue({ kind, name: 'v', elementId: 'e', count: 1 }, false),
  );
  for (const text of [...obstacles, ...kept]) expect(text).toMatch(/ask an operator to restart [\w ]+$/i);
});

it('does not call the value by which a loop selects its rows a list', () => {
  const fault = { kind: 'KEPT_LOOP_ITEM', stepId: 'e', name: 'item', problem: 'SELECTION', list: 'skipped' };
  expect(formatCorrectionReason(fault)).toContain(
    "its list must keep its length and its order, but the change of 'skipped' might give it other rows",
  );
});

it('says that a job with a kept result is finished', () => {
  expect(formatKeptValue({ kind: 'JOB', name: 'v', elementId: 'e', count: 1, isFinished: true })).toBe(
    "A worker has already finished the job of 'e' with the old value of 'v'. Its result takes effect at the resumption",
  );
});
