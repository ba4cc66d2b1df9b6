// Which instances, fields and people a page lists.
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { candidatesAmong, knownPeople, matching } from '../src/people/recipients.js';
import { withChangedFields } from '../src/process-instances/changed-fields.js';
import { findByWords } from '../src/process-instances/list-with-cases.js';
import { onePerCase } from '../src/process-instances/one-per-case.js';
import { mockCall } from './mock-call.js';

it.each([
  [{ comparison: { operator: '$eq', value: 'A-1' } }, ['1', '3']],
  [{ comparison: { operator: '$eq', value: 'pay' } }, ['1', '2', '3']],
  [{ comparison: { operator: '$like', value: 'pa*' } }, ['1', '2', '3']],
  [{ comparison: { operator: '$like', value: 'A-*' } }, ['1', '3']],
  [{ comparison: { operator: '$eq', value: 'pay' }, path: 'step' }, ['1', '3']],
])('lists a called instance beside its root only if the value names its process: %j', (filter, keys) => {
  const matches = [
    { processInstanceKey: '1', rootProcessInstanceKey: '1', processDefinitionId: 'order' },
    { processInstanceKey: '2', rootProcessInstanceKey: '1', processDefinitionId: 'pay' },
    { processInstanceKey: '3', rootProcessInstanceKey: null, processDefinitionId: 'order' },
  ];
  expect(onePerCase(matches, { kind: 'value', ...filter })).toEqual(keys);
});

it.each([
  [true, true, true],
  [false, true, false],
  [true, false, false],
])(
  'a search by name (%s) and by value (%s) is complete only if both are',
  async (byName, byValue, isComplete) => {
    const ask = async (_name, { isInValues }) => ({ items: [], isComplete: isInValues ? byValue : byName });
    const { call } = mockCall({ readModel: { ask } });
    expect(await findByWords({}, { caseName: 'ana', contains: 'taxi' }, call)).toMatchObject({ isComplete });
  },
);

it.each([
  [[['b']], [{ name: 'v.b', value: '2', former: null }]],
  [[], [{ name: 'v', value: '{"a":1,"b":2}', former: { value: '{"a":1}' } }]],
])('shows the changed paths %j of a variable, or else its whole value', (changedPaths, parts) => {
  const variable = { name: 'v', value: '{"a":1,"b":2}', former: { value: '{"a":1}' }, changedPaths };
  expect(withChangedFields(variable)).toMatchObject(parts);
});

it('offers no candidate who has left, and limits the others only for a clerk', () => {
  const directory = {
    visibilityFor: () => () => true,
    ids: () => [],
    hasLeft: (id) => id === 'bo',
    isUnknownAtProvider: () => false,
  };
  const tasks = [{ assignee: 'bo', candidateUsers: ['ada'], candidateGroups: [] }];
  const [ada, sales] = [
    { type: 'USER', id: 'ada', name: null },
    { type: 'GROUP', id: 'sales', name: null },
  ];

  expect(knownPeople(directory, FULL_ACCESS, [], tasks)).toEqual([ada]);
  expect(candidatesAmong([ada, sales], tasks, directory, FULL_ACCESS)).toEqual([ada, sales]);
});

it('puts an exact ID first, and then the names that begin with the word', () => {
  const people = Object.entries({ a: 'Ada Mann', b: 'Mandy Roe', man: 'Zoe Ray' }).map(([id, name]) => ({
    id,
    name,
  }));
  expect(matching(people, 'man').map(({ id }) => id)).toEqual(['man', 'b', 'a']);
});
