/** The exported columns of incidents. */
import { ERROR_TYPES } from '@grevy/protocol';
import { causeOf } from '@grevy/api/error-messages';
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
import { INCIDENT_STATES } from './row.js';

export const INCIDENT_EXPORT = {
  incidents: tableExport({
    kind: 'incidents',
    table: 'incidents',
    keyColumn: 'key',
    joins: PLACE_JOINS,
    columns: {
      incident_key: keyText('r.key'),
      ...PLACE_COLUMNS,
      element_instance_key: keyText('r.elementInstance'),
      job_key: keyText('r.job'),
      error_type: nameAmong('r.errorType', ERROR_TYPES),
      error_message: `substr(r.message, 1, ${MAX_EXPORTED_MESSAGE_LENGTH})`,
      cause: "''",
      state: nameAmong('r.state', INCIDENT_STATES),
      created_at: knownTime('r.createdMs'),
      resolved_at: `(SELECT ${time('resolvedMs')} FROM incidentResolutions WHERE incident = r.key)`,
    },
    mask: (row, context) => hideIn(row, ['error_message'], context),
    // The cause is derived again from the masked message, because the stored cause may contain a fragment of a masked value that
    // masking would not recognize.
    finish(row) {
      row.cause = causeOf(String(row.error_message));
    },
  }),
};
