// Without masks, the placeholder is ordinary text in a form.
import { expect, it } from 'vitest';
import { checkSubmission, FilledForm, sentVariables } from '../src/index.js';
import { textsOf } from './task.js';

const runtime = { nowMs: 0, zone: 'UTC', random: () => 0 };
const components = ['claim.text', 'claim.room'].map((key) => ({ type: 'textfield', key }));
const form = JSON.stringify({ components });

it.each(['A pipe (hidden) has burst', '(hidden)'])('edits the field beside %j', (text) => {
  const stored = textsOf({ claim: { text, room: 'hall' } });
  const filled = new FilledForm(form, stored, runtime, false);
  filled.fields[1].entry = 'bath';
  filled.update();
  const { variables, keptValues } = sentVariables(filled);

  expect([JSON.parse(variables), keptValues]).toEqual([{ claim: { text, room: 'bath' } }, {}]);
  expect(checkSubmission({ form, runtime, shown: (name) => stored.get(name), submitted: variables })).toEqual(
    [],
  );
});
