// Writes a read model as long work would have left it, straight into its tables: a server would need days for it.
//
// Every process is start → task → end; the task is one for workers, people or a decision. One in ten instances belongs to the
// first process, which has many versions, the others to all alike. Of the running ones one in a hundred has an incident, and
// some wait for a message or a timer besides their task. At the end there are an instance with very many elements and a chain
// of calls. One process in five belongs to another tenant, and one alone
// to a third. Every instance has a text and a number as variables, and a message; every second one has a business id, every
// fourth one tags, and every tenth one an object. With `hasOrders`, the text and the number are two of thirteen variables of its start.
import { deflateRawSync } from 'node:zlib';
import { BPMN_ELEMENT_TYPES, ERROR_TYPES, makeKey } from '../../packages/protocol/dist/index.js';
import { openDatabase, openForReading } from '../../packages/read-model/dist/storage/open-database.js';
import { HOURLY_COUNT_ROWS } from '../../packages/read-model/dist/storage/hourly-count-rows.js';
import { definitionXml } from './definition-xml.mjs';
import { writeDocuments } from './start-variables.mjs';

const DAY_MS = 86_400_000;
/** From the first start to the last one: less than finished instances are kept. */
const SPAN_MS = 25 * DAY_MS;
export const TENANTS = ['<default>', 'branch', 'kiosk'];
export const JOB_TYPES = 50;

/** A server that goes on with this history makes keys below. */
const FIRST_DEFINITION = makeKey(1, 500_000_000);
const FIRST_INSTANCE = makeKey(1, 501_000_000);
const KEYS_PER_INSTANCE = 24;
const RECORDS_PER_INSTANCE = 35;

const typeOf = (name) => BPMN_ELEMENT_TYPES.indexOf(name);
const NO_RETRIES = ERROR_TYPES.indexOf('JOB_NO_RETRIES');

/** Versions of the first process: definitions with the first numbers; the newest one has most of its instances. */
export const versionsOfFirst = ({ definitions }) => Math.min(200, Math.ceil(definitions / 25));
export const definitionKey = (number) => FIRST_DEFINITION + number;
export const instanceKey = (number) => FIRST_INSTANCE + number * KEYS_PER_INSTANCE;

/** Epoch milliseconds of the first start and of the newest record. */
export function timesOf(file) {
  const database = openForReading(file);
  const endMs = database.prepare('SELECT recordTimeMs FROM partitions').get().recordTimeMs;
  database.close();
  return { beginMs: endMs - SPAN_MS, endMs };
}

/**
 * Finished instances have the numbers from 0, running ones follow, then the large one, then the calls from the root down.
 * @param size `{ finished, running, definitions, elementsOfLargest, callDepth, hasOrders }`
 */
export function writeHistory(file, size) {
  const database = openDatabase(file);
  database.exec(
    'PRAGMA journal_mode = DELETE; PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA cache_size = -2000000; PRAGMA threads = 2',
  );
  // Indexes are quicker made at the end, and rows come in the order of their keys.
  const indexes = database
    .prepare("SELECT name, sql FROM sqlite_master WHERE type = 'index' AND sql IS NOT NULL")
    .all();
  for (const { name } of indexes) database.exec(`DROP INDEX ${name}`);
  writeDefinitions(database, size);
  writeInstances(database, size);
  for (const { sql } of indexes) database.exec(sql);
  if (size.hasOrders) writeDocuments(database);
  writeCounters(database);
  database.exec('PRAGMA journal_mode = WAL');
  database.close();
}

/** `SERVICE_TASK`, `USER_TASK` or `BUSINESS_RULE_TASK`. */
function taskOf(number, versions) {
  if (number < versions) return 'SERVICE_TASK';
  return { 3: 'USER_TASK', 5: 'BUSINESS_RULE_TASK' }[number % 10] ?? 'SERVICE_TASK';
}

/** The last process is the only one of its tenant. */
function tenantOf(process, last) {
  return TENANTS[process === last ? 2 : process % 5 === 4 ? 1 : 0];
}

