/** Assembles the entity definition of jobs. */
import type { SearchableEntity } from '../entity.js';
import { JOB_EXPORT } from './export.js';
import { JOB_FIELDS } from './fields.js';
import { JOB_MASKING } from './masking.js';
import { type JobEvents, projectJobs } from './projection.js';
import { JOB_RESTORING } from './restoring.js';
import { JOB_RETENTION } from './retention.js';
import type { JobTables } from './row.js';

export const JOBS: SearchableEntity<'jobs', JobTables, JobEvents> = {
  ...JOB_FIELDS,
  projection: projectJobs,
  retention: JOB_RETENTION,
  restoring: JOB_RESTORING,
  masking: JOB_MASKING,
  export: JOB_EXPORT,
};
