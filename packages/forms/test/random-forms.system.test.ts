// Properties of every form. e2e/pages/form-check.test.ts tries them in a browser.
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { componentsIn, lostValues, randomActions, randomForm } from '@grevy/test-support/models/random-forms';
import { sentVariables } from '../src/index.js';
import { task } from './task.js';

const CASES = await fc.sample(fc.tuple(randomForm, randomActions), {
  numRuns: Number(process.env['GREVY_RANDOM_RUNS'] ?? 150),
});
const ENTRIES = ['a', 'b', 'a longer text', 1, 2, 7, '2', true, false, ['a'], ['b', 1], '2999-01-31'];

/** Makes the same entries in each form. The first form decides which are possible. */
function act(forms, actions) {
  for (const [which, what] of actions) {
    const editable = forms[0].fields.filter((field) => field.isEditable && !field.isComputed);
    const { path, instance, canResize } = editable[which % editable.length] ?? {};
    if (path === undefined || forms[0].fields.some(({ brokenRule }) => brokenRule?.rule === 'masked')) return;
    const entries = ENTRIES.filter(
      (entry) => instance.binding.type?.problemOf(entry, instance) === undefined,
    );
    for (const form of forms) {
      const field = form.fields.find((each) => each.path.join() === path.join());
      if (!field.isList) field.enter(entries[what % entries.length]);
      else if (canResize && what % 3 === 0) field.addRow();
      else if (canResize) field.rows.splice(what % field.rows.length, 1);
      form.update();
    }
  }
}

function submit({ check, store }, form) {
  const { variables, keptValues } = sentVariables(form);
  return {
    rules: form.fields.flatMap(({ brokenRule }) => brokenRule?.rule ?? []),
    rejection: check(variables, keptValues),
    sent: JSON.parse(store(variables, keptValues)),
  };
}

it('changes no existing value that it does not compute, if it is untouched', () => {
  for (const [given] of CASES) {
    const plain = task(given.components, given.variables);
    const { sent } = submit(plain, plain.open());
    assert.deepEqual(lostValues(given, sent), [], JSON.stringify({ given, sent }));
  }
});

it('is accepted by the server exactly if it is valid', () => {
  const verdicts = CASES.map(([given, actions]) => {
    const plain = task(given.components, given.variables);
    const form = plain.open();
    act([form], actions);
    const result = submit(plain, form);
    assert.equal(
      result.rejection === '',
      result.rules.length === 0,
      JSON.stringify({ given, actions, result }),
    );
    return result.rejection === '';
  });
  expect(new Set(verdicts).size).toBe(2);
});

it('has the same result and the same rules with masks, or says that a rule needs a masked value', () => {
  const outcomes = CASES.map(([given, actions], index) => {
    const { components, variables } = JSON.parse(JSON.stringify(given));
    // Nobody sees whether a masked checkbox is empty or a masked choice is outdated, so filled-form.test.ts has those.
    const fields = componentsIn(components).filter(
      ({ key, type, valuesExpression }) => key && type !== 'checkbox' && !valuesExpression,
    );
    const keys = ['limit', 'options', ...fields.map(({ key }) => key)];
    const names = ['id', keys[index % keys.length]];
    const tasks = [task(components, variables, names), task(components, variables)];
    const forms = tasks.map(({ open }) => open());
    act(forms, actions);
    const [masked, plain] = tasks.map((each, at) => submit(each, forms[at]));
    const story = JSON.stringify({ given, actions, names, masked, plain });
    if (masked.rules.includes('masked')) {
      assert.notEqual(masked.rejection, '', story);
      assert.ok(
        JSON.stringify(components).split(names[1]).length > (names[1].startsWith('f') ? 2 : 1),
        story,
      );
      return 'says so';
    }
    assert.equal(masked.rejection === '' && masked.rules.length === 0, plain.rejection === '', story);
    assert.deepEqual({ ...variables, ...masked.sent }, { ...variables, ...plain.sent }, story);
    return plain.rejection === '' ? 'completed' : 'invalid';
  });
  expect(new Set(outcomes).size).toBe(3);
});
