/** Scenario steps in which people work on user tasks, both native and job-based. */
import { USER_TASK_JOB_TYPE } from '@grevy/bpmn';
import { drawVariables } from '../../models/names.js';
import { replayedRowsOf } from '../../engine-rows.js';
import { drawFieldValue } from '../field-values.js';
import { CANDIDATE_GROUPS, USERNAMES } from '../identity-names.js';
import type { Fields, Intention } from '../intention.js';
import type { Situation } from '../situation.js';

export const USER_TASK_INTENTIONS: readonly Intention[] = [
  {
    operations: /\{userTaskKey\}\/completion$/,
    weight: 12,
    isEssential: true,
    draw: onTask(({ dice }) => ({ variables: drawVariables(dice, 0.2) })),
  },
  {
    operations: /\{userTaskKey\}\/assign/,
    weight: 6,
    draw: onTask(({ dice }) => ({ assignee: dice.oneOf(USERNAMES) })),
  },
  {
    operations: /^PATCH \/user-tasks\//,
    weight: 3,
    draw: onTask((situation) => ({ changeset: drawTaskChanges(situation) })),
  },
  { operations: /\{userTaskKey\}\/group-assignment$/, weight: 3, draw: onTask(() => ({})) },
  {
    operations: /recipients\/search$/,
    weight: 2,
    draw: (situation) => {
      const key = drawTaskKey(situation);
      return key === undefined ? undefined : { userTaskKeys: [key] };
    },
  },
  { operations: /^GET .*\{userTaskKey\}|\{userTaskKey\}.*\/search$/, weight: 3, draw: onTask(() => ({})) },
  // Clients of Zeebe 8.3 treat every user task as a job.
  { operations: /^(CompleteJob|FailJob|ThrowError)$|^(POST|PATCH) \/jobs\/\{/, weight: 2, draw: asJob },
];

/** Generates changes of a task's attributes, for an update or for the corrections of a listener. */
export function drawTaskChanges(situation: Situation): Fields {
  const { dice } = situation;
  const some = <Value>(value: Value) => (dice.chance(0.4) ? value : undefined);
  return {
    assignee: some(dice.oneOf(['', ...USERNAMES])),
    dueDate: some(drawFieldValue(situation, 'dueDate')),
    followUpDate: some(drawFieldValue(situation, 'followUpDate')),
    candidateUsers: some(dice.someOf(USERNAMES, 0.3)),
    candidateGroups: some(dice.someOf(CANDIDATE_GROUPS, 0.3)),
    priority: some(dice.oneOf([10, 80])),
  };
}

function drawTaskKey(situation: Situation): string | undefined {
  const { dice, product } = situation;
  // Tasks with running listeners are rarely chosen, because they reject most requests.
  const isBusyIncluded = dice.chance(0.15);
  const native = replayedRowsOf(product, (state) => state.userTasks.native).filter(
    ({ state }) => state === 'CREATED' || isBusyIncluded,
  );
  const jobs = replayedRowsOf(product, (state) => state.jobs).filter(
    ({ value }) => value.type === USER_TASK_JOB_TYPE,
  );
  return dice.anyOf([
    ...native.map(({ key }) => situation.placeholder('userTask', key)),
    ...jobs.map(({ key }) => situation.placeholder('job', key)),
  ]);
}

function onTask(draw: (situation: Situation) => Fields): Intention['draw'] {
  return (situation) => {
    const userTaskKey = drawTaskKey(situation);
    return userTaskKey === undefined ? undefined : { userTaskKey, ...draw(situation) };
  };
}

function asJob(situation: Situation): Fields | undefined {
  const jobKey = drawTaskKey(situation);
  return jobKey === undefined ? undefined : { jobKey, result: undefined };
}
