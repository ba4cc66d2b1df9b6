/** Groups of the values in `element_instances.element_type`, as lists for SQL. */
import { quoteString } from '../schema/quoting.js';

const ACTIVITIES = [
  ...['SERVICE_TASK', 'RECEIVE_TASK', 'USER_TASK', 'MANUAL_TASK', 'TASK'],
  ...['BUSINESS_RULE_TASK', 'SCRIPT_TASK', 'SEND_TASK', 'CALL_ACTIVITY'],
];
const EVENTS = [
  ...['START_EVENT', 'INTERMEDIATE_CATCH_EVENT', 'INTERMEDIATE_THROW_EVENT'],
  ...['BOUNDARY_EVENT', 'END_EVENT'],
];

const listOf = (types: readonly string[]): string => `(${types.map(quoteString).join(', ')})`;

/** The element types in the event log view, which are the same as in the event log of `grevy history export`. */
export const LOGGED_TYPES = listOf([...ACTIVITIES, ...EVENTS]);

/**
 * The element types that the rework report examines for repeated runs. Event sub-processes are left out, because they are meant
 * to run again for each event, which is not rework.
 */
export const WORK_TYPES = listOf([...ACTIVITIES, 'SUB_PROCESS', 'AD_HOC_SUB_PROCESS', 'MULTI_INSTANCE_BODY']);

/** The element types that a job worker executes, either always or when the model says so. */
export const JOB_TYPES = listOf([
  ...['SERVICE_TASK', 'BUSINESS_RULE_TASK', 'SCRIPT_TASK', 'SEND_TASK'],
  ...['INTERMEDIATE_THROW_EVENT', 'END_EVENT'],
]);
