// The search that notifications repeat every second.
import { FULL_ACCESS } from '@grevy/protocol';
import { expect, it } from 'vitest';
import { Scenario } from '@grevy/test-support/read-model/scenario';
import { search } from '@grevy/test-support/read-model/search';
import { dueTasksQuery } from '../src/entities/user-tasks/due-tasks.js';
import { USER_TASK_FIELDS } from '../src/entities/user-tasks/fields.js';

const SPAN = { partitionId: 1, after: { dueMs: 1_000 }, untilMs: 3_000, limit: 10 };

function withTasksDueAt(...seconds: readonly number[]): Scenario {
  const scenario = new Scenario();
  scenario.deploy(`<definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL" xmlns:zeebe="http://camunda.org/schema/zeebe/1.0" id="d" targetNamespace="d">
    <process id="claim" isExecutable="true"><startEvent id="start" /><sequenceFlow id="flow" sourceRef="start" targetRef="review" />
    <userTask id="review"><extensionElements><zeebe:userTask /><zeebe:taskSchedule dueDate="=due" /></extensionElements></userTask></process></definitions>`);
  for (const second of seconds) scenario.create('claim', JSON.stringify({ due: new Date(second * 1_000) }));
  scenario.catchUp();
  return scenario;
}

it('finds the tasks of the span by due date and key, and continues among those with one due date', () => {
  const { database } = withTasksDueAt(3, 2, 1, 2, 4);
  const find = (span: object) =>
    search(database, USER_TASK_FIELDS, dueTasksQuery({ ...SPAN, ...span }), FULL_ACCESS).items;

  const all = find({});

  expect(all.map(({ dueDate }) => Date.parse(dueDate))).toEqual([2_000, 2_000, 3_000]);
  expect(find({ after: { dueMs: 2_000, taskKey: all[0].userTaskKey } })).toEqual(all.slice(1));
  expect(find({ partitionId: 2 })).toEqual([]);
});

it.each([undefined, '2251799813685251'])(
  'reads a range of the index of due dates, after the key %s',
  (taskKey) => {
    const { database } = withTasksDueAt(2);
    const plans: string[] = [];
    const prepare = (sql: string) => {
      const unbound = Array.from(sql.matchAll(/\?/g), () => 0);
      if (sql.includes('dueMs,'))
        plans.push(
          ...database
            .prepare(`EXPLAIN QUERY PLAN ${sql}`)
            .all(...unbound)
            .map(({ detail }) => detail),
        );
      return database.prepare(sql);
    };

    search(
      { ...database, prepare },
      USER_TASK_FIELDS,
      dueTasksQuery({ ...SPAN, after: { dueMs: 5_000, taskKey } }),
      FULL_ACCESS,
    );

    expect(plans.filter((line) => /userTasks|TEMP B-TREE/.test(line) && !line.includes('rowid=?'))).toEqual([
      expect.stringMatching(
        /^SEARCH userTasks USING .*INDEX openUserTasksByDueDate \(<expr>>\? AND <expr><\?\)/,
      ),
    ]);
  },
);