function writeDefinitions(database, size) {
  const versions = versionsOfFirst(size);
  const insert = {
    process: database.prepare('INSERT INTO processes (id, processId, tenantId) VALUES (?, ?, ?)'),
    definition: database.prepare(
      "INSERT INTO definitions (key, process, version, name, resourceName, isDeleted) VALUES (?, ?, ?, ?, 'process.bpmn', 0)",
    ),
    element: database.prepare(
      'INSERT INTO elements (id, definition, elementId, name, type, source, target) VALUES (?, ?, ?, ?, ?, ?, ?)',
    ),
    resource: database.prepare('INSERT INTO resources (key, content) VALUES (?, ?)'),
    name: database.prepare('INSERT INTO names (id, name) VALUES (?, ?)'),
  };
  database.exec('BEGIN');
  ['orderId', 'io.camunda.zeebe:userTask'].forEach((name, index) => insert.name.run(index + 1, name));
  for (let type = 0; type < JOB_TYPES; type += 1) insert.name.run(type + 3, `work-${type}`);
  for (let number = 0; number < size.definitions; number += 1) {
    const key = definitionKey(number);
    const process = Math.max(0, number - versions + 1);
    const task = taskOf(number, versions);
    if (number === 0 || process > 0)
      insert.process.run(process + 1, `process-${process}`, tenantOf(process, size.definitions - versions));
    insert.definition.run(key, process + 1, process === 0 ? number + 1 : 1, `Process ${process}`);
    insert.resource.run(key, deflateRawSync(definitionXml(`process-${process}`, `Process ${process}`, task)));
    [
      ['start', 'Order received', 'startEvent', null, null],
      ['task', 'Work on it', 'task', null, null],
      ['end', 'Done', 'endEvent', null, null],
      ['f1', null, 'sequenceFlow', 'start', 'task'],
      ['f2', null, 'sequenceFlow', 'task', 'end'],
    ].forEach(([id, name, type, source, target], index) => {
      insert.element.run(number * 5 + index + 1, key, id, name, type, source, target);
    });
  }
  database.exec('COMMIT');
}

