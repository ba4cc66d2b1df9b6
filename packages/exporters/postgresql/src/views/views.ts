/** The views on the history tables. They are created and printed with the tables, and replaced whenever their text has changed. */
import { CASE_EVENTS, EVENT_LOG } from './event-log.js';
import { INCIDENT_CAUSES } from './incident-causes.js';
import { PATHS } from './paths.js';
import { REWORK } from './rework.js';
import { CYCLE_TIMES, ELEMENT_TIMES } from './times.js';
import { OVERDUE_TASKS, TASK_TIMES, WORKLOAD } from './user-tasks.js';
import { type Report, reportStatements, type View, viewStatements } from './view.js';

export const REPORTS: Readonly<Record<string, Report>> = {
  cycle_times: CYCLE_TIMES,
  element_times: ELEMENT_TIMES,
  paths: PATHS,
  rework: REWORK,
  incident_causes: INCIDENT_CAUSES,
  task_times: TASK_TIMES,
  case_events: CASE_EVENTS,
};

export const VIEWS: Readonly<Record<string, View>> = {
  event_log: EVENT_LOG,
  workload: WORKLOAD,
  overdue_tasks: OVERDUE_TASKS,
};

/**
 * The statements that create the views. They run in the migration's transaction after the tables exist, with only the schema in
 * `search_path`. Each must be repeatable, like `CREATE OR REPLACE VIEW`, which also keeps the granted privileges.
 */
export const VIEW_STATEMENTS: readonly string[] = [
  ...Object.entries(VIEWS).flatMap(([name, view]) => viewStatements(name, view)),
  ...Object.entries(REPORTS).flatMap(([name, report]) => reportStatements(name, report)),
];
