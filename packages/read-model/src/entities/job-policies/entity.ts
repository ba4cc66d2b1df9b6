/** Assembles the entity definition of job policies. */
import type { Entity } from '../entity.js';
import { type JobPolicyEvents, projectJobPolicies } from './projection.js';
import { JOB_POLICY_RESTORING } from './restoring.js';
import { JOB_POLICY_RETENTION } from './retention.js';
import type { JobPolicyTables } from './row.js';

export const JOB_POLICIES: Entity<JobPolicyTables, JobPolicyEvents> = {
  projection: projectJobPolicies,
  retention: JOB_POLICY_RETENTION,
  restoring: JOB_POLICY_RESTORING,
  export: 'They are configuration, and have no history.',
};
