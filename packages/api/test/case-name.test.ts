// How a case is named, and how words find it.
import { expect, it } from 'vitest';
import {
  INSTANCE_TERMS,
  instanceCaseName,
  instanceSearchOf,
  selectionOf,
  taskCaseName,
} from '../src/search/index.js';

const variables = (values) =>
  Object.entries(values).map(([name, value]) => ({ name, value: JSON.stringify(value) }));
const sources = (values, businessId = null) => ({
  processDefinitionId: 'order-of-books',
  businessId,
  variables: variables(values),
});

it.each([
  ['the display name', { taskContextDisplayName: ' Ana ', businessKey: 'B-2' }, 'Ana'],
  ['the variable businessKey', { orderId: 'A-1', businessKey: 'B-2' }, 'B-2'],
  ['what is named like the process', { customerId: 7, orderId: 'A-1' }, 'A-1'],
  ['what is named like a number', { total: 12, ticket_id: 17 }, '17'],
  ['the first such name in the alphabet', { zId: 3, xId: 1, yId: 2 }, '1'],
  ['no blank display name', { taskContextDisplayName: ' ', aId: 1 }, '1'],
  ['nothing else', { total: 12, order: 'A-1', paid: true, Id: 'x' }, null],
  ['no object, no long text, no hidden value', { aId: {}, bId: 'x'.repeat(100), cId: '(hidden)' }, null],
])('names a case by %s', (_name, values, name) => {
  expect(instanceCaseName(sources(values), [])).toBe(name);
});

it('puts the business ID between the display name and an identifying variable', () => {
  expect(instanceCaseName(sources({ orderId: 'A-1' }, 'B-17'), [])).toBe('B-17');
  expect(instanceCaseName(sources({ taskContextDisplayName: 'Ana' }, 'B-17'), [])).toBe('Ana');
});

it('prefers a local display name for a task, and takes it for an instance that has none', () => {
  const [own, local] = [{ taskContextDisplayName: 'own' }, variables({ taskContextDisplayName: 'local' })];
  expect(taskCaseName(sources(own), local)).toBe('local');
  expect(instanceCaseName(sources(own), local)).toBe('own');
  expect(instanceCaseName(sources({}, 'B-17'), local)).toBe('local');
});

it('keeps all digits of a number', () => {
  const value = '12345678901234567890';
  expect(instanceCaseName({ ...sources({}), variables: [{ name: 'orderNumber', value }] }, [])).toBe(value);
});

it('takes no name from a value that the history has truncated', () => {
  expect(
    instanceCaseName({ ...sources({}), variables: [{ name: 'orderId', value: '"A-1' }] }, []),
  ).toBeNull();
});

it('takes the words of case: out of the filter', () => {
  expect(instanceSearchOf(['case:ana souza state:active', 'case:taxi'])).toEqual({
    filter: { state: 'ACTIVE' },
    caseName: 'ana souza taxi',
  });
  expect(() => selectionOf(['case:ana'], INSTANCE_TERMS)).toThrow('case: cannot select what is changed');
});
