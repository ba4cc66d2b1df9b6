/** JOB CANCEL: the engine never writes this command, but a stored log may hold it (spec 13 §3.5). */
import type { CommandHandler } from '../handler.js';
import { noSuchJob } from './job-precondition.js';

export const cancelJob: CommandHandler<'JOB'> = {
  process(processing, { key }) {
    const job = processing.state.jobs.get(key);
    if (job === undefined) return processing.rejectWith(noSuchJob(key, 'cancel'));
    processing.event('JOB', 'CANCELED', key, job.value);
    processing.respond('JOB', 'CANCELED', key, job.value);
  },
};