function writeInstances(database, size) {
  const { finished, running, definitions, elementsOfLargest, callDepth, hasOrders = false } = size;
  const versions = versionsOfFirst(size);
  const largest = finished + running;
  const firstCall = largest + 1;
  const count = firstCall + callDepth;
  const nowMs = Date.now();
  const isOther = `definition >= ${versions}`;
  const isUserTask = `${isOther} AND definition % 10 = 3`;
  const isDecision = `${isOther} AND definition % 10 = 5`;
  const headers = `'{"io.camunda.zeebe:assignee":"person-' || (n / 100 % 500) || '","io.camunda.zeebe:candidateGroups":"[\\"sales\\"]"}'`;
  // One row per instance; everything else follows from it. `n / 10 * 9 + n % 10` numbers those of the other processes.
  database.exec(`
    CREATE TEMP VIEW instance AS
    WITH RECURSIVE numbers (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ${count})
    SELECT n, ${FIRST_INSTANCE} + n * ${KEYS_PER_INSTANCE} AS key,
      CASE WHEN n % 20 = 0 THEN ${versions - 1} WHEN n % 10 = 0 THEN n / 20 % ${versions}
        ELSE ${versions} + (n / 10 * 9 + n % 10) % ${definitions - versions} END AS definition,
      ${nowMs - SPAN_MS} + CAST(n * ${SPAN_MS / count} AS INTEGER) AS startedMs, 1 + n * 7919 % 600000 AS durationMs,
      1 + n * ${RECORDS_PER_INSTANCE} AS since, n >= ${finished} AS isRunning,
      n >= ${finished} AND n < ${largest} AND n % 100 = 1 AS hasIncident, n < ${finished} AND n % 100 = 11 AS hadIncident
    FROM numbers;
    BEGIN;
    INSERT INTO processInstances
      (key, definition, process, parent, parentElement, root, startedMs, since, state, endedMs, until, incidents, hadIncident,
       businessId, tags)
      SELECT key, ${FIRST_DEFINITION} + definition, max(0, definition - ${versions - 1}) + 1,
      CASE WHEN n > ${firstCall} THEN key - ${KEYS_PER_INSTANCE} END,
      CASE WHEN n > ${firstCall} THEN key - ${KEYS_PER_INSTANCE} + 2 END,
      CASE WHEN n > ${firstCall} THEN ${instanceKey(firstCall)} END,
      startedMs, since, iif(isRunning, 0, iif(n % 50 = 7, 2, 1)), iif(isRunning, NULL, startedMs + durationMs),
      iif(isRunning, NULL, since + 30), hasIncident, hasIncident OR hadIncident, iif(n % 2 = 0, 'B-' || n, NULL),
      iif(n % 4 = 0, '["web","region-' || (n / 4 % 20) || '"]', NULL) FROM instance;
    INSERT INTO elementInstances
      (key, instance, element, type, startedMs, since, state, endedMs, until, incidents, incident, called, cardinality)
      SELECT key + part, key, definition * 5 + part,
      CASE part WHEN 1 THEN ${typeOf('START_EVENT')} WHEN 3 THEN ${typeOf('END_EVENT')}
        ELSE CASE WHEN ${isUserTask} THEN ${typeOf('USER_TASK')} WHEN ${isDecision} THEN ${typeOf('BUSINESS_RULE_TASK')}
          ELSE ${typeOf('SERVICE_TASK')} END END,
      iif(part = 3, startedMs + durationMs, startedMs), since + part,
      iif(part = 2, iif(isRunning, 0, iif(n % 50 = 7, 2, 1)), 1),
      iif(isRunning AND part = 2, NULL, iif(part = 1, startedMs, startedMs + durationMs)),
      iif(isRunning AND part = 2, NULL, since + 30), hasIncident AND part = 2, iif(hasIncident AND part = 2, key + 6, NULL),
      iif(n >= ${firstCall} AND n < ${count - 1} AND part = 2, key + ${KEYS_PER_INSTANCE}, NULL), 0
      FROM instance CROSS JOIN (SELECT 1 AS part UNION ALL SELECT 2 UNION ALL SELECT 3)
      WHERE part < 3 OR NOT (isRunning OR n % 50 = 7);
    INSERT INTO jobs
      (key, instance, elementInstance, element, type, headers, createdMs, updatedMs, state, phase, endedMs, retries, worker,
       errorMessage)
      SELECT key + 4, key, key + 2, definition * 5 + 2,
      CASE WHEN ${isUserTask} THEN 2 WHEN ${isOther} THEN 3 + definition % ${JOB_TYPES} ELSE 3 END,
      CASE WHEN ${isUserTask} THEN ${headers} END, startedMs,
      iif(isRunning, startedMs, startedMs + durationMs), iif(hasIncident, 4, iif(isRunning, 0, iif(n % 50 = 7, 2, 1))),
      iif(hasIncident, 3, iif(isRunning, 0, 4)), iif(isRunning, NULL, startedMs + durationMs), iif(hasIncident, 0, 3),
      'worker-' || n % 7, iif(hasIncident, 'no connection to ' || (n / 100 % 100), NULL) FROM instance;
    INSERT INTO userTasks
      (key, instance, elementInstance, element, createdMs, state, endedMs, assignee, candidateGroups, priority)
      SELECT key + 4, key, key + 2, definition * 5 + 2, startedMs, iif(isRunning, 1, iif(n % 50 = 7, 7, 5)),
      iif(isRunning, NULL, startedMs + durationMs), 'person-' || (n / 100 % 500), '["sales"]', 50
      FROM instance WHERE ${isUserTask};
    INSERT INTO jobFailures (job, since, failedMs, retries, worker, message)
      SELECT key + 4, since + 8, startedMs, 0, 'worker-' || n % 7, 'no connection to ' || (n / 100 % 100)
      FROM instance WHERE hasIncident OR hadIncident;
    INSERT INTO actors (id, kind, name) VALUES (1, 2, ''), (2, 1, 'mia'), (3, 0, '');
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since, actor)
      SELECT key + 5, key, 1, '"order-' || n || '"', 0, startedMs, since + 1, 1 FROM instance WHERE NOT ${hasOrders};
    INSERT OR IGNORE INTO names (id, name) VALUES (1000001, 'total'), (1000002, 'customer');
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since, actor)
      SELECT key + 1, key, 1000001, n * 7919 % 100000, 0, startedMs, since + 1, 1 FROM instance WHERE NOT ${hasOrders} UNION ALL
      SELECT key + 3, key, 1000002, '{"name":"customer-' || n || '","city":"city-' || (n % 20) || '"}', 0, startedMs, since + 1, 1
      FROM instance WHERE n % 10 = 2;
    INSERT INTO messages (key, messageName, correlationKey, messageId, tenantId, publishedMs, expiryMs, receivers)
      SELECT key + 7, 'paid', iif(isRunning, 'ORDER-', 'order-') || n, '', '<default>', startedMs, startedMs + ${DAY_MS},
      iif(isRunning OR n % 100 = 3, NULL, '[{"processDefinitionId":"process-0","processInstanceKey":"1","elementInstanceKey":"2"}]')
      FROM instance;
    INSERT INTO takenFlows (instance, element, taken, since) SELECT key, definition * 5 + part, 1, since + part
      FROM instance CROSS JOIN (SELECT 4 AS part UNION ALL SELECT 5) WHERE part = 4 OR NOT (isRunning OR n % 50 = 7);
    INSERT INTO causes (id, definition, element, errorType, cause)
      SELECT definition + 1, ${FIRST_DEFINITION} + definition, definition * 5 + 2, ${NO_RETRIES}, 'no connection to #'
      FROM instance WHERE hasIncident OR hadIncident GROUP BY definition;
    INSERT INTO incidents
      (key, instance, elementInstance, element, job, errorType, message, messageHash, cause, createdMs, since, state, until)
      SELECT key + 6, key, key + 2, definition * 5 + 2, key + 4, ${NO_RETRIES}, 'no connection to ' || (n / 100 % 100),
      n / 100 % 100, definition + 1, startedMs, since + 9, hadIncident, iif(hadIncident, since + 15, NULL)
      FROM instance WHERE hasIncident OR hadIncident;
    INSERT INTO messageSubscriptions
      (key, instance, elementInstance, definition, elementId, messageName, correlationKey, state, isOpen, updatedMs)
      SELECT key + 7, key, key + 2, ${FIRST_DEFINITION} + definition, 'task', 'paid', 'order-' || n, iif(isRunning, 0, 1),
      isRunning, startedMs FROM instance WHERE n % 10 = 2;
    INSERT INTO correlations
      (key, subscription, message, instance, elementInstance, definition, elementId, messageName, correlationKey, correlatedMs)
      SELECT key + 7, key + 7, key + 7, key, key + 2, ${FIRST_DEFINITION} + definition, 'task', 'paid', 'order-' || n, startedMs
      FROM instance WHERE n % 10 = 2 AND NOT isRunning;
    INSERT INTO timers (key, instance, elementInstance, definition, targetElementId, dueMs, repetitions)
      SELECT key + 7, key, key + 2, ${FIRST_DEFINITION} + definition, 'task', startedMs + ${90 * DAY_MS}, 1
      FROM instance WHERE n % 10 = 4 AND isRunning;
    INSERT INTO decisionRequirements (key, requirementsId, name, version, resourceName, tenantId, isDeleted)
      VALUES (${FIRST_DEFINITION - 2}, 'rules', 'Rules', 1, 'rules.dmn', '<default>', 0);
    INSERT INTO decisions (key, decisionId, name, version, requirements, tenantId, isDeleted)
      VALUES (${FIRST_DEFINITION - 1}, 'discount', 'Discount', 1, ${FIRST_DEFINITION - 2}, '<default>', 0);
    INSERT INTO decisionInstances
      (key, evaluation, number, decision, rootDecision, requirements, decisionId, name, version, type, tenantId, instance,
       elementInstance, definition, evaluatedMs, state, result, inputs, rules)
      SELECT key + 7, key + 7, 1, ${FIRST_DEFINITION - 1}, ${FIRST_DEFINITION - 1}, ${FIRST_DEFINITION - 2}, 'discount', 'Discount',
      1, 'DECISION_TABLE', '<default>', key, key + 2, ${FIRST_DEFINITION} + definition, startedMs, 0, '17', '[]', '[]'
      FROM instance WHERE ${isDecision} AND n % 10 NOT IN (2, 4);
    INSERT INTO commands (partition, position, sentMs, valueType, intent, target, instance, tenantId, result, actor)
      SELECT 1, since + 29, startedMs + durationMs, 'PROCESS_INSTANCE', 'CANCEL', key, key, '<default>', 1, 2
      FROM instance WHERE n % 50 = 7 AND NOT isRunning;
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${elementsOfLargest})
    INSERT INTO elementInstances
      (key, instance, element, type, startedMs, since, state, endedMs, until, incidents, cardinality)
      SELECT ${instanceKey(count)} + numbers.n, ${instanceKey(largest)}, ${versions * 5 - 3}, ${typeOf('SERVICE_TASK')},
      ${nowMs}, ${count * RECORDS_PER_INSTANCE} + numbers.n, iif(numbers.n % 2 = 0, 0, 1),
      iif(numbers.n % 2 = 0, NULL, ${nowMs}), iif(numbers.n % 2 = 0, NULL, ${count * RECORDS_PER_INSTANCE} + numbers.n + 1), 0, 0
      FROM numbers;
    INSERT INTO partitions (id, position, recordTimeMs, isRestoring) VALUES (1, 0, ${nowMs}, 0);
    COMMIT;
    DROP VIEW instance`);
}

