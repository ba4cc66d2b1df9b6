// The same as engine-truth.ts, from the tables of the read model; and the counters against the rows that they count.
import { BPMN_ELEMENT_TYPES, ERROR_TYPES, type Key, keyToText } from '@grevy/protocol';
import { waitingTokens } from '../../src/entities/sequence-flows/waiting-tokens.js';
import { durationBucket } from '../../src/storage/duration-buckets.js';
import { HOURLY_COUNT_ROWS } from '../../src/storage/hourly-count-rows.js';
import type { Database, SqlRow } from '../../src/storage/sqlite.js';
import { JobPhase } from '../../src/entities/jobs/row.js';
import { variablesOf } from '../../src/storage/variables/relations.js';
import type { Truth } from './engine-truth.js';

const PHASES = Object.keys(JobPhase);

export function storedTruth(database: Database): Truth {
  const elementIds = new Map(
    database
      .prepare('SELECT id, elementId FROM elements')
      .all()
      .map(({ id, elementId }) => [id, elementId]),
  );
  const lines: string[] = [];
  const tokensOf = (row: SqlRow) => {
    for (const [flow, count] of waitingTokens(row['tokens'] as string | null)) {
      lines.push(`${count} tokens on ${String(elementIds.get(flow))} in ${key(row['key'])}`);
    }
  };
  for (const row of database
    .prepare(
      'SELECT i.*, processId FROM processInstances i JOIN processes p ON p.id = i.process WHERE state = 0',
    )
    .all()) {
    lines.push(
      `PROCESS ${row['processId']} ${key(row['key'])} of ${row['definition']} in -1, ${row['incidents']} incidents`,
    );
    tokensOf(row);
  }
  for (const row of database
    .prepare(
      'SELECT i.*, definition FROM elementInstances i JOIN elements e ON e.id = i.element WHERE state = 0',
    )
    .all()) {
    lines.push(
      `${BPMN_ELEMENT_TYPES[Number(row['type'])]} ${elementIds.get(row['element'] ?? 0)} ${key(row['key'])} ` +
        `of ${row['definition']} in ${row['scope'] ?? row['instance']}, ${row['incidents']} incidents`,
    );
    tokensOf(row);
  }
  for (const row of database
    .prepare('SELECT j.*, name FROM jobs j JOIN names n ON n.id = j.type WHERE phase < 4')
    .all()) {
    lines.push(
      `job ${key(row['key'])} ${row['name']} of ${elementIds.get(row['element'] ?? 0)}: ` +
        `${PHASES[Number(row['phase'])]}, ${row['retries']} retries`,
    );
  }
  for (const row of database.prepare('SELECT * FROM incidents WHERE state = 0').all()) {
    lines.push(`incident ${key(row['key'])} ${ERROR_TYPES[Number(row['errorType'])]} ${row['message']}`);
  }
  for (const row of database
    .prepare(
      `SELECT v.*, n.name AS text FROM ${variablesOf('> 0', 'v')} JOIN names n ON n.id = v.name
       WHERE coalesce(scope, instance) IN
         (SELECT key FROM processInstances WHERE state = 0 UNION ALL SELECT key FROM elementInstances WHERE state = 0)`,
    )
    .all()) {
    lines.push(
      `variable ${key(row['key'])} ${row['text']}=${row['value']} in ${row['scope'] ?? row['instance']}`,
    );
  }
  for (const row of database.prepare('SELECT * FROM timers').all()) {
    lines.push(
      `timer ${key(row['key'])} ${row['targetElementId']} ${row['dueMs']} for ${row['elementInstance'] ?? -1}`,
    );
  }
  for (const row of database.prepare('SELECT * FROM signalSubscriptions').all()) {
    lines.push(`signal ${key(row['key'])} ${row['signalName']} ${row['targetElementId']}`);
  }
  for (const row of database.prepare('SELECT * FROM messageSubscriptions WHERE isOpen = 1').all()) {
    lines.push(
      row['instance'] === null
        ? `start message ${key(row['key'])} ${row['messageName']} ${row['elementId']}`
        : `message ${key(row['key'])} ${row['messageName']} ${row['correlationKey']} ${row['elementId']}`,
    );
  }
  return lines.sort();
}

/** Each counter that is not what counting the rows gives. */
export function wrongCounters(database: Database): readonly string[] {
  const body = BPMN_ELEMENT_TYPES.indexOf('MULTI_INSTANCE_BODY');
  const state = 'CASE WHEN state = 0 AND incidents > 0 THEN 3 ELSE state END';
  const differences = (counters: string, rows: string) =>
    database
      .prepare(
        `SELECT a, b, sum(n) AS n FROM (${counters} UNION ALL ${rows}) GROUP BY a, b HAVING sum(n) <> 0`,
      )
      .all()
      .map(({ a, b, n }) => `${counters}: ${a}/${b} is ${n} too high`);
  const durations = new Map<string, number>();
  for (const { element, ms } of database
    .prepare(
      `SELECT element, endedMs - startedMs AS ms FROM elementInstances
       WHERE endedMs IS NOT NULL AND startedMs > 0 AND type <> ${body}`,
    )
    .all()) {
    const place = `${element}/${durationBucket(Number(ms))}`;
    durations.set(place, (durations.get(place) ?? 0) + 1);
  }
  for (const { element, bucket, n } of database.prepare('SELECT * FROM durationCounts').all()) {
    const place = `${element}/${bucket}`;
    durations.set(place, (durations.get(place) ?? 0) - Number(n));
  }
  return [
    ...differences(
      'SELECT definition AS a, state AS b, n FROM instanceCounts',
      `SELECT definition, ${state}, -count(*) FROM processInstances GROUP BY 1, 2`,
    ),
    ...differences(
      'SELECT element AS a, state AS b, n FROM elementCounts',
      `SELECT element, ${state}, -count(*) FROM elementInstances WHERE type <> ${body} GROUP BY 1, 2`,
    ),
    ...differences(
      'SELECT element AS a, 0 AS b, n FROM flowCounts',
      'SELECT element, 0, -sum(taken) FROM takenFlows GROUP BY 1',
    ),
    ...differences(
      "SELECT definition AS a, hour || '/' || measure AS b, n FROM hourlyCounts",
      `SELECT * FROM (WITH counted (a, hour, measure, n) AS (${HOURLY_COUNT_ROWS}) SELECT a, hour || '/' || measure, -n FROM counted)`,
    ),
    ...[...durations].filter(([, n]) => n !== 0).map(([place, n]) => `duration ${place}: ${-n} too high`),
  ];
}

function key(value: unknown): string {
  return keyToText(value as Key);
}
