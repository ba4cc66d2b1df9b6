/** The exported columns of jobs. */
import { JOB_KINDS } from '@grevy/protocol';
import {
  hideIn,
  keyText,
  knownTime,
  nameAmong,
  PLACE_COLUMNS,
  PLACE_JOINS,
  tableExport,
  time,
} from '../../change-feed/table-export.js';
import { MAX_EXPORTED_MESSAGE_LENGTH } from '../../limits.js';
import { JOB_STATES } from './row.js';

export const JOB_EXPORT = {
  jobs: tableExport({
    kind: 'jobs',
    table: 'jobs',
    keyColumn: 'key',
    joins: `${PLACE_JOINS} CROSS JOIN names n ON n.id = r.type`,
    columns: {
      job_key: keyText('r.key'),
      ...PLACE_COLUMNS,
      element_instance_key: keyText('r.elementInstance'),
      job_type: 'n.name',
      kind: nameAmong('r.kind', JOB_KINDS),
      state: nameAmong('r.state', JOB_STATES),
      worker: "nullif(r.worker, '')",
      retries: 'r.retries',
      failures: '(SELECT count(*) FROM jobFailures WHERE job = r.key)',
      error_code: `substr(r.errorCode, 1, ${MAX_EXPORTED_MESSAGE_LENGTH})`,
      error_message: `substr(r.errorMessage, 1, ${MAX_EXPORTED_MESSAGE_LENGTH})`,
      created_at: knownTime('r.createdMs'),
      ended_at: time('r.endedMs'),
    },
    mask: (row, context) => hideIn(row, ['error_code', 'error_message'], context),
  }),
};
