/**
 * SQL that selects only those recorded deadlocks that are certain. It skips scopes that are already terminating, and scopes whose
 * tokens the read model may not see, such as those of a suspended instance.
 */
import { ERROR_TYPES, JOB_LISTENER_EVENT_TYPES } from '@grevy/protocol';
import { ACTIVE } from '../../storage/states.js';
import { IS_OPEN_JOB } from '../jobs/row.js';

/**
 * Selects the root instances of the call hierarchies in which the engine has stopped a loop. Such a hierarchy has an incident of
 * type UNKNOWN, and all its tokens are paused between two elements (ADR 266).
 */
const STOPPED_ROOTS = `SELECT coalesce(o.root, o.key) FROM incidents n INDEXED BY activeIncidents
  CROSS JOIN processInstances o ON o.key = n.instance WHERE n.state = ${ACTIVE} AND errorType = ${ERROR_TYPES.indexOf('UNKNOWN')}`;

const DOUBTS = [
  // In a suspended or banned instance, tokens may be paused between two elements, where they have no row.
  'suspendedInstances WHERE instance = x.instance',
  'bannedInstances WHERE key = x.instance',
  // A scope that is being terminated is not deadlocked, even if its tokens still wait at a join while listeners or an incident
  // delay the termination.
  'instanceTerminations WHERE instance = x.instance',
  `processInstances c CROSS JOIN instanceTerminations t ON t.instance = c.key WHERE c.parent = x.instance AND +c.state = ${ACTIVE}`,
  `incidents INDEXED BY incidentsByInstance WHERE instance = x.instance AND elementInstance = x.scope AND state = ${ACTIVE}`,
  `jobs INDEXED BY jobsByInstance WHERE instance = x.instance AND ${IS_OPEN_JOB}
     AND (elementInstance = x.scope OR listenerEventType = ${JOB_LISTENER_EVENT_TYPES.indexOf('CANCELING')})`,
];

/**
 * SQL to put after `FROM`. It has the aliases `x` for the deadlock and `i` for its process instance, and ends with a WHERE
 * condition.
 */
export const CERTAIN_DEADLOCKS = `deadlocks x CROSS JOIN processInstances i ON i.key = x.instance
  WHERE i.state = ${ACTIVE} AND ${DOUBTS.map((rows) => `NOT EXISTS (SELECT 1 FROM ${rows})`).join(' AND ')}
  AND ((SELECT incidents FROM processInstances WHERE key = coalesce(i.root, i.key)) = 0 OR coalesce(i.root, i.key) NOT IN (${STOPPED_ROOTS}))`;
