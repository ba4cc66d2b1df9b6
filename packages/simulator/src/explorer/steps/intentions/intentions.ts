/**
 * The list of all intentions, which generate meaningful requests for particular operations. For any other operation, a request is
 * generated from its schema alone.
 */
import type { Intention } from '../intention.js';
import { ADMINISTRATION_INTENTIONS } from './administration.js';
import { EVENT_INTENTIONS } from './events.js';
import { INSTANCE_INTENTIONS } from './instances.js';
import { JOB_INTENTIONS } from './jobs.js';
import { MIGRATION_INTENTIONS } from './migrations.js';
import { MODIFICATION_INTENTIONS } from './modifications.js';
import { USER_TASK_INTENTIONS } from './user-tasks.js';

export const INTENTIONS: readonly Intention[] = [
  ...INSTANCE_INTENTIONS,
  ...JOB_INTENTIONS,
  ...USER_TASK_INTENTIONS,
  ...EVENT_INTENTIONS,
  ...MIGRATION_INTENTIONS,
  ...MODIFICATION_INTENTIONS,
  ...ADMINISTRATION_INTENTIONS,
];
