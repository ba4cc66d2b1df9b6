/** The searchable fields of jobs. */
import { OPEN_JOB_STATES } from '@grevy/api/search';
import { JOB_KINDS, JOB_LISTENER_EVENT_TYPES } from '@grevy/protocol';
import type { Comparison, Filter } from '../../query.js';
import { boolean, date, enumeration, integer, json, key, optionalBoolean, text } from '../../search/field.js';
import { READ_INSTANCES } from '../../search/permissions.js';
import { searchableOf } from '../../search/searchable-of.js';
import { asksOnlyFor, elementLookUps } from '../element-look-ups.js';
import {
  businessIdAtCreation,
  PLACE,
  PROCESS_OF_ELEMENT,
  scopeKey,
  stateAmong,
  TENANT_OF_ELEMENT,
} from '../shared-fields.js';
import { IS_OPEN_JOB, JOB_STATES, JobPhase, priorityOfJob } from './row.js';

/** A job in one of these states has not ended. */
const OPEN_STATES: ReadonlySet<string | undefined> = new Set(OPEN_JOB_STATES);

/** Returns SQL for a column of a job's listener result, which is null unless the job is a completed task listener job. */
const ofListenerResult = (column: string): string =>
  `(SELECT ${column} FROM listenerResults WHERE job = jobs.key)`;

/**
 * The SQL condition for jobs that have not ended. The `state IN (…)` clause is redundant. Without it, SQLite would read all jobs
 * in key order instead of using the index of open jobs.
 */
const HAS_NO_END = `(${IS_OPEN_JOB} AND state IN (${[...JOB_STATES.keys()].join(', ')}))`;

const isAbsent = ({ operator, value }: Comparison): boolean => operator === '$exists' && !value;

function asksForOpenJobs(filter: Filter): boolean {
  if (filter.kind === 'field' && filter.field === 'endTime') return isAbsent(filter.comparison);
  return asksOnlyFor(filter, 'state', (state) => OPEN_STATES.has(state));
}

export const JOB_FIELDS = searchableOf('jobs', {
  table: 'jobs',
  tenantId: TENANT_OF_ELEMENT,
  permission: { name: READ_INSTANCES, resourceId: PROCESS_OF_ELEMENT },
  keyField: 'jobKey',
  periodFields: ['creationTime'],
  isReplicated: false,
  fields: {
    ...PLACE,
    businessId: businessIdAtCreation('jobs'),
    jobKey: { ...key('key'), isRequired: true },
    type: text({ column: 'type', table: 'names', key: 'id', of: 'name' }),
    kind: enumeration('kind', JOB_KINDS),
    listenerEventType: enumeration('listenerEventType', JOB_LISTENER_EVENT_TYPES),
    state: {
      ...stateAmong(JOB_STATES),
      // Supplies a redundant condition that lets SQLite use a partial index. SQLite does not recognize by itself that `state IN
      // (2)` implies the index's condition `state = 2`.
      implied: (state) =>
        OPEN_STATES.has(JOB_STATES[Number(state)]) ? IS_OPEN_JOB : `state = ${Number(state)}`,
    },
    retries: { ...integer('retries'), isRequired: true },
    priority: { ...integer(priorityOfJob('jobs.key')), isRequired: true },
    worker: text('worker'),
    deadline: date('deadlineMs'),
    hasFailedWithRetriesLeft: boolean(
      `(phase < 4 AND state = ${JOB_STATES.indexOf('FAILED')} AND retries > 0)`,
    ),
    failedAttempts: integer('(SELECT count(*) FROM jobFailures WHERE job = jobs.key)'),
    retryDate: date('retryMs'),
    isActivated: boolean(`(phase = ${JobPhase.ACTIVATED})`),
    isDenied: optionalBoolean(ofListenerResult('isDenied')),
    deniedReason: text(ofListenerResult('deniedReason')),
    errorCode: text('errorCode'),
    errorMessage: text('errorMessage'),
    customHeaders: json('headers', {}),
    creationTime: { ...date('createdMs'), isRequired: true },
    lastUpdateTime: { ...date('updatedMs'), isRequired: true },
    endTime: date('endedMs'),
    elementInstanceKey: { ...scopeKey('elementInstance'), isRequired: true },
  },
  lookUps: {
    endTime: (_database, comparison) =>
      isAbsent(comparison) ? { sql: HAS_NO_END, parameters: [] } : undefined,
    ...elementLookUps(asksForOpenJobs),
  },
  groupedBy: ['element'],
});
