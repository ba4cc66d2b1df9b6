/** The exported columns of variables. A variable is masked if its name is, or if it repeats the value of a masked variable. */
import { keyText, knownTime, tableExport } from '../../change-feed/table-export.js';
import { keyOf } from '../../queries/result-rows.js';
import { WHOLE_VALUE } from '../../search/variable-value.js';
import {
  KEYS_OF_VARIABLES,
  variablesOf,
  variablesWithKeys,
  variableWithKey,
} from '../../storage/variables/relations.js';

const NEW_INSTANCES =
  'SELECT i.key FROM json_each(?1) k CROSS JOIN processInstances i ON i.key = k.value WHERE i.since > ?2';

export const VARIABLE_EXPORT = {
  variables: tableExport({
    kind: 'variables',
    table: 'variables',
    keyColumn: 'key',
    reads: {
      withKeys: variablesWithKeys('SELECT value AS wanted FROM json_each(?)', 'r'),
      ofInstances: variablesOf('IN (SELECT value FROM json_each(?1))'),
      keysBetween: KEYS_OF_VARIABLES,
    },
    joins: `CROSS JOIN names n ON n.id = r.name
      CROSS JOIN processInstances i ON i.key = r.instance CROSS JOIN processes p ON p.id = i.process`,
    // A process instance's initial variables are created before the instance's own row, which provides their tenant. So they are
    // exported again when that row appears.
    dependentKeys: `SELECT key FROM ${variablesOf(`IN (${NEW_INSTANCES})`)} WHERE since <= ?2`,
    columns: {
      variable_key: keyText('r.key'),
      process_instance_key: keyText('r.instance'),
      scope_key: keyText('coalesce(r.scope, r.instance)'),
      name: 'n.name',
      value: 'iif(r.isTruncated, NULL, r.value)',
      is_masked: '0',
      is_altered: '0',
      updated_at: knownTime('r.changedMs'),
      tenant_id: 'p.tenantId',
    },
    // Large values are read one by one, so that a page of them does not fill the memory.
    isIncomplete: 'r.isTruncated',
    prepare(row, { database }) {
      row.value ??=
        database
          .prepare<{ value: string | null }>(`SELECT ${WHOLE_VALUE} AS value FROM ${variableWithKey('?')}`)
          .get(keyOf(String(row.variable_key)))?.value ?? null;
      if (row.value === null) row.is_altered = 1;
    },
    mask(row, context) {
      if (typeof row.value === 'string')
        row.value = context.maskedNames?.hideFieldsIn(row.value) ?? row.value;
      const isMasked =
        context.maskedNames?.has(String(row.name)) === true ||
        context.maskedValuesOf(row.process_instance_key).areIn(String(row.value));
      if (isMasked) Object.assign(row, { value: null, is_masked: 1 });
    },
  }),
};
