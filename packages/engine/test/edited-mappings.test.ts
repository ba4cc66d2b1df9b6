// An edit reaches the parts of a mapping's target that read it, directly or through other fields (spec 13 §9.7).
import { tableTest } from '@grevy/test-support/cases/quick-and-long';
import { expect, it } from 'vitest';
import { called, editOf, inSubProcess, LOOP, NEW, Scene, task, UNSET } from './support/edit-scene.js';

tableTest([
  [
    'a field that reads an earlier field',
    `in.to="={iban: customer.iban, name: customer.name, text: upper case(iban)}"`,
    { iban: 'new', name: 'Ann', text: 'NEW' },
  ],
  [
    'a target that reads an earlier one',
    `in.to.iban="=customer.iban" in.to.text="=upper case(iban)"`,
    { iban: 'new', text: 'NEW' },
  ],
  ['a list', 'in.to="=[customer.name, customer.iban]"', ['Ann', 'new']],
  ['a branch', `in.to='=if customer.iban = "old" then {a: 1} else {b: 2}'`, { b: 2 }],
])('refreshes %s', (_, mappings, to) => {
  expect(new Scene(task(mappings)).fail().retry(NEW).inputs[0].to).toEqual(to);
});

tableTest([
  ['replaced', { customer: { iban: 'new' } }, { iban: 'new', page: 2 }],
  ['edited', { 'customer.name': UNSET }, { iban: 'old', page: 2 }],
])('drops a field that the %s source has lost, and keeps the worker’s own', (_, edits, to) => {
  const scene = new Scene(task('in.to="=customer"')).fail({ to: { name: 'Ann', iban: 'old', page: 2 } });
  expect(scene.retry(edits).inputs[0].to).toEqual(to);
});

tableTest([
  ['a sub-process', inSubProcess('in.payee="=customer"', task('in.to="=payee.iban"'))],
  ['a called process', called('in.payee="=customer"', task('in.to="=payee.iban"'))],
])('gives the same result when an edit through %s is sent twice', (_, model) => {
  const scene = new Scene(model).fail();
  expect(scene.correct(NEW).reason).toBeUndefined();
  expect(scene.retry(NEW).inputs).toMatchObject([{ to: 'new', payee: { name: 'Ann', iban: 'new' } }]);
});

it(
  'does not remove a second row if a removal with its expected value is sent twice',
  { tags: 'long' },
  () => {
    const scene = new Scene(task(), { v: [1, 2] }).fail();
    const removal = { edits: [editOf('v[1]', '', { expected: '1' })] };
    expect(scene.correct({}, removal).reason).toBeUndefined();
    expect(scene.correct({}, removal).reason).toEqual({ kind: 'UNEXPECTED_VALUE', path: 'v[1]' });
    expect(scene.case).toEqual({ v: [2] });
  },
);

tableTest([
  ['the loop counter', `${LOOP} in.to="=string(loopCounter) + customer.iban"`, ['1new', '2new']],
  [
    'an earlier target that the edit does not reach',
    `in.day='=date("2027-01-04")' in.to="=string(day.year) + customer.iban"`,
    ['2027new'],
  ],
  [
    'an earlier target that is a date',
    `in.day='=date(if customer.iban = "old" then "2026-01-04" else "2027-01-04")' in.to="=day.year"`,
    [2027],
  ],
])('computes a mapping again that reads %s', (_, attributes, values) => {
  const { inputs } = new Scene(task(attributes)).fail().retry(NEW);
  expect(inputs.map(({ to }) => to)).toEqual(values);
});

it('edits the caller’s variable if the called process still has its value', { tags: 'long' }, () => {
  const scene = new Scene(called('')).fail().retry({ coupon: 'B' });
  expect([scene.inputs[0].coupon, scene.case.coupon]).toEqual(['B', 'B']);
});

it('does not guess between a loop item and an outer variable of its name', { tags: 'long' }, () => {
  const scene = new Scene(task(`${LOOP} in.item="=item"`), { items: [1], item: 1 }).fail();
  expect(scene.correct({ item: 5 }).reason.kind).toBe('AMBIGUOUS_NAME');
});
