/** Refusals that mean that somebody else was quicker. */
import { expect, it } from 'vitest';
import { alreadyDoneText } from '../src/format/already-done.js';

it.each([
  ["Expected to cancel a process instance with key '1', but no such process was found", 'This instance has'],
  ["Expected to complete job with key '1', but no such job was found", 'This job has already ended.'],
  ["Expected to resolve incident with key '1', but no such incident was found", 'This incident is already'],
])('%s', (message, words) => {
  expect(alreadyDoneText(message)).toContain(words);
});

it('leaves all others to the server', () => {
  expect(
    alreadyDoneText("Expected to complete job with key '1', but it is in state 'FAILED'"),
  ).toBeUndefined();
});

it('keeps a rejection that only quotes these words', () => {
  expect(alreadyDoneText("'a.bpmn': failed to parse expression 'but no such job was found'")).toBeUndefined();
});
