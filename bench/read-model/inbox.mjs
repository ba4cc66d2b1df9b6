// How long the inbox of a person takes among 100,000 open user tasks and as many completed ones: the first page of 50 with
// its total, and all that `/grevy/inbox/search` reads, cases included. `cpuMs` is the mean processor time, which is steady on
// a busy machine. TASKS sets how many are open.
import { FULL_ACCESS, makeKey } from '../../packages/protocol/dist/index.js';
import { ENTITIES } from '../../packages/read-model/dist/entities/entities.js';
import { cases } from '../../packages/read-model/dist/queries/cases/cases.js';
import { rowsIn } from '../../packages/read-model/dist/search/rows.js';
import { search } from '../../packages/read-model/dist/search/search.js';
import { TASK_WORKLOAD } from '../../packages/read-model/dist/queries/task-workload.js';
import { openDatabase } from '../../packages/read-model/dist/storage/open-database.js';
import { readInbox } from '../../packages/rest/dist/inbox/inbox.js';
import { cpuTimer } from '../harness/cpu-time.mjs';
import { print } from '../harness/result.mjs';
import { sizeOf } from '../harness/settings.mjs';
import { round } from '../harness/statistics.mjs';

const tasks = sizeOf('TASKS', 100_000);
const ROUNDS = 5;
const FIRST_KEY = makeKey(1, 1000);

// Half of the open tasks are assigned to one of 500 people. All have the group "staff", one of 5 sites and one of 200 teams.
const database = openDatabase(':memory:');
database.exec(`
  INSERT INTO processes VALUES (1, 'expenses', '<default>');
  INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (${FIRST_KEY - 1}, 1, 1, 'expenses.bpmn', 0);
  INSERT INTO elements (id, definition, elementId, name) VALUES (1, ${FIRST_KEY - 1}, 'approve', 'Approve');
  WITH RECURSIVE numbers (n) AS (VALUES (0) UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${2 * tasks})
  INSERT INTO userTasks
    (key, instance, elementInstance, element, createdMs, state, endedMs, assignee, candidateGroups, candidateUsers, priority, dueMs)
  SELECT ${FIRST_KEY} + 3 * n + 2, ${FIRST_KEY} + 3 * n, ${FIRST_KEY} + 3 * n + 1, 1, n, iif(n < ${tasks}, 5, 1), iif(n < ${tasks}, n, NULL),
    iif(n % 2 = 0, 'person-' || (n / 2 % 500), NULL), json_array('staff', 'site-' || (n % 5), 'team-' || (n / 2 % 200)),
    json_array('person-' || (n / 7 % 5000)), n * 7 % 101, iif(n % 3 = 0, NULL, n * 7919 % 1000003) FROM numbers`);

// Each task has an instance with five variables. A third of the cases each has a display name, a business id, or only `claimId`.
database.exec(`
  INSERT INTO names VALUES (1, 'taskContextDisplayName'), (2, 'claimId'), (3, 'amount'), (4, 'purpose'), (5, 'items'), (6, 'note');
  INSERT INTO processInstances (key, definition, process, startedMs, since, state, endedMs, incidents, businessId)
  SELECT instance, ${FIRST_KEY - 1}, 1, createdMs, 0, endedMs IS NOT NULL, endedMs, 0,
    iif(createdMs % 3 = 1, 'B-' || createdMs, NULL) FROM userTasks;
  INSERT INTO variables (instance, name, value, isTruncated, changedMs, since)
  SELECT instance, names.id, json_quote(iif(names.id = 1, 'Trip of Meier ', 'C-') || createdMs), 0, createdMs, 0
  FROM userTasks CROSS JOIN names WHERE names.id <> iif(createdMs % 3 = 0, 6, 1)`);

const compared = (field, operator, value) => ({ kind: 'field', field, comparison: { operator, value } });
const FILTERS = {
  assignee: [compared('assignee', '$eq', 'person-17')],
  'candidate user': [compared('candidateUser', '$eq', 'person-17')],
  'small group': [compared('candidateGroup', '$eq', 'team-17')],
  'medium group': [compared('candidateGroup', '$eq', 'site-1')],
  'large group': [compared('candidateGroup', '$eq', 'staff')],
  'unassigned in three groups': [
    compared('assignee', '$exists', false),
    compared('candidateGroup', '$in', ['team-1', 'team-2', 'team-3']),
  ],
};
const SORTS = { priority: 'DESC', dueDate: 'ASC' };

const results = {};
for (const [name, filters] of Object.entries(FILTERS)) {
  for (const [field, order] of Object.entries(SORTS)) {
    const filter = { kind: 'all', filters: [compared('state', '$eq', 'CREATED'), ...filters] };
    const query = { filter, sort: [{ field, order }], page: { kind: 'offset', from: 0, limit: 50 } };
    const run = () => search(database, ENTITIES['user-tasks'], query, FULL_ACCESS);
    const { totalItems } = run();
    const cpuMs = cpuTimer();
    for (let count = 0; count < ROUNDS; count += 1) run();
    results[`${name} by ${field}`] = { totalItems, cpuMs: round(cpuMs() / ROUNDS, 1) };
  }
}

// All searches behind one request of the task list: the rows of a view, their cases, and three counts.
async function searchRows(kind, filter, limit, sort = [], maxTotal = 0, from = 0) {
  const entity = ENTITIES[kind];
  const page = search(
    database,
    entity,
    { filter, sort, maxTotal, page: { kind: 'offset', from, limit } },
    FULL_ACCESS,
  );
  return { ...page, items: rowsIn(page.rows, entity, entity.fields) };
}
const searchCases = async (query) => cases(database, query, FULL_ACCESS);
const INBOXES = [['team-1', 'team-2'], ['site-1'], ['staff']].flatMap((groups) =>
  ['mine', 'groups', 'all'].map((view) => ({ view, groups, search: '' })),
);
const SORTED = ['dueDate', 'newest', 'oldest'].flatMap((sort) =>
  ['groups', 'all'].map((view) => ({ view, groups: ['site-1'], search: '', sort })),
);
for (const inbox of [...INBOXES, ...SORTED, { view: 'groups', groups: ['site-1'], search: 'meier 1234' }]) {
  const request = { ...inbox, username: 'person-17', from: 0, limit: 50 };
  const run = () => readInbox(request, new Date(100_000).toISOString(), searchRows, searchCases);
  const { items } = await run();
  const cpuMs = cpuTimer();
  for (let count = 0; count < ROUNDS; count += 1) await run();
  const searched = inbox.search === '' ? '' : `, searching "${inbox.search}"`;
  results[`task list: ${inbox.view} in ${inbox.groups.join(', ')}${searched} by ${inbox.sort ?? 'urgency'}`] =
    {
      cases: items.filter(({ caseName }) => caseName !== null).length,
      cpuMs: round(cpuMs() / ROUNDS, 1),
    };
}
const cpuMs = cpuTimer();
const { shares } = TASK_WORKLOAD.run(database, { now: new Date(100_000).toISOString() }, FULL_ACCESS);
results.workload = { shares: shares.length, cpuMs: Math.round(cpuMs()) };
database.close();
print({ tasks, results });
