// A history that is large enough for every search plan, both as tables and as plain objects with the same values.
import { makeKey } from '@grevy/protocol';
import { JOB_STATES, JobPhase } from '../../src/entities/jobs/row.js';
import { USER_TASK_STATES } from '../../src/entities/user-tasks/row.js';
import { openDatabase } from '../../src/storage/open-database.js';
import { LIFE_STATES } from '../../src/storage/states.js';

export const COUNT = 24_000;
/** The clock is set back by at most so many milliseconds. */
const BACK_MS = 20;

const PROCESSES = [
  { process: 1, processDefinitionId: 'order', tenantId: 'b' },
  { process: 2, processDefinitionId: 'claim', tenantId: 'a' },
  { process: 3, processDefinitionId: 'order', tenantId: 'a' },
];
const DEFINITIONS = ['Order', null, 'Claim', null, 'Order', 'Äpfel', 'order'].map((name, index) => ({
  ...PROCESSES[index % 3],
  processDefinitionKey: index + 1,
  processDefinitionName: name,
  processDefinitionVersion: 1 + Math.floor(index / 3),
}));
const ELEMENTS = DEFINITIONS.flatMap((definition, index) =>
  ['pay', 'check', 'ship'].map((elementId, n) => ({ ...definition, element: 3 * index + n + 1, elementId })),
);

/** Instance `n` has one element instance, with a job and a user task. Many values are tied or missing. */
function caseOf(n: number) {
  const key = makeKey(n % 5 === 0 ? 2 : 1, 8 * n);
  const startMs = 1000 + Math.floor(n / 3) - (n % 1000 < 30 ? BACK_MS : 0);
  const isActive = n > COUNT - 3000 || n % 97 === 0;
  const endMs = isActive ? null : startMs + (n % 13) * 50;
  const lifeState = isActive ? 'ACTIVE' : n % 11 === 0 ? 'TERMINATED' : 'COMPLETED';
  const shared = {
    ...ELEMENTS[(n * n + Math.floor(n / 4)) % ELEMENTS.length],
    n,
    processInstanceKey: key,
    startMs,
    endMs,
    isActive,
    lifeState,
    hasIncident: isActive && n % 8 === 0,
    status: n <= COUNT / 2 ? `paid-${n}` : `open-${n}`,
    region: n % 4 === 0 ? null : n % 200 === 1 ? 'north' : n < 7000 || n > 16_000 ? 'south' : 'west',
    amount: (n * 7919) % 1000,
  };
  const period = { startDate: startMs, endDate: endMs };
  return {
    'process-instances': {
      ...shared,
      ...period,
      key,
      state: isActive && n % 6 === 0 ? 'SUSPENDED' : lifeState,
      businessId: n % 3 === 0 ? null : `B-${n % 5000}`,
      parentProcessInstanceKey: n % 10 === 3 ? makeKey(1, 8) : null,
      tag: n % 2 === 0 ? 'even' : n % 301 === 0 ? 'rare' : null,
    },
    'element-instances': { ...shared, ...period, key: key + 1, state: lifeState },
    jobs: {
      ...shared,
      key: key + 2,
      state: isActive ? 'CREATED' : 'COMPLETED',
      creationTime: startMs,
      endTime: endMs,
      retries: n % 3,
    },
    'user-tasks': {
      ...shared,
      key: key + 3,
      state: isActive ? 'CREATED' : 'COMPLETED',
      creationDate: startMs,
      completionDate: endMs,
      dueDate: n % 3 === 0 ? null : 5000 + (n % 700),
      priority: 25 * (n % 4),
      assignee: n % 7 < 3 ? null : `user-${n % 7}`,
    },
  };
}

export function largeHistory() {
  const cases = Array.from({ length: COUNT }, (_, index) => caseOf(index + 1));
  const database = openDatabase(':memory:');
  const insert = (table: string, rows: readonly object[]) => {
    const columns = Object.keys(rows[0]);
    const statement = database.prepare(
      `INSERT INTO ${table} (${columns}) VALUES (${columns.map(() => '?')})`,
    );
    for (const row of rows) statement.run(...Object.values(row));
  };
  const rowsOf = (entity: string) => cases.map((each) => each[entity]);
  const instances = rowsOf('process-instances');
  const life = ({ key, startMs, endMs, lifeState, hasIncident }) => ({
    key,
    startedMs: startMs,
    endedMs: endMs,
    since: 1,
    state: LIFE_STATES.indexOf(lifeState),
    incidents: Number(hasIncident),
  });
  const work = ({ key, processInstanceKey: instance, element, startMs, endMs }) => ({
    key,
    instance,
    elementInstance: instance + 1,
    element,
    createdMs: startMs,
    endedMs: endMs,
  });

  database.exec(`BEGIN;
    INSERT INTO names VALUES (1, 'status'), (2, 'region'), (3, 'amount');
    INSERT INTO partitions VALUES (1, 9, 9, NULL, 0, ${BACK_MS}, 0, 9), (2, 9, 9, NULL, 0, ${BACK_MS}, 0, 9)`);
  insert(
    'processes',
    PROCESSES.map(({ process: id, processDefinitionId: processId, tenantId }) => ({
      id,
      processId,
      tenantId,
    })),
  );
  insert(
    'definitions',
    DEFINITIONS.map((each) => ({
      key: each.processDefinitionKey,
      process: each.process,
      version: each.processDefinitionVersion,
      name: each.processDefinitionName,
      resourceName: '',
      isDeleted: 0,
    })),
  );
  insert(
    'elements',
    ELEMENTS.map(({ element: id, processDefinitionKey: definition, elementId }) => ({
      id,
      definition,
      elementId,
    })),
  );
  insert(
    'processInstances',
    instances.map((each) => ({
      ...life(each),
      definition: each.processDefinitionKey,
      process: each.process,
      parent: each.parentProcessInstanceKey,
      businessId: each.businessId,
      tags: each.tag && JSON.stringify([each.tag]),
    })),
  );
  insert(
    'suspendedInstances',
    instances
      .filter(({ state }) => state === 'SUSPENDED')
      .map(({ key }) => ({ instance: key, suspendedMs: 1 })),
  );
  insert(
    'elementInstances',
    rowsOf('element-instances').map((each) => ({
      ...life(each),
      instance: each.processInstanceKey,
      element: each.element,
      type: 1,
      cardinality: 0,
    })),
  );
  insert(
    'jobs',
    rowsOf('jobs').map((each) => ({
      ...work(each),
      type: 1,
      updatedMs: 0,
      state: JOB_STATES.indexOf(each.state),
      phase: each.isActive ? JobPhase.WAITING : JobPhase.ENDED,
      retries: each.retries,
      worker: '',
    })),
  );
  insert(
    'userTasks',
    rowsOf('user-tasks').map((each) => ({
      ...work(each),
      state: USER_TASK_STATES.indexOf(each.state),
      assignee: each.assignee,
      priority: each.priority,
      dueMs: each.dueDate,
    })),
  );
  insert(
    'variables',
    instances.flatMap(({ key: instance, status, region, amount }) =>
      [status, region, amount].flatMap((value, index) => {
        const row = { key: instance + 4 + index, instance, name: index + 1, value: JSON.stringify(value) };
        return value === null ? [] : [{ ...row, isTruncated: 0, changedMs: 0, since: 1 }];
      }),
    ),
  );
  database.exec(`
    INSERT INTO instanceCounts SELECT definition, iif(incidents > 0, 3, state), count(*) FROM processInstances GROUP BY 1, 2;
    COMMIT`);
  return { database, rowsOf };
}