function writeCounters(database) {
  const state = 'CASE WHEN state = 0 AND incidents > 0 THEN 3 ELSE state END';
  const { hour } = database.prepare('SELECT recordTimeMs / 3600000 AS hour FROM partitions').get();
  database.exec(`
    INSERT INTO instanceCounts SELECT definition, ${state}, count(*) FROM processInstances GROUP BY 1, 2;
    INSERT INTO elementCounts SELECT element, ${state}, count(*) FROM elementInstances GROUP BY 1, 2;
    INSERT INTO flowCounts SELECT element, sum(taken) FROM takenFlows GROUP BY 1;
    INSERT INTO durationCounts SELECT element, 1 + CAST(log2(max(1, endedMs - startedMs)) * 4 AS INTEGER), count(*)
      FROM elementInstances WHERE endedMs IS NOT NULL GROUP BY 1, 2;
    INSERT INTO hourlyCounts ${HOURLY_COUNT_ROWS};
    INSERT INTO incidentCounts SELECT definition, createdMs / 3600000, count(*)
      FROM incidents i JOIN elements e ON e.id = i.element GROUP BY 1, 2;
    INSERT INTO usageCounts SELECT tenantId, startedMs / 3600000, 0, count(*)
      FROM processInstances i JOIN processes p ON p.id = i.process GROUP BY 1, 2;
    CREATE TEMP TABLE ended AS SELECT process, (${hour} - endedMs / 3600000) AS ago, count(*) AS n FROM processInstances
      WHERE endedMs / 3600000 BETWEEN ${hour} - 23 AND ${hour} GROUP BY 1, 2;
    CREATE INDEX temp.endedByHour ON ended (process, ago);
    INSERT INTO finishedCounts (process, hour, counts) SELECT process, ${hour}, (
      SELECT json_group_array(coalesce(n, 0)) FROM json_each('${JSON.stringify([...Array(24).keys()])}') hours
      LEFT JOIN ended ON ended.process = some.process AND ago = 23 - hours.value)
      FROM (SELECT DISTINCT process FROM ended) some`);
}
